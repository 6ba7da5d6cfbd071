package web

import (
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// A resident books an appointment at a kiosk. The receipt's number finds it there only; dispatchers see it among the
// day's tasks, volunteers do not.
func TestABookingByItsNumber(t *testing.T) {
	inTown(t, func(t *testing.T, v *town) {
		desk := alerts.Move{By: []alerts.Role{alerts.Dispatcher}, At: []alerts.StationKind{alerts.PolicePost}}
		v.rules.Moves[alerts.KindAppointed] = desk
		v.rules.Moves[alerts.KindWished] = alerts.Move{By: []alerts.Role{alerts.KioskRole}, Own: true}
		kiosk, other := v.signIn("xinzhuang", "kiosk"), v.signIn("zhangyong", "kiosk")
		at := time.Now().Add(20 * time.Hour).UTC().Truncate(time.Millisecond)
		wish := `{"at":"` + at.Format(time.RFC3339) + `","until":"` + at.Add(3*time.Hour).Format(time.RFC3339) + `","words":"上午"}`
		taken := v.raise("xinzhuang", kiosk, `{"category":"dispute","wished":`+wish+`}`)
		v.record()
		number := alerts.Number(taken.Incident)

		find := func(at alerts.StationID, token string) (list struct{ Incidents []api.IncidentDetail }) {
			v.ask(at, request{method: "GET", path: "/v1/incidents?number=" + number, token: token}).json(t, &list)
			return list
		}
		found := find("xinzhuang", kiosk).Incidents
		if len(found) != 1 || found[0].ID != taken.Incident || !found[0].Mine.Raised || found[0].Mine.Wish == nil || found[0].Mine.Wish.Words != "上午" {
			t.Fatalf("by its number: %+v", found)
		}
		if elsewhere := find("zhangyong", other).Incidents; len(elsewhere) != 0 {
			t.Errorf("found at another kiosk: %+v", elsewhere)
		}
		if a := v.ask("xinzhuang", request{method: "GET", path: "/v1/incidents?number=12", token: kiosk}); a.status != 422 {
			t.Errorf("half a number: %d %s", a.status, a.body)
		}

		due := func(at alerts.StationID, token, query string) (list struct{ Due []DueView }) {
			v.ask(at, request{method: "GET", path: "/v1/due" + query, token: token}).json(t, &list)
			return list
		}
		dispatcher := v.signIn("hancun-post", "dispatcher")
		if d := due("hancun-post", dispatcher, "").Due; len(d) != 1 || d[0].Task != alerts.TaskWish || d[0].Number != number || d[0].Overdue || d[0].Mine {
			t.Errorf("the desk's day: %+v", d)
		}
		if d := due("hancun-post", dispatcher, "?until="+at.Add(-time.Hour).Format(time.RFC3339)).Due; len(d) != 0 {
			t.Errorf("due before its time: %+v", d)
		}
		if d := due("xinzhuang", v.signIn("xinzhuang", "volunteer"), "").Due; len(d) != 0 {
			t.Errorf("a volunteer's day: %+v", d)
		}
		if a := v.ask("hancun-post", request{method: "GET", path: "/v1/due?until=tomorrow", token: dispatcher}); a.status != 422 {
			t.Errorf("until tomorrow: %d %s", a.status, a.body)
		}
		if a := v.ask("xinzhuang", request{method: "POST", path: "/v1/alerts", token: kiosk, body: `{"category":"dispute","wished":{"at":"2026-03-02T00:00:00Z","until":"2026-03-01T00:00:00Z"}}`}); a.status != 422 {
			t.Errorf("a wish that ends before it begins: %d %s", a.status, a.body)
		}
	})
}
