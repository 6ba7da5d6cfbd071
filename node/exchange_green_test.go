package node

import (
	"maps"
	"slices"
	"strings"
	"time"

	"hivemesh/node/internal/notify/phrases"
	"hivemesh/node/notifiers/modem/modemsim"
)

// These checks ask the station only what its desk sees. What a village has had, they take from its telephones and pages.
const (
	greenHasWords = "no village is green for words that it has not had"
	answersFit    = "a reply to older words is no answer"
	triedAnew     = "a corrected number, and a village that is called again, is tried"
	wokenHearEnd  = "whoever has answered is told of the end"
	oneTruth      = "an end says what still holds"
)

const (
	// triedAnewWithin leaves time for a fire and an outage, and ends before the county's desk calls again.
	triedAnewWithin = 5 * time.Minute
	// composedWithin is how long before it arrives a text or call may have been put together.
	composedWithin = 90 * time.Second
)

func (n *night) lookAtRolls() {
	for _, w := range n.warnings {
		if w.open && time.Now().Unix()%20 == 0 { // looking costs real time
			n.checkRoll(w)
		}
	}
}

func (n *night) checkRoll(w *nightWarning) {
	rows, advice := n.rollOf(w).Rows, w.draft.Terms.Advice
	n.lookAtLine()
	for _, row := range rows {
		village := villageOf(row)
		for _, one := range row.People {
			if one.Answer == "got_it" {
				w.woken[n.people[one.Phone]] = true
			}
		}
		if row.State != "answered" || w.checked[village] {
			continue
		}
		people := n.responsible[village]
		if !slices.ContainsFunc(people, func(p *inhabitant) bool { return n.wasAsked(p, w) }) {
			n.broke(answersFit, "at %s %s has answered the %s warning (%+v), but has had nothing since %s",
				clockOf(time.Now()), village, w.draft.Terms.Hazard, row.Answer, clockOf(w.askedAll))
		}
		if row.LacksWords {
			continue
		}
		w.checked[village] = true
		n.checked["green rows"]++
		if !slices.ContainsFunc(people, func(p *inhabitant) bool { return n.hasHad(p, advice) }) {
			n.broke(greenHasWords, "at %s %s is green (%+v) without having had %q", clockOf(time.Now()), village, row.Answer, advice)
		}
	}
}

func (n *night) textsTo(p *inhabitant) []modemsim.Message { return n.phones.Phone(p.number).Inbox() }

func (n *night) hasHad(p *inhabitant, advice string) bool {
	return slices.ContainsFunc(n.textsTo(p), func(m modemsim.Message) bool { return strings.Contains(m.Text, advice) }) ||
		slices.ContainsFunc(n.watch.callsTo[p], func(c *lineCall) bool { return c.heardOrder() && n.recordings[c.order] == advice }) ||
		slices.ContainsFunc(n.pages[p], func(a pageAnswer) bool { return a.advice == advice })
}

// wasAsked reports whether a warning has reached somebody since it asked everybody.
func (n *night) wasAsked(p *inhabitant, w *nightWarning) bool {
	pickedUp := func(c *lineCall) bool {
		return c.why == forWarning && c.played > 0 && c.hazards()[0] == w.draft.Terms.Hazard && !c.asked.Before(w.askedAll)
	}
	texted := func(m modemsim.Message) bool { return strings.Contains(m.Text, w.name) && m.At.After(w.askedAll) }
	return slices.ContainsFunc(n.watch.callsTo[p], pickedUp) || slices.ContainsFunc(n.textsTo(p), texted) ||
		slices.ContainsFunc(n.pages[p], func(a pageAnswer) bool { return a.at.After(w.askedAll) })
}

// expectTry wants a call or text for a village soon, unless it has answered or others still wait for the line.
func (n *night) expectTry(village, which string) {
	since := time.Now()
	tried := func(p *inhabitant) bool {
		return n.textedSince(p, since) || n.watch.rungAt[p].After(since) ||
			slices.ContainsFunc(n.watch.callsTo[p], func(c *lineCall) bool { return c.why == forWarning && c.asked.After(since) })
	}
	n.at(since.Add(triedAnewWithin), func() {
		idle := len(n.watch.live) < n.ways.SIP.Lines/2 && !n.lineSince.IsZero() && n.lineSince.Before(since)
		switch {
		case slices.ContainsFunc(n.responsible[village], tried):
			n.checked["tries anew"]++
		case idle && n.warning.draft.Terms.Level == "red" && n.rowOf(village).State != "answered":
			n.broke(triedAnew, "%s, %s at %s, has had no try", village, which, clockOf(since))
		}
	})
}

// endsGoOn keeps a night on few lines going until each end has had its first call.
func (n *night) endsGoOn() bool {
	return len(n.watch.live) >= n.ways.SIP.Lines/2 && time.Since(n.began) < 2*nightLasts
}

// allClear is a text or call that says that a warning is over.
type allClear struct {
	at    time.Time
	of    *nightWarning
	holds []*nightWarning
	what  string
}

func (n *night) allClearsTo(p *inhabitant) (out []allClear) {
	for _, m := range n.textsTo(p) {
		before, _, ends := strings.Cut(m.Text, "已解除")
		if !ends || !isWarningText(m) {
			continue
		}
		k := strings.LastIndex(before, "仍然有效")
		one := allClear{at: m.At, what: m.Text}
		for _, w := range n.warnings {
			if strings.Contains(before[max(k, 0):], w.name) {
				one.of = w
			}
			if strings.Contains(before[:max(k, 0)], w.name) {
				one.holds = append(one.holds, w)
			}
		}
		out = append(out, one)
	}
	for _, c := range n.watch.callsTo[p] {
		if !c.says(phrases.WarningOver) || !c.whole() {
			continue
		}
		one := allClear{at: c.asked, of: n.warningOf(c.hazards()[0]), what: c.String()}
		if c.says(phrases.WarningHolds) && len(c.hazards()) > 1 { // it names the gravest, which stands for all
			one.holds = []*nightWarning{n.warningOf(c.hazards()[1])}
			if !one.holds[0].draft.Terms.Drill {
				one.holds = n.warnings
			}
		}
		out = append(out, one)
	}
	return out
}

func (n *night) wasTextedEnd(p *inhabitant, w *nightWarning) bool {
	return slices.ContainsFunc(n.allClearsTo(p), func(a allClear) bool { return a.of == w && strings.Contains(a.what, "已解除") })
}

func (n *night) checkEnds() {
	for _, p := range slices.Concat(slices.Collect(maps.Values(n.responsible))...) {
		got := n.allClearsTo(p)
		for _, w := range n.warnings {
			told := slices.ContainsFunc(got, func(a allClear) bool { return a.of == w })
			if w.woken[p] && !told && !n.watch.rungAt[p].After(w.endFor(p.village)) {
				n.broke(wokenHearEnd, "%s has answered the %s warning, and has had no text or call since it ended at %s", p, w.draft.Terms.Hazard, clockOf(w.endFor(p.village)))
			}
			for _, a := range got {
				n.checkAllClear(p, a, w)
			}
		}
		n.checked["ends"] += len(got)
	}
}

func (n *night) checkAllClear(p *inhabitant, a allClear, w *nightWarning) {
	switch {
	case !w.holdsFor(p.village, a.at):
	case a.of == w:
		n.broke(oneTruth, "%s was told at %s that the %s warning is over: %s", p, clockOf(a.at), w.draft.Terms.Hazard, a.what)
	case w.draft.Terms.Drill || !w.holdsFor(p.village, a.at.Add(-composedWithin)):
	case slices.Contains(a.holds, w):
		n.checked["ends with what holds"]++
	default:
		n.broke(oneTruth, "%s was not told at %s that the %s warning holds: %s", p, clockOf(a.at), w.draft.Terms.Hazard, a.what)
	}
}
