package alerts

import "slices"

// Event kinds by which a desk registers, assigns and closes an incident.

// Registered accepts an incident (签收), or rejects it as void with a reason (不予受理).
type Registered struct {
	Void   bool   `cbor:"1,keyasint,omitempty" json:"void,omitempty"`
	Reason string `cbor:"2,keyasint,omitempty" json:"reason,omitempty" held:"village"`
}

// Kind names the body's kind.
func (*Registered) Kind() Kind { return KindRegistered }

func (b *Registered) check(p *problems) {
	p.bad(b.Void && b.Reason == "", "a void registration needs a reason")
	p.text("reason", b.Reason, maxLine)
}

func (b *Registered) contents() contents { return contents{words: []string{b.Reason}} }

func (b *Registered) apply(i *Incident, _ Line, ref Ref) {
	i.advanceStatus(StatusRegistered)
	if b.Void {
		i.end(StatusVoid, ref)
	}
}

// Graded sets the severity.
type Graded struct {
	Grade  Grade  `cbor:"1,keyasint" json:"grade"`
	Reason string `cbor:"2,keyasint,omitempty" json:"reason,omitempty" held:"village"`
}

// Kind names the body's kind.
func (*Graded) Kind() Kind { return KindGraded }

func (b *Graded) check(p *problems) {
	p.bad(!b.Grade.Valid(), "grade %d is not 1 to 4", b.Grade)
	p.text("reason", b.Reason, maxLine)
}

func (b *Graded) contents() contents { return contents{words: []string{b.Reason}} }

func (b *Graded) apply(i *Incident, _ Line, _ Ref) {
	i.Grade = b.Grade
	i.advanceStatus(StatusGraded)
}

// CardUpdated replaces the clue card.
type CardUpdated struct {
	Card Card `cbor:"1,keyasint" json:"card"`
}

// Kind names the body's kind.
func (*CardUpdated) Kind() Kind { return KindCardUpdated }

func (b *CardUpdated) check(p *problems) {
	p.bad(b.Card.What == "", "card.what is empty")
	p.card(b.Card)
}

func (b *CardUpdated) contents() contents { return contents{photo: b.Card.Photo} } // Rules.Words adds the current card

func (b *CardUpdated) apply(i *Incident, _ Line, _ Ref) { i.Card = b.Card }

// Assigned sends a person to the incident.
type Assigned struct {
	Person PersonID `cbor:"1,keyasint" json:"person"`
	Words  string   `cbor:"2,keyasint,omitempty" json:"words,omitempty" held:"village"`
}

// Kind names the body's kind.
func (*Assigned) Kind() Kind { return KindAssigned }

func (b *Assigned) check(p *problems) {
	p.bad(b.Person == "", "person is empty")
	p.text("person", string(b.Person), maxID)
	p.text("words", b.Words, maxWords)
}

func (b *Assigned) contents() contents { return contents{words: []string{b.Words}} }

func (b *Assigned) apply(i *Incident, l Line, _ Ref) {
	i.Assigned = append(slices.Clone(i.Assigned), Assignment{
		Person: b.Person, Words: b.Words, By: l.Event.Actor, At: l.At, Event: l.Event.ID, Provisional: l.Provisional,
	})
	i.advanceStatus(StatusDispatched)
}

// Note is a free remark for those who work on the incident.
type Note struct {
	Words string `cbor:"1,keyasint" json:"words,omitempty" held:"village"`
	Photo *Hash  `cbor:"2,keyasint,omitempty" json:"photo,omitempty"` // SHA-256 of a photo
	Voice *Hash  `cbor:"3,keyasint,omitempty" json:"voice,omitempty" doc:"SHA-256 of a voice message"`
}

// Kind names the body's kind.
func (*Note) Kind() Kind { return KindNote }

func (b *Note) check(p *problems) {
	p.bad(b.Words == "" && b.Photo == nil && b.Voice == nil, "words are empty")
	p.text("words", b.Words, maxWords)
}

func (b *Note) contents() contents {
	return contents{words: []string{b.Words}, photo: b.Photo, voice: b.Voice}
}

func (*Note) apply(*Incident, Line, Ref) {}

// Resolved closes the incident with a resolution code and evidence.
type Resolved struct {
	Code     string     `cbor:"1,keyasint" json:"code"`
	Words    string     `cbor:"2,keyasint,omitempty" json:"words,omitempty" held:"village"`
	Evidence []Evidence `cbor:"3,keyasint,omitempty" json:"evidence,omitempty"`
}

// Kind names the body's kind.
func (*Resolved) Kind() Kind { return KindResolved }

func (b *Resolved) check(p *problems) {
	p.bad(b.Code == "", "code is empty")
	p.text("code", b.Code, maxID)
	p.text("words", b.Words, maxWords)
	p.evidence(b.Evidence)
}

func (b *Resolved) contents() contents {
	return contents{words: []string{b.Words}, evidence: b.Evidence}
}

func (b *Resolved) apply(i *Incident, _ Line, ref Ref) {
	i.handledBy(ref)
	i.Evidence = append(slices.Clip(i.Evidence), b.Evidence...)
	i.end(StatusResolved, ref)
}

// Cancelled closes an incident that was raised in error.
type Cancelled struct {
	Reason string `cbor:"1,keyasint" json:"reason" held:"village"`
}

// Kind names the body's kind.
func (*Cancelled) Kind() Kind { return KindCancelled }

func (b *Cancelled) check(p *problems) { p.required("reason", b.Reason, maxLine) }

func (b *Cancelled) contents() contents { return contents{words: []string{b.Reason}} }

func (*Cancelled) apply(i *Incident, _ Line, ref Ref) { i.end(StatusCancelled, ref) }
