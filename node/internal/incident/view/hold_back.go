package view

import (
	"time"

	"hivemesh/alerts"
)

const (
	// After a partition, missed alarms arrive together with their ends. An incident that is new here and older than
	// holdBackAge is held back for holdBackTime, so that no device sounds for an alarm that has ended. The age is
	// measured with the maker's clock; if that is wrong, the alarm is delayed by holdBackTime at worst.
	holdBackAge  = 2 * time.Second
	holdBackTime = 50 * time.Millisecond
)

// unreadRetry is how soon a closed incident is built again that the disk did not give.
const unreadRetry = time.Second

// heldIncident is an incident that is not published before until.
type heldIncident struct {
	until    time.Time
	incident *alerts.Incident // nil: the disk did not give it
}

// rebuildLater holds back a change of an incident that the disk does not give at the moment. Until it is published the
// cursor stays, so that no client misses it.
func (v *View) rebuildLater(t incidentKey) {
	v.mu.Lock()
	defer v.mu.Unlock()
	v.heldBack[t] = heldIncident{until: time.Now().Add(unreadRetry)}
	time.AfterFunc(unreadRetry, func() { v.MarkDirty(t.cell, t.in, alerts.PriorityDecision) })
}

// holdBackLocked reports whether a new incident is held back, and schedules its release. The caller holds mu.
func (v *View) holdBackLocked(t incidentKey, i *alerts.Incident) bool {
	if _, known := v.incidents.entries[t.in]; known || !v.running {
		delete(v.heldBack, t)
		return false
	}
	now := time.Now()
	late, held := v.heldBack[t]
	if !held && v.now().Sub(i.RaisedAt) < holdBackAge {
		return false
	}
	if !held {
		v.heldBack[t] = heldIncident{now.Add(holdBackTime), i}
		time.AfterFunc(holdBackTime, func() { v.MarkDirty(t.cell, t.in, alerts.PriorityAlarm) })
		return true
	}
	if now.Before(late.until) {
		v.heldBack[t] = heldIncident{late.until, i}
		return true
	}
	delete(v.heldBack, t)
	return false
}
