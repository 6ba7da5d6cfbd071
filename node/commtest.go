package node

import (
	"slices"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

const (
	// testResultsKey stands for the results of a communication test among the wave numbers of scheduler.dueSince.
	testResultsKey = -2
	// testSettleTime is how long after a test ends the last answers may still arrive.
	testSettleTime = 3 * time.Second
)

// recordTestResults records whom each finished test reached at this station. Every station records its own part,
// after a partition also late.
func (s *scheduler) recordTestResults() {
	n, now := s.n, time.Now()
	categories := n.Rules().Categories
	for _, id := range n.deliveries.delivered() {
		b, _ := n.view.header(id)
		if !b.Status.Closed() || !categories[b.Category].Test {
			continue
		}
		heard := n.deliveries.testResults(id, n.identity.Station)
		if len(heard) == 0 {
			continue
		}
		i, ok := n.view.incident(id)
		if !ok || i.Status == alerts.StatusArchived || i.Migrated != nil || n.testResultsRecorded(i) {
			continue
		}
		key := waveKey{i.ID, testResultsKey}
		if _, seen := s.dueSince[key]; !seen {
			s.dueSince[key] = now
		}
		if now.Sub(s.dueSince[key]) < testSettleTime {
			continue
		}
		delete(s.dueSince, key)
		s.putTestResults(i, heard)
	}
}

// testResultsRecorded reports whether this station has recorded its part.
func (n *Node) testResultsRecorded(i *alerts.Incident) bool {
	return slices.ContainsFunc(i.Log, func(l alerts.Line) bool {
		return l.Event.Kind == alerts.KindTestHeard && l.Event.Station == n.identity.Station
	})
}

func (s *scheduler) putTestResults(i *alerts.Incident, heard []alerts.TestReceipt) {
	s.n.eventMu.Lock()
	defer s.n.eventMu.Unlock()
	for _, b := range alerts.NewTestHeard(heard) {
		if _, err := s.n.makeLocked(alerts.Event{Cell: i.Cell, Incident: i.ID, Prev: newestHeads(i.Heads), Kind: b.Kind(), Body: b}); err != nil {
			s.n.log.Info("results of a communication test not recorded", zap.String("incident", string(i.ID)), zap.Error(err))
		}
	}
}

// testResults returns who received and who confirmed a test, as reported by one station or, if from is empty, by all.
func (r *deliveryTracker) testResults(in alerts.IncidentID, from alerts.StationID) []alerts.TestReceipt {
	r.mu.Lock()
	defer r.mu.Unlock()
	one := r.incidents[in]
	if one == nil {
		return nil
	}
	answered := map[alerts.PersonID]bool{}
	for station, rows := range one.rows {
		for _, row := range rows {
			if (from == "" || station == from) && row.Notifier == "" && row.Rung.Rank() >= alerts.DeliveryReached.Rank() {
				answered[row.Person] = answered[row.Person] || row.Opened
			}
		}
	}
	var out []alerts.TestReceipt
	for who, did := range answered {
		out = append(out, alerts.TestReceipt{Person: who, Answered: did})
	}
	return out
}

// TestSheet implements web.Station. People count at their home station, not where they were during the test.
func (n *Node) TestSheet(i *alerts.Incident) []alerts.TestRow {
	places := map[alerts.StationID]*alerts.Point{}
	var of []alerts.Listener
	for _, s := range n.Stations() {
		places[s.ID] = s.Place
		of = append(of, alerts.Listener{
			Subject: alerts.Subject{Person: api.KioskPerson(s.ID), Roles: []alerts.Role{alerts.KioskRole}, Station: s.ID}, At: s.Place,
		})
	}
	for home, who := range n.everybody {
		who.Station, who.Duty, who.At = home, false, places[home]
		of = append(of, who)
	}
	return n.Rules().TestSheet(i, of, n.deliveries.testResults(i.ID, ""))
}
