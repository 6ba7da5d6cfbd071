package alerts

import (
	"slices"
	"time"
)

// A small matter is settled in its own village: the category names the people there who hear of it at once, quietly, and are
// asked one tier after the other (village_turns.go). One takes it, does the work and says in feedback how it came out; a post's
// or centre's station then resolves it by itself. What nobody takes in time, or somebody gives back, goes to the township.

// Why a station passes an incident on to the township.
const (
	ReasonUntaken  = "untaken"  // nobody in the village took it in time
	ReasonReturned = "returned" // whoever took it gave it back
)

// ForVillage reports whether the incident is for its own village to settle: never one with an alarm, opened again, with a
// department, or with an answer that names the post. A question that may name it has to be answered first, unless a desk has
// sent the incident to the village.
func (r *Rules) ForVillage(i *Incident) bool {
	return r.villageKnows(i) && i.routine() && !i.withDepartment() && i.MergedInto == "" && r.LevelOf(i) == LevelVillage
}

// routine reports whether neither the incident nor one merged into it has had an alarm or was opened again.
func (i *Incident) routine() bool {
	return len(i.Waves) == 0 && len(i.Reopened) == 0 && !slices.ContainsFunc(i.MergedIncidents, func(m *Incident) bool { return !m.routine() })
}

// villageKnows reports whether the village was told of the incident. That does not end when somebody else deals with it.
func (r *Rules) villageKnows(i *Incident) bool {
	if !r.openToVillage(i) {
		return false
	}
	for _, m := range append([]*Incident{i}, i.MergedIncidents...) {
		for _, q := range r.CategoryOf(m).Asks {
			answer := m.GuidedAnswers[q.ID]
			if answer == "" && r.CategoryOf(i).asksLike(q, i.GuidedAnswers[q.ID]) {
				answer = i.GuidedAnswers[q.ID]
			}
			if slices.Contains(q.Post, answer) || len(q.Post) > 0 && answer == "" && !i.sentToVillage() && !m.sentToVillage() {
				return false
			}
		}
	}
	return true
}

// sentToVillage reports whether a desk ever sent the incident to the village.
func (i *Incident) sentToVillage() bool {
	return i.Level == LevelVillage || i.HasLine(func(l *Line) bool {
		b, ok := l.Event.Body.(*LevelChanged)
		return ok && b.Level == LevelVillage && l.Verdict.Accepted()
	})
}

// toldVillage reports whether who may settle the incident for its village; whose.go. Whoever has a merged incident of his own
// village in hand goes on with the remaining one.
func (r *Rules) toldVillage(who Subject, i *Incident) bool {
	theirs := func(m *Incident) bool { return r.ofVillage(who, m) || r.tookForVillage(who, m) }
	return r.villageKnows(i) && hasAnyRole(who.Roles, r.villagersFor(i)) &&
		(theirs(i) || slices.ContainsFunc(i.MergedIncidents, func(m *Incident) bool {
			return theirs(m) && r.villageKnows(m) && m.InHand(who.Person) && i.InHand(who.Person)
		}))
}

// MayReturn reports whether who may give the incident back: whoever works on it, and a village's people what nobody of them has
// taken.
func (r *Rules) MayReturn(who Subject, i *Incident) bool {
	return i.InHand(who.Person) || r.toldVillage(who, i) && r.offered(i) && !i.working()
}

// offered reports whether the village may still settle the incident.
func (r *Rules) offered(i *Incident) bool { return !i.Status.Closed() && r.ForVillage(i) }

// claim returns the latest feedback, if it says that the incident is settled. A department may have proposed another outcome
// since.
func (i *Incident) claim() *Line {
	for k := range slices.Backward(i.Log) {
		if l := &i.Log[k]; l.Event.Kind == KindFeedback && l.Verdict.Accepted() {
			if b, ok := l.Event.Body.(*Feedback); !ok || b.Done == "" || b.Done != i.Claimed {
				return nil
			}
			return l
		}
	}
	return nil
}

// speaksForVillage reports whether a line was signed where it counts: a village's station speaks for its own incidents only.
func (i *Incident) speaksForVillage(l *Line) bool {
	return i.inVillageOf(l.Event.Station) || l.By.Kind.Trusted()
}

// settled reports whether the village's people have settled the incident, with all that the category requires.
func (r *Rules) settled(i *Incident) bool {
	l := i.claim()
	return l != nil && r.offered(i) && hasAnyRole(l.By.Roles, r.Categories[i.Raised.Category].Villagers()) &&
		i.speaksForVillage(l) && len(r.missing(i, &Resolved{Code: i.Claimed})) == 0
}

// dueInVillage returns the event with which a station resolves what the village has settled, or passes on what it has not;
// nil: none.
func (r *Rules) dueInVillage(i *Incident, now time.Time) Body {
	if at := r.nextInVillage(i); at.IsZero() || now.Before(at) {
		return nil
	}
	switch {
	case r.settled(i):
		return &Resolved{Code: i.Claimed}
	case i.handedBack():
		return &LevelChanged{Level: LevelTownship, Reason: ReasonReturned}
	case i.Unattended() == ReasonLeft:
		return &LevelChanged{Level: LevelTownship, Reason: ReasonLeft}
	case i.awaitsMediator() != nil:
		return &LevelChanged{Level: LevelTownship, Reason: ReasonNoMediator}
	}
	return &LevelChanged{Level: LevelTownship, Reason: ReasonUntaken}
}

// nextInVillage returns from when on dueInVillage returns an event; zero: never, if nothing else happens.
func (r *Rules) nextInVillage(i *Incident) time.Time {
	if !r.offered(i) || len(i.Log) == 0 || slices.ContainsFunc(i.Log, refusedOfStation) {
		return time.Time{}
	}
	if i.hasOpenCall() && r.settled(i) {
		return time.Time{} // closing would end the call, and a station can ask nobody
	}
	if due := r.mediatorDue(i); !due.IsZero() && i.working() {
		return due
	}
	if r.settled(i) || i.handedBack() || i.taken() && i.Unattended() == ReasonLeft { // the last: he left it half done
		return i.Log[len(i.Log)-1].At
	}
	if limit := r.limits(i).Answer; limit > 0 && !i.taken() {
		return r.toldSince(i, i.sinceLevelChange()).Add(limit)
	}
	return time.Time{}
}

// sinceLevelChange returns the history from the last change of level on, or all of it.
func (i *Incident) sinceLevelChange() []Line {
	for k, l := range slices.Backward(i.Log) {
		if l.Event.Kind == KindLevelChanged && l.Verdict.Accepted() {
			return i.Log[k:]
		}
	}
	return i.Log
}

// handedBack reports whether somebody gave the incident back, taken or not, nobody works on it, and nobody has sent it to the
// village again since.
func (i *Incident) handedBack() bool {
	if i.working() {
		return false
	}
	for _, l := range slices.Backward(i.sinceLevelChange()) {
		if !l.Verdict.Accepted() {
			continue
		}
		switch l.Event.Kind {
		case KindReturned:
			return true
		case KindFeedback, KindStepped:
			return false
		}
	}
	return false
}

// working reports whether somebody is assigned or has taken the incident.
func (i *Incident) working() bool {
	return i.Coming() > 0 || slices.ContainsFunc(i.Assigned, func(a Assignment) bool { return i.keepsAssigned(a.Person) })
}

// taken reports whether somebody works on the incident.
func (i *Incident) taken() bool {
	worked := func(l Line) bool {
		return (l.Event.Kind == KindFeedback || l.Event.Kind == KindStepped) && l.Verdict.Accepted()
	}
	return i.working() || slices.ContainsFunc(i.sinceLevelChange(), worked)
}

// refusedOfStation reports whether a leader refused a decision that a station made by itself, as those do whose program or
// rules do not know of it: it is not made again, and a desk decides.
func refusedOfStation(l Line) bool {
	return l.Event.Actor == "" && (l.Event.Kind == KindResolved || l.Event.Kind == KindLevelChanged) && l.Verdict.Code == Forbidden
}

// NeedsFormatVillage reports whether the rules use anything that stations before FormatVillage cannot read.
func (r *Rules) NeedsFormatVillage() bool {
	if slices.ContainsFunc(r.Rounds, func(d Round) bool { return len(d.On) > 0 || d.NamesWhoGoes() }) {
		return true
	}
	for _, c := range r.Categories {
		if len(c.Village) > 0 || slices.ContainsFunc(c.Asks, func(q Question) bool { return len(q.Post) > 0 || q.Chooses != "" }) {
			return true
		}
	}
	return false
}
