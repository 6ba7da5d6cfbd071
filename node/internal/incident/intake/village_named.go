package intake

import (
	"cmp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"hivemesh/alerts"
)

// villageNamed returns the village or grid that the words of a place name, or nil. The first name counts, then the longest, and
// of namesakes the nearest to from.
func villageNamed(t *alerts.Territory, words string, from alerts.Point) *alerts.Area {
	said := strings.Join(strings.Fields(words), "")
	for k := range t.Areas {
		// A township is often named after one of its villages.
		if a := &t.Areas[k]; a.Kind == alerts.AreaTownship {
			said = strings.ReplaceAll(said, a.Name, "")
		}
	}
	var named []*alerts.Area
	for k := range t.Areas {
		if a := &t.Areas[k]; (a.Kind == alerts.AreaVillage || a.Kind == alerts.AreaGrid) && a.Centre != nil && nameAt(said, a.Name) >= 0 {
			named = append(named, a)
		}
	}
	if len(named) == 0 {
		return nil
	}
	return slices.MinFunc(named, func(a, b *alerts.Area) int {
		return cmp.Or(nameAt(said, a.Name)-nameAt(said, b.Name), len(b.Name)-len(a.Name), cmp.Compare(a.Centre.Distance(from), b.Centre.Distance(from)))
	})
}

// nameAt returns where a village's name stands in said, or -1. Without its 村 it counts only alone or before a number: 张永3组 is
// an address, 张永家 is somebody's house.
func nameAt(said, name string) int {
	stem := strings.TrimSuffix(name, "村")
	if utf8.RuneCountInString(name) < 2 {
		return -1
	}
	if rest, ok := strings.CutPrefix(said, stem); ok && utf8.RuneCountInString(stem) > 1 {
		if next, _ := utf8.DecodeRuneInString(rest); rest == "" || unicode.IsDigit(next) {
			return 0
		}
	}
	return strings.Index(said, name)
}

// placeInVillage places a report whose words name another village than its station's: at a landmark, or else in the middle.
func placeInVillage(t *alerts.Territory, given, station alerts.Place) (alerts.Place, bool) {
	if station.Point == nil || given.Words == station.Words {
		return given, false
	}
	a := villageNamed(t, given.Words, *station.Point)
	if a == nil || slices.Contains(t.Enclosing(t.Area(station.Grid)), a) {
		return given, false
	}
	if at, ok := t.ResolveLandmark(given, a.ID); ok {
		return at, true
	}
	centre := *a.Centre
	given.Point, given.Radius = &centre, min(t.Circle(a).Radius, alerts.MaxReporterRadius)
	return given, true
}
