package web

import (
	"testing"
	"time"

	"hivemesh/alerts"
)

// The receipt's number finds an alarm at the kiosk where it was raised, to cancel it. It does not find incidents that
// would reveal who was reported, and numbers cannot be guessed.
func TestAReceiptIsFoundByItsNumber(t *testing.T) {
	inTown(t, func(t *testing.T, v *town) {
		find := func(at alerts.StationID, token string, in alerts.IncidentID) (n int, status int) {
			var list struct {
				Incidents []struct{ ID alerts.IncidentID }
			}
			a := v.ask(at, request{method: "GET", path: "/v1/incidents?number=" + alerts.Number(in), token: token})
			if a.status == 200 {
				a.json(t, &list)
			}
			return len(list.Incidents), a.status
		}
		kiosk, other := v.signIn("xinzhuang", "kiosk"), v.signIn("zhangyong", "kiosk")
		alarm := v.raise("xinzhuang", kiosk, abduction)
		sealed := v.raise("xinzhuang", kiosk, `{"id":"s","category":"domestic_violence","place":{"lon":116.5,"lat":39.32}}`)
		silent := v.raise("xinzhuang", kiosk, `{"id":"p","category":"panic","silent":true}`)
		v.record()
		for _, c := range []struct {
			what  string
			at    alerts.StationID
			token string
			in    alerts.IncidentID
			want  int
		}{
			{"an alarm, where it was raised", "xinzhuang", kiosk, alarm.Incident, 1},
			{"at another kiosk, which it called", "zhangyong", other, alarm.Incident, 0},
			{"domestic violence", "xinzhuang", kiosk, sealed.Incident, 0},
			{"raised in silence", "xinzhuang", kiosk, silent.Incident, 0},
			{"at a desk", "hancun-post", v.signIn("hancun-post", "dispatcher"), sealed.Incident, 1},
		} {
			if n, status := find(c.at, c.token, c.in); n != c.want || status != 200 {
				t.Errorf("%s: %d found (%d), want %d", c.what, n, status, c.want)
			}
		}
		if a := v.act("xinzhuang", kiosk, alarm.Incident, `{"kind":"cancel_requested","reason":"found"}`); a.status != 202 {
			t.Errorf("called off: %d %s", a.status, a.body)
		}
		tries := 0
		for status := 200; status == 200 && tries < 100; tries++ {
			_, status = find("xinzhuang", v.signIn("xinzhuang", "kiosk"), alarm.Incident) // a new page
		}
		if tries > 6 {
			t.Errorf("%d numbers were tried in a moment", tries)
		}
		time.Sleep(time.Minute)
		if _, status := find("xinzhuang", kiosk, alarm.Incident); status != 200 {
			t.Errorf("a minute later: %d", status)
		}
	})
}

// A closed incident that the disk does not give in time was left out of the list as if it had been archived.
func TestAListThatIsCutShortSaysSo(t *testing.T) {
	inTown(t, func(t *testing.T, v *town) {
		in := v.raise("xinzhuang", v.signIn("xinzhuang", "kiosk"), abduction).Incident
		v.record()
		desk := v.signIn("hancun-post", "dispatcher")
		for _, slow := range []alerts.IncidentID{in, ""} {
			v.at("hancun-post").unread = slow
			var list struct {
				Incidents  []struct{ ID alerts.IncidentID }
				Incomplete bool
			}
			v.ask("hancun-post", request{method: "GET", path: "/v1/incidents", token: desk}).json(t, &list)
			if cut := slow != ""; list.Incomplete != cut || (len(list.Incidents) == 0) != cut {
				t.Errorf("with a slow disk %v: %+v", cut, list)
			}
		}
	})
}
