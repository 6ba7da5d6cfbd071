//go:build linux

package main

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"testing"
	"testing/synctest"
	"time"

	"hivemesh/node/api"
	"hivemesh/node/client"
	"hivemesh/node/sim/history"
)

// hasher is a station that takes its time for each hash, and gives its answers in turn; the last one for ever.
type hasher struct {
	takes   time.Duration
	answers []api.MeshCell
	asked   int
}

func (h *hasher) RoundTrip(r *http.Request) (*http.Response, error) {
	cell := h.answers[min(h.asked, len(h.answers)-1)]
	h.asked++
	if !pause(r.Context(), h.takes) {
		return nil, r.Context().Err()
	}
	w := httptest.NewRecorder()
	w.Header().Set("Content-Type", "application/json")
	err := json.NewEncoder(w).Encode(api.MeshInfo{Cells: []api.MeshCell{cell}})
	return w.Result(), err
}

// An hour once broke off because the hashes of its record had to come within the time for a recovery.
func TestHashesHaveATimeOfTheirOwn(t *testing.T) {
	const hour = 90_000 // entries
	type cells = []api.MeshCell
	same, other, behind := api.MeshCell{Index: hour, Fold: "a"}, api.MeshCell{Index: hour, Fold: "b"}, api.MeshCell{Index: hour - 1, Fold: "c"}
	for name, x := range map[string]struct {
		entries       uint64
		second        hasher
		asked         int
		fails, differ bool
	}{
		"the record of an hour":       {entries: hour, second: hasher{takes: 40 * time.Second, answers: cells{same}}, asked: 1},
		"as slow with a short record": {entries: 100, second: hasher{takes: 40 * time.Second, answers: cells{same}}, asked: 1, fails: true},
		"no answer":                   {entries: hour, second: hasher{takes: time.Hour, answers: cells{same}}, asked: 1, fails: true},
		"no hash":                     {entries: hour, second: hasher{takes: 40 * time.Second, answers: cells{{Index: hour}}}, asked: 1, fails: true},
		"a wave between the answers":  {entries: hour, second: hasher{takes: 40 * time.Second, answers: cells{behind, same}}, asked: 2},
		"a station stays behind":      {entries: hour, second: hasher{takes: 40 * time.Second, answers: cells{behind}}, asked: slowTries, differ: true},
		"another state, once":         {entries: hour, second: hasher{answers: cells{other, same}}, asked: 1, differ: true},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				w := aRun()
				for _, h := range []*hasher{{answers: cells{same}}, &x.second} {
					w.county.stations = append(w.county.stations, &station{endpoint: client.New("http://"+httpAddr, client.Options{HTTP: &http.Client{Transport: h}})})
				}
				at := []history.StationState{{Index: x.entries}, {Index: x.entries}}
				err := w.addHashes(t.Context(), at)
				if differ := err == nil && len(history.SameFold(at)) > 0; (err != nil) != x.fails || differ != x.differ || x.second.asked != x.asked {
					t.Errorf("asked %d times, differ %v, error %v; want %d, %v, %v", x.second.asked, differ, err, x.asked, x.differ, x.fails)
				}
			})
		})
	}
}
