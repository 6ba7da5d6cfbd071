package alerts

import "slices"

// Event kinds by which an alarm is led. Only the lead itself is a decision. All others are facts, which the judge accepts by role:
// each half of a split county may have had its own leader, and what both did must count afterwards. That their maker led at the
// time is checked by the station that takes them, with Rules.MayInTeam.

const (
	// MaxSectorsDrawn is how many sectors one event may draw, and MaxOutlineBytes how long their outlines may be together.
	MaxSectorsDrawn = 64
	MaxOutlineBytes = 9_000
	// MaxSectors is how many sectors may be drawn for one alarm, including those that were removed again.
	MaxSectors = 999
	// MaxSectorsDropped is how many sectors one event may remove.
	MaxSectorsDropped = 200
	// maxMessage is the length of a message in characters. It is read on a phone, often while walking.
	maxMessage = 500
)

// Led says who leads the alarm from now on.
type Led struct {
	Person PersonID `cbor:"1,keyasint,omitempty" json:"person,omitempty" doc:"yourself, or to whom you hand over; absent: nobody leads"`
}

// Kind names the body's kind.
func (*Led) Kind() Kind { return KindLed }

func (b *Led) check(p *problems) { p.text("person", string(b.Person), maxID) }

func (*Led) contents() contents { return contents{} }

func (*Led) apply(*Incident, Line, Ref) {} // Rules.TeamOf reads this and the following kinds from the history

// MeetingSet sets the meeting point. The latest one stands.
type MeetingSet struct {
	Place *Place `cbor:"1,keyasint,omitempty" json:"place,omitempty" doc:"absent: there is none any more"`
}

// Kind names the body's kind.
func (*MeetingSet) Kind() Kind { return KindMeetingSet }

func (b *MeetingSet) check(p *problems) { p.place("place", b.Place) }

func (*MeetingSet) contents() contents { return contents{} }

func (*MeetingSet) apply(*Incident, Line, Ref) {}

// SectorID identifies a sector; see Outline.ID.
type SectorID string

// SectorsDrawn adds sectors and removes others. A sector that somebody searches or has searched is never removed.
type SectorsDrawn struct {
	Outlines []Outline  `cbor:"1,keyasint,omitempty" json:"outlines,omitempty" doc:"the likeliest first; each is an encoded polyline with five decimals"`
	Drop     []SectorID `cbor:"2,keyasint,omitempty" json:"drop,omitempty" doc:"sectors to remove, unless somebody searches or has searched them"`
	First    int        `cbor:"3,keyasint,omitempty" json:"first,omitempty" readOnly:"true"` // number of the first new sector
}

// Kind names the body's kind.
func (*SectorsDrawn) Kind() Kind { return KindSectorsDrawn }

func (b *SectorsDrawn) check(p *problems) {
	p.bad(len(b.Outlines)+len(b.Drop) == 0, "give outlines, drop or both")
	p.bad(len(b.Outlines) > MaxSectorsDrawn, "outlines has %d sectors, at most %d are taken at once", len(b.Outlines), MaxSectorsDrawn)
	p.bad(len(b.Drop) > MaxSectorsDropped, "drop names %d sectors, at most %d are taken at once", len(b.Drop), MaxSectorsDropped)
	p.bad(len(b.Outlines) > 0 && (b.First < 1 || b.First > MaxSectors-len(b.Outlines)+1), "an alarm has at most %d sectors", MaxSectors)
	size := 0
	for k, o := range b.Outlines[:min(len(b.Outlines), MaxSectorsDrawn)] {
		size += len(o)
		p.bad(len(o.Corners()) < 3, "outlines[%d] is no encoded polyline with three or more corners", k)
	}
	p.bad(size > MaxOutlineBytes, "outlines have %d bytes, at most %d are taken at once", size, MaxOutlineBytes)
	p.bad(slices.ContainsFunc(b.Drop, SectorID.malformed), "drop names something that is no sector")
}

func (id SectorID) malformed() bool { return !sectorIDText.MatchString(string(id)) }

func (*SectorsDrawn) contents() contents { return contents{} }

func (*SectorsDrawn) apply(*Incident, Line, Ref) {}

// SectorStep is what somebody says of a sector.
type SectorStep string

// The steps. A person searches one sector at a time.
const (
	SectorTaken    SectorStep = "taken"    // I search it; also takes back my own "searched"
	SectorLeft     SectorStep = "left"     // I stop before it is done
	SectorSearched SectorStep = "searched" // 找完了，没有
	SectorAgain    SectorStep = "again"    // the leader wants it searched once more
)

// SectorMarked is one step of the work on a sector. It is never a sighting.
type SectorMarked struct {
	Sector SectorID   `cbor:"1,keyasint" json:"sector"`
	Step   SectorStep `cbor:"2,keyasint" json:"step" enum:"taken,left,searched,again"`
}

// Kind names the body's kind.
func (*SectorMarked) Kind() Kind { return KindSectorMarked }

func (b *SectorMarked) check(p *problems) {
	p.bad(b.Sector.malformed(), "sector %.20q is not the id of a sector", b.Sector)
	p.bad(!slices.Contains([]SectorStep{SectorTaken, SectorLeft, SectorSearched, SectorAgain}, b.Step), "step %.20q is not taken, left, searched or again", b.Step)
}

func (*SectorMarked) contents() contents { return contents{} }

func (*SectorMarked) apply(*Incident, Line, Ref) {}

// SectorGiven asks somebody to search a free sector: it is the next one that he is offered. It stays free until somebody takes it.
type SectorGiven struct {
	Sector SectorID `cbor:"1,keyasint" json:"sector"`
	Person PersonID `cbor:"2,keyasint" json:"person" doc:"somebody who has accepted the alarm"`
}

// Kind names the body's kind.
func (*SectorGiven) Kind() Kind { return KindSectorGiven }

func (b *SectorGiven) check(p *problems) {
	p.bad(b.Sector.malformed(), "sector %.20q is not the id of a sector", b.Sector)
	p.required("person", string(b.Person), maxID)
}

func (*SectorGiven) contents() contents { return contents{} }

func (*SectorGiven) apply(*Incident, Line, Ref) {}

// Announced is said to everybody who has accepted the alarm, the public side included.
type Announced struct {
	Words string `cbor:"1,keyasint,omitempty" json:"words,omitempty" held:"everywhere"`
	Voice *Hash  `cbor:"2,keyasint,omitempty" json:"voice,omitempty" doc:"SHA-256 of a voice message"`
}

// Kind names the body's kind.
func (*Announced) Kind() Kind { return KindAnnounced }

func (b *Announced) check(p *problems) { p.message(b.Words, b.Voice) }

func (b *Announced) contents() contents { return contents{words: []string{b.Words}, voice: b.Voice} }

func (*Announced) apply(*Incident, Line, Ref) {}

// ReportedBack is said to the leader, the police and the desk. Other volunteers do not read it: it says where its maker is.
type ReportedBack struct {
	Words string `cbor:"1,keyasint,omitempty" json:"words,omitempty" held:"village"`
	Voice *Hash  `cbor:"2,keyasint,omitempty" json:"voice,omitempty" doc:"SHA-256 of a voice message"`
}

// Kind names the body's kind.
func (*ReportedBack) Kind() Kind { return KindReportedBack }

func (b *ReportedBack) check(p *problems) { p.message(b.Words, b.Voice) }

func (b *ReportedBack) contents() contents { return contents{words: []string{b.Words}, voice: b.Voice} }

func (*ReportedBack) apply(*Incident, Line, Ref) {}

func (p *problems) message(words string, voice *Hash) {
	p.bad(words == "" && voice == nil, "words are empty")
	p.text("words", words, maxMessage)
}
