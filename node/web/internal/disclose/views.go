package disclose

import (
	"hivemesh/alerts"
	"hivemesh/node/api"
)

// Station is what Views reads of the station.
type Station interface {
	Stations() []api.StationInfo
	PlaceOf(alerts.StationID) *alerts.Point
	Understands(format uint64) bool
	Rules() *alerts.Rules
	Territory() *alerts.Territory
	Person(alerts.PersonID) (alerts.Person, bool)
	People() []alerts.Person
	Directory() *alerts.Directory
	Desks() map[alerts.StationID]alerts.Desk
	Incident(alerts.IncidentID) (*alerts.Incident, bool)
	NoteListed(by alerts.PersonID, list ...alerts.IncidentID)
}

// Views makes what one station shows. It is safe for concurrent use.
type Views struct {
	station Station
	areas   areaFinder
}

// New returns the views of a station.
func New(station Station) *Views { return &Views{station: station} }
