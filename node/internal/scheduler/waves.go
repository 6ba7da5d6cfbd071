package scheduler

import (
	"slices"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
)

// decideWaves calls the next ring of the alarms whose time has come.
func (s *Scheduler) decideWaves() {
	now := time.Now()
	countyTime, agreed := s.peer.AgreedTime() // sightings are stamped by several devices, so one station's clock is not enough
	open := s.open()
	s.timers.keepOnly(openAlarms(open), ringSeen, waveDue)
	for _, i := range open {
		if !i.AlarmOpen() {
			continue
		}
		ring := i.LatestRingWave() // calls by name do not postpone the next ring
		at := slices.IndexFunc(i.Waves, func(w alerts.Wave) bool { return w.Number == ring })
		age := s.timers.ageUpon(ringSeen, subject{i.ID, ring}, alerts.Hash{}, s.SeenSince(i.Waves[max(0, at)].At, now), now)
		next, ok := s.county.Rules().DueWave(i, age)
		if !ok && agreed {
			next, ok = s.county.Rules().DueChaseWave(i, countyTime)
		}
		if ok && s.timers.age(waveDue, subject{i.ID, next.Number}, now) >= s.fallbackDelay(i) {
			s.decide(i, next)
		}
	}
}

// openAlarms returns the ids of the incidents whose alarm is open.
func openAlarms(open []*alerts.Incident) map[alerts.IncidentID]bool {
	out := map[alerts.IncidentID]bool{}
	for _, i := range open {
		if i.AlarmOpen() {
			out[i.ID] = true
		}
	}
	return out
}

// decide makes a wave or an escalation. It makes one wave per tick: the next number is taken from the published view.
func (s *Scheduler) decide(i *alerts.Incident, b alerts.Body) {
	if err := s.door.Decide(i, b); err != nil {
		s.log.Info("due decision not made", zap.String("incident", string(i.ID)), zap.String("kind", string(b.Kind())), zap.Error(err))
	}
}
