package web

import (
	"context"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/incident/intake"
)

// writePath is what the server shares with the other ways into a station. Package node's Station has these methods; the
// interface Station cannot ask for them, because it is released.
type writePath interface {
	// Intake turns reports into alerts.
	Intake() intake.Intake
	// AwaitInForce waits, at most for wait, until an event is recorded and every read sees it. It returns how the event is
	// stored by then, or a *api.Refusal.
	AwaitInForce(ctx context.Context, t api.Submitted, wait time.Duration) (api.Kept, error)
	// AwaitShown waits until reads see all that was submitted here before, recorded or not, or until ctx ends.
	AwaitShown(ctx context.Context)
}

func writePathOf(cfg Config) writePath {
	if own, ok := cfg.Station.(writePath); ok {
		return own
	}
	return plainStation{intake.New(cfg.Station, cfg.Now), cfg.Station, cfg.CatchUp, cfg.Station.UsePeople}
}

// plainStation is the writePath of another program's Station.
type plainStation struct {
	intake             intake.Intake
	incidents          Incidents
	catchUp, usePeople func()
}

func (s plainStation) Intake() intake.Intake { return s.intake }

// AwaitShown does not wait: a Station has no way to say what its view still lacks.
func (plainStation) AwaitShown(context.Context) {}

func (s plainStation) AwaitInForce(ctx context.Context, t api.Submitted, wait time.Duration) (api.Kept, error) {
	ctx, cancel := context.WithTimeout(ctx, wait)
	defer cancel()
	ctx, end := context.WithCancelCause(ctx)
	defer end(nil)
	defer s.incidents.Watch(func(c api.Change) {
		if c.Refused != nil && c.Refused.Event == t.Event {
			end(c.Refused)
		} else if c.Event == t.Event && c.Kept.Counts() {
			end(nil)
		}
	})()
	if kept, _ := s.incidents.Kept(t.Event); !kept.Recorded && !t.Kept.Recorded {
		<-ctx.Done()
	}
	if kept, known := s.incidents.Kept(t.Event); known {
		t.Kept = kept
	}
	if refusal, refused := context.Cause(ctx).(*api.Refusal); refused {
		return t.Kept, refusal
	}
	if t.Kept.Refused != "" { // before the wait began: only the code is left
		return t.Kept, &api.Refusal{Event: t.Event, Incident: t.Incident, Code: t.Kept.Refused, Reason: "the record refused it"}
	}
	if t.Kept.Recorded && t.Incident == alerts.DirectoryID {
		s.catchUp()
		s.usePeople()
	}
	return t.Kept, nil
}
