package rulesform

import (
	"maps"
	"reflect"
	"slices"

	"hivemesh/alerts"
)

// The form has no fields for the rows of raises. It shows them, and keeps them valid.

const raises = "raises"

// mendRaises removes the rows whose answer can no longer be given. A row whose category is gone, or has lost its alarm, sounds at
// the desk instead. The differences name each of these. The key stays, since a category without it has the usual rows.
func (e *editor) mendRaises() {
	all, _ := e.doc.Value(categories).(map[string]any)
	for _, id := range slices.Sorted(maps.Keys(all)) {
		for k := range slices.Backward(e.list(categories, id, raises)) {
			row := []any{categories, id, raises, k}
			question, answer, to := e.text(row, "question"), e.text(row, "answer"), e.text(row, "category")
			switch {
			case !slices.ContainsFunc(e.targets([]any{categories, id}), func(t target) bool { return t.question == question && t.answer == answer }):
				e.doc.Remove(row...)
			case to != "" && len(e.list(categories, to, "rings")) == 0:
				e.doc.Remove(within(row, "category")...)
			}
		}
	}
}

// raisesBy reports whether a row of a category names a question.
func (e *editor) raisesBy(category []any, question any) bool {
	return slices.ContainsFunc(e.list(within(category, raises)...), func(item any) bool {
		row, _ := item.(map[string]any)
		return row["question"] == question
	})
}

func raiseNotes(r *alerts.Rules, c alerts.Category) (out []alerts.Text) {
	for _, row := range c.Raises {
		out = append(out, alerts.Textf("按回答升级：%s。", "Raised by an answer: %s.", row.Describe(r, c)))
	}
	return out
}

// raiseDifferences names the rows that are gone or new, in the categories that stay or are added.
func raiseDifferences(before, after *alerts.Rules) (out []alerts.Text) {
	for _, id := range categoryIDs(after) {
		a, b, earlier := before.Categories[id], after.Categories[id], len(out)
		for _, row := range a.Raises {
			if !slices.Contains(b.Raises, row) {
				out = append(out, alerts.Textf("%s：删除一条“按回答升级”（%s）", "%s: it no longer holds that %s", b.Name, row.Describe(before, a)))
			}
		}
		for _, row := range b.Raises {
			if !slices.Contains(a.Raises, row) {
				out = append(out, alerts.Textf("%s：新增一条“按回答升级”（%s）", "%s: from now on, %s", b.Name, row.Describe(after, b)))
			}
		}
		if len(out) == earlier && !reflect.DeepEqual(a.Raises, b.Raises) { // their order, or an empty list for a missing one
			out = append(out, alerts.Textf("%s：“按回答升级”有改动", "%s: what its answers raise changed", b.Name))
		}
	}
	return out
}
