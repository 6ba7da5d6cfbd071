package api

import "hivemesh/alerts"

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

	Report   *StationReport `json:"report,omitempty" doc:"what this station tells the county of itself"`
	Troubles []Trouble      `json:"troubles,omitempty" doc:"what the stations page shows for this station"`
	Warnings []string       `json:"warnings,omitempty" doc:"the troubles in English, with details that stay at this station"`

	Shortages []Shortage `json:"shortages,omitempty" doc:"of this station and, where a dispatcher watches, of all others"`

	Zh map[string]string `json:"zh,omitempty" doc:"the Chinese of each warning and of each cell's trouble, by its English text"`
}

// Shortage says that a station can send little or nothing more by one way today.
type Shortage struct {
	Station alerts.StationID `json:"station"`
	Way     string           `json:"way" doc:"sms, call, line, webhook, robot or loudspeaker"`
	What    string           `json:"what" doc:"low or used_up: the day's budget; phones, inputs or lifelines: the share of their unconfirmed alarms is used up; down: the line does not work; card_limit: the SIM card has sent what its operator allows in an hour or a day"`
}

// What a Shortage says of a budget.
const (
	ShortageLow    = "low"
	ShortageUsedUp = "used_up"
	// ShortageCardLimit says that the SIM card has sent what its operator allows in an hour or a day. It goes on by itself.
	ShortageCardLimit = "card_limit"
)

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

	Successor alerts.StationID `json:"successor,omitempty" doc:"the box that its place has now"`
}

// MeshKey is the generation of the gossip key that this station uses.
type MeshKey struct {
	Generation uint64 `json:"generation"`
	Entry      uint64 `json:"entry,omitempty" doc:"index of the change in the home cell's record; absent for the first key, or if not recorded yet"`
}

// MeshTraffic is the traffic of one protocol, including TLS. The protocol "headers" stands for the packet headers,
// acknowledgements and retransmissions of all.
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
