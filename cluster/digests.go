package cluster

import (
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/pending"
	"hivemesh/cluster/wire"
)

const (
	// keepWholeAlarm is how long all events of an ended alarm of a remote cell are kept: those who took part look at it
	// again.
	keepWholeAlarm = 10 * time.Minute
	// keepAlarmMilestones is how long the alarm's first and last events are kept. A station that returns from a long
	// partition and still believes the alarm open learns its end from them, and no device sounds for an ended alarm.
	keepAlarmMilestones = 7 * 24 * time.Hour
	// cleanUpEvery is how often ended alarms of remote cells are looked for.
	cleanUpEvery = 10 * time.Second
)

// remoteAlarms is what this station knows of alarms of remote cells, whose records it does not follow. Until such an
// alarm is over, the pending set keeps its alarm-priority events, recorded or not, and all events made here.
type remoteAlarms struct {
	confirmedMu sync.RWMutex                         // guards confirmed
	confirmed   map[alerts.Hash]pending.Confirmation // events of remote cells that are known to be in their record

	ended map[remoteIncident]time.Time // when this station learned that the alarm is over

	changes atomic.Uint64         // counts changes that make digests stale
	digests []pending.AlarmDigest // the digests when changes was at
	at      uint64
}

type remoteIncident struct {
	cell alerts.CellID
	in   alerts.IncidentID
}

// view returns an incident as known here: from record and pending set or, for a remote cell, from the pending set
// alone. Nil: unknown.
func (c *Peer) view(cell alerts.CellID, in alerts.IncidentID) (i *alerts.Incident) {
	held, now := c.set.OfIncident(cell, in), c.Now()
	if !c.Read(cell, func(s *alerts.State) { i = c.cfg.Rules().View(s, in, held, c.cfg.ActorContext, now) }) {
		i = c.cfg.Rules().ViewRemote(cell, in, held, c.cfg.ActorContext, c.RecordedAt)
	}
	return i
}

// RecordedAt returns the event's index in its cell's record, as stations that follow the cell report it; 0: not
// reported.
func (c *Peer) RecordedAt(id alerts.Hash) uint64 {
	d, _ := c.confirmation(id)
	return d.Index
}

// confirmation returns what stations that follow the event's cell reported about it.
func (c *Peer) confirmation(id alerts.Hash) (d pending.Confirmation, ok bool) {
	c.remoteAlarms.confirmedMu.RLock()
	defer c.remoteAlarms.confirmedMu.RUnlock()
	d, ok = c.remoteAlarms.confirmed[id]
	return d, ok
}

// addConfirmation stores that an event is in its cell's record; again: that was known.
func (c *Peer) addConfirmation(d pending.Confirmation) (again bool) {
	c.remoteAlarms.confirmedMu.Lock()
	defer c.remoteAlarms.confirmedMu.Unlock()
	_, again = c.remoteAlarms.confirmed[d.ID]
	c.remoteAlarms.confirmed[d.ID] = d
	return again
}

// alarmIsOpen reports whether i's alarm is open and has not migrated to another cell. A check-in timer counts as an alarm: a
// station that has missed its end would call for support.
func alarmIsOpen(i *alerts.Incident) bool {
	return i != nil && i.Migrated == nil && (i.AlarmOpen() || hasTimer(i))
}

// hasTimer reports whether a check-in timer runs in i that other cells can watch. They are not told that an incident was
// reopened or that its merge was undone, and take it for closed.
func hasTimer(i *alerts.Incident) bool {
	return len(i.Timers()) > 0 && len(i.Reopened) == 0 && i.Latest[alerts.FieldOutcome].Kind != alerts.KindReopened && i.Latest[alerts.FieldDuplicate].Event.IsZero()
}

// hasMergedTimer reports whether a check-in timer runs in i, which was merged into an incident that is still open.
func (c *Peer) hasMergedTimer(i *alerts.Incident) bool {
	if i == nil || i.MergedInto == "" || len(i.Timers()) == 0 {
		return false
	}
	return !i.MergeTarget(func(in alerts.IncidentID) (*alerts.Incident, bool) {
		into := c.view(i.Cell, in)
		return into, into != nil
	}).Status.Closed()
}

// alarmDigests returns the digests that pending.Sync compares with peers, cached until something changes. Their
// alarms are listed only when an exchange needs them: never in a county of one cell, which all stations follow.
func (c *Peer) alarmDigests() []pending.AlarmDigest {
	gen := c.remoteAlarms.changes.Load()
	c.remoteAlarmsMu.Lock()
	defer c.remoteAlarmsMu.Unlock()
	if c.remoteAlarms.digests == nil || c.remoteAlarms.at != gen {
		c.remoteAlarms.digests, c.remoteAlarms.at = c.buildAlarmDigests(), gen
	}
	return c.remoteAlarms.digests
}

func (c *Peer) buildAlarmDigests() []pending.AlarmDigest {
	cells := map[alerts.CellID]bool{}
	if c.Directory() != nil {
		for _, id := range c.recordCells() {
			cells[id] = true
		}
	}
	for _, id := range c.set.Cells() {
		cells[id] = true
	}
	out := make([]pending.AlarmDigest, 0, len(cells))
	for id := range cells {
		l := pending.AlarmDigest{Cell: id, Follows: c.followedRecord(id) != nil}
		l.ListOpen = sync.OnceValue(func() (events []pending.RawEvent) {
			for _, i := range c.openAlarms(id) {
				events = append(events, c.alarmEvents(id, i)...)
			}
			return events
		})
		if !l.Follows {
			l.Unconfirmed = c.unconfirmed(id)
		}
		out = append(out, l)
	}
	return out
}

// openAlarms returns a cell's incidents whose alarm is open, as known here.
func (c *Peer) openAlarms(cell alerts.CellID) (open []*alerts.Incident) {
	changing := map[alerts.IncidentID]bool{}
	for _, in := range c.set.Incidents(cell) {
		changing[in] = true
		if i := c.view(cell, in); alarmIsOpen(i) {
			open = append(open, i)
		}
	}
	var recorded []*alerts.Incident
	c.Read(cell, func(s *alerts.State) {
		recorded = s.OpenAlarms()
		for i := range s.EachOpenHere {
			if len(i.CheckIns) > 0 && !i.AlarmOpen() && hasTimer(i) {
				recorded = append(recorded, i)
			}
		}
	})
	return append(open, slices.DeleteFunc(recorded, func(i *alerts.Incident) bool { return changing[i.ID] })...)
}

// alarmEvents returns an incident's alarm-priority events that are known here.
func (c *Peer) alarmEvents(cell alerts.CellID, i *alerts.Incident) []pending.RawEvent {
	var out []pending.RawEvent
	seen := map[alerts.Hash]bool{}
	add := func(id alerts.Hash, raw []byte) {
		if !seen[id] && raw != nil {
			seen[id] = true
			out = append(out, pending.RawEvent{ID: id, Incident: i.ID, Raw: raw})
		}
	}
	for k := range i.Log {
		l := &i.Log[k]
		if !alerts.Countywide(l.Event.Kind) {
			continue
		}
		if l.Origin != nil {
			add(l.Origin.Event, l.Origin.Raw)
		} else {
			add(l.Event.ID, l.Event.Raw)
		}
	}
	// Include events that have no effect here: they may have one at a station that knows more.
	for _, e := range c.set.OfIncident(cell, i.ID) {
		if e.Countywide() {
			add(e.ID, e.Raw)
		}
	}
	return out
}

func (c *Peer) unconfirmed(cell alerts.CellID) []pending.RawEvent {
	var out []pending.RawEvent
	for _, e := range c.set.List(cell) {
		if _, sure := c.confirmation(e.ID); !sure {
			out = append(out, pending.RawEvent{ID: e.ID, Incident: e.Incident, Raw: e.Raw})
		}
	}
	return out
}

// EndedIn implements pending.AlarmSource.
func (c *Peer) EndedIn(cell alerts.CellID, in alerts.IncidentID) []pending.RawEvent {
	if i := c.view(cell, in); i != nil && !alarmIsOpen(i) {
		return c.alarmEvents(cell, i)
	}
	return nil
}

// Ended implements pending.AlarmSource.
func (c *Peer) Ended(in alerts.IncidentID) []pending.RawEvent {
	for _, cell := range c.KnownCells() {
		if i := c.view(cell, in); i != nil && i.Migrated == nil && !alarmIsOpen(i) {
			return c.alarmEvents(cell, i)
		}
	}
	return nil
}

// Recorded implements pending.AlarmSource.
func (c *Peer) Recorded(cell alerts.CellID, in alerts.IncidentID, id alerts.Hash) (d pending.Confirmation, ok bool) {
	c.Read(cell, func(s *alerts.State) {
		if !s.Has(in, id) {
			return
		}
		out := pending.Confirmation{ID: id, Code: alerts.Same} // recorded, but without its incident: no screen shows it
		if i, known := s.Incident(in); known {
			if l := i.Line(id); l != nil {
				out.Index, out.Code = l.Index, l.Verdict.Code
			}
		}
		d, ok = out, true
	})
	return d, ok
}

// Confirm implements pending.AlarmSource.
func (c *Peer) Confirm(d pending.Confirmation) {
	e, held := c.set.Event(d.ID)
	if !held || c.followedRecord(e.Cell) != nil {
		return
	}
	again := c.addConfirmation(d)
	c.remoteAlarms.changes.Add(1)
	if !again {
		c.cfg.Events.Confirmed(e, d)
	}
}

// cleanUp drops events of ended alarms of remote cells once they are known to be recorded.
func (c *Peer) cleanUp(now time.Time) {
	for _, cell := range c.set.Cells() {
		if c.followedRecord(cell) != nil {
			continue
		}
		for _, in := range c.set.Incidents(cell) {
			c.cleanUpAlarm(remoteIncident{cell, in}, now)
		}
	}
	c.remoteAlarms.confirmedMu.Lock()
	defer c.remoteAlarms.confirmedMu.Unlock()
	for id := range c.remoteAlarms.confirmed {
		if !c.set.Has(id) {
			delete(c.remoteAlarms.confirmed, id)
		}
	}
}

func (c *Peer) cleanUpAlarm(k remoteIncident, now time.Time) {
	i := c.view(k.cell, k.in)
	needed := alarmIsOpen(i) || c.hasMergedTimer(i)
	c.remoteAlarmsMu.Lock()
	defer c.remoteAlarmsMu.Unlock()
	if needed {
		delete(c.remoteAlarms.ended, k)
		return
	}
	since, known := c.remoteAlarms.ended[k]
	if !known {
		c.remoteAlarms.ended[k] = now
		return
	}
	var gone []alerts.Hash
	for _, e := range c.set.OfIncident(k.cell, k.in) {
		_, sure := c.confirmation(e.ID)
		over := now.Sub(since) >= keepWholeAlarm && !isMilestone(i, e) || now.Sub(since) >= keepAlarmMilestones
		if sure && over {
			gone = append(gone, e.ID)
		}
	}
	c.set.Remove(k.cell, gone)
	if len(c.set.OfIncident(k.cell, k.in)) == 0 {
		delete(c.remoteAlarms.ended, k)
	}
}

// isMilestone reports whether e began, ended, transferred or corrected the incident. Without a correction it would no longer be sealed.
// Of a merged incident it also keeps what says whether a restore holds it: the other incident's hold depends on that.
func isMilestone(i *alerts.Incident, e alerts.Event) bool {
	if i == nil {
		return false
	}
	if c, ok := e.Body.(*alerts.Migrated); ok {
		e = c.Event
	}
	if i.MergedInto != "" && slices.Contains([]alerts.Kind{alerts.KindCheckedIn, alerts.KindConfirmed, alerts.KindWave}, e.Kind) {
		return true
	}
	return e.ID == i.First || i.Ended != nil && e.ID == i.Ended.Event || e.Kind == alerts.KindTransferred || alerts.FieldOf(e.Kind) == alerts.FieldReport
}

// keepAlarm copies an open alarm into the pending set before its cell's record is closed here, with what is known to be
// recorded.
func (c *Peer) keepAlarm(cell alerts.CellID, list []pending.RawEvent) {
	for _, b := range list {
		e, err := wire.DecodeEvent(b.Raw)
		if err != nil {
			continue
		}
		c.set.Put(e)
		if d, ok := c.Recorded(cell, b.Incident, b.ID); ok {
			c.addConfirmation(d)
		}
	}
}
