package view

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	gocmp "github.com/google/go-cmp/cmp"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// After any changes, each question about the view's incidents has the answer of a walk over all of them.
func TestTheIndexFindsWhatAWalkFinds(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	v := viewOf(nil, nil, alerts.ActorContext{})
	var order []alerts.IncidentID // of first sight
	known := map[alerts.IncidentID]alerts.IncidentHeader{}
	walk := func(want func(alerts.IncidentHeader) bool) (out []alerts.IncidentID) {
		for _, id := range order {
			if want(known[id]) {
				out = append(out, id)
			}
		}
		return out
	}
	day := func(n int) (at time.Time) {
		if n > 0 {
			at = time.Unix(int64(n)*86400, 0)
		}
		return at
	}
	for step := range 3000 {
		id := alerts.IncidentID(fmt.Sprint("incident ", random.IntN(200)))
		if _, is := known[id]; is && random.IntN(4) == 0 {
			v.incidents.remove(id)
			delete(known, id)
			order = slices.DeleteFunc(order, func(o alerts.IncidentID) bool { return o == id })
		} else {
			if !is {
				order = append(order, id)
			}
			h := alerts.IncidentHeader{
				ID: id, Cell: alerts.CellID(fmt.Sprint("cell ", random.IntN(2))), Status: alerts.StatusHandling, Provisional: random.IntN(5) == 0,
				Due: day(random.IntN(5)), NextCourseCheck: day(random.IntN(5)),
			}
			if random.IntN(3) > 0 {
				h.Status = alerts.StatusResolved
			}
			if random.IntN(5) == 0 {
				h.FoundDuring = "another"
			}
			if random.IntN(6) > 0 {
				h.Last = alerts.EntryPosition{Epoch: 1 + uint64(random.IntN(2)), Index: 1 + uint64(random.IntN(50))}
			}
			known[id] = h
			e := v.incidents.entry(h)
			e.incident = &alerts.Incident{ID: id}
			v.incidents.put(e)
		}
		if step%20 > 0 {
			continue
		}
		same := func(what string, got []alerts.IncidentHeader, want []alerts.IncidentID) {
			t.Helper()
			var ids []alerts.IncidentID
			for _, h := range got {
				ids = append(ids, h.ID)
			}
			slices.Sort(ids)
			slices.Sort(want)
			if diff := gocmp.Diff(want, ids); diff != "" {
				t.Fatalf("step %d, %s: %s", step, what, diff)
			}
		}
		var open []alerts.IncidentID
		for _, i := range v.Open() {
			open = append(open, i.ID)
		}
		if want := walk(func(h alerts.IncidentHeader) bool { return !h.Status.Closed() }); !slices.Equal(open, want) || v.CountOpen() != len(want) {
			t.Fatalf("step %d: open are %v, want %v", step, open, want)
		}
		at, c := day(1+random.IntN(4)), api.Cursor{Epoch: 1 + uint64(random.IntN(2)), Index: uint64(random.IntN(50))}
		same("due", v.DueBefore(at), walk(func(h alerts.IncidentHeader) bool { return !h.Due.IsZero() && !h.Due.After(at) }))
		same("deadlines", v.ChecksBefore(at), walk(func(h alerts.IncidentHeader) bool { return !h.NextCourseCheck.IsZero() && !h.NextCourseCheck.After(at) }))
		same("linked", v.Linked(), walk(func(h alerts.IncidentHeader) bool { return h.FoundDuring != "" }))
		same("changed", v.ChangedSince(map[alerts.CellID]api.Cursor{"cell 1": c}), walk(func(h alerts.IncidentHeader) bool {
			if h.Cell == "cell 1" {
				return h.Provisional || c.Before(api.HeaderCursor(h))
			}
			return !h.Status.Closed()
		}))
		var pages []alerts.IncidentID
		for last := alerts.IncidentID(""); ; last = pages[len(pages)-1] {
			page := v.HeadersBefore(last, false, 7)
			for _, h := range page {
				pages = append(pages, h.ID)
			}
			if len(page) < 7 {
				break
			}
		}
		if slices.Reverse(pages); !slices.Equal(pages, order) {
			t.Fatalf("step %d: in pages %v, want %v", step, pages, order)
		}
	}
	slices.SortFunc(order, func(a, b alerts.IncidentID) int { return cmp.Compare(b, a) })
	var entries []*incidentEntry
	for _, id := range order {
		entries = append(entries, v.incidents.entries[id])
	}
	v.incidents.reorder(entries)
	if got := v.Headers(); !slices.EqualFunc(got, order, func(h alerts.IncidentHeader, id alerts.IncidentID) bool { return h.ID == id }) {
		t.Error("the new order does not hold")
	}
}
