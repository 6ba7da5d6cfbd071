package lists

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"

	"hivemesh/alerts"
	"hivemesh/node/internal/office/territoryfile"
	"hivemesh/node/sheet"
)

// streets finds the streets of people's villages, and drafts those that the territory lacks.
type streets struct {
	*vocabulary
	existing map[streetKey][]string // ids
	drafts   map[streetKey]*alerts.Area
	villages map[alerts.StationID]homeVillage
}

type streetKey struct {
	village *alerts.Area
	name    string
}

// homeVillage is the part of the territory whose streets the people of a home can have.
type homeVillage struct {
	area *alerts.Area // nil: the home has none
	grid *alerts.Area // for new streets: the one in which the home lies, or else the first
}

func (v homeVillage) key(street string) streetKey {
	street = squeezed(street)
	if v.area != nil {
		street = cmp.Or(strings.TrimPrefix(street, squeezed(v.area.Name)), street)
	}
	return streetKey{v.area, street}
}

func newStreets(v *vocabulary) *streets {
	s := &streets{vocabulary: v, existing: map[streetKey][]string{}, drafts: map[streetKey]*alerts.Area{}, villages: map[alerts.StationID]homeVillage{}}
	for k := range v.territory.Areas {
		if a := &v.territory.Areas[k]; a.Kind == alerts.AreaStreet && v.territory.VillageAround(a) != nil {
			key := homeVillage{area: v.territory.VillageAround(a)}.key(a.Name)
			s.existing[key] = append(s.existing[key], a.ID)
		}
	}
	return s
}

func (s *streets) village(home alerts.StationID) homeVillage {
	if v, ok := s.villages[home]; ok {
		return v
	}
	t, station := s.territory, s.homes.byID[string(home)]
	var here *alerts.Area
	if station.at != nil {
		here = t.AreaAt(*station.at)
	}
	v := homeVillage{area: cmp.Or(t.VillageAround(here), villageCalled(t, s.areas, station))}
	for _, g := range t.Grids() {
		if t.VillageAround(g) == v.area && (g == here || v.grid == nil) {
			v.grid = g
		}
	}
	v.grid = cmp.Or(v.grid, v.area)
	s.villages[home] = v
	return v
}

// find returns the ids of the streets of a home's village that have this name, with or without that of the village.
func (s *streets) find(home alerts.StationID, name string) []string {
	return s.existing[s.village(home).key(name)]
}

// draft returns a new street of a home's village. It lies in the given area if that is a grid of the village.
func (s *streets) draft(home alerts.StationID, name, area string) (*alerts.Area, error) {
	v := s.village(home)
	key := v.key(name)
	if street := s.drafts[key]; street != nil {
		return street, nil
	}
	if _, err := sheet.Name(name); err != nil || !mayRemember(name, nil) || slices.Contains([]string{"全村", "全部"}, name) {
		return nil, alerts.Mistakef("它不像街名，请改写。", "it does not look like the name of a street")
	}
	if v.grid == nil || v.grid.Centre == nil {
		return nil, alerts.Mistakef("要添加街巷，请先在“辖区”里上传这个村的边界。", "to add streets, first upload the village's outline")
	}
	if own := s.territory.Area(area); own != nil && own.Kind == alerts.AreaGrid && s.territory.VillageAround(own) == v.area {
		v.grid = own
	}
	// A preview and its import agree on this id, and no street that was renamed or removed has had it.
	sum := sha256.Sum256(fmt.Appendf(nil, "%d %q %q", s.territory.Version, v.area.ID, key.name))
	street := territoryfile.NamedStreet(fmt.Sprintf("street-%x", sum[:6]), key.name, v.grid)
	s.drafts[key], s.areas.labels[street.ID] = &street, v.area.Name+key.name
	return &street, nil
}
