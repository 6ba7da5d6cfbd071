package view

import (
	"errors"
	"fmt"
	"runtime"
	"testing"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/wire"
	"hivemesh/node/api"
	"hivemesh/node/internal/host/config"
	"hivemesh/node/internal/host/monitor"
)

// aRecord is a recorded state without pending events.
type aRecord struct{ *alerts.State }

// viewOf returns the view of a record whose events were all made by the same kind of actor.
func viewOf(rules *alerts.Rules, from Records, by alerts.ActorContext) *View {
	return New(Config{
		Records: from, Rules: func() *alerts.Rules { return rules }, RulesText: func() []byte { return nil },
		ActorContext: func(alerts.Event) alerts.ActorContext { return by }, Now: time.Now, Monitor: monitor.New("post", zap.NewNop()),
	})
}

func (r aRecord) Cells() []alerts.CellID                                   { return []alerts.CellID{r.Cell} }
func (r aRecord) KnownCells() []alerts.CellID                              { return r.Cells() }
func (aRecord) PendingOf(alerts.CellID) []alerts.Event                     { return nil }
func (aRecord) AskAboutAlarms([]alerts.IncidentID)                         {}
func (aRecord) Entries(alerts.CellID, uint64, int) ([]alerts.Entry, error) { return nil, nil }

func (r aRecord) Read(_ alerts.CellID, f func(*alerts.State)) bool          { f(r.State); return true }
func (aRecord) Follows(alerts.StationID, alerts.CellID) bool                { return true }
func (aRecord) Pending(alerts.CellID, alerts.IncidentID) (p []alerts.Event) { return nil }
func (aRecord) Confirmed(alerts.Hash) bool                                  { return false }
func (aRecord) RecordedAt(alerts.Hash) uint64                               { return 0 }

// aRecordAndMore is a recorded state with pending events.
type aRecordAndMore struct {
	aRecord
	more *[]alerts.Event
}

func (r aRecordAndMore) Pending(alerts.CellID, alerts.IncidentID) []alerts.Event { return *r.more }

// Two incidents are recorded together. A client that received only the first and moves to another station must not
// claim to know the record up to the second.
func TestTheCursorClaimsOnlyWhatWasShown(t *testing.T) {
	const cell = "yongqing"
	rules, err := config.LoadRules("")
	if err != nil {
		t.Fatal(err)
	}
	s := alerts.NewState(cell)
	v := viewOf(rules, aRecord{s}, alerts.ActorContext{})
	var told []api.Change
	v.Watch(func(c api.Change) { told = append(told, c) })
	for n, id := range []alerts.IncidentID{"a", "b", "c"} {
		at := api.Cursor{Epoch: 1, Index: uint64(n + 1)}
		s.Apply(alerts.Entry{Epoch: at.Epoch, Index: at.Index, Verdict: alerts.Verdict{Code: alerts.Accepted}, At: time.Now(), Event: alerts.Event{
			ID: alerts.Hash{byte(n + 1)}, Cell: cell, Incident: id, Kind: alerts.KindRaised, Body: &alerts.Raised{Category: "dispute"},
		}})
		v.markRecorded(cell, id, alerts.PriorityDecision, at)
	}
	v.refresh()
	if len(told) != 3 {
		t.Fatalf("%d changes, want 3", len(told))
	}
	for n, c := range told {
		if unshown := uint64(n + 2); n < 2 && c.Cursor.Index >= unshown {
			t.Errorf("change %d, of %s, claims entry %d, which is not shown yet", n, c.Incident.ID, c.Cursor.Index)
		}
	}
	if last := told[2].Cursor; last.Index != 3 || v.Cursor(cell) != last {
		t.Errorf("when all is shown the cursor is %v, the view's %v, want entry 3", last, v.Cursor(cell))
	}
}

// TestTheCursorKnowsWhatWasShown: an incident is built from its whole record while others still wait. A client that
// then moves to another station must not be sent an older state of it.
func TestTheCursorKnowsWhatWasShown(t *testing.T) {
	const cell = "yongqing"
	rules, err := config.LoadRules("")
	if err != nil {
		t.Fatal(err)
	}
	s := alerts.NewState(cell)
	v := viewOf(rules, aRecord{s}, alerts.ActorContext{})
	index := uint64(0)
	put := func(id alerts.IncidentID, kind alerts.Kind, body alerts.Body) {
		index++
		at := api.Cursor{Epoch: 1, Index: index}
		s.Apply(alerts.Entry{Epoch: 1, Index: index, Verdict: alerts.Verdict{Code: alerts.Accepted}, At: time.Now(), Event: alerts.Event{
			ID: alerts.Hash{byte(index)}, Cell: cell, Incident: id, Kind: kind, Body: body,
		}})
		v.markRecorded(cell, id, alerts.PriorityDecision, at)
	}
	put("first", alerts.KindRaised, &alerts.Raised{Category: "dispute"})
	v.refresh()
	var told []api.Change
	v.Watch(func(c api.Change) { told = append(told, c) })
	put("a", alerts.KindRaised, &alerts.Raised{Category: "dispute"})
	put("b", alerts.KindRaised, &alerts.Raised{Category: "dispute"})
	put("a", alerts.KindNote, &alerts.Note{Words: "seen"})
	v.refresh()
	if len(told) != 2 || told[0].Incident.ID != "a" || len(told[0].Incident.Log) != 2 {
		t.Fatalf("%d changes, the first: %+v", len(told), told[0])
	}
	if want := (api.Cursor{Epoch: 1, Index: 1, Seen: 4}); told[0].Cursor != want {
		t.Errorf("shown entry 4 of one matter and nothing of another, the cursor is %v, want %v", told[0].Cursor, want)
	}
	if want := (api.Cursor{Epoch: 1, Index: 4}); told[1].Cursor != want {
		t.Errorf("when all is shown it is %v, want %v", told[1].Cursor, want)
	}
}

// TestAnAlarmDoesNotWaitForABacklog: it arrives while hundreds of incidents are rebuilt. It is published among the
// first, without advancing the cursor.
func TestAnAlarmDoesNotWaitForABacklog(t *testing.T) {
	const cell, backlog = "yongqing", 20 * urgentCheckEvery
	rules, err := config.LoadRules("")
	if err != nil {
		t.Fatal(err)
	}
	s := alerts.NewState(cell)
	v := viewOf(rules, aRecord{s}, alerts.ActorContext{})
	put := func(n int, priority alerts.Priority) {
		at, id := api.Cursor{Epoch: 1, Index: uint64(n)}, alerts.IncidentID(fmt.Sprint(n))
		s.Apply(alerts.Entry{Epoch: at.Epoch, Index: at.Index, Verdict: alerts.Verdict{Code: alerts.Accepted}, At: time.Now(), Event: alerts.Event{
			ID: alerts.Hash{byte(n >> 8), byte(n), 1}, Cell: cell, Incident: id, Kind: alerts.KindRaised, Body: &alerts.Raised{Category: "dispute"},
		}})
		v.markRecorded(cell, id, priority, at)
	}
	for n := 1; n < backlog; n++ {
		put(n, alerts.PriorityNote)
	}
	shown, rang := 0, 0
	v.Watch(func(c api.Change) {
		if shown++; shown == 1 {
			put(backlog, alerts.PriorityAlarm)
		}
		if c.Urgent && rang == 0 {
			if rang = shown; c.Cursor.Index != 0 {
				t.Errorf("the alarm claims entry %d while a backlog waits", c.Cursor.Index)
			}
		}
	})
	v.refresh()
	if rang == 0 || rang > 2*urgentCheckEvery {
		t.Errorf("the alarm was shown as number %d of %d (0: not at all)", rang, shown)
	}
	v.refresh()
	if v.Cursor(cell).Index != backlog {
		t.Errorf("when all is shown the cursor is %v, want entry %d", v.Cursor(cell), backlog)
	}
}

// An incident from before a partition is held back for a moment, but available by its id.
func TestAHeldBackIncidentIsAvailableOnRequest(t *testing.T) {
	const cell = "yongqing"
	rules, err := config.LoadRules("")
	if err != nil {
		t.Fatal(err)
	}
	s := alerts.NewState(cell)
	v := viewOf(rules, aRecord{s}, alerts.ActorContext{})
	v.running = true
	told := 0
	v.Watch(func(api.Change) { told++ })
	s.Apply(alerts.Entry{Epoch: 1, Index: 1, Verdict: alerts.Verdict{Code: alerts.Accepted}, At: time.Now().Add(-time.Hour), Event: alerts.Event{
		ID: alerts.Hash{1}, Cell: cell, Incident: "a", Kind: alerts.KindRaised, Body: &alerts.Raised{Category: "dispute"},
	}})
	v.markRecorded(cell, "a", alerts.PriorityDecision, api.Cursor{Epoch: 1, Index: 1})
	v.refresh()
	if i, ok := v.Shown("a"); !ok || i.ID != "a" {
		t.Error("who asks for it does not find it")
	}
	if told > 0 || len(v.Headers()) > 0 {
		t.Error("it was not held back")
	}
}

// A starting station loads a long record while others send new incidents. These must sort as the newest.
func TestIncidentsReceivedDuringTheStartSortAsNewest(t *testing.T) {
	const cell, backlog = "yongqing", 4 * urgentCheckEvery
	rules, err := config.LoadRules("")
	if err != nil {
		t.Fatal(err)
	}
	s := alerts.NewState(cell)
	v := viewOf(rules, aRecord{s}, alerts.ActorContext{})
	put := func(n int, priority alerts.Priority) {
		at, id := api.Cursor{Epoch: 1, Index: uint64(n)}, alerts.IncidentID(fmt.Sprint(n))
		s.Apply(alerts.Entry{Epoch: at.Epoch, Index: at.Index, Verdict: alerts.Verdict{Code: alerts.Accepted}, At: time.Unix(int64(n), 0), Event: alerts.Event{
			ID: alerts.Hash{byte(n >> 8), byte(n), 1}, Cell: cell, Incident: id, Kind: alerts.KindRaised, Body: &alerts.Raised{Category: "dispute"},
		}})
		v.markRecorded(cell, id, priority, at)
	}
	for n := 1; n < backlog; n++ {
		put(n, alerts.PriorityNote)
	}
	shown := 0
	v.Watch(func(api.Change) {
		if shown++; shown == 1 {
			put(backlog, alerts.PriorityAlarm)
		}
	})
	v.refresh()
	v.sortByRecord()
	for k, i := range v.Headers() {
		if want := alerts.IncidentID(fmt.Sprint(k + 1)); i.ID != want {
			t.Fatalf("number %d of %d is %s, want %s", k, backlog, i.ID, want)
		}
	}
	if n := len(v.Headers()); n != backlog {
		t.Errorf("%d matters shown, want %d", n, backlog)
	}
}

// notHere is a record of which other stations say more than has arrived here.
type notHere struct{ aRecordAndMore }

func (notHere) Confirmed(alerts.Hash) bool    { return true }
func (notHere) RecordedAt(alerts.Hash) uint64 { return 0 }

// A station begins to follow a cell: until the record has arrived, incidents reported as recorded stay so.
func TestARecordedIncidentStaysRecordedWhileTheRecordArrives(t *testing.T) {
	const cell = "yongqing"
	rules, err := config.LoadRules("")
	if err != nil {
		t.Fatal(err)
	}
	raised := alerts.Event{ID: alerts.Hash{1}, Cell: cell, Incident: "a", Actor: "li", Kind: alerts.KindRaised, Body: &alerts.Raised{Category: "dispute"}}
	noted := alerts.Event{ID: alerts.Hash{2}, Cell: cell, Incident: "a", Actor: "li", Kind: alerts.KindNote, Body: &alerts.Note{Words: "seen"}}
	s, waits := alerts.NewState(cell), []alerts.Event{raised, noted}
	by := alerts.ActorContext{Roles: []alerts.Role{alerts.Officer}, Kind: alerts.PolicePost}
	v := viewOf(rules, notHere{aRecordAndMore{aRecord{s}, &waits}}, by)
	for _, come := range []string{"nothing", "the alert"} {
		v.MarkDirty(cell, "a", alerts.PriorityDecision)
		v.refresh()
		if i, ok := v.Shown("a"); !ok || len(i.Log) != 2 || !i.KnownRecorded {
			t.Fatalf("of the record %s is here, and the matter is not shown as recorded", come)
		}
		s.Apply(alerts.Entry{Epoch: 1, Index: 1, Verdict: alerts.Verdict{Code: alerts.Accepted}, At: time.Now(), Event: raised})
		waits = []alerts.Event{noted}
	}
}

// A closed incident is released from memory when nobody uses it, and rebuilt on request.
func TestAClosedIncidentIsReleasedFromMemory(t *testing.T) {
	const cell = "yongqing"
	rules, err := config.LoadRules("")
	if err != nil {
		t.Fatal(err)
	}
	packing := wire.Packing
	packing.Recent = 0
	s := alerts.NewState(cell).CompactWith(packing)
	v := viewOf(rules, aRecord{s}, alerts.ActorContext{})
	for n, body := range []alerts.Body{&alerts.Raised{Category: "dispute", Note: "楼上漏水"}, &alerts.Cancelled{Reason: "误报"}} {
		signed, err := wire.EncodeEvent(alerts.Event{Station: "post", Cell: cell, Incident: "a", Kind: body.Kind(), Body: body, At: time.Unix(int64(n), 0)})
		if err != nil {
			t.Fatal(err)
		}
		raw, err := wire.Seal(signed, []byte{1}, nil)
		if err != nil {
			t.Fatal(err)
		}
		e, err := wire.DecodeEvent(raw)
		if err != nil {
			t.Fatal(err)
		}
		v.EntryRecorded(cell, s.Apply(alerts.Entry{Epoch: 1, Index: uint64(n + 1), Verdict: alerts.Verdict{Code: alerts.Accepted}, At: time.Unix(int64(n), 0), Event: e}))
		v.refresh()
	}
	runtime.GC()
	if m := v.incidents.entries["a"]; m.incident != nil || m.released.Value() != nil || len(v.Open()) != 0 {
		t.Error("it is held as if it went on")
	}
	b := v.Headers()
	if i, ok := v.Shown("a"); !ok || i.Raised.Note != "楼上漏水" || i.Status != alerts.StatusCancelled || len(b) != 1 || b[0].Status != i.Status {
		t.Errorf("who asks for it gets %+v; in short it is %+v", i, b)
	}
}

// aRecordOnDisk is a record of which the disk may not give the closed incidents.
type aRecordOnDisk struct{ aRecord }

func (r aRecordOnDisk) Read(_ alerts.CellID, f func(*alerts.State)) bool {
	_ = alerts.Try(func() { f(r.State) })
	return true
}

// The disk does not give a closed incident to which something was added. It stays in the lists, other incidents are
// published, and the cursor waits for it, so that no client misses the change.
func TestAnIncidentThatTheDiskDoesNotGiveIsShownLater(t *testing.T) {
	const cell = "yongqing"
	rules, err := config.LoadRules("")
	if err != nil {
		t.Fatal(err)
	}
	var log []alerts.Entry
	broken := false
	s := alerts.NewState(cell).CompactWith(alerts.Compaction{Load: func(at []uint64, _ []byte) (out []alerts.Entry, err error) {
		for _, index := range at {
			out = append(out, log[index-1])
		}
		if broken {
			err = errors.New("the disk does not respond")
		}
		return out, err
	}})
	v := viewOf(rules, aRecordOnDisk{aRecord{s}}, alerts.ActorContext{})
	entry := func(in alerts.IncidentID, body alerts.Body) {
		n := len(log) + 1
		log = append(log, alerts.Entry{Epoch: 1, Index: uint64(n), Verdict: alerts.Verdict{Code: alerts.Accepted}, At: time.Unix(int64(n), 0), Event: alerts.Event{
			ID: alerts.Hash{byte(n)}, Cell: cell, Incident: in, Kind: body.Kind(), Body: body,
		}})
		v.EntryRecorded(cell, s.Apply(log[n-1]))
	}
	entry("closed", &alerts.Raised{Category: "dispute"})
	entry("closed", &alerts.Cancelled{Reason: "误报"})
	v.refresh()
	var told []alerts.IncidentID
	v.Watch(func(c api.Change) { told = append(told, c.Incident.ID) })
	entry("closed", &alerts.Note{Words: "补记"})
	entry("other", &alerts.Raised{Category: "dispute"})
	broken = true
	v.refresh()
	if len(told) != 1 || told[0] != "other" || len(v.Headers()) != 2 || v.Cursor(cell).Index != 2 {
		t.Errorf("with a broken disk %v were published, %d are listed, the cursor is %v", told, len(v.Headers()), v.Cursor(cell))
	}
	broken = false
	v.MarkDirty(cell, "closed", alerts.PriorityDecision) // as after unreadRetry
	v.refresh()
	if len(told) != 2 || told[1] != "closed" || v.Cursor(cell).Index != 4 {
		t.Errorf("with the disk %v were published, the cursor is %v", told, v.Cursor(cell))
	}
}
