package month

import (
	"container/heap"
	"context"
	"errors"
	"fmt"
	"net/http"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/retry"
	"hivemesh/node/api"
	"hivemesh/node/client"
)

// Environment is the county in which the month is replayed.
type Environment interface {
	// At returns the base URL of a station, and a client for it.
	At(station string) (url string, client *http.Client)
	// Now returns how much of the month has passed, by the county's clocks.
	Now() time.Duration
	// Until waits for a moment of the month.
	Until(ctx context.Context, at time.Duration) error
	// Begin returns when the month began, by the county's clocks.
	Begin() time.Time
	// Speed is how many times faster than the stations' clocks the month passes; 1 if those are the month's clocks.
	Speed() float64
}

// Options of a replay; the zero value is valid.
type Options struct {
	Run    string                 // prefix of every client id, so that each run creates its own incidents
	Before func(at time.Duration) // called before each action
}

const (
	// patience is how long a refused or failed request is repeated: the event before it may not have arrived yet, or a link
	// may be cut.
	patience = 30 * time.Minute
	// maxRedone is how often a decision is made again after the record refused it.
	maxRedone = 5
	// tokenLife is how long a token is used; sessions last twelve hours.
	tokenLife  = 10 * time.Hour
	recordWait = 3 * time.Second // for the record, before continuing with other incidents
)

// repeat is the wait before a refused or failed request is made again.
var repeat = retry.Backoff{First: 200 * time.Millisecond, Longest: 10 * time.Second}

// Result is the outcome of a replay.
type Result struct {
	Incidents []string       // ids, by row of the script
	Accepted  int            // actions that are in the record
	Refused   int            // actions that were refused as the script says
	Retries   map[string]int // repeated requests, by reason
	Failures  []string
}

// Play executes the whole script. A failure ends the incident in which it happened, not the replay.
func Play(ctx context.Context, s *Script, c Environment, o Options) (*Result, error) {
	p := &runner{script: s, county: c, run: o.Run, out: &Result{Incidents: make([]string, len(s.Incidents)), Retries: map[string]int{}}, sessions: map[Player]session{}}
	for k := range s.Incidents {
		actions, err := s.Actions(k)
		if err != nil {
			return nil, err
		}
		heap.Push(&p.due, &incidentRun{n: k, actions: actions, at: actions[0].At})
	}
	for len(p.due) > 0 {
		sc := heap.Pop(&p.due).(*incidentRun)
		if err := c.Until(ctx, sc.at); err != nil {
			return p.out, err
		}
		if o.Before != nil {
			o.Before(c.Now())
		}
		if p.step(ctx, sc) {
			heap.Push(&p.due, sc)
		}
		if err := ctx.Err(); err != nil {
			return p.out, err
		}
	}
	return p.out, nil
}

type session struct {
	*client.Client
	at time.Duration
}

// runner is a replay in progress.
type runner struct {
	script   *Script
	county   Environment
	run      string
	out      *Result
	due      runQueue
	sessions map[Player]session
}

// incidentRun is one incident in progress.
type incidentRun struct {
	n       int
	actions []Action // remaining
	at      time.Duration

	event     alerts.Hash   // of the first action: accepted, and not in the record yet
	since     time.Duration // when the first action was first tried
	tries     int
	redecided int
}

// runQueue is a heap by time; at the same time the earlier row comes first.
type runQueue []*incidentRun

func (h runQueue) Len() int { return len(h) }
func (h runQueue) Less(a, b int) bool {
	return h[a].at < h[b].at || h[a].at == h[b].at && h[a].n < h[b].n
}
func (h runQueue) Swap(a, b int) { h[a], h[b] = h[b], h[a] }
func (h *runQueue) Push(x any)   { *h = append(*h, x.(*incidentRun)) }
func (h *runQueue) Pop() any {
	old := *h
	last := old[len(old)-1]
	*h = old[:len(old)-1]
	return last
}

// step executes the next action of an incident, or asks what became of it, and reports whether the incident continues.
func (p *runner) step(ctx context.Context, sc *incidentRun) bool {
	d := sc.actions[0]
	if sc.tries == 0 && sc.event.IsZero() {
		sc.since = p.county.Now()
	}
	var said api.Submitted
	err := p.as(ctx, d.By, func(c *client.Client) (err error) {
		if sc.event.IsZero() {
			said, err = p.do(ctx, c, sc, d)
		} else {
			said.Kept, err = c.Kept(ctx, sc.event)
		}
		return err
	})
	refusal, refused := errors.AsType[*api.Problem](err)
	switch {
	case refused && refusal.Code == d.Refused:
		p.out.Refused++
		return p.advance(sc)
	case refused:
		sc.event = alerts.Hash{} // it may have been refused after the request had timed out
		return p.retryLater(sc, d, fmt.Sprintf("%d %s %s %v", refusal.Status, refusal.Code, refusal.Detail, refusal.Missing))
	case err != nil:
		return p.retryLater(sc, d, err.Error())
	case d.Refused != "":
		return p.fail(sc, d, "was accepted, and should have been refused: "+d.Refused)
	case said.Kept.Refused != "":
		sc.event, sc.redecided = alerts.Hash{}, sc.redecided+1
		if sc.redecided > maxRedone {
			return p.fail(sc, d, "was refused on the record again and again: "+string(said.Kept.Refused))
		}
		return p.retryLater(sc, d, "refused on the record: "+string(said.Kept.Refused))
	}
	if sc.event.IsZero() {
		sc.event = said.Event
	}
	if d.Do == "raised" && said.Incident != "" {
		p.out.Incidents[sc.n] = string(said.Incident)
	}
	if !said.Kept.Recorded {
		return p.retryLater(sc, d, "not on the record yet")
	}
	if d.Do == string(alerts.KindFeedback) && resolves(d, sc.actions) && !p.isResolved(ctx, sc, d) {
		return p.retryLater(sc, d, "a station has not resolved it yet")
	}
	p.out.Accepted++
	return p.advance(sc)
}

// isResolved reports whether the person of an action sees the incident as resolved.
func (p *runner) isResolved(ctx context.Context, sc *incidentRun, d Action) bool {
	var shown api.IncidentDetail
	err := p.as(ctx, d.By, func(c *client.Client) (err error) {
		shown, err = c.Incident(ctx, alerts.IncidentID(p.out.Incidents[sc.n]))
		return err
	})
	return err == nil && shown.Status == alerts.StatusResolved
}

// do sends an action with the fields that the script gives it, which the station may have to refuse.
func (p *runner) do(ctx context.Context, c *client.Client, sc *incidentRun, d Action) (api.Submitted, error) {
	same, other := "", ""
	if above := p.script.original(sc.n); above >= 0 {
		same = p.out.Incidents[above]
	}
	if below := p.script.duplicateOf(sc.n); below >= 0 {
		other = p.out.Incidents[below]
	}
	form, path := fillBody(d.Body, p.county.Begin(), same, other), client.AlertsPath
	form["id"] = fmt.Sprintf("%sm%d-%d-%d", p.run, sc.n+1, len(sc.actions), sc.redecided)
	if d.Do != "raised" {
		form["kind"], path = d.Do, client.EventsPath(alerts.IncidentID(p.out.Incidents[sc.n]))
		if err := uploadPhotos(ctx, c, form); err != nil {
			return api.Submitted{}, err
		}
	}
	a, err := c.WithWait(recordWait).Submit(ctx, path, form)
	return a.Submitted, err
}

func (p *runner) advance(sc *incidentRun) bool {
	sc.actions = sc.actions[1:]
	sc.event, sc.tries, sc.redecided = alerts.Hash{}, 0, 0
	if len(sc.actions) == 0 {
		return false
	}
	sc.at = sc.actions[0].At
	return true
}

func (p *runner) retryLater(sc *incidentRun, d Action, why string) bool {
	now := p.county.Now()
	if now-sc.since > p.scaled(patience) {
		return p.fail(sc, d, why)
	}
	p.out.Retries[why]++
	sc.tries++
	sc.at = now + p.scaled(repeat.After(sc.tries))
	return true
}

// scaled converts a duration by the stations' clocks to the month's.
func (p *runner) scaled(d time.Duration) time.Duration {
	return time.Duration(float64(d) * p.county.Speed())
}

func (p *runner) fail(sc *incidentRun, d Action, why string) bool {
	m := p.script.Incidents[sc.n]
	p.out.Failures = append(p.out.Failures, fmt.Sprintf("line %d (%s, %s): %s by %s@%s (line %d): %s",
		m.Line(), m.Course, m.Words, d.Do, d.By.Person, d.By.Station, d.token.Position.Line, why))
	return false
}

// as makes requests as a person, and signs in first where necessary.
func (p *runner) as(ctx context.Context, by Player, requests func(*client.Client) error) error {
	s, ok := p.sessions[by]
	if now := p.county.Now(); !ok || now-s.at > p.scaled(tokenLife) {
		c, err := signIn(ctx, p.county, by)
		if err != nil {
			return err
		}
		s = session{c, now}
		p.sessions[by] = s
	}
	err := requests(s.Client)
	if refusal, ok := errors.AsType[*api.Problem](err); ok && refusal.Status == http.StatusUnauthorized {
		delete(p.sessions, by)
	}
	return err
}

// kioskVisit makes all sessions of a kiosk one visit, so that its reporters come back days later without their PINs. Only a demo
// county is played.
const kioskVisit = "one-visit-for-the-whole-played-month"

// signIn returns a client with a session of a player, at the player's station.
func signIn(ctx context.Context, county Environment, by Player) (*client.Client, error) {
	form := api.SignInForm{Person: alerts.PersonID(by.Person)}
	if by.Person == Kiosk {
		form = api.SignInForm{Kiosk: true, Visit: kioskVisit}
	}
	url, transport := county.At(by.Station)
	c, err := client.New(url, client.Options{HTTP: transport}).As(ctx, form)
	if refusal, ok := errors.AsType[*api.Problem](err); ok && form.Kiosk && refusal.Status == http.StatusUnprocessableEntity {
		c, err = client.New(url, client.Options{HTTP: transport}).As(ctx, api.SignInForm{Kiosk: true}) // an older station knows no visits
	}
	if err != nil {
		return nil, fmt.Errorf("sign in %s at %s: %w", by.Person, by.Station, err)
	}
	return c, nil
}
