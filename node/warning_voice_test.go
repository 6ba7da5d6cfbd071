package node

import (
	"bytes"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/harness/roomtest"
)

// say uploads a hum as the desk of the post.
func (m *mesh) say(hertz float64, length time.Duration) (h alerts.Hash) {
	m.t.Helper()
	if err := h.UnmarshalText([]byte(m.send(post, m.signIn(post, asDesk), roomtest.Hum(hertz, length)))); err != nil {
		m.t.Fatal(err)
	}
	return h
}

func TestARecordingStaysWithItsWords(t *testing.T) {
	inSmallCounty(t, postAlone, func(m *mesh) {
		t, desk := m.t, m.signIn(post, asDesk)
		draft := m.floodDraft(post, "disp-li", "red")
		draft.ID = "night"
		for want, h := range map[string]alerts.Hash{"30 秒": m.say(300, 31*time.Second), "没有声音": m.say(0, time.Second), "话筒": m.upload(post, desk, 16)} {
			draft.Voice = h
			if p := warningAs[struct{ Zh string }](m, 422, post, desk, "/forecast", draft); !strings.Contains(p.Zh, want) {
				t.Errorf("the desk reads %q, want %q", p.Zh, want)
			}
		}

		draft.Voice = alerts.Hash{1} // still on its way
		w := warningAs[api.WarningView](m, 201, post, desk, "", draft)
		first, second, neighbours := m.say(300, 30*time.Second), m.say(400, 1500*time.Millisecond), m.say(500, time.Second)
		if status, out := m.do(post, "disp-li", m.raiseAtPost(), map[string]any{"kind": "note", "voice": neighbours.String()}); status != http.StatusAccepted {
			t.Fatalf("note: %d %v", status, out)
		}
		time.Sleep(2 * time.Second)
		const school, hill = "去小学", "小学进水了，去后山"
		one, other := alerts.WarningVoice{SHA256: first, Seconds: 30}, alerts.WarningVoice{SHA256: second, Seconds: 2}
		for _, step := range []struct {
			what, advice string
			voice        alerts.Hash
			want         alerts.WarningVoice
			newRound     bool
		}{
			{"an incident's voice message", school, neighbours, alerts.WarningVoice{}, true},
			{"added", school, first, one, false},
			{"absent", school, alerts.Hash{}, one, false},
			{"repeated", school, first, one, false},
			{"replaced", school, second, other, true},
			{"new words", hill, second, alerts.WarningVoice{}, true},
			{"of earlier words", hill, first, alerts.WarningVoice{}, false},
		} {
			draft.Version, draft.Terms.Advice, draft.Voice = w.Version, step.advice, step.voice
			w = warningAs[api.WarningView](m, 200, post, desk, "/"+w.ID, draft)
			time.Sleep(2 * time.Second)
			var set *alerts.WarningSet
			for _, l := range m.nodes[post].peer.Directory().Log {
				if b, is := l.Event.Body.(*alerts.WarningSet); is {
					set = b
				}
			}
			if w.Voice != step.want || set.Round == w.Version != step.newRound {
				t.Errorf("%s: version %d of round %d has %+v", step.what, w.Version, set.Round, w.Voice)
			}
		}

		unused := m.say(600, time.Second)
		for _, file := range must(filepath.Glob(filepath.Join(m.configs[post].Dir, "media", "new", "*"))) {
			if err := os.Chtimes(file, time.Now(), time.Now()); err != nil { // files have the real time
				t.Fatal(err)
			}
		}
		m.powerCut(alerts.WarningKeptFor / 2)
		time.Sleep(62 * time.Minute)
		m.photoAt(unused)
		m.photoAt(first, post)
		m.powerCut(alerts.WarningKeptFor)
		time.Sleep(62 * time.Minute)
		m.photoAt(first)
		m.photoAt(second)
	})
}

func (m *mesh) raiseAtPost() string {
	id, _, _ := m.raise(post, scene("fire", "xinzhuang", "voice"))
	return id
}

func TestARecordingReachesLinesAndLoudspeakersAndIsErasedThere(t *testing.T) {
	inSmallCounty(t, votersAndBox, func(m *mesh) {
		t, ctx, desk := m.t, m.t.Context(), m.signIn(post, asDesk)
		m.stop(zhangyong)
		m.configure(zhangyong, func(c *Config) { c.Notifiers.Loudspeaker = []string{"sh", "-c", "cat >/dev/null"} })
		m.behindRouter(zhangyong)
		m.start(zhangyong)
		m.eventually(time.Minute, "every station follows a leader", m.settled)
		wav := roomtest.Hum(300, 20*time.Second)
		plays := func(at string, w api.WarningView) func() bool {
			return func() bool { return bytes.Equal(m.nodes[at].warnings.Recording(ctx, w.Voice), wav) }
		}

		// Without a majority the warning stays pending.
		m.net.Split([]string{post, zhangyong}, []string{caojiawu, xinzhuang})
		draft := m.floodDraft(post, "disp-li", "red")
		draft.ID, draft.Voice = "night", m.say(300, 20*time.Second)
		w := warningAs[api.WarningView](m, 201, post, desk, "", draft)
		if again := warningAs[api.WarningView](m, 201, post, desk, "", draft); again.Voice != w.Voice || again.Version != 1 || !w.Provisional {
			t.Errorf("sent %+v, and again %+v", w, again)
		}
		m.eventually(3*time.Second, "the box with a loudspeaker has it", plays(zhangyong, w))
		began := time.Now()
		if plays(caojiawu, w)() || time.Since(began) > 0 {
			t.Error("the post that is cut off has the recording, or waits for it")
		}
		m.net.Heal()
		m.eventually(time.Minute, "the other post has it", plays(caojiawu, w))
		m.photoAt(draft.Voice, post, caojiawu, zhangyong)
		m.eventually(time.Minute, "the warning is recorded", func() bool { return !m.nodes[post].warnings.List(m.subject(post, "disp-li")).Warnings[0].Provisional })

		listen := func(at, token string) int {
			status, _, _ := m.fetch(at, "GET", "/v1/media/"+draft.Voice.String(), token, nil)
			return status
		}
		admin := m.signIn(post, map[string]any{"person": "admin-yu"})
		if colleague := listen(caojiawu, m.signIn(caojiawu, asDesk)); colleague != 200 || listen(zhangyong, m.signIn(zhangyong, asKiosk)) != 404 || listen(post, admin) != 404 {
			t.Errorf("a colleague gets %d, and nobody else may listen", colleague)
		}

		backups := m.setUpBackups(post)
		m.stop(zhangyong)
		m.start(zhangyong)
		m.eventually(3*time.Second, "it outlasts a restart", plays(zhangyong, w))
		m.stop(zhangyong)
		if offered := warningAs[api.WarningList](m, 200, post, admin, "", nil).Recorded; !strings.HasSuffix(offered[w.ID], w.Terms.Advice) {
			t.Errorf("the admin is offered %v", offered)
		}
		if status, out := m.erase(w.ID); status != http.StatusAccepted {
			t.Fatalf("erase: %d %v", status, out)
		}
		m.photoAt(draft.Voice)
		if shown := warningAs[api.WarningList](m, 200, post, desk, "", nil).Warnings[0]; shown.Voice.Seconds > 0 || listen(post, desk) != 404 {
			t.Errorf("the desk is shown %+v", shown.Voice)
		}
		if left := warningAs[api.WarningList](m, 200, post, admin, "", nil).Recorded; len(left) > 0 {
			t.Errorf("the admin is offered %+v", left)
		}
		time.Sleep(15 * time.Second)
		m.stop(post)
		if out := m.restore(post, backups); out.Photos > 0 {
			t.Errorf("restored %+v", out)
		}
		m.start(post)
		m.start(zhangyong)
		time.Sleep(time.Minute)
		m.photoAt(draft.Voice)
	})
}

func TestAWarningGoesOutWithoutItsRecordingBesideAnOlderStation(t *testing.T) {
	inOlderCounty(t, postAndBox, older{xinzhuang: alerts.FormatOrders - 1}, func(m *mesh) {
		draft := m.floodDraft(post, "disp-li", "red")
		draft.Voice = m.say(300, time.Second)
		if w := warningAs[api.WarningView](m, 201, post, m.signIn(post, asDesk), "", draft); w.Voice.Seconds > 0 {
			m.t.Errorf("it names %+v", w.Voice)
		}
	})
}
