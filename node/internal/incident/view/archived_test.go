package view

import (
	"sync"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/host/config"
)

// An incident is archived while a desk watches: the desk is told, and the view drops it.
func TestAnArchivedIncidentLeavesTheView(t *testing.T) {
	const cell = "yongqing"
	rules, err := config.LoadRules("")
	if err != nil {
		t.Fatal(err)
	}
	s := alerts.NewState(cell)
	var waits []alerts.Event
	v := viewOf(rules, aRecordAndMore{aRecord{s}, &waits}, alerts.ActorContext{})
	var told []api.Change
	v.Watch(func(c api.Change) { told = append(told, c) })
	for n, body := range []alerts.Body{&alerts.Raised{Category: "dispute"}, &alerts.Archived{}} {
		e := alerts.Event{ID: alerts.Hash{byte(n + 1)}, Cell: cell, Incident: "a", Kind: body.Kind(), Body: body}
		waits = []alerts.Event{e}
		v.MarkDirty(cell, "a", alerts.PriorityDecision)
		v.refresh()
		waits = nil
		v.EntryRecorded(cell, s.Apply(alerts.Entry{Epoch: 1, Index: uint64(n + 1), Verdict: alerts.Verdict{Code: alerts.Accepted}, At: time.Now(), Event: e}))
		v.refresh()
	}
	if len(told) != 3 || told[2].Incident.Status != alerts.StatusArchived || told[2].Cursor.Index < 1 {
		t.Fatalf("the desk was told %+v", told)
	}
	if !told[1].Incident.Provisional() || told[2].Incident.Provisional() {
		t.Error("what was on its way is on the record, and the desk goes on being told that it is not")
	}
	if _, known := v.Shown("a"); known || len(v.Headers()) != 0 || v.Cursor(cell).Index != 2 {
		t.Errorf("it is still shown, or the place in the record is %v", v.Cursor(cell))
	}
}

// fillingIn stands for the attachments: it gives every incident a note.
type fillingIn struct{ Attachments }

func (fillingIn) Fill(i *alerts.Incident) *alerts.Incident {
	filled := *i
	filled.Raised.Note = "filled"
	return &filled
}

// The record drops an archived incident a moment before it hands over its last state. The desk is told all the same if the view
// looks in between, and gets the incident's texts, not their references.
func TestTheLastStateOfAnArchivedIncidentIsPublishedWithItsTexts(t *testing.T) {
	const cell = "yongqing"
	rules, err := config.LoadRules("")
	if err != nil {
		t.Fatal(err)
	}
	s := alerts.NewState(cell)
	v := viewOf(rules, aRecord{s}, alerts.ActorContext{})
	v.Attach(fillingIn{})
	var last *alerts.Incident
	v.Watch(func(c api.Change) { last = c.Incident })
	for n, body := range []alerts.Body{&alerts.Raised{Category: "dispute"}, &alerts.Archived{}} {
		e := alerts.Event{ID: alerts.Hash{byte(n + 1)}, Cell: cell, Incident: "a", Kind: body.Kind(), Body: body}
		change := s.Apply(alerts.Entry{Epoch: 1, Index: uint64(n + 1), Verdict: alerts.Verdict{Code: alerts.Accepted}, At: time.Now(), Event: e})
		v.MarkDirty(cell, "a", alerts.PriorityDecision)
		v.refresh()
		v.EntryRecorded(cell, change)
		v.refresh()
	}
	if last.Status != alerts.StatusArchived || last.Raised.Note != "filled" {
		t.Errorf("the desk was last told of status %s, with the note %q", last.Status, last.Raised.Note)
	}
}

// whileFilling stands for the attachments, and does something in the middle of a rebuild.
type whileFilling struct {
	Attachments
	do func()
}

func (w whileFilling) Fill(i *alerts.Incident) *alerts.Incident {
	w.do()
	return i
}

// The last state must outlive a rebuild that began before it: no later change would correct the desk.
func TestAnIncidentIsArchivedWhileItIsBuilt(t *testing.T) {
	const cell = "yongqing"
	rules, err := config.LoadRules("")
	if err != nil {
		t.Fatal(err)
	}
	s := alerts.NewState(cell)
	v := viewOf(rules, aRecord{s}, alerts.ActorContext{})
	record := func(n byte, body alerts.Body) {
		e := alerts.Event{ID: alerts.Hash{n}, Cell: cell, Incident: "a", Kind: body.Kind(), Body: body}
		v.EntryRecorded(cell, s.Apply(alerts.Entry{Epoch: 1, Index: uint64(n), Verdict: alerts.Verdict{Code: alerts.Accepted}, At: time.Now(), Event: e}))
	}
	v.Attach(whileFilling{do: sync.OnceFunc(func() { record(2, &alerts.Archived{}) })})
	var last *alerts.Incident
	v.Watch(func(c api.Change) { last = c.Incident })
	record(1, &alerts.Raised{Category: "dispute"})
	v.refresh()
	v.refresh()
	if last.Status != alerts.StatusArchived {
		t.Errorf("the desk was last told of status %s", last.Status)
	}
}
