package api

import (
	"context"
	"errors"
	"io"

	"hivemesh/alerts"
	"hivemesh/node/basemap"
)

// MapUpload converts uploaded files to the county's base map.
type MapUpload interface {
	// Add reads one PMTiles or GeoJSON file; its name may say which layer it is. Errors: *MapError, those of the reader
	// and the disk.
	Add(name string, from io.Reader) error
	// Set builds the map and puts it in force. Errors are those of Do, *MapError and *OlderStationsError. imported is
	// nil for a PMTiles file, which is used as it is.
	Set(ctx context.Context, by alerts.Subject, clientID string, as MapSettings) (t Submitted, imported *basemap.Imported, err error)
	// Close deletes temporary files.
	Close()
}

// MapSettings are the text fields of an uploaded map.
type MapSettings struct {
	Title  string
	Credit string       // empty: from the file
	Datum  alerts.Datum // empty: WGS84
}

// MapError says what is wrong with a map, and what to do.
type MapError struct {
	Code   string // problem code: bad_map, credit_needed, no_room
	Detail string
	Do     string
}

func (e *MapError) Error() string { return e.Detail }

// ErrMapBusy says that another map is being imported.
var ErrMapBusy = errors.New("another map is being imported at this station")

// MapView is a base map as GET /v1/map returns it.
type MapView struct {
	ID      alerts.Hash     `json:"id" doc:"SHA-256 of the file"`
	Title   string          `json:"title"`
	Credit  string          `json:"credit" doc:"attribution that every screen with the map must show"`
	Datum   alerts.Datum    `json:"datum" enum:"wgs84,gcj02" doc:"coordinate system of the tiles; everything else in this API is WGS-84"`
	Type    alerts.MapType  `json:"type" enum:"vector,raster"`
	MinZoom int             `json:"min_zoom"`
	MaxZoom int             `json:"max_zoom"`
	Bounds  [4]float64      `json:"bounds" doc:"west, south, east, north in degrees"`
	Bytes   int64           `json:"bytes"`
	Here    bool            `json:"here" doc:"false: this station is still downloading it"`
	By      alerts.PersonID `json:"by"`
	At      alerts.Stamp    `json:"at"`
	Version uint64          `json:"version" doc:"map version of the papers frame"`

	Stations int      `json:"stations" doc:"number of stations that have the complete file"`
	Before   *MapView `json:"before,omitempty" doc:"the previous map, to show until this one has been downloaded"`
}

// MapInForce is the response of GET /v1/map.
type MapInForce struct {
	Map *MapView `json:"map"`
}
