package conceal

import (
	"math"
	"reflect"
	"slices"

	"hivemesh/alerts"
)

const (
	// leastRadius is the radius of a village that the territory gives none, in metres.
	leastRadius = 300
	// lattice is how finely a place is given in a county that has no grids, in degrees: about 2 km.
	lattice = 0.02
	// ringStep is what a ring is rounded up to, in metres.
	ringStep = 1000
)

// Places returns a copy of b in which each place is its village, hiding the real one. The caller must detach the
// texts. A place at station, which may be nil, stays: the event names its station anyway.
func Places(t *alerts.Territory, b alerts.Body, station *alerts.Point) alerts.Body {
	return MapPlaces(b, func(p alerts.Place) alerts.Place {
		p.Grid, _ = p.Coarse() // it may be copied from an earlier event
		if p.Point == nil || station != nil && *p.Point == *station {
			return p
		}
		return inVillage(t, p)
	})
}

// MapPlaces returns a copy of b with f of each of its places.
func MapPlaces(b alerts.Body, f func(alerts.Place) alerts.Place) alerts.Body {
	body := reflect.New(reflect.TypeOf(b).Elem())
	body.Elem().Set(reflect.ValueOf(b).Elem())
	for field, value := range body.Elem().Fields() {
		if !field.IsExported() {
			continue
		}
		switch p := value.Addr().Interface().(type) {
		case *alerts.Place:
			*p = f(*p)
		case **alerts.Place:
			if *p != nil {
				*p = new(f(**p))
			}
		}
	}
	return body.Interface().(alerts.Body)
}

// inVillage returns a circle around the nearest village that contains p. It names the same village or township as p, so that
// the same people have a say.
func inVillage(t *alerts.Territory, p alerts.Place) alerts.Place {
	area := t.AreaOf(p)
	village := villageAround(t, area)
	if village != nil {
		area = village
	} else {
		village = villageAround(t, t.Nearest(*p.Point))
	}
	out, ok := circleOf(t, village)
	if !ok {
		out.Point = &alerts.Point{Lon: math.Round(p.Point.Lon/lattice) * lattice, Lat: math.Round(p.Point.Lat/lattice) * lattice}
		out.Radius = 2 * ringStep
	}
	if area != nil {
		out.Grid = area.ID
	}
	if *out.Point == *p.Point && out.Grid == p.Grid {
		return p
	}
	out.Radius = max(out.Radius, leastRadius)
	for out.Radius < out.Point.Distance(*p.Point) {
		out.Radius *= 2
	}
	out.Radius = min(out.Radius, alerts.CountyRing)
	return out.Hiding(p)
}

// villageAround returns the village in which an area lies, or nil. A village's only grid stands for it.
func villageAround(t *alerts.Territory, a *alerts.Area) *alerts.Area {
	village := t.VillageAround(a)
	if grids := gridsOf(t, village); len(grids) == 1 && grids[0] == a {
		return a
	}
	return village
}

func gridsOf(t *alerts.Territory, village *alerts.Area) []*alerts.Area {
	if village == nil {
		return nil
	}
	return slices.DeleteFunc(t.GridsIn(village), (*alerts.Area).Unbordered)
}

// circleOf returns the centre and radius of a village, which may be nil or known by its grids alone.
func circleOf(t *alerts.Territory, village *alerts.Area) (alerts.Place, bool) {
	if village != nil && village.Centre != nil {
		return alerts.Place{Point: new(*village.Centre), Radius: village.Radius}, true
	}
	var centres []alerts.Point
	var widest float64
	for _, g := range gridsOf(t, village) {
		centres, widest = append(centres, *g.Centre), max(widest, g.Radius)
	}
	circle, ok := alerts.Surrounding(centres)
	circle.Radius += widest
	return circle, ok
}

// Wave returns a wave around the incident's own place that calls everybody whom w, which has a centre of its own, would call.
func Wave(w alerts.WaveCalled, incident alerts.Point) *alerts.WaveCalled {
	reach := w.Ring + incident.Distance(*w.Around)
	w.Around, w.Ring = nil, min(math.Ceil(reach/ringStep)*ringStep, alerts.CountyRing)
	return &w
}
