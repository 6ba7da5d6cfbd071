package alerts

import (
	"slices"
	"time"
)

// StruckOut says that a sighting was a mistake. The clue stays in the history, and the ring goes by the others.
type StruckOut struct {
	Clue Hash `cbor:"1,keyasint" json:"clue" doc:"the event of the sighting"`
	Undo bool `cbor:"2,keyasint,omitempty" json:"undo,omitempty" doc:"the sighting counts again"`
}

// Kind names the body's kind.
func (*StruckOut) Kind() Kind { return KindStruckOut }

func (b *StruckOut) check(p *problems) { p.bad(b.Clue.IsZero(), "clue is missing") }

func (*StruckOut) contents() contents { return contents{} }

func (*StruckOut) apply(*Incident, Line, Ref) {} // Rules.ChaseOf reads it from the history, where it may precede its clue

func (l *Line) isSighting() bool {
	b, ok := l.Event.Body.(*Clue)
	return ok && b.Seen && l.Verdict.Accepted()
}

// seenAt returns the time of a clue. One in the future comes from a device whose clock is fast.
func (l *Line) seenAt() time.Time {
	if at := l.Event.Body.(*Clue).SeenAt; !at.After(l.At) {
		return at
	}
	return l.At
}

// sightingLine returns the sighting that an event made or repeated, or nil.
func (r *Rules) sightingLine(i *Incident, event Hash) *Line {
	for _, in := range r.withPublicMerged(i) {
		if l := in.Line(decisionOf(event, in.Line(event))); l != nil && l.isSighting() {
			return l
		}
	}
	return nil
}

// struckOut returns the sightings that do not count. Who led at the time was checked by the station that took the event.
func (r *Rules) struckOut(i *Incident) (out []Hash) {
	for _, in := range slices.Backward(r.withPublicMerged(i)) { // the remaining incident has the last word
		for k := range in.Log {
			l := &in.Log[k]
			b, ok := l.Event.Body.(*StruckOut)
			if !ok || !l.Verdict.Accepted() {
				continue
			}
			clue := r.sightingLine(i, b.Clue)
			mayDirect := hasAnyRole(l.By.Roles, dispatchRoles) || hasAnyRole(l.By.Roles, r.MoveOf(KindLed).By)
			if clue == nil || clue.Event.Actor != l.Event.Actor && !mayDirect {
				continue
			}
			out = slices.DeleteFunc(out, func(h Hash) bool { return h == clue.Event.ID })
			if !b.Undo {
				out = append(out, clue.Event.ID)
			}
		}
	}
	return out
}

// mayStrike returns nil for the sighting's author, the leader and the desk, and a *Denied otherwise.
func (r *Rules) mayStrike(who Subject, b *StruckOut, i *Incident) error {
	clue := r.sightingLine(i, b.Clue)
	if clue == nil {
		return &Denied{Reason: "this station knows no such sighting in this search"}
	}
	if clue.Event.Actor != who.Person && !r.Directs(who, i) {
		return &Denied{Reason: "only its author, the alarm's leader or the desk may strike out a sighting"}
	}
	return nil
}

// offersStrike reports whether who has a sighting to strike out. People who have not answered share their offers, so theirs
// cannot depend on what they wrote.
func (r *Rules) offersStrike(who Subject, i *Incident) bool {
	if r.Directs(who, i) {
		return slices.ContainsFunc(r.withPublicMerged(i), func(in *Incident) bool { return in.HasLine((*Line).isSighting) })
	}
	_, answered := i.Answers[who.Person]
	return answered && len(r.sightingsBy(who.Person, i)) > 0
}

// ShownOwnSighting is a sighting that the viewer reported.
type ShownOwnSighting struct {
	Event Hash  `json:"event"`
	At    Stamp `json:"at"`
}

// maxOwnSightings is how many of a person's latest sightings his phone lists.
const maxOwnSightings = 3

func (r *Rules) sightingsBy(p PersonID, i *Incident) (out []ShownOwnSighting) {
	for _, in := range r.withPublicMerged(i) {
		for k := range in.Log {
			if l := &in.Log[k]; l.Event.Actor == p && l.isSighting() {
				out = append(out, ShownOwnSighting{l.Event.ID, Stamp(l.Event.Body.(*Clue).SeenAt)})
			}
		}
	}
	return out[max(0, len(out)-maxOwnSightings):]
}
