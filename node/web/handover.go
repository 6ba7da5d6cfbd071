package web

import (
	"context"
	"net/http"
	"slices"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

const (
	desksDoc = "Who holds the desk of each post, who is taking it over, and who is on duty now according to the roster. For dispatchers, " +
		"police, auditors and admins."
	startHandoverDoc = "Starts a hand-over. The new holder acknowledges every open incident (`taken_on` events with this event as " +
		"`taking`), then finishes it. Only one person at a time can take a desk over: a second one gets 409, and `lost` names the first. " +
		"`withdrawn` cancels the hand-over; whoever started it, the current holder and the centres may do so."
	finishHandoverDoc = "Finishes a hand-over. Answers 409 `lacking` while open incidents of the post's cell are not acknowledged, including " +
		"new ones; `missing` lists them. It takes effect when it is recorded."
	handoverDoc = "The open incidents that are handed over with a desk, the notes on each since the last hand-over, and which are acknowledged. " +
		"For dispatchers and auditors."
)

type desksOutput struct {
	Body struct {
		Desks []api.ShownDesk `json:"desks"`
	}
}

func (s *dutyServer) desks(_ context.Context, c *call, _ *struct{}) (*desksOutput, error) {
	if err := alerts.MayReadRoster(c.who.Subject); err != nil {
		return nil, err
	}
	out := &desksOutput{}
	out.Body.Desks = s.views.OutlookOf(c.who.Subject).Desks(s.views.Desks(s.views.Posts(), s.now()))
	return out, nil
}

type startHandoverInput struct {
	Post   alerts.StationID `path:"post" maxLength:"64"`
	Prefer string           `header:"Prefer" maxLength:"100" doc:"wait=N waits up to N seconds (20 at most) until the event is recorded"`
	Body   struct {
		ID        string `json:"id,omitempty" maxLength:"64" doc:"client-generated id; a retry with the same id starts no second hand-over"`
		Withdrawn bool   `json:"withdrawn,omitempty"`
	}
}

func (s *dutyServer) startHandover(ctx context.Context, c *call, in *startHandoverInput) (*submittedOutput, error) {
	if err := s.knownPost(in.Post); err != nil {
		return nil, err
	}
	if c.who.Dispatches() && !in.Body.Withdrawn && !s.views.OutlookOf(c.who.Subject).Among(in.Post).Dispatches() {
		return nil, api.NewProblem(http.StatusForbidden, "forbidden", "this desk is outside your area", "take the desk of your own post, or ask an admin to widen your area").At("path.post")
	}
	return s.decisions.govern(ctx, c, in.Prefer, in.Body.ID, &alerts.DeskAsked{Post: in.Post, Withdrawn: in.Body.Withdrawn})
}

type finishHandoverInput struct {
	Post   alerts.StationID `path:"post" maxLength:"64"`
	Prefer string           `header:"Prefer" maxLength:"100" doc:"wait=N waits up to N seconds (20 at most) until the event is recorded"`
	Body   struct {
		ID     string      `json:"id,omitempty" maxLength:"64" doc:"client-generated id; a retry with the same id has no further effect"`
		Taking alerts.Hash `json:"taking" doc:"the event that started the hand-over"`
		Words  string      `json:"words,omitempty" maxLength:"2000" doc:"note on the shift as a whole"`
	}
}

func (s *dutyServer) finishHandover(ctx context.Context, c *call, in *finishHandoverInput) (*submittedOutput, error) {
	if err := s.knownPost(in.Post); err != nil {
		return nil, err
	}
	return s.decisions.govern(ctx, c, in.Prefer, in.Body.ID, &alerts.DeskTaken{Post: in.Post, Taking: in.Body.Taking, Words: in.Body.Words})
}

// knownPost refuses a station without a desk.
func (s *dutyServer) knownPost(id alerts.StationID) error {
	posts := s.views.Posts()
	if slices.Contains(posts, id) {
		return nil
	}
	p := api.NewProblem(http.StatusUnprocessableEntity, "unknown_post", "the county has no post "+string(id)+" with a desk", "use one of the known posts").At("path.post")
	for _, post := range posts {
		p.Known = append(p.Known, string(post))
	}
	return p
}

// HandoverIncident is one open incident of a hand-over.
type HandoverIncident struct {
	Incident     alerts.Shown     `json:"incident"`
	Said         []HandoverNote   `json:"said" doc:"notes for the next holder since the last hand-over"`
	Acknowledged *alerts.ShownRef `json:"acknowledged,omitempty" doc:"by whoever is taking the desk over"`
	Provisional  bool             `json:"provisional,omitempty" doc:"the acknowledgement is not recorded yet"`
	Words        string           `json:"words,omitempty" doc:"note added to the acknowledgement"`
}

// HandoverNote is a note on an incident for the next holder of the desk.
type HandoverNote struct {
	By    alerts.PersonID `json:"by"`
	At    alerts.Stamp    `json:"at"`
	Words string          `json:"words"`
}

type handoverInput struct {
	Minimal
	Post alerts.StationID `path:"post" maxLength:"64"`
}

type handoverOutput struct {
	Body struct {
		Desk      api.ShownDesk      `json:"desk"`
		Incidents []HandoverIncident `json:"matters" doc:"open incidents of the post's cell, oldest first"`
		Left      int                `json:"left" doc:"number of incidents not acknowledged yet"`
		At        alerts.Stamp       `json:"at"`
	}
}

func (s *dutyServer) handover(_ context.Context, c *call, in *handoverInput) (*handoverOutput, error) {
	if err := alerts.MayReadHandover(c.who.Subject); err != nil {
		return nil, err
	}
	if err := s.knownPost(in.Post); err != nil {
		return nil, err
	}
	out := &handoverOutput{}
	now := s.now()
	out.Body.At, out.Body.Desk = alerts.Stamp(now), s.views.OutlookOf(c.who.Subject).Desks(s.views.Desks([]alerts.StationID{in.Post}, now))[0]
	out.Body.Incidents = []HandoverIncident{}
	desk, cell := s.county.Desks()[in.Post], cellOf(s.members, in.Post)
	for _, i := range s.incidents.Open() {
		if i.Cell != cell || !i.InHandover() || alerts.MayReadHandover(c.who.Within(i.Raised.Place)) != nil {
			continue
		}
		shown, ok := s.county.Rules().Show(c.who.Subject, i, s.responders.Responder, s.responders.Router())
		if !ok {
			continue
		}
		s.views.NoteListed(c.who.Subject, s.county.Rules().ClassOf(c.who.Subject, i), i)
		m := HandoverIncident{Incident: in.of(shown), Said: []HandoverNote{}}
		for _, l := range i.Briefings(in.Post, desk.Held) {
			b, _ := l.Event.Body.(*alerts.Briefed)
			m.Said = append(m.Said, HandoverNote{l.Event.Actor, alerts.Stamp(l.At), b.Words})
		}
		if desk.Incoming != nil {
			if l := i.AcknowledgedBy(desk.Incoming.Event, desk.Incoming.By); l != nil {
				b, _ := l.Event.Body.(*alerts.TakenOn)
				m.Acknowledged = &alerts.ShownRef{Event: l.Event.ID, By: l.Event.Actor, At: alerts.Stamp(l.At), Kind: l.Event.Kind}
				m.Words, m.Provisional = b.Words, l.Provisional
			} else {
				out.Body.Left++
			}
		}
		out.Body.Incidents = append(out.Body.Incidents, m)
	}
	return out, nil
}

func cellOf(members Members, post alerts.StationID) alerts.CellID {
	for _, st := range members.Stations() {
		if st.ID == post {
			return st.Cell
		}
	}
	return ""
}
