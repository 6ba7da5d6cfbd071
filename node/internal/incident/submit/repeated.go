package submit

import (
	"bytes"
	"context"
	"errors"
	"hash/crc32"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/wire"
	"hivemesh/node/api"
	"hivemesh/node/internal/incident/attachments"
	"hivemesh/node/internal/incident/conceal"
)

// raiseOnce makes e with the body r, or returns the incident that the same report raised before. Attempts at one alert take turns,
// and only the first queues for mu: after a hang each kiosk has sent its alerts several times, and new alarms must not wait for those.
// who says whose alias the actor is, or is nil. A retry brings it too: it may have been lost, or her phone has changed stations.
func (d *Door) raiseOnce(e alerts.Event, r alerts.Raised, who *alerts.Attachment) (_ madeEvent, before *alerts.Incident, err error) {
	turn := &d.attempts[crc32.ChecksumIEEE([]byte(e.Incident))%uint32(len(d.attempts))]
	turn.Lock()
	defer turn.Unlock()
	added, err := d.attachments.AddReporter(e.Actor, who)
	if err != nil {
		return madeEvent{}, nil, err
	}
	e.Body = &r
	if i, known := d.view.Build(e.Cell, e.Incident); known && d.repeatsReport(e, r, i) {
		d.attachments.KeepFor(i, added)
		return madeEvent{}, i, nil
	}
	d.mu.LockForAlarm()
	made, err := d.makeLocked(e, added...)
	d.mu.UnlockForAlarm()
	if duplicateOf(err) != nil { // it came from another station meanwhile
		before, _ = d.view.Build(e.Cell, e.Incident)
	}
	if before != nil {
		d.attachments.KeepFor(before, added)
	} else if err != nil {
		d.attachments.Discard(added)
	}
	return made, before, err
}

// repeatsReport reports whether e, whose body is r, is the report that raised i, as far as the record can tell.
func (d *Door) repeatsReport(e alerts.Event, r alerts.Raised, i *alerts.Incident) bool {
	if _, coarse := i.AsRaised().Place.Coarse(); coarse {
		r = *conceal.Places(d.county.Agreed(), d.recordable(&r), nil).(*alerts.Raised)
	}
	return i.RaisedBy == e.Actor && (r.Same(i.AsRaised()) || d.recordable(&r).(*alerts.Raised).Same(i.AsRaised()))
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
func (d *Door) repeatedRaise(i *alerts.Incident, v *alerts.Visit) api.Submitted {
	kept, _ := d.Kept(i.First)
	return api.Submitted{Incident: i.ID, Event: i.First, Kept: kept, Again: true, PIN: pinFor(v, i)}
}

// repeatedAction answers a repeated action with the event of the first one.
func (d *Door) repeatedAction(in alerts.IncidentID, event *alerts.Hash) api.Submitted {
	if event == nil {
		return api.Submitted{}
	}
	kept, _ := d.Kept(*event)
	return api.Submitted{Incident: in, Event: *event, Kept: kept, Again: true}
}

// sameAction reports whether a person's action b says the same as one that was made, as far as its texts are here: made again,
// it has another salt.
func (d *Door) sameAction(e alerts.Event, b alerts.Body) bool {
	made := e.Body
	if sameBody(alerts.FillTexts(made, d.attachments.Find), b) || d.attachments.Same(made, b) {
		return true
	}
	e.Body = b
	alike := func(b alerts.Body) bool { return sameBody(alerts.WithoutTexts(made), alerts.WithoutTexts(b)) }
	if e.Kind == alerts.KindWave && sameBody(alerts.FillTexts(made, d.attachments.Find), d.coarseBody(e)) {
		return true // its centre is kept nowhere
	}
	return alerts.LacksTexts(made, d.attachments.Find) && (alike(b) || alike(d.coarseBody(e)))
}

// sameRaise is sameAction for an alert: the judge compares all but the texts.
func (d *Door) sameRaise(made, r alerts.Raised) bool {
	return alerts.LacksTexts(made, d.attachments.Find) || r.Same(alerts.FillTexts(made, d.attachments.Find))
}

// sameBody reports whether two bodies say the same, ignoring what the station fills in: the number of a wave or sector, the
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
		case *alerts.SectorsDrawn:
			return &alerts.SectorsDrawn{Outlines: b.Outlines, Drop: b.Drop}
		case *alerts.CheckedIn:
			return &alerts.CheckedIn{Minutes: b.Minutes}
		case *alerts.Corrected:
			return &alerts.Corrected{Category: b.Category, Place: b.Place, Reason: b.Reason}
		}
		return b
	}
	x, errX := wire.Canonical.Marshal(plain(a))
	y, errY := wire.Canonical.Marshal(plain(b))
	return errX != nil || errY != nil || bytes.Equal(x, y)
}

// maxRepetitions bounds how often a station repeats one event. A box that may not hold the texts lacks them at every attempt.
const maxRepetitions = 2

// restoreTexts handles a client that sends an action again. first is the event of its first attempt, and b the action with its
// texts. If this station lacks the texts of first, they may have been lost with the station that took them. It then submits b as
// a repetition: an event that the record refuses as a duplicate, but whose texts stand in for the lost ones.
func (d *Door) restoreTexts(ctx context.Context, in alerts.IncidentID, first alerts.Hash, b alerts.Body) {
	i, known := d.view.Latest(in)
	if !known || !d.attachments.MayBeLost(i, first) || d.repetitionsOf(i, first) >= maxRepetitions {
		return
	}
	was := i.Line(first).Event
	e := alerts.Event{Cell: i.Cell, Incident: in, Saw: was.Saw, Actor: was.Actor, Client: was.Client, Kind: was.Kind, Body: b, Sealed: was.Sealed}
	if e.Kind != alerts.KindRaised {
		e.Prev = newestHeads(i.Heads)
	}
	made, err := d.makeRepetition(e, first)
	if err == nil {
		made.event = was // its maker waits for that one
		_, err = d.await(ctx, made)
	}
	if err != nil {
		d.log.Warn("could not keep the texts of an event that was sent again", zap.String("event", first.Short()), zap.Error(err))
	}
}

// repetitionsOf counts how often this station has repeated an event.
func (d *Door) repetitionsOf(i *alerts.Incident, event alerts.Hash) (count int) {
	for _, l := range i.Log {
		if v := l.Verdict; v.Code == alerts.Same && v.Lost != nil && v.Lost.Event == event && l.Event.Station == d.identity.Station {
			count++
		}
	}
	return count
}

// makeRepetition is makeLocked for an event that the rules call the same as an earlier one. Nobody is told that it is refused:
// its maker is answered with the earlier one.
func (d *Door) makeRepetition(e alerts.Event, first alerts.Hash) (madeEvent, error) {
	d.mu.LockForAlarm()
	defer d.mu.UnlockForAlarm()
	e, texts, err := d.signLocked(e)
	if err != nil {
		return madeEvent{}, err
	}
	i, r := d.wouldRefuse(e)
	if r == nil && e.Kind == alerts.KindRaised { // it would be judged before the first
		e = d.signAfter(e, first)
		i, r = d.wouldRefuse(e)
	}
	if r == nil || r.Code != alerts.Same {
		d.attachments.Discard(texts)
		return madeEvent{}, errors.New("it would not count as a repetition")
	}
	d.durability.TrackRestored(first, attachments.Hashes(texts), d.eventKept)
	d.attachments.CountFor(first, texts)
	return d.putLocked(i, e, texts), nil
}

// signRepeatableLocked is signLocked, but gives an alert's texts new salts until its hash leaves signAfter room above it.
func (d *Door) signRepeatableLocked(e alerts.Event) (alerts.Event, []attachments.Taken, error) {
	for {
		signed, texts, err := d.signLocked(e)
		if e.Kind != alerts.KindRaised || len(texts) == 0 || signed.ID[0] < 0xff {
			return signed, texts, err
		}
		d.attachments.Discard(texts)
	}
}

// maxShift is how many milliseconds signAfter may add. At least 1 hash in 256 fits, except after an older program's alert: about
// 1 in maxShift of those gets no repetition while it is pending.
const maxShift = 30_000

// signAfter returns the repeated alert e with a hash that sorts after first, or unchanged if it finds none.
//
// An alert names no predecessor, so the record judges two pending alerts in the order of their hashes. If the repetition came
// first, the original would be refused as the duplicate. The time is the only field that may vary, so each attempt adds a
// millisecond to it. Only the one that fits is signed, since alarms wait meanwhile.
func (d *Door) signAfter(e alerts.Event, first alerts.Hash) alerts.Event {
	later := e
	for range maxShift {
		later.At = later.At.Add(time.Millisecond)
		encoded, err := wire.EncodeEvent(later)
		if id := wire.EventID(encoded); err != nil || bytes.Compare(id[:], first[:]) <= 0 {
			continue
		}
		if signed, err := d.identity.Sign(later); err == nil {
			return signed
		}
	}
	return e
}
