package mqtt

import (
	"bytes"
	"cmp"
	"encoding/json"
	"slices"
	"strconv"
	"strings"

	"hivemesh/node/internal/inputs/signal"
)

// What Zigbee2MQTT 1 and 2 publish: a device's reports on BASE/NAME, as one JSON object with the last value of everything except
// its action. The keys and values are those of zigbee-herdsman-converters 26.

const (
	availabilitySuffix = "/availability"   // after a device's topic
	gatewaySuffix      = "/bridge/state"   // after BASE
	listSuffix         = "/bridge/devices" // after BASE

	// maxPayload is the longest message that is read. A report has a few hundred bytes.
	maxPayload = 64 << 10
	// A battery is low from the first percentage down, and good again above the second: readings waver with the temperature.
	lowBattery, goodBattery = 10, 25
)

// An action is words joined by _, such as button_1_single. It is a press if it has one of the first list and none of the second.
// "off" is none: Heiman's emergency buttons send it when they are at rest.
var (
	pressWords = []string{
		"emergency", "sos", "panic", "single", "double", "triple", "tripple", "quadruple", "quintuple", "many",
		"hold", "long", "press", "pressed", "click", "on", "toggle",
	}
	releaseWords = []string{"release", "released", "stop"}
	helpWords    = []string{"emergency", "sos", "panic"}
	// buttonWords tell a device's buttons apart. What a device sends never gets onto a clue card itself.
	buttonWords = map[string]string{
		"left": "左侧", "right": "右侧", "center": "中间", "1": " 1 号", "2": " 2 号", "3": " 3 号", "4": " 4 号", "5": " 5 号", "6": " 6 号", "7": " 7 号", "8": " 8 号",
	}
)

// report is a JSON object. A value of an unexpected type spoils no other.
type report map[string]json.RawMessage

func parse(payload []byte) (r report) {
	if len(payload) > maxPayload || json.Unmarshal(payload, &r) != nil {
		return nil
	}
	return r
}

// value returns nil for a key that is missing, null or of another type.
func value[T any](r report, key string) (v *T) {
	if json.Unmarshal(r[key], &v) != nil {
		return nil
	}
	return v
}

// word returns a boolean or a string in lower case; "": the key is missing, or has another type.
func (r report) word(key string) string {
	if v := value[bool](r, key); v != nil {
		return strconv.FormatBool(*v)
	}
	return strings.ToLower(*cmp.Or(value[string](r, key), new("")))
}

// signals translates a message on a device's topic: how the device is and, after that, its press if it has one. stored: the
// broker or the gateway has kept it.
func (r report) signals(stored bool) []signal.Signal {
	s := signal.Signal{
		Stored: stored, Tamper: flag(r.word("tamper")), SelfTest: flag(r.word("test")), LowBattery: r.battery(), Broken: r.anyOf(defects), Usable: r.usable(),
	}
	s.Alarm, s.Noticed = r.alarm()
	if button := r.pressed(); button != "" {
		return []signal.Signal{s, {Stored: stored, Alarm: signal.Once, Noticed: button}}
	}
	return []signal.Signal{s}
}

func (r report) alarm() (state signal.State, note string) {
	var noticed []string
	for _, a := range alarms {
		if a.key == bareAlarm && state != signal.Unsaid {
			continue
		}
		said := a.read(r.word(a.key))
		if said == signal.On && !slices.Contains(noticed, a.note) {
			noticed = append(noticed, a.note)
		}
		state = max(state, said)
	}
	return state, strings.Join(noticed, signal.Separator)
}

// usable says nothing of a report that any button may send between its presses.
func (r report) usable() signal.State {
	if state, _ := r.alarm(); state != signal.Unsaid || r.pressed() != "" {
		return signal.On
	}
	if r == nil {
		return signal.Off
	}
	for key, v := range r {
		if !slices.Contains(housekeeping, key) && string(v) != "null" {
			return signal.Off
		}
	}
	return signal.Unsaid
}

// anyOf returns On if one of the keys says so, and otherwise Off if one says that.
func (r report) anyOf(keys map[string]reading) (state signal.State) {
	for key, read := range keys {
		state = max(state, read(r.word(key)))
	}
	return state
}

func (r report) battery() signal.State {
	said, percent := r.anyOf(emptyBattery), value[float64](r, "battery")
	switch {
	case said == signal.On || percent == nil || *percent < 0:
		return said
	case *percent <= lowBattery:
		return signal.On
	case *percent > goodBattery:
		return signal.Off
	}
	return signal.Unsaid
}

func (r report) actionHas(list []string) bool {
	return slices.ContainsFunc(strings.Split(r.word("action"), "_"), func(w string) bool { return slices.Contains(list, w) })
}

// pressed says which button was pressed; "": none. How it was pressed makes no difference: people in fear press in every way.
func (r report) pressed() string {
	switch {
	case !r.actionHas(pressWords) || r.actionHas(releaseWords):
		return ""
	case r.actionHas(helpWords):
		return helpPressed
	}
	which := ""
	for word := range strings.SplitSeq(r.word("action"), "_") {
		which = cmp.Or(which, buttonWords[word])
	}
	return "有人按下了" + which + "按钮"
}

// otherAction reports whether r has an action that is neither a press nor the end of one.
func (r report) otherAction() bool {
	return r.word("action") != "" && r.pressed() == "" && !r.actionHas(releaseWords)
}

// readAvailability translates what the gateway believes of a device. That is no sign of life: it says online at each of its starts.
func readAvailability(payload []byte) []signal.Signal {
	switch online, said := readOnline(payload); {
	case len(payload) > 0 && !said:
		return nil
	case online || !said: // an empty message takes back what the gateway has said
		return []signal.Signal{{Offline: signal.Off, Stored: true}}
	}
	return []signal.Signal{{Offline: signal.On, Stored: true}}
}

// readOnline reads {"state":"online"}, or the bare word that version 1 sends.
func readOnline(payload []byte) (online, said bool) {
	if word := value[string](parse(payload), "state"); word != nil {
		payload = []byte(*word)
	}
	payload = bytes.TrimSpace(payload)
	return string(payload) == "online", string(payload) == "online" || string(payload) == "offline"
}

// bases returns what the BASE of a device's topic may be, the longest first: BASE and NAME may both have slashes.
func bases(device string) (out []string) {
	for end := strings.LastIndexByte(device, '/'); end > 0; end = strings.LastIndexByte(device[:end], '/') {
		out = append(out, device[:end])
	}
	return out
}
