package territoryfile

import (
	"slices"

	"hivemesh/alerts"
)

// A street of which only the name is known has no position of its own. A file of borders neither moves nor removes it, as long
// as its grid stays.

// NamedStreet returns such a street in an area. Within a border it is a circle, which older stations can read.
func NamedStreet(id, name string, in *alerts.Area) alerts.Area {
	const radius = 50 // metres; see alerts.Area.OnlyNamed
	street := alerts.Area{ID: id, Name: name, Kind: alerts.AreaStreet, Parent: in.ID}
	if at, _ := inner(in); in.Bordered() {
		street.Centre, street.Radius = &at, radius
	}
	return street
}

// takeNamedStreets takes out those that the file does not have.
func (m *merger) takeNamedStreets() (out []alerts.Area) {
	m.next.Areas = slices.DeleteFunc(m.next.Areas, func(a alerts.Area) bool {
		named := a.OnlyNamed() && !m.touched[a.ID]
		if named {
			out = append(out, a)
		}
		return named
	})
	return out
}

// putNamedStreets puts them back, each at a point that its parent has now.
func (m *merger) putNamedStreets(streets []alerts.Area) {
	parents := byID(m.next.Indexed().Areas)
	for _, s := range streets {
		up := parents[s.Parent]
		if up == nil {
			continue
		}
		if at, placed := inner(up); placed && s.Bordered() && !up.Reaches(*s.Centre) {
			s.Centre = &at
		}
		m.next.Areas = append(m.next.Areas, s)
	}
}

// drawsStreet reports whether e lies in the village of a street that has only had a name so far.
func (m *merger) drawsStreet(e, street *alerts.Area) bool {
	if !street.OnlyNamed() || e.Centre == nil {
		return false
	}
	village := m.before.VillageAround(street)
	return village != nil && village.Reaches(*e.Centre)
}
