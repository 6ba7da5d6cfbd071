package ruleoffers

import (
	"maps"
	"slices"

	"hivemesh/alerts"
)

// outcome is the id of a shipped outcome that a county's categories may lack.
type outcome string

// without returns the categories that have the outcome as shipped, and not in the county. Where a category lists no
// outcomes the dispatcher types one, and a list would take that away. An outcome that needs a step needs a result of its name.
func (id outcome) without(r *alerts.Rules) (out []string) {
	for _, category := range slices.Sorted(maps.Keys(r.Categories)) {
		c, like := r.Categories[category], shipped().Categories[category]
		k := outcomeIn(like, string(id))
		same := func(o alerts.Outcome) bool { return o.ID == string(id) || o.Name.Zh == like.Codes[k].Name.Zh }
		leadsTo := func(s alerts.StepRow) bool {
			return slices.Contains(like.Codes[k].Needs, s.ID+"="+string(id)) && slices.ContainsFunc(s.Results, func(o alerts.Coded) bool { return o.ID == string(id) })
		}
		if k >= 0 && len(c.Codes) > 0 && !slices.ContainsFunc(c.Codes, same) && (len(like.Codes[k].Needs) == 0 || slices.ContainsFunc(c.Steps, leadsTo)) {
			out = append(out, category)
		}
	}
	return out
}

func (id outcome) offer(title, does alerts.Text) offer {
	write := func(d draft) {
		for _, category := range id.without(d.rules) {
			row := shipped().At(categories, category, "codes", outcomeIn(shipped().Categories[category], string(id)))
			d.Set(row, categories, category, "codes", len(d.rules.Categories[category].Codes))
		}
	}
	return offer{id: string(id), title: title, does: always(does), write: write, lacks: func(r *alerts.Rules) bool { return len(id.without(r)) > 0 }}
}
