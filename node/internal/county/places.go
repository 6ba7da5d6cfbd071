package county

import (
	"cmp"
	"errors"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// Locate adds the centre to a place given by grid, and the grid to one given by coordinates.
func (c *County) Locate(p alerts.Place) (alerts.Place, error) {
	territory := c.Territory()
	if p.Point == nil {
		p, _ = territory.ResolveLandmark(p, "")
	}
	if p.Grid == "" {
		if p.Point == nil {
			return p, errors.New("a place needs lon and lat, or a grid")
		}
		if err := p.Point.Check(); err != nil {
			return p, err
		}
		if a := territory.AreaAt(*p.Point); a != nil && a.Kind == alerts.AreaGrid {
			p.Grid = a.ID
		}
		return p, nil
	}
	a := territory.Area(p.Grid)
	if a == nil || a.Centre == nil {
		var known []string
		for _, g := range territory.Grids() {
			known = append(known, g.ID)
		}
		return p, &api.GridError{Grid: p.Grid, Known: known}
	}
	if p.Grid = a.ID; a.Kind == alerts.AreaStreet { // an incident counts for its grid
		p.Grid, p.Words = a.Parent, cmp.Or(p.Words, territory.StreetName(a))
		if a.OnlyNamed() {
			return c.Locate(p)
		}
	}
	if p.Point == nil {
		centre := *a.Centre
		p.Point, p.Radius = &centre, a.Radius
	}
	return p, p.Point.Check()
}

// CellOfPlace returns the cell of the place's township, the home cell if the township has none, and this station's
// own cell if the place is in no known township.
func (c *County) CellOfPlace(p alerts.Place) alerts.CellID {
	township := c.Territory().Township(p)
	if cell, ok := c.peer.Directory().CellOfTownship(township); ok {
		return cell
	}
	if township != "" {
		return c.peer.HomeCell()
	}
	return c.peer.OwnCell()
}

// StandsInVillage reports whether a station is in the same village as a place.
func (c *County) StandsInVillage(station alerts.StationID, p alerts.Place) bool {
	s, known := c.File().Place(station)
	if !known {
		return false
	}
	territory := c.Territory()
	in := territory.VillageOf(p)
	return in != "" && in == territory.VillageOf(alerts.Place{Point: &s.Place})
}
