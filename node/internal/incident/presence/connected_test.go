package presence

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"

	"hivemesh/alerts"
	"hivemesh/node/api"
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
