package inputs

import (
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/harness/roomtest"
	"hivemesh/node/internal/inputs/signal"
)

func TestAPressRaisesWhatTheRulesSayOfItsCategory(t *testing.T) {
	atSite(t, roomtest.OtherBox, "panic", func(s *site) {
		s.set(gate, func(in *alerts.InputSet) {
			in.Settings.Name, in.Settings.Place = "东门按钮", &alerts.Place{Words: "辛屯村"}
		})
		s.send(heartbeat, api.SignalHeard)
		s.send(press, api.SignalRaised)
		i, c := s.open(alerts.FromInput, 1)[0], s.Rules.Categories["panic"]
		if b := i.Raised; i.Provisional() || b.Ring != c.Rings[0] || b.Grade != c.Grade || b.Drill || b.Unconfirmed ||
			b.Place.Grid != "zhangyong" || b.Place.Words != "辛屯村" || !strings.Contains(b.Note, "东门按钮") {
			t.Errorf("raised as %+v", b)
		}
		for _, b := range []alerts.Body{&alerts.Cancelled{Reason: "x"}, &alerts.StoodDown{}, &alerts.Resolved{Code: "unfounded"}} {
			if v := s.Judge(s.Event(roomtest.Post, gate.Person(), i.ID, b)); v.Accepted() {
				t.Errorf("an input made an event of kind %s", b.Kind())
			}
		}
	})
}

func TestTheCardSaysWhatADeviceNoticedAndSendsNobodyToTheStation(t *testing.T) {
	atSite(t, roomtest.Box, "panic", func(s *site) {
		s.send(signal.Signal{Alarm: signal.Once, Noticed: "检测到燃气泄漏"}, api.SignalRaised)
		s.pass(time.Second)
		s.send(signal.Signal{Alarm: signal.Once, ID: "1", Note: "王芳来电"}, api.SignalRaised)
		list := s.open(alerts.FromInput, 2)
		for n, want := range []string{"设备报警：检测到燃气泄漏", "现场按下紧急求助"} {
			if c := list[n].Card; c.What != want || c.Do != "立即前往现场，先在外观察" {
				t.Errorf("the card is %+v", c)
			}
		}
	})
}

func TestRepeatedPressesAreOneIncident(t *testing.T) {
	atSite(t, roomtest.Box, "fire", func(s *site) {
		first := s.send(press, api.SignalRaised).Incident
		for range 5 {
			s.pass(20 * time.Minute)
			if again := s.send(press, api.SignalRepeated); again.Incident != first {
				s.t.Fatalf("the repeat is answered with %+v", again)
			}
		}
		s.cancel(first)
		s.pass(time.Second)
		s.send(press, api.SignalRepeated) // a camera's contact is still closed
		s.pass(samePress)
		second := s.send(press, api.SignalRaised).Incident // somebody presses again: nobody has come

		s.restart()
		s.pass(time.Minute)
		if again := s.send(press, api.SignalRepeated); again.Incident != second {
			t.Errorf("after a restart the repeat joins %s", again.Incident)
		}
		s.pass(newAlarmAfter)
		s.send(press, api.SignalRaised) // nobody has ended the last alarm
		s.send(signal.Signal{Alarm: signal.Once, Stored: true}, api.SignalHeard)
	})
}

func TestSmallMattersWithDifferentNotesAreNotOne(t *testing.T) {
	atSite(t, roomtest.Box, "other", func(s *site) {
		s.send(signal.Signal{Alarm: signal.Once, Note: "水泵故障"}, api.SignalRaised)
		s.send(signal.Signal{Alarm: signal.Once, Note: "水泵故障"}, api.SignalRepeated)
		s.send(signal.Signal{Alarm: signal.Once, Note: "配电室高温"}, api.SignalRaised)
	})
}

// news returns the words that the desk is shown apart.
func (s *site) news(in alerts.IncidentID) (words []string) {
	i, _ := s.rooms.View.Shown(in)
	shown, _ := s.Rules.Redact(s.Subject(dispatcher), i)
	for _, w := range shown.News {
		words = append(words, strings.TrimPrefix(w.Body.(*alerts.Note).Words, "“gate”发来："))
	}
	return words
}

// A fire panel's second message was answered as kept, and shown nowhere.
func TestNewWordsOfADeviceReachTheDesk(t *testing.T) {
	says := func(words string) signal.Signal { return signal.Signal{Alarm: signal.Once, Note: words} }
	for _, category := range []string{"fire", "domestic_violence"} {
		atSite(t, roomtest.Post, category, func(s *site) {
			in := s.send(says("2026-03-01 08:00:01 1号车间"), api.SignalRaised).Incident
			for n, want := range []struct {
				words string
				added bool
			}{{"2026-03-01 08:00:02 1号车间", false}, {"", false}, {"3号楼有人被困", true}, {"5号楼有人被困", true}, {"3号楼有人被困", false}} {
				if n == 4 {
					s.restart()
				}
				if out := s.send(says(want.words), api.SignalRepeated); out.Added != want.added || out.Incident != in || !out.Kept.Safe() {
					t.Errorf("%q is answered %+v", want.words, out)
				}
			}
			if got := s.news(in); !slices.Equal(got, []string{"3号楼有人被困", "5号楼有人被困"}) {
				t.Errorf("the desk is shown %q", got)
			}
			other := s.rooms.Raise(alerts.Raised{Category: category})
			s.Record(roomtest.Post, dispatcher, in, &alerts.Merged{Into: other})
			s.send(says("楼梯被堵"), api.SignalRepeated)
			if got := s.news(other); len(got) != 3 || got[2] != "楼梯被堵" {
				t.Errorf("after a merge the desk is shown %q", got)
			}
			s.cancel(other)
			s.send(says("楼梯被堵"), api.SignalRepeated)
			s.send(says("仓库起火"), api.SignalRaised) // in the second in which the desk has cancelled
		})
	}
}

func TestNewWordsUnderAnOldIDReachTheDesk(t *testing.T) {
	atSite(t, roomtest.Post, "fire", func(s *site) {
		says := func(words string) signal.Signal { return signal.Signal{Alarm: signal.Once, ID: "7", Note: words} }
		in, moved := s.send(says("车间冒烟"), api.SignalRaised).Incident, says("车间冒烟")
		moved.Place = &alerts.Place{Words: "二号库"}
		for range 2 {
			s.send(says("车间冒烟"), api.SignalRepeated)
			s.send(says("有人被困"), api.SignalRepeated)
			s.send(moved, api.SignalRepeated)
			s.restart()
		}
		if got := s.news(in); !slices.Equal(got, []string{"有人被困", "车间冒烟（地点：二号库）"}) {
			t.Errorf("the desk is shown %q", got)
		}
		s.cancel(in)
		s.send(says("有人被困"), api.SignalRepeated)
		again := s.send(says("复燃了"), api.SignalRaised).Incident
		if out := s.send(says("复燃了"), api.SignalRepeated); out.Incident != again || out.Added {
			t.Errorf("sent again, it is answered %+v", out)
		}
		s.Record(roomtest.Post, dispatcher, in, &alerts.Archived{})
		s.pass(0)
		if out := s.send(says("别的话"), api.SignalRepeated); out.Dropped == nil || !out.Dropped.Text {
			t.Errorf("the program is not told that its words are dropped: %+v", out)
		}
	})
}

func TestAReadingThatChangesEachSecondLeavesRoomForOtherWords(t *testing.T) {
	atSite(t, roomtest.Box, "fire", func(s *site) {
		refused := 0
		for n := range mattersAtOnce + 10 {
			if _, err := s.Take(s.t.Context(), gate, signal.Signal{Alarm: signal.Once, Note: "温度" + strconv.Itoa(n)}); codeOf(err) == "too_many" {
				refused++
			}
		}
		if !s.send(signal.Signal{Alarm: signal.Once, Note: "有人被困"}, api.SignalRepeated).Added {
			t.Error("the new words are not added")
		}
		if counted := s.Dropped("input", "too_many"); refused < mattersAtOnce/2 || counted != refused {
			t.Errorf("%d readings were refused, and %d counted", refused, counted)
		}
		s.cancel(s.open(alerts.FromInput, 1)[0].ID)
		if out := s.send(signal.Signal{Alarm: signal.Once, Note: "温度999"}, api.SignalRepeated); out.Dropped == nil {
			t.Errorf("after the end, a further reading is answered %+v", out)
		}
	})
}

func TestAPressFollowsAMerge(t *testing.T) {
	atSite(t, roomtest.Box, "fire", func(s *site) {
		own, other := s.send(press, api.SignalRaised).Incident, s.rooms.Raise(alerts.Raised{Category: "fire"})
		s.Record(roomtest.Post, dispatcher, own, &alerts.Merged{Into: other})
		s.pass(time.Minute)
		s.send(press, api.SignalRepeated)
		s.restart()
		s.send(press, api.SignalRepeated)
		if out, err := s.Outcome(s.t.Context(), gate, string(own)); err != nil || out.State != stateOpen {
			t.Errorf("while the other is open: %+v, %v", out, err)
		}
		s.cancel(other)
		if out, _ := s.Outcome(s.t.Context(), gate, string(own)); out.State != string(alerts.StatusCancelled) || out.Incident != own {
			t.Errorf("after the other was cancelled: %+v", out)
		}
		s.pass(time.Minute)
		s.send(press, api.SignalRaised)
	})
}

func TestASensorRaisesOnceAndClosesNothing(t *testing.T) {
	atSite(t, roomtest.Box, "fire", func(s *site) {
		first := s.send(smoke, api.SignalRaised).Incident
		for range 20 { // it flaps
			s.pass(20 * time.Second)
			s.send(noSmoke, api.SignalHeard)
			s.pass(20 * time.Second)
			s.send(smoke, api.SignalRepeated)
		}
		s.pass(time.Hour)
		s.send(noSmoke, api.SignalHeard)
		s.send(smoke, api.SignalRepeated)
		s.open(alerts.FromInput, 1)

		s.cancel(first)
		s.restart()
		s.send(signal.Signal{Alarm: signal.On, Stored: true}, api.SignalHeard) // the gateway sends the last value again
		s.pass(stuckAfter + time.Minute)
		s.open(alerts.FromInput, 0)
		if note := s.open(alerts.FromInputFault, 1)[0].Raised.Note; !strings.Contains(note, "仍在报警") {
			t.Errorf("the small matter says %q", note)
		}
		s.send(noSmoke, api.SignalHeard)
		s.pass(sameAlarm)
		s.send(smoke, api.SignalRaised)
	})
}

func TestASensorsAlarmIsRepeatedUntilItIsOnADisk(t *testing.T) {
	atSite(t, roomtest.Box, "fire", func(s *site) {
		s.diskFails.Store(true)
		for _, want := range []string{api.SignalRaised, api.SignalRepeated} {
			if out, err := s.Take(s.t.Context(), gate, smoke); err != nil || out.Result != want || out.Kept.Safe() {
				s.t.Fatalf("want %s and not kept, got %+v, %v", want, out, err)
			}
		}
	})
}

func TestATestRaisesADrillThatHidesNoRealAlarm(t *testing.T) {
	atSite(t, roomtest.Box, "fire", func(s *site) {
		s.setMode(alerts.InputTesting, 10)
		if !s.send(press, api.SignalRaised).Drill {
			t.Error("during a test it is no drill")
		}
		s.pass(time.Minute)
		s.send(press, api.SignalRepeated)
		s.setMode(alerts.InputTesting, 10)
		s.cancel(s.send(smoke, api.SignalRaised).Incident) // another test
		s.setMode(alerts.InputOn, 0)
		s.pass(lookEvery)
		if list := s.open(alerts.FromInput, 2); !list[0].Raised.Drill || list[1].Raised.Drill {
			t.Error("smoke that outlasts the test is no real alarm")
		}
	})
}

func TestASensorsOwnTestButtonCountsOnlyWhenItChanges(t *testing.T) {
	atSite(t, roomtest.Box, "fire", func(s *site) {
		if !s.send(signal.Signal{Alarm: signal.On, SelfTest: signal.On}, api.SignalRaised).Drill {
			t.Error("the test button raises a real alarm")
		}
		s.send(signal.Signal{Alarm: signal.Off, SelfTest: signal.On}, api.SignalHeard)
		s.pass(time.Hour)
		s.open(alerts.FromInput, 1)
		if s.send(signal.Signal{Alarm: signal.On, SelfTest: signal.On}, api.SignalRaised).Drill {
			t.Error("a cached value makes a drill of a fire")
		}
	})
}

func TestAPauseEndsWhateverTheClockSays(t *testing.T) {
	for name, clock := range map[string]func() *time.Time{
		"right":        func() *time.Time { return nil },
		"stands still": func() *time.Time { return new(time.Now()) },
	} {
		t.Run(name, func(t *testing.T) {
			atSite(t, roomtest.Box, "fire", func(s *site) {
				s.setMode(alerts.InputPaused, 120)
				s.clockStops.Store(clock())
				s.send(press, api.SignalPaused)
				s.send(signal.Signal{Alarm: signal.On, Tamper: signal.Once}, api.SignalPaused)
				s.pass(119 * time.Minute)
				s.open(alerts.FromInput, 0)
				s.pass(2 * time.Minute)
				s.open(alerts.FromInput, 1) // there is still smoke
				s.open(alerts.FromInputFault, 0)
			})
		})
	}
	atSite(t, roomtest.Box, "fire", func(s *site) {
		s.setMode(alerts.InputPaused, 120)
		s.clockStops.Store(new(time.Unix(0, 0)))
		s.send(press, api.SignalRaised)
	})
}

func TestAProgramsIDsAreItsAlertsAndAreLimited(t *testing.T) {
	atSite(t, roomtest.Post, "fire", func(s *site) {
		call := func(n int) signal.Signal { return signal.Signal{Alarm: signal.Once, ID: "call-" + strconv.Itoa(n)} }
		for n := range alarmsAtOnce {
			s.send(call(n), api.SignalRaised)
		}
		if _, err := s.Take(s.t.Context(), gate, call(99)); codeOf(err) != "too_many" {
			t.Errorf("one too many: %v", err)
		}
		s.setMode(alerts.InputTesting, 1)
		first := s.send(call(0), api.SignalRepeated)
		s.pass(time.Minute)
		s.send(call(99), api.SignalRaised)

		s.cancel(first.Incident)
		if out, err := s.Outcome(s.t.Context(), gate, "call-0"); err != nil || out != (api.InputOutcome{Incident: first.Incident, State: "cancelled"}) {
			t.Errorf("its outcome: %+v, %v", out, err)
		}
		for _, ref := range []string{"call-0", string(first.Incident), string(s.rooms.Raise(alerts.Raised{Category: "help"}))} {
			if out, err := s.Outcome(s.t.Context(), "other", ref); codeOf(err) != "unknown_incident" {
				t.Errorf("another input learns %+v of %s", out, ref)
			}
		}
		s.Record(roomtest.Post, dispatcher, first.Incident, &alerts.Archived{})
		s.pass(0)
		s.send(call(0), api.SignalRepeated)
		if out, err := s.Outcome(s.t.Context(), gate, "call-0"); err != nil || out.State != stateClosed {
			t.Errorf("once archived: %+v, %v", out, err)
		}
	})
}

// A device may put its own number into the field id. It must not raise only once in its life.
func TestAnIDInAForeignFormatMayNameTheDevice(t *testing.T) {
	atSite(t, roomtest.Box, "fire", func(s *site) {
		from := func(id string) signal.Signal { return signal.Signal{Alarm: signal.Once, ID: id, Foreign: true} }
		first := s.send(from("7"), api.SignalRaised).Incident
		s.send(from("7"), api.SignalRepeated)
		s.cancel(first)
		s.pass(time.Minute)
		s.send(from("7"), api.SignalRaised)
		s.send(from("7"), api.SignalRepeated)
		s.send(from("8"), api.SignalRaised)
	})
}

// A press that was refused must not count as the beginning of a repeat: the next one would join an alarm that has ended.
func TestARefusedPressIsRaisedWhenItIsSentAgain(t *testing.T) {
	atSite(t, roomtest.Box, "fire", func(s *site) {
		s.cancel(s.send(press, api.SignalRaised).Incident)
		s.pass(time.Minute)
		s.rooms.Door.SetLeaving(true)
		if _, err := s.Take(s.t.Context(), gate, press); err == nil {
			s.t.Fatal("a station that makes no events has taken a press")
		}
		s.rooms.Door.SetLeaving(false)
		s.send(press, api.SignalRaised)
	})
}

func TestAnInputLearnsOnlyThatASealedAlertHasEnded(t *testing.T) {
	atSite(t, roomtest.Post, "domestic_violence", func(s *site) {
		id := s.send(press, api.SignalRaised).Incident
		s.cancel(id)
		if out, _ := s.Outcome(s.t.Context(), gate, string(id)); out.State != stateClosed {
			t.Errorf("it learns %+v", out)
		}
	})
}

func TestNoAlarmFailsOnADetail(t *testing.T) {
	atSite(t, roomtest.Box, "gone", func(s *site) {
		out := s.send(signal.Signal{Alarm: signal.Once, Note: strings.Repeat("火", 5000), Place: &alerts.Place{Grid: "gone"}}, api.SignalRaised)
		i := s.open(alerts.FromInput, 1)[0]
		if c := s.Rules.Categories[i.Raised.Category]; !i.AlarmOpen() || !c.PoliceOnly() || i.Raised.Place.Grid != "xinzhuang" {
			t.Errorf("without its category and grid it is raised as %s in %s", i.Raised.Category, i.Raised.Place.Grid)
		}
		if out.Dropped == nil || *out.Dropped != (api.Dropped{Position: true, Text: true}) {
			t.Errorf("dropped: %+v", out.Dropped)
		}
	})
}

func TestAPlaceThatCannotBeFoundIsTheInputsOwn(t *testing.T) {
	gateAt, long := alerts.Point{Lon: 116.512, Lat: 39.331}, strings.Repeat("库", alerts.MaxPlaceWords)
	for name, c := range map[string]struct {
		given alerts.Place
		words string
	}{
		"unknown words":     {alerts.Place{Words: "三号库"}, "厂门 三号库"},
		"the longest words": {alerts.Place{Words: long}, long},
		"an unknown grid":   {alerts.Place{Grid: "gone"}, "厂门"},
		"far from anywhere": {alerts.Place{Point: &alerts.Point{Lon: 39.3, Lat: 16.5}}, "厂门"},
	} {
		t.Run(name, func(t *testing.T) {
			atSite(t, roomtest.Box, "fire", func(s *site) {
				s.set(gate, func(in *alerts.InputSet) {
					in.Settings.Place = &alerts.Place{Point: &gateAt, Grid: "removed", Words: "厂门"}
				})
				out := s.send(signal.Signal{Alarm: signal.Once, Place: &c.given}, api.SignalRaised)
				at := s.open(alerts.FromInput, 1)[0].Raised.Place
				if at.Point == nil || *at.Point != gateAt || at.Words != c.words || out.Dropped == nil || !out.Dropped.Position {
					s.t.Errorf("raised at %v, %q; dropped: %+v", at.Point, at.Words, out.Dropped)
				}
			})
		})
	}
}
