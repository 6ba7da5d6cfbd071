package intake

import (
	"cmp"
	"context"
	"slices"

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

// isSmall reports whether a report is a small matter, which its village is asked to settle.
func (in Intake) isSmall(category string, silent bool, ring float64) bool {
	c := in.station.Rules().Categories[category]
	return len(c.Village) > 0 && !c.Sealed && !silent && ring == 0
}

// villageOf says whose small matter a report is; zero: nobody's, or it is no small matter. from is the reporting station.
func (in Intake) villageOf(b alerts.Raised, from api.StationInfo) (found alerts.VillageFound) {
	// A report that gives no place has its station's. That names no grid, and at a post or an enterprise no village either.
	t, unplaced := in.station.Territory(), standsAt(from, b.Place)
	if !in.isSmall(b.Category, b.Silent, b.Ring) || unplaced && from.Kind != alerts.Village {
		return found
	}
	var listed []alerts.ListedStation
	for _, st := range in.homes() {
		listed = append(listed, alerts.ListedStation{ID: st.ID, Name: st.Name, Kind: st.Kind, Township: st.Township, Place: st.Place})
	}
	grid := t.AreaOf(b.Place)
	village := t.VillageAround(grid)
	if found.Homes = t.HomesOf(b.Place, listed); village == nil && from.Kind == alerts.Village && len(found.Homes) == 0 {
		found.Homes = []alerts.StationID{from.ID}
	}
	if len(found.Homes) > 0 {
		home := in.stationInfo(found.Homes[0])
		found.Name, unplaced = home.Name, unplaced || standsAt(home, b.Place)
	}
	found.Liaison = (village != nil || found.Name != "") && in.hasLiaison(in.station.Rules().Categories[b.Category], b.Place, found.Homes)
	if village == nil {
		return found
	}
	if street := t.StreetOf(b.Place); street != nil {
		grid = t.Area(street.Parent)
	} else if unplaced && grid.Bordered() {
		grid = village
	}
	if found.Name = grid.Name; grid != village {
		found.Workers = in.workersOf(grid.ID)
	}
	return found
}

// inOwnVillage returns the place of a small matter, with the village to which it belongs whatever the reporter's position says.
//
// A worker writes up her own village's matters wherever she stands, unless she names another. Anybody else's position counts if a
// border holds it; otherwise the village that he names, or his own if it is close, is a better guess than the nearest.
func (in Intake) inOwnVillage(by alerts.Subject, home api.StationInfo, r Report, p alerts.Place) alerts.Place {
	t := in.station.Territory()
	here, own := t.VillageAround(t.AreaOf(alerts.Place{Point: p.Point})), ownVillages(t, by)
	namedOr := func(other *alerts.Area) *alerts.Area {
		if named := t.VillageAround(villageNamed(t, p.Words, *p.Point)); t.IsVillage(named) {
			return named
		}
		return other
	}
	village := t.VillageAround(t.Area(p.Grid))
	switch {
	case p.Grid != "" || r.FoundDuring != "":
	case p.Point == nil:
		if len(own) > 0 && home.Kind != alerts.Village {
			village = own[0]
		}
	case len(own) > 0:
		village = namedOr(own[max(0, slices.Index(own, here))])
	case !t.IsVillage(here) || here.Unbordered():
		v := villageWith(t, home.ID)
		if t.IsVillage(here) && (v == nil || !reaches(v, *p.Point) || *here.Centre == *p.Point) { // he has gone there, or chosen it
			v = here
		}
		if v = namedOr(v); v.Unbordered() || here.Unbordered() {
			village = v
		}
	}
	if village == nil || village == here {
		return p
	}
	p.Grid = cmp.Or(p.Grid, village.ID)
	if len(own) > 0 && p.Point != nil && village.Centre != nil && (t.IsVillage(here) || !reaches(village, *p.Point)) {
		p.Point, p.Radius = nil, 0 // where she stands is not where it is
	}
	return p
}

// villageWith returns the village whose station this is, or nil.
func villageWith(t *alerts.Territory, station alerts.StationID) *alerts.Area {
	if v := t.VillageAround(t.AreaOfStation(station, nil)); v != nil && slices.Contains(t.StationsOf(v), station) {
		return v
	}
	return nil
}

// reaches reports whether p may lie in the fields of a village.
func reaches(village *alerts.Area, p alerts.Point) bool {
	const fields = 2_000 // metres
	return village.Centre == nil || village.Centre.Distance(p) <= village.Radius+fields
}

// ownVillages returns the villages of somebody who works in them: that of her home, and those of her grids.
func ownVillages(t *alerts.Territory, by alerts.Subject) (out []*alerts.Area) {
	if by.Dispatches() || !by.Has(alerts.GridWorker, alerts.GridLeader, alerts.VillageCadre, alerts.Informant) {
		return nil
	}
	for _, id := range by.Grids {
		if v := t.VillageAround(t.Area(id)); t.IsVillage(v) {
			out = append(out, v)
		}
	}
	if v := villageWith(t, by.Home); v != nil && (len(out) == 0 || slices.Contains(out, v)) {
		out = slices.Insert(out, 0, v)
	}
	return out
}

func standsAt(st api.StationInfo, at alerts.Place) bool {
	return st.Place != nil && at.Point != nil && *st.Place == *at.Point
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
	in.addVillage(ctx, i.ID, clientID, in.villageOf(now, from), from.ID)
	in.addStreet(ctx, i.ID, clientID, i.RaisedBy, now)
}
