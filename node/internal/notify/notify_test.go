package notify

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/harness/roomtest"
	"hivemesh/node/internal/host/config"
	"hivemesh/node/internal/host/monitor"
	"hivemesh/node/notifiers"
)

func TestATextThenACallAndTheEndBothWays(t *testing.T) {
	atThePost(t, func(p *post) {
		p.change(api.PersonChange{ID: "vol-lin", Phone: new("13800000002")})
		in := p.Raise(alerts.Raised{Category: "fire", Note: "任秀英家的厨房"})
		p.desk(in, &alerts.CardUpdated{Card: alerts.Card{What: "穿红衣的女孩还在里面"}})
		p.presence.ReportDelivery(in, []api.DeliveryUpdate{
			{Person: "vol-lin", Wave: 1, Rung: alerts.DeliveryReached}, {Person: "vol-gao", Wave: 1, Rung: alerts.DeliverySent, Notifier: api.ByPush},
		})
		p.gets("vol-gao", textAfter)
		p.gets("vol-gao", 10*time.Second, fireText+alerts.Number(in))
		gao := p.phone("vol-gao")
		if gao.Calls() > 0 {
			t.Error("he was called before he could reply")
		}
		p.wait(callAfter)
		gao.PickUp()
		p.wait(2 * time.Second)
		gao.Press('1')
		p.wait(10 * time.Second)
		p.answered(in, "vol-gao", alerts.KindAccepted)
		if got, want := p.steps(in, "vol-gao"), (api.BellSteps{Push: "sent", SMS: "sent", Call: "sent"}); got != want {
			t.Errorf("the desk sees %+v", got)
		}
		gao.Dial(ownNumber)
		p.wait(10 * time.Second)
		if heard := gao.Heard(); heard[len(heard)-1] != callReturned {
			t.Errorf("he returned the call, and heard %q", heard)
		}
		p.wait(10 * time.Second)
		p.phone("vol-lin").Dial(ownNumber)
		p.wait(10 * time.Second)
		if len(p.rings) != 2 || <-p.rings != "13800000001" || <-p.rings != "13800000002" {
			t.Error("a ring that is no answer was not passed on")
		}
		p.restart() // and nobody is rung twice, nor forgotten
		p.gets("vol-gao", time.Minute)
		p.desk(in, &alerts.StoodDown{})
		p.gets("vol-gao", 8*time.Second, fireOver)
		gao.PickUp()
		p.gets("vol-gao", time.Minute)
		if heard := gao.Heard(); gao.Calls() != 2 || !strings.Contains(heard[0], "火情，辛屯村。能去请按1") || !strings.Contains(heard[len(heard)-1], "已结束") {
			t.Errorf("%d calls said %q", gao.Calls(), heard)
		}
		if p.gets("vol-lin", 0); p.phone("vol-lin").Calls() > 0 {
			t.Error("somebody whose page has the alarm was called")
		}
	})
}

func TestACallEndsWhenHeAnswersByText(t *testing.T) {
	atThePost(t, func(p *post) {
		p.Raise(alerts.Raised{Category: "fire"})
		gao := p.phone("vol-gao")
		p.wait(textAfter + callAfter + 12*time.Second)
		if _, rings := gao.Ringing(); !rings {
			t.Fatal("his telephone does not ring")
		}
		gao.Send(ownNumber, "1")
		p.wait(8 * time.Second)
		if _, rings := gao.Ringing(); rings {
			t.Error("he has answered, and still holds the line")
		}
	})
}

func TestWithTwoAlarmsABareDigitIsAskedBack(t *testing.T) {
	atThePost(t, func(p *post) {
		first := p.Raise(alerts.Raised{Category: "fire", Grade: alerts.Grade2})
		p.gets("vol-gao", 20*time.Second, fireText)
		second := p.Raise(alerts.Raised{Category: "missing"})
		if got := p.gets("vol-gao", 20*time.Second, "【蜂巢报警】有人走失"); !strings.Contains(got[0], "回21我去，回22去不了") {
			t.Errorf("the second text has no code: %s", got[0])
		}
		gao := p.phone("vol-gao")
		gao.Send(ownNumber, "1")
		i, _ := p.View.Shown(first)
		which := i.RaisedAt.In(alerts.ChinaTime).Format("15点04分") + "报的（#" + alerts.Number(first)[4:] + "）。" // two may have one title
		p.gets("vol-gao", 10*time.Second, "您的回复还没有记下。"+fire+"：回11我去，回12去不了，"+which)
		p.answered(first, "vol-gao", "")
		p.answered(second, "vol-gao", "")
		gao.Send(ownNumber, "１２")
		gao.Send(ownNumber, "21 我去。")
		p.network.Phone("13700000000").Send(ownNumber, "11")
		p.gets("vol-gao", 10*time.Second, "【蜂巢报警】有人走失，请协助寻找（辛屯村）：已记下")
		p.answered(first, "vol-gao", alerts.KindDeclined)
		p.answered(second, "vol-gao", alerts.KindAccepted)
		p.desk(first, &alerts.StoodDown{})
		p.gets("vol-gao", 10*time.Second, fire+"：这一起已结束（#"+alerts.Number(first)[4:]+"）。您答应前往的另一起（#"+alerts.Number(second)[4:])
		gao.Send(ownNumber, "去不了")
		p.gets("vol-gao", 10*time.Second)
		p.answered(second, "vol-gao", alerts.KindDeclined)
	})
}

func TestReplies(t *testing.T) {
	for text, want := range map[string]string{
		"1": "0 true", " 我去！": "0 true", "回1": "0 true", "2": "0 false", "我去不了": "0 false", "31": "3 true", "122": "12 false", "1我去": "0 true",
		"": "", "3": "", "1去不了": "", "110": "", "13800000001": "", "不知道去不去": "",
	} {
		got := ""
		if r := readReply(text); max(r.digit, r.goes) != unsaid {
			got = fmt.Sprint(r.code, max(r.digit, r.goes) == yes)
		}
		if got != want {
			t.Errorf("%q is read as %q, want %q", text, got, want)
		}
	}
}

func TestOnlyAnAcknowledgementIsAPlainReply(t *testing.T) {
	for _, text := range []string{"好的", "好的，谢谢！", "收到", " OK ", "我知道了", "嗯嗯", "1 马上到", "去不了", "辛苦了"} {
		if readReply(text).more {
			t.Errorf("%q would raise an alarm", text)
		}
	}
	for _, text := range []string{"救命", "", "？", "啊啊啊", "不好了", "我不行了", "好疼", "好的，我摔倒了", "快来", "来", "110", "1", "到了，有人被困"} {
		if readReply(text).onlyPolite() {
			t.Errorf("%q would reach nobody", text)
		}
	}
}

// volunteers adds people to 辛屯村.
func (p *post) volunteers(n int) (ids []alerts.PersonID) {
	var all []api.PersonChange
	for k := range n {
		ids = append(ids, alerts.PersonID(fmt.Sprintf("a-%02d", k)))
		all = append(all, api.PersonChange{ID: ids[k], Name: new("志愿者"), Phone: new(fmt.Sprint(13600000000 + k)), Grants: &[]alerts.Grant{{Role: alerts.Volunteer}}})
	}
	p.change(all...)
	return ids
}

func (p *post) count(ids []alerts.PersonID) (texts, calls int) {
	for _, id := range ids {
		texts, calls = texts+len(p.phone(id).Inbox()), calls+p.phone(id).Calls()
	}
	return texts, calls
}

func TestOneCardTextsTwentyAndCallsThreeWithinItsBudget(t *testing.T) {
	atThePost(t, func(p *post) {
		p.settings.SMSPerDay = new(25)
		p.restart()
		ids := p.volunteers(30)
		in := p.Raise(alerts.Raised{Category: "fire"})
		p.wait(5 * time.Minute)
		if texts, calls := p.count(ids); texts != maxTexts || calls != maxCalls {
			t.Errorf("%d texts and %d calls", texts, calls)
		}
		if first, last := p.steps(in, ids[0]), p.steps(in, ids[29]); first.Call != api.BellNoAnswer || last.SMS != api.BellNotNearest || p.steps(in, "vol-lin").SMS != api.BellNoNumber {
			t.Errorf("the desk sees %+v and %+v", first, last)
		}
		p.restart()
		second := p.Raise(alerts.Raised{Category: "missing"})
		p.wait(time.Minute)
		if texts, _ := p.count(ids); texts != 25 || p.steps(second, ids[5]).SMS != api.BellBudget || len(p.notifier.troubles()) != 1 {
			t.Errorf("%d texts on a budget of 25; the desk sees %+v, the operator %q", texts, p.steps(second, ids[5]), p.notifier.troubles())
		}
		p.desk(in, &alerts.StoodDown{})
		p.wait(time.Minute)
		if texts, _ := p.count(ids); texts != 25+maxTexts {
			t.Errorf("%d texts with the ends, which no budget holds back", texts)
		}
	})
}

func TestEverydayTasksLeaveHalfTheBudgetToAlarms(t *testing.T) {
	atThePost(t, func(p *post) {
		p.settings.SMSPerDay = new(2)
		p.restart()
		for _, category := range []string{"public_facility", "service"} {
			p.desk(p.Raise(alerts.Raised{Category: category}), &alerts.Assigned{Person: "vol-gao"})
		}
		p.gets("vol-gao", time.Minute, "【蜂巢任务】派你前往：")
		p.Raise(alerts.Raised{Category: "fire"})
		p.gets("vol-gao", 20*time.Second, fire)
	})
}

func TestWhatWaitsIsDroppedOnceEnoughAreComing(t *testing.T) {
	atThePost(t, func(p *post) {
		p.module.SetDelay(5 * time.Second)
		ids := p.volunteers(20)
		in := p.Raise(alerts.Raised{Category: "missing"})
		p.wait(30 * time.Second)
		for _, id := range []alerts.PersonID{"vol-lin", "inf-he", "leader-zhang"} {
			p.Record(roomtest.Box, id, in, &alerts.Responded{Step: alerts.KindAccepted})
		}
		p.wait(5 * time.Minute)
		if texts, _ := p.count(ids); texts == 0 || texts > 4 || p.steps(in, ids[10]).SMS != api.BellEnough {
			t.Errorf("%d others were texted; the desk sees %+v", texts, p.steps(in, ids[10]))
		}
		p.desk(in, &alerts.Assigned{Person: "vol-gao"})
		p.gets("vol-gao", 40*time.Second, "【蜂巢报警】派你前往：有人走失")
	})
}

func TestARosterOverridesQuietHours(t *testing.T) {
	atThePost(t, func(p *post) {
		p.change(api.PersonChange{ID: "vol-gao", Rest: &alerts.Rest{QuietFrom: 22 * 60, QuietUntil: 9 * 60}}) // it is eight in the morning
		in := p.Raise(alerts.Raised{Category: "fire", Grade: alerts.Grade2})
		i, _ := p.View.Shown(in)
		hasBell := func() bool {
			return slices.ContainsFunc(p.presence.Candidates(i), func(c alerts.Candidate) bool { return c.Person == "vol-gao" && c.Bell })
		}
		if p.gets("vol-gao", time.Minute); p.steps(in, "vol-gao").SMS != alerts.RestQuietHours || hasBell() {
			t.Errorf("the desk sees %+v, and a bell: %v", p.steps(in, "vol-gao"), hasBell())
		}
		now := time.Now()
		p.change(api.PersonChange{ID: "vol-gao", Grants: &[]alerts.Grant{{Role: alerts.AuxiliaryPolice}}})
		p.desk(alerts.DirectoryID, &alerts.RosterPlanned{
			Post: roomtest.Post, From: now, Until: now.Add(time.Hour), Slots: []alerts.Slot{{Person: "vol-gao", Duty: alerts.DutyPatrol, From: now, Until: now.Add(time.Hour)}},
		})
		if p.gets("vol-gao", 15*time.Second, fireText); !hasBell() {
			t.Error("on his shift he does not count as reachable")
		}
	})
}

// The desk finds that the fire is elsewhere, and then that it is domestic violence, of which only the police may know.
func TestCorrectionsReachTheTelephoneAndTellNoMoreThanIsAllowed(t *testing.T) {
	atThePost(t, func(p *post) {
		p.change(api.PersonChange{ID: "vol-lin", Phone: new("13800000002"), Grants: &[]alerts.Grant{{Role: alerts.AuxiliaryPolice}}})
		in := p.Raise(alerts.Raised{Category: "fire", Grade: alerts.Grade2})
		p.gets("vol-gao", time.Minute, fireText)
		p.gets("vol-lin", 0, fireText)
		p.Record(roomtest.Box, "vol-gao", in, &alerts.Responded{Step: alerts.KindAccepted})
		correct := func(b *alerts.Corrected) {
			synctest.Wait()
			i, _ := p.View.Shown(in)
			p.Rules.CompleteCorrected(b, i)
			p.desk(in, b)
		}
		correct(&alerts.Corrected{Place: &alerts.Place{Grid: "zhangyong", Point: p.County.PlaceOf("zhangyong")}})
		p.gets("vol-gao", time.Minute, "【蜂巢报警】事由或地点已更正：附近发生火情（张永村）。https://")
		p.read["vol-lin"] = len(p.phone("vol-lin").Inbox())
		correct(&alerts.Corrected{Category: "domestic_violence"})
		p.gets("vol-gao", time.Minute, "【蜂巢报警】附近发生火情（张永村）：您不用去了。")
		p.gets("vol-lin", 0, "【蜂巢报警】警情。回1我去")
		p.desk(in, &alerts.StoodDown{})
		p.gets("vol-lin", time.Minute, "【蜂巢报警】警情：报警已结束，请返回。")
	})
}

func TestAReplyFollowsAMerge(t *testing.T) {
	atThePost(t, func(p *post) {
		twin, whole := p.Raise(alerts.Raised{Category: "fire", Grade: alerts.Grade2}), p.Raise(alerts.Raised{Category: "emergency", Grade: alerts.Grade2})
		p.gets("vol-gao", 20*time.Second, fireText[:20], "【蜂巢报警】")
		p.desk(twin, &alerts.Merged{Into: whole})
		p.gets("vol-gao", 10*time.Second)
		p.phone("vol-gao").Send(ownNumber, "1")
		p.wait(10 * time.Second)
		p.answered(whole, "vol-gao", alerts.KindAccepted)
	})
}

func TestTheContactsFileComesBeforeTheRegister(t *testing.T) {
	contacts := filepath.Join(t.TempDir(), "contacts.yaml")
	if err := os.WriteFile(contacts, []byte("people:\n  vol-gao: {sms: '+8613700000009'}\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	atThePost(t, func(p *post) {
		p.settings.Contacts = contacts
		p.restart()
		p.Raise(alerts.Raised{Category: "fire"})
		p.wait(20 * time.Second)
		if listed, registered := p.network.Phone("13700000009").Inbox(), p.network.Phone("13800000001").Inbox(); len(listed) != 1 || len(registered) != 0 {
			t.Errorf("%d texts to the file's number, %d to the register's", len(listed), len(registered))
		}
	})
	synctest.Test(t, func(t *testing.T) {
		p := newPost(t, roomtest.Box)
		p.settings.Contacts = contacts
		if err := p.start(); err == nil || !strings.Contains(err.Error(), "posts and centres only") {
			t.Errorf("a village with a contacts file: %v", err)
		}
	})
}

func TestAMistakeInOneChannelStopsNoOther(t *testing.T) {
	atThePost(t, func(p *post) {
		gone := p.Dir + "/gone"
		p.settings = config.Notifiers{SMS: "modem", Robots: []string{gone}, Webhook: "https://pager.example", Secret: gone, Loudspeaker: []string{gone}}
		p.restart()
		if got, want := p.notifier.settingTroubles(), Check(p.settings); len(want) != 3 || len(got) != 1 || got[0].Detail != (monitor.Trouble{}).With(want...).Detail {
			t.Errorf("the warnings are %q", got)
		}
		p.Raise(alerts.Raised{Category: "fire"})
		p.gets("vol-gao", 20*time.Second, fireText)
	})
}

// Rules or roles have changed. His page no longer has the alarm, so he must not be sent there.
func TestAnAlarmThatIsHiddenFromHimEndsForSomebodyWhoWasTexted(t *testing.T) {
	atThePost(t, func(p *post) {
		p.Raise(alerts.Raised{Category: "fire"})
		p.gets("vol-gao", 20*time.Second, fireText)
		p.change(api.PersonChange{ID: "vol-gao", Grants: &[]alerts.Grant{{Role: alerts.Reporter}}})
		p.gets("vol-gao", 10*time.Second, fire+"：您不用去了。")
	})
}

// takesBack presses 按错了 for the latest event of a kind.
func (p *post) takesBack(in alerts.IncidentID, kind alerts.Kind) {
	p.t.Helper()
	i, _ := p.View.Shown(in)
	for _, l := range slices.Backward(i.Log) {
		if l.Event.Kind == kind {
			if _, err := p.Door.Do(p.t.Context(), p.Subject("disp-li"), in, "", nil, &alerts.TakenBack{Event: l.Event.ID}); err != nil {
				p.t.Fatal(err)
			}
			return
		}
	}
}

// One of the two may see the alarm without his order, and one may not. Both were once told that it was over.
func TestWhoWasSentByMistakeIsNotToldThatTheAlarmIsOver(t *testing.T) {
	for _, role := range []alerts.Grant{{Role: alerts.Volunteer}, {Role: alerts.Mediator}} {
		atThePost(t, func(p *post) {
			p.changeAt("zhangyong", api.PersonChange{ID: "far", Name: new("远处的人"), Phone: new("13800000002"), Grants: &[]alerts.Grant{role}})
			in := p.Raise(alerts.Raised{Category: "fire", Grade: alerts.Grade2})
			p.desk(in, &alerts.Assigned{Person: "far"})
			p.gets("far", 30*time.Second, "【蜂巢报警】派你前往：")
			p.takesBack(in, alerts.KindAssigned)
			p.gets("far", 10*time.Second, fire+"：您不用去了。")
		})
	}
}

// The same text again would read like a late copy. Somebody who is at another alarm by now is told, but not called.
func TestWhoWasToldOfAMistakenEndIsToldThatItIsNotOver(t *testing.T) {
	atThePost(t, func(p *post) {
		p.change(api.PersonChange{ID: "vol-lin", Phone: new("13800000002")})
		in := p.Raise(alerts.Raised{Category: "fire", Grade: alerts.Grade2})
		p.desk(in, &alerts.WaveCalled{Number: 2, Ring: 1000, To: []alerts.PersonID{"vol-lin"}})
		p.gets("vol-gao", 30*time.Second, fireText)
		p.gets("vol-lin", 0, "【蜂巢报警】点名请你：")
		crash := p.Raise(alerts.Raised{Category: "traffic", Grade: alerts.Grade3})
		p.Record(roomtest.Box, "vol-gao", in, &alerts.Responded{Step: alerts.KindAccepted})
		p.Record(roomtest.Box, "vol-lin", crash, &alerts.Responded{Step: alerts.KindAccepted})
		p.desk(in, &alerts.Cancelled{Reason: "误报"})
		p.gets("vol-gao", 20*time.Second, fireOver)
		p.gets("vol-lin", 0, fire+"：这一起已结束")

		p.takesBack(in, alerts.KindCancelled)
		p.gets("vol-gao", time.Minute, "【蜂巢报警】报警没有结束。附近发生火情（辛屯村）。拨打119")
		p.gets("vol-lin", 0, fire+"：这一起没有结束（#"+alerts.Number(in)[4:]+"）。您答应前往的另一起")
		p.desk(in, &alerts.StoodDown{})
		p.gets("vol-gao", 20*time.Second, fireOver)
		p.gets("vol-lin", 0, fire+"：这一起已结束")
	})
}

// A webhook's receiver drops a message with an id that it has seen, and the id is made of these fields.
func TestTheEndAfterAMistakenOneIsANewMessage(t *testing.T) {
	atThePost(t, func(p *post) {
		p.settings.SMSPerDay, p.settings.CallsPerDay = new(0), new(0)
		p.restart()
		webhook := p.listen(api.ByWebhook)
		in := p.Raise(alerts.Raised{Category: "fire", Grade: alerts.Grade2})
		p.wait(time.Minute)
		p.desk(in, &alerts.Cancelled{Reason: "误报"})
		p.wait(time.Minute)
		p.takesBack(in, alerts.KindCancelled)
		p.wait(time.Minute)
		p.desk(in, &alerts.StoodDown{})
		p.wait(time.Minute)
		ends := slices.DeleteFunc(webhook(), func(m notifiers.Message) bool { return !m.Ended || m.Person != "vol-gao" })
		if len(ends) != 2 || ends[0].Wave == ends[1].Wave && ends[0].Key == ends[1].Key {
			t.Errorf("the ends are %+v", ends)
		}
	})
}

func TestATextSaysThatSomebodyIsHurt(t *testing.T) {
	atThePost(t, func(p *post) {
		in := p.Raise(alerts.Raised{Category: "traffic", Grade: alerts.Grade2})
		if _, err := p.Door.Do(p.t.Context(), p.Subject("disp-li"), in, "", nil, &alerts.Described{Answers: map[string]string{"hurt": "yes"}}); err != nil {
			p.t.Fatal(err)
		}
		p.gets("vol-gao", 20*time.Second, "【蜂巢报警】附近出车祸了（辛屯村）。有人受伤。拨打122")
	})
}

func TestABundleHasNoPasswordOfANotifier(t *testing.T) {
	running := []string{"play", "--token", "s3cret"}
	cfg := config.Station{Notifiers: config.Notifiers{Webhook: "https://hive:s3cret@pager.example/s3cret?key=s3cret", Loudspeaker: running, DutyNumber: "13800000000"}}
	line := &config.SIP{Login: "03166620119", Number: "03166620119"}
	cfg.Notifiers.SIP = line
	hideSecrets(&cfg)
	if strings.Contains(fmt.Sprint(cfg.Notifiers.SIP), line.Number) || line.Login != "03166620119" {
		t.Errorf("a bundle has %+v, the station %+v", cfg.Notifiers.SIP, line)
	}
	if got := cfg.Notifiers; got.Webhook != "https://pager.example" || got.DutyNumber != monitor.LeftOut || !slices.Equal(got.Loudspeaker, []string{"play", monitor.LeftOut}) {
		t.Errorf("a bundle has %+v", got)
	}
	if running[1] != "--token" {
		t.Errorf("the running station's command is now %q", running)
	}
}
