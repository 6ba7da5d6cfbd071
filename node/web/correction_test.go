package web

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"hivemesh/alerts"
)

func TestNoRouteTellsAReporterWhatACorrectionHasSealed(t *testing.T) {
	inTown(t, func(t *testing.T, v *town) {
		v.rules.Moves[alerts.KindCorrected] = alerts.Move{By: []alerts.Role{alerts.Dispatcher}}
		v.rules.Moves[alerts.KindWished] = alerts.Move{Own: true, By: []alerts.Role{alerts.GridWorker}}
		v.rules.Moves[alerts.KindFeedback] = alerts.Move{By: []alerts.Role{alerts.GridWorker, alerts.Officer}}
		c := v.rules.Categories["domestic_violence"]
		c.Handles = []alerts.Role{alerts.Officer}
		v.rules.Categories["domestic_violence"] = c
		worker, desk := v.signIn("xinzhuang", "worker"), v.signIn("hancun-post", "dispatcher")
		during := v.raise("xinzhuang", worker, abduction).Incident
		v.record()
		v.act("xinzhuang", worker, during, `{"kind":"accepted"}`)
		wish := time.Now().Add(time.Hour).UTC().Format(time.RFC3339)
		in := v.raise("xinzhuang", worker, fmt.Sprintf(`{"category":"dispute","place":{"lon":116.5,"lat":39.32},"of":%q,"wished":{"at":%q}}`, during, wish)).Incident
		v.record()
		v.act("hancun-post", desk, in, `{"kind":"corrected","category":"domestic_violence","place":{"lon":116.5,"lat":39.32,"words":"李家"}}`)
		v.record()

		get := func(at alerts.StationID, token, path string) string {
			return string(v.ask(at, request{method: "GET", path: path, token: token}).body)
		}
		for _, path := range []string{"/v1/due", "/v1/incidents", "/v1/incidents/" + string(in), "/v1/incidents/" + string(during)} {
			if got := get("hancun-post", desk, path); !strings.Contains(got, "domestic_violence") {
				t.Errorf("%s for the desk: %s", path, got)
			}
			if got := get("xinzhuang", worker, path); !strings.Contains(got, string(in)) || strings.Contains(got, "domestic_violence") || strings.Contains(got, "李家") {
				t.Errorf("%s for the reporter: %s", path, got)
			}
		}
		if got := get("xinzhuang", worker, "/v1/incidents?category=domestic_violence"); strings.Contains(got, string(in)) {
			t.Errorf("he finds it by its category: %s", got)
		}
		a := v.ask("xinzhuang", request{method: "POST", path: "/v1/incidents/" + string(in) + "/events", token: worker, body: `{"kind":"feedback","words":"看过了"}`})
		if a.status != 403 || strings.Contains(string(a.body), "domestic_violence") {
			t.Errorf("his feedback: %d %s", a.status, a.body)
		}
	})
}
