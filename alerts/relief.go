package alerts

import (
	"maps"
	"slices"
	"time"
)

// Somebody who has left cannot give his work back: an event in his name would be refused. A post's or centre's station does it
// for him, and for a department that has nobody left or was sent it under the wrong category.
// The incident then goes on as if he had withdrawn.

// Why an incident has nobody who works on it.
const (
	ReasonLeft      = "left"      // whoever had it has left, his role is over, or it is no longer for him
	ReasonUnstaffed = "unstaffed" // nobody of its department can deal with it
)

// Relieved takes an incident from a person or a department that can no longer deal with it.
type Relieved struct {
	Person     PersonID `cbor:"1,keyasint,omitempty" json:"person,omitempty"`
	Department Role     `cbor:"2,keyasint,omitempty" json:"department,omitempty"`
	Question   string   `cbor:"3,keyasint,omitempty" json:"question,omitempty"` // he was only chosen as mediator, in the answer to this
}

// Kind names the body's kind.
func (*Relieved) Kind() Kind { return KindRelieved }

func (b *Relieved) check(p *problems) {
	p.bad((b.Person == "") == (b.Department == ""), "give either person or department")
	p.text("person", string(b.Person), maxID)
	p.bad(b.Department != "" && !b.Department.WellFormed(), "department %.40q is no role", b.Department)
	p.text("question", b.Question, maxID)
	p.bad(b.Question != "" && b.Person == "", "question is given without a person")
}

func (*Relieved) contents() contents { return contents{} }

func (b *Relieved) apply(i *Incident, l Line, ref Ref) {
	switch {
	case b.Question != "":
		i.GuidedAnswers = cloned(i.GuidedAnswers)
		delete(i.GuidedAnswers, b.Question)
	case b.Person != "":
		i.Answers = cloned(i.Answers)
		i.Answers[b.Person] = Answer{Step: KindReleased, Reason: ReasonLeft, At: l.At, Event: l.Event.ID, Provisional: l.Provisional}
		if (i.Status == StatusDispatched || i.Status == StatusHandling) && !i.attended() {
			i.Status = StatusReturned
		}
	default:
		if k := i.referral(b.Department); k >= 0 {
			i.Referrals = slices.Clone(i.Referrals)
			r := &i.Referrals[k]
			r.Reply, r.ReplyRef = &Replied{Department: b.Department, Step: ReplyReturned}, &ref
			i.handBack(r)
		}
	}
}

// attended reports whether a person works on the incident, or a department owes an answer.
func (i *Incident) attended() bool {
	return i.working() || slices.ContainsFunc(i.Referrals, func(r Referral) bool { return r.asked() })
}

// Staff is what a station knows of today's people.
type Staff struct {
	// Roles returns a person's roles now; none: he has left. sure is false while his register may not have arrived.
	Roles func(PersonID) (roles []Role, sure bool)
	// Serves reports whether a department has somebody for a place, or may have in a register that has not arrived.
	Serves func(department Role, at Place) bool
	// Behind says that the county may have newer rules than this station: a department or a category may be unknown only here.
	Behind bool
}

// OfDepartments returns those who are of any department; never nil.
func OfDepartments(people []Person) []Person {
	out := []Person{}
	for _, p := range people {
		if p.Has(DepartmentDesk) {
			out = append(out, p)
		}
	}
	return out
}

// Serves reports whether the person is of a department, for incidents at a place.
func (p Person) Serves(department Role, at Place) bool {
	return p.Has(department) && slices.Contains(p.Bounds.Within(p.Roles, at), department)
}

// Reliefs returns the events, not yet signed, with which a post's or centre's station frees an open incident of everybody who
// can no longer deal with it. i includes its merged incidents (WithMerged), and an event may be for one of those.
func (r *Rules) Reliefs(i *Incident, staff Staff, now time.Time) (out []Event) {
	for _, c := range r.lapsed(i, staff) {
		if !now.Before(c.retryAt()) {
			out = append(out, Event{Cell: c.in.Cell, Incident: c.in.ID, Prev: c.in.Heads, Kind: KindRelieved, Body: &c.Relieved})
		}
	}
	return out
}

// charge is somebody's part in an incident.
type charge struct {
	Relieved           // what ends it
	in       *Incident // in whose history that belongs
	since    *Line     // what gave it to him
}

// lapsed returns the charges of those who can no longer deal with the incident.
func (r *Rules) lapsed(i *Incident, staff Staff) (out []charge) {
	if i.Status.Closed() || i.Migrated != nil {
		return nil
	}
	for _, c := range r.charges(i) {
		if c.since.Provisional {
			continue // the leader may yet refuse it
		}
		if c.Department != "" {
			if !staff.Behind && !r.staysReferred(i, c) || !staff.Serves(c.Department, c.in.Raised.Place) {
				out = append(out, c)
			}
		} else if roles, sure := staff.Roles(c.Person); sure && !r.goesOn(i, c, roles) {
			out = append(out, c)
		}
	}
	return out
}

// staysReferred reports whether the rules let a department keep its charge.
func (r *Rules) staysReferred(i *Incident, c charge) bool {
	misrouted := func(o Referral) bool {
		return o.Ref.Event == c.since.Event.ID && r.misrouted(i, &o) && !lastCorrection(i.Log).Provisional
	}
	return r.IsDepartment(c.Department) && r.referable(i) && !slices.ContainsFunc(i.Referrals, misrouted)
}

// charges returns everybody for whom the incident waits.
func (r *Rules) charges(i *Incident) (out []charge) {
	workers := i.workers()
	for _, p := range slices.Sorted(maps.Keys(workers)) {
		if _, since := i.lineWhere(func(l *Line) bool { return l.Event.ID == workers[p] }); since != nil {
			out = append(out, charge{Relieved{Person: p}, i, since})
		}
	}
	for q, p := range r.CategoryOf(i).ChosenMediators(i.GuidedAnswers) {
		in, since := i.lineWhere(func(l *Line) bool {
			b, ok := l.Event.Body.(*Asked)
			return ok && b.Answers[q] == string(p)
		})
		if since != nil && r.offered(i) && !i.taken() {
			out = append(out, charge{Relieved{Person: p, Question: q}, in, since})
		}
	}
	for _, own := range i.Referrals {
		if in, since := i.lineWhere(func(l *Line) bool { return l.Event.ID == own.Ref.Event }); own.asked() && since != nil {
			out = append(out, charge{Relieved{Department: own.Department}, in, since})
		}
	}
	return out
}

// workers returns who works on the incident, each with the event that says so. If nobody has taken it, that is whoever last
// reported on it in this round: a village's people need not take it first.
func (i *Incident) workers() map[PersonID]Hash {
	out := map[PersonID]Hash{}
	for _, a := range i.Assigned {
		if i.keepsAssigned(a.Person) {
			out[a.Person] = a.Event
		}
	}
	for p, a := range i.Answers {
		if a.Coming() {
			out[p] = a.Event
		}
	}
	if len(out) > 0 {
		return out
	}
	for k := range slices.Backward(i.Log) {
		l := &i.Log[k]
		if i.reopens(l) {
			break
		}
		if l.Verdict.Accepted() && (l.Event.Kind == KindFeedback || l.Event.Kind == KindStepped) {
			if a, answered := i.Answers[l.Event.Actor]; !answered || i.after(l.Event.ID, a.Event) {
				out[l.Event.Actor] = l.Event.ID
			}
			break
		}
	}
	return out
}

// lineWhere returns the latest accepted line that is wanted, of i or else of an incident merged into it, and that incident.
func (i *Incident) lineWhere(wanted func(*Line) bool) (*Incident, *Line) {
	for _, in := range append([]*Incident{i}, i.MergedIncidents...) {
		for k := range slices.Backward(in.Log) {
			if l := &in.Log[k]; l.Verdict.Accepted() && wanted(l) {
				return in, l
			}
		}
	}
	return nil, nil
}

// goesOn reports whether a person keeps his charge with the roles that he has now. Somebody who helps although the category is
// not for his roles keeps it for as long as he may respond at all.
func (r *Rules) goesOn(i *Incident, c charge, roles []Role) bool {
	if c.Question != "" {
		return slices.Contains(roles, Mediator)
	}
	if r.Sealed(i) && !r.suits(i, roles) && (len(i.Waves) == 0 || !r.wakes(i, roles)) {
		return false // a merge or new rules have sealed it, and he sees it no more
	}
	if r.correctedAway(i, c.Person, roles) {
		return false
	}
	had, assigned := c.since.By.Roles, slices.ContainsFunc(i.Assigned, func(a Assignment) bool { return a.Person == c.Person })
	volunteered := !assigned && PublicSide(roles)
	if volunteered && r.Sealed(i) && !r.wakes(i, roles) {
		return false // he is told that the alarm is over, even where the desk could still send him
	}
	if volunteered && len(i.Waves) == 0 && r.Confidential(i) {
		return false // he took it as a small matter, and is not told that somebody is hurt: the desk decides who goes
	}
	if c.since.Event.Kind == KindAssigned {
		had = c.since.By.AssigneeRoles
	}
	suit := func(roles []Role) bool {
		handles := r.suits(i, roles)
		if len(i.Waves) > 0 {
			return r.wakes(i, roles) || hasAnyRole(roles, dispatchRoles) || assigned && handles
		}
		return handles && (assigned || r.full(roles, i) || hasAnyRole(roles, r.CategoryOf(i).Villagers()))
	}
	responds := hasAnyRole(roles, r.Moves[KindAccepted].By) || hasAnyRole(roles, r.Moves[KindFeedback].By) && r.suits(i, roles)
	return responds && (suit(roles) || !suit(had))
}

// retryAt returns from when on the charge may be ended. A leader that knows other registers refuses it: the next try comes
// after a minute, and each further one after twice as long.
func (c charge) retryAt() (at time.Time) {
	wait := time.Minute
	for _, l := range c.in.Log {
		if b, ok := l.Event.Body.(*Relieved); ok && *b == c.Relieved && !l.At.Before(c.since.At) {
			at, wait = l.At.Add(wait), min(2*wait, 24*time.Hour)
		}
	}
	return at
}

// judgeRelieved accepts the end of a charge that somebody has. Of a person the leader checks by its own registers that he cannot
// go on.
func (r *Rules) judgeRelieved(i *Incident, b *Relieved, by ActorContext) Verdict {
	if b.Question != "" && i.GuidedAnswers[b.Question] == string(b.Person) && !slices.Contains(by.AssigneeRoles, Mediator) {
		return Verdict{Code: Accepted}
	}
	for _, c := range r.charges(i) {
		if c.Relieved == *b && (b.Person == "" || !i.Status.Closed() && !r.goesOn(i, c, by.AssigneeRoles)) {
			return Verdict{Code: Accepted}
		}
	}
	return Verdict{Code: NotOpen}
}

// reliefOfWork returns the body of an accepted line that took the work from a person or a department, or nil.
func reliefOfWork(l *Line) *Relieved {
	if b, ok := l.Event.Body.(*Relieved); ok && l.Verdict.Accepted() && b.Question == "" {
		return b
	}
	return nil
}

// Unattended returns why the open incident is back with the desk, ReasonLeft or ReasonUnstaffed; empty: it is not, or somebody
// has dealt with it since.
func (i *Incident) Unattended() string {
	if i.Status.Closed() || i.Migrated != nil || i.attended() {
		return ""
	}
	_, l := i.lineWhere(func(l *Line) bool {
		k := l.Event.Kind
		return reliefOfWork(l) != nil || k == KindFeedback || k == KindStepped || k == KindReturned || k == KindReplied || k == KindResolved
	})
	switch {
	case l == nil || reliefOfWork(l) == nil:
		return ""
	case slices.ContainsFunc(i.Referrals, func(o Referral) bool { return i.withdrawn(&o) && o.ReplyRef.Event == l.Event.ID }):
		return ""
	case reliefOfWork(l).Person == "":
		return ReasonUnstaffed
	}
	return ReasonLeft
}

// While a station of the county does not know Relieved, the incident is put under supervision instead. The reasons are words,
// not codes, because that station's screens show them as they are.
const (
	supervisedLeft      = "经办人已离岗，请改派 · whoever had it has left: send somebody else"
	supervisedUnstaffed = "承办部门现无人办理，请改派 · its department has nobody: send somebody else"
	reliefPrefix        = "gone:" // prefix of Event.Client, followed by the event that gave the charge
)

// ReliefForOlder stands in for Reliefs while a station is below FormatRelief. It returns the incident as it would be after them,
// to decide whom to call next, and the event that tells the desk, once for each charge; nil: none is due.
func (r *Rules) ReliefForOlder(i *Incident, staff Staff) (rest *Incident, tell *Event) {
	rest = i
	for _, c := range r.lapsed(i, staff) {
		if c.Question != "" {
			continue // his turn passes by itself
		}
		body := &Supervised{Reason: supervisedUnstaffed}
		if c.Person != "" {
			body.Reason, rest = supervisedLeft, rest.scratch()
			c.apply(rest, *c.since, refOf(*c.since))
		}
		if i.Supervision != nil {
			body.Due = i.Supervision.Due
		}
		e := Event{
			Cell: i.Cell, Incident: i.ID, Prev: i.Heads, Saw: i.Latest[FieldSupervision].Event,
			Client: reliefPrefix + c.since.Event.ID.String()[:nameDigits], Kind: KindSupervised, Body: body,
		}
		if tell == nil && sameAction(i.Log, e) == nil {
			tell = &e
		}
	}
	return rest, tell
}

// WaitsFor reports whether the open incident waits for the person: he works on it, or was chosen as its mediator.
func (r *Rules) WaitsFor(i *Incident, p PersonID) bool {
	return !i.Status.Closed() && i.Migrated == nil && slices.ContainsFunc(r.charges(i), func(c charge) bool { return c.Person == p })
}
