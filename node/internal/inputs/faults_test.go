package inputs

import (
	"strings"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/inputs/signal"
	"hivemesh/node/internal/roomtest"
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
