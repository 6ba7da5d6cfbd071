package sheet

import (
	"math"
	"regexp"
	"strconv"
	"strings"

	"hivemesh/alerts"
)

// All of China lies south of the first, in degrees, and east of the second.
const maxLatitude, minLongitude = 54, 73

// angle matches 116.52323, 东经116度31分23.6秒, 116°31′23.6″E and 1.1652323E+02; not 1.17E+02, which a spreadsheet has rounded.
const angle = `(?:东经|北纬|经度|纬度|[EN])?[: ]*(\d\.\d{3,}[eE]\+0?[12]|-?\d+(?:\.\d+)?)` +
	`(?: *[°度º˚](?: *(\d+(?:\.\d+)?) *['′’‘分](?: *(\d+(?:\.\d+)?) *(?:["″”“秒]|['′’]{2})?)?)?)? *[EN]?`

var twoAngles = regexp.MustCompile(`^[(\[]? *` + angle + `[,;、/ ]+` + angle + ` *[)\]]?$`)

// Datum returns the datum that a word names, or "".
func Datum(word string) alerts.Datum {
	word = strings.ToLower(strings.Join(strings.Fields(Narrow(word)), ""))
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

// Place reads longitude and latitude in either order, in the datum in which they were written.
func Place(text string) (at alerts.Point, swapped bool, _ error) {
	m := twoAngles.FindStringSubmatch(strings.Join(strings.Fields(Narrow(text)), " "))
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
	return at, swapped, nil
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
