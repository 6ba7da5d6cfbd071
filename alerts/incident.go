package alerts

import "time"

// Status is the stage that an incident has reached.
type Status string

// The statuses, in order. Events move an incident forward. Only three things move it back: the assigned person
// returns it, the check fails, or a party is not satisfied.
const (
	StatusReported   Status = "reported"
	StatusRegistered Status = "registered"
	StatusGraded     Status = "graded"
	StatusReturned   Status = "returned" // must be dispatched again
	StatusReopened   Status = "reopened" // must be dispatched again, and checked by somebody else
	StatusDispatched Status = "dispatched"
	StatusHandling   Status = "handling"
	StatusResolved   Status = "resolved"
	StatusVoid       Status = "void"
	StatusCancelled  Status = "cancelled"
	StatusMerged     Status = "merged" // handled as part of another incident
	StatusVerified   Status = "verified"
	StatusFollowedUp Status = "followed_up"
	StatusJudged     Status = "judged"
	StatusArchived   Status = "archived"
)

// rank orders the statuses; 0 is none.
func (s Status) rank() int {
	switch s {
	case StatusReported:
		return 1
	case StatusRegistered:
		return 2
	case StatusGraded, StatusReturned, StatusReopened:
		return 3
	case StatusDispatched:
		return 4
	case StatusHandling:
		return 5
	case StatusResolved, StatusVoid, StatusCancelled, StatusMerged:
		return closedRank
	case StatusVerified:
		return 7
	case StatusFollowedUp:
		return 8
	case StatusJudged:
		return 9
	case StatusArchived:
		return 10
	}
	return 0
}

const closedRank = 6

// Closed reports whether the work on the incident has ended. The check, the follow-up call and the verdicts come
// later.
func (s Status) Closed() bool { return s.rank() >= closedRank }

// Past reports whether the status is later than t.
func (s Status) Past(t Status) bool { return s.rank() > t.rank() }

// Incident is the state built from the events of one incident. A published Incident is never changed: State.Apply and
// Rules.View work on a copy, so it is safe for any number of readers.
type Incident struct {
	ID       IncidentID
	Cell     CellID
	Station  StationID // that raised it
	RaisedBy PersonID
	RaisedAt time.Time // by the raising station's clock
	First    Hash      // the raising event
	Raised   Raised    // as raised, or as the desk has corrected it; Grade and Card below are the current ones

	Original    *Raised      `json:",omitempty"` // before the first correction; nil: there was none
	Corrections []Correction `json:",omitempty"` // of the category, in order

	Status        Status
	Grade         Grade
	Card          Card
	Waves         []Wave // sorted by number; wave 1 is the raising event, or the correction that made it an alarm
	Answers       map[PersonID]Answer
	Assigned      []Assignment
	Receipts      map[StationID]map[int]Receipts // by station and wave
	Heard         map[PersonID]bool              `json:",omitempty"` // a communication test: who received it, and whether they answered
	Support       []Support
	CheckIns      []CheckIn `json:",omitempty"` // the latest of each person
	Called        []EmergencyCalled
	Latest        map[Field]Ref // the last accepted decision on each field, which the next one must name in Saw
	Ended         *Ref          // the event that ended the alarm
	Refused       []Ref         // refused decisions that may have silenced devices, until a wave says "search continues"
	CancelRequest *Ref          `json:"CancelAsk"`         // the latest request to cancel, even if it was answered: see endRequests
	Confirmed     *Ref          `json:",omitempty"`        // who confirmed a resident's report
	MigratedTo    CellID        `json:"MovedTo,omitempty"` // if set, the cell that holds the incident now
	Migrated      *Ref          `json:"Moved,omitempty"`   // the transfer event
	Heads         []Hash        // events that no other event names yet: the predecessors of the next one

	Course
	EscalationStatus

	MigratedFrom   map[CellID]uint64 `json:"Carried,omitempty"`    // by source cell: index of the last entry taken over
	MigrationAcked uint64            `json:"HandedOver,omitempty"` // index of the last entry that the new cell confirmed

	Log []Line // the whole history in order; provisional lines last

	// MergedIncidents were merged into this one. Set for display only, never in a fold.
	MergedIncidents []*Incident `json:"-"`
	// Description and Caller are the content of the attachments available here. For display only.
	Description *Description `json:"-"`
	Caller      *Caller      `json:"-"`
	// Alias is what the record has instead of RaisedBy; empty: RaisedBy itself. For display only.
	Alias PersonID `json:"-"`
	// AliasSalt is the salt of that alias, which its DeviceMark needs. For display only.
	AliasSalt Hash `json:"-"`
	// WordsLost are the reporters whose words no station has, and who have not said them again. For display only.
	WordsLost []PersonID `json:"-"`
	// KnownRecorded says that everything shown is known to be in the record of a cell that this station does not
	// follow. For display only.
	KnownRecorded bool `json:"-"`
	// Held is true of the events that call nobody until a dispatcher lets them go on; see WithHold. Never set in a fold.
	Held map[Hash]bool `json:"-"`
	// Facts is what a station has worked out beside the fold; see WithFacts.
	Facts Facts `json:"-"`
}

// Line is one line of an incident's history.
type Line struct {
	Entry               // Index is 0 until it is recorded
	Provisional bool    // pending: shown, but not recorded yet
	Origin      *Origin `json:",omitempty"` // set if the event migrated from another cell
}

// Provisional reports whether something shown is not recorded yet.
func (i *Incident) Provisional() bool { return len(i.Log) > 0 && i.Log[len(i.Log)-1].Provisional }

// Wave is one wave of an alarm.
type Wave struct {
	Number      int
	Ring        float64    // metres; CountyRing: everybody
	Continues   bool       // sounds again for everybody who heard an earlier one
	Wide        bool       // without the category's police-only restriction
	To          []PersonID `json:",omitempty"` // if not empty, only these people are called
	Skills      []string   `json:",omitempty"` // if not empty, only people with one of these skills are called
	Repeat      bool       `json:",omitempty"` // sounds again for those who heard an earlier one and have not answered
	Past        bool       `json:",omitempty"` // of a category that was corrected since: it calls nobody any more
	Around      *Point     `json:",omitempty"` // centre of the ring; nil: the incident's place
	Event       Hash
	By          PersonID // empty: sent automatically by a station
	At          time.Time
	Provisional bool
}

// Answer is the latest response of one responder.
type Answer struct {
	Step        Kind // accepted, declined, en_route, on_scene or released
	Reason      string
	At          time.Time
	Event       Hash
	Provisional bool
}

// Coming reports whether the responder counts towards the number wanted.
func (a Answer) Coming() bool {
	return a.Step == KindAccepted || a.Step == KindEnRoute || a.Step == KindOnScene
}

// Assignment is a person sent to the incident by a dispatcher.
type Assignment struct {
	Person      PersonID
	Words       string
	By          PersonID
	At          time.Time
	Event       Hash
	Provisional bool
}

// Support is a responder's call for help. It sounds for police, dispatchers and the alarm's leader, before any alarm.
type Support struct {
	Event       Hash
	By          PersonID
	Words       string
	Place       *Place
	At          time.Time
	Provisional bool

	Missed int        `json:",omitempty"` // the number of the check-in timer that ran out; 0: he called himself
	Fine   *time.Time `json:",omitempty"` // when he checked in after that timer, or the call was settled
	Twins  []Hash     `json:",omitempty"` // the same call as other stations made it

	SettledBy PersonID `json:",omitempty"` // the caller or a dispatcher
}
