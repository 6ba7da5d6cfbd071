package main

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// Both commands print what they take away, and change something only with --yes.
func TestAChangeThatTakesSomethingAwayNeedsYes(t *testing.T) {
	var changed atomic.Bool
	list := []api.Loss{{Kind: "area", What: alerts.Text{Zh: "区域 韩村镇 被删除", En: "the area 韩村镇 is removed"}}}
	station := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		var form struct{ Confirm string }
		_ = json.NewDecoder(r.Body).Decode(&form)
		var answer any = api.ConfigLosses{Losses: list, Confirm: "code"}
		switch {
		case r.URL.Path == "/v1/people":
			answer = json.RawMessage(`{"people":[{"id":"leader-zhang"},{"id":"grid-zhou"},{"id":"grid-wu"}]}`)
		case r.Method == http.MethodGet && r.URL.Path == "/v1/stations":
			answer = api.StationsResponse{Planned: []api.StationView{{ID: "nanshi", Name: "南石村"}}}
		case r.Method == http.MethodGet, strings.HasSuffix(r.URL.Path, "/check"):
		case form.Confirm == "code":
			changed.Store(true)
			answer = api.Submitted{Kept: api.Kept{Recorded: true}}
		default:
			w.WriteHeader(http.StatusConflict)
			answer = api.Problem{Status: http.StatusConflict, Code: api.CodeTakesAway, Losses: list, Confirm: "code"}
		}
		_ = json.NewEncoder(w).Encode(answer)
	}))
	defer station.Close()
	for _, command := range []string{"rules set ../../configs/rules.yaml", "territory import ../../configs/territory.geojson"} {
		for _, flag := range []string{"", "--dry-run", "--yes"} {
			changed.Store(false)
			output, err := hive(t, strings.Fields(command+" --token t --url "+station.URL+" "+flag)...)
			if !strings.Contains(output, "韩村镇") || changed.Load() != (flag == "--yes") || (err != nil) != (flag == "") {
				t.Errorf("%s %s: changed %v, error %v, and it printed %q", command, flag, changed.Load(), err, output)
			}
		}
	}
	if _, err := hive(t, "stations", "remove", "南石村", "--token", "t", "--url", station.URL); err == nil || !strings.Contains(err.Error(), "--yes") || strings.Contains(err.Error(), "file") {
		t.Errorf("a command that has no file: %v", err)
	}
}
