package sim

import (
	"slices"
	"time"

	"github.com/anishathalye/porcupine"

	"hivemesh/alerts"
	"hivemesh/node/sim/history"
)

type place struct {
	cell         alerts.CellID
	epoch, index uint64
}

// sameFold checks "one history": wherever two stations were at the same index of a cell, at any time, they had the same
// chain hash and the same folded state.
func sameFold(l *indexedHistory) (bad []string) {
	t := (*findings)(&bad)
	chains, hashes := map[place]Sample{}, map[place]Sample{}
	for _, s := range l.Samples {
		at := place{s.Cell, s.Epoch, s.Index}
		if first, known := chains[at]; !known {
			chains[at] = s
		} else if l.cases++; first.Chain != s.Chain {
			t.addf("%s %d.%d: %s had chain %.8s at %v, %s has %.8s", s.Cell, s.Epoch, s.Index, first.Station, first.Chain, l.since(first.At), s.Station, s.Chain)
		}
		if s.Hash.IsZero() {
			continue
		}
		if first, known := hashes[at]; !known {
			hashes[at] = s
		} else if first.Hash != s.Hash {
			t.addf("%s %d.%d: %s had folded to %s at %v, %s to %s", s.Cell, s.Epoch, s.Index, first.Station, first.Hash.Short(), l.since(first.At), s.Station, s.Hash.Short())
		}
	}
	return bad
}

func (l *indexedHistory) since(at time.Time) time.Duration { return at.Sub(l.Began) }

// syncedPrefix checks that every record is a prefix of one chain: the entries that stations have at the end, every head that
// was sampled, and what a station had after a restart.
func syncedPrefix(l *indexedHistory) (bad []string) {
	t := (*findings)(&bad)
	for station, f := range l.Final {
		for cell, held := range f.Cells {
			for k, e := range held.Entries {
				l.cases++
				if longest := l.record[cell][k]; e.Chain != longest.Chain || e.Event.ID != longest.Event.ID {
					t.addf("%s: entry %d of %s differs from other stations", station, k+1, cell)
					break
				}
				if e.Index != uint64(k+1) {
					t.addf("%s: entry %d of %s is at position %d", station, e.Index, cell, k+1)
					break
				}
			}
		}
	}
	for _, s := range l.Samples {
		switch record := l.record[s.Cell]; {
		case s.Index > uint64(len(record)):
			t.addf("%s was at entry %d of %s after %v, and the record ends at %d", s.Station, s.Index, s.Cell, l.since(s.At), len(record))
		case s.Index > 0 && record[s.Index-1].Chain.String() != s.Chain:
			t.addf("%s was at entry %d of %s after %v on another chain (fresh: %v)", s.Station, s.Index, s.Cell, l.since(s.At), s.Fresh)
		}
	}
	return bad
}

// oneClaim checks that only one of several conflicting decisions was accepted: on each field of an incident, every accepted
// decision names the previous one, and nobody is assigned to two open incidents.
func oneClaim(l *indexedHistory) (bad []string) {
	t := (*findings)(&bad)
	for _, cell := range l.cells {
		latest := map[string]alerts.Hash{}
		for _, e := range l.lines[cell] {
			field := alerts.FieldOf(e.Event.Kind)
			if field == "" || !e.Verdict.Accepted() {
				continue
			}
			l.cases++
			key := string(e.Event.Incident) + " " + string(field)
			if saw := l.firstOf(e.Event.Saw); e.judgedHere && saw != latest[key] {
				t.addf("entry %d of %s: %s on the %s of %s names %s as its predecessor, and %s was", e.Index, cell, e.Event.Name(), field, e.Event.Incident, saw.Short(), latest[key].Short())
			}
			latest[key] = e.Event.ID
		}
		l.checkDoubleDispatch(t, cell)
	}
	return bad
}

// firstOf returns the first of two recorded events that are the same action, sent over two stations.
func (l *indexedHistory) firstOf(saw alerts.Hash) alerts.Hash {
	if e, ok := l.entries[saw]; ok && e.Verdict.Code == alerts.Same && e.Verdict.Lost != nil {
		return e.Verdict.Lost.Event
	}
	return saw
}

// assignments is who is assigned to which incidents at one point of a record.
type assignments struct {
	to    map[alerts.IncidentID]map[alerts.PersonID]bool
	alarm map[alerts.IncidentID]bool // only incidents that have an alarm by now bind their people
}

func newAssignments() assignments {
	return assignments{map[alerts.IncidentID]map[alerts.PersonID]bool{}, map[alerts.IncidentID]bool{}}
}

func (a assignments) binds(in alerts.IncidentID, who alerts.PersonID) bool {
	return a.alarm[in] && a.to[in][who]
}

func (a assignments) apply(e line) {
	if !e.Verdict.Accepted() {
		return
	}
	in := e.Event.Incident
	switch b := e.Event.Body.(type) {
	case *alerts.Raised:
		a.alarm[in] = b.Ring > 0
	case *alerts.WaveCalled:
		a.alarm[in] = true
	case *alerts.Assigned:
		if a.to[in] == nil {
			a.to[in] = map[alerts.PersonID]bool{}
		}
		a.to[in][b.Person] = true
	case *alerts.Responded:
		if b.Step == alerts.KindDeclined || b.Step == alerts.KindReleased {
			delete(a.to[in], e.Event.Actor)
		}
	case *alerts.Resolved, *alerts.Cancelled, *alerts.StoodDown:
		delete(a.to, in)
	case *alerts.Registered:
		if b.Void {
			delete(a.to, in)
		}
	}
}

// checkDoubleDispatch follows the assignments along the record.
func (l *indexedHistory) checkDoubleDispatch(t *findings, cell alerts.CellID) {
	here, movedTo := newAssignments(), map[alerts.IncidentID]alerts.CellID{}
	for _, e := range l.lines[cell] {
		here.apply(e)
		in := e.Event.Incident
		if b, ok := e.Event.Body.(*alerts.Transferred); ok && e.Verdict.Accepted() {
			movedTo[in] = b.To
		}
		b, ok := e.Event.Body.(*alerts.Assigned)
		if !ok || !e.Verdict.Accepted() || !e.judgedHere || !here.alarm[in] {
			continue
		}
		for other := range here.to {
			if other == in || !here.binds(other, b.Person) {
				continue
			}
			if to := movedTo[other]; to != "" && to != cell && l.freedIn(to, other, b.Person, l.firstSeen(cell, e.Index)) {
				continue
			}
			t.addf("entry %d of %s assigns %s to %s while assigned to %s", e.Index, cell, b.Person, in, other)
		}
	}
}

// freedIn reports whether the cell to which an incident migrated had ended a person's assignment to it by a moment.
func (l *indexedHistory) freedIn(cell alerts.CellID, in alerts.IncidentID, who alerts.PersonID, by time.Time) bool {
	there, arrived := newAssignments(), false
	for _, e := range l.lines[cell] {
		if e.Event.Incident == in && !l.firstSeen(cell, e.Index).After(by) {
			there.apply(e)
			arrived = arrived || e.Event.Kind == alerts.KindTransferred
		}
	}
	return arrived && !there.binds(in, who)
}

// checkTime bounds one run of porcupine; the histories here need far less.
const checkTime = 20 * time.Second

// never is the end of an operation of whose outcome no client was told.
const never = int64(1) << 62

// linearizable checks that decisions took effect in one order: each can be placed between the request and the moment in
// which a client learnt the outcome, so that all verdicts are right. A stale replica would violate this.
func linearizable(l *indexedHistory) (bad []string) {
	t := (*findings)(&bad)
	fields := map[string][]porcupine.Operation{}
	for _, cell := range l.cells {
		for _, e := range l.lines[cell] {
			field := alerts.FieldOf(e.Event.Kind)
			if field == "" || !e.judgedHere {
				continue
			}
			in := history.Decision{Event: e.Event.ID, Saw: l.firstOf(e.Event.Saw), Accepted: e.Verdict.Accepted(), Stale: e.Verdict.Code == alerts.Stale}
			if e.Verdict.Lost != nil {
				in.Lost = e.Verdict.Lost.Event
			}
			op := porcupine.Operation{Input: in, Return: never}
			if d, known := l.requestFor(e.Event); known { // otherwise noPhantom reports it
				op.Call = int64(d.Begin)
				if d.Settled > 0 {
					op.Return = int64(d.Settled)
				}
			}
			key := string(e.Event.Incident) + " " + string(field)
			fields[key] = append(fields[key], op)
		}
	}
	for key, ops := range fields {
		l.cases++
		if got := porcupine.CheckOperationsTimeout(history.Decisions, ops, checkTime); got != porcupine.Ok {
			t.addf("the decisions on %s are not linearizable (%s): %+v", key, got, ops)
		}
	}
	return bad
}

// order of the statuses; all closed ones are equal.
var order = map[alerts.Status]int{
	alerts.StatusReported: 1, alerts.StatusRegistered: 2, alerts.StatusGraded: 3, alerts.StatusDispatched: 4,
	alerts.StatusReturned: 3, alerts.StatusReopened: 3, alerts.StatusHandling: 5,
	alerts.StatusResolved: closed, alerts.StatusVoid: closed, alerts.StatusCancelled: closed,
}

const closed = 6

// legalMove checks that every accepted event is allowed by the county's table, by role, kind of station and the status
// before it; and that stations show the status to which the record leads.
func legalMove(l *indexedHistory) (bad []string) {
	t := (*findings)(&bad)
	final := map[alerts.IncidentID]alerts.Status{}
	for _, cell := range l.cells {
		status := map[alerts.IncidentID]alerts.Status{}
		for _, e := range l.lines[cell] {
			if e.Verdict.Accepted() && !alerts.InDirectory(e.Event.Kind) {
				l.checkEntry(t, e, status)
			}
		}
		for in, s := range status {
			if l.isHome(in, cell) {
				final[in] = s
			}
		}
	}
	for station, f := range l.Final {
		for _, i := range f.Shown {
			if want, known := final[i.ID]; known && i.Status != want && !i.Provisional() && !l.movedAway(i.ID, station) {
				t.addf("%s shows %s as %s, the record leads to %s", station, i.ID, i.Status, want)
			}
		}
	}
	return bad
}

func (l *indexedHistory) checkEntry(t *findings, e line, status map[alerts.IncidentID]alerts.Status) {
	now := status[e.Event.Incident]
	if e.judgedHere {
		l.cases++
		l.checkMove(t, e, now)
	}
	if to := leadsTo(e.Event.Body); order[to] > order[now] || order[to] == closed {
		status[e.Event.Incident] = to
	}
}

// checkMove checks one event against the county's table.
func (l *indexedHistory) checkMove(t *findings, e line, now alerts.Status) {
	in, move := e.Event.Incident, l.Rules.Moves[e.Event.Kind]
	if e.Event.Kind != alerts.KindRaised && now == "" {
		t.addf("entry %d: %s on an incident that nobody raised", e.Index, e.Event.Name())
	}
	if e.Event.Actor != "" {
		who := l.people[l.actorOf(e.Event)]
		own := move.Own && l.raised[in].Event.Actor == e.Event.Actor
		speaks := e.Event.Kind == alerts.KindNote && (l.settles(who, in) || l.assigned(who.ID, in)) // whoever works on it
		kind := l.Plan.County.station(e.Event.Station).Kind
		if !own && !speaks && !has(who, move.By) || len(move.At) > 0 && !slices.Contains(move.At, kind) {
			t.addf("entry %d: %s by %s (%v) at a %s", e.Index, e.Event.Name(), who.ID, who.Roles, kind)
		}
	}
	if alerts.FieldOf(e.Event.Kind) != "" && (order[now] == closed || len(move.From) > 0 && !slices.Contains(move.From, now)) {
		t.addf("entry %d: %s from %s", e.Index, e.Event.Name(), now)
	}
}

// leadsTo returns the status that an accepted event gives an incident unless it has a later one; empty: none.
func leadsTo(b alerts.Body) alerts.Status {
	switch b := b.(type) {
	case *alerts.Raised:
		return alerts.StatusReported
	case *alerts.Registered:
		if b.Void {
			return alerts.StatusVoid
		}
		return alerts.StatusRegistered
	case *alerts.Graded:
		return alerts.StatusGraded
	case *alerts.Assigned:
		return alerts.StatusDispatched
	case *alerts.Responded:
		if b.Step != alerts.KindDeclined && b.Step != alerts.KindReleased {
			return alerts.StatusHandling
		}
	case *alerts.Resolved:
		return alerts.StatusResolved
	case *alerts.Cancelled:
		return alerts.StatusCancelled
	}
	return ""
}

// monotonicReads checks that a device never sees the record go back, over reconnects and changes of station: later frames of
// an incident contain all recorded lines of earlier ones; after a migration, all actions. Stations that did not follow the
// incident's cell at that moment are left out: they show only its alarms.
func monotonicReads(l *indexedHistory) (bad []string) {
	t := (*findings)(&bad)
	type key struct {
		device string
		in     alerts.IncidentID
	}
	seen := map[key]Push{}
	for _, p := range l.Pushes {
		if p.Type != "incident" || l.movedAway(p.Incident, p.Station) || !l.follows(p.Station, p.Cell) || !l.followed(p.Station, p.Cell, p.At) {
			continue
		}
		l.cases++
		k := key{p.Device, p.Incident}
		was := seen[k]
		if gone := l.notesWithdrawn(was, p); p.Cell == was.Cell && len(p.Lines)+gone < len(was.Lines) || p.Actions+gone < was.Actions {
			t.addf("%s was shown %d recorded lines of %s by %s, and then %d by %s (actions: %d, %d)", p.Device, len(was.Lines), p.Incident, was.Station, len(p.Lines), p.Station, was.Actions, p.Actions)
		} else if !p.Pending && !was.Pending && order[p.Status] < order[was.Status] {
			t.addf("%s was shown %s as %s by %s, and then as %s by %s", p.Device, p.Incident, was.Status, was.Station, p.Status, p.Station)
		}
		seen[k] = p
	}
	return bad
}

// notesWithdrawn returns how many notes a later frame rightly lacks. What is noted after the end may be a complaint about
// those who went, so an officer who answers the alarm of a closed incident is no longer shown it.
func (l *indexedHistory) notesWithdrawn(was, now Push) int {
	if !now.Status.Closed() || !l.answered(now.Person, now.Incident, now.At.Add(time.Nanosecond)) && !l.assigned(now.Person, now.Incident) {
		return 0
	}
	return max(0, was.Notes-now.Notes)
}
