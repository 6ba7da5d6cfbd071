package web

import (
	"fmt"
	"strings"
	"testing"

	"hivemesh/alerts"
)

// Every route once said "at most 16 KiB", and a second table of limits cut lists of people off at 64 KiB.
func TestARouteTakesItsLimitAndNamesIt(t *testing.T) {
	inOwnCounty(t, func(t *testing.T, v *town) {
		v.register()
		admin := v.deskToken("hancun-post", "admin")
		for _, c := range []struct {
			path  string
			limit int
			said  string
		}{
			{"/v1/alerts", 16 << 10, "16 KiB"}, {"/v1/people", 16 << 10, "16 KiB"}, {mediaPath, 8 << 20, "8 MiB"},
			{"/v1/rules", 8 << 20, "8 MiB"}, {"/v1/territory", 8 << 20, "8 MiB"}, {"/v1/stations/xinzhuang/people", 8 << 20, "8 MiB"},
		} {
			send := func(size int) answer {
				return v.ask("hancun-post", request{method: "POST", path: c.path, token: admin, body: "?" + strings.Repeat(" ", size-1)})
			}
			if a := send(c.limit); a.status == 413 || a.status >= 500 {
				t.Errorf("%s, at its limit: %d %s", c.path, a.status, a.body)
			}
			a := send(c.limit + 1)
			if p := a.problem(t); a.status != 413 || p.Code != "too_large" || !strings.HasSuffix(p.Detail, c.said) || !strings.HasSuffix(p.Do, c.said) {
				t.Errorf("%s, past its limit: %d %s", c.path, a.status, a.body)
			}
		}
	})
}

func TestAListOfAWholeRegisterIsTaken(t *testing.T) {
	inOwnCounty(t, func(t *testing.T, v *town) {
		v.register()
		people := make([]string, alerts.MaxPeople)
		for k := range people {
			people[k] = fmt.Sprintf(`{"name":"张小%d","phone":"136%08[1]d","grants":[{"role":"volunteer"}]}`, k)
		}
		a := v.ask("hancun-post", request{method: "POST", path: "/v1/stations/xinzhuang/people", token: v.deskToken("hancun-post", "admin"),
			body: `{"people":[` + strings.Join(people, ",") + `]}`})
		if a.status != 202 {
			t.Errorf("%d %s", a.status, a.body)
		}
	})
}
