// Package geofile turns the files in which offices get their maps into GeoJSON: zipped shapefiles, KML, KMZ, and extracts of
// OpenStreetMap (XML, PBF and Overpass JSON). It names every other format, with the way to convert it. It does not decide what a
// shape stands for, and never shifts GCJ-02 or BD-09.
//
// The rule not to break: no size that a file states of itself is believed. Time and memory are bounded by the limits here.
package geofile

import (
	"bytes"
	"errors"
	"io"
	"io/fs"
	"path"
	"strings"

	"hivemesh/alerts"
	"hivemesh/node/textfile"
)

const (
	// MaxUnpacked bounds what a zip or PBF file unpacks to. It is read as a stream, so this bounds time.
	MaxUnpacked = 1 << 30
	// MaxGeoJSON bounds the GeoJSON that is made of one file.
	MaxGeoJSON = 256 << 20
)

// Layer is one set of shapes: a shapefile, a KML document, or one of the layers that OpenStreetMap is sorted into.
type Layer struct {
	Name    string // the file's name without folder and extension, or one of the OSM constants
	GeoJSON []byte // a FeatureCollection in degrees, UTF-8; a GeoJSON file as it came, unchecked
}

// Box is a rectangle in degrees. The zero Box is the whole earth.
type Box struct{ West, South, East, North float64 }

func (b Box) meets(o Box) bool {
	return b == Box{} || b.West <= o.East && o.West <= b.East && b.South <= o.North && o.South <= b.North
}

// Found is what is known of a file after it has been read.
type Found struct {
	OpenStreetMap bool // its licence asks for credit
	Cut           bool // something lay outside the box and was left out
}

// Layers reads all layers of a file. Errors in the file are alerts.Mistakes that begin with its name.
func Layers(name string, file io.ReaderAt, size int64) (all []Layer, err error) {
	left := int64(MaxGeoJSON)
	r := &reader{emergency: true, left: MaxGeoJSON}
	r.each = func(layer string, r io.Reader) error {
		b, err := io.ReadAll(io.LimitReader(r, left+1))
		if err != nil {
			return damaged(err)
		}
		if left -= int64(len(b)); left < 0 {
			return tooMuch()
		}
		text, err := textfile.Decode(b)
		if err != nil {
			return notText(err)
		}
		all = append(all, Layer{Name: layer, GeoJSON: []byte(text)})
		return nil
	}
	_, err = r.file(name, file, size)
	return all, err
}

// Each calls f with the GeoJSON of one layer after another. A GeoJSON file is passed on as a stream, in its own encoding.
// Of shapefiles and OpenStreetMap, which come by the province, what lies outside the box is left out.
func Each(name string, file io.ReaderAt, size int64, within Box, f func(layer string, geoJSON io.Reader) error) (Found, error) {
	return (&reader{within: within, each: f, left: MaxGeoJSON}).file(name, file, size)
}

func (r *reader) file(name string, file io.ReaderAt, size int64) (Found, error) {
	s := source{name: name, size: size, open: func() (io.ReadCloser, error) { return io.NopCloser(io.NewSectionReader(file, 0, size)), nil }}
	is, err := s.format()
	if err == nil && is == zipFile {
		err = r.zip(file, size)
	} else if err == nil {
		err = r.read(s, is)
	}
	return r.found, in(name, err)
}

// reader reads one uploaded file.
type reader struct {
	within Box
	each   func(layer string, geoJSON io.Reader) error
	left   int // of MaxGeoJSON
	found  Found

	emergency bool // the layer OSMEmergency is wanted
}

// source is a file, or a file within a zip.
type source struct {
	name string
	size int64
	open func() (io.ReadCloser, error)
}

func (s source) stem() string { return strings.TrimSuffix(path.Base(s.name), path.Ext(s.name)) }

// with calls f with the file's content from its start.
func (s source) with(f func(io.Reader) error) error {
	in, err := s.open()
	if err != nil {
		return damaged(err)
	}
	defer in.Close()
	return f(in)
}

// head returns the first n bytes, or all of a shorter file.
func (s source) head(n int64) (b []byte, err error) {
	err = s.with(func(in io.Reader) (err error) {
		b, err = io.ReadAll(io.LimitReader(in, n))
		return damaged(err)
	})
	return b, err
}

func (r *reader) read(s source, is format) error {
	switch is {
	case kmlFile:
		return r.kml(s)
	case osmXML:
		return r.osm(xmlScanner(s))
	case osmPBF:
		return r.osm(pbfScanner(s))
	case overpassJSON:
		return r.osm(overpassScanner(s))
	case geoJSONFile:
		return s.with(func(in io.Reader) error { return r.each(s.stem(), in) })
	}
	return errNested()
}

// deliver passes a layer on, unless it is empty.
func (r *reader) deliver(name string, c *collection) error {
	if len(c.text) == 0 {
		return nil
	}
	return r.each(name, io.MultiReader(strings.NewReader(`{"type":"FeatureCollection","features":[`), bytes.NewReader(c.text[1:]), strings.NewReader("]}")))
}

// in puts a file's name before an error.
func in(name string, err error) error {
	if err == nil {
		return nil
	}
	return alerts.Mistakef("%s：%v", "%s: %v", name, err)
}

// damaged words an error of a decoder. Those of the disk and those that are worded already stay as they are.
func damaged(err error) error {
	var said *alerts.Mistake
	var disk *fs.PathError
	if err == nil || errors.As(err, &said) || errors.As(err, &disk) {
		return err
	}
	return &alerts.Mistake{Text: alerts.Text{Zh: "文件不完整或已损坏。请重新下载、复制或导出后再上传",
		En: "the file is incomplete or damaged (" + err.Error() + "): download, copy or export it again"}}
}

func notText(err error) error {
	return &alerts.Mistake{Text: alerts.Text{Zh: "文件里的文字读不出来。请重新导出，编码选 UTF-8", En: err.Error()}}
}

func tooMuch() error {
	return alerts.Mistakef("文件里的内容太多。请先裁剪到本县范围：OpenStreetMap 数据用 osmium extract -b 西,南,东,北 原文件 -o 本县.osm.pbf，其他数据在 QGIS 或 ArcGIS 里用“裁剪”",
		"there is too much in the file. Cut it to the county: osmium extract -b WEST,SOUTH,EAST,NORTH OLD -o NEW.osm.pbf for OpenStreetMap, or Clip in QGIS or ArcGIS")
}
