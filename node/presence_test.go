package node

import (
	"encoding/json"
	"net/http"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/web"
)

func TestPresenceIsSharedAndExpires(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		post, village := newPresenceTable("post"), newPresenceTable("village")
		here := api.Presence{
			Units:     []alerts.PersonID{"chen"},
			Listeners: []alerts.ListenerCount{{At: alerts.Square(alerts.Point{Lon: 116.5, Lat: 39.32}), Roles: []alerts.Role{alerts.Volunteer}, N: 3}},
		}
		word := village.updateOwn(here)
		if word == nil || village.updateOwn(here) != nil {
			t.Fatal("a station says what is new at once, and not again while nothing changed")
		}
		if err := post.merge("village", word); err != nil {
			t.Fatal(err)
		}
		got := post.all()
		if len(got) != 1 || got[0].Station != "village" || cmp.Diff(got[0].Listeners, here.Listeners) != "" || len(got[0].Units) != 1 {
			t.Fatalf("the post knows %+v", got)
		}
		time.Sleep(presenceInterval)
		if village.updateOwn(here) == nil {
			t.Error("a word that may have been lost is not said again")
		}
		time.Sleep(presenceTTL)
		if got := post.all(); len(got) != 0 {
			t.Errorf("a station that fell silent is still taken at its word: %+v", got)
		}
		if err := post.merge("village", []byte{0xff}); err == nil {
			t.Error("what cannot be read was taken")
		}
	})
}

// Coverage can be requested without an open dispatcher's screen: the stations are asked then.
func TestCoverageIsCollectedOnRequest(t *testing.T) {
	inCounty(t, LinksLAN, func(m *mesh) {
		m.screen("vol-lin", xinzhuang, nil)
		var b web.SilenceMap
		status, text := m.ask(post, "auditor-jin", "/v1/silence?category=fire")
		if err := json.Unmarshal([]byte(text), &b); err != nil || status != http.StatusOK || len(b.Mute) > 0 {
			t.Fatalf("%d %v %s", status, err, text)
		}
		hearing := map[string]alerts.Reach{}
		for _, s := range b.Spots {
			hearing[s.Name] = s.Hearing
		}
		if hearing["辛屯村"] != alerts.ReachNear || hearing["仙人桥村"] != alerts.ReachWider {
			t.Errorf("%v", hearing)
		}
	})
}
