package web

import (
	"math"
	"testing"
)

// Without a map, the route is a straight line, with travel times by role and distance.
func TestTheWayWithoutAMap(t *testing.T) {
	inTown(t, func(t *testing.T, v *town) {
		villager, officer := v.signIn("xinzhuang", "villager"), v.signIn("xinzhuang", "officer")
		for _, c := range []struct {
			token, ask, by  string
			metres, minutes int
		}{
			{villager, "from=116.5,39.32&to=116.52323,39.32811", "foot", 2192, 37},
			{villager, "from=116.5,39.32&to=116.52323,39.32811&by=ride", "ride", 2192, 8},
			{officer, "from=116.5,39.32&to=116.52323,39.32811", "drive", 2192, 4},
			{officer, "from=116.5,39.32&to=116.52323,39.32811&by=foot", "foot", 2192, 37},
			{officer, "from=116.5,39.32&to=116.504,39.32", "drive", 344, 1},
		} {
			var got Route
			v.ask("xinzhuang", request{method: "GET", path: "/v1/way?" + c.ask, token: c.token}).json(t, &got)
			if got.Road || got.By != c.by || math.Abs(float64(got.Metres-c.metres)) > 10 || got.Minutes != c.minutes || len(got.Line) != 2 {
				t.Errorf("%s: %+v", c.ask, got)
			}
		}
		for ask, where := range map[string]string{
			"from=116.5&to=116.5,39.32": "query.from", "from=116.5,39.32&to=39.32,116.5": "query.to", "from=116.5,39.32&to=a,b": "query.to",
			"from=116.5,39.32&to=NaN,39.32": "query.to", "from=116.5,39.32": "query.to", "from=116.5,39.32&to=116.5,39.32&by=boat": "query.by",
		} {
			if p := v.ask("xinzhuang", request{method: "GET", path: "/v1/way?" + ask, token: villager}).problem(t); p.Where != where || p.Status != 422 {
				t.Errorf("%s: %+v", ask, p)
			}
		}
		if p := v.ask("xinzhuang", request{method: "GET", path: "/v1/way?from=116.5,39.32&to=116.5,39.33"}).problem(t); p.Status != 401 {
			t.Errorf("without a session: %+v", p)
		}
	})
}
