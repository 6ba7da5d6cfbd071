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
)

// shows checks the colour of 辛屯村: green, amber, or its state.
func (n *night) shows(want string) {
	n.t.Helper()
	roll, _ := n.warnings.Roll(n.desk, n.id)
	row := roll.Rows[slices.IndexFunc(roll.Rows, func(r api.WarningRow) bool { return r.Village.Name == "辛屯村" })]
	got := row.State
	if got == "answered" {
		got = map[bool]string{false: "green", true: "amber"}[row.LacksWords]
	}
	if got != want {
		n.t.Errorf("the village is %s, want %s: %+v", got, want, row)
	}
}

func (n *night) update() { n.took(n.warnings.Change(n.t.Context(), n.desk, n.id, n.draft)) }

func (n *night) answers(who alerts.Subject, version uint64, answer string) api.WarningView {
	n.t.Helper()
	v, err := n.warnings.Answer(n.t.Context(), who, n.id, api.WarningAnswerRequest{Version: version, Answer: answer, Village: n.draft.Terms.Villages[0]}, "page")
	if err != nil {
		n.t.Fatal(err)
	}
	return v
}

// alone is beforeWarning in a village that has only its cadre.
func (p *post) alone(level string) *night {
	n := p.beforeWarning(level)
	p.change(api.PersonChange{ID: leader, Remove: true})
	return n
}

// another returns a second warning for the same villages.
func (n *night) another(hazard, level string) *night {
	other := &night{post: n.post, desk: n.desk, draft: api.WarningDraft{Terms: n.draft.Terms}}
	other.draft.Terms.Hazard, other.draft.Terms.Level = hazard, level
	return other
}

func TestAKeyWithoutTheWordsIsAmberUntilTheyHaveArrived(t *testing.T) {
	withALine(t, 30, "", func(p *post, _ *gateway) {
		n, his := p.alone("red").send(), p.bell.Listener(cadre).Subject
		n.called(5*time.Second, "1")
		p.acts(cadre, '1')
		n.shows("amber")
		if v := p.warnings.List(his).Warnings[0]; !v.Mine.LacksWords || !p.warnings.Notices()(cadre)[0].LacksWords {
			t.Errorf("his page shows %+v, and does not ask again, or his push does not", v.Mine)
		}
		n.answers(n.desk, 1, "reached")
		n.shows("green")

		n.draft.Terms.Until, n.draft.Terms.Calls = n.draft.Terms.Until+3600, true
		n.update()
		n.shows("green") // the words are the same
		n.draft.Terms.Advice = "改去体育馆"
		n.update()
		n.shows("amber")
		n.answers(his, 2, "got_it") // from a page that has not caught up
		n.shows("amber")
		if v := n.answers(his, 3, "got_it"); v.Mine.LacksWords {
			t.Errorf("his page shows %+v", v.Mine)
		}
		n.shows("green")
		n.called(10*time.Minute, "1")
	})
}

func TestWhoPressesOneIsTextedNextAndAgainAfterASlightChange(t *testing.T) {
	withALine(t, 30, "modem", func(p *post, _ *gateway) {
		p.module.SetDelay(5 * time.Second)
		n := p.warnAll("red", 3).send()
		p.wait(5 * time.Second)
		last := alerts.PersonID(fmt.Sprint("c0", len(allVillages)-1))
		p.acts(last, '1')
		p.gets(last, 45*time.Second, "洪水红色预警。")
		if texted := p.cadresTexted(3); len(texted) > 5 {
			t.Errorf("%d were texted by then", len(texted))
		}
		n.draft.Terms.Advice = "改去体育馆"
		n.update()
		if got := p.gets(last, 45*time.Second, "洪水红色预警有更新。"); strings.Contains(fmt.Sprint(got), "请回复") {
			t.Errorf("he has answered, and reads %q", got)
		}
	})
}

func TestAReplyAnswersOnlyTheWordsThatItsWriterHasHad(t *testing.T) {
	withALine(t, 30, "modem", func(p *post, _ *gateway) {
		n := p.alone("orange").send()
		p.gets(cadre, 20*time.Second, "洪水橙色预警。")
		writes := func(text string) {
			p.phone(cadre).Send(ownNumber, text)
			p.wait(5 * time.Second)
		}
		p.settings.SMSPerDay = new(0)
		p.restart()
		n.draft.Terms.Level, n.draft.Terms.Move = "red", true
		n.update()
		n.called(5*time.Second, "1")
		writes("收到")
		if row := n.is("calling"); len(row.Replies) > 0 {
			t.Errorf("the desk must read %+v", row.Replies)
		}
		p.settings.SMSPerDay = nil
		p.restart()
		p.gets(cadre, 10*time.Second, "洪水红色预警有更新。")
		writes("收到橙色预警")
		n.shows("calling")

		drill, gale := n.another("gale", "red"), n.another("snow", "orange")
		drill.draft.Terms.Drill, drill.draft.Terms.Move, gale.draft.Terms.Move = true, false, false
		drill.send().gets(cadre, 10*time.Second, "洪水红色预警仍然有效，要转移：看好河堤。另有【演练】大风红色预警。")
		gale.send().gets(cadre, 10*time.Second, "洪水红色预警仍然有效，要转移：看好河堤。另有暴雪橙色预警。")
		writes("收到大风演练通知")
		drill.shows("green")
		n.shows("calling")
		writes("收到") // for the gravest
		n.shows("green")
		gale.shows("calling")
		writes("收到")
		gale.shows("green")
	})
}

func TestTheEndOfOneWarningSaysFirstWhatStillHolds(t *testing.T) {
	atThePost(t, func(p *post) {
		n := p.alone("orange")
		n.draft.Terms.Move = true
		double := n.send().another("flood", "orange")
		double.draft.Terms.Advice = "乡里转发"
		double.send().gets(cadre, 20*time.Second, "洪水橙色预警。", "洪水橙色预警。")
		double.step("end")
		p.gets(cadre, 20*time.Second, "洪水橙色预警仍然有效，要转移：看好河堤。另一条洪水橙色预警已解除。")
		if pushed := p.warnings.Notices()(cadre)[1]; strings.Contains(pushed.Title, "解除") || !strings.Contains(pushed.Text, "看好河堤") {
			t.Errorf("he is pushed %+v", pushed)
		}
		n.step("end")
		p.gets(cadre, 10*time.Minute, "洪水橙色预警已解除。")
	})
}

func TestWhoHasAnsweredWithoutATextIsCalledWithTheEnd(t *testing.T) {
	withALine(t, 30, "", func(p *post, g *gateway) {
		g.locked(func() { g.saysEnds = true })
		n := p.beforeWarning("red").send()
		n.another("gale", "yellow").send().called(5*time.Second, "1")
		p.acts(cadre, '1')
		n.step("end")
		p.wait(40 * time.Second) // he does not pick up
		p.restart()
		p.wait(70 * time.Second)
		p.acts(cadre, 'p')
		p.wait(20 * time.Minute)
		p.wasSaid(cadre, "flood..", "over, gale holds.", "over, gale holds.")
		if calls := p.callsTo(leader); len(calls) > 1 {
			t.Errorf("who has not answered gets %v", calls)
		}
	})
	withALine(t, 30, "modem", func(p *post, _ *gateway) {
		p.settings.CallsPerDay = new(0)
		n := p.alone("red")
		p.restart()
		n.send().answers(n.desk, 1, "reached")
		n.step("end")
		p.gets(cadre, 3*time.Minute, "洪水红色预警已解除。") // no station can call
	})
}

func TestAVillageThatIsTakenOutIsToldAndAskedAnewWhenItIsBack(t *testing.T) {
	atThePost(t, func(p *post) {
		n, his := p.alone("orange"), p.bell.Listener(cadre).Subject
		n.add("南石村")
		n.send().gets(cadre, 20*time.Second, "洪水橙色预警。")
		for range 2 {
			n.answers(his, n.draft.Version, "got_it")
			n.shows("green")
			n.draft.Remove = n.draft.Terms.Villages[:1]
			n.update()
			p.gets(cadre, 6*time.Minute, "洪水橙色预警对辛屯村已解除。")
			if page, push := p.warnings.List(his).Warnings, p.warnings.Notices()(cadre); page[0].State != "ended" || !strings.Contains(push[0].Title, "已解除") {
				t.Errorf("his page shows %+v, and he is pushed %+v", page, push)
			}
			n.draft.Remove = nil
			if f, _ := p.warnings.Forecast(n.desk, n.id, n.draft); f.People != 1 {
				t.Errorf("the forecast is %+v", f)
			}
			n.update()
			n.shows("calling")
			p.gets(cadre, 20*time.Second, "洪水橙色预警。")
		}
		p.phone(cadre).Send(ownNumber, "收到")
		p.wait(5 * time.Second)
		n.shows("green")
		if texts := p.phone(township).Inbox(); len(texts) > 3 {
			t.Errorf("the other village has begun anew too: %v", texts)
		}
		n.step("end")
		p.gets(cadre, 10*time.Minute, "洪水橙色预警已解除。")
	})
}

func TestADrillWaitsForTheEndOfARealWarning(t *testing.T) {
	atThePost(t, func(p *post) {
		n := p.warnAll("orange", 1).send()
		p.wait(time.Minute)
		p.module.SetDelay(5 * time.Second)
		drill := n.another("gale", "orange")
		drill.draft.Terms.Drill = true
		n.step("end")
		drill.send().gets("c08", 4*time.Minute, "洪水橙色预警。", "洪水橙色预警已解除", "【演练】")
	})
}

func TestATownshipCallsItsVillagesAgainAndACorrectedNumberIsCalled(t *testing.T) {
	withALine(t, 30, "", func(p *post, _ *gateway) {
		n := p.alone("red")
		p.changeAt(roomtest.Post, api.PersonChange{ID: township, Phone: new("")})
		n.send().called(10*time.Minute, "111")
		n.is("silent")
		n.desk = p.bell.Listener(township).Subject
		n.step("call_again")
		n.is("calling")
		n.called(10*time.Minute, "111111")
		if n.is("silent"); n.draft.Version != 1 {
			t.Errorf("calling again has made version %d", n.draft.Version)
		}
		p.change(api.PersonChange{ID: cadre, Phone: new("13700000009")})
		n.called(10*time.Second, "1111119")
		n.called(10*time.Minute, "111111999")
	})
}
