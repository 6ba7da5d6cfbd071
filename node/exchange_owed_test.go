package node

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/county/rights"
	"hivemesh/node/notifiers/modem/modemsim"
)

const (
	noIdling = "no line idles while a call is owed"
	noDelay  = "a warning delays no alarm"
)

const (
	// firstCalls are the calls of a wave that may take another call's line.
	firstCalls = 30
	// callDueAfter is the time that the ladder leaves to a page and a text.
	callDueAfter = 30 * time.Second
	// textDueWithin is how long a warning may count on a text.
	textDueWithin = 15 * time.Minute
	// slack is what the station may take to notice something. It looks at who is near an alarm every five seconds.
	slack = 7 * time.Second
	// clearingTakes is what the pace needs to hang up firstCalls calls and to dial as many.
	clearingTakes = firstCalls * (hangUpPackets + dialPackets) * packetTakes
	// restAfterCall is the longest pause that a call, however it went, may cause before the next one to that person.
	restAfterCall = 90 * time.Second
)

// nightAlarm is an alarm, and whom the county's rules summon to it.
type nightAlarm struct {
	*alerts.Incident
	about    topic
	seen     time.Time
	over     time.Time
	summoned map[*inhabitant]*summons // who has yet to answer, and is wanted
	waveOf   map[*inhabitant]int      // the latest that has summoned each
	again    map[int]bool             // the waves of 再叫一遍
	calls    []*alarmCall
}

type summons struct {
	alerts.Summons
	since time.Time
}

// alarmCall is a summons by the line.
type alarmCall struct {
	*lineCall
	wave      int
	confirmed bool
	first     bool // among its wave's firstCalls
	again     bool // the desk has asked for it, and he has had one before
}

// lineWatch is what has been seen of the line and the modem.
type lineWatch struct {
	live      []*lineCall
	callsTo   map[*inhabitant][]*lineCall
	rungAt    map[*inhabitant]time.Time   // by the modem, last
	rings     map[*inhabitant][]time.Time // when each of the modem's calls began
	since     map[string]time.Time        // of each breach that is too young to count
	villages  map[string][]*inhabitant
	reached   map[string]time.Time // villages that have had a try since the warning asked at that time
	dropped   []*lineCall          // while their reason stood
	summonses []*alarmCall
}

func newLineWatch() lineWatch {
	return lineWatch{
		callsTo: map[*inhabitant][]*lineCall{}, rungAt: map[*inhabitant]time.Time{}, rings: map[*inhabitant][]time.Time{}, reached: map[string]time.Time{},
	}
}

func (n *night) look() {
	n.lookAtAlarms()
	n.lookAtLine()
	n.lookForWords()
	n.lookAtRolls()
	if n.lineSince.IsZero() || time.Since(n.lineSince) < 20*time.Second { // the modem has been given calls meanwhile
		n.watch.since = nil
		return
	}
	n.lookAtModem()
	n.checkOwedCalls()
}

func (n *night) lookAtAlarms() {
	for _, i := range n.post.Open() {
		about := topic{i.Raised.Category, i.Raised.Place.Grid}
		if i.AlarmOpen() && n.alarms[about] == nil {
			n.alarms[about] = &nightAlarm{Incident: i, about: about, seen: time.Now(), waveOf: map[*inhabitant]int{}, again: map[int]bool{}}
		}
	}
	for _, a := range n.alarms {
		if !a.over.IsZero() {
			continue
		}
		was := a.Incident
		a.Incident, _ = n.post.Incident(a.ID)
		if was.Unconfirmed() != a.Unconfirmed() {
			a.summoned = nil // its waves count anew
		}
		if !a.AlarmOpen() {
			a.over = time.Now()
		}
		if a.summoned == nil || a.Incident != was {
			n.findSummoned(a)
		}
	}
}

func (n *night) listener(id alerts.PersonID) alerts.Listener {
	p, _ := n.post.Person(id)
	who := rights.ListenerOf(p)
	who.At = n.post.PlaceOf(p.Home)
	return who
}

func (n *night) findSummoned(a *nightAlarm) {
	was, wanted := a.summoned, n.post.Rules().Wanted(a.Incident, n.listener)
	a.summoned = map[*inhabitant]*summons{}
	for _, p := range n.people {
		if p.home == post && p.role != alerts.Officer {
			continue
		}
		who := n.listener(p.id)
		s, summoned := n.post.Rules().SummonsFor(a.Incident, who, time.Now())
		if needed, _ := wanted(who); !summoned || !needed && !s.ByName && !s.ByDesk {
			continue
		}
		a.summoned[p], a.waveOf[p] = was[p], s.Wave
		if was[p] == nil || was[p].Wave != s.Wave {
			a.summoned[p] = &summons{s, time.Now()}
		}
	}
}

func (n *night) lookAtLine() {
	w := &n.watch
	for _, c := range n.readLine() {
		p := n.people[c.to]
		if !slices.Contains(w.callsTo[p], c) {
			w.callsTo[p], w.live = append(w.callsTo[p], c), append(w.live, c)
			n.noteSummons(c)
			n.checkLines(c)
		}
		if !c.dropped.IsZero() && !slices.Contains(w.dropped, c) && n.reasonStands(c) {
			w.dropped = append(w.dropped, c)
		}
	}
	w.live = slices.DeleteFunc(w.live, func(c *lineCall) bool { return !c.ended.IsZero() })
}

func (n *night) noteSummons(c *lineCall) {
	if c.why != forAlarm {
		return
	}
	a := n.alarms[c.about]
	call := &alarmCall{lineCall: c, wave: a.waveOf[n.people[c.to]], confirmed: !a.Unconfirmed()}
	call.first = count(a.calls, func(o *alarmCall) bool { return o.wave == call.wave && o.whole() }) < firstCalls
	had := slices.ContainsFunc(a.calls, func(o *alarmCall) bool { return o.to == c.to && o.whole() })
	call.again = had && a.again[call.wave]
	a.calls, n.watch.summonses = append(a.calls, call), append(n.watch.summonses, call)
}

func count[T any](list []T, is func(T) bool) (n int) {
	for _, one := range list {
		if is(one) {
			n++
		}
	}
	return n
}

// lookAtModem notes whom it rings. Nobody picks up.
func (n *night) lookAtModem() {
	for _, p := range n.people {
		phone := n.phones.Phone(p.number)
		for phone.Calls() > len(n.watch.rings[p]) {
			n.watch.rings[p], n.watch.rungAt[p] = append(n.watch.rings[p], time.Now()), time.Now()
		}
		if len(n.watch.rings[p]) > 0 && phone.Status().State == modemsim.Ringing {
			n.watch.rungAt[p] = time.Now()
		}
	}
}

func (n *night) textedSince(p *inhabitant, since time.Time) bool {
	return slices.ContainsFunc(n.phones.Phone(p.number).Inbox(), func(m modemsim.Message) bool { return isWarningText(m) && m.At.After(since) })
}

func isWarningText(m modemsim.Message) bool { return strings.Contains(m.Text, "预警") }

// inCall returns the line's call to somebody, or nil.
func (n *night) inCall(p *inhabitant) *lineCall {
	if k := slices.IndexFunc(n.watch.live, func(c *lineCall) bool { return c.to == p.number }); k >= 0 {
		return n.watch.live[k]
	}
	return nil
}

// rests reports whether the station may wait with a call to somebody: the modem has just rung him, or the gateway has failed him.
func (n *night) rests(p *inhabitant) bool {
	return time.Since(n.watch.rungAt[p]) < restAfterCall ||
		slices.ContainsFunc(n.watch.callsTo[p], func(c *lineCall) bool { return c.failed && time.Since(c.ended) < restAfterCall })
}

// checkOwedCalls compares the free lines with calls that are owed beyond doubt. A breach counts once it has lasted.
func (n *night) checkOwedCalls() {
	was, reported := n.watch.since, map[string]bool{}
	n.watch.since = map[string]time.Time{}
	lasting := func(promise, owed string, allowed time.Duration, facts string) {
		key := promise + owed
		since, known := was[key]
		if !known {
			since = time.Now()
		}
		if time.Since(since) > allowed {
			if !reported[promise] {
				n.broke(promise, "%s has waited from %s to %s, and %s", owed, clockOf(since), clockOf(time.Now()), facts)
			}
			reported[promise], since = true, time.Now().Add(time.Minute)
		}
		n.watch.since[key] = since
	}
	free := n.ways.SIP.Lines - len(n.watch.live)
	idle := fmt.Sprintf("%d of %d lines are free", free, n.ways.SIP.Lines)
	warnings := count(n.watch.live, func(c *lineCall) bool { return c.why == forWarning })
	for _, a := range n.alarms {
		for _, p := range n.owedSummons(a) {
			owed, busy := fmt.Sprintf("the call to %s for the %s", p, a.about), n.inCall(p)
			if busy == nil && free > 0 {
				lasting(noIdling, owed, slack, idle)
			}
			if warnings > 0 && (busy == nil || busy.why == forWarning) && !a.Unconfirmed() && n.amongFirst(a, p) {
				lasting(noDelay, owed, clearingTakes+slack/2, fmt.Sprintf("the warning holds %d lines", warnings))
			}
		}
		for _, p := range n.owedClosing(a) {
			if free > 0 && time.Since(a.over) < 10*time.Minute {
				lasting(noIdling, fmt.Sprintf("the call to %s about the end of the %s", p, a.about), slack, idle)
			}
		}
	}
	if free > n.keptFree() {
		for _, village := range n.owedVillages() {
			lasting(noIdling, "the first call to "+village, slack, idle)
		}
	}
}

func (n *night) keptFree() int {
	if n.ways.SIP.Lines >= 10 {
		return 2
	}
	return 0
}

// owedSummons returns those whom an alarm has not called yet, and may call whichever way its allowances are counted.
func (n *night) owedSummons(a *nightAlarm) (out []*inhabitant) {
	for p, s := range a.summoned {
		called := n.watch.rungAt[p].After(a.seen) || slices.ContainsFunc(a.calls, func(c *alarmCall) bool { return c.to == p.number && c.whole() })
		if !called && time.Since(s.since) >= callDueAfter && !n.rests(p) {
			out = append(out, p)
		}
	}
	if len(out) == 0 {
		return nil
	}
	budget := *n.ways.SIP.CallsPerDay
	spent := func(until time.Time) int {
		return count(n.calls, func(c *lineCall) bool { return c.why != forWarning && !c.asked.After(until) })
	}
	unconfirmed := count(n.watch.summonses, func(c *alarmCall) bool { return !c.confirmed })
	switch {
	case spent(time.Now()) >= budget:
		return nil
	case a.Unconfirmed() && (len(a.calls) >= min(budget/10, firstCalls) || unconfirmed >= budget/5):
		return nil
	case count(a.calls, func(c *alarmCall) bool { return !c.first || c.again })+firstCalls >= (budget-spent(a.seen))/2:
		return slices.DeleteFunc(out, func(p *inhabitant) bool { return !n.amongFirst(a, p) })
	}
	return out
}

// amongFirst reports whether somebody's call is one of his wave's first, even if those who are in other calls come before him.
func (n *night) amongFirst(a *nightAlarm, p *inhabitant) bool {
	before := count(a.calls, func(c *alarmCall) bool { return c.whole() })
	for other := range a.summoned {
		busy := n.inCall(other)
		if n.rests(other) || n.watch.rungAt[other].After(a.seen) || busy != nil && busy.why != forWarning && busy.about != a.about {
			before++
		}
	}
	return before < firstCalls && !a.again[a.waveOf[p]]
}

// accepted returns those who have pressed 1 for an alarm while it was open.
func (n *night) accepted(a *nightAlarm) (out []*inhabitant) {
	for _, c := range a.calls {
		if p := n.people[c.to]; c.reply == pressesOne && !a.Answers[p.id].Event.IsZero() && !slices.Contains(out, p) {
			out = append(out, p)
		}
	}
	return out
}

// owedClosing returns those who have accepted an alarm that is over, and have had no call about it. It leaves out whoever has had to
// do with another alarm since: a closing call could mislead him.
func (n *night) owedClosing(a *nightAlarm) []*inhabitant {
	if a.over.IsZero() {
		return nil
	}
	return slices.DeleteFunc(n.accepted(a), func(p *inhabitant) bool {
		called := slices.ContainsFunc(n.watch.callsTo[p], func(c *lineCall) bool { return c.why == forClosing && c.whole() && c.asked.After(a.seen) })
		return called || n.watch.rungAt[p].After(a.over) || n.inCall(p) != nil || n.rests(p) || n.hasOtherAlarm(p, a)
	})
}

func (n *night) hasOtherAlarm(p *inhabitant, ended *nightAlarm) bool {
	for _, a := range n.alarms {
		if a != ended && a.waveOf[p] > 0 && (a.over.IsZero() || a.over.After(ended.over)) {
			return true
		}
	}
	return false
}

// owedVillages returns the villages that have neither answered nor been tried since they were last asked.
func (n *night) owedVillages() (out []string) {
	w := n.warning
	byText := w.draft.Terms.Level == "orange"
	if !w.open || byText && time.Since(w.asked) < textDueWithin {
		return nil
	}
	if n.watch.villages == nil {
		n.watch.villages = map[string][]*inhabitant{}
		for _, p := range n.people {
			n.watch.villages[p.village] = append(n.watch.villages[p.village], p)
		}
		delete(n.watch.villages, "")
	}
	tried := func(p *inhabitant) bool {
		since := w.asked.Add(-restAfterCall)
		called := slices.ContainsFunc(n.watch.callsTo[p], func(c *lineCall) bool {
			return c.why == forWarning && c.whole() && c.ended.After(since)
		})
		return called || n.watch.rungAt[p].After(since) || byText && n.textedSince(p, w.asked)
	}
	engaged := func(p *inhabitant) bool { return n.inCall(p) != nil || n.rests(p) }
	for _, village := range slices.Sorted(maps.Keys(n.watch.villages)) {
		switch people := n.watch.villages[village]; {
		case n.watch.reached[village] == w.asked, !w.holdsFor(village, time.Now()):
		case slices.ContainsFunc(people, tried):
			n.watch.reached[village] = w.asked
		case !slices.ContainsFunc(people, engaged):
			out = append(out, village)
		}
	}
	if len(out) == 0 {
		return nil
	}
	for _, row := range n.roll().Rows {
		if row.State == "answered" || !slices.ContainsFunc(row.People, func(p api.WarningPerson) bool { return p.Answer == "" }) {
			n.watch.reached[villageOf(row)] = w.asked
		}
	}
	return slices.DeleteFunc(out, func(village string) bool { return n.watch.reached[village] == w.asked })
}
