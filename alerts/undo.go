package alerts

import (
	"slices"
	"time"
)

// One rule for slips: whoever made an everyday step can take it back for a day, until another person has acted on it. Any desk
// can undo an ending, since the shift may have changed. taken_back.go says what that does.

// UndoFor is how long a slip can be taken back. The station that is asked checks it: the judge reads no clock.
const UndoFor = 24 * time.Hour

// ShownUndo is something that the viewer can take back.
type ShownUndo struct {
	Event Hash   `json:"event" doc:"name it in taken_back"`
	Kind  Kind   `json:"kind" enum:"raised,referred,assigned,feedback,replied,resolved,cancelled,registered,stood_down,rated"`
	About string `json:"about,omitempty" doc:"the department, the person, the outcome or the verdict"`
	Until Stamp  `json:"until"`

	Ring float64    `json:"ring,omitempty" doc:"the alarm will sound again, so many metres around"`
	Asks []PersonID `json:"asks,omitempty" doc:"for desks: who was on the way, and is asked again unless he has gone to another alarm"`
}

// Ends reports whether the slip ended the incident or its alarm.
func (u ShownUndo) Ends() bool {
	return u.Kind == KindResolved || u.Kind == KindCancelled || u.Kind == KindRegistered || u.Kind == KindStoodDown
}

// slipKinds are the kinds that can be taken back.
var slipKinds = []Kind{
	KindRaised, KindReferred, KindAssigned, KindFeedback, KindReplied, KindResolved, KindCancelled, KindRegistered, KindStoodDown, KindRated,
}

// Undoable returns what who can take back in i, the latest last, whatever the time.
func Undoable(r *Rules, who Subject, i *Incident) []ShownUndo {
	return slices.DeleteFunc(slipsOf(r, r.asVisitor(who, i), i), func(u ShownUndo) bool {
		if who.Person.isKiosk() {
			return partyOf(i, u) != ReporterParty // another visitor's, in a merged report
		}
		return slices.ContainsFunc(i.MergedIncidents, func(m *Incident) bool { return partyOf(i, u) == MergedParty(m.ID) && r.KeptFromDevice(who, m) })
	})
}

// UndoableVerdict is Undoable for the verdict that the reporter of m has given in i, into which m was merged.
func UndoableVerdict(r *Rules, who Subject, i, m *Incident) []ShownUndo {
	who = r.asVisitor(who, m)
	return slices.DeleteFunc(slipsOf(r, who, i), func(u ShownUndo) bool { return partyOf(i, u) != MergedParty(m.ID) })
}

// partyOf returns whose verdict a slip is; empty: it is none.
func partyOf(i *Incident, u ShownUndo) string {
	if b, ok := i.Line(u.Event).Event.Body.(*Rated); ok {
		return b.Party
	}
	return ""
}

func slipsOf(r *Rules, who Subject, i *Incident) (out []ShownUndo) {
	by := ActorContext{Roles: who.Roles, Kind: who.Kind, Bounds: who.Bounds}
	for k := range i.Log {
		l := &i.Log[k]
		if !slices.Contains(slipKinds, l.Event.Kind) || !mayTakeBack(r, i, l, who.Person, by, who.Station) || !standsAlone(r, i, l).Accepted() {
			continue
		}
		u := ShownUndo{Event: l.Event.ID, Kind: l.Event.Kind, About: aboutWhat(l), Until: Stamp(l.madeAt().Add(UndoFor))}
		if len(i.Waves) > 0 && i.Ended != nil && i.Ended.Event == l.Event.ID {
			u.Ring = max(i.calledRing(), 1)
		}
		if u.Ring > 0 && who.Dispatches() {
			u.Asks = sentHomeBy(i, l)
		}
		out = append(out, u)
	}
	return out
}

func aboutWhat(l *Line) string {
	switch b := l.Event.Body.(type) {
	case *Referred:
		return string(b.Department)
	case *Assigned:
		return string(b.Person)
	case *Feedback:
		return b.Done
	case *Replied:
		return b.Done
	case *Resolved:
		return b.Code
	case *Rated:
		return string(b.Satisfaction)
	}
	return ""
}

// sentHomeBy returns, sorted, who was on the way or had been sent when a line ended the alarm, and has not answered since.
func sentHomeBy(i *Incident, end *Line) []PersonID {
	out := recalled(i, end)
	for who, a := range i.Answers {
		if a.SentHome() && a.Event == end.Event.ID {
			out = append(out, who)
		}
	}
	slices.Sort(out)
	return slices.Compact(out)
}

func judgeTakenBack(r *Rules, i *Incident, e Event, b *TakenBack, by ActorContext) Verdict {
	slip := i.Line(b.Event)
	if slip == nil || slip.Event.Kind != b.What || !mayTakeBack(r, i, slip, e.Actor, by, e.Station) {
		return Verdict{Code: Forbidden}
	}
	return standsAlone(r, i, slip)
}

// mayTakeBack reports whether p may take back a line at a station. A village's box speaks for what it signed itself, and for the
// people of its own village.
func mayTakeBack(r *Rules, i *Incident, slip *Line, p PersonID, by ActorContext, at StationID) bool {
	e := &slip.Event
	switch {
	case e.Actor == "":
		return false
	case e.Kind == KindStoodDown:
		return r.denied(e.Kind, p, by, i) == nil
	case closes(slip) && e.Actor != p:
		return hasAnyRole(by.Roles, dispatchRoles) && r.denied(KindReopened, p, by, i) == nil
	case e.Actor != p:
		return false
	case FieldOf(e.Kind) != "":
		return r.denied(e.Kind, p, by, i) == nil
	}
	return by.Kind.Trusted() || at == e.Station || PublicSide(slip.By.Roles) && i.inVillageOf(at)
}

// standsAlone accepts a line that is still in effect, and on which no other person has acted.
func standsAlone(r *Rules, i *Incident, slip *Line) Verdict {
	if i.Migrated != nil || i.IsTrouble() || r.IsTest(i) || !slip.Verdict.Accepted() {
		return Verdict{Code: NotOpen}
	}
	for k := len(i.Log) - 1; i.Log[k].Event.ID != slip.Event.ID; k-- {
		if l := &i.Log[k]; l.Verdict.Accepted() && actsOn(l, slip) {
			return Verdict{Code: Stands, Lost: new(refOf(*l))}
		}
	}
	if !inEffect(r, i, slip) || takingBack(i, slip.Event.ID) != nil {
		return Verdict{Code: NotOpen}
	}
	return Verdict{Code: Accepted}
}

// actsOn reports whether a later line is another person's reaction to a slip. Receipts and the steps of stations are none.
func actsOn(l, slip *Line) bool {
	e := &l.Event
	if e.Actor == "" || e.Actor == slip.Event.Actor || informational(e.Kind) && e.Kind != KindReopenAsked {
		return false
	}
	switch b := slip.Event.Body.(type) {
	case *Raised:
		return true
	case *Assigned:
		return e.Actor == b.Person
	case *Referred:
		reply, replies := e.Body.(*Replied)
		return replies && reply.Department == b.Department
	case *Rated:
		return e.Kind == KindJudged
	}
	return FieldOf(e.Kind) != "" || e.Kind == KindRated || e.Kind == KindReopenAsked
}

// inEffect reports whether a line is a slip that nothing has replaced or ended.
func inEffect(r *Rules, i *Incident, slip *Line) bool {
	id, end := slip.Event.ID, closing(i)
	open := !i.Status.Closed()
	openButForStation := open || end != nil && end.Event.Actor == "" && end.Event.Kind == KindResolved
	switch b := slip.Event.Body.(type) {
	case *Raised: // an alarm is ended by the desk, and nobody is pressed to withdraw what is confidential
		entered := b.Source == FromPatrol || b.Source == FromPhone || b.Source == FromCounter
		return entered && openButForStation && i.routine() && len(i.MergedIncidents) == 0 && !r.Confidential(i) && len(r.CategoryOf(i).Rings) == 0
	case *Referred:
		return open && slices.ContainsFunc(i.Referrals, func(o Referral) bool { return o.Ref.Event == id && o.asked() && o.Reply == nil })
	case *Assigned:
		last := i.lastAssignment(b.Person)
		return last != nil && last.Event == id && i.keepsAssigned(b.Person) && !endedAfter(i, lastRecall(i), id)
	case *Feedback, *Replied:
		_, latest := i.lineWhere(func(l *Line) bool { return proposesOutcome(l.Event.Body) || i.reopens(l) })
		return openButForStation && latest != nil && latest.Event.ID == id && !entryWithdrawn(i)
	case *StoodDown:
		endsToo := func(l *Line) bool { return l.Verdict.Accepted() && endsSearch(l.Event.Body) && i.after(l.Event.ID, id) }
		return open && i.Ended != nil && i.Ended.Event == id && !i.HasLine(endsToo)
	case *Rated: // it can be lowered, but never raised
		return b.Satisfaction != Unsatisfied && i.Status != StatusArchived && i.uncounted(id)
	}
	return end != nil && end.Event.ID == id
}

// hasSlips reports whether p may have something to take back that neither reporting nor handling the incident explains.
func hasSlips(i *Incident, p PersonID) bool {
	end := closing(i)
	return end != nil && end.Event.Actor == p ||
		slices.ContainsFunc(i.Assigned, func(a Assignment) bool { return a.By == p }) ||
		slices.ContainsFunc(i.Referrals, func(o Referral) bool { return o.Ref.By == p }) ||
		slices.ContainsFunc(i.Ratings, func(v Rating) bool { return v.Ref.By == p })
}

// ReplacedReferral returns the unanswered referral that a further one by who replaces, or nil. A desk asks several departments at
// once; a village's worker asks one.
func ReplacedReferral(r *Rules, who Subject, i *Incident) *ShownUndo {
	if len(i.Referrals) == 0 || who.Within(i.Raised.Place).Dispatches() {
		return nil
	}
	for _, u := range Undoable(r, who, i) {
		if u.Kind != KindReferred {
			continue
		}
		without := foldedWithout(i, []Hash{u.Event})
		if after := without.WithMerged(i.MergedIncidents); r.ForVillage(after) && after.InHand(who.Person) {
			return &u
		}
	}
	return nil
}
