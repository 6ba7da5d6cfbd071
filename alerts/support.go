package alerts

import (
	"slices"
	"strings"
)

// A call for support is answered by a person, and settled by its caller or the desk.
//
// An answer is an ordinary step, and sending somebody an ordinary assignment. The end of the event's client id names the call, so
// stations of every version take them.
const (
	forCall    = ":for:" // he goes to the call, or is sent to it
	notForCall = ":not:" // he cannot, and keeps his step in the incident
	callDigits = 12      // of the call's event, after either mark

	// reasonSupport is the reason of a step that answers a call. Without a mark it answers the latest one.
	reasonSupport = "support"
)

// callee is the capacity in which a call for support reaches somebody.
type callee int

const (
	notCalled callee = iota
	asDesk           // his page sounds
	asPolice         // his telephone rings too, within SupportRing
	asLeader         // his telephone rings wherever he is
)

// calledAs says whom a call is for, settled or not: the desks, the police and whoever leads the alarm on the ground.
func calledAs(r *Rules, i *Incident, call *Support, who *Subject) callee {
	switch {
	case call.By == who.Person, i.Held[call.Event]:
		return notCalled
	case leadsCaller(r, i, call, who):
		return asLeader
	case !i.callsSupport(who.Roles):
		return notCalled
	case who.Has(policeRoles...):
		return asPolice
	}
	return asDesk
}

// leadsCaller reports whether who leads the alarm on the ground, and may know of the call: one in a sealed incident that was merged
// into the alarm would tell him where its victim is.
func leadsCaller(r *Rules, i *Incident, call *Support, who *Subject) bool {
	if !i.Answers[who.Person].Coming() || !r.leads(*who, i) || !r.SeesTeam(*who, i) {
		return false
	}
	_, in := i.SupportCall(call.Event)
	return slices.ContainsFunc(r.withPublicMerged(i), func(m *Incident) bool { return m.ID == in })
}

// SupportSettled (没事了, 已处理) ends a call for support.
type SupportSettled struct {
	Call Hash `cbor:"1,keyasint" json:"call" doc:"the event of the call"`
}

// Kind names the body's kind.
func (*SupportSettled) Kind() Kind { return KindSupportSettled }

func (b *SupportSettled) check(p *problems) { p.bad(b.Call.IsZero(), "call is missing") }

func (*SupportSettled) contents() contents { return contents{} }

func (b *SupportSettled) apply(i *Incident, l Line, _ Ref) {
	for k, s := range i.Support {
		if s.Fine == nil && s.is(b.Call) && s.maySettle(l.Event.Actor, l.By.Roles) {
			i.Support = slices.Clone(i.Support)
			i.Support[k].Fine, i.Support[k].SettledBy = &l.At, l.Event.Actor
		}
	}
}

// applyEarlySettlements settles calls that reached the record after their own end.
func (i *Incident) applyEarlySettlements() {
	for k := range i.Log {
		if b, ok := i.Log[k].Event.Body.(*SupportSettled); ok && i.Log[k].Verdict.Accepted() {
			b.apply(i, i.Log[k], Ref{})
		}
	}
}

func (s *Support) is(event Hash) bool { return s.Event == event || slices.Contains(s.Twins, event) }

func (s *Support) maySettle(p PersonID, roles []Role) bool {
	return s.By == p || hasAnyRole(roles, dispatchRoles)
}

// marked reports whether e names the call after a mark.
func (s *Support) marked(e *Event, mark string) bool {
	_, digits, has := strings.Cut(e.Client, mark)
	named := func(h Hash) bool { return h.String()[:callDigits] == digits }
	return has && (named(s.Event) || slices.ContainsFunc(s.Twins, named))
}

// SupportCall returns the call that an event made, and the incident whose history has it: i, or one that was merged into it.
// The call is nil if there is none.
func (i *Incident) SupportCall(event Hash) (*Support, IncidentID) {
	k := slices.IndexFunc(i.Support, func(s Support) bool { return s.is(event) })
	if k < 0 {
		return nil, i.ID
	}
	for _, m := range i.MergedIncidents {
		if m.Line(event) != nil {
			return &i.Support[k], m.ID
		}
	}
	return &i.Support[k], i.ID
}

// SupportOver reports whether support was called, and every call is settled or answered by a check-in.
func (i *Incident) SupportOver() bool { return len(i.Support) > 0 && !i.hasOpenCall() }

func (i *Incident) hasOpenCall() bool {
	return slices.ContainsFunc(i.Support, func(s Support) bool { return s.Fine == nil })
}

// offersSettling reports whether who has a call to settle.
func (i *Incident) offersSettling(who Subject) bool {
	return slices.ContainsFunc(i.Support, func(s Support) bool {
		return s.Fine == nil && s.maySettle(who.Person, who.Bounds.Within(who.Roles, i.Raised.Place))
	})
}

// settledCalls returns the events of the settled calls, by which devices know them.
func (i *Incident) settledCalls() (out []Hash) {
	for _, s := range i.Support {
		if s.SettledBy != "" {
			out = append(append(out, s.Event), s.Twins...)
		}
	}
	return out
}

// SupportReply returns the step with which a person says whether he goes to a call, and the end of its client id. Somebody who
// cannot go stays on the incident. The step is nil if he has said so already.
func (i *Incident) SupportReply(p PersonID, call *Support, going bool) (step *Responded, mark string) {
	a, part, digits := i.Answers[p], i.partIn(call, p), call.Event.String()[:callDigits]
	switch {
	case going && part.comes, !going && part.refused:
		return nil, ""
	case going && a.Coming():
		return &Responded{Step: KindEnRoute, Reason: reasonSupport}, forCall + digits
	case going:
		return &Responded{Step: KindAccepted, Reason: reasonSupport}, forCall + digits
	case a.Coming() && !part.joined:
		return &Responded{Step: a.Step}, notForCall + digits
	}
	return &Responded{Step: KindDeclined}, notForCall + digits
}

// callPart is what one person has to do with one call for support.
type callPart struct {
	sent, comes, refused bool
	joined               bool // he accepted the incident for the sake of the call
}

// partIn reads a person's part in a call from the history. Being on the way to the incident is none: he may not know of the call.
func (i *Incident) partIn(call *Support, p PersonID) (part callPart) {
	if p == call.By {
		return part
	}
	for _, l := range i.stepsOf(p) {
		e := &l.Event
		step, _ := e.Body.(*Responded)
		switch {
		case step != nil && step.Reason == ReasonElsewhere && i.Answers[p].Coming(): // he left one of two merged incidents for the other
		case e.Kind == KindAssigned:
			part.sent = call.marked(e, forCall)
		case e.Kind == KindSupportRequested:
			own, _ := i.SupportCall(e.ID)
			part.comes = part.comes && (own == nil || own.Fine != nil) // he needs help himself
		case Withdraws(e.Kind), call.marked(e, notForCall):
			part = callPart{refused: i.afterSupport(e.ID, l.At, call)}
		case i.answersCall(l, call):
			part.comes, part.refused, part.joined = true, false, part.joined || e.Kind == KindAccepted
		case e.Kind == KindAccepted && !strings.Contains(e.Client, notForCall):
			part.comes = part.sent // otherwise he has undone his answer, or joins anew
		}
	}
	part.comes = part.comes && i.Answers[p].Coming()
	return part
}

// answersCall reports whether a step says 我去支援 to the call. It also answers the same caller's earlier calls.
func (i *Incident) answersCall(l *Line, call *Support) bool {
	b, _ := l.Event.Body.(*Responded)
	unnamed := b != nil && b.Reason == reasonSupport && !strings.Contains(l.Event.Client, forCall)
	for k := range slices.Backward(i.Support) {
		if s := &i.Support[k]; s.marked(&l.Event, forCall) || unnamed && i.afterSupport(l.Event.ID, l.At, s) {
			return s.Event == call.Event || s.By == call.By && i.afterSupport(l.Event.ID, l.At, call)
		}
	}
	return false
}

// stepsOf returns a person's steps, assignments and calls for support, the oldest first; also those in merged incidents.
func (i *Incident) stepsOf(p PersonID) (out []*Line) {
	for _, in := range append([]*Incident{i}, i.MergedIncidents...) {
		for k := range in.Log {
			l, whose := &in.Log[k], PersonID("")
			switch b := l.Event.Body.(type) {
			case *Assigned:
				whose = b.Person
			case *Responded, *Returned, *SupportRequested:
				whose = l.Event.Actor
			}
			if whose == p && l.Verdict.Accepted() {
				out = append(out, l)
			}
		}
	}
	if len(i.MergedIncidents) > 0 {
		slices.SortStableFunc(out, func(a, b *Line) int { return a.At.Compare(b.At) })
	}
	return out
}

// callFor returns the latest call to which a person goes or was sent, or nil.
func (i *Incident) callFor(p PersonID) *Support {
	for k := range slices.Backward(i.Support) {
		if part := i.partIn(&i.Support[k], p); part.sent || part.comes {
			return &i.Support[k]
		}
	}
	return nil
}

// shownCallFor returns as much of that call as a helper without full access needs.
func (i *Incident) shownCallFor(p PersonID) *ShownSupport {
	c := i.callFor(p)
	if c == nil || i.Status.Closed() {
		return nil
	}
	return &ShownSupport{Event: c.Event, By: c.By, Place: c.Place, At: Stamp(c.At), Missed: c.Missed > 0, Fine: (*Stamp)(c.Fine)}
}

// addCalls shows the alarm's leader the calls for support, and adds to every shown call who comes to it.
func addCalls(r *Rules, s *Shown, who Subject, i *Incident, of func(PersonID) ResponderInfo, on Roads) {
	if len(i.Support) == 0 {
		return
	}
	class := r.ClassOf(who, i)
	if s.Mine != nil {
		r.addHelpers(s.Mine.Support, r.seesTeam(who, class, i), i, of, on)
	}
	if !Full(class) {
		if !slices.ContainsFunc(i.Support, func(c Support) bool { return calledAs(r, i, &c, &who) == asLeader }) {
			return
		}
		s.ShownFull = &ShownFull{Support: i.shownSupport(func(c Support) bool { return c.By == who.Person || calledAs(r, i, &c, &who) == asLeader })}
	}
	r.addHelpers(s.Support, true, i, of, on)
	for k := range s.Support {
		shown := &s.Support[k]
		if shown.Fine != nil || i.Status.Closed() {
			continue
		}
		caller := of(shown.By)
		shown.Name = caller.Name
		if !Full(class) {
			continue
		}
		if class != classOnlooker {
			shown.Phone = caller.Phone
		}
		call, _ := i.SupportCall(shown.Event)
		for _, a := range i.Assigned {
			if !slices.Contains(shown.Sent, a.Person) && i.partIn(call, a.Person).sent {
				shown.Sent = append(shown.Sent, a.Person)
			}
		}
	}
}

// addHelpers adds to each open call who comes to it.
func (r *Rules) addHelpers(list []ShownSupport, named bool, i *Incident, of func(PersonID) ResponderInfo, on Roads) {
	for k := range list {
		call, _ := i.SupportCall(list[k].Event)
		if call.Fine != nil || i.Status.Closed() {
			continue
		}
		there := *i // arrivals count to the caller
		if call.Place != nil && call.Place.Point != nil {
			there.Raised.Place = *call.Place
		}
		list[k].Responders = r.responders(&there, teamWork{}, named, of, on, func(p PersonID) bool { return i.partIn(call, p).comes })
	}
}
