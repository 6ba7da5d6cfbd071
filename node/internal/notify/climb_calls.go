package notify

import (
	"cmp"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/notify/bell"
)

// worthACall reports whether a summons ends in a call. With a line, so does that of an orange alarm which no text can bring.
func (c *climb) worthACall(s summoned) bool {
	if !urgent(c.alarm.Incident) {
		return s.Support
	}
	return s.Support || c.alarm.Grade == alerts.Grade1 || s.forRunCard() || c.servesCellOf(c.alarm.Incident) && c.getsNoText(s)
}

func (c *climb) getsNoText(s summoned) bool {
	text := c.ladders[ladderKey{c.alarm.ID, s.who.Person}].took(api.BySMS, s.Summons)
	return !c.others.anyModem && (text == nil || !text.Sent) || bell.IsLandline(c.numberOf(s.who.Person))
}

// chooseCall takes the line if it works, and else the modem, if the person is this modem's. Otherwise the desk is told why not.
func (c *climb) chooseCall(s summoned, age time.Duration, whyNot string, byModem, modemDue bool) {
	id := s.who.Person
	l := c.ladders[ladderKey{c.alarm.ID, id}]
	leftToOthers := !c.Lists(id) && (c.others.otherLine || c.others.listed[id])
	switch {
	case leftToOthers:
	case c.others.hasLine && !l.awaitsRedial():
		// The line does not wait for each text: a modem needs minutes for twenty.
		c.call(s, byLine, whyNot, age >= textAfter+callAfter || c.getsNoText(s))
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

// call owes a call by the line or the modem, or keeps a place for it, so that nobody further away takes that.
func (c *climb) call(s summoned, way, whyNot string, due bool) {
	k, place, most := ladderKey{c.alarm.ID, s.who.Person}, placeOf(way, bell.Key(s.Summons)), maxCalls
	if way == byLine {
		most = maxLineCalls
	}
	begun := c.ladders[k].took(api.ByCall, s.Summons) != nil
	switch {
	case !begun && way == byLine && c.sentElsewhere(c.alarm.Incident, s, api.ByCall):
		c.taken[place]++
	case begun, due:
		c.try(s, way, whyNot, most)
	case whyNot == "" && !c.ladders[k].hasPlace(api.ByCall, place):
		c.taken[place]++
	}
}

// callInPlaceOfText has the line call somebody for whom an orange alarm had no text left, as one of its further people.
func (c *climb) callInPlaceOfText(s summoned) {
	mine := c.others.hasLine && !c.others.otherLine && !c.ladders[ladderKey{c.alarm.ID, s.who.Person}].awaitsRedial()
	if mine && urgent(c.alarm.Incident) && !c.sentElsewhere(c.alarm.Incident, s, api.ByWebhook) {
		c.try(s, byLine, "", 0)
	}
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
