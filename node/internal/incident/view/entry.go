package view

import (
	"math"
	"time"
	"weak"

	"hivemesh/alerts"
)

// incidentEntry is an incident as last built. Of a closed and fully recorded incident the view keeps only this and a
// weak pointer: a county has a month of them, and the record can rebuild them. For their sake it is small.
type incidentEntry struct {
	id alerts.IncidentID
	*entryKind
	*entryLinks

	raisedAt, firstAt, lastAt, due, nextCheck moment
	firstIndex, lastIndex                     uint64 // 0: nothing is recorded
	sent, accepted                            uint32 // see alerts.AlarmOutcome

	incident *alerts.Incident              // nil for a closed, recorded incident
	released weak.Pointer[alerts.Incident] // set instead of incident
	sight    uint64                        // place in the order of first sight; the index's
}

// entryKind is what thousands of incidents have in common. Each combination is in memory once.
type entryKind struct {
	Cell                  alerts.CellID
	Category              string
	Status                alerts.Status
	Provisional           bool
	AlarmOpen             bool
	ReopenAsked, Unmerged bool
	FirstEpoch, LastEpoch uint64
}

// entryLinks are an incident's ties to others. Most have none, and share noLinks.
type entryLinks struct{ FoundDuring, MergedInto alerts.IncidentID }

var noLinks = &entryLinks{}

// moment is a time in milliseconds since 1970, or noMoment.
type moment int64

const noMoment moment = math.MinInt64

func momentOf(t time.Time) moment {
	if t.IsZero() {
		return noMoment
	}
	return moment(t.UnixMilli())
}

func (m moment) time() time.Time {
	if m == noMoment {
		return time.Time{}
	}
	return time.UnixMilli(int64(m)).UTC()
}

// entry returns the entry of an incident with this header.
func (x *incidentIndex) entry(h alerts.IncidentHeader) *incidentEntry {
	e := &incidentEntry{
		id: h.ID, entryLinks: noLinks,
		entryKind: x.kind(entryKind{
			Cell: h.Cell, Category: h.Category, Status: h.Status, Provisional: h.Provisional, AlarmOpen: h.AlarmOpen,
			FirstEpoch: h.First.Epoch, LastEpoch: h.Last.Epoch, ReopenAsked: h.ReopenAsked, Unmerged: h.Unmerged,
		}),
		raisedAt: momentOf(h.RaisedAt), firstAt: momentOf(h.First.At), lastAt: momentOf(h.Last.At),
		due: momentOf(h.Due), nextCheck: momentOf(h.NextCourseCheck),
		firstIndex: h.First.Index, lastIndex: h.Last.Index, sent: uint32(h.AlarmOutcome.Sent), accepted: uint32(h.AlarmOutcome.Accepted),
	}
	if l := (entryLinks{h.FoundDuring, h.MergedInto}); l != *noLinks {
		e.entryLinks = &l
	}
	return e
}

// kind returns the one copy of a kind.
func (x *incidentIndex) kind(k entryKind) *entryKind {
	if x.kinds[k] == nil {
		x.kinds[k] = &k
	}
	return x.kinds[k]
}

func (e *incidentEntry) header() alerts.IncidentHeader {
	return alerts.IncidentHeader{
		ID: e.id, Cell: e.Cell, Category: e.Category, Status: e.Status, RaisedAt: e.raisedAt.time(),
		FoundDuring: e.FoundDuring, MergedInto: e.MergedInto, First: e.first(), Last: e.last(),
		Provisional: e.Provisional, AlarmOpen: e.AlarmOpen, AlarmOutcome: alerts.AlarmOutcome{Sent: int(e.sent), Accepted: int(e.accepted)},
		Due: e.due.time(), NextCourseCheck: e.nextCheck.time(), ReopenAsked: e.ReopenAsked, Unmerged: e.Unmerged,
	}
}

func (e *incidentEntry) first() alerts.EntryPosition {
	return alerts.EntryPosition{Epoch: e.FirstEpoch, Index: e.firstIndex, At: e.firstAt.time()}
}

func (e *incidentEntry) last() alerts.EntryPosition {
	return alerts.EntryPosition{Epoch: e.LastEpoch, Index: e.lastIndex, At: e.lastAt.time()}
}

// newEntry returns the entry of an incident that was just built.
func (x *incidentIndex) newEntry(r *alerts.Rules, i *alerts.Incident) *incidentEntry {
	e := x.entry(r.Header(i))
	if i.Status.Closed() && !e.Provisional {
		e.released = weak.Make(i)
	} else {
		e.incident = i
	}
	return e
}
