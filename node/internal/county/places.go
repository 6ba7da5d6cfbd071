package county

import (
	"cmp"
	"errors"
	"strings"
	"unicode/utf8"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// Locate adds the centre to a place given by its area, and the area to one given by coordinates.
func (c *County) Locate(p alerts.Place) (alerts.Place, error) {
	t := c.Territory()
	if p.Point == nil {
		p, _ = t.ResolveLandmark(p, "")
	}
	named := t.Area(p.Grid)
	if named != nil && named.Kind == alerts.AreaStreet { // an incident counts for its grid
		if p.Grid, p.Words = named.Parent, cmp.Or(p.Words, t.StreetName(named)); named.OnlyNamed() {
			return c.Locate(p)
		}
	} else if named != nil {
		p.Grid = named.ID
	}
	if p.Point == nil && named != nil && (named.Bordered() || t.VillageAround(named) != nil) {
		whole := t.Circle(named)
		p.Point, p.Radius = whole.Point, whole.Radius
	} else if p.Point != nil && p.Point.Check() == nil {
		in := t.AreaOf(alerts.Place{Point: p.Point})
		if t.Undivided(in) && (p.Grid == "" || in.Parent == p.Grid && t.IsVillage(named) && p.Radius < named.Radius) {
			p.Grid, named = in.ID, in
		}
	}
	switch {
	case p.Grid != "" && (named == nil || p.Point == nil):
		var known []string
		for _, g := range t.Grids() {
			known = append(known, g.ID)
		}
		return p, &api.GridError{Grid: p.Grid, Known: known}
	case p.Point == nil:
		return p, errors.New("a place needs lon and lat, or a grid")
	}
	return p, p.Point.Check()
}

// Agreed returns the territory as every station reads it: without what only the list of stations has, until all know that.
func (c *County) Agreed() *alerts.Territory {
	if c.Understands(alerts.FormatNames) {
		return c.Territory()
	}
	return c.tree.Load().stored
}

// Recordable returns a place as an event may have it. While some station does not know areas without a border, its words name such
// a village.
func (c *County) Recordable(p alerts.Place) alerts.Place {
	t := c.Territory()
	a := t.Area(p.Grid)
	if !a.Unbordered() || c.Understands(alerts.FormatNames) {
		return p
	}
	name := t.VillageAround(a).Name
	words := strings.TrimSpace(name + " " + p.Words)
	if p.Grid = ""; !strings.Contains(p.Words, name) && utf8.RuneCountInString(words) <= alerts.MaxPlaceWords {
		p.Words = words
	}
	return p
}

// MayName says why a document or a role cannot name these areas of t yet; nil: it can.
func (c *County) MayName(t *alerts.Territory, areas ...string) error {
	for _, id := range areas {
		a := t.Area(id)
		if a == nil || a.Bordered() || !a.Unbordered() && (t != c.Territory() || c.tree.Load().stored.Area(id) != nil) {
			continue
		}
		if older := c.namesOf(c.peer.StationsBelowFormat(alerts.FormatNames)); len(older) > 0 {
			return alerts.Mistakef("“%s”还没有边界，而%s还在用旧版程序，不认识没有边界的区域。请先升级这些站点，或先上传边界",
				"%s has no border, and %s run an older program, which does not know such areas: upgrade them first, or upload the border", a.Name, alerts.SomeStations(older))
		}
		break
	}
	return nil
}

// CellOfPlace returns the cell of the place's township, the home cell if the township has none, and this station's
// own cell if the place is in no known township.
func (c *County) CellOfPlace(p alerts.Place) alerts.CellID {
	township := c.Agreed().Township(p)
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
	t := c.Territory()
	own := t.VillageAround(t.AreaOfStation(c.CurrentHome(station), nil))
	return own != nil && own.ID == t.VillageOf(p)
}
