package alerts

import "slices"

// Somebody whom a desk or a round sends to a small matter ends it as the village's own people do: he reports the outcome, and a
// post or centre resolves it. He need not belong to the village.

// assigneeCloses reports whether the outcome that an assigned person reports is enough to resolve the incident.
func (r *Rules) assigneeCloses(i *Incident) bool {
	if len(i.Assigned) == 0 || i.Status.Closed() || !i.routine() {
		return false
	}
	if i.withDepartment() || i.IsProposal() || slices.ContainsFunc(i.Log, refusedOfStation) {
		return false
	}
	if r.ForVillage(i) {
		return true
	}
	// The rules name nobody in the village, or a station has passed it on. A desk closes what a person has moved up, and what may
	// be for the police.
	forDesk := func(m *Incident) bool {
		c := r.CategoryOf(m)
		small := c.Level == LevelVillage && c.Grade == Grade4 && len(c.Rings) == 0
		movedUp := r.ownLevel(m) != LevelVillage && m.Latest[FieldLevel].By != ""
		return !small || movedUp || slices.ContainsFunc(c.Asks, func(q Question) bool { return len(q.Post) > 0 })
	}
	return !r.Confidential(i) && !forDesk(i) && !slices.ContainsFunc(i.MergedIncidents, forDesk)
}

// SettledByAssignee reports whether a station resolves the incident only because an assigned person has reported a complete
// outcome. A leader before FormatGrids refuses that.
func (r *Rules) SettledByAssignee(i *Incident) bool {
	if i.Claimed == "" || !r.assigneeCloses(i) || r.settled(i) {
		return false
	}
	l := i.claim()
	if l == nil || i.lastAssignment(l.Event.Actor) == nil || !i.speaksForVillage(l) {
		return false
	}
	replaced := !i.keepsAssigned(l.Event.Actor) && i.working()
	if replaced || i.Status == StatusReturned || i.hasOpenCall() {
		return false
	}
	return len(r.missing(i, &Resolved{Code: i.Claimed})) == 0
}
