package notify

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/harness/roomtest"
	"hivemesh/node/internal/notify/sipline"
	"hivemesh/node/notifiers"
	"hivemesh/node/notifiers/modem/modemsim"
)

const unconfirmedFire = fire + "。待核实。"

var (
	prankster = alerts.ResidentPerson("prankster")
	neighbour = alerts.ResidentPerson("neighbour")
	smoke     = alerts.InputID("smoke").Person()
)

// police adds auxiliary police to 辛屯村: they hear a resident's alarm at once.
func (p *post) police(n int) []alerts.PersonID {
	ids := p.volunteers(n)
	for _, id := range ids {
		p.change(api.PersonChange{ID: id, Grants: &[]alerts.Grant{{Role: alerts.AuxiliaryPolice}}})
	}
	return ids
}

// report raises an alarm in 辛屯村 as a resident, a lifeline or an input.
func (p *post) report(by alerts.PersonID, category string, change ...func(*alerts.Raised)) alerts.IncidentID {
	p.t.Helper()
	b := &alerts.Raised{Category: category, Place: alerts.Place{Grid: "xinzhuang", Point: p.County.PlaceOf(roomtest.Box)}, Source: alerts.FromInput}
	if by.Resident() {
		b.Source, b.Unconfirmed = alerts.FromResident, true
	}
	p.Rules.CompleteRaised(b, p.Subject(by))
	for _, f := range change {
		f(b)
	}
	in := roomtest.NewID()
	p.Record(roomtest.Box, by, in, b)
	synctest.Wait()
	return in
}

func (p *post) reportTen(by alerts.PersonID) (all []alerts.IncidentID) {
	for range 10 {
		all = append(all, p.report(by, "fire"))
		p.wait(time.Second)
	}
	return all
}

func (p *post) cancel(in alerts.IncidentID) { p.desk(in, &alerts.Cancelled{Reason: "mistake"}) }

// texts counts the texts about an incident that call people.
func (p *post) texts(ids []alerts.PersonID, in alerts.IncidentID) (n int) {
	for _, id := range ids {
		for _, m := range p.phone(id).Inbox() {
			if strings.HasSuffix(m.Text, "/patrol#"+alerts.Number(in)) {
				n++
			}
		}
	}
	return n
}

// falseAlarm has an alarm raised and cancelled, and returns how many people were texted.
func (p *post) falseAlarm(ids []alerts.PersonID, by alerts.PersonID, change ...func(*alerts.Raised)) int {
	in := p.report(by, "fire", change...)
	p.wait(25 * time.Second)
	p.cancel(in)
	p.wait(10 * time.Second)
	return p.texts(ids, in)
}

func (p *post) dropped(way, reason string) (n float64) {
	all, _ := p.notifier.cfg.Monitor.Metrics().Gather()
	for _, family := range all {
		for _, m := range family.GetMetric() {
			if l := m.GetLabel(); family.GetName() == "hive_dropped_total" && l[0].GetValue() == reason && l[2].GetValue() == way {
				n += m.GetCounter().GetValue()
			}
		}
	}
	return n
}

// listen gives the station another way, and returns a function for what that has sent.
func (p *post) listen(name string) func() []notifiers.Message {
	var sent []notifiers.Message
	p.notifier.addWay(&way{name: name, group: strings.HasPrefix(name, "robot"), send: func(_ context.Context, s *sending) (sipline.State, error) {
		p.notifier.mu.Lock()
		defer p.notifier.mu.Unlock()
		sent = append(sent, s.Message)
		return sipline.NoAnswer, nil
	}})
	return func() []notifiers.Message {
		p.notifier.mu.Lock()
		defer p.notifier.mu.Unlock()
		return slices.Clone(sent)
	}
}

func about(all []notifiers.Message, in alerts.IncidentID) int {
	return len(slices.DeleteFunc(all, func(m notifiers.Message) bool { return m.Incident != string(in) }))
}

func TestEachSourceAndEachKindHasAShareAndTheDeskKeepsTheRest(t *testing.T) {
	atThePost(t, func(p *post) {
		p.settings.SMSPerDay = new(40)
		p.restart()
		ids := p.police(5)
		lifeline := func(home string) int {
			return p.falseAlarm(ids, alerts.LifelineCaller(string(roomtest.NewID())), func(b *alerts.Raised) { b.Place.Words = home })
		}
		var got []int
		for _, by := range []alerts.PersonID{prankster, prankster, neighbour, "resident:third", smoke, smoke, "input:gas", "input:door"} {
			got = append(got, p.falseAlarm(ids, by))
			p.restart()
		}
		got = append(got, lifeline("东街12号"), lifeline("东街12号"), lifeline("西街3号"), lifeline("南街1号"))
		if want := []int{4, 0, 4, 0, 4, 0, 4, 0, 4, 0, 4, 0}; !slices.Equal(got, want) {
			t.Errorf("the false alarms texted %v people, want %v", got, want)
		}
		if got := fmt.Sprint(p.presence.Shortages()); strings.Count(got, " sms ") != 3 || !strings.Contains(got, "sms lifelines") {
			t.Errorf("the desk is told of %s", got)
		}
		saved, _ := os.ReadFile(filepath.Join(p.Dir, stateFile))
		var released struct{ Budget struct{ Used map[string]int } }
		if json.Unmarshal(saved, &released) != nil || released.Budget.Used[api.BySMS] != 48 || strings.Contains(string(saved), "1360000") || strings.Contains(string(saved), "街") {
			t.Errorf("the file holds %s", saved)
		}

		webhook, before := p.listen(api.ByWebhook), p.dropped(api.BySMS, api.BellShare)
		held := p.report(prankster, "fire", func(b *alerts.Raised) { b.Grade = alerts.Grade2 })
		p.wait(time.Minute)
		if why, n := p.steps(held, ids[0]).SMS, p.dropped(api.BySMS, api.BellShare)-before; why != api.BellShare || n != 5 || len(webhook()) > 0 {
			t.Errorf("the desk sees %q, %v are counted, and the webhook got %v", why, n, webhook())
		}
		p.desk(held, &alerts.Assigned{Person: ids[4]})
		if p.wait(20 * time.Second); p.texts(ids, held) != 1 {
			t.Error("whom the desk sends to look is not texted")
		}
		genuine := p.Raise(alerts.Raised{Category: "emergency"})
		if p.wait(30 * time.Second); p.texts(ids, genuine) != 5 {
			t.Errorf("the real alarm texted %d of 5", p.texts(ids, genuine))
		}
		if got := fmt.Sprint(p.presence.Shortages()); !strings.Contains(got, "sms low") {
			t.Errorf("with 9 of 40 left the desk is told of %s", got)
		}
		p.desk(held, &alerts.Confirmed{})
		if p.wait(30 * time.Second); p.texts(ids, held) != 5 {
			t.Errorf("the confirmed alarm texted %d of 5", p.texts(ids, held))
		}
		p.Raise(alerts.Raised{Category: "missing"})
		if p.wait(30 * time.Second); !strings.Contains(fmt.Sprint(p.presence.Shortages()), "sms used_up") {
			t.Errorf("with nothing left the desk is told of %v", p.presence.Shortages())
		}
	})
}

func TestTheLastTextsOfAnOlderProgramsBudgetGoToTheConfirmedAlarm(t *testing.T) {
	atThePost(t, func(p *post) {
		_ = p.notifier.Close()
		p.notifier = nil
		old := fmt.Sprintf(`{"budget":{"day":%q,"used":{"sms":198}},"ladders":null}`, time.Now().In(alerts.ChinaTime).Format(time.DateOnly))
		if err := os.WriteFile(filepath.Join(p.Dir, stateFile), []byte(old), 0o600); err != nil {
			t.Fatal(err)
		}
		p.restart()
		ids, doubtful := p.police(5), p.report(neighbour, "fire")
		time.Sleep(time.Millisecond)
		genuine := p.Raise(alerts.Raised{Category: "emergency"})
		if p.wait(20 * time.Second); p.texts(ids, doubtful) != 0 || p.texts(ids, genuine) != 2 {
			t.Errorf("of the last 2 texts the unconfirmed alarm got %d, the confirmed one %d", p.texts(ids, doubtful), p.texts(ids, genuine))
		}
	})
}

func TestAnAlarmThatIsTakenUpLeavesItsSourcesShare(t *testing.T) {
	for name, c := range map[string]struct {
		by   alerts.PersonID
		do   func(p *post, in alerts.IncidentID)
		want int
	}{
		"a sensor's is acknowledged": {smoke, func(p *post, in alerts.IncidentID) { p.desk(in, &alerts.Acknowledged{}) }, 5},
		"a sensor's is registered":   {smoke, func(p *post, in alerts.IncidentID) { p.desk(in, &alerts.Registered{}) }, 5},
		"a sensor's is void":         {smoke, func(p *post, in alerts.IncidentID) { p.desk(in, &alerts.Registered{Void: true, Reason: "误报"}) }, 3},
		"a sensor's is accepted":     {smoke, func(p *post, _ alerts.IncidentID) { p.phone("a-00").Send(ownNumber, "1") }, 5},
		"a sensor's is declined":     {smoke, func(p *post, _ alerts.IncidentID) { p.phone("a-00").Send(ownNumber, "2") }, 3},
		"a resident's is accepted":   {neighbour, func(p *post, _ alerts.IncidentID) { p.phone("a-00").Send(ownNumber, "1") }, 3},
		"a resident's is confirmed":  {neighbour, func(p *post, in alerts.IncidentID) { p.desk(in, &alerts.Confirmed{}) }, 5},
		"a grid worker's is merged into a resident's": {neighbour, func(p *post, in alerts.IncidentID) {
			p.desk(p.Raise(alerts.Raised{Category: "fire"}), &alerts.Merged{Into: in})
		}, 5},
	} {
		t.Run(name, func(t *testing.T) {
			atThePost(t, func(p *post) {
				p.settings.SMSPerDay = new(30)
				p.restart()
				ids, in := p.police(5), p.report(c.by, "fire")
				p.wait(20 * time.Second)
				c.do(p, in)
				if p.wait(30 * time.Second); p.texts(ids, in) != c.want {
					t.Errorf("%d were texted, want %d", p.texts(ids, in), c.want)
				}
				if i, _ := p.View.Shown(in); i.AlarmOpen() {
					p.cancel(in)
				}
				if p.wait(20 * time.Second); p.falseAlarm(ids, c.by) > 0 != (c.want == 5) {
					t.Error("the source's next alarm is limited by a true one, or not by a false one")
				}
			})
		})
	}
}

func TestAConfirmedAlarmIsTextedAndCalledFirst(t *testing.T) {
	atThePost(t, func(p *post) {
		p.change(api.PersonChange{ID: "vol-gao", Phone: new("")})
		ids := p.police(3)
		p.module.SetDelay(time.Second)
		for k := range 10 {
			p.report(alerts.ResidentPerson(fmt.Sprint(k)), "fire")
		}
		p.wait(15 * time.Second)
		genuine := p.Raise(alerts.Raised{Category: "emergency"})
		p.wait(textAfter + time.Second)
		before, _ := p.count(ids)
		for k := 0; p.texts(ids, genuine) < 3 && k < 300; k++ {
			p.wait(time.Second)
		}
		if after, _ := p.count(ids); after-before > 3+1 || after >= 30 {
			t.Errorf("its 3 texts were among %d, after %d", after-before, before)
		}
	})
	atThePost(t, func(p *post) {
		officer := p.police(1)[0]
		p.report(prankster, "fire")
		p.wait(5 * time.Second)
		genuine := p.Raise(alerts.Raised{Category: "emergency"})
		p.Record(roomtest.Box, officer, genuine, &alerts.Responded{Step: alerts.KindDeclined})
		p.wait(textAfter + callAfter)
		if _, rings := p.phone(officer).Ringing(); !rings {
			t.Fatal("the false alarm does not hold the line")
		}
		p.wait(6 * time.Second)
		if _, rings := p.phone("vol-gao").Ringing(); !rings {
			t.Error("the real alarm waits for the line")
		}
		if p.wait(2 * time.Minute); p.phone(officer).Calls() != 2 || p.notifier.budget.Used[api.ByCall] != 2 {
			t.Errorf("the interrupted call was made %d times, and %v is counted", p.phone(officer).Calls(), p.notifier.budget.Used)
		}
	})
}

func TestCallsTheWebhookRobotsAndTheLoudspeakerHaveShares(t *testing.T) {
	atThePost(t, func(p *post) {
		p.settings.CallsPerDay = new(4)
		p.restart()
		ids, robot, speaker := append(p.volunteers(4), "vol-gao"), p.listen("robot-1"), p.listen(byLoudspeaker)
		wide := func(b *alerts.Raised) { b.Ring = 8000 } // it takes in the post's kiosk and its people
		for range 10 {
			p.report(smoke, "fire", wide)
		}
		if p.wait(20 * time.Second); len(robot()) != 1 || len(speaker()) != 1 {
			t.Errorf("for ten alike alarms the group got %d messages and the loudspeaker %d", len(robot()), len(speaker()))
		}
		for k := range 21 {
			p.report(alerts.InputID(fmt.Sprint(k)).Person(), "fire", wide)
		}
		if p.wait(time.Minute); len(robot()) > 1+9 {
			t.Errorf("sensors took %d of a robot's 18 messages a minute", len(robot())-1)
		}
		p.wait(90 * time.Second)
		_, calls := p.count(ids)
		if len(robot()) != 20 || len(speaker()) != 6 || calls != 4 || p.dropped("robot", api.BellShare) != 2 {
			t.Errorf("22 sensors got %d messages, %d announcements and %d calls; %v are counted", len(robot()), len(speaker()), calls, p.dropped("robot", api.BellShare))
		}
		genuine := p.report("grid-zhou", "emergency", wide, func(b *alerts.Raised) { b.Source = alerts.FromPatrol })
		p.wait(40 * time.Second)
		if _, now := p.count(ids); about(robot(), genuine) != 1 || about(speaker(), genuine) != 1 || now == calls {
			t.Error("the real alarm is not posted, announced and called")
		}
	})
	atThePost(t, func(p *post) {
		p.settings.SMSPerDay, p.settings.CallsPerDay = new(0), new(0)
		p.restart()
		p.volunteers(120)
		webhook := p.listen(api.ByWebhook)
		in := p.reportTen(smoke)[0]
		p.wait(20 * time.Second)
		genuine := p.Raise(alerts.Raised{Category: "emergency"})
		if p.wait(20 * time.Second); about(webhook(), in) != 100 || about(webhook(), genuine) != 121 || len(webhook()) != 221 {
			t.Errorf("of %d messages the sensor got %d, the real alarm %d", len(webhook()), about(webhook(), in), about(webhook(), genuine))
		}
	})
}

func TestTheDutyNumberHasSharesButNoBudget(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := newPost(t, roomtest.Box)
		p.settings.DutyNumber, p.settings.SMSPerDay = "13900000110", new(0)
		for k := range p.Stations {
			p.Stations[k].Alive = p.Stations[k].Station == roomtest.Box
		}
		p.restart()
		p.reportTen(prankster)
		for k := range 10 {
			p.report(alerts.ResidentPerson(fmt.Sprint(k)), "fire")
		}
		p.wait(time.Minute)
		p.Raise(alerts.Raised{Category: "emergency"})
		if p.wait(time.Minute); len(p.phone(dutyNumber).Inbox()) != 6+1 {
			t.Errorf("the duty number got %v", p.phone(dutyNumber).Inbox())
		}
	})
}

func TestADutyLandlineIsRungUntilSomebodyPicksUp(t *testing.T) {
	cutOff := func(t *testing.T) (*post, *modemsim.Phone) {
		p := newPost(t, roomtest.Box)
		p.settings.DutyNumber = "03166620110"
		for k := range p.Stations {
			p.Stations[k].Alive = p.Stations[k].Station == roomtest.Box
		}
		p.restart()
		p.Raise(alerts.Raised{Category: "fire"})
		return p, p.phone(dutyNumber)
	}
	synctest.Test(t, func(t *testing.T) {
		p, duty := cutOff(t)
		if p.wait(notifyWithin); duty.Calls() != 1+maxDutyRedials {
			t.Errorf("nobody picks up, and it is rung %d times", duty.Calls())
		}
	})
	synctest.Test(t, func(t *testing.T) {
		p, duty := cutOff(t)
		for begin := time.Now(); duty.Calls() < 2 && time.Since(begin) < notifyWithin; {
			p.wait(time.Second)
		}
		duty.PickUp()
		said := regexp.MustCompile(`联系不上派出所.*编号[零幺二三四五六七八九]{4}，`)
		if p.wait(notifyWithin); duty.Calls() != 2 || !said.MatchString(fmt.Sprint(duty.Heard())) || len(p.notifier.modemTroubles()) > 0 {
			t.Errorf("%d calls said %v, and the box has %v", duty.Calls(), duty.Heard(), p.notifier.modemTroubles())
		}
		p.module.SetSpeech(false)
		p.restart()
		if p.wait(time.Minute); !strings.Contains(fmt.Sprint(p.notifier.modemTroubles()), "duty_hears_nothing") {
			t.Errorf("with a modem that cannot speak the box has %v", p.notifier.modemTroubles())
		}
	})
}
