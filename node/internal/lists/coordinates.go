package lists

import (
	"math"
	"regexp"
	"strconv"
	"strings"

	"hivemesh/alerts"
	"hivemesh/node/sheet"
)

const (
	// All of China lies south of the first, in degrees, and east of the second.
	maxLatitude, minLongitude = 54, 73
	// samePlace is the distance in metres below which a place is not corrected: spreadsheets round.
	samePlace = 1
	// A place further than these metres from every other station gets a warning, or is refused.
	farPlace, foreignPlace = 50_000, 500_000
)

// angle matches 116.52323, 东经116度31分23.6秒 and 116°31′23.6″E.
const angle = `(?:东经|北纬|经度|纬度|[EN])?[: ]*(-?\d+(?:\.\d+)?)` +
	`(?: *[°度º˚](?: *(\d+(?:\.\d+)?) *['′’‘分](?: *(\d+(?:\.\d+)?) *(?:["″”“秒]|['′’]{2})?)?)?)? *[EN]?`

var twoAngles = regexp.MustCompile(`^[(\[]? *` + angle + `[,;、/ ]+` + angle + ` *[)\]]?$`)

var errNoDatum = alerts.Mistakef("请先选择坐标是从哪里来的（高德、百度或 GPS）：同一个地方，它们给出的坐标相差几百米。",
	"say where the coordinates came from, since they differ by hundreds of metres: the datum is gcj02 (Amap, Tencent), bd09 (Baidu) or wgs84 (GPS)")

// datumWords are what to write in a cell for each datum. The screen's choices begin with the same words.
var datumWords = map[alerts.Datum]alerts.Text{
	alerts.GCJ02: {Zh: "高德", En: "gcj02"}, alerts.BD09: {Zh: "百度", En: "bd09"}, alerts.WGS84: {Zh: "GPS", En: "wgs84"},
}

// datumOf returns the datum that a word names, or "".
func datumOf(word string) alerts.Datum {
	word = strings.ToLower(squeezed(word))
	for _, d := range []struct {
		datum alerts.Datum
		words string
	}{{alerts.BD09, "bd 百度 baidu"}, {alerts.GCJ02, "gcj 高德 腾讯 火星 amap"}, {alerts.WGS84, "wgs gps 2000 北斗 天地图"}} {
		for w := range strings.FieldsSeq(d.words) {
			if strings.Contains(word, w) {
				return d.datum
			}
		}
	}
	return ""
}

// readPlace reads longitude and latitude, in either order, and converts them to WGS-84.
func readPlace(text, from string) (at alerts.Point, swapped bool, _ error) {
	m := twoAngles.FindStringSubmatch(strings.Join(strings.Fields(sheet.Narrow(text)), " "))
	if m != nil {
		at = alerts.Point{Lon: degrees(m[1:4]), Lat: degrees(m[4:7])}
	}
	if swapped = at.Lon < maxLatitude && at.Lat > minLongitude; swapped {
		at.Lon, at.Lat = at.Lat, at.Lon
	}
	if at.Lon == 0 || at.Lat == 0 || at.Check() != nil {
		return at, false, alerts.Mistakef("“%.60s”不是一个位置：经度和纬度都要有，写成 116.52323,39.32811 或 116°31′24″,39°19′41″ 这样。",
			"%.60q is no place: write both longitude and latitude, as 116.52323,39.32811 or 116°31′24″,39°19′41″", text)
	}
	datum := datumOf(from)
	if datum == "" {
		return at, false, errNoDatum
	}
	at = datum.ToWGS84(at)
	const micro = 1e6 // 0.1 m, as stations announce their places
	return alerts.Point{Lon: math.Round(at.Lon*micro) / micro, Lat: math.Round(at.Lat*micro) / micro}, swapped, nil
}

// degrees adds up degrees, minutes and seconds; NaN if there are 60 or more of the latter.
func degrees(parts []string) float64 {
	var n [3]float64
	for k, text := range parts {
		n[k], _ = strconv.ParseFloat(text, 64) // digits, or empty
	}
	if n[1] >= 60 || n[2] >= 60 {
		return math.NaN()
	}
	return n[0] + math.Copysign(n[1]/60+n[2]/3600, n[0])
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
