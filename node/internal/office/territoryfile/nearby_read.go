package territoryfile

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/sheet"
)

// thing is a feature or a row that may be a hydrant, a pond or a defibrillator.
type thing struct {
	number int    // of the feature, or of the line
	sheet  string // of a workbook
	kind   alerts.NearbyKind
	titled alerts.NearbyKind // what its sheet, folder, layer or file is called after

	typed, name, code, address, state string

	datum  alerts.Datum // as the file says; often empty
	points []point      // in the file's datum; none: they cannot be read
}

// standsAt adds the name of a thing's site: it is the thing's name if it has no other, and otherwise says where it is.
func (t *thing) standsAt(site string) {
	if t.name == "" {
		t.name = site
	} else if !strings.Contains(t.address, site) {
		t.address = strings.TrimSpace(site + " " + t.address)
	}
}

// decideKinds gives each thing of one layer or list its kind, if it has none by its tags. Where a column of types names kinds,
// a thing of another type is none, whatever the title says: a list of 消火栓 may go on with 灭火器.
func decideKinds(things []thing, chosen string) {
	typed := slices.ContainsFunc(things, func(t thing) bool { return kindNamed(t.typed) != "" })
	for k := range things {
		t := &things[k]
		if all := alerts.NearbyKind(chosen); slices.Contains(alerts.NearbyKinds(), all) {
			t.kind = all
			continue
		}
		named := kindNamed(t.name)
		if named == alerts.Pond && t.titled != "" {
			named = "" // in a list of hydrants, 村东水塘 is where one stands
		}
		if t.kind = cmp.Or(t.kind, kindNamed(t.typed), named); t.kind == "" && (!typed || t.typed == "") {
			t.kind = t.titled
		}
	}
}

// first returns the first of these fields that has a value.
func (f *feature) first(fields []string) string {
	for _, name := range fields {
		if v := f.text(name); v != "" {
			return v
		}
	}
	return ""
}

// spelt returns those of the usual fields that a layer has, as it writes them.
func spelt(all []api.TerritoryField, usual ...string) (out []string) {
	for _, name := range usual {
		if field := fieldNamed(all, name); field != "" {
			out = append(out, field)
		}
	}
	return out
}

// thingsOf returns the points and polygons of a layer. areas: one of them is no thing, and may be an area.
func (p *preview) thingsOf(l layer, file string) (things []thing, areas bool) {
	all := fieldsOf(l.Features)
	types, numbers, addresses, states := spelt(all, typeFields...), spelt(all, numberFields...), spelt(all, addressFields...), spelt(all, stateFields...)
	names, sites := spelt(all, append([]string{p.Choices.Name}, titleFields...)...), spelt(all, siteFields...)
	titled := map[string]alerts.NearbyKind{}
	var of []*feature
	for k := range l.Features {
		f := &l.Features[k]
		if f.Geometry != nil && strings.HasSuffix(f.Geometry.Type, "LineString") {
			continue
		}
		folder := f.text("folder")
		if _, known := titled[folder]; !known {
			titled[folder] = kindTitled(folder, l.name, file)
		}
		t := thing{
			number: k + 1, kind: taggedKind(f), titled: titled[folder],
			typed: f.first(types), name: f.first(names), code: f.first(numbers), address: f.first(addresses), state: f.first(states),
		}
		t.standsAt(f.first(sites))
		if isMapped(f) { // its tags say what it is, whatever it or the file is called
			t.titled = ""
			if t.kind == "" && f.text("natural") != "water" {
				continue
			}
		}
		things, of = append(things, t), append(of, f)
	}
	decideKinds(things, p.Choices.Nearby)
	for k, f := range of {
		// Only a pond is drawn as a polygon, and a village or a landmark of an export is none, even if it is called 清水塘.
		level, t := levelOf(ownFields.level, f.text("kind")), &things[k]
		if p.Choices.Nearby == "" && (f.isPolygon() && t.kind != alerts.Pond || level != "" && kindNamed(t.typed) == "") {
			t.kind = ""
		}
		if areas = areas || t.kind == "" && mayBeArea(f); t.kind != "" {
			t.points = pointsIn(f)
		}
	}
	return things, areas
}

// isMapped reports whether a feature has tags of OpenStreetMap that say what it is.
func isMapped(f *feature) bool {
	return f.first([]string{"emergency", "water", "natural", "waterway", "landuse", "leisure", "amenity", "building", "highway", "place"}) != ""
}

// pointsIn returns a feature's points, and one inside each of its polygons: older stations read no other landmarks.
func pointsIn(f *feature) (out []point) {
	if f.Geometry == nil {
		return nil
	}
	polygons := [][][][]float64{{{nil}}}
	into := map[string]any{"Point": &polygons[0][0][0], "MultiPoint": &polygons[0][0], "Polygon": &polygons[0], "MultiPolygon": &polygons}[f.Geometry.Type]
	if into == nil || f.coordinates(into) != nil {
		return nil
	}
	for _, rings := range polygons {
		shape := make(polygon, len(rings))
		for k := range rings {
			var err error
			if shape[k], err = pointsOf(rings[k], alerts.WGS84); err != nil || len(shape[k]) == 0 {
				return nil
			}
		}
		if !f.isPolygon() {
			return shape[0][:len(rings[0])] // pointsOf closes a ring
		} else if len(shape) > 0 {
			at, _ := inner(&alerts.Area{Outline: []polygon{shape}})
			out = append(out, at)
		}
	}
	return out
}

// isTable goes by the name, since a CSV file has no signature.
func isTable(name string) bool {
	return slices.Contains([]string{".xlsx", ".csv", ".tsv", ".xls", ".et"}, strings.ToLower(path.Ext(name)))
}

// ofDatums returns headers also as they are written with the source of the coordinates: 高德经度.
func ofDatums(headers ...string) []string {
	for _, source := range []string{"GPS", "高德", "百度", "腾讯", "WGS84", "GCJ02", "BD09", "CGCS2000"} {
		headers = append(headers, source+headers[0])
	}
	return headers
}

// readTable reads a list that has longitude and latitude in two columns or in one. The sheets of a workbook may differ in that.
func readTable(file []byte) (*sheet.List, error) {
	others := []sheet.Column{
		{Name: "type", Headers: typeFields}, {Name: "name", Headers: titleFields}, {Name: "ref", Headers: numberFields}, {Name: "site", Headers: siteFields},
		{Name: "address", Headers: addressFields}, {Name: "status", Headers: stateFields}, {Name: "datum", Headers: []string{"坐标系", "坐标来源", "坐标类型"}},
	}
	lon := sheet.Column{Name: "lon", Headers: ofDatums("经度", "东经", "经度坐标", "longitude", "lng", "X", "X坐标"), Required: true}
	lat := sheet.Column{Name: "lat", Headers: ofDatums("纬度", "北纬", "纬度坐标", "latitude", "Y", "Y坐标"), Required: true}
	list, err := sheet.Read(file, append([]sheet.Column{lon, lat}, others...))
	if err == nil && len(list.Unread) == 0 {
		return list, nil
	}
	// Only now, since 坐标 may also be the header above 经度 and 纬度.
	lon.Headers, lat.Required = slices.Concat(lon.Headers, ofDatums("坐标", "coordinates"), ofDatums("经纬度", "经纬度坐标")), false
	if mixed, again := sheet.Read(file, append([]sheet.Column{lon, lat}, others...)); again == nil && (err != nil || len(mixed.Unread) < len(list.Unread)) {
		return mixed, nil
	}
	if err == nil {
		return list, nil
	}
	return nil, alerts.Mistakef("%s。表格只能用来导入消火栓、水塘和除颤仪，要有“经度”和“纬度”两列；村界请上传地图文件",
		"%s. A spreadsheet can only list hydrants, ponds and defibrillators, with the columns longitude and latitude; areas need a map file", err)
}

// thingsListed returns the rows of a spreadsheet.
func (p *preview) thingsListed(name string, file []byte) ([]thing, error) {
	list, err := readTable(file)
	if err != nil {
		return nil, err
	}
	p.Notes = append(p.Notes, slices.DeleteFunc(list.Notes, func(note alerts.Text) bool { return slices.Contains(list.Unread, note) })...)
	for _, why := range list.Unread {
		p.warn("fields", "%s。要导入这张表，请在内容上方写一行表头，要有“经度”“纬度”（或一列“经纬度”）和“安装位置”，再重新上传",
			"%s; to import it, give it a row of headers with longitude and latitude (or one column of coordinates) and location, and upload it again", why)
	}
	var headed alerts.Datum
	sources := map[alerts.Datum]bool{}
	var headers string // 消火栓编号 says what the list is of
	for _, h := range list.Headers {
		if h.Column == "lon" {
			headed, sources[sheet.Datum(h.Text)] = cmp.Or(headed, sheet.Datum(h.Text)), true
		} else if h.Column != "" {
			headers += h.Text + " "
		}
	}
	if len(sources) > 1 {
		p.warn("datum", "各表的表头写的坐标来源不一样，现在全按同一种算。来源确实不同的，请分成几个文件上传，否则会偏几百米",
			"the headers differ in the source of their coordinates, and all were read as one; if the sources differ, upload a file for each")
	}
	things := make([]thing, len(list.Rows))
	for k, row := range list.Rows {
		cell := func(name string) string {
			if sheet.Empty(row.Cells[name]) && name != "status" {
				return ""
			}
			return plain(row.Cells[name])
		}
		titles := slices.Concat([]string{name, headers}, row.Titles, []string{row.Sheet}, row.Sections)
		slices.Reverse(titles)
		things[k] = thing{
			number: row.Line, sheet: row.Sheet, titled: kindTitled(titles...), datum: cmp.Or(sheet.Datum(cell("datum")), headed),
			typed: cell("type"), name: cell("name"), code: cell("ref"), address: cell("address"), state: cell("status"),
		}
		things[k].standsAt(cell("site"))
		if at, _, err := sheet.Place(cell("lon") + " " + cell("lat")); err == nil {
			things[k].points = []point{at}
		}
	}
	decideKinds(things, p.Choices.Nearby)
	return things, nil
}
