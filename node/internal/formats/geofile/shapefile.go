package geofile

import (
	"bufio"
	"bytes"
	"encoding/binary"
	"errors"
	"io"
	"math"
	"strings"

	"hivemesh/alerts"
)

// The layout is that of the ESRI Shapefile Technical Description, July 1998.
const (
	shpHeader = 100
	shpCode   = 9994

	// A type of shape with heights or measures is one of these plus 10 or 20, and begins alike.
	shpNull, shpPoint, shpLine, shpPolygon, shpPoints = 0, 1, 3, 5, 8
	shpPatch                                          = 31

	// maxRecord bounds one shape: two million points.
	maxRecord = 32 << 20
)

var errRecord = errors.New("a shape's record is malformed")

// shapefile reads a .shp file with the files beside it.
func (r *reader) shapefile(shp source, beside func(extension string) (source, bool)) error {
	dbf, ok := beside(".dbf")
	if !ok {
		return alerts.Mistakef("缺少同名的 .dbf 文件，名称都在那里面。请把 .shp、.dbf、.prj、.cpg 一起压缩", "its .dbf file, which has the names, is missing: zip the .shp, .dbf, .prj and .cpg files together")
	}
	said := map[string]string{}
	for _, extension := range []string{".prj", ".cpg"} {
		if s, ok := beside(extension); ok {
			b, err := s.head(headBytes)
			if err != nil {
				return err
			}
			said[extension] = strings.ToLower(string(b))
		}
	}
	toDegrees, err := projectionOf(said[".prj"])
	if err != nil {
		return err
	}
	var c collection
	err = dbf.with(func(rows io.Reader) error {
		t, err := openTable(bufio.NewReader(rows), strings.Contains(said[".cpg"], "utf") || strings.Contains(said[".cpg"], "65001"))
		if err != nil {
			return err
		}
		return shp.with(func(shapes io.Reader) error { return r.records(&c, bufio.NewReader(shapes), t, toDegrees) })
	})
	if err != nil {
		return damaged(err)
	}
	return r.deliver(shp.stem(), &c)
}

// records reads shapes and their rows side by side.
func (r *reader) records(c *collection, shapes io.Reader, t *table, toDegrees projection) error {
	var record bytes.Buffer
	head := make([]byte, shpHeader)
	if _, err := io.ReadFull(shapes, head); err != nil || binary.BigEndian.Uint32(head) != shpCode {
		return errors.New("it does not begin as a .shp file does")
	}
	for n := 0; ; n++ {
		_, err := io.ReadFull(shapes, head[:8])
		if ended := errors.Is(err, io.EOF); ended && n == t.rows {
			return nil
		} else if ended || n == t.rows {
			return alerts.Mistakef(".shp 里的图形和 .dbf 里的记录数目对不上，名称会错位。请重新导出", "the .shp and .dbf files have different numbers of records, so names would go to the wrong shapes: export it again")
		}
		size := 2 * int64(binary.BigEndian.Uint32(head[4:]))
		if err != nil || size > maxRecord {
			return errRecord
		}
		record.Reset()
		if _, err := io.CopyN(&record, shapes, size); err != nil {
			return err
		}
		deleted, err := t.next()
		if err == nil && !deleted {
			err = r.record(c, record.Bytes(), t, toDegrees)
		}
		if err != nil {
			return err
		}
	}
}

func (r *reader) record(c *collection, b []byte, t *table, toDegrees projection) error {
	kind, points, starts, err := parseRecord(b)
	if err != nil || len(points) == 0 {
		return err
	}
	for k, p := range points {
		if points[k], err = toDegrees(p); err != nil {
			return err
		}
	}
	if !r.within.meets(boxOf(points)) {
		r.found.Cut = true
		return nil
	}
	var s shape
	var outers, holes [][]position
	for k := 1; k < len(starts); k++ {
		switch part := points[starts[k-1]:starts[k]]; {
		case kind == shpLine && len(part) > 1:
			s.lines = append(s.lines, part)
		case len(part) < 3:
		case clockwise(part):
			outers = append(outers, closed(part))
		default:
			holes = append(holes, closed(part))
		}
	}
	if starts == nil {
		s.points = points
	}
	if s.polygons, err = nest(outers, holes); err != nil {
		return err
	}
	return r.add(c, t.properties(), s)
}

// parseRecord returns a record's points and, of lines and polygons, where each part starts and where the last one ends.
func parseRecord(b []byte) (kind int64, points []position, starts []int64, err error) {
	size := int64(len(b))
	number := func(at int64) int64 {
		if at+4 > size {
			err = errRecord
			return 0
		}
		return int64(binary.LittleEndian.Uint32(b[at:]))
	}
	if kind = number(0); kind == shpPatch {
		return 0, nil, nil, alerts.Mistakef("这是三维模型（多面体）。请导出为面图层", "its shapes are 3D models (multipatches): export them as polygons")
	}
	var at, count, parts int64
	switch kind %= 10; kind {
	case shpNull:
	case shpPoint:
		at, count = 4, 1
	case shpPoints:
		at, count = 40, number(36)
	case shpLine, shpPolygon:
		parts, count = number(36), number(40)
		at = 44 + 4*parts
	default:
		err = errRecord
	}
	if err != nil || at+16*count > size {
		return 0, nil, nil, errRecord
	}
	for k := range parts {
		if starts = append(starts, number(44+4*k)); starts[k] > count || k > 0 && starts[k] < starts[k-1] {
			return 0, nil, nil, errRecord
		}
	}
	if kind == shpLine || kind == shpPolygon {
		starts = append(starts, count)
	}
	points = make([]position, count)
	for k := range points {
		xy := b[at+16*int64(k):]
		points[k] = position{math.Float64frombits(binary.LittleEndian.Uint64(xy)), math.Float64frombits(binary.LittleEndian.Uint64(xy[8:]))}
	}
	return kind, points, starts, nil
}
