package warning

import (
	"fmt"
	"strings"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/notify/phrases"
)

// title returns a warning's name, such as 洪水红色预警.
func title(t alerts.WarningTerms) string {
	name := phrases.WarningWord(t.Hazard).Name().Zh + phrases.WarningWord(t.Level).Name().Zh
	if t.Drill {
		return "【演练】" + name
	}
	return name
}

// headline is the title, which must not look like a new warning after the end.
func (b *book) headline() string {
	if b.Ended {
		return title(b.Terms) + "已解除"
	}
	return title(b.Terms)
}

// linkFor returns the address of a person's page.
func (r *Room) linkFor(p *person) string {
	return r.bell.PatrolLink(alerts.Subject{Person: p.id, Home: p.home})
}

func clock(at time.Time) string { return at.In(alerts.ChinaTime).Format("1月2日15:04") }

// message returns what a text, a push or a modem's call says after the title. A warning's words are public, so they may stay on a
// telephone.
func (b *book) message(d duty) string {
	if b.Ended {
		return "解除时间：" + clock(b.changedAt) + "。"
	}
	text := fmt.Sprintf("%s发布，到%s：%s。", b.Terms.Issuer, clock(b.end()), strings.TrimRight(strings.Join(strings.Fields(b.Terms.Advice), " "), "。"))
	if b.Terms.Move {
		text += "要组织群众转移，并报人数。"
	}
	if len(d.own) > 0 || len(d.silent) == 0 {
		return text
	}
	return fmt.Sprintf("%d个村没叫应：%s，请派人上门。%s", len(d.silent), alerts.SomeStations(names(d.silent)).Zh, text)
}

func names(entries []entry) (out []string) {
	for _, e := range entries {
		out = append(out, e.Name)
	}
	return out
}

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
	resting := r.bell.People.Resting(now)
	return func(who alerts.PersonID) (out []Notice) {
		for _, one := range rolls {
			d, called := one.dutyOf(who)
			if called && (wayOf(one.Terms) == api.ByCall || resting(who) == "") {
				n := one.notice(who, d)
				n.Link = r.linkFor(one.plan.people[who])
				out = append(out, n)
			}
		}
		return out
	}
}

func (r roll) notice(who alerts.PersonID, d duty) Notice {
	n := Notice{Warning: r.Warning, Version: r.Version, Title: r.headline(), Text: r.message(d), Level: rankOf(r.Terms.Level)}
	if r.Terms.Calls {
		n.Level = rankOf("red")
	}
	switch {
	case r.Ended:
		n.Key, n.News = byEnd, true
	case d.answer == "":
		n.Key, n.Asks = fmt.Sprint(r.event.ID, max(r.history(who, byPage).last.number, 1), r.answers[who]), true
	default:
		n.Key, n.News = n.Title+r.message(duty{}), r.lastSaid[who].Before(r.changedAt)
		n.Text = "已记下您的答复。" + n.Text
	}
	return n
}
