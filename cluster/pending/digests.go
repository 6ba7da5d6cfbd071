package pending

import (
	"bytes"
	"crypto/subtle"
	"maps"
	"slices"

	"hivemesh/alerts"
)

// What an eventList contains.
const (
	ofPending     = iota // all pending events of a cell that both sides follow
	ofOpenAlarms         // alarm-priority events of a cell's open alarms
	ofUnconfirmed        // events of a cell that the sender does not follow and that it does not know to be recorded
	ofUnknown            // alarms, of any cell, of which the sender knows only the id
)

const (
	// maxCells is more than a county has.
	maxCells = 256
	// MaxUnknown bounds how many alarms are asked about at once: more than sound anywhere in one day.
	MaxUnknown = 200
)

// AlarmDigest is what a station knows of a cell's open alarms, whether or not it follows the cell's record.
type AlarmDigest struct {
	Cell        alerts.CellID
	Follows     bool
	Open        []RawEvent // alarm-priority events of the alarms that are open as far as this station knows
	Unconfirmed []RawEvent // where the cell is not followed: pending events that are not known to be recorded

	// ListOpen, if set, replaces Open. Two stations that follow the cell compare their records instead, and never call it.
	ListOpen func() []RawEvent
}

// RawEvent is an event in a digest.
type RawEvent struct {
	ID       alerts.Hash
	Incident alerts.IncidentID
	Raw      []byte
}

// Confirmation says that an event is in its cell's record.
type Confirmation struct {
	ID    alerts.Hash
	Index uint64
	Code  alerts.Code // of the verdict
}

// AlarmSource answers questions about alarms that are not in AlarmDigests. Its methods must not block.
type AlarmSource interface {
	// EndedIn returns the alarm-priority events of an incident if its alarm is known to be over here, else nil.
	EndedIn(cell alerts.CellID, in alerts.IncidentID) []RawEvent
	// Ended is EndedIn for an incident whose cell is not known to the caller; it looks in the cell that the incident is
	// in now.
	Ended(in alerts.IncidentID) []RawEvent
	// Recorded returns what the record of a followed cell says about an event.
	Recorded(cell alerts.CellID, in alerts.IncidentID, id alerts.Hash) (Confirmation, bool)
	// Confirm takes the confirmation of an event of a cell that is not followed here.
	Confirm(d Confirmation)
}

type confirmationForm struct {
	ID    []byte `cbor:"1,keyasint"`
	Index uint64 `cbor:"2,keyasint"`
	Code  string `cbor:"3,keyasint"`
}

// open returns the events of a cell's open alarms, the same ones throughout the exchange.
func (d *side) open(cell alerts.CellID) []RawEvent {
	l := d.digests[cell]
	if l.ListOpen != nil {
		l.Open, l.ListOpen = l.ListOpen(), nil
		d.digests[cell] = l
	}
	return l.Open
}

func (d *side) alarmSum(cell alerts.CellID) []byte {
	var sum alerts.Hash
	for _, b := range d.open(cell) {
		subtle.XORBytes(sum[:], sum[:], b.ID[:])
	}
	return sum[:]
}

// withDigests adds heads for cells that are not followed. To the others it adds the sums of open alarms, if the peer's heads have
// come and it does not follow the cell: only the side that began compares sums.
func (d *side) withDigests(heads, theirs []headForm) []headForm {
	for k, h := range heads {
		bothFollow := slices.ContainsFunc(theirs, func(t headForm) bool { return t.Cell == h.Cell && !t.NotFollowed })
		if cell := alerts.CellID(h.Cell); d.digests[cell].Follows && theirs != nil && !bothFollow {
			heads[k].AlarmSum = d.alarmSum(cell)
		}
	}
	for _, id := range slices.Sorted(maps.Keys(d.digests)) {
		if l := d.digests[id]; !l.Follows {
			heads = append(heads, headForm{Cell: string(id), NotFollowed: true, AlarmSum: d.alarmSum(id), Unconfirmed: len(l.Unconfirmed)})
		}
	}
	return heads
}

// compareDigests starts the comparison of cells that at least one side does not follow.
func (d *side) compareDigests(mine, theirs []headForm, out *message) {
	cells := map[string][2]headForm{}
	for _, t := range theirs {
		cells[t.Cell] = [2]headForm{{Cell: t.Cell, NotFollowed: true}, t}
	}
	for _, m := range mine {
		pair, ok := cells[m.Cell]
		if !ok {
			pair[1] = headForm{Cell: m.Cell, NotFollowed: true}
		}
		pair[0] = m
		cells[m.Cell] = pair
	}
	none := make([]byte, len(alerts.Hash{}))
	sum := func(h headForm) []byte {
		if h.AlarmSum == nil {
			return none
		}
		return h.AlarmSum
	}
	for _, id := range slices.Sorted(maps.Keys(cells)) {
		m, t := cells[id][0], cells[id][1]
		if !m.NotFollowed && !t.NotFollowed {
			continue
		}
		if !bytes.Equal(sum(m), sum(t)) {
			out.Have = append(out.Have, openAlarmList(alerts.CellID(id), d.open(alerts.CellID(id))))
		}
		switch {
		case m.NotFollowed && !t.NotFollowed && m.Unconfirmed > 0:
			out.Have = append(out.Have, d.unconfirmedList(alerts.CellID(id)))
		case t.NotFollowed && !m.NotFollowed && t.Unconfirmed > 0:
			out.Unconfirmed = append(out.Unconfirmed, id)
		}
	}
}

func (d *side) unconfirmedList(c alerts.CellID) eventList {
	return newEventList(c, ofUnconfirmed, d.digests[c].Unconfirmed)
}

func openAlarmList(c alerts.CellID, list []RawEvent) eventList {
	return newEventList(c, ofOpenAlarms, list)
}

func newEventList(c alerts.CellID, what uint64, list []RawEvent) eventList {
	n := eventList{Cell: string(c), What: what}
	by := map[string][]byte{}
	for _, b := range list {
		by[string(b.Incident)] = append(by[string(b.Incident)], b.ID[:]...)
	}
	for _, in := range slices.Sorted(maps.Keys(by)) {
		if len(n.Of) == maxIncidents {
			break
		}
		n.Of = append(n.Of, incidentEvents{in, by[in]})
	}
	return n
}

// compareOpenAlarms compares a peer's open alarms with this station's: it requests missing events, offers others, and
// sends the events that ended alarms.
func (d *side) compareOpenAlarms(n eventList, out *message) {
	cell, named := alerts.CellID(n.Cell), map[alerts.Hash]bool{}
	for _, g := range n.Of {
		for _, id := range splitIDs(g.IDs) {
			named[id] = true
		}
	}
	d.want(n, out)
	d.sendEnds(n, out)
	var offer []RawEvent
	for _, b := range d.open(cell) {
		if !named[b.ID] {
			offer = append(offer, b)
		}
	}
	if len(offer) > 0 {
		out.Offer = append(out.Offer, openAlarmList(cell, offer))
	}
}

// sendEnds sends the events that ended alarms which the peer believes open.
func (d *side) sendEnds(n eventList, out *message) {
	if d.s.cfg.AlarmSource == nil {
		return
	}
	for _, g := range n.Of {
		has := map[alerts.Hash]bool{}
		for _, id := range splitIDs(g.IDs) {
			has[id] = true
		}
		for _, b := range d.s.cfg.AlarmSource.EndedIn(alerts.CellID(n.Cell), alerts.IncidentID(g.Incident)) {
			if has[b.ID] {
				continue
			}
			if len(out.Events) == batchSize {
				d.more = true
				return
			}
			out.Events = append(out.Events, b.Raw)
		}
	}
}

// unknownList returns the ids of alarms that only devices know here.
func (d *side) unknownList() (out []eventList) {
	if d.s.cfg.UnknownAlarms == nil {
		return nil
	}
	n := eventList{What: ofUnknown}
	for _, in := range d.s.cfg.UnknownAlarms() {
		n.Of = append(n.Of, incidentEvents{Incident: string(in)})
	}
	if len(n.Of) > 0 {
		out = append(out, n)
	}
	return out
}

// answerUnknown sends the events of such alarms that are over, the last first: a station that gets only some of them
// must not sound. Open alarms are compared anyway.
func (d *side) answerUnknown(n eventList, out *message) {
	if d.s.cfg.AlarmSource == nil {
		return
	}
	for _, g := range n.Of[:min(len(n.Of), MaxUnknown)] {
		for _, b := range slices.Backward(d.s.cfg.AlarmSource.Ended(alerts.IncidentID(g.Incident))) {
			if len(out.Events) == batchSize {
				d.more = true
				return
			}
			out.Events = append(out.Events, b.Raw)
		}
	}
}

// confirm confirms those of the peer's events that are recorded, and requests those unknown here.
func (d *side) confirm(n eventList, out *message) {
	if d.s.cfg.AlarmSource == nil {
		return
	}
	for _, g := range n.Of {
		for _, id := range splitIDs(g.IDs) {
			if r, ok := d.s.cfg.AlarmSource.Recorded(alerts.CellID(n.Cell), alerts.IncidentID(g.Incident), id); ok {
				out.Confirmations = append(out.Confirmations, confirmationForm{bytes.Clone(id[:]), r.Index, string(r.Code)})
			}
		}
	}
	d.want(n, out)
}

func (d *side) receiveConfirmations(list []confirmationForm) {
	if d.s.cfg.AlarmSource == nil {
		return
	}
	for _, f := range list {
		if id, ok := parseID(f.ID); ok {
			d.s.cfg.AlarmSource.Confirm(Confirmation{id, f.Index, alerts.Code(f.Code)})
		}
	}
}

func parseID(b []byte) (id alerts.Hash, ok bool) {
	if len(b) != len(id) {
		return id, false
	}
	return alerts.Hash(b), true
}

// findInDigests returns an event that is recorded here and part of an open alarm that this exchange has compared.
func (d *side) findInDigests(id alerts.Hash) ([]byte, bool) {
	for _, l := range d.digests {
		if k := slices.IndexFunc(l.Open, func(b RawEvent) bool { return b.ID == id }); k >= 0 {
			return l.Open[k].Raw, true
		}
	}
	return nil, false
}
