package warning

import (
	"cmp"
	"reflect"
	"slices"
	"time"

	"hivemesh/alerts"
)

// Across a cut, two desks can each make the next version of a warning. One of them loses, and so does whatever was built on it:
// later versions, and the answers and tries for its words. Version numbers cannot tell the two sides apart, so such an event names
// its version in Prev while that is pending. The villages that it added stay warned: they may be moving already.

// versions is the fold of a warning's decisions.
type versions struct {
	*alerts.WarningSet               // the version in force
	event              *alerts.Event // of that version
	worded             uint64        // the latest version that changed the words, replaced their recording, or asked again
	issuedAt           time.Time
	changedAt          time.Time
	rang               bool // a version was texted or called

	won      []*alerts.Event // the versions that stood, in order
	stood    map[uint64]*alerts.WarningSet
	pending  map[uint64][]alerts.Hash // by version: the Prev of what is built on it
	lost     map[alerts.Hash]*alerts.WarningSet
	added    []string  // the villages of those that lost
	conflict *conflict // until the words change

	left map[string]*alerts.Event // by village: the version that took it out
	back map[string]uint64        // by village: the version that put it back. It was told of the end, so it is asked anew
}

// conflict is a change that has lost, and the version that stood instead.
type conflict struct{ lost, won *alerts.Event }

// foldVersions chooses among the pending versions as the leader will.
func foldVersions(ev *events) versions {
	v := versions{
		stood: map[uint64]*alerts.WarningSet{}, pending: map[uint64][]alerts.Hash{}, lost: map[alerts.Hash]*alerts.WarningSet{},
		left: map[string]*alerts.Event{}, back: map[string]uint64{},
	}
	for _, l := range ev.recorded {
		switch {
		case setOf(&l.Event) == nil:
		case l.Verdict.Accepted():
			v.win(&l.Event)
		case l.Verdict.Lost != nil && v.WarningSet != nil:
			v.lose(&l.Event)
		default: // its maker had no right to it
			v.lost[l.Event.ID] = setOf(&l.Event)
		}
	}
	pending := slices.DeleteFunc(slices.Clone(ev.pending), func(e *alerts.Event) bool { return setOf(e) == nil })
	slices.SortFunc(pending, func(a, b *alerts.Event) int {
		return cmp.Or(cmp.Compare(setOf(a).Version, setOf(b).Version), byTime(a, b))
	})
	for _, e := range pending {
		if v.WarningSet == nil || v.continuesWith(e) {
			v.win(e)
			v.pending[v.Version] = []alerts.Hash{e.ID}
		} else {
			v.lose(e)
		}
	}
	v.added = slices.DeleteFunc(v.added, func(id string) bool { return v.left[id] != nil })
	if len(v.added) > 0 && !v.Ended { // an end was not meant for villages of which its maker did not know
		v.WarningSet = widened(*v.WarningSet, v.added)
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
func (v *versions) isVoid(e *alerts.Event) bool { return len(e.Prev) > 0 && v.lost[e.Prev[0]] != nil }

func (v *versions) win(e *alerts.Event) {
	set := setOf(e)
	if v.WarningSet == nil {
		v.issuedAt = e.At
	}
	if !alike(set, v.WarningSet) {
		v.changedAt = e.At
	}
	if v.WarningSet == nil || set.Asked != v.Asked || !sameWords(set.Terms, v.Terms) || v.Voice.Seconds > 0 && set.Voice != v.Voice {
		v.worded, v.conflict = set.Version, nil
	}
	if set.Ended || v.conflict != nil && alike(set, setOf(v.conflict.lost)) { // it was sent again
		v.conflict = nil
	}
	for _, id := range set.Removed {
		v.left[id] = e
	}
	for _, id := range set.Terms.Villages {
		if v.left[id] != nil {
			v.back[id] = set.Version
			delete(v.left, id)
		}
	}
	v.rang = v.rang || wayOf(set.Terms) != byPage
	v.WarningSet, v.event, v.stood[set.Version], v.won = set, e, set, append(v.won, e)
}

func (v *versions) lose(e *alerts.Event) {
	set := setOf(e)
	madeFrom := v.stood[set.Version-1]
	if v.isVoid(e) {
		madeFrom = v.lost[e.Prev[0]]
	}
	agrees := set.Ended && v.Ended || alike(set, v.WarningSet)
	losesVillages := v.Ended && slices.ContainsFunc(set.Terms.Villages, func(id string) bool { return !slices.Contains(v.Terms.Villages, id) })
	keepsVillages := !v.Ended && slices.ContainsFunc(set.Removed, func(id string) bool { return v.left[id] == nil })
	if keepsVillages || !agrees && (losesVillages || !alike(set, madeFrom)) {
		v.conflict = &conflict{lost: e, won: v.event}
	}
	v.lost[e.ID], v.added = set, append(v.added, set.Terms.Villages...)
}

// alike reports whether two versions read the same in a village, as after a call again or a widening. b may be nil.
func alike(a, b *alerts.WarningSet) bool {
	return b != nil && a.Ended == b.Ended && a.Asked == b.Asked && a.Terms.Until == b.Terms.Until && a.Terms.Calls == b.Terms.Calls &&
		sameWords(a.Terms, b.Terms)
}

// sameWords reports whether terms differ at most in where and when they hold, and in how they are sent.
func sameWords(a, b alerts.WarningTerms) bool {
	a.Villages, a.Issued, a.Until, a.Calls = b.Villages, b.Issued, b.Until, b.Calls
	return reflect.DeepEqual(a, b)
}

func widened(set alerts.WarningSet, villages []string) *alerts.WarningSet {
	all, seen := slices.Concat(set.Terms.Villages, villages), map[string]bool{}
	set.Terms.Villages = nil
	for _, id := range all {
		if !seen[id] && len(seen) < alerts.MaxWarningVillages {
			seen[id], set.Terms.Villages = true, append(set.Terms.Villages, id)
		}
	}
	return &set
}
