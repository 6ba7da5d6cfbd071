package web

import (
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"testing"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/web/internal/session"
)

// aPhone opens the session of a resident's phone and returns its token.
func (v *town) aPhone(at alerts.StationID, secret string) string {
	v.t.Helper()
	a := v.post(at, "/v1/session", "", map[string]any{"resident": secret})
	var out api.SessionBody
	a.json(v.t, &out)
	if a.status != 200 || !out.Person.ID.Resident() || len(out.Person.Roles) > 0 {
		v.t.Fatalf("a resident's phone at %s: %d %s", at, a.status, a.body)
	}
	if strings.Contains(strings.ToLower(fmt.Sprint(a.header)), "set-cookie") {
		v.t.Error("the phone's session replaces the cookie of whoever is signed in in this browser")
	}
	return out.Token
}

var phoneSecret, otherSecret = strings.Repeat("a", 36), strings.Repeat("b", 36)

// A report from a resident's phone rings for the police at once, and for the village when it is confirmed. The phone sees
// it by its secret, and nothing else.
func TestAResidentReports(t *testing.T) {
	for name, set := range map[string]func(*testing.T, func(*testing.T, *town)){"demo": inTown, "own county": inOwnCounty} {
		t.Run(name, func(t *testing.T) {
			set(t, func(t *testing.T, v *town) {
				var volunteer, officer *phone
				if name == "demo" {
					volunteer, officer = v.connect("xinzhuang", "volunteer", "d1"), v.connect("hancun-post", "officer", "d2")
				}
				kiosk := v.claim("xinzhuang", session.Claims{Kiosk: "xinzhuang", Method: api.AuthKiosk})
				other := v.raise("xinzhuang", kiosk, `{"id":"k1","category":"panic"}`)
				token := v.aPhone("xinzhuang", phoneSecret)
				in := v.raise("xinzhuang", token, `{"id":"r1","category":"abduction","drill":true,"place":{"words":"东头 3 号"},"note":"三轮车"}`)
				v.record()
				if name == "demo" {
					officer.count(t, "alarm", 2)
					volunteer.count(t, "alarm", 0)
				}
				i, _ := v.at("xinzhuang").Incident(in.Incident)
				if i.Raised.Source != alerts.FromResident || !i.Raised.Unconfirmed || i.Raised.Drill || i.Raised.Place.Point == nil || i.Raised.Place.Words != "东头 3 号" {
					t.Errorf("raised as %+v", i.Raised)
				}

				var list struct{ Incidents []alerts.Shown }
				for secret, want := range map[string]int{phoneSecret: 200, otherSecret: 404} {
					if a := v.ask("xinzhuang", request{method: "GET", path: "/v1/incidents/" + string(in.Incident), token: v.aPhone("xinzhuang", secret)}); a.status != want {
						t.Errorf("the report on a phone: %d, want %d: %s", a.status, want, a.body)
					}
				}
				for id, want := range map[alerts.IncidentID]int{in.Incident: 200, other.Incident: 404} {
					if a := v.ask("xinzhuang", request{method: "GET", path: "/v1/incidents/" + string(id), token: token}); a.status != want || strings.Contains(a.body, "姓名") {
						t.Errorf("an incident on the phone: %d, want %d: %s", a.status, want, a.body)
					}
				}
				if a := v.act("xinzhuang", token, in.Incident, `{"kind":"cancel_requested","reason":"mistake"}`); a.status != http.StatusAccepted {
					t.Errorf("asks to cancel: %d %s", a.status, a.body)
				}
				if a := v.act("xinzhuang", token, in.Incident, `{"kind":"confirmed"}`); a.status != http.StatusForbidden {
					t.Errorf("confirms its own report: %d %s", a.status, a.body)
				}
				v.put(alerts.Event{Station: "hancun-post", Incident: in.Incident, Actor: "officer", Client: "c1", Body: &alerts.Confirmed{}})
				v.record()
				if name == "demo" {
					volunteer.count(t, "alarm", 1)
				}

				// The number works at the station's kiosk.
				v.ask("xinzhuang", request{method: "GET", path: "/v1/incidents?number=" + alerts.Number(in.Incident), token: kiosk}).json(t, &list)
				if len(list.Incidents) != 1 || list.Incidents[0].Mine == nil || !list.Incidents[0].Mine.Raised {
					t.Errorf("the kiosk finds %+v", list.Incidents)
				}
			})
		})
	}
}

// A resident's phone only works at its own station, and gives no position.
func TestWhatAResidentsPhoneIsNot(t *testing.T) {
	inOwnCounty(t, func(t *testing.T, v *town) {
		token := v.aPhone("hancun-post", phoneSecret)
		if a := v.ask("caojiawu-post", request{method: "GET", path: "/v1/session", token: token}); a.status != http.StatusUnauthorized {
			t.Errorf("another post takes its session: %d %s", a.status, a.body)
		}
		if a := v.ask("hancun-post", request{method: "GET", path: "/v1/mediators", token: token}); a.status != http.StatusOK {
			t.Errorf("the mediators whom it may choose: %d %s", a.status, a.body)
		}
		if a := v.ask("hancun-post", request{method: "GET", path: "/v1/incidents", token: token}); a.status != http.StatusForbidden {
			t.Errorf("the list of incidents: %d %s", a.status, a.body)
		}
		p := v.dial("hancun-post", nil)
		p.say(fmt.Sprintf(`{"type":"hello","token":%q,"device":"d"}`, token))
		p.count(t, "welcome", 1)
		p.say(`{"type":"position","place":{"lon":116.5,"lat":39.32}}`)
		p.count(t, "error", 1)
		for secret, want := range map[string]int{"short": 422, strings.Repeat("x", 65): 422, strings.Repeat("ü", 20): 422} {
			if a := v.post("hancun-post", "/v1/session", "", map[string]any{"resident": secret}); a.status != want {
				t.Errorf("secret %q: %d %s", secret, a.status, a.body)
			}
		}
		if a := v.post("hancun-post", "/v1/session", "", map[string]any{"resident": phoneSecret, "login": "x", "password": "y"}); a.status != 422 {
			t.Errorf("a resident with a login: %d %s", a.status, a.body)
		}
	})
}

// One phone, one address and one station each have a limit; the kiosk has none of them. Only what was taken counts.
func TestTooManyReportsFromPhones(t *testing.T) {
	inOwnCounty(t, func(t *testing.T, v *town) {
		n := 0
		report := func(token, address string) answer {
			n++
			return v.post("xinzhuang", "/v1/alerts", token, map[string]any{"id": fmt.Sprintf("r%d", n), "category": "dispute"}, map[string]string{"X-Forwarded-For": address})
		}
		untilRefused := func(token func(k int) string, address func(k int) string) (taken int) {
			for ; taken < 1000; taken++ {
				if a := report(token(taken), address(taken)); a.status != http.StatusAccepted {
					if p := a.problem(t); a.status != http.StatusForbidden || p.Code != "too_many_reports" || !strings.Contains(p.Do, "110") {
						t.Errorf("refused with %d %s", a.status, a.body)
					}
					return taken
				}
			}
			return taken
		}
		fixed := func(s string) func(int) string { return func(int) string { return s } }
		fresh := func(k int) string { return v.claim("xinzhuang", session.Claims{Resident: fmt.Sprint("p", n, "-", k)}) }
		limit := residentLimits[raiseID]
		first := v.aPhone("xinzhuang", phoneSecret)
		if a := v.post("xinzhuang", "/v1/alerts", first, map[string]any{"category": "nonsense"}); a.status != 422 {
			t.Errorf("no such category: %d", a.status)
		}
		total := untilRefused(fixed(first), fixed("10.0.0.1"))
		if total != limit.phone.Burst {
			t.Errorf("one phone: %d reports, want %d", total, limit.phone.Burst)
		}
		for range 3 { // the phone did not hear that its last report was taken: it must not tell its person that nobody has it
			n = total - 1
			if a := report(first, "10.0.0.1"); a.status != http.StatusAccepted || !strings.Contains(a.body, `"again":true`) {
				t.Errorf("a report that was taken, sent again: %d %s", a.status, a.body)
			}
		}
		n = 2 * total
		behind := untilRefused(fresh, fixed("10.0.0.2"))
		if behind != limit.address.Burst {
			t.Errorf("one address: %d reports, want %d", behind, limit.address.Burst)
		}
		all := total + behind + untilRefused(fresh, func(k int) string { return fmt.Sprintf("10.0.1.%d", k) })
		if all != limit.station.Burst {
			t.Errorf("the station: %d reports, want %d", all, limit.station.Burst)
		}
		kiosk := v.claim("xinzhuang", session.Claims{Kiosk: "xinzhuang", Method: api.AuthKiosk})
		if a := report(kiosk, "10.0.0.2"); a.status != http.StatusAccepted {
			t.Errorf("the kiosk is refused, too: %d %s", a.status, a.body)
		}
	})
}

// While a station runs an older program, which cannot read the mark, a resident's report is one of the kiosk.
func TestResidentsAmongOlderStations(t *testing.T) {
	inOwnCounty(t, func(t *testing.T, v *town) {
		v.at("xinzhuang").lacks = alerts.FormatUnconfirmed
		in := v.raise("xinzhuang", v.aPhone("xinzhuang", phoneSecret), `{"id":"r1","category":"abduction","source":"resident"}`)
		i, _ := v.at("xinzhuang").Incident(in.Incident)
		if i.RaisedBy != api.KioskPerson("xinzhuang") || i.Raised.Unconfirmed || i.Raised.Source != alerts.FromKiosk {
			b, _ := json.Marshal(i.Raised)
			t.Errorf("raised by %s as %s", i.RaisedBy, b)
		}
	})
}
