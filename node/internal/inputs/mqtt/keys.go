package mqtt

import (
	"slices"

	"hivemesh/node/internal/inputs/signal"
)

// The keys under which the sensors for smoke, heat, gas, carbon monoxide and water report, in zigbee-herdsman-converters 26.139.

// reading says what a key's value means, as report.word gives it.
type reading func(word string) signal.State

func flag(word string) signal.State {
	switch word {
	case "true", "on":
		return signal.On
	case "false", "off":
		return signal.Off
	}
	return signal.Unsaid
}

// when reads a choice in which the given values are On, and all others Off.
func when(on ...string) reading {
	return func(word string) signal.State {
		switch {
		case word == "":
			return signal.Unsaid
		case slices.Contains(on, word):
			return signal.On
		}
		return signal.Off
	}
}

// unless reads a choice in which the given values are Off, and all others On.
func unless(off ...string) reading {
	return func(word string) signal.State {
		switch {
		case word == "":
			return signal.Unsaid
		case slices.Contains(off, word):
			return signal.Off
		}
		return signal.On
	}
}

const (
	// bareAlarm is all that a heat alarm has. Other devices have it beside their alarm, as the switch of their siren, so it is
	// the last of the keys, and counts only if no other is there.
	bareAlarm = "alarm"

	helpPressed = "有人按下了求助按钮"
	smoke       = "检测到烟雾"
	gas         = "检测到燃气泄漏"
	monoxide    = "检测到一氧化碳"
	leak        = "检测到漏水"
	unnamed     = "传感器被触发"
	// second marks a sensor's second alarm bit. On some devices it is always set, and must not hide the first.
	second = "（第二路）"
)

// alarms are the keys that are On while a sensor is in alarm.
var alarms = []struct {
	key  string
	read reading
	note string
}{
	{"sos", flag, helpPressed},
	{"sos_alarm", flag, helpPressed},
	{"smoke", flag, smoke},
	{"smoke_state", when("alarm"), smoke},
	{"smoke_sensor_state", when("alarm"), smoke},
	{"smoke_alarm_1", flag, smoke},
	{"smoke_alarm_2", flag, smoke + second},
	{"heat", flag, "检测到高温"},
	{"gas", flag, gas},
	{"gas_sensor_state", when("alarm"), gas},
	{"gas_alarm_1", flag, gas},
	{"gas_alarm_2", flag, gas + second},
	{"carbon_monoxide", flag, monoxide},
	{"co_state", when("alarm"), monoxide},
	{"carbon_monoxide_alarm_1", flag, monoxide},
	{"carbon_monoxide_alarm_2", flag, monoxide + second},
	{"water_leak", flag, leak},
	{"active_water_leak", flag, leak},
	{"water_sensor", flag, leak},
	{"water_leak_alarm_1", flag, leak},
	{"water_leak_alarm_2", flag, leak + second},
	{"alarm_status", when("alarm"), unnamed},
	{"alarm_1", flag, unnamed},
	{"alarm_2", flag, unnamed + second},
	{bareAlarm, flag, unnamed},
}

// defects are the keys that are On while a sensor cannot be trusted.
var defects = map[string]reading{
	"trouble":               flag,
	"fault_alarm":           flag,
	"device_fault":          flag,
	"end_of_life":           flag,
	"endoflife":             when("expired"),
	"fault":                 unless("false", "none", "normal", "clear", "not_detected"),
	"fault_state":           unless("normal"),
	"reliability":           unless("no_fault_detected"),
	"chamber_contamination": when("critical_contamination"),
	"self_test":             when("check_failure", "check failure"),
	"self_test_result":      when("failure"),
	"checking_result":       when("check_failure"),
	"test_alarm_result":     when("check_failure"),
}

// emptyBattery are the keys that are On while a battery must be replaced.
var emptyBattery = map[string]reading{
	"battery_low":    flag,
	"battery_defect": flag,
	"battery_state":  when("low"),
	"battery_level":  when("low"),
}

// housekeeping are the keys that a button may send between its presses.
var housekeeping = []string{
	"action", "battery", "battery_low", "battery_state", "voltage", "tamper", "linkquality", "last_seen", "elapsed", "update", "device",
	"device_temperature", "power_outage_count",
}
