package territoryfile

import (
	"math"
	"slices"

	"hivemesh/alerts"
)

const (
	// elsewhere is the distance in metres from every station at which a file is of another county.
	elsewhere = 100_000
	// outskirts is that at which it may be.
	outskirts = 15_000
	// byChance is how many misplaced stations of a whole county another datum may happen to bring into their villages.
	byChance = 2
)

// checkPlace reports whether the file's areas lie anywhere near the county's stations.
func (p *preview) checkPlace(entries []entry) bool {
	nearest := math.Inf(1)
	for k := range entries {
		for _, s := range p.placed {
			if entries[k].Centre != nil {
				nearest = min(nearest, gap(&entries[k].Area, &alerts.Area{Centre: s.Place}))
			}
		}
	}
	if nearest < outskirts || math.IsInf(nearest, 1) {
		return true
	}
	say := p.warn
	if nearest > elsewhere {
		say = p.mistake
	}
	say("elsewhere", "文件里的区域离本县最近的站点也有 %.0f 公里，像是别处的地图。请核对文件，或先改正站点的位置",
		"no station lies within this territory, and the nearest is %.0f km away: it seems to be of somewhere else", nearest/1000)
	return nearest <= elsewhere
}

// witness is a known place, with the areas of which one should contain it.
type witness struct {
	station int // in the preview's Stations; -1: the centre of a grid in force
	at      point
	own     []*alerts.Area
}

// inOwn reports whether the place would lie in its own area, had the file been read in another datum. A datum's shift is the
// same all over a village, so it is enough to move the place.
func (w witness) inOwn(used, other alerts.Datum) bool {
	u, o := used.ToWGS84(w.at), other.ToWGS84(w.at)
	at := point{Lon: w.at.Lon + (u.Lon - o.Lon), Lat: w.at.Lat + (u.Lat - o.Lat)}
	return slices.ContainsFunc(w.own, func(a *alerts.Area) bool { return a.Contains(at) })
}

// witnesses are the stations that are named after a village that the file draws anew, and the centres of such villages.
func (p *preview) witnesses(next *alerts.Territory, touched map[string]bool) (out []witness) {
	was, called := byID(p.before.Areas), map[string][]*alerts.Area{}
	drawn := func(a *alerts.Area) bool {
		return touched[a.ID] && len(a.Outline) > 0 && (was[a.ID] == nil || !sameShape(was[a.ID], a))
	}
	for k := range next.Areas {
		if a := &next.Areas[k]; a.Kind == alerts.AreaVillage || a.Kind == alerts.AreaGrid {
			called[matchName(a)] = append(called[matchName(a)], a)
			if old := was[a.ID]; a.Kind == alerts.AreaGrid && drawn(a) && old != nil && old.Bordered() && (len(old.Outline) > 0 || matchName(old) == matchName(a)) {
				out = append(out, witness{station: -1, at: *old.Centre, own: []*alerts.Area{a}})
			}
		}
	}
	for k, s := range p.placed {
		own := slices.DeleteFunc(slices.Clone(called[s.village()]), func(a *alerts.Area) bool { // a namesake in another township
			in := townshipOf(next, a)
			return gap(a, &alerts.Area{Centre: s.Place}) > apart && in != "" && s.Township != "" && stem(in, alerts.AreaTownship) != stem(s.Township, alerts.AreaTownship)
		})
		if slices.ContainsFunc(own, drawn) {
			out = append(out, witness{station: k, at: *s.Place, own: own})
		}
	}
	return out
}

func townshipOf(t *alerts.Territory, a *alerts.Area) string {
	for k := 0; a != nil && k < 5; k, a = k+1, t.Area(a.Parent) { // parents are not checked yet, and may form a circle
		if a.Kind == alerts.AreaTownship {
			return a.Name
		}
	}
	return ""
}

var datumNames = map[alerts.Datum]alerts.Text{
	alerts.WGS84: {Zh: "GPS、国家 2000", En: "WGS-84 (GPS, CGCS2000)"},
	alerts.GCJ02: {Zh: "高德、腾讯地图", En: "GCJ-02 (高德, 腾讯)"},
	alerts.BD09:  {Zh: "百度地图", En: "BD-09 (百度)"},
}

// checkStations names the stations outside their own villages. It refuses the file if another datum brings most of them in:
// otherwise it is their places that may be wrong.
func (p *preview) checkStations(next *alerts.Territory, touched map[string]bool) {
	all, used := p.witnesses(next, touched), p.Choices.Datum
	outside := func(d alerts.Datum) []witness {
		return slices.DeleteFunc(slices.Clone(all), func(w witness) bool { return w.inOwn(used, d) })
	}
	missed := outside(used)
	fewest := len(missed)/2 + 1
	for _, d := range []alerts.Datum{alerts.WGS84, alerts.GCJ02, alerts.BD09} {
		if n := len(outside(d)); n < fewest && len(missed)-n > min(byChance, (len(all)-1)/2) {
			p.Fits, fewest = d, n
		}
	}
	if p.Fits != "" {
		p.mistake("datum", "边界整体偏了，文件里像是%s的坐标。按这种坐标换算，站点和村就对得上。文件的坐标确实没错的话，请先改正这些村庄站点的位置",
			"the outlines are shifted: the coordinates seem to be %s, in which stations and villages agree; if the file is right, correct the stations' places first", datumNames[p.Fits])
	}
	for _, w := range missed {
		if w.station < 0 {
			continue
		}
		s := &p.Stations[w.station]
		s.Outside = true
		outside := alerts.Textf("%s不在%s之内", "%s lies outside %s", s.Name, w.own[0].Name)
		if s.Name == w.own[0].Name {
			outside = alerts.Textf("%s的位置不在它自己的边界之内", "the place of %s lies outside its own outline", s.Name)
		}
		if in := next.AreaAt(w.at); in != nil && depth(in.Kind) >= depth(alerts.AreaVillage) {
			p.warn("outside", "%s，在那里上报的事会算到%s", "%s: what is reported there would be filed under %s", outside, in.Name)
		} else {
			p.warn("outside", "%s，在那里上报的事不归任何村", "%s: what is reported there would belong to no village", outside)
		}
	}
}

// villageStems returns the stems of the villages and of the areas in them that have a border.
func villageStems(t *alerts.Territory) map[string]bool {
	called := map[string]bool{}
	for k := range t.Areas {
		if a := &t.Areas[k]; a.Bordered() && depth(a.Kind) >= depth(alerts.AreaVillage) {
			called[matchName(a)] = true
		}
	}
	return called
}

// sayVillagesWithoutArea names the county's villages that share a name with no village or grid. One that lies in another
// and had no area of its own is a hamlet of that.
func (p *preview) sayVillagesWithoutArea(next *alerts.Territory) {
	called, had := villageStems(next), villageStems(p.before)
	var lacking []string
	for _, s := range slices.Concat(p.placed, p.unplaced) {
		if s.Kind != alerts.Village || called[s.village()] {
			continue
		}
		if s.Place != nil && !had[s.village()] {
			if in := next.AreaAt(*s.Place); in != nil && depth(in.Kind) >= depth(alerts.AreaVillage) {
				continue
			}
		}
		lacking = append(lacking, s.Name)
	}
	if len(lacking) > 0 {
		p.note("还有 %d 个村没有边界：%s。可以以后再上传", "villages that have no border yet (%d): %s", len(lacking), some(lacking))
	}
}
