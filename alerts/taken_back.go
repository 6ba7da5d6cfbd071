package alerts

import (
	"slices"
	"strings"
)

// A slip costs one touch. Taking it back is a fact, after which the history is folded anew without the slip. A fact never opens
// or closes an incident: where that is needed, a post or centre signs it, with the reason ReasonMistake. undo.go says what can be
// taken back.

// TakenBack (按错了) takes back an earlier event. Both stay in the history.
type TakenBack struct {
	Event Hash `cbor:"1,keyasint" json:"event" doc:"an event of the incident's undo"`
	What  Kind `cbor:"2,keyasint" json:"what,omitempty" doc:"its kind; the station fills it in"`
}

// Kind names the body's kind.
func (*TakenBack) Kind() Kind { return KindTakenBack }

func (b *TakenBack) check(p *problems) {
	p.bad(b.Event.IsZero(), "event is missing")
	p.text("what", string(b.What), maxID)
}

func (*TakenBack) contents() contents { return contents{} }

func (*TakenBack) apply(*Incident, Line, Ref) {} // see undoneBy

// undoneBy returns the events that no longer count once l is added to i.
func undoneBy(i *Incident, l *Line) []Hash {
	if !l.Verdict.Accepted() {
		return nil
	}
	switch b := l.Event.Body.(type) {
	case *TakenBack:
		if slip := i.Line(b.Event); slip != nil && slip.Event.Kind != KindRaised && !closes(slip) {
			return append(wentWith(i, slip), b.Event)
		}
	case *Reopened:
		if end := mistakenEnd(i); end != nil && b.Reason == ReasonMistake {
			return []Hash{end.Event.ID}
		}
	}
	return nil
}

// wentWith returns the events that stand or fall with a slip: the count of a verdict, and the steps that a screen sent with an
// outcome. The client id of such a step is the outcome's, a dot and a number.
func wentWith(i *Incident, slip *Line) (out []Hash) {
	for k := range i.Log {
		e := &i.Log[k].Event
		counts := e.Kind == KindJudged && slip.Event.Kind == KindRated && i.after(e.ID, slip.Event.ID)
		along := e.Kind == KindStepped && e.Actor == slip.Event.Actor && strings.HasPrefix(e.Client, slip.Event.Client+".")
		if counts || along {
			out = append(out, e.ID)
		}
	}
	return out
}

// foldedWithout returns i as if some of its events had been refused.
func foldedWithout(i *Incident, events []Hash) Incident {
	n := Incident{Cell: i.Cell, MigratedFrom: i.MigratedFrom, Log: make([]Line, 0, len(i.Log)+1)}
	for _, l := range i.Log {
		l.Verdict.Undone = l.Verdict.Undone || l.Verdict.Accepted() && slices.Contains(events, l.Event.ID)
		foldLine(&n, l)
	}
	return n
}

// closes reports whether a line resolves, cancels or rejects its incident.
func closes(l *Line) bool {
	b, registers := l.Event.Body.(*Registered)
	return registers && b.Void || l.Event.Kind == KindResolved || l.Event.Kind == KindCancelled
}

// closing returns the line that closed an incident which nobody has checked since, or nil.
func closing(i *Incident) *Line {
	if i.Status != StatusResolved && i.Status != StatusCancelled && i.Status != StatusVoid || i.endedBy() == nil {
		return nil
	}
	return i.Line(i.endedBy().Event)
}

// takingBack returns the line that took back an event, or nil.
func takingBack(i *Incident, event Hash) *Line {
	for k := range slices.Backward(i.Log) {
		if b, ok := i.Log[k].Event.Body.(*TakenBack); ok && b.Event == event && i.Log[k].Verdict.Accepted() {
			return &i.Log[k]
		}
	}
	return nil
}

// mistakenEnd returns the line that closed the incident if it was taken back, or a station made it upon something that was; else nil.
func mistakenEnd(i *Incident) *Line {
	end := closing(i)
	if end == nil || takingBack(i, end.Event.ID) != nil {
		return end
	}
	outcomeGone := func(l *Line) bool {
		b, ok := l.Event.Body.(*TakenBack)
		return ok && l.Verdict.Accepted() && (b.What == KindFeedback || b.What == KindReplied) && i.after(l.Event.ID, end.Event.ID)
	}
	if end.Event.Actor == "" && end.Event.Kind == KindResolved && (entryWithdrawn(i) || i.HasLine(outcomeGone)) {
		return end
	}
	return nil
}

// entryWithdrawn reports whether the report itself was taken back, and the incident has not been cancelled since.
func entryWithdrawn(i *Incident) bool {
	back := takingBack(i, i.First)
	return back != nil && !i.HasLine(func(l *Line) bool {
		return l.Event.Kind == KindCancelled && l.Verdict.Code == Accepted && i.after(l.Event.ID, back.Event.ID)
	})
}

// DueReversal returns the next decision that a post or centre signs upon what was taken back; nil: none.
func DueReversal(i *Incident) Body {
	switch {
	case i.Migrated != nil:
	case mistakenEnd(i) != nil:
		return &Reopened{Reason: ReasonMistake}
	case !i.Status.Closed() && entryWithdrawn(i):
		return &Cancelled{Reason: ReasonMistake}
	}
	return nil
}

// WasTakenBack reports whether an event of i, or of an incident merged into it, was taken back.
func WasTakenBack(i *Incident, event Hash) bool {
	return takingBack(i, event) != nil || slices.ContainsFunc(i.MergedIncidents, func(m *Incident) bool { return takingBack(m, event) != nil })
}

// OrderTakenBack reports whether the last thing that concerned a person in i was that he was sent, and that was taken back.
func OrderTakenBack(i *Incident, who PersonID) bool {
	for k := range slices.Backward(i.Log) {
		l := &i.Log[k]
		if b, sends := l.Event.Body.(*Assigned); sends && b.Person == who && l.Verdict.Code == Accepted || l.Event.Actor == who {
			return sends && l.Verdict.Undone && !i.Expects(who)
		}
	}
	return false
}

// redone returns how often the work was done again (重办). While a station is below FormatFacts, undoing an ending starts a round
// too, which does not count.
func redone(i *Incident) (n int) {
	for _, ref := range i.Reopened {
		if b, ok := i.Line(ref.Event).Event.Body.(*Reopened); !ok || b.Reason != ReasonMistake {
			n++
		}
	}
	return n
}

// satisfactions are the verdicts from the lowest to the highest.
var satisfactions = []Satisfaction{Unsatisfied, Partly, NoOpinion, Satisfied}

// RatedBefore returns the verdict that was last taken back for a party in this round, which p may not exceed; empty: none. Otherwise
// whoever was complained of could press for a better one. A kiosk's does not bind the reporter's own phone.
func RatedBefore(i *Incident, party string, p PersonID) Satisfaction {
	for k := range slices.Backward(i.Log) {
		l := &i.Log[k]
		if i.reopens(l) {
			break
		}
		if b, ok := l.Event.Body.(*Rated); ok && l.Verdict.Undone && b.Party == party && !(l.Event.Actor.isKiosk() && p.Resident()) {
			return b.Satisfaction
		}
	}
	return ""
}

// undoneVerdict reports whether l is a verdict that was taken back, or took one back, since the last count. Nobody is shown that yet.
func undoneVerdict(i *Incident, l *Line) bool {
	b, takes := l.Event.Body.(*TakenBack)
	verdict := takes && b.What == KindRated || l.Verdict.Undone && (l.Event.Kind == KindRated || l.Event.Kind == KindJudged)
	return verdict && (i.Judgement == nil || !i.after(i.Judgement.Ref.Event, l.Event.ID))
}
