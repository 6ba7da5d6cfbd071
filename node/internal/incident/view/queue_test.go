package view

import (
	"fmt"
	"runtime"
	"testing"
	"testing/synctest"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/host/config"
)

// aRecordThatMoves advances right after it was read.
type aRecordThatMoves struct {
	aRecord
	then *func()
}

func (r aRecordThatMoves) Read(cell alerts.CellID, f func(*alerts.State)) bool {
	f(r.State)
	if then := *r.then; then != nil {
		*r.then = nil
		then()
	}
	return true
}

// moving returns a view of a record that advances while it is read; then runs after the next read.
func moving(t *testing.T, then *func()) (v *View, entry func(in string, body alerts.Body)) {
	const cell = "yongqing"
	rules, err := config.LoadRules("")
	if err != nil {
		t.Fatal(err)
	}
	s, n := alerts.NewState(cell), 0
	v = viewOf(rules, aRecordThatMoves{aRecord{s}, then}, alerts.ActorContext{})
	return v, func(in string, body alerts.Body) {
		n++
		e := alerts.Event{ID: alerts.Hash{byte(n)}, Cell: cell, Incident: alerts.IncidentID(in), Kind: body.Kind(), Body: body}
		v.EntryRecorded(cell, s.Apply(alerts.Entry{Epoch: 1, Index: uint64(n), Verdict: alerts.Verdict{Code: alerts.Accepted}, At: time.Now(), Event: e}))
	}
}

// During a long refresh an alarm is published ahead of the others. It must not be followed by its older state.
func TestAnUrgentIncidentIsNotFollowedByAnOlderState(t *testing.T) {
	var then func()
	v, entry := moving(t, &then)
	rang := fmt.Sprint("m", urgentCheckEvery-2)
	looked := 0
	var next func()
	next = func() {
		if looked++; looked == urgentCheckEvery-1 {
			entry(rang, &alerts.WaveCalled{Number: 2, Ring: 3000})
		}
		then = next
	}
	for k := range 2 * urgentCheckEvery {
		entry(fmt.Sprint("m", k), &alerts.Raised{Category: "dispute"})
	}
	lines := map[alerts.IncidentID]int{}
	v.Watch(func(c api.Change) {
		if now := len(c.Incident.Log); now < lines[c.Incident.ID] {
			t.Errorf("%s was shown with %d lines, and then with %d", c.Incident.ID, lines[c.Incident.ID], now)
		} else {
			lines[c.Incident.ID] = now
		}
	})
	then = next
	v.refresh()
	if n := lines[alerts.IncidentID(rang)]; n != 2 {
		t.Errorf("what rang was shown with %d lines", n)
	}
}

// A reader gets the newest state of a released incident while an older one is being rebuilt: the older one must not
// replace it.
func TestAReaderNeverSeesAnOlderState(t *testing.T) {
	var then func()
	v, entry := moving(t, &then)
	var told *alerts.Incident
	v.Watch(func(c api.Change) { told = c.Incident })
	entry("a", &alerts.Raised{Category: "dispute"})
	entry("a", &alerts.Cancelled{Reason: "误报"})
	v.refresh()
	told = nil
	entry("a", &alerts.Note{Words: "one"})
	runtime.GC() // the published state is released
	shown := 0
	then = func() {
		entry("a", &alerts.Note{Words: "two"})
		i, _ := v.Shown("a")
		shown = len(i.Log)
	}
	v.refresh()
	if shown != 4 || told == nil || len(told.Log) < shown {
		t.Errorf("somebody was shown %d lines, and then %d", shown, len(told.Log))
	}
}

// An alarm is published before ShowAlarm returns if the view has nothing else to do. A busy view is not waited for, and
// one that is closed publishes nothing.
func TestAnAlarmIsShownByWhoeverBringsIt(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const cell = "yongqing"
		rules, err := config.LoadRules("")
		if err != nil {
			t.Fatal(err)
		}
		s := alerts.NewState(cell)
		for n, id := range []alerts.IncidentID{"first", "slow", "second", "late"} {
			e := alerts.Event{ID: alerts.Hash{byte(n + 1)}, Cell: cell, Incident: id, At: time.Now(), Kind: alerts.KindRaised, Body: &alerts.Raised{Category: "fire"}}
			s.Apply(alerts.Entry{Epoch: 1, Index: uint64(n + 1), Verdict: alerts.Verdict{Code: alerts.Accepted}, At: time.Now(), Event: e})
		}
		v := viewOf(rules, aRecord{s}, alerts.ActorContext{})
		told := make(chan api.Change, 4)
		v.Watch(func(c api.Change) {
			if c.Incident.ID == "slow" {
				time.Sleep(time.Second)
			}
			told <- c
		})
		v.Start()
		synctest.Wait()

		v.ShowAlarm(cell, "first")
		if len(told) != 1 {
			t.Fatal("an idle view left the alarm to its goroutine")
		}
		if c := <-told; !c.Alone || !c.Urgent {
			t.Errorf("published as %+v", c)
		}

		v.MarkDirty(cell, "slow", alerts.PriorityDecision)
		synctest.Wait()
		began := time.Now()
		v.ShowAlarm(cell, "second")
		if waited := time.Since(began); waited > 0 {
			t.Errorf("waited %v for a busy view", waited)
		}
		if a, b := <-told, <-told; a.Incident.ID != "slow" || b.Incident.ID != "second" {
			t.Errorf("published %s, then %s", a.Incident.ID, b.Incident.ID)
		}

		if err := v.Close(); err != nil {
			t.Fatal(err)
		}
		if v.ShowAlarm(cell, "late"); len(told) != 0 {
			t.Error("a closed view published an alarm")
		}
	})
}
