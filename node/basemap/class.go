package basemap

import (
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Layers and kinds are named as in the Protomaps basemap schema, version 4.
const (
	layerLanduse    = "landuse"
	layerWater      = "water"
	layerRoads      = "roads"
	layerBuildings  = "buildings"
	layerBoundaries = "boundaries"
	layerPlaces     = "places"
)

// layers is their order in a tile.
var layers = []string{layerLanduse, layerWater, layerBuildings, layerRoads, layerBoundaries, layerPlaces}

// geometry is how a feature is drawn.
type geometry uint8

const (
	point geometry = iota
	line
	area
)

// class is what a feature is on the map, and the zoom from which on it is drawn.
type class struct {
	layer, kind, detail string
	from                uint8
}

var (
	motorway   = class{layerRoads, "highway", "motorway", 8}
	trunk      = class{layerRoads, "major_road", "trunk", 8}
	primary    = class{layerRoads, "major_road", "primary", 8}
	secondary  = class{layerRoads, "major_road", "secondary", 9}
	tertiary   = class{layerRoads, "major_road", "tertiary", 11}
	minorRoad  = class{layerRoads, "minor_road", "unclassified", 12}
	homeStreet = class{layerRoads, "minor_road", "residential", 12}
	service    = class{layerRoads, "minor_road", "service", 13}
	path       = class{layerRoads, "path", "path", 13}
	track      = class{layerRoads, "path", "track", 13}
	rail       = class{layerRoads, "rail", "rail", 10}
	plainLine  = class{layerRoads, "other", "", 12}

	river     = class{layerWater, "river", "river", 8}
	stream    = class{layerWater, "stream", "stream", 12}
	canal     = class{layerWater, "canal", "canal", 11}
	openWater = class{layerWater, "water", "", 8}

	building  = class{layerBuildings, "building", "", 13}
	plainArea = class{layerLanduse, "other", "", 12}

	countyBorder = class{layerBoundaries, "county", "", 8}
	border       = class{layerBoundaries, "locality", "", 10}

	city    = class{layerPlaces, "locality", "city", 8}
	town    = class{layerPlaces, "locality", "town", 8}
	village = class{layerPlaces, "locality", "village", 11}
	hamlet  = class{layerPlaces, "locality", "hamlet", 13}
)

func land(kind string) class { return class{layerLanduse, kind, "", 10} }

// classByValue classifies features by the values that OpenStreetMap and exports of it use. It depends on the geometry:
// residential is a street or a quarter.
var classByValue = map[geometry]map[string]class{
	line: {
		"motorway": motorway, "motorway_link": motorway, "trunk": trunk, "trunk_link": trunk, "primary": primary, "primary_link": primary,
		"secondary": secondary, "secondary_link": secondary, "tertiary": tertiary, "tertiary_link": tertiary,
		"unclassified": minorRoad, "road": minorRoad, "residential": homeStreet, "living_street": homeStreet, "service": service,
		"track": track, "track_grade1": track, "track_grade2": track, "track_grade3": track, "track_grade4": track, "track_grade5": track,
		"path": path, "footway": path, "pedestrian": path, "steps": path, "cycleway": path, "bridleway": path,
		"rail": rail, "light_rail": rail, "subway": rail, "tram": rail, "narrow_gauge": rail, "monorail": rail,
		"highway": motorway, "major_road": primary, "minor_road": minorRoad, // values of the Protomaps schema
		"river": river, "stream": stream, "canal": canal, "ditch": stream, "drain": stream, "administrative": border,
	},
	area: {
		"water": openWater, "reservoir": openWater, "riverbank": openWater, "river": openWater, "pond": openWater, "lake": openWater,
		"basin": openWater, "dock": openWater, "building": building, "yes": building, "administrative": border,
		"forest": land("forest"), "wood": land("wood"), "scrub": land("scrub"), "grass": land("grass"), "grassland": land("grassland"),
		"meadow": land("meadow"), "farmland": land("farmland"), "farmyard": land("farmyard"), "orchard": land("orchard"),
		"vineyard": land("orchard"), "wetland": land("wetland"), "park": land("park"), "residential": land("residential"),
		"commercial": land("commercial"), "retail": land("commercial"), "industrial": land("industrial"), "quarry": land("industrial"),
		"school": land("school"), "university": land("university"), "hospital": land("hospital"), "cemetery": land("cemetery"),
		"military": land("military"), "pedestrian": land("pedestrian"), "bare_rock": land("bare_rock"), "sand": land("sand"),
		"nature_reserve": land("nature_reserve"),
	},
	point: {"city": city, "town": town, "village": village, "suburb": village, "neighbourhood": hamlet, "hamlet": hamlet,
		"isolated_dwelling": hamlet, "locality": hamlet, "county": city},
}

// classByKey classifies features by the presence of an OpenStreetMap key whose value is unknown.
var classByKey = map[geometry][]struct {
	key string
	is  class
}{
	line:  {{"highway", plainLine}, {"waterway", stream}, {"railway", plainLine}, {"boundary", border}},
	area:  {{"building", building}, {"waterway", openWater}, {"water", openWater}, {"boundary", border}, {"landuse", plainArea}, {"natural", plainArea}, {"leisure", plainArea}, {"amenity", plainArea}},
	point: {{"place", hamlet}},
}

// rule assigns a class to text that contains one of its words. An ASCII word must stand alone, in singular or plural; a
// Chinese one may be part of another.
type rule struct {
	words string
	is    class
}

// Of rules that fit equally the first wins, so that 高速铁路 is no motorway. The short codes are layer names of the national
// basic geographic data and the land survey.
var rules = map[geometry][]rule{
	line: {
		{"铁路 高铁 轨道 rail railway lrrl", rail},
		{"高速 motorway expressway", motorway},
		{"国道 一级公路 快速路 主干", primary},
		{"省道 二级公路", secondary},
		{"县道 三级公路 次干", tertiary},
		{"小路 小道 人行 步道 步行 山路 path trail footway", path},
		{"机耕 田间 大车路 便道 track", track},
		{"河 江 river hydl", river},
		{"渠 运河 canal", canal},
		{"溪 沟 水系 水 water waterway stream", stream},
		{"街 巷 street", homeStreet},
		{"乡道 村道 支路 公路 道路 路 road highway lrdl", minorRoad},
		{"县界 countyboundary", countyBorder},
		{"界 行政 区划 boundary border admin boul", border},
	},
	area: {
		{"水田 水浇地 旱地 耕地 农田 farmland", land("farmland")},
		{"园地 果园 茶园 orchard", land("orchard")},
		{"林 灌木 forest wood vega", land("forest")},
		{"草 grass", land("grass")},
		{"房 建筑 楼 building house", building},
		{"河 湖 库 塘 江 溪 沟渠 水面 水系 水域 水体 water river lake hyda", openWater},
		{"学校 教育 school", land("school")},
		{"医院 医疗 hospital", land("hospital")},
		{"公园 绿地 park", land("park")},
		{"工业 工矿 采矿 仓储 industrial", land("industrial")},
		{"商业 商服 commercial", land("commercial")},
		{"墓 cemetery", land("cemetery")},
		{"住宅 宅基地 居民地 村庄 resa residential", land("residential")},
		{"界 行政 区划 辖区 boundary border admin boua", border},
	},
	point: {
		{"县城 城区 市区 city", city},
		{"乡镇 镇 乡 town", town},
		{"村民小组 自然村 屯 组 hamlet", hamlet},
		{"村 社区 地名 居民点 place village agnp aanp resp", village},
	},
}

// classProperties are properties (in lower case) whose value may say what a feature is, in the order in which they are
// tried.
var classProperties = []string{"fclass", "道路等级", "技术等级", "道路类型", "类型", "类别", "种类", "地类名称", "dlmc", "地类", "用途", "等级", "kind_detail", "class", "type", "kind", "layer", "folder"}

// osmKeys are keys of OpenStreetMap, the most specific first.
var osmKeys = []string{"highway", "railway", "waterway", "building", "natural", "water", "landuse", "leisure", "amenity", "place", "boundary"}

// classify determines the class of a feature from its properties, or else from the names of its layer and file, in lower
// case. If it finds none it returns a plain line or area and false; such points are left out.
func classify(p map[string]string, from []string, as geometry) (class, bool) {
	for _, key := range osmKeys {
		if c, ok := classByValue[as][p[key]]; ok && p[key] != "" {
			return c, true
		}
	}
	for _, k := range classByKey[as] {
		if v := p[k.key]; v != "" && v != "no" {
			return k.is, k.is != plainLine && k.is != plainArea
		}
	}
	for _, key := range classProperties {
		v := strings.ToLower(p[key])
		if c, ok := classByValue[as][v]; ok {
			return c, true
		}
		if c, ok := byWords(v, as); ok {
			return c, true
		}
	}
	for _, name := range from {
		if c, ok := byWords(name, as); ok {
			return c, true
		}
	}
	if as == area {
		return plainArea, false
	}
	return plainLine, false
}

// placeName matches what makes a word part of the name of a place: 三河市, 衡水市, 桂林市.
var placeName = regexp.MustCompile(`[河江湖溪沟水林塘楼房街][市县镇]`)

// byWords classifies by the words in a text. The last one says what the thing is, since what stands before it says where:
// 衡水道路 is a road. A single character counts only if no longer word is there. Of lines, the last word only chooses the
// layer: 高速公路 is a motorway.
func byWords(text string, as geometry) (class, bool) {
	if text == "" {
		return class{}, false
	}
	text = placeName.ReplaceAllStringFunc(text, func(s string) string { return " " + s[len(s)/2:] })
	var found []class
	var last class
	best := 0
	for _, r := range rules[as] {
		for word := range strings.FieldsSeq(r.words) {
			rank := endOf(word, text)
			if rank == 0 {
				continue
			}
			if utf8.RuneCountInString(word) > 1 {
				rank += len(text)
			}
			if found = append(found, r.is); rank > best {
				best, last = rank, r.is
			}
		}
	}
	if as == line && best > 0 {
		last = found[slices.IndexFunc(found, func(c class) bool { return c.layer == last.layer })]
	}
	return last, best > 0
}

// endOf returns where a rule's word ends for the last time in a text; 0: it is not there.
func endOf(word, text string) int {
	letterAt := func(k int) bool { return k >= 0 && k < len(text) && text[k] >= 'a' && text[k] <= 'z' }
	for at := strings.LastIndex(text, word); at >= 0; at = strings.LastIndex(text[:at], word) {
		end := at + len(word)
		if word[0] > unicode.MaxASCII || !letterAt(at-1) && (!letterAt(end) || text[end] == 's' && !letterAt(end+1)) {
			return end
		}
	}
	return 0
}

// names are properties (in lower case) that may hold a feature's name, the best first.
var names = []string{"name:zh", "name", "名称", "道路名称", "路名", "河流名称", "地名", "村名", "标准名称", "xzqmc", "mc"}

// maxName bounds a name in characters: the longest official names of villages and roads have about 30.
const maxName = 60

func nameOf(p map[string]string) string {
	for _, key := range names {
		if v := strings.TrimSpace(p[key]); v != "" {
			if runes := []rune(v); len(runes) > maxName {
				return string(runes[:maxName])
			}
			return v
		}
	}
	return ""
}
