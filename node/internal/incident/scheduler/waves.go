package scheduler

import (
	"slices"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
)

// decideWaves calls the next ring of the alarms whose time has come.
func (s *Scheduler) decideWaves() {
	now, rules := time.Now(), s.county.Rules()
	countyTime, known := s.peer.KnownTime() // sightings are stamped by several devices, so one station's clock is not enough
	awake, gone := s.waveNaps.awake(s.open(), now, rules)
	for _, in := range gone {
		s.timers.stopAll(in, ringSeen, waveDue)
	}
	for _, i := range awake {
		if !i.AlarmOpen() || i.AlarmHeld() {
			s.timers.stopAll(i.ID, ringSeen, waveDue)
			s.waveNaps.take(i, now.Add(longestNap))
			continue
		}
		age := s.ringAge(i, now)
		next, ok := rules.DueWave(i, age)
		if !ok && known {
			next, ok = rules.DueChaseWave(i, countyTime)
		}
		if !ok {
			s.waveNaps.take(i, now.Add(noWaveFor(rules, i, age)))
		} else if s.timers.age(waveDue, subject{i.ID, ringsCalled(i)}, now) >= s.fallbackDelay(i) {
			s.decide(i, next)
		}
	}
}

// ringsCalled counts the waves that name nobody. A call by name must not begin the wait for other stations anew.
func ringsCalled(i *alerts.Incident) (n int) {
	for _, w := range i.Waves {
		if len(w.To) == 0 {
			n++
		}
	}
	return n
}

// ringAge returns how long this station has known the latest ring of an alarm. Calls by name do not postpone the next ring.
func (s *Scheduler) ringAge(i *alerts.Incident, now time.Time) time.Duration {
	age := func(ring int) time.Duration {
		at := slices.IndexFunc(i.Waves, func(w alerts.Wave) bool { return w.Number == ring })
		return s.timers.ageUpon(ringSeen, subject{i.ID, ring}, alerts.Hash{}, s.SeenSince(i.Waves[max(0, at)].At, now), now)
	}
	// The timers of earlier rings run too: a pending ring may lose its number to a call by name, and is then due again at once.
	for _, w := range i.Waves {
		if len(w.To) == 0 {
			age(w.Number)
		}
	}
	return age(i.LatestRingWave())
}

// noWaveFor returns for how long no wave can become due. A chase that may yet outgrow its waves goes by the county's time, which
// may jump.
func noWaveFor(rules *alerts.Rules, i *alerts.Incident, ringAge time.Duration) time.Duration {
	if c := rules.ChaseOf(i); c != nil {
		if _, ever := rules.DueChaseWave(i, c.From.Time.AddDate(100, 0, 0)); ever {
			return 0
		}
	}
	return quietFor(func(later time.Duration) bool {
		_, due := rules.DueWave(i, ringAge+later)
		return due
	})
}

// decide makes a wave or an escalation. It makes one wave per tick: the next number is taken from the published view.
func (s *Scheduler) decide(i *alerts.Incident, b alerts.Body) {
	if err := s.door.Decide(i, b); err != nil {
		s.log.Info("due decision not made", zap.String("incident", string(i.ID)), zap.String("kind", string(b.Kind())), zap.Error(err))
	}
}
