package web

import (
	"context"
	"net/http"
	"slices"

	"github.com/prometheus/client_golang/prometheus"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

const (
	stationHealthDoc = "For admins, auditors and dispatchers, each in their area, and for clients on this machine. Only a police post " +
		"or centre has the reports of other stations; a post that lacks some asks for them, and has them a few seconds later."
	kioskHeartbeatDoc = "Only at the kiosk's own address. The kiosk's page sends it every 20 seconds."
)

// StationHealth knows how the county's stations are.
type StationHealth interface {
	Look() api.CountyHealth
	KioskHeartbeat(audible bool)
	// Metrics returns what /metrics adds for clients on this machine.
	Metrics() prometheus.Gatherer
}

type stationHealthServer struct {
	health   StationHealth // may be nil
	county   County
	settings stationSettings // may be nil
}

func (s stationHealthServer) routes(r *router) {
	add(r, localOrSignedIn, withDoc(get("/v1/stations/health", "get-station-health", "Get the health of every station", "county"), stationHealthDoc), s.list)
	add(r, anyone, withDoc(post("/v1/kiosk/heartbeat", "kiosk-heartbeat", "Tell the station that its kiosk is open", 204, "county"), kioskHeartbeatDoc), s.heartbeat)
}

func watchesStations(who alerts.Subject) bool {
	return who.Dispatches() || who.Has(alerts.Admin, alerts.Auditor)
}

type stationHealthOutput struct {
	CacheControl string `header:"Cache-Control"`
	Body         api.CountyHealth
}

func (s stationHealthServer) list(_ context.Context, c *call, _ *struct{}) (*stationHealthOutput, error) {
	if c.who != nil && !watchesStations(c.who.Subject) {
		return nil, api.ProblemOf(http.StatusForbidden, "forbidden",
			alerts.Mistakef("只有管理员、审计员和调度人员可以查看站点的运行状况。", "only admins, auditors and dispatchers may see the health of stations"))
	}
	if s.health == nil {
		return nil, api.NewProblem(http.StatusNotFound, "no_route", "this station does not know the health of stations", "ask a police post or centre")
	}
	out := &stationHealthOutput{CacheControl: "no-store", Body: s.health.Look()}
	if s.settings != nil {
		out.Body = s.settings.Describe(out.Body)
	}
	if c.who != nil && c.who.Bounds != nil {
		territory := s.county.Territory()
		out.Body.Stations = slices.DeleteFunc(out.Body.Stations, func(st api.StationHealth) bool {
			in := territory.AreaOfStation(st.ID, st.Place)
			return st.ID != out.Body.Station && in != nil && !watchesStations(c.who.In(in.ID))
		})
	}
	return out, nil
}

type kioskHeartbeatInput struct{ Body api.KioskHeartbeat }

func (s stationHealthServer) heartbeat(_ context.Context, c *call, in *kioskHeartbeatInput) (*struct{}, error) {
	if !c.kiosk {
		return nil, api.ProblemOf(http.StatusForbidden, "forbidden",
			alerts.Mistakef("这不是本站自己的站点屏。", "this is not the station's own kiosk, which opens the address that hive status shows"))
	}
	if s.health != nil {
		s.health.KioskHeartbeat(in.Body.Audible)
	}
	return nil, nil
}
