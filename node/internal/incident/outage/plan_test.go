package outage

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"hivemesh/alerts"
)

// story plays plans as a Watch would, against incidents in memory.
type story struct {
	t         *testing.T
	now       time.Time
	silent    []station
	incidents []*alerts.Incident
}

func at(t *testing.T, hour int) *story {
	return &story{t: t, now: time.Date(2026, 3, 2, hour, 0, 0, 0, alerts.ChinaTime)}
}

func (s *story) fall(ids ...alerts.StationID) {
	for _, id := range ids {
		s.silent = append(s.silent, station{id: id, cell: "c", inVillage: !strings.HasSuffix(string(id), "-post"), since: s.now})
	}
}

// restart forgets since when the stations are silent.
func (s *story) restart() {
	for k := range s.silent {
		s.silent[k].since, s.silent[k].orEarlier = s.now, true
	}
}

// after looks once a minute for a time, and compares what was raised and cancelled.
func (s *story) after(d time.Duration, want ...string) {
	s.t.Helper()
	var got []string
	for end := s.now.Add(d); s.now.Before(end); {
		s.now = s.now.Add(max(interval, d/100))
		a := asked{cell: "c", now: s.now, header: s.header}
		for _, i := range s.incidents {
			if !i.Status.Closed() {
				a.open = append(a.open, i)
			}
		}
		raise, done := a.plan(s.silent)
		for _, m := range raise {
			e, about := alerts.Event{Kind: alerts.KindRaised, Station: "centre"}, fmt.Sprint("outage of ", len(m.about))
			if len(m.about) == 1 {
				e.Client, about = alerts.ClientForHome(m.about[0].id), string(m.about[0].id)
			}
			s.incidents = append(s.incidents, &alerts.Incident{
				ID: m.id, Cell: "c", Station: e.Station, RaisedAt: s.now, Status: alerts.StatusReported, Raised: alerts.Raised{Note: about},
				Log: []alerts.Line{{Entry: alerts.Entry{Event: e, By: alerts.ActorContext{Kind: alerts.CountyOffice}}}},
			})
			got = append(got, "raise "+about)
		}
		for _, i := range done {
			i.Status = alerts.StatusCancelled
			got = append(got, "cancel "+i.Raised.Note)
		}
	}
	if diff := cmp.Diff(want, got); diff != "" {
		s.t.Errorf("until %s (-want +got):\n%s", s.now.Format(time.DateTime), diff)
	}
}

func (s *story) header(id alerts.IncidentID) (alerts.IncidentHeader, bool) {
	for _, i := range s.incidents {
		if i.ID == id {
			return alerts.IncidentHeader{ID: id, Status: i.Status, RaisedAt: i.RaisedAt}, true
		}
	}
	return alerts.IncidentHeader{}, false
}

func TestOneStationIsAskedAboutOnceADay(t *testing.T) {
	s := at(t, 9)
	s.fall("east")
	s.after(After - interval)
	s.after(interval, "raise east")
	s.restart()
	s.after(time.Hour)
	s.silent = nil
	s.after(interval, "cancel east")
	s.fall("east")
	s.after(12 * time.Hour)
	s.after(12*time.Hour, "raise east")
}

func TestAtNightOnlyTheDeskIsTold(t *testing.T) {
	s := at(t, 23)
	s.fall("east", "north-post")
	s.after(7*time.Hour, "raise north-post")
	s.after(time.Hour, "raise east")
}

func TestWhatPeopleClosedIsAskedAgainAfterAWeek(t *testing.T) {
	s := at(t, 9)
	s.fall("east")
	s.after(time.Hour, "raise east")
	s.incidents[0].Status = alerts.StatusResolved
	s.after(3 * day)
	s.restart()
	s.after(3 * day)
	s.after(2*day, "raise east")
}

func TestAnOutageIsOneMatterAndWhatStaysSilentGetsItsOwn(t *testing.T) {
	s := at(t, 9)
	for k := range 400 {
		s.fall(alerts.StationID(fmt.Sprint("box-", k)))
	}
	s.after(3*time.Hour, "raise outage of 400")
	s.restart()
	s.after(time.Hour)
	s.silent = s.silent[:Many-1]
	s.after(time.Hour, "cancel outage of 400", "raise box-0", "raise box-1")
}

func TestAnOutageThatTheDeskClosedIsNotRaisedAgain(t *testing.T) {
	s := at(t, 9)
	s.fall("east", "west", "south")
	s.after(time.Hour, "raise outage of 3")
	s.incidents[0].Status = alerts.StatusResolved
	s.after(3 * time.Hour)
	s.fall("north")
	s.after(time.Hour, "raise north")
	s.silent = s.silent[2:]
	s.after(interval, "raise south")
}

func TestStationsThatFallSilentHoursApartAreNoOutage(t *testing.T) {
	s := at(t, 0)
	for _, id := range []alerts.StationID{"east", "west", "south"} {
		s.fall(id)
		s.after(time.Hour)
	}
	s.after(5*time.Hour, "raise east", "raise west", "raise south")
}

// The centre is in the same power cut as the boxes, and has had an outage earlier that week.
func TestAnEarlierOutageDoesNotAnswerForANewOne(t *testing.T) {
	s := at(t, 9)
	s.fall("east", "west", "south")
	s.after(time.Hour, "raise outage of 3")
	s.silent = nil
	s.after(day, "cancel outage of 3")
	s.fall("east", "west", "south")
	s.restart()
	s.after(time.Hour, "raise outage of 3")
}
