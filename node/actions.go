package node

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/google/uuid"

	"hivemesh/alerts"
	"hivemesh/cluster/wire"
	"hivemesh/node/api"
)

// maxPrev limits how many predecessors an event made here names. The newest heads are enough to order it after
// everything its maker saw, except in an incident that many stations wrote to while partitioned.
const maxPrev = 16

// incidentNamespace is the UUIDv5 namespace of incident ids: UUIDv5(incidentNamespace, person or device | client id).
var incidentNamespace = uuid.NewSHA1(uuid.NameSpaceURL, []byte("hive://incident"))

// IncidentIDFor derives the incident id of an alert from the person or device that raised it and the client id. A
// retry at any station yields the same id.
func IncidentIDFor(by alerts.PersonID, clientID string) alerts.IncidentID {
	return alerts.IncidentID(uuid.NewSHA1(incidentNamespace, []byte(string(by)+"|"+clientID)).String())
}

// Raise implements web.Station.
func (n *Node) Raise(ctx context.Context, by alerts.Subject, clientID string, r alerts.Raised) (api.Submitted, error) {
	if clientID == "" {
		clientID = uuid.NewString()
	}
	id := IncidentIDFor(by.Person, clientID)
	if by.Person.Resident() && by.Home != "" {
		clientID = alerts.ClientForHome(by.Home)
	}
	n.eventMu.LockForAlarm()
	cell := n.cellOfPlace(r.Place)
	if shown, ok := n.view.incident(id); ok {
		cell = shown.Cell
	}
	made, err := n.makeLocked(alerts.Event{Cell: cell, Incident: id, Actor: by.Person, Client: clientID, Kind: alerts.KindRaised, Body: &r})
	n.eventMu.UnlockForAlarm()
	if i, ok := n.raisedBefore(cell, id, err); ok {
		if !n.sameRaise(i.AsRaised(), r) {
			return api.Submitted{}, &api.Refusal{
				Event: i.First, Incident: id, Code: alerts.Conflict, Reason: "the id belongs to another alert that you raised",
				Lost: &alerts.Ref{Event: i.First, By: i.RaisedBy, At: i.RaisedAt, Kind: alerts.KindRaised},
			}
		}
		n.restoreTexts(ctx, id, i.First, &r)
		return n.repeatedRaise(i), nil
	}
	if err != nil {
		return api.Submitted{}, err
	}
	return n.await(ctx, made)
}

// raisedBefore returns the incident if err says that it was raised already.
func (n *Node) raisedBefore(cell alerts.CellID, id alerts.IncidentID, err error) (*alerts.Incident, bool) {
	if duplicateOf(err) == nil {
		return nil, false
	}
	return n.buildIncident(cell, id)
}

// duplicateOf returns the earlier event if err says that the same action was already accepted, here or at another
// station. The maker then gets that event as the answer instead of a refusal.
func duplicateOf(err error) *alerts.Hash {
	var r *api.Refusal
	if errors.As(err, &r) && r.Code == alerts.Same && r.Lost != nil {
		return &r.Lost.Event
	}
	return nil
}

// repeatedRaise answers a repeated raise with the event of the first one.
func (n *Node) repeatedRaise(i *alerts.Incident) api.Submitted {
	kept, _ := n.Kept(i.First)
	return api.Submitted{Incident: i.ID, Event: i.First, Kept: kept, Again: true}
}

// Do implements web.Station.
func (n *Node) Do(ctx context.Context, by alerts.Subject, in alerts.IncidentID, clientID string, saw *alerts.Hash, b alerts.Body) (api.Submitted, error) {
	if content := alerts.AttachmentOf(in, b); content != nil {
		return n.makeAttached(ctx, by, in, clientID, content, b.Kind())
	}
	if _, refers := b.(*alerts.Referred); refers {
		if older := n.peer.StationsBelowFormat(alerts.FormatRoles); len(older) > 0 { // they could neither judge it nor show where the incident is
			return api.Submitted{}, &api.Refusal{Incident: in, Code: alerts.Unknown, Reason: fmt.Sprintf("stations %v run an older program, which knows no departments; upgrade them first", older)}
		}
	}
	if _, corrects := b.(*alerts.Corrected); corrects {
		if older := n.peer.StationsBelowFormat(alerts.FormatCorrection); len(older) > 0 { // they would go on calling the wrong people
			return api.Submitted{}, &api.Refusal{Incident: in, Code: alerts.Unknown, Reason: fmt.Sprintf("stations %v run an older program, which knows no corrections; raise a new incident and merge or cancel this one, or upgrade them first", older)}
		}
	}
	return n.do(ctx, by, in, clientID, saw, b)
}

// do makes an event that names the attachments.
func (n *Node) do(ctx context.Context, by alerts.Subject, in alerts.IncidentID, clientID string, saw *alerts.Hash, b alerts.Body, added ...newAttachment) (api.Submitted, error) {
	n.eventMu.Lock()
	made, again, err := n.makeActionLocked(by, in, clientID, saw, b, added)
	if err == nil && again == nil {
		n.leaveOthersLocked(made.event)
	}
	n.eventMu.Unlock()
	if first := duplicateOf(err); first != nil {
		again, err = first, nil
	}
	if err != nil || again != nil {
		n.attachments.discard(added)
		if again != nil {
			n.restoreTexts(ctx, in, *again, b)
		}
		return n.repeatedAction(in, again), err
	}
	return n.await(ctx, made)
}

// makeActionLocked makes an event based on the incident as this station has it now. If the same action was made
// before, again names that event. The caller holds eventMu.
func (n *Node) makeActionLocked(by alerts.Subject, in alerts.IncidentID, clientID string, saw *alerts.Hash, b alerts.Body, added []newAttachment) (_ madeEvent, again *alerts.Hash, err error) {
	i, ok := n.latestIncident(in)
	if !ok {
		return madeEvent{}, nil, api.ErrUnknownIncident
	}
	for _, line := range i.Log {
		if clientID != "" && line.Event.Client == clientID && line.Event.Actor == by.Person && line.Event.Kind == b.Kind() {
			if !n.sameAction(line.Event.Body, b) {
				return madeEvent{}, nil, &api.Refusal{Code: alerts.Conflict, Reason: "the client id was already used for another action in this incident", Lost: &alerts.Ref{Event: line.Event.ID, Kind: line.Event.Kind, By: line.Event.Actor, At: line.At}}
			}
			return madeEvent{}, &line.Event.ID, nil
		}
	}
	if w, ok := b.(*alerts.WaveCalled); ok && w.Number == 0 {
		next := *w // the screen may not show the latest wave yet, and the dispatcher's wave would lose to it
		next.Number = i.NextWave()
		b = &next
	}
	if rated, ok := b.(*alerts.Rated); ok {
		next := *rated
		next.Party = n.partyInRecord(i, next.Party)
		b = &next
	}
	e := alerts.Event{Cell: i.Cell, Incident: in, Prev: newestHeads(i.Heads), Actor: by.Person, Client: clientID, Kind: b.Kind(), Body: b}
	if field := alerts.FieldOf(e.Kind); field != "" {
		e.Saw = i.Latest[field].Event
		if saw != nil && !i.OnlyOwnAssignmentsSince(field, *saw, by.Person) {
			e.Saw = *saw
		}
	}
	m, err := n.makeLocked(e, added...)
	return m, nil, err
}

// sameBody reports whether two bodies say the same, ignoring what the station fills in: the number of a wave, the
// time of a sighting reported as now, and what a corrected category says.
func sameBody(a, b alerts.Body) bool {
	plain := func(b alerts.Body) alerts.Body {
		switch b := b.(type) {
		case *alerts.Clue:
			c := *b
			c.SeenAt = time.Time{}
			return &c
		case *alerts.WaveCalled:
			c := *b
			c.Number = 0
			return &c
		case *alerts.Corrected:
			return &alerts.Corrected{Category: b.Category, Place: b.Place, Reason: b.Reason}
		}
		return b
	}
	x, errX := wire.Canonical.Marshal(plain(a))
	y, errY := wire.Canonical.Marshal(plain(b))
	return errX != nil || errY != nil || bytes.Equal(x, y)
}

// latestIncident builds an incident from the record and the pending set at this moment. The published view may lag
// behind or not show a new incident yet.
func (n *Node) latestIncident(in alerts.IncidentID) (*alerts.Incident, bool) {
	if shown, ok := n.view.incident(in); ok {
		return n.buildIncident(shown.Cell, in)
	}
	for _, cell := range n.peer.KnownCells() {
		if i, ok := n.buildIncident(cell, in); ok {
			return i, true
		}
	}
	return nil, false
}

// repeatedAction answers a repeated action with the event of the first one.
func (n *Node) repeatedAction(in alerts.IncidentID, event *alerts.Hash) api.Submitted {
	if event == nil {
		return api.Submitted{}
	}
	kept, _ := n.Kept(*event)
	return api.Submitted{Incident: in, Event: *event, Kept: kept, Again: true}
}

func newestHeads(heads []alerts.Hash) []alerts.Hash {
	return heads[max(0, len(heads)-maxPrev):]
}

// madeEvent is a signed event that was handed to the pending set. kept delivers nil after the fsync here, or why it
// failed.
type madeEvent struct {
	event alerts.Event
	added []newAttachment
	kept  <-chan error
	sent  int // number of stations it was sent to
}

// makeLocked signs e, checks with the rules that it would be accepted on what is known here, and puts it into the
// pending set, which also sends it to other stations. The caller holds eventMu.
func (n *Node) makeLocked(e alerts.Event, added ...newAttachment) (madeEvent, error) {
	e, texts, err := n.signLocked(e)
	if err != nil {
		return madeEvent{}, err
	}
	// A migrated event is judged by the target cell, so refused entries must be migrated as well.
	i, r := n.wouldRefuse(e)
	if r != nil && e.Kind != alerts.KindMigrated {
		n.attachments.discard(texts)
		return madeEvent{}, r
	}
	added = append(added, texts...)
	n.durability.track(e, added)
	return n.putLocked(i, e, added), nil
}

// signLocked makes e this station's event, with its texts in attachments. The caller holds eventMu.
func (n *Node) signLocked(e alerts.Event) (_ alerts.Event, texts []newAttachment, err error) {
	if n.leaving {
		return e, nil, api.ErrLeaving
	}
	e.At = n.peer.Wall().UTC()
	e.Station = n.identity.Station
	n.Rules().MarkSealed(&e)
	if err := e.Check(); err != nil {
		return e, nil, err
	}
	if texts, err = n.detachTexts(&e); err != nil {
		return e, nil, err
	}
	if e, err = n.identity.Sign(e); err != nil {
		n.attachments.discard(texts)
		return e, nil, err
	}
	return e, texts, nil
}

// putLocked stores and sends a signed event of i, and its attachments. The caller holds eventMu.
func (n *Node) putLocked(i *alerts.Incident, e alerts.Event, added []newAttachment) madeEvent {
	before, after := n.attachments.messages(i, e, added)
	kept, sent := n.peer.Put(e, before...)
	for _, m := range after {
		n.peer.Send(max(e.Priority(), alerts.PriorityDecision), m)
	}
	for _, a := range added {
		n.attachments.replicate(a.hash, a.doc, a.diskWrite, ackGrace)
	}
	return madeEvent{e, added, kept, sent}
}

// assignedElsewhere returns the event that binds a person to an alarm of another cell whose record is here, or to an
// alarm in migration; nil if there is none. The cell that judges the assignment does not have that alarm.
func (n *Node) assignedElsewhere(who alerts.PersonID, e alerts.Event) *alerts.Ref {
	followed := n.Cells()
	for _, i := range n.view.open() {
		if i.ID == e.Incident || i.Cell == e.Cell && i.Migrated == nil || !slices.Contains(followed, i.Cell) {
			continue
		}
		goesOn := *i
		goesOn.Migrated = nil
		if lost := goesOn.ActiveAssignment(who); lost != nil {
			return lost
		}
	}
	return nil
}

// wouldRefuse judges e on top of the incident as known here. It returns that incident, nil where it is not known, and the refusal, if
// any. Events that another cell judges are not refused here.
func (n *Node) wouldRefuse(e alerts.Event) (*alerts.Incident, *api.Refusal) {
	i := incidentIn(n.Rules(), n, n.actorContext, e.Cell, e.Incident, e)
	if i == nil {
		return nil, nil
	}
	line := i.Line(e.ID)
	if line != nil && !line.Provisional && line.Verdict.Accepted() {
		// The same event was sent twice within a millisecond and is recorded by now. Put into the pending set again,
		// it would wait there for a record that already has it.
		return i, &api.Refusal{Event: e.ID, Incident: e.Incident, Code: alerts.Same, Lost: &alerts.Ref{Event: e.ID, By: e.Actor, At: line.At, Kind: e.Kind}}
	}
	if line == nil || line.Verdict.Code == alerts.Forwarded {
		return i, nil
	}
	judged := line.Entry
	if a, ok := e.Body.(*alerts.Assigned); ok && judged.Verdict.Accepted() && len(i.Waves) > 0 {
		if lost := n.assignedElsewhere(a.Person, e); lost != nil {
			judged.Verdict = alerts.Verdict{Code: alerts.Busy, Lost: lost}
		}
	}
	if judged.Verdict.Accepted() {
		return i, nil
	}
	return i, n.refusal(judged)
}

// await waits for the fsync, at most api.KeepWait. An event that is not durable by then is reported as not kept yet.
func (n *Node) await(ctx context.Context, m madeEvent) (api.Submitted, error) {
	ctx, cancel := context.WithTimeout(ctx, api.KeepWait)
	defer cancel()
	var failed error
	select {
	case failed = <-m.kept:
	case <-ctx.Done():
	}
	for _, a := range m.added {
		select {
		case <-a.done:
			if a.err == nil {
				n.durability.attachmentSynced(m.event.ID, a.hash)
			}
		case <-ctx.Done():
		}
	}
	taken := api.Submitted{Incident: m.event.Incident, Event: m.event.ID, Sent: m.sent}
	taken.Kept, _ = n.Kept(m.event.ID)
	if failed != nil && m.sent == 0 {
		return taken, fmt.Errorf("%w: %w", api.ErrNotKept, failed)
	}
	return taken, nil
}

// Kept implements web.Station.
func (n *Node) Kept(id alerts.Hash) (api.Kept, bool) {
	if kept, ok := n.durability.kept(id); ok {
		return kept, true
	}
	return n.eventKept(id)
}

// eventKept says how an event is stored, without regard to its texts.
func (n *Node) eventKept(id alerts.Hash) (api.Kept, bool) {
	if held, fsynced := n.peer.Holds(id); held {
		return api.Kept{Here: fsynced}, true
	}
	for _, cell := range n.peer.Cells() {
		if at, found := n.findEntry(cell, id); found {
			return api.Kept{Here: true, Recorded: true, Index: at.Index, Refused: refusedCode(at.Verdict)}, true
		}
	}
	return api.Kept{}, false
}

// findPage is how many incidents are searched at once: some tens of microseconds, for which new entries wait.
const findPage = 1000

// findEntry looks for the entry of an event in a cell's record, the latest incidents first.
func (n *Node) findEntry(cell alerts.CellID, id alerts.Hash) (at alerts.Entry, found bool) {
	var all []alerts.IncidentID
	n.read(cell, func(s *alerts.State) { all = slices.Clone(s.IDs()) })
	for end := len(all); end > 0 && !found; end -= findPage {
		n.read(cell, func(s *alerts.State) { at, found = s.Find(id, all[max(0, end-findPage):end]) })
	}
	return at, found
}

// refusal explains to an event's maker why the event was refused.
func (n *Node) refusal(e alerts.Entry) *api.Refusal {
	return &api.Refusal{
		Event: e.Event.ID, Incident: e.Event.Incident, Code: e.Verdict.Code, Lost: e.Verdict.Lost,
		Reason: n.Rules().Explain(e.Event, e.Verdict), Missing: n.Rules().Requirements(e.Event, e.Verdict),
	}
}
