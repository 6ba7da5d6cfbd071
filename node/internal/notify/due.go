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

func (n *Notifier) alarmOpen(incident string) bool {
	i, ok := n.view.Shown(alerts.IncidentID(incident))
	return ok && i.AlarmOpen()
}

// recordOutcome adds the result of a notification to the delivery status.
func (n *Notifier) recordOutcome(by string, o notifiers.Outcome) {
	if o.Ended || o.Incident == "" {
		return // nobody knows whether it was read: the person stays unconfirmed
	}
	row := api.DeliveryUpdate{Person: alerts.PersonID(o.Person), Wave: o.Wave, Rung: alerts.DeliverySent, At: time.Now(), Notifier: by}
	if o.Err != nil {
		row.Rung, row.Reason = alerts.DeliveryUnreachable, notifierFailed
	}
	n.presence.ReportDelivery(alerts.IncidentID(o.Incident), []api.DeliveryUpdate{row})
}

// Tick notifies everybody who is due, and those notified before when the alarm ends.
func (n *Notifier) Tick() {
	if !n.configured() {
		return
	}
	now := time.Now()
	n.logStrangers(now)
	at := n.presence.Whereabouts().Of
	open := n.view.Open()
	n.notifyEnded(open)
	for _, i := range open {
		if i.AlarmOpen() && len(i.Corrections) > 0 {
			n.tellEnd(i, func(who alerts.PersonID) bool { return n.mayNotKnow(who, i) })
		}
		if !i.AlarmOpen() || i.Grade > alerts.Grade2 || i.Migrated != nil || i.Raised.Drill && !i.Raised.TestNotifiers {
			continue // less urgent alarms and drills do not ring phones, unless the drill asks for it
		}
		rows := n.presence.Deliveries(i.ID)
		for who := range n.contacts {
			if wave := n.waveToNotify(i, who, at, rows); wave > 0 && n.isDue(i, wave, now) {
				n.notify(i, wave, who, rows, now)
			}
		}
		n.soundLoudspeaker(i, at, rows, now)
	}
}

// waveToNotify returns the wave to notify a person of, or 0. A person is notified if the wave calls him, he has not
// answered since, and no device of his confirmed it.
func (n *Notifier) waveToNotify(i *alerts.Incident, who alerts.PersonID, at func(alerts.PersonID) *alerts.Point, rows []api.DeliveryUpdate) int {
	p, known := n.people.Person(who)
	if !known || i.RaisedBy == who {
		return 0
	}
	he := alerts.Listener{Subject: alerts.Subject{Person: who, Roles: p.Roles, Grids: p.Grids, Bounds: p.Bounds}, Skills: p.Skills, At: at(who), Duty: true}
	wave := i.CalledByName(who) // a call by name counts again
	if _, answered := i.Answers[who]; answered {
		wave = max(wave, n.county.Rules().CalledAgainWave(i, he))
	} else {
		wave = max(wave, n.county.Rules().OwedWave(i, he))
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
func (n *Notifier) isDue(i *alerts.Incident, wave int, now time.Time) bool {
	k := waveKey{i.ID, wave}
	if i.Raised.Unconfirmed && !i.Unconfirmed() {
		k.wave = -wave
	}
	if _, seen := n.seen[k]; !seen {
		n.seen[k] = now
		for _, w := range i.Waves {
			if w.Number == wave {
				n.seen[k] = n.seenSince(w.At, now)
			}
		}
	}
	age := now.Sub(n.seen[k])
	return age >= notifyAfter && age < notifyWithin
}

// notify uses the person's next notifier that was not tried; one every notifyAfter.
func (n *Notifier) notify(i *alerts.Incident, wave int, who alerts.PersonID, rows []api.DeliveryUpdate, now time.Time) {
	for _, q := range n.queuesToPeople {
		to := n.contacts[who][q.Name()]
		if to == "" {
			continue
		}
		k := notificationKey{i.ID, wave, who, q.Name()}
		if last, done := n.tried[k]; done {
			if now.Sub(last) < notifyAfter {
				return
			}
			continue
		}
		n.tried[k], n.toldOf[notificationKey{i.ID, 0, who, q.Name()}] = now, n.incidentName(i)
		if slices.ContainsFunc(rows, func(r api.DeliveryUpdate) bool { return r.Person == who && r.Wave == wave && r.Notifier == q.Name() }) {
			continue // another station has done it
		}
		n.enqueue(q, notifiers.Message{To: to, Person: string(who), Incident: string(i.ID), Wave: wave, Text: n.text(i)})
		return
	}
}

func (n *Notifier) enqueue(q *notifiers.Queue, m notifiers.Message) {
	if err := q.Put(m); err != nil && !m.Ended {
		row := api.DeliveryUpdate{Person: alerts.PersonID(m.Person), Wave: m.Wave, Rung: alerts.DeliveryUnreachable, At: time.Now(), Notifier: q.Name(), Reason: notifierFull}
		n.presence.ReportDelivery(alerts.IncidentID(m.Incident), []api.DeliveryUpdate{row})
	}
}

// notifyEnded notifies people of ended alarms that they were notified of.
func (n *Notifier) notifyEnded(open []*alerts.Incident) {
	over := map[alerts.IncidentID]bool{}
	for k := range n.seen {
		over[k.incident] = true
	}
	for k := range n.tried {
		over[k.incident] = true
	}
	for _, i := range open {
		if i.AlarmOpen() {
			delete(over, i.ID)
		}
	}
	for in := range over {
		// After a merge, people are told when the target incident's alarm ends.
		if i, ok := n.view.Shown(in); ok && !n.mergedAlarmOpen(i) {
			n.notifyEnd(i)
		}
	}
}

// notifyEnd notifies everybody who was notified of the alarm that it has ended, once, and forgets it.
func (n *Notifier) notifyEnd(i *alerts.Incident) {
	for k := range n.seen {
		if k.incident == i.ID {
			delete(n.seen, k)
		}
	}
	maps.DeleteFunc(n.tried, func(k notificationKey, _ time.Time) bool { return k.incident == i.ID })
	n.tellEnd(i, func(alerts.PersonID) bool { return true })
}

// tellEnd tells those who were notified of the alarm, and for whom it is over, to go back. It names the incident as their text
// did: they may have been notified of several, and may not learn what the desk has corrected it to.
func (n *Notifier) tellEnd(i *alerts.Incident, over func(alerts.PersonID) bool) {
	for k, name := range n.toldOf {
		if k.incident != i.ID || !over(k.person) {
			continue
		}
		delete(n.toldOf, k)
		for _, q := range n.queuesToPeople {
			if to := n.contacts[k.person][q.Name()]; q.Name() == k.notifier && to != "" {
				n.enqueue(q, notifiers.Message{To: to, Person: string(k.person), Incident: string(i.ID), Text: markOf(i) + name + endedText, Ended: true})
			}
		}
	}
}

func (n *Notifier) mayNotKnow(who alerts.PersonID, i *alerts.Incident) bool {
	p, _ := n.people.Person(who)
	return n.county.Rules().ClassOf(alerts.Subject{Person: who, Roles: p.Roles, Grids: p.Grids, Bounds: p.Bounds}, i) == ""
}

// mergedAlarmOpen reports whether the alarm is open, following merges.
func (n *Notifier) mergedAlarmOpen(i *alerts.Incident) bool {
	for depth := 0; depth < view.MaxMergeDepth && i.MergedInto != ""; depth++ {
		into, ok := n.view.Shown(i.MergedInto)
		if !ok {
			return false
		}
		i = into
	}
	return i.AlarmOpen()
}

// soundLoudspeaker sounds the village's loudspeaker once for each wave of a grade I alarm that calls this station, if
// somebody who lives here was not reached. Not for drills: a tone cannot say that it is one.
func (n *Notifier) soundLoudspeaker(i *alerts.Incident, at func(alerts.PersonID) *alerts.Point, rows []api.DeliveryUpdate, now time.Time) {
	self := n.self.Station
	if n.loudspeaker == nil || i.Grade != alerts.Grade1 || i.Raised.Drill {
		return
	}
	screen := api.KioskPerson(self)
	wave := n.county.Rules().OwedWave(i, alerts.Listener{
		Subject: alerts.Subject{Person: screen, Roles: []alerts.Role{alerts.KioskRole}, Station: self}, At: n.county.PlaceOf(self), Duty: true,
	})
	k := notificationKey{i.ID, wave, screen, n.loudspeaker.Name()}
	if _, done := n.tried[k]; done || wave == 0 || !n.isDue(i, wave, now) {
		return
	}
	if !slices.ContainsFunc(n.people.People(), func(p alerts.Person) bool { return p.Home == self && n.waveToNotify(i, p.ID, at, rows) > 0 }) {
		return
	}
	n.tried[k] = now
	n.enqueue(n.loudspeaker, notifiers.Message{Person: string(screen), Incident: string(i.ID), Wave: wave})
}
