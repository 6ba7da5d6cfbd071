package node

import (
	"time"

	"github.com/google/uuid"
	"go.uber.org/zap"

	"hivemesh/alerts"
)

// raiseDueRounds raises the day's patrol rounds. Their incidents have the same id and content at every station, so
// that two stations raise one incident; the leader does it first.
func (s *scheduler) raiseDueRounds(now, countyTime time.Time) {
	rules := s.n.Rules()
	for _, round := range rules.RoundsDue(countyTime) {
		id := alerts.IncidentID(uuid.NewSHA1(incidentNamespace, []byte("round|"+round.Name)).String())
		at, err := s.n.Locate(alerts.Place{Grid: round.Grid})
		if err != nil {
			s.n.log.Warn("patrol round has no place", zap.String("round", round.ID), zap.Error(err))
			continue
		}
		s.raiseRound(id, s.n.cellOfPlace(at), round.Raised(rules, at), now)
		if i, there := s.n.view.incident(id); there && round.NamesWhoGoes() && i.AwaitsWhoGoes() {
			s.sendOnRound(i, round, now, countyTime)
		} else {
			delete(s.dueSince, waveKey{id, sendingKey})
		}
	}
}

func (s *scheduler) raiseRound(id alerts.IncidentID, cell alerts.CellID, b *alerts.Raised, now time.Time) {
	key := waveKey{id, lifecycleKey}
	_, there := s.n.view.header(id)
	_, gone := archivedIn(s.n, []alerts.CellID{cell}, id)
	if there || gone || !s.n.peer.Follows(s.n.identity.Station, cell) {
		return // already raised; in the view, lifecycleKey stands for its deadlines
	}
	if _, seen := s.dueSince[key]; !seen {
		s.dueSince[key] = now
	}
	if now.Sub(s.dueSince[key]) < s.fallbackDelay(&alerts.Incident{ID: id, Cell: cell}) {
		return
	}
	delete(s.dueSince, key)
	s.n.eventMu.Lock()
	defer s.n.eventMu.Unlock()
	if _, err := s.n.makeLocked(alerts.Event{Cell: cell, Incident: id, Kind: alerts.KindRaised, Body: b}); err != nil {
		s.n.log.Info("patrol round not raised", zap.String("incident", string(id)), zap.Error(err))
	}
}

// sendingKey stands for the assignment of a round among the wave numbers of scheduler.dueSince.
const sendingKey = -2

// sendOnRound assigns a round to the person whose turn it is. Stations may know different people: the leader decides first, and
// one that comes later finds somebody assigned.
func (s *scheduler) sendOnRound(i *alerts.Incident, round alerts.DueRound, now, countyTime time.Time) {
	key := waveKey{i.ID, sendingKey}
	if _, seen := s.dueSince[key]; !seen {
		s.dueSince[key] = now
	}
	if !s.n.peer.Follows(s.n.identity.Station, i.Cell) || now.Sub(s.dueSince[key]) < s.fallbackDelay(i) {
		return
	}
	grid := func(station alerts.StationID) string {
		at := s.n.PlaceOf(station)
		if at == nil {
			return ""
		}
		place, err := s.n.Locate(alerts.Place{Point: at})
		if err != nil {
			return ""
		}
		return place.Grid
	}
	who := s.n.Rules().WhoGoes(round, s.n.People(), s.n.Directory(), countyTime, grid)
	if who == "" {
		return
	}
	s.n.eventMu.Lock()
	defer s.n.eventMu.Unlock()
	if _, err := s.n.makeLocked(alerts.Event{
		Cell: i.Cell, Incident: i.ID, Prev: newestHeads(i.Heads), Kind: alerts.KindAssigned, Body: &alerts.Assigned{Person: who}, Saw: i.Latest[alerts.FieldAssignment].Event,
	}); err != nil {
		s.n.log.Info("nobody sent on a round", zap.String("incident", string(i.ID)), zap.Error(err))
	}
}
