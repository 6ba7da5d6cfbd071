package web

import (
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"

	"github.com/prometheus/client_golang/prometheus"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

type fixedHealth struct {
	stations   []api.StationHealth
	heartbeats int
}

func (h *fixedHealth) Look() api.CountyHealth {
	return api.CountyHealth{Stations: slices.Clone(h.stations)}
}
func (h *fixedHealth) KioskHeartbeat(bool) { h.heartbeats++ }

func (h *fixedHealth) Metrics() prometheus.Gatherer {
	r := prometheus.NewRegistry()
	r.MustRegister(prometheus.NewGauge(prometheus.GaugeOpts{Name: "hive_station_up"}))
	return r
}

// Anybody can read /metrics, and a list of the villages whose kiosk is mute is not for anybody.
func TestHealthIsForThisMachineAndHeartbeatsForItsKiosk(t *testing.T) {
	for _, from := range []string{"kiosk", "proxy", "elsewhere"} {
		health := &fixedHealth{}
		s := New(Config{Station: newCounty().at("hancun-post"), StationHealth: health})
		ask := func(method, path, body string) *httptest.ResponseRecorder {
			r := httptest.NewRequest(method, "https://127.0.0.1:8070"+path, strings.NewReader(body))
			r.Header.Set("Content-Type", "application/json")
			switch r.RemoteAddr = "127.0.0.1:40000"; from {
			case "kiosk":
				r = r.WithContext(ViaKioskListener(r.Context()))
			case "proxy":
				r.Header.Set("X-Forwarded-For", "192.0.2.1")
			default:
				r.RemoteAddr = "192.0.2.1:40000"
			}
			w := httptest.NewRecorder()
			s.Handler().ServeHTTP(w, r)
			return w
		}
		ask(http.MethodPost, "/v1/kiosk/heartbeat", `{"audible":true}`)
		metrics, list := ask(http.MethodGet, "/metrics", "").Body.String(), ask(http.MethodGet, "/v1/stations/health", "").Code
		if want := from == "kiosk"; strings.Contains(metrics, "hive_station_up") != want || (list == http.StatusOK) != want || (health.heartbeats == 1) != want {
			t.Errorf("%s: the list answers %d, %d heartbeats count, metrics of stations: %v", from, list, health.heartbeats, strings.Contains(metrics, "hive_station_up"))
		}
		if !strings.Contains(metrics, "hive_http_requests_total") {
			t.Errorf("%s: the station's own metrics are missing", from)
		}
		s.Close()
	}
}

func TestAnAreaLimitsWhichStationsHealthIsShown(t *testing.T) {
	for area, want := range map[string]bool{"hancun": true, "caojiawu": false} {
		inOwnCounty(t, func(t *testing.T, v *town) {
			v.staffed(area)
			v.health.stations = []api.StationHealth{{ID: "xinzhuang", Place: &xinzhuang}}
			a := v.ask("hancun-post", request{method: http.MethodGet, path: "/v1/stations/health", token: v.roleToken(alerts.TownshipCentre)})
			if a.status != http.StatusOK || strings.Contains(a.body, `"xinzhuang"`) != want {
				t.Errorf("the centre of %s gets %d %s", area, a.status, a.body)
			}
		})
	}
}
