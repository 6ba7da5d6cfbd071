package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/google/uuid"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/month"
)

type replayCmd struct {
	Scenario string   `arg:"" default:"xinzhuang" help:"A file, or the name of a shipped scenario."`
	URL      []string `help:"Addresses of stations; one is enough, it knows the others. By default HIVE_URL, HIVE_PORT on this machine, the county of hive login, or http://127.0.0.1:8080." placeholder:"URL,…"`
	Speed    float64  `default:"0" help:"How many times faster than real time: 60 plays an hour in a minute. Waves that stations start by themselves keep real time. 0: 60, and 5000 for a month."`
}

func (replayCmd) Help() string {
	return "Plays against a running demo county (hive demo) through its public API, as pages do: people sign in, their devices\nlisten, and the scenario's expectations are checked. Watch it on /kiosk, /patrol and /dispatch. If an expectation fails,\nthe exit code is 1. A month (hive replay month) keeps its order but not its times: the county's clocks are not moved, so\nnothing becomes overdue; make month plays it in virtual time."
}

// How many times faster than real time a story and a month are played without --speed.
const storySpeed, monthSpeed = 60, 5000

const (
	reachTimeout       = 5 * time.Second  // for a station to answer
	discoverTimeout    = 10 * time.Second // for stations that have just started to know each other
	expectTimeout      = 3 * time.Second  // for what a step expects, unless it has within
	stepRecordTimeout  = 2 * time.Second  // for a step to be recorded before the next one
	finalRecordTimeout = 15 * time.Second // for everything to be recorded
	finalSilence       = time.Second      // in which no unexpected alarm may come
	replayPoll         = 5 * time.Millisecond
	retryDelay         = 200 * time.Millisecond
	storyClockLayout   = "15:04"
)

func (c replayCmd) Run(ctx context.Context, to console) error {
	if c.Speed < 0 {
		return fmt.Errorf("--speed %v: it must not be below 0", c.Speed)
	}
	b, err := readScenario(c.Scenario)
	if err != nil {
		return err
	}
	if len(c.URL) == 0 {
		at, err := endpointFlags{}.open()
		if err != nil {
			return err
		}
		c.URL = []string{at.url}
	}
	if month.IsScript(b) {
		return c.month(ctx, to, b)
	}
	s, err := loadScenario(c.Scenario)
	if err != nil {
		return err
	}
	c.Speed = cmp.Or(c.Speed, storySpeed)
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	p := &player{scenario: s, speed: c.Speed, out: to.out, run: uuid.NewString()[:13], devices: map[string]*device{}, tokens: map[string]string{}}
	if err := p.discover(ctx, c.URL); err != nil {
		return err
	}
	if at, err := newClient(c.URL[0], logins{}); err == nil {
		at.announceChange(ctx, to)
	}
	defer p.listening.Wait()
	defer cancel()
	if err := p.connectDevices(ctx); err != nil {
		return err
	}
	return p.play(ctx)
}

// player plays one scenario.
type player struct {
	scenario *scenario
	speed    float64
	out      io.Writer
	run      string // prefix of the client ids: every run raises incidents of its own

	stations  map[string]api.StationInfo
	people    map[string]api.PersonInfo
	tokens    map[string]string // by person or kiosk
	devices   map[string]*device
	listening sync.WaitGroup

	incident     alerts.IncidentID
	expectSilent []string // devices that must not sound for the incident until the next step
	sent         []sentEvent
	failures     []string
}

// sentEvent is an event that a station accepted.
type sentEvent struct {
	step     int
	station  string
	event    alerts.Hash
	recorded bool
}

// play performs the steps at their times.
func (p *player) play(ctx context.Context) error {
	s := p.scenario
	last := time.Duration(s.Steps[len(s.Steps)-1].At)
	fmt.Fprintf(p.out, "%s\n%s\n%d stations, %d devices listening; %s at %gx\n\n", s.Title, s.Note, len(p.stations), len(p.devices), offset(last), p.speed)
	start := time.Now()
	for k, st := range s.Steps {
		if err := sleepUntil(ctx, start.Add(time.Duration(float64(st.At)/p.speed))); err != nil {
			return err
		}
		p.checkSilence()
		if err := p.step(ctx, k, st); err != nil {
			return err
		}
	}
	if err := sleepUntil(ctx, time.Now().Add(finalSilence)); err != nil {
		return err
	}
	p.checkSilence()
	return p.summary(ctx, time.Since(start))
}

func sleepUntil(ctx context.Context, t time.Time) error {
	select {
	case <-ctx.Done():
		return ctx.Err()
	case <-time.After(time.Until(t)):
		return nil
	}
}

func (p *player) fail(format string, a ...any) {
	text := fmt.Sprintf(format, a...)
	p.failures = append(p.failures, text)
	p.line("FAILED", text)
}

func (p *player) line(label, text string) { fmt.Fprintf(p.out, "         %-9s %s\n", label, text) }

func (p *player) checkSilence() {
	for _, id := range p.expectSilent {
		if s, ok := p.devices[id].findAlarm(p.incident, nil); ok {
			p.fail("%s sounded (wave %d), and should have stayed silent", p.deviceName(id), s.wave)
		}
	}
	p.expectSilent = nil
}

// deviceName returns a person's name and station for the output.
func (p *player) deviceName(id string) string {
	d := p.devices[id]
	return d.name + "@" + p.stationName(d.station)
}

func (p *player) stationName(id string) string {
	return or(p.stations[id].Name, id)
}

func (p *player) step(ctx context.Context, k int, st step) error {
	at := time.Time{}.Add(time.Duration(p.scenario.Clock) + time.Duration(st.At)).Format(storyClockLayout)
	if st.Do == doTell {
		fmt.Fprintf(p.out, "%s    %s\n", at, st.Say)
		return nil
	}
	name := st.By
	if x, ok := p.people[st.By]; ok {
		name = x.Name
	}
	fmt.Fprintf(p.out, "%s    %s@%s: %s  %s\n", at, name, p.stationName(st.Station), st.Do, st.Say)
	if st.Do == doPosition {
		if err := p.devices[st.By].moveTo(*p.scenario.Places[st.Place].Point); err != nil {
			p.fail("step %d: %v", k+1, err)
		}
		return nil
	}
	begin := time.Now()
	taken, err := p.send(ctx, k, st)
	if refusal, ok := errors.AsType[*api.Problem](err); ok {
		switch {
		case refusal.Code == st.Expect.Refused:
			p.line("refused", fmt.Sprintf("as expected, %s: %s", refusal.Code, refusal.Detail))
		case st.Do == doAlert:
			return fmt.Errorf("step %d: the alert was refused: %w", k+1, err)
		default:
			p.fail("step %d: refused, %s: %s", k+1, refusal.Code, refusal.Detail)
		}
		return nil
	}
	if err != nil {
		if st.Do == doAlert || ctx.Err() != nil {
			return fmt.Errorf("step %d: %w", k+1, err)
		}
		p.fail("step %d: %v", k+1, err)
		return nil
	}
	if st.Expect.Refused != "" {
		p.fail("step %d was accepted, and should have been refused (%s)", k+1, st.Expect.Refused)
	}
	if st.Do == doAlert {
		p.incident = taken.Incident
	}
	p.line("answered", fmt.Sprintf("after %s, %s, sent to %d stations", ms(time.Since(begin)), describeKept(taken.Kept), taken.Sent))
	done := sentEvent{step: k, station: st.Station, event: taken.Event}
	var follow sync.WaitGroup
	var kept string
	follow.Go(func() { kept = p.awaitRecord(ctx, &done, begin, stepRecordTimeout) })
	p.expect(ctx, st, taken, begin)
	follow.Wait()
	p.line("kept", kept)
	p.sent = append(p.sent, done)
	return ctx.Err()
}

// send posts the event of a step.
func (p *player) send(ctx context.Context, k int, st step) (api.Submitted, error) {
	var taken api.Submitted
	who := st.By
	if who == byKiosk {
		who += ":" + st.Station
	}
	station := p.stations[st.Station]
	token, err := p.token(ctx, who, station.URL)
	if err != nil {
		return taken, err
	}
	form := maps.Clone(st.Body)
	if form == nil {
		form = map[string]any{}
	}
	form["id"] = fmt.Sprintf("%s-%d", p.run, k+1)
	if st.Place != "" {
		form["place"] = p.scenario.Places[st.Place]
	}
	to := station.URL + "/v1/alerts"
	if st.Do != doAlert {
		form["kind"] = st.Do
		to = station.URL + "/v1/incidents/" + string(p.incident) + "/events"
	}
	return taken, p.post(ctx, to, token, form, &taken)
}

// awaitRecord waits until the event is recorded and describes how it is kept.
func (p *player) awaitRecord(ctx context.Context, d *sentEvent, begin time.Time, limit time.Duration) string {
	var answer struct{ Kept api.Kept }
	token := p.anyToken()
	p.eventually(ctx, limit, func() bool {
		req, err := http.NewRequestWithContext(ctx, http.MethodGet, p.stations[d.station].URL+"/v1/events/"+d.event.String(), nil)
		if err != nil {
			return false
		}
		req.Header.Set("Authorization", "Bearer "+token)
		d.recorded = doRequest(http.DefaultClient, req, &answer) == nil && answer.Kept.Recorded
		return d.recorded
	})
	if d.recorded {
		return fmt.Sprintf("%s after %s", describeKept(answer.Kept), ms(time.Since(begin)))
	}
	return "not recorded yet: " + describeKept(answer.Kept)
}

func (p *player) anyToken() string {
	for _, d := range p.devices {
		return d.token
	}
	return ""
}

func describeKept(k api.Kept) string {
	var words []string
	if k.Here {
		words = append(words, "kept here")
	}
	if k.Near > 0 {
		words = append(words, fmt.Sprintf("near %d", k.Near))
	}
	if k.Recorded {
		words = append(words, fmt.Sprintf("recorded as %d", k.Index))
	}
	if len(words) == 0 {
		return "not kept yet"
	}
	return strings.Join(words, ", ")
}

// expect checks what a step expects.
func (p *player) expect(ctx context.Context, st step, taken api.Submitted, begin time.Time) {
	limit := time.Duration(st.Expect.Within)
	if limit == 0 {
		limit = expectTimeout
	}
	alarmed := func(support *alerts.Hash) func(*device) (time.Time, string, bool) {
		return func(d *device) (time.Time, string, bool) {
			s, ok := d.findAlarm(p.incident, support)
			how := ""
			if s.provisional {
				how = " provisional"
			}
			return s.at, how, ok
		}
	}
	p.await(ctx, "heard by", st.Expect.HeardBy, begin, limit, alarmed(nil))
	p.await(ctx, "support", st.Expect.Support, begin, limit, alarmed(&taken.Event))
	p.await(ctx, "stood down", st.Expect.StoodDown, begin, limit, func(d *device) (time.Time, string, bool) {
		t, ok := d.stoodDown(p.incident)
		return t, "", ok
	})
	if st.Expect.Status != "" {
		p.awaitStatus(ctx, st, begin, limit)
	}
	p.expectSilent = st.Expect.Silent
	if len(p.expectSilent) > 0 {
		var names []string
		for _, id := range p.expectSilent {
			names = append(names, p.deviceName(id))
		}
		p.line("silent", strings.Join(names, ", "))
	}
}

// await waits until got holds for the device of each id, and prints how long that took.
func (p *player) await(ctx context.Context, label string, ids []string, begin time.Time, limit time.Duration, got func(*device) (time.Time, string, bool)) {
	if len(ids) == 0 {
		return
	}
	p.eventually(ctx, time.Until(begin.Add(limit)), func() bool {
		return !slices.ContainsFunc(ids, func(id string) bool { _, _, ok := got(p.devices[id]); return !ok })
	})
	var there, missing []string
	for _, id := range ids {
		t, how, ok := got(p.devices[id])
		switch {
		case !ok:
			missing = append(missing, p.deviceName(id))
		case t.Before(begin):
			there = append(there, p.deviceName(id)+" before")
		default:
			there = append(there, p.deviceName(id)+" "+ms(t.Sub(begin))+how)
		}
	}
	if len(there) > 0 {
		p.line(label, strings.Join(there, ", "))
	}
	if len(missing) > 0 && ctx.Err() == nil {
		p.fail("%s: nothing came within %s to %s", label, limit, strings.Join(missing, ", "))
	}
}

// awaitStatus waits until the person of the step sees the incident in the expected status.
func (p *player) awaitStatus(ctx context.Context, st step, begin time.Time, limit time.Duration) {
	who := st.By
	if who == byKiosk {
		who += ":" + st.Station
	}
	var shown struct{ Status string }
	at := p.stations[st.Station].URL
	ok := p.eventually(ctx, time.Until(begin.Add(limit)), func() bool {
		token, err := p.token(ctx, who, at)
		if err != nil {
			return false
		}
		req, err := http.NewRequestWithContext(ctx, http.MethodGet, at+"/v1/incidents/"+string(p.incident), nil)
		if err != nil {
			return false
		}
		req.Header.Set("Authorization", "Bearer "+token)
		return doRequest(http.DefaultClient, req, &shown) == nil && shown.Status == st.Expect.Status
	})
	if !ok {
		p.fail("status: %q within %s, not %q", shown.Status, limit, st.Expect.Status)
		return
	}
	p.line("status", fmt.Sprintf("%s after %s", shown.Status, ms(time.Since(begin))))
}

// eventually polls ok until it holds, for limit at most.
func (p *player) eventually(ctx context.Context, limit time.Duration, ok func() bool) bool {
	for until := time.Now().Add(limit); ; {
		if ok() {
			return true
		}
		if ctx.Err() != nil || time.Now().After(until) {
			return false
		}
		time.Sleep(replayPoll)
	}
}

// summary prints the totals and returns every expectation that failed.
func (p *player) summary(ctx context.Context, took time.Duration) error {
	recorded := 0
	until := time.Now().Add(finalRecordTimeout)
	for k := range p.sent {
		d := &p.sent[k]
		if !d.recorded {
			p.awaitRecord(ctx, d, time.Now(), time.Until(until))
		}
		if d.recorded {
			recorded++
		} else {
			p.fail("step %d was accepted by %s and is not recorded", d.step+1, p.stationName(d.station))
		}
	}
	sounded := 0
	for _, d := range p.devices {
		if _, ok := d.findAlarm(p.incident, nil); ok {
			sounded++
		}
	}
	fmt.Fprintf(p.out, "\nplayed in %s: %d events accepted, %d recorded; %d of %d devices sounded; incident %s\n",
		took.Round(time.Second), len(p.sent), recorded, sounded, len(p.devices), p.incident)
	if n := len(p.failures); n > 0 {
		return fmt.Errorf("%d of what was expected did not come:\n  %s", n, strings.Join(p.failures, "\n  "))
	}
	fmt.Fprintln(p.out, "every expectation held")
	return nil
}

func ms(d time.Duration) string { return fmt.Sprintf("%d ms", d.Milliseconds()) }
