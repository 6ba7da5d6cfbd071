package basemap

import (
	"maps"
	"slices"
	"strings"

	"hivemesh/alerts"
	"hivemesh/node/basemap/pmtiles"
	"hivemesh/node/basemap/tiles"
)

// drawn maps the layers that screens draw (ui/src/map/base/kinds.ts) to their names in the Protomaps schema. The others are
// those of OpenMapTiles and Shortbread.
var drawn = map[string]string{
	"roads": layerRoads, "transportation": layerRoads, "streets": layerRoads,
	"water": layerWater, "waterway": layerWater, "ocean": layerWater, "water_polygons": layerWater, "water_lines": layerWater,
	"buildings": layerBuildings, "building": layerBuildings,
	"landuse": layerLanduse, "landcover": layerLanduse, "land": layerLanduse, "park": layerLanduse,
	"places": layerPlaces, "place": layerPlaces, "place_labels": layerPlaces,
}

var layerWords = map[string]string{
	layerRoads: "道路", layerWater: "水系", layerBuildings: "房屋", layerLanduse: "地块", layerPlaces: "地名", layerBoundaries: "界线",
}

// LayerName returns a layer's name in both languages.
func LayerName(layer string) alerts.Text { return alerts.Text{Zh: layerWords[layer], En: layer} }

// Survey returns the layers that screens would draw of a vector map, sorted, and none for pictures. It refuses a map of which
// they would draw nothing, and one whose names are garbled.
func Survey(a *pmtiles.Archive) ([]string, error) {
	if a.Header.Type != pmtiles.MVT {
		return nil, nil
	}
	text, err := a.Metadata()
	if err != nil {
		return nil, err
	}
	has, shown := map[string]bool{}, map[string]bool{}
	for _, l := range text.Layers {
		has[l.ID] = true
	}
	var names nameCheck
	err = sample(a, func(l tiles.Layer) {
		has[l.Name] = true
		for _, f := range l.Features {
			name, _ := f.Tags["name"].(string)
			names.add(name)
		}
	})
	if err != nil {
		return nil, err
	}
	for name := range has {
		if as, is := drawn[name]; is {
			shown[as] = true
		}
	}
	if len(shown) == 0 {
		all := slices.Sorted(maps.Keys(has))
		return nil, alerts.Mistakef("它的图层（%.100q）屏幕上一个也画不出来。请直接上传道路、水系、房屋的原始数据；自己制作瓦片时，图层要命名为 roads、water、buildings",
			"none of its layers (%.100q) is drawn: name them roads, water, buildings (tippecanoe -L roads:FILE), or upload the data of roads, water and buildings themselves", strings.Join(all, ", "))
	}
	_, err = names.verdict()
	return slices.Sorted(maps.Keys(shown)), err
}

// sample calls f for the layers of about sampledTiles tiles.
func sample(a *pmtiles.Archive, f func(tiles.Layer)) error {
	every, n := max(int(a.Header.Addressed)/sampledTiles, 1), -1
	for c, err := range a.Tiles() {
		if n++; err == nil && n%every != 0 {
			continue
		}
		var b []byte
		var all []tiles.Layer
		if err == nil {
			b, err = a.Tile(c.Z, c.X, c.Y)
		}
		if err == nil {
			all, err = tiles.Decode(b)
		}
		if err != nil {
			return err
		}
		for _, l := range all {
			f(l)
		}
	}
	return nil
}
