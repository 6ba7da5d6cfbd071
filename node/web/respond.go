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

// eventTracker follows an event until it is recorded or refused.
type eventTracker interface {
	// TrackEvent has the maker's devices told how the event is stored.
	TrackEvent(t api.Submitted, maker alerts.PersonID)
	Await(ctx context.Context, event alerts.Hash, wait time.Duration) (*api.Kept, *api.Refusal)
}

// catchingUp answers only when the rules, territory or stations that an event has set are in force at this station.
type catchingUp struct {
	eventTracker
	catchUp func()
}

func (t catchingUp) Await(ctx context.Context, event alerts.Hash, wait time.Duration) (*api.Kept, *api.Refusal) {
	defer t.catchUp()
	return t.eventTracker.Await(ctx, event, wait)
}

// respond returns how an event is stored, after waiting as the client prefers.
func respond(ctx context.Context, tracker eventTracker, prefer string, t api.Submitted) (*submittedOutput, error) {
	out := &submittedOutput{Location: "/v1/incidents/" + string(t.Incident), Body: t}
	wait, given := parsePrefer(prefer)
	if !given {
		return out, nil
	}
	out.Applied = "wait=" + strconv.Itoa(int(wait.Seconds()))
	k, refusal := tracker.Await(ctx, t.Event, wait)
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
	d.tracker.TrackEvent(t, c.who.Person)
	out, err := respond(ctx, d.tracker, prefer, t)
	if out != nil {
		switch b.(type) {
		case *alerts.RosterPlanned:
			out.Location = "/v1/roster"
		case *alerts.DeskAsked, *alerts.DeskTaken:
			out.Location = "/v1/desks"
		default:
			out.Location = "/v1/cells"
		}
	}
	return out, err
}
