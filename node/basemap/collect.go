package basemap

import (
	"cmp"
	"errors"
	"io"
	"path/filepath"
	"slices"
	"strings"

	"hivemesh/alerts"
)

// mapFeature is a classified feature in plane coordinates.
type mapFeature struct {
	class *class
	name  string
	as    geometry
	parts []part
	box   box
}

// Imported summarises an import.
type Imported struct {
	Features int            `json:"features" doc:"things that the map shows"`
	Layers   map[string]int `json:"layers" doc:"how many of them by layer"`
	Plain    int            `json:"plain" doc:"of them drawn as plain lines and areas, since neither their properties nor the file's name say what they are"`
	LeftOut  int            `json:"left_out" doc:"not on the map: points that are no places, shapes without a place or damaged"`
	Unbuilt  int            `json:"unbuilt,omitempty" doc:"not on the map: roads that are planned, being built or given up"`
	Warnings []alerts.Text  `json:"warnings,omitempty" doc:"what to know about the files"`
}

// collection gathers the features of all files of an import.
type collection struct {
	datum    alerts.Datum // empty: what a feature gives away, or else WGS-84
	features []mapFeature
	classes  map[class]*class
	all      box
	read     int64 // bytes of GeoJSON
	done     Imported
}

func newCollection(datum alerts.Datum) *collection {
	return &collection{datum: datum, classes: map[class]*class{}, done: Imported{Layers: map[string]int{}}}
}

// origin is what is known of a feature besides its shape.
type origin struct {
	properties map[string]string
	from       []string // the names of its layer and file, in lower case
	datum      alerts.Datum
}

func stemOf(name string) string {
	return strings.ToLower(strings.TrimSuffix(filepath.Base(name), filepath.Ext(name)))
}

// add reads one layer of a file. It counts and leaves out shapes that cannot be drawn, and returns an error for what concerns
// the whole file.
func (c *collection) add(file, layer string, r io.Reader) error {
	from := slices.Compact([]string{strings.ToLower(layer), stemOf(file)})
	limited := &io.LimitedReader{R: r, N: MaxSource - c.read + 1}
	var names nameCheck
	var own alerts.Datum
	err := eachFeature(newUTF8Reader(limited), func(f *feature) error {
		if f.Geometry == nil {
			c.done.LeftOut++
			return nil
		}
		said := ownDatum(f.Properties)
		o := origin{properties: texts(f.Properties), from: from, datum: cmp.Or(c.datum, said)}
		if own = cmp.Or(own, said); isDataV(f.Properties) {
			o.from = nil // the file is named after its county: 香河 is no river
		}
		names.addFeature(nameOf(o.properties), f.Properties)
		return c.addShape(f.Geometry, o)
	})
	if c.read = MaxSource + 1 - limited.N; c.read > MaxSource {
		return alerts.Mistakef("%v：这些文件里的图形合起来超过 %d MB。请裁剪到本县，或去掉用不着的图层",
			"%v: the shapes have more than %d MB as GeoJSON; leave out what the map does not need, or make a PMTiles file of them with tippecanoe", ErrTooLarge, MaxSource>>20)
	}
	if err != nil {
		return err
	}
	garbled, err := names.verdict()
	c.warn(file, garbled)
	c.warn(file, datumWarning(own, c.datum))
	return err
}

// warn notes something about a file once, unless it is nil.
func (c *collection) warn(file string, what *alerts.Text) {
	if what == nil {
		return
	}
	if t := alerts.Textf("%s：%s", "%s: %s", filepath.Base(file), *what); !slices.Contains(c.done.Warnings, t) {
		c.done.Warnings = append(c.done.Warnings, t)
	}
}

// drawnAs maps types of GeoJSON geometry to how they are drawn.
var drawnAs = map[string]geometry{"Point": point, "MultiPoint": point, "LineString": line, "MultiLineString": line, "Polygon": area, "MultiPolygon": area}

func (c *collection) addShape(s *shape, o origin) error {
	for k := range s.Geometries {
		if err := c.addShape(&s.Geometries[k], o); err != nil {
			return err
		}
	}
	as, known := drawnAs[s.Type]
	if !known {
		if len(s.Geometries) == 0 {
			c.done.LeftOut++
		}
		return nil
	}
	is, classified := classify(o.properties, o.from, as)
	if is.layer == layerRoads && as == line && unbuilt(o.properties, o.from) {
		c.done.Unbuilt++
		return nil
	}
	if as == point && !classified {
		c.done.LeftOut++
		return nil
	}
	parts, err := positions(s.Type, s.Coordinates, o.datum)
	if err != nil && !errors.Is(err, errNoPlace) && !errors.Is(err, errShape) {
		return err
	}
	if as == area {
		parts = rings(parts)
	}
	if is.layer == layerBoundaries && as == area {
		parts, as = outlines(parts), line
	}
	if err != nil || len(parts) == 0 {
		c.done.LeftOut++
		return nil
	}
	if !classified {
		c.done.Plain++
	}
	c.keep(mapFeature{class: c.intern(is), name: nameOf(o.properties), as: as, parts: parts, box: boxOf(parts)})
	return nil
}

// intern returns the same pointer for equal classes, which saves memory.
func (c *collection) intern(is class) *class {
	p, ok := c.classes[is]
	if !ok {
		p = &is
		c.classes[is] = p
	}
	return p
}

func (c *collection) keep(t mapFeature) {
	if len(c.features) == 0 {
		c.all = t.box
	}
	c.all.min = xy{min(c.all.min.x, t.box.min.x), min(c.all.min.y, t.box.min.y)}
	c.all.max = xy{max(c.all.max.x, t.box.max.x), max(c.all.max.y, t.box.max.y)}
	c.features = append(c.features, t)
	c.done.Features++
	c.done.Layers[t.class.layer]++
}

// rings removes closing points and orients rings as vector tiles require: outer ones clockwise, holes counter-clockwise.
func rings(parts []part) (out []part) {
	for _, p := range parts {
		if n := len(p.points); n > 1 && p.points[0] == p.points[n-1] {
			p.points = p.points[:n-1]
		}
		if len(p.points) < 3 {
			continue
		}
		if twiceArea(p.points) > 0 == p.hole {
			slices.Reverse(p.points)
		}
		out = append(out, p)
	}
	return out
}

// outlines turns rings into closed lines.
func outlines(parts []part) (out []part) {
	for _, p := range parts {
		out = append(out, part{points: append(p.points, p.points[0])})
	}
	return out
}
