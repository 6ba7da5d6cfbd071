// Package lower wires the rooms from county to submit onto a roomtest.Cluster, for the tests of the rooms that stand on them.
// It is never linked into a station.
//
// The rule not to break: Open is called inside a synctest bubble. The view runs, and synctest.Wait is how a test waits for it.
package lower

import (
	"testing"
	"testing/synctest"

	"hivemesh/alerts"
	"hivemesh/cluster/disk"
	"hivemesh/node/internal/county"
	"hivemesh/node/internal/county/people"
	"hivemesh/node/internal/harness/roomtest"
	"hivemesh/node/internal/incident/archive"
	"hivemesh/node/internal/incident/attachments"
	"hivemesh/node/internal/incident/durability"
	"hivemesh/node/internal/incident/submit"
	"hivemesh/node/internal/incident/view"
)

// Rooms are those of one station.
type Rooms struct {
	County      *county.County
	People      *people.Registry
	View        *view.View
	Archive     *archive.Archive
	Attachments *attachments.Store
	Door        *submit.Door
	Durability  *durability.Tracker

	cluster *roomtest.Cluster
}

type roomy struct{ *roomtest.Cluster }

func (roomy) Disk() (disk.Space, error) { return disk.Space{Level: disk.Roomy}, nil }

// Open returns rooms that follow c until the test ends. The county asks peer, which is c or embeds it.
func Open(t testing.TB, c *roomtest.Cluster, peer county.Peer) *Rooms {
	t.Helper()
	self, log, r := c.Identity.Who, c.Monitor.Log(), &Rooms{cluster: c}
	var err error
	r.County, err = county.New(county.Config{Self: self, File: c.File, Rules: c.Rules, RulesText: c.RulesText, Peer: peer, Keyring: c.Keyring, Monitor: c.Monitor})
	if err != nil {
		t.Fatal(err)
	}
	r.People = people.New(people.Config{Self: self, Dir: c.Dir, Peer: c, Documents: c, Keyring: c.Keyring, County: r.County, Monitor: c.Monitor})
	r.View = view.New(view.Config{
		Self: self.Station, Dir: c.Dir, Records: c, Rules: r.County.Rules, RulesText: r.County.RulesText, ActorContext: r.People.ActorContext,
		Now: c.Now, Monitor: c.Monitor,
	})
	r.Durability = durability.New(r.View.QueueChange)
	r.Archive = archive.New(archive.Config{Dir: c.Dir, Peer: roomy{c}, County: r.County, People: r.People, View: r.View, Log: log})
	r.Attachments = attachments.New(attachments.Config{
		Self: self, Peer: c, Texts: c, Media: c, Keyring: c.Keyring, County: r.County, View: r.View, Archive: r.Archive, Durability: r.Durability, Log: log,
	})
	r.Door = submit.New(submit.Config{
		Identity: c.Identity, Keyring: c.Keyring, Peer: c, County: r.County, People: r.People, View: r.View, Attachments: r.Attachments, Durability: r.Durability, Log: log,
	})
	c.OnPending, c.OnRecorded = r.onPending, r.onRecorded

	r.People.UsePeople()
	r.Attachments.Load()
	r.View.Fill()
	r.Attachments.Start()
	r.View.Start()
	t.Cleanup(func() {
		_ = r.View.Close()
		_ = r.Attachments.Close()
	})
	return r
}

func (r *Rooms) onPending(e alerts.Event) {
	if !alerts.InDirectory(e.Kind) {
		r.View.MarkDirty(e.Cell, e.Incident, e.Priority())
	}
}

func (r *Rooms) onRecorded(cell alerts.CellID, c alerts.Change) {
	if c.Directory == nil {
		r.View.EntryRecorded(cell, c)
	} else {
		r.County.Load()
	}
	r.Door.Recorded(c.Entry)
}

// Raise records an alert that grid-zhou raises in 辛屯村, at its station, and waits until the view shows it. The category's
// defaults complete b.
func (r *Rooms) Raise(b alerts.Raised) alerts.IncidentID {
	const by = "grid-zhou"
	b.Place = alerts.Place{Grid: "xinzhuang", Point: r.County.PlaceOf(roomtest.Box)}
	r.County.Rules().CompleteRaised(&b, r.cluster.Subject(by))
	in := submit.IncidentIDFor(by, b.Category)
	r.cluster.Record(roomtest.Box, by, in, &b)
	synctest.Wait()
	return in
}
