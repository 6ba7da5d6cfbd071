package web

import (
	"context"
	"iter"
	"net/http"
	"strings"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/incident/intake"
	"hivemesh/node/web/internal/disclose"
	"hivemesh/node/web/internal/session"
)

// maxPage bounds the incidents in one answer.
const maxPage = 500

// incidentServer shows current incidents.
type incidentServer struct {
	county     County
	incidents  Incidents
	responders Responders
	deliveries Deliveries
	views      *disclose.Views
	rateLimits *session.Limits
	recorder   *readRecorder
	now        func() time.Time
}

func newIncidentServer(p *parts) *incidentServer {
	return &incidentServer{
		county: p.county, incidents: p.incidents, responders: p.responders, deliveries: p.deliveries, views: p.views,
		rateLimits: p.rateLimits, recorder: p.recorder, now: p.now,
	}
}

func (s *incidentServer) routes(r *router) {
	add(r, signedIn, get("/v1/incidents", "list-incidents", "List incidents", "incidents"), s.listIncidents)
	add(r, signedIn, get("/v1/incidents/{id}", "get-incident", "Get an incident", "incidents"), s.incident)
	earlier := get("/v1/incidents/{id}/earlier", "get-earlier", "Get earlier pages of an incident's timeline or thread", "incidents")
	earlier.Description = earlierDoc
	add(r, signedIn, earlier, s.earlier)
	due := get("/v1/due", "list-due", "List tasks that are due", "incidents")
	due.Description = dueDoc
	add(r, signedIn, due, s.due)
	similar := get("/v1/incidents/{id}/similar", "similar-incidents", "List possible duplicates of an incident, and what was merged into it", "incidents")
	similar.Description = similarDoc
	add(r, signedIn, similar, s.similar)
	add(r, signedIn, get("/v1/similar", "all-similar", "List possible duplicates among all open incidents", "incidents"), s.allSimilar)
	add(r, signedIn, get("/v1/events/{hash}", "get-event", "Get how an event is stored", "incidents"), s.event)
}

type incidentsInput struct {
	Minimal
	Open     bool              `query:"open" doc:"only open incidents"`
	Category string            `query:"category" maxLength:"40"`
	Number   string            `query:"number" maxLength:"9" pattern:"^[0-9]{4} ?[0-9]{4}$" doc:"the number on a receipt"`
	Waiting  bool              `query:"waiting" doc:"only closed incidents that wait for you to verify them, make the follow-up call or answer a request to reopen them"`
	Troubles bool              `query:"troubles" doc:"only incidents about troubles of stations, which admins alone see"`
	Limit    int               `query:"limit" minimum:"1" maximum:"500" default:"100"`
	Before   alerts.IncidentID `query:"before" maxLength:"64" doc:"last id of the previous page"`
}

type incidentsOutput struct{ Body api.IncidentsResponse }

// headersPerRead is how many headers are read at once: an answer that needs few of them does not copy all.
const headersPerRead = 256

// latestFirst yields the headers of the incidents seen before one (empty: of all), the latest first.
func latestFirst(incidents Incidents, before alerts.IncidentID, open bool) iter.Seq[alerts.IncidentHeader] {
	return func(yield func(alerts.IncidentHeader) bool) {
		for {
			page := incidents.HeadersBefore(before, open, headersPerRead)
			for _, b := range page {
				if !yield(b) {
					return
				}
			}
			if len(page) < headersPerRead {
				return
			}
			before = page[len(page)-1].ID
		}
	}
}

func (s *incidentServer) listIncidents(_ context.Context, c *call, in *incidentsInput) (*incidentsOutput, error) {
	rules := s.county.Rules()
	if _, known := rules.Categories[in.Category]; in.Category != "" && !known {
		return nil, intake.UnknownCategory(rules, in.Category).At("query.category")
	}
	if in.Number != "" {
		if err := s.limitNumberLookup(c.who); err != nil {
			return nil, err
		}
	}
	out := &incidentsOutput{}
	out.Body.Incidents = []alerts.Shown{}
	out.Body.Cursor = map[alerts.CellID]string{}
	for _, cell := range s.county.Cells() { // before the incidents are listed, so that no change is skipped
		out.Body.Cursor[cell] = s.incidents.Cursor(cell).String()
	}
	number := strings.ReplaceAll(in.Number, " ", "")
	for b := range latestFirst(s.incidents, in.Before, in.Open) {
		if number != "" && alerts.Number(b.ID) != number {
			continue
		}
		if in.Category != "" && b.Category != in.Category {
			continue
		}
		if in.Troubles && !strings.HasPrefix(b.Category, alerts.TroublePrefix) {
			continue
		}
		if in.Waiting && !b.Status.Waits() && !b.ReopenAsked {
			continue
		}
		i, ok := s.incidents.Incident(b.ID)
		if !ok {
			_, archived := s.incidents.Archived(b.ID) // in the meantime
			out.Body.Incomplete = out.Body.Incomplete || !archived
			continue
		}
		shown, ok := s.listed(c.who, i, number != "")
		if !ok || in.Category != "" && shown.Category != in.Category { // the filter must not tell what a correction has sealed
			continue
		}
		if in.Waiting && (shown.ShownNext == nil || shown.Waiting == "") {
			continue
		}
		if len(out.Body.Incidents) == min(in.Limit, maxPage) {
			out.Body.More = true
			break
		}
		out.Body.Incidents = append(out.Body.Incidents, in.of(shown))
		s.views.NoteListed(c.who.Subject, rules.ClassOf(c.who.Subject, i), i)
	}
	return out, nil
}

type incidentInput struct {
	ID alerts.IncidentID `path:"id" maxLength:"64"`
}

type openIncidentInput struct {
	Minimal
	ID  alerts.IncidentID `path:"id" maxLength:"64"`
	Why string            `query:"why" enum:"handling,check,audit,requested" doc:"why you open it, if it is sealed: this is recorded"`
}

type incidentOutput struct{ Body api.IncidentDetail }

func (s *incidentServer) incident(_ context.Context, c *call, in *openIncidentInput) (*incidentOutput, error) {
	i, ok := s.incidents.Incident(in.ID)
	if !ok {
		return nil, incidentGone(s.county, s.incidents, c.who.Subject, in.ID)
	}
	rules := s.county.Rules()
	shown, ok := rules.Show(c.who.Subject, i, s.responders.Responder, s.responders.Router())
	if !ok {
		return nil, unknownIncident()
	}
	s.recorder.recordIncidentRead(c.who.Subject, i, in.Why)
	s.views.AddActions(c.who.Subject, i, &shown)
	out := &incidentOutput{Body: api.IncidentDetail{Shown: in.of(shown)}}
	out.Body.Jurisdiction = s.jurisdiction(c.who, i)
	if rules.MaySeeReceipts(c.who.Subject, i) {
		for _, w := range i.Waves {
			out.Body.Receipts = append(out.Body.Receipts, disclose.WaveReceipts(i, w.Number, s.deliveries.Receipts(i.ID, w.Number)))
		}
	}
	if alerts.Full(rules.ClassOf(c.who.Subject, i)) || i.InHand(c.who.Person) {
		out.Body.LedTo = s.relatedTo(c.who.Subject, i)
	}
	out.Body.OpenHere = alerts.OpenOnRound(rules, s.county.Territory(), c.who.Subject, i, func(yield func(*alerts.Incident) bool) {
		for b := range latestFirst(s.incidents, "", true) {
			if o, ok := s.incidents.Incident(b.ID); ok && !yield(o) {
				return
			}
		}
	})
	if shown.Mine != nil && shown.Mine.Raised {
		out.Body.GoesOn = s.mergedStatus(c.who.Person, i)
		if root := mergeTarget(s.incidents, i); root != i { // the reporter sees who is coming to the incident that is worked on
			if on, ok := rules.Show(c.who.Subject, root, s.responders.Responder, s.responders.Router()); ok {
				out.Body.Coming, out.Body.OnScene, out.Body.Responders = on.Coming, on.OnScene, on.Responders
			}
		}
		if k, ok := s.incidents.Kept(i.First); ok {
			out.Body.Kept = &k
		}
	}
	return out, nil
}

type eventInput struct {
	Hash string `path:"hash" minLength:"64" maxLength:"64" pattern:"^[0-9a-f]+$"`
}

type eventOutput struct{ Body api.EventResponse }

// event returns how an event is stored. Only people who were given its hash can ask, and the answer says nothing about
// the incident.
func (s *incidentServer) event(_ context.Context, _ *call, in *eventInput) (*eventOutput, error) {
	var h alerts.Hash
	if err := h.UnmarshalText([]byte(in.Hash)); err != nil {
		return nil, api.NewProblem(http.StatusUnprocessableEntity, "invalid", err.Error(), "give 64 hex digits").At("path.hash")
	}
	k, ok := s.incidents.Kept(h)
	if !ok {
		return nil, api.NewProblem(http.StatusNotFound, "unknown_event", "this station does not know the event", "it may still be on the way; ask again").At("path.hash")
	}
	out := &eventOutput{}
	out.Body.Event, out.Body.Kept = h, k
	return out, nil
}

// jurisdiction is who is responsible for the incident's place; nil unless w sees the incident in full.
func (s *incidentServer) jurisdiction(w *session.Principal, i *alerts.Incident) *alerts.Jurisdiction {
	rules := s.county.Rules()
	if !alerts.Full(rules.ClassOf(w.Subject, i)) {
		return nil
	}
	j := s.county.Territory().Jurisdiction(i.Raised.Place, rules.LevelOf(i))
	return &j
}
