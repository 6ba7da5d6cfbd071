package web

import (
	"cmp"
	"context"
	"errors"
	"math"
	"net/http"
	"slices"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/basemap/pmtiles"
	"hivemesh/node/basemap/roads"
	"hivemesh/node/basemap/sectors"
)

const (
	// leastSectors is how many sectors are proposed even if nobody has accepted yet.
	leastSectors = 8
	// bordersTimeout is how long a division may read the map before it goes by compass.
	bordersTimeout = 2 * time.Second
)

const divisionDoc = "Proposes sectors for a search, along the base map's roads and waterways, or by compass where there are none. For the alarm's leader " +
	"and the desk. Nothing changes: send `outlines` and `drop` as one event of kind `sectors_drawn`, unless `outlines` is empty."

type divisionInput struct {
	ID     alerts.IncidentID `path:"id" maxLength:"64"`
	How    string            `query:"how" enum:"anew,more,split" doc:"anew (the default): replace the free sectors; more: keep all and add the next ground; split: cut one free sector in two"`
	Sector alerts.SectorID   `query:"sector" maxLength:"64" doc:"the sector to split"`
	Count  int               `query:"count" minimum:"0" maximum:"64" doc:"the most sectors wanted; absent: a few more than people are coming, at least 8"`
	Around string            `query:"around" maxLength:"60" example:"116.5,39.32" doc:"longitude,latitude in WGS-84; absent: the latest sighting"`
}

// Division is a proposal of sectors. It fits into one event of kind sectors_drawn.
type Division struct {
	Outlines []alerts.Outline  `json:"outlines" nullable:"false" doc:"the likeliest first; empty: nothing is left to divide"`
	Drop     []alerts.SectorID `json:"drop" nullable:"false" doc:"the free sectors that these replace"`
	By       string            `json:"by" enum:"map,compass" doc:"map: some of the new borders follow roads or waterways"`
	Radius   int               `json:"radius" doc:"metres within which all ground then has a sector; 0 for a split"`
	Ring     int               `json:"ring" doc:"the radius of the whole ring now, in metres"`
}

type divisionOutput struct{ Body Division }

func (s *teamServer) division(ctx context.Context, c *call, in *divisionInput) (*divisionOutput, error) {
	i, t, err := s.team(c, in.ID)
	if err != nil {
		return nil, err
	}
	if r := s.county.Rules(); !r.Directs(c.who.Subject, i) || !r.SeesTeam(c.who.Subject, i) {
		return nil, &alerts.Denied{Reason: "only the alarm's leader or the desk may divide the ring"}
	}
	search, err := s.searchOf(i, t, in)
	if err != nil {
		return nil, err
	}
	drop, kept := replaced(t, in)
	if in.How == "split" && len(drop) == 0 {
		return nil, api.NewProblem(http.StatusConflict, "not_free", "the alarm has no such free sector", "choose a sector that nobody searches or has searched").At("query.sector")
	}
	select {
	case s.dividing <- struct{}{}:
		defer func() { <-s.dividing }()
	case <-ctx.Done():
		return nil, ctx.Err()
	}
	var d sectors.Division
	if search.Kept = kept; in.How != "split" {
		d = sectors.Divide(search, s.borders(ctx))
	} else if numbersLeft(t) >= 2 {
		d = sectors.Split(drop[0].Outline, search, s.borders(ctx))
	}
	return &divisionOutput{Body: newDivision(d, drop, search.Ring)}, nil
}

func newDivision(d sectors.Division, drop []alerts.Sector, ring float64) Division {
	out := Division{Outlines: append([]alerts.Outline{}, d.Outlines...), Drop: []alerts.SectorID{}, By: "compass", Radius: int(math.Round(d.Radius/10)) * 10, Ring: int(math.Round(ring))}
	if d.ByMap {
		out.By = "map"
	}
	if len(d.Outlines) > 0 {
		for _, one := range drop {
			out.Drop = append(out.Drop, one.ID)
		}
	}
	return out
}

func numbersLeft(t *alerts.Team) int { return alerts.MaxSectors - t.NextNumber() + 1 }

// searchOf returns where to divide, and into how many sectors.
func (s *teamServer) searchOf(i *alerts.Incident, t *alerts.Team, in *divisionInput) (sectors.Search, error) {
	chase := s.county.Rules().ChaseOf(i)
	if chase == nil {
		return sectors.Search{}, api.NewProblem(http.StatusConflict, "no_chase", "nobody is looked for in this incident, or its place is unknown", "there is no ring to divide").At("path.id")
	}
	coming := i.Coming()
	search := sectors.Search{
		Around: chase.From.At, Ring: chase.Radius(s.now()), Travel: chase.Travel, Heading: chase.From.Heading,
		Count: min(cmp.Or(in.Count, max(leastSectors, coming+2+coming/8)), numbersLeft(t)),
	}
	if in.Around == "" {
		return search, nil
	}
	at, err := parsePoint(in.Around, "query.around")
	if err == nil && s.county.Territory().FarFromCounty(at) {
		err = api.NewProblem(http.StatusUnprocessableEntity, "no_place", "the place lies far from the county", "write longitude before latitude").At("query.around")
	}
	search.Around, search.Heading = at, ""
	return search, err
}

// replaced returns the sectors that a division removes, and the ground of all others.
func replaced(t *alerts.Team, in *divisionInput) (drop []alerts.Sector, kept []alerts.Outline) {
	for _, one := range slices.Backward(t.Sectors) { // of too many, the likeliest stay
		if one.Free() && in.How != "more" && (in.How != "split" || one.ID == in.Sector) && len(drop) < alerts.MaxSectorsDropped {
			drop = append(drop, one)
		} else {
			kept = append(kept, one.Outline)
		}
	}
	slices.Sort(kept) // stations may have learnt of them in different orders
	return drop, kept
}

// borders returns the lines of the base map that screens draw. A map that cannot be read has none.
func (s *teamServer) borders(ctx context.Context) sectors.Map {
	return func(middle alerts.Point, metres float64) []roads.Border {
		m := s.maps.BaseMap()
		if m != nil && !m.Here {
			m = m.Before
		}
		if m == nil {
			return nil
		}
		found, err := s.readBorders(ctx, m, middle, metres)
		if err != nil && !errors.Is(err, roads.ErrNoRoads) && ctx.Err() == nil {
			s.log.Warn("base map is unusable for sectors; dividing by compass", zap.Error(err))
		}
		return found
	}
}

func (s *teamServer) readBorders(ctx context.Context, m *api.MapView, middle alerts.Point, metres float64) ([]roads.Border, error) {
	f, err := s.maps.OpenMap(m.ID)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	a, err := pmtiles.Open(f, m.Bytes)
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeout(ctx, bordersTimeout)
	defer cancel()
	return roads.Borders(ctx, a, m.Datum, middle, metres)
}
