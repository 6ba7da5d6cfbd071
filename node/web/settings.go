package web

import (
	"context"
	"net/http"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

const settingsDoc = "Requires an admin, at a police post or centre. The settings belong to the place, and outlast its machine. " +
	"Problems: `no_station`, `older_stations`, `stale`, `login_not_saved`."

// stationSettings keeps what the county decides for each station.
type stationSettings interface {
	Get(at alerts.StationID) (api.SettingsForm, error)
	Set(ctx context.Context, by alerts.Subject, at alerts.StationID, to api.SetSettings) (api.Submitted, error)
	Describe(api.CountyHealth) api.CountyHealth
}

type settingsServer struct{ settings stationSettings } // may be nil

func (s settingsServer) routes(r *router) {
	const at = "/v1/stations/{station}/settings"
	add(r, signedIn, withDoc(get(at, "get-station-settings", "Get a station's duty telephone, budgets, listeners and vote", "county"), settingsDoc), s.get)
	add(r, signedIn, withDoc(post(at, "set-station-settings", "Replace a station's settings", http.StatusAccepted, "county"), settingsDoc), s.set)
}

func (s settingsServer) check(c *call) error {
	if !c.who.Has(alerts.Admin) || !c.who.Kind.Trusted() {
		return api.ProblemOf(http.StatusForbidden, "forbidden", alerts.Mistakef("只有管理员可以设置站点，并且要在派出所或指挥中心的站点上操作。",
			"only an admin may see or change a station's settings, at a police post or centre"))
	}
	if s.settings == nil {
		return api.NewProblem(http.StatusNotFound, "no_route", "this station keeps no settings", "ask a police post or centre")
	}
	return nil
}

func (s settingsServer) get(_ context.Context, c *call, in *boxInput) (*boxOutput[api.SettingsForm], error) {
	if err := s.check(c); err != nil {
		return nil, err
	}
	return fromBox(s.settings.Get(in.Station))
}

func (s settingsServer) set(ctx context.Context, c *call, in *boxOrderInput[api.SetSettings]) (*boxOutput[api.Submitted], error) {
	if err := s.check(c); err != nil {
		return nil, err
	}
	return fromBox(s.settings.Set(ctx, c.who.Subject, in.Station, in.Body))
}
