package web

import (
	"fmt"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/web/internal/live"
)

// Dispatchers see how far the alarm got with each person, by websocket and on request; nobody else does.
func TestTheRollIsForThoseWhoDispatch(t *testing.T) {
	inTown(t, func(t *testing.T, v *town) {
		desk := v.connect("hancun-post", "dispatcher", "desk")
		officer := v.connect("hancun-post", "officer", "o1")
		near := v.connect("xinzhuang", "volunteer", "d1")
		taken := v.raise("xinzhuang", v.signIn("xinzhuang", "kiosk"), abduction)
		near.count(t, "alarm", 1)
		near.say(fmt.Sprintf(`{"type":"receipt","incident":%q,"wave":1,"state":"opened"}`, taken.Incident))
		time.Sleep(2 * live.TallyEvery)
		state := func(f map[string]any) (of any) {
			for _, row := range f["people"].([]any) {
				if row := row.(map[string]any); row["person"] == "volunteer" {
					of = row["state"]
				}
			}
			return of
		}
		if f := desk.last(t, "roll"); f["incident"] != string(taken.Incident) || state(f) != "opened" {
			t.Errorf("the desk is shown %v", f)
		}
		for name, other := range map[string]*phone{"an officer": officer, "who was called": near} {
			if n := len(other.got("roll")); n > 0 {
				t.Errorf("%s got %d frames of the roll", name, n)
			}
		}
		path := "/v1/incidents/" + string(taken.Incident) + "/roll"
		var asked struct{ People []api.DeliveryRow }
		v.ask("hancun-post", request{method: "GET", path: path, token: v.signIn("hancun-post", "dispatcher")}).json(t, &asked)
		if len(asked.People) == 0 {
			t.Error("the dispatcher who asks gets nobody")
		}
		if a := v.ask("hancun-post", request{method: "GET", path: path, token: v.signIn("hancun-post", "officer")}); a.status != 403 {
			t.Errorf("an officer who asks gets %d", a.status)
		}
		i, _ := v.county.stations[0].Incident(taken.Incident)
		put := *i
		put.Status = alerts.StatusArchived
		if v.county.rules.MaySeeDelivery(alerts.Subject{Person: "dispatcher", Roles: []alerts.Role{alerts.Dispatcher}, Kind: alerts.PolicePost}, &put) {
			t.Error("the delivery status of an archived incident is shown")
		}
	})
}

// A forecast does not count people on the way to another alarm, until they are free again.
func TestWhoIsAtAnotherAlarmIsNotCountedOn(t *testing.T) {
	inTown(t, func(t *testing.T, v *town) {
		v.connect("xinzhuang", "volunteer", "d1")
		v.connect("xinzhuang", "worker", "d2")
		reachable := func() int {
			return v.ports["xinzhuang"].server.Reachable(api.ForecastQuery{Category: "abduction", Place: alerts.Place{Point: &xinzhuang}, Rings: []float64{1000}})[0]
		}
		if n := reachable(); n != 2 {
			t.Fatalf("%d can be reached, want 2", n)
		}
		token := v.signIn("xinzhuang", "volunteer")
		taken := v.raise("xinzhuang", v.signIn("xinzhuang", "villager"), abduction)
		for _, c := range []struct {
			step string
			want int
		}{{"accepted", 1}, {"released", 2}} {
			v.ask("xinzhuang", request{method: "POST", path: "/v1/incidents/" + string(taken.Incident) + "/events", token: token, body: `{"kind":"` + c.step + `"}`})
			if n := reachable(); n != c.want {
				t.Errorf("once one has %s, %d can be reached, want %d", c.step, n, c.want)
			}
		}
	})
}
