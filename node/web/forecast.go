package web

import (
	"context"
	"net/http"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/incident/intake"
)

type forecastInput struct {
	Category string  `query:"category" required:"true" maxLength:"40"`
	Lon      float64 `query:"lon" minimum:"-180" maximum:"180"`
	Lat      float64 `query:"lat" minimum:"-90" maximum:"90"`
	Grid     string  `query:"grid" maxLength:"64" doc:"instead of lon and lat"`
	Wide     bool    `query:"wide" doc:"as if the public were called as well"`
}

type forecastOutput struct{ Body api.Forecast }

// forecast is for dispatchers, before they widen an alarm.
func (s *dispatchServer) forecast(ctx context.Context, c *call, in *forecastInput) (*forecastOutput, error) {
	if !c.who.Dispatches() {
		return nil, api.NewProblem(http.StatusForbidden, "forbidden", "only dispatchers may forecast an alarm", "ask a dispatcher").At("path")
	}
	rules := s.county.Rules()
	cat, known := rules.Categories[in.Category]
	if !known {
		return nil, intake.UnknownCategory(rules, in.Category).At("query.category")
	}
	place := alerts.Place{Grid: in.Grid}
	if in.Grid == "" {
		if in.Lon == 0 && in.Lat == 0 {
			return nil, api.NewProblem(http.StatusUnprocessableEntity, "invalid", "give a place: lon and lat, or a grid", "give one of them").At("query.lon")
		}
		place.Point = &alerts.Point{Lon: in.Lon, Lat: in.Lat}
	}
	place, err := s.county.Locate(place)
	if err != nil {
		return nil, err
	}
	rings := cat.Rings
	if len(rings) == 0 {
		return nil, api.NewProblem(http.StatusUnprocessableEntity, "no_alarm", "incidents of this category have no alarm", "choose a category with an alarm").At("query.category")
	}
	return &forecastOutput{Body: s.responders.Forecast(ctx, api.ForecastQuery{Category: in.Category, Place: place, Rings: rings, Wide: in.Wide})}, nil
}
