package scheduler

import (
	"maps"
	"time"

	"hivemesh/alerts"
)

// purpose says what a timer is for.
type purpose int

const (
	ringSeen      purpose = iota // the latest ring of an alarm is known here
	waveDue                      // the next ring is due
	callSeen                     // the latest call for responders is known here
	callDue                      // a call by name is due
	askSeen                      // a call by name or an assignment is known here
	runCardDue                   // a call for the run card is due
	levelSeen                    // the latest escalation is known here
	escalationDue                // the next one is due
	correctionDue                // a correction upon an answer is due
	releaseDue                   // a responder is to be released
	reliefSeen                   // somebody who has left was found at the last check
	reliefDue                    // and again at this one
	checkInSeen                  // a check-in timer is known here
	checkInDue                   // it has run out
	lapseSeen                    // its person can no longer see it
	lapseDue                     // it is to be stopped
	deadlineDue                  // a deadline has passed
	roundDue                     // a patrol round is to be raised
	sendingDue                   // somebody is to be sent on it
	testEnded                    // a communication test is over
	migrationDue                 // a step of a migration is to be made
	auditDue                     // a decision of the authority is to be recorded
	purposes
)

// subject is what a timer is about: an incident, a part of it, or something outside incidents.
type subject struct {
	incident alerts.IncidentID
	part     any // comparable: a wave's number, a client id, a hash; nil: the incident as a whole
}

type timer struct {
	since time.Time
	upon  alerts.Hash // the event that started it, if it starts anew with another one
	asked bool        // in this round
}

// timers is the table of all that the scheduler waits for: since when something has been so at this station, by its monotonic
// clock. A timer starts when it is first asked for. Timers of different purposes never affect each other.
type timers [purposes]map[alerts.IncidentID]map[any]*timer

// age returns for how long a timer has run.
func (t *timers) age(p purpose, of subject, now time.Time) time.Duration {
	return t.ageUpon(p, of, alerts.Hash{}, now, now)
}

// ageUpon is age for a timer that counts from start, and starts anew when it is asked for upon another event.
func (t *timers) ageUpon(p purpose, of subject, upon alerts.Hash, start, now time.Time) time.Duration {
	if t[p] == nil {
		t[p] = map[alerts.IncidentID]map[any]*timer{}
	}
	parts := t[p][of.incident]
	if parts == nil {
		parts = map[any]*timer{}
		t[p][of.incident] = parts
	}
	one := parts[of.part]
	if one == nil || one.upon != upon {
		one = &timer{since: start, upon: upon}
		parts[of.part] = one
	}
	one.asked = true
	return now.Sub(one.since)
}

func (t *timers) stop(p purpose, of subject) { delete(t[p][of.incident], of.part) }

// stopAll stops an incident's timers of some purposes.
func (t *timers) stopAll(in alerts.IncidentID, of ...purpose) {
	for _, p := range of {
		delete(t[p], in)
	}
}

// keepOnly stops the timers of some purposes, except those of the given incidents.
func (t *timers) keepOnly(incidents map[alerts.IncidentID]bool, of ...purpose) {
	for _, p := range of {
		maps.DeleteFunc(t[p], func(in alerts.IncidentID, _ map[any]*timer) bool { return !incidents[in] })
	}
}

// endRound stops the timers of some purposes that were not asked for since its last call: what they waited for is done.
func (t *timers) endRound(of ...purpose) {
	for _, p := range of {
		maps.DeleteFunc(t[p], func(_ alerts.IncidentID, parts map[any]*timer) bool {
			maps.DeleteFunc(parts, func(_ any, one *timer) bool {
				done := !one.asked
				one.asked = false
				return done
			})
			return len(parts) == 0
		})
	}
}
