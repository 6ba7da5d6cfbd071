package web

import (
	"context"
	"net/http"

	"hivemesh/alerts"
)

// Forecast is how many people an alarm would reach, and how many of them would come.
type Forecast struct {
	Rings    []RingForecast `json:"rings"`
	Asked    int            `json:"asked" doc:"stations asked for their connected people, including this one"`
	Answered int            `json:"answered" doc:"stations that answered in time"`
	Alarms   int            `json:"alarms" doc:"number of past alarms of the category that accept is based on"`
	Hours    bool           `json:"hours,omitempty" doc:"only alarms at this time of day were used"`
	Within   float64        `json:"within" doc:"accept counts acceptances within this many seconds"`
}

// RingForecast is the forecast for everybody within one ring.
type RingForecast struct {
	Ring      float64 `json:"ring" doc:"radius in metres"`
	People    int     `json:"people" doc:"registered people whom the alarm would call"`
	Reachable int     `json:"reachable" doc:"of these, on duty with a connected device, and not working on another alarm"`
	Accept    *int    `json:"accept,omitempty" doc:"of these, how many are expected to accept; absent: too few past alarms"`
}

// ForecastQuery is the alarm that a forecast is for.
type ForecastQuery struct {
	Category string
	Place    alerts.Place
	Rings    []float64
	Wide     bool // as for a wave that calls the public as well
}

type forecastInput struct {
	Category string  `query:"category" required:"true" maxLength:"40"`
	Lon      float64 `query:"lon" minimum:"-180" maximum:"180"`
	Lat      float64 `query:"lat" minimum:"-90" maximum:"90"`
	Grid     string  `query:"grid" maxLength:"64" doc:"instead of lon and lat"`
	Wide     bool    `query:"wide" doc:"as if the public were called as well"`
}

type forecastOutput struct{ Body Forecast }

// forecast is for dispatchers, before they widen an alarm.
func (s *Server) forecast(ctx context.Context, c *call, in *forecastInput) (*forecastOutput, error) {
	if !c.who.Dispatches() {
		return nil, problem(http.StatusForbidden, "forbidden", "only dispatchers may forecast an alarm", "ask a dispatcher").at("path")
	}
	rules := s.station.Rules()
	cat, known := rules.Categories[in.Category]
	if !known {
		return nil, unknownCategory(rules, in.Category).at("query.category")
	}
	place := alerts.Place{Grid: in.Grid}
	if in.Grid == "" {
		if in.Lon == 0 && in.Lat == 0 {
			return nil, problem(http.StatusUnprocessableEntity, "invalid", "give a place: lon and lat, or a grid", "give one of them").at("query.lon")
		}
		place.Point = &alerts.Point{Lon: in.Lon, Lat: in.Lat}
	}
	place, err := s.station.Locate(place)
	if err != nil {
		return nil, err
	}
	rings := cat.Rings
	if len(rings) == 0 {
		return nil, problem(http.StatusUnprocessableEntity, "no_alarm", "incidents of this category have no alarm", "choose a category with an alarm").at("query.category")
	}
	return &forecastOutput{Body: s.station.Forecast(ctx, ForecastQuery{in.Category, place, rings, in.Wide})}, nil
}

// Reachable counts, for each ring, the connected people on duty whom the alarm would call. People working on another
// alarm are not counted.
func (s *Server) Reachable(a ForecastQuery) []int {
	h := s.hub
	out := make([]int, len(a.Rings))
	rules, bound := h.station.Rules(), alerts.BusyOnAlarms(h.station.Open())
	h.mu.Lock()
	defer h.mu.Unlock()
	for who, socks := range h.people {
		if bound[who] {
			continue
		}
		for k, ring := range a.Rings {
			for _, sock := range socks {
				if rules.WouldCall(a.Category, a.Place, alerts.Wave{Ring: ring, Wide: a.Wide}, sock.listener()) {
					out[k]++
					break
				}
			}
		}
	}
	return out
}
