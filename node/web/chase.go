package web

import (
	"context"
	"net/http"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

const chaseDoc = "The area that the person searched for may have reached, and the stations and grids that it will reach next. " +
	"Visible to everybody who may see the incident's `chase`."

// namedAhead limits the places ahead: after an hour, a quarter of the county is.
const namedAhead = 5

type chaseInput struct {
	Minimal
	ID     alerts.IncidentID `path:"id" maxLength:"64"`
	Within int               `query:"within" minimum:"1" maximum:"240" default:"20" doc:"how many minutes to look ahead"`
}

// ChaseSpot is a station or grid that the search area will reach.
type ChaseSpot struct {
	Name    string       `json:"name"`
	Kind    string       `json:"kind" enum:"station,grid"`
	Place   alerts.Point `json:"place"`
	At      alerts.Stamp `json:"at" doc:"when the search area reaches it"`
	Seconds float64      `json:"seconds" doc:"seconds from now"`
	Likely  bool         `json:"likely,omitempty" doc:"lies in the direction of the latest sighting"`
}

type chaseOutput struct {
	Body struct {
		Now    alerts.Stamp      `json:"now" doc:"the time that this answer applies to"`
		Ring   float64           `json:"ring" doc:"current radius of the search area in metres, around chase.from"`
		Chase  alerts.ShownChase `json:"chase"`
		Inside int               `json:"inside" doc:"number of stations and grids already within the search area"`
		Next   []ChaseSpot       `json:"next" doc:"those in the reported direction first, then those to the side, each by time; none that lie behind"`
		Ahead  []string          `json:"ahead,omitempty" doc:"names of the nearest places in the reported direction that are within the search area already"`
	}
}

func (s *dispatchServer) chase(_ context.Context, c *call, in *chaseInput) (*chaseOutput, error) {
	i, ok := s.incidents.Incident(in.ID)
	if !ok {
		return nil, unknownIncident()
	}
	shown, ok := s.county.Rules().Redact(c.who.Subject, i)
	if !ok {
		return nil, unknownIncident()
	}
	chase := s.county.Rules().ChaseOf(i)
	if shown.Chase == nil || chase == nil {
		return nil, api.NewProblem(http.StatusNotFound, "no_chase", "the incident has no search, or it is over", "categories with `chase` in GET /v1/rules have one").At("path.id")
	}
	now := s.now()
	out := &chaseOutput{}
	out.Body.Now, out.Body.Ring, out.Body.Chase = alerts.Stamp(now), chase.Radius(now), *shown.Chase
	if in.asked() {
		out.Body.Chase.Sightings = nil
	}
	full := shown.ShownFull != nil
	spots := s.homes.spots(s.county.Territory())
	ahead := chase.ReachedAhead(spots, now)
	for _, spot := range ahead[:min(len(ahead), namedAhead)] {
		out.Body.Ahead = append(out.Body.Ahead, spot.Name)
	}
	next, inside := chase.Arrivals(spots, now, time.Duration(in.Within)*time.Minute)
	out.Body.Inside, out.Body.Next = inside, []ChaseSpot{}
	for _, a := range next {
		out.Body.Next = append(out.Body.Next, ChaseSpot{a.Name, a.Kind, a.At, alerts.Stamp(a.When), a.When.Sub(now).Seconds(), a.Likely && full})
	}
	return out, nil
}
