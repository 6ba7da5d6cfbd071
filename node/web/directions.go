package web

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"net/http"
	"strconv"
	"strings"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

const (
	// routeTimeout is how long a request may wait for route searches of others. A search takes about 20 ms; without one
	// the answer uses the straight line.
	routeTimeout = 2 * time.Second
	// candidatesTimeout is the same for the list of candidates, which a dispatcher waits for.
	candidatesTimeout = 50 * time.Millisecond
)

const routeDoc = "The shortest route by road on the county's base map. If no road is known, or this station has no map, `road` is false, " +
	"`metres` is the straight line, and `minutes` include an average detour."

type routeInput struct {
	From string `query:"from" required:"true" maxLength:"60" example:"116.5,39.32" doc:"longitude,latitude in WGS-84"`
	To   string `query:"to" required:"true" maxLength:"60" example:"116.52323,39.32811" doc:"longitude,latitude in WGS-84"`
	By   string `query:"by" enum:"foot,ride,drive" doc:"absent: by car for police and dispatchers, otherwise on foot"`
}

// Route is how to get from one place to another.
type Route struct {
	Metres  int          `json:"metres"`
	Minutes int          `json:"minutes"`
	By      string       `json:"by" enum:"foot,ride,drive"`
	Road    bool         `json:"road" doc:"false: estimated from the straight line"`
	Line    [][2]float64 `json:"line" doc:"longitude and latitude in WGS-84; at most 2,000 points"`
}

type routeOutput struct{ Body Route }

// The modes of travel and their names in the API.
var (
	travelModes = map[string]alerts.Travel{"foot": alerts.OnFoot, "ride": alerts.ByETrike, "drive": alerts.ByCar}
	travelNames = map[alerts.Travel]string{alerts.OnFoot: "foot", alerts.ByETrike: "ride", alerts.ByCar: "drive"}
)

func (s *dispatchServer) route(ctx context.Context, c *call, in *routeInput) (*routeOutput, error) {
	from, err := parsePoint(in.From, "query.from")
	if err != nil {
		return nil, err
	}
	to, err := parsePoint(in.To, "query.to")
	if err != nil {
		return nil, err
	}
	by := cmp.Or(in.By, travelNames[alerts.TravelFor(c.who.Roles, from.Distance(to))])
	ctx, cancel := context.WithTimeout(ctx, routeTimeout)
	defer cancel()
	found := s.responders.Router().Search(ctx, to, travelModes[by])
	metres, needs, road := s.county.Rules().Route(found, travelModes[by], from, to)
	line := []alerts.Point{from, to}
	if road {
		line = found.Line(from)
	}
	out := Route{Metres: int(math.Round(metres)), Minutes: int(math.Ceil(needs.Minutes())), By: by, Road: road, Line: make([][2]float64, len(line))}
	for k, p := range line {
		out.Line[k] = [2]float64{round(p.Lon), round(p.Lat)}
	}
	return &routeOutput{Body: out}, nil
}

// round drops digits below one metre.
func round(degrees float64) float64 { return math.Round(degrees*1e5) / 1e5 }

// parsePoint reads "longitude,latitude".
func parsePoint(text, where string) (p alerts.Point, err error) {
	lon, lat, ok := strings.Cut(text, ",")
	if ok {
		var errs [2]error
		p.Lon, errs[0] = strconv.ParseFloat(strings.TrimSpace(lon), 64)
		p.Lat, errs[1] = strconv.ParseFloat(strings.TrimSpace(lat), 64)
		ok = errs == [2]error{} && p.Check() == nil
	}
	if !ok {
		return p, api.NewProblem(http.StatusUnprocessableEntity, "invalid", fmt.Sprintf("%q is not a place", text), "write longitude and latitude in degrees, as 116.5,39.32").At(where)
	}
	return p, nil
}
