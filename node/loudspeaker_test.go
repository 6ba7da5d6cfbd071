package node

import (
	"bytes"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"hivemesh/node/internal/harness/roomtest"
	"hivemesh/node/notifiers/speaker"
)

// recordPhrase records a note as a phrase at the post, and waits until it is on the record there.
func (m *mesh) recordPhrase(admin, phrase string, hertz float64) []byte {
	m.t.Helper()
	wav := roomtest.Hum(hertz, time.Second)
	if status, _, body := m.fetch(post, "POST", "/v1/phrases/"+phrase, admin, wav); status != http.StatusAccepted {
		m.t.Fatalf("record %s: %d %s", phrase, status, body)
	}
	m.eventually(10*time.Second, phrase+" is recorded", func() bool {
		_, _, got := m.fetch(post, "GET", "/v1/phrases/"+phrase, admin, nil)
		return bytes.Equal(got, wav)
	})
	return wav
}

func TestAnAdminRecordsHearsAndRemovesPhrases(t *testing.T) {
	inSmallCounty(t, []string{post, caojiawu}, func(m *mesh) {
		admin := m.signIn(post, map[string]any{"person": "admin-yu"})
		what, where := m.recordPhrase(admin, "category:fire", 200), m.recordPhrase(admin, "place:xinzhuang", 300)
		sample := func(at string, want ...[]byte) {
			m.t.Helper()
			token := m.signIn(at, map[string]any{"person": "admin-yu"})
			m.eventually(10*time.Second, "the sample at "+at, func() bool {
				_, header, got := m.fetch(at, "GET", "/v1/announcement?category=fire&area=xinzhuang", token, nil)
				return header.Get("Content-Type") == "audio/wav" && bytes.Equal(got, speaker.Announcement(want...))
			})
		}
		sample(caojiawu, what, where)

		for _, c := range []struct {
			method, phrase string
			body           []byte
			status         int
			code           string
		}{
			{"POST", "place:atlantis", what, 404, "unknown_phrase"},
			{"POST", "category:domestic_violence", what, 404, "unknown_phrase"}, // never called out in a village
			{"POST", "closing", roomtest.Hum(0, time.Second), 422, "silent_phrase"},
			{"POST", "closing", roomtest.Hum(200, 9*time.Second), 422, "bad_phrase"},
			{"POST", "closing", snapshot(m.t), 422, "bad_phrase"},
			{"GET", "closing", nil, 404, "no_recording"},
			{"DELETE", "closing", nil, 404, "no_recording"},
			{"DELETE", "category:fire", nil, 202, ""},
		} {
			if status, _, body := m.fetch(post, c.method, "/v1/phrases/"+c.phrase, admin, c.body); status != c.status || !strings.Contains(string(body), c.code) {
				m.t.Errorf("%s %s: %d %s, want %d %s", c.method, c.phrase, status, body, c.status, c.code)
			}
		}
		sample(caojiawu)
	})
}

func TestACutOffVillageSaysWhatAndWhereAfterARestart(t *testing.T) {
	inSmallCounty(t, postAndBox, func(m *mesh) {
		played := filepath.Join(m.t.TempDir(), "played.wav")
		m.stop(xinzhuang)
		m.configure(xinzhuang, func(c *Config) {
			c.Notifiers.Loudspeaker = []string{"sh", "-c", `cat > "$0.new" && mv "$0.new" "$0"`, played}
		})
		m.start(xinzhuang)
		m.eventually(time.Minute, "every station follows a leader", m.settled)
		admin := m.signIn(post, map[string]any{"person": "admin-yu"})
		said := [][]byte{m.recordPhrase(admin, "category:fire", 200), m.recordPhrase(admin, "place:xinzhuang", 300), m.recordPhrase(admin, "closing", 400)}
		m.eventually(time.Minute, "the village has the files", func() bool { return len(m.nodes[xinzhuang].peer.Phrases().Referenced()) == len(said) })

		m.net.Isolate(xinzhuang)
		m.stop(xinzhuang)
		m.start(xinzhuang)
		plays := func(category string, want ...[]byte) {
			m.t.Helper()
			m.raise(xinzhuang, scene(category, xinzhuang, category))
			m.eventually(time.Minute, "the loudspeaker sounds for "+category, func() bool { _, err := os.Stat(played); return err == nil })
			if got, err := os.ReadFile(played); err != nil || !bytes.Equal(got, speaker.Announcement(want...)) {
				m.t.Errorf("%s: played %d bytes, not the announcement of %d phrases (%v)", category, len(got), len(want), err)
			}
			if err := os.Remove(played); err != nil {
				m.t.Fatal(err)
			}
		}
		plays("fire", said...)
		plays("abduction") // not recorded: tones
	})
}
