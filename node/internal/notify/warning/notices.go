package warning

import (
	"fmt"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// Notice is what a person's push app is to show of a warning now.
type Notice struct {
	Key         string // the same at every station; it changes when the app is to show the notice anew
	Warning     string
	Version     uint64
	Title, Text string
	Link        string
	Level       int  // 0 (blue) to 3 (red, or with calls)
	Asks        bool // he has yet to answer
	News        bool // he has, and the warning has changed since
	LacksWords  bool // he has, and has yet to say that he has read these words
}

// Notices returns a function that gives each person's notices at this moment.
func (r *Room) Notices() func(alerts.PersonID) []Notice {
	now := r.bell.Now()
	var rolls []roll
	for _, b := range r.current() {
		if b.open(now) && !b.held || b.Ended {
			rolls = append(rolls, r.rollOf(b))
		}
	}
	resting, open := r.bell.People.Resting(now), r.openRolls()
	return func(who alerts.PersonID) (out []Notice) {
		for _, one := range rolls {
			n, concerns := one.notice(who, open, now)
			if concerns && (wayOf(one.Terms) == api.ByCall || resting(who) == "") {
				n.Link = r.linkFor(one.plan.people[who])
				out = append(out, n)
			}
		}
		return out
	}
}

func (r roll) notice(who alerts.PersonID, open []roll, now time.Time) (n Notice, concerns bool) {
	d, called := r.dutyOf(who)
	var end uint64
	switch out := r.outOf(who, now); {
	case called && r.Ended:
		end = theEnd
	case !called && len(out) > 0:
		end = setOf(r.left[out[0].id]).Version
	case !called:
		return n, false
	}
	n = Notice{Warning: r.Warning, Version: r.Version, Level: rankOf(r.Terms.Level)}
	n.Title, n.Text = r.wordsFor(who, end, now)
	if r.Terms.Calls {
		n.Level = rankOf("red")
	}
	switch {
	case end == theEnd:
		n.Key, n.News = byEnd, true
	case end > 0:
		n.Key, n.News = fmt.Sprint(byEnd, end), true
	case d.answer == "":
		n.Key, n.Asks = fmt.Sprint(r.event.ID, max(r.history(who, byPage).last.number, 1), r.answers[who]), true
	default:
		n.Key, n.News, n.LacksWords = n.Title+r.message(), r.lastSaid[who].Before(r.changedAt), d.lacksWords
		if !d.lacksWords {
			n.Text = "已记下您的答复。" + n.Text
		}
	}
	if first := r.stillHolds(who, holds(open, r.book, who, end > 0)); first != "" {
		if n.Text = first + n.Text; end > 0 { // a locked phone may show only the title
			n.Title, n.Text = "还有预警仍然有效", first+n.Title+"。"
		}
	}
	return n, true
}
