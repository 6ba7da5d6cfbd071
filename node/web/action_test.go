package web

import (
	"slices"
	"strings"
	"testing"

	"hivemesh/alerts"
)

// A dispatcher who calls a person or a skill that the alarm cannot reach is told at once, and told which roles it
// calls.
func TestNobodyIsCalledInVain(t *testing.T) {
	inTown(t, func(t *testing.T, v *town) {
		dispatcher := v.signIn("hancun-post", "dispatcher")
		panicked := v.raise("xinzhuang", v.signIn("xinzhuang", "villager"), `{"id":"p1","category":"panic","place":{"lon":116.5,"lat":39.32}}`)
		for _, c := range []struct{ call, code, where, missing string }{
			{`"to":["nobody"]`, "unknown_person", "body.to", ""},
			{`"to":["volunteer"]`, "not_woken", "body.to", "roles: auxiliary_police, officer, dispatcher, township_centre, county_centre"},
			{`"skills":["juggling"]`, "unknown_skill", "body.skills", ""},
			{`"to":["officer"]`, "", "", ""},
			{`"to":["volunteer"],"wide":true`, "", "", ""},
		} {
			a := v.ask("hancun-post", request{method: "POST", path: "/v1/incidents/" + string(panicked.Incident) + "/events", token: dispatcher, body: `{"kind":"wave","ring":3000,` + c.call + `}`})
			if c.code == "" {
				if a.status >= 300 {
					t.Errorf("%s: %s", c.call, a.body)
				}
				continue
			}
			if p := a.problem(t); p.Code != c.code || p.Where != c.where || c.missing != "" && !slices.Equal(p.Missing, []string{c.missing}) {
				t.Errorf("%s: %s", c.call, a.body)
			}
		}
	})
}

// A call for support may be sent again after its answer was lost. A bystander may not call the police again within a
// minute; an officer may.
func TestACallForSupportSentAgain(t *testing.T) {
	inTown(t, func(t *testing.T, v *town) {
		volunteer, officer := v.signIn("xinzhuang", "volunteer"), v.signIn("hancun-post", "officer")
		taken := v.raise("xinzhuang", v.signIn("xinzhuang", "villager"), abduction)
		for _, c := range []struct {
			at        alerts.StationID
			token, id string
			want      int
		}{
			{"xinzhuang", volunteer, "v1", 202}, {"xinzhuang", volunteer, "v1", 202}, {"xinzhuang", volunteer, "v2", 409},
			{"hancun-post", officer, "o1", 202}, {"hancun-post", officer, "o2", 202},
		} {
			if a := v.act(c.at, c.token, taken.Incident, `{"kind":"support_requested","id":"`+c.id+`"}`); a.status != c.want {
				t.Errorf("%s: %d %s", c.id, a.status, a.body)
			}
			v.record()
		}
	})
}

// An older station would go on calling the wrong people, so a correction is refused while there is one.
func TestACorrectionIsOfferedOnlyWhenEveryStationKnowsIt(t *testing.T) {
	inTown(t, func(t *testing.T, v *town) {
		dispatcher := v.signIn("hancun-post", "dispatcher")
		in := v.raise("xinzhuang", v.signIn("xinzhuang", "villager"), abduction)
		for lacks, want := range map[uint64]bool{0: true, alerts.FormatCorrection: false} {
			v.at("hancun-post").lacks = lacks
			a := v.ask("hancun-post", request{method: "GET", path: "/v1/incidents/" + string(in.Incident), token: dispatcher})
			if got := strings.Contains(string(a.body), `"corrected"`); got != want {
				t.Errorf("a station lacks format %d: offered is %v", lacks, got)
			}
			if got := strings.Contains(string(a.body), `"announced"`); got != want {
				t.Errorf("a station lacks format %d: the channel is offered is %v", lacks, got)
			}
		}
	})
}
