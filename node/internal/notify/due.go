package notify

import (
	"maps"
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/view"
	"hivemesh/node/notifiers"
)

const (
	// notifyAfter is how long a person's device has to confirm an alarm before the first notifier is used, and each
	// notifier before the next.
	notifyAfter = 10 * time.Second
	// notifyWithin is how old a wave may be for people to be notified: after a restart, older ones were probably
	// notified before.
	notifyWithin = 15 * time.Minute
)

// Why a notifier did not reach a person. The values are part of the API.
const (
	notifierFailed = "carrier_failed"
	notifierFull   = "carrier_full"
)

type waveKey struct {
	incident alerts.IncidentID
	wave     int
}

// notificationKey is one person to be notified of one wave by one notifier.
type notificationKey struct {
	incident alerts.IncidentID
	wave     int
	person   alerts.PersonID
	notifier string
}

func (c *Notifier) alarmOpen(incident string) bool {
	i, ok := c.view.Shown(alerts.IncidentID(incident))
	return ok && i.AlarmOpen()
}

// recordOutcome adds the result of a notification to the delivery status.
func (c *Notifier) recordOutcome(by string, o notifiers.Outcome) {
	if o.Ended || o.Incident == "" {
		return // nobody knows whether it was read: the person stays unconfirmed
	}
	row := api.DeliveryUpdate{Person: alerts.PersonID(o.Person), Wave: o.Wave, Rung: alerts.DeliverySent, At: time.Now(), Notifier: by}
	if o.Err != nil {
		row.Rung, row.Reason = alerts.DeliveryUnreachable, notifierFailed
	}
	c.presence.ReportDelivery(alerts.IncidentID(o.Incident), []api.DeliveryUpdate{row})
}

// Tick notifies everybody who is due, and those notified before when the alarm ends.
func (c *Notifier) Tick() {
	if !c.configured() {
		return
	}
	now := time.Now()
	c.logStrangers(now)
	at := c.presence.Whereabouts().Of
	open := c.view.Open()
	c.notifyEnded(open)
	for _, i := range open {
		if i.AlarmOpen() && len(i.Corrections) > 0 {
			c.tellEnd(i, func(who alerts.PersonID) bool { return c.mayNotKnow(who, i) })
		}
		if !i.AlarmOpen() || i.Grade > alerts.Grade2 || i.Migrated != nil || i.Raised.Drill && !i.Raised.TestNotifiers {
			continue // less urgent alarms and drills do not ring phones, unless the drill asks for it
		}
		rows := c.presence.Deliveries(i.ID)
		for who := range c.contacts {
			if wave := c.waveToNotify(i, who, at, rows); wave > 0 && c.isDue(i, wave, now) {
				c.notify(i, wave, who, rows, now)
			}
		}
		c.soundLoudspeaker(i, at, rows, now)
	}
}

// waveToNotify returns the wave to notify a person of, or 0. A person is notified if the wave calls him, he has not
// answered since, and no device of his confirmed it.
func (c *Notifier) waveToNotify(i *alerts.Incident, who alerts.PersonID, at func(alerts.PersonID) *alerts.Point, rows []api.DeliveryUpdate) int {
	p, known := c.people.Person(who)
	if !known || i.RaisedBy == who {
		return 0
	}
	he := alerts.Listener{Subject: alerts.Subject{Person: who, Roles: p.Roles, Grids: p.Grids, Bounds: p.Bounds}, Skills: p.Skills, At: at(who), Duty: true}
	wave := i.CalledByName(who) // a call by name counts again
	if _, answered := i.Answers[who]; answered {
		wave = max(wave, c.county.Rules().CalledAgainWave(i, he))
	} else {
		wave = max(wave, c.county.Rules().OwedWave(i, he))
	}
	if wave == 0 {
		return 0
	}
	if slices.ContainsFunc(rows, func(r api.DeliveryUpdate) bool {
		return r.Person == who && r.Wave >= wave && r.Rung.Rank() >= alerts.DeliveryReached.Rank()
	}) {
		return 0
	}
	return wave
}

// isDue reports whether this station saw the wave between notifyAfter and notifyWithin ago. The waves of a resident's report
// count anew when it is confirmed: most people hear them only then.
func (c *Notifier) isDue(i *alerts.Incident, wave int, now time.Time) bool {
	k := waveKey{i.ID, wave}
	if i.Raised.Unconfirmed && !i.Unconfirmed() {
		k.wave = -wave
	}
	if _, seen := c.seen[k]; !seen {
		c.seen[k] = now
		for _, w := range i.Waves {
			if w.Number == wave {
				c.seen[k] = c.seenSince(w.At, now)
			}
		}
	}
	age := now.Sub(c.seen[k])
	return age >= notifyAfter && age < notifyWithin
}

// notify uses the person's next notifier that was not tried; one every notifyAfter.
func (c *Notifier) notify(i *alerts.Incident, wave int, who alerts.PersonID, rows []api.DeliveryUpdate, now time.Time) {
	for _, q := range c.queuesToPeople {
		to := c.contacts[who][q.Name()]
		if to == "" {
			continue
		}
		k := notificationKey{i.ID, wave, who, q.Name()}
		if last, done := c.tried[k]; done {
			if now.Sub(last) < notifyAfter {
				return
			}
			continue
		}
		c.tried[k], c.toldOf[notificationKey{i.ID, 0, who, q.Name()}] = now, c.incidentName(i)
		if slices.ContainsFunc(rows, func(r api.DeliveryUpdate) bool { return r.Person == who && r.Wave == wave && r.Notifier == q.Name() }) {
			continue // another station has done it
		}
		c.enqueue(q, notifiers.Message{To: to, Person: string(who), Incident: string(i.ID), Wave: wave, Text: c.text(i)})
		return
	}
}

func (c *Notifier) enqueue(q *notifiers.Queue, m notifiers.Message) {
	if err := q.Put(m); err != nil && !m.Ended {
		row := api.DeliveryUpdate{Person: alerts.PersonID(m.Person), Wave: m.Wave, Rung: alerts.DeliveryUnreachable, At: time.Now(), Notifier: q.Name(), Reason: notifierFull}
		c.presence.ReportDelivery(alerts.IncidentID(m.Incident), []api.DeliveryUpdate{row})
	}
}

// notifyEnded notifies people of ended alarms that they were notified of.
func (c *Notifier) notifyEnded(open []*alerts.Incident) {
	over := map[alerts.IncidentID]bool{}
	for k := range c.seen {
		over[k.incident] = true
	}
	for k := range c.tried {
		over[k.incident] = true
	}
	for _, i := range open {
		if i.AlarmOpen() {
			delete(over, i.ID)
		}
	}
	for in := range over {
		// After a merge, people are told when the target incident's alarm ends.
		if i, ok := c.view.Shown(in); ok && !c.mergedAlarmOpen(i) {
			c.notifyEnd(i)
		}
	}
}

// notifyEnd notifies everybody who was notified of the alarm that it has ended, once, and forgets it.
func (c *Notifier) notifyEnd(i *alerts.Incident) {
	for k := range c.seen {
		if k.incident == i.ID {
			delete(c.seen, k)
		}
	}
	maps.DeleteFunc(c.tried, func(k notificationKey, _ time.Time) bool { return k.incident == i.ID })
	c.tellEnd(i, func(alerts.PersonID) bool { return true })
}

// tellEnd tells those who were notified of the alarm, and for whom it is over, to go back. It names the incident as their text
// did: they may have been notified of several, and may not learn what the desk has corrected it to.
func (c *Notifier) tellEnd(i *alerts.Incident, over func(alerts.PersonID) bool) {
	for k, name := range c.toldOf {
		if k.incident != i.ID || !over(k.person) {
			continue
		}
		delete(c.toldOf, k)
		for _, q := range c.queuesToPeople {
			if to := c.contacts[k.person][q.Name()]; q.Name() == k.notifier && to != "" {
				c.enqueue(q, notifiers.Message{To: to, Person: string(k.person), Incident: string(i.ID), Text: markOf(i) + name + endedText, Ended: true})
			}
		}
	}
}

func (c *Notifier) mayNotKnow(who alerts.PersonID, i *alerts.Incident) bool {
	p, _ := c.people.Person(who)
	return c.county.Rules().ClassOf(alerts.Subject{Person: who, Roles: p.Roles, Grids: p.Grids, Bounds: p.Bounds}, i) == ""
}

// mergedAlarmOpen reports whether the alarm is open, following merges.
func (c *Notifier) mergedAlarmOpen(i *alerts.Incident) bool {
	for n := 0; n < view.MaxMergeDepth && i.MergedInto != ""; n++ {
		into, ok := c.view.Shown(i.MergedInto)
		if !ok {
			return false
		}
		i = into
	}
	return i.AlarmOpen()
}

// soundLoudspeaker sounds the village's loudspeaker once for each wave of a grade I alarm that calls this station, if
// somebody who lives here was not reached. Not for drills: a tone cannot say that it is one.
func (c *Notifier) soundLoudspeaker(i *alerts.Incident, at func(alerts.PersonID) *alerts.Point, rows []api.DeliveryUpdate, now time.Time) {
	self := c.self.Station
	if c.loudspeaker == nil || i.Grade != alerts.Grade1 || i.Raised.Drill {
		return
	}
	screen := api.KioskPerson(self)
	wave := c.county.Rules().OwedWave(i, alerts.Listener{
		Subject: alerts.Subject{Person: screen, Roles: []alerts.Role{alerts.KioskRole}, Station: self}, At: c.county.PlaceOf(self), Duty: true,
	})
	k := notificationKey{i.ID, wave, screen, c.loudspeaker.Name()}
	if _, done := c.tried[k]; done || wave == 0 || !c.isDue(i, wave, now) {
		return
	}
	if !slices.ContainsFunc(c.people.People(), func(p alerts.Person) bool { return p.Home == self && c.waveToNotify(i, p.ID, at, rows) > 0 }) {
		return
	}
	c.tried[k] = now
	c.enqueue(c.loudspeaker, notifiers.Message{Person: string(screen), Incident: string(i.ID), Wave: wave})
}
