package node

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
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

func (c Notifiers) check() error {
	var errs []error
	if personal := c.Webhook != "" || c.SMS != ""; personal != (c.Contacts != "") {
		errs = append(errs, errors.New("carriers: contacts and a webhook or sms go together: whom, and over what"))
	}
	if (c.Webhook != "") != (c.Secret != "") {
		errs = append(errs, errors.New("carriers: webhook and webhook_secret go together"))
	}
	return errors.Join(errs...)
}

// contactNotifier notifies people of open alarms whom no connected device reached, by SMS or webhook, and sounds the
// loudspeaker. The scheduler's goroutine owns it. Its methods work on nil: a station without notifiers.
type contactNotifier struct {
	n              *Node
	people         map[alerts.PersonID]map[string]string
	problems       []string           // problems in the contacts file
	queuesToPeople []*notifiers.Queue // notifiers to people, in the order in which they are tried
	loudspeaker    *notifiers.Queue

	firstStep       time.Time // when the scheduler first called step
	strangersLogged bool
	tried           map[notificationKey]time.Time
	toldOf          map[notificationKey]string // without the wave: how the latest text named the incident
	seen            map[waveKey]time.Time      // when this station first saw a wave
}

// notificationKey is one person to be notified of one wave by one notifier.
type notificationKey struct {
	incident alerts.IncidentID
	wave     int
	person   alerts.PersonID
	notifier string
}

// startNotifiers starts the configured notifiers.
func (n *Node) startNotifiers() (err error) {
	cfg := n.cfg.Notifiers
	if cfg.Contacts == "" && len(cfg.Loudspeaker) == 0 {
		return nil
	}
	c := &contactNotifier{n: n, tried: map[notificationKey]time.Time{}, toldOf: map[notificationKey]string{}, seen: map[waveKey]time.Time{}}
	start := func(one notifiers.Notifier) *notifiers.Queue {
		q := notifiers.Start(one, n.log.Named(notifiersLog), c.alarmOpen, c.recordOutcome)
		n.onClose(q.Close)
		return q
	}
	if cfg.Contacts != "" {
		if !n.identity.Kind.Trusted() {
			return fmt.Errorf("carriers.contacts: this is a station of kind %s; people's numbers are kept at police posts and centres only", n.identity.Kind)
		}
		if c.people, c.problems, err = loadContacts(cfg.Contacts); err != nil {
			// Not an error: connected devices get their alarms all the same.
			c.problems = []string{fmt.Sprintf("carriers.contacts: nobody will be notified by SMS or webhook: %v", err)}
		}
		for _, w := range c.problems {
			n.log.Named(notifiersLog).Warn(w)
		}
	}
	if cfg.Webhook != "" {
		secret, err := readSecret(cfg.Secret)
		if err != nil {
			return fmt.Errorf("carriers.webhook_secret: %w", err)
		}
		hook, err := notifiers.NewWebhook(cfg.Webhook, secret, n.agreedTime)
		if err != nil {
			return fmt.Errorf("carriers.%w", err)
		}
		c.queuesToPeople = append(c.queuesToPeople, start(hook))
	}
	if cfg.SMS != "" {
		c.queuesToPeople = append(c.queuesToPeople, start(notifiers.NewModem(cfg.SMS)))
	}
	if len(cfg.Loudspeaker) > 0 {
		l, err := notifiers.NewLoudspeaker(cfg.Loudspeaker)
		if err != nil {
			return fmt.Errorf("carriers.%w", err)
		}
		c.loudspeaker = start(l)
	}
	n.notifier = c
	n.peer.SetWantsPositions(c.reachesPeople()) // it needs the delivery status from other stations
	return nil
}

// queues returns the queues of all notifiers.
func (c *contactNotifier) queues() []*notifiers.Queue {
	if c == nil {
		return nil
	}
	if c.loudspeaker == nil {
		return c.queuesToPeople
	}
	return append(slices.Clone(c.queuesToPeople), c.loudspeaker)
}

// reachesPeople reports whether this station can notify people, not only sound a loudspeaker.
func (c *contactNotifier) reachesPeople() bool { return c != nil && len(c.queuesToPeople) > 0 }

// canText reports whether this station has a person's number for SMS.
func (c *contactNotifier) canText(who alerts.PersonID) bool {
	return c != nil && c.people[who]["sms"] != ""
}

func (c *contactNotifier) alarmOpen(incident string) bool {
	i, ok := c.n.view.incident(alerts.IncidentID(incident))
	return ok && i.AlarmOpen()
}

// recordOutcome adds the result of a notification to the delivery status.
func (c *contactNotifier) recordOutcome(by string, o notifiers.Outcome) {
	if o.Ended || o.Incident == "" {
		return // nobody knows whether it was read: the person stays unconfirmed
	}
	row := api.DeliveryUpdate{Person: alerts.PersonID(o.Person), Wave: o.Wave, Rung: alerts.DeliverySent, At: time.Now(), Notifier: by}
	if o.Err != nil {
		row.Rung, row.Reason = alerts.DeliveryUnreachable, notifierFailed
	}
	c.n.deliveries.update(alerts.IncidentID(o.Incident), c.n.identity.Station, []api.DeliveryUpdate{row})
}

// step notifies everybody who is due, and those notified before when the alarm ends.
func (c *contactNotifier) step(s *scheduler) {
	if c == nil {
		return
	}
	now := time.Now()
	c.logStrangers(now)
	at := c.n.whereabouts().person
	open := c.n.view.open()
	c.notifyEnded(openAlarms(open))
	for _, i := range open {
		if i.AlarmOpen() && len(i.Corrections) > 0 {
			c.tellEnd(i, func(who alerts.PersonID) bool { return c.mayNotKnow(who, i) })
		}
		if !i.AlarmOpen() || i.Grade > alerts.Grade2 || i.Migrated != nil || i.Raised.Drill && !i.Raised.TestNotifiers {
			continue // less urgent alarms and drills do not ring phones, unless the drill asks for it
		}
		rows := c.n.deliveries.rows(i.ID)
		for who := range c.people {
			if wave := c.waveToNotify(i, who, at, rows); wave > 0 && c.isDue(s, i, wave, now) {
				c.notify(i, wave, who, rows, now)
			}
		}
		c.soundLoudspeaker(s, i, at, rows, now)
	}
}

// waveToNotify returns the wave to notify a person of, or 0. A person is notified if the wave calls him, he has not
// answered since, and no device of his confirmed it.
func (c *contactNotifier) waveToNotify(i *alerts.Incident, who alerts.PersonID, at func(alerts.PersonID) *alerts.Point, rows []api.DeliveryUpdate) int {
	p, known := c.n.Person(who)
	if !known || i.RaisedBy == who {
		return 0
	}
	he := alerts.Listener{Subject: alerts.Subject{Person: who, Roles: p.Roles, Grids: p.Grids, Bounds: p.Bounds}, Skills: p.Skills, At: at(who), Duty: true}
	wave := i.CalledByName(who) // a call by name counts again
	if _, answered := i.Answers[who]; answered {
		wave = max(wave, c.n.Rules().CalledAgainWave(i, he))
	} else {
		wave = max(wave, c.n.Rules().OwedWave(i, he))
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
func (c *contactNotifier) isDue(s *scheduler, i *alerts.Incident, wave int, now time.Time) bool {
	k := waveKey{i.ID, wave}
	if i.Raised.Unconfirmed && !i.Unconfirmed() {
		k.wave = -wave
	}
	if _, seen := c.seen[k]; !seen {
		c.seen[k] = now
		for _, w := range i.Waves {
			if w.Number == wave {
				c.seen[k] = s.seenSince(w.At, now)
			}
		}
	}
	age := now.Sub(c.seen[k])
	return age >= notifyAfter && age < notifyWithin
}

// notify uses the person's next notifier that was not tried; one every notifyAfter.
func (c *contactNotifier) notify(i *alerts.Incident, wave int, who alerts.PersonID, rows []api.DeliveryUpdate, now time.Time) {
	for _, q := range c.queuesToPeople {
		to := c.people[who][q.Name()]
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

func (c *contactNotifier) enqueue(q *notifiers.Queue, m notifiers.Message) {
	if err := q.Put(m); err != nil && !m.Ended {
		row := api.DeliveryUpdate{Person: alerts.PersonID(m.Person), Wave: m.Wave, Rung: alerts.DeliveryUnreachable, At: time.Now(), Notifier: q.Name(), Reason: notifierFull}
		c.n.deliveries.update(alerts.IncidentID(m.Incident), c.n.identity.Station, []api.DeliveryUpdate{row})
	}
}

// notifyEnded notifies people of ended alarms that they were notified of.
func (c *contactNotifier) notifyEnded(openAlarms map[alerts.IncidentID]bool) {
	over := map[alerts.IncidentID]bool{}
	for k := range c.seen {
		over[k.incident] = !openAlarms[k.incident]
	}
	for k := range c.tried {
		over[k.incident] = !openAlarms[k.incident]
	}
	for in, yes := range over {
		if !yes {
			continue
		}
		// After a merge, people are told when the target incident's alarm ends.
		if i, ok := c.n.view.incident(in); ok && !c.mergedAlarmOpen(i) {
			c.notifyEnd(i)
		}
	}
}

// notifyEnd notifies everybody who was notified of the alarm that it has ended, once, and forgets it.
func (c *contactNotifier) notifyEnd(i *alerts.Incident) {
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
func (c *contactNotifier) tellEnd(i *alerts.Incident, over func(alerts.PersonID) bool) {
	for k, name := range c.toldOf {
		if k.incident != i.ID || !over(k.person) {
			continue
		}
		delete(c.toldOf, k)
		for _, q := range c.queuesToPeople {
			if to := c.people[k.person][q.Name()]; q.Name() == k.notifier && to != "" {
				c.enqueue(q, notifiers.Message{To: to, Person: string(k.person), Incident: string(i.ID), Text: markOf(i) + name + endedText, Ended: true})
			}
		}
	}
}

func (c *contactNotifier) mayNotKnow(who alerts.PersonID, i *alerts.Incident) bool {
	p, _ := c.n.Person(who)
	return c.n.Rules().ClassOf(alerts.Subject{Person: who, Roles: p.Roles, Grids: p.Grids, Bounds: p.Bounds}, i) == ""
}

// mergedAlarmOpen reports whether the alarm is open, following merges.
func (c *contactNotifier) mergedAlarmOpen(i *alerts.Incident) bool {
	for n := 0; n < maxMergeDepth && i.MergedInto != ""; n++ {
		into, ok := c.n.view.incident(i.MergedInto)
		if !ok {
			return false
		}
		i = into
	}
	return i.AlarmOpen()
}

// soundLoudspeaker sounds the village's loudspeaker once for each wave of a grade I alarm that calls this station, if
// somebody who lives here was not reached. Not for drills: a tone cannot say that it is one.
func (c *contactNotifier) soundLoudspeaker(s *scheduler, i *alerts.Incident, at func(alerts.PersonID) *alerts.Point, rows []api.DeliveryUpdate, now time.Time) {
	self := c.n.identity.Station
	if c.loudspeaker == nil || i.Grade != alerts.Grade1 || i.Raised.Drill {
		return
	}
	screen := api.KioskPerson(self)
	wave := c.n.Rules().OwedWave(i, alerts.Listener{
		Subject: alerts.Subject{Person: screen, Roles: []alerts.Role{alerts.KioskRole}, Station: self}, At: c.n.PlaceOf(self), Duty: true,
	})
	k := notificationKey{i.ID, wave, screen, c.loudspeaker.Name()}
	if _, done := c.tried[k]; done || wave == 0 || !c.isDue(s, i, wave, now) {
		return
	}
	if !slices.ContainsFunc(c.n.People(), func(p alerts.Person) bool { return p.Home == self && c.waveToNotify(i, p.ID, at, rows) > 0 }) {
		return
	}
	c.tried[k] = now
	c.enqueue(c.loudspeaker, notifiers.Message{Person: string(screen), Incident: string(i.ID), Wave: wave})
}

// Texts of notifications. The first words mark a real alarm or a drill.
const (
	alarmMark     = "【蜂巢告警】"
	drillMark     = "【演练】"
	answerRequest = "请打开巡防页面答复。"
	endedText     = "：告警已解除，请返回。"
)

func markOf(i *alerts.Incident) string {
	if i.Raised.Drill {
		return drillMark
	}
	return alarmMark
}

// text is the public clue card and the name of the village or grid. It contains nothing else about the incident: a
// text stays on the phone for ever.
func (c *contactNotifier) text(i *alerts.Incident) string {
	text := markOf(i) + c.incidentName(i) + "。"
	for _, line := range []string{i.Card.Do, i.Card.Dont} {
		if line != "" {
			text += line + "。"
		}
	}
	return text + answerRequest
}

func (c *contactNotifier) incidentName(i *alerts.Incident) string {
	if a := c.n.Territory().AreaOf(i.Raised.Place); a != nil {
		return i.Card.What + "（" + a.Name + "）"
	}
	return i.Card.What
}
