package mapstore

import (
	"context"
	"crypto/sha256"
	"errors"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster"
	"hivemesh/cluster/disk"
	"hivemesh/cluster/mapfile"
	"hivemesh/node/api"
	"hivemesh/node/internal/harness/roomtest"
	"hivemesh/node/internal/harness/roomtest/lower"
)

// station is a keeper and the other stations that it fetches from. Its maps are short texts that have no roads.
type station struct {
	*roomtest.Cluster
	*Library
	store *mapfile.Store

	mu        sync.Mutex
	reachable map[alerts.Hash]string
	asked     int
	announces alerts.Hash
}

func start(t *testing.T) *station {
	c := roomtest.New(t, roomtest.Post)
	r := lower.Open(t, c, c)
	s := &station{Cluster: c, store: mapfile.OpenStore(disk.WithFaults(c.Faults.Faults()), c.Dir, c.Monitor.Log()), reachable: map[alerts.Hash]string{}}
	s.Library = New(Config{Peer: s, County: r.County, View: r.View, Door: r.Door, Monitor: c.Monitor})
	s.Start()
	t.Cleanup(func() { _ = s.Close() })
	return s
}

func (s *station) Maps() *mapfile.Store { return s.store }

func (s *station) SweepMapsExcept(wanted ...alerts.Hash) error {
	keep := map[alerts.Hash]bool{}
	for _, h := range wanted {
		keep[h] = true
	}
	return s.store.Sweep(keep, time.Now().Add(-cluster.KeepUnusedMap))
}

func (s *station) AnnounceMap(h alerts.Hash) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.announces = h
}

func (s *station) FetchMap(_ context.Context, n mapfile.Name) (int, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.asked++
	text, there := s.reachable[n.SHA256]
	if !there {
		return 0, mapfile.ErrNotHere
	}
	f, err := s.store.New()
	if err != nil {
		return 0, err
	}
	_, unwritten := f.WriteString(text)
	_, err = s.store.Keep(f)
	return 1, errors.Join(unwritten, err)
}

// offer has another station hold a map.
func (s *station) offer(title string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.reachable[sha256.Sum256([]byte(title))] = title
}

// set records a map that an admin has brought to the other post.
func (s *station) set(title string) alerts.Hash {
	h := alerts.Hash(sha256.Sum256([]byte(title)))
	s.Record(roomtest.OtherPost, "admin-yu", alerts.DirectoryID, &alerts.MapSet{
		SHA256: h, Pieces: h, Bytes: int64(len(title)), Title: title, Datum: alerts.WGS84, Type: alerts.VectorMap,
	})
	s.DirectoryChanged()
	return h
}

// after waits, and returns how often the station has asked for a map in that time, and which one it announces.
func (s *station) after(d time.Duration) (asked int, announces alerts.Hash) {
	time.Sleep(d)
	synctest.Wait()
	s.mu.Lock()
	defer s.mu.Unlock()
	asked, s.asked = s.asked, 0
	return asked, s.announces
}

func TestTheOldMapIsDrawnUntilTheNewOneHasArrived(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := start(t)
		s.offer("spring")
		spring := s.set("spring")
		s.after(time.Second)
		autumn := s.set("autumn") // and the other post is cut off

		const most = 20 // the wait doubles up to refetch.Longest
		if asked, announces := s.after(time.Hour); asked < 2 || asked > most || announces != spring {
			t.Errorf("in an hour it asked %d times, and announces %v", asked, announces)
		}
		if m := s.BaseMap(); m.ID != autumn || m.Here || m.Before == nil || m.Before.ID != spring {
			t.Errorf("screens are told %+v", m)
		}
		if w := s.Monitor.Warnings(); len(w) != 1 || !strings.Contains(w[0], "no reachable station has it") {
			t.Errorf("the operator is told %q", w)
		}

		s.offer("autumn")
		_, announces := s.after(refetch.Longest)
		if m, w := s.BaseMap(), s.Monitor.Warnings(); announces != autumn || !m.Here || m.Before != nil || len(w) > 0 {
			t.Errorf("once the post is back: it announces %v, screens are told %+v, the operator %q", announces, m, w)
		}
	})
}

func TestReportsOfDamageCauseOneCheckAnHour(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := start(t)
		s.offer("spring")
		s.set("spring")
		s.after(time.Second)
		s.ReportDamage()
		if checks, _ := s.after(mapCheckValid); checks != 0 {
			t.Errorf("a map that was just verified is checked %d times", checks)
		}
		s.ReportDamage()
		if checks, _ := s.after(mapCheckDelay - time.Second); checks != 0 {
			t.Errorf("%d checks without a delay", checks)
		}
		if checks, _ := s.after(time.Second); checks != 1 {
			t.Errorf("%d checks after the delay, want 1", checks)
		}
	})
}

func TestABadUploadChangesNothingAndMakesWayForTheNext(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := start(t)
		for range 2 {
			u, err := s.NewMap(100)
			if err != nil {
				t.Fatal(err)
			}
			if _, err := s.NewMap(100); !errors.Is(err, api.ErrMapBusy) {
				t.Errorf("a second upload at once: %v", err)
			}
			if err := u.Add("county.pmtiles", strings.NewReader("PMTiles, cut off")); err != nil {
				t.Fatal(err)
			}
			var bad *api.MapError
			_, _, err = u.Set(t.Context(), s.Subject("admin-yu"), "upload", api.MapSettings{Credit: "国土局"})
			if made := s.PendingOf(roomtest.Cell); !errors.As(err, &bad) || bad.Code != "bad_map" || len(made) > 0 {
				t.Errorf("%v, and %d events were made", err, len(made))
			}
			u.Close()
		}
	})
}
