package rulesform

import (
	"maps"
	"slices"

	"hivemesh/node/internal/formats/yamledit"
)

// neutralCard replaces the alarm's words in a copied category: a drowning must not ring as a fire. Kiosks take the number to call
// from these words, too.
func (e *editor) neutralCard(path []any, name any) {
	card := yamledit.Pairs{{Key: "what", Value: name}, {Key: "do", Value: "注意自身安全，看到情况随时报告"}, {Key: "dont", Value: "不要冒险"}}
	if e.doc.Value(within(path, "sealed")...) == "true" { // others may see the screen
		card = yamledit.Pairs{{Key: "what", Value: "警情"}, {Key: "do", Value: "按指令前往"}, {Key: "dont", Value: "不要向旁人透露"}}
	}
	e.doc.Set(card, within(path, "card")...)
	e.doc.Remove(within(path, "card_en")...)
}

// neutralQuestions removes a copy's questions, except those that decide who learns of a report, or raise it. If helpers were to
// see answers, it asks two that fit any alarm.
func (e *editor) neutralQuestions(path []any) {
	asks, public := within(path, "asks"), false
	for k, item := range slices.Backward(e.list(asks...)) {
		if q, _ := item.(map[string]any); q["post"] == nil && q["chooses"] == nil && !e.raisesBy(path, q["id"]) {
			public = public || q["public"] == "true"
			e.doc.Remove(append(asks, k)...)
		}
	}
	if public {
		// Screens put the place of a report into the answer with the id "where".
		for _, q := range [][3]string{{"where", "具体在哪里", "Where exactly"}, {"what", "现在是什么情况", "What is happening"}} {
			name := yamledit.Pairs{{Key: "zh", Value: q[1]}, {Key: "en", Value: q[2]}}
			e.doc.Set(yamledit.Pairs{{Key: "id", Value: q[0]}, {Key: "public", Value: true}, {Key: "name", Value: name}}, append(asks, len(e.list(asks...)))...)
		}
	}
	e.dropIfEmpty(asks)
}

// neutralNeeds takes the original's specialists, such as firefighters, off a copy's run card. First aid fits any alarm.
func (e *editor) neutralNeeds(path []any) {
	byGrade, _ := e.doc.Value(within(path, "needs")...).(map[string]any)
	for _, grade := range slices.Sorted(maps.Keys(byGrade)) {
		rows := within(path, "needs."+grade)
		for k := range slices.Backward(e.list(rows...)) {
			if skills := e.list(append(rows, k, "skills")...); len(skills) > 0 && !slices.Contains(skills, "first_aid") {
				e.doc.Remove(append(rows, k)...)
			}
		}
		e.dropIfEmpty(rows)
	}
}

func (e *editor) dropIfEmpty(list []any) {
	if len(e.list(list...)) == 0 {
		e.doc.Remove(list...)
	}
}
