package phrases

import (
	"slices"
	"strings"
	"time"

	"hivemesh/alerts"
)

// The words of warnings, besides one for each hazard and level.
const (
	WarningKeys    Word = "warning_keys"    // what 1 and 2 mean
	WarningMove    Word = "warning_move"    // people must move
	WarningSilent  Word = "warning_silent"  // to a township
	WarningNoted   Word = "warning_noted"   // after a key
	WarningChanged Word = "warning_changed" // before words that replace others
	WarningOver    Word = "warning_over"
	WarningHolds   Word = "warning_holds" // before the name of another warning
)

// WarningWord returns the word for a hazard or level of alerts.WarningTerms.
func WarningWord(id string) Word { return Word("warning_" + id) }

type namedWord struct {
	word Word
	name alerts.Text
}

// warningWords are in the order of the admin's page. Changing a Chinese name makes every county record that word again.
var warningWords = []namedWord{
	{WarningKeys, alerts.Text{Zh: "预警按键提示", En: "Keys of a warning"}},
	{"warning_red", alerts.Text{Zh: "红色预警", En: "Red warning"}},
	{"warning_orange", alerts.Text{Zh: "橙色预警", En: "Orange warning"}},
	{"warning_yellow", alerts.Text{Zh: "黄色预警", En: "Yellow warning"}},
	{"warning_blue", alerts.Text{Zh: "蓝色预警", En: "Blue warning"}},
	{WarningMove, alerts.Text{Zh: "组织转移", En: "Move people"}},
	{WarningSilent, alerts.Text{Zh: "有村没叫应", En: "Villages are silent"}},
	{WarningChanged, alerts.Text{Zh: "预警有更新", En: "Warning has changed"}},
	{WarningOver, alerts.Text{Zh: "预警已解除", En: "Warning is over"}},
	{WarningHolds, alerts.Text{Zh: "另有预警仍然有效", En: "Another warning holds"}},
	{WarningNoted, alerts.Text{Zh: "预警答复已记下", En: "Answer noted"}},
	{"warning_flood", alerts.Text{Zh: "洪水", En: "Flood"}},
	{"warning_flash_flood", alerts.Text{Zh: "山洪", En: "Flash flood"}},
	{"warning_rainstorm", alerts.Text{Zh: "暴雨", En: "Rainstorm"}},
	{"warning_landslide", alerts.Text{Zh: "地质灾害", En: "Landslide"}},
	{"warning_typhoon", alerts.Text{Zh: "台风", En: "Typhoon"}},
	{"warning_gale", alerts.Text{Zh: "大风", En: "Gale"}},
	{"warning_snow", alerts.Text{Zh: "暴雪", En: "Snowstorm"}},
	{"warning_cold", alerts.Text{Zh: "寒潮", En: "Cold wave"}},
	{"warning_heat", alerts.Text{Zh: "高温", En: "Heat"}},
	{"warning_forest_fire", alerts.Text{Zh: "森林火险", En: "Forest fire"}},
	{"warning_sandstorm", alerts.Text{Zh: "沙尘暴", En: "Sandstorm"}},
	{"warning_drought", alerts.Text{Zh: "干旱", En: "Drought"}},
	{"warning_lightning", alerts.Text{Zh: "雷电", En: "Lightning"}},
	{"warning_hail", alerts.Text{Zh: "冰雹", En: "Hail"}},
	{"warning_frost", alerts.Text{Zh: "霜冻", En: "Frost"}},
	{"warning_fog", alerts.Text{Zh: "大雾", En: "Fog"}},
	{"warning_haze", alerts.Text{Zh: "霾", En: "Haze"}},
	{"warning_road_ice", alerts.Text{Zh: "道路结冰", En: "Road ice"}},
	{"warning_other", alerts.Text{Zh: "灾害", En: "Other hazard"}},
}

// neededForWarnings are the first of warningWords: the keys and the levels.
const neededForWarnings = 5

func (w Word) warningIndex() int {
	return slices.IndexFunc(warningWords, func(n namedWord) bool { return n.word == w })
}

// Name returns what the admin's page calls a word.
func (w Word) Name() alerts.Text {
	if k := w.warningIndex(); k >= 0 {
		return warningWords[k].name
	}
	return wordNames[w]
}

// onLoudspeaker reports whether loudspeakers say a word. They need every level, for an order to move that goes before a red warning.
func (w Word) onLoudspeaker() bool {
	return w.warningIndex() >= 0 && !slices.Contains([]Word{WarningKeys, WarningSilent, WarningOver, WarningHolds, WarningNoted}, w)
}

// LacksForWarning names the words that the line needs for a warning and this station lacks, or returns nil.
func (l *Library) LacksForWarning(t alerts.WarningTerms) error {
	needed := []Word{WarningWord(t.Level), WarningKeys}
	if t.Drill {
		needed = append(needed, Drill)
	}
	var zh, en []string
	for _, w := range needed {
		if l.lacks(w) {
			zh, en = append(zh, w.Name().Zh), append(en, w.Name().En)
		}
	}
	if len(zh) == 0 {
		return nil
	}
	return alerts.Mistakef("电话线路还缺录音：%s。请管理员在管理页面的“喇叭和电话”里录音", "the line lacks these recordings: %s; an admin records them in /admin under Recordings",
		alerts.Text{Zh: strings.Join(zh, "、"), En: strings.Join(en, ", ")})
}

// Warning is what a call or a loudspeaker tells of a warning.
type Warning struct {
	Terms alerts.WarningTerms
	Holds []alerts.WarningTerms // other warnings that the hearer must not take to be off, the gravest first
	Order func() []byte         // reads the desk's recording, a WAV file; nil if there is none here

	Changed, Ended, ForTownship, Answered bool
}

// compose returns the words that go before the desk's recording, and the name of the gravest warning that holds.
func (l *Library) compose(w Warning) (lead, holds []Word) {
	name := func(t alerts.WarningTerms, move bool) []Word {
		if t.Drill && l.lacks(Drill) { // it would sound real
			return nil
		}
		return slices.Concat(Drill.when(t.Drill), []Word{WarningWord(t.Hazard), WarningWord(t.Level)}, WarningMove.when(move))
	}
	if len(w.Holds) > 0 {
		holds = name(w.Holds[0], w.Holds[0].Move)
	}
	return slices.Concat(WarningChanged.when(w.Changed && !w.Ended), name(w.Terms, w.Terms.Move && !w.Ended), WarningOver.when(w.Ended)), holds
}

func (w Word) when(said bool) []Word {
	if !said {
		return nil
	}
	return []Word{w}
}

// CanSayWarning reports whether a call can tell w. It reads the desk's recording only if the phrases are not enough.
func (l *Library) CanSayWarning(w Warning) bool {
	if w.Ended {
		return !slices.ContainsFunc(append(Drill.when(w.Terms.Drill), WarningWord(w.Terms.Level), WarningOver, WarningHolds), l.lacks)
	}
	return !w.Answered && l.LacksForWarning(w.Terms) == nil || forTelephone(withinTimeout(w.Order)) != nil
}

// SayWarning returns what a call says, at 8,000 samples a second; nothing unless CanSayWarning. A word that is not here is left
// out. The desk's recording ends at sample orderEnd, which is 0 without one. afterKey repeats what holds: the key may have cut it off.
func (l *Library) SayWarning(w Warning) (sound []int16, orderEnd int, afterKey []int16) {
	order := forTelephone(withinTimeout(w.Order))
	if order == nil && !l.CanSayWarning(w) {
		return nil, 0, nil
	}
	say := func(words ...[]Word) (out []int16) {
		for _, word := range slices.DeleteFunc(slices.Concat(words...), l.lacks) {
			out = slices.Concat(out, l.SayWord(word), make([]int16, callPause))
		}
		return out
	}
	lead, name := l.compose(w)
	var holds []Word
	if len(w.Holds) > 0 && !l.lacks(WarningHolds) { // else two names would run together
		holds = append([]Word{WarningHolds}, name...)
	}
	sound = say(lead)
	if order != nil {
		sound, orderEnd = slices.Concat(sound, order, make([]int16, callPause)), len(sound)+len(order)
	}
	rest := say(holds, WarningSilent.when(w.ForTownship && !w.Ended), WarningKeys.when(!w.Ended && !w.Answered))
	return append(sound, rest...), orderEnd, say([]Word{WarningNoted}, holds)
}

// ForWarning is For, of a warning; what holds comes first. It returns nil if it has neither the level's phrase nor the order.
func (l *Library) ForWarning(w Warning) [][]byte {
	order := withinTimeout(w.Order)
	lead, holds := l.compose(w)
	said := withinTimeout(func() (out [][]byte) {
		for _, word := range slices.Concat(holds, lead) {
			wav := l.file(word.phrase())
			if wav == nil && order == nil && word == WarningWord(w.Terms.Level) {
				return nil
			}
			out = append(out, wav)
		}
		return out
	})
	return slices.DeleteFunc(append(said, order), func(wav []byte) bool { return wav == nil })
}

// withinTimeout returns what read does, or nil if the disk hangs.
func withinTimeout[T any](read func() []T) []T {
	done := make(chan []T, 1)
	go func() { done <- read() }() // ends when the disk answers
	select {
	case phrases := <-done:
		return phrases
	case <-time.After(readTimeout):
		return nil
	}
}
