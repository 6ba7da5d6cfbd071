package notify

import (
	"cmp"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/bell"
)

func (c *climb) worthACall(s summoned) bool {
	return s.Support || urgent(c.alarm.Incident) && (c.alarm.Grade == alerts.Grade1 || s.ByName && s.first)
}

// chooseCall takes the line if it works, and else the modem, if the person is this modem's. Otherwise the desk is told why not.
func (c *climb) chooseCall(s summoned, age time.Duration, whyNot string, byModem, modemDue bool) {
	id := s.who.Person
	l, number := c.ladders[ladderKey{c.alarm.ID, id}], c.numberOf(id)
	leftToOthers := !c.Lists(id) && (c.others.otherLine || c.others.listed[id])
	switch {
	case leftToOthers:
	case c.others.hasLine && !l.lineFailed():
		// The line does not wait for each text: a modem needs minutes for twenty.
		due := age >= textAfter+callAfter || !c.others.anyModem || isLandline(number)
		c.call(s, byLine, whyNot, due && (whyNot != "" || c.isFree(s, number)))
	case byModem:
		c.call(s, api.ByCall, whyNot, modemDue)
	case c.others.anyModem, !c.servesCellOf(c.alarm.Incident):
	case l.took(api.ByCall, s.Summons) != nil, c.sentElsewhere(c.alarm.Incident, s, api.ByCall):
	case c.withinBudgetLocked(byLine, true):
		c.explain(s, api.ByCall, cmp.Or(whyNot, api.BellFailed))
	default:
		c.explain(s, api.ByCall, cmp.Or(whyNot, api.BellBudget))
	}
}

// call hands a summons to the line or the modem, or keeps a place for it, so that nobody further away takes that.
func (c *climb) call(s summoned, way, whyNot string, due bool) {
	most := maxCalls
	if way == byLine {
		most = maxLineCalls
	}
	switch {
	case c.ladders[ladderKey{c.alarm.ID, s.who.Person}].took(api.ByCall, s.Summons) != nil:
	case way == byLine && c.sentElsewhere(c.alarm.Incident, s, api.ByCall):
		c.taken[[2]string{way, bell.Key(s.Summons)}]++
	case due:
		c.try(s, way, whyNot, most)
	case whyNot == "":
		c.taken[[2]string{way, bell.Key(s.Summons)}]++
	}
}

// isFree reports whether a number is in no call of this station. A limited source's call is put off for a confirmed alarm.
func (c *climb) isFree(s summoned, number string) bool {
	r := c.callToLocked(number)
	waits := c.ladders[ladderKey{c.alarm.ID, s.who.Person}].took(api.ByCall, s.Summons) == nil && c.taken[[2]string{byLine, bell.Key(s.Summons)}] < maxLineCalls
	if r != nil && waits && !c.alarm.payerFor(s.Summons).Limited() {
		c.giveWayLocked(r)
	}
	return r == nil
}

// callDue reports whether a person whom the modem has taken on has had time to answer his text.
func (c *climb) callDue(s summoned, age time.Duration) bool {
	l := c.ladders[ladderKey{c.alarm.ID, s.who.Person}]
	if st := l.took(api.BySMS, s.Summons); st != nil {
		return c.now.Sub(st.At) >= callAfter
	}
	if c.alarm.isAlike(s.who.Person, api.BySMS, s.Summons) { // the alarm that has his ladder calls him
		return l != nil && l.step(api.BySMS).Inherited && c.now.Sub(l.step(api.BySMS).At) >= callAfter
	}
	return c.alarm.withholds(s) || age >= textAfter+callAfter && c.sentElsewhere(c.alarm.Incident, s, api.BySMS)
}
