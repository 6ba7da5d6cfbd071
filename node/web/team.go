package web

import (
	"context"
	"net/http"
	"slices"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

const offerDoc = "The sector of a search that you were given, else the nearest free one, or one with the fewest searchers if none is free. For people who have accepted the alarm. " +
	"For 30 seconds this station offers others another one, if it can. Take it with an event of kind `sector_marked`, and ask again when you are given one or `team.free` of the incident changes."

// teamServer answers what the people of an alarm ask about its sectors.
type teamServer struct {
	county    County
	incidents Incidents
	maps      Maps
	now       func() time.Time
	log       *zap.Logger
	offers    *offers
	dividing  chan struct{} // held during a division: the other core is for alarms
}

func newTeamServer(p *parts) *teamServer {
	return &teamServer{
		county: p.county, incidents: p.incidents, maps: p.maps, now: p.now, log: p.log,
		offers: &offers{to: map[alerts.PersonID]standingOffer{}}, dividing: make(chan struct{}, 1),
	}
}

func (s *teamServer) routes(r *router) {
	offer := get("/v1/incidents/{id}/offer", "get-sector-offer", "Get the sector that you should search next", "incidents")
	offer.Description = offerDoc
	add(r, signedIn, offer, s.offer)
	division := get("/v1/incidents/{id}/division", "get-division", "Get a proposal of sectors for a search", "incidents")
	division.Description = divisionDoc
	add(r, signedIn, division, s.division)
}

// team returns the team of an open alarm that the caller may see.
func (s *teamServer) team(c *call, id alerts.IncidentID) (*alerts.Incident, *alerts.Team, error) {
	i, ok := s.incidents.Incident(id)
	if !ok || s.county.Rules().ClassOf(c.who.Subject, i) == "" {
		return nil, nil, unknownIncident()
	}
	t := s.county.Rules().TeamOf(i)
	if t == nil {
		return nil, nil, api.NewProblem(http.StatusConflict, string(alerts.Ended), "the incident has no open alarm", "there is nothing to search").At("path.id")
	}
	return i, t, nil
}

type offerInput struct {
	ID   alerts.IncidentID `path:"id" maxLength:"64"`
	From string            `query:"from" maxLength:"60" example:"116.5,39.32" doc:"where you are: longitude,latitude in WGS-84; absent: the likeliest sector is offered"`
	Not  []alerts.SectorID `query:"not" maxItems:"10" doc:"sectors that you have given back: they are offered last"`
}

// SectorOffer is what a searcher is offered.
type SectorOffer struct {
	Sector *alerts.ShownSector `json:"sector,omitempty" doc:"without its searchers; absent: nothing is left to search"`
	Shared bool                `json:"shared,omitempty" doc:"no sector is free, and others search this one already"`
}

type offerOutput struct{ Body SectorOffer }

func (s *teamServer) offer(_ context.Context, c *call, in *offerInput) (*offerOutput, error) {
	i, t, err := s.team(c, in.ID)
	if err != nil {
		return nil, err
	}
	if !i.Answers[c.who.Person].Coming() {
		return nil, api.NewProblem(http.StatusConflict, "not_coming", "sectors are offered to people who have accepted the alarm", "accept it first").At("path.id")
	}
	var from *alerts.Point
	if in.From != "" {
		at, err := parsePoint(in.From, "query.from")
		if err != nil {
			return nil, err
		}
		from = &at
	}
	out := &offerOutput{}
	if one := s.offers.next(t, c.who.Person, from, in.Not); one != nil {
		out.Body = SectorOffer{Sector: &alerts.ShownSector{ID: one.ID, Name: one.Name, Outline: one.Outline}, Shared: !one.Free()}
	}
	return out, nil
}

// checkSearcher refuses to give a sector to somebody who would not know of it.
func checkSearcher(p alerts.PersonID, i *alerts.Incident) error {
	if i.Answers[p].Coming() {
		return nil
	}
	return api.NewProblem(http.StatusConflict, "not_coming", "the person has not accepted the alarm", "choose somebody among its responders").At("body.person")
}

// checkLeader refuses to hand the lead to somebody who would not know of it.
func (s *actionServer) checkLeader(b *alerts.Led, i *alerts.Incident) error {
	if b.Person == "" {
		return nil
	}
	p, known := s.county.Person(b.Person)
	switch {
	case !known:
		return unknownPerson("body.person")
	case len(p.Roles) == 0:
		return hasLeft("body.person")
	case !i.Answers[p.ID].Coming() && !(alerts.Subject{Roles: p.Roles, Bounds: p.Bounds}).Within(i.Raised.Place).Dispatches():
		return api.NewProblem(http.StatusConflict, "not_coming", "the person has not accepted the alarm", "choose somebody among its responders, or a dispatcher").At("body.person")
	}
	return nil
}

// completeSectors numbers new sectors, and refuses those that lie outside the county.
func (s *actionServer) completeSectors(b *alerts.SectorsDrawn, i *alerts.Incident) error {
	b.First = 1
	if t := s.county.Rules().TeamOf(i); t != nil {
		b.First = t.NextNumber()
	}
	for _, o := range b.Outlines {
		if corners := o.Corners(); len(corners) > 0 && !slices.ContainsFunc(corners, func(p alerts.Point) bool { return !s.county.Territory().FarFromCounty(p) }) {
			return api.NewProblem(http.StatusUnprocessableEntity, "no_place", "a sector lies far from the county", "encode latitude before longitude, with five decimals").At("body.outlines")
		}
	}
	return nil
}
