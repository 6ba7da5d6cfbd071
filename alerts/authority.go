package alerts

import (
	"fmt"
	"slices"
	"strings"
)

// Action is what a person wants to do: the kind of the event.
type Action string

// Denied is a refused action, with the rule that refused it and who would be allowed.
type Denied struct {
	Reason       string
	Requirements []string // who may do it, and where, in the format of Rules.Requirements
}

func (d *Denied) Error() string { return d.Reason }

// Groups of roles used by the rules.
var (
	dispatchRoles = []Role{Dispatcher, TownshipCentre, CountyCentre}
	centreRoles   = []Role{TownshipCentre, CountyCentre}
	policeRoles   = []Role{AuxiliaryPolice, Officer}
	kioskRoles    = []Role{KioskRole}
	callerRoles   = []Role{FollowUpCaller} // they get access once the work on an incident has ended
	// publicRoles are called by a dispatcher's wide wave in addition to the category's own roles.
	publicRoles = []Role{Informant, GridWorker, GridLeader, Volunteer, Guard, EnterpriseMgr, VillageCadre, Mediator, KioskRole}
	fullRoles   = []Role{Dispatcher, TownshipCentre, CountyCentre, Officer, Auditor}
)

func hasAnyRole(roles []Role, any []Role) bool {
	return slices.ContainsFunc(roles, func(r Role) bool { return slices.Contains(any, r) })
}

// May returns nil if who may do this to the incident (nil when raising one), and a *Denied otherwise.
func (r *Rules) May(who Subject, do Action, in *Incident) error {
	if in != nil && r.ClassOf(who, in) == classHidden {
		return &Denied{Reason: "no incident with this id, or you may not see it"}
	}
	who = r.asVisitor(who, in)
	if d := r.denied(Kind(do), who.Person, ActorContext{Roles: who.Roles, Kind: who.Kind, Bounds: who.Bounds}, in); d != nil {
		return d
	}
	return nil
}

// denied is the single place that decides authority, by role, action and kind of the signing station.
func (r *Rules) denied(k Kind, actor PersonID, by ActorContext, in *Incident) *Denied {
	row, _ := rowOf(k)
	if row.maker == admins {
		return deniedPeople(k, actor, by)
	}
	if (row.maker == readers || row.maker == fixedRule) && actor != "" {
		return nil
	}
	if actor == "" { // the station acts by itself
		if row.maker.allowsStation(by.Kind) {
			return nil
		}
		if row.maker != byPersons {
			return &Denied{Reason: string(k) + " is for police posts and centres only"}
		}
		if in != nil && by.Kind.Trusted() && r.postMayDecide(k, in) {
			return nil
		}
		return &Denied{Reason: string(k) + " must be done by a person"}
	}
	if in != nil && in.IsTrouble() {
		return deniedInTrouble(k, by)
	}
	by = r.effectiveContext(k, by, in)
	move, ok := r.moveOf(k)
	if !ok {
		return &Denied{Reason: "the county's rules (moves) have no row for " + string(k)}
	}
	own := move.Own && in != nil && (r.reports(actor, in) || k == KindNote && r.speaks(actor, by.Roles, in))
	if !own && !hasAnyRole(by.Roles, move.By) || len(move.At) > 0 && !slices.Contains(move.At, by.Kind) {
		return &Denied{r.describeMove(k), r.moveRequirements(k)}
	}
	if !own && !slices.Contains(move.By, Reporter) && r.onlyReporter(actor, by.Roles, in) {
		return &Denied{Reason: string(k) + " would put your name on the record of a report that hides it"}
	}
	if in != nil && !r.handles(in, k, by.Roles) {
		some := join(r.CategoryOf(in).Handles)
		return &Denied{fmt.Sprintf("%s in incidents of this category is for %s", k, some), []string{"roles: " + some}}
	}
	return nil
}

// postMayDecide reports whether a post or centre may make by itself a decision that is otherwise a person's.
func (r *Rules) postMayDecide(k Kind, in *Incident) bool {
	switch k {
	case KindResolved:
		return r.IsTest(in) || r.dueForProposal(in) != nil || r.settled(in) || r.SettledByAssignee(in) || r.closedUponAnswer(in)
	case KindReferred:
		return r.dueReferral(in) != nil
	case KindLevelChanged:
		return r.ForVillage(in)
	case KindAssigned:
		return in.awaitsWhoGoes()
	case KindCallWaived:
		return in.awaitsWaiver()
	case KindJudged:
		return in.awaitsCount()
	case KindCancelled:
		return in.EndsWithSilence() || in.IsTrouble() || entryWithdrawn(in)
	case KindReopened:
		return mistakenEnd(in) != nil
	}
	return false
}

// handles reports whether any of roles may make events of kind k in i, whose category may restrict them to some.
// Dispatchers always may.
func (r *Rules) handles(i *Incident, k Kind, roles []Role) bool {
	if k != KindFeedback && k != KindStepped && k != KindReturned {
		return true
	}
	some := r.CategoryOf(i).Handles
	return len(some) == 0 || hasAnyRole(roles, some) || hasAnyRole(roles, dispatchRoles)
}

// describeMove returns a sentence saying who may make events of kind k, and where.
func (r *Rules) describeMove(k Kind) string {
	move, _ := r.moveOf(k)
	if len(move.By) == 0 {
		return string(k) + " cannot be done by a person"
	}
	text := fmt.Sprintf("%s is for %s", k, join(move.By))
	if move.Own {
		text += ", or the person who raised the incident"
		if k == KindNote {
			text += " or works on it"
		}
	}
	if len(move.At) > 0 {
		text += ", at a station of kind " + join(move.At)
	}
	return text
}

func join[T ~string](list []T) string {
	words := make([]string, len(list))
	for k, v := range list {
		words[k] = string(v)
	}
	return strings.Join(words, ", ")
}

// Disclosure classes. The class of a reporter or responder ends with the person's id.
const (
	classHidden  = ""
	classCard    = "card"
	classVeiled  = "veiled"  // the card of a sealed alarm outside its area; veiled.go
	classVillage = "village" // what the village needs to settle it, while it is the village's; then as classCard
	classFull    = "full"
	// classBlind is full access without uncounted verdicts, for people who handled the incident.
	classBlind = "full:blind"
	// classDiscreet is full access without complaints about those who handled the incident in person; complaints.go.
	classDiscreet = "full:discreet"
	// classOnlooker is full access without the number of whoever calls for support, for those whom the call is not for.
	classOnlooker = "full:onlooker"
)

// ClassOf returns the disclosure class of who for i. People of one class see the same, so each update is encoded once
// per class. Empty: who may not know that the incident exists.
func (r *Rules) ClassOf(who Subject, i *Incident) string {
	if i.IsNotice() || r.KeptFromDevice(who, i) {
		return classHidden
	}
	if i.IsTrouble() {
		return troubleClass(who)
	}
	who = r.asVisitor(who, i)
	here := who.Bounds.Within(who.Roles, i.Raised.Place)
	switch {
	case r.full(here, i), i.Status.Closed() && hasAnyRole(here, callerRoles):
		switch {
		case i.handledInPerson(who.Person), i.MergedInto != "" && hasAnyRole(here, policeRoles) && !hasAnyRole(here, dispatchRoles):
			return classDiscreet // for a merged incident this function cannot tell who handles the other one
		case i.verdictsHiddenFrom(who.Person):
			return classBlind
		case i.hasOpenCall() && !i.Status.Closed() && !i.callsSupport(here):
			return classOnlooker
		}
		return classFull
	case r.correctedAway(i, who.Person, who.Roles) && !r.reports(who.Person, i):
		return classHidden
	case r.own(who, i), len(r.Departments(who, i)) > 0, r.ringsBack(who, i), r.seesForTimer(who, i):
		return classCard + ":" + string(who.Person)
	case r.toldVillage(who, i):
		if i.spoke(who.Person) || r.inOwnStreet(who, i) || len(r.passedOver(who, i)) > 0 {
			return classCard + ":" + string(who.Person) // the thread marks their own words, and mine whether they are asked
		}
		return classVillage
	case len(i.Waves) > 0 && hasAnyRole(who.Roles, dispatchRoles), i.callsSupport(who.Roles):
		return r.cardClass(who, i) // outside their area or duties; without the card their device would not sound
	case len(i.Waves) == 0, !r.wakes(i, who.Roles), i.hiddenFrom(who):
		return classHidden
	}
	return r.cardClass(who, i)
}

// full reports whether any of the roles sees the whole incident. Auxiliary police see alarms; other incidents only
// when assigned. Admins maintain stations and do not need sealed incidents.
func (r *Rules) full(roles []Role, i *Incident) bool {
	return hasAnyRole(roles, fullRoles) ||
		slices.Contains(roles, AuxiliaryPolice) && (len(i.Waves) > 0 || len(r.CategoryOf(i).Rings) > 0) ||
		slices.Contains(roles, Admin) && !r.Sealed(i)
}

// verdictsHiddenFrom reports whether the person handled the incident and some verdicts on it are not counted yet.
func (i *Incident) verdictsHiddenFrom(p PersonID) bool {
	if len(i.Ratings) == 0 && !i.Status.Waits() || i.Status.rank() >= StatusJudged.rank() {
		return false
	}
	handled := participationOf(i.Handlers, p) != nil || slices.ContainsFunc(i.MergedIncidents, func(m *Incident) bool { return participationOf(m.Handlers, p) != nil })
	return handled && (len(i.Ratings) > 0 || len(ceilingsOf(i)) > 0)
}

// Full reports whether a disclosure class gives full access.
func Full(class string) bool {
	return class == classFull || class == classBlind || class == classDiscreet || class == classOnlooker
}

// own reports whether the person takes part in the incident: raised it, was assigned, or answered. Answering gives no
// access to sealed incidents, since any station may sign an answer, and an assignment only for as long as his role lasts.
func (r *Rules) own(who Subject, i *Incident) bool {
	p := who.Person
	_, answered := i.Answers[p]
	worked := answered || participationOf(i.Handlers, p) != nil // also after it was opened again
	return p != "" && (r.reports(p, i) || worked && !r.CategoryOf(i).Sealed || r.followsMergedAlarm(who, i) ||
		slices.ContainsFunc(i.Assigned, func(a Assignment) bool { return a.Person == p }) && (!r.Sealed(i) || r.suits(i, who.Roles)))
}

// followsMergedAlarm reports whether somebody who may handle i is on his way to an alarm that was merged into it. If i has no
// alarm and lies outside his area, nothing else would show it to him.
func (r *Rules) followsMergedAlarm(who Subject, i *Incident) bool {
	came := func(m *Incident) bool { return len(m.Waves) > 0 && m.Answers[who.Person].Coming() }
	return len(i.Waves) == 0 && slices.ContainsFunc(i.MergedIncidents, came) && i.Answers[who.Person].Coming() && r.suits(i, who.Roles)
}

// sent reports whether the person was assigned and needs the details to do the work: in a category with its own
// handlers, or in an everyday incident without an alarm; or of those who settle what their village has. People called to an
// alarm see the card only, assigned or not.
func (r *Rules) sent(who Subject, i *Incident) bool {
	if r.toldVillage(who, i) && (r.offered(i) || i.InHand(who.Person)) {
		return true
	}
	return r.assignedToWork(who.Person, who.Roles, i)
}

// assignedToWork reports whether a person who was assigned needs the details to do the work.
func (r *Rules) assignedToWork(p PersonID, roles []Role, i *Incident) bool {
	c := r.CategoryOf(i)
	everyday := len(c.Handles) == 0 && len(c.Rings) == 0 && !c.Sealed && len(i.Waves) == 0
	again := len(i.Reopened) > 0 && participationOf(i.Handlers, p) != nil // whoever worked on it knows it already
	return (everyday && r.suits(i, roles) || hasAnyRole(roles, c.Handles)) && (again || slices.ContainsFunc(i.Assigned, func(a Assignment) bool { return a.Person == p }))
}

// speaks reports whether a person may write in the thread because of the work, whatever the role: the judge knows nobody's
// village, and the station that takes the note has checked it.
func (r *Rules) speaks(p PersonID, roles []Role, i *Incident) bool {
	settles := hasAnyRole(roles, r.CategoryOf(i).Villagers()) && r.villageKnows(i) && (r.offered(i) || i.InHand(p))
	return settles || r.assignedToWork(p, roles, i)
}

// wakes reports whether any of the roles may be called to i, by its category or by a dispatcher's wide wave.
func (r *Rules) wakes(i *Incident, roles []Role) bool {
	c := r.CategoryOf(i)
	return c.calls(roles, i.wide()) ||
		!c.PoliceOnly() && slices.ContainsFunc(i.MergedIncidents, func(m *Incident) bool { return r.wakes(m, roles) }) // responders of a merged incident keep their access
}

// calls reports whether a wave of the category calls any of the roles. A wide wave also calls the public, except in
// police-only categories.
func (c Category) calls(roles []Role, wide bool) bool {
	return hasAnyRole(roles, c.Wakes) || wide && !c.PoliceOnly() && hasAnyRole(roles, publicRoles)
}

// PoliceOnly reports whether the public is never called or assigned to incidents of the category.
func (c Category) PoliceOnly() bool {
	return c.Sealed || len(c.Handles) > 0 && !hasAnyRole(c.Handles, publicRoles)
}

// wide reports whether a dispatcher has lifted the police-only restriction.
func (i *Incident) wide() bool {
	return slices.ContainsFunc(i.Waves, func(w Wave) bool { return w.Wide && !w.Past })
}
