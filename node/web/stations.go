package web

import (
	"context"
	"net/http"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/web/internal/disclose"
)

// stationServer lists stations, and the mediators at one.
type stationServer struct {
	members        Members
	county         County
	phoneDirectory *phoneDirectory
}

func newStationServer(p *parts) *stationServer {
	return &stationServer{members: p.members, county: p.county, phoneDirectory: p.phoneDirectory}
}

func (s *stationServer) routes(r *router) {
	add(r, localOrSignedIn, get("/v1/mediators", mediatorsID, "List the mediators whom a reporter may choose here", "county"), s.mediators)
	add(r, anyone, get("/v1/stations", "list-stations", "List all known stations", "county"), s.stations)
	forPhones := get("/v1/stations/{station}/phones", "list-phone-stations", "List the stations that a station's report codes name", "county")
	forPhones.Description = phoneStationsDoc
	add(r, anyone, forPhones, s.listPhoneStations)
}

type stationsOutput struct{ Body api.StationsResponse }

func (s *stationServer) stationViews() []api.StationView {
	list := []api.StationView{}
	for _, i := range s.members.Stations() {
		list = append(list, disclose.StationView(i))
	}
	return list
}

func (s *stationServer) stations(context.Context, *call, *struct{}) (*stationsOutput, error) {
	out := &stationsOutput{}
	out.Body.Stations = s.stationViews()
	return out, nil
}

func stationInfo(members Members, id alerts.StationID) (api.StationInfo, bool) {
	for _, st := range members.Stations() {
		if st.ID == id {
			return st, true
		}
	}
	return api.StationInfo{}, false
}

func checkStation(members Members, id alerts.StationID) error {
	var known []string
	for _, st := range members.Stations() {
		if st.ID == id {
			return nil
		}
		known = append(known, string(st.ID))
	}
	p := unknownStation(id).At("body.home")
	p.Known = known
	return p
}

func unknownStation(id alerts.StationID) *api.Problem {
	return api.NewProblem(http.StatusUnprocessableEntity, "unknown_station", "the county has no station "+string(id), "use one of GET /v1/stations")
}
