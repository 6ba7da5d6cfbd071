package alerts

import "slices"

// Event kinds after the work on an incident has ended: verification, the follow-up call, the public's verdict,
// archiving; and merging duplicates.

// Verified (核查) is the result of a check by somebody who did not handle the incident. If the check fails, the
// incident is open again.
type Verified struct {
	Passed   bool       `cbor:"1,keyasint" json:"passed"`
	Words    string     `cbor:"2,keyasint,omitempty" json:"words,omitempty" held:"village"`
	Evidence []Evidence `cbor:"3,keyasint,omitempty" json:"evidence,omitempty"`
}

// Kind names the body's kind.
func (*Verified) Kind() Kind { return KindVerified }

func (b *Verified) check(p *problems) {
	p.text("words", b.Words, maxWords)
	p.bad(!b.Passed && b.Words == "", "words are empty: say what was found")
	p.evidence(b.Evidence)
}

func (b *Verified) contents() contents {
	return contents{words: []string{b.Words}, evidence: b.Evidence}
}

func (b *Verified) apply(i *Incident, l Line, ref Ref) {
	i.Checkers = addParticipation(i.Checkers, l.Event.Actor, ref)
	i.Status = StatusVerified
	if !b.Passed {
		i.reopen(ref)
	}
}

// FollowedUp (回访) is a call to the person who reported the incident. A call that reaches nobody is repeated until the
// county's rules let the caller give up.
type FollowedUp struct {
	Reached bool   `cbor:"1,keyasint" json:"reached"`
	GivenUp bool   `cbor:"2,keyasint,omitempty" json:"given_up,omitempty"`
	Words   string `cbor:"3,keyasint,omitempty" json:"words,omitempty" held:"posts"`
}

// Kind names the body's kind.
func (*FollowedUp) Kind() Kind { return KindFollowedUp }

func (b *FollowedUp) check(p *problems) {
	p.bad(b.Reached && b.GivenUp, "given_up: not allowed when somebody was reached")
	p.text("words", b.Words, maxWords)
}

func (b *FollowedUp) contents() contents { return contents{words: []string{b.Words}} }

func (b *FollowedUp) apply(i *Incident, _ Line, _ Ref) {
	if b.Reached || b.GivenUp {
		i.Status = StatusFollowedUp
	} else {
		i.Calls++
	}
}

// ReporterParty is the party that raised the incident; Affected adds others.
const ReporterParty = "reporter"

// Affected adds a party that may give a verdict. It is identified by a label within the incident ("东邻"), never by a
// person's name.
type Affected struct {
	Party string `cbor:"1,keyasint" json:"party" held:"village"`
}

// Kind names the body's kind.
func (*Affected) Kind() Kind { return KindAffected }

func (b *Affected) check(p *problems) {
	p.required("party", b.Party, maxID)
	p.bad(b.Party == ReporterParty, "party: the reporter is always a party")
}

func (*Affected) contents() contents { return contents{} }

func (b *Affected) apply(i *Incident, _ Line, _ Ref) {
	i.Parties = append(slices.Clone(i.Parties), b.Party)
}

// Satisfaction is a party's verdict on how the incident was handled.
type Satisfaction string

// The verdicts a party may give.
const (
	Satisfied   Satisfaction = "satisfied"
	Partly      Satisfaction = "partly"
	Unsatisfied Satisfaction = "unsatisfied"
	NoOpinion   Satisfaction = "no_opinion" // asked, and prefers not to say
)

// Valid reports whether s is one of the four.
func (s Satisfaction) Valid() bool {
	return s == Satisfied || s == Partly || s == Unsatisfied || s == NoOpinion
}

// Rated is one party's verdict, given by the party itself or written down by the follow-up caller. The first verdict
// of a party stands, except that a resident's phone replaces a kiosk's.
// Handlers of the incident see it only after all verdicts are counted.
type Rated struct {
	Party        string       `cbor:"1,keyasint" json:"party"`
	Satisfaction Satisfaction `cbor:"2,keyasint" json:"satisfaction"`
	Words        string       `cbor:"3,keyasint,omitempty" json:"words,omitempty" held:"posts"`
}

// Kind names the body's kind.
func (*Rated) Kind() Kind { return KindRated }

func (b *Rated) check(p *problems) {
	p.required("party", b.Party, maxID)
	p.bad(!b.Satisfaction.Valid(), "satisfaction %.20q is not satisfied, partly, unsatisfied or no_opinion", b.Satisfaction)
	p.text("words", b.Words, maxWords)
}

func (*Rated) contents() contents { return contents{} } // Rules.Words adds the verdicts once they are counted

func (b *Rated) apply(i *Incident, _ Line, ref Ref) {
	others := slices.DeleteFunc(slices.Clone(i.Ratings), func(old Rating) bool { return old.Party == b.Party && old.Ref.By.isKiosk() })
	replaces := len(others) < len(i.Ratings)
	i.Ratings = append(others, Rating{*b, ref})
	if replaces && i.Status == StatusJudged {
		i.countVerdicts(ref)
	}
}

// Judged (群众评判) counts the verdicts. A single "unsatisfied" reopens the incident.
type Judged struct{}

// Kind names the body's kind.
func (*Judged) Kind() Kind { return KindJudged }

func (*Judged) check(*problems) {}

func (*Judged) contents() contents { return contents{} }

func (*Judged) apply(i *Incident, _ Line, ref Ref) { i.countVerdicts(ref) }

// Reopened (重办) reopens an incident whose work had ended. With the reason ReasonMistake it undoes an ending, and is no 重办.
type Reopened struct {
	Reason string `cbor:"1,keyasint" json:"reason" held:"posts"`
}

// Kind names the body's kind.
func (*Reopened) Kind() Kind { return KindReopened }

func (b *Reopened) check(p *problems) { p.required("reason", b.Reason, maxLine) }

func (b *Reopened) contents() contents { return contents{words: []string{b.Reason}} }

func (b *Reopened) apply(i *Incident, _ Line, ref Ref) {
	if b.Reason == ReasonMistake && !i.Status.Closed() { // undoneBy has taken the ending out
		i.stopTimers() // their people were told that they had ended
		return
	}
	i.reopen(ref)
}

// Archived (归档) archives an incident that needs no more work.
type Archived struct{}

// Kind names the body's kind.
func (*Archived) Kind() Kind { return KindArchived }

func (*Archived) check(*problems) {}

func (*Archived) contents() contents { return contents{} }

func (*Archived) apply(i *Incident, _ Line, _ Ref) { i.Status = StatusArchived }

// Merged marks the incident as a duplicate of another one in the same cell. Both keep their history. People alerted
// to this one are treated as alerted to the other, whose alarm goes on (merged.go).
type Merged struct {
	Into   IncidentID `cbor:"1,keyasint" json:"into"`
	Reason string     `cbor:"2,keyasint,omitempty" json:"reason,omitempty" held:"village"`
}

// Kind names the body's kind.
func (*Merged) Kind() Kind { return KindMerged }

func (b *Merged) check(p *problems) {
	p.bad(!uuidText.MatchString(string(b.Into)), "into %.40q is not a UUID", b.Into)
	p.text("reason", b.Reason, maxLine)
}

func (b *Merged) contents() contents { return contents{words: []string{b.Reason}} }

func (b *Merged) apply(i *Incident, _ Line, ref Ref) {
	i.MergedInto, i.StatusBeforeMerge = b.Into, i.Status
	i.end(StatusMerged, ref)
}

// Unmerged undoes a Merged: the alarm is open as before, and its responders are coming to it again.
type Unmerged struct {
	Reason string `cbor:"1,keyasint" json:"reason" held:"village"`
}

// Kind names the body's kind.
func (*Unmerged) Kind() Kind { return KindUnmerged }

func (b *Unmerged) check(p *problems) { p.required("reason", b.Reason, maxLine) }

func (b *Unmerged) contents() contents { return contents{words: []string{b.Reason}} }

func (*Unmerged) apply(i *Incident, _ Line, _ Ref) {
	i.MergedInto, i.Status, i.StatusBeforeMerge = "", i.StatusBeforeMerge, ""
	if i.Ended != nil && i.Ended.Kind == KindMerged {
		i.Ended = nil // the other incident no longer covers it
	}
}
