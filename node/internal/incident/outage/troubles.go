package outage

import (
	"cmp"
	"time"

	"hivemesh/alerts"
)

// watchTroubles raises and cancels the admins' incidents, in the cell that every station follows. Both sides of a split may
// raise, under the same id; only the side with the leader cancels.
func (w *Watch) watchTroubles(now time.Time) {
	if !w.cfg.Health.IsFirstKeeper() {
		w.trackers = nil
		return
	}
	if w.trackers == nil {
		for _, k := range kinds {
			w.trackers = append(w.trackers, &tracker{kind: k, start: time.Now(), incident: w.cfg.View.Shown})
		}
	}
	stations, cell, open := w.cfg.Health.County().Stations, w.cfg.Peer.HomeCell(), w.cfg.View.Open()
	at := w.cfg.County.Self().Place
	for _, s := range stations {
		at = cmp.Or(at, s.Place) // an incident needs a point, and a centre may have none
	}
	for _, t := range w.trackers {
		t.observe(stations, now)
		if id, about := t.due(stations, now); id != "" {
			w.put(alerts.Event{Cell: cell, Incident: id, Client: alerts.ClientForHome(about[0].ID), Kind: alerts.KindRaised, Body: t.raised(about, at)})
		}
		for _, i := range open {
			if !i.IsTrouble() || i.Raised.Category != t.category() || w.cfg.County.Leader(i.Cell) == "" {
				continue
			}
			if why := t.ended(i, stations, now); why != "" {
				w.cancel(i, &alerts.Cancelled{Reason: why})
			}
		}
	}
}
