package web

import (
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// Receipts and positions at a fake station: what no record has.

func (s *fakeStation) ReportReceipts(in alerts.IncidentID, wave int, n api.Counts) {
	s.county.mu.Lock()
	defer s.county.mu.Unlock()
	key := countKey{in, wave}
	if s.county.counts[key] == nil {
		s.county.counts[key] = map[alerts.StationID]api.Counts{}
	}
	s.county.counts[key][s.info.ID] = n
	s.county.tell(api.Change{ReceiptsOf: in, Wave: wave, Counts: s.county.sum(key)})
}

func (c *county) sum(key countKey) (sum api.Counts) {
	for _, n := range c.counts[key] {
		sum.Sent += n.Sent
		sum.Reached += n.Reached
		sum.Opened += n.Opened
		sum.Released += n.Released
	}
	return sum
}

func (s *fakeStation) Receipts(in alerts.IncidentID, wave int) api.Counts {
	s.county.mu.Lock()
	defer s.county.mu.Unlock()
	return s.county.sum(countKey{in, wave})
}

func (s *fakeStation) SharePosition(p alerts.PersonID, at *api.Position) {
	s.county.mu.Lock()
	defer s.county.mu.Unlock()
	if at == nil {
		delete(s.county.spots, p)
		return
	}
	s.county.spots[p] = *at
}

func (s *fakeStation) Positions() []api.Position {
	s.county.mu.Lock()
	defer s.county.mu.Unlock()
	var list []api.Position
	for _, p := range sortedKeys(s.county.spots) {
		list = append(list, s.county.spots[p])
	}
	return list
}

func (s *fakeStation) Responder(id alerts.PersonID) alerts.ResponderInfo {
	p, _ := s.Person(id)
	who := alerts.ResponderInfo{Name: p.Name, Roles: p.Roles, At: s.PlaceOf(p.Home)}
	s.county.mu.Lock()
	defer s.county.mu.Unlock()
	if at, known := s.county.spots[id]; known {
		who.At, who.Seen, who.Accuracy, who.Stale = &at.Point, at.At, float64(at.Accuracy), time.Since(at.At) > alerts.PositionFreshFor
	}
	return who
}

func (s *fakeStation) Candidates(*alerts.Incident) (all []alerts.Candidate) {
	for _, p := range s.People() {
		all = append(all, alerts.Candidate{Listener: alerts.Listener{Subject: alerts.Subject{Person: p.ID, Roles: p.Roles}, Skills: p.Skills, At: s.PlaceOf(p.Home), Duty: true}, Online: true})
	}
	return all
}

func (s *fakeStation) WatchPositions(on bool) {
	if s.looking = on; s.whenWatched != nil {
		s.whenWatched()
	}
}

// Presences are the latest reports of all stations.
func (s *fakeStation) Presences() []api.Presence {
	s.county.mu.Lock()
	defer s.county.mu.Unlock()
	return s.county.present
}
