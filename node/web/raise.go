package web

import (
	"context"
	"strconv"
	"strings"
	"time"

	"github.com/google/uuid"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/submit/intake"
)

// maxWait bounds Prefer: wait=N, and so the time that a request is held.
const maxWait = 20 * time.Second

const raiseDoc = "Raises an alert. Answers within 500 ms and says how it is stored: `here` (on this station's disk), `near` (number of other " +
	"stations that stored it), `recorded` (in the cell's replicated record). `sent` is the number of stations it was sent to. " +
	"`dropped` names the details that it was taken without. " +
	"Repeating a request with the same `id`, at any station, returns the same alert with `again` set. " +
	"`Prefer: wait=N` waits up to N seconds (20 at most) until it is recorded. An alert does not replace a call to 110."

type raiseInput struct {
	Prefer string `header:"Prefer" maxLength:"100" doc:"wait=N waits up to N seconds until the event is recorded"`
	Body   api.RaiseRequest
}

type submittedOutput struct {
	Applied  string `header:"Preference-Applied"`
	Location string `header:"Location"`
	Timing   string `header:"Server-Timing" doc:"of an alert: total;dur=N, the milliseconds that the station took"`
	Body     api.Submitted
}

func (s *Server) raise(ctx context.Context, c *call, in *raiseInput) (_ *submittedOutput, err error) {
	b := &in.Body
	blankToEmpty(b)
	refund, err := s.limitReport(c, b.ID, b.Category)
	if err != nil {
		return nil, err
	}
	defer func() {
		if err != nil {
			refund()
		}
	}()
	if b.ID == "" {
		b.ID = uuid.NewString()
	}
	keeping, cancel := context.WithDeadline(ctx, c.arrived.Add(api.KeepWait)) // what it has waited for until the disk is asked counts, too
	defer cancel()
	t, err := s.intake.Raise(keeping, c.who.Subject, b.ID, s.reportOf(in))
	if err != nil {
		return nil, err
	}
	out, err := s.respond(ctx, in.Prefer, t)
	if err == nil {
		out.Timing = "total;dur=" + strconv.FormatFloat(time.Since(c.arrived).Seconds()*1000, 'f', 1, 64)
	}
	return out, err
}

func (s *Server) reportOf(in *raiseInput) intake.Report {
	b := &in.Body
	r := intake.Report{
		Category: b.Category, Place: b.Place, Note: b.Note, Source: b.Source, Drill: b.Drill, Silent: b.Silent, FoundDuring: b.Of,
		Grade: b.Grade, Outside: b.Outside, TestNotifiers: b.Notify,
		Wished: b.Wished, Called: b.Called, Answers: b.Answers, Caller: b.Caller,
	}
	if b.Station != "" {
		r.Scanned = new(s.codeStation(b.Station))
	}
	return r
}

// trackedStation has the hub tell the maker of each event how it is stored.
type trackedStation struct {
	Station
	server *Server
}

// Now implements intake.Station.
func (s trackedStation) Now() time.Time { return s.server.now() }

// Raise implements intake.Station.
func (s trackedStation) Raise(ctx context.Context, by alerts.Subject, clientID string, r alerts.Raised) (api.Submitted, error) {
	t, err := s.Station.Raise(ctx, by, clientID, r)
	if err == nil {
		s.server.hub.TrackEvent(t, by.Person)
	}
	return t, err
}

// Do implements intake.Station. It counts a failure, since the request succeeds without this event.
func (s trackedStation) Do(ctx context.Context, by alerts.Subject, in alerts.IncidentID, clientID string, saw *alerts.Hash, b alerts.Body) (api.Submitted, error) {
	t, err := s.Station.Do(ctx, by, in, clientID, saw, b)
	if err != nil {
		s.server.recordProblem(problemOf(err), err)
		return t, err
	}
	s.server.hub.TrackEvent(t, by.Person)
	return t, nil
}

// respond returns how an event is stored, after waiting as the client prefers.
func (s *Server) respond(ctx context.Context, prefer string, t api.Submitted) (*submittedOutput, error) {
	out := &submittedOutput{Location: "/v1/incidents/" + string(t.Incident), Body: t}
	wait, given := parsePrefer(prefer)
	if !given {
		return out, nil
	}
	out.Applied = "wait=" + strconv.Itoa(int(wait.Seconds()))
	k, refusal := s.hub.Await(ctx, t.Event, wait)
	if refusal != nil {
		return nil, refusal
	}
	if k != nil {
		out.Body.Kept = *k
	}
	return out, nil
}

// parsePrefer reads Prefer: wait=N (RFC 7240), up to maxWait. It ignores other and invalid preferences, as the RFC
// requires.
func parsePrefer(prefer string) (time.Duration, bool) {
	for part := range strings.SplitSeq(prefer, ",") {
		name, value, ok := strings.Cut(strings.TrimSpace(part), "=")
		if !ok || !strings.EqualFold(strings.TrimSpace(name), "wait") {
			continue
		}
		value, _, _ = strings.Cut(value, ";")
		n, err := strconv.ParseUint(strings.Trim(strings.TrimSpace(value), `"`), 10, 32)
		if err != nil {
			return 0, false
		}
		return min(time.Duration(n)*time.Second, maxWait), true
	}
	return 0, false
}
