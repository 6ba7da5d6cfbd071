package alerts

import (
	"slices"
	"time"
)

// dayClocks are the clocks that put an incident under supervision when they run out. The shorter ones are shown to
// the dispatcher at work.
var dayClocks = []ClockName{ClockDepartment, ClockClose, ClockDue, ClockVerify, ClockFollowUp}

// DueCourseEvent returns the event that a station makes by itself at now, if one is due: it reverses a slip, ends an expired test,
// refers an incident by the rules, resolves what a village or a department has settled, passes on what a village has not, puts an incident
// under supervision when a day clock runs out, waives a follow-up call, counts verdicts, or archives it.
// Merged incidents follow the one they were merged into.
func (r *Rules) DueCourseEvent(i *Incident, now time.Time) (Body, bool) {
	if i.Migrated != nil || i.Status == StatusMerged || i.Status == StatusArchived {
		return nil, false
	}
	if body := DueReversal(i); body != nil {
		return body, true
	}
	if body := r.dueTestEnd(i, now); body != nil {
		return body, true
	}
	if body := r.dueForProposal(i); body != nil {
		return body, true
	}
	if body := r.dueWithDepartment(i); body != nil {
		return body, true
	}
	if body := r.dueInVillage(i, now); body != nil {
		return body, true
	}
	if body := i.dueAfterCheck(); body != nil {
		return body, true
	}
	if end, over := i.finishedAt(); over {
		if at := r.archiveAt(i, end); !at.IsZero() && !now.Before(at) && r.Moves[KindArchived].allowedFrom(i.Status) {
			return &Archived{}, true
		}
		return nil, false
	}
	for _, c := range r.Clocks(i) {
		if i.Raised.Drill || c.Stopped != nil || !slices.Contains(dayClocks, c.Name) || !c.Overdue(now) || i.supervisedSince(c.Began) {
			continue
		}
		return &Supervised{Reason: string(c.Name)}, true
	}
	if r.SettledByAssignee(i) { // last: while it waits for its format, it must not hide the others
		return &Resolved{Code: i.Claimed}, true
	}
	return nil, false
}

// finishedAt returns when the last required step of an incident was done, by the leader's time, or false if something
// is still required.
func (i *Incident) finishedAt() (time.Time, bool) {
	if i.IsNotice() {
		return i.noticeEnd(), true
	}
	if i.Raised.Drill && i.Status.Closed() {
		return i.endedBy().At, true // drills need no follow-up call and no verdict
	}
	if i.awaitsCount() {
		return time.Time{}, false
	}
	switch i.Status {
	case StatusResolved:
		return i.Latest[FieldOutcome].At, SkipsCheck(i)
	case StatusJudged:
		return i.Latest[FieldJudgement].At, true
	case StatusVerified:
		if i.noCallDue() {
			return i.waiver().At, true
		}
		return i.Latest[FieldVerification].At, !i.needsCall()
	case StatusVoid:
		return i.Latest[FieldRegistration].At, true
	case StatusCancelled:
		return i.Latest[FieldOutcome].At, true
	}
	return time.Time{}, false
}

// supervisedSince reports whether the incident was put under supervision after t. Lifting it does not matter:
// supervision starts once for each clock.
func (i *Incident) supervisedSince(t time.Time) bool {
	return i.HasLine(func(l *Line) bool {
		b, ok := l.Event.Body.(*Supervised)
		return ok && !b.Lifted && l.Verdict.Accepted() && !l.At.Before(t)
	})
}

// nextCourseCheck returns the earliest time at which DueCourseEvent may return an event if nothing else happens;
// zero: never.
func (r *Rules) nextCourseCheck(i *Incident, clocks []Clock) (until time.Time) {
	if i.Migrated != nil || i.Status == StatusMerged || i.Status == StatusArchived {
		return until
	}
	if DueReversal(i) != nil {
		return i.Log[0].At
	}
	if end, over := i.finishedAt(); over {
		return r.archiveAt(i, end)
	}
	if r.IsTest(i) && !i.Status.Closed() && len(i.Log) > 0 {
		until = i.Log[0].At.Add(TestDuration)
	}
	if r.dueForProposal(i) != nil || r.SettledByAssignee(i) || i.dueAfterCheck() != nil {
		return i.Log[0].At
	}
	until = first(until, first(r.nextInVillage(i), r.nextWithDepartment(i)))
	for _, c := range clocks {
		if !i.Raised.Drill && c.Stopped == nil && slices.Contains(dayClocks, c.Name) && !i.supervisedSince(c.Began) {
			until = first(until, c.Began.Add(c.Limit))
		}
	}
	return until
}
