package notify

import (
	"context"
	"fmt"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/notify/lifeline"
)

// watchDesk returns a function that checks what has reached a desk since the last look: "row" and the way for a warning's roll,
// else the words, or "call".
func (p *post) watchDesk() func(want ...string) []lifeline.Message {
	passed, onRows := make(chan lifeline.Message, 20), 0
	p.notifier.cfg.PassOn = func(_ context.Context, m lifeline.Message) (lifeline.Taken, error) {
		passed <- m
		return lifeline.Taken{}, nil
	}
	return func(want ...string) (messages []lifeline.Message) {
		p.t.Helper()
		p.wait(8 * time.Second)
		var got []string
		for _, l := range p.Directory().Log {
			if r, ok := l.Event.Body.(*alerts.WarningReplied); ok {
				got = append(got, "row "+r.Way)
			}
		}
		got, onRows = got[onRows:], len(got)
		onRow := len(got) > 0
		for len(passed) > 0 {
			m := <-passed
			if onRow { // this post never learns that a row is on its disk, so it raises a missed call too
				continue
			}
			if messages = append(messages, m); m.Way == api.ByCall {
				m.Words = "call"
			}
			got = append(got, m.Words)
		}
		if !slices.Equal(got, want) {
			p.t.Fatalf("the desks got %q, want %q", got, want)
		}
		return messages
	}
}

func TestWhatATextSays(t *testing.T) {
	for want, texts := range map[reply][]string{
		{here: yes}:              {"收到", "辛屯村收到", "辛屯 田守业 已收到！", "收到收到", "收到，马上落实", "我村收到，谢谢", "收到👌"},
		{here: yes, more: true}:  {"收到，河堤漏水了，快派人来", "收到河堤漏水了", "收到，不在家的老人怎么办", "收到？", "收到，但是老王不在家"},
		{here: no}:               {"不在", "我不在村里。", "收到，我不在家"},
		{here: no, more: true}:   {"不在村里在县城", "不在家，找张福来", "收到 但是我不在村里"},
		{agrees: true}:           {"好的", "OK", "马上落实", "明白，谢谢"},
		{digit: yes, more: true}: {"1，里面还有人"},
		{goes: no, more: true}:   {"去不了，腿断了"},
		{here: yes, goes: no}:    {"收到，去不了"},
		{code: 2, digit: yes}:    {"２１", "21 马上到"},
		{}:                       {"谢谢", "在路上"},
		{more: true}:             {"辛屯村", "南石村收到", "没收到", "不在了怎么办", "1.5米深", "1、河堤漏水", "2楼着火", "1 个人被困", "去了没人", "回", "。"},
	} {
		for _, text := range texts {
			if got := readReply(text, "辛屯村", "田守业", "辛屯"); got != want {
				t.Errorf("%q is read as %+v, want %+v", text, got, want)
			}
		}
	}
}

func TestANumberWithoutItsAreaCodeFitsEveryLandlineThatEndsInIt(t *testing.T) {
	withALine(t, 1, "", func(p *post, _ *gateway) {
		p.change(api.PersonChange{ID: "vol-gao", Phone: new("03166600004")}, api.PersonChange{ID: "vol-lin", Phone: new("03176600004")},
			api.PersonChange{ID: cadre, Phone: new("6600005")}, api.PersonChange{ID: leader, Phone: new("03176600005")},
			api.PersonChange{ID: "inf-he", Phone: new("13906600004")})
		for _, c := range [][3]string{
			{"", "6600004", "[vol-gao vol-lin]"}, {"+863165550000", "6600004", "[vol-gao]"}, {"01055550000", "6600004", "[vol-gao vol-lin]"},
			{"03165550000", "03186600005", "[cadre-tian]"}, {"03165550000", "03176600005", "[leader-zhang]"},
			{"03175550000", "03176600005", "[cadre-tian leader-zhang]"}, {"13900000000", "03176600005", "[cadre-tian leader-zhang]"},
			{"", "013906600004", "[inf-he]"}, {"", "03186600004", "[]"}, {"", "0004", "[]"}, {"", "", "[]"},
		} {
			p.settings.SIP.Number = c[0]
			var got []alerts.PersonID
			for _, one := range p.notifier.peopleAt(c[1]) {
				got = append(got, one.ID)
			}
			if fmt.Sprint(got) != c[2] {
				t.Errorf("on the line %q, %q is %v, want %s", c[0], c[1], got, c[2])
			}
		}
	})
}

func TestWhatWasAskedLastTakesABareAnswer(t *testing.T) {
	const warned = "洪水橙色预警"
	atThePost(t, func(p *post) {
		n, desk := p.beforeWarning("orange"), p.watchDesk()
		in := p.Raise(alerts.Raised{Category: "fire", Grade: alerts.Grade2})
		p.gets(leader, time.Minute, fire)
		n.send().gets(leader, time.Minute, warned)
		p.phone(leader).Send(ownNumber, "1")
		p.gets(leader, 15*time.Second, tookForWarning+fire+"：回11我去")
		n.is("answered")
		p.answered(in, leader, "")
		p.phone(leader).Send(ownNumber, "2") // the warning has its answer
		desk()
		p.answered(in, leader, alerts.KindDeclined)
		n.is("answered")
	})
	atThePost(t, func(p *post) {
		n, desk := p.beforeWarning("orange"), p.watchDesk()
		n.send().gets(leader, time.Minute, warned)
		in := p.Raise(alerts.Raised{Category: "fire", Grade: alerts.Grade2})
		p.gets(leader, time.Minute, fire)
		p.phone(leader).Send(ownNumber, "1，里面还有人")
		desk("row sms")
		p.answered(in, leader, alerts.KindAccepted)
		p.phone(leader).Send(ownNumber, "好的")
		desk()
		n.is("calling")
		p.phone(leader).Send(ownNumber, "辛屯村收到")
		desk()
		n.is("answered")
	})
}

func TestDuringAWarningWhatIsNoAnswerReachesADesk(t *testing.T) {
	atThePost(t, func(p *post) {
		n, desk := p.beforeWarning("orange"), p.watchDesk()
		says := func(who alerts.PersonID, text string, want ...string) []lifeline.Message {
			p.t.Helper()
			p.phone(who).Send(ownNumber, text)
			return desk(want...)
		}
		if m := says(cadre, "收到", "收到"); m[0].Home.Name != "辛屯村" { // nothing was asked
			t.Errorf("his missed call is at %+v", m[0].Home)
		}
		n.send().wait(time.Minute)
		says(cadre, "我去不了", "row sms")
		says(cadre, "不在")
		says(cadre, "好的")
		n.is("calling")
		says(leader, "收到，去不了", "row sms")
		n.is("answered")
		says(leader, "谢谢")
		says("vol-gao", "好的", "row sms") // he lives there
		p.change(api.PersonChange{ID: leader, Lifeline: new("西街4号")})
		says(leader, "收到")
		says(leader, "收到，我摔倒了", "收到，我摔倒了")
		n.step("end")
		p.wait(2 * time.Hour)
		says(cadre, "收到")
		says(cadre, "桥断了", "桥断了")
	})
}

func TestWordsOfSomebodySummonedToASealedCaseGoToNoRoll(t *testing.T) {
	atThePost(t, func(p *post) {
		n, desk := p.beforeWarning("orange"), p.watchDesk()
		p.change(api.PersonChange{ID: "vol-gao", Grants: &[]alerts.Grant{{Role: alerts.AuxiliaryPolice}}})
		sealed := p.Raise(alerts.Raised{Category: "domestic_violence"})
		n.send().wait(time.Minute)
		p.phone("vol-gao").Send(ownNumber, "她丈夫有刀")
		if m := desk("她丈夫有刀"); m[0].About != sealed || m[0].Home.Place != nil {
			t.Errorf("it is passed on as %+v", m[0])
		}
	})
}

func TestARingIsKeptFromTheDeskOnlyByAnAnswerThatWasOwed(t *testing.T) {
	withALine(t, 30, "", func(p *post, g *gateway) {
		n, desk := p.beforeWarning("red").send(), p.watchDesk()
		rings := func(who alerts.PersonID, presses bool) {
			call, hangUp := context.WithCancel(p.t.Context())
			defer hangUp()
			s := g.cfg.OnCall(call, p.notifier.numberOf(who))
			if synctest.Wait(); presses {
				s.OnKey(true)
			}
		}
		n.called(time.Minute, "1")
		rings(cadre, false)
		desk("row call")
		p.change(api.PersonChange{ID: cadre, Lifeline: new("西街4号")})
		g.cfg.OnCall(p.t.Context(), p.notifier.numberOf(cadre)) // she stays on the line, and presses nothing
		p.wait(keyWithin)
		desk("call")
		rings(cadre, true)
		desk()
		n.is("answered")
		p.change(api.PersonChange{ID: cadre, Lifeline: new("")})
		rings(cadre, true)
		desk("row call")

		n.step("end")
		in := p.Raise(alerts.Raised{Category: "fire"})
		p.wait(time.Minute)
		rings("vol-gao", false)
		if m := desk("call"); m[0].About != in {
			t.Errorf("the desk is not told that he may be returning a call: %+v", m[0])
		}
		p.desk(in, &alerts.StoodDown{})
		p.wait(5 * time.Second)
		rings("vol-gao", false) // and hears that it is over
		desk()
	})
}
