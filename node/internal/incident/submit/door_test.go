package submit

import (
	"bytes"
	"errors"
	"strconv"
	"testing"
	"testing/synctest"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/disk"
	"hivemesh/node/api"
	"hivemesh/node/internal/county"
	"hivemesh/node/internal/county/people"
	"hivemesh/node/internal/harness/roomtest"
	"hivemesh/node/internal/incident/attachments"
	"hivemesh/node/internal/incident/durability"
	"hivemesh/node/internal/incident/view"
)

const volunteer alerts.PersonID = "vol-lin" // of roomtest.Box

// doorAt returns the door of a station whose view publishes nothing: a door must not depend on that.
func doorAt(t *testing.T, station alerts.StationID) (*Door, *roomtest.Cluster) {
	t.Helper()
	c := roomtest.New(t, station)
	self, log := c.Identity.Who, zap.NewNop()
	k, err := county.New(county.Config{Self: self, File: c.File, Rules: c.Rules, RulesText: c.RulesText, Peer: c, Keyring: c.Keyring, Monitor: c.Monitor})
	if err != nil {
		t.Fatal(err)
	}
	p := people.New(people.Config{Self: self, Dir: c.Dir, Peer: c, Documents: c, Keyring: c.Keyring, County: k, Monitor: c.Monitor})
	v := view.New(view.Config{Self: station, Dir: c.Dir, Records: c, Rules: k.Rules, RulesText: k.RulesText, ActorContext: p.ActorContext, Now: time.Now, Monitor: c.Monitor})
	kept := durability.New(v.QueueChange)
	a := attachments.New(attachments.Config{Self: self, Peer: c, Texts: c, Media: c, Keyring: c.Keyring, County: k, View: v, Durability: kept, Log: log})
	d := New(Config{Identity: c.Identity, Peer: c, County: k, People: p, View: v, Attachments: a, Durability: kept, Log: log})
	c.OnPending = func(e alerts.Event) { kept.SetSynced(e.ID, true) }
	c.OnRecorded = func(_ alerts.CellID, change alerts.Change) { d.Recorded(change.Entry) }
	return d, c
}

func raiseFire(t *testing.T, d *Door, c *roomtest.Cluster) api.Submitted {
	t.Helper()
	taken, err := d.Raise(t.Context(), c.Subject(volunteer), "one", *c.Alert(volunteer, "fire"))
	if err != nil {
		t.Error(err)
	}
	return taken
}

// After a start or a partition a desk makes hundreds of decisions at once, each waiting for the one before. An alert
// that waited behind them would be answered a second late.
func TestAnAlertOvertakesWaitingDecisions(t *testing.T) {
	d, c := doorAt(t, roomtest.Box)
	d.mu.others.Lock() // the decisions wait on this lock
	raised := make(chan struct{})
	go func() {
		defer close(raised)
		raiseFire(t, d, c)
	}()
	select {
	case <-raised:
	case <-time.After(10 * time.Second): // real time: virtual time stands still while a goroutine waits for a mutex
		t.Error("the alert waits behind the decisions")
	}
	d.mu.others.Unlock()
	<-raised
	if _, shown := d.view.Incident(IncidentIDFor(volunteer, "one")); !shown {
		t.Error("the alert is not shown")
	}
}

// After a hang, kiosks have sent each alert several times. New alarms waited for seconds behind those repetitions.
func TestARepeatedAlertDoesNotQueue(t *testing.T) {
	d, c := doorAt(t, roomtest.Box)
	alert := *c.Alert(volunteer, "fire")
	alert.Note = "柴垛着火"
	raise := func() api.Submitted {
		taken, err := d.Raise(t.Context(), c.Subject(volunteer), "one", alert)
		if err != nil {
			t.Error(err)
		}
		return taken
	}
	first := raise()
	d.mu.LockForAlarm()
	defer d.mu.UnlockForAlarm()
	answer := make(chan api.Submitted, 1)
	go func() { answer <- raise() }()
	select {
	case again := <-answer:
		if !again.Again || again.Event != first.Event {
			t.Errorf("answered %+v, after %+v", again, first)
		}
	case <-time.After(10 * time.Second): // real time, as above
		t.Fatal("the repeated alert waits for the event in progress")
	}
	alert.Note = "有人被困"
	_, err := d.Raise(t.Context(), c.Subject(volunteer), "one", alert)
	if r, refused := errors.AsType[*api.Refusal](err); !refused || r.Code != alerts.Conflict {
		t.Errorf("other words under the same id are answered %v", err)
	}
}

// A device or the station itself makes an event twice within a millisecond. The first is recorded when the second is checked:
// put into the pending set again, it would stay there for ever.
func TestAnAlertThatIsOnTheRecordDoesNotWaitAgain(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d, c := doorAt(t, roomtest.Box)
		first := raiseFire(t, d, c)
		event := c.PendingOf(roomtest.Cell)[0]
		c.Commit()
		if again := raiseFire(t, d, c); !again.Again || again.Event != first.Event || !again.Kept.Recorded {
			t.Errorf("sent again it is answered %+v, at first %+v", again, first)
		}
		if err := d.MakeAndWait(t.Context(), event); duplicateOf(err) == nil {
			t.Errorf("made again by the station: %v", err)
		}
		if left := c.PendingOf(roomtest.Cell); len(left) > 0 {
			t.Errorf("%d events are pending", len(left))
		}
	})
}

// Nothing is recorded or published between the events.
func TestEachEventSeesTheOneBefore(t *testing.T) {
	d, c := doorAt(t, roomtest.Post)
	in, desk := raiseFire(t, d, c).Incident, c.Subject(roomtest.Dispatcher)
	const notes = 8
	done := make(chan error)
	for range notes {
		go func() {
			_, err := d.Do(t.Context(), desk, in, "", nil, &alerts.Note{Words: "补记"})
			done <- err
		}()
	}
	for range notes {
		if err := <-done; err != nil {
			t.Error(err)
		}
	}
	made := c.PendingOf(roomtest.Cell)
	if len(made) != 1+notes {
		t.Fatalf("%d events were made", len(made))
	}
	for k, e := range made[1:] {
		if len(e.Prev) != 1 || e.Prev[0] != made[k].ID {
			t.Errorf("event %d follows %v, want %v", k+1, e.Prev, made[k].ID)
		}
	}
}

func TestWhatIsRefusedIsNotSent(t *testing.T) {
	d, c := doorAt(t, roomtest.Post)
	in := raiseFire(t, d, c).Incident
	c.Commit()
	var refused *api.Refusal
	if _, err := d.Do(t.Context(), c.Subject("vol-xu"), in, "", nil, &alerts.Cancelled{Reason: "误报"}); !errors.As(err, &refused) || refused.Code != alerts.Forbidden {
		t.Errorf("a volunteer cancels another's alarm: %v", err)
	}
	d.SetLeaving(true)
	if _, err := d.Do(t.Context(), c.Subject(roomtest.Dispatcher), in, "", nil, &alerts.Cancelled{Reason: "误报"}); !errors.Is(err, api.ErrLeaving) {
		t.Errorf("at a station that leaves: %v", err)
	}
	if sent := c.PendingOf(roomtest.Cell); len(sent) > 0 {
		t.Errorf("%s was sent", sent[0].Kind)
	}
}

// The alarm goes out at once, and its maker is told in time that its texts are not on disk.
func TestAnAlarmDoesNotWaitForItsTexts(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d, c := doorAt(t, roomtest.Box)
		c.Faults.Hang(disk.WritesTo("attachments"))
		defer c.Faults.Heal()
		began, sentAfter, synced := time.Now(), time.Hour, c.OnPending
		c.OnPending = func(e alerts.Event) {
			sentAfter = time.Since(began)
			synced(e)
		}
		alert := c.Alert(volunteer, "fire")
		alert.Note = "柴垛着火"
		taken, err := d.Raise(t.Context(), c.Subject(volunteer), "one", *alert)
		if took := time.Since(began); err != nil || sentAfter > 0 || took > api.KeepWait || taken.Kept.Here {
			t.Errorf("sent after %v, answered after %v: %+v, %v", sentAfter, took, taken.Kept, err)
		}
	})
}

// Two pending alerts are judged in the order of their hashes. A repetition that came first was not made, and its sender was
// told that the alert was kept although its words were lost.
func TestARepetitionOfAPendingAlertComesAfterIt(t *testing.T) {
	d, c := doorAt(t, roomtest.Box)
	for k := range 1000 {
		alert := c.Alert(volunteer, "fire")
		alert.Note = "柴垛着火"
		first, err := d.Raise(t.Context(), c.Subject(volunteer), strconv.Itoa(k), *alert)
		if err != nil {
			t.Fatal(err)
		}
		if first.Event[0] == 0xff {
			t.Fatalf("alert %d leaves too few hashes above %s", k, first.Event.Short())
		}
		e := alerts.Event{Cell: roomtest.Cell, Incident: first.Incident, Actor: volunteer, Client: strconv.Itoa(k), Kind: alerts.KindRaised, Body: alert}
		if _, err := d.makeRepetition(e, first.Event); err != nil {
			t.Fatalf("alert %d: %v", k, err)
		}
	}
	high := alerts.Hash{0xff, 0xf0} // of an older program; one hash in 4,096 is greater
	e := alerts.Event{Station: roomtest.Box, Kind: alerts.KindRaised, At: time.Unix(0, 0), Body: &alerts.Raised{Category: "fire"}}
	if got := d.signAfter(e, high).ID; bytes.Compare(got[:], high[:]) <= 0 {
		t.Errorf("the repetition %s does not come after %s", got.Short(), high.Short())
	}
}
