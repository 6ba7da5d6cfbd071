package alerts

import (
	"cmp"
	"time"
)

// TravelChosen (走着去, 骑车去) says how a responder travels to the incident. The latest one stands.
type TravelChosen struct {
	Travel Travel `cbor:"1,keyasint" json:"travel" enum:"foot,e_trike,car"`
}

// Kind names the body's kind.
func (*TravelChosen) Kind() Kind { return KindTravelChosen }

func (b *TravelChosen) check(p *problems) {
	p.bad(b.Travel != OnFoot && b.Travel != ByETrike && b.Travel != ByCar, "travel %.20q is not foot, e_trike or car", b.Travel)
}

func (*TravelChosen) contents() contents { return contents{} }

func (*TravelChosen) apply(*Incident, Line, Ref) {} // it is read from the history

// TravelFor returns the travel that is promised of somebody who has chosen none: police drive, and everybody else walks.
// The distance does not count, or the minutes would jump as the person comes nearer.
func TravelFor(roles []Role, _ float64) Travel {
	if TravelOf(roles) == ByCar {
		return ByCar
	}
	return OnFoot
}

// chosenTravels holds what the responders of an incident have chosen.
type chosenTravels map[PersonID]Travel

func (t chosenTravels) of(p PersonID, roles []Role) Travel { return cmp.Or(t[p], TravelFor(roles, 0)) }

// travels reads the choices made in i and in the incidents merged into it.
func (i *Incident) travels() chosenTravels {
	chosen, when := chosenTravels{}, map[PersonID]time.Time{}
	for _, m := range append([]*Incident{i}, i.MergedIncidents...) {
		for k := range m.Log {
			l := &m.Log[k]
			b, ok := l.Event.Body.(*TravelChosen)
			// The time at which it was made decides: an earlier choice may be recorded later, after a cut link.
			if ok && l.Verdict.Accepted() && !l.Event.At.Before(when[l.Event.Actor]) {
				chosen[l.Event.Actor], when[l.Event.Actor] = b.Travel, l.Event.At
			}
		}
	}
	return chosen
}
