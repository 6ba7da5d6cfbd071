package warning

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/internal/notify/phrases"
)

// nameOf returns the Chinese name of a hazard or level.
func nameOf(id string) string { return phrases.WarningWord(id).Name().Zh }

// title returns a warning's name, such as 洪水红色预警.
func title(t alerts.WarningTerms) string {
	name := nameOf(t.Hazard) + nameOf(t.Level)
	if t.Drill {
		return "【演练】" + name
	}
	return name
}

// linkFor returns the address of a person's page.
func (r *Room) linkFor(p *person) string {
	return r.bell.PatrolLink(alerts.Subject{Person: p.id, Home: p.home})
}

func clock(at time.Time) string { return at.In(alerts.ChinaTime).Format("1月2日15:04") }

// tryFor returns what a warning has to tell somebody now. end is 0, theEnd, or the version that took villages of his out.
func (r roll) tryFor(who alerts.PersonID, open []roll, end uint64, now time.Time) Try {
	t := Try{Warning: r.Warning, Version: r.Version, Terms: r.Terms, Voice: r.Voice, Person: who, Ended: end > 0, Changed: r.worded > 1 && end == 0, end: end}
	headline, text := r.wordsFor(who, end, now)
	t.Text = headline + "。" + text
	others := holds(open, r.book, who, t.Ended)
	for _, h := range others {
		t.Holds = append(t.Holds, h.terms)
	}
	switch first := r.stillHolds(who, others); {
	case first == "":
	case !t.Ended:
		t.Text = first + "另有" + t.Text
	case end == theEnd:
		t.Text = first + "另一条" + t.Text
	default:
		t.Text = first + t.Text
	}
	return t
}

// wordsFor returns what a text, a push or a modem's call says. A warning's words are public, so they may stay on a telephone.
func (r roll) wordsFor(who alerts.PersonID, end uint64, now time.Time) (headline, text string) {
	headline = title(r.Terms)
	d, _ := r.dutyOf(who)
	switch out := r.outOf(who, now); {
	case end == theEnd:
		return headline + r.scope(who, d.own) + "已解除", "解除时间：" + clock(r.changedAt) + "。"
	case end > 0 && len(out) > 0:
		return headline + "对" + villageNames(out) + "已解除", "解除时间：" + clock(r.left[out[0].id].At) + "。"
	case r.worded > 1:
		headline += "有更新"
	}
	if len(d.own) == 0 && len(d.silent) > 0 {
		text = fmt.Sprintf("%d个村没叫应：%s，请派人上门。", len(d.silent), villageNames(d.silent))
	}
	return headline, text + r.message()
}

func (b *book) message() string {
	issued := ""
	if b.Terms.Issued != 0 {
		issued = clock(time.Unix(b.Terms.Issued, 0))
	}
	text := fmt.Sprintf("%s%s发布，到%s：%s", b.Terms.Issuer, issued, clock(b.end()), advice(b.Terms))
	if b.Terms.Move {
		text += "要组织群众转移，并报人数。"
	}
	return text
}

func advice(t alerts.WarningTerms) string {
	return strings.TrimRight(strings.Join(strings.Fields(t.Advice), " "), "。") + "。"
}

// stillHolds returns the sentences that go before all else. They repeat the gravest's words, lest it be taken for the other.
func (r roll) stillHolds(who alerts.PersonID, others []holding) (text string) {
	for k, h := range others {
		text += title(h.terms) + r.scope(who, h.villages) + "仍然有效"
		if h.terms.Move {
			text += "，要转移"
		}
		if k == 0 {
			text += "：" + advice(h.terms)
		} else {
			text += "。"
		}
	}
	return text
}

// scope names some villages to somebody who is responsible for others too.
func (r roll) scope(who alerts.PersonID, some []entry) string {
	his := slices.DeleteFunc(slices.Clone(r.plan.all), func(v *village) bool { return !has(v.people, who) })
	if len(some) == 0 || len(his) <= len(some) {
		return ""
	}
	return "对" + villageNames(some)
}

func villageNames(entries []entry) string { return alerts.SomeStations(names(entries)).Zh }

func names(entries []entry) (out []string) {
	for _, e := range entries {
		out = append(out, e.Name)
	}
	return out
}
