package phrases

import (
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/disk"
	"hivemesh/cluster/media"
	"hivemesh/node/api"
	"hivemesh/node/internal/harness/roomtest"
	"hivemesh/node/internal/harness/roomtest/lower"
)

const (
	fire, village alerts.PhraseID = "category:fire", "place:xinzhuang"
	admin         alerts.PersonID = "admin-yu"
)

// station is a library and the other stations that it fetches from.
type station struct {
	*roomtest.Cluster
	*Library
	t     *testing.T
	store *media.Store
	older []alerts.StationID

	mu        sync.Mutex
	reachable map[alerts.Hash][]byte
	asked     int
}

func start(t *testing.T, self alerts.StationID, loudspeaker bool) *station {
	c := roomtest.New(t, self)
	s := &station{Cluster: c, t: t, reachable: map[alerts.Hash][]byte{}}
	s.store = media.OpenPhrases(disk.WithFaults(c.Faults.Faults()), c.Dir, c.Monitor.Log())
	r := lower.Open(t, c, s)
	s.Library = New(Config{
		Self: self, Trusted: c.Identity.Kind.Trusted(), Loudspeaker: loudspeaker, Peer: s, County: r.County, Door: r.Door, Monitor: c.Monitor,
	})
	s.Start()
	t.Cleanup(func() { _ = s.Close() })
	return s
}

func (s *station) Phrases() *media.Store                         { return s.store }
func (s *station) StationsBelowFormat(uint64) []alerts.StationID { return s.older }

func (s *station) FetchPhrase(_ context.Context, r alerts.Recording) ([]byte, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.asked++
	if wav, there := s.reachable[r.SHA256]; there {
		return wav, nil
	}
	return nil, media.ErrNotHere
}

func hum(hertz float64) []byte { return roomtest.Hum(hertz, time.Second) }

// offer has another station hold a file.
func (s *station) offer(wav []byte) []byte {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.reachable[sha256.Sum256(wav)] = wav
	return wav
}

// set records a phrase at the other post.
func (s *station) set(id alerts.PhraseID, name string, wav []byte) []byte {
	s.Cluster.Record(roomtest.OtherPost, admin, alerts.DirectoryID, &alerts.PhraseSet{Phrase: id, SHA256: sha256.Sum256(wav), Name: name})
	s.settle()
	return wav
}

// take records a phrase at this station.
func (s *station) take(id alerts.PhraseID, wav []byte) error {
	_, err := s.Library.Record(s.t.Context(), s.Subject(admin), id, wav)
	return err
}

func (s *station) settle() {
	s.Commit()
	s.DirectoryChanged()
	synctest.Wait()
}

func (s *station) says(when, category, area string, want ...[]byte) {
	s.t.Helper()
	if got := s.For(category, alerts.Place{Grid: area}); !slices.EqualFunc(got, want, bytes.Equal) {
		s.t.Errorf("%s: says %d phrases, which are not the %d wanted", when, len(got), len(want))
	}
}

func (s *station) is(id alerts.PhraseID, want api.PhraseState) {
	s.t.Helper()
	var got api.PhraseState
	for _, p := range s.List().Phrases {
		if p.ID == id {
			got = p.State
		}
	}
	if got != want {
		s.t.Errorf("%s is %q, want %q", id, got, want)
	}
}

func TestAnAnnouncementSaysWhatIsRecordedAndNeverAWrongPlace(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := start(t, roomtest.Box, true)
		where, closing := s.set(village, "辛屯村", s.offer(hum(200))), s.set(alerts.ClosingPhrase, "", s.offer(hum(300)))
		s.says("without the category", "fire", "xinzhuang")
		what := s.set(fire, "火情", s.offer(hum(400)))
		s.says("with all three", "fire", "xinzhuang", what, where, closing)
		s.says("in another village", "fire", "zhangyong", what, closing)
		s.says("of an unknown category", "flood-of-tea", "xinzhuang")

		around := s.cfg.County.Territory().Enclosing(s.cfg.County.Territory().AreaOf(alerts.Place{Grid: "zhangyong"}))
		up := around[slices.IndexFunc(around, func(a *alerts.Area) bool { return a.Kind == alerts.AreaTownship })]
		township := s.set(alerts.PlacePhrase(up.ID), up.Name, s.offer(hum(500)))
		s.says("with only the township", "fire", "zhangyong", what, township, closing)
		s.says("in the township itself", "fire", up.ID, what, township, closing)
		s.says("with the village too", "fire", "xinzhuang", what, where, closing)

		s.set(village, "旧名村", where)
		s.says("recorded under another name", "fire", "xinzhuang", what, township, closing)
		s.is(village, api.PhraseRenamed)
	})
}

func TestTheLastTakeCountsAndFormerFilesAreDeleted(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := start(t, roomtest.Post, false)
		s.is(fire, api.PhraseMissing)
		if err := errors.Join(s.take(fire, hum(200)), s.take(fire, hum(300))); err != nil {
			t.Fatal(err)
		}
		s.is(fire, api.PhraseWaiting)
		if takes := s.PendingOf(roomtest.Cell); !slices.Contains(takes[1].Prev, takes[0].ID) {
			t.Error("the second take is not ordered after the first")
		}
		s.settle()
		s.is(fire, api.PhraseRecorded)
		s.says("after two takes", "fire", "", hum(300))
		if files := s.store.Referenced(); len(files) != 1 {
			t.Errorf("%d files after two takes", len(files))
		}

		if _, err := s.Remove(t.Context(), s.Subject(admin), fire); err != nil {
			t.Fatal(err)
		}
		s.settle()
		s.is(fire, api.PhraseMissing)
		if files := s.store.Referenced(); len(files) != 0 {
			t.Errorf("%d files after the removal", len(files))
		}

		// The record calls this file a former one while the event that names it again is pending.
		if err := s.take(fire, hum(200)); err != nil {
			t.Fatal(err)
		}
		s.deleteFormer()
		s.settle()
		s.says("with a former take brought back", "fire", "", hum(200))
	})
}

func TestWhatCannotBeSaidIsRefused(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := start(t, roomtest.Post, false)
		var voice *api.VoiceError
		var older *api.OlderStationsError
		if err := s.take(fire, roomtest.Hum(200, maxSeconds*time.Second+time.Millisecond)); !errors.As(err, &voice) {
			t.Errorf("too long: %v", err)
		}
		s.older = []alerts.StationID{roomtest.Box}
		if err := s.take(fire, hum(200)); !errors.As(err, &older) {
			t.Errorf("with an older station: %v", err)
		}
		if len(s.store.Referenced())+len(s.PendingOf(roomtest.Cell)) > 0 {
			t.Error("a refused recording left something behind")
		}
		s.older = nil
		if err := s.take(fire, roomtest.Hum(200, maxSeconds*time.Second)); err != nil {
			t.Errorf("the longest: %v", err)
		}
	})
}

func TestAMissingOrDamagedFileIsFetchedWithPatience(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := start(t, roomtest.Box, true)
		what := s.set(fire, "火情", hum(200))
		time.Sleep(6 * time.Hour)
		synctest.Wait()
		s.is(fire, api.PhraseNotHere)
		if s.asked < 10 || s.asked > 25 || len(s.troubles()) != 1 {
			t.Errorf("asked %d times in six hours, and warns %q", s.asked, s.troubles())
		}
		s.offer(what)
		time.Sleep(refetch.Longest)
		synctest.Wait()
		s.says("once another station has it", "fire", "", what)
		if w := s.troubles(); len(w) > 0 {
			t.Errorf("still warns %q", w)
		}

		if err := os.WriteFile(filepath.Join(s.Dir, "phrases", alerts.Hash(sha256.Sum256(what)).String()+".wav"), hum(300), 0o600); err != nil {
			t.Fatal(err)
		}
		time.Sleep(checkInterval)
		synctest.Wait()
		s.says("a day after the file was damaged", "fire", "", what)
	})
}

func TestAnAlarmDoesNotWaitForADiskThatHangs(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := start(t, roomtest.Box, true)
		s.set(fire, "火情", s.offer(hum(200)))
		s.Faults.Hang(func(disk.Op) bool { return true })
		defer s.Faults.Heal()
		begin := time.Now()
		s.says("while the disk hangs", "fire", "")
		if took := time.Since(begin); took > readTimeout {
			t.Errorf("waited %v", took)
		}
	})
}

func TestABoxFetchesOnlyWhatItMaySay(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := start(t, roomtest.Box, false)
		if s.set(fire, "火情", s.offer(hum(200))); s.asked > 0 {
			t.Error("a box without a loudspeaker fetches")
		}
		for at, want := range map[alerts.Point]bool{{Lon: 116.55, Lat: 39.32}: true, {Lon: 116.8, Lat: 39.32}: false} {
			said := scriptAt(s.Rules, s.cfg.County.Territory(), &at)
			if got := slices.ContainsFunc(said, func(p phrase) bool { return p.id == village }); got != want {
				t.Errorf("a box at %v keeps the village's name: %v", at, got)
			}
		}
	})
}
