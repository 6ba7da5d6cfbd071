package alerts

import (
	"slices"
	"time"
)

// Milestones are the times at which an incident reached its stages, by the leader's clock. Zero: not reached. Reports
// measure the time between them. Refused events are ignored.
//
// Raised to Arrived belong to the first round and are never reset: they measure how fast help came. Resolved to
// Closed belong to the latest round and are reset when the incident is reopened.
type Milestones struct {
	Raised     time.Time
	Answered   time.Time // first action of a dispatcher, or first responder who accepted (答应去)
	Registered time.Time
	Graded     time.Time
	Dispatched time.Time // first assignment or accepted response
	Arrived    time.Time // first responder on scene

	Resolved   time.Time
	Verified   time.Time // the check was passed
	FollowedUp time.Time // the reporter was reached, or the caller gave up
	Judged     time.Time // the verdicts were counted
	Closed     time.Time // resolved, void, cancelled or merged
	Void       bool      // closed as void
	Code       string    // the outcome with which it was resolved

	Untimed   bool // nobody waited for an answer: it is a round, or its author was the first to act on it
	Unvisited bool // a station raised it by itself, and nobody has gone there
}

// Verdicts counts the public's verdicts.
type Verdicts struct {
	Satisfied   int `json:"satisfied"`
	Partly      int `json:"partly"`
	Unsatisfied int `json:"unsatisfied"`
	NoOpinion   int `json:"no_opinion"`
}

// Add counts one party's verdict.
func (v *Verdicts) Add(s Satisfaction) {
	switch s {
	case Satisfied:
		v.Satisfied++
	case Partly:
		v.Partly++
	case Unsatisfied:
		v.Unsatisfied++
	case NoOpinion:
		v.NoOpinion++
	}
}

// Milestones computes the milestones from the incident's history.
func (i *Incident) Milestones() Milestones {
	var m Milestones
	round := 0
	for k := range i.Log {
		l := &i.Log[k]
		if !l.Verdict.Accepted() {
			continue
		}
		if k == 0 {
			m.Raised, m.Untimed = l.At, i.Raised.Source == FromRound
			m.Unvisited = slices.Contains([]Source{FromRound, FromSilence, FromInputFault}, i.Raised.Source)
			continue
		}
		m.came(l, i.Log[0].Event.Actor, round == 0)
		m.Unvisited = m.Unvisited && !showsVisit(l)
		m.became(l)
		if i.reopens(l) {
			m.Resolved, m.Verified, m.FollowedUp, m.Judged, m.Closed = time.Time{}, time.Time{}, time.Time{}, time.Time{}, time.Time{}
			m.Void, m.Code = false, ""
			round++
		}
	}
	return m
}

// showsVisit reports whether somebody went to the place. Taking a round, or putting it off, is not enough.
func showsVisit(l *Line) bool {
	b, reports := l.Event.Body.(*Feedback)
	return reports && b.Done != "postponed" || l.Event.Kind == KindStepped || l.Event.Kind == KindOnScene
}

// came records the milestones of the first round.
func (m *Milestones) came(l *Line, author PersonID, firstRound bool) {
	if !firstRound {
		return
	}
	reach := func(at *time.Time) {
		if at.IsZero() {
			*at = l.At
		}
	}
	worked := l.Event.Kind == KindFeedback || l.Event.Kind == KindStepped || l.Event.Kind == KindReplied // also without accepting first
	if m.Answered.IsZero() && (l.answers() || worked) {
		m.Answered, m.Untimed = l.At, m.Untimed || l.Event.Actor == author
	}
	switch l.Event.Kind {
	case KindRegistered:
		reach(&m.Registered)
	case KindGraded:
		reach(&m.Graded)
	case KindOnScene:
		reach(&m.Arrived)
	}
	if sends(l.Event.Kind) {
		reach(&m.Dispatched)
	}
}

// became records the milestones of the present round.
func (m *Milestones) became(l *Line) {
	switch b := l.Event.Body.(type) {
	case *Registered:
		if b.Void {
			m.Closed, m.Void = l.At, true
		}
	case *Resolved:
		m.Resolved, m.Closed, m.Code = l.At, l.At, b.Code
	case *Cancelled, *Merged:
		m.Closed = l.At
	case *Unmerged:
		m.Closed = m.Resolved
	case *Verified:
		m.Verified = l.At
	case *FollowedUp:
		if b.Reached || b.GivenUp {
			m.FollowedUp = l.At
		}
	case *Judged:
		m.Judged = l.At
	}
}

// CountedVerdicts returns the counted verdicts of all rounds. Uncounted ones are left out, because handlers must not
// learn of them.
func (i *Incident) CountedVerdicts() (v Verdicts) {
	counted, _ := i.counted()
	for _, b := range counted {
		v.Add(b.Satisfaction)
	}
	return v
}

// counted returns the verdicts that were counted and those that were not.
func (i *Incident) counted() (counted, waiting []*Rated) {
	var byKiosk []*Rated // in this round; the party's phone may replace them
	for k := range i.Log {
		l := &i.Log[k]
		if !l.Verdict.Accepted() {
			continue
		}
		switch b := l.Event.Body.(type) {
		case *Rated:
			replaced := func(old *Rated) bool { return old.Party == b.Party && slices.Contains(byKiosk, old) }
			if at := slices.IndexFunc(counted, replaced); at >= 0 {
				counted[at] = b
			} else {
				waiting = append(slices.DeleteFunc(waiting, replaced), b)
			}
			if l.Event.Actor.isKiosk() {
				byKiosk = append(byKiosk, b)
			}
		case *Judged:
			counted, waiting = append(counted, waiting...), nil
		}
		if i.reopens(l) {
			waiting, byKiosk = nil, nil
		}
	}
	return counted, waiting
}
