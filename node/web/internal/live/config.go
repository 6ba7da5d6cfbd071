package live

import (
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"hivemesh/alerts"
	"hivemesh/node/access"
	"hivemesh/node/api"
	"hivemesh/node/basemap/roads"
	"hivemesh/node/web/internal/disclose"
	"hivemesh/node/web/internal/session"
)

// Config is what a Hub works with. Every field but one is required. The hub calls the station with its lock held, so that no method
// of Incidents, County or Presence may wait for the hub.
type Config struct {
	Incidents Incidents
	County    County
	Presence  Presence
	Views     *disclose.Views

	Colleagues Colleagues // nil: phones are shown the people of this station only

	Sessions  *session.Store
	Limits    *session.Limits
	DevicesOf func(alerts.PersonID) []access.Device // those that this station has seen
	Now       func() time.Time                      // the time that the stations agree on
	KnownTime func() (time.Time, bool)              // false: this station only guesses it

	Registry prometheus.Registerer
	BadInput func(code string) // counts a refused handshake or frame

	Gave func(to alerts.PersonID, numbers []uint64) // is told of a frame to the staff with many telephone numbers; it must not block
}

// Incidents are the station's incidents and their changes. web.Station documents the methods of this and the next two.
type Incidents interface {
	Watch(f func(api.Change)) (stop func())
	Incident(alerts.IncidentID) (*alerts.Incident, bool)
	Open() []*alerts.Incident
	Archived(alerts.IncidentID) (alerts.Ref, bool)
	QueryAlarms([]alerts.IncidentID)
	ChangedSince(after map[alerts.CellID]api.Cursor) []alerts.IncidentHeader
	Cells() []alerts.CellID
	Cursor(alerts.CellID) api.Cursor
	Kept(alerts.Hash) (api.Kept, bool)
}

// County is the county's stations, rules and people.
type County interface {
	Self() api.StationInfo
	Stations() []api.StationInfo
	PlaceOf(alerts.StationID) *alerts.Point
	Rules() *alerts.Rules
	Territory() *alerts.Territory
	ConfigText(which alerts.Kind) ([]byte, alerts.ConfigVersion)
	Directory() *alerts.Directory
	People() []alerts.Person
	Person(alerts.PersonID) (alerts.Person, bool)
	Admits(who alerts.PersonID, device string, issued time.Time) bool
}

// Presence is what stations tell each other of their people: where they are, and whom an alarm has reached.
type Presence interface {
	Presences() []api.Presence
	Positions() []api.Position
	WatchPositions(bool)
	SharePosition(p alerts.PersonID, at *api.Position)
	Responder(alerts.PersonID) alerts.ResponderInfo
	Router() *roads.Router
	ReportReceipts(in alerts.IncidentID, wave int, n api.Counts)
	ReportDelivery(in alerts.IncidentID, rows []api.DeliveryUpdate)
}
