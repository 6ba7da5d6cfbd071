package geofile

import (
	"archive/zip"
	"errors"
	"io"
	"maps"
	"path"
	"slices"
	"strings"

	"hivemesh/alerts"
)

const (
	// maxZipped bounds the files in a zip: a land survey has some fifty layers of eight files.
	maxZipped = 5_000
	// maxRatio bounds how much a file in a zip shrinks. Maps shrink to a twentieth at best, except for a shapefile's table,
	// which is mostly blanks.
	maxRatio = 200
)

// layerExtensions are those of the files in a zip that are layers. Others, such as a KMZ's icons, are passed over.
var layerExtensions = []string{".shp", ".kml", ".geojson", ".json", ".osm", ".pbf"}

// zip reads every layer in a zip, in the order of their names.
func (r *reader) zip(file io.ReaderAt, size int64) error {
	files, err := unzip(file, size)
	if err != nil {
		return err
	}
	names := slices.Sorted(maps.Keys(files))
	layers := slices.DeleteFunc(slices.Clone(names), func(name string) bool { return !slices.Contains(layerExtensions, extensionOf(name)) })
	if len(layers) == 0 {
		return noLayer(files, names)
	}
	for _, name := range layers {
		s := files[name]
		if stem, is := strings.CutSuffix(name, ".shp"); is {
			err = r.shapefile(s, func(extension string) (source, bool) { s, ok := files[stem+extension]; return s, ok })
		} else if is, bad := s.format(); bad != nil {
			err = bad
		} else {
			err = r.read(s, is)
		}
		if err != nil {
			return in(path.Base(s.name), err)
		}
	}
	return nil
}

// unzip lists the files of a zip by their names in lower case.
func unzip(file io.ReaderAt, size int64) (map[string]source, error) {
	z, err := zip.NewReader(file, size)
	if err != nil && !errors.Is(err, zip.ErrInsecurePath) { // nothing is written under these names
		return nil, damaged(err)
	}
	if len(z.File) > maxZipped {
		return nil, tooMuch()
	}
	files, left := map[string]source{}, uint64(MaxUnpacked)
	for _, f := range z.File {
		name := strings.ReplaceAll((&decoder{utf8: !f.NonUTF8}).text([]byte(f.Name), false), `\`, "/")
		if strings.HasSuffix(name, "/") || strings.HasPrefix(path.Base(name), "._") { // folders, and what macOS adds
			continue
		}
		size := f.UncompressedSize64 // package zip reads no more than this
		switch {
		case f.Flags&1 != 0:
			return nil, alerts.Mistakef("压缩包有密码。请先解压，再不加密码压缩成 zip", "the zip has a password: unpack it, and pack it again without one")
		case f.Method != zip.Store && f.Method != zip.Deflate:
			return nil, alerts.Mistakef("压缩包用了少见的压缩方式。请先解压，再按默认方式压缩成 zip", "the zip is packed by a rare method: unpack it, and pack it again with the default one")
		case size > left, size > 1<<20 && size/maxRatio > min(f.CompressedSize64, MaxUnpacked) && extensionOf(name) != ".dbf":
			return nil, tooMuch()
		}
		left -= size
		files[strings.ToLower(name)] = source{name: name, size: int64(size), open: f.Open}
	}
	return files, nil
}

// noLayer says what a zip without layers holds instead.
func noLayer(files map[string]source, names []string) error {
	for _, name := range names {
		switch {
		case name == "[content_types].xml":
			return document.mistake()
		case geodatabase.is("", extensionOf(name)):
			return geodatabase.mistake()
		}
	}
	for _, name := range names {
		if slices.Contains([]string{".zip", ".kmz", ".rar", ".7z", ".gpkg", ".mbtiles", ".pmtiles", ".dwg", ".dxf", ".tif", ".gpx", ".dbf"}, extensionOf(name)) {
			is, err := files[name].format()
			if err == nil && is == zipFile {
				err = errNested()
			}
			if err != nil {
				return in(path.Base(files[name].name), err)
			}
		}
	}
	return alerts.Mistakef("压缩包里没有地图数据（.shp、.kml、.geojson 或 .osm 文件）", "the zip holds no .shp, .kml, .geojson or .osm file")
}

func errNested() error {
	return alerts.Mistakef("压缩包里还套着压缩包。请先解压，再上传里面的那个", "this is a zip within a zip: unpack the outer one, and upload what is in it")
}
