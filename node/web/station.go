package web

import (
	"context"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/access"
	"hivemesh/node/api"
	"hivemesh/node/basemap/roads"
)

// Station is what this package needs of the station; package node implements it. Methods do not block longer than they
// say. Only New sees it whole: a handler holds the parts that it uses.
type Station interface {
	Members
	Health
	County
	Incidents
	Submitter
	Governor
	Photos
	Responders
	Deliveries
	Signer
	PeopleRegistry
	Maps
	ReadLog
}

// Members are the stations of the county.
type Members interface {
	// Self describes this station; Stations are all known ones, Self first, including those that are down.
	Self() api.StationInfo
	Stations() []api.StationInfo
	PlaceOf(alerts.StationID) *alerts.Point // also of stations that are gone; nil: unknown
	// Issuer is the certified kind of a station that signed a token; false if it was expelled.
	Issuer(alerts.StationID) (access.Issuer, bool)
	// Understands reports whether every station of the county runs a program that knows a format version.
	Understands(format uint64) bool
}

// Health is the state of this station.
type Health interface {
	Mesh() api.MeshInfo
	// CellState is a snapshot of a cell's folded record; nil: this station has none.
	CellState(alerts.CellID) *alerts.State
	// Ready says why this station is not fully in service; nil: it is.
	Ready() error
	// Warnings are for the operator, although the station is ready.
	Warnings() []string
}

// County is what is in force in the county: rules, people, territory, cells and rosters.
type County interface {
	// Rules, People and Person return the configuration in force.
	Rules() *alerts.Rules
	People() []alerts.Person
	Person(alerts.PersonID) (alerts.Person, bool)
	// Territory has the county's areas and landmarks.
	Territory() *alerts.Territory
	// Locate completes a place from its grid; *GridError lists the valid ones.
	Locate(alerts.Place) (alerts.Place, error)
	// ConfigText is the text of the rules or the territory in force, and its version.
	ConfigText(which alerts.Kind) ([]byte, alerts.ConfigVersion)
	// Cells are the cells that this station follows.
	Cells() []alerts.CellID
	// CellViews are the county's cells, the home cell first.
	CellViews() []api.CellView
	// Directory is the recorded directory of cells, stations and rosters; nil: nothing is recorded. Desks are by the
	// records followed here. Neither blocks.
	Directory() *alerts.Directory
	Desks() map[alerts.StationID]alerts.Desk
}

// Incidents is the view of the incidents at this station. Incidents are immutable.
type Incidents interface {
	// Incident is the current view of an incident: what is recorded, and pending events on top. Open are those still
	// worked on, in the order in which this station first saw them. Loading a closed incident takes some tenths of a
	// millisecond.
	Incident(alerts.IncidentID) (*alerts.Incident, bool)
	// QueryAlarms asks other stations about alarms that a device has heard and that are unknown here.
	QueryAlarms([]alerts.IncidentID)
	// Archived returns the event that archived an incident. It is only available from the record and history since.
	Archived(alerts.IncidentID) (alerts.Ref, bool)
	Open() []*alerts.Incident
	// A station shows a month of incidents. These find some without looking at all: HeadersBefore is a page of all or
	// the open ones, the latest first, that were seen before an incident; empty: the first page. ChangedSince are those
	// that changed after the cursors of their cells and, in cells without one, the open ones, in no order. DueBefore are
	// those with a task until then, Linked those found during another incident or merged into it.
	HeadersBefore(in alerts.IncidentID, open bool, most int) []alerts.IncidentHeader
	ChangedSince(after map[alerts.CellID]api.Cursor) []alerts.IncidentHeader
	DueBefore(time.Time) []alerts.IncidentHeader
	Linked() []alerts.IncidentHeader
	// Cursor is the position in a cell's record that all of these include.
	Cursor(alerts.CellID) api.Cursor
	// HasRaised reports whether this station shows the alert that somebody raised with a client id.
	HasRaised(by alerts.PersonID, clientID string) bool
	// Kept is how an event is stored now; false if this station does not know it.
	Kept(alerts.Hash) (api.Kept, bool)
	// Watch calls f for every change, in order, until stop is called. f must not block.
	Watch(f func(api.Change)) (stop func())
}

// Submitter adds events to incidents.
type Submitter interface {
	// Raise submits the first event of an incident, Do any other one; a wave without a number is the next. Both answer
	// within KeepWait, even if the disk has not confirmed the event by then. A nil error means that it is being
	// distributed. A resident's report, or a notice, belongs to by.Home, if that is set. Errors: *Refusal, ErrUnknownIncident, ErrNotKept.
	Raise(ctx context.Context, by alerts.Subject, clientID string, r alerts.Raised) (api.Submitted, error)
	Do(ctx context.Context, by alerts.Subject, in alerts.IncidentID, clientID string, saw *alerts.Hash, b alerts.Body) (api.Submitted, error)
}

// Governor submits decisions about the county itself.
type Governor interface {
	// Govern submits a decision about the county itself. It takes effect when it is recorded. Errors are those of Do.
	Govern(ctx context.Context, by alerts.Subject, clientID string, b alerts.Body) (api.Submitted, error)
	// EraseTexts has what people wrote of an incident deleted at every station, and says how many texts stand inside signed
	// events and cannot be: -1 where this station keeps no history to count them in. Its errors are those of Do,
	// *OlderStationsError, ErrIncidentOpen and ErrNoTexts.
	EraseTexts(ctx context.Context, by alerts.Subject, clientID string, in alerts.IncidentID, reason string) (t api.Submitted, signed int, err error)
	// SetConfig puts new rules (KindRulesSet) or a new territory (KindTerritorySet) in force. Errors are those of Do,
	// and *ConfigError if the text is invalid.
	SetConfig(ctx context.Context, by alerts.Subject, clientID string, which alerts.Kind, text []byte) (api.Submitted, error)
}

// Photos stores photos and voice messages.
type Photos interface {
	// KeepPhoto re-encodes a photo or voice message without metadata, and returns its hash once it is on disk. Errors:
	// ErrNotAPhoto, ErrPhotoTooLarge, *VoiceError, ErrNoRoom, those of the disk.
	KeepPhoto(raw []byte) (alerts.Hash, error)
	// Photo returns a JPEG or WAV, from this station or another one, as long as ctx allows; ErrPhotoNotHere if no reachable
	// station has it, ErrPhotoAtPost if this one may not hold it. IncidentsWithPhoto are the incidents that name it.
	Photo(ctx context.Context, photo alerts.Hash) ([]byte, error)
	IncidentsWithPhoto(photo alerts.Hash) []*alerts.Incident
}

// Responders knows who could come to an incident, and where they are.
type Responders interface {
	// Responder is what is known of somebody who may come; at least the home. Candidates are all who could be assigned or called,
	// with what speaks against each.
	Responder(alerts.PersonID) alerts.ResponderInfo
	Candidates(*alerts.Incident) []alerts.Candidate
	// Router searches routes on the base map; without a map it finds none.
	Router() *roads.Router
	// Forecast estimates how many people an alarm would reach, from the stations that answer quickly.
	Forecast(context.Context, api.ForecastQuery) api.Forecast
	// SharePosition shares a person's position with stations that watch; nil ends it.
	SharePosition(p alerts.PersonID, at *api.Position)
	// Positions are the latest known positions at all stations. WatchPositions says whether anybody here needs them.
	Positions() []api.Position
	WatchPositions(bool)
	// Presences are the latest reports of who is connected to each station, including this one.
	Presences() []api.Presence
}

// Deliveries knows whom alarms have reached.
type Deliveries interface {
	// ReportReceipts sets the number of devices that a wave has reached at this station; wave 0 stands for calls for
	// support. A device that was sent the alarm elsewhere and opened it here is counted as sent there and opened here,
	// so that sums over stations are right.
	ReportReceipts(in alerts.IncidentID, wave int, n api.Counts)
	// Receipts are the sums of a wave over all stations.
	Receipts(in alerts.IncidentID, wave int) api.Counts
	// ReportDelivery adds how far waves got with people at this station. DeliveryStatus is who was called to an
	// incident, over all stations, and whom the alarm did not reach; empty once it is archived.
	ReportDelivery(in alerts.IncidentID, rows []api.DeliveryUpdate)
	DeliveryStatus(alerts.IncidentID) api.DeliveryStatus
	// TestSheet is the result of a communication test for everybody it should reach, by home and person.
	TestSheet(*alerts.Incident) []alerts.TestRow
}

// Signer makes and checks tokens.
type Signer interface {
	// Sign and Verify make and check tokens for sessions, cards and browsers. Every station of the county can verify
	// them; what they are worth depends on who signed.
	Sign(payload []byte) (token string, err error)
	Verify(token string) (payload []byte, by alerts.StationID, err error)
}
