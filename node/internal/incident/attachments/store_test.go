package attachments

import (
	"crypto/sha256"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/trust"
	"hivemesh/cluster/wire"
	"hivemesh/node/internal/county"
	"hivemesh/node/internal/harness/roomtest"
	"hivemesh/node/internal/incident/archive"
	"hivemesh/node/internal/incident/durability"
	"hivemesh/node/internal/incident/view"
)

const volunteer alerts.PersonID = "vol-lin" // of roomtest.Box

// post is a running store at a police post.
type post struct {
	*Store
	t       *testing.T
	cluster *roomtest.Cluster
}

func atPost(t *testing.T, f func(p post)) { atStation(t, roomtest.Post, f) }

func atStation(t *testing.T, station alerts.StationID, f func(p post)) {
	synctest.Test(t, func(t *testing.T) {
		c := roomtest.New(t, station)
		self := c.Identity.Who
		k, err := county.New(county.Config{Self: self, File: c.File, Rules: c.Rules, RulesText: c.RulesText, Peer: c, Keyring: c.Keyring, Monitor: c.Monitor})
		if err != nil {
			t.Fatal(err)
		}
		v := view.New(view.Config{
			Self: self.Station, Dir: c.Dir, Records: c, Rules: k.Rules, RulesText: k.RulesText, ActorContext: c.ActorContext, Now: time.Now, Monitor: c.Monitor,
		})
		a := New(Config{
			Self: self, Peer: c, Texts: c, Media: c, Keyring: c.Keyring, County: k, View: v,
			Archive: archive.New(archive.Config{County: k, View: v}), Durability: durability.New(v.QueueChange), Log: zap.NewNop(),
		})
		c.OnRecorded = v.EntryRecorded
		a.Load()
		v.Fill()
		a.Start()
		defer a.Close()
		v.Start()
		defer v.Close()
		f(post{a, t, c})
	})
}

// record records what somebody does at a station, and waits until it is shown. Its texts have arrived here.
func (p post) record(at alerts.StationID, by alerts.PersonID, in alerts.IncidentID, b alerts.Body) (texts []alerts.Hash) {
	p.t.Helper()
	e := alerts.Event{Station: at, Incident: in, Actor: by, Kind: b.Kind(), Body: b}
	added, err := p.Detach(&e)
	if content := alerts.AttachmentOf(in, b); content != nil {
		added = make([]Taken, 1)
		added[0], err = p.Add(content)
		e.Body = &alerts.Attached{AttachedKind: b.Kind(), SHA256: added[0].Hash}
	}
	if err != nil {
		p.t.Fatal(err)
	}
	p.write(added...)
	p.cluster.Record(at, by, in, e.Body)
	synctest.Wait()
	return Hashes(added)
}

// fire returns a fire that was raised in Box's village.
func (p post) fire() alerts.IncidentID {
	p.t.Helper()
	in := roomtest.NewID()
	p.record(roomtest.Box, volunteer, in, p.cluster.Alert(volunteer, "fire"))
	return in
}

func (p post) shown(in alerts.IncidentID) *alerts.Incident {
	p.t.Helper()
	i, shown := p.view.Shown(in)
	if !shown {
		p.t.Fatal("the incident is not shown")
	}
	return i
}

func (p post) onDisk(in alerts.IncidentID, h alerts.Hash) bool {
	synctest.Wait()
	_, here := p.cluster.Attachments().Document(string(in), h)
	return here
}

// oldText puts a text into memory that no event names, and that a sweep deletes unless its incident is known.
func (p post) oldText(in alerts.IncidentID) alerts.Hash {
	p.t.Helper()
	doc, err := wire.Canonical.Marshal(&alerts.Attachment{Incident: in, Category: "service", Texts: []string{"补记"}})
	if err != nil {
		p.t.Fatal(err)
	}
	h := alerts.Hash(sha256.Sum256(doc))
	p.load(h, doc, time.Now().Add(-2*orphanTTL), true)
	return h
}

var aCaller = &alerts.CallerGiven{Name: "李大爷", Number: "13900001234"}

// The disk fails for a moment while attachments that belong to nothing are looked for. Those of closed incidents, which
// cannot be read then, stay.
func TestTextsStayWhileTheirIncidentCannotBeRead(t *testing.T) {
	atPost(t, func(p post) {
		in := p.cluster.RecordClosed(wire.Packing.Recent + 20)[3]
		synctest.Wait()
		h := p.oldText(in)
		runtime.GC() // nobody has the incident open
		p.cluster.FailReads(true)
		if _, shown := p.view.Shown(in); shown {
			p.t.Fatal("the incident is in memory")
		}
		p.Sweep()
		p.cluster.FailReads(false)
		if p.Find(h) == nil {
			p.t.Error("its text was deleted")
		}
	})
}

// After a power cut a start builds a thousand closed incidents. Reading them again for the sweep would take longer than all the rest.
func TestTheSweepAtAStartReadsNoClosedIncident(t *testing.T) {
	atPost(t, func(p post) {
		closed := p.cluster.RecordClosed(wire.Packing.Recent + 20)[3]
		synctest.Wait()
		text, orphan := p.oldText(closed), p.oldText(roomtest.NewID())
		runtime.GC() // nobody has the incident open
		before := p.cluster.Reads()
		p.SweepAtStart()
		if n := p.cluster.Reads() - before; n != 0 {
			p.t.Errorf("the record was read %d times", n)
		}
		if p.Find(text) == nil {
			p.t.Error("the text of the closed incident was deleted")
		}
		if p.Find(orphan) != nil {
			p.t.Error("a text of no incident was kept")
		}
	})
}

// A sweep deletes nothing on disk for not being in memory, and what it finds there is deleted in its time.
func TestACallersNumberIsForThoseWhoCallBack(t *testing.T) {
	atPost(t, func(p post) {
		in := p.fire()
		number := p.record(roomtest.Box, volunteer, in, aCaller)[0]
		time.Sleep(time.Minute)
		p.mu.Lock()
		clear(p.stored) // as if the disk had returned nothing at the start
		p.mu.Unlock()
		p.Sweep()
		if !p.onDisk(in, number) {
			p.t.Error("the sweep deleted the number of an open incident")
		}
		p.record(roomtest.Post, roomtest.Dispatcher, in, &alerts.Cancelled{Reason: "误报"})
		p.record(roomtest.Post, roomtest.Dispatcher, in, &alerts.Archived{})
		if p.onDisk(in, number) {
			p.t.Error("the number is kept after the incident was archived")
		}
	})
}

// The disk failed at the start, so the number was not in memory when its incident was archived.
func TestASweepDeletesANumberThatArchivingMissed(t *testing.T) {
	atPost(t, func(p post) {
		in := p.fire()
		number := p.record(roomtest.Box, volunteer, in, aCaller)[0]
		doc, _ := p.cluster.Attachments().Document(string(in), number)
		p.record(roomtest.Post, roomtest.Dispatcher, in, &alerts.Cancelled{Reason: "误报"})
		p.record(roomtest.Post, roomtest.Dispatcher, in, &alerts.Archived{})
		if _, err := p.cluster.Attachments().Put(string(in), doc); err != nil || !p.onDisk(in, number) {
			p.t.Fatal("the number is not on disk:", err)
		}
		time.Sleep(sweepEvery)
		p.Sweep()
		if p.onDisk(in, number) {
			p.t.Error("the number is kept after a sweep")
		}
	})
}

// Every station reads the hashes in the record, and can name any of them in an event.
func TestAnIncidentShowsNoTextsOfAnother(t *testing.T) {
	atPost(t, func(p post) {
		of, stranger := p.fire(), p.fire()
		p.record(roomtest.Box, volunteer, of, &alerts.Note{Words: "柴垛还在冒烟"})
		refs := p.refsOf(of)
		if len(refs) == 0 {
			p.t.Fatal("the incident names no texts")
		}
		for h := range refs {
			if p.finder(p.shown(of))(h) == nil || p.finder(p.shown(stranger))(h) != nil {
				p.t.Error("an event that names another incident's texts shows them")
			}
		}
	})
}

// A post has the photos of archived incidents, and no event that names them. A box that names one is not the first to do so.
func TestABoxGetsNoOldPhotoByNamingIt(t *testing.T) {
	atPost(t, func(p post) {
		old, err := p.cluster.PutPhoto([]byte("a photo"))
		if err != nil {
			p.t.Fatal(err)
		}
		storedAt := func(at time.Time) {
			err := filepath.WalkDir(p.cluster.Dir, func(path string, _ fs.DirEntry, err error) error {
				if err == nil && strings.Contains(path, old.String()) {
					return os.Chtimes(path, at, at)
				}
				return err
			})
			if err != nil {
				p.t.Fatal(err)
			}
		}
		p.record(roomtest.Box, volunteer, p.fire(), &alerts.Note{Photo: &old})
		if storedAt(time.Now()); !p.photos.mayGive(roomtest.Box, old) {
			p.t.Fatal("the box does not get a photo that was just uploaded")
		}
		if storedAt(time.Now().AddDate(0, -2, 0)); p.photos.mayGive(roomtest.Box, old) {
			p.t.Error("the box gets a photo that the post has had for two months")
		}
	})
}

// What a station announces about itself decides nothing.
func TestTheCertificateDecidesWhoMayHoldTexts(t *testing.T) {
	atPost(t, func(p post) {
		for k := range p.cluster.Stations {
			p.cluster.Stations[k].Kind = alerts.PolicePost
		}
		in := p.fire()
		note := p.record(roomtest.Post, roomtest.Dispatcher, in, &alerts.Note{Words: "柴垛还在冒烟"})[0]
		number := p.record(roomtest.Post, roomtest.Dispatcher, in, aCaller)[0]
		check := func(station alerts.StationID, wantNote, wantNumber bool) {
			p.t.Helper()
			refs := p.refsOf(in)
			if n, c := p.mayHave(station, note, refs[note]), p.mayHave(station, number, refs[number]); n != wantNote || c != wantNumber {
				p.t.Errorf("%s may have the note: %v, the caller's number: %v", station, n, c)
			}
		}
		check(roomtest.OtherPost, true, true)
		check(roomtest.Box, true, false)
		check(roomtest.OtherBox, false, false)
		check("stranger", false, false)
		p.cluster.Revoke(roomtest.OtherPost, trust.Expelled)
		check(roomtest.OtherPost, false, false)
	})
}
