package alerts

import "slices"

// maxMerges is how many merges in a row are followed: two that are both pending may form a circle until one is refused.
const maxMerges = 16

// MergeTarget is the incident that i is worked on as: i itself unless it was merged. find looks incidents up.
func (i *Incident) MergeTarget(find func(IncidentID) (*Incident, bool)) *Incident {
	for n := 0; i.MergedInto != "" && n < maxMerges; n++ {
		into, ok := find(i.MergedInto)
		if !ok {
			break
		}
		i = into
	}
	return i
}

// MergedInto are the incidents that were merged into id, and into those. For many ids use MergesOf.
func MergedInto(id IncidentID, all []IncidentHeader) []IncidentID { return MergesOf(all).Into(id) }

// Merges lists, by incident, those that were merged directly into it.
type Merges map[IncidentID][]IncidentID

// MergesOf returns the merges among the incidents, in their order.
func MergesOf(all []IncidentHeader) Merges {
	m := Merges{}
	for k := range all {
		if i := &all[k]; i.MergedInto != "" {
			m[i.MergedInto] = append(m[i.MergedInto], i.ID)
		}
	}
	return m
}

// Into returns the incidents that were merged into id, and then those that were merged into them.
func (m Merges) Into(id IncidentID) (out []IncidentID) {
	seen := map[IncidentID]bool{id: true}
	for next := slices.Clone(m[id]); len(next) > 0; next = next[1:] {
		if in := next[0]; !seen[in] {
			seen[in], out, next = true, append(out, in), append(next, m[in]...)
		}
	}
	return out
}

// RatingFor is a verdict on i as it counts in target, which i was merged into: that of whoever raised i is kept there under a
// name of its own. false: it belongs to i.
func (i *Incident) RatingFor(target *Incident, b *Rated) (*Rated, bool) {
	if target == i || b.Party != ReporterParty {
		return b, false
	}
	own := *b
	own.Party = MergedParty(i.ID)
	return &own, true
}

// HasRatingOf reports whether i has a verdict of whoever raised merged, which was merged into it.
func (i *Incident) HasRatingOf(merged IncidentID) bool {
	party := MergedParty(merged)
	return slices.ContainsFunc(i.Ratings, func(r Rating) bool { return r.Party == party })
}
