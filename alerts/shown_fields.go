package alerts

import "time"

// Stamp is a time as written by the API: RFC 3339 in UTC with milliseconds.
type Stamp time.Time

// MarshalJSON always writes three digits of milliseconds.
func (s Stamp) MarshalJSON() ([]byte, error) {
	return time.Time(s).UTC().AppendFormat(nil, `"2006-01-02T15:04:05.000Z"`), nil
}

// UnmarshalJSON reads any RFC 3339 time.
func (s *Stamp) UnmarshalJSON(b []byte) error { return (*time.Time)(s).UnmarshalJSON(b) }

// Shown is an incident as one disclosure class may see it. Everything else is left out.
type Shown struct {
	ID          IncidentID      `json:"id"`
	Cell        CellID          `json:"cell" doc:"the cell whose record holds it"`
	MigratedTo  CellID          `json:"moved_to,omitempty" doc:"the cell it is moving to, until the move is complete"`
	Category    string          `json:"category"`
	Grade       Grade           `json:"grade"`
	Status      Status          `json:"status"`
	Place       Place           `json:"place"`
	Card        Card            `json:"card"`
	Drill       bool            `json:"drill"`
	Unconfirmed bool            `json:"unconfirmed,omitempty" doc:"reported from a resident's phone, and nobody in charge has said yet that it is true"`
	RaisedAt    Stamp           `json:"raised_at"`
	CorrectedAt *Stamp          `json:"corrected_at,omitempty" doc:"when the desk last corrected its category or place"`
	Correction  *Hash           `json:"correction,omitempty" doc:"the event of that correction; unlike its time, it stays the same when it is recorded"`
	Provisional bool            `json:"provisional" doc:"something shown is not recorded yet"`
	Alarm       ShownAlarm      `json:"alarm"`
	Waves       []ShownWave     `json:"waves"`
	Wanted      int             `json:"wanted"`
	Coming      int             `json:"coming"`
	OnScene     int             `json:"on_scene"`
	Uptake      Uptake          `json:"uptake,omitempty" enum:"waiting,taken" doc:"of an open alarm; taken: a dispatcher has taken it, or police are coming"`
	Mine        *ShownMine      `json:"mine,omitempty" doc:"the viewer's own part in it"`
	Departments []ShownReferral `json:"departments,omitempty" doc:"the departments that deal with it, in the order in which they were asked"`
	Photos      []Hash          `json:"photos,omitempty" doc:"for a department: the reporter's photos"`
	Offered     bool            `json:"offered,omitempty" doc:"the viewer's village may settle it: whoever accepts it does the work and says in feedback how it was done"`

	Description *Description   `json:"description,omitempty" doc:"who or what is looked for; only while the alarm is open"`
	Chase       *ShownChase    `json:"chase,omitempty" doc:"where the person looked for may be"`
	LastSeen    *ShownLastSeen `json:"last_seen,omitempty" doc:"where and when the person looked for was last seen before the report; only beside chase"`
	Team        *ShownTeam     `json:"team,omitempty" doc:"how the alarm is led; for those who have accepted it or have full access, while it is open"`

	Held *Hold `json:"held,omitempty" doc:"what was open in the backup from which the county was restored, and calls nobody until a dispatcher adds confirmed"`

	MovedFrom   *Place `json:"moved_from,omitempty" doc:"of an open alarm whose place follows the answer to where: the place of the report. An empty answer moves it back"`
	PlaceUnsure bool   `json:"place_unsure,omitempty" doc:"the answer to where does not agree with place, or names none that is known; the desk has not decided yet"`
	Danger      bool   `json:"danger,omitempty" doc:"it is still dangerous there: whoever is not of the police keeps his distance"`

	VillageOnly bool `json:"village_only,omitempty" doc:"of an open incident: place is only its village, since this station does not have the exact one"`

	SettledCalls []Hash `json:"settled_calls,omitempty" doc:"calls for support for which a device stops sounding"`

	CheckIns []ShownCheckIn `json:"check_ins,omitempty" doc:"while it is open: everybody's with full access, otherwise the viewer's own"`

	Responders    []ShownResponder `json:"responders,omitempty" doc:"the people counted by coming"`
	FoundReported bool             `json:"found_said,omitempty" doc:"a reporter or responder says that the person was found; the search goes on until a dispatcher ends it"`

	EndRequests []ShownEndRequest `json:"end_requests,omitempty" doc:"while it is open: everybody's with full access, otherwise the viewer's own"`

	Thread []ShownWord `json:"thread,omitempty" doc:"what those who work on it said, the oldest first; with full access it is in timeline, and only what was said in merged incidents is here"`

	Conversations []ShownConversation `json:"conversations,omitempty" doc:"for a reporter, his own; for whoever has it in hand or has full access, one for each report"`
	Progress      *ShownProgress      `json:"progress,omitempty" doc:"for the reporter of a small matter"`

	ProgressOnly bool `json:"progress_only,omitempty" doc:"a kiosk found it by its number, which shows only how far the work is"`
	HasPIN       bool `json:"has_pin,omitempty" doc:"with progress_only: the reporter's PIN unlocks the rest"`

	Proposal *ShownProposal `json:"proposal,omitempty" doc:"of a proposal, for its author and those who work on it"`

	Earlier *ShownEarlier `json:"earlier,omitempty" doc:"with hive.v3 and later or Prefer: return=minimal only: timeline or thread begin with pages that are left out"`

	*ShownNext   // for one viewer; nil in the version shared by a class
	*ShownFull   // for people with full access; the alarm's leader gets Support
	*ShownCourse // for people with full access, and partly for assigned handlers
}

// ShownFull is visible only with full access, except that Show gives the alarm's leader one with nothing but Support.
type ShownFull struct {
	Silent        bool                `json:"silent,omitempty"`
	Sealed        bool                `json:"sealed,omitempty" doc:"whatever the rules in force say of its category"`
	Note          string              `json:"note,omitempty"`
	News          []ShownWord         `json:"news,omitempty" doc:"the latest notes that a device, a telephone or a kiosk has added to its open alarm, the oldest first"`
	WordsLost     bool                `json:"words_lost,omitempty" doc:"something that the reporter said is lost, and he has not said it again: ask him"`
	Source        Source              `json:"source,omitempty"`
	Outside       string              `json:"outside_number,omitempty"`
	FoundDuring   IncidentID          `json:"of,omitempty" doc:"the incident during which it was found"`
	RaisedBy      PersonID            `json:"raised_by,omitempty"`
	Station       StationID           `json:"station,omitempty"`
	Called        []EmergencyCalled   `json:"called,omitempty"`
	Answers       []ShownAnswer       `json:"answers,omitempty"`
	Assigned      []ShownAssignment   `json:"assigned,omitempty"`
	Support       []ShownSupport      `json:"support,omitempty" doc:"also for the alarm's leader"`
	CancelRequest *ShownRef           `json:"cancel_asked,omitempty"`
	CancelReason  string              `json:"cancel_reason,omitempty" doc:"found, mistake, or words"`
	Continuing    bool                `json:"end_refused,omitempty" doc:"an end of the alarm was refused: the search continues"`
	Short         *ShownShort         `json:"short,omitempty" doc:"too few are coming, or too few police"`
	Unfilled      []Need              `json:"unfilled,omitempty" doc:"the rows of the open alarm's run card for which too few are coming, with the number missing"`
	Surplus       []PersonID          `json:"surplus,omitempty" doc:"more are coming than wanted, and these are not needed: POST /v1/incidents/{id}/surplus sends them home"`
	Conclusions   []Conclusion        `json:"conclusions,omitempty" doc:"what answers call for, and neither a station nor the desk has done yet"`
	Unattended    string              `json:"unattended,omitempty" enum:"left,unstaffed" doc:"nobody works on it: whoever had it has left, or its department has nobody"`
	Acked         *ShownRef           `json:"acknowledged,omitempty" doc:"a dispatcher takes care of the shortage"`
	ReopenAsked   *ShownReopenRequest `json:"reopen_asked,omitempty" doc:"a review group's request that waits for the desk; hidden from handlers"`
	Latest        map[Field]Hash      `json:"latest,omitempty" doc:"by field, the decision that the next one must name in saw"`
	Timeline      []ShownLine         `json:"timeline,omitempty"`
}

// ShownAlarm says whether the alarm is open, and what ended it.
type ShownAlarm struct {
	Open      bool   `json:"open"`
	EndedAt   *Stamp `json:"ended_at,omitempty"`
	EndedKind Kind   `json:"ended_by_kind,omitempty"`
}

// ShownWave is one wave of the alarm.
type ShownWave struct {
	Number      int      `json:"number"`
	Ring        float64  `json:"ring" doc:"metres"`
	At          Stamp    `json:"at"`
	Continues   bool     `json:"continues,omitempty"`
	Wide        bool     `json:"wide,omitempty"`
	Provisional bool     `json:"provisional,omitempty"`
	Named       bool     `json:"named,omitempty" doc:"it called people by name"`
	Skills      []string `json:"skills,omitempty" doc:"it called only people with one of these skills"`
	Repeat      bool     `json:"repeat,omitempty" doc:"it sounded again for people who had not answered"`
	Around      *Point   `json:"around,omitempty" doc:"centre of the ring, if it is not the incident's place"`
}

// ShownMine is the viewer's own part in the incident.
type ShownMine struct {
	Raised     bool   `json:"raised,omitempty"`
	Rated      bool   `json:"rated,omitempty" doc:"the viewer raised it and has given a verdict"`
	SayAgain   bool   `json:"say_again,omitempty" doc:"something that the viewer said as its reporter is lost"`
	Assigned   bool   `json:"assigned,omitempty"`
	Order      *Hash  `json:"order,omitempty" doc:"the assignment that the viewer has not answered; step is then from before it"`
	Street     bool   `json:"street,omitempty" doc:"the viewer is an informant of the street that turns name"`
	Routine    bool   `json:"routine,omitempty" doc:"the schedule of rounds assigned the viewer, not a person"`
	AfterAlarm bool   `json:"after_alarm,omitempty" doc:"the viewer was assigned after the alarm had ended, and is still expected"`
	Closes     bool   `json:"closes,omitempty" doc:"the departments that the viewer asked have answered: his feedback with an outcome closes the incident"`
	Due        *Stamp `json:"due,omitempty" doc:"the viewer's own arrival, as in responders"`
	Travel     Travel `json:"travel,omitempty" enum:"foot,e_trike,car" doc:"the travel that due counts with"`
	Step       Kind   `json:"step,omitempty" enum:"accepted,declined,en_route,on_scene,released"`
	Reason     string `json:"reason,omitempty"`
	At         *Stamp `json:"at,omitempty"`

	Note string `json:"note,omitempty" doc:"the report, for whoever wrote it and for handlers of everyday incidents"`

	Instructions string `json:"instructions,omitempty" doc:"the words of the viewer's latest assignment, if the viewer may read the report"`

	RatedBefore Satisfaction `json:"rated_before,omitempty" doc:"the verdict that the reporter took back: a new one cannot be higher"`

	PassedOver []Role `json:"passed_over,omitempty" doc:"the roles in which turns do not ask the viewer, since the grid or village is not his own"`

	Appointment *ShownAppointment `json:"appointment,omitempty"`
	Wish        *ShownAppointment `json:"wish,omitempty" doc:"not answered yet"`
	MergedInto  IncidentID        `json:"merged_into,omitempty" doc:"the incident it was merged into"`

	Photos []Hash `json:"photos,omitempty" doc:"those that the viewer added"`
	Voices []Hash `json:"voices,omitempty" doc:"voice messages that the viewer added"`

	Sightings []ShownOwnSighting `json:"sightings,omitempty" doc:"the latest that the viewer reported in a search"`

	Called       []EmergencyCalled `json:"called,omitempty" doc:"if the viewer raised it: calls to 110 and other services"`
	CancelReason string            `json:"cancel_reason,omitempty" doc:"if the viewer asked to cancel it: found, mistake, or words"`
	Outcome      string            `json:"outcome,omitempty" doc:"if the viewer raised the alarm: a resolution code that the public may know, or found; if his department asked for the work: its code"`

	Support  []ShownSupport `json:"support,omitempty" doc:"the viewer's own calls for support"`
	Helps    *ShownSupport  `json:"helps,omitempty" doc:"the call for support to which the viewer goes or was sent"`
	SaidFine *Stamp         `json:"said_fine,omitempty" doc:"for police: by then all who called for support had said that they are fine"`
}

// ShownAnswer is a responder's latest answer.
type ShownAnswer struct {
	Person      PersonID `json:"person"`
	Step        Kind     `json:"step" enum:"accepted,declined,en_route,on_scene,released"`
	Reason      string   `json:"reason,omitempty"`
	At          Stamp    `json:"at"`
	Provisional bool     `json:"provisional,omitempty"`
	Way         string   `json:"way,omitempty" doc:"push, sms or call: it was given without a page, by somebody who may know no more than the village"`
}

// ShownAssignment is an assigned person.
type ShownAssignment struct {
	Person      PersonID `json:"person"`
	Words       string   `json:"words,omitempty"`
	By          PersonID `json:"by"`
	At          Stamp    `json:"at"`
	Provisional bool     `json:"provisional,omitempty"`
	Order       *Hash    `json:"order,omitempty" doc:"the person's latest assignment, while it is not answered"`
}

// ShownSupport is a call for support.
type ShownSupport struct {
	Event       Hash     `json:"event"`
	By          PersonID `json:"by"`
	Words       string   `json:"words,omitempty"`
	Place       *Place   `json:"place,omitempty"`
	At          Stamp    `json:"at"`
	Provisional bool     `json:"provisional,omitempty"`

	Missed bool   `json:"missed,omitempty" doc:"a station made it, because a check-in timer ran out"`
	Fine   *Stamp `json:"fine,omitempty" doc:"when the person said that he is fine, or the call was settled"`

	SettledBy PersonID   `json:"settled_by,omitempty" doc:"the caller or a dispatcher"`
	Name      string     `json:"name,omitempty" doc:"the caller's; with full access and for the alarm's leader, while the call is open"`
	Phone     string     `json:"phone,omitempty" doc:"like name, but only for the desk and the police, at a station that has the number"`
	Sent      []PersonID `json:"sent,omitempty" doc:"whom the desk sent to this call; with full access"`

	Responders []ShownResponder `json:"responders,omitempty" doc:"who has said that he comes to this call"`
}

// ShownRef refers to an event.
type ShownRef struct {
	Event Hash     `json:"event"`
	By    PersonID `json:"by"`
	At    Stamp    `json:"at"`
	Kind  Kind     `json:"kind"`
}

// ShownLine is one line of the history.
type ShownLine struct {
	Event       Hash      `json:"event"`
	Index       uint64    `json:"index,omitempty" doc:"in the cell's record; absent while provisional"`
	From        CellID    `json:"from,omitempty" doc:"the cell from which it migrated"`
	Kind        Kind      `json:"kind"`
	By          PersonID  `json:"by,omitempty" doc:"absent: the station itself"`
	Station     StationID `json:"station"`
	At          Stamp     `json:"at" doc:"the leader's time; the maker's while provisional"`
	MadeAt      Stamp     `json:"told_at" doc:"by the maker's clock; the same as at if that cannot be true"`
	Provisional bool      `json:"provisional,omitempty"`
	Verdict     Code      `json:"verdict" doc:"undone: it was accepted, and taken back since"`
	Lost        *ShownRef `json:"lost,omitempty"`
	Missing     []string  `json:"missing,omitempty" doc:"for the verdict lacking: what the category requires"`
	Missed      bool      `json:"missed_check_in,omitempty" doc:"a call for support that a station made, because a check-in timer ran out"`
	Body        Body      `json:"body"`
}
