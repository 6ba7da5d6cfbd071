package intake

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"unicode/utf8"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// homes returns the county's villages and stations, with or without a box. Another program's Station may know only its boxes.
func (in Intake) homes() []api.StationInfo {
	if county, ok := in.station.(interface{ Planned() []api.StationInfo }); ok {
		return slices.Concat(in.station.Stations(), county.Planned())
	}
	return in.station.Stations()
}

// villageOf says whose small matter a report is; zero: nobody's, or it is no small matter. from is the reporting station.
// there is false if the place may lie outside that village.
func (in Intake) villageOf(b alerts.Raised, from api.StationInfo) (found alerts.VillageFound, there bool) {
	c, territory := in.station.Rules().Categories[b.Category], in.station.Territory()
	if len(c.Village) == 0 || c.Sealed || b.Silent || b.Ring > 0 {
		return found, false
	}
	// A report that gives no place has its station's. That names no grid, and at a post or an enterprise no village either.
	unplaced := standsAt(from, b.Place)
	if unplaced && from.Kind != alerts.Village {
		return found, false
	}
	var listed []alerts.ListedStation
	for _, st := range in.homes() {
		listed = append(listed, alerts.ListedStation{ID: st.ID, Name: st.Name, Kind: st.Kind, Township: st.Township, Place: st.Place})
	}
	grid := territory.AreaOf(b.Place)
	village := territory.VillageAround(grid)
	found.Homes = territory.HomesOf(b.Place, listed)
	if village == nil {
		found, there = in.withoutBorders(b.Place, found.Homes, from)
		found.Liaison = found.Name != "" && in.hasLiaison(c, b.Place, found.Homes)
		return found, there
	}
	found.Liaison = in.hasLiaison(c, b.Place, found.Homes)
	if street := territory.StreetOf(b.Place); street != nil {
		grid = territory.Area(street.Parent)
	} else if unplaced || len(found.Homes) > 0 && standsAt(in.stationInfo(found.Homes[0]), b.Place) {
		grid = village
	}
	found.Name = grid.Name
	if grid != village {
		found.Workers = in.workersOf(grid.ID)
	}
	return found, true
}

// withoutBorders is villageOf for a place in no village of the territory. The reporter's own village is a better guess than the
// nearest, unless he has chosen that one.
func (in Intake) withoutBorders(at alerts.Place, nearest []alerts.StationID, from api.StationInfo) (_ alerts.VillageFound, there bool) {
	if len(nearest) > 0 {
		if st := in.stationInfo(nearest[0]); from.Kind != alerts.Village || st.ID == from.ID || standsAt(st, at) {
			from, there = st, true
		}
	}
	if from.Kind != alerts.Village {
		return alerts.VillageFound{}, false
	}
	return alerts.VillageFound{Name: from.Name, Homes: []alerts.StationID{from.ID}}, there
}

func standsAt(st api.StationInfo, at alerts.Place) bool {
	return st.Place != nil && at.Point != nil && *st.Place == *at.Point
}

// withVillage begins the words of a place with its village, if it has no grid by which screens could name that.
func withVillage(at alerts.Place, name string) alerts.Place {
	words := strings.TrimSpace(name + " " + at.Words)
	if at.Grid == "" && !strings.Contains(at.Words, name) && utf8.RuneCountInString(words) <= alerts.MaxPlaceWords {
		at.Words = words
	}
	return at
}

func (in Intake) workersOf(grid string) (out []alerts.PersonID) {
	for _, p := range in.station.People() {
		if slices.Contains(p.Grids, grid) && slices.Contains(p.Bounds.Within(p.Roles, alerts.Place{Grid: grid}), alerts.GridWorker) {
			out = append(out, p.ID)
		}
	}
	return out
}

// hasLiaison reports whether the category asks a court's liaison, and the village has one.
func (in Intake) hasLiaison(c alerts.Category, at alerts.Place, homes []alerts.StationID) bool {
	return slices.Contains(c.Villagers(), alerts.CourtLiaison) && slices.ContainsFunc(in.station.People(), func(p alerts.Person) bool {
		who := alerts.Subject{Roles: p.Roles, Grids: p.Grids, Bounds: p.Bounds}
		return p.Has(alerts.CourtLiaison) && (slices.Contains(homes, p.Home) || who.Serves(at, []alerts.Role{alerts.CourtLiaison}))
	})
}

// addVillage adds what was found, if that says more than the incident's home. Without the event the people of that home are
// asked, so a failure is no error.
func (in Intake) addVillage(ctx context.Context, to alerts.IncidentID, clientID string, found alerts.VillageFound, home alerts.StationID) {
	more := found.Liaison || len(found.Workers) > 0 || slices.ContainsFunc(found.Homes, func(s alerts.StationID) bool { return s != home })
	if more && in.station.Understands(alerts.FormatGrids) {
		_ = in.add(ctx, alerts.Subject{}, to, clientID+"/village", &found)
	}
}

// Corrected finds the village and street of an incident again after the desk's correction, whose id is clientID.
func (in Intake) Corrected(ctx context.Context, i *alerts.Incident, clientID string, b *alerts.Corrected) {
	now := alerts.Raised{Category: cmp.Or(b.Category, i.Raised.Category), Place: *cmp.Or(b.Place, &i.Raised.Place)}
	var from api.StationInfo // a new place is the desk's word, and may take the incident from its home
	if b.Place == nil {
		from = in.stationInfo(i.Home())
	}
	found, _ := in.villageOf(now, from)
	in.addVillage(ctx, i.ID, clientID, found, from.ID)
	in.addStreet(ctx, i.ID, clientID, i.RaisedBy, now)
}
