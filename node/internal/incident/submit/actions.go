package submit

import (
	"context"
	"fmt"

	"github.com/google/uuid"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/incident/attachments"
)

// incidentNamespace is the UUIDv5 namespace of incident ids: UUIDv5(incidentNamespace, person or device | client id).
var incidentNamespace = uuid.NewSHA1(uuid.NameSpaceURL, []byte("hive://incident"))

// IncidentIDFor derives the incident id of an alert from the person or device that raised it and the client id. A
// retry at any station yields the same id.
func IncidentIDFor(by alerts.PersonID, clientID string) alerts.IncidentID {
	return alerts.IncidentID(DerivedID(string(by) + "|" + clientID))
}

// DerivedID returns the UUID that every station derives from a name.
func DerivedID(name string) string { return uuid.NewSHA1(incidentNamespace, []byte(name)).String() }

// Raise submits the first event of an incident as it is given; package intake makes that of a report. It answers within
// api.KeepWait, even if the disk has not confirmed the event by then. Errors: *api.Refusal, api.ErrLeaving, api.ErrNotKept.
func (d *Door) Raise(ctx context.Context, by alerts.Subject, clientID string, r alerts.Raised) (api.Submitted, error) {
	if clientID == "" {
		clientID = uuid.NewString()
	}
	id := IncidentIDFor(by.Person, clientID)
	e := alerts.Event{Cell: d.county.CellOfPlace(r.Place), Incident: id, Actor: by.Person, Client: clientID, Kind: alerts.KindRaised}
	shown, ok := d.view.Shown(id) // before the lock: it may read the disk, and other alarms would wait for that
	if ok {
		e.Cell = shown.Cell
	}
	who, err := d.hideReporter(&e, by, &r, shown)
	if err != nil {
		return api.Submitted{}, err
	}
	if (by.Person.Resident() || r.IsNotice()) && by.Home != "" {
		e.Client = alerts.ClientForHome(by.Home)
	} else if by.ReportsFor != "" {
		e.Client = alerts.ClientForHome(by.ReportsFor)
	}
	if d.county.Understands(alerts.FormatRights) {
		alerts.MarkDevice(&e, by, who)
	}
	pin := d.lock(&e, by, &r)
	made, i, err := d.raiseOnce(e, r, who)
	if i != nil {
		if !d.sameRaise(i.AsRaised(), r) {
			return api.Submitted{}, &api.Refusal{
				Event: i.First, Incident: id, Code: alerts.Conflict, Reason: "the id belongs to another alert that you raised",
				Lost: &alerts.Ref{Event: i.First, By: i.RaisedBy, At: i.ShownRaisedAt(), Kind: alerts.KindRaised},
			}
		}
		d.restoreTexts(ctx, id, i.First, &r)
		return d.repeatedRaise(i, by.Visit), nil
	}
	if err != nil {
		return api.Submitted{}, err
	}
	t, err := d.await(ctx, made)
	t.PIN = pin
	return t, err
}

// Do submits a person's action on an incident; a wave without a number is the next. saw is the decision that the person's screen
// showed. Errors are those of Raise, and api.ErrUnknownIncident.
func (d *Door) Do(ctx context.Context, by alerts.Subject, in alerts.IncidentID, clientID string, saw *alerts.Hash, b alerts.Body) (api.Submitted, error) {
	if content := alerts.AttachmentOf(in, b); content != nil {
		return d.makeAttached(ctx, by, in, clientID, content, b.Kind())
	}
	if _, refers := b.(*alerts.Referred); refers {
		if older := d.county.OlderStations(alerts.FormatRoles); len(older) > 0 { // they could neither judge it nor show where the incident is
			return api.Submitted{}, &api.Refusal{Incident: in, Code: alerts.Unknown, Reason: fmt.Sprintf("stations %v run an older program, which knows no departments; upgrade them first", older)}
		}
	}
	if _, corrects := b.(*alerts.Corrected); corrects {
		if older := d.county.OlderStations(alerts.FormatCorrection); len(older) > 0 { // they would go on calling the wrong people
			return api.Submitted{}, &api.Refusal{Incident: in, Code: alerts.Unknown, Reason: fmt.Sprintf("stations %v run an older program, which knows no corrections; raise a new incident and merge or cancel this one, or upgrade them first", older)}
		}
	}
	if back, ok := b.(*alerts.TakenBack); ok && !d.county.Understands(alerts.FormatFacts) {
		if t, ends, err := d.reopenAndCall(ctx, by, in, clientID, back); ends {
			return t, err
		}
	}
	if format := alerts.FormatOf(b.Kind()); format > 0 && !endsTimer(b) {
		if older := d.county.OlderStations(format); len(older) > 0 {
			return api.Submitted{}, &api.Refusal{Incident: in, Code: alerts.Unknown, Reason: fmt.Sprintf("stations %v run an older program, which knows no events of kind %s; upgrade them first", older, b.Kind())}
		}
	}
	if referred, ok := b.(*alerts.Referred); ok {
		if err := d.replaceReferral(ctx, by, in, clientID, referred); err != nil {
			return api.Submitted{}, err
		}
	}
	return d.do(ctx, by, in, clientID, saw, b)
}

// endsTimer reports whether b ends a check-in timer. That must stay possible if an older station joins while the timer runs.
func endsTimer(b alerts.Body) bool {
	c, ok := b.(*alerts.CheckedIn)
	return ok && c.Minutes == 0
}

// do makes an event that names the attachments.
func (d *Door) do(ctx context.Context, by alerts.Subject, in alerts.IncidentID, clientID string, saw *alerts.Hash, b alerts.Body, added ...attachments.Taken) (api.Submitted, error) {
	d.mu.Lock()
	made, again, err := d.makeActionLocked(by, in, clientID, saw, b, added)
	if err == nil && again == nil {
		d.leaveOthersLocked(made.event)
		d.endTimersLocked(made.event)
		d.reverseLocked(made.event)
	}
	d.mu.Unlock()
	if first := duplicateOf(err); first != nil {
		again, err = first, nil
	}
	if err != nil || again != nil {
		d.attachments.Discard(added)
		if again != nil {
			d.restoreTexts(ctx, in, *again, b)
		}
		return d.repeatedAction(in, again), err
	}
	return d.await(ctx, made)
}

// makeActionLocked makes an event based on the incident as this station has it now. If the same action was made
// before, again names that event. The caller holds mu.
func (d *Door) makeActionLocked(by alerts.Subject, in alerts.IncidentID, clientID string, saw *alerts.Hash, b alerts.Body, added []attachments.Taken) (_ madeEvent, again *alerts.Hash, err error) {
	i, ok := d.view.Latest(in)
	if !ok {
		return madeEvent{}, nil, api.ErrUnknownIncident
	}
	if back, ok := b.(*alerts.TakenBack); ok && i.Line(back.Event) != nil {
		b = &alerts.TakenBack{Event: back.Event, What: i.Line(back.Event).Event.Kind}
	}
	actor, clientID := d.actingAs(by, i, clientID, b)
	for k := range i.Log {
		if line := &i.Log[k]; clientID != "" && line.Event.Client == clientID && line.Event.Actor == actor && line.Event.Kind == b.Kind() {
			if !d.sameAction(line.Event, b) {
				return madeEvent{}, nil, &api.Refusal{Code: alerts.Conflict, Reason: "the client id was already used for another action in this incident", Lost: &alerts.Ref{Event: line.Event.ID, Kind: line.Event.Kind, By: line.Event.Actor, At: line.At}}
			}
			return madeEvent{}, &line.Event.ID, nil
		}
	}
	if w, ok := b.(*alerts.WaveCalled); ok && meansNextWave(i, w.Number) {
		next := *w // the screen may not show the latest wave yet, and the dispatcher's wave would lose to it
		next.Number = i.NextWave()
		b = &next
	}
	if c, ok := b.(*alerts.CheckedIn); ok {
		b = c.Numbered(i, by.Person)
	}
	if rated, ok := b.(*alerts.Rated); ok {
		next := *rated
		next.Party = d.partyInRecord(i, next.Party)
		b = &next
	}
	i = d.beforeRestartLocked(i, b)
	e := alerts.Event{Cell: i.Cell, Incident: in, Prev: newestHeads(i.Heads), Actor: actor, Client: clientID, Kind: b.Kind(), Body: b}
	if field := alerts.FieldOf(e.Kind); field != "" {
		e.Saw = i.Latest[field].Event
		if saw != nil && !i.OnlyOwnAssignmentsSince(field, *saw, by.Person) {
			e.Saw = *saw
		}
	}
	m, err := d.makeLocked(e, added...)
	return m, nil, err
}

// meansNextWave reports whether a person's wave has no number, or one that is behind only by the stations' own calls by name.
// Those begin within seconds of the report, so that a program which counts its waves cannot know of them.
func meansNextWave(i *alerts.Incident, number int) bool {
	named := 0
	for _, w := range i.Waves {
		if w.By == "" && len(w.To) > 0 {
			named++
		}
	}
	return number == 0 || number < i.NextWave() && number+named >= i.NextWave()
}

// makeAttached makes an event whose whole content is an attachment.
func (d *Door) makeAttached(ctx context.Context, by alerts.Subject, in alerts.IncidentID, clientID string, content *alerts.Attachment, kind alerts.Kind) (api.Submitted, error) {
	if err := content.Check(); err != nil {
		return api.Submitted{}, err
	}
	added, err := d.attachments.Add(content)
	if err != nil {
		return api.Submitted{}, err
	}
	return d.do(ctx, by, in, clientID, nil, &alerts.Attached{AttachedKind: kind, SHA256: added.Hash}, added)
}

// partyInRecord is a party as the event has it that named it: there, what somebody wrote is a reference.
func (d *Door) partyInRecord(i *alerts.Incident, party string) string {
	for _, p := range i.Parties {
		if alerts.FillTexts(p, d.attachments.Find) == party {
			return p
		}
	}
	return party
}

// HasRaised reports whether this station shows the alert that somebody raised with a client id.
func (d *Door) HasRaised(by alerts.PersonID, clientID string) bool {
	_, there := d.view.Header(IncidentIDFor(by, clientID))
	return there
}
