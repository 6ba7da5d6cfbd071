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
	// Add reads one file; its name may say which layer it is. Errors: *MapError, those of the reader
	// and the disk.
	Add(name string, from io.Reader) error
	// Set builds the map and puts it in force. Errors are those of Do, *MapError and *OlderStationsError. imported is
	// nil for a PMTiles file, which is used as it is.
	Set(ctx context.Context, by alerts.Subject, clientID string, as MapSettings) (t Submitted, imported *basemap.Imported, err error)
	// Close deletes temporary files.
	Close()
}

// MapCheck is an upload that changes nothing. Add and Close are those of MapUpload.
type MapCheck interface {
	Add(name string, from io.Reader) error
	// Preview builds the map and keeps it for ConfirmMap, instead of the admin's previous one.
	Preview(ctx context.Context, by alerts.Subject, as MapSettings) (MapPreview, error)
	Close()
}

// MapPreview is a base map that is made, and not in force.
type MapPreview struct {
	Map      MapView           `json:"map" doc:"this station serves its file at GET /v1/map/{id}"`
	Imported *basemap.Imported `json:"imported,omitempty" doc:"how the files were converted; absent for PMTiles"`
	Warnings []alerts.Text     `json:"warnings" doc:"what it would take away or lacks, and what to know about the files"`
	Confirm  string            `json:"confirm" doc:"send it to POST /v1/map/confirm at this station"`
	Until    alerts.Stamp      `json:"until" doc:"when the preview expires"`
}

// ConfirmMapRequest is the body of POST /v1/map/confirm.
type ConfirmMapRequest struct {
	Confirm string `json:"confirm" maxLength:"64" doc:"of the preview; a retry makes no second change"`
}

// MapSettings are the text fields of an uploaded map.
type MapSettings struct {
	Title  string
	Credit string       // empty: from the file
	Datum  alerts.Datum // empty: what the files give away, or else WGS84
}

// MapError says what is wrong with a map, and what to do.
type MapError struct {
	Code   string // problem code: bad_map, credit_needed, no_room
	Detail string
	Do     string
	Zh     string // both, in Chinese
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
