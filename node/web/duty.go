package web

import (
	"time"

	"hivemesh/node/web/internal/disclose"
)

// dutyServer serves rosters, desks and their hand-over.
type dutyServer struct {
	members    Members
	county     County
	incidents  Incidents
	responders Responders
	registry   PeopleRegistry
	views      *disclose.Views
	decisions  *decisions
	now        func() time.Time
}

func newDutyServer(p *parts) *dutyServer {
	return &dutyServer{
		members: p.members, county: p.county, incidents: p.incidents, responders: p.responders, registry: p.registry, views: p.views,
		decisions: p.decisions, now: p.now,
	}
}

func (s *dutyServer) routes(r *router) {
	add(r, signedIn, withDoc(get("/v1/roster", "get-roster", "Get the roster and its gaps", "duty"), rosterDoc), s.roster)
	add(r, signedIn, get("/v1/roster/mine", "my-slots", "List my shifts", "duty"), s.mySlots)
	add(r, signedIn, withDoc(post("/v1/roster", "plan-roster", "Plan a post's roster", 202, "duty"), planDoc), s.planRoster)
	add(r, signedIn, withDoc(get("/v1/desks", "list-desks", "List desks and who holds them", "duty"), desksDoc), s.desks)
	add(r, signedIn, withDoc(post("/v1/desks/{post}/ask", "ask-desk", "Start taking over a desk", 202, "duty"), startHandoverDoc), s.startHandover)
	add(r, signedIn, withDoc(post("/v1/desks/{post}/take", "take-desk", "Finish taking over a desk", 202, "duty"), finishHandoverDoc), s.finishHandover)
	add(r, signedIn, withDoc(get("/v1/desks/{post}/handover", "get-handover", "Get what a desk is handed over with", "duty"), handoverDoc), s.handover)
}
