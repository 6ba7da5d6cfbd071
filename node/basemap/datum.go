package basemap

import (
	"hivemesh/alerts"
	"hivemesh/node/internal/formats/geofile"
)

// ownDatum returns the datum that a feature's properties give away; empty: none.
func ownDatum(p map[string]any) alerts.Datum {
	if isDataV(p) {
		return alerts.GCJ02
	}
	said, _ := p[geofile.DatumProperty].(string)
	return geofile.DatumOf(said)
}

// isDataV reports whether a feature is an outline of DataV.GeoAtlas, whose data are 高德's.
func isDataV(p map[string]any) bool {
	return p["adcode"] != nil && (p["acroutes"] != nil || p["childrenNum"] != nil)
}

var datumWords = map[alerts.Datum]alerts.Text{
	alerts.WGS84: {Zh: "GPS、国家 2000 坐标", En: "WGS-84"},
	alerts.GCJ02: {Zh: "高德、腾讯坐标", En: "GCJ-02"},
	alerts.BD09:  {Zh: "百度坐标", En: "BD-09"},
}

// datumWarning says how a file was read that gives its datum away; nil: as was asked for.
func datumWarning(own, asked alerts.Datum) *alerts.Text {
	switch {
	case own == "", own == asked, own == alerts.WGS84 && asked == "":
		return nil
	case asked == "":
		return new(alerts.Textf("从内容看是%s，已按此换算", "its content shows that it is in %s, from which it was converted", datumWords[own]))
	}
	return new(alerts.Textf("从内容看是%s，却按所选的%s读了，图可能偏几百米。除非已经换算过，请改选“自动判断”",
		"its content shows that it is in %s, but it was read as %s, so it may lie some hundred metres off; unless it was converted before, give no datum", datumWords[own], datumWords[asked]))
}
