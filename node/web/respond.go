package web

import (
	"context"
	"strconv"
	"strings"
	"time"

	"github.com/google/uuid"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// maxWait bounds Prefer: wait=N, and so the time that a request is held.
const maxWait = 20 * time.Second

type submittedOutput struct {
	Applied  string `header:"Preference-Applied"`
	Location string `header:"Location"`
	Timing   string `header:"Server-Timing" doc:"of an alert: total;dur=N, the milliseconds that the station took"`
	Body     api.Submitted
}

// eventTracker follows the events that requests make until they are in force or refused.
type eventTracker struct {
	track   func(t api.Submitted, maker alerts.Subject) // has the maker's devices told how the event is stored
	station writePath
	closed  context.Context // ends when the server closes
}

// await is AwaitInForce of the station, except that a server that closes does not wait.
func (e eventTracker) await(ctx context.Context, t api.Submitted, wait time.Duration) (api.Kept, error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	defer context.AfterFunc(e.closed, cancel)()
	return e.station.AwaitInForce(ctx, t, wait)
}

// awaitShown gives the view what is left of diskWait to show a request's events. The client's next action is checked against the view.
func (e eventTracker) awaitShown(ctx context.Context, c *call) {
	ctx, cancel := context.WithDeadline(ctx, c.arrived.Add(diskWait))
	defer cancel()
	e.station.AwaitShown(ctx)
}

// respond returns how an event is stored, after waiting as the client prefers. Once a client is told that the event is
// recorded, its next request sees it.
func (e eventTracker) respond(ctx context.Context, c *call, prefer string, t api.Submitted) (*submittedOutput, error) {
	out := &submittedOutput{Location: "/v1/incidents/" + string(t.Incident), Body: t}
	wait, given := parsePrefer(prefer)
	if !given && !t.Kept.Counts() {
		return out, nil
	}
	if given {
		out.Applied = "wait=" + strconv.Itoa(int(wait.Seconds()))
	}
	if t.Kept.Counts() { // the record was faster than this station's disk; the view may use the time that is left for that
		wait = max(wait, time.Until(c.arrived.Add(diskWait)))
	}
	var err error
	if out.Body.Kept, err = e.await(ctx, t, wait); err != nil {
		return nil, err
	}
	return out, nil
}

// respondAt tracks a decision about the county, and responds with the location of what it changes.
func (e eventTracker) respondAt(ctx context.Context, c *call, prefer, location string, t api.Submitted) (*submittedOutput, error) {
	e.track(t, c.who.Subject)
	out, err := e.respond(ctx, c, prefer, t)
	if err == nil {
		out.Location = location
	}
	return out, err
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

// decisions submits decisions about the county for several servers.
type decisions struct {
	county   County
	governor Governor
	tracker  eventTracker
}

func newDecisions(p *parts) *decisions {
	return &decisions{county: p.county, governor: p.governor, tracker: p.tracker}
}

// govern submits a decision about the county itself: cells, rosters, desks.
func (d *decisions) govern(ctx context.Context, c *call, prefer, id string, b alerts.Body) (*submittedOutput, error) {
	if err := d.county.Rules().May(c.who.Subject, alerts.Action(b.Kind()), nil); err != nil {
		return nil, err
	}
	if id == "" {
		id = uuid.NewString()
	}
	t, err := d.governor.Govern(ctx, c.who.Subject, id, b)
	if err != nil {
		return nil, err
	}
	location := "/v1/cells"
	switch b.(type) {
	case *alerts.RosterPlanned:
		location = "/v1/roster"
	case *alerts.DeskAsked, *alerts.DeskTaken:
		location = "/v1/desks"
	}
	return d.tracker.respondAt(ctx, c, prefer, location, t)
}
