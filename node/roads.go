package node

import (
	"context"
	"errors"
	"math"
	"sync"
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

// Router implements web.Station.
func (n *Node) Router() *roads.Router { return n.router }

// roadLoader loads the roads of the base map for routing.
type roadLoader struct {
	n      *Node
	wake   chan struct{}
	loaded roadSource // what the roads in use were read from
}

// roadSource identifies a map and the territory that selects its relevant part.
type roadSource struct {
	id        alerts.Hash
	territory uint64
}

// startRoads follows the base map until end is called.
func startRoads(n *Node) (end func() error) {
	w := &roadLoader{n: n, wake: make(chan struct{}, 1)}
	ctx, cancel := context.WithCancel(context.Background())
	unwatch := n.view.watch(func(c api.Change) {
		if c.ConfigChanged {
			select {
			case w.wake <- struct{}{}:
			default:
			}
		}
	})
	var ending sync.WaitGroup
	ending.Go(func() { n.router.Run(ctx) })
	ending.Go(func() { w.run(ctx) })
	return func() error {
		unwatch()
		cancel()
		ending.Wait()
		return nil
	}
}

func (w *roadLoader) run(ctx context.Context) {
	first := time.NewTimer(roadsDelay)
	defer first.Stop()
	select {
	case <-first.C:
	case <-ctx.Done():
		return
	}
	for {
		w.update(ctx)
		select {
		case <-w.wake:
		case <-ctx.Done():
			return
		}
	}
}

// update reads the roads again if the map or the territory changed.
func (w *roadLoader) update(ctx context.Context) {
	m := w.n.mapHere()
	if m == nil || m.ID != w.loaded.id {
		w.n.router.SetGraph(nil)
		w.loaded = roadSource{}
	}
	if m == nil {
		return
	}
	if is := (roadSource{m.ID, w.n.Territory().Version}); is != w.loaded && w.read(ctx, m) {
		w.loaded = is
	}
}

// mapHere returns the base map that this station has complete and screens draw, or nil.
func (n *Node) mapHere() *api.MapView {
	now := n.BaseMap()
	if now != nil && !now.Here {
		return now.Before
	}
	return now
}

// read loads a map's roads into the router; false means that it may be retried. A map without roads is valid.
func (w *roadLoader) read(ctx context.Context, m *api.MapView) bool {
	began := time.Now()
	g, err := w.n.readRoads(ctx, m)
	log := w.n.log.Named("roads")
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
	w.n.router.SetGraph(g)
	return true
}

func (n *Node) readRoads(ctx context.Context, m *api.MapView) (*roads.Graph, error) {
	f, err := n.OpenMap(m.ID)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	a, err := pmtiles.Open(f, m.Bytes)
	if err != nil {
		return nil, err
	}
	return roads.Read(ctx, a, m.Datum, n.roadArea(a.Header.Bounds))
}

// roadArea returns the part of the map in which routes are needed: the map may cover a whole province.
func (n *Node) roadArea(of roads.Area) roads.Area {
	const degree = 111_320 // metres of latitude
	in := roads.Area{West: 180, South: 90, East: -180, North: -90}
	add := func(p *alerts.Point, radius float64) {
		if p == nil {
			return
		}
		north := (radius + roadMargin) / degree
		east := north / math.Cos(p.Lat*math.Pi/180)
		in = roads.Area{West: min(in.West, p.Lon-east), South: min(in.South, p.Lat-north), East: max(in.East, p.Lon+east), North: max(in.North, p.Lat+north)}
	}
	for _, a := range n.Territory().Areas {
		add(a.Centre, a.Radius)
	}
	for _, s := range n.Stations() {
		add(s.Place, 0)
	}
	if in.West > in.East {
		return of // neither areas nor stations have a place
	}
	return roads.Area{West: max(in.West, of.West), South: max(in.South, of.South), East: min(in.East, of.East), North: min(in.North, of.North)}
}
