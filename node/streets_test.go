package node

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"hivemesh/alerts"
)

// A street's informant is asked first at every station, also about what a desk takes down. The incident counts for its grid, and
// neither his leaving nor the street's removal changes an incident that is open.
func TestAStreetsInformantIsAskedFirstEverywhere(t *testing.T) {
	inSmallCounty(t, postAndBox, func(m *mesh) {
		ground := m.nodes[post].Territory().Indexed()
		centre := ground.Area(xinzhuang).Centre
		ground.Areas = append(ground.Areas,
			alerts.Area{ID: "east", Name: "东街", Kind: alerts.AreaStreet, Parent: xinzhuang, Centre: centre, Radius: 50},
			alerts.Area{ID: "back", Name: "后街", Kind: alerts.AreaStreet, Parent: xinzhuang, Centre: centre, Radius: 50},
			alerts.Area{ID: "west", Name: "辛屯村西街", Kind: alerts.AreaStreet, Parent: xinzhuang, Centre: &alerts.Point{Lon: 116.4968, Lat: 39.3202}, Radius: 120,
				People: []alerts.PersonID{"inf-he"}})
		draw := func() {
			text, _ := ground.GeoJSON()
			if status, out := m.setConfig(post, "admin-yu", "/v1/territory", text); status != http.StatusAccepted {
				t.Fatalf("%d %v", status, out)
			}
			ground.Version++
			m.eventually(10*time.Second, "the village has the streets", func() bool { return m.nodes[xinzhuang].Territory().Version == ground.Version })
		}
		draw()
		m.employ("inf-east", "xinzhuang", alerts.Grant{Role: alerts.Informant, Area: "east"})
		lamp := func(place map[string]any) string {
			id, _, _ := m.raise(xinzhuang, map[string]any{"category": "public_facility", "place": place})
			return id
		}
		first := func(id, want string) {
			t.Helper()
			m.eventually(20*time.Second, "first is "+want, func() bool {
				for _, s := range []string{post, xinzhuang} {
					i, ok := m.nodes[s].Incident(incidentID(id))
					if !ok || i.Provisional() || i.Raised.Place.Grid != xinzhuang {
						return false
					}
					got := "anybody"
					if street := m.nodes[s].Rules().VillageTurns(i)[0].Street; street != nil {
						got = string(street.People[0])
					}
					if got != want {
						return false
					}
				}
				return true
			})
		}
		east := lamp(map[string]any{"words": "东街 小卖部门口"})
		first(east, "inf-east")
		first(lamp(map[string]any{"grid": "east"}), "inf-east")
		first(lamp(map[string]any{"lon": 116.4968, "lat": 39.3202}), "inf-he")
		first(lamp(map[string]any{"words": "后街"}), "anybody")
		for who, his := range map[string]bool{"inf-east": true, "inf-he": false, "grid-zhou": false} {
			status, shown := m.ask(post, who, "/v1/incidents/"+east)
			if status != http.StatusOK || strings.Contains(shown, `"street":true`) != his || strings.Contains(shown, "inf-east") {
				t.Errorf("%s: %d %s", who, status, shown)
			}
		}

		moved := map[string]any{"kind": "corrected", "place": map[string]any{"grid": xinzhuang, "words": "西街 3 号"}}
		m.act(http.StatusAccepted, post, "disp-li", east, moved)
		first(east, "inf-he")

		m.dismiss("inf-he")
		m.everywhere("he has left", "inf-he", func(p alerts.Person, _ bool) bool { return len(p.Roles) == 0 })
		first(lamp(map[string]any{"words": "西街"}), "anybody")
		ground.Areas = ground.Areas[:len(ground.Areas)-1]
		draw()
		first(east, "inf-he")
		m.act(http.StatusAccepted, xinzhuang, "grid-zhou", east, map[string]any{"kind": "accepted"})
	})
}
