package pending

import (
	"bytes"
	"cmp"
	"maps"
	"slices"
	"time"

	"hivemesh/alerts"
)

const (
	// batchSize is the maximum number of events in a message: the longest ones fit a frame, and an exchange over a slow
	// link stays within its time. Further exchanges follow until the sets are equal.
	batchSize = 128
	// maxIDBytes and maxIncidents bound the ids sent of one cell: 60,000 events. Only a cell whose record has stopped
	// for weeks has more; they follow once it makes progress.
	maxIDBytes   = 60_000 * 32
	maxIncidents = 20_000
	// fsyncWait is how long an exchange waits for the fsync of received events before it acknowledges only part of
	// them.
	fsyncWait = 2 * time.Second
)

// message is one turn of an exchange. Both sides answer whatever it contains; an empty one ends the exchange. The usual
// course: heads, heads; have, offer+want; events+want, events+kept; kept.
type message struct {
	Heads         []headForm         `cbor:"1,keyasint,omitempty"`
	Have          []eventList        `cbor:"2,keyasint,omitempty"`  // ids of all events here, for cells that differ
	Offer         []eventList        `cbor:"3,keyasint,omitempty"`  // ids of events here that were missing in the peer's Have
	Want          []byte             `cbor:"4,keyasint,omitempty"`  // ids of events to send
	Events        [][]byte           `cbor:"5,keyasint,omitempty"`  // envelopes
	Kept          []byte             `cbor:"6,keyasint,omitempty"`  // ids of events on the sender's disk
	CertRequests  []string           `cbor:"7,keyasint,omitempty"`  // stations whose certificates are missing
	Certs         []certForm         `cbor:"8,keyasint,omitempty"`  // the requested certificates
	Unconfirmed   []string           `cbor:"9,keyasint,omitempty"`  // cells of which the peer should list its unconfirmed events
	Confirmations []confirmationForm `cbor:"10,keyasint,omitempty"` // of events that the peer listed
	Now           int64              `cbor:"11,keyasint,omitempty"` // with heads: Unix milliseconds, by the sender's clock
	Purged        []alerts.StationID `cbor:"12,keyasint,omitempty"` // expelled stations: their events in this message are from before the expulsion
}

type headForm struct {
	Cell  string `cbor:"1,keyasint"`
	Epoch uint64 `cbor:"2,keyasint"`
	Index uint64 `cbor:"3,keyasint"`
	Sum   []byte `cbor:"4,keyasint"`
	Count int    `cbor:"5,keyasint"`
	Chain []byte `cbor:"6,keyasint"`
	Mark  []byte `cbor:"7,keyasint,omitempty"` // identifies the epoch; none for the first

	NotFollowed bool   `cbor:"8,keyasint,omitempty"`  // the sender does not follow the cell: only Cell, AlarmSum and Unconfirmed count
	AlarmSum    []byte `cbor:"9,keyasint,omitempty"`  // exclusive or of the ids in its open alarms; see withDigests
	Unconfirmed int    `cbor:"10,keyasint,omitempty"` // number of events not known to be recorded
}

// eventList is ids of one cell's events, grouped by incident, since the record is queried by both.
type eventList struct {
	Cell string           `cbor:"1,keyasint"`
	Of   []incidentEvents `cbor:"2,keyasint"`           // sorted by incident
	Cut  bool             `cbor:"3,keyasint,omitempty"` // incomplete: incidents after the last are left out
	What uint64           `cbor:"4,keyasint,omitempty"` // ofPending, ofOpenAlarms, …
}

type incidentEvents struct {
	Incident string `cbor:"1,keyasint"`
	IDs      []byte `cbor:"2,keyasint"`
}

type certForm struct {
	Of  string `cbor:"1,keyasint"`
	Der []byte `cbor:"2,keyasint,omitempty"` // empty: not here either
}

func (m message) empty() bool {
	return len(m.Heads)+len(m.Have)+len(m.Offer)+len(m.Want)+len(m.Events)+len(m.Kept)+len(m.CertRequests)+len(m.Certs)+len(m.Unconfirmed)+len(m.Confirmations) == 0
}

// side is one end of an exchange.
type side struct {
	s           *Sync
	peer        alerts.StationID
	opens       bool // sent the first message
	uncertified uncertified
	more        bool                          // a batch was full: another exchange has to follow
	digests     map[alerts.CellID]AlarmDigest // as of the start of the exchange

	purged []alerts.StationID // as Keyring.Purged returned before the digests were read
}

func (s *Sync) side(peer alerts.StationID, opens bool) *side {
	d := &side{s: s, peer: peer, opens: opens, uncertified: uncertified{t: s.intake}, digests: map[alerts.CellID]AlarmDigest{}, purged: s.cfg.Keyring.Purged()}
	if s.cfg.AlarmDigests != nil {
		for _, l := range s.cfg.AlarmDigests() {
			d.digests[l.Cell] = l
		}
	}
	return d
}

// heads returns this side's heads; theirs are the peer's, or nil before they have come.
func (s *Sync) heads(d *side, theirs []headForm) []headForm {
	out := []headForm{}
	for _, h := range s.cfg.Heads() {
		sum := s.cfg.Set.Sum(h.Cell)
		f := headForm{Cell: string(h.Cell), Epoch: h.Epoch, Index: h.Index, Sum: sum[:], Count: s.cfg.Set.Count(h.Cell), Chain: h.Chain[:]}
		if !h.Mark.IsZero() {
			f.Mark = h.Mark[:]
		}
		out = append(out, f)
	}
	return d.withDigests(out, theirs)
}

// step answers one message.
func (d *side) step(in message) (out message) {
	if in.Heads != nil {
		d.s.observeClock(d.peer, in.Now)
		mine := d.s.heads(d, in.Heads)
		d.reportAhead(mine, in.Heads)
		if d.opens {
			out.Have = d.differing(mine, in.Heads)
			d.compareDigests(mine, in.Heads, &out)
		} else {
			out.Heads, out.Now = mine, d.s.clock()
		}
		out.Have = append(out.Have, d.unknownList()...)
		if d.s.cfg.MissingCerts != nil {
			for _, s := range d.s.cfg.MissingCerts() {
				if d.uncertified.want(s) {
					out.CertRequests = append(out.CertRequests, string(s))
				}
			}
		}
	}
	set := d.s.cfg.Set
	for _, n := range in.Have {
		switch n.What {
		case ofPending:
			d.compareIDs(n, &out)
		case ofOpenAlarms:
			d.compareOpenAlarms(n, &out)
		case ofUnconfirmed:
			d.confirm(n, &out)
		case ofUnknown:
			d.answerUnknown(n, &out)
		}
	}
	for _, n := range in.Offer {
		d.want(n, &out)
		if n.What == ofOpenAlarms {
			d.sendEnds(n, &out)
		}
	}
	for _, cell := range in.Unconfirmed[:min(len(in.Unconfirmed), maxCells)] {
		out.Have = append(out.Have, d.unconfirmedList(alerts.CellID(cell)))
	}
	d.receiveConfirmations(in.Confirmations)
	for _, id := range splitIDs(in.Want) {
		if len(out.Events) == batchSize {
			break
		}
		if e, ok := set.event(id); ok {
			out.Events = append(out.Events, e.Raw)
		} else if raw, ok := d.findInDigests(id); ok {
			out.Events = append(out.Events, raw)
		}
	}
	d.more = d.more || len(out.Events) == batchSize // there may be more to send
	raws := in.Events
	for _, c := range in.Certs {
		raws = append(raws, d.uncertified.answer(alerts.StationID(c.Of), c.Der)...)
	}
	d.receive(raws, in.Purged, &out)
	if f := d.s.cfg.OnKept; f != nil {
		for _, id := range splitIDs(in.Kept) {
			f(id, d.peer)
		}
	}
	for _, s := range in.CertRequests[:min(len(in.CertRequests), maxUncertified)] {
		der, _ := d.s.cfg.Keyring.Cert(alerts.StationID(s))
		out.Certs = append(out.Certs, certForm{s, der})
	}
	if _, gone := d.s.cfg.Keyring.Revocation(d.peer); gone { // a revoked station may hand on its events and gets none
		out.Events, d.more = nil, false
	}
	if len(out.Events)+len(out.Certs) > 0 { // Certs count too: events that waited for one are checked with this Purged
		out.Purged = d.purged
	}
	return out
}

// reportAhead reports cells whose record is further ahead at the peer, and counts records that differ.
func (d *side) reportAhead(mine, theirs []headForm) {
	pairs(mine, theirs, func(m, t headForm) {
		switch {
		case m.NotFollowed || t.NotFollowed:
		case t.Epoch != m.Epoch || !bytes.Equal(t.Mark, m.Mark):
			if d.s.cfg.OnNewerEpoch != nil && cmp.Or(cmp.Compare(t.Epoch, m.Epoch), bytes.Compare(t.Mark, m.Mark)) > 0 {
				d.s.cfg.OnNewerEpoch(alerts.CellID(t.Cell), d.peer)
			}
		case t.Index > m.Index:
			if d.s.cfg.OnPeerAhead != nil {
				d.s.cfg.OnPeerAhead(alerts.CellID(t.Cell), d.peer, t.Index)
			}
		case t.Index == m.Index && !bytes.Equal(t.Chain, m.Chain):
			d.s.intake.countBad(badChain)
		}
	})
}

func (d *side) differing(mine, theirs []headForm) (out []eventList) {
	pairs(mine, theirs, func(m, t headForm) {
		if m.NotFollowed || t.NotFollowed {
			return
		}
		if m.Count == t.Count && bytes.Equal(m.Sum, t.Sum) {
			if f := d.s.cfg.OnEqual; f != nil {
				f(alerts.CellID(m.Cell), d.peer)
			}
			return
		}
		out = append(out, d.pendingList(alerts.CellID(m.Cell)))
	})
	return out
}

func pairs(mine, theirs []headForm, f func(m, t headForm)) {
	for _, m := range mine {
		for _, t := range theirs {
			if m.Cell == t.Cell {
				f(m, t)
			}
		}
	}
}

// pendingList returns the ids of a cell's pending events.
func (d *side) pendingList(c alerts.CellID) eventList {
	by := map[string][]byte{}
	for _, e := range d.s.cfg.Set.List(c) {
		by[string(e.Incident)] = append(by[string(e.Incident)], e.ID[:]...)
	}
	n, size := eventList{Cell: string(c)}, 0
	for _, in := range slices.Sorted(maps.Keys(by)) {
		if size += len(by[in]); len(n.Of) > 0 && (size > maxIDBytes || len(n.Of) == maxIncidents) {
			n.Cut = true
			break
		}
		n.Of = append(n.Of, incidentEvents{in, by[in]})
	}
	return n
}

// compareIDs compares the peer's ids with this station's: it requests missing events, offers others, and acknowledges
// the peer's own events that are on disk here.
func (d *side) compareIDs(n eventList, out *message) {
	set, known, last := d.s.cfg.Set, map[alerts.Hash]bool{}, ""
	for _, g := range n.Of {
		last = max(last, g.Incident)
		for _, id := range splitIDs(g.IDs) {
			known[id] = true
			if e, ok := set.event(id); ok && e.Station == d.peer && set.Kept(id) {
				out.Kept = append(out.Kept, id[:]...)
			}
		}
	}
	d.want(n, out)
	offer := eventList{Cell: n.Cell}
	for _, g := range d.pendingList(alerts.CellID(n.Cell)).Of {
		if n.Cut && g.Incident > last {
			break
		}
		var ids []byte
		for _, id := range splitIDs(g.IDs) {
			if !known[id] {
				ids = append(ids, id[:]...)
			}
		}
		if ids != nil {
			offer.Of = append(offer.Of, incidentEvents{g.Incident, ids})
		}
	}
	if offer.Of != nil {
		out.Offer = append(out.Offer, offer)
	}
}

// want requests the events that are neither pending here nor recorded, up to a batch.
func (d *side) want(n eventList, out *message) {
	for _, g := range n.Of {
		for _, id := range splitIDs(g.IDs) {
			if d.s.cfg.Set.Has(id) || d.s.intake.recorded(alerts.CellID(n.Cell), alerts.IncidentID(g.Incident), id) {
				continue
			}
			if len(out.Want) == batchSize*len(id) {
				d.more = true
				return
			}
			out.Want = append(out.Want, id[:]...)
		}
	}
}

// receive adds events to the set, waits for the disk, acknowledges what is on it, and requests missing certificates.
func (d *side) receive(raws [][]byte, purged []alerts.StationID, out *message) {
	var all []receivedEvent
	for _, raw := range raws {
		k, unknown, ok := d.s.intake.event(raw, d.peer, purged, d.s.cfg.Set.Put)
		switch {
		case ok:
			all = append(all, k)
			if k.added && d.s.cfg.OnEvent != nil {
				d.s.cfg.OnEvent(k.e, d.peer)
			}
		case unknown != "" && d.uncertified.hold(unknown, raw):
			out.CertRequests = append(out.CertRequests, string(unknown))
		}
	}
	late := time.NewTimer(fsyncWait)
	defer late.Stop()
	for _, k := range all {
		select {
		case err := <-k.kept:
			if err == nil {
				out.Kept = append(out.Kept, k.e.ID[:]...)
			}
		case <-late.C:
			return
		case <-d.s.ctx.Done():
			return
		}
	}
}
