package node

import (
	"bytes"
	"fmt"
	"io/fs"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/disk"
)

// canary is a text that occurs nowhere else.
const canary = "红棉袄白头发八十二岁"

// holds lists the files of a station that contain a text.
func (m *mesh) holds(at string, words string) (found []string) {
	m.t.Helper()
	err := filepath.WalkDir(m.configs[at].Dir, func(path string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		b, err := os.ReadFile(path)
		if err == nil && bytes.Contains(b, []byte(words)) {
			found = append(found, path)
		}
		return err
	})
	if err != nil {
		m.t.Fatal(err)
	}
	return found
}

// described returns the description that a station shows for an incident, or nil.
func (m *mesh) described(at, id string) *alerts.Description {
	i, ok := m.nodes[at].Incident(alerts.IncidentID(id))
	if !ok || !i.AlarmOpen() {
		return nil
	}
	return i.Description
}

// gone reports whether no station has the text on its disk.
func (m *mesh) gone(words string) bool {
	for _, at := range allStations {
		if len(m.holds(at, words)) > 0 {
			return false
		}
	}
	return true
}

// says returns a field of the description that a device received last.
func (s *screen) says(id, question string) any {
	s.mu.Lock()
	defer s.mu.Unlock()
	d, _ := s.shown[id]["description"].(map[string]any)
	answers, _ := d["answers"].(map[string]any)
	return answers[question]
}

// TestSearchersGetTheDescription: the description and photo of a missing woman reach every searcher's phone, enter no
// record, and leave the boxes when she is found, also one that was off. Posts keep them for desks alone. They return when the alarm
// sounds again, and an erasure deletes them at once.
func TestSearchersGetTheDescription(t *testing.T) {
	withHistory(t, allStations, nil, func(m *mesh) {
		phone, desk := m.screen("vol-xu", zhangyong, nil), m.screen("disp-li", post, nil)
		alert := scene("missing", "xinzhuang", "zhao")
		alert["answers"] = map[string]any{"person": canary, "walks": "foot"}
		id, _, _ := m.raise(xinzhuang, alert)
		phone.hears(id, time.Second)
		m.eventually(2*time.Second, "a volunteer in the next village reads whom to look for", func() bool { return phone.says(id, "person") == canary })
		kiosk := m.signIn(xinzhuang, map[string]any{"kiosk": true})
		photo := m.send(xinzhuang, kiosk, snapshot(t))
		if status, out := m.call(xinzhuang, "POST", "/v1/incidents/"+id+"/events", kiosk, map[string]any{"kind": "described", "photo": photo}); status != http.StatusAccepted {
			t.Fatalf("photo: %d %v", status, out)
		}
		m.eventually(5*time.Second, "every station tells it", func() bool {
			for _, at := range allStations {
				if d := m.described(at, id); d == nil || d.Answers["person"] != canary || d.Answers["walks"] != "foot" || d.Photo == nil {
					return false
				}
			}
			return true
		})
		for at, who := range map[string]string{zhangyong: "vol-xu", works: "guard-luo"} {
			if status, _, _ := m.fetch(at, "GET", "/v1/media/"+photo, m.signIn(at, map[string]any{"person": who}), nil); status != http.StatusOK {
				t.Errorf("%s does not see the photo: %d", who, status)
			}
		}
		late := m.screen("vol-lin", xinzhuang, nil)
		late.hears(id, 5*time.Second)
		if d, _ := late.frame("alarm")["description"].(map[string]any); d == nil {
			t.Errorf("who comes later is not told with the alarm: %v", late.frame("alarm"))
		}
		if _, out := m.call(post, "GET", "/v1/incidents/"+id, m.signIn(post, map[string]any{"person": "disp-li"}), nil); out["told"].(map[string]any)["person"] != canary {
			t.Errorf("a page of before does not find the answers: %v", out["told"])
		}
		m.eventually(5*time.Second, "on the record everywhere", m.agreed)
		for _, at := range allStations {
			for _, file := range m.holds(at, canary) {
				if name := filepath.Base(file); name != "attachments.db" && name != "attachments.db.journal" {
					t.Errorf("%s stands in %s", canary, file)
				}
			}
		}
		m.stop(works)
		if len(m.holds(works, canary)) == 0 {
			t.Error("a works that is down has nothing to forget: this test shows less than it says")
		}

		if status, out := m.do(post, "disp-li", id, map[string]any{"kind": "resolved", "code": "found_safe", "words": "在河边找到"}); status != http.StatusAccepted {
			t.Fatalf("resolve: %d %v", status, out)
		}
		m.eventually(10*time.Second, "phones are not told any more", func() bool { return phone.says(id, "person") == nil })
		m.start(works)
		m.keptBy(canary, post, caojiawu)
		m.portraitAt(photo, post, caojiawu)

		m.eventually(5*time.Second, "the desk still reads it", func() bool { return desk.keeps(id) })
		readers := map[string]string{"reporter": kiosk}
		for _, who := range []string{"disp-li", "officer-ma", "admin-yu", "vol-xu"} {
			readers[who] = m.signIn(post, map[string]any{"person": who})
		}
		for who, token := range readers {
			at := post
			if who == "reporter" {
				at = xinzhuang
			}
			_, out := m.call(at, "GET", "/v1/incidents/"+id, token, nil)
			status, _, _ := m.fetch(at, "GET", "/v1/media/"+photo, token, nil)
			if reads, want := strings.Contains(fmt.Sprint(out), canary), who == "disp-li"; reads != want || (status == http.StatusOK) != want {
				t.Errorf("after the end %s reads it: %v, and gets %d for the photo", who, reads, status)
			}
		}
		if status, out := m.call(post, "GET", "/v1/desks/"+post+"/handover", readers["disp-li"], nil); status != http.StatusOK || strings.Contains(fmt.Sprint(out), canary) {
			t.Errorf("the hand-over: %d %v", status, out)
		}
		i, _ := m.nodes[post].Incident(incidentID(id))
		if held, err := m.nodes[post].HeldOf(t.Context(), i.RaisedBy); err != nil || len(held) == 0 || strings.Contains(fmt.Sprint(held), canary) {
			t.Errorf("what is held of the reporter: %v %v", held, err)
		}
		for _, file := range m.holds(post, canary) {
			if !strings.HasPrefix(filepath.Base(file), "attachments.db") {
				t.Errorf("%s stands in %s", canary, file)
			}
		}

		m.net.SetClockError(caojiawu, 48*time.Hour) // the county's clock counts
		time.Sleep(2 * time.Minute)
		m.keptBy(canary, post, caojiawu)
		m.net.SetClockError(caojiawu, 0)

		m.decide(id, map[string]any{"kind": "reopened", "reason": "认错人了"})
		m.decide(id, soundAgain)
		m.eventually(5*time.Second, "the volunteer reads it again", func() bool { return phone.says(id, "person") == canary && !desk.keeps(id) })
		m.keptBy(canary, allStations...)
		if status, _, _ := m.fetch(zhangyong, "GET", "/v1/media/"+photo, m.signIn(zhangyong, map[string]any{"person": "vol-xu"}), nil); status != http.StatusOK {
			t.Errorf("the photo does not return: %d", status)
		}

		for _, slip := range []map[string]any{{"kind": "stood_down"}, {"kind": "resolved", "code": "found_safe", "words": "按错了"}} {
			m.decide(id, slip)
			m.keptBy(canary, post, caojiawu)
			i, _ = m.nodes[post].Incident(incidentID(id))
			m.decide(id, map[string]any{"kind": "taken_back", "event": i.Ended.Event})
			m.keptBy(canary, allStations...)
			m.eventually(5*time.Second, "it returns with the undo", func() bool { return phone.says(id, "person") == canary })
		}

		m.decide(id, map[string]any{"kind": "cancelled", "reason": "误报"})
		m.eventually(5*time.Second, "the desk keeps it again", func() bool { return desk.keeps(id) })
		if status, out := m.erase(id); status != http.StatusAccepted {
			t.Fatalf("erase: %d %v", status, out)
		}
		m.eventually(time.Minute, "nobody has it any more", func() bool { return m.gone(canary) && !desk.keeps(id) })
		m.portraitAt(photo)
	})
}

// TestADescriptionCrossesAHealedCut: two people are missing on two sides of a partition. Each side has its own
// description, and both have both after the partition, even if the village station then burns.
func TestADescriptionCrossesAHealedCut(t *testing.T) {
	inSmallCounty(t, postAndBoxes, func(m *mesh) {
		m.net.Isolate(zhangyong)
		inside, outside := scene("missing", "zhangyong", "inside"), scene("missing", "xinzhuang", "outside")
		inside["answers"], outside["answers"] = map[string]any{"person": "蓝布衫"}, map[string]any{"person": canary}
		in, _, _ := m.raise(zhangyong, inside)
		out, _, _ := m.raise(xinzhuang, outside)
		if d := m.described(zhangyong, in); d == nil || d.Answers["person"] != "蓝布衫" {
			t.Errorf("the village itself is told %v", d)
		}
		m.eventually(2*time.Second, "the others are told", func() bool { return m.described(post, out) != nil })
		time.Sleep(30 * time.Minute)
		m.net.Heal()
		m.eventually(time.Minute, "all know of both", func() bool {
			for _, at := range m.stations {
				for id, want := range map[string]string{in: "蓝布衫", out: canary} {
					if d := m.described(at, id); d == nil || d.Answers["person"] != want {
						return false
					}
				}
			}
			return true
		})
		m.stop(zhangyong)
		if d := m.described(post, in); d == nil {
			t.Error("the words went with the village's box")
		}
	})
}

// TestACallersNumberIsForThoseWhoCallBack: it is stored at posts and where it was taken, and nowhere after the
// incident is archived.
func TestACallersNumberIsForThoseWhoCallBack(t *testing.T) {
	inCounty(t, LinksMixed, func(m *mesh) {
		const number = "13900001234"
		alert := scene("fire", "xinzhuang", "caller")
		alert["caller"] = map[string]any{"name": "李大爷", "number": number}
		id, _, _ := m.raise(xinzhuang, alert)
		caller := func(at, who string) map[string]any {
			_, out := m.call(at, "GET", "/v1/incidents/"+id, m.signIn(at, map[string]any{"person": who}), nil)
			c, _ := out["caller"].(map[string]any)
			return c
		}
		m.eventually(5*time.Second, "both posts can call back", func() bool {
			return caller(post, "disp-li")["number"] == number && caller(caojiawu, "disp-zhao")["number"] == number
		})
		m.eventually(5*time.Second, "a works knows that there is one", func() bool { return caller(works, "disp-li")["elsewhere"] == true })
		for at, who := range map[string]string{zhangyong: "vol-xu", post: "officer-ma"} {
			if c := caller(at, who); c != nil {
				t.Errorf("%s learns %v", who, c)
			}
		}
		time.Sleep(time.Minute)
		m.nodes[post].attachments.Sweep()
		for at, want := range map[string]bool{post: true, caojiawu: true, xinzhuang: true, zhangyong: false, works: false} {
			if found := m.holds(at, number); len(found) > 0 != want {
				t.Errorf("%s has the number in %v", at, found)
			}
		}
		for _, deed := range []map[string]any{
			{"kind": "cancelled", "reason": "误报"}, {"kind": "archived"},
		} {
			if status, out := m.do(post, "disp-li", id, deed); status != http.StatusAccepted {
				t.Fatalf("%v: %d %v", deed, status, out)
			}
			m.eventually(5*time.Second, "on the record", m.agreed)
		}
		m.eventually(time.Minute, "nobody has it any more", func() bool { return m.gone(number) })
	})
}

// TestAMergedSearchTakesItsDescriptionAlong: two neighbours report one missing woman. The second description
// continues with the first incident's alarm, and ends and returns with it.
func TestAMergedSearchTakesItsDescriptionAlong(t *testing.T) {
	inSmallCounty(t, postAndBoxes, func(m *mesh) {
		one, two := scene("missing", "xinzhuang", "one"), scene("missing", "xinzhuang", "two")
		one["answers"], two["answers"] = map[string]any{"last_seen": "村口小卖部"}, map[string]any{"person": canary, "last_seen": "不清楚"}
		into, _, _ := m.raise(xinzhuang, one)
		merged, _, _ := m.raise(zhangyong, two)
		m.known(post, merged)
		m.eventually(5*time.Second, "the post has both", func() bool { return m.described(post, into) != nil && m.described(post, merged) != nil })
		if status, out := m.do(post, "disp-li", merged, map[string]any{"kind": "merged", "into": into}); status != http.StatusAccepted {
			t.Fatalf("merge: %d %v", status, out)
		}
		m.eventually(10*time.Second, "the search that goes on knows it", func() bool {
			for _, at := range m.stations {
				if d := m.described(at, into); d == nil || d.Answers["person"] != canary || d.Answers["last_seen"] != "村口小卖部" {
					return false
				}
			}
			return true
		})
		time.Sleep(time.Minute)
		if m.gone(canary) {
			t.Fatal("it was deleted with the merge")
		}
		m.decide(into, map[string]any{"kind": "stood_down"})
		m.keptBy(canary, post)
		m.decide(into, soundAgain)
		m.keptBy(canary, m.stations...)
		if d := m.described(xinzhuang, into); d == nil || d.Answers["person"] != canary {
			t.Errorf("it sounds again with %v", d)
		}
		m.decide(into, map[string]any{"kind": "resolved", "code": "found_safe", "words": "在河边找到"})
		m.keptBy(canary, post)
		m.powerCut(24*time.Hour - 2*time.Minute)
		time.Sleep(2 * time.Minute)
		m.keptBy(canary)
	})
}

// TestAnAlertDoesNotWaitForItsDescription: the disk of a village station hangs. The alert is answered in time,
// everybody gets the description, and it is written when the disk works again.
func TestAnAlertDoesNotWaitForItsDescription(t *testing.T) {
	inSmallCounty(t, votersAndBox, func(m *mesh) {
		m.bad[xinzhuang].Hang(disk.WritesTo())
		began := time.Now()
		alert := scene("missing", "xinzhuang", "hung")
		alert["answers"] = map[string]any{"person": canary}
		id, _, _ := m.raise(xinzhuang, alert)
		if took := time.Since(began); took > 500*time.Millisecond {
			t.Errorf("answered after %v", took)
		}
		m.eventually(10*time.Second, "the others are told for whom", func() bool {
			d := m.described(zhangyong, id)
			return d != nil && d.Answers["person"] == canary
		})
		m.bad[xinzhuang].Heal()
		m.eventually(2*time.Minute, "kept here too", func() bool { return len(m.holds(xinzhuang, canary)) > 0 })
	})
}

// TestADescriptionCrossesTheBorder: stations that do not follow the record of the search's cell get the description
// too. Their boxes delete it when the search ends, and get it again when they have forgotten its event.
func TestADescriptionCrossesTheBorder(t *testing.T) {
	inThreeCells(t, func(m *mesh) {
		alert := scene("missing", "w2", "border")
		alert["answers"] = map[string]any{"person": canary}
		id, _, _ := m.raise("w2", alert)
		far := []string{"e2", "n1", "centre"}
		told := func() bool {
			for _, at := range far {
				if d := m.described(at, id); d == nil || d.Answers["person"] != canary {
					return false
				}
			}
			return true
		}
		decide := func(action map[string]any) {
			if status, out := m.do("w-post", "disp-w-post", id, action); status != http.StatusAccepted {
				t.Fatalf("%v: %d %v", action, status, out)
			}
		}
		m.eventually(10*time.Second, "the other cells are told", told)
		decide(map[string]any{"kind": "resolved", "code": "found_safe", "words": "找到"})
		m.eventually(2*time.Minute, "no box has it any more", func() bool {
			for at, n := range m.nodes {
				if !n.identity.Kind.Trusted() && len(m.holds(at, canary)) > 0 {
					return false
				}
			}
			return true
		})
		time.Sleep(12 * time.Minute)
		decide(map[string]any{"kind": "reopened", "reason": "认错人了"})
		time.Sleep(time.Second)
		decide(soundAgain)
		m.eventually(time.Minute, "the other cells are told again", told)
	})
}
