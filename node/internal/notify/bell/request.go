package bell

import (
	"fmt"
	"slices"
	"time"

	"hivemesh/alerts"
)

// An open incident may wait for somebody without summoning him: his turn in the village has come, a mediator is wanted, it was
// referred to his department, his work was opened again, or he is an admin and stations have trouble.
//
// The rule not to break: nobody is asked here whose page does not say so. Package alerts decides whose village, turn or
// department it is.

// Reason is why somebody is asked.
type Reason int

// The reasons.
const (
	Turn Reason = iota
	Mediation
	Referral
	Reopening
	Trouble
)

// Request asks one person about one incident.
type Request struct {
	Incident *alerts.Incident
	Reason   Reason
	Key      string // names it among the person's requests of that incident, alike at every station
	Since    time.Time
	Upon     alerts.Hash // the event that asks him, if it can be taken back
}

// IsSmall reports whether an incident is the village's everyday work, of which even an assignment is pushed quietly.
func IsSmall(r *alerts.Rules, i *alerts.Incident) bool {
	return len(i.Waves)+len(i.Support) == 0 && i.Grade == alerts.Grade4 && r.CategoryOf(i).Level == alerts.LevelVillage && !r.Discreet(i)
}

// waiting is an incident with what it waits for, whoever the person is.
type waiting struct {
	rules     *alerts.Rules
	incident  *alerts.Incident
	turns     []alerts.VillageTurn // those that have begun; none if somebody has taken it
	nextTurn  time.Time            // zero: there is none
	mediation *alerts.Line         // the latest request for a mediator
	referrals []alerts.Referral    // to which the department has not reacted
	reopened  *alerts.Ref          // unless somebody has it again

	requests map[alerts.PersonID]Request
}

func newWaiting(r *alerts.Rules, i *alerts.Incident, now time.Time) *waiting {
	w := &waiting{rules: r, incident: i, requests: map[alerts.PersonID]Request{}}
	secret := r.Sealed(i) || anyReport(i, func(m *alerts.Incident) bool { return m.Raised.Silent })
	if secret || i.Migrated != nil || !i.RingsPhones() {
		return w
	}
	w.referrals = slices.DeleteFunc(slices.Clone(i.Referrals), func(d alerts.Referral) bool { return d.Past || d.Reply != nil })
	if r.ForVillage(i) {
		w.mediation = latestMediation(i)
	}
	switch {
	case taken(i):
	case r.ForVillage(i):
		w.turns = r.VillageTurns(i)
		if k := slices.IndexFunc(w.turns, func(t alerts.VillageTurn) bool { return t.At.After(now) }); k >= 0 {
			w.turns, w.nextTurn = w.turns[:k], w.turns[k].At
		}
	case i.Status == alerts.StatusReopened && len(i.Reopened) > 0 && len(i.Waves) == 0:
		w.reopened = &i.Reopened[len(i.Reopened)-1]
	}
	return w
}

func anyReport(i *alerts.Incident, is func(*alerts.Incident) bool) bool {
	return is(i) || slices.ContainsFunc(i.MergedIncidents, is)
}

func taken(i *alerts.Incident) bool {
	return i.Coming() > 0 || i.Claimed != "" || slices.ContainsFunc(i.Assigned, func(a alerts.Assignment) bool { return i.InHand(a.Person) })
}

func latestMediation(i *alerts.Incident) (latest *alerts.Line) {
	for _, m := range append([]*alerts.Incident{i}, i.MergedIncidents...) {
		for k := range m.Log {
			l := &m.Log[k]
			if l.Event.Kind == alerts.KindMediatorAsked && l.Verdict.Accepted() && (latest == nil || !l.At.Before(latest.At)) {
				latest = l
			}
		}
	}
	return latest
}

// requestFor returns what is asked of a person. Each kind looks at the role first: the rest costs far more.
func (w *waiting) requestFor(who alerts.Subject) (Request, bool) {
	if i := w.incident; i.IsTrouble() {
		return Request{i, Trouble, string(i.ID), i.ShownRaisedAt(), alerts.Hash{}}, who.Has(alerts.Admin)
	}
	if q, ok := w.reopening(who); ok { // also if she reported it herself: it is about her work
		return q, true
	}
	if anyReport(w.incident, func(m *alerts.Incident) bool { return m.RaisedBy == who.Person }) {
		return Request{}, false
	}
	if q, ok := w.referral(who); ok {
		return q, true
	}
	if q, ok := w.mediate(who); ok {
		return q, true
	}
	return w.turn(who)
}

func (w *waiting) reopening(who alerts.Subject) (Request, bool) {
	if w.reopened == nil || w.reopened.By == who.Person || who.Dispatches() {
		return Request{}, false
	}
	i := w.incident
	handled := anyReport(i, func(m *alerts.Incident) bool {
		return slices.ContainsFunc(m.Handlers, func(p alerts.Participation) bool { return p.Person == who.Person })
	})
	if !handled && !(who.Has(alerts.DepartmentDesk) && len(w.rules.Departments(who, i)) > 0) {
		return Request{}, false
	}
	return Request{i, Reopening, w.reopened.Event.Short(), w.reopened.At, alerts.Hash{}}, w.rules.ClassOf(who, i) != ""
}

func (w *waiting) referral(who alerts.Subject) (Request, bool) {
	for _, d := range slices.Backward(w.referrals) {
		if who.Has(d.Department) && d.Ref.By != who.Person && slices.Contains(w.rules.Departments(who, w.incident), d.Department) {
			return Request{w.incident, Referral, d.Ref.Event.Short(), d.Ref.At, d.Ref.Event}, true
		}
	}
	return Request{}, false
}

func (w *waiting) mediate(who alerts.Subject) (Request, bool) {
	l := w.mediation
	if l == nil || !who.Has(alerts.Mediator) || w.answeredSince(who.Person, l.At) {
		return Request{}, false
	}
	shown, _ := w.rules.Redact(who, w.incident)
	return Request{w.incident, Mediation, l.Event.ID.Short(), l.At, w.incident.First}, shown.Offered && shown.ShownCourse != nil && shown.MediatorAsked != nil
}

// turn has one key for all turns since the village was last told: somebody may be in two tiers.
func (w *waiting) turn(who alerts.Subject) (Request, bool) {
	last := len(w.turns) - 1
	if last < 0 || !who.Has(w.turns[last].Roles...) || !w.rules.TurnAsks(w.turns[last], who, w.incident) {
		return Request{}, false
	}
	told := last
	for told > 0 && !w.turns[told].First {
		told--
	}
	return Request{w.incident, Turn, fmt.Sprint("turn ", told), w.turns[last].At, w.incident.First}, !w.answeredSince(who.Person, w.turns[told].At)
}

func (w *waiting) answeredSince(who alerts.PersonID, t time.Time) bool {
	a, answered := w.incident.Answers[who]
	return answered && !a.At.Before(t)
}
