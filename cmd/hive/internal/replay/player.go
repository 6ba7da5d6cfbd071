package replay

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"hivemesh/alerts"
	"hivemesh/cmd/hive/internal/sleep"
	"hivemesh/node/api"
	"hivemesh/node/client"
)

// player plays one scenario.
type player struct {
	scenario *scenario
	speed    float64
	out      io.Writer
	run      string // prefix of the client ids: every run raises incidents of its own

	stations  map[string]api.StationView
	people    map[string]api.PersonInfo
	tokens    map[string]string // by person or kiosk
	devices   map[string]*device
	listening sync.WaitGroup

	incident     alerts.IncidentID
	warning      *playedWarning
	expectSilent []string // devices that must not sound for the incident until the next step
	sent         []sentEvent
	failures     []string
}

// sentEvent is an event that a station accepted.
type sentEvent struct {
	step     int
	station  string
	event    alerts.Hash
	sender   *client.Client // with the session that sent it
	recorded bool
}

// play performs the steps at their times.
func (p *player) play(ctx context.Context) error {
	s := p.scenario
	last := time.Duration(s.Steps[len(s.Steps)-1].At)
	fmt.Fprintf(p.out, "%s\n%s\n%d stations, %d devices listening; %s at %gx\n\n", s.Title, s.Note, len(p.stations), len(p.devices), offset(last), p.speed)
	start := time.Now()
	for k, st := range s.Steps {
		if err := sleep.Until(ctx, start.Add(time.Duration(float64(st.At)/p.speed))); err != nil {
			return err
		}
		p.checkSilence()
		if err := p.step(ctx, k, st); err != nil {
			return err
		}
	}
	if err := sleep.For(ctx, finalSilence); err != nil {
		return err
	}
	p.checkSilence()
	return p.summary(ctx, time.Since(start))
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
			p.fail("%s sounded (wave %d), and should have stayed silent", p.deviceName(id), s.Wave)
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
	return cmp.Or(p.stations[id].Name, id)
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
	if st.isOfWarning() {
		return p.warningStep(ctx, k, st)
	}
	if st.Do == doPosition {
		if err := p.devices[st.By].moveTo(*p.scenario.Places[st.Place].Point); err != nil {
			p.fail("step %d: %v", k+1, err)
		}
		return nil
	}
	begin := time.Now()
	sender, taken, err := p.sendInTurn(ctx, k, st)
	if refusal, ok := errors.AsType[*api.Problem](err); ok {
		switch {
		case refusal.Code == st.Expect.Refused:
			p.line("refused", fmt.Sprintf("as expected, %s: %s", refusal.Code, refusal.Detail))
		case st.Do == doAlert:
			return fmt.Errorf("step %d: the alert was refused: %w", k+1, err)
		default:
			p.fail("step %d was refused (%s): %s", k+1, refusal.Code, refusal.Detail)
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
	done := sentEvent{step: k, station: st.Station, event: taken.Event, sender: sender}
	var follow sync.WaitGroup
	var kept string
	follow.Go(func() { kept = p.awaitRecord(ctx, &done, begin, stepRecordTimeout) })
	p.expect(ctx, st, taken, begin)
	follow.Wait()
	p.line("kept", kept)
	p.sent = append(p.sent, done)
	return ctx.Err()
}

// sendInTurn sends a step, and again for a while if it is refused unexpectedly. Minutes of a story pass in milliseconds, so
// that the step's station may not have received yet what the step follows from.
func (p *player) sendInTurn(ctx context.Context, k int, st step) (sender *client.Client, taken api.Submitted, err error) {
	for until := time.Now().Add(catchUpTimeout); ; {
		sender, taken, err = p.send(ctx, k, st)
		refusal, refused := errors.AsType[*api.Problem](err)
		if !refused || refusal.Code == st.Expect.Refused || st.Do == doAlert || time.Now().After(until) || sleep.For(ctx, retryDelay) != nil {
			return sender, taken, err
		}
	}
}

// send posts the event of a step, and returns the client that did.
func (p *player) send(ctx context.Context, k int, st step) (*client.Client, api.Submitted, error) {
	c, err := p.actor(ctx, st)
	if err != nil {
		return nil, api.Submitted{}, err
	}
	form := maps.Clone(st.Body)
	if form == nil {
		form = map[string]any{}
	}
	form["id"] = fmt.Sprintf("%s-%d", p.run, k+1)
	if st.Place != "" {
		form["place"] = p.scenario.Places[st.Place]
	}
	path := client.AlertsPath
	if st.Do != doAlert {
		form["kind"], path = st.Do, client.EventsPath(p.incident)
	}
	if st.Ago != 0 {
		form[seenAtFields[st.Do]] = time.Now().Add(-time.Duration(st.Ago))
	}
	if err := p.completeTeamStep(ctx, c, st, form); err != nil {
		return nil, api.Submitted{}, err
	}
	taken, err := retry(ctx, func() (client.Answer, error) { return c.Submit(ctx, path, form) })
	return c, taken.Submitted, err
}

// actor returns a client with the session of the person of a step, at its station.
func (p *player) actor(ctx context.Context, st step) (*client.Client, error) {
	who := st.By
	if who == byKiosk {
		who += ":" + st.Station
	}
	return p.session(ctx, who, st.Station)
}

// awaitRecord waits until the event is recorded and describes how it is kept.
func (p *player) awaitRecord(ctx context.Context, d *sentEvent, begin time.Time, limit time.Duration) string {
	var kept api.Kept
	p.eventually(ctx, limit, func() bool {
		if now, err := d.sender.Kept(ctx, d.event); err == nil {
			kept, d.recorded = now, now.Recorded
		}
		return d.recorded
	})
	if d.recorded {
		return fmt.Sprintf("%s after %s", describeKept(kept), ms(time.Since(begin)))
	}
	return "not recorded yet: " + describeKept(kept)
}

func describeKept(k api.Kept) string {
	var words []string
	if k.Here {
		words = append(words, "kept here")
	}
	if k.Near > 0 {
		words = append(words, fmt.Sprintf("kept at %d other stations", k.Near))
	}
	if k.Recorded {
		words = append(words, fmt.Sprintf("recorded as entry %d", k.Index))
	}
	if len(words) == 0 {
		return "not kept yet"
	}
	return strings.Join(words, ", ")
}

// expect checks what a step expects.
func (p *player) expect(ctx context.Context, st step, taken api.Submitted, begin time.Time) {
	limit := st.Expect.limit()
	alarmed := func(support *alerts.Hash) func(*device) (time.Time, string, bool) {
		return func(d *device) (time.Time, string, bool) {
			s, ok := d.findAlarm(p.incident, support)
			how := ""
			if s.Provisional {
				how = " provisional"
			}
			return s.At, how, ok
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
	if st.Expect.Bulletin != nil {
		p.awaitBulletin(ctx, st, begin, limit)
	}
	for _, v := range st.Expect.Shown {
		p.awaitShown(ctx, v, begin, limit)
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
			there = append(there, p.deviceName(id)+" before this step")
		default:
			there = append(there, p.deviceName(id)+" "+ms(t.Sub(begin))+how)
		}
	}
	if len(there) > 0 {
		p.line(label, strings.Join(there, ", "))
	}
	if len(missing) > 0 && ctx.Err() == nil {
		p.fail("%s: %s did not receive it within %s", label, strings.Join(missing, ", "), limit)
	}
}

// awaitStatus waits until the person of the step sees the incident in the expected status.
func (p *player) awaitStatus(ctx context.Context, st step, begin time.Time, limit time.Duration) {
	var status alerts.Status
	ok := p.eventually(ctx, time.Until(begin.Add(limit)), func() bool {
		c, err := p.actor(ctx, st)
		if err != nil {
			return false
		}
		if shown, err := c.Incident(ctx, p.incident); err == nil {
			status = shown.Status
		}
		return string(status) == st.Expect.Status
	})
	if !ok {
		p.fail("the status is %q after %s; expected %q", status, limit, st.Expect.Status)
		return
	}
	p.line("status", fmt.Sprintf("%s after %s", status, ms(time.Since(begin))))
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
	outcome := fmt.Sprintf("%d events accepted, %d recorded; %d of %d devices sounded; incident %s", len(p.sent), recorded, sounded, len(p.devices), p.incident)
	if p.incident == "" && p.warning != nil {
		outcome = "warning " + p.warning.ID
	}
	fmt.Fprintf(p.out, "\nplayed in %s: %s\n", took.Round(time.Second), outcome)
	if n := len(p.failures); n > 0 {
		return fmt.Errorf("%d of the scenario's expectations failed:\n  %s", n, strings.Join(p.failures, "\n  "))
	}
	fmt.Fprintln(p.out, "every expectation held")
	return nil
}

func ms(d time.Duration) string { return fmt.Sprintf("%d ms", d.Milliseconds()) }
