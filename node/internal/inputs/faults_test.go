package inputs

import (
	"slices"
	"strings"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/harness/roomtest"
	"hivemesh/node/internal/inputs/signal"
)

func TestSilenceIsOneSmallMatterOverRestarts(t *testing.T) {
	atSite(t, roomtest.Box, "fire", func(s *site) {
		s.set(gate, func(in *alerts.InputSet) { in.Settings.Silence = 60 })
		s.pass(50 * time.Minute)
		s.send(heartbeat, api.SignalHeard)
		s.pass(50 * time.Minute)
		s.open(alerts.FromInputFault, 0)
		s.restart()
		s.send(signal.Signal{Stored: true}, api.SignalHeard)
		s.pass(11 * time.Minute)
		i := s.open(alerts.FromInputFault, 1)[0]
		if i.AlarmOpen() || i.Raised.Category != "public_facility" || !strings.Contains(i.Raised.Note, "没有信号") {
			t.Errorf("raised as %+v", i.Raised)
		}
		s.restart()
		s.pass(3 * time.Hour)
		s.send(heartbeat, api.SignalHeard)
		s.pass(time.Minute)
		s.open(alerts.FromInputFault, 1) // people close it
		s.restart()
		s.send(signal.Signal{Offline: signal.On, Stored: true}, api.SignalHeard)
		s.open(alerts.FromInputFault, 1)
	})
}

func TestADevicesSmallMatterGetsItsStreet(t *testing.T) {
	atSite(t, roomtest.Post, "public_facility", func(s *site) {
		ground := s.rooms.County.Territory().Indexed()
		ground.Areas = append(ground.Areas,
			alerts.Area{ID: "east", Name: "东街", Kind: alerts.AreaStreet, Parent: "xinzhuang", Centre: ground.Area("xinzhuang").Centre, Radius: 50})
		ground.Version++
		text, _ := ground.GeoJSON()
		if _, err := s.rooms.Door.PutConfig(s.t.Context(), s.Subject(admin), "streets", alerts.KindTerritorySet, ground.Version, text); err != nil {
			s.t.Fatal(err)
		}
		s.pass(0)
		s.send(signal.Signal{Alarm: signal.Once, Place: &alerts.Place{Grid: "xinzhuang", Words: "东街"}}, api.SignalRaised)
		if !s.open(alerts.FromInput, 1)[0].HasLine(func(l *alerts.Line) bool {
			found, is := l.Event.Body.(*alerts.StreetFound)
			return is && found.Street == "east" && l.Verdict.Accepted()
		}) {
			t.Error("it has no street")
		}
	})
}

func TestAFaultThatFlapsIsOneSmallMatter(t *testing.T) {
	atSite(t, roomtest.Box, "fire", func(s *site) {
		flap := func() {
			for _, low := range []signal.State{signal.Off, signal.On, signal.On} {
				s.send(signal.Signal{LowBattery: low}, api.SignalHeard)
			}
		}
		flap()
		s.pass(2 * faultEvery)
		flap()
		s.cancel(s.open(alerts.FromInputFault, 1)[0].ID)
		s.pass(faultAgain - 3*faultEvery)
		s.open(alerts.FromInputFault, 0)
		s.pass(2 * faultEvery)
		s.cancel(s.open(alerts.FromInputFault, 1)[0].ID) // nobody has changed the battery in a week
	})
}

func TestAFaultThatIsReportedOnceIsListedUntilItsMatterIsClosed(t *testing.T) {
	atSite(t, roomtest.Box, "fire", func(s *site) {
		listed := func() []api.InputFault { return s.List(s.t.Context(), "").Inputs[0].State.Faults }
		s.send(signal.Signal{LowBattery: signal.Once}, api.SignalHeard)
		s.restart()
		s.pass(time.Hour)
		if f := listed(); len(f) != 1 || f[0] != api.InputLowBattery {
			t.Errorf("while it is open: %v", f)
		}
		s.cancel(s.open(alerts.FromInputFault, 1)[0].ID)
		if s.pass(lookEvery); len(listed()) != 0 {
			t.Errorf("once it is closed: %v", listed())
		}
	})
}

func TestTheVillageIsNotToldOfAPanicButton(t *testing.T) {
	for _, category := range []string{"panic", "domestic_violence"} {
		atSite(t, roomtest.Box, category, func(s *site) {
			s.send(signal.Signal{Tamper: signal.Once}, api.SignalHeard)
			i := s.open(alerts.FromInputFault, 1)[0]
			for _, who := range []alerts.PersonID{"grid-zhou", dispatcher} {
				shown, sees := s.Rules.Redact(s.Subject(who), i)
				if knows := sees && strings.Contains(shown.Note, "被拆动"); knows != (who == dispatcher) || sees && who != dispatcher {
					t.Errorf("%s: %s sees it: %v", category, who, sees)
				}
			}
		})
	}
}

func TestALostBrokerIsOneSmallMatter(t *testing.T) {
	atSite(t, roomtest.Box, "fire", func(s *site) {
		for _, id := range []alerts.InputID{gate, "hall", "yard"} {
			s.set(id, func(in *alerts.InputSet) { in.Settings.Topic, in.Settings.Silence = "zigbee2mqtt/"+string(id), 30 })
		}
		s.brokerDown.Store(true)
		s.pass(brokerAfter - time.Minute)
		s.open(alerts.FromInputFault, 0)
		s.pass(3 * time.Hour)
		if note := s.open(alerts.FromInputFault, 1)[0].Raised.Note; !strings.Contains(note, "网关") {
			t.Errorf("it says %q", note)
		}
		for _, in := range s.List(s.t.Context(), "").Inputs {
			if f := in.State.Faults; len(f) != 1 || f[0] != api.InputNoBroker {
				t.Errorf("the admin sees %v of %s", f, in.Name)
			}
		}
		s.brokerDown.Store(false)
		s.send(signal.Signal{Offline: signal.On}, api.SignalHeard)
		s.open(alerts.FromInputFault, 2)
	})
}

// faulty fails unless the admin sees exactly these faults of gate.
func (s *site) faulty(want ...api.InputFault) {
	s.t.Helper()
	if got := s.List(s.t.Context(), "").Inputs[0].State.Faults; !slices.Equal(got, want) {
		s.t.Fatalf("the admin sees the faults %v, want %v", got, want)
	}
}

func (s *site) setTopic(topic string) {
	s.t.Helper()
	s.set(gate, func(in *alerts.InputSet) { in.Settings.Topic = topic })
}

func TestADeviceThatCannotWorkSaysSoUntilItIsMended(t *testing.T) {
	says := func(said signal.Signal) func(*site) { return func(s *site) { s.send(said, api.SignalHeard) } }
	for name, c := range map[string]struct {
		said  signal.Signal
		fault api.InputFault
		note  string
		mend  func(*site)
	}{
		"broken":       {signal.Signal{Broken: signal.On}, api.InputBroken, "自身有故障", says(signal.Signal{Broken: signal.Off})},
		"renamed":      {signal.Signal{Listing: signal.Unlisted}, api.InputUnlisted, "改名", func(s *site) { s.setTopic("z/door") }},
		"renamed back": {signal.Signal{Listing: signal.Unlisted}, api.InputUnlisted, "改名", says(signal.Signal{Listing: signal.Publishing})},
		"thermometer":  {signal.Signal{Listing: signal.Useless}, api.InputNoAlarm, "报不了警", says(signal.Signal{Listing: signal.Listed, Usable: signal.Off})},
		"unknown keys": {signal.Signal{Usable: signal.Off}, api.InputNoAlarm, "报不了警", func(s *site) {
			s.send(press, api.SignalRaised)
			s.send(signal.Signal{Usable: signal.Off}, api.SignalHeard)
		}},
		"offline": {signal.Signal{Offline: signal.On}, api.InputSilent, "没有信号", func(s *site) { s.setTopic("") }},
	} {
		t.Run(name, func(t *testing.T) {
			atSite(t, roomtest.Box, "fire", func(s *site) {
				s.setTopic("z/gate")
				s.send(c.said, api.SignalHeard)
				s.restart()
				s.send(heartbeat, api.SignalHeard)
				s.pass(2 * faultEvery)
				s.faulty(c.fault)
				if note := s.open(alerts.FromInputFault, 1)[0].Raised.Note; !strings.Contains(note, c.note) {
					t.Errorf("the small matter says %q", note)
				}
				c.mend(s)
				s.pass(lookEvery)
				s.faulty()
			})
		})
	}
}

// A gateway repeats a dead device's last report at each start, and may pass on a new one just before it says online.
func TestOnlyTheGatewayEndsOffline(t *testing.T) {
	atSite(t, roomtest.Box, "fire", func(s *site) {
		s.set(gate, func(in *alerts.InputSet) { in.Settings.Silence = 60 })
		s.send(signal.Signal{Offline: signal.On, Stored: true}, api.SignalHeard)
		s.send(noSmoke, api.SignalHeard)
		s.pass(2 * time.Hour)
		s.faulty(api.InputSilent)
		if heard := s.List(s.t.Context(), "").Inputs[0].State.Heard; heard != nil {
			t.Errorf("it was heard at %v", heard)
		}
		s.send(smoke, api.SignalRaised)
		s.send(signal.Signal{Offline: signal.Off, Stored: true}, api.SignalHeard)
		s.faulty()
	})
}

func TestAnInputWhoseCategoryIsGoneCallsThePoliceAndIsFaulty(t *testing.T) {
	atSite(t, roomtest.Box, "gone", func(s *site) {
		s.faulty(api.InputNoCategory)
		s.send(press, api.SignalRaised)
		s.pass(lookEvery)
		alarm, matter := s.open(alerts.FromInput, 1)[0], s.open(alerts.FromInputFault, 1)[0]
		if s.Rules.Sealed(alarm) || alarm.Provisional() || alarm.Card.What != "设备报警：情况不明，需要核实" {
			t.Errorf("raised as %+v", alarm.Raised)
		}
		for _, i := range []*alerts.Incident{alarm, matter} {
			if _, sees := s.Rules.Redact(s.Subject("grid-zhou"), i); sees {
				t.Errorf("the village sees %q", i.Raised.Note)
			}
		}
		s.set(gate, func(in *alerts.InputSet) { in.Settings.Category = "fire" })
		s.faulty()
	})
}

func TestASecondKindOfAlarmOfOneSensorIsDue(t *testing.T) {
	atSite(t, roomtest.Box, "fire", func(s *site) {
		notices := func(what string) signal.Signal { return signal.Signal{Alarm: signal.On, Noticed: what} }
		s.send(notices("烟雾"), api.SignalRaised)
		s.restart()
		s.send(notices("烟雾"), api.SignalHeard)
		both := s.send(notices("烟雾，燃气"), api.SignalRepeated)
		if !both.Added {
			t.Error("the desk does not hear of the gas")
		}
		s.send(notices("燃气"), api.SignalHeard) // less than before
		s.cancel(both.Incident)
		s.send(notices("燃气，一氧化碳"), api.SignalRaised)
	})
}
