package alerts

import (
	"maps"
	"slices"
)

// Merging does not end an incident for its responders: they are now coming to the one it was merged into. The record
// keeps both incidents unchanged, so that a merge can be undone. This file builds the combined view that stations
// show and decide by.

// WithMerged returns i combined with the incidents merged into it: their responders, assignments, calls for
// support, check-ins, grade and referrals.
func (i *Incident) WithMerged(merged []*Incident) *Incident {
	if len(merged) == 0 {
		return i
	}
	n := *i
	n.MergedIncidents = merged
	n.Answers, n.Assigned, n.Support = maps.Clone(i.Answers), slices.Clone(i.Assigned), slices.Clone(i.Support)
	for _, m := range merged {
		if !n.reopenedSince(m) { // reopening frees everybody
			n.addResponders(m)
		}
		n.Support = append(n.Support, m.Support...)
		if len(m.CheckIns) > 0 && !n.reopenedSince(m) {
			n.CheckIns = slices.Concat(n.CheckIns, m.CheckIns)
		}
		n.addCourse(m)
	}
	return &n
}

// addResponders adds m's answers and assignments to i, a copy that WithMerged has made.
func (i *Incident) addResponders(m *Incident) {
	since, _ := m.mergedAt()
	for who, theirs := range m.Answers {
		if own, both := i.Answers[who]; both && !theirs.overrides(own, since) {
			continue
		}
		if i.Answers == nil {
			i.Answers = map[PersonID]Answer{}
		}
		i.Answers[who] = theirs
	}
	for _, a := range m.Assigned {
		if !slices.ContainsFunc(i.Assigned, func(b Assignment) bool { return a.Person == b.Person }) {
			i.Assigned = append(i.Assigned, a)
		}
	}
}

// overrides reports whether an answer in a merged incident replaces the same person's answer in the other one. The
// latest answer since the merge counts. Before the merge, "coming" counts more than a refusal: the person may have
// declined one because of the other.
func (a Answer) overrides(own Answer, merged Ref) bool {
	late, lately := a.At.After(merged.At), own.At.After(merged.At)
	switch {
	case late != lately:
		return late
	case !late && a.Coming() != own.Coming():
		return a.Coming()
	}
	return a.At.After(own.At)
}

// mergedAt returns the event that merged i into another incident, or false.
func (i *Incident) mergedAt() (Ref, bool) {
	ref := i.Latest[FieldDuplicate]
	return ref, i.MergedInto != "" && ref.Kind == KindMerged
}

// LastHeardWave returns the highest wave of i that the device has heard. A device that sounded for a merged incident
// is treated as having heard all waves of i up to the merge.
func (i *Incident) LastHeardWave(h Heard) int {
	n := h.Waves[i.ID]
	for _, m := range i.MergedIncidents {
		if h.Waves[m.ID] > 0 {
			n = max(n, i.LastWaveBeforeMerge(m))
		}
	}
	return n
}

// LastWaveBeforeMerge returns the number of i's last wave before m was merged into it, directly or through other
// incidents.
func (i *Incident) LastWaveBeforeMerge(m *Incident) int {
	path := i.mergePath(m)
	m = path[len(path)-1]
	if _, merged := m.mergedAt(); !merged {
		return 0
	}
	for _, w := range slices.Backward(i.Waves) {
		if !i.afterMerge(Ref{Event: w.Event, At: w.At}, m) {
			return w.Number
		}
	}
	return 0
}

// calledSince reports whether a wave came after the person's latest answer, or the person has not answered.
func (i *Incident) calledSince(w *Wave, p PersonID) bool {
	a, answered := i.Answers[p]
	if answered && i.Line(a.Event) == nil { // answered in a merged incident: only the times can be compared
		return w.At.After(a.At)
	}
	return !answered || i.after(w.Event, a.Event)
}

// mergeRoot follows merges and returns the incident that i is handled as, or nil if that is no longer in this state.
func (s *State) mergeRoot(i *Incident) *Incident {
	for i.MergedInto != "" { // judgeMerged prevents cycles
		into, known := s.Incident(i.MergedInto)
		if !known {
			return nil
		}
		i = into
	}
	return i
}

// HasMerged reports whether incidents of this record are merged into one.
func (s *State) HasMerged(id IncidentID) bool { return len(s.mergedIDs(id)) > 0 }

// mergedIntoOpen reports whether an incident was merged into one that is open, directly or through others. It loads none.
func (s *State) mergedIntoOpen(id IncidentID) bool {
	var has func(into IncidentID) bool
	has = func(into IncidentID) bool {
		return slices.ContainsFunc(s.mergedIDs(into), func(m IncidentID) bool { return m == id || has(m) })
	}
	for t := s; t != nil; t = t.parent {
		for in := range t.open {
			if has(in) {
				return true
			}
		}
	}
	return false
}

// beforeMerge returns i as it was before it was merged.
func (i *Incident) beforeMerge() *Incident {
	if i.Status != StatusMerged {
		return i
	}
	n := *i
	n.Status, n.MergedInto = i.StatusBeforeMerge, ""
	return &n
}
