package notify

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/county/people"
	"hivemesh/node/internal/notify/warning"
	"hivemesh/node/sheet"
)

// caller is who a text or call is from, and what he has been asked.
type caller struct {
	number string           // in its plain spelling; empty if it was withheld
	people []alerts.Contact // all whom the number fits; none: a stranger

	asked  []warning.Question // the warnings about which he was texted or called, also those that are over
	warned []warning.Question // the open ones: those that he has not answered, if there are any

	texted     ladderKey // the latest summons that a text can answer; zero: none
	summoned   bool      // such a summons is open
	summonedAt time.Time // when the latest open one was texted
	sealed     bool      // one of his summonses is to a sealed incident

	called     ladderKey // the summons that a ring most likely returns; zero: none
	calledWave int
	awaited    bool // that one is open, and he has not answered it
	justCalled bool // the station has called within returnedWithin
	calledOver bool // and every alarm that it has called about is over for him
}

// peopleAt returns whom a number fits, in the register or the contacts file. Each has the number that fits.
func (n *Notifier) peopleAt(from string) []alerts.Contact {
	number := sheet.PlainPhone(from)
	all := n.bell.People.ByNumber(number)
	for _, who := range slices.Sorted(maps.Keys(n.contacts)) {
		listed := n.numberOf(who)
		if people.MayBeSame(listed, number) && !slices.ContainsFunc(all, func(c alerts.Contact) bool { return c.ID == who }) {
			c, _ := n.bell.People.Contact(who)
			c.ID, c.Phone = who, listed
			all = append(all, c)
		}
	}
	own := ""
	if n.cfg.Settings.SIP != nil {
		own = sheet.PlainPhone(n.cfg.Settings.SIP.Number)
	}
	elsewhere := func(c alerts.Contact) bool { return people.InAreaOf(own, c.Phone) != people.InAreaOf(own, number) }
	if here := slices.DeleteFunc(slices.Clone(all), elsewhere); len(here) > 0 && strings.HasPrefix(own, "0") {
		return here
	}
	return all
}

func isLifeline(c alerts.Contact) bool { return c.Lifeline() != "" }

// callerAt finds who has a number, and what alarms and warnings have asked him.
func (n *Notifier) callerAt(from string) caller {
	s := caller{number: sheet.PlainPhone(from), people: n.peopleAt(from)}
	for _, c := range s.people {
		if n.numberOf(c.ID) == c.Phone { // else the contacts file has had him asked at another number
			s.asked = append(s.asked, n.cfg.Warnings.Questions(c.ID)...)
		}
	}
	unanswered := slices.ContainsFunc(s.asked, func(q warning.Question) bool { return q.Awaited })
	s.warned = slices.DeleteFunc(slices.Clone(s.asked), func(q warning.Question) bool { return !q.Open || q.Awaited != unanswered })

	n.mu.Lock()
	defer n.mu.Unlock()
	n.findSummonsesLocked(&s)
	for _, l := range n.openFor(s.number, nil) {
		if s.summoned = true; l.step(api.BySMS).At.After(s.summonedAt) {
			s.summonedAt = l.step(api.BySMS).At
		}
	}
	return s
}

// meantBy returns the one warning that a text can answer, for each who has the number: the one that it names, else the gravest that
// waits for his answer, else the latest. There is none if he has not had its present words: the text is about others.
func (s caller) meantBy(text string) []warning.Question {
	if len(s.asked) == 0 {
		return nil
	}
	takes := func(q warning.Question) bool { return q.Open && !q.Heard.IsZero() && q.Fit(text) >= 0 }
	meant := slices.MinFunc(s.asked, func(a, b warning.Question) int {
		return cmp.Or(b.Fit(text)-a.Fit(text), trueFirst(takes(a), takes(b)), trueFirst(a.Awaited, b.Awaited),
			warning.GraverFirst(a.Terms, b.Terms), b.Heard.Compare(a.Heard))
	})
	if !takes(meant) {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(s.asked), func(q warning.Question) bool { return q.Warning != meant.Warning || !q.Open })
}

// lastAsked reports whether a bare answer is for one of some warnings: no alarm has asked him since.
func (s caller) lastAsked(some []warning.Question) bool {
	return slices.ContainsFunc(some, func(q warning.Question) bool {
		return s.texted == ladderKey{} || q.Awaited && !s.summonedAt.After(q.Heard)
	})
}

// findSummonsesLocked adds what the ladders know of a sender. A ring means an open summons before one that is over, one that he
// has not answered before the others, and then the latest.
func (n *Notifier) findSummonsesLocked(s *caller) {
	var called []*ladder
	var textedAt time.Time
	for _, l := range n.sortedLaddersLocked() {
		if !s.has(n.numberOf(l.Person)) {
			continue
		}
		if i, known := n.bell.View.Shown(l.Incident); known {
			s.sealed = s.sealed || n.bell.County.Rules().Sealed(i.MergeTarget(n.bell.View.Shown))
		}
		if at := l.step(api.BySMS).At; l.Code > 0 && !at.Before(textedAt) {
			s.texted, textedAt = l.ladderKey, at
		}
		s.justCalled = s.justCalled || time.Since(l.CalledAt) < returnedWithin
		if !l.CalledAt.IsZero() && !isPlace(l.Person) {
			called = append(called, l)
		}
	}
	if len(called) == 0 {
		return
	}
	unanswered := func(l *ladder) bool {
		i, known := n.bell.View.Shown(l.Incident)
		return known && i.MergeTarget(n.bell.View.Shown).Answers[l.Person].Event.IsZero()
	}
	l := slices.MinFunc(called, func(a, b *ladder) int {
		return cmp.Or(trueFirst(a.OverAt.IsZero(), b.OverAt.IsZero()), trueFirst(unanswered(a), unanswered(b)), b.CalledAt.Compare(a.CalledAt))
	})
	s.called, s.calledWave = l.ladderKey, l.step(api.ByCall).wave
	s.awaited, s.calledOver = l.OverAt.IsZero() && unanswered(l), !l.OverAt.IsZero()
}

// has reports whether a plain number is the sender's.
func (s caller) has(number string) bool {
	return number != "" && (number == s.number || slices.ContainsFunc(s.people, func(c alerts.Contact) bool { return c.Phone == number }))
}

// names returns those with which the sender may sign his answer to a warning.
func (s caller) names() (out []string) {
	for _, q := range s.asked {
		out = append(out, q.Names...)
	}
	return out
}

// toWarning returns what a reply tells the warning that it means. The words that a warning asks for are its code.
func (s caller) toWarning(r reply, meant []warning.Question) choice {
	switch {
	case len(meant) == 0 || r.code > 0:
		return unsaid
	case r.here != unsaid && max(r.digit, r.goes) == unsaid:
		return r.here
	case !s.lastAsked(meant):
		return unsaid
	case r.agrees && max(r.digit, r.here, r.goes) != no && meant[0].Awaited: // 好的 does not take 不在 back
		return yes
	}
	return max(r.digit, r.here) // in doubt the village is not taken for awake
}

// answersSummons reports whether a reply is for an alarm. One that has just ended takes a late answer, unless the words may as
// well be about a warning, or be a call for help.
func (s caller) answersSummons(r reply) bool {
	switch {
	case s.texted == ladderKey{}:
		return false
	case r.digit != unsaid:
		return true
	}
	inDoubt := len(s.warned) > 0 || slices.ContainsFunc(s.people, isLifeline)
	return r.goes != unsaid && (s.summoned || !inDoubt)
}

// saysNothing reports whether a reply that answers nothing can be dropped: it only acknowledges the station's own message, or is a
// stranger's answer to a question of somebody else.
func (s caller) saysNothing(r reply) bool {
	if len(s.people) == 0 {
		return !r.more
	}
	owes := slices.ContainsFunc(s.asked, func(q warning.Question) bool { return q.Awaited && !q.Heard.IsZero() })
	return r.onlyPolite() && (len(s.asked) > 0 && (!owes || r.here == yes) || cmp.Or(s.texted, s.called) != ladderKey{})
}
