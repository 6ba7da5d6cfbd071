package ruleoffers

import (
	"maps"
	"slices"

	"hivemesh/alerts"
	"hivemesh/node/internal/formats/yamledit"
)

// missingRaises returns the shipped rows whose answers can be given in this county, for the categories that do not have the key.
// A row whose category has no alarm here only sounds at the desk. So does every row without the key: a category gets it only if
// one of them does more.
func missingRaises(r *alerts.Rules) map[string][]alerts.Raise {
	out := map[string][]alerts.Raise{}
	for id, c := range r.Categories {
		var rows []alerts.Raise
		for _, row := range shipped().Categories[id].Raises {
			if to := r.Categories[row.Category]; len(to.Rings) == 0 || to.Test {
				row.Category = ""
			}
			if k := questionIn(c, row.Question); k >= 0 && choiceIn(c.Asks[k], row.Answer) >= 0 {
				rows = append(rows, row)
			}
		}
		if c.Raises == nil && slices.ContainsFunc(rows, func(row alerts.Raise) bool { return row.Grade != 0 || row.Category != "" }) {
			out[id] = rows
		}
	}
	return out
}

func raisesDo(r *alerts.Rules) []alerts.Text {
	out := []alerts.Text{say("现在下面这些回答只在调度台响，要等调度员确认。改后由站点马上照办，还没结束的事也算。回答不会降低级别，也不会推翻调度员的决定。",
		"Today the answers below only sound at the desk, and wait for a dispatcher. Afterwards stations act on them at once, also in open incidents. No answer lowers a grade or overrules a dispatcher.")}
	missing := missingRaises(r)
	for _, id := range slices.Sorted(maps.Keys(missing)) {
		for _, row := range missing[id] {
			if c := r.Categories[id]; row.Grade != 0 || row.Category != "" {
				out = append(out, alerts.Textf("“%s”%s。", "%s: %s.", c.Name, row.Describe(r, c)))
			}
		}
	}
	return out
}

func addRaises(d draft) {
	for id, rows := range missingRaises(d.rules) {
		for k, row := range rows {
			pairs := yamledit.Pairs{{Key: "question", Value: row.Question}, {Key: "answer", Value: row.Answer}}
			if row.Grade != 0 {
				pairs = append(pairs, yamledit.Pair{Key: "grade", Value: int(row.Grade)})
			}
			if row.Category != "" {
				pairs = append(pairs, yamledit.Pair{Key: "category", Value: row.Category})
			}
			d.Set(pairs, categories, id, "raises", k)
		}
	}
}
