package web

import (
	"fmt"
	"testing"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// Two people report one incident. Dispatchers see the possible duplicate, merge it, and read both histories from the
// remaining incident.
func TestTwoWitnessesOfOneMatter(t *testing.T) {
	inTown(t, func(t *testing.T, v *town) {
		desk := alerts.Move{By: []alerts.Role{alerts.Dispatcher}, At: []alerts.StationKind{alerts.PolicePost}}
		v.rules.Moves[alerts.KindMerged] = desk
		v.rules.Moves[alerts.KindRated] = alerts.Move{By: []alerts.Role{alerts.Dispatcher}, Own: true}
		v.rules.Alike = [][]string{{"abduction", "panic"}}
		villager, volunteer := v.signIn("xinzhuang", "villager"), v.signIn("xinzhuang", "volunteer")
		first := v.raise("xinzhuang", villager, abduction)
		second := v.raise("xinzhuang", volunteer, `{"id":"b","category":"panic","place":{"lon":116.502,"lat":39.32}}`)
		v.record()
		dispatcher := v.signIn("hancun-post", "dispatcher")

		type answered struct {
			Similar []SimilarIncident
			Merged  []struct{ Timeline []struct{ Kind alerts.Kind } }
		}
		look := func() (out answered) {
			v.ask("hancun-post", request{method: "GET", path: fmt.Sprintf("/v1/incidents/%s/similar", first.Incident), token: dispatcher}).json(t, &out)
			return out
		}
		got := look()
		if len(got.Similar) != 1 || got.Similar[0].Incident != second.Incident || got.Similar[0].Number != alerts.Number(second.Incident) || len(got.Merged) != 0 {
			t.Fatalf("proposed: %+v", got)
		}
		var all struct {
			Similar map[alerts.IncidentID][]SimilarIncident
			Merged  map[alerts.IncidentID][]alerts.IncidentID
		}
		v.ask("hancun-post", request{method: "GET", path: "/v1/similar", token: dispatcher}).json(t, &all)
		if len(all.Similar) != 2 || len(all.Similar[second.Incident]) != 1 {
			t.Errorf("marks of the queue: %+v", all.Similar)
		}
		if a := v.ask("xinzhuang", request{method: "GET", path: fmt.Sprintf("/v1/incidents/%s/similar", first.Incident), token: villager}); a.status != 403 {
			t.Errorf("the public side learns where others are: %d %s", a.status, a.body)
		}

		v.act("xinzhuang", volunteer, second.Incident, `{"kind":"accepted"}`)
		if a := v.act("hancun-post", dispatcher, second.Incident, fmt.Sprintf(`{"kind":"merged","into":%q}`, first.Incident)); a.status != 202 {
			t.Fatalf("%d %s", a.status, a.body)
		}
		v.record()
		if a := v.act("xinzhuang", volunteer, second.Incident, `{"kind":"clue","seen":true,"place":{"lon":116.503,"lat":39.32},"words":"往东去了"}`); a.status != 202 {
			t.Fatalf("a clue after the merge: %d %s", a.status, a.body)
		}
		v.record()
		got = look()
		if len(got.Similar) != 0 || len(got.Merged) != 1 {
			t.Fatalf("after the merge: %+v", got)
		}
		v.ask("xinzhuang", request{method: "GET", path: "/v1/similar", token: villager}).json(t, &all)
		if len(all.Merged) != 0 {
			t.Errorf("the public side is told of merges: %v", all.Merged)
		}
		v.ask("hancun-post", request{method: "GET", path: "/v1/similar", token: dispatcher}).json(t, &all)
		if ids := all.Merged[first.Incident]; len(all.Merged) != 1 || len(ids) != 1 || ids[0] != second.Incident {
			t.Errorf("merges of the queue: %v", all.Merged)
		}
		if n := len(got.Merged[0].Timeline); got.Merged[0].Timeline[n-1].Kind != alerts.KindClue {
			t.Error("what the second witness said later is not read from the one that goes on")
		}
		var mine api.IncidentDetail
		ofSecond := request{method: "GET", path: "/v1/incidents/" + string(second.Incident), token: volunteer}
		v.ask("xinzhuang", ofSecond).json(t, &mine)
		if mine.Mine.MergedInto != first.Incident || mine.GoesOn == nil || mine.GoesOn.Status != alerts.StatusReported {
			t.Errorf("who is coming is told %+v, who raised it %+v", mine.Mine, mine.GoesOn)
		}

		// The second reporter rates the incident that was worked on, once it is closed.
		early := v.act("xinzhuang", volunteer, second.Incident, `{"kind":"rated","party":"reporter","satisfaction":"partly"}`)
		if early.status != 409 || early.problem(t).Code != "not_over" {
			t.Errorf("a verdict on what goes on: %d %s", early.status, early.body)
		}
		if a := v.act("hancun-post", dispatcher, first.Incident, `{"kind":"resolved","code":"found"}`); a.status != 202 {
			t.Fatalf("%d %s", a.status, a.body)
		}
		v.record()
		if a := v.act("xinzhuang", volunteer, second.Incident, `{"kind":"rated","party":"reporter","satisfaction":"partly"}`); a.status != 202 {
			t.Fatalf("%d %s", a.status, a.body)
		}
		v.record()
		if r := v.views[first.Incident].Ratings; len(r) != 1 || r[0].Party != alerts.MergedParty(second.Incident) || r[0].Satisfaction != alerts.Partly {
			t.Errorf("counted as %+v", r)
		}
		var after api.IncidentDetail
		v.ask("xinzhuang", ofSecond).json(t, &after)
		if !after.GoesOn.Rated {
			t.Error("who gave a verdict is asked again")
		}
	})
}
