package mapstore

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"os"
	"runtime/debug"
	"slices"
	"strings"
	"syscall"

	"hivemesh/alerts"
	"hivemesh/cluster/mapfile"
	"hivemesh/node/api"
	"hivemesh/node/basemap"
	"hivemesh/node/basemap/pmtiles"
)

// mapStep is how many bytes are written between checks of the free disk space.
const mapStep = 4 << 20

const (
	// cutAbove is the size of an upload from which on it may cover a province, and is cut to the county. A smaller one is left
	// whole, since the county's villages may not be listed yet.
	cutAbove = 16 << 20
	// cutMargin is how much is kept around the county, in metres.
	cutMargin = 20_000
)

// upload implements api.MapUpload and api.MapCheck. It stores the uploaded files beside the station's maps until a map is made of
// them.
type upload struct {
	keeper *Library
	files  []*os.File
	names  []string
	tiles  bool // the file is PMTiles
}

// NewMap begins the upload of a map of about size bytes. One is taken at a time.
func (lib *Library) NewMap(size int64) (api.MapUpload, error) {
	u, err := lib.newUpload(size)
	if err != nil {
		return nil, err
	}
	return u, nil
}

// CheckMap is NewMap for a preview.
func (lib *Library) CheckMap(size int64) (api.MapCheck, error) {
	u, err := lib.newUpload(size)
	if err != nil {
		return nil, err
	}
	return u, nil
}

func (lib *Library) newUpload(size int64) (*upload, error) {
	if older := lib.county.OlderStations(alerts.FormatMap); len(older) > 0 {
		return nil, &api.OlderStationsError{Stations: older}
	}
	if err := lib.peer.Maps().Room(max(size, 0)); err != nil {
		return nil, mapError(err)
	}
	if !lib.importing.TryLock() {
		return nil, api.ErrMapBusy
	}
	return &upload{keeper: lib}, nil
}

// Add implements api.MapUpload.
func (u *upload) Add(name string, from io.Reader) error {
	f, err := u.keeper.peer.Maps().New()
	if err != nil {
		return mapError(err)
	}
	u.files, u.names = append(u.files, f), append(u.names, name)
	for {
		n, err := io.CopyN(f, from, mapStep)
		if err == nil {
			err = u.keeper.peer.Maps().Room(mapStep)
		}
		if errors.Is(err, io.EOF) {
			break
		}
		if err != nil {
			return mapError(fmt.Errorf("%s, after %d bytes: %w", name, n, err))
		}
	}
	head := make([]byte, 7)
	if _, err := f.ReadAt(head, 0); err == nil && bytes.Equal(head, []byte("PMTiles")) {
		u.tiles = true
	}
	if u.tiles && len(u.files) > 1 {
		return badMap("PMTiles 文件本身就是一整张图，不能和别的文件一起传。请去掉多余的", "a PMTiles file is a whole map by itself, and came with others", "send the PMTiles file alone, or the others")
	}
	return nil
}

// Close implements api.MapUpload.
func (u *upload) Close() {
	for _, f := range u.files {
		u.keeper.peer.Maps().Discard(f)
	}
	if !u.tiles {
		debug.FreeOSMemory() // an import takes hundreds of megabytes and is rare
	}
	u.keeper.importing.Unlock()
}

// Set implements api.MapUpload.
func (u *upload) Set(ctx context.Context, by alerts.Subject, clientID string, as api.MapSettings) (api.Submitted, *basemap.Imported, error) {
	made, err := u.build(as)
	if err != nil {
		return api.Submitted{}, nil, mapError(err)
	}
	t, err := u.keeper.door.Govern(ctx, by, clientID, &made.set)
	return t, made.imported, err
}

// built is a map in this station's store.
type built struct {
	set      alerts.MapSet
	layers   []string          // those that screens draw
	imported *basemap.Imported // nil: it came as PMTiles
}

// build makes the map and stores it, unless it is no map of this county.
func (u *upload) build(as api.MapSettings) (b built, err error) {
	if err := u.check(as); err != nil {
		return b, err
	}
	f, datum := u.files[0], cmp.Or(as.Datum, alerts.WGS84)
	if !u.tiles {
		if f, b.imported, err = u.convert(as); err != nil {
			return b, err
		}
		datum = alerts.WGS84
	}
	if b.set, b.layers, err = readMap(f); err != nil {
		return b, alerts.Mistakef("%s：%v", "%s: %v", u.names[0], err)
	}
	b.set.Datum, b.set.Title = datum, cmp.Or(as.Title, b.set.Title)
	if as.Credit != "" && (u.tiles || !strings.Contains(b.set.Credit, "OpenStreetMap")) { // else Convert has added to it
		b.set.Credit = as.Credit
	}
	if err := u.keeper.checkPlace(b.set); err != nil {
		return b, err
	}
	if b.set.Credit == "" {
		return b, errNoCredit()
	}
	name, err := u.keeper.peer.Maps().Keep(f)
	b.set.SHA256, b.set.Pieces = name.SHA256, name.Pieces
	return b, err
}

// check refuses bad settings before any file is read.
func (u *upload) check(as api.MapSettings) error {
	switch {
	case len(u.files) == 0:
		return badMap("还没有选文件", "no file was sent", "send the map's files as file")
	case !slices.Contains([]alerts.Datum{"", alerts.WGS84, alerts.GCJ02, alerts.BD09}, as.Datum):
		return badMap("不认识这种坐标，请重新选择", fmt.Sprintf("there is no datum %.40q", as.Datum), "wgs84, gcj02 and bd09 are known")
	case u.tiles && as.Datum == alerts.BD09:
		return badMap("百度坐标的 PMTiles 画不出来。请上传它的原始数据", "a PMTiles file in BD-09 cannot be drawn", "make it of WGS-84 or GCJ-02 data; other files in BD-09 are taken")
	}
	return nil
}

// convert makes one map of the files.
func (u *upload) convert(as api.MapSettings) (*os.File, *basemap.Imported, error) {
	out, err := u.keeper.peer.Maps().New()
	if err != nil {
		return nil, nil, err
	}
	u.files = append(u.files, out)
	var from []basemap.File
	var total int64
	for k, name := range u.names {
		info, err := u.files[k].Stat()
		if err != nil {
			return nil, nil, err
		}
		from, total = append(from, basemap.File{Name: name, Content: u.files[k], Size: info.Size()}), total+info.Size()
	}
	options := basemap.Options{Title: as.Title, Credit: as.Credit, Datum: as.Datum}
	if total > cutAbove {
		options.Within = u.keeper.countyArea(cutMargin)
	}
	imported, err := basemap.Convert(out, from, options)
	return out, &imported, err
}

// readMap checks a PMTiles file, and returns the layers that screens draw of it.
func readMap(f *os.File) (set alerts.MapSet, layers []string, err error) {
	info, err := f.Stat()
	if err != nil {
		return set, nil, err
	}
	if set, err = basemap.Check(f, info.Size()); err == nil {
		layers, err = layersOf(f, info.Size())
	}
	var said *alerts.Mistake
	var disk *fs.PathError
	switch {
	case err == nil, errors.As(err, &said), errors.As(err, &disk):
		return set, layers, err
	case errors.Is(err, pmtiles.ErrFormat):
		return set, nil, &alerts.Mistake{Text: alerts.Text{Zh: "文件不完整，或是这里读不了的 PMTiles（要第 3 版）。请重新下载，或用 pmtiles convert 转换", En: err.Error() + "; PMTiles of version 3 are taken"}}
	}
	return set, nil, &alerts.Mistake{Text: alerts.Text{Zh: "文件不完整或已损坏。请重新下载或复制后再上传", En: err.Error()}}
}

func layersOf(f io.ReaderAt, size int64) ([]string, error) {
	a, err := pmtiles.Open(f, size)
	if err != nil {
		return nil, err
	}
	return basemap.Survey(a)
}

func badMap(zh, detail, do string) error {
	return &api.MapError{Code: "bad_map", Zh: zh, Detail: detail, Do: do}
}

func errNoCredit() error {
	return &api.MapError{Code: "credit_needed", Detail: "nobody said whose data the map is, and the file does not either",
		Do: "give credit, as © OpenStreetMap contributors or the land bureau's name: licences want it on the map"}
}

// mapError translates an error into the API's error for uploads.
func mapError(err error) error {
	var bad *api.MapError
	var long *http.MaxBytesError
	var disk *fs.PathError
	switch {
	case err == nil, errors.As(err, &bad), errors.As(err, &long), errors.Is(err, io.ErrUnexpectedEOF), errors.Is(err, os.ErrDeadlineExceeded):
		return err
	case errors.Is(err, mapfile.ErrNoRoom), errors.Is(err, syscall.ENOSPC):
		return &api.MapError{Code: "no_room", Zh: "本站的磁盘放不下这张图。请到另一个派出所或中心上传，或请管机器的人腾出空间", Detail: err.Error(),
			Do: "make room on this station's disk, or bring the map to another post; the map before stays in force"}
	case errors.As(err, &disk):
		return err
	}
	return badMap(alerts.TextOf(err).Zh, err.Error(), "correct what is named, and send it again; the map before stays in force")
}
