package alerts

import (
	"cmp"
	"slices"
	"time"
)

// The remaining incident has the more serious answers, grade, level and clocks of all that were merged into it, and their
// referrals and appointments. All of it is derived from the merged incidents, so undoing a merge takes it away again.

// combined returns i with the incidents that this record has merged into it: the judge decides on what screens show.
func (s *State) combined(i *Incident) *Incident {
	if len(i.MergedIncidents) > 0 {
		return i
	}
	return i.WithMerged(s.mergedInto(i))
}

// mergePath returns m and the incidents through which it was merged into i, in that order.
func (i *Incident) mergePath(m *Incident) []*Incident {
	path := []*Incident{m}
	for m.MergedInto != i.ID && len(path) <= len(i.MergedIncidents) {
		k := slices.IndexFunc(i.MergedIncidents, func(o *Incident) bool { return o.ID == m.MergedInto })
		if k < 0 {
			break
		}
		m = i.MergedIncidents[k]
		path = append(path, m)
	}
	return path
}

// afterMerge reports whether an event of i came after m was merged.
func (i *Incident) afterMerge(ref Ref, m *Incident) bool {
	merged, _ := m.mergedAt()
	if l, by := i.Line(ref.Event), m.Line(merged.Event); l != nil && by != nil && l.Index > 0 && by.Index > 0 && l.Epoch == by.Epoch && i.Cell == m.Cell {
		return l.Index > by.Index
	}
	return ref.At.After(merged.At)
}

// sinceJoined reports whether the event that of picks came after m had become part of the incident that has it: i, or one on
// the way there.
func (i *Incident) sinceJoined(m *Incident, of func(*Incident) (Ref, bool)) bool {
	path := append(i.mergePath(m), i)
	for k, into := range path[1:] {
		if ref, ok := of(into); ok && into.afterMerge(ref, path[k]) {
			return true
		}
	}
	return false
}

// overruled reports whether a field was decided after m was merged, and so for both incidents.
func (i *Incident) overruled(m *Incident, f Field) bool {
	return i.sinceJoined(m, func(into *Incident) (Ref, bool) {
		ref, ok := into.Latest[f]
		return ref, ok
	})
}

// reopenedSince reports whether m was merged in an earlier round.
func (i *Incident) reopenedSince(m *Incident) bool {
	return i.sinceJoined(m, func(into *Incident) (Ref, bool) {
		if len(into.Reopened) == 0 {
			return Ref{}, false
		}
		return into.Reopened[len(into.Reopened)-1], true
	})
}

// addCourse adds m's grade and referrals to i, a copy that WithMerged has made.
func (i *Incident) addCourse(m *Incident) {
	if !i.overruled(m, FieldGrade) {
		i.Grade = min(i.Grade, m.Grade)
	}
	for _, r := range m.Referrals {
		r.Past = r.Past || i.reopenedSince(m)
		i.addLaterReplies(&r, m)
		r.Leads = r.current() && r.Leads && i.leading() == nil
		i.Referrals = append(slices.Clip(i.Referrals), r)
		if !r.current() {
			continue
		}
		i.advanceStatus(StatusDispatched)
		if r.Reply == nil {
			continue
		}
		i.advanceStatus(StatusHandling)
		if r.Leads && i.Claimed == "" && m.Raised.Category == i.Raised.Category {
			i.Claimed = r.Reply.Done
		}
		for _, e := range r.Reply.Evidence {
			if !slices.Contains(i.Evidence, e) {
				i.Evidence = append(slices.Clip(i.Evidence), e)
			}
		}
	}
}

// addLaterReplies gives a referral of m the department's latest reply in any of the other incidents, made since they are one:
// a department that was asked twice answers once.
func (i *Incident) addLaterReplies(r *Referral, m *Incident) {
	if !r.current() {
		return
	}
	for _, o := range append(slices.Clip(i.MergedIncidents), i) {
		for _, l := range o.Log {
			b, ok := l.Event.Body.(*Replied)
			if o == m || !ok || !l.Verdict.Accepted() || b.Department != r.Department || l.At.Before(r.Ref.At) || r.ReplyRef != nil && l.At.Before(r.ReplyRef.At) {
				continue
			}
			if ref := refOf(l); i.oneWhen(m, o, ref) {
				r.Reply, r.ReplyRef = b, &ref
			}
		}
	}
}

// oneWhen reports whether merges had joined m and o when an event of o was made.
func (i *Incident) oneWhen(m, o *Incident, ref Ref) bool {
	ofM, ofO := i.mergePath(m), []*Incident(nil)
	if o != i {
		ofO = i.mergePath(o)
	}
	return !slices.ContainsFunc(slices.Concat(ofM, ofO), func(link *Incident) bool {
		return slices.Contains(ofM, link) != slices.Contains(ofO, link) && !o.afterMerge(ref, link)
	})
}

// ReplyTarget returns the incident in which a department's reply to i is recorded: the one that has the referral. So the reply
// stays with it if the merge is undone, and a leader with an older program accepts it.
func (r *Rules) ReplyTarget(i *Incident, b *Replied) IncidentID {
	target := i.ID
	for k := range i.Referrals {
		own := &i.Referrals[k]
		if own.Department != b.Department || !own.current() {
			continue
		}
		n := slices.IndexFunc(i.MergedIncidents, func(m *Incident) bool { return m.Line(own.Ref.Event) != nil })
		if n < 0 {
			return i.ID
		}
		if m := i.MergedIncidents[n]; len(r.missing(m, b))+len(r.missing(i, b)) == 0 {
			target = m.ID
		}
	}
	return target
}

// answersWith returns own with the answers of some merged incidents to the questions of i: those that own lacks, and those
// that name the post where own's do not. "Not known" gives way to any other that names the post.
func (r *Rules) answersWith(i *Incident, own map[string]string, merged []*Incident) map[string]string {
	if len(merged) == 0 {
		return own
	}
	all := cloned(own)
	for _, q := range r.CategoryOf(i).Asks {
		weight := func(answer string) int {
			switch {
			case answer == "":
				return 0
			case !slices.Contains(q.Post, answer):
				return 1
			case answer == answerUnknown:
				return 2
			}
			return 3 + slices.Index(q.Post, answer)
		}
		for _, m := range merged {
			if theirs := m.GuidedAnswers[q.ID]; q.Chooses == "" && r.CategoryOf(m).asksLike(q, theirs) && weight(theirs) > weight(all[q.ID]) {
				all[q.ID] = theirs
			}
		}
	}
	return all
}

// asksLike reports whether an answer to the template's question with q's id is an answer to q as well.
func (t Template) asksLike(q Question, answer string) bool {
	return slices.ContainsFunc(t.Asks, func(o Question) bool {
		return o.ID == q.ID && o.Name == q.Name && (len(q.Choices) == 0 || hasCode(q.Choices, answer))
	})
}

// higher returns the higher of two levels.
func (l Level) higher(o Level) Level {
	if o == LevelCounty || l == LevelVillage {
		return o
	}
	return l
}

// shorter returns the shorter of each two limits.
func (c Clocks) shorter(o Clocks) Clocks {
	c.Answer, c.Dispatch, c.Arrive, c.Feedback = shorter(c.Answer, o.Answer), shorter(c.Dispatch, o.Dispatch), shorter(c.Arrive, o.Arrive), shorter(c.Feedback, o.Feedback)
	c.Close, c.Verify, c.FollowUp, c.Department = shorter(c.Close, o.Close), shorter(c.Verify, o.Verify), shorter(c.FollowUp, o.FollowUp), shorter(c.Department, o.Department)
	return c
}

// shorter returns the shorter of two limits, where 0 is none.
func shorter(a, b time.Duration) time.Duration { return cmp.Or(min(a, b), a, b) }

// addMerged lets the clocks of i run from the earliest report, and counts what was done for any of them. A visit for a small
// matter is no answer to an alarm.
func (t *times) addMerged(i *Incident) {
	for _, m := range i.MergedIncidents {
		if i.reopenedSince(m) || len(i.Waves) > 0 && len(m.Waves) == 0 {
			continue
		}
		o := m.times()
		t.opened, t.answered, t.dispatched = first(t.opened, o.opened), first(t.answered, o.answered), first(t.dispatched, o.dispatched)
		t.arrived, t.fedBack = first(t.arrived, o.arrived), first(t.fedBack, o.fedBack)
	}
}

// withOwnAppointments returns i and those of merged whose appointments and wishes stand: none has been set for all of them since.
func (i *Incident) withOwnAppointments(merged []*Incident) []*Incident {
	out := []*Incident{i}
	for _, m := range merged {
		told := bookingOf(m).told
		stands := !i.overruled(m, FieldAppointment) || told.After(i.Latest[FieldAppointment].At)
		if stands && (!i.reopenedSince(m) || len(i.Reopened) > 0 && told.After(i.Reopened[len(i.Reopened)-1].At)) {
			out = append(out, m)
		}
	}
	return out
}

// mergeLoses returns what merging i into another open incident would lose, in the format of Verdict.Missing; empty: nothing.
func (r *Rules) mergeLoses(i, into *Incident) string {
	switch {
	case i.Raised.Drill != into.Raised.Drill:
		return "merge: drill and real incident cannot be one"
	case i.AlarmOpen() && !into.AlarmOpen():
		return "merge: alarm of this incident is open, and the other has none: merge that one into this one, or stand this one down first"
	case i.AlarmOpen() && r.Sealed(into) && !r.CategoryOf(i).WakesPoliceOnly():
		return "merge: public alarm would end, since the other incident is sealed: stand it down first if nobody is needed any more"
	case r.Sealed(i) && !r.Sealed(into):
		return "merge: sealed incident, and the other is not: merge that one into this one"
	case i.Raised.Silent && !into.Raised.Silent && !r.Sealed(into):
		return "merge: silent report, and the other is not: merge that one into this one"
	case i.IsProposal() != into.IsProposal():
		return "merge: proposal and another matter cannot be one: each ends in its own way; if they are one, correct the category first"
	case i.IsProposal() && (r.Confidential(into) || i.publication() != nil):
		return "merge: proposal whose author would not get his answer: answer it, or correct its category first"
	case !r.referable(into) && slices.ContainsFunc(i.Referrals, func(o Referral) bool { return o.asked() }):
		return "merge: department works on this incident, and may not learn of the other: wait for its answer"
	}
	return ""
}
