package mqtt

import (
	"encoding/json"
	"maps"
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/internal/inputs/signal"
)

const (
	// maxList is the longest list of devices that is read. A device takes some 10 KiB.
	maxList = 16 << 20
	// repeatsWithin is how soon after saying online a gateway that starts has repeated the last report of each device. Nothing in
	// these messages tells them from new ones.
	repeatsWithin = 2 * time.Minute

	settable = 2 // the bit in the access of what a device exposes
)

// gateways is what Zigbee2MQTT has said about itself and its devices. It outlasts a connection.
type gateways struct {
	lists    map[string]map[string]listed // by BASE and NAME
	started  map[string]time.Time         // by BASE
	reported map[string]bool              // the topics with a report since then
	told     map[follower]signal.Listing
}

type follower struct {
	topic string
	input alerts.InputID
}

// listed is a device in a gateway's list.
type listed struct {
	listing  signal.Listing // zero while it is being paired
	hasSiren bool           // its bareAlarm is a switch
}

func newGateways() gateways {
	return gateways{lists: map[string]map[string]listed{}, started: map[string]time.Time{}, reported: map[string]bool{}}
}

func (g *gateways) hearState(base string, m message) {
	if online, _ := readOnline(m.Payload()); online && !m.Retained() {
		g.started[base] = time.Now()
		maps.DeleteFunc(g.reported, func(topic string, _ bool) bool { return slices.Contains(bases(topic), base) })
	}
}

// repeats reports whether a report is the first of its device since the gateway started, and so may come from its cache. That
// never has an action.
func (g *gateways) repeats(m message, r report) bool {
	if m.Retained() || r.word("action") != "" || g.reported[m.Topic()] {
		return false
	}
	g.reported[m.Topic()] = true
	return slices.ContainsFunc(bases(m.Topic()), func(base string) bool { return time.Since(g.started[base]) < repeatsWithin })
}

// expose is one thing that a device reports or can be told.
type expose struct {
	Property string            `json:"property"`
	Access   int               `json:"access"`
	On       json.RawMessage   `json:"value_on"`
	Values   []json.RawMessage `json:"values"`
}

func (e expose) isSiren() bool { return e.Property == bareAlarm && e.Access&settable != 0 }

// raises reports whether one of its values raises an alarm.
func (e expose) raises() bool {
	if e.Property == "action" && len(e.Values) == 0 { // they are not listed
		return true
	}
	return !e.isSiren() && slices.ContainsFunc(append(e.Values, e.On), func(v json.RawMessage) bool {
		return slices.ContainsFunc(report{e.Property: v}.signals(false), isAlarm)
	})
}

// hearList takes a gateway's list of devices, which it sends again after each change. It reports false for one that it cannot read.
func (g *gateways) hearList(base string, payload []byte) bool {
	delete(g.lists, base)
	var devices []struct {
		Name         string `json:"friendly_name"`
		Interviewing bool   `json:"interviewing"`
		Interview    string `json:"interview_state"`
		Definition   struct {
			Exposes []expose `json:"exposes"`
		} `json:"definition"`
	}
	if len(payload) > maxList || json.Unmarshal(payload, &devices) != nil {
		return len(payload) == 0
	}
	list := make(map[string]listed, len(devices))
	for _, d := range devices {
		one := listed{listing: signal.Useless, hasSiren: slices.ContainsFunc(d.Definition.Exposes, expose.isSiren)}
		switch {
		case slices.ContainsFunc(d.Definition.Exposes, expose.raises):
			one.listing = signal.Listed
		case d.Interviewing || d.Interview == "PENDING" || d.Interview == "IN_PROGRESS":
			one.listing = 0
		}
		list[d.Name] = one
	}
	g.lists[base] = list
	return true
}

// find looks a topic up in its gateway's list, if there is one.
func (g *gateways) find(topic string) (device listed, hasList bool) {
	for _, base := range bases(topic) {
		list := g.lists[base]
		if list == nil {
			continue
		}
		if device, has := list[topic[len(base)+1:]]; has {
			return device, true
		}
		return listed{listing: signal.Unlisted}, true
	}
	return listed{}, false
}

// changedListings returns what the lists say of the inputs, where that is not what it returned before. It forgets the lists
// that are no longer followed, since they get out of date.
func (g *gateways) changedListings(topics map[string]alerts.InputID) map[alerts.InputID]signal.Listing {
	changed, told, followed := map[alerts.InputID]signal.Listing{}, map[follower]signal.Listing{}, map[string]bool{}
	for topic, id := range topics {
		for _, base := range bases(topic) {
			followed[base] = true
		}
		device, _ := g.find(topic)
		told[follower{topic, id}] = device.listing
		if device.listing != 0 && device.listing != g.told[follower{topic, id}] {
			changed[id] = device.listing
		}
	}
	g.told = told
	maps.DeleteFunc(g.lists, func(base string, _ map[string]listed) bool { return !followed[base] })
	return changed
}
