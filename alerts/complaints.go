package alerts

import "slices"

// Verdicts and complaints are for those who supervise the work, not for the people they are about. Handlers learn the
// totals, the result of the check and what the desk asks of them, never who said what. Otherwise nobody would
// complain about an officer who lives next door.

// handledInPerson reports whether a complaint about the incident may concern p: p was assigned, responded, or worked
// on it in person. People who only decided at a desk are not meant: they must read complaints to assign somebody
// else.
func (i *Incident) handledInPerson(p PersonID) bool {
	if p == "" || !i.Status.Closed() && len(i.Reopened) == 0 {
		return false // the public has not been asked yet
	}
	return i.HasLine(func(l *Line) bool {
		if !l.Verdict.Accepted() {
			return false
		}
		switch b := l.Event.Body.(type) {
		case *Assigned:
			return b.Person == p
		case *Responded, *Returned:
			return l.Event.Actor == p
		case *Feedback, *Stepped, *Resolved:
			return l.Event.Actor == p && !hasAnyRole(l.By.Roles, dispatchRoles)
		}
		return false
	}) || slices.ContainsFunc(i.MergedIncidents, func(m *Incident) bool { return m.handledInPerson(p) })
}

// complains reports whether what is written in events of a kind may be a complaint about the handlers.
func complains(k Kind) bool {
	return k == KindRated || k == KindFollowedUp || k == KindReopened || k == KindReopenAsked || k == KindReopenDeclined
}

// Complaints returns the events of i that may complain about its handlers. Only posts and centres hold what was said in them,
// whatever the rules say: a village's box stands in the office of those who are complained about.
func (i *Incident) Complaints() (events map[Hash]bool) {
	over := false
	for k := range i.Log {
		l := &i.Log[k]
		if l.Verdict.Accepted() {
			over = i.closedAfter(l.Event.ID, l.Event.Body, over)
		}
		if complains(l.Event.Kind) || over && remarks(l.Event.Body) && !i.handledInPerson(l.Event.Actor) {
			if events == nil {
				events = map[Hash]bool{}
			}
			events[l.Event.ID] = true
		}
	}
	return events
}

// remarks reports whether b is one in which a reporter can still say something after the work has ended.
func remarks(b Body) bool {
	switch b.(type) {
	case *Note, *Asked, *CancelRequested:
		return true
	}
	return false
}

// withoutComplaints returns the history without what was said about the handlers. It reuses the memory of lines.
func (i *Incident) withoutComplaints(lines []ShownLine) []ShownLine {
	out, over := lines[:0], false
	for k := range lines {
		l := &lines[k]
		if l.Verdict == Accepted {
			over = i.closedAfter(l.Event, l.Body, over)
		}
		if remarks(l.Body) && (over || l.Verdict == Same) && !i.handledInPerson(l.By) { // a repetition may stand after a reopening
			continue
		}
		switch b := l.Body.(type) {
		case *Rated, *Affected, *ReopenAsked, *ReopenDeclined:
			continue
		case *Briefed:
			continue // notes from one shift to the next
		case *FollowedUp:
			l.Body = &FollowedUp{Reached: b.Reached, GivenUp: b.GivenUp}
		case *TakenBack:
			if b.What == KindRated {
				continue
			}
		case *Reopened:
			if b.Reason != ReasonMistake {
				l.Body = &Reopened{}
			}
		}
		out = append(out, *l)
	}
	clear(lines[len(out):])
	return out
}

// ShownRedo tells whoever works on a reopened incident why it is open again. It holds no verdict and no reason of a Reopened.
type ShownRedo struct {
	After Kind   `json:"after" enum:"verified,judged,reopened" doc:"a failed check, the count of verdicts, or a desk's decision"`
	Words string `json:"words,omitempty" doc:"what the check found, or the note that the desk wrote next"`
}

func shownRedo(i *Incident) *ShownRedo {
	if redone(i) == 0 || i.Status.Closed() {
		return nil
	}
	ref := i.Reopened[len(i.Reopened)-1]
	switch b := i.Line(ref.Event).Event.Body.(type) {
	case *Verified:
		return &ShownRedo{KindVerified, b.Words}
	case *Judged, *Rated:
		return &ShownRedo{After: KindJudged}
	}
	next := slices.IndexFunc(i.Log, func(l Line) bool { return l.Event.Actor == ref.By && i.after(l.Event.ID, ref.Event) })
	if note, is := i.Log[max(next, 0)].Event.Body.(*Note); is && i.Log[next].Verdict.Accepted() {
		return &ShownRedo{KindReopened, note.Words}
	}
	return &ShownRedo{After: KindReopened}
}

// closedAfter reports whether the work had ended after an event; over says whether it had ended before.
func (i *Incident) closedAfter(event Hash, body Body, over bool) bool {
	if slices.ContainsFunc(i.Reopened, func(r Ref) bool { return r.Event == event }) {
		return false
	}
	switch b := body.(type) {
	case *Resolved, *Cancelled, *Merged:
		return true
	case *Unmerged:
		return false
	case *Registered:
		return over || b.Void
	}
	return over
}
