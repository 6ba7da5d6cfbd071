package pending_test

import (
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/pending"
)

// far is a cell that one of two stations does not follow.
const far = alerts.CellID("caojiawu")

// alarmSource is what a station knows of alarms that are not in its digests.
type alarmSource struct {
	ended    map[alerts.IncidentID][]pending.RawEvent
	recorded map[alerts.Hash]pending.Confirmation

	mu      sync.Mutex // several exchanges may run concurrently
	settled []pending.Confirmation
}

func (h *alarmSource) EndedIn(cell alerts.CellID, in alerts.IncidentID) []pending.RawEvent {
	if cell != far {
		return nil
	}
	return h.ended[in]
}

func (h *alarmSource) Ended(in alerts.IncidentID) []pending.RawEvent { return h.ended[in] }

func (h *alarmSource) Recorded(cell alerts.CellID, _ alerts.IncidentID, id alerts.Hash) (pending.Confirmation, bool) {
	d, ok := h.recorded[id]
	return d, ok && cell == far
}

func (h *alarmSource) Confirm(d pending.Confirmation) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.settled = append(h.settled, d)
}

func (h *alarmSource) told() []pending.Confirmation {
	h.mu.Lock()
	defer h.mu.Unlock()
	return slices.Clone(h.settled)
}

// ofFar returns an event of the far cell.
func (s *station) ofFar(t *testing.T, in int, b alerts.Body) alerts.Event {
	t.Helper()
	e, err := s.id.Sign(alerts.Event{
		Cell: far, Incident: incidentID(in), Actor: "li", Kind: b.Kind(), Body: b, Prev: []alerts.Hash{{1}}, At: time.UnixMilli(1700000000000).UTC(),
	})
	if err != nil {
		t.Fatal(err)
	}
	return e
}

func brief(events ...alerts.Event) (out []pending.RawEvent) {
	for _, e := range events {
		out = append(out, pending.RawEvent{ID: e.ID, Incident: e.Incident, Raw: e.Raw})
	}
	return out
}

// inTwo runs f with a station that does not follow the far cell and one that does, before they connect.
func inTwo(t *testing.T, f func(m *mesh, abroad, within *station)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		m := newStations(t, "abroad", "within")
		f(m, m.on["abroad"], m.on["within"])
		m.close()
	})
}

// A station that does not follow a cell and believes its alarm open gets the events that ended it, from any station
// that has them.
func TestWhoBelievesAnAlarmOpenIsToldItsEnd(t *testing.T) {
	inTwo(t, func(m *mesh, abroad, within *station) {
		wave := within.ofFar(t, 1, &alerts.WaveCalled{Number: 2, Ring: 1000})
		end := within.ofFar(t, 1, &alerts.StoodDown{Reason: "found"})
		abroad.set.Put(wave)
		abroad.digests = []pending.AlarmDigest{{Cell: far, Open: brief(wave)}}
		abroad.about = &alarmSource{}
		within.digests = []pending.AlarmDigest{{Cell: far, Follows: true}} // no alarm is open there
		within.about = &alarmSource{ended: map[alerts.IncidentID][]pending.RawEvent{wave.Incident: brief(wave, end)}}
		m.meet()
		settle(5 * time.Second)
		if !abroad.set.Has(end.ID) {
			t.Error("nobody told it that the alarm is over")
		}
	})
}

// An open alarm of another cell is offered to stations that lack it, in both directions.
func TestOpenAlarmsOfOtherCellsAreSwapped(t *testing.T) {
	inTwo(t, func(m *mesh, abroad, within *station) {
		one := within.ofFar(t, 1, &alerts.WaveCalled{Number: 2, Ring: 1000})
		two := abroad.ofFar(t, 2, &alerts.WaveCalled{Number: 2, Ring: 1000})
		within.set.Put(one)
		abroad.set.Put(two)
		within.digests = []pending.AlarmDigest{{Cell: far, Follows: true, Open: brief(one)}}
		abroad.digests = []pending.AlarmDigest{{Cell: far, Open: brief(two)}}
		within.about, abroad.about = &alarmSource{}, &alarmSource{}
		m.meet()
		settle(5 * time.Second)
		if !abroad.set.Has(one.ID) || !within.set.Has(two.ID) {
			t.Errorf("the alarms are known as %v and %v, want both", abroad.set.Has(one.ID), within.set.Has(two.ID))
		}
	})
}

// Stations that follow a cell confirm the events recorded there, with the verdict, to the station that made them.
func TestWhoDoesNotFollowLearnsThatItIsRecorded(t *testing.T) {
	inTwo(t, func(m *mesh, abroad, within *station) {
		made := abroad.ofFar(t, 1, &alerts.WaveCalled{Number: 2, Ring: 1000})
		unknown := abroad.ofFar(t, 1, &alerts.Note{Words: "not there yet"})
		for _, e := range []alerts.Event{made, unknown} {
			abroad.set.Put(e)
		}
		want := pending.Confirmation{ID: made.ID, Index: 7, Code: alerts.Stale}
		told := &alarmSource{}
		abroad.digests = []pending.AlarmDigest{{Cell: far, Unconfirmed: brief(made, unknown)}}
		abroad.about = told
		within.digests = []pending.AlarmDigest{{Cell: far, Follows: true}}
		within.about = &alarmSource{recorded: map[alerts.Hash]pending.Confirmation{made.ID: want}}
		m.meet()
		settle(5 * time.Second)
		settled := told.told()
		if len(settled) == 0 || slices.ContainsFunc(settled, func(d pending.Confirmation) bool { return d != want }) {
			t.Errorf("it was told %+v, want %+v", settled, want)
		}
		if !within.set.Has(unknown.ID) {
			t.Error("what is not recorded was not taken by who follows the cell")
		}
	})
}

// A recorded alarm is in no pending set, and only a station that does not follow its cell needs it from a peer.
func TestOpenAlarmsAreListedOnlyForStationsThatDoNotFollow(t *testing.T) {
	for _, follows := range []bool{true, false} {
		inTwo(t, func(m *mesh, other, within *station) {
			cell, wave := within.heads()[0].Cell, &alerts.WaveCalled{Number: 2, Ring: 1000}
			recorded, err := within.id.Sign(alerts.Event{Cell: cell, Incident: incidentID(1), Kind: wave.Kind(), Body: wave, Prev: []alerts.Hash{{1}}, At: time.Now().UTC()})
			if err != nil {
				t.Fatal(err)
			}
			var listed atomic.Bool
			within.digests = []pending.AlarmDigest{{Cell: cell, Follows: true, ListOpen: func() []pending.RawEvent {
				listed.Store(true)
				return brief(recorded)
			}}}
			other.digests = []pending.AlarmDigest{{Cell: cell, Follows: follows}}
			other.followsNothing = !follows
			within.about, other.about = &alarmSource{}, &alarmSource{}
			m.meet()
			settle(5 * time.Second)
			if listed.Load() == follows || other.set.Has(recorded.ID) == follows {
				t.Errorf("the peer follows: %v; the alarms were listed: %v, and sent: %v", follows, listed.Load(), other.set.Has(recorded.ID))
			}
		})
	}
}
