package territoryfile

import (
	"cmp"
	"slices"

	"hivemesh/alerts"
)

// The county's area in a territory that has none.
const wholeCountyID, wholeCountyName = "county", "全县"

// placeAll gives every area its parent, and settles which villages are grids.
func (m *merger) placeAll() {
	m.promoteVillages()
	now := m.next.Indexed()
	all := byID(now.Areas)
	for k := range now.Areas {
		if a := &now.Areas[k]; a.Kind != alerts.AreaCounty {
			parent := m.parentOf(a, now, all) // it may add an area
			m.next.Areas[k].Parent = parent
		}
	}
	m.settleVillages()
}

// promoteVillages lets the grids of a file lie in villages that were grids themselves so far. settleVillages undoes it for
// those that get none.
func (m *merger) promoteVillages() {
	for k := range m.next.Areas {
		a := &m.next.Areas[k]
		if !m.touched[a.ID] && len(a.Outline) > 0 && levelByName(a.Name) == alerts.AreaVillage && m.standsFor(a, alerts.AreaVillage) {
			a.Kind = alerts.AreaVillage
		}
	}
}

// settleVillages makes a grid of each village without one, since places are given by their grids. The grids of a village that
// was a grid take over its own people.
func (m *merger) settleVillages() {
	all, was, divided := byID(m.next.Areas), byID(m.before.Areas), map[string]bool{}
	wasGrid := func(id string) bool { return was[id] != nil && was[id].Kind == alerts.AreaGrid }
	for _, a := range all {
		if up := all[a.Parent]; a.Kind == alerts.AreaGrid && up != nil && up.Kind == alerts.AreaVillage {
			if divided[up.ID] = true; wasGrid(up.ID) && len(a.People) == 0 {
				a.People = up.People
			}
		}
	}
	for id, a := range all {
		if a.Kind == alerts.AreaVillage && !divided[id] && (m.touched[id] && !m.own || !m.touched[id] && wasGrid(id)) {
			a.Kind = alerts.AreaGrid
		}
	}
}

// parentOf goes by what the file says, then by the outlines, then by the township of the village's station.
func (m *merger) parentOf(a *alerts.Area, t *alerts.Territory, all map[string]*alerts.Area) string {
	at, placed := inner(a)
	if id := m.named(a, at, t, all); id != "" {
		return id
	}
	present := all[a.Parent]
	if present != nil && depth(present.Kind) >= depth(a.Kind) {
		present = nil
	}
	best := present
	for k := range t.Areas {
		up := &t.Areas[k]
		if !placed || !m.mayHold(up, a, present) || len(up.Outline) == 0 || !up.Contains(at) {
			continue
		}
		if best == nil || depth(up.Kind) > depth(best.Kind) || up.Kind == best.Kind && !(best.Contains(at) && (m.touched[best.ID] || !m.touched[up.ID])) {
			best = up
		}
	}
	if (best == nil || best.Kind == alerts.AreaCounty) && m.touched[a.ID] && a.Kind != alerts.AreaTownship {
		if name := m.townshipByStation(a); name != "" {
			return m.township(name)
		}
	}
	switch {
	case best != nil:
		return best.ID
	case !m.touched[a.ID] && a.Kind == alerts.AreaTownship && !slices.ContainsFunc(t.Areas, isCounty):
		return ""
	}
	return m.county()
}

func isCounty(a alerts.Area) bool { return a.Kind == alerts.AreaCounty }

// mayHold reports whether an outline that contains an area makes up its parent.
func (m *merger) mayHold(up, a, present *alerts.Area) bool {
	switch {
	case depth(up.Kind) >= depth(a.Kind):
		return false
	case present != nil && !m.touched[up.ID] && (!m.touched[a.ID] || present.Kind != alerts.AreaCounty):
		return false // outlines in force may be rough, and move nothing that has its place
	case up.Kind == alerts.AreaVillage && a.Kind == alerts.AreaGrid && levelByName(a.Name) == alerts.AreaVillage:
		return m.touched[a.ID] && matchName(up) == matchName(a) // a village is no grid of its neighbour
	}
	return true
}

// named returns the parent that the file gives, by code or by name; "" if it gives none that is of use.
func (m *merger) named(a *alerts.Area, at point, t *alerts.Territory, all map[string]*alerts.Area) string {
	said := m.said[a.ID]
	if said == "" {
		return ""
	}
	id := cmp.Or(m.coded[said], said)
	if up := all[id]; m.own || up != nil && depth(up.Kind) < depth(a.Kind) {
		return id
	}
	if levelByName(said) == alerts.AreaTownship && depth(a.Kind) > depth(alerts.AreaTownship) {
		if a.Kind == alerts.AreaVillage || !slices.ContainsFunc(t.Areas, func(v alerts.Area) bool { return v.Kind == alerts.AreaVillage && v.Contains(at) }) {
			return m.township(said)
		}
		return ""
	}
	for k := range t.Areas {
		up := &t.Areas[k]
		if depth(up.Kind) < depth(a.Kind) && (up.Kind == alerts.AreaTownship || gap(up, a) < 0) && matchName(up) == stem(said, up.Kind) {
			return up.ID
		}
	}
	return ""
}

// townshipByStation returns the township of a station in the area, best of the one that is named after it.
func (m *merger) townshipByStation(a *alerts.Area) (name string) {
	own := matchName(a)
	for _, s := range m.stations {
		if s.Township == "" || gap(a, &alerts.Area{Centre: s.Place}) > apart {
			continue
		}
		if s.village() == own {
			return s.Township
		}
		if name == "" && a.Contains(*s.Place) {
			name = s.Township
		}
	}
	return cmp.Or(name, m.townshipByName(own))
}

// townshipByName returns the township of the village of this name that has no place yet, unless it has namesakes.
func (m *merger) townshipByName(village string) (name string) {
	for _, s := range m.unplaced {
		if s.village() != village {
			continue
		}
		if name != "" && name != s.Township {
			return ""
		}
		name = s.Township
	}
	return name
}

// township returns the id of the township of this name, and adds it without an outline if there is none.
func (m *merger) township(name string) string {
	for k := range m.next.Areas {
		if a := &m.next.Areas[k]; a.Kind == alerts.AreaTownship && matchName(a) == stem(name, a.Kind) {
			return a.ID
		}
	}
	return m.added(alerts.Area{ID: name, Name: name, Kind: alerts.AreaTownship, Parent: m.county()})
}

func (m *merger) county() string {
	if k := slices.IndexFunc(m.next.Areas, isCounty); k >= 0 {
		return m.next.Areas[k].ID
	}
	return m.added(alerts.Area{ID: wholeCountyID, Name: wholeCountyName, Kind: alerts.AreaCounty})
}

func (m *merger) added(a alerts.Area) string {
	a.ID = m.freeID(a.ID)
	m.touched[a.ID], m.next.Areas = true, append(m.next.Areas, a)
	return a.ID
}
