package alerts

import (
	"slices"
	"time"
)

// Event kinds of raising an alarm and responding to it.

// Place is a location: WGS-84 degrees, a grid with a description ("村西头"), or both. For a description, the station
// fills in the grid's centre and radius before it signs the event.
type Place struct {
	Point  *Point  `cbor:"1,keyasint,omitempty" json:"point,omitempty"`
	Grid   string  `cbor:"2,keyasint,omitempty" json:"grid,omitempty"`
	Words  string  `cbor:"3,keyasint,omitempty" json:"words,omitempty" held:"everywhere"`
	Radius float64 `cbor:"4,keyasint,omitempty" json:"radius,omitempty"` // metres of uncertainty
}

// Source is the channel through which an incident was reported.
type Source string

// The sources of an incident.
const (
	FromKiosk   Source = "kiosk"
	FromPatrol  Source = "patrol"
	FromPhone   Source = "phone"   // taken by a dispatcher on the telephone
	FromCounter Source = "counter" // taken by a dispatcher at the counter

	FromResident Source = "resident" // from a resident's own phone, without an account
)

// Raised opens an incident and is its first wave. The raising station copies ring, wanted number and grade from its
// category table into the event, so that an alarm never waits for a leader.
type Raised struct {
	Category string  `cbor:"1,keyasint" json:"category"`
	Grade    Grade   `cbor:"2,keyasint" json:"grade"`
	Place    Place   `cbor:"3,keyasint" json:"place"`
	Note     string  `cbor:"4,keyasint,omitempty" json:"note,omitempty" held:"village"`
	Source   Source  `cbor:"5,keyasint" json:"source"`
	Outside  string  `cbor:"6,keyasint,omitempty" json:"outside_number,omitempty" held:"village"` // the other service's case number, such as 110's
	Drill    bool    `cbor:"7,keyasint,omitempty" json:"drill,omitempty"`
	Silent   bool    `cbor:"8,keyasint,omitempty" json:"silent,omitempty"` // raised under coercion: no sound or light at the raising station
	Ring     float64 `cbor:"9,keyasint" json:"ring"`                       // radius of wave 1 in metres; 0: no alarm
	Wanted   int     `cbor:"10,keyasint" json:"wanted"`                    // number of responders wanted
	Card     Card    `cbor:"11,keyasint" json:"card"`

	FoundDuring   IncidentID `cbor:"12,keyasint,omitempty" json:"of,omitempty"`    // the incident during which this one was found, such as an inspection round
	Round         string     `cbor:"13,keyasint,omitempty" json:"round,omitempty"` // id and day of the scheduled round; empty: raised by a person
	TestNotifiers bool       `cbor:"14,keyasint,omitempty" json:"carry,omitempty"` // a drill that also sends text messages and calls to people who are not connected

	Unconfirmed bool `cbor:"15,keyasint,omitempty" json:"unconfirmed,omitempty"` // from a resident's phone: nobody knows who reported it
}

// Card is the clue card: everything the public may know about an incident.
type Card struct {
	What string `cbor:"1,keyasint" json:"what" held:"everywhere"`
	Do   string `cbor:"2,keyasint,omitempty" json:"do,omitempty" held:"everywhere"`
	Dont string `cbor:"3,keyasint,omitempty" json:"dont,omitempty" held:"everywhere"`

	Photo *Hash `cbor:"4,keyasint,omitempty" json:"photo,omitempty" yaml:"-"` // SHA-256 of a photo that the desk released to the public
}

// Kind names the body's kind.
func (*Raised) Kind() Kind { return KindRaised }

func (b *Raised) check(p *problems) {
	p.bad(b.Category == "", "category is empty")
	p.text("category", b.Category, maxID)
	p.bad(!b.Grade.Valid(), "grade %d is not 1 to 4", b.Grade)
	p.bad(b.Place.Point == nil, "place has no point")
	p.place("place", &b.Place)
	p.text("note", b.Note, maxWords)
	p.text("source", string(b.Source), maxID)
	p.text("outside_number", b.Outside, maxID)
	p.bad(!within(b.Ring, 0, CountyRing), "ring %v is not within 0 to %v metres", b.Ring, float64(CountyRing))
	p.bad(b.Wanted < 0 || b.Wanted > maxWanted, "wanted %d is not within 0 to %d", b.Wanted, maxWanted)
	p.card(b.Card)
	p.text("round", b.Round, maxID)
	p.bad(b.FoundDuring != "" && !uuidText.MatchString(string(b.FoundDuring)), "of %.40q is not a UUID", b.FoundDuring)
}

func (*Raised) contents() contents { return contents{} } // Rules.Words adds its note, number, place and card

func (b *Raised) apply(i *Incident, l Line, _ Ref) {
	e := l.Event
	i.ID, i.Station = e.Incident, e.Station
	i.RaisedBy, i.RaisedAt, i.First, i.Raised = e.Actor, e.At, e.ID, *b
	i.Status, i.Grade, i.Card = StatusReported, b.Grade, b.Card
	if b.IsNotice() {
		i.Status = StatusVoid // it is no work for anybody
	} else if b.Ring > 0 {
		i.Waves = []Wave{{Number: 1, Ring: b.Ring, Event: e.ID, By: e.Actor, At: l.At, Provisional: l.Provisional}}
	}
}

// EmergencyCalled records a call to 110, 119 or 120, with the case number given there.
type EmergencyCalled struct {
	Service string `cbor:"1,keyasint" json:"service"`
	Number  string `cbor:"2,keyasint,omitempty" json:"number,omitempty" held:"village"` // the emergency service's case number
}

// Kind names the body's kind.
func (*EmergencyCalled) Kind() Kind { return KindEmergencyCalled }

func (b *EmergencyCalled) check(p *problems) {
	p.bad(b.Service == "", "service is empty: 110, 119 or 120")
	p.text("service", b.Service, maxID)
	p.text("number", b.Number, maxID)
}

func (b *EmergencyCalled) contents() contents { return contents{words: []string{b.Number}} }

func (b *EmergencyCalled) apply(i *Incident, _ Line, _ Ref) {
	i.Called = append(slices.Clone(i.Called), *b)
}

// WaveCalled alerts more people. A wave is identified by incident and number; the first one recorded stands.
type WaveCalled struct {
	Number    int     `cbor:"1,keyasint" json:"wave"`
	Ring      float64 `cbor:"2,keyasint" json:"ring"`                          // metres around the incident's place; CountyRing: everybody
	Continues bool    `cbor:"3,keyasint,omitempty" json:"continues,omitempty"` // "search continues": sounds again on every device; sent by a dispatcher after the alarm ended, it restarts the alarm
	Wide      bool    `cbor:"4,keyasint,omitempty" json:"wide,omitempty"`      // a dispatcher lifted the police-only restriction
	Reason    string  `cbor:"5,keyasint,omitempty" json:"reason,omitempty" held:"village"`

	To     []PersonID `cbor:"6,keyasint,omitempty" json:"to,omitempty"`     // if not empty, only these people are called
	Repeat bool       `cbor:"7,keyasint,omitempty" json:"repeat,omitempty"` // sounds again for those who heard it and have not answered
	Around *Point     `cbor:"8,keyasint,omitempty" json:"around,omitempty"` // centre of the ring if it is not the incident's place: ahead of the person being looked for
	Skills []string   `cbor:"9,keyasint,omitempty" json:"skills,omitempty"` // if not empty, only people in the ring with one of these skills are called
}

// Kind names the body's kind.
func (*WaveCalled) Kind() Kind { return KindWave }

func (b *WaveCalled) check(p *problems) {
	p.bad(b.Number < 2 || b.Number > maxWave, "wave %d is not 2 to %d", b.Number, maxWave)
	p.bad(!within(b.Ring, 1, CountyRing), "ring %v is not within 1 to %v metres", b.Ring, float64(CountyRing))
	p.text("reason", b.Reason, maxLine)
	p.named(b.To)
	p.skills(b.Skills)
	if b.Around != nil {
		p.place("around", &Place{Point: b.Around})
	}
}

func (b *WaveCalled) contents() contents { return contents{words: []string{b.Reason}} }

func (b *WaveCalled) apply(i *Incident, l Line, _ Ref) {
	w := Wave{
		Number: b.Number, Ring: b.Ring, Continues: b.Continues, Wide: b.Wide, To: b.To, Skills: b.Skills, Repeat: b.Repeat, Around: b.Around,
		Event: l.Event.ID, By: l.Event.Actor, At: l.At, Provisional: l.Provisional,
	}
	at, _ := slices.BinarySearchFunc(i.Waves, w, func(a, b Wave) int { return a.Number - b.Number })
	i.Waves = slices.Insert(slices.Clone(i.Waves), at, w)
	if b.Continues {
		i.Refused = nil
	}
	if b.Continues && l.Event.Actor != "" && i.Ended != nil { // a dispatcher restarts the alarm
		i.Ended, i.Acked = nil, nil
		i.releaseComing()
	}
}

// Receipts are one station's cumulative device counts for one wave. The latest event replaces earlier ones.
type Receipts struct {
	Wave     int `cbor:"1,keyasint" json:"wave"`
	Sent     int `cbor:"2,keyasint" json:"sent"`
	Reached  int `cbor:"3,keyasint" json:"reached"`
	Opened   int `cbor:"4,keyasint" json:"opened"`
	Released int `cbor:"5,keyasint,omitempty" json:"released,omitempty"`
}

// Kind names the body's kind.
func (*Receipts) Kind() Kind { return KindReceipts }

func (b *Receipts) check(p *problems) {
	p.bad(b.Wave < 0 || b.Wave > maxWave, "wave %d is not 0 to %d", b.Wave, maxWave)
	for field, n := range map[string]int{"sent": b.Sent, "reached": b.Reached, "opened": b.Opened, "released": b.Released} {
		p.bad(n < 0 || float64(n) > maxDevices, "%s %d is not within 0 to %d", field, n, int(maxDevices))
	}
}

func (*Receipts) contents() contents { return contents{} }

func (b *Receipts) apply(i *Incident, l Line, _ Ref) {
	from := l.Event.Station
	i.Receipts = cloned(i.Receipts)
	i.Receipts[from] = cloned(i.Receipts[from])
	i.Receipts[from][b.Wave] = *b
}

// Responded is a responder's own status change; Step says which: accepted, declined, en route, on scene or released.
type Responded struct {
	Step   Kind   `cbor:"1,keyasint" json:"-"`
	Reason string `cbor:"2,keyasint,omitempty" json:"reason,omitempty" held:"village"` // why they declined or were released
	At     *Place `cbor:"3,keyasint,omitempty" json:"place,omitempty" held:"village"`
}

// Kind names the body's kind.
func (b *Responded) Kind() Kind { return b.Step }

func (b *Responded) check(p *problems) {
	p.text("reason", b.Reason, maxLine)
	p.place("place", b.At)
}

func (b *Responded) contents() contents { return contents{words: []string{b.Reason}} }

func (b *Responded) apply(i *Incident, l Line, ref Ref) {
	a := Answer{Step: b.Step, Reason: b.Reason, At: l.At, Event: l.Event.ID, Provisional: l.Provisional}
	i.Answers = cloned(i.Answers)
	i.Answers[l.Event.Actor] = a
	if a.Coming() {
		i.handledBy(ref)
		i.advanceStatus(StatusHandling)
	}
}

// SupportRequested (需要支援) asks for help at the scene. It sounds for police, dispatchers and the alarm's leader, before any alarm.
type SupportRequested struct {
	Words string `cbor:"1,keyasint,omitempty" json:"words,omitempty" held:"village"`
	Place *Place `cbor:"2,keyasint,omitempty" json:"place,omitempty" held:"village"`
}

// Kind names the body's kind.
func (*SupportRequested) Kind() Kind { return KindSupportRequested }

func (b *SupportRequested) check(p *problems) {
	p.text("words", b.Words, maxWords)
	p.place("place", b.Place)
}

func (b *SupportRequested) contents() contents { return contents{words: []string{b.Words}} }

func (b *SupportRequested) apply(i *Incident, l Line, _ Ref) {
	s := Support{Event: l.Event.ID, By: l.Event.Actor, Words: b.Words, Place: b.Place, At: l.At, Provisional: l.Provisional, Missed: l.Event.MissedCheckIn()}
	if s.Missed > 0 {
		i.addMissed(s)
	} else {
		i.Support = append(slices.Clone(i.Support), s)
	}
	i.applyEarlySettlements()
}

// Clue reports that the person looked for was seen, or was not, at a place and time.
type Clue struct {
	Seen    bool      `cbor:"1,keyasint" json:"seen"`
	Place   Place     `cbor:"2,keyasint" json:"place" held:"village"`
	SeenAt  time.Time `cbor:"3,keyasint" json:"seen_at"`
	Words   string    `cbor:"4,keyasint,omitempty" json:"words,omitempty" held:"village"`
	Heading string    `cbor:"5,keyasint,omitempty" json:"heading,omitempty"` // compass point: n, ne, e, se, s, sw, w or nw

	Towards  string  `cbor:"6,keyasint,omitempty" json:"towards,omitempty" held:"village"` // landmark or place in words ("往京岚线方向")
	Travel   Travel  `cbor:"7,keyasint,omitempty" json:"travel,omitempty"`                 // how the person travels; empty: unknown
	Vehicle  string  `cbor:"8,keyasint,omitempty" json:"vehicle,omitempty" held:"village"` // colour, make and plate, as far as seen
	Photo    *Hash   `cbor:"9,keyasint,omitempty" json:"photo,omitempty"`                  // SHA-256 of a photo
	Searched float64 `cbor:"10,keyasint,omitempty" json:"searched,omitempty"`              // not seen: radius in metres of the area that was searched
	Voice    *Hash   `cbor:"11,keyasint,omitempty" json:"voice,omitempty" doc:"SHA-256 of a voice message"`
}

// Kind names the body's kind.
func (*Clue) Kind() Kind { return KindClue }

func (b *Clue) check(p *problems) {
	p.place("place", &b.Place)
	p.bad(b.SeenAt.IsZero(), "seen_at is missing")
	p.year("seen_at", b.SeenAt)
	p.text("words", b.Words, maxWords)
	p.way(b.Travel, b.Heading)
	p.text("towards", b.Towards, maxLine)
	p.text("vehicle", b.Vehicle, maxLine)
	p.bad(!within(b.Searched, 0, maxSearched), "searched %v is not within 0 to %v metres", b.Searched, float64(maxSearched))
	p.bad(b.Seen && b.Searched > 0, "searched: only for clues with seen false")
}

func (b *Clue) contents() contents {
	return contents{words: []string{b.Words, b.Place.Words, b.Towards, b.Vehicle}, photo: b.Photo, voice: b.Voice}
}

func (*Clue) apply(*Incident, Line, Ref) {} // Rules.ChaseOf reads clues from the history

// CancelRequested (误报) asks a dispatcher to cancel the incident. It changes nothing by itself.
type CancelRequested struct {
	Reason string `cbor:"1,keyasint,omitempty" json:"reason,omitempty" held:"village"` // one of the constants below, or free text
}

// Reasons for a reporter to ask for cancellation.
const (
	ReasonFound   = "found" // the person looked for was found
	ReasonMistake = "mistake"
)

// Kind names the body's kind.
func (*CancelRequested) Kind() Kind { return KindCancelRequested }

func (b *CancelRequested) check(p *problems) { p.text("reason", b.Reason, maxLine) }

func (b *CancelRequested) contents() contents { return contents{words: []string{b.Reason}} }

func (*CancelRequested) apply(i *Incident, _ Line, ref Ref) {
	if !i.Status.Closed() {
		i.CancelRequest = &ref
	}
}

// StoodDown ends the alarm; work on the incident may go on.
type StoodDown struct {
	Reason string `cbor:"1,keyasint,omitempty" json:"reason,omitempty" held:"village"`
}

// Kind names the body's kind.
func (*StoodDown) Kind() Kind { return KindStoodDown }

func (b *StoodDown) check(p *problems) { p.text("reason", b.Reason, maxLine) }

func (b *StoodDown) contents() contents { return contents{words: []string{b.Reason}} }

func (*StoodDown) apply(i *Incident, _ Line, ref Ref) { i.Ended = &ref }
