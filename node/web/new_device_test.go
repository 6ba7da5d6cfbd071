package web

import (
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/access"
	"hivemesh/node/api"
)

// Whoever got hold of a woman's code could read what she had reported in secret.
func TestANewDeviceSeesNoEarlierSecretReport(t *testing.T) {
	for name, report := range map[string]string{"sealed": `"category":"domestic_violence"`, "silent": `"category":"panic","silent":true`} {
		t.Run(name, func(t *testing.T) {
			inOwnCounty(t, func(t *testing.T, v *town) {
				v.register()
				const at = "hancun-post"
				get := func(token, path string) answer { return v.ask(at, request{method: "GET", path: path, token: token}) }
				raise := func(token, id, what string) string {
					return string(v.raise(at, token, `{"id":"`+id+`",`+what+`,"place":{"grid":"xinzhuang-1"}}`).Incident)
				}
				_, hers := v.enrolled(at, "admin", "volunteer")
				secret, open := raise(hers, "a", report), raise(hers, "b", `"category":"dispute"`)
				photo := v.photo(at, hers, "bruise")
				v.record()
				time.Sleep(time.Minute)
				other, his := v.enrolled(at, "dispatcher", "volunteer")
				time.Sleep(time.Second)
				later := raise(his, "c", report)

				socket := v.listenWith(at, his, "other")
				if a := v.act(at, hers, alerts.IncidentID(secret), `{"kind":"clue","seen":true,"words":"x","photo":"`+photo+`"}`); a.status != 202 {
					t.Fatalf("she adds a photo: %d %s", a.status, a.body)
				}
				v.record()
				sleepTicks()
				synctest.Wait()
				if got := socket.everything(); strings.Contains(got, secret) || !strings.Contains(got, open) || !strings.Contains(got, later) {
					t.Errorf("the socket got %s", got)
				}
				socket.hangUp()
				for _, path := range []string{"/v1/incidents/" + secret, mediaPath + "/" + photo} {
					if first, second := get(hers, path), get(his, path); first.status != 200 || second.status != 404 {
						t.Errorf("%s: her phone gets %d, the other %d", path, first.status, second.status)
					}
				}
				if a := v.act(at, his, alerts.IncidentID(secret), `{"kind":"cancel_requested","reason":"mistake"}`); a.status != 404 {
					t.Errorf("the other asks to cancel it: %d %s", a.status, a.body)
				}
				lists := func(who, token string, paths ...string) {
					t.Helper()
					for _, path := range paths {
						if got := get(token, path).body; strings.Contains(got, secret) || !strings.Contains(got, open) || !strings.Contains(got, later) {
							t.Errorf("%s gets %s: %s", who, path, got)
						}
					}
				}
				lists("the other phone", his, "/v1/incidents", "/v1/held")
				if got := get(v.deskToken(at, "volunteer"), "/v1/incidents").body; strings.Contains(got, secret) {
					t.Errorf("a password shows %s", got)
				}

				// The card is renewed as if half its life were over.
				card, _, _ := v.ports[at].server.enrolment.cards.readCard(other.card)
				time.Sleep(time.Hour)
				var err error
				if other.card, err = v.ports[at].server.enrolment.cards.signCard(card.Renewed(time.Now().Add(-access.CardLife * 2 / 3))); err != nil {
					t.Fatal(err)
				}
				var renewed, again api.SessionBody
				v.signInCard(at, other, "").json(t, &renewed)
				other.card = renewed.Card
				v.signInCard(at, other, "").json(t, &again)
				lists("the renewed card", again.Token, "/v1/incidents", "/v1/held")
			})
		})
	}
}

func TestEarlierDevicesAreToldOfANewOne(t *testing.T) {
	inOwnCounty(t, func(t *testing.T, v *town) {
		v.register()
		const at = "hancun-post"
		_, hers := v.enrolled(at, "admin", "volunteer")
		_, neighbours := v.enrolled(at, "admin", "worker")
		connected, neighbour := v.listenWith(at, hers, "a"), v.listenWith(at, neighbours, "b")
		time.Sleep(time.Second)
		other, _ := v.enrolled("xinzhuang", "admin", "volunteer")
		var his api.SessionBody
		v.signInCard(at, other, "").json(t, &his)
		v.listenWith(at, his.Token, "c").count(t, "new_device", 0)
		neighbour.count(t, "new_device", 0)
		told := connected.count(t, "new_device", 1)
		v.listenWith(at, hers, "d").count(t, "new_device", 1) // it was switched off
		v.post(at, "/v1/people/volunteer/end", hers, map[string]any{"device": told[0]["device"]})
		v.listenWith(at, hers, "e").count(t, "new_device", 0)
	})
}

// Only the record's events are left of an archived report, and they do not say whether an answer kept it from the village.
func TestMyDataKeepsAnArchivedSecretOnItsDevice(t *testing.T) {
	inTown(t, func(t *testing.T, v *town) {
		v.staffed("")
		station := v.at("hancun-post")
		s := &heldServer{county: station, incidents: station}
		hers := alerts.Subject{Person: "she", LetIn: time.Now(), OnDevice: "hers"}
		his := alerts.Subject{Person: "she", LetIn: time.Now(), OnDevice: "his"}
		raised := alerts.Event{Incident: "archived"}
		alerts.MarkDevice(&raised, hers, nil)
		mark, _ := alerts.DeviceMarkOf(raised, nil)
		for category, secret := range map[string]bool{"domestic_violence": true, "violence": true, "dispute": true, "fire": false} {
			h := api.HeldIncident{ID: raised.Incident, Category: category, At: time.Now().Add(time.Hour), Marks: []alerts.DeviceMark{mark}}
			if own, other := s.withholds(hers, false, h), s.withholds(his, false, h); own || other != secret {
				t.Errorf("%s is withheld from her phone: %v, from the other: %v", category, own, other)
			}
		}
	})
}
