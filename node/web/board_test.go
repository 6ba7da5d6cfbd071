package web

import (
	"testing"
	"testing/synctest"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/web/internal/live"
)

// telling makes every station report who is connected to it.
func (v *town) telling() {
	time.Sleep(live.Tick) // each report includes earlier changes
	synctest.Wait()
	var all []api.Presence
	for id, p := range v.ports {
		c := p.server.LocalPresence()
		c.Station = id
		all = append(all, c)
	}
	v.mu.Lock()
	v.present = all
	v.mu.Unlock()
	time.Sleep(2 * live.Tick)
	synctest.Wait()
}

// stateOf is a person's state on the latest unit board that a phone received.
func stateOf(t *testing.T, p *phone, who string) string {
	t.Helper()
	for _, u := range p.last(t, "board")["units"].([]any) {
		if u := u.(map[string]any); u["person"] == who {
			return u["state"].(string)
		}
	}
	return "not on it"
}

// Police and grid workers are on the board while on duty, others while on the way to an incident. The board says
// whether a device is connected.
func TestTheUnitBoardShowsWhoIsFreeNow(t *testing.T) {
	inTown(t, func(t *testing.T, v *town) {
		dispatcher := v.connect("hancun-post", "dispatcher", "desk")
		volunteer := v.connect("xinzhuang", "volunteer", "d1")
		v.telling()
		if s := stateOf(t, dispatcher, "officer"); s != "off" {
			t.Errorf("an officer who is connected nowhere is %s", s)
		}
		officer := v.connect("xinzhuang", "officer", "d2")
		v.telling()
		if s := stateOf(t, dispatcher, "officer"); s != "free" {
			t.Errorf("an officer on duty at another station is %s", s)
		}
		if s := stateOf(t, dispatcher, "volunteer"); s != "not on it" {
			t.Errorf("a volunteer at home is %s", s)
		}
		volunteer.count(t, "board", 0)
		officer.count(t, "board", 0) // for dispatchers only

		taken := v.raise("xinzhuang", v.signIn("xinzhuang", "kiosk"), abduction)
		v.act("xinzhuang", v.signIn("xinzhuang", "officer"), taken.Incident, `{"kind":"en_route"}`)
		v.act("xinzhuang", v.signIn("xinzhuang", "volunteer"), taken.Incident, `{"kind":"on_scene"}`)
		v.telling()
		if s := stateOf(t, dispatcher, "officer"); s != "out" {
			t.Errorf("an officer under way is %s", s)
		}
		if s := stateOf(t, dispatcher, "volunteer"); s != "on_scene" {
			t.Errorf("a volunteer at the scene is %s", s)
		}
		for _, u := range dispatcher.last(t, "board")["units"].([]any) {
			if u := u.(map[string]any); u["incident"] != nil && u["linked"] != true {
				t.Errorf("%s is connected, and the board says not", u["person"])
			}
		}
		had := len(dispatcher.got("board"))
		v.telling()
		if now := len(dispatcher.got("board")); now != had {
			t.Errorf("nothing changed, and %d boards came", now-had)
		}

		v.act("xinzhuang", v.signIn("xinzhuang", "officer"), taken.Incident, `{"kind":"released"}`)
		officer.say(`{"type":"duty","duty":false}`)
		time.Sleep(time.Second)
		v.telling()
		if s := stateOf(t, dispatcher, "officer"); s != string(alerts.UnitOff) {
			t.Errorf("off duty his own switch counts, and he is %s", s)
		}
	})
}

func TestTheMapOfSilenceSaysWhomNobodyHears(t *testing.T) {
	inTown(t, func(t *testing.T, v *town) {
		dispatcher := v.signIn("hancun-post", "dispatcher")
		ask := func() SilenceMap {
			t.Helper()
			time.Sleep(silenceEvery)
			var b SilenceMap
			a := v.ask("hancun-post", request{method: "GET", path: "/v1/silence?category=abduction", token: dispatcher})
			a.json(t, &b)
			if a.status != 200 {
				t.Fatalf("%d %s", a.status, a.body)
			}
			return b
		}
		hearing := func(b SilenceMap, name string) alerts.Reach {
			for _, s := range b.Spots {
				if s.Name == name {
					return s.Hearing
				}
			}
			return "not there"
		}
		if b := ask(); hearing(b, "辛屯一网格") != alerts.ReachUnknown || len(b.Mute) != 4 {
			t.Errorf("before any station has said who is there: %+v", b)
		}
		v.telling()
		if b := ask(); hearing(b, "辛屯一网格") != alerts.ReachNone || len(b.Mute) != 0 {
			t.Errorf("nobody is connected anywhere: %+v", b)
		}
		v.connect("xinzhuang", "volunteer", "d1")
		v.telling()
		if b := ask(); hearing(b, "辛屯一网格") != alerts.ReachNear {
			t.Errorf("a volunteer is at home there: %+v", b)
		}
		a := v.ask("xinzhuang", request{method: "GET", path: "/v1/silence?category=abduction", token: v.signIn("xinzhuang", "volunteer")})
		if a.status != 403 {
			t.Errorf("a volunteer reads where nobody is: %d %s", a.status, a.body)
		}
	})
}
