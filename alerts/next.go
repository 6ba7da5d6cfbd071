package alerts

import (
	"slices"
	"strings"
)

// ShownNext says what one person may do next in an incident, and whom to call. It is separate from the disclosure
// class: two people who see the same may have different permissions.
type ShownNext struct {
	Waiting Waiting `json:"waiting,omitempty" enum:"verify,follow_up,reopen" doc:"the work has ended, and the viewer may do this next step"`
	Caller  *Caller `json:"caller,omitempty" doc:"how to call the reporter back; for dispatchers and follow-up callers; of a call for help by telephone also for the police and the grid leader"`
	May     []Kind  `json:"may,omitempty" doc:"event kinds that the viewer may add now; absent for people called to an alarm who have not taken part yet: they may answer it and add clues"`

	Undo    []ShownUndo `json:"undo,omitempty" doc:"what the viewer can take back with taken_back, the latest last"`
	Undoing bool        `json:"undoing,omitempty" doc:"something was taken back, and no post or centre has opened or cancelled the incident upon that yet"`

	Numbers map[IncidentID]Caller `json:"numbers,omitempty" doc:"by report: how to ring the reporters who agreed to be rung by whoever has it in hand"`

	KeptDescription *Description `json:"kept_description,omitempty" doc:"the description of an alarm that has ended, for 24 hours; for dispatchers at posts and centres"`
}

// Waiting is the next step that a closed incident waits for.
type Waiting string

// The steps that a closed incident may wait for.
const (
	WaitingVerify   Waiting = "verify"
	WaitingFollowUp Waiting = "follow_up" // the call, or the count of verdicts
	WaitingReopen   Waiting = "reopen"    // the answer to a review group's request
)

// Next returns the events that the judge would accept from who, so that screens never offer something that is
// refused. Missing details such as a code or evidence are assumed to be given.
func (r *Rules) Next(who Subject, i *Incident) ShownNext {
	who = r.asVisitor(who, i)
	var n ShownNext
	s := NewState(i.Cell)
	s.incidents[i.ID] = i
	for _, m := range i.MergedIncidents {
		s.incidents[m.ID] = m
		s.updateMerged(nil, m)
	}
	by := ActorContext{Roles: who.Roles, Kind: who.Kind, Bounds: who.Bounds}
	for _, k := range AddableKinds() {
		if k == KindPublished { // it depends on the station, too
			if r.mayAnswer(who, i) {
				n.May = append(n.May, k)
			}
			continue
		}
		if i.makesSense(k) && r.offers(who, k, i) && r.accepts(s, i, k, who.Person, by) {
			n.May = append(n.May, k)
		}
	}
	n.Undo, n.Undoing = Undoable(r, who, i), DueReversal(i) != nil
	n.Waiting, n.Numbers = r.waiting(i, who.Person, by, n.May), r.numbersFor(who, i)
	n.KeptDescription = keptDescription(r, who, i)
	if here := who.Bounds.Within(who.Roles, i.Raised.Place); hasAnyRole(here, dispatchRoles) || hasAnyRole(here, callerRoles) || r.ringsBack(who, i) {
		n.Caller = i.Caller
	}
	return n
}

// offers reports whether who has any use for an event of kind k, which the judge may accept regardless.
func (r *Rules) offers(who Subject, k Kind, i *Incident) bool {
	switch k {
	case KindConfirmed:
		return i.Unconfirmed() || i.Hold() != nil && who.Dispatches()
	case KindSupportSettled:
		return i.offersSettling(who)
	case KindEndWithdrawn, KindEndDeclined:
		return i.offersEndAnswer(who.Person, k)
	case KindTravelChosen:
		return i.Answers[who.Person].Coming()
	case KindDescribed:
		return r.CategoryOf(i).Describes()
	case KindReturned:
		return r.MayReturn(who, i)
	case KindCheckedIn:
		return r.offersCheckIn(who, i)
	case KindMessaged:
		return r.offersMessage(who, i)
	}
	return r.offeredInTeam(who, k, i)
}

func (r *Rules) waiting(i *Incident, p PersonID, by ActorContext, may []Kind) Waiting {
	switch _, over := i.finishedAt(); {
	case slices.Contains(may, KindReopenDeclined):
		return WaitingReopen
	case over, i.Migrated != nil, i.awaitsCount():
	case slices.Contains(may, KindVerified):
		return WaitingVerify
	case slices.Contains(may, KindFollowedUp),
		i.Status == StatusFollowedUp && r.denied(KindJudged, p, by, i) == nil && participationOf(i.Handlers, p) == nil:
		return WaitingFollowUp
	}
	return ""
}

// Waits reports whether an incident with this status may wait for one of the steps.
func (s Status) Waits() bool {
	return s == StatusResolved || s == StatusVerified || s == StatusFollowedUp
}

// makesSense reports whether k makes sense in the incident's present state. The judge accepts facts at any time.
func (i *Incident) makesSense(k Kind) bool {
	row, _ := rowOf(k)
	switch k {
	case KindBriefed, KindTakenOn: // these belong to the page for hand-overs
		return false
	case KindReopenAsked, KindTakenBack: // Review.MayAsk and Undo offer them
		return false
	case KindCancelRequested, KindEndWithdrawn: // the reporter of a merged alarm may be the one who finds the person
		return row.when.holds(i) || i.Status == StatusMerged && len(i.Waves) > 0
	case KindSupervised:
		return i.Status != StatusArchived
	case KindTransferred:
		return len(i.MergedIncidents) == 0 && row.when.holds(i)
	}
	return row.when.holds(i)
}

// accepts reports whether the judge would accept an event of kind k.
func (r *Rules) accepts(s *State, i *Incident, k Kind, p PersonID, by ActorContext) bool {
	body, _ := NewBody(k)
	switch b := body.(type) {
	case *WaveCalled:
		b.Number, b.Continues = i.NextWave(), true
	case *Rated:
		parties := i.unrated()
		if i.MayRateAgain(p, i) {
			parties = append(parties, ReporterParty)
		}
		return slices.ContainsFunc(parties, func(party string) bool {
			b.Party = party
			return r.judge(i, Event{Kind: k, Cell: i.Cell, Incident: i.ID, Actor: p, Body: b}, by, s, false).Accepted()
		})
	}
	e := Event{Kind: k, Cell: i.Cell, Incident: i.ID, Actor: p, Saw: i.Latest[FieldOf(k)].Event, Body: body}
	switch v := r.judge(i, e, by, s, false); v.Code {
	case Accepted:
		return true
	case Lacking: // checked before the decision itself
		field := FieldOf(k)
		return k != KindJudged && k != KindArchived && // these take no further details
			(field == "" || r.judgeDecision(i, e, field, s, false).Accepted())
	}
	return false
}

// NextClass returns a key that is equal for people with the same permissions in i, or false if who takes part in the
// incident and needs a result of their own.
func (r *Rules) NextClass(who Subject, i *Incident) (string, bool) {
	for _, m := range append([]*Incident{i}, i.MergedIncidents...) {
		_, answered := m.Answers[who.Person]
		if answered || m.hasTimer(who.Person) || r.reports(who.Person, m) || r.ringsBack(who, m) || participationOf(m.Handlers, who.Person) != nil || participationOf(m.Checkers, who.Person) != nil ||
			slices.ContainsFunc(m.Assigned, func(a Assignment) bool { return a.Person == who.Person }) {
			return "", false
		}
	}
	if slices.ContainsFunc(i.Support, func(s Support) bool { return s.By == who.Person }) {
		return "", false
	}
	if q := i.reopenRequest(); q.open() && (i.handledInPerson(who.Person) || q.asked.Event.Actor == who.Person) {
		return "", false
	}
	if i.offersEndAnswer(who.Person, KindEndWithdrawn) || hasSlips(i, who.Person) {
		return "", false
	}
	var key strings.Builder
	for _, roles := range [][]Role{who.Roles, who.Bounds.Within(who.Roles, i.Raised.Place)} {
		for _, role := range roles {
			key.WriteString(string(role))
			key.WriteByte(' ')
		}
		key.WriteByte('/')
	}
	for _, role := range r.Departments(who, i) {
		key.WriteString(string(role))
		key.WriteByte(' ')
	}
	if r.toldVillage(who, i) {
		key.WriteString(classVillage)
	}
	return key.String(), true
}
