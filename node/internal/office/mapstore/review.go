package mapstore

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/basemap"
	"hivemesh/node/basemap/roads"
)

const (
	// elsewhere is how far from every station a map of somewhere else lies, in metres. A map's bounds are those of what is
	// drawn on it, so a station may lie a little outside.
	elsewhere = 5_000
	// offMap is how far outside its bounds a station is no longer served by a map, in metres.
	offMap = 500
	// maxNamed is how many stations a warning names.
	maxNamed = 8
)

// placedStation is a village or station whose place is known.
type placedStation struct {
	name string
	at   alerts.Point
}

func (lib *Library) placed() (all []placedStation) {
	for _, s := range lib.county.Listed() {
		if s.Place != nil && *s.Place != (alerts.Point{}) {
			all = append(all, placedStation{cmp.Or(s.Name, string(s.ID)), *s.Place})
		}
	}
	return all
}

// from returns how far the station lies outside a map, in metres.
func (s placedStation) from(set alerts.MapSet) float64 {
	b := set.Bounds
	low, high := set.Datum.ToWGS84(alerts.Point{Lon: b[0], Lat: b[1]}), set.Datum.ToWGS84(alerts.Point{Lon: b[2], Lat: b[3]})
	return s.at.Distance(alerts.Point{Lon: min(max(s.at.Lon, low.Lon), high.Lon), Lat: min(max(s.at.Lat, low.Lat), high.Lat)})
}

// checkPlace refuses a map of somewhere else.
func (lib *Library) checkPlace(set alerts.MapSet) error {
	all := lib.placed()
	if len(all) == 0 {
		return nil
	}
	nearest := slices.MinFunc(all, func(a, b placedStation) int { return cmp.Compare(a.from(set), b.from(set)) })
	if nearest.from(set) <= elsewhere {
		return nil
	}
	return alerts.Mistakef("没有一个站点在这张图的范围里：最近的%s离它也有 %.0f 公里。请换成本县的数据；如果是站点的位置错了，请先在“村庄网格”里改正",
		"no station lies within this map: the nearest, %s, is %.0f km from it. Use a map of this county, or correct the stations' places first", nearest.name, nearest.from(set)/1000)
}

// review says what a map lacks, and what it would take away.
func (lib *Library) review(ctx context.Context, made built, view *api.MapView) []alerts.Text {
	out := []alerts.Text{}
	if made.imported != nil {
		out = append(out, made.imported.Warnings...)
	}
	var outside []string
	for _, s := range lib.placed() {
		if s.from(made.set) > offMap {
			outside = append(outside, s.name)
		}
	}
	if len(outside) > 0 {
		slices.Sort(outside)
		out = append(out, alerts.Textf("有 %d 个村庄站点在这张图的范围之外：%s", "villages and stations outside this map (%d): %s", len(outside), listOf(outside)))
	}
	now := lib.mapHere()
	out = append(out, lib.reviewLayers(now, made.layers)...)
	return append(out, lib.reviewRoads(ctx, now, view)...)
}

func listOf(names []string) alerts.Text {
	if len(names) > maxNamed {
		return alerts.Textf("%s等", "%s, …", listOf(names[:maxNamed]))
	}
	return alerts.Text{Zh: strings.Join(names, "、"), En: strings.Join(names, ", ")}
}

// reviewLayers names the layers that screens draw now, and would not any more. now may be nil.
func (lib *Library) reviewLayers(now *api.MapView, layers []string) []alerts.Text {
	if now == nil {
		return nil
	}
	f, err := lib.OpenMap(now.ID)
	if err != nil {
		return nil
	}
	defer f.Close()
	had, _ := layersOf(f, now.Bytes) // nothing is lost with a map that cannot be read
	var zh, en []string
	for _, l := range had {
		if !slices.Contains(layers, l) {
			zh, en = append(zh, basemap.LayerName(l).Zh), append(en, l)
		}
	}
	if len(zh) == 0 {
		return nil
	}
	return []alerts.Text{alerts.Textf("现在图上的%s会消失。新图是整张替换，要保留就把它们的文件一起传上来",
		"layers that would vanish: %s. A new map replaces the whole of the old one; to keep them, upload their files too", alerts.Text{Zh: listOf(zh).Zh, En: listOf(en).En})}
}

// reviewRoads says if travel times would be computed on no roads, or on less than half of today's. now may be nil.
func (lib *Library) reviewRoads(ctx context.Context, now, next *api.MapView) []alerts.Text {
	g, err := lib.readRoads(ctx, next)
	if errors.Is(err, roads.ErrTooMany) {
		return []alerts.Text{{Zh: "这张图的道路太多，算不了路程，到场时间将按直线距离估算。请裁剪到本县范围",
			En: "this map has too many roads for routing, so travel times would go by distance; cut it to the county"}}
	}
	if err != nil {
		return []alerts.Text{{Zh: "这张图里没有能算路程的道路，到场时间将按直线距离估算。如果文件里是道路，请在文件名里写上“道路”",
			En: "this map has no roads to route on, so travel times would go by distance; if a file holds roads, put roads in its name"}}
	}
	if now == nil {
		return nil
	}
	junctions, _ := g.Size()
	if g, err = lib.readRoads(ctx, now); err != nil {
		return nil
	}
	if had, _ := g.Size(); 2*junctions < had {
		return []alerts.Text{alerts.Textf("道路比现在少得多：路口从 %d 个减到 %d 个，到场时间会跟着变",
			"it has far fewer roads: junctions go from %d to %d, and travel times change with them", had, junctions)}
	}
	return nil
}
