package scheduler

import (
	"slices"
	"sort"
	"time"

	"hivemesh/alerts"
)

// longestNap is how long a step of the tick passes over an incident at most.
const longestNap = time.Minute

// naps lets one step of the tick pass over the incidents for which nothing can be due.
//
// Nobody has to remember to end a nap. It belongs to one version of an incident, which is never changed, and to whatever else
// the step names as its basis, and both are compared in every tick. What may change in another way (who leads, who is where,
// the county's time) must be no reason for a nap.
type naps struct {
	basis []any
	of    map[*alerts.Incident]*nap
	round int
}

type nap struct {
	until time.Time // on the monotonic clock
	round int       // in which the incident was last open
}

// awake returns the open incidents that the step must look at, in their order, and the ids of those that are no longer open.
func (n *naps) awake(open []*alerts.Incident, now time.Time, basis ...any) (awake []*alerts.Incident, gone []alerts.IncidentID) {
	if n.of == nil {
		n.of = map[*alerts.Incident]*nap{}
	}
	sameBasis := slices.Equal(n.basis, basis)
	n.basis = basis
	n.round++
	for _, i := range open {
		one := n.of[i]
		if one == nil {
			one = &nap{}
			n.of[i] = one
		}
		if one.round = n.round; !sameBasis || !now.Before(one.until) {
			one.until, awake = time.Time{}, append(awake, i)
		}
	}
	if len(n.of) > len(open) {
		gone = n.forget(awake)
	}
	return awake, gone
}

// forget drops the versions that were not open in this round, and returns the ids of those that have no newer one.
func (n *naps) forget(awake []*alerts.Incident) (gone []alerts.IncidentID) {
	stays := make(map[alerts.IncidentID]bool, len(awake))
	for _, i := range awake {
		stays[i.ID] = true
	}
	for i, one := range n.of {
		if one.round != n.round {
			delete(n.of, i)
			if !stays[i.ID] {
				gone = append(gone, i.ID)
			}
		}
	}
	return gone
}

// take lets an incident that is awake nap until a time.
func (n *naps) take(i *alerts.Incident, until time.Time) { n.of[i].until = until }

// quietFor returns for how long, up to longestNap, nothing becomes due. due asks the rules about a later moment, so that their
// times stand in one place; once it is true, it must stay so.
func quietFor(due func(later time.Duration) bool) time.Duration {
	switch {
	case due(0):
		return 0
	case !due(longestNap):
		return longestNap
	}
	ticks := sort.Search(int(longestNap/interval), func(n int) bool { return due(time.Duration(n+1) * interval) })
	return time.Duration(ticks) * interval
}

// needsPeople reports whether a rule asks for the candidates: then its answer may change at any time.
func needsPeople(rule func(from func() []alerts.Candidate)) (asked bool) {
	rule(func() []alerts.Candidate { asked = true; return nil })
	return asked
}
