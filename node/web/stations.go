package web

import (
	"context"
	"net/http"
	"slices"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/host/agreedtime"
	"hivemesh/node/web/internal/disclose"
)

// stationServer lists stations, and the mediators at one.
type stationServer struct {
	members        Members
	homes          homes
	phoneDirectory *phoneDirectory
	views          *disclose.Views
	clock          *agreedtime.Clock
}

func newStationServer(p *parts) *stationServer {
	return &stationServer{members: p.members, homes: p.homes, phoneDirectory: p.phoneDirectory, views: p.views, clock: agreedtime.New(p.now)}
}

func (s *stationServer) routes(r *router) {
	add(r, localOrSignedIn, get("/v1/mediators", mediatorsID, "List the mediators whom a reporter may choose here", "county"), s.mediators)
	add(r, anyone, get("/v1/stations", "list-stations", "List all known stations", "county"), s.stations)
	r.compressed["GET /v1/stations"] = true // every page loads it at each connection, and desks poll it
	forPhones := get("/v1/stations/{station}/phones", "list-phone-stations", "List the stations that a station's report codes name", "county")
	forPhones.Description = phoneStationsDoc
	add(r, anyone, forPhones, s.listPhoneStations)
}

type stationsOutput struct{ Body api.StationsResponse }

func (s *stationServer) stationViews() []api.StationView {
	list := []api.StationView{}
	for _, i := range s.members.Stations() {
		list = append(list, disclose.StationView(i, s.clock))
	}
	return list
}

func (s *stationServer) stations(context.Context, *call, *struct{}) (*stationsOutput, error) {
	out := &stationsOutput{}
	out.Body.Stations = s.stationViews()
	for _, i := range s.homes.withoutBox() {
		out.Body.Planned = append(out.Body.Planned, disclose.StationView(i, s.clock))
	}
	if s.homes.replaced != nil {
		out.Body.Replaced = s.homes.replaced()
	}
	return out, nil
}

// homes are the villages and stations at which people can be at home, with or without a box.
type homes struct {
	members  Members
	planned  func() []api.StationInfo                     // may be nil
	replaced func() map[alerts.StationID]alerts.StationID // may be nil
}

func (h homes) withoutBox() []api.StationInfo {
	if h.planned == nil {
		return nil
	}
	return h.planned()
}

func (h homes) all() []api.StationInfo { return slices.Concat(h.members.Stations(), h.withoutBox()) }

func (h homes) find(id alerts.StationID) (api.StationInfo, bool) {
	if st, ok := stationInfo(h.members, id); ok {
		return st, true
	}
	return stationAmong(h.withoutBox(), id)
}

// spots returns the county's grids, villages and stations, each once. A village's entry without a box is no place of its own.
func (h homes) spots(t *alerts.Territory) []alerts.Spot {
	out := t.Spots()
	others := slices.DeleteFunc(slices.Clone(h.withoutBox()), func(st api.StationInfo) bool { return st.Kind == alerts.Village })
	for _, st := range slices.Concat(h.members.Stations(), others) {
		same := func(x alerts.Spot) bool { return x.Kind == "station" && x.Name == st.Name && x.At == *st.Place }
		if st.Place != nil && !slices.ContainsFunc(out, same) {
			out = append(out, alerts.Spot{Name: st.Name, Kind: "station", At: *st.Place})
		}
	}
	return out
}

func (h homes) check(id alerts.StationID) error { return checkAmong(h.all(), id) }

func stationInfo(members Members, id alerts.StationID) (api.StationInfo, bool) {
	return stationAmong(members.Stations(), id)
}

func stationAmong(list []api.StationInfo, id alerts.StationID) (api.StationInfo, bool) {
	for _, st := range list {
		if st.ID == id {
			return st, true
		}
	}
	return api.StationInfo{}, false
}

func checkStation(members Members, id alerts.StationID) error {
	return checkAmong(members.Stations(), id)
}

func checkAmong(list []api.StationInfo, id alerts.StationID) error {
	var known []string
	for _, st := range list {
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
