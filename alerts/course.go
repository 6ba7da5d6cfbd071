package alerts

import "slices"

// The course of an incident is everything besides its alarm: who handles it, what was done, who checked it, and what
// the public says about it.

// Level is the level of government that handles an incident. Severity is its Grade.
type Level string

// The levels of government.
const (
	LevelVillage  Level = "village"
	LevelTownship Level = "township"
	LevelCounty   Level = "county"
)

// Valid reports whether l is one of the three.
func (l Level) Valid() bool { return l == LevelVillage || l == LevelTownship || l == LevelCounty }

// Evidence documents that something was done. Files are referenced by SHA-256 and never travel inside an event.
type Evidence struct {
	Kind   EvidenceKind `cbor:"1,keyasint" json:"kind"`
	Words  string       `cbor:"2,keyasint,omitempty" json:"words,omitempty" held:"village"`
	SHA256 *Hash        `cbor:"3,keyasint,omitempty" json:"sha256,omitempty"`
}

// EvidenceKind is the type of a piece of evidence.
type EvidenceKind string

// The kinds of evidence.
const (
	EvidenceWords     EvidenceKind = "words"
	EvidencePhoto     EvidenceKind = "photo"
	EvidenceDocument  EvidenceKind = "document"
	EvidenceAgreement EvidenceKind = "agreement" // between the parties, as text or as a document
	EvidenceReceipt   EvidenceKind = "receipt"   // somebody else's confirmation of receipt
	EvidenceVoice     EvidenceKind = "voice"     // what the handler says instead of writing it
)

// Valid reports whether k is one of them.
func (k EvidenceKind) Valid() bool {
	switch k {
	case EvidenceWords, EvidencePhoto, EvidenceDocument, EvidenceAgreement, EvidenceReceipt, EvidenceVoice:
		return true
	}
	return false
}

// CanBeRequired reports whether a category may require this kind. It may not require somebody to speak.
func (k EvidenceKind) CanBeRequired() bool { return k.Valid() && k != EvidenceVoice }

// Course is the state built from the events besides the alarm.
type Course struct {
	Level             Level             `json:",omitempty"`     // empty: the category's default
	GuidedAnswers     map[string]string `json:"Told,omitempty"` // answers to the guided questions, by question
	Steps             []Step            `json:",omitempty"`
	Evidence          []Evidence        `json:",omitempty"` // of this round: from feedback, steps and the resolution
	Claimed           string            `json:",omitempty"` // the resolution code that a handler proposes
	Appointment       *Appointed        `json:",omitempty"`
	Wish              *Wished           `json:",omitempty"` // open until the desk sets an appointment
	Supervision       *Supervision      `json:",omitempty"`
	Referrals         []Referral        `json:",omitempty"` // the departments that were asked, in order
	Handlers          []Participation   `json:",omitempty"` // everybody who ever handled it, by their first event
	Checkers          []Participation   `json:",omitempty"` // everybody who verified it
	Calls             int               `json:",omitempty"` // follow-up calls in this round that reached nobody
	Parties           []string          `json:",omitempty"` // besides the reporter
	Ratings           []Rating          `json:",omitempty"` // of this round
	Judgement         *Judgement        `json:",omitempty"` // the latest
	Reopened          []Ref             `json:",omitempty"` // one event for each further round
	MergedInto        IncidentID        `json:",omitempty"`
	StatusBeforeMerge Status            `json:"Unmerged,omitempty"` // restored by Unmerged
}

// Participation is a person's first event of one sort in an incident.
type Participation struct {
	Person PersonID
	Ref    Ref
}

// Step is a completed step of the template.
type Step struct {
	Stepped
	Ref         Ref
	Provisional bool
}

// Supervision is the event that put an incident under supervision.
type Supervision struct {
	Supervised
	Ref Ref
}

// Rating is one party's verdict; Ref.By gave it or wrote it down.
type Rating struct {
	Rated
	Ref Ref
}

// Judgement is the count of a round's verdicts.
type Judgement struct {
	Round                                     int // 0 is the first
	Satisfied, Partly, Unsatisfied, NoOpinion int
	Ref                                       Ref
}

func participationOf(parts []Participation, p PersonID) *Ref {
	for k := range parts {
		if parts[k].Person == p {
			return &parts[k].Ref
		}
	}
	return nil
}

func addParticipation(parts []Participation, p PersonID, ref Ref) []Participation {
	if p == "" || participationOf(parts, p) != nil {
		return parts
	}
	return append(slices.Clone(parts), Participation{p, ref})
}

// handled records that the event's maker handled the incident, and their evidence.
func (i *Incident) handled(ref Ref, evidence []Evidence) {
	i.handledBy(ref)
	i.Evidence = append(slices.Clip(i.Evidence), evidence...)
	i.advanceStatus(StatusHandling)
}

// countVerdicts counts the round's verdicts and reopens the incident if one party is unsatisfied.
func (i *Incident) countVerdicts(ref Ref) {
	j := Judgement{Round: len(i.Reopened), Ref: ref}
	for _, r := range i.Ratings {
		switch r.Satisfaction {
		case Satisfied:
			j.Satisfied++
		case Partly:
			j.Partly++
		case Unsatisfied:
			j.Unsatisfied++
		case NoOpinion:
			j.NoOpinion++
		}
	}
	i.Judgement = &j
	i.Status = StatusJudged
	if j.Unsatisfied > 0 {
		i.reopen(ref)
	}
}

// reopen starts another round: assignments end, and earlier steps and evidence no longer count.
func (i *Incident) reopen(by Ref) {
	i.Status = StatusReopened
	i.Reopened = append(slices.Clone(i.Reopened), by)
	i.Assigned, i.Answers = nil, nil
	i.stopTimers()
	i.Steps, i.Evidence, i.Claimed = nil, nil, ""
	i.Calls, i.Ratings = 0, nil
	i.Referrals = slices.Clone(i.Referrals)
	for k := range i.Referrals {
		i.Referrals[k].Past = true
	}
}

// rated returns a party's verdict in this round, or nil.
func (i *Incident) rated(party string) *Rating {
	for k := range i.Ratings {
		if i.Ratings[k].Party == party {
			return &i.Ratings[k]
		}
	}
	return nil
}

// unrated returns the parties that have given no verdict in this round; never nil. i includes its merged incidents.
func (i *Incident) unrated() []string {
	parties := append([]string{ReporterParty}, i.Parties...)
	for _, m := range i.MergedIncidents {
		if !i.sameReporter(m) {
			parties = append(parties, MergedParty(m.ID))
		}
	}
	return slices.DeleteFunc(parties, func(party string) bool { return i.rated(party) != nil })
}

// sameReporter reports whether m came from the own phone of i's reporter. The judge cannot tell that of an alias.
func (i *Incident) sameReporter(m *Incident) bool {
	return m.RaisedBy == i.RaisedBy && m.Alias == i.Alias && m.Raised.Source == FromPatrol
}

// handledBy adds a person to the handlers.
func (i *Incident) handledBy(ref Ref) { i.Handlers = addParticipation(i.Handlers, ref.By, ref) }
