package replay

import (
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"testing"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// One station showed an incident as resolved, and milliseconds later another, which had not received that yet, refused to verify it.
func TestAStepWaitsForItsStationToCatchUp(t *testing.T) {
	for _, c := range []struct {
		name     string
		expected string
		requests int
	}{
		{"a refusal that ends", "", 3},
		{"another refusal than the expected one", "involved", 3},
		{"the expected refusal", "not_open", 1},
	} {
		t.Run(c.name, func(t *testing.T) {
			requests := 0
			station := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				if r.Method == http.MethodGet {
					json.NewEncoder(w).Encode(api.Kept{Recorded: true})
					return
				}
				switch requests++; {
				case requests < 3:
					api.NewProblem(http.StatusConflict, "not_open", "it is not resolved", "").Write(w)
				case c.expected != "":
					api.NewProblem(http.StatusForbidden, c.expected, "you worked on it", "").Write(w)
				default:
					json.NewEncoder(w).Encode(api.Submitted{})
				}
			}))
			defer station.Close()
			p := &player{
				scenario: &scenario{}, out: io.Discard, incident: "11111111-1111-5111-8111-111111111111",
				stations: map[string]api.StationView{"post": {URL: station.URL}}, tokens: map[string]string{"disp-zhao": "token"},
			}
			err := p.step(t.Context(), 0, step{By: "disp-zhao", Station: "post", Do: string(alerts.KindVerified), Expect: expectation{Refused: c.expected}})
			if err != nil || len(p.failures) > 0 || requests != c.requests {
				t.Errorf("%d requests, want %d; error %v, failures %q", requests, c.requests, err, p.failures)
			}
		})
	}
}
