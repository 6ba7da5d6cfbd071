package outage

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// fleet is a county as the station that reminds sees it, minute by minute.
type fleet struct {
	t         *testing.T
	code      string // of the trouble that fail gives
	reminders *reminders
	stations  []api.StationHealth
	raised    []*alerts.Incident
}

func (f *fleet) restart() {
	f.reminders = &reminders{trackers: map[string]*tracker{}, start: time.Now(), incident: func(id alerts.IncidentID) (*alerts.Incident, bool) {
		if k := slices.IndexFunc(f.raised, func(i *alerts.Incident) bool { return i.ID == id }); k >= 0 {
			return f.raised[k], true
		}
		return nil, false
	}}
}

func (f *fleet) set(n int, state string, fails bool) {
	for len(f.stations) <= n {
		name := fmt.Sprint("v", len(f.stations))
		f.stations = append(f.stations, api.StationHealth{ID: alerts.StationID(name), Name: name, State: api.StationUp})
	}
	f.stations[n].State, f.stations[n].Troubles = state, nil
	if fails {
		f.stations[n].Troubles = []api.Trouble{{Code: f.code, Text: alerts.Text{Zh: "没有 SIM 卡。"}}}
	}
}

func (f *fleet) fail(n int) { f.set(n, api.StationUp, true) }
func (f *fleet) mend(n int) { f.set(n, api.StationUp, false) }

func (f *fleet) pass(d time.Duration) {
	for range d / interval {
		time.Sleep(interval)
		now := time.Now()
		for k := range f.stations {
			f.stations[k].ReportedAt = new(alerts.Stamp(now))
		}
		for _, t := range f.reminders.observe(f.stations, f.open(), now) {
			if id, about := t.due(f.stations, now); id != "" {
				f.raised = append(f.raised, &alerts.Incident{ID: id, Station: about[0].ID, RaisedAt: now, Status: alerts.StatusReported, Raised: *t.raised(about, nil)})
			}
			for _, i := range f.open() {
				if i.Raised.Category == t.category() && t.ended(i, f.stations, now) != "" {
					i.Status = alerts.StatusCancelled
				}
			}
		}
	}
}

func (f *fleet) open() []*alerts.Incident {
	return slices.DeleteFunc(slices.Clone(f.raised), func(i *alerts.Incident) bool { return i.Status.Closed() })
}

func (f *fleet) after(d time.Duration, raised, open int) {
	f.t.Helper()
	f.pass(d)
	left := f.open()
	if len(f.raised) != raised || len(left) != open {
		f.t.Fatalf("%d raised and %d open, want %d and %d", len(f.raised), len(left), raised, open)
	}
}

// Each story begins with one station whose trouble has just become an incident.
func TestTroubles(t *testing.T) {
	const soon = troubleAfter + 2*interval
	for name, story := range map[string]func(f *fleet){
		"mended": func(f *fleet) {
			f.mend(0)
			f.after(backFor, 1, 1)
			f.after(interval, 1, 0)
		},
		"comes and goes": func(f *fleet) {
			for range 24 {
				f.mend(0)
				f.pass(time.Hour)
				f.fail(0)
				f.pass(time.Hour)
			}
			f.mend(0)
			f.after(steadyFor, 2, 1)
			f.after(interval, 2, 0)
		},
		"closed by hand": func(f *fleet) {
			f.raised[0].Status, f.raised[0].Latest = alerts.StatusCancelled, map[alerts.Field]alerts.Ref{alerts.FieldOutcome: {By: "admin"}}
			f.after(time.Hour, 1, 0)
			f.restart()
			f.after(askAgain-day, 1, 0)
			f.after(day, 2, 1)
		},
		"cancelled by a station that knew less": func(f *fleet) {
			f.raised[0].Status = alerts.StatusCancelled
			f.after(interval, 2, 1)
		},
		"silent, then back": func(f *fleet) {
			f.set(0, api.StationSilent, false)
			f.after(2*day, 1, 1)
			f.fail(0)
			f.after(time.Hour, 1, 1)
		},
		"silent over a restart, then expelled": func(f *fleet) {
			f.set(0, api.StationSilent, false)
			f.restart()
			f.after(time.Hour, 1, 1)
			f.set(0, api.StationPlanned, false)
			f.after(interval, 1, 0)
		},
		"one station after another": func(f *fleet) {
			for n := 1; n < 10; n++ {
				f.fail(n)
				f.after(soon, min(n+1, maxPerDay), 1)
			}
			f.after(day, maxPerDay+1, 1)
		},
		"400 boxes": func(f *fleet) {
			for n := range 400 {
				f.fail(n)
			}
			f.after(time.Hour, 2, 1)
			if note := f.raised[1].Raised.Note; !strings.HasPrefix(note, "v1：没有 SIM 卡。\n另有 399 个站点") || !strings.HasSuffix(note, "v11等。") {
				f.t.Error(note)
			}
		},
	} {
		for _, code := range []string{"modem_fails", "of_a_later_program"} {
			t.Run(name+"/"+code, func(t *testing.T) {
				inFleet(t, code, func(f *fleet) {
					f.fail(0)
					f.after(troubleAfter, 0, 0)
					f.after(interval, 1, 1)
					story(f)
				})
			})
		}
	}
}

func inFleet(t *testing.T, code string, story func(f *fleet)) {
	synctest.Test(t, func(t *testing.T) {
		f := &fleet{t: t, code: code}
		f.restart()
		f.pass(time.Hour)
		story(f)
	})
}

func TestASilentStationReachesTheAdminsAfterItsVillage(t *testing.T) {
	inFleet(t, "silent", func(f *fleet) {
		f.set(0, api.StationSilent, true)
		f.after(silentAfter, 0, 0)
		f.after(interval, 1, 1)
		f.restart()
		f.after(day, 1, 1)
		f.mend(0)
		f.after(backFor+interval, 1, 0)
	})
}

func TestATroubleThatARestartHidesIsNotToldAgain(t *testing.T) {
	inFleet(t, "no_time_server", func(f *fleet) {
		f.fail(0)
		f.after(time.Hour, 1, 1)
		f.mend(0)
		f.restart()
		f.pass(16 * time.Minute)
		f.fail(0)
		f.after(time.Hour, 1, 1)
		if card := CardOf(f.raised[0]); card.What != "没有 SIM 卡" {
			t.Errorf("the push says %+v", card)
		}
	})
}

func TestABoxThatInventsCodesCannotFloodTheAdmins(t *testing.T) {
	inFleet(t, "", func(f *fleet) {
		for n := range 3 * maxKinds {
			f.code = fmt.Sprint("invented_", n)
			f.fail(0)
			f.pass(troubleAfter + 2*interval)
		}
		f.after(interval, maxKinds, 0)
	})
}
