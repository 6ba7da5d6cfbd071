package sim

import (
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/node"
)

// The tests of this file show histories that keep the promises, each beside a similar one that does not.

// add appends an entry to a cell's record wherever that is held. The stations show it so many seconds into the run.
func (h *History) add(cell alerts.CellID, second int, verdict alerts.Code, e alerts.Event) {
	at := h.Began.Add(time.Duration(second) * time.Second)
	for s, f := range h.Final {
		held, follows := f.Cells[cell]
		if !follows {
			continue
		}
		index := uint64(len(held.Entries) + 1)
		e.ID = alerts.Hash{byte(index), cell[0]}
		held.Entries = append(held.Entries, alerts.Entry{
			Epoch: 1, Index: index, Event: e, At: at, Verdict: alerts.Verdict{Code: verdict}, By: alerts.ActorContext{Kind: alerts.PolicePost},
		})
		f.Cells[cell] = held
		h.Samples = append(h.Samples, Sample{At: at, Station: s, Cell: cell, Epoch: 1, Index: index})
	}
}

func eventOf(in alerts.IncidentID, actor alerts.PersonID, b alerts.Body) alerts.Event {
	return alerts.Event{Incident: in, Actor: actor, Station: post, Kind: b.Kind(), Body: b}
}

// An officer whose alarm migrated may be assigned again once the new cell has released him, and not before.
func TestAReleaseInTheNewCellFrees(t *testing.T) {
	for released, fine := range map[int]bool{110: true, 130: false} {
		h := honest(t)
		for s := range h.Final { // the stand-down would free him too
			h.hold(s, func(f *Held) { f.Entries[5].Verdict.Code = alerts.Stale })
		}
		h.transfer("d", true)
		h.add("d", released, alerts.Accepted, eventOf(incidentID, "off", &alerts.Responded{Step: alerts.KindReleased}))
		h.Samples = append(h.Samples, Sample{At: h.Healed, Station: far, Cell: "d", Index: 6}) // the incident has arrived
		h.add("c", 120, alerts.Accepted, eventOf(sealedID, "disp", &alerts.Assigned{Person: "off"}))
		if bad := broken(h, []string{"OneClaim"}); (len(bad) == 0) != fine {
			t.Errorf("released after %d s, assigned after 120 s: %v", released, bad)
		}
	}
}

// An incident binds its people from its first wave on, and not before.
func TestAnIncidentBindsOnceItHasAnAlarm(t *testing.T) {
	const quarrel = alerts.IncidentID("quarrel")
	wave := eventOf(quarrel, "disp", &alerts.WaveCalled{Number: 1, Ring: 1000})
	second := eventOf(sealedID, "disp", &alerts.Assigned{Person: "vol"})
	for fine, then := range map[bool][]alerts.Event{true: {second, wave}, false: {wave, second}} {
		h := honest(t)
		h.add("c", 110, alerts.Accepted, eventOf(quarrel, "disp", &alerts.Raised{Category: "service"}))
		h.add("c", 110, alerts.Accepted, eventOf(quarrel, "disp", &alerts.Assigned{Person: "vol"}))
		for _, e := range then {
			h.add("c", 120, alerts.Accepted, e)
		}
		if bad := broken(h, []string{"OneClaim"}); (len(bad) == 0) != fine {
			t.Errorf("%s first: %v", then[0].Kind, bad)
		}
	}
}

// An incident that returns to its first cell brings copies of that cell's own entries. They count only if it accepts them.
func TestWhatComesBackToItsCellIsNoSecondEntry(t *testing.T) {
	for verdict, fine := range map[alerts.Code]bool{alerts.Same: true, alerts.Accepted: false} {
		h := honest(t)
		first := h.Final[post].Cells["c"].Entries[0]
		h.add("c", 110, verdict, eventOf(incidentID, "", &alerts.Migrated{From: "d", Index: 1, Verdict: first.Verdict, Event: first.Event}))
		if bad := broken(h, []string{"NoLostAck"}); (len(bad) == 0) != fine {
			t.Errorf("%s: %v", verdict, bad)
		}
	}
}

// An alert that was destroyed with its station is in no record, yet people whom it called may have heard it there.
func TestADestroyedAlertMayHaveSounded(t *testing.T) {
	for who, fine := range map[alerts.PersonID]bool{"disp": true, "vol": false} {
		h := honest(t)
		in := node.IncidentIDFor("kiosk:far", "lost")
		h.Faults = []Span{{Kind: Replaces, Stations: []alerts.StationID{far}, From: h.Healed, To: h.Healed, Hits: 1}}
		h.Actions = append(h.Actions, Action{
			Client: "lost", Person: "kiosk:far", Station: far, Kind: alerts.KindRaised, Category: "abduction", Place: h.Plan.County.station(far).At,
			From: h.Began, To: h.Began, Status: 202, Event: named(99), Incident: in, Ack: Ack{Here: true},
		})
		h.Pushes = append(h.Pushes, Push{At: h.Began, Device: string(who), Person: who, Station: far, Type: "alarm", Incident: in, Wave: 1})
		if bad := broken(h, []string{"OnlyEligible"}); (len(bad) == 0) != fine {
			t.Errorf("heard by %s: %v", who, bad)
		}
	}
}

// A kiosk may be shown its own alert, although its station died before it answered. Another kiosk may not.
func TestAnUnansweredAlertIsItsReportersOwn(t *testing.T) {
	for who, fine := range map[alerts.PersonID]bool{"kiosk:far": true, "kiosk:village": false} {
		h := honest(t)
		h.Actions = append(h.Actions, Action{
			Client: "lost", Person: "kiosk:far", Station: far, Kind: alerts.KindRaised, Category: "service", From: h.Began, To: h.Began, Died: true,
		})
		h.Pushes = append(h.Pushes, Push{At: h.Began, Device: string(who), Person: who, Station: far, Type: "incident", Incident: node.IncidentIDFor("kiosk:far", "lost")})
		if bad := broken(h, []string{"OnlyEligible"}); (len(bad) == 0) != fine {
			t.Errorf("shown to %s: %v", who, bad)
		}
	}
}

// In a county of five, a station on a LAN has 20 s to notice a death as long as two others on a LAN can confirm it.
func TestADeathIsNoticedQuicklyWhereItCanBeConfirmed(t *testing.T) {
	others := []alerts.StationID{village, "fourth", "fifth"}
	for mixed, fine := range []bool{false, false, true, true} {
		h := honest(t)
		h.Plan.differ.links = map[alerts.StationID]string{}
		for _, id := range others[:mixed] {
			h.Plan.differ.links[id] = node.LinksMixed
		}
		h.Faults = []Span{{Kind: Crash, Stations: []alerts.StationID{far}, From: h.Began, To: h.Healed}}
		h.Samples = []Sample{{At: h.Began.Add(seenWithin + time.Second), Station: post, Alive: append(others, post, far)}}
		if bad := broken(h, []string{"LossSeen"}); (len(bad) == 0) != fine {
			t.Errorf("%d stations have mixed links: %v", mixed, bad)
		}
	}
}
