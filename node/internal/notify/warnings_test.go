package notify

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/harness/roomtest"
	"hivemesh/node/internal/host/config"
)

// The responsible people of 辛屯村, and the township's person.
const (
	cadre    alerts.PersonID = "cadre-tian"
	leader   alerts.PersonID = "leader-zhang"
	township alerts.PersonID = "township-qi"
)

// night is a warning for 辛屯村.
type night struct {
	*post
	desk  alerts.Subject
	draft api.WarningDraft
	id    string
}

func (p *post) beforeWarning(level string) *night {
	p.change(api.PersonChange{ID: cadre, Phone: new("13700000001")}, api.PersonChange{ID: leader, Phone: new("13700000002")})
	p.changeAt(roomtest.Post, api.PersonChange{ID: township, Phone: new("13700000003")})
	p.wait(5 * time.Second)
	n := &night{post: p, desk: p.bell.Listener("disp-li").Subject, draft: api.WarningDraft{Terms: alerts.WarningTerms{
		Hazard: "flood", Level: level, Issuer: "县防指", Advice: "看好河堤", Until: time.Now().Add(24 * time.Hour).Unix(),
	}}}
	n.add("辛屯村")
	return n
}

func (n *night) add(village string) {
	all, _ := n.warnings.Villages(n.desk)
	n.draft.Terms.Villages = append(n.draft.Terms.Villages, all[slices.IndexFunc(all, func(v api.WarningVillage) bool { return v.Name == village })].ID)
}

func (n *night) took(v api.WarningView, err error) *night {
	n.t.Helper()
	if err != nil {
		n.t.Fatal(err)
	}
	n.id, n.draft.Version = v.ID, v.Version
	return n
}

func (n *night) send() *night { return n.took(n.warnings.Send(n.t.Context(), n.desk, n.draft)) }

func (n *night) step(step string) {
	n.took(n.warnings.Step(n.t.Context(), n.desk, n.id, api.WarningStep{Version: n.draft.Version, Step: step}))
}

// is checks the village's state, and returns its row.
func (n *night) is(state string) api.WarningRow {
	n.t.Helper()
	roll, err := n.warnings.Roll(n.desk, n.id)
	if err != nil || roll.Rows[0].State != state {
		n.t.Fatalf("the roll is %+v (%v), want the village %s", roll.Rows, err, state)
	}
	return roll.Rows[0]
}

// called checks whom the line has called so far, by the last digits of their numbers.
func (n *night) called(after time.Duration, want string) {
	n.t.Helper()
	n.wait(after)
	got := ""
	n.gateway.locked(func() {
		for _, c := range n.gateway.calls {
			got += c.to[len(c.to)-1:]
		}
	})
	if got != want {
		n.t.Fatalf("the line has called %q, want %q", got, want)
	}
}

func TestSilenceCallsAgainThenTheNextPersonThenTheTownship(t *testing.T) {
	withALine(t, 30, "", func(p *post, _ *gateway) {
		n := p.beforeWarning("red").send()
		n.called(90*time.Second, "1")
		n.called(30*time.Second, "11")
		n.called(30*time.Second, "112")
		p.restart() // during a call, which is not held against him
		n.called(200*time.Second, "1122122")
		n.is("calling")
		n.called(50*time.Second, "11221223")
		if row := n.is("silent"); row.Ring.Name != "齐主任" || row.People[0].Tries != 3 || row.People[1].Last != "no_answer" {
			p.t.Errorf("the row is %+v, ring %+v", row, row.Ring)
		}
		if own, _ := p.warnings.Roll(p.bell.Listener(township).Subject, n.id); own.Rows[0].Ring.Name != "田守业" {
			p.t.Errorf("齐主任 is told to ring %s", own.Rows[0].Ring.Name)
		}
		p.wasSaid(township, "silent.")
		p.acts(township, '1')
		n.called(10*time.Minute, "11221223")
		n.is("silent") // the township is not the village

		n.step("call_again")
		n.called(3*time.Second, "112212231")
		n.is("calling")
		p.acts(cadre, '2')
		n.called(2*time.Second, "1122122312")
		p.acts(leader, 'p')
		n.step("call_again") // which does not hang up on him
		p.wait(3 * time.Second)
		n.is("calling") // he has only listened
		p.acts(leader, '1')
		if a := n.is("answered").Answer; a.By != "张福来" || a.Way != api.ByCall {
			p.t.Errorf("the answer is %+v", a)
		}
		p.change(api.PersonChange{ID: leader, Remove: true})
		n.called(10*time.Minute, "1122122312")
		n.is("answered")
	})
}

// A township's person who had answered for a village without anybody was once not told of those that fell silent later.
func TestTheTownshipIsCalledAgainAboutFurtherVillages(t *testing.T) {
	withALine(t, 30, "", func(p *post, _ *gateway) {
		n := p.beforeWarning("red")
		p.change(api.PersonChange{ID: leader, Remove: true})
		n.add("南石村")
		n.send().wait(5 * time.Second)
		p.gateway.locked(func() {
			slices.SortFunc(p.gateway.calls, func(a, b *lineCall) int { return strings.Compare(a.to, b.to) })
		}) // they begin at once
		n.called(0, "13")
		p.acts(township, '1')
		n.called(4*time.Minute, "1311")
		n.called(time.Minute, "13113")
		p.acts(township, '1')
		n.called(20*time.Minute, "13113")
	})
}

// Tries once counted from the time of a person's answer, and the latest answer by the clock stood.
func TestABoxWithAWrongClockChangesNeitherTriesNorAnswers(t *testing.T) {
	for _, off := range []time.Duration{time.Hour, -time.Hour} {
		withALine(t, 30, "", func(p *post, _ *gateway) {
			n := p.beforeWarning("red")
			p.change(api.PersonChange{ID: leader, Remove: true})
			n.add("南石村")
			n.send().wait(4 * time.Minute) // the township's third call about 南石村 has ended
			says := func(who alerts.PersonID, answer string, own, told []string) {
				body := &alerts.WarningAnswered{Warning: n.id, Version: 1, Villages: own, Told: told, Answer: answer, Way: "page"}
				e := p.Event(roomtest.Box, who, alerts.DirectoryID, body)
				e.At = e.At.Add(off)
				p.Judge(e)
			}
			says(township, "got_it", nil, n.draft.Terms.Villages[1:])
			says(cadre, "away", n.draft.Terms.Villages[:1], nil)
			p.wait(20 * time.Minute)
			if calls := len(p.callsTo(township)); calls != 6 {
				p.t.Errorf("clock off by %v: the township has had %d calls, want 3 about each village", off, calls)
			}
			v, err := p.warnings.Answer(p.t.Context(), p.bell.Listener(cadre).Subject, n.id, api.WarningAnswerRequest{Version: 1, Answer: "got_it"}, "page")
			if err != nil || v.Mine.Answer != "got_it" {
				p.t.Errorf("clock off by %v: he is back, and his page shows %+v (%v)", off, v.Mine, err)
			}
		})
	}
}

// A gateway without credit stays registered. It once used up all tries while the modem stood idle.
func TestTheModemCallsWhomTheGatewayRefuses(t *testing.T) {
	withALine(t, 30, "modem", func(p *post, g *gateway) {
		g.locked(func() { g.refuses = true })
		p.beforeWarning("red").send().wait(10 * time.Minute)
		for _, who := range []alerts.PersonID{cadre, leader, township} {
			if p.phone(who).Calls() == 0 {
				p.t.Errorf("the telephone of %s has never rung", who)
			}
		}
	})
	withALine(t, 30, "", func(p *post, g *gateway) {
		g.locked(func() { g.refuses = true })
		n := p.beforeWarning("red").send()
		n.called(10*time.Second, "")
		g.locked(func() { g.refuses = false })
		n.called(time.Minute, "1") // without a modem, the line tries again
	})
}

func TestAnAlarmTakesTheLineFromAWarning(t *testing.T) {
	withALine(t, 1, "", func(p *post, _ *gateway) {
		n := p.beforeWarning("red")
		p.change(api.PersonChange{ID: "vol-gao", Phone: new("13800000009")}, api.PersonChange{ID: leader, Phone: new("")},
			api.PersonChange{ID: cadre, Rest: &alerts.Rest{AwayUntil: time.Now().Add(time.Hour)}}) // which holds for alarms only
		n.send().called(5*time.Second, "1")
		p.Raise(alerts.Raised{Category: "fire"})
		n.called(dialled+time.Second, "19")
		p.acts("vol-gao", '2')
		n.called(8*time.Second, "191")
		if tries := n.is("calling").People[0].Tries; tries != 0 {
			p.t.Errorf("the call that gave way counts as %d tries", tries)
		}
		if used := p.notifier.budget.Used[byLine]; used != 1 {
			p.t.Errorf("the day's budget counts %d calls, want the alarm's alone", used)
		}
	})
}

func TestAWarningStaysWithinItsBudgetAndSaysSo(t *testing.T) {
	withALine(t, 30, "", func(p *post, _ *gateway) {
		p.settings = config.Notifiers{SIP: &config.SIP{Lines: 30, PerWarning: new(1)}}
		p.restart()
		n := p.beforeWarning("red")
		f, err := p.warnings.Forecast(n.desk, "", n.draft)
		if got := fmt.Sprint(f.People, f.Unreached, err); got != "2 [{张福来 辛屯村 budget}] <nil>" {
			p.t.Errorf("the forecast is %s", got)
		}
		n.send().called(10*time.Minute, "1")
		if row := n.is("silent"); row.People[1].Last != "no_way" || row.Ring.Name != "田守业" {
			p.t.Errorf("the row is %+v, ring %+v", row, row.Ring)
		}
	})
}

// Under red with nothing to call by, the desk once read that nobody could be reached, and calling again sent nothing.
func TestWhereNoStationCanCallAWarningIsTextedAgain(t *testing.T) {
	atThePost(t, func(p *post) {
		const red = "洪水红色预警。"
		p.settings.CallsPerDay = new(0)
		p.restart()
		n := p.beforeWarning("red")
		n.draft.Terms.Move = true
		if f, _ := p.warnings.Forecast(n.desk, "", n.draft); f.Modems != 1 || f.Seconds == 0 || len(f.Unreached) != 2 {
			p.t.Errorf("the forecast is %+v", f)
		}
		if got := n.send().gets(leader, 150*time.Second, red); !strings.Contains(fmt.Sprint(got), "转移") {
			p.t.Errorf("%q gives no order to move", got)
		}
		if row := n.is("silent"); row.People[1].Last != "texted" {
			p.t.Errorf("the people are %+v", row.People)
		}
		p.gets(township, 10*time.Second, red+"1个村没叫应：辛屯村")
		p.gets(leader, 3*time.Minute, red)
		p.gets(leader, 15*time.Minute, red)
		n.step("call_again")
		p.gets(leader, 20*time.Second, red)
		if v := p.warnings.List(n.desk).Warnings[0]; v.ChangedAt != v.IssuedAt {
			p.t.Errorf("calling again has changed the warning: %+v", v)
		}
		n.draft.Terms.Advice = "改去体育馆"
		n.took(p.warnings.Change(p.t.Context(), n.desk, n.id, n.draft))
		if got := p.gets(leader, 30*time.Second, "洪水红色预警有更新。"); !strings.Contains(fmt.Sprint(got), "体育馆") {
			p.t.Errorf("%q lacks the new words", got)
		}
		numbers := api.WarningNumbersRequest{Village: n.draft.Terms.Villages[0], ToMove: 5}
		if v, _ := p.warnings.Count(p.t.Context(), n.desk, n.id, numbers); n.is("answered").Answer.Way != "desk" {
			p.t.Errorf("the warning is %+v", v)
		}
	})
}

func TestSomebodyWhoRingsBackHearsTheWarningAndAnswers(t *testing.T) {
	withALine(t, 30, "", func(p *post, g *gateway) {
		n := p.beforeWarning("red").send()
		n.called(time.Minute, "1")
		s := g.cfg.OnCall(p.t.Context(), "+8613700000001")
		if heard(s.Say) != "flood." || len(p.rings) > 0 {
			p.t.Fatalf("he hears %q; %d missed calls", heard(s.Say), len(p.rings))
		}
		s.OnKey(true)
		n.is("answered")
		n.called(5*time.Second, "12") // everybody is called once
		n.called(10*time.Minute, "12")
	})
}

func TestAWarningsWaysGrowWithItsLevel(t *testing.T) {
	const orange = "洪水橙色预警有更新。县防指发布，到1月2日08:00：看好河堤。请回复“收到”，不在村里回“不在”。https://post.example/patrol"
	atThePost(t, func(p *post) {
		n := p.beforeWarning("yellow")
		p.change(api.PersonChange{ID: leader, Rest: &alerts.Rest{AwayUntil: time.Now().Add(time.Hour)}})
		change := func(level string) {
			n.draft.Terms.Level = level
			n.took(p.warnings.Change(p.t.Context(), n.desk, n.id, n.draft))
		}
		n.send().gets(cadre, 22*time.Minute)
		if row := n.is("silent"); row.People[1].Last != "resting" {
			p.t.Errorf("the people are %+v", row.People)
		}

		change("orange")
		p.gets(cadre, 20*time.Second, orange)
		p.gets(leader, 0)
		p.phone(cadre).Send(ownNumber, "收到，马上去")
		p.gets(cadre, 6*time.Minute)
		if way := n.is("answered").Answer.Way; way != api.BySMS || p.phone(cadre).Calls() > 0 {
			p.t.Errorf("answered by %s, after %d calls", way, p.phone(cadre).Calls())
		}

		change("red")
		n.is("calling")
		p.gets(leader, 20*time.Second, "洪水红色预警")
		p.phone(cadre).Send(ownNumber, "我不在村里。")
		p.wait(10 * time.Second)
		if row := n.is("calling"); row.People[0].Answer != "away" || p.phone(leader).Calls() != 1 {
			p.t.Errorf("the people are %+v, and the next has had %d calls", row.People, p.phone(leader).Calls())
		}
		n.step("end")
		p.gets(leader, 10*time.Minute, "洪水红色预警已解除。解除时间：1月1日08:28。")
		p.gets(township, 0)
		if form, err := p.warnings.Form(n.desk, n.id); err != nil || form[0].Rows[0][2] != "结束时还在叫" {
			p.t.Errorf("the report has %v (%v)", form, err)
		}
	})
}
