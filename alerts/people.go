package alerts

import (
	"slices"
	"time"
)

// Person is a person of the directory.
type Person struct {
	ID     PersonID
	Name   string
	Roles  []Role    // roles valid now in at least one area
	Home   StationID // used as the person's position while none is known
	Grids  []string  `yaml:"-"` // areas for which the person is responsible, from the territory
	Skills []string  // ids from Rules.Skills
	Bounds *Bounds   `yaml:"-"` // where Roles count; nil: everywhere
}

// Has reports whether the person has any of the roles.
func (p Person) Has(roles ...Role) bool {
	for _, have := range p.Roles {
		for _, want := range roles {
			if have == want {
				return true
			}
		}
	}
	return false
}

// Subject is a person who acts or reads, with the station they use. Authority depends on role, action and kind of
// station.
type Subject struct {
	Person  PersonID
	Roles   []Role
	Station StationID   // the station of this session
	Home    StationID   // the person's own station; empty: unknown
	Kind    StationKind // kind of that station
	Grids   []string    // areas for which the person is responsible
	Bounds  *Bounds     // where Roles count; nil: everywhere
	LetIn   time.Time   // when this device was let in, see new_device.go; zero: no limit
	Visit   *Visit      // of a kiosk or a resident's phone, see visit.go; nil: none

	// OnDevice is the id of an enrolled phone, or of a password's session on the public side; empty: none. See new_device.go.
	OnDevice string
	ShutOut  bool // another device of the person has ended this one

	// Unproven is a session whose person has not just signed in at a desk: anybody may be holding the page.
	Unproven bool

	// ReportsFor is the village's station whose incident the report that is being raised becomes, see home.go; empty: none.
	ReportsFor StationID
}

// Owns reports whether the person is responsible for the place's grid. A place in a village is in each of its grids without a border.
func (s Subject) Owns(p Place) bool {
	return p.Grid != "" && slices.ContainsFunc(s.Grids, func(id string) bool {
		if id == p.areaID() || s.Bounds == nil {
			return id == p.areaID()
		}
		g := s.Bounds.territory.Area(id)
		return g.Unbordered() && g.Kind == AreaGrid && g.Parent == p.areaID()
	})
}

// Listener is a person or kiosk that may hear an alarm, with everything that decides it.
type Listener struct {
	Subject
	At     *Point // last known position, otherwise the home station's; nil: unknown
	Skills []string
	Duty   bool // on duty or available; otherwise they hear nothing

	Accuracy float64 // of At, in metres; 0: not given, or At is the home station
}

// Heard is what a device has already sounded for.
type Heard struct {
	Waves   map[IncidentID]int // the highest wave heard, by incident
	Support map[Hash]bool
}

// Alarm is what a device must sound for.
type Alarm struct {
	Incident    *Incident
	Wave        int      // 0 for a call for support
	Support     *Support // set for a call for support
	Provisional bool
	CalledAgain bool // called again after being released as surplus: sounds although an earlier wave was heard
}
