package notify

import (
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/notify/bell"
	"hivemesh/node/sheet"
)

const (
	// textAfter is how long a page has to confirm an alarm, or a push to be answered.
	textAfter = 10 * time.Second
	// overflowAfter is when the webhook takes those whom no modem has taken, which it may hear from another station.
	overflowAfter = textAfter + 3*time.Second
	// callAfter is how long a text has to be answered.
	callAfter = 20 * time.Second
	// maxTexts and maxCalls are for each wave: one SIM card sends a text in seconds and makes a call in a minute.
	maxTexts = 20
	maxCalls = 3
	// maxLineCalls are a wave's first calls, and include the modem's. The line goes on beyond them.
	maxLineCalls = 30
	// maxExplained is for how many people of a wave the desk is told why they were not rung.
	maxExplained = 100
)

// climb is one tick's pass over the people whom one incident summons.
type climb struct {
	*Notifier
	alarm   *alarm
	now     time.Time
	others  standing
	taken   map[string]int // by placeOf: places that are used or reserved
	numbers map[string]alerts.PersonID
	rows    []api.DeliveryUpdate
	// Further people wait in this order: of the incident's village, of others, and those who have been rung before.
	afar, again []func()
}

// climbLocked takes the next step for everybody who is due.
func (n *Notifier) climbLocked(a *alarm, now time.Time) {
	if len(a.summoned) == 0 {
		return
	}
	c := &climb{Notifier: n, alarm: a, now: now, others: n.standingLocked(a.Incident, now), taken: map[string]int{}, numbers: map[string]alerts.PersonID{}}
	for _, l := range n.ladders {
		if l.Incident != a.ID || isPlace(l.Person) {
			continue
		}
		for _, st := range l.Steps {
			for _, place := range st.Places {
				c.taken[place]++
			}
		}
	}
	reached, resting := n.reachedBy(a.Incident), n.bell.People.Resting(n.bell.Now())
	for _, s := range a.summoned {
		if age := a.age(s.Summons, now); age >= textAfter && age < notifyWithin && !reached(s) {
			why := resting(s.who.Person)
			if why == "" && !s.wanted {
				why = api.BellEnough
			}
			c.person(s, age, why)
		}
	}
	for _, owe := range slices.Concat(c.afar, c.again) {
		owe()
	}
	if len(c.rows) > 0 {
		n.cfg.Presence.ReportDelivery(a.ID, c.rows)
	}
}

// person climbs one ladder, unless there is a reason why not.
func (c *climb) person(s summoned, age time.Duration, whyNot string) {
	id := s.who.Person
	named := c.contacts[id][api.ByWebhook] != "" && c.way(api.ByWebhook) != nil
	if named { // the contacts file sends him to the webhook first
		c.try(s, api.ByWebhook, whyNot, maxPerWave)
		age -= textAfter
	}
	number := c.numberOf(id)
	if other, shared := c.numbers[number]; shared && other != id {
		return // one telephone is rung once, for the first who has it
	}
	if number == "" {
		if !named && (c.others.sendsTexts || c.others.sendsOverflow) {
			c.explain(s, api.BySMS, api.BellNoNumber)
		} else if !named && c.others.hasLine && !c.others.anyModem {
			c.explain(s, api.ByCall, api.BellNoNumber)
		}
		return
	}
	c.numbers[number] = id
	texted := c.others.texted[id] || c.alarm.told[recipient{id, api.BySMS}] && !byStaff(s.Summons)
	byModem, callDue := c.way(api.BySMS) != nil && (c.Lists(id) || c.others.sendsTexts && !c.others.listed[id]), true
	if age >= textAfter && byModem {
		if bell.IsLandline(number) {
			c.explain(s, api.BySMS, api.BellLandline)
		} else if c.try(s, api.BySMS, whyNot, maxTexts) {
			texted, callDue = texted || c.worksLocked(api.BySMS), c.callDue(s, age)
		}
	}
	if l := c.ladders[ladderKey{c.alarm.ID, id}]; l.took(api.BySMS, s.Summons) != nil && l.Steps[api.BySMS].Sent {
		texted = true
	}
	untexted := !named && !texted && age >= overflowAfter && !c.sentElsewhere(c.alarm.Incident, s, api.BySMS)
	if untexted && c.others.sendsOverflow {
		c.try(s, api.ByWebhook, whyNot, maxPerWave)
	}
	switch {
	case age >= textAfter && c.worthACall(s):
		c.chooseCall(s, age, whyNot, byModem, callDue)
	case untexted && !c.others.sendsOverflow && whyNot == "" && age >= textAfter+callAfter:
		c.callInPlaceOfText(s)
	}
}

// try owes a person a summons by a way, or tells the desk why not. The way takes most people of a wave; the line's others are
// further people. try reports whether that way has dealt with it: it has it, will get it, or withholds it from all ways that send texts.
func (c *climb) try(s summoned, name, whyNot string, most int) bool {
	w, k, place := c.way(name), ladderKey{c.alarm.ID, s.who.Person}, placeOf(name, bell.Key(s.Summons))
	step, held := w.step(), ""
	failed := c.ladders[k].took(step, s.Summons) != nil // and the desk knows
	placed := c.ladders[k].hasPlace(step, place)
	beyond := !placed && c.taken[place] >= most
	had := c.ladders[k].hadOne(step)
	first := s.overall < most && !had // calling again does not set back who still waits for his first
	price := c.costOf(s, beyond, first)
	switch {
	case c.hasLocked(k, step, s.Summons), c.sentElsewhere(c.alarm.Incident, s, step):
		return true
	case whyNot != "":
	case c.alarm.isAlike(s.who.Person, step, s.Summons) && !placed:
		held = api.BellAlike
		c.taken[place]++ // or each of ten alarms would take the next twenty people
	case beyond && name != byLine:
		whyNot = api.BellNotNearest
	default:
		held = c.heldLocked(w, price)
	}
	c.noteHeld(c.alarm, w, s.who.Person, s.Summons, held)
	if held != "" {
		c.explain(s, step, held)
		return held == api.BellShare || held == api.BellAlike
	}
	if whyNot != "" {
		if name != api.ByCall { // the text's row has said it, and a modem calls few
			c.explain(s, step, whyNot)
		}
		return false
	}
	if !placed {
		c.taken[place]++
	}
	if !failed {
		c.explain(s, step, api.BellWaiting)
	}
	o := c.summonsLocked(w, c.alarm, s.who.Person, s.Summons, price, func(l *ladder) string { return c.summonsTextLocked(step, c.alarm.Incident, l, s) })
	if beyond || price.extra {
		o.rank = further
	}
	switch owe := func() { c.oweLocked(w, o) }; {
	case o.rank == further && had:
		c.again = append(c.again, owe)
	case o.rank == further && !c.livesThere(s):
		c.afar = append(c.afar, owe)
	default:
		owe()
	}
	return true
}

// costOf returns what a summons counts against. Support and the run card are never extra.
func (c *climb) costOf(s summoned, beyond, first bool) cost {
	price := cost{use: forTask, incident: c.alarm.ID, source: c.alarm.payerFor(s.Summons), further: beyond}
	if c.alarm.AlarmOpen() || s.Support {
		price.use = forAlarm
	}
	price.extra = c.alarm.callsAgain(s) && !first || beyond && !s.Support && !s.forRunCard()
	return price
}

// livesThere reports whether a person's home is in the incident's village.
func (c *climb) livesThere(s summoned) bool {
	there, known := c.alarm.there[s.who.Home]
	if !known {
		there = c.bell.County.StandsInVillage(s.who.Home, c.alarm.Raised.Place)
		c.alarm.there[s.who.Home] = there
	}
	return there
}

func (c *climb) explain(s summoned, way, why string) {
	if s.Wave > 0 && s.nth < maxExplained {
		c.rows = append(c.rows, api.DeliveryUpdate{Person: s.who.Person, Wave: s.Wave, Rung: alerts.DeliveryUnreachable, At: c.now, Notifier: way, Reason: why})
	}
}

// reachedBy returns a function that reports whether an open page has a person's summons. A page confirms a wave; of any
// other summons it is only known that he is connected.
func (n *Notifier) reachedBy(i *alerts.Incident) func(summoned) bool {
	confirmed := map[alerts.PersonID]int{}
	for _, r := range n.cfg.Presence.Deliveries(i.ID) {
		if r.Rung.Rank() >= alerts.DeliveryReached.Rank() {
			confirmed[r.Person] = max(confirmed[r.Person], r.Wave)
		}
	}
	return func(s summoned) bool {
		if s.Event.IsZero() {
			return confirmed[s.who.Person] >= s.Wave
		}
		return slices.ContainsFunc(n.cfg.Presence.Presences(), func(p api.Presence) bool { return slices.Contains(p.Units, s.who.Person) })
	}
}

// sentElsewhere reports whether a station that is still up has sent this wave.
func (n *Notifier) sentElsewhere(i *alerts.Incident, s summoned, way string) bool {
	return s.Event.IsZero() && n.cfg.Presence.SentElsewhere(i.ID, s.who.Person, s.Wave, way)
}

// numberOf returns a recipient's number in its plain spelling, or "". The contacts file comes before the register.
func (n *Notifier) numberOf(who alerts.PersonID) string {
	if who == dutyNumber {
		return sheet.PlainPhone(n.cfg.InForce().DutyNumber)
	}
	if n.Lists(who) {
		return sheet.PlainPhone(n.contacts[who][api.BySMS])
	}
	return n.bell.People.Number(who)
}

// addressOf returns where a way sends for a recipient; "": he has left, or the way needs no address.
func (n *Notifier) addressOf(who alerts.PersonID, w *way) string {
	if name := n.contacts[who][w.name]; name != "" {
		return name
	}
	return n.numberOf(who)
}
