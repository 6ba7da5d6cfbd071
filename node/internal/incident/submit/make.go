package submit

import (
	"context"
	"fmt"
	"slices"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/incident/attachments"
)

// maxPrev limits how many predecessors an event made here names. The newest heads are enough to order it after
// everything its maker saw, except in an incident that many stations wrote to while partitioned.
const maxPrev = 16

func newestHeads(heads []alerts.Hash) []alerts.Hash {
	return heads[max(0, len(heads)-maxPrev):]
}

// madeEvent is a signed event that was handed to the pending set. kept delivers nil after the fsync here, or why it
// failed.
type madeEvent struct {
	event alerts.Event
	added []attachments.Taken
	kept  <-chan error
	sent  int // number of stations it was sent to
}

// makeLocked signs e, checks with the rules that it would be accepted on what is known here, and puts it into the
// pending set, which also sends it to other stations. The caller holds mu.
func (d *Door) makeLocked(e alerts.Event, added ...attachments.Taken) (madeEvent, error) {
	e, texts, err := d.signRepeatableLocked(e)
	if err != nil {
		return madeEvent{}, err
	}
	// A migrated event is judged by the target cell, so refused entries must be migrated as well.
	i, r := d.wouldRefuse(e)
	if r != nil && e.Kind != alerts.KindMigrated {
		d.attachments.Discard(texts)
		return madeEvent{}, r
	}
	added = append(added, texts...)
	d.durability.Track(e, attachments.Hashes(added))
	return d.putLocked(i, e, added), nil
}

// signLocked makes e this station's event, with its texts in attachments. The caller holds mu.
func (d *Door) signLocked(e alerts.Event) (_ alerts.Event, texts []attachments.Taken, err error) {
	if d.leaving {
		return e, nil, api.ErrLeaving
	}
	e.At = d.peer.Now().UTC()
	e.Station = d.identity.Station
	d.county.Rules().MarkSealed(&e)
	if err := e.Check(); err != nil {
		return e, nil, err
	}
	e.Body = d.coarseBody(e)
	if texts, err = d.attachments.Detach(&e); err != nil {
		return e, nil, err
	}
	if e, err = d.identity.Sign(e); err != nil {
		d.attachments.Discard(texts)
		return e, nil, err
	}
	return e, texts, nil
}

// putLocked stores and sends a signed event of i, and its attachments. The caller holds mu.
func (d *Door) putLocked(i *alerts.Incident, e alerts.Event, added []attachments.Taken) madeEvent {
	before, after := d.attachments.Messages(i, e, added)
	kept, sent := d.peer.Put(e, before...)
	for _, m := range after {
		d.peer.Send(max(e.Priority(), alerts.PriorityDecision), m)
	}
	d.attachments.Keep(added)
	return madeEvent{e, added, kept, sent}
}

// await waits for the fsync, at most api.KeepWait. An event that is not durable by then is reported as not kept yet.
func (d *Door) await(ctx context.Context, m madeEvent) (api.Submitted, error) {
	ctx, cancel := context.WithTimeout(ctx, api.KeepWait)
	defer cancel()
	var failed error
	select {
	case failed = <-m.kept:
	case <-ctx.Done():
	}
	for _, a := range m.added {
		if a.OnDisk(ctx) {
			d.durability.AttachmentSynced(m.event.ID, a.Hash)
		}
	}
	taken := api.Submitted{Incident: m.event.Incident, Event: m.event.ID, Sent: m.sent}
	taken.Kept, _ = d.Kept(m.event.ID)
	if failed != nil && m.sent == 0 {
		return taken, fmt.Errorf("%w: %w", api.ErrNotKept, failed)
	}
	return taken, nil
}

// wouldRefuse judges e on top of the incident as known here. It returns that incident, nil where it is not known, and the refusal, if
// any. Events that another cell judges are not refused here.
func (d *Door) wouldRefuse(e alerts.Event) (*alerts.Incident, *api.Refusal) {
	i, known := d.view.Build(e.Cell, e.Incident, e)
	if !known {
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
		if lost := d.assignedElsewhere(a.Person, e); lost != nil {
			judged.Verdict = alerts.Verdict{Code: alerts.Busy, Lost: lost}
		}
	}
	if judged.Verdict.Accepted() {
		return i, nil
	}
	return i, d.refusal(judged)
}

// assignedElsewhere returns the event that binds a person to an alarm of another cell whose record is here, or to an
// alarm that has left such a cell; nil if there is none. The cell that judges the assignment does not have that alarm.
func (d *Door) assignedElsewhere(who alerts.PersonID, e alerts.Event) *alerts.Ref {
	followed := d.view.Cells()
	for _, i := range d.view.Open() {
		if i.ID == e.Incident || i.Cell == e.Cell && i.Migrated == nil {
			continue
		}
		if !slices.Contains(followed, i.Cell) {
			if i = d.leftBehind(i, who); i == nil {
				continue
			}
		}
		goesOn := *i
		goesOn.Migrated = nil
		if lost := goesOn.ActiveAssignment(who); lost != nil {
			return lost
		}
	}
	return nil
}

// leftBehind returns what a followed cell keeps of an open alarm that has migrated to a remote one, whose assignments
// are not known here. It returns nil if there is none, or if the person has left the alarm since.
func (d *Door) leftBehind(remote *alerts.Incident, who alerts.PersonID) *alerts.Incident {
	if !remote.AlarmOpen() {
		return nil
	}
	answer, answered := remote.Answers[who]
	for _, cell := range d.view.Cells() {
		if old, ok := d.view.Build(cell, remote.ID); ok && (!answered || answer.Coming() || old.HasRecorded(answer.Event)) {
			return old
		}
	}
	return nil
}

// refusal explains to an event's maker why the event was refused.
func (d *Door) refusal(e alerts.Entry) *api.Refusal {
	return &api.Refusal{
		Event: e.Event.ID, Incident: e.Event.Incident, Code: e.Verdict.Code, Lost: e.Verdict.Lost,
		Reason: d.county.Rules().Explain(e.Event, e.Verdict), Missing: d.county.Rules().Requirements(e.Event, e.Verdict),
	}
}
