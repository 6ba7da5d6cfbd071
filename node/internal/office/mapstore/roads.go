package mapstore

import (
	"context"
	"errors"
	"math"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/basemap/pmtiles"
	"hivemesh/node/basemap/roads"
)

const (
	// roadsDelay postpones reading the roads after a start: alarms and records come first.
	roadsDelay = 3 * time.Second
	// roadMargin is how far around the county's areas and stations roads are read, in metres: a route may lead
	// through a neighbouring county.
	roadMargin = 5_000
)

// Router searches routes on the base map; without a map it finds none.
func (lib *Library) Router() *roads.Router { return lib.router }

// roadSource identifies a map and the territory that selects its relevant part.
type roadSource struct {
	id        alerts.Hash
	territory uint64
}

// keepRoads loads the roads of the base map for routing, until ctx ends.
func (lib *Library) keepRoads(ctx context.Context) {
	first := time.NewTimer(roadsDelay)
	defer first.Stop()
	select {
	case <-first.C:
	case <-ctx.Done():
		return
	}
	for {
		lib.updateRoads(ctx)
		select {
		case <-lib.roadsWake:
		case <-ctx.Done():
			return
		}
	}
}

// updateRoads reads the roads again if the map or the territory changed.
func (lib *Library) updateRoads(ctx context.Context) {
	here := lib.mapHere()
	if here == nil || here.ID != lib.loaded.id {
		lib.router.SetGraph(nil)
		lib.loaded = roadSource{}
	}
	if here == nil {
		return
	}
	if is := (roadSource{here.ID, lib.county.Territory().Version}); is != lib.loaded && lib.loadRoads(ctx, here) {
		lib.loaded = is
	}
}

// mapHere returns the base map that this station has complete and screens draw, or nil.
func (lib *Library) mapHere() *api.MapView {
	now := lib.BaseMap()
	if now != nil && !now.Here {
		return now.Before
	}
	return now
}

// loadRoads loads a map's roads into the router; false means that it may be retried. A map without roads is valid.
func (lib *Library) loadRoads(ctx context.Context, here *api.MapView) bool {
	began := time.Now()
	g, err := lib.readRoads(ctx, here)
	log := lib.log.Named("roads")
	switch {
	case ctx.Err() != nil:
		return false
	case errors.Is(err, roads.ErrNoRoads):
		log.Info("base map has no roads; routes use straight-line distance")
	case err != nil:
		log.Warn("roads of the base map are unusable; routes use straight-line distance", zap.Error(err))
		return errors.Is(err, roads.ErrTooMany)
	default:
		junctions, points := g.Size()
		log.Info("road graph loaded", zap.Int("junctions", junctions), zap.Int("points", points), zap.Duration("took", time.Since(began)))
	}
	lib.router.SetGraph(g)
	return true
}

func (lib *Library) readRoads(ctx context.Context, here *api.MapView) (*roads.Graph, error) {
	f, err := lib.OpenMap(here.ID)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	a, err := pmtiles.Open(f, here.Bytes)
	if err != nil {
		return nil, err
	}
	return roads.Read(ctx, a, here.Datum, lib.roadArea(a.Header.Bounds))
}

// roadArea returns the part of the map in which routes are needed: the map may cover a whole province.
func (lib *Library) roadArea(of roads.Area) roads.Area {
	in := lib.countyArea(roadMargin)
	if in == (roads.Area{}) {
		return of
	}
	return roads.Area{West: max(in.West, of.West), South: max(in.South, of.South), East: min(in.East, of.East), North: min(in.North, of.North)}
}

// countyArea returns the rectangle around the county's areas and stations, with a margin in metres. It is zero if none of them
// has a place.
func (lib *Library) countyArea(margin float64) roads.Area {
	const degree = 111_320 // metres of latitude
	in := roads.Area{West: 180, South: 90, East: -180, North: -90}
	add := func(p *alerts.Point, radius float64) {
		if p == nil {
			return
		}
		north := (radius + margin) / degree
		east := north / math.Cos(p.Lat*math.Pi/180)
		in = roads.Area{West: min(in.West, p.Lon-east), South: min(in.South, p.Lat-north), East: max(in.East, p.Lon+east), North: max(in.North, p.Lat+north)}
	}
	for _, a := range lib.county.Territory().Areas {
		add(a.Centre, a.Radius)
	}
	for _, s := range lib.placed() {
		add(&s.at, 0)
	}
	if in.West > in.East {
		return roads.Area{}
	}
	return in
}
