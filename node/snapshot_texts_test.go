package node

import (
	"bytes"
	"encoding/json"
	"fmt"
	"net/http"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// TestARestoredCountyErasesAgain: a county is lost and restored from a snapshot with what people wrote. What was ordered to be erased
// after it was made is back, until a station of before returns, whose record has the order.
func TestARestoredCountyErasesAgain(t *testing.T) {
	inSmallCounty(t, threeVoters, func(m *mesh) {
		notes := map[string]string{}
		for k, note := range []string{"要删的话写在这里", "要留的话写在这里"} {
			alert := scene("fire", "xinzhuang", fmt.Sprint("note-", k))
			alert["note"] = note
			id, _, _ := m.raise(xinzhuang, alert)
			notes[note] = id
			m.eventually(time.Minute, "both posts have it", func() bool { return len(m.holds(post, note)) > 0 && len(m.holds(caojiawu, note)) > 0 })
			if status, out := m.do(post, "disp-li", id, map[string]any{"kind": "cancelled", "reason": "误报"}); status != http.StatusAccepted {
				t.Fatalf("cancel: %d %v", status, out)
			}
		}
		m.eventually(20*time.Second, "recorded", m.agreed)
		var saved bytes.Buffer
		if err := m.nodes[post].Snapshot(&saved); err != nil {
			t.Fatal(err)
		}
		if status, out := m.erase(notes["要删的话写在这里"]); status != http.StatusAccepted {
			t.Fatalf("erase: %d %v", status, out)
		}
		m.eventually(time.Minute, "recorded and erased", func() bool { return m.agreed() && len(m.keeping("要删的话写在这里")) == 0 })
		status, text := m.ask(post, "admin-yu", "/v1/erasures")
		var list struct{ Erasures []api.ErasureView }
		if err := json.Unmarshal([]byte(text), &list); err != nil || status != http.StatusOK || len(list.Erasures) != 1 {
			t.Fatalf("the list of orders: %d %s", status, text)
		}
		for _, name := range m.stations {
			m.stop(name)
		}
		listed := m.newStation("listed")
		later, err := RestoreSnapshot(bytes.NewReader(saved.Bytes()), listed.Dir, list.Erasures...)
		if err != nil || len(later.Later) != 1 || string(later.Later[0].Incident) != notes["要删的话写在这里"] {
			t.Fatalf("%+v, %v", later, err)
		}
		if m.holds("listed", "要删的话写在这里") != nil || m.holds("listed", "要留的话写在这里") == nil {
			t.Error("with the list, the erased texts alone are to be left out")
		}
		cfg := m.newStation("rebuilt")
		r, err := RestoreSnapshot(bytes.NewReader(saved.Bytes()), cfg.Dir)
		if err != nil || r.Attachments < 2 {
			t.Fatalf("%+v, %v", r, err)
		}
		m.start("rebuilt")
		note := func(text string) string {
			i, known := m.nodes["rebuilt"].Incident(alerts.IncidentID(notes[text]))
			if !known {
				return ""
			}
			return i.Raised.Note
		}
		for text := range notes {
			m.eventually(time.Minute, "the restored station reads what was written", func() bool { return note(text) == text })
		}
		m.start(xinzhuang)
		time.Sleep(4 * time.Minute) // they find each other again, and deleted texts leave the file a moment later
		if got := note("要删的话写在这里"); got != alerts.TextErased {
			t.Errorf("not erased again: %q", got)
		}
		if found := m.holds("rebuilt", "要删的话写在这里"); len(found) > 0 {
			t.Errorf("still in %v", found)
		}
		if note("要留的话写在这里") != "要留的话写在这里" {
			t.Error("the other text went too")
		}
		m.stop("rebuilt")
	})
}
