package rollout

import (
	"cmp"
	"context"
	"slices"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/retry"
)

const (
	// turnTime is how long a station has to say how its turn ended: to install, stand its trial, go back and find the county again.
	turnTime = 30 * time.Minute
	// batchTime is how long outcomes that nothing waits for are gathered.
	batchTime = 10 * time.Second
)

// nextTurn is the wait before a station that passed its turn gets another: every turn is on the record.
var nextTurn = retry.Backoff{First: 30 * time.Second, Longest: time.Hour}

// candidate is a station as the coordinator knows it.
type candidate struct {
	id      alerts.StationID
	isPost  bool
	up      bool
	resting bool   // it passed a turn a short while ago
	report  report // zero: there is none
}

// plan returns the next step of a rollout, and whether it is urgent; nil: none is due. overdue says that the wave's time is over.
func plan(r *alerts.Rollout, stations []candidate, overdue bool) (step *alerts.RolloutStepped, urgent bool) {
	step = &alerts.RolloutStepped{After: r.Index, Outcomes: endedTurns(r, stations, overdue)}
	next := r.Noting(step.Outcomes)
	if len(next.Wave) > 0 && len(next.StoppedBy) == len(r.StoppedBy) {
		return nil, false // a wave is noted as a whole, but a failure at once
	}
	urgent = len(step.Outcomes) > 0
	for _, c := range stations {
		if o, is := lateOutcome(r, c); is && len(step.Outcomes) < alerts.MaxOutcomes {
			step.Outcomes = append(step.Outcomes, o)
		}
	}
	next = r.Noting(step.Outcomes)
	step.Everybody = !next.Everybody && !next.Hold && !next.Stopped && firstAreThrough(next, stations)
	if len(next.Wave) == 0 {
		step.Wave = nextWave(r, next, stations)
	}
	if urgent = urgent || step.Everybody || len(step.Wave) > 0; !urgent && len(step.Outcomes) == 0 {
		return nil, false
	}
	return step, urgent
}

// endedTurns returns the outcomes of the wave so far.
func endedTurns(r *alerts.Rollout, stations []candidate, overdue bool) (out []alerts.UpgradeOutcome) {
	for _, s := range r.Wave {
		k := slices.IndexFunc(stations, func(c candidate) bool { return c.id == s })
		switch {
		case k < 0: // expelled, or not met yet
			if overdue {
				out = append(out, alerts.UpgradeOutcome{Station: s, Result: alerts.UpgradeSilent})
			}
		case stations[k].report.Wave == r.WaveIndex && stations[k].report.State.answers():
			out = append(out, stations[k].outcome())
		case overdue:
			out = append(out, alerts.UpgradeOutcome{Station: s, Result: alerts.UpgradeSilent})
		}
	}
	return out
}

func (c candidate) outcome() alerts.UpgradeOutcome {
	switch st := c.report.State; st {
	case kept, wentBack, refused:
		return alerts.UpgradeOutcome{Station: c.id, Result: alerts.UpgradeResult(st), Reason: string(c.report.Reason)}
	}
	return alerts.UpgradeOutcome{Station: c.id, Result: alerts.UpgradePassed}
}

// lateOutcome returns what a station says outside a wave, if the record should have it: that it runs the release, or what became
// of the turn in which it fell silent.
func lateOutcome(r *alerts.Rollout, c candidate) (alerts.UpgradeOutcome, bool) {
	o, before := c.outcome(), r.Outcomes[c.id].Result
	if slices.Contains(r.Wave, c.id) || o.Result == before {
		return o, false
	}
	return o, o.Result == alerts.UpgradeKept || before == alerts.UpgradeSilent && c.report.State.answers()
}

// firstAreThrough reports whether one of those that go first has kept the release, and none of them is left to try.
func firstAreThrough(r *alerts.Rollout, stations []candidate) bool {
	return slices.ContainsFunc(r.First, func(s alerts.StationID) bool { return r.Outcomes[s].Result == alerts.UpgradeKept }) &&
		!slices.ContainsFunc(stations, func(c candidate) bool {
			_, over := r.Outcomes[c.id]
			return slices.Contains(r.First, c.id) && !over && !c.report.State.settled()
		})
}

// nextWave returns boxes that are ready, with one voter of each cell at most, or else one post or centre. That goes alone, since
// it may be the relay that a box in trial needs.
func nextWave(before, r *alerts.Rollout, stations []candidate) (wave []alerts.StationID) {
	var post alerts.StationID
	var taken []alerts.CellID
	for _, c := range stations {
		_, over := r.Outcomes[c.id]
		switch {
		case over || c.report.State != ready || !c.up || c.resting || slices.Contains(before.Wave, c.id) || !r.Includes(c.id):
		case c.isPost:
			post = cmp.Or(post, c.id)
		case len(wave) < alerts.MaxWave && !slices.ContainsFunc(c.report.Votes, func(id alerts.CellID) bool { return slices.Contains(taken, id) }):
			wave, taken = append(wave, c.id), append(taken, c.report.Votes...)
		}
	}
	if len(wave) == 0 && post != "" {
		return []alerts.StationID{post}
	}
	return wave
}

// coordinator records the steps of a rollout. It measures time by its own clock only, from when it saw something.
type coordinator struct {
	cfg  Config
	log  *zap.Logger
	post *messenger

	wave      uint64
	waveSince time.Time
	lookedAt  time.Time
	steppedAt time.Time
	rests     map[alerts.StationID]rest
}

type rest struct {
	until time.Time
	took  time.Duration
}

func (c *coordinator) step(ctx context.Context, r *alerts.Rollout) {
	if !inReach(c.cfg.Records, c.cfg.Self) {
		return
	}
	if c.wave != r.WaveIndex || time.Since(c.lookedAt) > reportLife { // who was not listening cannot call others silent
		c.wave, c.waveSince = r.WaveIndex, time.Now()
	}
	c.lookedAt = time.Now()
	if slices.ContainsFunc(c.cfg.County.PendingHere(), func(e alerts.Event) bool { return e.Kind == alerts.KindRolloutStepped }) {
		return
	}
	stations := candidates(c.cfg.Records, c.post.current(r))
	for k := range stations {
		stations[k].resting = time.Now().Before(c.rests[stations[k].id].until)
	}
	step, urgent := plan(r, stations, time.Since(c.waveSince) > turnTime)
	if step == nil || !urgent && time.Since(c.steppedAt) < batchTime {
		return
	}
	c.steppedAt = time.Now()
	if _, err := c.cfg.Door.Govern(ctx, alerts.Subject{}, "", step); err != nil {
		c.log.Info("step of the rollout not made", zap.Error(err))
		return
	}
	c.notePasses(step.Outcomes)
}

func (c *coordinator) notePasses(outcomes []alerts.UpgradeOutcome) {
	if c.rests == nil {
		c.rests = map[alerts.StationID]rest{}
	}
	for _, o := range outcomes {
		if o.Result != alerts.UpgradePassed {
			delete(c.rests, o.Station)
			continue
		}
		took := nextTurn.Next(c.rests[o.Station].took)
		c.rests[o.Station] = rest{time.Now().Add(took), took}
	}
}

// candidates returns the county's stations. This one comes last, so that it restarts when the others are through.
func candidates(records Records, reports map[alerts.StationID]heard) (out []candidate) {
	for _, m := range slices.Backward(records.Members()) {
		out = append(out, candidate{id: m.Station, isPost: records.IsPost(m.Station), up: m.Alive, report: reports[m.Station].report})
	}
	return out
}
