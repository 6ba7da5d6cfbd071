package alerts

import (
	"slices"
	"strings"
)

// Residents report from their own phones, without an account: nobody has seen who did. Such a report is marked until
// somebody in charge says that it is true. Its alarm calls those at once who can go and look; other people of the public
// side neither hear nor see it before it is confirmed, a dispatcher calls them, or nobody in charge has answered.

// firstRoles hear an unconfirmed alarm at once, beside dispatchers, who hear every alarm.
var firstRoles = []Role{GridLeader, AuxiliaryPolice, Officer}

// residentPrefix begins the ids of residents' phones. Nobody knows whose they are.
const residentPrefix = "resident:"

// ResidentPerson is the phone of a resident; key says nothing about it but is the same for all its reports.
func ResidentPerson(key string) PersonID { return PersonID(residentPrefix + key) }

// Resident reports whether p is a resident's phone, not a person of a register.
func (p PersonID) Resident() bool { return strings.HasPrefix(string(p), residentPrefix) }

// kioskPrefix begins the id under which a station's kiosk acts, and the station's id follows.
const kioskPrefix = "kiosk:"

func (p PersonID) isKiosk() bool { return strings.HasPrefix(string(p), kioskPrefix) }

// lifelinePrefix begins the ids of those who ring a station for help.
const lifelinePrefix = residentPrefix + "lifeline:"

// LifelineCaller is somebody who rings a station's number for help. Caller ID proves nothing, so this is a resident, whoever
// has that number in the register.
func LifelineCaller(key string) PersonID { return PersonID(lifelinePrefix + key) }

// missedPrefix marks any other caller. Screens know both prefixes.
const missedPrefix = residentPrefix + "missed:"

// MissedCaller is somebody who rings a station's number and has no lifeline.
func MissedCaller(key string) PersonID { return PersonID(missedPrefix + key) }

const sealedCallerPrefix = missedPrefix + "sealed:"

// SealedCaller is a MissedCaller who texts about a sealed incident. What he raises is sealed, whatever its category.
func SealedCaller(key string) PersonID { return PersonID(sealedCallerPrefix + key) }

// unrelatedCalls reports whether two incidents are near each other only because a call has no place of its own: that of a
// missed call is the station's, and two calls for help are from two homes.
func unrelatedCalls(a, b *Incident) bool {
	missed := func(i *Incident) bool {
		return strings.HasPrefix(string(i.RaisedBy), missedPrefix) && i.Original == nil
	}
	homes := a.RaisedBy.RangForHelp() && b.RaisedBy.RangForHelp() && a.Raised.Place.Words != b.Raised.Place.Words
	return missed(a) || missed(b) || homes
}

// RangForHelp reports whether p is a LifelineCaller.
func (p PersonID) RangForHelp() bool { return strings.HasPrefix(string(p), lifelinePrefix) }

// ringsBack reports whether who may have the reporter's number in order to ring back: a call for help says nothing else, and the
// desk may be cut off. These are the police, and the leader of the caller's own grid.
func (r *Rules) ringsBack(who Subject, i *Incident) bool {
	if !i.RaisedBy.RangForHelp() || !i.AlarmOpen() {
		return false
	}
	return hasAnyRole(who.Bounds.Within(who.Roles, i.Raised.Place), policeRoles) ||
		who.Has(GridLeader) && (who.Home == i.Home() || who.Owns(i.Raised.Place)) && r.wakes(i, who.Roles) && !r.Confidential(i)
}

// Confirmed (属实) says that an unconfirmed report is true. From a dispatcher it also lets go on what a restore has held.
type Confirmed struct{}

// Kind names the body's kind.
func (*Confirmed) Kind() Kind { return KindConfirmed }

func (*Confirmed) check(*problems) {}

func (*Confirmed) contents() contents { return contents{} }

func (*Confirmed) apply(i *Incident, _ Line, ref Ref) {
	if i.Confirmed == nil {
		i.Confirmed = &ref
	}
}

// Unconfirmed reports whether nobody has confirmed a resident's report. A dispatcher who calls everybody in a ring has
// confirmed it, and so has one who merged a report into it that needed no confirmation.
func (i *Incident) Unconfirmed() bool {
	return i.Raised.Unconfirmed && i.Confirmed == nil &&
		!slices.ContainsFunc(i.Waves, func(w Wave) bool { return w.byDispatcher() && len(w.To) == 0 && len(w.Skills) == 0 }) &&
		!slices.ContainsFunc(i.MergedIncidents, func(m *Incident) bool { return !m.Unconfirmed() })
}

// withheld reports whether the public side waits for somebody in charge: nobody has confirmed the report, and stations did not
// have to call a further ring than they do beside a dispatcher. They do that only after two minutes in which too few came and
// no dispatcher acted. Then a false alarm costs less than a true one that nobody near hears.
func (i *Incident) withheld() bool {
	rings := 0
	for k := range i.Waves {
		if w := &i.Waves[k]; !w.byDispatcher() && !w.Continues && len(w.To)+len(w.Skills) == 0 {
			rings++
		}
	}
	return rings <= automaticRings && i.Unconfirmed()
}

// byDispatcher reports whether a dispatcher called the wave: the first one is the report itself, and stations call others.
func (w *Wave) byDispatcher() bool { return w.Number > 1 && w.By != "" }

// heldBack reports whether a wave does not sound for these roles yet, because nobody has confirmed the report. Whom a
// dispatcher calls by name or skill hears it all the same.
func (i *Incident) heldBack(w *Wave, roles []Role) bool {
	return !hasAnyRole(roles, firstRoles) && !w.byDispatcher() && i.withheld()
}

// checkingRing is how far those who can go and look hear a resident's report at once, in metres: the first ring of many
// categories calls neighbours only, and those wait. 0: no further than others.
func (r *Rules) checkingRing(i *Incident, roles []Role) float64 {
	if !i.Raised.Unconfirmed || !hasAnyRole(roles, firstRoles) {
		return 0
	}
	rings := r.Categories[i.Raised.Category].Rings
	if len(rings) == 0 {
		return 0
	}
	return rings[min(automaticRings, len(rings))-1]
}

// hiddenFrom reports whether who may not know of the alarm yet, for the same reason.
func (i *Incident) hiddenFrom(who Subject) bool {
	return !hasAnyRole(who.Roles, firstRoles) && i.withheld() && !slices.ContainsFunc(i.Waves, func(w Wave) bool {
		return w.byDispatcher() && (len(w.Skills) > 0 || slices.Contains(w.To, who.Person))
	})
}

// reports reports whether p speaks for whoever reported i: it is the same person or kiosk; or a resident's phone did, and p
// is the kiosk of its station, where number and PIN work as well. That kiosk learns nothing of what is sealed or
// silent: somebody else may stand there.
func (r *Rules) reports(p PersonID, i *Incident) bool {
	if i.RaisedBy == p {
		return true
	}
	return i.RaisedBy.Resident() && !i.Raised.Silent && !r.Sealed(i) && p == PersonID(kioskPrefix+i.Home())
}

// NeedsFormatUnconfirmed reports whether the rules use anything that stations before FormatUnconfirmed cannot read.
func (r *Rules) NeedsFormatUnconfirmed() bool {
	_, ok := r.Moves[KindConfirmed]
	return ok
}
