package outage

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// maxKinds is for how many kinds of trouble one station counts within a day. A stolen box could invent codes without end.
const maxKinds = 16

// reminders has a tracker for each kind of trouble that a station had within a day, or that has an open incident.
type reminders struct {
	start    time.Time
	incident func(alerts.IncidentID) (*alerts.Incident, bool)
	trackers map[string]*tracker
}

// observe notes who has which trouble, and returns the trackers by name.
func (r *reminders) observe(stations []api.StationHealth, open []*alerts.Incident, now time.Time) (out []*tracker) {
	maps.DeleteFunc(r.trackers, func(_ string, t *tracker) bool { return len(t.spells) == 0 })
	had := map[alerts.StationID]int{}
	for _, t := range r.trackers {
		for s := range t.spells {
			had[s]++
		}
	}
	for _, i := range open {
		r.track(kindOfIncident(i))
	}
	for _, s := range stations {
		for _, t := range s.Troubles {
			if had[s.ID] < maxKinds && r.track(kindOf(t.Code)) {
				had[s.ID]++
			}
		}
	}
	for _, name := range slices.Sorted(maps.Keys(r.trackers)) {
		r.trackers[name].observe(stations, now)
		out = append(out, r.trackers[name])
	}
	return out
}

// track reports whether the kind is new.
func (r *reminders) track(k kind) bool {
	if r.trackers[k.name] != nil {
		return false
	}
	r.trackers[k.name] = &tracker{kind: k, start: r.start, incident: r.incident}
	return true
}

// watchTroubles raises and cancels the admins' incidents, in the cell that every station follows. Raising needs no leader: the
// incident is pending, and is shown and pushed as an alarm would be. So the admins also hear that nothing is recorded. Both sides
// of a split may raise, under the same id; only the side with the leader cancels.
func (w *Watch) watchTroubles(now time.Time) {
	if _, retired := w.cfg.Keyring.Revocation(w.cfg.Self.Station); retired || !w.cfg.Health.IsFirstKeeper() {
		w.reminders = nil
		return
	}
	if w.reminders == nil {
		w.reminders = &reminders{start: time.Now(), incident: w.cfg.View.Shown, trackers: map[string]*tracker{}}
	}
	stations, cell := w.cfg.Health.County().Stations, w.cfg.Peer.HomeCell()
	open := slices.DeleteFunc(w.cfg.View.Open(), func(i *alerts.Incident) bool { return !i.IsTrouble() })
	at := w.cfg.County.Self().Place
	for _, s := range stations {
		at = cmp.Or(at, s.Place) // an incident needs a point, and a centre may have none
	}
	for _, t := range w.reminders.observe(stations, open, now) {
		if id, about := t.due(stations, now); id != "" {
			w.put(alerts.Event{Cell: cell, Incident: id, Client: alerts.ClientForHome(about[0].ID), Kind: alerts.KindRaised, Body: t.raised(about, at)})
		}
		for _, i := range open {
			if i.Raised.Category != t.category() || w.cfg.County.Leader(i.Cell) == "" {
				continue
			}
			if why := t.ended(i, stations, now); why != "" {
				w.cancel(i, &alerts.Cancelled{Reason: why})
			}
		}
	}
}
