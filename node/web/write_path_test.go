package web

import (
	"context"
	"encoding/json"
	"net/http/httptest"
	"strings"
	"testing"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// fastRecord records new rules before it answers, and has them in force only after it was told to catch up.
type fastRecord struct {
	*fakeStation
	recorded, inForce []byte
}

func (s *fastRecord) SetConfig(_ context.Context, _ alerts.Subject, _ string, _ alerts.Kind, text []byte) (api.Submitted, error) {
	s.recorded = text
	return api.Submitted{Incident: alerts.DirectoryID, Event: alerts.Hash{1}, Kept: api.Kept{Recorded: true}}, nil
}

func (s *fastRecord) ConfigText(alerts.Kind) ([]byte, alerts.ConfigVersion) {
	return s.inForce, alerts.ConfigVersion{}
}

// The record can be faster than this station's disk. A client that did not ask to wait is then told "recorded" too.
func TestWhatIsAnsweredAsRecordedIsReadBack(t *testing.T) {
	station := &fastRecord{fakeStation: newCounty().at("hancun-post")}
	station.county.people = append(station.county.people, alerts.Person{ID: "admin", Roles: []alerts.Role{alerts.Admin}, Home: "hancun-post"})
	station.county.rules.Moves[alerts.KindRulesSet] = alerts.Move{By: []alerts.Role{alerts.Admin}}
	s := New(Config{Station: station, Demo: true, CatchUp: func() { station.inForce = station.recorded }})
	defer s.Close()
	var session struct{ Token string }
	ask := func(method, path, body string) string {
		r := httptest.NewRequest(method, path, strings.NewReader(body))
		r.Host, r.RemoteAddr = "127.0.0.1:8080", "127.0.0.1:40000"
		r.Header.Set("Content-Type", "application/json")
		if session.Token != "" {
			r.Header.Set("Authorization", "Bearer "+session.Token)
		}
		w := httptest.NewRecorder()
		s.Handler().ServeHTTP(w, r)
		return w.Body.String()
	}
	if err := json.Unmarshal([]byte(ask("POST", "/v1/session", `{"person":"admin"}`)), &session); err != nil {
		t.Fatal(err)
	}
	if said := ask("POST", "/v1/rules", `{"text":"calls: 4"}`); !strings.Contains(said, `"recorded":true`) {
		t.Fatal(said)
	}
	if read := ask("GET", "/v1/rules/text", ""); !strings.Contains(read, "calls: 4") {
		t.Errorf("read back: %s", read)
	}
}
