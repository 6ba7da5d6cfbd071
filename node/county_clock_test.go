package node

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/memnet"
	"hivemesh/node/api"
)

// confirms has the admin confirm a time, and waits until the stations have taken it and looked for what is old by it.
func (m *mesh) confirms(off time.Duration, stations ...string) {
	m.t.Helper()
	m.must(http.StatusNoContent, post, "/v1/clock", m.signIn(post, map[string]any{"person": "admin-yu"}), map[string]any{"time": time.Now().Add(off)})
	m.sweepsAt(off, stations...)
}

func (m *mesh) sweepsAt(off time.Duration, stations ...string) {
	m.t.Helper()
	for _, s := range stations {
		m.eventually(5*time.Minute, s+" has the confirmed time", func() bool {
			now, agreed := m.nodes[s].Clock()
			return agreed && (time.Until(now)-off).Abs() < time.Minute
		})
		m.nodes[s].attachments.Sweep() // as it does every hour
	}
	time.Sleep(2 * time.Minute)
}

// One word of an admin about the time once deleted the log of access and all archived texts, and emptied the list of reads.
func TestAConfirmedTimeDeletesNothingAndHidesNothing(t *testing.T) {
	const year = 365 * 24 * time.Hour
	withHistory(t, postAndBox, nil, func(m *mesh) {
		m.powerCut(2 * year) // no time before the bubble's first year can be confirmed
		m.agreesOnTheTime(time.Minute)
		ended := func(client, note string) string {
			alert := scene("fire", xinzhuang, client)
			alert["note"] = note
			id, _, _ := m.raise(xinzhuang, alert)
			m.known(post, id)
			m.does(post, "disp-li", id, map[string]any{"kind": "cancelled", "reason": "误报"})
			m.eventually(20*time.Second, "recorded", m.agreed)
			return id
		}
		m.does(post, "disp-li", ended("old", "柴垛冒烟"), map[string]any{"kind": "archived"})
		recent := ended("recent", "刚刚撤销")
		looksAt := func(person string) {
			m.ask(post, "admin-yu", "/v1/people/"+person)
			m.ask(post, "admin-yu", "/v1/lists/people.csv")
			time.Sleep(5 * time.Second)
		}
		lists := func(who, path, what string, want int) {
			m.t.Helper()
			if _, text := m.ask(post, who, path); strings.Count(text, what) != want {
				m.t.Errorf("%s has %s not %d times: %s", path, what, want, text)
			}
		}
		looksAt("disp-li")

		m.net.Isolate(xinzhuang)
		m.confirms(6*year, post)
		looksAt("disp-zhao")
		m.net.Heal()
		m.sweepsAt(6*year, xinzhuang)
		m.stop(xinzhuang)
		m.start(xinzhuang)
		m.sweepsAt(6*year, xinzhuang)
		own := m.healthOf(post, post)
		if own.ClockAhead == nil || *own.ClockAhead != -int64(6*year/time.Second) || !strings.Contains(fmt.Sprint(own.Troubles), "within 29 days") {
			m.t.Errorf("the admin is not offered the way back: %+v", own)
		}
		m.confirms(-3*year/2, post, xinzhuang)
		looksAt("officer-wang")
		m.confirms(0, post, xinzhuang)

		for _, s := range m.stations {
			if len(m.holds(s, "柴垛冒烟")) == 0 {
				m.t.Errorf("%s deleted an archived text", s)
			}
		}
		if _, archived := m.nodes[post].view.Archived(alerts.IncidentID(recent)); archived {
			m.t.Error("an incident that had just ended was archived")
		}
		exports := 0
		for next, more := "", true; more; more = next != "" {
			var page struct {
				Lines []any
				Next  string
			}
			_, text := m.ask(post, "auditor-jin", "/v1/access-log?kind=export&q=admin-yu&limit=1&next="+url.QueryEscape(next))
			if err := json.Unmarshal([]byte(text), &page); err != nil {
				m.t.Fatal(err)
			}
			exports, next = exports+len(page.Lines), page.Next
		}
		if exports != 3 {
			m.t.Errorf("the pages of the log of access have %d exports, want 3", exports)
		}
		for _, person := range []string{"disp-li", "disp-zhao", "officer-wang"} {
			lists("auditor-jin", "/v1/reads", `"person":"`+person, 1)
			lists(person, "/v1/held", `"by":"admin-yu"`, 1)
		}
		lists("auditor-jin", "/v1/reads?from="+time.Now().Add(-30*time.Minute).UTC().Format(time.RFC3339), `"person":"disp-`, 2)
	})
}

func TestAPostWithoutATimeServerSaysSo(t *testing.T) {
	inOwnCounty(t, postAndBox, func(m *mesh) {
		admin, _ := m.adminAtDesk()
		m.setsSignInRule(admin, "second_factor", "是")
		secret := m.triesCode("otp_setup", post, "yu", "", "")
		for _, drifts := range []bool{true, false} {
			m.synced, m.drifts = !drifts, drifts
			m.powerCut(time.Minute)
			complains := func(s string) bool {
				return strings.Contains(fmt.Sprint(m.nodes[s].monitor.Troubles()), "no_time_server")
			}
			if complains(post) {
				m.t.Error("the time server had no time to answer")
			}
			time.Sleep(16 * time.Minute)
			if complains(post) != drifts || complains(xinzhuang) {
				m.t.Errorf("without a time server: %v; the post complains: %v, the box: %v", drifts, complains(post), complains(xinzhuang))
			}
			_, out := m.call(post, http.MethodPost, "/v1/session", "", api.SignInForm{Login: "yu", Password: deskPassword, OTP: "12345", OTPSecret: secret})
			now := time.Now().In(alerts.ChinaTime).Format("2006-01-02 15:04")
			for _, text := range []any{out["zh"], out["detail"]} {
				if out["code"] != "wrong_otp" || strings.Contains(fmt.Sprint(text), now) != drifts {
					m.t.Errorf("without a time server: %v; a wrong code at %s: %v", drifts, now, out)
				}
			}
		}
	})
}

type withoutTimeServer struct{ *memnet.Host }

func (withoutTimeServer) Synchronised() bool { return false }
