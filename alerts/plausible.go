package alerts

import (
	"errors"
	"fmt"
	"slices"
	"strings"
)

// CountyReference is what is known about the county, to check a new map against.
type CountyReference struct {
	Places []Landmark          // stations with their names
	Before *Territory          // the active territory
	Person func(PersonID) bool // whether a person exists; nil: unknown
}

// CheckPlausible refuses a map that is valid but surely a mistake. It is called for new maps only; the active one
// stays. If k is nil, only the map itself is checked. Errors wrap ErrTerritory.
func (t *Territory) CheckPlausible(k *CountyReference) error {
	var p problems
	for i := range t.Areas {
		a := &t.Areas[i]
		if a.Centre != nil {
			p.checkLocation(Textf("“%[3]s”", "feature %q (%s %s)", a.ID, a.Kind, a.Name), *a.Centre)
		}
		p.inArea(len(a.Outline) == 0 && a.Bordered() && a.Radius < leastRing, a,
			"半径只有 %v 米，太小了：一公里请写 1000", "a radius of %v metres is too small: write 1000 for a kilometre", a.Radius)
		if k != nil && k.Person != nil {
			for _, who := range a.People {
				p.inArea(!k.Person(who), a, "负责人 %s 不是本县的人员，请从文件里去掉", "%s is not a person of the county: use the ids shown by hive people", who)
			}
		}
	}
	for _, l := range t.Landmarks {
		p.checkLocation(Textf("地标“%s”", "landmark %s", l.Name), l.Point)
	}
	if k != nil && len(p) == 0 {
		p.checkDatum(t, k)
	}
	if len(p) > maxErrors {
		p = append(p[:maxErrors:maxErrors], Mistakef("另有 %d 处", "and %d more", len(p)-maxErrors))
	}
	if len(p) == 0 {
		return nil
	}
	return fmt.Errorf("%w: %w", ErrTerritory, errors.Join(p...))
}

// checkLocation refuses missing and swapped coordinates.
func (p *problems) checkLocation(where Text, at Point) {
	if at == (Point{}) {
		*p = append(*p, Mistakef("%s：经纬度都是 0，位置没有填", "%s: it lies at 0, 0, in the Gulf of Guinea: its place is missing", where))
	}
	if !at.inChina() && (Point{Lon: at.Lat, Lat: at.Lon}).inChina() {
		*p = append(*p, Mistakef("%s：经度 %v、纬度 %v，看来写反了，经度要写在前面",
			"%s: it lies at longitude %v, latitude %v: longitude comes first in GeoJSON; the two look swapped", where, at.Lon, at.Lat))
	}
}

// inChina uses a rough bounding box.
func (p Point) inChina() bool { return p.Lon > 73 && p.Lon < 136 && p.Lat > 3 && p.Lat < 54 }

// checkDatum detects a map in GCJ-02: more known places lie in their areas after the same shift.
func (p *problems) checkDatum(t *Territory, k *CountyReference) {
	here, there := 0, 0
	var first error
	count := func(name string, at Point, a *Area) {
		if a == nil || len(a.Outline) == 0 {
			return
		}
		as, moved := a.Contains(at), a.Contains(toGCJ(at))
		if as {
			here++
		}
		if moved {
			there++
		}
		if moved && !as && first == nil {
			first = Mistakef("%s不在%s之内，偏了约 500 米，文件里像是高德地图的坐标",
				"%s lies outside %s, by about 500 m, as in GCJ-02 coordinates: convert the map to WGS-84", name, a.Name)
		}
	}
	for _, s := range k.Places {
		count(s.Name, s.Point, t.expectedArea(s, k.Before))
	}
	if k.Before != nil {
		for _, g := range k.Before.Grids() {
			if a, known := t.byID[g.ID]; known && g.Centre != nil {
				count(g.Name, *g.Centre, &t.Areas[a])
			}
		}
	}
	if there > here {
		*p = append(*p, first)
	}
}

// expectedArea returns the area of t in which a known place must lie: the one with the id of its present area, or one
// contained in its name, as 东村 is in 东村站.
func (t *Territory) expectedArea(s Landmark, before *Territory) *Area {
	if before != nil {
		if now := before.AreaAt(s.Point); now != nil {
			if k, known := t.byID[now.ID]; known {
				return &t.Areas[k]
			}
		}
	}
	k := slices.IndexFunc(t.Areas, func(a Area) bool { return a.Kind.depth() >= AreaVillage.depth() && strings.Contains(s.Name, a.Name) })
	if k < 0 {
		return nil
	}
	return &t.Areas[k]
}
