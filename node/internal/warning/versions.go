package warning

import (
	"cmp"
	"reflect"
	"slices"
	"time"

	"hivemesh/alerts"
)

// Across a cut, two desks can each make the next version of a warning. One of them loses, and so does whatever was built on it:
// later versions, and the answers and tries that it asked for. Numbers cannot tell the two sides apart, so such an event names its
// version in Prev while that is pending.

// versions is the fold of a warning's decisions.
type versions struct {
	*alerts.WarningSet               // the version in force
	event              *alerts.Event // of that version
	issuedAt           time.Time
	changedAt          time.Time

	pending  map[uint64][]alerts.Hash // by version: the Prev of what is built on it
	lost     map[alerts.Hash]bool
	conflict *conflict // until the next change
}

// conflict is a change that has lost, and the version that stood instead.
type conflict struct{ lost, won *alerts.Event }

// foldVersions chooses among the pending versions as the leader will.
func foldVersions(ev *events) versions {
	v := versions{pending: map[uint64][]alerts.Hash{}, lost: map[alerts.Hash]bool{}}
	for _, l := range ev.recorded {
		if setOf(&l.Event) != nil {
			v.take(&l.Event, l.Verdict.Accepted())
		}
	}
	pending := slices.DeleteFunc(slices.Clone(ev.pending), func(e *alerts.Event) bool { return setOf(e) == nil })
	slices.SortFunc(pending, func(a, b *alerts.Event) int {
		return cmp.Or(cmp.Compare(setOf(a).Version, setOf(b).Version), byTime(a, b))
	})
	for _, e := range pending {
		wins := v.WarningSet == nil || v.continuesWith(e)
		if wins {
			v.pending[setOf(e).Version] = []alerts.Hash{e.ID}
		}
		v.take(e, wins)
	}
	return v
}

// setOf returns nil for a fact.
func setOf(e *alerts.Event) *alerts.WarningSet {
	set, _ := e.Body.(*alerts.WarningSet)
	return set
}

func (v *versions) continuesWith(e *alerts.Event) bool {
	follows := len(e.Prev) == 0 || e.Prev[0] == v.event.ID
	return follows && !v.Ended && setOf(e).Version > v.Version
}

// isVoid reports whether an event was built on a version that has lost.
func (v *versions) isVoid(e *alerts.Event) bool {
	return slices.ContainsFunc(e.Prev, func(h alerts.Hash) bool { return v.lost[h] })
}

func (v *versions) take(e *alerts.Event, wins bool) {
	set := setOf(e)
	if !wins {
		v.lost[e.ID] = true
		callsAgain := set.Round == set.Version && set.Asked < set.Version
		if v.WarningSet != nil && !callsAgain && v.differsFrom(set) {
			v.conflict = &conflict{lost: e, won: v.event}
		}
		return
	}
	if v.WarningSet == nil {
		v.issuedAt = e.At
	}
	if v.WarningSet == nil || set.Asked != v.Asked || v.differsFrom(set) {
		v.changedAt, v.conflict = e.At, nil // to call again changes nothing for those who read it
	}
	v.WarningSet, v.event = set, e
}

func (v *versions) differsFrom(set *alerts.WarningSet) bool {
	return set.Ended != v.Ended || !reflect.DeepEqual(set.Terms, v.Terms)
}
