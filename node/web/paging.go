package web

import (
	"context"
	"strings"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

const earlierDoc = "Pages of the timeline or thread that `earlier` of an incident stands for. A page has 20 lines, and the oldest is page 0. " +
	"Use a page only if its digest is the one in `earlier`; otherwise the incident has changed, and you need its present state first. " +
	"A digest depends only on what the person is shown, so a page can be kept across connections and stations."

// Minimal lets a client ask for incidents in pages. It is a header, because older stations refuse unknown query parameters.
type Minimal struct {
	Prefer string `header:"Prefer" maxLength:"100" doc:"return=minimal leaves out what grows with an incident's history: the older part of timeline and thread (see earlier), or the marks of a forecast"`
}

// asked reports whether the header has return=minimal (RFC 7240).
func (m Minimal) asked() bool {
	for preference := range strings.SplitSeq(m.Prefer, ",") {
		preference, _, _ = strings.Cut(preference, ";")
		name, value, _ := strings.Cut(preference, "=")
		if strings.EqualFold(strings.TrimSpace(name), "return") {
			return strings.Trim(value, ` "`) == "minimal"
		}
	}
	return false
}

// of returns an incident as it was asked for.
func (m Minimal) of(shown alerts.Shown) alerts.Shown {
	if !m.asked() {
		return shown
	}
	return alerts.InPages(shown, nil).Shown
}

type earlierInput struct {
	ID    alerts.IncidentID `path:"id" maxLength:"64"`
	List  string            `query:"list" enum:"timeline,thread" default:"timeline"`
	From  int               `query:"from" minimum:"0" maximum:"1000000" default:"0" doc:"the first page"`
	Pages int               `query:"pages" minimum:"1" maximum:"50" default:"1"`
}

type earlierOutput struct{ Body api.PagesResponse }

// earlier shows no more than a list of incidents does, and is recorded like one.
func (s *incidentServer) earlier(_ context.Context, c *call, in *earlierInput) (*earlierOutput, error) {
	i, ok := s.incidents.Incident(in.ID)
	if !ok {
		return nil, incidentGone(s.county, s.incidents, c.who.Subject, in.ID)
	}
	rules := s.county.Rules()
	shown, ok := rules.Show(c.who.Subject, i, s.responders.Responder, nil)
	if !ok {
		return nil, unknownIncident()
	}
	s.views.NoteListed(c.who.Subject, rules.ClassOf(c.who.Subject, i), i)
	pagesOf := shown.TimelinePages
	if in.List == "thread" {
		pagesOf = shown.ThreadPages
	}
	return &earlierOutput{api.PagesResponse{Pages: append([]alerts.ShownPage{}, pagesOf(in.From, min(in.Pages, api.MaxPages))...)}}, nil
}
