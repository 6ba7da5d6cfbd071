package web

import (
	"context"
	"fmt"
	"net/http"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

const (
	hashPath        = "/v1/mesh?fold=true"
	closedOnTheDisk = 100
)

// slowRecord gives a station closed incidents of which each takes a second to load. It returns the hash of its state, and the
// count of loads from now on.
func (v *town) slowRecord(at *fakeStation) (hash string, loads *atomic.Int64) {
	var entries []alerts.Entry
	loads = &atomic.Int64{}
	at.folded = alerts.NewState(testCell).CompactWith(alerts.Compaction{Load: func(at []uint64, _ []byte) ([]alerts.Entry, error) {
		loads.Add(1)
		time.Sleep(time.Second)
		return entries[at[0]-1:][:len(at)], nil
	}})
	for n := range closedOnTheDisk {
		for _, b := range []alerts.Body{&alerts.Raised{Category: "help"}, &alerts.Cancelled{}} {
			e := alerts.Event{ID: alerts.Hash{byte(len(entries) + 1)}, Incident: alerts.IncidentID(fmt.Sprint(n)), Kind: b.Kind(), Body: b}
			entries = append(entries, alerts.Entry{Index: uint64(len(entries) + 1), Event: e, Verdict: alerts.Verdict{Code: alerts.Accepted}})
			at.folded.Apply(entries[len(entries)-1])
		}
	}
	hash = at.folded.Hash().String()
	loads.Store(0)
	return hash, loads
}

// giveUpOnHash asks for a hash and hangs up after a time.
func (v *town) giveUpOnHash(at alerts.StationID, after time.Duration) {
	ctx, cancel := context.WithTimeout(v.t.Context(), after)
	defer cancel()
	req, _ := http.NewRequestWithContext(ctx, "GET", "http://127.0.0.1:8080"+hashPath, nil) // it is valid
	if res, err := v.ports[at].http.Do(req); err == nil {
		res.Body.Close()
		v.t.Errorf("a hash was answered with %d within %v", res.StatusCode, after)
	}
}

// A hash used to go on after its client had given up, so that each retry was slower than the request before.
func TestAHashEndsWithItsRequest(t *testing.T) {
	inTown(t, func(t *testing.T, v *town) {
		_, loads := v.slowRecord(v.stations[0])
		var clients sync.WaitGroup
		clients.Go(func() { v.giveUpOnHash("xinzhuang", 9500*time.Millisecond) })
		time.Sleep(time.Second)
		v.giveUpOnHash("xinzhuang", time.Second) // while it waits for its turn
		clients.Wait()
		time.Sleep(time.Hour)
		if n := loads.Load(); n != 10 {
			t.Errorf("%d incidents were loaded in 9.5 s and afterwards, want 10", n)
		}
	})
}

func TestHashesTakeTurnsAndNothingElseWaits(t *testing.T) {
	inTown(t, func(t *testing.T, v *town) {
		want, _ := v.slowRecord(v.stations[0])
		token, begin := v.signIn("xinzhuang", "dispatcher"), time.Now()
		var clients sync.WaitGroup
		for range 3 {
			clients.Go(func() {
				var m api.MeshInfo
				v.ask("xinzhuang", request{method: "GET", path: hashPath}).json(t, &m)
				if len(m.Cells) != 1 || m.Cells[0].Fold != want || m.Cells[0].Index != 2*closedOnTheDisk {
					t.Errorf("cells %+v, want the hash %s", m.Cells, want)
				}
			})
		}
		time.Sleep(time.Second)
		v.raise("xinzhuang", token, `{"category":"abduction","place":{"lon":116.5,"lat":39.32}}`)
		if a := v.ask("xinzhuang", request{method: "GET", path: "/v1/mesh"}); a.status != http.StatusOK || time.Since(begin) > 2*time.Second {
			t.Errorf("an alert and the mesh without a hash: status %d after %v", a.status, time.Since(begin))
		}
		clients.Wait()
		if took := time.Since(begin); took != 3*closedOnTheDisk*time.Second {
			t.Errorf("three hashes of %d s took %v", closedOnTheDisk, took)
		}
	})
}
