package web

import (
	"encoding/json"
	"strings"
	"testing"
	"time"

	"hivemesh/alerts"
)

// An alert from a phone without GPS may name a landmark, and a sighting a village too. Unknown names are refused for an alert,
// which needs a place, and kept as text for a sighting.
func TestAPlaceInWordsAlone(t *testing.T) {
	inTown(t, func(t *testing.T, v *town) {
		villager := v.signIn("xinzhuang", "villager")
		taken := v.raise("xinzhuang", villager, `{"id":"w1","category":"abduction","place":{"words":"辛屯小学门口"}}`)
		at := func() alerts.Place {
			i, _ := v.at("xinzhuang").Incident(taken.Incident)
			return i.Raised.Place
		}()
		if at.Point == nil || *at.Point != school || at.Grid != "xinzhuang-1" || at.Words != "辛屯小学门口" {
			t.Errorf("the alarm is at %+v", at)
		}
		nowhere := v.ask("xinzhuang", request{method: "POST", path: "/v1/alerts", token: villager, body: `{"category":"abduction","place":{"words":"老地方"}}`})
		if p := nowhere.problem(t); p.Code != "no_place" || p.Where != "body.place" {
			t.Errorf("words that name nothing: %s", nowhere.body)
		}
		for words, placed := range map[string]bool{"辛屯小学": true, "南石村": true, "南石村北口桥头": true, "南石村往辛屯一网格的路上": false, "槐树下": false} {
			v.ask("xinzhuang", request{method: "POST", path: "/v1/incidents/" + string(taken.Incident) + "/events", token: villager,
				body: `{"kind":"clue","seen":true,"place":{"words":"` + words + `"}}`})
			i, _ := v.at("xinzhuang").Incident(taken.Incident)
			clue, ok := i.Log[len(i.Log)-1].Event.Body.(*alerts.Clue)
			if !ok || clue.Place.Words != words || (clue.Place.Point != nil) != placed {
				t.Errorf("seen at %q: %+v", words, i.Log[len(i.Log)-1].Event.Body)
			}
		}
		for body, placed := range map[string]bool{
			`{"kind":"last_seen","at":"` + v.clock.now().Format(time.RFC3339) + `","place":{"words":"南石村北口"}}`: true,
			`{"kind":"clue","seen":false,"place":{"words":"南石村北口"}}`:                                           false, // the middle of the village was not searched
		} {
			a := v.act("xinzhuang", villager, taken.Incident, body)
			i, _ := v.at("xinzhuang").Incident(taken.Incident)
			stored, _ := json.Marshal(i.Log[len(i.Log)-1].Event.Body)
			if a.status != 202 || strings.Contains(string(stored), `"lon"`) != placed {
				t.Errorf("%s: %d, stored as %s", body, a.status, stored)
			}
		}
	})
}

// A phone without a position sends 0, 0. The station's place is used instead.
func TestAPhoneThatKnowsNoPlace(t *testing.T) {
	inTown(t, func(t *testing.T, v *town) {
		taken := v.raise("xinzhuang", v.signIn("xinzhuang", "villager"), `{"id":"w1","category":"abduction","place":{"lon":0,"lat":0}}`)
		i, _ := v.at("xinzhuang").Incident(taken.Incident)
		if at := i.Raised.Place; at.Grid != "xinzhuang-1" || at.Point == nil || at.Radius == 0 {
			t.Errorf("the alarm is at %+v", at)
		}
	})
}
