package scheduler

import (
	"slices"
	"time"

	"hivemesh/alerts"
)

const (
	// lifecycleInterval is how often deadlines are checked: they are counted in hours and days.
	lifecycleInterval = time.Minute
	// settledInterval is how often it is checked what has been settled or is for a department: somebody waits for either.
	settledInterval = 5 * time.Second
)

// checkLifecycles marks overdue incidents as supervised and archives closed ones. Only posts and centres may sign
// these decisions; the leader decides first. It uses the time that several stations agree on: one clock that jumps a
// year ahead must not make everything overdue.
func (s *Scheduler) checkLifecycles() {
	now := time.Now()
	if now.Sub(s.settledChecked) < settledInterval || !s.maySignDecisions() {
		return
	}
	s.settledChecked = now
	countyTime, known := s.peer.KnownTime()
	if !known {
		return
	}
	if now.Sub(s.lifecyclesChecked) < lifecycleInterval {
		s.followUpAtOnce(now, countyTime)
		if s.roundsDone != s.county.Rules() {
			s.raiseDueRounds(now, countyTime)
		}
		return
	}
	s.lifecyclesChecked = now
	due := map[alerts.IncidentID]bool{}
	check := func(in alerts.IncidentID, archive bool) {
		due[in] = true
		if i, ok := s.view.Shown(in); ok {
			s.checkLifecycle(i, archive, now, countyTime)
		}
	}
	for _, b := range s.view.MergedIntoAbsent() {
		if b.Status == alerts.StatusMerged && s.targetArchived(b) {
			check(b.ID, true) // a merged incident is archived with its target
		}
	}
	for _, b := range s.view.ChecksBefore(countyTime) {
		if !due[b.ID] {
			check(b.ID, false)
		}
	}
	s.timers.keepOnly(due, deadlineDue)
	s.raiseDueRounds(now, countyTime)
}

// targetArchived reports whether the incident into which b was merged is archived. A leader below FormatRunCard does not see
// that of one that came from another cell, and would refuse b's archiving every minute.
func (s *Scheduler) targetArchived(b alerts.IncidentHeader) bool {
	if _, gone := s.view.ArchivedIn(b.MergedInto, b.Cell); gone {
		return true
	}
	into, ok := s.view.Shown(b.MergedInto)
	return ok && into.Status == alerts.StatusArchived && s.county.Understands(alerts.FormatRunCard)
}

// dueAtOnce are the decisions that wait for no clock.
var dueAtOnce = []alerts.Kind{alerts.KindResolved, alerts.KindReferred, alerts.KindCallWaived, alerts.KindJudged, alerts.KindReopened, alerts.KindCancelled}

// followUpAtOnce resolves what has been settled, refers what the rules send to a department, waives calls, counts verdicts and
// reverses slips.
func (s *Scheduler) followUpAtOnce(now, countyTime time.Time) {
	for _, b := range s.view.ChecksBefore(countyTime) {
		i, ok := s.view.Shown(b.ID)
		if !ok {
			continue
		}
		if body, due := s.county.Rules().DueCourseEvent(i, countyTime); due && slices.Contains(dueAtOnce, body.Kind()) {
			s.checkLifecycle(i, false, now, countyTime)
		}
	}
}

func (s *Scheduler) checkLifecycle(i *alerts.Incident, archive bool, now, countyTime time.Time) {
	if !s.records.Follows(s.self.Station, i.Cell) {
		return
	}
	body, ok := s.county.Rules().DueCourseEvent(i, countyTime)
	if archive {
		body, ok = &alerts.Archived{}, true
	}
	if ok && (body.Kind() == alerts.KindCallWaived || body.Kind() == alerts.KindJudged) {
		ok = s.county.Understands(alerts.FormatGrids)
	}
	if _, agreed := s.peer.AgreedTime(); ok && !agreed && body.Kind() == alerts.KindArchived {
		return // archiving deletes the caller's number, so it waits like all that is deleted by age
	}
	unchecked := i.Status == alerts.StatusResolved && !i.Raised.Drill || i.Status == alerts.StatusVerified && i.RaisedBy != ""
	if ok && body.Kind() == alerts.KindArchived && unchecked && alerts.SkipsCheck(i) {
		ok = s.county.Understands(alerts.FormatUnchecked)
	}
	if ok && body.Kind() == alerts.KindResolved && s.county.Rules().SettledByAssignee(i) {
		ok = s.county.Understands(alerts.FormatGrids)
	}
	if what := (subject{incident: i.ID}); !ok {
		s.timers.stop(deadlineDue, what)
	} else if s.timers.age(deadlineDue, what, now) >= s.fallbackDelay(i) {
		s.put(decisionOf(i, body), "lifecycle decision not made")
	}
}

// maySignDecisions reports whether this station is a police post or centre.
func (s *Scheduler) maySignDecisions() bool {
	kind, _ := s.keyring.Kind(s.self.Station)
	return kind.Trusted()
}
