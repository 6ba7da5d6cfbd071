package notify

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/harness/roomtest"
)

var allVillages = []string{"xinzhuang", "zhangyong", "hancun", "nanshi", "chaizhuangzi", "dongying", "nancaojiawu", "beicaojiawu", "xianrenqiao"}

// warnAll sends a warning to all nine villages. Each has so many cadres, who live too far away to be called to a fire. The number
// of village v's k-th cadre is 135000000kv.
func (p *post) warnAll(level string, cadres int) *night {
	var all []api.PersonChange
	for k := range cadres {
		for v, village := range allVillages {
			all = append(all, api.PersonChange{
				ID: alerts.PersonID(fmt.Sprintf("c%d%d", k, v)), Name: new(fmt.Sprint("干部", k)), Phone: new(fmt.Sprintf("135000000%d%d", k, v)),
				Grants: &[]alerts.Grant{{Role: alerts.VillageCadre, Area: village}},
			})
		}
	}
	p.changeAt(roomtest.OtherPost, all...)
	n := p.beforeWarning(level)
	p.change(api.PersonChange{ID: cadre, Remove: true}, api.PersonChange{ID: leader, Remove: true})
	p.wait(6 * time.Second)
	villages, _ := p.warnings.Villages(n.desk)
	n.draft.Terms.Villages = nil
	for _, v := range villages {
		n.draft.Terms.Villages = append(n.draft.Terms.Villages, v.ID)
	}
	return n
}

// heardAfter lets time pass, and returns the first letter of what each call of the line has said: w for a warning, e for an end,
// and a for an alarm. A call that goes on is in upper case.
func (p *post) heardAfter(d time.Duration) (out string) {
	p.wait(d)
	p.gateway.locked(func() {
		for _, c := range p.gateway.calls {
			letter := "w"
			if strings.Contains(c.said, "keys") {
				letter = "a"
			} else if strings.Contains(c.said, "end") {
				letter = "e"
			}
			if !c.ended {
				letter = strings.ToUpper(letter)
			}
			out += letter
		}
	})
	return out
}

func (p *post) hears(after time.Duration, want string) {
	p.t.Helper()
	if got := p.heardAfter(after); got != want {
		p.t.Fatalf("the line's calls are %s, want %s", got, want)
	}
}

func TestOneClosingCallCoversTwoAlarmsAndWaitsForEachVillagesFirst(t *testing.T) {
	withALine(t, 3, "", func(p *post, _ *gateway) {
		n := p.warnAll("red", 1)
		first, second := p.Raise(alerts.Raised{Category: "fire"}), p.Raise(alerts.Raised{Category: "missing", Grade: alerts.Grade1})
		p.wait(dialled)
		p.acts("vol-gao", '1')
		p.acts("vol-gao", '1')
		n.send()
		p.hears(3*time.Second, "aaWWW")
		p.desk(first, &alerts.StoodDown{})
		p.desk(second, &alerts.StoodDown{})
		p.hears(30*time.Second, "aaWWW")
		p.hears(70*time.Second, "aawwwwwwWWW")
		p.wait(10 * time.Minute)
		const both = fireEnd + "missing@xinzhuang end."
		if got := p.callsTo("vol-gao")[2:]; len(got) != endCalls || slices.ContainsFunc(got, func(c lineCall) bool { return c.said != both }) {
			t.Errorf("the closing calls are %v", got)
		}
	})
}

func TestAModemMakesTheClosingCallUntilItIsHeard(t *testing.T) {
	for picksUp, want := range map[int]int{0: 1 + endCalls, 3: 3} {
		atThePost(t, func(p *post) {
			in, phone := p.Raise(alerts.Raised{Category: "fire"}), p.phone("vol-gao")
			p.wait(textAfter + callAfter + 5*time.Second)
			phone.PickUp()
			p.wait(2 * time.Second)
			phone.Press('1')
			p.wait(30 * time.Second)
			p.desk(in, &alerts.StoodDown{})
			for range 600 {
				if p.wait(time.Second); phone.Calls() == picksUp {
					phone.PickUp()
				}
			}
			if phone.Calls() != want {
				t.Errorf("picking up call %d, he has had %d, want %d", picksUp, phone.Calls(), want)
			}
		})
	}
}

func TestAnAlarmHangsUpOnlyWhatItDialsForAndSparesWhoListens(t *testing.T) {
	withALine(t, 10, "", func(p *post, _ *gateway) {
		p.settings.SIP.CallsPerDay = new(5)
		p.volunteers(9)
		p.warnAll("red", 1).send()
		p.hears(3*time.Second, "WWWWWWWW") // two stay free
		p.gateway.locked(func() { p.gateway.calls[7].acts <- 'l' })
		p.Raise(alerts.Raised{Category: "fire"})
		got := p.heardAfter(dialled)
		if strings.Count(got, "A") != 5 || strings.Count(got, "w") != 3 || got[7] != 'W' {
			t.Errorf("with five calls left for the day, the line's calls are %s", got)
		}
	})
}

func TestFurtherPeopleTakeTurnsWithAWarningsRepeats(t *testing.T) {
	withALine(t, 1, "", func(p *post, g *gateway) {
		n := p.warnAll("red", 1)
		p.volunteers(maxLineCalls + 2) // and 高师傅
		p.Raise(alerts.Raised{Category: "fire"})
		p.wait(dialled)
		n.send()
		want := strings.Repeat("a", maxLineCalls) + strings.Repeat("w", len(allVillages)) + "awawa"
		for range want {
			g.locked(func() { g.calls[len(g.calls)-1].acts <- 'b' })
			p.wait(15 * time.Second)
		}
		if got := p.heardAfter(0); !strings.HasPrefix(got, want) {
			t.Errorf("the line's calls are %s, want %s", got, want)
		}
	})
}

func TestCallingAgainSetsBackNobodyWhoWaitsForHisFirstCall(t *testing.T) {
	withALine(t, 1, "", func(p *post, _ *gateway) {
		n, ids := p.warnAll("red", 1), append(p.volunteers(2), "vol-gao")
		in := p.Raise(alerts.Raised{Category: "fire"})
		p.wait(dialled)
		n.send().wait(35 * time.Second)
		p.desk(in, &alerts.WaveCalled{Number: 2, Ring: 1000, To: ids})
		p.hears(100*time.Second, "aaaW")
	})
}

func TestBeyondTheFirstThirtyTheIncidentsOwnVillageIsCalledFirst(t *testing.T) {
	withALine(t, 31, "", func(p *post, _ *gateway) {
		var nearer []api.PersonChange
		for k := range maxLineCalls + 2 {
			nearer = append(nearer, api.PersonChange{ID: alerts.PersonID(fmt.Sprint("n", k)), Name: new("志愿者"), Phone: new(fmt.Sprint(13600000000 + k)), Grants: &[]alerts.Grant{{Role: alerts.Volunteer}}})
		}
		p.changeAt(roomtest.OtherBox, nearer...)
		p.report("grid-zhou", "fire", func(b *alerts.Raised) { b.Source, b.Place.Point = "", &alerts.Point{Lon: 116.493, Lat: 39.3165} })
		p.lineCalls(dialled, 31, 31)
		p.wasSaid("vol-gao", fireCall)
		p.lineCalls(2*time.Minute, 33, 0)
	})
}

func TestFurtherCallsStopAtHalfAndCallingAgainFreesNoPlace(t *testing.T) {
	withALine(t, 30, "", func(p *post, _ *gateway) {
		p.settings.SIP.CallsPerDay = new(100)
		ids := p.volunteers(99)
		in := p.Raise(alerts.Raised{Category: "fire"})
		p.wait(dialled)
		p.desk(in, &alerts.WaveCalled{Number: 2, Ring: 1000, To: ids[:20]})
		p.lineCalls(5*time.Minute, maxLineCalls+50, 0)
		p.deskSees(in, ids[98], api.BellCostly)
		p.notifier.GoOn(in, roomtest.Post, byLine)
		p.lineCalls(5*time.Second, 100, 20)
	})
}

func TestALineCallsThoseForWhomAnOrangeAlarmHasNoText(t *testing.T) {
	withALine(t, 30, "modem", func(p *post, _ *gateway) {
		p.volunteers(maxTexts + 2)
		p.Raise(alerts.Raised{Category: "fire", Grade: alerts.Grade2})
		p.lineCalls(textAfter+callAfter, 0, 0)
		p.lineCalls(5*time.Minute, 3, 0)
		p.wasSaid("vol-gao", fireCall)
	})
}

// cadresTexted returns the last two digits of the cadres who have had a text.
func (p *post) cadresTexted(cadres int) (out []string) {
	for k := range cadres {
		for v := range allVillages {
			for range p.network.Phone(fmt.Sprintf("135000000%d%d", k, v)).Inbox() {
				out = append(out, fmt.Sprintf("%d%d", k, v))
			}
		}
	}
	return out
}

func TestAWarningLeavesAFifthOfTheCardToAlarms(t *testing.T) {
	atThePost(t, func(p *post) {
		p.settings.CardPerHour, p.settings.CardPerDay = new(15), new(25)
		p.restart()
		ids := p.volunteers(5)
		p.warnAll("orange", 2).send().wait(5 * time.Minute)
		p.restart()
		p.wait(5 * time.Minute)
		if got := p.cadresTexted(2); len(got) != 12 || len(slices.Compact(got[:9])) != 9 || got[8] != "08" {
			t.Errorf("texted were %v, want one of each village and three more", got)
		}
		if p.notifier.Modem()("13900000009", "code") == nil || !slices.Contains(p.presence.Shortages(), api.Shortage{Station: roomtest.Post, Way: api.BySMS, What: api.ShortageCardLimit}) {
			t.Errorf("a code is taken, or the desk is told only %v", p.presence.Shortages())
		}
		in := p.Raise(alerts.Raised{Category: "fire"})
		if p.wait(time.Minute); p.texts(ids, in) != 3 || p.steps(in, ids[4]).SMS != api.BellCardLimit {
			t.Errorf("the fire has had %d texts, and the desk reads %+v", p.texts(ids, in), p.steps(in, ids[4]))
		}
		if p.wait(3 * time.Hour); len(p.cadresTexted(2)) != 20-3 {
			t.Errorf("%d of the day's 25 texts are the warning's, beside the fire's 3", len(p.cadresTexted(2)))
		}
	})
}

func TestWhoIsOnHisWayIsCalledWithTheEndIfTheCardIsSpent(t *testing.T) {
	withALine(t, 30, "modem", func(p *post, _ *gateway) {
		p.settings.CardPerHour = new(5)
		p.restart()
		ids := p.volunteers(4)
		in := p.Raise(alerts.Raised{Category: "fire", Grade: alerts.Grade2})
		p.wait(20 * time.Second)
		p.phone(ids[0]).Send(ownNumber, "1")
		p.wait(20 * time.Second)
		p.desk(in, &alerts.StoodDown{})
		p.lineCalls(2*time.Second, 1, 1)
		p.acts(ids[0], '1')
		p.lineCalls(10*time.Minute, 1, 0)
		p.wasSaid(ids[0], fireEnd+fireEnd)
	})
}

func TestCallingAgainBeginsWithThoseWhoHaveHadNothing(t *testing.T) {
	atThePost(t, func(p *post) {
		p.settings.CardPerHour = new(maxTexts + 5)
		p.restart()
		ids := p.volunteers(maxTexts + 5)
		in := p.Raise(alerts.Raised{Category: "fire"})
		p.wait(time.Minute)
		p.desk(in, &alerts.WaveCalled{Number: 2, Ring: 1000, To: ids[5:]})
		if p.wait(time.Minute); p.texts(ids[maxTexts:], in) != 5 {
			t.Errorf("%d of the card's last five texts went to those who had had none", p.texts(ids[maxTexts:], in))
		}
	})
}

func TestTheCardNeverHoldsTheDutyTelephonesText(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := newPost(t, roomtest.Box)
		p.settings.DutyNumber, p.settings.CardPerHour = "13900000110", new(5)
		for k := range p.Stations {
			p.Stations[k].Alive = p.Stations[k].Station == roomtest.Box
		}
		p.restart()
		for k := range 7 {
			p.report(alerts.ResidentPerson(fmt.Sprint(k)), "fire", func(b *alerts.Raised) { b.Place.Point = &alerts.Point{Lon: 116.5 + float64(k)/50, Lat: 39.32} })
		}
		if p.wait(time.Minute); len(p.phone(dutyNumber).Inbox()) != 7 {
			t.Errorf("the duty number got %v", p.phone(dutyNumber).Inbox())
		}
	})
}

func TestALineCallsWhomAnOrangeWarningCannotText(t *testing.T) {
	withALine(t, 30, "modem", func(p *post, _ *gateway) {
		p.settings.CardPerHour = new(5)
		p.restart()
		n := p.warnAll("orange", 1)
		p.changeAt(roomtest.OtherPost, api.PersonChange{ID: "c00", Phone: new("03166650000")})
		p.wait(6 * time.Second)
		if f, err := p.warnings.Forecast(n.desk, "", n.draft); err != nil || f.Lines != 30 || len(f.Nobody)+len(f.Unreached) > 0 {
			t.Errorf("the forecast is %+v (%v)", f, err)
		}
		n.send().wait(30 * time.Second)
		texted := p.cadresTexted(1)
		for v := range allVillages {
			who := alerts.PersonID(fmt.Sprint("c0", v))
			if calls := len(p.callsTo(who)); (calls == 1) == slices.Contains(texted, fmt.Sprint("0", v)) || p.phone(who).Calls() > 0 {
				t.Errorf("%s has had %d calls by the line and %d by the modem; texted were %v", who, calls, p.phone(who).Calls(), texted)
			}
		}
		p.acts("c00", '1')
		p.wait(6 * time.Minute)
		roll, _ := p.warnings.Roll(n.desk, n.id)
		if tally := roll.Warning.Tally; tally.Answered != 1 || tally.Silent != 4 || tally.Calling != 4 {
			t.Errorf("the tally is %+v, want those silent who were called three times", tally)
		}
	})
}

func TestNewWordsReplaceAnUnsentText(t *testing.T) {
	atThePost(t, func(p *post) {
		p.module.SetDelay(5 * time.Second)
		n := p.warnAll("orange", 1).send()
		p.wait(3 * time.Second)
		n.draft.Terms.Advice = "改去体育馆"
		n.took(p.warnings.Change(p.t.Context(), n.desk, n.id, n.draft)).wait(4 * time.Minute)
		old := 0
		for v := range allVillages {
			for _, m := range p.network.Phone(fmt.Sprint("1350000000", v)).Inbox() {
				if !strings.Contains(m.Text, "体育馆") {
					old++
				}
			}
		}
		if old != 1 {
			t.Errorf("%d texts have the old words, want the one that was under way", old)
		}
	})
}
