package alerts

import (
	"slices"
	"time"
)

// AlarmsFor returns what a device must sound for: calls for support first, then at most one wave. The result depends
// only on the incident and on what the device has heard, never on when an event arrived: a device that reconnects
// gets the same answer.
func (r *Rules) AlarmsFor(i *Incident, who Listener, h Heard) []Alarm {
	return r.appendAlarms(make([]Alarm, 0, 1), i, &who, h) // inlined, so that the usual one alarm needs no allocation
}

func (r *Rules) appendAlarms(out []Alarm, i *Incident, who *Listener, h Heard) []Alarm {
	if !who.Duty {
		return out
	}
	for k := range i.Support {
		s := &i.Support[k]
		heard := h.Support[s.Event] || slices.ContainsFunc(s.Twins, func(e Hash) bool { return h.Support[e] })
		if !heard && calledAs(r, i, s, &who.Subject) != notCalled {
			out = append(out, Alarm{Incident: i, Support: s, Provisional: s.Provisional})
		}
	}
	if w := r.waveFor(i, who, i.LastHeardWave(h)); w != nil {
		_, anew := i.ReleasedAsSurplus(who.Person)
		out = append(out, Alarm{Incident: i, Wave: w.Number, Provisional: w.Provisional, CalledAgain: anew})
	}
	return out
}

// callsSupport reports whether a call for support is open that is meant for any of the roles. calledAs adds the alarm's leader.
func (i *Incident) callsSupport(roles []Role) bool {
	return len(i.Support) > 0 && !i.Status.Closed() && (hasAnyRole(roles, policeRoles) || hasAnyRole(roles, dispatchRoles))
}

// SoundsSupport reports whether a call for support sounds for any of the roles. One that is made after the alarm has ended does:
// whoever is still at the scene may need help. An alarm that has ended has no leader, so the roles decide.
func (i *Incident) SoundsSupport(roles []Role) bool {
	return i.callsSupport(roles) && slices.ContainsFunc(i.Support, func(s Support) bool { return !i.supportEnded(&s) })
}

// supportFreshFor is how long a call for support begins to ring at further devices, if its incident has no open alarm. A quarrel
// stays open for days, and nobody may have settled the call.
const supportFreshFor = 30 * time.Minute

// fresh reports whether a call for support is still news. Until it is recorded, its time is that of a box whose clock may be wrong.
func (s *Support) fresh(now time.Time) bool { return s.Provisional || now.Sub(s.At) < supportFreshFor }

// SupportDue reports whether a device that has not heard a call for support is to begin sounding now.
func (i *Incident) SupportDue(s *Support, now time.Time) bool {
	return s.Fine == nil && (i.AlarmOpen() || !i.supportEnded(s) && s.fresh(now))
}

// supportEnded reports whether the alarm was ended after a call for support.
func (i *Incident) supportEnded(s *Support) bool {
	return i.Ended != nil && i.afterSupport(i.Ended.Event, i.Ended.At, s)
}

// afterSupport reports whether an event came after a call for support. Events of a merged incident are not in i's log, and for
// them the time decides.
func (i *Incident) afterSupport(event Hash, at time.Time, s *Support) bool {
	if i.Line(event) != nil && i.Line(s.Event) != nil {
		return i.after(event, s.Event)
	}
	return at.After(s.At)
}

// waveFor returns the wave a device must sound for, or nil. heard is the highest wave it has heard. A "search
// continues" comes first, then a call by name or skill, a repeat, or any wave after a rule released the person as
// surplus. A device that has heard nothing gets the first wave that reaches it.
func (r *Rules) waveFor(i *Incident, who *Listener, heard int) *Wave {
	if !i.AlarmOpen() || i.mutedFor(who) {
		return nil
	}
	for k := range slices.Backward(i.Waves) {
		if w := &i.Waves[k]; w.Number > heard && i.insists(w, who.Person, heard) && r.reaches(i, w, who) {
			return w
		}
	}
	if heard > 0 || !i.Answers[who.Person].Event.IsZero() {
		return nil
	}
	for k := range i.Waves {
		if w := &i.Waves[k]; len(w.To) == 0 && r.reaches(i, w, who) {
			return w
		}
	}
	return nil
}

// insists reports whether a wave sounds for a person whom it reaches, even if the device has heard an earlier one.
func (i *Incident) insists(w *Wave, p PersonID, heard int) bool {
	answer, spare := i.ReleasedAsSurplus(p)
	switch {
	case w.Continues && wentElsewhere(i, answer):
		return false
	case w.Continues && i.calledSince(w, p):
		return true
	case !answer.Event.IsZero() && !(answer.releasedByRule() && i.calledSince(w, p)):
		return false
	}
	// Called by name or skill, repeated for lack of answers, or needed again after a release.
	return len(w.To) > 0 || len(w.Skills) > 0 || w.Repeat && heard > 0 || spare
}

// mutedFor reports whether the device must stay silent: an alert raised under coercion makes no sound or light at the
// raising station, nor for the person who raised it.
func (i *Incident) mutedFor(who *Listener) bool {
	return i.Raised.Silent && (who.Person == i.RaisedBy || who.Station == i.Home() && hasAnyRole(who.Roles, kioskRoles))
}

// reaches reports whether a wave is meant for the listener, by role and place. Dispatchers hear every alarm in the
// county.
func (r *Rules) reaches(i *Incident, w *Wave, who *Listener) bool {
	if w.Past || i.Held[w.Event] || len(w.To) > 0 && !slices.Contains(w.To, who.Person) {
		return false
	}
	if len(w.Skills) > 0 && !hasAnySkill(who.Skills, w.Skills) {
		return false
	}
	if hasAnyRole(who.Roles, dispatchRoles) {
		return true
	}
	if w.Continues && (i.Expects(who.Person) || i.Answers[who.Person].SentHome()) && !r.correctedAway(i, who.Person, who.Roles) { // somebody who was told that the alarm ended must hear that it goes on
		return true
	}
	if !r.CategoryOf(i).calls(who.Roles, w.Wide) || i.heldBack(w, who.Roles) {
		return false
	}
	if w.Ring >= CountyRing || len(w.To) > 0 {
		return true
	}
	if who.Owns(i.Raised.Place) {
		return true // it is in the person's own grid, wherever they are now
	}
	return who.mayBeWithin(max(w.Ring, r.checkingRing(i, who.Roles)), i.waveCentre(w))
}
