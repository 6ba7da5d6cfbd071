package web

import (
	"context"
	"math"
	"net/http"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

const candidatesDoc = "People who could be assigned, for dispatchers: available and reachable ones first, among them those who fill a gap of the run card, " +
	"then by travel time; below them everybody else, with the reason. Automatic calls by name follow the same order, but use distances only."

// maxCandidates bounds the people in one answer: dispatchers read the first few.
const maxCandidates = 100

// CandidateView is a person who could be assigned.
type CandidateView struct {
	Person  alerts.PersonID  `json:"person"`
	Name    string           `json:"name"`
	Roles   []alerts.Role    `json:"roles"`
	Skills  []string         `json:"skills,omitempty"`
	Why     alerts.Hindrance `json:"why,omitempty" enum:"unreachable,off_duty,busy,declined,not_allowed" doc:"why others come first; absent: available and reachable"`
	Fills   bool             `json:"fills,omitempty" doc:"fills a gap of the run card"`
	Minutes *int             `json:"minutes,omitempty" doc:"travel time; absent: no fresh and exact position is known"`
	Metres  *int             `json:"metres,omitempty" doc:"from the position or, without seen, from the home station"`
	Road    bool             `json:"road,omitempty" doc:"minutes and metres are by road; otherwise estimated from the straight line"`
	Seen    *alerts.Stamp    `json:"seen,omitempty" doc:"time of the position used; absent: the home station is used"`
	Text    bool             `json:"text,omitempty" doc:"can be reached by text message"`

	Accuracy int  `json:"accuracy,omitempty" doc:"of the position, in metres; absent: not given"`
	ByHand   bool `json:"by_hand,omitempty" doc:"the person set the position on the map"`
	Untold   bool `json:"untold,omitempty" doc:"with unreachable: a device may be connected, but stations do not say so of volunteers until an alarm reaches them"`
}

type candidatesOutput struct {
	Body struct {
		Wanted int             `json:"wanted"`
		Coming int             `json:"coming"`
		Lacks  []alerts.Need   `json:"lacks" doc:"unfilled rows of the run card, with the number missing"`
		People []CandidateView `json:"people"`
	}
}

func (s *Server) candidates(ctx context.Context, c *call, in *incidentInput) (*candidatesOutput, error) {
	i, ok := s.station.Incident(in.ID)
	rules := s.station.Rules()
	if !ok || rules.ClassOf(c.who.Subject, i) == "" {
		return nil, unknownIncident()
	}
	if rules.May(c.who.Within(i.Raised.Place), alerts.Action(alerts.KindAssigned), i) != nil {
		return nil, api.NewProblem(http.StatusForbidden, "forbidden", "only dispatchers of the incident may list candidates", "ask a dispatcher").At("path.id")
	}
	s.hub.WatchBriefly() // other stations report presence only while somebody needs it
	best, lacks := rules.RankCandidates(i, s.candidatesFor(c.who.Subject, i), s.roadsTo(ctx, i))
	out := &candidatesOutput{}
	out.Body.Wanted, out.Body.Coming, out.Body.Lacks = i.Raised.Wanted, i.Coming(), emptyIfNil(lacks)
	out.Body.People = []CandidateView{}
	for _, p := range best[:min(len(best), maxCandidates)] {
		out.Body.People = append(out.Body.People, candidateView(p, s.station.Responder(p.Person)))
	}
	return out, nil
}

// candidatesFor includes the people of other areas, since help may come from there, but as if they were at their home
// stations: distances from a few incidents would tell where they are.
func (s *Server) candidatesFor(who alerts.Subject, i *alerts.Incident) []alerts.Candidate {
	all, follows := s.station.Candidates(i), s.views.OutlookOf(who).Follows(s.station.Open())
	for k := range all {
		if c := &all[k]; !c.Seen.IsZero() && !follows(c.Person) {
			p, _ := s.station.Person(c.Person)
			c.At, c.Seen = s.station.PlaceOf(p.Home), time.Time{}
		}
	}
	return all
}

// roadsTo searches the roads to the incident, for cars and for e-trikes.
func (s *Server) roadsTo(ctx context.Context, i *alerts.Incident) alerts.Roads {
	router, to := s.station.Router(), i.Raised.Place.Point
	if to != nil {
		ctx, cancel := context.WithTimeout(ctx, candidatesTimeout)
		defer cancel()
		router.Search(ctx, *to, alerts.ByCar)
		router.Search(ctx, *to, alerts.ByETrike)
	}
	return router
}

func candidateView(p alerts.Choice, who alerts.ResponderInfo) CandidateView {
	v := CandidateView{Person: p.Person, Name: who.Name, Roles: emptyIfNil(p.Roles), Skills: p.Skills, Why: p.Hindrance, Fills: p.Fills, Road: p.ByRoad, Text: p.Text}
	v.Untold = p.Hindrance == alerts.HinderedUnreachable && !alerts.ReportedByName(p.Roles)
	if p.Metres >= 0 {
		metres, minutes := int(math.Round(p.Metres)), int(math.Ceil(p.Travel.Minutes()))
		if v.Metres = &metres; !p.Seen.IsZero() && who.Located() {
			v.Minutes = &minutes
		}
	}
	if !p.Seen.IsZero() {
		at := alerts.Stamp(p.Seen)
		v.Seen, v.Accuracy, v.ByHand = &at, int(who.Accuracy), who.ByHand
	}
	return v
}
