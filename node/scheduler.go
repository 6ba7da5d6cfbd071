package node

import (
	"maps"
	"slices"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
)

const (
	// schedulerInterval is the scheduler's tick.
	schedulerInterval = time.Second
	// The leader decides a wave when it is due, the raising station raiserDelay later, and each further station
	// another rankDelay later: long enough to hear of the earlier decision.
	raiserDelay = 5 * time.Second
	rankDelay   = 5 * time.Second
)

// scheduler runs everything that is due by time, once per tick: waves, escalations, notifications, migrations,
// deadlines, and the exchange of soft state. Times count on this station's monotonic clock since it first saw the
// cause; for what it found at its start, since the recorded time.
type scheduler struct {
	n         *Node
	start     time.Time
	wall      time.Time             // the machine's clock at the start
	waveSeen  map[waveKey]time.Time // when this station first saw a wave
	dueSince  map[waveKey]time.Time // since when the next wave, or a deadline, is due here
	migrator  *migrator
	auditor   *auditor
	escalator *escalator
	reliever  *reliever

	ticks             int       // since the start
	lifecyclesChecked time.Time // when deadlines were last checked
	settledChecked    time.Time // when it was last checked what villages have settled
	stop              chan struct{}
	done              chan struct{}
}

func newScheduler(n *Node) *scheduler {
	s := &scheduler{
		n: n, start: time.Now(), wall: n.peer.Wall(), waveSeen: map[waveKey]time.Time{}, dueSince: map[waveKey]time.Time{}, migrator: newMigrator(n), auditor: newAuditor(n),
		stop: make(chan struct{}), done: make(chan struct{}),
	}
	s.escalator, s.reliever = newEscalator(s), newReliever(n)
	return s
}

func (s *scheduler) run() {
	defer close(s.done)
	tick := time.NewTicker(schedulerInterval)
	defer tick.Stop()
	for {
		select {
		case <-s.stop:
			return
		case <-tick.C:
			if s.n.peer.IsRevoked(s.n.identity.Station) {
				continue // expelled or left: it gets no events, and would call people for nothing
			}
			s.reliever.step()
			s.decideWaves()
			s.escalator.step()
			s.n.notifier.step(s)
			s.migrator.step()
			s.auditor.step()
			s.checkLifecycles()
			s.recordTestResults()
			s.recordReceipts()
			space, _ := s.n.peer.Disk()
			s.n.shed.update(space)
			s.n.sharePositions()
			s.updateDeliveries()
			s.n.sharePresence()
			s.n.attachments.evict(evictPerTick)
		}
	}
}

func (s *scheduler) close() error {
	close(s.stop)
	<-s.done
	return nil
}

func (s *scheduler) decideWaves() {
	now := time.Now()
	countyTime, agreed := s.n.peer.AgreedTime() // sightings are stamped by several devices, so one station's clock is not enough
	open := s.reliever.open()
	s.forget(openAlarms(open))
	for _, i := range open {
		if !i.AlarmOpen() {
			continue
		}
		ring := i.LatestRingWave() // calls by name do not postpone the next ring
		at := slices.IndexFunc(i.Waves, func(w alerts.Wave) bool { return w.Number == ring })
		seenAt := s.firstSeen(waveKey{i.ID, ring}, i.Waves[max(0, at)].At, now)
		next, ok := s.n.Rules().DueWave(i, now.Sub(seenAt))
		if !ok && agreed {
			next, ok = s.n.Rules().DueChaseWave(i, countyTime)
		}
		if !ok {
			continue
		}
		key := waveKey{i.ID, next.Number}
		if _, seen := s.dueSince[key]; !seen {
			s.dueSince[key] = now
		}
		if now.Sub(s.dueSince[key]) >= s.fallbackDelay(i) {
			s.decide(i, next)
		}
	}
}

// forget drops the times of ended alarms. Keys below 1 are deadlines, not waves.
func (s *scheduler) forget(alarmOpen map[alerts.IncidentID]bool) {
	maps.DeleteFunc(s.waveSeen, func(k waveKey, _ time.Time) bool { return !alarmOpen[k.incident] })
	maps.DeleteFunc(s.dueSince, func(k waveKey, _ time.Time) bool { return k.wave > 0 && !alarmOpen[k.incident] })
}

// firstSeen returns when this station first saw a wave; for one found at the start, the wave's own time.
func (s *scheduler) firstSeen(k waveKey, at, now time.Time) time.Time {
	if t, ok := s.waveSeen[k]; ok {
		return t
	}
	seenAt := s.seenSince(at, now)
	s.waveSeen[k] = seenAt
	return seenAt
}

// seenSince returns since when something counts that this station first sees now: for what it found at its start, the
// recorded time.
func (s *scheduler) seenSince(at, now time.Time) time.Time {
	if at.Before(s.wall) && now.Sub(s.start) < 2*schedulerInterval {
		return now.Add(-max(0, s.wall.Add(now.Sub(s.start)).Sub(at))) // a recorded time in the future counts as now
	}
	return now
}

// fallbackDelay is how long this station waits for others to make a due decision: the leader not at all, the raising
// station raiserDelay, all others by rank. No station needs to know whether the leader is reachable.
func (s *scheduler) fallbackDelay(i *alerts.Incident) time.Duration {
	self := s.n.identity.Station
	switch {
	case s.n.leads(i.Cell):
		return 0
	case i.Station == self:
		return raiserDelay
	}
	var rank time.Duration
	others := s.n.peer.AliveStations(i.Cell)
	slices.Sort(others)
	for _, s := range others {
		if s == self {
			break
		}
		if s != i.Station {
			rank++
		}
	}
	return raiserDelay + (rank+1)*rankDelay
}

// decide makes the event that is due for an incident. It makes one wave per tick: the next number is taken from the
// published view, and of two waves with one number only one counts.
func (s *scheduler) decide(i *alerts.Incident, b alerts.Body) {
	n := s.n
	n.eventMu.Lock()
	defer n.eventMu.Unlock()
	heads := i.Heads
	if now := incidentIn(n.Rules(), n, n.actorContext, i.Cell, i.ID); now != nil {
		if b.Kind() == alerts.KindWave && len(now.Waves) > len(i.Waves) {
			return
		}
		heads = now.Heads
	}
	if _, err := n.makeLocked(alerts.Event{Cell: i.Cell, Incident: i.ID, Prev: newestHeads(heads), Kind: b.Kind(), Body: b}); err != nil {
		n.log.Info("due decision not made", zap.String("incident", string(i.ID)), zap.String("kind", string(b.Kind())), zap.Error(err))
	}
}

// forgetEvery is how often, in ticks, old receipts are dropped.
const forgetEvery = 600

func (s *scheduler) recordReceipts() {
	if s.ticks%forgetEvery == forgetEvery-1 {
		s.n.receipts.forget(func(id alerts.IncidentID) (bool, *alerts.Incident) {
			b, ok := s.n.view.header(id)
			if !ok || !b.Status.Closed() {
				return ok, nil
			}
			i, _ := s.n.view.incident(id)
			return true, i
		})
	}
	ended := func(id alerts.IncidentID) bool {
		i, ok := s.n.view.header(id)
		return ok && !i.AlarmOpen
	}
	for _, due := range s.n.receipts.dueForRecord(ended) {
		i, ok := s.n.view.incident(due.incident)
		if !ok {
			continue
		}
		body := &alerts.Receipts{Wave: due.wave, Sent: due.n.Sent, Reached: due.n.Reached, Opened: due.n.Opened, Released: due.n.Released}
		s.n.eventMu.Lock()
		_, err := s.n.makeLocked(alerts.Event{Cell: i.Cell, Incident: i.ID, Prev: newestHeads(i.Heads), Kind: alerts.KindReceipts, Body: body})
		s.n.eventMu.Unlock()
		if err != nil {
			s.n.log.Info("receipts not recorded", zap.String("incident", string(i.ID)), zap.Int("wave", due.wave), zap.Error(err))
		}
	}
}
