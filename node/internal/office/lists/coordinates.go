package lists

import (
	"math"

	"hivemesh/alerts"
	"hivemesh/node/sheet"
)

const (
	// samePlace is the distance in metres below which a place is not corrected: spreadsheets round.
	samePlace = 1
	// A place further than these metres from every other station gets a warning, or is refused.
	farPlace, foreignPlace = 50_000, 500_000
)

var errNoDatum = alerts.Mistakef("请先选择坐标是从哪里来的（高德、百度或 GPS）：同一个地方，它们给出的坐标相差几百米。",
	"say where the coordinates came from, since they differ by hundreds of metres: the datum is gcj02 (Amap, Tencent), bd09 (Baidu) or wgs84 (GPS)")

// datumWords are what to write in a cell for each datum. The screen's choices begin with the same words.
var datumWords = map[alerts.Datum]alerts.Text{
	alerts.GCJ02: {Zh: "高德", En: "gcj02"}, alerts.BD09: {Zh: "百度", En: "bd09"}, alerts.WGS84: {Zh: "GPS", En: "wgs84"},
}

// readPlace reads longitude and latitude, in either order, and converts them to WGS-84.
func readPlace(text, from string) (at alerts.Point, swapped bool, _ error) {
	at, swapped, err := sheet.Place(text)
	if err != nil {
		return at, false, err
	}
	datum := sheet.Datum(from)
	if datum == "" {
		return at, false, errNoDatum
	}
	at = datum.ToWGS84(at)
	const micro = 1e6 // 0.1 m, as stations announce their places
	return alerts.Point{Lon: math.Round(at.Lon*micro) / micro, Lat: math.Round(at.Lat*micro) / micro}, swapped, nil
}

// checkDistance warns of a place that is far from all other stations, and refuses one that cannot be in the county.
func checkDistance(s alerts.ListedStation, all []alerts.ListedStation) (warnings []alerts.Text, _ error) {
	nearest, name := math.Inf(1), ""
	for _, other := range all {
		if other.ID == s.ID || other.Place == nil {
			continue
		}
		if d := other.Place.Distance(*s.Place); d < farPlace {
			return nil, nil
		} else if d < nearest {
			nearest, name = d, other.Name
		}
	}
	if name == "" {
		return nil, nil
	}
	err := alerts.Mistakef("这个位置离最近的%s有 %.0f 公里，请核对经度和纬度。", "the nearest station, %s, is %.0f km from this place; check longitude and latitude", name, nearest/1000)
	if nearest > foreignPlace {
		return nil, err
	}
	return []alerts.Text{alerts.TextOf(err)}, nil
}
