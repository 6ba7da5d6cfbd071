package alerts

import (
	"cmp"
	"slices"
	"time"
)

// ClockName is the name of a clock.
type ClockName string

// The clocks, in the order in which they run.
const (
	ClockAnswer     ClockName = "answer"
	ClockDispatch   ClockName = "dispatch"
	ClockArrive     ClockName = "arrive"
	ClockFeedback   ClockName = "feedback"
	ClockClose      ClockName = "close"
	ClockDepartment ClockName = "department" // a department's answer
	ClockDue        ClockName = "due"        // the due date of the latest step that has one
	ClockVerify     ClockName = "verify"
	ClockFollowUp   ClockName = "follow_up"
)

// Clock measures one stage of an incident against its time limit. All times are the leader's.
type Clock struct {
	Name    ClockName
	Began   time.Time
	Limit   time.Duration
	Stopped *time.Time
}

// Elapsed returns how long the clock ran, or has run until now. It is never negative.
func (c Clock) Elapsed(now time.Time) time.Duration {
	if c.Stopped != nil {
		now = *c.Stopped
	}
	return max(0, now.Sub(c.Began))
}

// Overdue reports whether the clock exceeded its limit, whether it still runs or not.
func (c Clock) Overdue(now time.Time) bool { return c.Elapsed(now) > c.Limit }

// Clocks returns the clocks that have started, in order. A void, cancelled or merged incident has none running, and a
// reopened one is timed from there.
func (r *Rules) Clocks(i *Incident) []Clock {
	if i.IsNotice() || i.IsTrouble() {
		return nil
	}
	limits := r.limits(i)
	t := i.times()
	t.addMerged(i)
	out := make([]Clock, 0, 4) // so many run while nobody is sent
	add := func(name ClockName, limit time.Duration, began, stopped time.Time) {
		if limit <= 0 || began.IsZero() {
			return
		}
		if stopped.IsZero() || !t.ended.IsZero() && t.ended.Before(stopped) {
			stopped = t.ended
		}
		c := Clock{Name: name, Began: began, Limit: limit}
		if !stopped.IsZero() {
			c.Stopped = new(stopped)
		}
		out = append(out, c)
	}
	if end := agreedEnd(r, i); limits.Close > 0 && !end.IsZero() {
		limits.Close = max(limits.Close, end.Sub(t.opened))
		if limits.Feedback > 0 {
			limits.Feedback = max(limits.Feedback, limits.Close)
		}
	}
	add(ClockAnswer, limits.Answer, t.opened, first(t.answered, t.resolved))
	add(ClockDispatch, limits.Dispatch, t.opened, first(t.dispatched, t.resolved))
	add(ClockArrive, limits.Arrive, t.dispatched, first(t.arrived, t.resolved))
	add(ClockFeedback, limits.Feedback, t.dispatched, first(t.fedBack, t.resolved))
	asked, answered := i.departmentTimes()
	add(ClockDepartment, limits.Department, asked, first(answered, t.resolved))
	add(ClockClose, limits.Close, t.opened, t.resolved) // also runs while the incident is not registered
	if s := i.dated(); s != nil {
		add(ClockDue, max(time.Second, s.Due.Sub(s.Ref.At)), s.Ref.At, first(t.steppedAfter(i, s), t.resolved))
	}
	if i.Raised.Drill || SkipsCheck(i) && t.verified.IsZero() { // it is over when it is closed
		return out
	}
	add(ClockVerify, limits.Verify, t.resolved, t.verified)
	if i.needsCall() || i.hasReporter() && !t.calledAfter.IsZero() {
		add(ClockFollowUp, limits.FollowUp, t.verified, t.calledAfter)
	}
	return out
}

// agreedEnd returns the time before which no deadline for the work falls: the end of the day that was agreed, or the date that a
// court has set. No appointment postpones an alarm or a serious incident. Zero: there is none.
func agreedEnd(r *Rules, i *Incident) (end time.Time) {
	if w := i.Wish; w != nil && w.Until != nil && r.courtRequest(i) {
		end = *w.Until
	}
	for _, m := range i.withOwnAppointments(i.MergedIncidents) {
		if a := bookingOf(m).agreed; a != nil && a.At.After(end) && len(i.Waves) == 0 && i.Grade >= Grade3 {
			year, month, day := cmp.Or(a.Until, &a.At).In(ChinaTime).Date()
			end = time.Date(year, month, day, 23, 59, 59, 0, ChinaTime)
		}
	}
	return end
}

// limits returns the shortest limits of the incident and of those merged into it.
func (r *Rules) limits(i *Incident) Clocks {
	c := r.limitsOf(i.Raised.Category, i.Grade)
	for _, m := range i.MergedIncidents {
		c = c.shorter(r.limitsOf(m.Raised.Category, i.Grade))
	}
	return c
}

// limitsOf returns the category's limits, and the grade's where the category has none.
func (r *Rules) limitsOf(category string, grade Grade) Clocks {
	c, own := r.Clocked[grade], r.Categories[category].Clocks
	or := func(own, grades time.Duration) time.Duration { return cmp.Or(max(own, 0), grades) }
	c.Answer, c.Dispatch, c.Arrive, c.Feedback = or(own.Answer, c.Answer), or(own.Dispatch, c.Dispatch), or(own.Arrive, c.Arrive), or(own.Feedback, c.Feedback)
	c.Close, c.Verify, c.FollowUp, c.Department = or(own.Close, c.Close), or(own.Verify, c.Verify), or(own.FollowUp, c.FollowUp), or(own.Department, c.Department)
	return c
}

// times are when the incident reached each stage in its present round, by the leader's time. Zero: not yet.
type times struct {
	opened, answered, dispatched, arrived, fedBack, resolved, verified, calledAfter time.Time
	ended                                                                           time.Time // every clock stops here
}

func (i *Incident) times() times {
	var t times
	for k := range i.Log {
		l := &i.Log[k]
		if !l.Verdict.Accepted() {
			continue
		}
		if k == 0 {
			t.opened = l.At
			continue
		}
		t.note(l)
		if i.reopens(l) || len(i.Waves) > 0 && i.Waves[0].Event == l.Event.ID && i.isCorrection(l.Event.ID) { // or it has become an alarm
			if t = (times{opened: l.At}); l.Event.Kind != KindConcluded {
				t.answered = l.At
			}
		}
	}
	return t
}

// note records the stages that a line reaches for the first time.
func (t *times) note(l *Line) {
	reach := func(at *time.Time) {
		if at.IsZero() {
			*at = l.At
		}
	}
	if t.answered.IsZero() && l.answers() {
		reach(&t.answered)
	}
	if sends(l.Event.Kind) {
		reach(&t.dispatched)
	}
	switch b := l.Event.Body.(type) {
	case *Registered:
		if b.Void {
			reach(&t.ended)
		}
	case *Responded:
		if b.Step == KindOnScene {
			reach(&t.arrived)
		}
	case *Feedback, *Stepped, *Clue, *Replied:
		reach(&t.fedBack)
	case *Resolved:
		reach(&t.resolved)
	case *Verified:
		reach(&t.verified)
	case *FollowedUp:
		if b.Reached || b.GivenUp {
			reach(&t.calledAfter)
		}
	case *Cancelled, *Merged, *Archived:
		reach(&t.ended)
	case *Unmerged:
		t.ended = time.Time{}
	}
}

// answers reports whether a line shows that a desk or a responder has taken note of the incident.
func (l *Line) answers() bool {
	return l.Event.Actor != "" && (l.Event.Kind == KindAccepted || hasAnyRole(l.By.Roles, dispatchRoles)) && !informational(l.Event.Kind)
}

// sends reports whether somebody works on the incident after an event of this kind. Grading is not required first:
// each incident starts with its category's grade.
func sends(k Kind) bool { return k == KindAssigned || k == KindAccepted || k == KindReferred }

// reopens reports whether the line reopened the incident.
func (i *Incident) reopens(l *Line) bool {
	return slices.ContainsFunc(i.Reopened, func(ref Ref) bool { return ref.Event == l.Event.ID })
}

// dated returns the latest step of this round with a due date, or nil.
func (i *Incident) dated() *Step {
	for k := range slices.Backward(i.Steps) {
		if i.Steps[k].Due != nil {
			return &i.Steps[k]
		}
	}
	return nil
}

// steppedAfter returns when the step after s was done.
func (times) steppedAfter(i *Incident, s *Step) time.Time {
	for k := range i.Steps {
		if i.after(i.Steps[k].Ref.Event, s.Ref.Event) {
			return i.Steps[k].Ref.At
		}
	}
	return time.Time{}
}

func first(list ...time.Time) time.Time {
	var out time.Time
	for _, t := range list {
		if !t.IsZero() && (out.IsZero() || t.Before(out)) {
			out = t
		}
	}
	return out
}

// Overdue returns the first running clock that exceeded its limit, or nil. Drills have none.
func (r *Rules) Overdue(i *Incident, now time.Time) *Clock {
	if i.Raised.Drill {
		return nil
	}
	for _, c := range r.Clocks(i) {
		if c.Stopped == nil && c.Overdue(now) {
			return &c
		}
	}
	return nil
}
