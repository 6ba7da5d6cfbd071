package rulesform

import (
	"reflect"
	"slices"
	"strconv"
	"strings"

	"hivemesh/alerts"
)

// maxItems is as many questions as package alerts takes. The form allows as many of everything else.
const maxItems = 20

// itemList is a list within a category whose items have an id and a name. The form has one field for the list, such as
// "asks", and some for each item, such as "asks.where.name.zh". Incidents store the ids, so no edit ever changes one.
type itemList struct {
	key    string
	noun   alerts.Text
	fields []field   // of an item, besides its names; in a label, %s is the item
	inner  *itemList // that each item has
}

// Choices that differ from item to item.
const (
	innerItems   = "inner"
	earlierSteps = "earlier"
	allSteps     = "steps"
)

var (
	asks = itemList{key: "asks", noun: say("问题", "question"), inner: &itemList{key: "choices", noun: say("选项", "choice")}, fields: []field{
		{id: "public", kind: flag, label: say("%s的回答给赶来的人看", "helpers see the answer to %s"), none: no},
		{id: "post", kind: several, label: say("%s选了哪些就不告诉村里", "answers to %s that keep it from the village"), choices: innerItems},
	}}
	steps = itemList{key: "steps", noun: say("步骤", "step"), inner: &itemList{key: "results", noun: say("结果", "result")}, fields: []field{
		{id: "passes", kind: several, label: say("%s哪些结果算做完", "results that complete %s"), choices: innerItems, none: say("都算", "all")},
		{id: "needed", kind: flag, label: say("%s办结前必须做", "%s is required"), none: no},
		{id: "after", kind: one, label: say("%s的前一步", "the step before %s"), choices: earlierSteps, none: anyTime},
		{id: "within", kind: duration, label: say("%s在前一步之后的时限", "time limit of %s after the step before"), none: anyTime},
		{id: "evidence", kind: several, label: say("%s要交的材料", "evidence for %s"), choices: "evidence"},
	}}
	codes = itemList{key: "codes", noun: say("办结结果", "outcome"), fields: []field{
		{id: "needs", kind: several, label: say("%s要先做的步骤", "steps required for %s"), choices: allSteps},
	}}
	categoryLists = []itemList{asks, steps, codes}

	itemNames = []field{
		{id: nameField.id, kind: text, label: say("%s", "%s"), most: maxLine, required: true},
		{id: englishField.id, kind: text, label: say("%s的英文", "%s, in English"), most: maxLine, required: true},
	}
	yes, no, anyTime = say("是", "yes"), say("否", "no"), say("不限", "none")
)

// holder is the category or item that has a list.
type holder struct {
	value       reflect.Value
	prefix      string      // of its fields' ids
	label, said alerts.Text // by its position and by its name; empty for a category
}

// of names something that the holder has.
func of(holder, what alerts.Text) alerts.Text {
	if holder.Zh == "" {
		return what
	}
	return alerts.Textf("%[1]s的%[2]s", "%[2]s of %[1]s", holder, what)
}

func listFields(c alerts.Category) (out []field) {
	for _, l := range categoryLists {
		out = append(out, l.fieldsIn(c, holder{value: reflect.ValueOf(c)})...)
	}
	return out
}

// fieldsIn returns the field of the list itself, followed by those of its items.
func (l itemList) fieldsIn(c alerts.Category, h holder) []field {
	items := member(h.value, l.key)
	whole := field{id: h.prefix + l.key, kind: list, label: of(h.label, l.noun), said: of(h.said, l.noun), value: items, own: namesOf(items)}
	out := []field{whole}
	for k, named := range whole.own {
		item := holder{
			value: items.Index(k), prefix: whole.id + "." + named.ID + ".",
			label: of(h.label, alerts.Textf("%s%d", "%s %d", l.noun, k+1)), said: of(h.said, alerts.Textf("%s“%s”", "%s “%s”", l.noun, named.Name)),
		}
		for _, f := range itemNames {
			out = append(out, f.ofItem(item))
		}
		var inner []alerts.Coded
		if q, _ := item.value.Interface().(alerts.Question); l.inner != nil && q.Chooses == "" {
			fields := l.inner.fieldsIn(c, item)
			out, inner = append(out, fields...), fields[0].own
		}
		for _, f := range l.fields {
			at := f.ofItem(item)
			value := at.kind.format(at.value)
			at.own, at.hidden = f.ownChoices(c.Steps, k, inner, split(value)), value == "" && !applies(f.id, c, item.value.Interface())
			out = append(out, at)
		}
	}
	for k := range out {
		out[k].group, _, _ = strings.Cut(whole.id, ".")
	}
	return out
}

func (f field) ofItem(item holder) field {
	f.value, f.id = f.in(item.value), item.prefix+f.id
	f.label, f.said = alerts.Textf(f.label.Zh, f.label.En, item.label), alerts.Textf(f.label.Zh, f.label.En, item.said)
	return f
}

// applies reports whether a field that is empty could be given a value.
func applies(id string, c alerts.Category, item any) bool {
	q, _ := item.(alerts.Question)
	step, _ := item.(alerts.StepRow)
	switch id {
	case "public":
		return c.Describes() && len(q.Post) == 0 && q.Chooses == ""
	case "post":
		return len(c.Village) > 0 && len(q.Choices) > 0 && !q.Public
	case "passes":
		return len(step.Results) > 0
	case "after":
		return c.Steps[0].ID != step.ID
	case "within":
		return step.After != ""
	case "needs":
		return len(c.Steps) > 0
	}
	return true
}

// ownChoices returns the choices of a field of the kth item; nil: they are those of the whole form. An outcome may need a step
// with certain results, as in "find=moved|none": the form offers that only where it is among the chosen.
func (f field) ownChoices(steps []alerts.StepRow, k int, inner []alerts.Coded, chosen []string) []alerts.Coded {
	out := []alerts.Coded{}
	switch f.choices {
	case innerItems:
		return append(out, inner...)
	case earlierSteps:
		return append([]alerts.Coded{{Name: anyTime}}, namesOf(reflect.ValueOf(steps[:k]))...)
	case allSteps:
		for _, step := range steps {
			out = append(out, alerts.Coded{ID: step.ID, Name: step.Name})
			for _, need := range chosen {
				if results, found := strings.CutPrefix(need, step.ID+"="); found {
					name := alerts.Textf("%s（%s）", "%s (%s)", step.Name, joined(named(strings.Split(results, "|"), step.Results)))
					out = append(out, alerts.Coded{ID: need, Name: name})
				}
			}
		}
		return out
	}
	return nil
}

func namesOf(items reflect.Value) []alerts.Coded {
	out := []alerts.Coded{}
	for _, item := range items.Seq2() {
		out = append(out, alerts.Coded{ID: member(item, "id").String(), Name: member(item, "name").Interface().(alerts.Text)})
	}
	return out
}

// indexIn finds an item by its id, its Chinese name or its position, counted from 1; -1: there is none.
func indexIn(items []alerts.Coded, typed string) int {
	k := slices.IndexFunc(items, func(c alerts.Coded) bool { return c.ID == typed || c.Name.Zh == typed })
	if n, _ := strconv.Atoi(typed); k < 0 && n > 0 && n <= len(items) {
		return n - 1
	}
	return k
}
