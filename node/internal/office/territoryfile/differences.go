package territoryfile

import (
	"reflect"
	"slices"
	"strings"

	"hivemesh/alerts"
)

// mostNamed is how many names one line gives.
const mostNamed = 8

// Differences says what changed between two territories, one line for each kind of change, with a count and the first
// names. Areas are the same if their ids are, or else their names, levels and places. nil counts as a territory without areas.
func Differences(before, after *alerts.Territory) []alerts.Text {
	d := compare(before, after)
	var out []alerts.Text
	for _, line := range []struct {
		zh, en string
		names  []string
	}{
		{"新增 %d 个区域：%s", "areas added (%d): %s", d.added},
		{"删除 %d 个区域：%s", "areas removed (%d): %s", d.removed},
		{"%d 个区域换了代码：%s", "areas with another id (%d): %s", d.recoded},
		{"%d 个区域改名：%s", "areas renamed (%d): %s", d.renamed},
		{"%d 个区域的边界有变：%s", "areas redrawn (%d): %s", d.redrawn},
		{"%d 个区域的上级或级别有变：%s", "areas with another parent or level (%d): %s", d.moved},
		{"%d 个区域的负责人有变：%s", "areas with other people of their own (%d): %s", d.staffed},
		{"新增 %d 个地标：%s", "landmarks added (%d): %s", d.marksAdded},
		{"删除 %d 个地标：%s", "landmarks removed (%d): %s", d.marksRemoved},
		{"%d 个地标有变：%s", "landmarks changed (%d): %s", d.marksChanged},
	} {
		if len(line.names) > 0 {
			out = append(out, alerts.Textf(line.zh, line.en, len(line.names), some(line.names)))
		}
	}
	for _, n := range d.nearby {
		out = append(out, n.lines()...)
	}
	return out
}

// difference holds names.
type difference struct {
	added, removed, recoded, renamed, redrawn, moved, staffed []string
	marksAdded, marksRemoved, marksChanged                    []string
	nearby                                                    []nearbyDifference
}

func compare(before, after *alerts.Territory) (d difference) {
	if before == nil {
		before = &alerts.Territory{}
	}
	if after == nil {
		after = &alerts.Territory{}
	}
	was, now := byID(before.Areas), byID(after.Areas)
	pairRecoded(before, after, was, now)
	kept := func(differs func(old, a *alerts.Area) bool) []*alerts.Area {
		return areasWhere(after, func(a *alerts.Area) bool { return was[a.ID] != nil && differs(was[a.ID], a) })
	}
	d.added = names(areasWhere(after, func(a *alerts.Area) bool { return was[a.ID] == nil }))
	d.removed = names(areasWhere(before, func(a *alerts.Area) bool { return now[a.ID] == nil }))
	d.recoded = names(kept(func(old, a *alerts.Area) bool { return old.ID != a.ID }))
	for _, a := range kept(func(old, a *alerts.Area) bool { return old.Name != a.Name }) {
		d.renamed = append(d.renamed, was[a.ID].Name+" → "+a.Name)
	}
	d.redrawn = names(kept(func(old, a *alerts.Area) bool { return !sameShape(old, a) }))
	d.moved = names(kept(func(old, a *alerts.Area) bool { return old.Parent != a.Parent || old.Kind != a.Kind }))
	d.staffed = names(kept(func(old, a *alerts.Area) bool { return !slices.Equal(old.People, a.People) }))
	d.marksAdded, d.marksChanged = marksNotIn(after.Landmarks, before.Landmarks)
	d.marksRemoved, _ = marksNotIn(before.Landmarks, after.Landmarks)
	d.nearby = compareNearby(before.Landmarks, after.Landmarks)
	return d
}

// pairRecoded enters each area that only got another id under both of its ids.
func pairRecoded(before, after *alerts.Territory, was, now map[string]*alerts.Area) {
	gone := map[string][]*alerts.Area{}
	for k := range before.Areas {
		if old := &before.Areas[k]; now[old.ID] == nil {
			gone[old.Name] = append(gone[old.Name], old)
		}
	}
	for k := range after.Areas {
		a := &after.Areas[k]
		for _, old := range gone[a.Name] {
			if _, near := nearness(a, old); near && old.Kind == a.Kind && was[a.ID] == nil && now[old.ID] == nil {
				was[a.ID], now[old.ID] = old, a
			}
		}
	}
}

func byID(areas []alerts.Area) map[string]*alerts.Area {
	out := make(map[string]*alerts.Area, len(areas))
	for k := range areas {
		out[areas[k].ID] = &areas[k]
	}
	return out
}

// areasWhere leaves out a grid that is listed already as the village of the same name.
func areasWhere(t *alerts.Territory, is func(*alerts.Area) bool) (out []*alerts.Area) {
	all := byID(t.Areas)
	for k := range t.Areas {
		a := &t.Areas[k]
		if up := all[a.Parent]; is(a) && (up == nil || up.Name != a.Name || !is(up)) {
			out = append(out, a)
		}
	}
	return out
}

func names(areas []*alerts.Area) (out []string) {
	for _, a := range areas {
		out = append(out, a.Name)
	}
	return out
}

func sameShape(a, b *alerts.Area) bool {
	if len(a.Outline)+len(b.Outline) > 0 {
		return reflect.DeepEqual(a.Outline, b.Outline)
	}
	return reflect.DeepEqual(a.Centre, b.Centre) && a.Radius == b.Radius
}

// marksNotIn returns the landmarks whose name the others lack, and those that they have differently.
func marksNotIn(marks, others []alerts.Landmark) (lacking, different []string) {
	same, named := map[alerts.Landmark]bool{}, map[string]bool{}
	for _, m := range others {
		same[m], named[m.Name] = true, true
	}
	for _, m := range marks {
		if m.NearbyKind() != "" {
			continue // these are counted by kind
		} else if !named[m.Name] {
			lacking = append(lacking, m.Name)
		} else if !same[m] {
			different = append(different, m.Name)
		}
	}
	return lacking, different
}

// some lists the first names.
func some(names []string) alerts.Text {
	first := names[:min(len(names), mostNamed)]
	out := alerts.Text{Zh: strings.Join(first, "、"), En: strings.Join(first, ", ")}
	if len(first) < len(names) {
		return alerts.Textf("%s等", "%s and others", out)
	}
	return out
}
