package mqtt

import (
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"hivemesh/node/internal/inputs/signal"
)

var reports = map[string]signal.Signal{
	`{"smoke":true,"gas":false}`:          {Alarm: signal.On, Noticed: "检测到烟雾"},
	`{"gas":true,"carbon_monoxide":true}`: {Alarm: signal.On, Noticed: "检测到燃气泄漏，检测到一氧化碳"},
	`{"sos":true,"battery":1e999}`:        {Alarm: signal.On, Noticed: "有人按下了求助按钮"},
	`{"water_leak":true,"action":7}`:      {Alarm: signal.On, Noticed: "检测到漏水"},
	`{"smoke":false,"gas":null}`:          {Alarm: signal.Off},
	`{"smoke":null,"action":null}`:        {},
	`{"smoke":"perhaps","gas":1}`:         {},
	`{"update":{"smoke":true}}`:           {},
	`{"test":true,"tamper":false}`:        {SelfTest: signal.On, Tamper: signal.Off},
	`{"battery_low":true,"battery":100}`:  {LowBattery: signal.On},
	`{"battery_low":false,"battery":10}`:  {LowBattery: signal.On},
	`{"battery_low":false,"battery":11}`:  {},
	`{"battery_low":false}`:               {LowBattery: signal.Off},
	`{"battery":26}`:                      {LowBattery: signal.Off},
	`{"battery":null}`:                    {},
	`[{"smoke":true}]`:                    {},
	`{"smoke":true`:                       {},
	`null`:                                {},

	`{"smoke_alarm_1":false,"smoke_alarm_2":true}`:                             {Alarm: signal.On, Noticed: "检测到烟雾（第二路）"},
	`{"smoke":true,"smoke_state":"alarm"}`:                                     {Alarm: signal.On, Noticed: "检测到烟雾"},
	`{"smoke_state":"detecting"}`:                                              {Alarm: signal.Off},
	`{"gas_sensor_state":"normal","co_state":"alarm","gas":3}`:                 {Alarm: signal.On, Noticed: "检测到一氧化碳"},
	`{"carbon_monoxide":"ON"}`:                                                 {Alarm: signal.On, Noticed: "检测到一氧化碳"},
	`{"alarm":true}`:                                                           {Alarm: signal.On, Noticed: "传感器被触发"},
	`{"smoke":false,"alarm":true}`:                                             {Alarm: signal.Off},
	`{"trouble":true,"fault":false}`:                                           {Broken: signal.On},
	`{"fault_alarm":true}`:                                                     {Broken: signal.On},
	`{"fault":"probe_fault"}`:                                                  {Broken: signal.On},
	`{"fault_state":"fault | pollution_fault"}`:                                {Broken: signal.On},
	`{"self_test":"Check failure"}`:                                            {Broken: signal.On},
	`{"trouble":false,"fault":"none","fault_state":"normal","self_test":true}`: {Broken: signal.Off},
	`{"battery_state":"low","battery":80}`:                                     {LowBattery: signal.On},
	`{"battery_state":"middle"}`:                                               {LowBattery: signal.Off},
}

func readReport(payload []byte, retained bool) []signal.Signal {
	return parse(payload).signals(retained)
}

func TestReports(t *testing.T) {
	for payload, want := range reports {
		if diff := cmp.Diff([]signal.Signal{want}, readReport([]byte(payload), false), cmpopts.IgnoreFields(want, "Usable")); diff != "" {
			t.Errorf("%s: %s", payload, diff)
		}
	}
}

func TestWhichReportsShowThatADeviceCanRaiseAnAlarm(t *testing.T) {
	for want, payloads := range map[signal.State][]string{
		signal.On:     {`{"smoke":false}`, `{"action":"single","humidity":40}`},
		signal.Off:    {`{"temperature":21,"battery":90}`, `{"contact":false}`, `{"smoke":1}`, `emergency`, `{"smoke":true}` + strings.Repeat(" ", maxPayload)},
		signal.Unsaid: {`{}`, `{"battery":90,"voltage":3000,"linkquality":80,"action":""}`, `{"smoke":null}`},
	} {
		for _, payload := range payloads {
			if got := readReport([]byte(payload), false)[0].Usable; got != want {
				t.Errorf("%.40s: %d, want %d", payload, got, want)
			}
		}
	}
}

func TestTheButtonsOfOneDeviceDiffer(t *testing.T) {
	for action, want := range map[string]string{
		"single": "有人按下了按钮", "hold": "有人按下了按钮", "emergency": helpPressed, "button_2_hold": "有人按下了 2 号按钮", "single_left": "有人按下了左侧按钮",
	} {
		if got := readReport([]byte(`{"action":"`+action+`"}`), false)[1].Noticed; got != want {
			t.Errorf("%s: %q", action, got)
		}
	}
}

func TestWhichActionsArePresses(t *testing.T) {
	for want, actions := range map[bool][]string{
		true:  {"emergency", "sos", "panic", "single", "double", "hold", "long", "1_single", "button_2_hold", "on"},
		false: {"", "off", "release", "hold_release", "press_released_left", "wakeup", "heartbeat", "battery_report", "disarm", "arm_all_zones"},
	} {
		for _, action := range actions {
			got := readReport([]byte(`{"action":"`+action+`"}`), false)
			if pressed := got[len(got)-1].Alarm == signal.Once; pressed != want {
				t.Errorf("%q is a press: %v", action, pressed)
			}
		}
	}
}

func TestAvailabilityIsNoSignOfLife(t *testing.T) {
	for payload, want := range map[string][]signal.Signal{
		`{"state":"offline"}`: {{Offline: signal.On, Stored: true}},
		`offline`:             {{Offline: signal.On, Stored: true}},
		`{"state":"online"}`:  {{Offline: signal.Off, Stored: true}},
		`online`:              {{Offline: signal.Off, Stored: true}},
		`{"smoke":true}`:      nil,
		``:                    {{Offline: signal.Off, Stored: true}},
	} {
		if got := readAvailability([]byte(payload)); !slices.Equal(got, want) {
			t.Errorf("%s: %+v", payload, got)
		}
	}
}

func FuzzZigbee(f *testing.F) {
	for payload := range reports {
		f.Add([]byte(payload), false)
	}
	f.Add([]byte(`{"action":"single","state":"offline"}`), true)
	f.Fuzz(func(t *testing.T, payload []byte, retained bool) {
		for _, s := range readReport(payload, retained) {
			alarm := s.Alarm == signal.On || s.Alarm == signal.Once
			if s.Stored != retained || alarm != (s.Noticed != "") || alarm && !strings.HasPrefix(strings.TrimSpace(string(payload)), "{") {
				t.Errorf("report: %+v", s)
			}
		}
		for _, s := range readAvailability(payload) {
			if s.Alarm != signal.Unsaid || !s.Stored {
				t.Errorf("availability: %+v", s)
			}
		}
	})
}
