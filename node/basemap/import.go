package basemap

import (
	"io"
	"path/filepath"
	"strings"

	"hivemesh/alerts"
	"hivemesh/node/basemap/mercator"
	"hivemesh/node/basemap/pmtiles"
	"hivemesh/node/internal/formats/geofile"
)

const (
	// MaxSource bounds the total size of the GeoJSON files of one import. An import needs about three times as much memory,
	// at a station that must go on serving alarms.
	MaxSource = 256 << 20
)

// ErrTooLarge reports a map, or files for one, beyond alerts.MaxMap or MaxSource.
var ErrTooLarge = alerts.Mistakef("作底图太大了", "too large for a base map")

// Source is one GeoJSON file.
type Source struct {
	Name string // may help to classify features: 道路.geojson
	From io.Reader
}

// Import converts GeoJSON files to a vector map and writes it to the empty file out. Errors name the file and say what to
// do.
func Import(out io.WriterAt, from []Source, datum alerts.Datum, title, credit string) (Imported, error) {
	c := newCollection(datum)
	for _, s := range from {
		if err := c.add(s.Name, stemOf(s.Name), s.From); err != nil {
			return c.done, alerts.Mistakef("%s：%v", "%s: %v", filepath.Base(s.Name), err)
		}
	}
	return c.write(out, title, credit)
}

// File is GeoJSON, a zipped shapefile, KML or an extract of OpenStreetMap.
type File struct {
	Name    string // may help to classify features
	Content io.ReaderAt
	Size    int64
}

// Options say how files are converted.
type Options struct {
	Title, Credit string
	// Datum is that of the coordinates; empty: what a file gives away, or else WGS-84.
	Datum alerts.Datum
	// Within is the part that is kept of shapefiles and OpenStreetMap; the zero value: all.
	Within pmtiles.Bounds
}

// osmCredit is what OpenStreetMap's licence asks to be shown.
const osmCredit = "© OpenStreetMap contributors"

// Convert is Import for files of all formats that are read. The error names any other format, with the way to convert it. The
// map's metadata credit OpenStreetMap if a file is an extract of it.
func Convert(out io.WriterAt, files []File, as Options) (Imported, error) {
	c := newCollection(as.Datum)
	within, cut := geofile.Box{West: as.Within.West, South: as.Within.South, East: as.Within.East, North: as.Within.North}, false
	for _, f := range files {
		found, err := geofile.Each(f.Name, f.Content, f.Size, within, func(layer string, r io.Reader) error { return c.add(f.Name, layer, r) })
		if err != nil {
			return c.done, err
		}
		if cut = cut || found.Cut; found.Cut {
			c.warn(f.Name, &alerts.Text{Zh: "文件的范围很大，只留下了本县村庄站点和辖区周围的部分。村庄站点还没导入的，请导入后再传一次",
				En: "only the part around the county's stations and areas was kept; if the villages are not listed yet, upload it again once they are"})
		}
		if found.OpenStreetMap && as.Datum != "" && as.Datum != alerts.WGS84 {
			return c.done, alerts.Mistakef("%s：OpenStreetMap 的数据总是 GPS 坐标。坐标请选“自动判断”", "%s: OpenStreetMap is always in WGS-84; give no datum", f.Name)
		}
		if found.OpenStreetMap && !strings.Contains(as.Credit, "OpenStreetMap") {
			as.Credit = strings.TrimSpace(as.Credit + " " + osmCredit)
		}
	}
	if cut && len(c.features) == 0 {
		return c.done, alerts.Mistakef("没有一个站点在这张图的范围里，它是别处的地图。请换成本县的数据", "no station lies within this map: it is a map of somewhere else")
	}
	return c.write(out, as.Title, as.Credit)
}

func (c *collection) write(out io.WriterAt, title, credit string) (Imported, error) {
	if len(c.features) == 0 {
		return c.done, alerts.Mistakef("文件里没有能画在图上的东西（%d 个图形没有位置或不是地名，%d 条路还没有建成）。请上传现有的道路、水系或房屋",
			"there is nothing in the files that a map could show (%d features without a shape or a place, and %d roads that are not built, were left out)", c.done.LeftOut, c.done.Unbuilt)
	}
	p := &pyramid{out: pmtiles.NewWriter(out), tags: map[*class]map[string]any{}}
	if err := p.write(c.features); err != nil {
		return c.done, err
	}
	a, b := mercator.Place(c.all.min.x, c.all.min.y), mercator.Place(c.all.max.x, c.all.max.y)
	return c.done, p.out.Close(
		pmtiles.Header{Type: pmtiles.MVT, MinZoom: MinZoom, MaxZoom: MaxZoom, Bounds: pmtiles.Bounds{West: a.Lon, South: b.Lat, East: b.Lon, North: a.Lat}},
		pmtiles.Metadata{Name: title, Attribution: credit, Layers: described(c.done.Layers)})
}

// described returns the layers for the file's metadata.
func described(count map[string]int) (out []pmtiles.Layer) {
	for _, name := range layers {
		if count[name] > 0 {
			out = append(out, pmtiles.Layer{ID: name, MinZoom: MinZoom, MaxZoom: MaxZoom,
				Fields: map[string]string{"kind": "String", "kind_detail": "String", "name": "String"}})
		}
	}
	return out
}
