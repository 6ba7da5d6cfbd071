package main

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// The command needs only routes that the first release has. The village that shows the shift has no box yet.
func TestAFileOfAreasIsImportedOnlyAsTheAdminMeansIt(t *testing.T) {
	shipped, err := os.ReadFile("../../configs/territory.geojson")
	if err != nil {
		t.Fatal(err)
	}
	version := func(n string) string {
		return strings.Replace(string(shipped), `"note"`, `"version": `+n+`, "note"`, 1)
	}
	var sent atomic.Value
	answers := map[string]any{
		"GET /v1/territory":  api.ConfigView{Version: 2, Text: version("2")},
		"GET /v1/stations":   json.RawMessage(`{"stations":[],"planned":[{"name":"辛屯村","place":{"lon":116.5,"lat":39.32}}]}`),
		"GET /v1/people":     json.RawMessage(`{"people":[{"id":"leader-zhang"},{"id":"grid-zhou"},{"id":"grid-wu"}]}`),
		"POST /v1/territory": api.Submitted{Kept: api.Kept{Recorded: true}},
	}
	station := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if form := (api.SetConfigRequest{}); json.NewDecoder(r.Body).Decode(&form) == nil {
			sent.Store(form.Text)
		}
		_ = json.NewEncoder(w).Encode(answers[r.Method+" "+r.URL.Path])
	}))
	defer station.Close()
	const baidu = `{"type":"FeatureCollection","features":[{"type":"Feature","properties":{"XZQMC":"辛屯村"},"geometry":{"type":"Polygon",
		"coordinates":[[[116.5083,39.3233],[116.5163,39.3233],[116.5163,39.3313],[116.5083,39.3313],[116.5083,39.3233]]]}}]}`
	for _, c := range []struct {
		text, flags, says string
		grids             int // 0: nothing is sent
	}{
		{baidu, "--yes", "--datum bd09", 0},
		{baidu, "--datum bd09", "areas redrawn (1): 辛屯村", 9},
		{baidu, "--datum bd09 --replace", "will vanish", 0},
		{baidu, "--datum bd09 --replace --yes", "will vanish", 1},
		{version("1"), "--yes", "version 2 is in force", 0},
		{version("1"), "--replace --yes", "undoes changes", 9},
	} {
		sent.Store("")
		file := filepath.Join(t.TempDir(), "areas.geojson")
		if err := os.WriteFile(file, []byte(c.text), 0o600); err != nil {
			t.Fatal(err)
		}
		output, err := hive(t, append(strings.Fields("territory import --token t --url "+station.URL+" "+c.flags), file)...)
		if err != nil {
			output += err.Error()
		}
		grids := 0
		if next, err := alerts.ParseTerritory([]byte(sent.Load().(string))); err == nil && next.Version == 2 {
			grids = len(next.Grids())
		}
		if !strings.Contains(output, c.says) || grids != c.grids || (err == nil) != (c.grids > 0) {
			t.Errorf("%s: %d grids were sent, want %d; it printed %q", c.flags, grids, c.grids, output)
		}
	}
}
