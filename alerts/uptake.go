package alerts

import "slices"

// Uptake says whether the police post has an open alarm in hand. A villager's answer says nothing about that.
type Uptake string

const (
	uptakeWaiting Uptake = "waiting"
	uptakeTaken   Uptake = "taken" // a dispatcher has taken it, or police are coming
)

// takingKinds are the events by which a dispatcher takes an alarm.
var takingKinds = []Kind{KindRegistered, KindGraded, KindAssigned, KindAcknowledged}

func (i *Incident) uptake() Uptake {
	isPolice := func(p Candidate) bool { return hasAnyRole(p.Roles, policeRoles) }
	switch {
	case !i.AlarmOpen():
		return ""
	case i.takenAtDesk(), slices.ContainsFunc(i.comingAsRecorded(), isPolice):
		return uptakeTaken
	}
	return uptakeWaiting
}

func (i *Incident) takenAtDesk() bool {
	return slices.ContainsFunc(i.MergedIncidents, (*Incident).takenAtDesk) || i.HasLine(func(l *Line) bool {
		return slices.Contains(takingKinds, l.Event.Kind) && l.Verdict.Accepted() && l.Event.Actor != ""
	})
}

// comingAsRecorded returns those who are coming, with the roles in which they answered. The record has no skills.
func (i *Incident) comingAsRecorded() (out []Candidate) {
	if len(i.Answers) == 0 {
		return nil
	}
	for _, in := range append([]*Incident{i}, i.MergedIncidents...) {
		for k := range in.Log {
			l := &in.Log[k]
			if a := i.Answers[l.Event.Actor]; a.Event == l.Event.ID && a.Coming() {
				out = append(out, Candidate{Listener: Listener{Subject: Subject{Person: l.Event.Actor, Roles: l.By.Roles}}})
			}
		}
	}
	return out
}
