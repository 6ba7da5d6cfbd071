package web

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"hivemesh/node/api"
	"hivemesh/node/web/internal/live"
)

func TestHistoryResumesByCursorAtAnyStation(t *testing.T) {
	inTown(t, func(t *testing.T, v *town) {
		p := v.connect("xinzhuang", "volunteer", "d1")
		kiosk := v.signIn("xinzhuang", "kiosk")
		a := v.raise("xinzhuang", kiosk, abduction)
		v.record()
		cursor := p.last(t, "incident")["cursor"].(string)
		p.hangUp()
		b := v.raise("xinzhuang", kiosk, strings.Replace(abduction, "a1", "a2", 1))
		v.record()
		heard := fmt.Sprintf(`"heard":[{"incident":%q,"wave":1}]`, a.Incident)
		back := v.connect("zhangyong", "volunteer", "d1", heard, fmt.Sprintf(`"after":{"yongqing":%q}`, cursor))
		list := back.count(t, "incident", 1)
		if id := list[0]["incident"].(map[string]any)["id"]; id != string(b.Incident) {
			t.Errorf("resumed with %v, want what was missed", id)
		}
		back.count(t, "alarm", 1)
		if w := back.last(t, "welcome")["cursors"].(map[string]any)["yongqing"]; w != cursor {
			t.Errorf("goes on from %v", w)
		}
		back.hangUp()
		ahead := v.connect("zhangyong", "volunteer", "d2", `"after":{"yongqing":"1.zz"}`)
		if e := ahead.last(t, "error"); e["code"] != "behind" {
			t.Errorf("got %v", e)
		}
		ahead.count(t, "alarm", 2) // alarms are sent at once
		ahead.count(t, "incident", 0)
		anew := v.connect("zhangyong", "volunteer", "d3", `"after":{"yongqing":"0.5"}`)
		if e := anew.last(t, "error"); e["code"] != "cursor_reset" {
			t.Errorf("got %v", e)
		}
		anew.count(t, "incident", 2)
	})
}

func TestAStationBehindTheClientShowsHistoryOnceItCaughtUp(t *testing.T) {
	inTown(t, func(t *testing.T, v *town) {
		kiosk := v.signIn("xinzhuang", "kiosk")
		v.raise("xinzhuang", kiosk, abduction)
		v.record()
		ahead := v.connect("zhangyong", "volunteer", "d1", `"after":{"yongqing":"1.3"}`)
		ahead.count(t, "incident", 0)
		for n := range 3 {
			v.raise("xinzhuang", kiosk, strings.Replace(abduction, "a1", fmt.Sprint("b", n), 1))
			v.record()
		}
		ids := map[any]bool{}
		for _, f := range ahead.got("incident") {
			ids[f["incident"].(map[string]any)["id"]] = true
		}
		if len(ids) < 1 || len(ids) > 2 {
			t.Errorf("got %d matters, want the last one (entry 4) and at most what was at entry 3", len(ids))
		}
	})
}

// A client left its station between two frames: it saw entry 3 of one incident, and nothing after entry 1 of others. A
// station at entry 2 must not show it older states.
func TestAStationBehindWhatAClientSaw(t *testing.T) {
	inTown(t, func(t *testing.T, v *town) {
		kiosk := v.signIn("xinzhuang", "kiosk")
		raise := func(n int) {
			v.raise("xinzhuang", kiosk, strings.Replace(abduction, "a1", fmt.Sprint("b", n), 1))
			v.record()
		}
		raise(1)
		raise(2)
		ahead := v.connect("zhangyong", "volunteer", "d1", `"after":{"yongqing":"1.1.3"}`)
		ahead.count(t, "incident", 0)
		if f := ahead.last(t, "error"); f["code"] != "behind" {
			t.Errorf("told %v", f)
		}
		raise(3)
		ids := map[any]bool{}
		for _, f := range ahead.got("incident") {
			ids[f["incident"].(map[string]any)["id"]] = true
		}
		if len(ids) != 2 {
			t.Errorf("got %d matters once it has caught up, want those of entries 2 and 3", len(ids))
		}
	})
}

// A client may leave after any frame of its history. Each cursor must still say how far it has seen.
func TestAHistoryDoesNotForgetWhatAClientSaw(t *testing.T) {
	inTown(t, func(t *testing.T, v *town) {
		kiosk := v.signIn("xinzhuang", "kiosk")
		for n := range 4 {
			v.raise("xinzhuang", kiosk, strings.Replace(abduction, "a1", fmt.Sprint("b", n), 1))
			v.record()
		}
		var cursors []string
		for _, f := range v.connect("zhangyong", "volunteer", "d1", `"after":{"yongqing":"1.1.3"}`).count(t, "incident", 3) {
			cursors = append(cursors, f["cursor"].(string))
		}
		if got, want := strings.Join(cursors, " "), "1.2.3 1.3 1.4"; got != want {
			t.Errorf("cursors %s, want %s", got, want)
		}
	})
}

// A station starts to follow a cell while a client is connected that has seen more of it elsewhere.
func TestAStationThatBeginsToFollowACell(t *testing.T) {
	inTown(t, func(t *testing.T, v *town) {
		kiosk, n := v.signIn("xinzhuang", "kiosk"), 0
		raise := func() {
			n++
			v.raise("xinzhuang", kiosk, strings.Replace(abduction, "a1", fmt.Sprint("b", n), 1))
			v.record()
		}
		raise()
		there := v.ports["zhangyong"].server.router.site.members.(*fakeStation)
		there.apart = true
		p := v.connect("zhangyong", "volunteer", "d1", `"after":{"yongqing":"1.1.3"}`)
		p.count(t, "incident", 1) // incidents that are open elsewhere are still shown
		there.apart = false
		raise()
		p.count(t, "alarm", 2)
		p.count(t, "incident", 1)
		raise()
		ids := map[any]bool{}
		for _, f := range p.got("incident") {
			ids[f["incident"].(map[string]any)["id"]] = true
		}
		if len(ids) != 3 {
			t.Errorf("got %d matters once it has caught up, want all 3", len(ids))
		}
	})
}

func TestHeartbeatAndDeath(t *testing.T) {
	inTown(t, func(t *testing.T, v *town) {
		p := v.connect("xinzhuang", "volunteer", "d1")
		time.Sleep(2 * time.Minute) // answering pings is enough
		p.say(`{"type":"ping"}`)
		if f := p.last(t, "pong"); f["server_time"] == nil {
			t.Errorf("pong %v", f)
		}
		p.deaf.Store(true)
		within(t, live.DeadAfter+live.Heartbeat, func() { <-p.done })
		_ = p.ws.Close()
		synctest.Wait()
		if n := v.ports["xinzhuang"].server.Clients(); n != 0 {
			t.Errorf("%d sockets left", n)
		}
	})
}

func TestCloseCodes(t *testing.T) {
	inTown(t, func(t *testing.T, v *town) {
		// No hello.
		mute := v.dial("xinzhuang", nil)
		if c := mute.closedWith(t); c != 4002 {
			t.Errorf("mute: %d", c)
		}
		// An invalid hello.
		bad := v.dial("xinzhuang", nil)
		bad.say(`{"type":"hello"}`)
		if c := bad.closedWith(t); c != 4002 {
			t.Errorf("bad hello: %d", c)
		}
		// No valid token.
		nobody := v.dial("xinzhuang", nil)
		nobody.say(`{"type":"hello","device":"d","token":"x.y"}`)
		if c := nobody.closedWith(t); c != 4001 {
			t.Errorf("bad token: %d", c)
		}
		// Signed out while connected with a bearer token.
		token := v.signIn("xinzhuang", "volunteer")
		p := v.dial("xinzhuang", http.Header{"Authorization": {"Bearer " + token}})
		p.say(`{"type":"hello","device":"d1"}`)
		p.count(t, "welcome", 1)
		if a := v.ask("xinzhuang", request{method: "DELETE", path: "/v1/session", token: token}); a.status != 204 {
			t.Errorf("sign out: %d %s", a.status, a.body)
		}
		if c := p.closedWith(t); c != 4001 {
			t.Errorf("signed out: %d", c)
		}
		if a := v.ask("xinzhuang", request{method: "GET", path: "/v1/session", token: token}); a.problem(t).Code != "signed_out" {
			t.Errorf("got %s", a.body)
		}
		// Age closes nothing.
		old := v.dial("xinzhuang", http.Header{"Authorization": {"Bearer " + v.shortLived("volunteer", time.Minute)}})
		old.say(`{"type":"hello","device":"d2"}`)
		old.count(t, "welcome", 1)
		time.Sleep(time.Minute + 2*time.Second)
		old.say(`{"type":"ping"}`)
		old.count(t, "pong", 1)
		old.hangUp()
		// The person has left the directory.
		left := v.connect("xinzhuang", "volunteer", "d3")
		v.mu.Lock()
		v.people = v.people[:1]
		v.mu.Unlock()
		if c := left.closedWith(t); c != 4001 {
			t.Errorf("left: %d", c)
		}
		// The station shuts down.
		last := v.connect("xinzhuang", "villager", "d4")
		go v.ports["xinzhuang"].server.Close()
		if c := last.closedWith(t); c != 4004 {
			t.Errorf("going down: %d", c)
		}
	})
}

// Pages move to another station before maintenance, and whoever reaches no other one is let in again: alarms must reach him.
func TestADrainedStationLetsNobodyDown(t *testing.T) {
	inTown(t, func(t *testing.T, v *town) {
		server := v.ports["xinzhuang"].server
		p := v.connect("xinzhuang", "volunteer", "d1")
		server.SetDraining(true)
		if c := p.closedWith(t); c != 4004 {
			t.Errorf("drained: %d", c)
		}
		if a := v.ask("xinzhuang", request{method: "GET", path: "/healthz"}); !strings.Contains(a.body, `"draining":true`) {
			t.Errorf("pages return too early: %s", a.body)
		}
		v.connect("xinzhuang", "volunteer", "d1").count(t, "welcome", 1)
		if n := server.Clients(); n != 1 {
			t.Errorf("%d clients", n)
		}
		server.SetDraining(false)
		if a := v.ask("xinzhuang", request{method: "GET", path: "/healthz"}); strings.Contains(a.body, "draining") {
			t.Errorf("pages never return: %s", a.body)
		}
	})
}

func TestASlowClientIsToldToResume(t *testing.T) {
	inTown(t, func(t *testing.T, v *town) {
		var kiosks []string // more alerts than one session may raise
		for range 4 {
			kiosks = append(kiosks, v.signIn("xinzhuang", "kiosk"))
		}
		p := v.connect("hancun-post", "officer", "o1")
		p.hangUp()
		slow := v.stalled("hancun-post", "officer")
		sockets := v.ports["hancun-post"].server.Clients
		if n := sockets(); n != 1 {
			t.Fatalf("%d sockets before", n)
		}
		for n := range live.MaxQueue + 200 {
			v.raise("xinzhuang", kiosks[n%len(kiosks)], strings.Replace(abduction, "a1", fmt.Sprint("s", n), 1))
		}
		synctest.Wait()
		time.Sleep(3 * live.CloseGrace) // before the blocked write or the silence closes the socket
		if n := sockets(); n != 0 {
			t.Errorf("%d sockets left: a client that does not read must not hold the station", n)
		}
		if m := v.ask("hancun-post", request{method: "GET", path: "/metrics"}); !strings.Contains(m.body, `hive_sockets_closed_total{reason="slow, resume"} 1`) {
			t.Error("it was not told to resume")
		}
		_ = slow.Close()
	})
}

// A client connects while a change is queued, and is shown the incident after that change. The queued one must not show
// it an earlier state.
func TestNobodyIsShownWhatWasBefore(t *testing.T) {
	inTown(t, func(t *testing.T, v *town) {
		dispatcher := v.signIn("hancun-post", "dispatcher")
		taken := v.raise("hancun-post", dispatcher, abduction)
		v.record()
		before, _ := v.at("hancun-post").Incident(taken.Incident)
		v.act("hancun-post", dispatcher, taken.Incident, `{"kind":"note","words":"later"}`)
		v.record()
		p := v.connect("hancun-post", "dispatcher", "d1")
		v.tell(api.Change{Incident: before})
		lines := func(f map[string]any) int { return len(f["incident"].(map[string]any)["timeline"].([]any)) }
		synctest.Wait()
		all := p.got("incident")
		if len(all) < 2 || lines(all[len(all)-1]) < lines(all[0]) {
			t.Errorf("shown %d times; the last time with fewer lines than the first", len(all))
		}
	})
}

// People assigned to an incident without an alarm are not told that an alarm ended.
func TestNoAlarmEndsWhereNoneWas(t *testing.T) {
	inTown(t, func(t *testing.T, v *town) {
		taken := v.raise("xinzhuang", v.signIn("xinzhuang", "kiosk"), `{"category":"dispute","note":"x"}`)
		desk := v.signIn("hancun-post", "dispatcher")
		v.record()
		for _, action := range []string{`{"kind":"assigned","person":"worker"}`, `{"kind":"cancelled","reason":"x"}`} {
			if a := v.act("hancun-post", desk, taken.Incident, action); a.status != http.StatusAccepted {
				t.Fatalf("%s: %d %s", action, a.status, a.body)
			}
			v.record()
		}
		back := v.connect("hancun-post", "worker", "d1", `"after":{"yongqing":"1.1"}`)
		back.count(t, "incident", 1)
		back.count(t, "stood_down", 0)
	})
}
