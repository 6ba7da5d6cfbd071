package node

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"hivemesh/node/api"
	"hivemesh/node/internal/notify/phrases"
	"hivemesh/node/notifiers/modem/modemsim"
)

const (
	noDrops    = "no call is dropped for nothing"
	allowances = "no allowance is exceeded"
	endIsTold  = "the end is called until it is heard, three times at most"
)

// What a SIM card may send. Warnings leave a fifth of each.
const (
	cardTextsAnHour = 200
	cardTextsADay   = 1000
)

// checkLines counts the calls that were up when one more began.
func (n *night) checkLines(begun *lineCall) {
	up := slices.DeleteFunc(slices.Clone(n.watch.live), func(c *lineCall) bool {
		gone := func(at time.Time) bool { return !at.IsZero() && !at.After(begun.asked) }
		return gone(c.dropped) || gone(c.ended) || c.failed
	})
	lines, warnings := n.ways.SIP.Lines, count(up, func(c *lineCall) bool { return c.why == forWarning })
	switch {
	case len(up) > lines:
		n.broke(allowances, "%s makes %d calls on %d lines", begun, len(up), lines)
	case warnings > lines-n.keptFree() && begun.why == forWarning:
		n.broke(allowances, "%s makes %d warnings on %d lines", begun, warnings, lines)
	case count(up, func(c *lineCall) bool { return c.to == begun.to }) > 1:
		n.broke(allowances, "%s is the second at once to that number", begun)
	}
}

// reasonStands reports whether a call that the station has just hung up is still worth making.
func (n *night) reasonStands(c *lineCall) bool {
	p := n.people[c.to]
	switch c.why {
	case forAlarm:
		return n.alarms[c.about].summoned[p] != nil
	case forClosing: // or a summons that was handed over just as its alarm ended
		return n.alarms[c.about] == nil || slices.Contains(n.accepted(n.alarms[c.about]), p)
	}
	w := n.warningOf(c.hazards()[0])
	if slices.ContainsFunc(w.changed, func(at time.Time) bool { return !at.Before(c.asked) && !at.After(c.dropped) }) {
		return false
	}
	if c.says(phrases.WarningOver) {
		return !n.wasTextedEnd(p, w)
	}
	row := n.rowIn(w, p.village)
	answered := slices.ContainsFunc(row.People, func(one api.WarningPerson) bool { return one.Phone == p.number && one.Answer != "" })
	return w.open && !answered && (row.Answer == nil || row.Answer.At.Before(c.asked.Add(-slack)))
}

// checkDrops allows a call to be hung up for a higher one among a wave's first, which is dialled at once: to the same person, or
// because no line was free.
func (n *night) checkDrops() {
	const atOnce = 2 * time.Second
	summonses := map[*lineCall]*alarmCall{}
	for _, c := range n.watch.summonses {
		summonses[c.lineCall] = c
	}
	outranks := func(c *alarmCall, dropped *lineCall) bool {
		other := summonses[dropped]
		lower := other == nil || !other.first || n.alarms[other.about].again[other.wave]
		return !c.again && (lower || c.confirmed && !other.confirmed)
	}
	for _, c := range n.watch.dropped {
		together := slices.DeleteFunc(slices.Clone(n.watch.dropped), func(o *lineCall) bool { return !o.dropped.Equal(c.dropped) })
		cleared := slices.MaxFunc(together, func(a, b *lineCall) int { return a.ended.Compare(b.ended) }).ended
		instead := slices.DeleteFunc(slices.Clone(n.watch.summonses), func(s *alarmCall) bool {
			return s.asked.Before(c.dropped) || s.asked.After(cleared.Add(atOnce)) || !s.first
		})
		free := n.ways.SIP.Lines - count(n.calls, func(o *lineCall) bool { return o.asked.Before(c.dropped) && !o.ended.Before(c.dropped) })
		switch {
		case n.excused(c.dropped, cleared.Add(atOnce)), n.modemTookOver(c, cleared.Add(atOnce)):
		case slices.ContainsFunc(instead, func(s *alarmCall) bool { return s.to == c.to && outranks(s, c) }):
		case !slices.ContainsFunc(instead, func(s *alarmCall) bool { return outranks(s, c) }):
			next := n.calls[max(0, slices.IndexFunc(n.calls, func(o *lineCall) bool { return !o.asked.Before(c.ended) }))]
			n.broke(noDrops, "%s was hung up at %s (%v) for no higher call; the next was %s", c, clockOf(c.dropped), c.cause, next)
		case len(instead) < len(together)+free:
			n.broke(noDrops, "%s was one of %d that were hung up at %s for %d calls, while %d lines were free", c, len(together), clockOf(c.dropped), len(instead), free)
		}
	}
}

// modemTookOver reports whether the modem has rung somebody whom an alarm has summoned, in place of the line's call to him.
func (n *night) modemTookOver(c *lineCall, by time.Time) bool {
	p := n.people[c.to]
	return n.alarmsOf(p) > 0 && slices.ContainsFunc(n.watch.rings[p], func(at time.Time) bool { return !at.Before(c.dropped) && !at.After(by) })
}

// excused reports whether an alarm has ended, or the gateway has failed, while lines were being cleared.
func (n *night) excused(from, until time.Time) bool {
	during := func(at time.Time) bool { return at.After(from.Add(time.Second)) && !at.After(until.Add(time.Second)) }
	for _, a := range n.alarms {
		if during(a.over) {
			return true
		}
	}
	return during(n.gatewayFailed.Add(time.Second))
}

func (n *night) checkClosingCalls() {
	isHeard := func(c *lineCall) bool { return c.reply != letsItRing }
	for _, a := range n.alarms {
		for _, p := range n.owedClosing(a) {
			n.broke(endIsTold, "%s, who accepted the %s, has had no call since it ended at %s", p, a.about, clockOf(a.over))
		}
		for _, p := range n.accepted(a) {
			tries := slices.DeleteFunc(slices.Clone(n.watch.callsTo[p]), func(c *lineCall) bool { return c.why != forClosing || !c.whole() })
			heard := slices.IndexFunc(tries, isHeard)
			asDue := heard < 0 && len(tries) == 3 || heard >= 0 && heard == len(tries)-1 && heard < 3
			if len(tries) > 0 && !asDue && n.alarmsOf(p) == 1 && !n.watch.rungAt[p].After(a.over) {
				n.broke(endIsTold, "%s has had %d calls, of which he heard %d: %v", p, len(tries), count(tries, isHeard), tries)
			}
		}
	}
}

func (n *night) alarmsOf(p *inhabitant) (alarms int) {
	for _, a := range n.alarms {
		if a.waveOf[p] > 0 {
			alarms++
		}
	}
	return alarms
}

// texts returns what the card has sent, in order.
func (n *night) texts() (all []modemsim.Message) {
	for number := range n.people {
		all = append(all, n.phones.Phone(number).Inbox()...)
	}
	slices.SortFunc(all, func(a, b modemsim.Message) int { return a.At.Compare(b.At) })
	return all
}

func (n *night) checkTexts() {
	const hour = time.Hour - 30*time.Second // a text arrives some seconds after it was counted
	check := func(what string, texts []modemsim.Message, anHour, aDay int) {
		for k := anHour; k < len(texts); k++ {
			if from := texts[k-anHour].At; texts[k].At.Sub(from) < hour {
				n.broke(allowances, "the card has sent %d %s from %s to %s", anHour+1, what, clockOf(from), clockOf(texts[k].At))
				break
			}
		}
		if len(texts) > aDay {
			n.broke(allowances, "the card has sent %d %s in a day", len(texts), what)
		}
	}
	all, anHour, aDay := n.texts(), *cmp.Or(n.ways.CardPerHour, new(cardTextsAnHour)), *cmp.Or(n.ways.CardPerDay, new(cardTextsADay))
	check("texts", all, anHour, aDay)
	warnings := slices.DeleteFunc(slices.Clone(all), func(m modemsim.Message) bool { return !isWarningText(m) })
	check("texts of the warning", warnings, anHour*4/5, aDay*4/5)
	if summonses := count(all, isSummonsText); summonses > *n.ways.SMSPerDay {
		n.broke(allowances, "%d people were summoned by text, with a budget of %d", summonses, *n.ways.SMSPerDay)
	}
}

// isSummonsText leaves out ends and replies, which are sent beyond the budget.
func isSummonsText(m modemsim.Message) bool {
	return strings.Contains(m.Text, "去不了") && !strings.Contains(m.Text, "没有记下") && !strings.Contains(m.Text, "调度台")
}

// checkBudgets counts the line's summonses that have run their course.
func (n *night) checkBudgets() {
	budget := *n.ways.SIP.CallsPerDay
	if made := count(n.watch.summonses, (*alarmCall).whole); made > budget {
		n.broke(allowances, "the line has made %d calls for alarms, with a budget of %d", made, budget)
	}
	unconfirmed := 0
	for _, a := range n.alarms {
		left := budget - count(n.watch.summonses, func(c *alarmCall) bool { return c.whole() && c.confirmed && c.ended.Before(a.seen) })
		if costly := a.costlyCalls(); costly > (left+1)/2 {
			n.broke(allowances, "the %s has made %d calls again or to further people; at most %d were left when it began", a.about, costly, left)
		}
		if !a.Unconfirmed() {
			continue
		}
		made := count(a.calls, (*alarmCall).whole)
		if unconfirmed += made; made > budget/10 || unconfirmed > budget/5 {
			n.broke(allowances, "the unconfirmed %s has made %d calls, and lifelines %d, of a budget of %d", a.about, made, unconfirmed, budget)
		}
	}
}

// costlyCalls counts the calls that are beyond doubt none of a wave's first. Whom the desk names before he has had his call may still
// take a first place that a ring has left.
func (a *nightAlarm) costlyCalls() int {
	costly := count(a.calls, func(c *alarmCall) bool { return c.whole() && (!c.first || a.again[c.wave]) })
	uncalled := count(a.calls, func(c *alarmCall) bool { return c.whole() && a.again[c.wave] && !c.again })
	places := 0
	for _, w := range a.Waves {
		if len(w.To) == 0 {
			places += firstCalls - count(a.calls, func(c *alarmCall) bool { return c.whole() && c.first && c.wave == w.Number })
		}
	}
	return costly - min(uncalled, max(places, 0))
}
