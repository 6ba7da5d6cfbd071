package node

import (
	"fmt"
	"net/http"
	"slices"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// watch is a page on duty that nobody touches: it keeps its first token.
type watch struct {
	*screen
	answers bool // a warning calls its person
}

// warningFrames counts the frames by which a page learns of warnings.
func (s *screen) warningFrames() (n int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, f := range s.frames {
		if f["type"] == "warnings" {
			n++
		}
	}
	return n
}

func (w watch) get(path string) (status int, code any) {
	status, out := w.m.call(w.at, http.MethodGet, path, w.token, nil)
	return status, out["code"]
}

// ringsEach raises an alarm and sends a warning, one after the other, from a desk that has just signed in.
func (m *mesh) ringsEach(when string, county alerts.PersonID, watches ...watch) {
	m.t.Helper()
	sender := m.triesCode("", post, "zhao", "", "")
	fire := m.must(http.StatusAccepted, watches[0].at, "/v1/alerts", watches[0].token, scene("fire", xinzhuang, when))["incident"].(string)
	for _, w := range watches {
		w.hears(fire, 10*time.Second)
		if status, code := w.get("/v1/incidents/" + fire); status != http.StatusOK {
			m.t.Errorf("%s: %s cannot read the alarm: %v", when, w.person, code)
		}
		if w.answers {
			m.must(http.StatusAccepted, w.at, "/v1/incidents/"+fire+"/events", w.token, map[string]any{"kind": "accepted"})
		}
	}
	lamp := m.must(http.StatusAccepted, watches[0].at, "/v1/alerts", watches[0].token, scene("public_facility", xinzhuang, "lamp-"+when))["incident"].(string)
	for _, path := range []string{"/v1/history.csv", "/v1/incidents", "/v1/incidents/" + lamp, "/v1/warnings/villages"} {
		if status, _ := watches[0].get(path); status != http.StatusUnauthorized {
			m.t.Errorf("%s: an open alarm lets an aged desk read %s: %d", when, path, status)
		}
	}
	m.must(http.StatusAccepted, watches[0].at, "/v1/incidents/"+fire+"/events", watches[0].token, map[string]any{"kind": "stood_down"})
	time.Sleep(10 * time.Second)

	var told []int
	for _, w := range watches {
		told = append(told, w.warningFrames())
	}
	draft := m.floodDraft(post, county, "red")
	now, _ := m.nodes[post].Clock()
	draft.Terms.Until = now.Add(time.Hour).Unix()
	sent := warningAs[api.WarningView](m, http.StatusCreated, post, sender, "", draft)
	shows := func(w watch, state string) bool {
		return slices.ContainsFunc(warningAs[api.WarningList](m, http.StatusOK, w.at, w.token, "", nil).Warnings, func(v api.WarningView) bool {
			return v.ID == sent.ID && v.State == state
		})
	}
	for k, w := range watches {
		m.eventually(10*time.Second, when+": "+w.person+" has the warning", func() bool { return w.warningFrames() > told[k] && shows(w, "open") })
		if w.answers {
			warningAs[api.WarningView](m, http.StatusOK, w.at, w.token, "/"+sent.ID+"/answers", api.WarningAnswerRequest{Answer: "got_it", Version: sent.Version})
		}
	}
	warningAs[api.WarningRoll](m, http.StatusOK, watches[0].at, watches[0].token, "/"+sent.ID+"/roll", nil)
	warningAs[api.WarningView](m, http.StatusOK, post, sender, "/"+sent.ID+"/steps", map[string]any{"step": "end", "version": sent.Version})
	for _, w := range watches {
		m.eventually(10*time.Second, when+": "+w.person+" sees the warning end", func() bool { return shows(w, "ended") })
	}
	if status, _ := watches[0].get("/v1/people"); status != http.StatusUnauthorized {
		m.t.Errorf("%s: with nothing open, an aged desk needs no password: %d", when, status)
	}
}

// A desk, a phone and a kiosk are left alone for more than a year.
func TestAWatchNeverGoesDeaf(t *testing.T) {
	const day = 24 * time.Hour
	inOwnCounty(t, []string{post, caojiawu, xinzhuang}, func(m *mesh) {
		admin, _ := m.adminAtDesk()
		_, zhao := m.staffAtDesk(admin, "zhao", alerts.CountyCentre)
		li, _ := m.staffAtDesk(admin, "li", alerts.Dispatcher)
		enrol := func(who string) (*handset, string) {
			h := m.enrol(post, m.must(http.StatusOK, post, "/v1/people/"+who+"/invitation", admin, nil)["link"].(string))
			_, token := h.signIn(xinzhuang)
			return h, token
		}
		cadre := m.add(admin, xinzhuang, "田守业", alerts.VillageCadre)
		card, tian := enrol(cadre)
		_, tablet := enrol("kiosk:" + xinzhuang)
		desk := watch{screen: m.screenWith(li, "the desk", post, nil)}
		phone := watch{screen: m.screenWith(tian, "the phone", xinzhuang, nil), answers: true}
		kiosk := watch{screen: m.screenWith(tablet, "the kiosk", xinzhuang, nil)}

		for k, quiet := range []time.Duration{13 * time.Hour, 2 * day, 200 * day, 200 * day} {
			m.powerCut(quiet)
			m.agreesOnTheTime(10 * time.Minute)
			m.net.Isolate(xinzhuang)
			time.Sleep(time.Minute)
			m.net.Heal()
			m.eventually(2*time.Minute, "the box is back", m.settled)
			desk.move([]string{post, caojiawu}[k%2])
			phone.move(xinzhuang)
			kiosk.move(xinzhuang)
			m.ringsEach(fmt.Sprint("round-", k), alerts.PersonID(zhao), desk, phone, kiosk)
		}
		if status, _ := card.signIn(xinzhuang); status != http.StatusOK {
			t.Errorf("a card that was never renewed signs in with %d", status)
		}
		forgotten := m.screenWith(admin, "the admin", post, nil)
		m.eventually(time.Second, "an old token that keeps no watch is refused", func() bool { return forgotten.frame("error")["code"] == "expired" })

		admin = m.triesCode("", post, "yu", "", "")
		now, _ := m.nodes[post].Clock()
		m.must(http.StatusNoContent, post, "/v1/clock", admin, map[string]any{"time": now.Add(3 * day)})
		time.Sleep(time.Minute)
		m.ringsEach("on-open-connections", alerts.PersonID(zhao), desk, phone, kiosk)

		m.must(http.StatusAccepted, post, "/v1/people/"+cadre+"/end", m.triesCode("", post, "yu", "", ""), map[string]any{"sign_out": true})
		m.call(desk.at, http.MethodDelete, "/v1/session", desk.token, nil)
		time.Sleep(10 * time.Second)
		m.powerCut(time.Hour)
		for _, w := range []watch{desk, phone} {
			if status, _ := w.get("/v1/warnings"); status != http.StatusUnauthorized {
				t.Errorf("%s was ended, and hears again after a restart: %d", w.person, status)
			}
		}
	})
}
