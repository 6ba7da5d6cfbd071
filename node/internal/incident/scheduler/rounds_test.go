package scheduler

import (
	"fmt"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/internal/harness/roomtest"
	"hivemesh/node/internal/harness/roomtest/lower"
)

// mixed is a county in which the box may run an older program.
type mixed struct {
	*station
	older bool
}

func (m *mixed) StationsBelowFormat(format uint64) []alerts.StationID {
	if m.older && format >= alerts.FormatGrids {
		return []alerts.StationID{roomtest.Box}
	}
	return nil
}

// withRound opens a post whose rules have a daily round, and whose township has more villages without a box or a border. look
// lets it check once, and returns how many events it made.
func withRound(t *testing.T, round alerts.Round, villages int, more ...alerts.ListedStation) (m *mixed, look func() int) {
	m = &mixed{station: &station{Cluster: roomtest.New(t, roomtest.Post), t: t, leader: roomtest.Post}}
	round.ID, round.Category, round.Words, round.Every = "daily", "visit", "看望老人", 1
	rules, listed := *m.Rules, append(m.File.Listed(), more...)
	rules.Rounds = []alerts.Round{round}
	for k := range villages {
		at := &alerts.Point{Lon: 117 + float64(k%20)/50, Lat: 39 + float64(k/20)/50}
		listed = append(listed, alerts.ListedStation{ID: alerts.StationID(fmt.Sprint("v", k)), Name: fmt.Sprint(k, "村"), Kind: alerts.Village, Township: "韩村镇", Place: at})
	}
	m.Rules, m.File = &rules, m.File.WithStations(listed)
	m.Rooms = lower.Open(t, m.Cluster, m)
	one := m.scheduler()
	return m, func() int {
		time.Sleep(settledInterval)
		one.checkLifecycles()
		defer synctest.Wait()
		defer m.Commit()
		return len(m.PendingOf(roomtest.Cell))
	}
}

func TestARoundOfATownshipReachesEachVillageOnceAndByParts(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const mapped, listed = 6, 394
		s, look := withRound(t, alerts.Round{Township: "韩村镇", Turn: []alerts.Role{alerts.GridWorker}}, listed)
		for range 15 {
			if n := look(); n > stopsAtOnce {
				t.Fatalf("%d events in one tick", n)
			}
		}
		var sent []string
		for _, i := range s.View.Open() {
			for _, a := range i.Assigned {
				sent = append(sent, fmt.Sprint(i.Home(), " ", a.Person))
			}
			if turns := s.Rules.VillageTurns(i); len(turns) > 0 {
				t.Fatalf("others are asked as well: %v", turns)
			}
		}
		slices.Sort(sent)
		if n := len(s.View.Open()); n != mapped+listed || !slices.Equal(sent, []string{"xinzhuang grid-zhou", "zhangyong grid-wu"}) {
			t.Errorf("%d incidents; sent: %q", n, sent)
		}
	})
}

func TestAnAuxiliaryOfficersVisitClosesOnceEveryStationIsUpgraded(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, look := withRound(t, alerts.Round{Grid: "hancun", Turn: []alerts.Role{alerts.AuxiliaryPolice}}, 0)
		look()
		look()
		id := s.View.Open()[0].ID
		s.Record(roomtest.Post, "aux-chen", id, &alerts.Stepped{Step: "visit", Result: "home", Words: "都好"})
		s.Record(roomtest.Post, "aux-chen", id, &alerts.Feedback{Words: "已走访", Done: "visited"})
		for _, older := range []bool{true, false} {
			synctest.Wait()
			s.older = older
			look()
			time.Sleep(interval)
			if head, _ := s.View.Header(id); head.Status.Closed() == older {
				t.Errorf("beside an older station (%v) it is %s", older, head.Status)
			}
		}
	})
}

func TestARoundThatNamesNobodyIsAskedOfTheWholeVillage(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		hamlet := alerts.ListedStation{ID: "hamlet", Name: "辛屯村后街", Kind: alerts.Village, Place: &alerts.Point{Lon: 116.502, Lat: 39.32}}
		s, look := withRound(t, alerts.Round{Grid: "xinzhuang"}, 0, hamlet)
		look()
		look()
		i := s.View.Open()[0]
		for home, want := range map[alerts.StationID]bool{"xinzhuang": true, "hamlet": true, "zhangyong": false} {
			worker := alerts.Subject{Person: "worker", Roles: []alerts.Role{alerts.GridWorker}, Home: home}
			if s.Rules.TurnAsks(s.Rules.VillageTurns(i)[0], worker, i) != want {
				t.Errorf("the worker of %s is asked: %v", home, !want)
			}
		}
	})
}
