package notify

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

func TestTenAlikeAlarmsAreOneTextOneCallAndOneEnd(t *testing.T) {
	atThePost(t, func(p *post) {
		ids := p.police(2)
		all := p.reportTen(prankster)
		p.gets(ids[0], 3*time.Minute, unconfirmedFire)
		p.gets(ids[1], 0, unconfirmedFire)
		if why := p.steps(all[9], ids[0]).SMS; why != api.BellAlike || p.dropped(api.BySMS, api.BellAlike) != 18 {
			t.Errorf("the desk sees %q, and %v are counted", why, p.dropped(api.BySMS, api.BellAlike))
		}
		for _, in := range all[:9] {
			p.cancel(in)
			p.gets(ids[0], 5*time.Second)
			p.restart()
		}
		p.phone(ids[1]).Send(ownNumber, "1")
		p.gets(ids[1], 20*time.Second, fire+"：已记下")
		p.answered(all[9], ids[1], alerts.KindAccepted)
		p.cancel(all[9])
		if p.gets(ids[0], time.Minute, fireOver); p.phone(ids[0]).Calls() != 1 {
			t.Errorf("he was called %d times", p.phone(ids[0]).Calls())
		}
	})
}

func TestACorrectionReachesWhoeverWasTextedOfAnAlikeAlarm(t *testing.T) {
	atThePost(t, func(p *post) {
		who, first, second := p.police(1)[0], p.report(prankster, "fire"), p.report(prankster, "fire")
		p.gets(who, 15*time.Second, unconfirmedFire)
		p.cancel(first)
		p.gets(who, 2*time.Second)
		i, _ := p.View.Shown(second)
		moved := &alerts.Corrected{Place: &alerts.Place{Grid: "zhangyong", Point: p.County.PlaceOf("zhangyong")}}
		p.Rules.CompleteCorrected(moved, i)
		p.desk(second, moved)
		if p.wait(20 * time.Second); !strings.Contains(fmt.Sprint(p.phone(who).Inbox()[1:]), "张永村") {
			t.Errorf("he got %v", p.phone(who).Inbox())
		}
	})
}

func TestWhatDiffersHasItsOwnText(t *testing.T) {
	atThePost(t, func(p *post) {
		ids := p.police(1)
		home := func(words string) func(*alerts.Raised) { return func(b *alerts.Raised) { b.Place.Words = words } }
		all := []alerts.IncidentID{
			p.report(prankster, "fire"), p.report(prankster, "emergency"), p.report(neighbour, "fire"),
			p.report(prankster, "fire", func(b *alerts.Raised) { b.Place.Grid = "zhangyong" }),
			p.report(alerts.LifelineCaller("a"), "emergency", home("东街12号")), p.report(alerts.LifelineCaller("b"), "emergency", home("西街3号")),
		}
		p.wait(10 * time.Minute)
		all = append(all, p.report(alerts.LifelineCaller("c"), "emergency", home("东街12号"))) // nobody has come
		p.wait(20 * time.Second)
		for k, in := range all {
			if p.texts(ids, in) != 1 {
				t.Errorf("alarm %d has %d texts", k, p.texts(ids, in))
			}
		}
	})
}

// Ending a false fire sent people home whom a real one in the same village was calling.
func TestTheEndOfOneFireNamesAnotherThatCallsHim(t *testing.T) {
	atThePost(t, func(p *post) {
		orange := func(b *alerts.Raised) { b.Grade = alerts.Grade2 }
		first, second := p.report("grid-zhou", "fire", orange), p.report("leader-zhang", "fire", orange)
		p.gets("vol-gao", 25*time.Second, fire, fire)
		p.desk(first, &alerts.StoodDown{})
		p.gets("vol-gao", 10*time.Second, fire+"：这一起已结束（#"+alerts.Number(first)[4:]+"）。另一起（#"+alerts.Number(second)[4:]+"）还没有结束。")
		p.desk(second, &alerts.StoodDown{})
		p.gets("vol-gao", 10*time.Second, fireOver)
	})
}

func TestTheEndOfAFalseFireNamesTheRealOneThatHeLeftForIt(t *testing.T) {
	atThePost(t, func(p *post) {
		officer := p.police(1)[0]
		prank := p.reportTen(neighbour)[0]
		p.gets(officer, 10*time.Second, unconfirmedFire)
		confirmed := p.report("grid-zhou", "fire")
		p.gets(officer, 20*time.Second, fire)
		for _, reply := range []string{"21", "11"} {
			p.phone(officer).Send(ownNumber, reply)
			p.gets(officer, 5*time.Second, fire+"：已记下")
		}
		p.answered(confirmed, officer, alerts.KindReleased)
		p.cancel(prank)
		p.gets(officer, 20*time.Second, fire+"：这一起已结束（#"+alerts.Number(prank)[4:]+"）。另一起（#"+alerts.Number(confirmed)[4:]+"）还没有结束。")
	})
}

func TestNobodyIsToldThatAllIsOverWhileAnAlikeAlarmIsOpen(t *testing.T) {
	for _, confirmedFirst := range []bool{false, true} {
		atThePost(t, func(p *post) {
			ids := p.police(2)
			silent, going := ids[0], ids[1]
			all := p.reportTen(neighbour)
			p.gets(going, 10*time.Second, unconfirmedFire)
			p.gets(silent, 0, unconfirmedFire)
			p.phone(going).Send(ownNumber, "1")
			p.gets(going, 5*time.Second, fire+"：已记下")
			confirm := func() {
				p.desk(all[5], &alerts.Confirmed{})
				p.gets(silent, 20*time.Second, fire+"。拨打119")
				p.gets(going, 0, fire+"。拨打119")
			}
			if confirmedFirst {
				confirm()
			}
			p.cancel(all[0])
			if got := p.gets(going, 20*time.Second, fire+"：这一起已结束"); len(got) == 1 && !strings.Contains(got[0], "还没有结束") {
				t.Errorf("who is on his way reads %q", got)
			}
			if p.gets(silent, 0); !confirmedFirst {
				confirm()
			}
			for _, in := range slices.Concat(all[1:5], all[6:]) {
				p.cancel(in)
				p.gets(silent, 2*time.Second)
			}
			p.phone(silent).Send(ownNumber, "2")
			p.wait(10 * time.Second)
			p.answered(all[5], silent, alerts.KindDeclined)
			p.desk(all[5], &alerts.StoodDown{})
			p.gets(silent, 20*time.Second, fireOver)
			p.gets(going, 0, fireOver)
		})
	}
}
