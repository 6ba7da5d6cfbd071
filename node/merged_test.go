package node

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"hivemesh/alerts"
)

// ends lists the frames that told the device of an alarm's end, in order.
func (s *screen) ends(incident string) (out []map[string]any) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, f := range s.frames {
		if f["type"] == "stood_down" && f["incident"] == incident {
			out = append(out, f)
		}
	}
	return out
}

// Two people report one missing child. The desk merges the incidents: a searcher's device is told that the search
// continues as the other one and does not sound again, his answer counts there, and that alarm's end reaches him.
// After the merge is undone, the first state is back.
func TestAMergeDoesNotEndAnAlarm(t *testing.T) {
	inSmallCounty(t, postAndBoxes, func(m *mesh) {
		there := []float64{116.60, 39.32} // eight kilometres from the first
		xu, gao := m.screen("vol-xu", zhangyong, there), m.screen("vol-gao", zhangyong, there)
		first, _, _ := m.raise(xinzhuang, scene("missing", "xinzhuang", "first"))
		second, _, _ := m.raise(zhangyong, map[string]any{"category": "missing", "id": "second", "place": map[string]any{"lon": there[0], "lat": there[1]}})
		xu.hears(second, 5*time.Second)
		gao.hears(second, 5*time.Second)
		xu.silent(first)
		m.do(zhangyong, "vol-xu", second, map[string]any{"kind": "accepted"})
		m.eventually(10*time.Second, "one record everywhere", m.agreed)
		coming := func(id string) int {
			i, _ := m.nodes[zhangyong].Incident(incidentID(id))
			return i.Coming()
		}
		merge := func(deed map[string]any) {
			t.Helper()
			if status, out := m.do(post, "disp-li", second, deed); status != http.StatusAccepted {
				t.Fatalf("%v: %d %v", deed, status, out)
			}
		}
		merge(map[string]any{"kind": "merged", "into": first})
		for _, s := range []*screen{xu, gao} {
			m.eventually(5*time.Second, s.person+" is told", func() bool { return len(s.ends(second)) > 0 })
			if f := s.ends(second)[0]; f["kind"] != "merged" || f["into"] != first || f["wave"] != 1.0 {
				t.Errorf("%s is told %v", s.person, f)
			}
		}
		m.eventually(5*time.Second, "who comes to the merged one comes to the other", func() bool { return coming(first) == 1 })
		xu.move(xinzhuang) // the device reports only the second alarm as heard
		gao.move(zhangyong)
		time.Sleep(5 * time.Second)
		xu.silent(first)
		gao.silent(first)

		merge(map[string]any{"kind": "unmerged", "reason": "两个孩子"})
		m.eventually(5*time.Second, "taken apart", func() bool { return coming(first) == 0 && coming(second) == 1 })
		if i, _ := m.nodes[zhangyong].Incident(incidentID(second)); !i.AlarmOpen() {
			t.Error("the alarm of the second is not open again")
		}
		xu.once(second)
		merge(map[string]any{"kind": "merged", "into": first})
		m.eventually(5*time.Second, "merged again", func() bool { return coming(first) == 1 })
		m.step(zhangyong, "vol-xu", second, alerts.KindEnRoute, alerts.KindOnScene) // his page still shows the merged one
		time.Sleep(5 * time.Second)
		if coming(first) != 1 {
			t.Error("who arrives at a merged matter has left the one that it went into")
		}

		token := m.signIn(zhangyong, map[string]any{"kiosk": true})
		if status, out := m.call(zhangyong, "POST", "/v1/incidents/"+second+"/events", token, map[string]any{"kind": "cancel_requested", "reason": alerts.ReasonFound}); status != http.StatusAccepted {
			t.Fatalf("%d %v", status, out)
		}
		m.eventually(5*time.Second, "who searches hears that she is said to be found", func() bool {
			xu.mu.Lock()
			defer xu.mu.Unlock()
			return xu.shown[first]["found_said"] == true
		})
		before := len(xu.ends(first))
		if status, out := m.do(post, "disp-li", first, map[string]any{"kind": "cancelled", "reason": "已找到"}); status != http.StatusAccepted {
			t.Fatalf("%d %v", status, out)
		}
		m.eventually(5*time.Second, "the end reaches who came by the other", func() bool { return len(xu.ends(first)) == before+1 && len(gao.ends(first)) > 0 })
		xu.silent(first)
	})
}

// The mother rings while the search is on. Her call wakes nobody; one that cannot be merged is an alarm of its own.
func TestASecondCallJoinsAnOpenAlarm(t *testing.T) {
	inSmallCounty(t, postAndBoxes, func(m *mesh) {
		there := []float64{116.60, 39.32} // outside the first ring
		xu := m.screen("vol-xu", zhangyong, there)
		first, _, _ := m.raise(xinzhuang, scene("missing", "xinzhuang", "first"))
		m.eventually(10*time.Second, "one record everywhere", m.agreed)
		report := func(token, id string, drill bool) string {
			t.Helper()
			status, out := m.call(post, "POST", "/v1/alerts", token, map[string]any{
				"id": id, "category": "missing", "into": first, "drill": drill, "place": map[string]any{"lon": there[0], "lat": there[1]},
			})
			if status >= http.StatusBadRequest {
				t.Fatalf("%d %v", status, out)
			}
			return out["incident"].(string)
		}
		desk := m.signIn(post, map[string]any{"person": "disp-li"})
		mother := report(desk, "mother", false)
		report(desk, "mother", false) // the answer was lost
		m.eventually(10*time.Second, "one record everywhere", m.agreed)
		xu.silent(mother)
		if i, _ := m.nodes[post].Incident(incidentID(mother)); i.MergedInto != incidentID(first) || len(i.Waves) > 0 {
			t.Errorf("merged into %q, waves %v", i.MergedInto, i.Waves)
		}
		xu.hears(report(desk, "drill", true), 5*time.Second)
		xu.hears(report(m.signIn(post, map[string]any{"person": "vol-gao"}), "no-desk", false), 5*time.Second)
	})
}

// A lamp is reported in two villages. Whoever settles the first report reads the second at his own box, with what its reporter
// adds later, also through a third report. The box gives the words up when the reports are taken apart.
func TestAVillageReadsAReportMergedFromAnotherVillage(t *testing.T) {
	inSmallCounty(t, postAndBoxes, func(m *mesh) {
		report := scene("public_facility", zhangyong, "second")
		report["note"] = canary
		first, _, _ := m.raise(xinzhuang, scene("public_facility", xinzhuang, "first"))
		second, _, _ := m.raise(zhangyong, report)
		between, _, _ := m.raise(zhangyong, scene("public_facility", zhangyong, "between"))
		m.eventually(10*time.Second, "one record everywhere", m.agreed)
		m.decide(second, map[string]any{"kind": "merged", "into": between})
		m.decide(between, map[string]any{"kind": "merged", "into": first})

		kiosk := m.signIn(zhangyong, map[string]any{"kiosk": true})
		photo := m.send(zhangyong, kiosk, snapshot(t))
		m.must(http.StatusAccepted, zhangyong, "/v1/incidents/"+second+"/events", kiosk, map[string]any{"kind": "note", "words": "电线落地", "photo": photo})
		reads := func(words string) bool {
			_, shown := m.ask(xinzhuang, "grid-zhou", "/v1/incidents/"+first)
			return strings.Contains(shown, words)
		}
		m.eventually(time.Minute, "the grid worker reads the report", func() bool { return reads(canary) })
		m.eventually(time.Minute, "he reads what was added", func() bool { return reads("电线落地") })
		m.eventually(time.Minute, "he sees the photo", func() bool {
			status, _ := m.ask(xinzhuang, "grid-zhou", "/v1/media/"+photo)
			return status == http.StatusOK
		})

		m.do(xinzhuang, "grid-zhou", first, map[string]any{"kind": "accepted"})
		m.decide(first, map[string]any{"kind": "resolved", "code": "repaired", "words": "修好了"})
		m.must(http.StatusAccepted, zhangyong, "/v1/incidents/"+second+"/events", kiosk, map[string]any{"kind": "note", "words": "网格员态度差"})
		time.Sleep(time.Minute)
		if len(m.holds(xinzhuang, "网格员态度差")) > 0 || len(m.holds(post, "网格员态度差")) == 0 {
			t.Error("a complaint after the work is not at the post alone")
		}

		m.decide(second, map[string]any{"kind": "unmerged", "reason": "两盏灯"})
		m.eventually(time.Minute, "he reads it no more", func() bool { return !reads(second) })
		if status, _ := m.ask(xinzhuang, "grid-zhou", "/v1/media/"+photo); status != http.StatusNotFound {
			t.Errorf("the photo after the split: %d", status)
		}
		m.eventually(3*time.Minute, "his box has given the words up", func() bool {
			time.Sleep(5 * time.Second)
			return len(m.holds(xinzhuang, canary)) == 0
		})
	})
}

// A department answers in the remaining incident. The answer stays with the report that was referred, whose reporter is told.
func TestADepartmentAnswersInTheRemainingIncident(t *testing.T) {
	inSmallCounty(t, postAndBoxes, func(m *mesh) {
		first, _, _ := m.raise(xinzhuang, scene("public_facility", xinzhuang, "first"))
		second, _, _ := m.raise(zhangyong, scene("public_facility", zhangyong, "second"))
		m.eventually(10*time.Second, "one record everywhere", m.agreed)
		m.decide(second, map[string]any{"kind": "referred", "department": "power", "reason": "请处理"})
		m.decide(second, map[string]any{"kind": "merged", "into": first})
		m.eventually(10*time.Second, "it is in the department's list", func() bool {
			_, list := m.ask(post, "power-shi", "/v1/incidents?open=true")
			return strings.Contains(list, first)
		})
		if status, out := m.do(post, "power-shi", first, map[string]any{"kind": "replied", "department": "power", "step": "answered", "words": "已接好"}); status != http.StatusAccepted {
			t.Fatalf("%d %v", status, out)
		}
		kiosk := m.signIn(zhangyong, map[string]any{"kiosk": true})
		m.eventually(10*time.Second, "the second reporter is told", func() bool {
			_, _, shown := m.fetch(zhangyong, "GET", "/v1/incidents/"+second, kiosk, nil)
			_, goesOn, _ := strings.Cut(string(shown), `"goes_on"`)
			return strings.Contains(goesOn, `"step":"answered"`)
		})
		m.decide(second, map[string]any{"kind": "unmerged", "reason": "两盏灯"})
		if _, shown := m.ask(post, "disp-li", "/v1/incidents/"+second); !strings.Contains(shown, "已接好") {
			t.Error("the answer is lost with the split")
		}
	})
}

// A merge and a split add no entry to the remaining incident. A phone that was out of reach must get it anew all the same.
func TestAPhoneThatMissedAMergeGetsTheRemainingIncident(t *testing.T) {
	inSmallCounty(t, postAndBox, func(m *mesh) {
		first, _, _ := m.raise(xinzhuang, scene("public_facility", xinzhuang, "first"))
		second, _, _ := m.raise(xinzhuang, scene("public_facility", xinzhuang, "second"))
		m.eventually(10*time.Second, "one record everywhere", m.agreed)
		m.decide(second, map[string]any{"kind": "referred", "department": "power", "reason": "请处理"})
		phone := m.screen("grid-zhou", xinzhuang, nil)
		offered := func(want bool) func() bool {
			return func() bool {
				phone.mu.Lock()
				defer phone.mu.Unlock()
				return phone.shown[first] != nil && (phone.shown[first]["offered"] == true) == want
			}
		}
		misses := func(action map[string]any) {
			phone.leave()
			cell := m.nodes[xinzhuang].Cells()[0]
			phone.hello["after"] = map[alerts.CellID]string{cell: m.nodes[xinzhuang].Cursor(cell).String()}
			m.decide(second, action)
			time.Sleep(time.Second)
			phone.connect(xinzhuang)
		}
		m.eventually(5*time.Second, "it is the village's", offered(true))
		misses(map[string]any{"kind": "merged", "into": first})
		m.eventually(5*time.Second, "it is the department's", offered(false))
		misses(map[string]any{"kind": "unmerged", "reason": "两盏灯"})
		m.eventually(5*time.Second, "it is the village's again", offered(true))
	})
}
