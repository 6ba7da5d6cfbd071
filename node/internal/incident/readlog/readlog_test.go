package readlog

import (
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"
	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/county"
	"hivemesh/node/internal/county/people"
	"hivemesh/node/internal/harness/roomtest"
	"hivemesh/node/internal/incident/attachments"
	"hivemesh/node/internal/incident/durability"
	"hivemesh/node/internal/incident/submit"
	"hivemesh/node/internal/incident/view"
)

func atPost(t *testing.T, f func(*testing.T, *Log, *roomtest.Cluster)) {
	synctest.Test(t, func(t *testing.T) {
		c := roomtest.New(t, roomtest.Post)
		self, log := c.Identity.Who, zap.NewNop()
		k, err := county.New(county.Config{Self: self, File: c.File, Rules: c.Rules, RulesText: c.RulesText, Peer: c, Keyring: c.Keyring, Monitor: c.Monitor})
		if err != nil {
			t.Fatal(err)
		}
		p := people.New(people.Config{Self: self, Dir: c.Dir, Peer: c, Documents: c, Keyring: c.Keyring, County: k, Monitor: c.Monitor})
		v := view.New(view.Config{Self: self.Station, Records: c, Rules: k.Rules, RulesText: k.RulesText, ActorContext: p.ActorContext, Now: time.Now, Monitor: c.Monitor})
		kept := durability.New(v.QueueChange)
		a := attachments.New(attachments.Config{Self: self, Peer: c, Texts: c, Media: c, Keyring: c.Keyring, County: k, View: v, Durability: kept, Log: log})
		door := submit.New(submit.Config{Identity: c.Identity, Peer: c, County: k, People: p, View: v, Attachments: a, Durability: kept, Log: log})
		f(t, New(Config{Peer: c, County: k, View: v, Attachments: a, Door: door, Log: log}), c)
	})
}

// made records the pending events, and returns them.
func made(c *roomtest.Cluster) []alerts.Event {
	defer c.Commit()
	return c.PendingOf(roomtest.Cell)
}

func TestAReaderMakesOneEventAnHour(t *testing.T) {
	atPost(t, func(t *testing.T, l *Log, c *roomtest.Cluster) {
		read := func(what string, l *Log, of alerts.PersonID, want int) {
			t.Helper()
			for range 3 {
				if err := l.RecordRead(t.Context(), c.Subject("admin-yu"), alerts.EntryRead{Person: of, Why: alerts.ReadMaintain}); err != nil {
					t.Fatal(err)
				}
				time.Sleep(time.Second)
			}
			if got := len(made(c)); got != want {
				t.Errorf("%s makes %d events, want %d", what, got, want)
			}
		}
		read("the first read", l, "vol-lin", 1)
		read("another entry", l, "vol-gao", 1)
		read("the same entry", l, "vol-lin", 0)
		read("the same entry after a restart", New(Config{Peer: c, County: l.county, View: l.view, Door: l.door, Log: l.log}), "vol-lin", 0)
		time.Sleep(time.Hour)
		read("the next hour", l, "vol-lin", 1)
	})
}

func TestAReadThatWasNotRecordedIsTriedAgain(t *testing.T) {
	atPost(t, func(t *testing.T, l *Log, c *roomtest.Cluster) {
		by, r := c.Subject("admin-yu"), alerts.EntryRead{Person: "vol-lin", Why: alerts.ReadMaintain}
		l.door.SetLeaving(true)
		if err := l.RecordRead(t.Context(), by, r); !errors.Is(err, api.ErrLeaving) {
			t.Fatalf("while no event can be made: %v", err)
		}
		l.door.SetLeaving(false)
		if err := l.RecordRead(t.Context(), by, r); err != nil || len(made(c)) != 1 {
			t.Errorf("the second read is not recorded: %v", err)
		}
	})
}

// Lists share one event, each incident stands in it once a day and person, and what waits is recorded at the station's end.
func TestListsAreGathered(t *testing.T) {
	atPost(t, func(t *testing.T, l *Log, c *roomtest.Cluster) {
		recorded := func(want ...alerts.ListReader) {
			t.Helper()
			synctest.Wait()
			events := made(c)
			if len(events) != 1 {
				t.Fatalf("%d events were made, want one", len(events))
			}
			if diff := cmp.Diff(want, events[0].Body.(*alerts.ListsRead).Readers); diff != "" {
				t.Error(diff)
			}
		}
		a, b := roomtest.NewID(), roomtest.NewID()
		l.NoteListed("disp-li", a)
		l.NoteListed("disp-zhao", a)
		l.NoteListed("disp-li", a, b)
		time.Sleep(gatherListed)
		recorded(alerts.ListReader{Person: "disp-li", Incidents: []alerts.IncidentID{a, b}}, alerts.ListReader{Person: "disp-zhao", Incidents: []alerts.IncidentID{a}})
		l.NoteListed("disp-zhao", a, b)
		if err := l.Close(); err != nil {
			t.Fatal(err)
		}
		recorded(alerts.ListReader{Person: "disp-zhao", Incidents: []alerts.IncidentID{b}})
	})
}
