package ruleoffers

import (
	"maps"
	"slices"

	"hivemesh/alerts"
)

// hospital is the shipped outcome of accidents and illness.
const hospital = "hospital"

// withoutHospital returns the categories that have this outcome as shipped, and not in the county. Where a category lists no
// outcomes the dispatcher types one, and a list would take that away.
func withoutHospital(r *alerts.Rules) (out []string) {
	for _, id := range slices.Sorted(maps.Keys(r.Categories)) {
		c, like := r.Categories[id], shipped().Categories[id]
		k := outcomeIn(like, hospital)
		same := func(o alerts.Outcome) bool { return o.ID == hospital || o.Name.Zh == like.Codes[k].Name.Zh }
		if k >= 0 && len(c.Codes) > 0 && !slices.ContainsFunc(c.Codes, same) {
			out = append(out, id)
		}
	}
	return out
}

func addHospital(d draft) {
	for _, id := range withoutHospital(d.rules) {
		row := shipped().At(categories, id, "codes", outcomeIn(shipped().Categories[id], hospital))
		d.Set(row, categories, id, "codes", len(d.rules.Categories[id].Codes))
	}
}
