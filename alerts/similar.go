package alerts

import (
	"cmp"
	"slices"
	"time"
)

// Two witnesses of one event raise two incidents. This file proposes duplicates; only people merge them.

// Limits within which two incidents may be duplicates.
const (
	// similarMetres is the length of a village street, 300 to 500 m: both reporters saw the same thing. The
	// uncertainty of the vaguer place is added.
	similarMetres = 500
	// similarAlarm: reports of one emergency arrive within minutes; after half an hour it is probably another one.
	similarAlarm = 30 * time.Minute
	// similarDull applies without an alarm: neighbours report a broken street lamp within days of each other.
	similarDull = 72 * time.Hour
	// maxSimilar limits the proposals to what a dispatcher can compare during an emergency.
	maxSimilar = 5
)

// Similar is a possible duplicate.
type Similar struct {
	Incident *Incident
	Metres   float64       // between the two reported places
	Unsure   float64       // uncertainty of both places together, in metres
	Apart    time.Duration // time between the two reports; see Incident.ShownRaisedAt
}

// Similar returns the possible duplicates of i, most likely first: close in place and time, of the same category
// or one that people confuse with it, and with more in common than a village. Drills never match real incidents, and closed incidents are left out.
func (r *Rules) Similar(i *Incident, among []*Incident) []Similar {
	if i.Status.Closed() {
		return nil
	}
	search := r.newSimilarSearch()
	search.begin(newReport(i))
	for _, o := range among {
		if r.mayDuplicate(i, o) {
			search.compare(newReport(o))
		}
	}
	return search.found()
}

// mayDuplicate reports whether o is open here, and of a kind that is proposed for i.
func (r *Rules) mayDuplicate(i, o *Incident) bool {
	return !o.Status.Closed() && o.MigratedTo == "" && o.Raised.Drill == i.Raised.Drill && r.alike(i, o)
}

// similarSearch finds the best proposals for one incident after another.
type similarSearch struct {
	rules *Rules
	words wordIndex
	of    *report
	best  []proposal // at most maxSimilar, the most likely first
}

// proposal is a possible duplicate with its rank.
type proposal struct {
	Similar
	unlike float64
}

func (r *Rules) newSimilarSearch() *similarSearch {
	return &similarSearch{rules: r, words: wordIndex{numbers: map[string]int{}}}
}

func (s *similarSearch) begin(i *report) { s.of, s.best = i, s.best[:0] }

// admits reports whether an incident that is so unlike could still be among the best.
func (s *similarSearch) admits(unlike float64) bool {
	return len(s.best) < maxSimilar || unlike <= s.best[maxSimilar-1].unlike
}

// compare keeps other if it is among the best so far. The words cost most, and are compared last.
func (s *similarSearch) compare(other *report) {
	r, i, o := s.rules, s.of.Incident, other.Incident
	a, b := i.Raised.Place.Point, o.Raised.Place.Point
	if o.ID == i.ID || a == nil || b == nil || samePress(i, o) || unrelatedCalls(i, o) {
		return
	}
	pair := Similar{Incident: o, Apart: s.of.at.Sub(other.at).Abs(), Unsure: i.Raised.Place.Radius + o.Raised.Place.Radius}
	searched := r.duringSearch(i, o) || r.duringSearch(o, i)
	if pair.Apart > r.similarWithin(i, o) && !searched {
		return
	}
	pair.Metres = a.Distance(*b)
	p := proposal{pair, r.unlike(i, pair)}
	if !s.admits(p.unlike) || !searched && !r.likely(i, pair, func() (bool, bool) { return s.words.compare(s.of, other) }) {
		return
	}
	at, _ := slices.BinarySearchFunc(s.best, p, func(a, b proposal) int {
		return cmp.Or(cmp.Compare(a.unlike, b.unlike), cmp.Compare(a.Incident.ID, b.Incident.ID))
	})
	s.best = slices.Insert(s.best, at, p)
	s.best = s.best[:min(len(s.best), maxSimilar)]
}

func (s *similarSearch) found() []Similar {
	out := slices.Grow([]Similar(nil), len(s.best))
	for _, p := range s.best {
		out = append(out, p.Similar)
	}
	return out
}

// unlike returns a distance for sorting: 0 is the same place and time. Another category counts as much as the full
// distance.
func (r *Rules) unlike(i *Incident, s Similar) float64 {
	far := s.Metres/similarMetres + min(1, float64(s.Apart)/float64(r.similarWithin(i, s.Incident)))
	if s.Incident.Raised.Category != i.Raised.Category {
		far++
	}
	return far
}

// similarWithin returns the longer limit if neither incident has an alarm.
func (r *Rules) similarWithin(i, o *Incident) time.Duration {
	if len(i.Waves) > 0 || len(o.Waves) > 0 {
		return similarAlarm
	}
	return similarDull
}

// duringSearch reports whether i is a search that was reported from the village of a search that is still open. The family may ring hours after
// the witness, and in other words.
func (r *Rules) duringSearch(i, search *Incident) bool {
	a, b := i.Raised.Place, search.Raised.Place
	if !search.AlarmOpen() || i.ShownRaisedAt().Before(search.ShownRaisedAt()) || !r.searches(search) || !r.searches(i) {
		return false
	}
	metres := a.Point.Distance(*b.Point)
	return metres <= similarMetres || a.areaID() != "" && a.areaID() == b.areaID() && metres <= similarReach
}

// alike reports whether the categories are equal or often confused. A proposal is like proposals only, whatever the rules say.
func (r *Rules) alike(i, o *Incident) bool {
	a, b := i.Raised.Category, o.Raised.Category
	return a == b || !i.IsProposal() && !o.IsProposal() && slices.ContainsFunc(r.Alike, func(group []string) bool {
		return slices.Contains(group, a) && slices.Contains(group, b)
	})
}

// reporterOf is the prefix of the party name of a merged incident's reporter.
const reporterOf = ReporterParty + ":"

// MergedParty returns the party name under which the reporter of a merged incident gives a verdict in the other one.
func MergedParty(merged IncidentID) string { return reporterOf + string(merged) }

// updateMerged updates the index of merged incidents. Its lists are replaced, never changed.
func (s *State) updateMerged(old, i *Incident) {
	var was IncidentID
	if old != nil {
		was = old.MergedInto
	}
	if was == i.MergedInto {
		return
	}
	if was != "" {
		s.merged[was] = slices.DeleteFunc(slices.Clone(s.mergedIDs(was)), func(id IncidentID) bool { return id == i.ID })
	}
	if i.MergedInto != "" {
		s.merged[i.MergedInto] = append(slices.Clone(s.mergedIDs(i.MergedInto)), i.ID)
	}
}

// mergedIDs returns the incidents merged into one directly. A fork reads through to its parent.
func (s *State) mergedIDs(into IncidentID) []IncidentID {
	if list, changed := s.merged[into]; changed || s.parent == nil {
		return list
	}
	return s.parent.mergedIDs(into)
}

// mergedInto returns all incidents merged into i, directly or indirectly, in no particular order. judgeMerged
// prevents cycles.
func (s *State) mergedInto(i *Incident) (out []*Incident) {
	for _, id := range s.mergedIDs(i.ID) {
		if m, ok := s.Incident(id); ok {
			out = append(append(out, m), s.mergedInto(m)...)
		}
	}
	return out
}

// mergedParty returns the incident merged into i whose reporter has this party name, or nil.
func (s *State) mergedParty(i *Incident, party string) *Incident {
	for _, m := range s.mergedInto(i) {
		if MergedParty(m.ID) == party {
			return m
		}
	}
	return nil
}

// isMergedReporter reports whether e is a verdict by the reporter of an incident merged into i.
func (s *State) isMergedReporter(i *Incident, e Event) bool {
	b, ok := e.Body.(*Rated)
	if !ok || e.Actor == "" {
		return false
	}
	m := s.mergedParty(i, b.Party)
	return m != nil && (m.RaisedBy == e.Actor || m.lockedByPhone() && e.Actor == PersonID(kioskPrefix+m.Home()))
}

// missingMergedVerdicts returns the reporters of merged incidents who still have to be asked for a verdict. Two
// reports from one person's phone need one verdict; kiosks, phone calls and counters report for many people.
func (s *State) missingMergedVerdicts(r *Rules, i *Incident) (missing []string) {
	if i.Calls >= r.Calls {
		return nil
	}
	for _, m := range s.mergedInto(i) {
		if i.sameReporter(m) || i.rated(MergedParty(m.ID)) != nil {
			continue
		}
		missing = append(missing, "verdict: "+MergedParty(m.ID))
	}
	return missing
}

// involvedElsewhere returns the event by which the actor handled an incident merged into i, if that excludes them
// from making e, or nil.
func (s *State) involvedElsewhere(i *Incident, e Event) *Ref {
	if !slices.Contains([]Kind{KindVerified, KindFollowedUp, KindCallWaived, KindJudged}, e.Kind) {
		return nil
	}
	for _, m := range s.mergedInto(i) {
		if part := participationOf(m.Handlers, e.Actor); part != nil {
			return part
		}
	}
	return nil
}
