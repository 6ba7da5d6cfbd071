//go:build linux

package main

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/sim/history"
)

const (
	// neglectedCategory is that of alarms that nobody accepts or closes before their second wave.
	neglectedCategory = "fire"
	neglectEvery      = 32              // one in so many alerts of a kiosk
	decideStep        = 5 * time.Second // delay between stations in deciding a wave that the one before did not decide
	decideMore        = 5 * time.Second // for reading the incidents, and for the record
)

// table returns the county's rules for transitions, as the checks need them.
func (w *chaosRun) table() history.Table {
	return history.Table{
		Moves: w.county.rules.Moves,
		Roles: func(id alerts.PersonID) []alerts.Role {
			for _, p := range w.county.people {
				if p.ID == id {
					return p.Roles
				}
			}
			return []alerts.Role{alerts.KioskRole} // kiosks sign in without a person
		},
		KindOf: func(id alerts.StationID) alerts.StationKind {
			for _, s := range w.county.stations {
				if s.id == id {
					return s.kind
				}
			}
			return ""
		},
	}
}

// isNeglected reports whether the desks must still leave an alarm alone. A provisional ring does not count: across a cut it may
// lose its number to a call by name, and nobody calls it again for an alarm that was closed meanwhile.
func isNeglected(i shownIncident) bool {
	i.Waves = slices.DeleteFunc(slices.Clone(i.Waves), func(w alerts.ShownWave) bool { return w.Provisional })
	return i.Category == neglectedCategory && len(ringsOf(i)) < 2
}

// checkNeglected checks NoSilence for the neglected alarms whose second wave is due by now, each once.
func (w *chaosRun) checkNeglected(ctx context.Context) []history.Violation {
	within := alerts.WidenAfter + decideStep*time.Duration(2+len(w.county.stations)) + decideMore
	due := w.rec.unanswered(time.Now().Add(-within))
	at := make([]history.StationState, len(w.county.stations))
	for k, s := range w.county.stations {
		at[k] = history.StationState{Station: s.id, Incidents: map[alerts.IncidentID]history.Incident{}}
		desk, err := w.desks[0].session(ctx, s)
		if err != nil {
			return []history.Violation{{Check: "NoSilence", What: err.Error()}}
		}
		for _, id := range due {
			if i, err := readIncident(ctx, desk, id); err == nil { // on an error it has no waves, which is reported
				at[k].Incidents[id] = w.asShown(i)
			}
		}
	}
	return history.NoSilence(at, due)
}

// unanswered returns the neglected alarms raised before a time, each only once. It skips those that no station reported
// as kept: they may be lost with the only station that had them.
func (r *recorder) unanswered(before time.Time) (due []alerts.IncidentID) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, x := range r.order {
		if x.category == neglectedCategory && x.Incident != "" && r.acks[x.Event].Acknowledged() && !x.neglected && x.answered.Before(before) {
			x.neglected = true
			r.neglects++
			due = append(due, x.Incident)
		}
	}
	return due
}

// dispatches reports whether a person gets every alarm, wherever it is.
func dispatches(p alerts.Person) bool { return p.Has(alerts.Dispatcher, alerts.TownshipCentre) }

// reaches reports whether the ring around a place includes the device's person: at the reported position, or else at
// home.
func (d *device) reaches(lon, lat, metres float64) bool {
	at := d.at
	if at == nil {
		at = &d.home
	}
	return at.Distance(alerts.Point{Lon: lon, Lat: lat}) <= metres
}

// checkEligible checks OnlyEligible for one frame: an alarm may reach only the roles and the area of its wave, and the
// public may see no more of an incident than its clue card.
func (d *device) checkEligible(s *station, f frame, raw []byte) {
	say := func(format string, a ...any) {
		d.lab.rec.leaked(fmt.Sprintf("%s (%v) at %s ", d.name, d.person.Roles, s.id) + fmt.Sprintf(format, a...))
	}
	switch f.Type {
	case "alarm":
		if beyond := history.Beyond(history.Fields(raw, 1), history.AlarmFields); len(beyond) > 0 {
			say("got %v with an alarm", beyond)
		}
		category := d.lab.county.rules.Categories[f.Category]
		switch ring := ringOf(category, f.Wave); {
		case f.Support != alerts.Hash{}:
		case !d.person.Has(category.Wakes...):
			say("was woken for %s", f.Category)
		case f.Named: // a wave that names persons reaches them anywhere
		case !dispatches(d.person) && !d.reaches(f.Place.Lon, f.Place.Lat, ring+f.Place.Radius):
			say("was woken by wave %d for %s, which reaches %.0f m", f.Wave, f.Category, ring)
		}
	case "incident": // of a device that may not see it in full
		var i struct {
			Category string
			Place    alerts.Place
		}
		_ = json.Unmarshal(f.Incident, &i) // on an error the category is empty, which is reported
		category, may := d.lab.county.rules.Categories[i.Category], history.CardFields
		settles := d.person.Has(category.Villagers()...) && i.Place.Point != nil && d.home.Distance(*i.Place.Point) <= i.Place.Radius
		if settles {
			may = history.VillageFields
		}
		if beyond := history.Beyond(history.Fields(f.Incident, 0), may); len(beyond) > 0 {
			say("got %v of an incident", beyond)
		}
		if !settles && !d.person.Has(category.Wakes...) {
			say("was shown an incident of category %s", i.Category)
		}
	case "positions":
		if !d.works {
			say("got positions")
		}
	}
}

// ringOf returns the radius of a wave in metres; each wave uses the next ring of its category.
func ringOf(c alerts.Category, wave int) float64 {
	if len(c.Rings) == 0 || wave < 1 {
		return 0
	}
	return c.Rings[min(wave, len(c.Rings))-1]
}

// called reports whether the device should have sounded for an alarm: one of its waves is old enough and includes the
// device's person.
func (d *device) called(i shownIncident) bool {
	if !d.person.Has(d.lab.county.rules.Categories[i.Category].Wakes...) {
		return false
	}
	if dispatches(d.person) {
		return true
	}
	return slices.ContainsFunc(i.Waves, func(w alerts.ShownWave) bool {
		return time.Since(time.Time(w.At)) > reachBy && d.reaches(i.Place.Lon, i.Place.Lat, w.Ring+i.Place.Radius)
	})
}
