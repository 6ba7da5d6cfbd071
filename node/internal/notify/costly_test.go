package notify

import (
	"slices"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/wire"
	"hivemesh/node/api"
	"hivemesh/node/internal/harness/roomtest"
)

// callAgain names people as the desk's button does, and returns how many texts they get within two minutes.
func (p *post) callAgain(in alerts.IncidentID, ids []alerts.PersonID) int {
	before, _ := p.count(ids)
	for to := range slices.Chunk(ids, 20) {
		i, _ := p.View.Shown(in)
		p.desk(in, &alerts.WaveCalled{Number: i.NextWave(), Ring: i.Waves[0].Ring, To: to})
		p.wait(time.Second)
	}
	p.wait(2 * time.Minute)
	after, _ := p.count(ids)
	return after - before
}

func (p *post) textCost(in alerts.IncidentID) (sms api.Cost) {
	for _, c := range p.notifier.Costs(in) {
		if c.Way == api.BySMS {
			sms = c
		}
	}
	return sms
}

// withAFire has so many volunteers, 100 texts a day, and a fire whose first wave has been texted.
func withAFire(t *testing.T, volunteers int, f func(p *post, in alerts.IncidentID, ids []alerts.PersonID)) {
	atThePost(t, func(p *post) {
		p.settings.SMSPerDay = new(100)
		p.restart()
		p.change(api.PersonChange{ID: "vol-gao", Phone: new("")})
		ids := p.volunteers(volunteers)
		in := p.Raise(alerts.Raised{Category: "fire"})
		p.wait(time.Minute)
		f(p, in, ids)
	})
}

func TestCallingAgainSpendsHalfOfWhatWasLeftUntilADispatcherGoesOn(t *testing.T) {
	withAFire(t, 60, func(p *post, in alerts.IncidentID, ids []alerts.PersonID) {
		p.restart()
		if got := p.callAgain(in, ids); got != 50 || p.steps(in, ids[19]).SMS != api.BellCostly {
			t.Fatalf("%d were texted again, and the last has %+v", got, p.steps(in, ids[19]))
		}
		p.restart()
		b, _ := wire.Canonical.Marshal(costsForm{GoOn: []costKey{{in, api.BySMS}}})
		p.notifier.receiveCosts(costsTopic, roomtest.Box, b) // a village has no say
		p.wait(20 * time.Second)
		if got, want := p.textCost(in), (api.Cost{Station: roomtest.Post, Way: api.BySMS, Left: 30, Spent: 50, Held: true}); got != want {
			t.Errorf("the desk reads %+v, want %+v", got, want)
		}

		p.desk(in, &alerts.Assigned{Person: ids[18]})
		p.gets(ids[18], 20*time.Second, fire, "【蜂巢报警】")

		p.notifier.GoOn(in, roomtest.Post, api.BySMS)
		p.wait(2 * time.Second)
		p.restart()
		p.wait(time.Minute)
		if got := p.textCost(in); got.Held || got.Spent <= 50 || got.Allowed != got.Left || len(p.phone(ids[19]).Inbox()) != 2 {
			t.Errorf("after going on the desk reads %+v, and the last has %v", got, p.phone(ids[19]).Inbox())
		}
	})
}

func TestTwoReportsOfOneFireShareOneHalfAndMidnightGivesANewOne(t *testing.T) {
	withAFire(t, 30, func(p *post, first alerts.IncidentID, ids []alerts.PersonID) {
		p.callAgain(first, ids)
		second := p.Raise(alerts.Raised{Category: "emergency", Grade: alerts.Grade2}) // with 50 left
		allowed := func(when string, want int) {
			t.Helper()
			if p.wait(2 * time.Second); p.textCost(second).Allowed != want {
				t.Errorf("%s: %+v, want %d allowed", when, p.textCost(second), want)
			}
		}
		allowed("by itself", 25)
		p.desk(first, &alerts.Merged{Into: second})
		allowed("merged", 50-30)
		p.desk(first, &alerts.Unmerged{Reason: "mistake"})
		allowed("parted", 25)
		time.Sleep(24 * time.Hour)
		allowed("the next day", 50)
	})
}

func TestASpentHalfHoldsNoFirstTextAndNoEnd(t *testing.T) {
	atThePost(t, func(p *post) {
		p.settings.SMSPerDay = new(30)
		p.restart()
		p.change(api.PersonChange{ID: "vol-gao", Phone: new("")})
		ids := p.volunteers(20)
		in := p.Raise(alerts.Raised{Category: "fire"})
		p.wait(4 * time.Second)
		if got := p.callAgain(in, ids); got != maxTexts {
			t.Errorf("a desk that called again before the first texts left %d of them", got)
		}
	})
	withAFire(t, 60, func(p *post, in alerts.IncidentID, ids []alerts.PersonID) {
		p.callAgain(in, ids)
		i, _ := p.View.Shown(in)
		p.desk(in, &alerts.WaveCalled{Number: i.NextWave(), Ring: i.Waves[0].Ring, Continues: true})
		before, _ := p.count(ids)
		p.wait(time.Minute)
		if after, _ := p.count(ids); after-before != maxTexts {
			t.Errorf("%d were told that the alarm goes on", after-before)
		}
		before, _ = p.count(ids)
		p.desk(in, &alerts.StoodDown{})
		p.wait(2 * time.Minute)
		if after, _ := p.count(ids); after-before != 50 || len(p.notifier.Costs(in)) > 0 {
			t.Errorf("%d were told of the end, and the desk reads %v", after-before, p.notifier.Costs(in))
		}
	})
}

func TestWhomAStationNamesIsNotCalledAgain(t *testing.T) {
	to := []alerts.PersonID{"a"}
	a := &alarm{Incident: &alerts.Incident{Waves: []alerts.Wave{{Number: 1}, {Number: 2, To: to}, {Number: 3, To: to, By: "disp-li"}}}}
	for _, c := range []struct {
		who         string
		wave, owed  int
		first, want bool
	}{
		{"named for the run card", 2, 1, true, false},
		{"named since too few are coming", 2, 1, false, false},
		{"named by the desk, and of use to the run card", 3, 1, true, true},
		{"named by the desk, outside the ring", 3, 3, false, false},
	} {
		if got := a.callsAgain(summoned{Summons: alerts.Summons{Wave: c.wave, ByName: true}, owed: c.owed, first: c.first}); got != c.want {
			t.Errorf("%s: %t", c.who, got)
		}
	}
}
