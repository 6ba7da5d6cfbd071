package web

import (
	"context"
	"strconv"
	"time"

	"github.com/google/uuid"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/incident/intake"
)

const raiseDoc = "Raises an alert. Answers within 500 ms and says how it is stored: `here` (on this station's disk), `near` (number of other " +
	"stations that stored it), `recorded` (in the cell's replicated record). `sent` is the number of stations it was sent to. " +
	"`dropped` names the details that it was taken without. " +
	"Repeating a request with the same `id`, at any station, returns the same alert with `again` set. " +
	"`Prefer: wait=N` waits up to N seconds (20 at most) until it is recorded. An alert does not replace a call to 110."

// raiseServer takes alerts.
type raiseServer struct {
	homes     homes
	county    County
	incidents Incidents
	intake    intake.Intake
	tracker   eventTracker
	attempts  *attemptLimits
}

func newRaiseServer(p *parts) *raiseServer {
	return &raiseServer{
		homes: p.homes, county: p.county, incidents: p.incidents, intake: p.intake, tracker: p.tracker, attempts: p.attempts,
	}
}

func (s *raiseServer) routes(r *router) {
	raise := post("/v1/alerts", raiseID, "Raise an alert", 202, "incidents")
	raise.Description = raiseDoc
	add(r, signedIn, raise, s.raise)
}

// diskWait is how long after its arrival an alert waits for the disk. The answer is due within 500 ms, and a busy station
// needs up to 200 of them to read the request and to write the response.
const diskWait = 300 * time.Millisecond

type raiseInput struct {
	Prefer string `header:"Prefer" maxLength:"100" doc:"wait=N waits up to N seconds until the event is recorded"`
	Body   api.RaiseRequest
}

func (s *raiseServer) raise(ctx context.Context, c *call, in *raiseInput) (_ *submittedOutput, err error) {
	b := &in.Body
	category, _ := alerts.RaisedAs(s.county.Rules(), b.Category, b.Answers)
	refund, err := s.limitReport(c, b.ID, category)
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
	keeping, cancel := context.WithDeadline(ctx, c.arrived.Add(diskWait)) // what it has waited for until the disk is asked counts, too
	defer cancel()
	t, err := s.intake.Raise(keeping, c.who.Subject, b.ID, s.reportOf(in))
	if err != nil {
		return nil, err
	}
	out, err := s.tracker.respond(ctx, c, in.Prefer, t)
	if err == nil {
		out.Timing = "total;dur=" + strconv.FormatFloat(time.Since(c.arrived).Seconds()*1000, 'f', 1, 64)
	}
	return out, err
}

func (s *raiseServer) reportOf(in *raiseInput) intake.Report {
	b := &in.Body
	r := intake.Report{
		Category: b.Category, Place: b.Place, Note: b.Note, Source: b.Source, Drill: b.Drill, Silent: b.Silent, FoundDuring: b.Of,
		Grade: b.Grade, Outside: b.Outside, TestNotifiers: b.Notify,
		Wished: b.Wished, Called: b.Called, Answers: b.Answers, Over: b.Over, Caller: b.Caller,
	}
	if b.Into != "" {
		if into, known := s.incidents.Incident(b.Into); known {
			r.Into = mergeTarget(s.incidents, into)
		}
	}
	if b.Station != "" {
		r.Scanned = new(s.homes.codeStation(b.Station))
	}
	return r
}

// trackedSubmitter has the maker of each event told how it is stored.
type trackedSubmitter struct {
	submitter Submitter
	tracker   eventTracker
	problems  *problemLog
}

// Raise implements Submitter.
func (s trackedSubmitter) Raise(ctx context.Context, by alerts.Subject, clientID string, r alerts.Raised) (api.Submitted, error) {
	t, err := s.submitter.Raise(ctx, by, clientID, r)
	if err == nil {
		s.tracker.track(t, by)
	}
	return t, err
}

// Do implements Submitter, for events that a request succeeds without. It records a failure, which no response will.
func (s trackedSubmitter) Do(ctx context.Context, by alerts.Subject, in alerts.IncidentID, clientID string, saw *alerts.Hash, b alerts.Body) (api.Submitted, error) {
	t, err := s.submitter.Do(ctx, by, in, clientID, saw, b)
	if err != nil {
		s.problems.record(problemOf(err), err)
		return t, err
	}
	s.tracker.track(t, by)
	return t, nil
}
