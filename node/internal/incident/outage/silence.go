package outage

import (
	"maps"
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// watchSilence raises and cancels the incidents about silent stations, in the cells for which this station decides.
func (w *Watch) watchSilence(now time.Time) {
	stations := w.cfg.County.Stations()
	silent := w.silentOf(stations, now)
	open := slices.DeleteFunc(w.cfg.View.Open(), func(i *alerts.Incident) bool { return !i.AboutSilence() })
	over := map[alerts.IncidentID]time.Time{}
	for _, cell := range w.cfg.View.Cells() {
		if !w.decides(cell, stations) {
			continue
		}
		a := asked{cell: cell, now: now, header: w.cfg.View.Header, open: open}
		raise, done := a.plan(silent)
		for _, m := range raise {
			w.raise(cell, m)
		}
		maps.Copy(over, w.cancelOver(done))
	}
	w.over = over
}

// decides reports whether this station decides for a cell: its leader, or if that is a village, the first post or centre.
func (w *Watch) decides(cell alerts.CellID, stations []api.StationInfo) bool {
	trusted := func(id alerts.StationID) bool {
		kind, _ := w.cfg.Keyring.Kind(id)
		return kind.Trusted()
	}
	self, leader := w.cfg.Self.Station, w.cfg.County.Leader(cell)
	if leader == "" || trusted(leader) {
		return leader == self
	}
	return w.cfg.Peer.Follows(self, cell) && !slices.ContainsFunc(stations, func(s api.StationInfo) bool {
		return s.Alive && s.ID < self && trusted(s.ID) && w.cfg.Peer.Follows(s.ID, cell)
	})
}

// silentOf returns the stations that do not answer, longest silent first. One that has no place stands at this station's.
func (w *Watch) silentOf(stations []api.StationInfo, now time.Time) (out []station) {
	for _, s := range stations {
		if s.Alive {
			continue
		}
		kind, _ := w.cfg.Keyring.Kind(s.ID)
		one := station{id: s.ID, name: s.Name, inVillage: s.Place != nil && !kind.Trusted(), since: now.Add(-time.Since(s.SeenAt))}
		if s.SeenAt.IsZero() {
			one.since, one.orEarlier = now.Add(-time.Since(w.start)), true
		}
		if s.Place == nil {
			s.Place = stations[0].Place
		}
		var err error
		if one.at, err = w.cfg.County.Locate(alerts.Place{Point: s.Place, Words: s.Name}); err == nil {
			one.cell = w.cfg.County.CellOfPlace(one.at)
			out = append(out, one)
		}
	}
	slices.SortStableFunc(out, func(a, b station) int { return a.since.Compare(b.since) })
	return out
}

func (w *Watch) raise(cell alerts.CellID, m matter) {
	first, rules := m.about[0], w.cfg.County.Rules()
	e := alerts.Event{Cell: cell, Incident: m.id, Kind: alerts.KindRaised}
	var b *alerts.Raised
	if len(m.about) == 1 {
		b, e.Client = rules.SilentStation(first.name, first.at, first.inVillage), alerts.ClientForHome(first.id)
	} else {
		names := make([]string, len(m.about))
		for k, s := range m.about {
			names[k] = s.name
		}
		b = rules.Outage(names, first.at)
	}
	if b != nil {
		e.Body = b
		w.put(e)
	}
}

// cancelOver cancels those of done that have been so for backFor, and returns since when each of them is.
func (w *Watch) cancelOver(done []*alerts.Incident) map[alerts.IncidentID]time.Time {
	over := map[alerts.IncidentID]time.Time{}
	for _, i := range done {
		since, known := w.over[i.ID]
		if !known {
			since = w.checked
		}
		over[i.ID] = since
		if w.checked.Sub(since) >= backFor && i.EndsWithSilence() {
			w.cancel(i, w.whyOver(i))
		}
	}
	return over
}

// whyOver must not tell a village that its box is back when it was retired.
func (w *Watch) whyOver(i *alerts.Incident) *alerts.Cancelled {
	if _, retired := w.cfg.Keyring.Revocation(i.Home()); retired && !isOutage(i) {
		return &alerts.Cancelled{Reason: "这台设备已停用，不用再去查看了"}
	}
	return alerts.SilenceOver()
}
