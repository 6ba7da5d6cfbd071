package inputs

import (
	"context"
	"encoding/json"
	"errors"
	"math"
	"net/http"
	"strconv"
	"time"

	"go.uber.org/zap"
	"golang.org/x/time/rate"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/inputs/signal"
	"hivemesh/node/textfile"
)

const (
	// way names inputs among what the monitor counts as dropped.
	way = "input"

	// samePress is within how long a further signal is the same press, even if its incident has ended: contacts bounce, and
	// cameras repeat each second. It is short, because somebody may press again when the desk has cancelled.
	samePress = 10 * time.Second
	// sameAlarm is the same for a sensor, which flaps while its reading is near the threshold.
	sameAlarm = time.Minute
	// newAlarmAfter is after how much quiet a signal raises a new alarm although nobody has ended the last.
	newAlarmAfter = 30 * time.Minute

	// How many incidents one input may raise. New words for an earlier one count as a small matter, and repeats do not count.
	alarmsAtOnce, alarmEvery   = 10, 30 * time.Second
	mattersAtOnce, matterEvery = 100, 5 * time.Second
)

// incident is one that an input has raised.
type incident struct {
	id    alerts.IncidentID
	about subject
}

// subject is equal for two signals that may be one incident.
type subject struct {
	category        string
	drill           bool
	test            int64  // when the drill's test began: each test raises its own
	id, place, note string // as the signal gave them
}

// Take takes one signal of an input, and raises an alert if it is a new one. It answers within api.KeepWait. A sender should
// repeat the signal after an error, and while Kept of the answer is not safe. Errors: *api.Problem, and those of intake.Raise.
func (rc *Receiver) Take(ctx context.Context, id alerts.InputID, s signal.Signal) (api.InputAnswer, error) {
	ctx, cancel := context.WithTimeout(ctx, api.KeepWait)
	defer cancel()
	in, known := rc.own()[id]
	if !known {
		return api.InputAnswer{}, unknownSecret()
	}
	s.Note = textfile.Clean(s.Note)
	d := rc.device(id)
	rc.hear(id, d, s)
	d.raising.Lock()
	defer d.raising.Unlock()
	due := s.Alarm == signal.Once && !s.Stored
	if s.Alarm == signal.On || s.Alarm == signal.Off {
		if was := d.remembered().Alarm; was.On && !was.Due {
			d.active = time.Now()
		}
		due = rc.remember(d, func(m *memory) { m.hearAlarm(s) }).Alarm.Due
	}
	mode := rc.modeOf(in, d)
	switch {
	case mode == alerts.InputPaused:
		if due {
			rc.cfg.Monitor.Dropped(way, "paused")
		}
		return api.InputAnswer{Result: api.SignalPaused}, nil
	case !due:
		return api.InputAnswer{Result: api.SignalHeard}, nil
	}
	return rc.alarmLocked(ctx, in, d, s, mode == alerts.InputTesting)
}

// alarmLocked raises the alert of a signal, unless it belongs to an earlier one. A sensor's alarm stays due until it is on a
// disk, and through a drill: one that outlasts a test is raised for real. The caller holds d.raising.
func (rc *Receiver) alarmLocked(ctx context.Context, in alerts.InputSet, d *device, s signal.Signal, drill bool) (out api.InputAnswer, err error) {
	about := subject{category: rc.cfg.County.Rules().InputCategory(in.Settings.Category), drill: drill}
	if drill {
		about.test = in.From
	}
	if s.ID != "" && !s.Foreign {
		if !rc.hasRaised(in.ID, s.ID) {
			return rc.raiseLocked(ctx, in, d, s, about)
		}
		if out, err = rc.againLocked(ctx, in, d, s); !errors.Is(err, errNeedsAlert) {
			return out, err
		}
	}
	if about.id = s.ID; s.ID != "" && rc.hasRaised(in.ID, s.ID) {
		s.ID = "" // it names the device, or the message is a repeat
	}
	if !s.Foreign && len(rc.cfg.County.Rules().Categories[about.category].Rings) == 0 {
		about.note = s.Note // a small matter stays open for days, and nobody is on the way who would notice another
	}
	if s.Place != nil {
		given, _ := json.Marshal(s.Place) // fails only for a number that no adapter can read
		about.place = string(given)
	}
	err = errNeedsAlert
	if i := rc.continuesLocked(in, d, s, about); i != nil {
		out, err = rc.joinLocked(ctx, in, d, i, wordsOf(in, s))
	}
	if errors.Is(err, errNeedsAlert) {
		out, err = rc.raiseLocked(ctx, in, d, s, about)
	}
	if err != nil {
		return out, err
	}
	d.last, d.active = incident{out.Incident, about}, time.Now()
	if s.Alarm == signal.On && !drill && out.Kept.Safe() {
		rc.remember(d, func(m *memory) { m.Alarm.Due = false })
	}
	return out, nil
}

// continuesLocked returns the incident to which a signal belongs, or nil.
func (rc *Receiver) continuesLocked(in alerts.InputSet, d *device, s signal.Signal, about subject) *alerts.Incident {
	rc.recallLocked(in, d)
	if d.last.about != about {
		return nil
	}
	i, known := rc.cfg.View.Incident(d.last.id)
	if !known {
		return nil
	}
	same, quiet := samePress, time.Since(d.active)
	if s.Alarm == signal.On {
		same = sameAlarm
	}
	if quiet < same || rc.inHand(i) && (len(i.Waves) == 0 || quiet < newAlarmAfter) {
		return i
	}
	return nil
}

// recallLocked finds, after a restart, the incident that an input raised last, if that or the one it was merged into is open.
func (rc *Receiver) recallLocked(in alerts.InputSet, d *device) {
	if d.last.id != "" {
		return
	}
	var latest *alerts.Incident
	for _, open := range rc.cfg.View.Open() {
		if open.AlarmHeld() {
			continue // it calls nobody, so it cannot stand for a new signal
		}
		for _, i := range append([]*alerts.Incident{open}, open.MergedIncidents...) {
			if i.RaisedBy == in.ID.Person() && i.Raised.Source == alerts.FromInput && (latest == nil || i.ShownRaisedAt().After(latest.ShownRaisedAt())) {
				latest = i
			}
		}
	}
	if latest != nil {
		d.last = incident{latest.ID, subject{category: latest.AsRaised().Category, drill: latest.Raised.Drill}}
		d.active = time.Now().Add(-rc.cfg.Peer.Now().Sub(latest.ShownRaisedAt()).Abs())
	}
}

// inHand reports whether people are still called to an incident or, if it is a small matter, still have it to do.
func (rc *Receiver) inHand(i *alerts.Incident) bool {
	target := i.MergeTarget(rc.cfg.View.Shown)
	if len(i.Waves) > 0 {
		return target.AlarmOpen()
	}
	return !target.Status.Closed()
}

func (rc *Receiver) stillInHand(id alerts.IncidentID) bool {
	if id == "" {
		return false
	}
	i, known := rc.cfg.View.Incident(id)
	return known && rc.inHand(i)
}

// raiseLocked raises a new alert.
func (rc *Receiver) raiseLocked(ctx context.Context, in alerts.InputSet, d *device, s signal.Signal, about subject) (api.InputAnswer, error) {
	limit := d.matters
	if len(rc.cfg.County.Rules().Categories[about.category].Rings) > 0 {
		limit = d.alarms
	}
	if !limit.Allow() {
		return api.InputAnswer{}, rc.tooMany(limit)
	}
	out, first, err := rc.report(ctx, in, s, about)
	if err != nil {
		rc.log.Error("signal of an input raised nothing", zap.String("input", string(in.ID)), zap.Error(err))
		return out, err
	}
	d.news.Remember(out.Incident, first, wordsOf(in, s))
	d.mu.Lock()
	defer d.mu.Unlock()
	d.raisedAt, d.wasDrill = time.Now(), about.drill
	return out, nil
}

// tooMany counts a signal that is past a limit, and returns what its sender is told.
func (rc *Receiver) tooMany(limit *rate.Limiter) error {
	rc.cfg.Monitor.Dropped(way, "too_many")
	seconds := strconv.Itoa(int(math.Round(1 / float64(limit.Limit()))))
	p := api.NewProblem(http.StatusTooManyRequests, "too_many", "this input has raised too many alerts; this one was not raised",
		"send it again in "+seconds+" seconds; in an emergency call 110").InChinese("这台设备报警太频繁，这一条没有发出。请 " + seconds + " 秒后再发；紧急情况请拨 110")
	p.Header = http.Header{"Retry-After": {seconds}}
	return p
}
