package alerts

import (
	"cmp"
	"math"
	"slices"
	"time"
)

// View returns an incident as screens show it: the recorded state plus the pending events, judged as the leader would
// judge them now. It returns nil if the raising event is unknown.
func (r *Rules) View(s *State, id IncidentID, pending []Event, actorOf func(Event) ActorContext, now time.Time) *Incident {
	i, known := s.Incident(id)
	waits := func(e Event) bool { return e.Incident == id && e.Cell == s.Cell && !s.Has(e.Incident, e.ID) }
	if !slices.ContainsFunc(pending, waits) { // an event stays pending until its entry is on disk
		return i
	}
	if known {
		i = new(*i)
		i.Log = append(make([]Line, 0, len(i.Log)+len(pending)), i.Log...)
	}
	for _, e := range InOrder(pending) {
		if !waits(e) {
			continue
		}
		by := actorOf(e)
		v := r.judge(i, e, by, s, false)
		if v.Code == Parked || v.Code == Same && e.Kind == KindMigrated || i == nil && !v.Accepted() {
			continue
		}
		i = i.advance(Line{Entry: Entry{Event: e, Verdict: v, At: e.At, By: by}, Provisional: true})
	}
	return i
}

// ViewRemote returns an incident of a cell that this station does not follow, built from the countywide events and
// those made here. recordedAt returns an event's index in that cell's record, as reported by its followers, or 0 if
// unknown. An end that is followed by "search continues" must have been refused.
func (r *Rules) ViewRemote(cell CellID, id IncidentID, held []Event, actorOf func(Event) ActorContext, recordedAt func(Hash) uint64) *Incident {
	list := InOrder(held)
	place := recordOrder(list, recordedAt)
	// Events in between are missing, so the steps alone do not give the order.
	slices.SortStableFunc(list, func(a, b Event) int {
		return cmp.Or(cmp.Compare(migrationOrder(a), migrationOrder(b)), cmp.Compare(migratedIndex(a), migratedIndex(b)), cmp.Compare(place[a.ID], place[b.ID]))
	})
	goesOn := 0
	for k, e := range list {
		if w, ok := unwrapMigrated(e).Body.(*WaveCalled); ok && w.Continues {
			goesOn = k
		}
	}
	var i *Incident
	s := NewState(cell)
	for k, e := range list {
		if e.Incident != id || e.Cell != cell {
			continue
		}
		l := Line{Entry: Entry{Event: e, At: e.At, By: actorOf(e)}, Provisional: true}
		l.Verdict = r.judge(i, e, l.By, s, true)
		if k < goesOn && i != nil && i.AlarmOpen() && l.Verdict.Accepted() && !i.scratch().advance(l).AlarmOpen() {
			l.Verdict.Code = Stale
		}
		if l.Verdict.Code == Parked || l.Verdict.Code == Same && e.Kind == KindMigrated || i == nil && !l.Verdict.Accepted() {
			continue
		}
		i = i.advance(l)
	}
	return i
}

// recordOrder returns sort keys that follow the record. An event of unknown position comes before those that name it,
// otherwise last.
func recordOrder(list []Event, recordedAt func(Hash) uint64) map[Hash]uint64 {
	out := make(map[Hash]uint64, len(list))
	for _, e := range slices.Backward(list) {
		at, named := out[e.ID]
		if index := recordedAt(e.ID); index > 0 {
			at = index
		} else if !named {
			at = math.MaxUint64
		}
		out[e.ID] = at
		for _, p := range e.Prev {
			if before, ok := out[p]; !ok || at < before {
				out[p] = at
			}
		}
	}
	return out
}

// unwrapMigrated returns the event inside a Migrated event, or e itself.
func unwrapMigrated(e Event) Event {
	if c, ok := e.Body.(*Migrated); ok {
		return c.Event
	}
	return e
}

// migrationOrder sorts the raising event first, then migrated events, then those made in this cell.
func migrationOrder(e Event) int {
	switch {
	case unwrapMigrated(e).Kind == KindRaised:
		return 0
	case migratedIndex(e) > 0:
		return 1
	}
	return 2
}

// migratedIndex returns the index in the old cell's record of the event inside a Migrated event, or 0.
func migratedIndex(e Event) uint64 {
	if c, ok := e.Body.(*Migrated); ok {
		return c.Index
	}
	return 0
}
