package web

import (
	"context"
	"math"
	"net/http"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/web/internal/disclose"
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
	By      string           `json:"by,omitempty" enum:"ride,drive" doc:"the travel that minutes count with"`
	Minutes *int             `json:"minutes,omitempty" doc:"travel time; absent: no fresh and exact position is known"`
	Metres  *int             `json:"metres,omitempty" doc:"from the position or, without seen, from the home station"`
	Road    bool             `json:"road,omitempty" doc:"minutes and metres are by road; otherwise estimated from the straight line"`
	Seen    *alerts.Stamp    `json:"seen,omitempty" doc:"time of the position used; absent: the home station is used"`
	Text    bool             `json:"text,omitempty" doc:"can be reached by text message"`
	Bell    bool             `json:"bell,omitempty" doc:"no page is known to be open, but the telephone can be rung now: counts as reachable, after those who are connected"`

	Accuracy int  `json:"accuracy,omitempty" doc:"of the position, in metres; absent: not given"`
	ByHand   bool `json:"by_hand,omitempty" doc:"the person set the position on the map"`
	Resting  bool `json:"resting,omitempty" doc:"with unreachable: the telephone is not rung, for quiet hours or a day off"`
	Untold   bool `json:"untold,omitempty" doc:"with unreachable: a device may be connected, but stations do not say so of volunteers until an alarm reaches them"`
}

// dispatchServer helps to send people: who could come and by which road, whom an alarm reached, and where to search.
type dispatchServer struct {
	members      Members
	homes        homes
	county       County
	incidents    Incidents
	responders   Responders
	deliveries   Deliveries
	costs        costs
	submitter    Submitter
	tracker      eventTracker
	watchBriefly func() // makes other stations report presence
	views        *disclose.Views
	now          func() time.Time
}

func newDispatchServer(p *parts) *dispatchServer {
	return &dispatchServer{
		members: p.members, homes: p.homes, county: p.county, incidents: p.incidents, responders: p.responders, deliveries: p.deliveries,
		submitter: p.submitter, tracker: p.tracker, watchBriefly: p.watchBriefly, views: p.views, now: p.now, costs: p.costs,
	}
}

func (s *dispatchServer) routes(r *router) {
	add(r, signedIn, get("/v1/forecast", "get-forecast", "Estimate how many people an alarm would reach, and how many would come", "incidents"), s.forecast)
	add(r, signedIn, get("/v1/incidents/{id}/roll", "get-roll", "Get who was called, and how far the alarm got with each", "incidents"), s.delivery)
	candidates := get("/v1/incidents/{id}/candidates", "list-candidates", "List people who could be assigned", "incidents")
	candidates.Description = candidatesDoc
	add(r, signedIn, candidates, s.candidates)
	surplus := post("/v1/incidents/{id}/surplus", "send-surplus-home", "Send home people who are not needed", http.StatusAccepted, "incidents")
	surplus.Description = surplusDoc
	add(r, signedIn, surplus, s.sendHome)
	add(r, signedIn, post("/v1/incidents/{id}/go-on", "go-on-calling", "Let an incident spend more than half of what was left", http.StatusNoContent, "incidents"), s.goOn)
	way := get("/v1/way", "get-way", "Get a route by road and its travel time", "county")
	way.Description = routeDoc
	add(r, signedIn, way, s.route)
	chase := get("/v1/incidents/{id}/chase", "get-chase", "Get where the person searched for may be by now", "incidents")
	chase.Description = chaseDoc
	add(r, signedIn, chase, s.chase)
}

type candidatesOutput struct {
	Body struct {
		Wanted int             `json:"wanted"`
		Coming int             `json:"coming"`
		Lacks  []alerts.Need   `json:"lacks" doc:"unfilled rows of the run card, with the number missing"`
		Nobody []alerts.Need   `json:"out_of_reach,omitempty" doc:"those of lacks for which nobody in reach is free"`
		People []CandidateView `json:"people"`
		Costs  []api.Cost      `json:"costs,omitempty" doc:"at the stations that text or call for the incident; only a post or centre knows those of others"`
	}
}

// dispatched returns an incident if the caller dispatches it.
func (s *dispatchServer) dispatched(c *call, id alerts.IncidentID, toDo string) (*alerts.Incident, error) {
	i, ok := s.incidents.Incident(id)
	rules := s.county.Rules()
	if !ok || rules.ClassOf(c.who.Subject, i) == "" {
		return nil, unknownIncident()
	}
	if rules.May(c.who.Within(i.Raised.Place), alerts.Action(alerts.KindAssigned), i) != nil {
		return nil, api.NewProblem(http.StatusForbidden, "forbidden", "only dispatchers of the incident may "+toDo, "ask a dispatcher").At("path.id")
	}
	return i, nil
}

func (s *dispatchServer) candidates(ctx context.Context, c *call, in *incidentInput) (*candidatesOutput, error) {
	i, err := s.dispatched(c, in.ID, "list candidates")
	if err != nil {
		return nil, err
	}
	s.watchBriefly() // other stations report presence only while somebody needs it
	all, rules := s.candidatesFor(c.who.Subject, i), s.county.Rules()
	best, lacks := rules.RankCandidates(i, all, s.roadsTo(ctx, i))
	out := &candidatesOutput{}
	out.Body.Nobody = rules.OutOfReach(i, all)
	out.Body.Wanted, out.Body.Coming, out.Body.Lacks = i.Raised.Wanted, i.Coming(), emptyIfNil(lacks)
	if s.costs != nil {
		out.Body.Costs = s.costs.Costs(i.ID)
	}
	out.Body.People = []CandidateView{}
	for _, p := range best[:min(len(best), maxCandidates)] {
		out.Body.People = append(out.Body.People, candidateView(p, s.responders.Responder(p.Person)))
	}
	return out, nil
}

// candidatesFor includes the people of other areas, since help may come from there, but as if they were at their home
// stations: distances from a few incidents would tell where they are.
func (s *dispatchServer) candidatesFor(who alerts.Subject, i *alerts.Incident) []alerts.Candidate {
	all, follows := s.responders.Candidates(i), s.views.OutlookOf(who).Follows(s.incidents.Open())
	for k := range all {
		if c := &all[k]; !c.Seen.IsZero() && !follows(c.Person) {
			p, _ := s.county.Person(c.Person)
			c.At, c.Accuracy, c.Seen = s.members.PlaceOf(p.Home), 0, time.Time{}
		}
	}
	return all
}

// roadsTo searches the roads to the incident, for cars and for e-trikes.
func (s *dispatchServer) roadsTo(ctx context.Context, i *alerts.Incident) alerts.Roads {
	router, to := s.responders.Router(), i.Raised.Place.Point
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
	v.Bell, v.Resting = p.OnlyByBell(), p.Resting && p.Hindrance == alerts.HinderedUnreachable
	v.Untold = p.Hindrance == alerts.HinderedUnreachable && !alerts.ReportedByName(p.Roles)
	if p.Metres >= 0 {
		metres, minutes := int(math.Round(p.Metres)), int(math.Ceil(p.Travel.Minutes()))
		if v.Metres = &metres; !p.Seen.IsZero() && who.Located() {
			v.Minutes, v.By = &minutes, travelNames[alerts.TravelOf(p.Roles)]
		}
	}
	if !p.Seen.IsZero() {
		at := alerts.Stamp(p.Seen)
		v.Seen, v.Accuracy, v.ByHand = &at, int(who.Accuracy), who.ByHand
	}
	return v
}
