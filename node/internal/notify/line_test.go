package notify

import (
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/harness/roomtest"
	"hivemesh/node/internal/host/config"
	"hivemesh/node/internal/notify/phrases"
)

const (
	fireCall = "fire@xinzhuang keys."
	fireEnd  = "fire@xinzhuang end."
	// dialled is when the calls of a post without a modem have begun.
	dialled = textAfter + 2*time.Second
)

func TestThirtyTelephonesRingAtOnceUntilTheAlarmEnds(t *testing.T) {
	withALine(t, 80, "modem", func(p *post, _ *gateway) {
		p.module.SetDelay(2 * time.Second)
		ids := p.volunteers(40)
		in := p.Raise(alerts.Raised{Category: "fire"})
		p.lineCalls(textAfter+callAfter, 0, 0)
		p.lineCalls(time.Second, 30, 30)
		p.deskSees(in, ids[29], api.BellRinging)
		p.deskSees(in, ids[30], api.BellNotNearest)

		p.acts(ids[0], '1')
		p.acts(ids[1], '2')
		p.acts(ids[2], 'p')
		p.acts(ids[4], 'l')
		p.Record(roomtest.Box, ids[3], in, &alerts.Responded{Step: alerts.KindDeclined})
		p.change(api.PersonChange{ID: ids[4], Phone: new("")})
		p.lineCalls(2*time.Second, 30, 26)
		p.answered(in, ids[0], alerts.KindAccepted)
		p.answered(in, ids[1], alerts.KindDeclined)
		p.answered(in, ids[2], "")
		p.deskSees(in, ids[0], api.BellKeyPressed)
		p.deskSees(in, ids[2], string(alerts.DeliverySent)) // he may still press a key
		p.deskSees(in, ids[3], api.BellStopped)
		p.deskSees(in, ids[4], api.BellStopped)

		p.desk(in, &alerts.StoodDown{})
		p.lineCalls(2*time.Second, 31, 1)
		p.wasSaid(ids[0], fireCall+"noted.", fireEnd)
		p.wasSaid(ids[2], fireCall+"end.")
		p.deskSees(in, ids[2], api.BellHeardOut)
		p.acts(ids[0], 'p')
		p.lineCalls(3*time.Minute, 31, 0)
		if _, calls := p.count(ids[:4]); calls > 0 {
			t.Errorf("the modem made %d calls too", calls)
		}
	})
}

func TestTheLineCallsForAnOrangeAlarmWhereNoTextCanGo(t *testing.T) {
	for modem, want := range map[string]int{"": 2, "modem": 1} {
		withALine(t, 30, modem, func(p *post, _ *gateway) {
			ids := p.police(2)
			p.change(api.PersonChange{ID: ids[0], Phone: new("03166620110")})
			in := p.Raise(alerts.Raised{Category: "domestic_violence"})
			p.wait(2 * time.Second)
			if i, _ := p.View.Shown(in); !slices.ContainsFunc(p.presence.Candidates(i), func(c alerts.Candidate) bool { return c.Person == ids[1] && c.Bell }) {
				t.Error("the desk is not offered an officer whose telephone can be rung")
			}
			p.lineCalls(time.Minute, want, 0)
			p.wasSaid(ids[0], "@ keys.")
			p.desk(in, &alerts.StoodDown{})
			p.desk(p.Raise(alerts.Raised{Category: "dispute"}), &alerts.Assigned{Person: ids[0]})
			p.lineCalls(time.Minute, want, 0)
		})
	}
}

func TestAnOfficerCalledFromAfarGetsOneOfTheFirstLines(t *testing.T) {
	withALine(t, 5, "", func(p *post, _ *gateway) {
		p.volunteers(10)
		p.changeAt(roomtest.Post, api.PersonChange{ID: "officer-sun", Phone: new("13900000110")})
		in := p.Raise(alerts.Raised{Category: "fire"})
		p.wait(2 * time.Second)
		p.Record(roomtest.Post, "", in, &alerts.WaveCalled{Number: 2, Ring: 1000, To: []alerts.PersonID{"officer-sun"}})
		p.lineCalls(dialled, 5, 5)
		p.wasSaid("officer-sun", fireCall)
	})
}

func TestTheLineStopsWhileEnoughAreComing(t *testing.T) {
	withALine(t, 5, "", func(p *post, _ *gateway) {
		ids := p.volunteers(20)
		in := p.Raise(alerts.Raised{Category: "missing", Grade: alerts.Grade1})
		p.lineCalls(dialled, 5, 5)
		p.acts(ids[0], 'p')
		for _, id := range []alerts.PersonID{"vol-lin", "inf-he", "leader-zhang"} {
			p.Record(roomtest.Box, id, in, &alerts.Responded{Step: alerts.KindAccepted})
		}
		p.lineCalls(3*time.Second, 5, 0)
		p.wasSaid(ids[0], "missing@xinzhuang keys.end.")
		p.deskSees(in, ids[7], api.BellEnough)
		if left := p.notifier.Line().LeftToday; left != config.DefaultLineCallsPerDay-5 {
			t.Errorf("%d calls are left after five", left)
		}
		p.Record(roomtest.Box, "vol-lin", in, &alerts.Responded{Step: alerts.KindDeclined})
		p.lineCalls(3*time.Second, 10, 5)
	})
}

func TestTheModemCallsWhenTheLineCannot(t *testing.T) {
	for name, spoil := range map[string]func(*post, *gateway){
		"down":      func(_ *post, g *gateway) { g.down = true },
		"refuses":   func(_ *post, g *gateway) { g.refuses = true },
		"no keys":   func(_ *post, g *gateway) { g.lacks = []phrases.Word{phrases.Keys} },
		"no drill":  func(_ *post, g *gateway) { g.lacks = []phrases.Word{phrases.Drill} },
		"no budget": func(p *post, _ *gateway) { p.settings.SIP.CallsPerDay = new(0) },
	} {
		t.Run(name, func(t *testing.T) {
			withALine(t, 30, "modem", func(p *post, g *gateway) {
				g.locked(func() { spoil(p, g) })
				ids := p.volunteers(40)
				p.Raise(alerts.Raised{Category: "fire", Drill: true, TestNotifiers: true})
				p.lineCalls(3*time.Minute, 0, 0)
				if _, calls := p.count(ids[:maxCalls]); calls != maxCalls {
					t.Errorf("the modem called %d of the first", calls)
				}
				g.locked(func() { g.down, g.refuses, g.lacks, p.settings.SIP.CallsPerDay = false, false, nil, nil })
				p.lineCalls(redialAfter+time.Second, maxLineCalls-maxCalls, maxLineCalls-maxCalls)
			})
		})
	}
}

// elsewhere is the peer of a post in another cell.
type elsewhere struct{ Peer }

func (elsewhere) Cells() []alerts.CellID { return []alerts.CellID{"other"} }

func TestAPostsLineLeavesAnotherCellsAlarmsAlone(t *testing.T) {
	withALine(t, 30, "", func(p *post, _ *gateway) {
		p.notifier.cfg.Peer = elsewhere{p.notifier.cfg.Peer}
		in := p.Raise(alerts.Raised{Category: "fire"})
		p.lineCalls(time.Minute, 0, 0)
		p.deskSees(in, "vol-gao", "")
	})
}

func TestWithoutAModemCallsAndEndsWaitForTheLine(t *testing.T) {
	withALine(t, 30, "", func(p *post, g *gateway) {
		down := func(is bool) { g.locked(func() { g.down = is }) }
		down(true)
		in := p.Raise(alerts.Raised{Category: "fire"})
		p.lineCalls(dialled, 0, 0)
		p.deskSees(in, "vol-gao", api.BellFailed)
		if short := p.presence.Shortages(); len(short) != 1 || short[0].What != lineDown {
			t.Errorf("the desk is warned of %v", short)
		}
		down(false)
		p.lineCalls(time.Second, 1, 1)
		p.restart() // which breaks the call off
		p.lineCalls(dialled, 2, 1)
		p.acts("vol-gao", '1')
		p.restart()
		down(true)
		p.desk(in, &alerts.StoodDown{})
		p.lineCalls(time.Minute, 2, 0)
		down(false)
		p.wait(10 * time.Minute) // he never picks up
		p.wasSaid("vol-gao", fireCall, fireCall+"noted.", fireEnd, fireEnd, fireEnd)
	})
}

func TestTwoAlarmsAreCalledInTurnAndRingingBackAnswersEach(t *testing.T) {
	withALine(t, 30, "", func(p *post, g *gateway) {
		first := p.Raise(alerts.Raised{Category: "fire"})
		p.wait(time.Second)
		second := p.Raise(alerts.Raised{Category: "missing", Grade: alerts.Grade1})
		p.lineCalls(20*time.Second, 1, 1)
		p.lineCalls(70*time.Second, 2, 0)
		p.deskSees(first, "vol-gao", api.BellNoAnswer)
		for k, want := range []string{"missing@xinzhuang keys.", fireCall} {
			s := g.cfg.OnCall(p.t.Context(), "+8613800000001")
			if heard(s.Say) != want {
				t.Fatalf("he rang back and heard %q, want %q", heard(s.Say), want)
			}
			s.OnKey(k == 1)
			p.wait(time.Second)
		}
		p.answered(first, "vol-gao", alerts.KindAccepted)
		p.answered(second, "vol-gao", alerts.KindDeclined)
		p.deskSees(first, "vol-gao", api.BellKeyPressed)
		if s := g.cfg.OnCall(p.t.Context(), "13700000000"); len(s.Say) > 0 || len(p.rings) != 1 {
			t.Errorf("a stranger heard %q, and %d calls were passed on", heard(s.Say), len(p.rings))
		}
	})
}

func TestACallGoesOnThroughAMergeAndStopsAtASeal(t *testing.T) {
	withALine(t, 30, "", func(p *post, g *gateway) {
		officer := p.police(1)[0]
		twin, whole := p.Raise(alerts.Raised{Category: "fire"}), p.Raise(alerts.Raised{Category: "emergency", Grade: alerts.Grade2})
		p.lineCalls(dialled, 2, 2)
		p.desk(twin, &alerts.Merged{Into: whole})
		p.lineCalls(2*time.Second, 2, 2)
		p.acts("vol-gao", '2')
		p.acts(officer, '2')
		p.answered(whole, "vol-gao", alerts.KindDeclined)
		p.deskSees(whole, "vol-gao", api.BellKeyPressed)
		p.desk(whole, &alerts.StoodDown{})

		in := p.Raise(alerts.Raised{Category: "missing", Grade: alerts.Grade1})
		p.lineCalls(dialled, 4, 2)
		b := &alerts.Corrected{Category: "domestic_violence"}
		i, _ := p.View.Shown(in)
		p.Rules.CompleteCorrected(b, i)
		p.desk(in, b)
		p.lineCalls(time.Second, 4, 0)
		for who, want := range map[alerts.PersonID]string{"vol-gao": "@ end.", officer: "@ keys."} {
			if got := heard(g.cfg.OnCall(p.t.Context(), p.notifier.numberOf(who)).Say); got != want {
				t.Errorf("%s rang back and heard %q, want %q", who, got, want)
			}
		}
	})
}

func TestAConfirmedAlarmTakesOnlyTheLinesThatItNeeds(t *testing.T) {
	withALine(t, 4, "", func(p *post, _ *gateway) {
		ids := p.police(8)
		p.report(prankster, "fire")
		p.lineCalls(dialled, 4, 4)
		in := p.Raise(alerts.Raised{Category: "missing", Grade: alerts.Grade1})
		for _, id := range ids[1:] {
			p.Record(roomtest.Box, id, in, &alerts.Responded{Step: alerts.KindDeclined})
		}
		p.wait(dialled + time.Second)
		p.deskSees(in, "vol-gao", api.BellRinging)
		p.deskSees(in, ids[0], api.BellRinging)
		p.wasSaid(ids[1], fireCall)
		if p.callsTo(ids[1])[0].ended {
			t.Error("a call was ended whose line nobody needed")
		}
	})
}

func TestSomebodyWhoHasLeftForAnotherAlarmIsNotCalledOff(t *testing.T) {
	withALine(t, 30, "", func(p *post, _ *gateway) {
		first := p.Raise(alerts.Raised{Category: "fire"})
		p.wait(dialled)
		p.acts("vol-gao", '1')
		p.Raise(alerts.Raised{Category: "missing", Grade: alerts.Grade1})
		p.wait(dialled)
		p.acts("vol-gao", '1')
		p.desk(first, &alerts.StoodDown{})
		p.lineCalls(time.Minute, 2, 0)
	})
}

func TestTheEndWaitsWhileItCouldBeTakenForThatOfANewAlarm(t *testing.T) {
	withALine(t, 30, "", func(p *post, _ *gateway) {
		first := p.Raise(alerts.Raised{Category: "fire"})
		p.wait(dialled)
		p.acts("vol-gao", '1')
		p.desk(first, &alerts.StoodDown{})
		p.wait(time.Minute) // he misses the first call about the end
		second := p.report("inf-he", "fire")
		p.wait(2 * endAgainAfter)
		p.wasSaid("vol-gao", fireCall+"noted.", fireEnd, fireCall)
		p.Record(roomtest.Box, "vol-gao", second, &alerts.Responded{Step: alerts.KindDeclined})
		p.wait(2 * time.Second)
		p.wasSaid("vol-gao", fireCall+"noted.", fireEnd, fireCall, fireEnd)
	})
}

func TestACallThatIsMadeAgainKeepsItsPlaceAndItsRow(t *testing.T) {
	withALine(t, 80, "", func(p *post, _ *gateway) {
		ids := p.volunteers(40)
		in := p.Raise(alerts.Raised{Category: "fire"})
		p.wait(dialled)
		p.acts(ids[0], 'p')
		p.acts(ids[0], 'x')
		p.deskSees(in, ids[0], api.BellFailed)
		p.lineCalls(time.Minute, 31, 0)
		p.deskSees(in, ids[0], api.BellNoAnswer)
		p.desk(in, &alerts.Assigned{Person: ids[1]})
		p.lineCalls(time.Minute, 32, 0)
	})
}

func TestTheLineCallsForSupport(t *testing.T) {
	withALine(t, 30, "", func(p *post, _ *gateway) {
		ids := p.police(5)
		in := p.Raise(alerts.Raised{Category: "dispute"})
		p.desk(in, &alerts.Assigned{Person: "officer-wang"})
		p.Record(roomtest.Post, "officer-wang", in, &alerts.SupportRequested{})
		p.lineCalls(dialled, 5, 5)
		p.acts(ids[0], '1')
		p.wasSaid(ids[0], "support dispute@xinzhuang keys.noted.")
	})
}

func TestThePasswordAsPeopleSaveIt(t *testing.T) {
	for saved, good := range map[string]bool{"a b\n": true, "\ufeffa b\r\n\r\n": true, "\xff\xfea\x00 \x00b\x00": true, "\n": false, "hive\na b": false} {
		set := &config.SIP{Secret: filepath.Join(t.TempDir(), "sip.secret")}
		if err := os.WriteFile(set.Secret, []byte(saved), 0o600); err != nil {
			t.Fatal(err)
		}
		if c, err := readLine(set); (err == nil) != good || good && c.Password != "a b" {
			t.Errorf("%q: %+v, %v", saved, c, err)
		}
	}
}

func TestATestCallMayBeReturnedAndGivesWayToAnAlarm(t *testing.T) {
	withALine(t, 1, "", func(p *post, g *gateway) {
		const admin = "13700000000"
		test := func() {
			if _, err := p.notifier.LineTests().Start(p.t.Context(), roomtest.Post, admin); err != nil {
				t.Fatal(err)
			}
		}
		test()
		for missed := range 2 {
			p.lineCalls(2*time.Minute, 1, 0)
			g.cfg.OnCall(p.t.Context(), "+86"+admin)
			if len(p.rings) != missed {
				t.Errorf("ringing back made %d missed calls, want %d", len(p.rings), missed)
			}
		}
		test()
		p.Raise(alerts.Raised{Category: "fire"})
		p.lineCalls(dialled, 3, 1)
	})
}
