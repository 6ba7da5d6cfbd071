package node

import (
	"bytes"
	"fmt"
	"io/fs"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// wordsIn says which of these words stand in any file of a station's folder.
func (m *mesh) wordsIn(at string, words []string) map[string]bool {
	m.t.Helper()
	out := map[string]bool{}
	err := filepath.WalkDir(m.configs[at].Dir, func(path string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		b, err := os.ReadFile(path)
		for _, part := range bytes.Split(b, []byte("暗语"))[1:] { // each begins with it
			for _, w := range words {
				if bytes.HasPrefix(part, []byte(w[len("暗语"):])) {
					out[w] = true
				}
			}
		}
		return err
	})
	if err != nil {
		m.t.Fatal(err)
	}
	return out
}

// TestAVillageBoxHasItsOwnVillagesWordsOnly: in every category a kiosk writes whatever it can, and a desk whatever it can to that. Once
// all alarms are over, another village's box has nothing of it on its disk, and posts have all.
func TestAVillageBoxHasItsOwnVillagesWordsOnly(t *testing.T) {
	inSmallCounty(t, votersAndBox, func(m *mesh) {
		said := map[string][]string{} // by category
		word := func(category, field string) string {
			w := fmt.Sprintf("暗语%s之%s", category, field)
			said[category] = append(said[category], w)
			return w
		}
		rules := m.nodes[post].Rules()
		var raised []string
		for id, c := range rules.Categories {
			if c.Test || c.PoliceOnly() && id == "panic" {
				continue
			}
			alert := scene(id, "xinzhuang", id)
			alert["place"] = map[string]any{"grid": "xinzhuang", "words": word(id, "place")}
			alert["note"] = word(id, "note")
			alert["answers"] = map[string]string{"blows": "no", "first": "village"} // otherwise a quarrel is not for its village
			incident, _, _ := m.raise(xinzhuang, alert)
			raised = append(raised, incident)
			m.known(post, incident)
			for _, action := range []map[string]any{
				{"kind": "note", "words": word(id, "remark")},
				{"kind": "registered", "reason": word(id, "reason")},
				{"kind": "affected", "party": word(id, "party")},
			} {
				if status, out := m.do(post, "disp-li", incident, action); status != http.StatusAccepted {
					t.Fatalf("%s: %s: %d %v", id, action["kind"], status, out)
				}
			}
		}
		all := slices.Concat(slices.Collect(maps.Values(said))...)
		m.eventually(time.Minute, "the other post has all", func() bool { return len(m.wordsIn(caojiawu, all)) == len(all) })
		for _, incident := range raised {
			if status, out := m.do(post, "disp-li", incident, map[string]any{"kind": "cancelled", "reason": "演练结束"}); status != http.StatusAccepted {
				t.Fatalf("cancel: %d %v", status, out)
			}
		}
		m.eventually(2*time.Minute, "another village forgets what was public", func() bool { return len(m.wordsIn(zhangyong, all)) == 0 })
		time.Sleep(time.Minute) // what a post took over leaves the village's file
		own, posts := m.wordsIn(xinzhuang, all), m.wordsIn(post, all)
		for id, words := range said {
			for _, w := range words {
				if sealed := rules.Categories[id].Sealed; sealed == own[w] {
					t.Errorf("%s (sealed: %v): 辛屯村's own box has %s in %v", id, sealed, w, m.holds(xinzhuang, w))
				}
				if !posts[w] {
					t.Errorf("%s: the post has lost %s", id, w)
				}
			}
		}
	})
}

// TestAnotherPostReadsWhatWasWritten, and a village that may not have it says so.
func TestAnotherPostReadsWhatWasWritten(t *testing.T) {
	inSmallCounty(t, votersAndBox, func(m *mesh) {
		alert := scene("security", "xinzhuang", "read")
		alert["note"] = "穿黑衣服，往东跑"
		id, _, _ := m.raise(xinzhuang, alert)
		note := func(at string) string {
			i, ok := m.nodes[at].Incident(alerts.IncidentID(id))
			if !ok {
				return ""
			}
			return i.Raised.Note
		}
		m.eventually(10*time.Second, "both posts read it", func() bool {
			return note(post) == "穿黑衣服，往东跑" && note(caojiawu) == "穿黑衣服，往东跑"
		})
		if found := note(zhangyong); strings.Contains(found, "黑衣") {
			t.Errorf("another village reads %q", found)
		}
	})
}

// TestATextComesWithItsAlert: a post shows an alert with what was written from the first moment on, and has it on disk soon. A long text
// comes after the alert, which does not wait for it.
func TestATextComesWithItsAlert(t *testing.T) {
	inSmallCounty(t, threeVoters, func(m *mesh) {
		var mu sync.Mutex
		shown := map[alerts.IncidentID][]string{} // the note in each state that the post's screens are sent
		stop := m.nodes[post].view.Watch(func(c api.Change) {
			if c.Incident != nil {
				mu.Lock()
				defer mu.Unlock()
				shown[c.Incident.ID] = append(shown[c.Incident.ID], c.Incident.Raised.Note)
			}
		})
		defer stop()
		for name, note := range map[string]string{"short": "河边有人落水", "long": strings.Repeat("河边有人落水，", 100)} {
			alert := scene("fire", "xinzhuang", name)
			alert["note"] = note
			id, _, _ := m.raise(xinzhuang, alert)
			m.eventually(5*time.Second, "the post has it on disk", func() bool { return len(m.holds(post, note)) > 0 })
			m.eventually(5*time.Second, "the kiosk knows that a post has it", func() bool {
				i, _ := m.nodes[xinzhuang].Incident(alerts.IncidentID(id))
				kept, _ := m.nodes[xinzhuang].Kept(i.First)
				return kept.Here && !kept.TextsHereOnly
			})
			mu.Lock()
			states := slices.Clone(shown[alerts.IncidentID(id)])
			mu.Unlock()
			if last := states[len(states)-1]; last != note {
				t.Errorf("%s: in the end the post shows %q", name, last)
			}
			if name == "short" && slices.ContainsFunc(states, func(s string) bool { return s != note }) {
				t.Errorf("the post's screens were sent %q", states)
			}
		}
	})
}
