package alerts

import (
	"slices"
	"time"
)

// Whoever reviews an incident (review.go) can ask the desk to reopen it. The request stands until the incident is reopened or the
// desk declines. Its reason may complain about a handler, so both kinds are complaints in the sense of complaints.go.

// MaxReopenRequests limits the requests about one incident: each of them keeps it from being archived.
const MaxReopenRequests = 3

// ReopenAsked (提请重办) asks the desk to reopen a resolved incident.
type ReopenAsked struct {
	Reason string `cbor:"1,keyasint" json:"reason" held:"posts"`
}

// Kind names the body's kind.
func (*ReopenAsked) Kind() Kind { return KindReopenAsked }

func (b *ReopenAsked) check(p *problems) { p.required("reason", b.Reason, maxLine) }

func (*ReopenAsked) contents() contents { return contents{} } // handlers must not find it by searching

func (*ReopenAsked) apply(*Incident, Line, Ref) {} // it is read from the history

// ReopenDeclined (不予重办) answers a request, and leaves the incident closed.
type ReopenDeclined struct {
	Request Hash   `cbor:"1,keyasint" json:"request" doc:"reopen_asked.event of the incident"`
	Reason  string `cbor:"2,keyasint" json:"reason" held:"posts" doc:"the whole group reads it"`
}

// Kind names the body's kind.
func (*ReopenDeclined) Kind() Kind { return KindReopenDeclined }

func (b *ReopenDeclined) check(p *problems) {
	p.bad(b.Request.IsZero(), "request is missing")
	p.required("reason", b.Reason, maxLine)
}

func (*ReopenDeclined) contents() contents { return contents{} }

func (*ReopenDeclined) apply(*Incident, Line, Ref) {}

// reopenRequest is the latest request about an incident.
type reopenRequest struct {
	asked  *Line // nil: there was none
	answer *Line // what declined it or reopened the incident; nil: nothing yet
	number int   // the first is 1
}

func (q reopenRequest) open() bool { return q.asked != nil && q.answer == nil }

func (q reopenRequest) declined() bool {
	return q.answer != nil && q.answer.Event.Kind == KindReopenDeclined
}

func (i *Incident) reopenRequest() (q reopenRequest) {
	if !i.Status.Closed() && len(i.Reopened) == 0 {
		return q
	}
	for k := range i.Log {
		switch l := &i.Log[k]; {
		case !l.Verdict.Accepted():
		case l.Event.Kind == KindReopenAsked:
			q = reopenRequest{asked: l, number: q.number + 1}
		case q.open() && (l.Event.Kind == KindReopenDeclined || i.reopens(l)):
			q.answer = l
		}
	}
	return q
}

// AskedToReopen reports whether the person has ever sent a request about the incident, accepted or not.
func (i *Incident) AskedToReopen(p PersonID) bool {
	return i.HasLine(func(l *Line) bool { return l.Event.Kind == KindReopenAsked && l.Event.Actor == p })
}

func (r *Rules) judgeReopenAsked(i *Incident, p PersonID, by ActorContext) Verdict {
	switch q := i.reopenRequest(); {
	case !r.reviewable(i, by.Bounds.Within(by.Roles, i.Raised.Place)):
		return Verdict{Code: Forbidden}
	case i.hadPartIn(p):
		return Verdict{Code: Involved}
	case q.open():
		return Verdict{Code: Stands}
	case i.resolution() == nil, q.number >= MaxReopenRequests:
		return Verdict{Code: NotOpen}
	}
	return Verdict{Code: Accepted}
}

// judgeReopenDeclined lets those decline who could reopen, except the people whom the request may be about.
func (r *Rules) judgeReopenDeclined(i *Incident, e Event, b *ReopenDeclined, by ActorContext) Verdict {
	switch q := i.reopenRequest(); {
	case r.denied(KindReopened, e.Actor, by, i) != nil:
		return Verdict{Code: Forbidden}
	case q.asked == nil:
		return Verdict{Code: NotOpen}
	case i.handledInPerson(e.Actor), q.asked.Event.Actor == e.Actor:
		return Verdict{Code: Involved}
	case q.answer != nil:
		return Verdict{Code: Stands, Lost: new(refOf(*q.answer))}
	case !b.Request.IsZero() && b.Request != q.asked.Event.ID: // zero only where Next asks whether he may
		return Verdict{Code: Stale, Lost: new(refOf(*q.asked))}
	}
	return Verdict{Code: Accepted}
}

// archiveAt returns when an incident that was finished at end is archived; zero: not at all, or not while a request stands. The
// time counts anew from a refusal, so that the group can read it.
func (r *Rules) archiveAt(i *Incident, end time.Time) time.Time {
	q := i.reopenRequest()
	if r.Archive <= 0 || q.open() {
		return time.Time{}
	}
	if q.declined() && q.answer.At.After(end) {
		end = q.answer.At
	}
	return end.Add(r.Archive)
}

// ShownReopenRequest is a request that waits for the desk.
type ShownReopenRequest struct {
	Event  Hash     `json:"event"`
	By     PersonID `json:"by"`
	At     Stamp    `json:"at"`
	Reason string   `json:"reason"`
}

func (i *Incident) shownReopenRequest() *ShownReopenRequest {
	q := i.reopenRequest()
	if !q.open() {
		return nil
	}
	return &ShownReopenRequest{q.asked.Event.ID, q.asked.Event.Actor, Stamp(q.asked.At), reasonOf(q.asked)}
}

// reasonOf returns what a request or its refusal says.
func reasonOf(l *Line) string {
	switch b := l.Event.Body.(type) {
	case *ReopenAsked:
		return b.Reason
	case *ReopenDeclined:
		return b.Reason
	}
	return ""
}

// hadPartIn reports whether the person worked on the incident, or on one merged into it, in any round.
func (i *Incident) hadPartIn(p PersonID) bool {
	return i.handledInPerson(p) || participationOf(i.Handlers, p) != nil ||
		slices.ContainsFunc(i.Referrals, func(o Referral) bool { return o.Ref.By == p }) ||
		slices.ContainsFunc(i.MergedIncidents, func(m *Incident) bool { return m.hadPartIn(p) })
}
