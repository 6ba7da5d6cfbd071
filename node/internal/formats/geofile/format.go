package geofile

import (
	"bytes"
	"path"
	"slices"
	"strings"

	"hivemesh/alerts"
)

// format is a kind of file that is read.
type format int

const (
	geoJSONFile format = iota
	zipFile
	kmlFile
	osmXML
	osmPBF
	overpassJSON
)

// headBytes is how much of a file tells its format.
const headBytes = 4 << 10

// foreign is a format that is not read. It is known by how it starts, by a text near its start, or by its extension.
type foreign struct {
	starts, has, extensions []string
	zh, en                  string
}

const (
	ogrZh = "请在 QGIS 或 ArcGIS 里导出为 GeoJSON 或 Shapefile，或运行：ogr2ogr -t_srs EPSG:4326 新文件.geojson 原文件"
	ogrEn = "Export it from QGIS or ArcGIS as GeoJSON or a shapefile, or run: ogr2ogr -t_srs EPSG:4326 NEW.geojson OLD"
)

var (
	geodatabase = foreign{extensions: []string{".gdb", ".gdbtable", ".gdbtablx", ".mdb"}, zh: "这是 ArcGIS 地理数据库（GDB 或 MDB）。" + ogrZh, en: "this is an ArcGIS geodatabase (GDB or MDB). " + ogrEn}
	document    = foreign{starts: []string{"\xD0\xCF\x11\xE0"}, extensions: []string{".csv", ".xlsx", ".docx"},
		zh: "这是表格或文档，不是地图数据。请上传 Shapefile 压缩包、KML、GeoJSON 或 OpenStreetMap 数据", en: "this is a spreadsheet or a document, not a map: upload a zipped shapefile, KML, GeoJSON or OpenStreetMap data"}
)

// foreigners are tried in order.
var foreigners = []foreign{
	{starts: []string{"PMTiles"}, zh: "这是 PMTiles 瓦片，只能单独上传作底图，不要压缩", en: "this is PMTiles, which serves only as a base map, alone and not zipped"},
	{has: []string{"\x00GPKG", "\x00GP10", "\x00GP11"}, extensions: []string{".gpkg"}, zh: "这是 GeoPackage。" + ogrZh, en: "this is a GeoPackage. " + ogrEn},
	{starts: []string{"SQLite format 3"}, zh: "这是 MBTiles 瓦片（SQLite 数据库）。请先转换：pmtiles convert 原文件.mbtiles 新文件.pmtiles", en: "this is MBTiles (an SQLite database). Convert it: pmtiles convert OLD.mbtiles NEW.pmtiles"},
	{extensions: []string{".mxd", ".aprx", ".qgs", ".qgz", ".lyr"}, zh: "这是 ArcGIS 或 QGIS 的工程文件，里面没有数据。请把其中的图层导出为 Shapefile 或 GeoJSON",
		en: "this is a project of ArcGIS or QGIS, which holds no data: export its layers as shapefiles or GeoJSON"},
	{starts: []string{"\x00\x00\x27\x0A"}, extensions: []string{".dbf", ".prj", ".cpg", ".sbn", ".sbx"},
		zh: "这只是 Shapefile 的一部分。请把同名的 .shp、.dbf、.prj、.cpg 文件一起压缩成一个 zip 再上传", en: "this is one part of a shapefile: put the .shp, .dbf, .prj and .cpg files of that name into one zip, and upload that"},
	{starts: []string{"AC10"}, extensions: []string{".dwg", ".dxf"}, zh: "这是 CAD 图纸（DWG 或 DXF）。请让制图单位按 CGCS2000 经纬度导出为 Shapefile；DXF 也可运行：ogr2ogr -s_srs 图纸的坐标系 -t_srs EPSG:4326 新文件.geojson 原文件.dxf",
		en: "this is a CAD drawing (DWG or DXF). Ask its maker for a shapefile in CGCS2000, or run: ogr2ogr -s_srs ITS_SYSTEM -t_srs EPSG:4326 NEW.geojson OLD.dxf"},
	geodatabase,
	{starts: []string{"Rar!", "7z\xBC\xAF"}, zh: "这是 rar 或 7z 压缩包。请先解压，再压缩成 zip 上传", en: "this is a rar or 7z archive: unpack it, and pack its files as a zip"},
	{starts: []string{"BZh", "\x1F\x8B", "\xFD7zXZ"}, zh: "这是 bz2、gz 或 xz 压缩文件。请先用 7-Zip 解压再上传；OpenStreetMap 数据可直接下载 .osm.pbf", en: "this is packed with bzip2, gzip or xz: unpack it first (7-Zip does), or download OpenStreetMap as .osm.pbf"},
	{starts: []string{"II*\x00", "MM\x00*", "II+\x00"}, zh: "这是 TIFF 影像。要作底图请先转换：gdal_translate -of MBTILES 原文件.tif 中间.mbtiles，再 pmtiles convert 中间.mbtiles 新文件.pmtiles",
		en: "this is a TIFF image. For a base map, convert it: gdal_translate -of MBTILES OLD.tif MID.mbtiles, then pmtiles convert MID.mbtiles NEW.pmtiles"},
	{starts: []string{"\x89PNG", "\xFF\xD8\xFF", "GIF8", "RIFF", "%PDF"}, extensions: []string{".bmp", ".svg"},
		zh: "这是图片或 PDF，没有坐标。请向制图单位要它的 Shapefile 或 KML 数据", en: "this is a picture or a PDF, which has no coordinates: ask its maker for the shapefile or KML behind it"},
	document,
	{extensions: []string{".ovobj"}, zh: "这是奥维地图的专用格式。请在奥维里导出为 KML，坐标类型选 CGCS2000", en: "this is Ovital's own format: export it there as KML, in CGCS2000"},
	{has: []string{"<gpx"}, zh: "这是 GPX 轨迹。请先转换：ogr2ogr 新文件.geojson 原文件.gpx tracks", en: "this is a GPX track. Convert it: ogr2ogr NEW.geojson OLD.gpx tracks"},
	{has: []string{`"Topology"`, `"arcs":`}, extensions: []string{".topojson"}, zh: "这是 TopoJSON。" + ogrZh, en: "this is TopoJSON. " + ogrEn},
	{has: []string{`"esriGeometry`}, zh: "这是 ArcGIS 自己的 JSON，不是 GeoJSON。" + ogrZh, en: "this is Esri JSON, not GeoJSON. " + ogrEn},
	{has: []string{"<html", "<!DOCTYPE html", "<!doctype html"}, zh: "这是一个网页，不是地图数据，多半是下载没有成功。请重新下载", en: "this is a web page, not a map: the download probably failed"},
}

func (f foreign) mistake() error { return &alerts.Mistake{Text: alerts.Text{Zh: f.zh, En: f.en}} }

func (f foreign) is(head, extension string) bool {
	return slices.Contains(f.extensions, extension) ||
		slices.ContainsFunc(f.starts, func(s string) bool { return strings.HasPrefix(head, s) }) ||
		slices.ContainsFunc(f.has, func(s string) bool { return strings.Contains(head, s) })
}

func extensionOf(name string) string { return strings.ToLower(path.Ext(name)) }

// format tells a file's format by its content. The error names one that is not read.
func (s source) format() (format, error) {
	b, err := s.head(headBytes)
	if err != nil {
		return 0, err
	}
	head := string(b)
	if bytes.HasPrefix(b, []byte("\xFF\xFE")) || bytes.HasPrefix(b, []byte("\xFE\xFF")) || bytes.IndexByte(b[:min(len(b), 2)], 0) >= 0 {
		b = bytes.ReplaceAll(b, []byte{0}, nil) // the ASCII within UTF-16
	}
	text := strings.TrimLeft(string(b), "\uFEFF\uFFFD \t\r\n\x1E") // U+FFFD stands for the bytes of UTF-16's mark
	markup, object := strings.HasPrefix(text, "<"), strings.HasPrefix(text, "{")
	switch {
	case strings.HasPrefix(head, "PK\x03\x04"), strings.HasPrefix(head, "PK\x05\x06"):
		return zipFile, nil
	case strings.Contains(head[:min(len(head), 32)], "OSMHeader"):
		return osmPBF, nil
	case markup && (strings.Contains(text, "<kml") || strings.Contains(text, ":kml") || strings.Contains(text, "<Placemark")):
		return kmlFile, nil
	case markup && (strings.Contains(text, "<osm ") || strings.Contains(text, "<osm>")):
		return osmXML, nil
	case object && strings.Contains(text, `"Feature`):
		return geoJSONFile, nil
	case object && strings.Contains(text, `"elements"`):
		return overpassJSON, nil
	}
	for _, f := range foreigners {
		if f.is(head, extensionOf(s.name)) {
			return 0, f.mistake()
		}
	}
	if object {
		return geoJSONFile, nil
	}
	if text == "" {
		return 0, alerts.Mistakef("文件是空的", "the file is empty")
	}
	return 0, alerts.Mistakef("认不出这是什么格式。可以读 GeoJSON、Shapefile 压缩包（zip）、KML、KMZ 和 OpenStreetMap 数据。其他格式%s",
		"this is not GeoJSON, a zipped shapefile, KML, KMZ or OpenStreetMap data. %s", alerts.Text{Zh: ogrZh, En: ogrEn})
}
