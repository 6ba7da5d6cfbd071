package web

import (
	"context"
	"net/http"
	"slices"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/incident/intake"
)

const (
	reviewsDoc = "For members of a review group: what was resolved in their village and is not archived yet, the latest report first. " +
		"It names no person and has nothing that a reporter or handler wrote. The list is empty for everybody else."
	askReopenDoc = "Adds the event reopen_asked. The desk reopens the incident or declines; GET /v1/reviews shows which. " +
		"The answer does not name the incident, and no frames follow it."
)

// reviewServer serves the review groups of villages. No answer of it may contain an incident's id: the number on the receipt
// follows from it, and shows its progress at the village's kiosk.
type reviewServer struct {
	members   Members
	homes     homes
	county    County
	incidents Incidents
	submitter Submitter
}

func newReviewServer(p *parts) *reviewServer {
	return &reviewServer{members: p.members, homes: p.homes, county: p.county, incidents: p.incidents, submitter: p.submitter}
}

func (s *reviewServer) routes(r *router) {
	add(r, signedIn, withDoc(get("/v1/reviews", "list-reviews", "List what your village's review group looks at", "incidents"), reviewsDoc), s.list)
	add(r, signedIn, withDoc(post("/v1/reviews/{key}/reopen", "ask-to-reopen", "Ask the desk to reopen a reviewed incident", http.StatusAccepted, "incidents"), askReopenDoc), s.ask)
}

// ReviewsResponse is the answer of GET /v1/reviews.
type ReviewsResponse struct {
	Reviews    []alerts.Review `json:"reviews"`
	Incomplete bool            `json:"incomplete,omitempty" doc:"some may be missing: this station does not follow your village's cell, could not read its disk, or has more than one answer holds"`
}

type reviewsOutput struct{ Body ReviewsResponse }

func (s *reviewServer) list(_ context.Context, c *call, _ *struct{}) (*reviewsOutput, error) {
	out := &reviewsOutput{Body: ReviewsResponse{Reviews: []alerts.Review{}}}
	rules := s.county.Rules()
	who, headers, complete := s.reviewer(rules, c.who.Subject)
	understood := s.members.Understands(alerts.FormatAffairs)
	for _, h := range headers {
		i, ok := s.incidents.Incident(h.ID)
		if !ok {
			_, archived := s.incidents.Archived(h.ID)
			complete = complete && archived
			continue
		}
		v, ok := rules.ReviewOf(who, i)
		if !ok {
			continue
		}
		if len(out.Body.Reviews) == maxPage {
			complete = false
			break
		}
		v.MayAsk = v.MayAsk && understood
		out.Body.Reviews = append(out.Body.Reviews, v)
	}
	out.Body.Incomplete = !complete
	return out, nil
}

// reviewer returns who asks, and the incidents of the categories that he reviews. complete is false if some of his village's may be
// missing.
func (s *reviewServer) reviewer(rules *alerts.Rules, subject alerts.Subject) (who alerts.Reviewer, headers []alerts.IncidentHeader, complete bool) {
	reviews := map[string]bool{}
	for id := range rules.Categories {
		if subject.Has(rules.Reviewers(id)...) {
			reviews[id] = true
		}
	}
	home, known := s.homes.find(subject.Home)
	if len(reviews) == 0 || !known {
		return who, nil, len(reviews) == 0
	}
	who = alerts.Reviewer{Subject: subject, Territory: s.county.Territory()}
	if !home.Kind.Trusted() {
		who.Box = home.ID
	}
	if at, ok := intake.StationPlace(who.Territory, home); ok {
		who.Village = who.Territory.VillageOf(at)
	}
	followed := s.county.Cells() // of other cells a station has a few events only
	for h := range latestFirst(s.incidents, "", false) {
		if h.Unmerged {
			m, ok := s.incidents.Incident(h.ID)
			if !ok {
				return who, nil, false // it may be what keeps another one from him
			}
			who.Unmerged = append(who.Unmerged, m)
		}
		if reviews[h.Category] && slices.Contains(followed, h.Cell) {
			headers = append(headers, h)
		}
	}
	return who, headers, home.Cell == "" || slices.Contains(followed, home.Cell)
}

type askReopenInput struct {
	Key  string `path:"key" maxLength:"64"`
	Body struct {
		Kind   alerts.Kind `json:"kind" enum:"reopen_asked"`
		ID     string      `json:"id" pattern:"^[A-Za-z0-9._:-]{1,64}$" doc:"client-generated id; a retry with the same id adds no second event"`
		Reason string      `json:"reason"`
	}
}

type askReopenOutput struct{ Body api.Submitted }

func (s *reviewServer) ask(ctx context.Context, c *call, in *askReopenInput) (*askReopenOutput, error) {
	rules := s.county.Rules()
	if err := rules.May(c.who.Subject, alerts.Action(alerts.KindReopenAsked), nil); err != nil {
		return nil, err
	}
	who, headers, _ := s.reviewer(rules, c.who.Subject)
	k := slices.IndexFunc(headers, func(h alerts.IncidentHeader) bool { return alerts.ReviewKey(h.ID) == in.Key })
	if k < 0 {
		return nil, unknownIncident()
	}
	i, ok := s.incidents.Incident(headers[k].ID)
	if ok {
		_, ok = rules.ReviewOf(who, i)
	}
	if !ok {
		return nil, unknownIncident()
	}
	body := &alerts.ReopenAsked{Reason: in.Body.Reason}
	t, err := s.submitter.Do(ctx, c.who.Subject, i.ID, in.Body.ID, nil, body)
	if err != nil {
		return nil, err
	}
	t.Incident = ""
	return &askReopenOutput{Body: t}, nil
}
