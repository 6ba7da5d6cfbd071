package web

import (
	"fmt"
	"strings"
	"testing"

	"hivemesh/node/api"
)

// A village's list is applied completely or not at all, and a repeated one adds nobody twice.
func TestAVillagesListCountsAsAWhole(t *testing.T) {
	inOwnCounty(t, func(t *testing.T, v *town) {
		v.register()
		admin := v.deskToken("hancun-post", "admin")
		count := func() int {
			var all struct{ People []api.PersonView }
			v.ask("hancun-post", request{method: "GET", path: "/v1/people", token: admin}).json(t, &all)
			return len(all.People)
		}
		before := count()
		send := func(home, id, people string) answer {
			return v.ask("hancun-post", request{method: "POST", path: "/v1/stations/" + home + "/people", token: admin,
				body: fmt.Sprintf(`{"id":%q,"people":[%s]}`, id, people)})
		}
		lin := `{"name":"林","phone":"13800000001","grants":[{"role":"volunteer"}]}`
		for _, c := range []struct{ home, people, code, where string }{
			{"xinzhuang", lin + `,{"name":"徐"}`, "invalid", "body.people[1]"},
			{"xinzhuang", lin + `,{"person":"nobody","phone":"1"}`, "unknown_person", "body.people[1]"},
			{"xinzhuang", lin + `,{"person":"admin","phone":"1"}`, "unknown_person", "body.people[1]"}, // of another station
			{"hancun-post", lin + `,{"person":"admin","phone":"1"},{"person":"admin","name":"x"}`, "invalid", "body.people[2]"},
			{"elsewhere", lin, "unknown_station", "path.station"},
		} {
			a := send(c.home, "a", c.people)
			if a.status < 400 || !strings.Contains(string(a.body), `"`+c.code+`"`) || !strings.Contains(string(a.body), c.where) {
				t.Errorf("%s: %d %s, want %s at %s", c.people, a.status, a.body, c.code, c.where)
			}
		}
		if n := count(); n != before {
			t.Errorf("%d people of %d after lists that were refused", n, before)
		}
		list := lin + `,{"name":"徐","grants":[{"role":"grid_worker","area":"hancun"}],"skills":["boat"]}`
		for range 2 {
			if a := send("xinzhuang", "b", list); a.status != 202 {
				t.Fatalf("%d %s", a.status, a.body)
			}
		}
		if n := count(); n != before+2 {
			t.Errorf("%d people of %d after a list of two that was sent twice", n, before)
		}
	})
}
