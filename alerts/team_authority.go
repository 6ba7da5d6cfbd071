package alerts

import (
	"slices"
	"strings"
)

// teamKinds are the kinds for which MayInTeam has a say.
var teamKinds = []Kind{KindLed, KindMeetingSet, KindSectorsDrawn, KindSectorMarked, KindSectorGiven, KindAnnounced, KindReportedBack, KindLastSeen, KindWayGiven, KindStruckOut, KindFoundReported}

// searchKinds are those of them that need somebody to be looked for.
var searchKinds = []Kind{KindSectorsDrawn, KindSectorMarked, KindSectorGiven, KindLastSeen, KindWayGiven, KindStruckOut, KindFoundReported}

func ofTeam(k Kind) bool { return slices.Contains(teamKinds, k) }

// fits reports whether i is an incident for one of teamKinds. Every station of the county is sent them.
func (r *Rules) fits(k Kind, i *Incident) bool {
	return len(i.Waves) > 0 && !r.IsTest(i) && (r.searches(i) || !slices.Contains(searchKinds, k))
}

// Directs reports whether who leads an alarm, or dispatches where it is: the desk may do all that the leader may.
func (r *Rules) Directs(who Subject, i *Incident) bool {
	return who.Within(i.Raised.Place).Dispatches() || r.leads(who, i)
}

// leads reports whether who leads the alarm, and still has a role that lets him.
func (r *Rules) leads(who Subject, i *Incident) bool {
	return who.Has(r.MoveOf(KindLed).By...) && r.LeaderOf(i) == who.Person
}

// SeesTeam reports whether who may know where the people of an open alarm are, which sectors they have and what they report back.
func (r *Rules) SeesTeam(who Subject, i *Incident) bool {
	return i.AlarmOpen() && r.seesTeam(who, r.ClassOf(who, i), i)
}

func (r *Rules) seesTeam(who Subject, class string, i *Incident) bool {
	return Full(class) || inTeam(who, class, i) && r.leads(who, i)
}

// inTeam reports whether somebody without full access has accepted the alarm, and is shown it in a class of his own.
func inTeam(who Subject, class string, i *Incident) bool {
	return strings.HasPrefix(class, classCard+":") && i.Answers[who.Person].Coming()
}

// MayInTeam returns nil if who's part in the alarm lets him add b, and a *Denied otherwise. The roles that b needs are checked by
// May. Whoever has taken part may still report: his phone may have had no link for a while.
func (r *Rules) MayInTeam(who Subject, b Body, i *Incident) error {
	if k := b.Kind(); !ofTeam(k) {
		return nil
	} else if !r.fits(k, i) {
		return &Denied{Reason: string(k) + " is for alarms only, and sectors, last_seen, way_given, struck_out and found_reported for searches"}
	}
	_, answered := i.Answers[who.Person]
	switch b := b.(type) {
	case *Led:
		if b.Person == who.Person && i.Answers[who.Person].Coming() {
			return nil
		}
	case *SectorMarked:
		if answered && b.Step != SectorAgain {
			return nil
		}
	case *ReportedBack:
		if answered {
			return nil
		}
	case *FoundReported:
		if answered || who.Has(policeRoles...) && Full(r.ClassOf(who, i)) {
			return nil
		}
	case *Announced:
		if who.Has(Officer) && (answered || Full(r.ClassOf(who, i))) {
			return nil
		}
	case *StruckOut:
		return r.mayStrike(who, b, i)
	case *LastSeen, *WayGiven:
		return nil
	}
	if r.Directs(who, i) {
		return nil
	}
	if !answered {
		return &Denied{Reason: string(b.Kind()) + " is for people who have accepted the alarm, and for the desk"}
	}
	return &Denied{Reason: "only the alarm's leader or the desk may do this"}
}

// offeredInTeam reports whether a screen offers who an event of kind k, as far as his part in the alarm decides that.
func (r *Rules) offeredInTeam(who Subject, k Kind, i *Incident) bool {
	coming := i.Answers[who.Person].Coming()
	switch {
	case !ofTeam(k):
		return true
	case k == KindStruckOut:
		return r.fits(k, i) && r.offersStrike(who, i)
	case k == KindLastSeen, k == KindWayGiven:
		return r.fits(k, i)
	case k == KindReportedBack && !coming:
		return false
	}
	body, _ := NewBody(k)
	if b, ok := body.(*Led); ok {
		b.Person = who.Person
	}
	return (coming || Full(r.ClassOf(who, i))) && r.MayInTeam(who, body, i) == nil
}

// judgeLed refuses a leader whose roles do not let him lead this alarm.
func (r *Rules) judgeLed(i *Incident, b *Led, by ActorContext) Verdict {
	may := r.MoveOf(KindLed).By
	if r.CategoryOf(i).PoliceOnly() {
		may = slices.DeleteFunc(slices.Clone(may), func(role Role) bool { return PublicSide([]Role{role}) })
	}
	if b.Person != "" && !hasAnyRole(by.AssigneeRoles, may) {
		return Verdict{Code: Unsuited, Missing: []string{"roles: " + join(may)}}
	}
	return Verdict{Code: Accepted}
}

// NeedsFormatTeam reports whether the rules name a kind that stations before FormatTeam do not know.
func (r *Rules) NeedsFormatTeam() bool {
	return slices.ContainsFunc(teamKinds, func(k Kind) bool { _, has := r.Moves[k]; return has })
}
