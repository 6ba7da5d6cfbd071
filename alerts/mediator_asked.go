package alerts

import (
	"slices"
	"time"
)

// Whoever has a quarrel in hand and cannot settle it asks the mediators to join. She keeps it meanwhile. If none joins in the time
// that the village has to take an incident, it goes to the township.

// ReasonNoMediator is why a station then passes it on.
const ReasonNoMediator = "no_mediator"

// MaxMediatorsAsked limits the mediators who are asked at once: each of them reads the report.
const MaxMediatorsAsked = 10

// MediatorAsked asks mediators to join the work.
type MediatorAsked struct {
	People []PersonID `cbor:"1,keyasint" json:"people,omitempty" doc:"filled in by the station: the mediators of the village and of its township's posts"`
}

// Kind names the body's kind.
func (*MediatorAsked) Kind() Kind { return KindMediatorAsked }

func (b *MediatorAsked) check(p *problems) {
	p.bad(len(b.People) == 0 || len(b.People) > MaxMediatorsAsked, "people has %d, and 1 to %d are taken", len(b.People), MaxMediatorsAsked)
	for _, id := range b.People {
		p.required("people", string(id), maxID)
	}
}

func (*MediatorAsked) contents() contents { return contents{} }

func (*MediatorAsked) apply(*Incident, Line, Ref) {} // it is read from the history

// mediated reports whether the category has work that is for mediators.
func (t Template) mediated() bool {
	return slices.Contains(t.Villagers(), Mediator) && slices.ContainsFunc(t.Steps, func(s StepRow) bool { return slices.Contains(s.By, Mediator) })
}

func (r *Rules) judgeMediatorAsked(i *Incident, e Event, by ActorContext) Verdict {
	if !r.offered(i) || !r.Categories[i.Raised.Category].mediated() || !i.InHand(e.Actor) || slices.Contains(by.Roles, Mediator) {
		return Verdict{Code: Forbidden}
	}
	if l := i.mediatorRequest(); l != nil && (i.awaitsMediator() != nil || i.mediatorJoined()) {
		return Verdict{Code: Stands, Lost: new(refOf(*l))}
	}
	return Verdict{Code: Accepted}
}

// mediatorRequest returns the latest request since the last change of level or category, also one of a merged incident; nil: none.
func (i *Incident) mediatorRequest() (latest *Line) {
	since := i.Latest[FieldLevel].At
	if n := len(i.Corrections); n > 0 {
		since = later(since, i.Corrections[n-1].Ref.At)
	}
	for _, m := range append([]*Incident{i}, i.MergedIncidents...) {
		for k := range m.Log {
			l := &m.Log[k]
			if l.Event.Kind == KindMediatorAsked && l.Verdict.Accepted() && !l.At.Before(since) && (latest == nil || !l.At.Before(latest.At)) {
				latest = l
			}
		}
	}
	return latest
}

// askedToMediate reports whether a request has named the person.
func (i *Incident) askedToMediate(p PersonID) bool {
	return i.HasLine(func(l *Line) bool {
		b, ok := l.Event.Body.(*MediatorAsked)
		return ok && l.Verdict.Accepted() && slices.Contains(b.People, p)
	}) || slices.ContainsFunc(i.MergedIncidents, func(m *Incident) bool { return m.askedToMediate(p) })
}

// mediatorJoined reports whether a mediator who was asked has the incident in hand.
func (i *Incident) mediatorJoined() bool { return slices.ContainsFunc(i.inHand(), i.askedToMediate) }

// awaitsMediator returns the request that no mediator has followed, unless the incident was said to be settled since.
func (i *Incident) awaitsMediator() *Line {
	l := i.mediatorRequest()
	if l == nil || i.mediatorJoined() {
		return nil
	}
	if claim := i.claim(); claim != nil && !claim.At.Before(l.At) {
		return nil
	}
	return l
}

// mediatorDue returns when the incident goes to the township for want of a mediator; zero: never.
func (r *Rules) mediatorDue(i *Incident) time.Time {
	if l, limit := i.awaitsMediator(), r.limits(i).Answer; l != nil && limit > 0 {
		return l.At.Add(limit)
	}
	return time.Time{}
}

// ShownMediatorRequest is a request for a mediator that none has followed yet.
type ShownMediatorRequest struct {
	At    Stamp  `json:"at"`
	Until *Stamp `json:"until,omitempty" doc:"when it goes to the township if none joins"`
}

func (r *Rules) shownMediatorRequest(i *Incident) *ShownMediatorRequest {
	l := i.awaitsMediator()
	if l == nil || !r.offered(i) {
		return nil
	}
	s := &ShownMediatorRequest{At: Stamp(l.At)}
	if due := r.mediatorDue(i); !due.IsZero() {
		s.Until = stamp(&due)
	}
	return s
}
