package web

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/access"
	"hivemesh/node/basemap/roads"
)

// Station is what this package needs of the station; package node implements it. Methods do not block longer than they
// say. Incidents are immutable.
type Station interface {
	PeopleRegistry
	Maps
	ReadLog

	// Self describes this station; Stations are all known ones, Self first, including those that are down.
	Self() StationInfo
	Stations() []StationInfo
	PlaceOf(alerts.StationID) *alerts.Point // also of stations that are gone; nil: unknown
	Mesh() MeshInfo
	// CellState is a snapshot of a cell's folded record; nil: this station has none.
	CellState(alerts.CellID) *alerts.State

	// Rules, People and Person return the configuration in force.
	Rules() *alerts.Rules
	People() []alerts.Person
	Person(alerts.PersonID) (alerts.Person, bool)
	// Responder is what is known of somebody who may come; at least the home. Candidates are all who could be assigned or called,
	// with what speaks against each.
	Responder(alerts.PersonID) alerts.ResponderInfo
	Candidates(*alerts.Incident) []alerts.Candidate
	// Router searches routes on the base map; without a map it finds none.
	Router() *roads.Router
	// Locate completes a place from its grid; *GridError lists the valid ones.
	Locate(alerts.Place) (alerts.Place, error)
	// Territory has the county's areas and landmarks.
	Territory() *alerts.Territory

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
	ChangedSince(after map[alerts.CellID]Cursor) []alerts.IncidentHeader
	DueBefore(time.Time) []alerts.IncidentHeader
	Linked() []alerts.IncidentHeader
	// Cursor is the position in a cell's record that all of these include.
	Cursor(alerts.CellID) Cursor
	// Cells are the cells that this station follows.
	Cells() []alerts.CellID

	// CellViews are the county's cells, the home cell first.
	CellViews() []CellView
	// Govern submits a decision about the county itself. It takes effect when it is recorded. Errors are those of Do.
	Govern(ctx context.Context, by alerts.Subject, clientID string, b alerts.Body) (Submitted, error)

	// EraseTexts has what people wrote of an incident deleted at every station, and says how many texts stand inside signed
	// events and cannot be: -1 where this station keeps no history to count them in. Its errors are those of Do,
	// *OlderStationsError, ErrIncidentOpen and ErrNoTexts.
	EraseTexts(ctx context.Context, by alerts.Subject, clientID string, in alerts.IncidentID, reason string) (t Submitted, signed int, err error)

	// SetConfig puts new rules (KindRulesSet) or a new territory (KindTerritorySet) in force. Errors are those of Do,
	// and *ConfigError if the text is invalid. ConfigText is the text in force, and its version.
	SetConfig(ctx context.Context, by alerts.Subject, clientID string, which alerts.Kind, text []byte) (Submitted, error)
	ConfigText(which alerts.Kind) ([]byte, alerts.ConfigVersion)
	// Directory is the recorded directory of cells, stations and rosters; nil: nothing is recorded. Desks are by the
	// records followed here. Neither blocks.
	Directory() *alerts.Directory
	Desks() map[alerts.StationID]alerts.Desk

	// Raise submits the first event of an incident, Do any other one; a wave without a number is the next. Both answer
	// within KeepWait, even if the disk has not confirmed the event by then. A nil error means that it is being
	// distributed. A resident's report belongs to by.Home, if that is set. Errors: *Refusal, ErrUnknownIncident, ErrNotKept.
	Raise(ctx context.Context, by alerts.Subject, clientID string, r alerts.Raised) (Submitted, error)
	Do(ctx context.Context, by alerts.Subject, in alerts.IncidentID, clientID string, saw *alerts.Hash, b alerts.Body) (Submitted, error)
	// Kept is how an event is stored now; false if this station does not know it.
	Kept(alerts.Hash) (Kept, bool)

	// KeepPhoto re-encodes a photo or voice message without metadata, and returns its hash once it is on disk. Errors:
	// ErrNotAPhoto, ErrPhotoTooLarge, *VoiceError, ErrNoRoom, those of the disk.
	KeepPhoto(raw []byte) (alerts.Hash, error)
	// Photo returns a JPEG or WAV, from this station or another one, as long as ctx allows; ErrPhotoNotHere if no reachable
	// station has it, ErrPhotoAtPost if this one may not hold it. IncidentsWithPhoto are the incidents that name it.
	Photo(ctx context.Context, photo alerts.Hash) ([]byte, error)
	IncidentsWithPhoto(photo alerts.Hash) []*alerts.Incident

	// Watch calls f for every change, in order, until stop is called. f must not block.
	Watch(f func(Change)) (stop func())
	// ReportReceipts sets the number of devices that a wave has reached at this station; wave 0 stands for calls for
	// support. A device that was sent the alarm elsewhere and opened it here is counted as sent there and opened here,
	// so that sums over stations are right.
	ReportReceipts(in alerts.IncidentID, wave int, n Counts)
	// Receipts are the sums of a wave over all stations.
	Receipts(in alerts.IncidentID, wave int) Counts
	// ReportDelivery adds how far waves got with people at this station. DeliveryStatus is who was called to an
	// incident, over all stations, and whom the alarm did not reach; empty once it is archived.
	ReportDelivery(in alerts.IncidentID, rows []DeliveryUpdate)
	DeliveryStatus(alerts.IncidentID) DeliveryStatus
	// TestSheet is the result of a communication test for everybody it should reach, by home and person.
	TestSheet(*alerts.Incident) []alerts.TestRow
	// Forecast estimates how many people an alarm would reach, from the stations that answer quickly.
	Forecast(context.Context, ForecastQuery) Forecast
	// SharePosition shares a person's position with stations that watch; nil ends it.
	SharePosition(p alerts.PersonID, at *Position)
	// Positions are the latest known positions at all stations. WatchPositions says whether anybody here needs them.
	Positions() []Position
	WatchPositions(bool)
	// Presences are the latest reports of who is connected to each station, including this one.
	Presences() []Presence

	// Sign and Verify make and check tokens for sessions, cards and browsers. Every station of the county can verify
	// them; what they are worth depends on who signed.
	Sign(payload []byte) (token string, err error)
	Verify(token string) (payload []byte, by alerts.StationID, err error)
	// Issuer is the certified kind of a station that signed a token; false if it was expelled.
	Issuer(alerts.StationID) (access.Issuer, bool)

	// HasRaised reports whether this station shows the alert that somebody raised with a client id.
	HasRaised(by alerts.PersonID, clientID string) bool
	// Understands reports whether every station of the county runs a program that knows a format version.
	Understands(format uint64) bool

	// Ready says why this station is not fully in service; nil: it is.
	Ready() error
	// Warnings are for the operator, although the station is ready.
	Warnings() []string
}

// KeepWait is how long after its arrival a raise waits for the disk. The whole answer must take less than 500 ms.
const KeepWait = 400 * time.Millisecond

// StationInfo is one station of the county.
type StationInfo struct {
	ID       alerts.StationID   `json:"id"`
	Name     string             `json:"name"`
	Kind     alerts.StationKind `json:"kind"`
	Cell     alerts.CellID      `json:"cell"`
	Township string             `json:"township"`
	Place    *alerts.Point      `json:"place,omitempty"`
	URL      string             `json:"url"` // address of its pages and API, e.g. http://127.0.0.1:8081
	Alive    bool               `json:"alive"`
	Self     bool               `json:"self"`
	SeenAt   time.Time          `json:"seen_at"` // when its Alive state last changed
	Format   uint64             `json:"format"`  // latest data format that its program supports
}

// MeshInfo is the state of the mesh as this station sees it.
type MeshInfo struct {
	Station alerts.StationID `json:"station"`
	Version string           `json:"version"`
	PID     int              `json:"pid"`
	Members []MeshMember     `json:"members"`
	Cells   []MeshCell       `json:"cells"`
	Disk    MeshDisk         `json:"disk"`
	Held    MeshHeld         `json:"held"`
	Gone    []MeshGone       `json:"gone"` // stations that left the county
	Key     MeshKey          `json:"gossip_key"`
	Traffic []MeshTraffic    `json:"traffic"` // on the mesh port, by protocol
	Web     MeshWeb          `json:"web"`

	Warnings []string `json:"warnings,omitempty" doc:"problems that need attention although the station works"`
}

// MeshWeb is how people open this station.
type MeshWeb struct {
	URL   string        `json:"url"`
	Kiosk string        `json:"kiosk,omitempty" doc:"address for the station's own kiosk"`
	Until *alerts.Stamp `json:"certificate_until,omitempty" doc:"when the certificate for browsers expires"`
}

// MeshDisk is the state of this station's disk.
type MeshDisk struct {
	Level   string `json:"level"`           // roomy, low, shed (positions and debug logs are not written), yielding (it gives up leading records)
	Free    uint64 `json:"free"`            // bytes
	Ballast bool   `json:"ballast"`         // a reserve file can still be deleted
	Failed  uint64 `json:"failed"`          // failed writes since the start
	Error   string `json:"error,omitempty"` // why new events do not reach the disk; empty: they do
}

// MeshHeld is how many incidents the station holds; archived ones are not counted.
type MeshHeld struct {
	Incidents int    `json:"matters"`
	Open      int    `json:"open" doc:"open ones, which are in memory; others are loaded on request"`
	Memory    uint64 `json:"memory" doc:"heap bytes of the process"`
}

// MeshGone is a station that left the county.
type MeshGone struct {
	Station alerts.StationID `json:"station"`
	Name    string           `json:"name"`
	Why     string           `json:"why" enum:"expelled,replaced,left"`
	At      alerts.Stamp     `json:"at" doc:"by the clock of the station that reported it"`
	Entry   uint64           `json:"entry,omitempty" doc:"index in the home cell's record; absent: not recorded yet"`
}

// MeshKey is the generation of the gossip key that this station uses.
type MeshKey struct {
	Generation uint64 `json:"generation"`
	Entry      uint64 `json:"entry,omitempty" doc:"index of the change in the home cell's record; absent for the first key, or if not recorded yet"`
}

// MeshTraffic is the traffic of one protocol, including TLS but not TCP and IP headers.
type MeshTraffic struct {
	Protocol string  `json:"protocol"`
	In       uint64  `json:"in"`   // bytes since the station started
	Out      uint64  `json:"out"`  // bytes since the station started
	Rate     float64 `json:"rate"` // bytes a second in both directions, over the last minute
}

// MeshMember is one station in the gossip pool.
type MeshMember struct {
	Station alerts.StationID `json:"station"`
	Name    string           `json:"name"`
	Alive   bool             `json:"alive"`
	Mesh    string           `json:"mesh"` // host:port of the mesh port
	HTTP    string           `json:"http"`
	PID     int              `json:"pid"`
	Map     bool             `json:"map,omitempty" doc:"reports that it has the complete base map"`

	Reach string             `json:"reach,omitempty" enum:"direct,relayed,unchecked" doc:"direct: another station has dialled it at mesh; relayed: it cannot be dialled; unchecked: none has tried, or its program does not check"`
	Via   []alerts.StationID `json:"via,omitempty" doc:"the relays that lead to it"`
}

// How a station is reached.
const (
	ReachDirect    = "direct"
	ReachRelayed   = "relayed"
	ReachUnchecked = "unchecked"
)

// Arriving is the role of a station that is still receiving a cell's record and cannot read it yet.
const Arriving = "arriving"

// MeshCell is one cell's record at this station.
type MeshCell struct {
	Cell    alerts.CellID      `json:"cell"`
	Role    string             `json:"role"` // leader, voter, follower or arriving
	Leader  alerts.StationID   `json:"leader"`
	Voters  []alerts.StationID `json:"voters"`
	Epoch   uint64             `json:"epoch"`
	Index   uint64             `json:"index"`
	Chain   string             `json:"chain"` // hash of the latest entry in the chain, hex
	Lag     uint64             `json:"lag"`   // entries behind the highest known index
	Source  alerts.StationID   `json:"source,omitempty"`
	Depth   int                `json:"depth"` // hops to the leader; -1: not connected to one
	Feeds   int                `json:"feeds"` // number of stations that follow this one
	Pending int                `json:"pending"`
	Fold    string             `json:"fold,omitempty"`    // hash of the folded state, hex; only on request
	Error   string             `json:"error,omitempty"`   // why the record cannot be applied here
	Trouble string             `json:"trouble,omitempty"` // the same, or what else stops the record, and what to do
	Into    alerts.CellID      `json:"into,omitempty" doc:"the cell that it was merged into; the record has ended"`
}

// Cursor is a position in one cell's record. Everything up to Index was shown; some incidents may have been shown up to
// Seen, if that is greater.
type Cursor struct {
	Epoch, Index uint64
	Seen         uint64
}

// Kept is how an event is stored now.
type Kept struct {
	Here     bool   `json:"here"`     // on this station's disk
	Near     int    `json:"near"`     // number of other stations that confirmed it is on their disk
	Recorded bool   `json:"recorded"` // in the cell's record
	Index    uint64 `json:"index,omitempty"`

	Refused alerts.Code `json:"refused,omitempty" doc:"why it was refused, although it is recorded"`

	TextsHereOnly bool `json:"texts_here_only,omitempty" doc:"no other station has stored the texts of the event yet, whatever near and recorded say"`
}

// Safe reports whether the event and its texts are on some disk. Until then its maker sends it again.
func (k Kept) Safe() bool { return k.Here || (k.Near > 0 || k.Recorded) && !k.TextsHereOnly }

// Counts reports whether the event is recorded and was accepted.
func (k Kept) Counts() bool { return k.Recorded && k.Refused == "" }

// Submitted is the response to a new alert or event.
type Submitted struct {
	Incident alerts.IncidentID `json:"incident"`
	Event    alerts.Hash       `json:"event"`
	Kept     Kept              `json:"kept"`
	Sent     int               `json:"sent"`  // number of stations that it was sent to so far
	Again    bool              `json:"again"` // the id was used before: no new event was made

	Dropped *Dropped `json:"dropped,omitempty" doc:"of an alert: the details that it was taken without"`
}

// Dropped names the details of an alert that could not be used. The alert stands without them.
type Dropped struct {
	Position bool `json:"position,omitempty" doc:"too vague, far from the county, or in a grid that no longer exists"`
	Text     bool `json:"text,omitempty" doc:"the end of a text that was too long"`
	Answers  bool `json:"answers,omitempty" doc:"an answer that the rules do not have, or a mediator who has left"`
	Caller   bool `json:"caller,omitempty" doc:"the caller's name and number"`
}

// Counts are numbers of devices by receipt state, each including the later ones.
type Counts struct {
	Sent     int `json:"sent"`
	Reached  int `json:"reached"`
	Opened   int `json:"opened"`
	Released int `json:"released"`
}

// Position is where a person is.
type Position struct {
	Person alerts.PersonID `json:"person"`
	Point  alerts.Point    `json:"place"`
	At     time.Time       `json:"at"`
	Step   alerts.Kind     `json:"step,omitempty"` // latest answer to the open incident that the person works on

	Accuracy int           `json:"accuracy,omitempty"` // metres; 0: not given
	ByHand   bool          `json:"by_hand,omitempty"`  // set on the map, not by the device
	Still    time.Duration `json:"still,omitempty"`    // how long before At the device came to Point
}

// Change is one change at this station. Exactly one group of fields is set, besides Alone.
type Change struct {
	Alone bool // no other change waits, and the caller holds no lock: a watcher may do brief work before it returns

	Incident *alerts.Incident // its new view; Cursor is the record's position
	Cursor   Cursor
	Urgent   bool // it may start or end an alarm, and precedes other changes

	Event alerts.Hash // an event whose Kept changed
	Kept  Kept
	maker *eventMaker // set by the hub itself: Event has just been made here

	Refused *Refusal // an event made here was refused

	Wave          int // the wave of ReceiptsOf whose Counts changed
	Counts        Counts
	ReceiptsOf    alerts.IncidentID
	DeliveryOf    alerts.IncidentID // the incident whose Delivery changed
	Delivery      DeliveryStatus
	Stations      bool // the list of stations changed
	ConfigChanged bool // rules, territory or base map changed
}

// Refusal says why an event was refused, and in favour of which one.
type Refusal struct {
	Event    alerts.Hash
	Incident alerts.IncidentID
	Code     alerts.Code
	Lost     *alerts.Ref
	Reason   string // the rule, and what it requires
	Missing  []string
}

func (r *Refusal) Error() string { return string(r.Code) + ": " + r.Reason }

// ErrUnknownIncident says that this station does not know the incident, or not yet.
var ErrUnknownIncident = errors.New("this station knows no such incident")

// ErrLeaving says that the station is about to leave the county: new events would not reach the others.
var ErrLeaving = errors.New("this station is leaving the county and accepts nothing new")

// ErrNotKept says that an event was neither stored nor sent. It is the only failure of a raise that is the station's
// fault.
var ErrNotKept = errors.New("the event could neither be stored here nor sent to another station")

// TooFewStationsError refuses to create a cell while most of its stations are down: the record would be lost with the
// only station that has it.
type TooFewStationsError struct {
	Alive  []alerts.StationID // its reachable stations
	Wanted int
}

func (e *TooFewStationsError) Error() string {
	return fmt.Sprintf("only %v of the new cell's stations are reachable; %d are needed to start its record, so that it survives the loss of one",
		e.Alive, e.Wanted)
}

// GridError refuses an unknown grid.
type GridError struct {
	Grid  string
	Known []string // ids of the valid grids
}

func (e *GridError) Error() string {
	return fmt.Sprintf("no grid %q; known are %s", e.Grid, strings.Join(e.Known, ", "))
}
