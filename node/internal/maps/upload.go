package maps

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"os"
	"runtime/debug"
	"slices"
	"syscall"

	"hivemesh/alerts"
	"hivemesh/cluster/mapfile"
	"hivemesh/node/api"
	"hivemesh/node/basemap"
	"hivemesh/node/basemap/pmtiles"
)

// mapStep is how many bytes are written between checks of the free disk space.
const mapStep = 4 << 20

// upload implements api.MapUpload. It stores the uploaded files beside the station's maps until a map is made of
// them.
type upload struct {
	keeper *Keeper
	files  []*os.File
	names  []string
	tiles  bool // the file is PMTiles
}

// NewMap begins the upload of a map of about size bytes. One is taken at a time.
func (m *Keeper) NewMap(size int64) (api.MapUpload, error) {
	if older := m.county.OlderStations(alerts.FormatMap); len(older) > 0 {
		return nil, &api.OlderStationsError{Stations: older}
	}
	if err := m.peer.Maps().Room(max(size, 0)); err != nil {
		return nil, mapError(err)
	}
	if !m.importing.TryLock() {
		return nil, api.ErrMapBusy
	}
	return &upload{keeper: m}, nil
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
		return &api.MapError{Code: "bad_map", Detail: "a PMTiles file is a whole map by itself, and came with others", Do: "send the PMTiles file alone, or GeoJSON files"}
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
func (u *upload) Set(ctx context.Context, by alerts.Subject, clientID string, as api.MapSettings) (t api.Submitted, imported *basemap.Imported, err error) {
	if as.Datum == "" {
		as.Datum = alerts.WGS84
	}
	if err := u.check(as); err != nil {
		return t, nil, err
	}
	f, datum := u.files[0], as.Datum
	if !u.tiles {
		if f, imported, err = u.make(as); err != nil {
			return t, nil, mapError(err)
		}
		datum = alerts.WGS84
	}
	set, err := readMap(f)
	if err != nil {
		return t, nil, mapError(fmt.Errorf("%s: %w", u.names[0], err))
	}
	set.Datum = datum
	if as.Title != "" {
		set.Title = as.Title
	}
	if as.Credit != "" {
		set.Credit = as.Credit
	}
	if set.Credit == "" {
		return t, nil, &api.MapError{Code: "credit_needed", Detail: "nobody said whose data the map is, and the file does not either",
			Do: "give credit, as © OpenStreetMap contributors or the land bureau's name: licences want it on the map"}
	}
	name, err := u.keeper.peer.Maps().Keep(f)
	if err != nil {
		return t, nil, mapError(err)
	}
	set.SHA256, set.Pieces = name.SHA256, name.Pieces
	t, err = u.keeper.door.Govern(ctx, by, clientID, &set)
	return t, imported, err
}

// check refuses bad settings before any file is read.
func (u *upload) check(as api.MapSettings) error {
	switch {
	case len(u.files) == 0:
		return &api.MapError{Code: "bad_map", Detail: "no file was sent", Do: "send a PMTiles file, or GeoJSON files, as file"}
	case !slices.Contains([]alerts.Datum{alerts.WGS84, alerts.GCJ02, alerts.BD09}, as.Datum):
		return &api.MapError{Code: "bad_map", Detail: fmt.Sprintf("there is no datum %.40q", as.Datum), Do: "wgs84, gcj02 and bd09 are known"}
	case u.tiles && as.Datum == alerts.BD09:
		return &api.MapError{Code: "bad_map", Detail: "a PMTiles file in BD-09 cannot be drawn", Do: "make it of WGS-84 or GCJ-02 data; GeoJSON files in BD-09 are taken"}
	case as.Credit == "" && !u.tiles:
		return &api.MapError{Code: "credit_needed", Detail: "nobody said whose data the map is",
			Do: "give credit, as © OpenStreetMap contributors or the land bureau's name: licences want it on the map"}
	}
	return nil
}

// make imports the GeoJSON files as one map.
func (u *upload) make(as api.MapSettings) (*os.File, *basemap.Imported, error) {
	out, err := u.keeper.peer.Maps().New()
	if err != nil {
		return nil, nil, err
	}
	u.files = append(u.files, out)
	var from []basemap.Source
	for k, name := range u.names {
		if _, err := u.files[k].Seek(0, io.SeekStart); err != nil {
			return nil, nil, err
		}
		from = append(from, basemap.Source{Name: name, From: u.files[k]})
	}
	imported, err := basemap.Import(out, from, as.Datum, as.Title, as.Credit)
	return out, &imported, err
}

func readMap(f *os.File) (alerts.MapSet, error) {
	info, err := f.Stat()
	if err != nil {
		return alerts.MapSet{}, err
	}
	return basemap.Check(f, info.Size())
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
		return &api.MapError{Code: "no_room", Detail: err.Error(), Do: "make room on this station's disk, or bring the map to another post; the map before stays in force"}
	case errors.As(err, &disk):
		return err
	case errors.Is(err, pmtiles.ErrFormat):
		return &api.MapError{Code: "bad_map", Detail: err.Error(), Do: "PMTiles of version 3 are taken, and GeoJSON"}
	}
	return &api.MapError{Code: "bad_map", Detail: err.Error(), Do: "correct what is named, and send it again; the map before stays in force"}
}
