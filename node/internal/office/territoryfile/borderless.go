package territoryfile

import (
	"slices"
	"strings"

	"hivemesh/alerts"
)

// A border that comes later goes to the village, grid or street that has had only a name so far, which keeps its id.

// parentName returns the name of the parent that the file gives by code or by name.
func parentName(entries []entry, e *alerts.Area) string {
	if k := slices.IndexFunc(entries, func(up entry) bool { return up.ID == e.Parent }); k >= 0 && e.Parent != "" {
		return entries[k].Name
	}
	return e.Parent
}

// drawsVillage reports whether e is the borderless village of its name: by township, by position, or as the only one so called.
func (m *merger) drawsVillage(entries []entry, e, village *alerts.Area, namesakes int) bool {
	if village.Kind != alerts.AreaVillage || e.Kind != alerts.AreaVillage && e.Kind != alerts.AreaGrid {
		return false
	}
	said, township := parentName(entries, e), m.before.TownshipOf(village)
	switch {
	case township != "" && stem(said, alerts.AreaTownship) == stem(township, alerts.AreaTownship):
		return true
	case village.Centre != nil:
		return gap(e, village) < apart
	}
	return namesakes == 1 && (township == "" || levelByName(said) != alerts.AreaTownship)
}

// matchInVillages completes matches with grids and streets, whose names are only unique within a village.
func (m *merger) matchInVillages(entries []entry, matches []int) {
	if !slices.ContainsFunc(m.next.Areas, func(a alerts.Area) bool { return a.Unbordered() }) {
		return
	}
	for k := range entries {
		e := &entries[k].Area
		if matches[k] >= 0 || depth(e.Kind) < depth(alerts.AreaGrid) || levelByName(e.Name) == alerts.AreaVillage {
			continue
		}
		village := m.villageOf(entries, matches, e)
		if village == nil {
			continue
		}
		name := NameIn(village, e.Name)
		at := slices.IndexFunc(m.before.Areas, func(a alerts.Area) bool {
			return a.Kind == e.Kind && a.Unbordered() && m.before.VillageAround(&a) == village && NameIn(village, a.Name) == name
		})
		if at >= 0 && !slices.Contains(matches, at) {
			matches[k], e.Parent = at, m.before.Areas[at].Parent
		} else if village.Unbordered() && e.Kind == alerts.AreaGrid {
			e.Parent = village.ID
		}
	}
}

// villageOf returns the village in force whose border holds e, in the file or so far, else the one nearby that e is named after or
// that the file gives as its parent. It may be nil.
func (m *merger) villageOf(entries []entry, matches []int, e *alerts.Area) *alerts.Area {
	at, placed := inner(e)
	for k, up := range entries {
		if up.Kind == alerts.AreaVillage && matches[k] >= 0 && placed && up.Contains(at) {
			return &m.before.Areas[matches[k]]
		}
	}
	said := stem(parentName(entries, e), alerts.AreaVillage)
	named := slices.DeleteFunc(m.before.Villages(), func(v *alerts.Area) bool {
		isParent := said != "" && (said == string(v.ListedAs()) || said == matchName(v))
		return !isParent && !strings.HasPrefix(e.Name, without(v.Name, stationEndings)) || gap(e, v) >= apart
	})
	if around := m.before.VillageAround(m.before.AreaAt(at)); m.before.IsVillage(around) || len(named) != 1 {
		return around
	}
	return named[0]
}
