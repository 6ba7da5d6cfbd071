package archive

import (
	"errors"
	"os"
	"path/filepath"
	"testing"
	"testing/synctest"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/disk"
	"hivemesh/node/api"
	"hivemesh/node/internal/county"
	"hivemesh/node/internal/harness/roomtest"
	"hivemesh/node/internal/host/monitor"
	"hivemesh/node/internal/incident/view"
)

type roomyDisk struct{ *roomtest.Cluster }

func (roomyDisk) Disk() (disk.Space, error) { return disk.Space{Level: disk.Roomy}, nil }

// archiveOf returns an archive that is told of new entries, and is not started.
func archiveOf(t *testing.T, c *roomtest.Cluster, indexed bool) *Archive {
	t.Helper()
	self, m := c.Identity.Who, monitor.New(c.Identity.Station, zap.NewNop())
	k, err := county.New(county.Config{Self: self, File: c.File, Rules: c.Rules, RulesText: c.RulesText, Peer: c, Keyring: c.Keyring, Monitor: m})
	if err != nil {
		t.Fatal(err)
	}
	v := view.New(view.Config{Self: self.Station, Records: c, Rules: k.Rules, RulesText: k.RulesText, ActorContext: c.ActorContext, Now: time.Now, Monitor: m})
	a := New(Config{Indexed: indexed, Dir: c.Dir, Peer: roomyDisk{c}, County: k, View: v, Log: zap.NewNop()})
	c.OnRecorded = a.Recorded
	return a
}

func noTexts(alerts.IncidentID, alerts.Hash) *alerts.Attachment { return nil }

func recordArchived(c *roomtest.Cluster) alerts.IncidentID {
	in := c.RecordClosed(1)[0]
	c.Record(roomtest.Post, roomtest.Dispatcher, in, &alerts.Archived{})
	return in
}

func TestADeletedIndexIsRebuilt(t *testing.T) {
	c := roomtest.New(t, roomtest.Post)
	in := recordArchived(c)
	for _, when := range []string{"at first", "after the index was deleted"} {
		a := archiveOf(t, c, true)
		a.Start(noTexts)
		if err := a.Wait(t.Context()); err != nil {
			t.Fatal(err)
		}
		if category, _, _ := a.CategoryOf(t.Context(), in); category != "service" {
			t.Errorf("%s the archived incident is of category %q", when, category)
		}
		if err := errors.Join(a.Close(), os.Remove(filepath.Join(c.Dir, File))); err != nil {
			t.Fatal(err)
		}
	}
}

// The index does not run at all here. Entries are recorded all the same, and a query gives up in time.
func TestNothingWaitsForTheIndex(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := roomtest.New(t, roomtest.Post)
		a, began := archiveOf(t, c, true), time.Now()
		c.RecordClosed(100)
		if took := time.Since(began); took > 0 {
			t.Errorf("the record waited %v", took)
		}
		if _, _, err := a.Find(t.Context(), alerts.Search{Limit: 10}); !errors.Is(err, api.ErrNoHistory) || time.Since(began) > currentWait {
			t.Errorf("a query is answered after %v: %v", time.Since(began), err)
		}
	})
}

func TestAStationWithoutAnIndexKnowsOnlyWhatItShows(t *testing.T) {
	c := roomtest.New(t, roomtest.Box)
	a := archiveOf(t, c, false)
	a.Start(noTexts)
	defer a.Close()
	for in, want := range map[alerts.IncidentID]string{c.RecordClosed(1)[0]: "service", recordArchived(c): ""} {
		a.TextsChanged(roomtest.Cell, in)
		a.Forget(in)
		if category, _, _ := a.CategoryOf(t.Context(), in); category != want {
			t.Errorf("the category is %q, want %q", category, want)
		}
	}
}
