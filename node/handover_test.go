package node

import (
	"net/http"
	"testing"
	"time"
)

// At a change of shifts open incidents are acknowledged one by one, also new ones. If two dispatchers take over the
// desk, one wins and the other is told who.
func TestADeskChangesHands(t *testing.T) {
	inSmallCounty(t, votersAndBox, func(m *mesh) {
		desk := m.screen("disp-zhao", post, nil)
		quarrel, _, _ := m.raise(xinzhuang, scene("dispute", "xinzhuang", "eaves"))
		m.known(post, quarrel)
		at := func(station, person, method, path string, body map[string]any) (int, map[string]any) {
			t.Helper()
			return m.call(station, method, path, m.signIn(station, map[string]any{"person": person}), body)
		}
		sheet := func() map[string]any {
			t.Helper()
			status, out := at(post, "disp-zhao", "GET", "/v1/desks/hancun-post/handover", nil)
			if status != http.StatusOK {
				t.Fatalf("the sheet: %d %v", status, out)
			}
			return out
		}
		m.do(post, "disp-li", quarrel, map[string]any{"kind": "briefed", "post": "hancun-post", "words": "两家已劝开，明早再去"})

		status, out := at(post, "disp-zhao", "POST", "/v1/desks/hancun-post/ask", map[string]any{})
		if status != http.StatusAccepted {
			t.Fatalf("asking for the desk: %d %v", status, out)
		}
		taking := out["event"]
		m.eventually(5*time.Second, "one record everywhere", m.agreed)
		status, out = at(caojiawu, "township-qi", "POST", "/v1/desks/hancun-post/ask", map[string]any{})
		if lost, _ := out["lost"].(map[string]any); status != http.StatusConflict || lost["by"] != "disp-zhao" || lost["at"] == nil {
			t.Errorf("the second one is told: %d %v", status, out)
		}
		take := func() (int, map[string]any) {
			return at(post, "disp-zhao", "POST", "/v1/desks/hancun-post/take", map[string]any{"taking": taking, "words": "夜里平静"})
		}
		if status, out := take(); status != http.StatusConflict || out["code"] != "lacking" {
			t.Errorf("with nothing acknowledged: %d %v", status, out)
		}
		found := sheet()
		matters := found["matters"].([]any)
		if said := matters[0].(map[string]any)["said"].([]any); len(matters) != 1 || found["left"] != 1.0 || said[0].(map[string]any)["by"] != "disp-li" {
			t.Errorf("the sheet says %v", found)
		}
		if status, out := m.do(post, "disp-li", quarrel, map[string]any{"kind": "taken_on", "taking": taking}); status != http.StatusConflict || out["code"] != "stands" {
			t.Errorf("acknowledged for somebody else: %d %v", status, out)
		}
		m.do(post, "disp-zhao", quarrel, map[string]any{"kind": "taken_on", "taking": taking})
		alarm, _, _ := m.raise(xinzhuang, scene("abduction", "xinzhuang", "meanwhile"))
		m.eventually(5*time.Second, "one record everywhere", m.agreed)
		if left := sheet()["left"]; left != 1.0 {
			t.Errorf("one came in meanwhile, and %v are left", left)
		}
		if status, out := take(); status != http.StatusConflict {
			t.Errorf("with one left: %d %v", status, out)
		}
		m.do(post, "disp-zhao", alarm, map[string]any{"kind": "taken_on", "taking": taking})
		m.eventually(5*time.Second, "one record everywhere", m.agreed)
		if status, out := take(); status != http.StatusAccepted {
			t.Fatalf("all is acknowledged: %d %v", status, out)
		}
		m.eventually(5*time.Second, "the desk's own screen shows whose it is", func() bool {
			desk.mu.Lock()
			defer desk.mu.Unlock()
			for _, f := range desk.frames {
				list, _ := f["desks"].([]any)
				for _, d := range list {
					d := d.(map[string]any)
					if held, _ := d["held"].(map[string]any); d["post"] == "hancun-post" && held["by"] == "disp-zhao" && d["incoming"] == nil {
						return d["words"] == "夜里平静"
					}
				}
			}
			return false
		})
		m.eventually(time.Minute, "both posts keep what was said of the shift, and read it", func() bool {
			return len(m.holds(post, "夜里平静")) > 0 && len(m.holds(caojiawu, "夜里平静")) > 0 && m.nodes[caojiawu].Desks()["hancun-post"].Words == "夜里平静"
		})
		for _, village := range []string{xinzhuang, zhangyong} {
			if found := m.holds(village, "夜里平静"); len(found) > 0 {
				t.Errorf("%s has what was said of the shift in %v", village, found)
			}
		}
		if status, _ := at(post, "vol-lin", "GET", "/v1/desks/hancun-post/handover", nil); status != http.StatusForbidden {
			t.Errorf("a volunteer reads the sheet: %d", status)
		}
	})
}

func TestARosterIsPlannedAndKnownEverywhere(t *testing.T) {
	inSmallCounty(t, threeVoters, func(m *mesh) {
		day := time.Now().UTC().Truncate(24 * time.Hour).Add(24 * time.Hour)
		at := func(hour int) string { return day.Add(time.Duration(hour) * time.Hour).Format(time.RFC3339) }
		plan := map[string]any{"post": "hancun-post", "from": at(0), "until": at(24), "slots": []map[string]any{
			{"person": "disp-li", "duty": "dispatcher", "from": at(6), "until": at(22)},
		}}
		li := m.signIn(post, map[string]any{"person": "disp-li"})
		if status, out := m.call(post, "POST", "/v1/roster", li, plan); status != http.StatusAccepted {
			t.Fatalf("%d %v", status, out)
		}
		m.eventually(5*time.Second, "one record everywhere", m.agreed)
		zhao := m.signIn(caojiawu, map[string]any{"person": "disp-zhao"})
		_, out := m.call(caojiawu, "GET", "/v1/roster?post=hancun-post&from="+at(0)+"&until="+at(24), zhao, nil)
		flaws, _ := out["flaws"].([]any)
		if slots, _ := out["slots"].([]any); len(slots) != 1 || len(flaws) != 2 || flaws[1].(map[string]any)["what"] != "unmanned" {
			t.Errorf("the other post sees %v", out)
		}
		vol := m.signIn(xinzhuang, map[string]any{"person": "vol-lin"})
		if status, out := m.call(xinzhuang, "GET", "/v1/roster", vol, nil); status != http.StatusForbidden {
			t.Errorf("a volunteer reads who is on: %d %v", status, out)
		}
		if status, out := m.call(xinzhuang, "POST", "/v1/roster", m.signIn(xinzhuang, map[string]any{"person": "disp-li"}), plan); status != http.StatusForbidden {
			t.Errorf("planned at a village box: %d %v", status, out)
		}
		plan["slots"] = []map[string]any{{"person": "officer-wang", "duty": "dispatcher", "from": at(6), "until": at(22)}}
		if status, out := m.call(post, "POST", "/v1/roster", li, plan); status != http.StatusUnprocessableEntity || out["code"] != "no_dispatcher" {
			t.Errorf("an officer is planned for the desk: %d %v", status, out)
		}
	})
}
