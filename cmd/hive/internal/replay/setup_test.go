package replay

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// A station answers before gossip has told it of all the others.
func TestReplayWaitsForStartingStations(t *testing.T) {
	asked := 0
	mux := http.NewServeMux()
	mux.HandleFunc("GET /v1/stations", func(w http.ResponseWriter, _ *http.Request) {
		known := []api.StationView{{ID: "xinzhuang", Self: true, Alive: true}}
		if asked++; asked > 2 {
			known = append(known, api.StationView{ID: "zhangyong", Alive: true, URL: "http://127.0.0.1:1"})
		}
		json.NewEncoder(w).Encode(map[string]any{"stations": known})
	})
	mux.HandleFunc("GET /v1/people", func(w http.ResponseWriter, _ *http.Request) {
		json.NewEncoder(w).Encode(map[string]any{"people": []api.PersonInfo{{ID: "vol-xu", Roles: []alerts.Role{alerts.Volunteer}}}})
	})
	county := httptest.NewServer(mux)
	defer county.Close()

	p := &player{scenario: &scenario{Steps: []step{{By: "vol-xu", Station: "zhangyong", Do: "accepted"}, {By: byKiosk, Station: "xinzhuang", Do: "alert"}}}}
	if err := p.discover(t.Context(), []string{county.URL}); err != nil {
		t.Fatal(err)
	}
	if len(p.stations) != 2 || p.stations["xinzhuang"].URL != county.URL || asked != 3 {
		t.Errorf("after %d answers it knows %+v", asked, p.stations)
	}
}

func TestReplayReportsMissingStationsOnce(t *testing.T) {
	p := &player{scenario: &scenario{Steps: []step{{By: "nobody", Station: "nowhere"}, {By: "nobody", Station: "nowhere"}, {Do: doTell}}}}
	got := p.missing()
	if want := "step 1: the county has no station \"nowhere\"\nstep 1: the county has no person \"nobody\""; got == nil || strings.TrimSpace(got.Error()) != want {
		t.Errorf("got %v, want %s", got, want)
	}
}

// A county that has just started may not know them yet.
func TestReplayWaitsForListenersStations(t *testing.T) {
	p := &player{
		stations: map[string]api.StationView{"xinzhuang": {}}, people: map[string]api.PersonInfo{"vol-lin": {Home: "xinzhuang"}, "guard-luo": {Home: "works"}},
		scenario: &scenario{Steps: []step{{By: "vol-lin", Station: "xinzhuang", Expect: expectation{HeardBy: []string{"vol-lin", "guard-luo"}, Silent: []string{"kiosk:zhangyong"}}}}},
	}
	if got := p.missing(); got == nil || !strings.Contains(got.Error(), `no station "works"`) || !strings.Contains(got.Error(), `no station "zhangyong"`) {
		t.Errorf("got %v", got)
	}
	p.stations["works"], p.stations["zhangyong"] = api.StationView{}, api.StationView{}
	if got := p.missing(); got != nil {
		t.Error(got)
	}
}
