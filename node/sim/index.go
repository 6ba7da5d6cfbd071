package sim

import (
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/node"
	"hivemesh/node/api"
)

// indexedHistory is a history with indices that several checks need. It uses none of the rules' own functions on who may
// hear or see: a check that asked them could not find them wrong.
type indexedHistory struct {
	*History
	cells    []alerts.CellID
	record   map[alerts.CellID][]alerts.Entry      // the longest that any station has
	lines    map[alerts.CellID][]line              // of these records
	entries  map[alerts.Hash]line                  // in the cell that judged it
	indices  map[alerts.Hash][]uint64              // of all entries that contain it
	homes    map[alerts.IncidentID][]alerts.CellID // for incidents that migrated: the cells that own them at the end
	raised   map[alerts.IncidentID]line
	waves    map[alerts.IncidentID]map[int][]alerts.WaveCalled // also refused ones: a provisional view may have shown them
	people   map[alerts.PersonID]alerts.Person
	alarms   map[string]map[alerts.IncidentID][]Push // by device
	byClient map[string]Action                       // by client id
	byEvent  map[alerts.Hash]Action                  // by the event that resulted
	involved map[involvedKey]bool                    // who has a part in which incident
	cases    int                                     // examined by the running check
}

type involvedKey struct {
	who alerts.PersonID
	in  alerts.IncidentID
}

func indexHistory(h *History) *indexedHistory {
	l := &indexedHistory{
		History: h, record: map[alerts.CellID][]alerts.Entry{}, lines: map[alerts.CellID][]line{}, entries: map[alerts.Hash]line{},
		indices: map[alerts.Hash][]uint64{}, homes: map[alerts.IncidentID][]alerts.CellID{}, raised: map[alerts.IncidentID]line{}, waves: map[alerts.IncidentID]map[int][]alerts.WaveCalled{},
		people: map[alerts.PersonID]alerts.Person{}, alarms: map[string]map[alerts.IncidentID][]Push{},
		byClient: map[string]Action{}, byEvent: map[alerts.Hash]Action{}, involved: map[involvedKey]bool{},
	}
	for _, f := range h.Final {
		for cell, held := range f.Cells {
			if len(held.Entries) > len(l.record[cell]) {
				l.record[cell] = held.Entries
			}
		}
	}
	for cell, entries := range l.record {
		l.cells = append(l.cells, cell)
		l.lines[cell] = linesOf(cell, entries)
		for _, e := range l.lines[cell] {
			l.addLine(e)
		}
		for _, e := range entries {
			id := e.Event.ID
			if c, ok := e.Event.Body.(*alerts.Migrated); ok {
				id = c.Event.ID
			}
			l.indices[id] = append(l.indices[id], e.Index)
		}
	}
	slices.Sort(l.cells)
	l.resolveHomes()
	for _, p := range h.Plan.County.People {
		l.people[p.ID] = p
	}
	for _, s := range h.Plan.County.allStations() {
		id := api.KioskPerson(s.ID)
		l.people[id] = alerts.Person{ID: id, Roles: []alerts.Role{alerts.KioskRole}, Home: s.ID}
	}
	for _, p := range h.Pushes {
		if p.Type == "alarm" {
			if l.alarms[p.Device] == nil {
				l.alarms[p.Device] = map[alerts.IncidentID][]Push{}
			}
			l.alarms[p.Device][p.Incident] = append(l.alarms[p.Device][p.Incident], p)
		}
	}
	for _, d := range h.Actions {
		l.byClient[d.Client] = d
		if d.Status < 300 && !d.Event.IsZero() {
			l.byEvent[d.Event] = d
		}
		if d.Incident != "" && d.Kind != alerts.KindClue && d.Kind != alerts.KindNote {
			l.involved[involvedKey{d.Person, d.Incident}] = true
		}
		if d.Kind == alerts.KindRaised && d.Died { // the alert is the person's own, although the answer was lost
			l.involved[involvedKey{d.Person, node.IncidentIDFor(d.Person, d.Client)}] = true
		}
	}
	return l
}

// addLine indexes one line of a record.
func (l *indexedHistory) addLine(e line) {
	if _, known := l.entries[e.Event.ID]; !known || e.judgedHere {
		l.entries[e.Event.ID] = e
	}
	in := e.Event.Incident
	switch b := e.Event.Body.(type) {
	case *alerts.Raised:
		if e.Verdict.Accepted() {
			l.raised[in] = e
			l.involved[involvedKey{e.Event.Actor, in}] = true // also if the answer was lost, or said that nobody stored it yet
		}
		l.addWave(in, alerts.WaveCalled{Number: 1, Ring: b.Ring})
	case *alerts.WaveCalled:
		l.addWave(in, *b)
		if list := l.waves[in][b.Number]; e.Verdict.Accepted() { // the one that stands comes first: a refused one may have another ring
			list[0], list[len(list)-1] = *b, list[0]
		}
	case *alerts.Assigned:
		l.involved[involvedKey{b.Person, in}] = true
	}
}

func (l *indexedHistory) addWave(in alerts.IncidentID, w alerts.WaveCalled) {
	if l.waves[in] == nil {
		l.waves[in] = map[int][]alerts.WaveCalled{}
	}
	l.waves[in][w.Number] = append(l.waves[in][w.Number], w)
}

// raises reports whether the action is the report that makes an incident.
func (d Action) raises(in alerts.IncidentID) bool {
	return d.Kind == alerts.KindRaised && node.IncidentIDFor(d.Person, d.Client) == in
}

// actorOf returns who made an event. An alias stands for whoever asked to raise its incident.
func (l *indexedHistory) actorOf(e alerts.Event) alerts.PersonID {
	if _, hidden := e.Actor.HiddenIn(); hidden {
		if k := slices.IndexFunc(l.Actions, func(d Action) bool { return d.raises(e.Incident) }); k >= 0 {
			return l.Actions[k].Person
		}
	}
	return e.Actor
}

// requestFor returns the action that asked for an event. A report that a post took for a village names the village in place of
// the client's id, which then only the incident's id tells. An event under an alias hides the client's id too.
func (l *indexedHistory) requestFor(e alerts.Event) (Action, bool) {
	if by := l.actorOf(e); by != e.Actor || e.Client == alerts.ClientForHome(e.Home()) {
		for _, d := range slices.Backward(l.Actions) {
			if d.Kind == e.Kind && (d.raises(e.Incident) || by != e.Actor && d.Person == by && d.Incident == e.Incident) {
				return d, true
			}
		}
	}
	d, ok := l.byClient[e.Client]
	return d, ok
}

// Groups of roles, defined here independently of the rules.
var (
	desk       = []alerts.Role{alerts.Dispatcher, alerts.TownshipCentre, alerts.CountyCentre}
	gridPeople = []alerts.Role{alerts.GridWorker, alerts.GridLeader}
	police     = []alerts.Role{alerts.AuxiliaryPolice, alerts.Officer}
	full       = append(append([]alerts.Role{alerts.Auditor, alerts.Admin}, desk...), police...)
	public     = []alerts.Role{
		alerts.Informant, alerts.GridWorker, alerts.GridLeader, alerts.Volunteer, alerts.Guard, alerts.EnterpriseMgr,
		alerts.VillageCadre, alerts.Mediator, alerts.KioskRole,
	}
)

func has(p alerts.Person, roles []alerts.Role) bool { return p.Has(roles...) }

// positionOf returns where a person was at a moment: the last place that he reported, or his home.
func (l *indexedHistory) positionOf(p alerts.Person, when time.Time) alerts.Point {
	at := l.Plan.County.station(p.Home).At
	for _, w := range l.Walks {
		if w.Person == p.ID && !w.At.After(when) {
			at = w.To
		}
	}
	return at
}

// follows reports whether a station has a cell's record at the end.
func (l *indexedHistory) follows(s alerts.StationID, cell alerts.CellID) bool {
	f, known := l.Final[s]
	_, held := f.Cells[cell]
	return !known || held
}

// followed reports whether a station had a cell's record at a moment, by the samples before and after it.
func (l *indexedHistory) followed(s alerts.StationID, cell alerts.CellID, at time.Time) bool {
	var before, after time.Time // of this station
	for _, x := range l.Samples {
		switch {
		case x.Station != s:
		case !x.At.After(at):
			before = x.At
		case after.IsZero():
			after = x.At
		}
	}
	has := func(when time.Time) bool {
		return when.IsZero() || slices.ContainsFunc(l.Samples, func(x Sample) bool { return x.Station == s && x.Cell == cell && x.At.Equal(when) })
	}
	return !before.IsZero() && has(before) && has(after)
}

// isCalled reports whether a wave of an incident is for a person at a place.
func (l *indexedHistory) isCalled(p alerts.Person, at alerts.Point, in alerts.IncidentID, w alerts.WaveCalled) bool {
	e, ok := l.raised[in]
	return ok && l.isCalledBy(p, at, e.Event.Body.(*alerts.Raised), w)
}

func (l *indexedHistory) isCalledBy(p alerts.Person, at alerts.Point, raised *alerts.Raised, w alerts.WaveCalled) bool {
	cat := l.Rules.Categories[raised.Category]
	if len(w.To) > 0 {
		return slices.Contains(w.To, p.ID) && (has(p, cat.Wakes) || w.Wide && !cat.Sealed && has(p, public))
	}
	if w.Ring <= 0 || !(has(p, desk) || has(p, cat.Wakes) || w.Wide && !cat.Sealed && has(p, public)) {
		return false
	}
	if has(p, desk) || w.Ring >= alerts.CountyRing {
		return true
	}
	if l.inOwnGrid(p, raised.Place) {
		return true // wherever he is
	}
	if w.Around != nil { // ahead of a person who is searched for
		return at.Distance(*w.Around) <= w.Ring
	}
	return raised.Place.Point != nil && at.Distance(*raised.Place.Point) <= w.Ring+raised.Place.Radius
}

// inOwnGrid reports whether a place is in the person's own grid: one whose centre is near his home station.
func (l *indexedHistory) inOwnGrid(p alerts.Person, at alerts.Place) bool {
	return has(p, gridPeople) && at.Point != nil && l.Plan.County.station(p.Home).At.Distance(*at.Point) <= gridRadius
}

// lostAlert returns the alert behind a frame that no record has: its station crashed before it could acknowledge it, or was
// the only one to have it when it was destroyed or stolen. The content is taken from the client's request.
func (l *indexedHistory) lostAlert(p Push) (*alerts.Raised, alerts.WaveCalled, bool) {
	if _, recorded := l.raised[p.Incident]; recorded {
		return nil, alerts.WaveCalled{}, false
	}
	for _, d := range l.Actions {
		if !d.raises(p.Incident) {
			continue
		}
		unanswered := d.Died && d.Status == 0 && d.Station == p.Station && !p.At.Before(d.From) && !p.At.After(d.To)
		unkept := d.Incident == p.Incident && !d.Ack.Acknowledged()
		goneWithStation := d.Station == p.Station && l.onlyAtLostStation(d.Event)
		if unanswered || unkept || goneWithStation {
			rings := l.Rules.Categories[d.Category].Rings
			if len(rings) == 0 {
				continue
			}
			place := d.Place
			raised := &alerts.Raised{Category: d.Category, Place: alerts.Place{Point: &place, Radius: gridRadius}}
			return raised, alerts.WaveCalled{Number: 1, Ring: rings[0]}, true
		}
	}
	return nil, alerts.WaveCalled{}, false
}

// mayKnow reports whether a person may see an incident by role: because he is called to it, by its category or a wide wave.
func (l *indexedHistory) mayKnow(p alerts.Person, in alerts.IncidentID) bool {
	e, ok := l.raised[in]
	if !ok {
		return false
	}
	cat := l.Rules.Categories[e.Event.Body.(*alerts.Raised).Category]
	if len(cat.Rings) > 0 && has(p, cat.Wakes) {
		return true
	}
	for _, list := range l.waves[in] {
		for _, w := range list {
			if w.Wide && !cat.Sealed && has(p, public) || w.Number > 1 && has(p, cat.Wakes) {
				return true
			}
		}
	}
	return false
}

// settles reports whether a person is one of those in the incident's own village who settle it. Nobody in these counties
// answers the questions that come before that in some categories.
func (l *indexedHistory) settles(p alerts.Person, in alerts.IncidentID) bool {
	e, ok := l.raised[in]
	if !ok {
		return false
	}
	raised := e.Event.Body.(*alerts.Raised)
	inVillage := raised.Place.Point != nil && l.Plan.County.station(p.Home).At.Distance(*raised.Place.Point) <= gridRadius
	atHome := func(d Action) bool { // a phone may have tried several stations
		return d.raises(in) && (d.Station == p.Home || l.Plan.County.station(d.Station).Predecessor == p.Home)
	}
	if !inVillage && !l.inOwnGrid(p, raised.Place) && !slices.ContainsFunc(l.Actions, atHome) {
		return false
	}
	cat := l.Rules.Categories[raised.Category]
	return has(p, cat.Villagers()) && !slices.ContainsFunc(cat.Asks, func(q alerts.Question) bool { return len(q.Post) > 0 })
}

// wrote reports whether a person raised the incident. A kiosk is no person.
func (l *indexedHistory) wrote(p alerts.Person, in alerts.IncidentID) bool {
	return !p.Has(alerts.KioskRole) && slices.ContainsFunc(l.Actions, func(d Action) bool { return d.Person == p.ID && d.raises(in) })
}

// assigned reports whether a person was ever sent to an incident.
func (l *indexedHistory) assigned(p alerts.PersonID, in alerts.IncidentID) bool {
	for _, e := range l.entries {
		if b, ok := e.Event.Body.(*alerts.Assigned); ok && e.Event.Incident == in && b.Person == p && e.Verdict.Accepted() {
			return true
		}
	}
	return false
}

// endKinds are the kinds of events that may end an alarm.
var endKinds = []alerts.Kind{alerts.KindRegistered, alerts.KindResolved, alerts.KindCancelled, alerts.KindStoodDown}

// triedToEnd reports whether anybody tried to end the alarm before a moment.
func (l *indexedHistory) triedToEnd(in alerts.IncidentID, before time.Time) bool {
	return slices.ContainsFunc(l.Actions, func(d Action) bool {
		return d.Incident == in && slices.Contains(endKinds, d.Kind) && d.From.Before(before)
	})
}

// planned reports whether the plan has a fault of a kind.
func (l *indexedHistory) planned(k Kind) bool {
	return slices.ContainsFunc(l.Plan.Faults, func(f Fault) bool { return f.Kind == k })
}

// firstSeen returns when an entry was first seen in a station's record, to the second. Timestamps in the record may be years
// off.
func (l *indexedHistory) firstSeen(cell alerts.CellID, index uint64) time.Time {
	first := l.Ended
	for _, s := range l.Samples {
		if s.Cell == cell && s.Index >= index && s.At.Before(first) {
			first = s.At
		}
	}
	return first
}

// endEntry returns the accepted entry that ended the alarm.
func (l *indexedHistory) endEntry(in alerts.IncidentID) (line, bool) {
	for _, cell := range l.cells {
		for _, e := range l.lines[cell] {
			if e.Event.Incident != in || !e.Verdict.Accepted() || !slices.Contains(endKinds, e.Event.Kind) {
				continue
			}
			if b, ok := e.Event.Body.(*alerts.Registered); !ok || b.Void {
				return e, true
			}
		}
	}
	return line{}, false
}

// answered reports whether the person tried to answer the alarm before a moment: his devices need not sound then.
func (l *indexedHistory) answered(who alerts.PersonID, in alerts.IncidentID, before time.Time) bool {
	return slices.ContainsFunc(l.Actions, func(d Action) bool {
		return d.Person == who && d.Incident == in && d.From.Before(before) &&
			(d.Kind == alerts.KindAccepted || d.Kind == alerts.KindDeclined || d.Kind == alerts.KindOnScene)
	})
}

// connected returns the devices that were connected at a moment, and for at least since before it.
func (l *indexedHistory) connected(at time.Time, since time.Duration) []Connection {
	var out []Connection
	for _, k := range l.Connections {
		if !k.From.After(at.Add(-since)) && (k.To.IsZero() || !k.To.Before(at)) {
			out = append(out, k)
		}
	}
	return out
}

// anyFault reports whether there was a fault within a time, of the given kinds or of any.
func (l *indexedHistory) anyFault(from, to time.Time, kinds ...Kind) bool {
	return slices.ContainsFunc(l.Faults, func(s Span) bool {
		return s.over(from, to) && (len(kinds) == 0 || slices.Contains(kinds, s.Kind))
	})
}

// cellsChanged reports whether the county's cells changed.
func (l *indexedHistory) cellsChanged() bool { return l.Plan.splitsRecord() }
