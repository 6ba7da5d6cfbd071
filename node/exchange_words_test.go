package node

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

const everyWord = "every word is an answer or on a desk"

// heardWithin is how long words may take to show while the modem works. It looks for a lost port once a minute.
const heardWithin = 150 * time.Second

// incoming is a text or call to the post, until it shows.
type incoming struct {
	at    time.Time
	what  string
	where string // it should show
	shows func() bool
}

func (in *incoming) String() string {
	return fmt.Sprintf("what came at %s (%s; expected %s)", clockOf(in.at), in.what, in.where)
}

func (n *night) expect(what, where string, shows func() bool) {
	n.tell("%s", what)
	n.unheard = append(n.unheard, &incoming{time.Now(), what, where, shows})
}

func (n *night) lookForWords() {
	if n.modemSince.IsZero() || time.Now().Unix()%5 != 0 { // looking costs real time
		return
	}
	n.unheard = slices.DeleteFunc(n.unheard, func(in *incoming) bool {
		if in.shows() {
			return true
		}
		overdue := time.Since(later(in.at, n.modemSince)) > heardWithin
		if overdue {
			n.broke(everyWord, "%s does not show", in)
		}
		return overdue
	})
}

func (n *night) sendsText(from, words string) { n.phones.Phone(from).Send(modemNumbers[post], words) }

func (n *night) rowOf(village string) api.WarningRow { return n.rowIn(n.warning, village) }

func (n *night) onRow(village, words string) bool {
	return slices.ContainsFunc(n.rowOf(village).Replies, func(r api.WarningReply) bool { return !r.Read && strings.Contains(r.Text, words) })
}

// inIncident reports whether the desk reads some words in an open incident.
func (n *night) inIncident(words string) bool {
	return slices.ContainsFunc(n.post.Open(), func(i *alerts.Incident) bool {
		shown, _ := n.post.Rules().Redact(n.subject(post, "disp-li"), i)
		return strings.Contains(string(must(json.Marshal(shown))), words)
	})
}

// planWords has somebody text or ring. k makes the words unique.
func (n *night) planWords(k int, at time.Time) {
	news := fmt.Sprintf(oneOf(n.rng, "河堤%d号桩漏水了，快派人来", "还有%d户不肯走", "%d号桥断了！！"), 100+k)
	cadre := n.plainCadre()
	switch kind := n.rng.IntN(10); {
	case kind < 4:
		before := oneOf(n.rng, "", "收到，", "收到 ", "好的，", "1 ", "不在村里，")
		n.at(at, func() { n.cadreTexts(cadre, before, news) })
	case kind < 6:
		answer := oneOf(n.rng, "收到", "收到。", " 已收到！", "1", "好的")
		n.at(at, func() { n.cadreAnswers(k, answer) })
	case kind < 7:
		n.at(at, func() { n.cadreRings(cadre) })
	default:
		from := oneOf(n.rng, fmt.Sprintf("170000000%02d", k), volunteersOf(n.rng.IntN(floodBoxes), 4)[n.rng.IntN(4)].number)
		words := oneOf(n.rng, "", "我去，", "2 ") + news
		n.at(at, func() {
			n.sendsText(from, words)
			n.expect(fmt.Sprintf("%s texts %q", from, words), "in an incident, or on his village's row", func() bool {
				return n.inIncident(news) || n.people[from] != nil && n.onRow(n.people[from].home, news)
			})
		})
	}
}

func (n *night) cadreTexts(p *inhabitant, before, news string) {
	n.sendsText(p.number, before+news)
	n.expect(fmt.Sprintf("%s of %s texts %q", p, p.village, before+news), "on the village's row while the warning is open", func() bool {
		return n.onRow(p.village, news) || !n.warning.open && n.inIncident(news)
	})
}

// cadreAnswers has one of those answer who have had the warning's latest text and have said nothing yet.
func (n *night) cadreAnswers(k int, answer string) {
	if !n.warning.open || n.modemSince.IsZero() {
		return
	}
	var asked []*inhabitant
	for _, row := range n.roll().Rows {
		for _, one := range row.People {
			p := n.people[one.Phone]
			if one.Answer == "" && p.home == post && hasOneWarning(p) && n.textedSince(p, n.warning.asked.Add(time.Minute)) {
				asked = append(asked, p)
			}
		}
	}
	if len(asked) == 0 {
		return
	}
	p, round := asked[k%len(asked)], n.warning.asked
	n.sendsText(p.number, answer)
	n.expect(fmt.Sprintf("%s of %s texts %q", p, p.village, answer), "as his answer", func() bool {
		answered := slices.ContainsFunc(n.rowOf(p.village).People, func(one api.WarningPerson) bool { return one.Phone == p.number && one.Answer != "" })
		return answered || n.warning.asked != round
	})
}

// cadreRings has somebody ring the line after he has answered.
func (n *night) cadreRings(p *inhabitant) {
	before := n.rowOf(p.village)
	answered := slices.ContainsFunc(before.People, func(one api.WarningPerson) bool { return one.Phone == p.number && one.Answer != "" })
	if !n.warning.open || !answered || n.lineSince.IsZero() {
		return
	}
	n.gateway.onCall(n.t.Context(), "0"+p.number)
	n.expect(fmt.Sprintf("%s of %s rings the line", p, p.village), "on the village's row", func() bool { return callsOn(n.rowOf(p.village)) > callsOn(before) })
}

func callsOn(row api.WarningRow) (calls int) {
	for _, r := range row.Replies {
		if r.Way == api.ByCall && !r.Read {
			calls += r.Times
		}
	}
	return calls
}

// planLifeline has an old woman ring the line, in one of the spellings that gateways use, or text. The desk confirms some of these
// alarms, and ends all.
func (n *night) planLifeline(village int, at time.Time) {
	p, about := n.people[lifelineNumber(village)], topic{"emergency", floodVillage(village)}
	spelled, words := oneOf(n.rng, p.number, p.number[4:], p.number[1:], "+86"+p.number[1:], "0086"+p.number[1:]), ""
	if village%2 == 1 {
		spelled, words = oneOf(n.rng, "0", "+86", "0086", "86")+p.number, oneOf(n.rng, "", "", "我去不了", "好的", "1", "救命")
	}
	confirmed, confirmAfter, lasts := n.rng.IntN(2) == 0, time.Until(n.between(5*time.Second, time.Minute)), time.Until(n.between(time.Minute, 6*time.Minute))
	raised := func() bool {
		a := n.alarms[about]
		if a == nil || a.Raised.Place.Words != p.lifeline {
			return false
		}
		if confirmed {
			n.at(time.Now().Add(confirmAfter), func() {
				n.dispatcherDoes(a.ID, &alerts.Confirmed{})
				n.tell("the desk confirms the %s", about)
			})
		}
		n.at(time.Now().Add(lasts), func() {
			n.dispatcherDoes(a.ID, &alerts.StoodDown{})
			n.tell("the desk ends the %s", about)
		})
		return true
	}
	var tries func()
	tries = func() {
		switch {
		case words != "":
			n.sendsText(p.number, words)
			n.expect(fmt.Sprintf("the lifeline %s texts %q", p, words), "as a call for help", raised)
		case n.lineSince.IsZero():
			n.at(time.Now().Add(time.Minute), tries)
		default:
			n.gateway.onCall(n.t.Context(), spelled)
			n.expect(fmt.Sprintf("the lifeline %s rings the line as %s", p, spelled), "as a call for help", raised)
		}
	}
	n.at(at, tries)
}
