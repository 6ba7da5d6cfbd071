package alerts

import (
	"errors"
	"maps"
	"slices"
	"time"
)

// An attachment is personal information kept as a document beside the record. The event holds only its hash, so that
// the document can be deleted while the record stays complete. A salt prevents guessing the content from the hash.

// MaxDescriptions limits the descriptions of one incident, since every station holds them while the alarm is open. A
// desk that corrects one every minute stays below it for hours.
const MaxDescriptions = 200

// Described says who or what is looked for: answers to the category's public questions, and a photo.
type Described struct {
	Answers map[string]string `cbor:"1,keyasint,omitempty" json:"answers,omitempty" doc:"by public question; replaces earlier answers, an empty one removes the answer"`
	Photo   *Hash             `cbor:"2,keyasint,omitempty" json:"photo,omitempty" doc:"SHA-256 of a photo; an empty one removes it"`
}

// CallerGiven says how to call the reporter back. The latest one stands; an empty one removes the information.
type CallerGiven struct {
	Name   string `cbor:"1,keyasint,omitempty" json:"name,omitempty"`
	Number string `cbor:"2,keyasint,omitempty" json:"number,omitempty"`
}

// Attachment is the document: the content for one event, and the incident it belongs to.
type Attachment struct {
	Salt      []byte       `cbor:"1,keyasint"`
	Incident  IncidentID   `cbor:"2,keyasint"`
	Described *Described   `cbor:"3,keyasint,omitempty"`
	Caller    *CallerGiven `cbor:"4,keyasint,omitempty"`
	Texts     []string     `cbor:"5,keyasint,omitempty"` // those that an event has references to
	Category  string       `cbor:"6,keyasint,omitempty"` // the incident's: it says how long the texts are kept once that is archived
	Photo     *Hash        `cbor:"7,keyasint,omitempty"` // a photo that an event names; such a document is made at each station that has it

	Erased  bool   `cbor:"-"` // it was here, and nobody has it any more
	Missing string `cbor:"-"` // it is not here, and this stands for its texts: see MissingText
}

// Attached is the body of an event whose content is an attachment. The event's kind says what the attachment holds.
type Attached struct {
	AttachedKind Kind `cbor:"1,keyasint" json:"-"`
	SHA256       Hash `cbor:"2,keyasint" json:"sha256"`
}

// Kind names the body's kind.
func (b *Attached) Kind() Kind { return b.AttachedKind }

func (b *Attached) check(p *problems) { p.bad(b.SHA256.IsZero(), "sha256 is missing") }

func (*Attached) contents() contents { return contents{} } // the attachment is not part of the record

func (*Attached) apply(*Incident, Line, Ref) {} // Rules.WithAttachments adds the content

// Kind names the kind of the event that brings the words.
func (*Described) Kind() Kind { return KindDescribed }

func (b *Described) check(p *problems) {
	p.bad(len(b.Answers) == 0 && b.Photo == nil, "answers are empty")
	p.answers(b.Answers)
}

func (b *Described) contents() contents { return contents{photo: b.Photo} }

// Kind names the kind of the event that brings the words.
func (*CallerGiven) Kind() Kind { return KindCallerGiven }

func (b *CallerGiven) check(p *problems) {
	p.text("name", b.Name, maxID)
	p.text("number", b.Number, maxID)
}

func (*CallerGiven) contents() contents { return contents{} }

// NewInputBody returns an empty body for what a person enters. It differs from NewBody for attachments, where the
// person enters the content and the event holds only its hash.
func NewInputBody(k Kind) (Body, bool) {
	switch k {
	case KindDescribed:
		return new(Described), true
	case KindCallerGiven:
		return new(CallerGiven), true
	}
	return NewBody(k)
}

// AttachmentOf returns the attachment for a body whose content stays outside the record, or nil if the content goes
// into the event.
func AttachmentOf(in IncidentID, b Body) *Attachment {
	switch b := b.(type) {
	case *Described:
		return &Attachment{Incident: in, Described: b}
	case *CallerGiven:
		return &Attachment{Incident: in, Caller: b}
	}
	return nil
}

// Check refuses content that is too long. Errors wrap ErrEvent.
func (a *Attachment) Check() error {
	var p problems
	if a.Described != nil {
		a.Described.check(&p)
	}
	if a.Caller != nil {
		a.Caller.check(&p)
	}
	if len(p) > 0 {
		return errors.Join(append(p, ErrEvent)...)
	}
	return nil
}

// likeMoves names, for kinds that earlier rules have no row for, the kind whose permissions then count.
var likeMoves = map[Kind]Kind{
	KindDescribed: KindAsked, KindCallerGiven: KindAsked,
	KindFoundReported: KindAccepted, KindEndWithdrawn: KindAccepted, KindEndDeclined: KindStoodDown,
	KindReferred: KindAssigned, KindReplied: KindFeedback, KindCorrected: KindGraded,
	KindReopenDeclined: KindReopened,
	KindCallWaived:     KindFollowedUp,
	KindSupportSettled: KindSupportRequested,
	KindTravelChosen:   KindEnRoute,
	KindPublished:      KindFeedback,
	KindSectorMarked:   KindAccepted, KindReportedBack: KindAccepted, KindStruckOut: KindClue,
	KindCheckedIn: KindFeedback, KindMediatorAsked: KindFeedback, KindMessaged: KindFeedback,
}

// usualMoves are the permissions for the other kinds that earlier rules have no row for.
var usualMoves = map[Kind]Move{
	KindReopenAsked: {By: []Role{ReviewGroup}}, // moveOf asks the categories

	KindConfirmed: {By: slices.Concat(firstRoles, dispatchRoles)},
	KindLed:       {By: leadRoles}, KindMeetingSet: {By: leadRoles}, KindSectorsDrawn: {By: leadRoles}, KindAnnounced: {By: leadRoles},
	KindLastSeen: {By: leadRoles, Own: true}, KindWayGiven: {By: leadRoles, Own: true}, KindSectorGiven: {By: leadRoles},
}

// moveOf returns the permissions for k.
func (r *Rules) moveOf(k Kind) (Move, bool) {
	if k == KindReopenAsked {
		return Move{By: r.allReviewers()}, true
	}
	m, ok := r.Moves[k]
	if like := likeMoves[k]; like != "" && !ok {
		m, ok = r.Moves[like]
		m.Own = m.Own || k == KindMessaged || k == KindEndWithdrawn // the reporter has a part in these
		if k == KindSupportSettled {
			m.By = slices.Concat(slices.DeleteFunc(slices.Clone(m.By), func(o Role) bool { return slices.Contains(dispatchRoles, o) }), dispatchRoles)
		}
	}
	if !ok {
		m, ok = usualMoves[k]
	}
	return m, ok
}

// MoveOf returns who may make events of kind k, where, and from which status.
func (r *Rules) MoveOf(k Kind) Move {
	m, _ := r.moveOf(k)
	return m
}

// PersonKinds returns the event kinds that people may make, sorted by name.
func (r *Rules) PersonKinds() []Kind {
	kinds := slices.AppendSeq(slices.Collect(maps.Keys(likeMoves)), maps.Keys(r.Moves))
	kinds = slices.AppendSeq(kinds, maps.Keys(usualMoves))
	slices.Sort(kinds)
	return slices.Compact(kinds)
}

// Describes reports whether a description of who or what is looked for is shown to those alerted. It is not for
// police-only categories, so that village stations never hold it.
func (c Category) Describes() bool { return len(c.Rings) > 0 && !c.PoliceOnly() }

// SplitPublic separates the answers to public questions from the others.
func (c Category) SplitPublic(answers map[string]string) (public, others map[string]string) {
	public, others = map[string]string{}, map[string]string{}
	for id, a := range answers {
		if slices.ContainsFunc(c.Asks, func(q Question) bool { return q.ID == id && q.Public }) {
			public[id] = a
		} else {
			others[id] = a
		}
	}
	return public, others
}

// InvalidAnswers returns the answers of a description that do not fit the category, in the format of Requirements. An
// empty answer removes an earlier one and is always valid.
func (c Category) InvalidAnswers(answers map[string]string) []string {
	public, others := c.SplitPublic(answers)
	maps.DeleteFunc(public, func(_, a string) bool { return a == "" })
	missing := c.missingAnswers(&Asked{Answers: public})
	for _, id := range slices.Sorted(maps.Keys(others)) {
		missing = append(missing, "question: "+id+" is no public one of the category's")
	}
	return missing
}

// Attachments returns the incident's valid attachment events in order. Descriptions are dropped if the alarm ended, and
// sounded again too late for them; see paused.go.
func (r *Rules) Attachments(i *Incident) (out []Line) {
	for k := range i.Log {
		l := &i.Log[k]
		_, attached := l.Event.Body.(*Attached)
		switch {
		case !attached || !r.counts(i, l):
		case l.Verdict.Code == Same: // recorded through two stations with two documents, one of which may be lost
			at := slices.IndexFunc(out, func(first Line) bool { return first.Event.ID == l.Verdict.Lost.Event })
			out = slices.Insert(out, at+1, *l)
		default:
			out = append(out, *l)
		}
	}
	if len(out) == 0 {
		return nil
	}
	pauses := pausesOf(i)
	return slices.DeleteFunc(out, func(l Line) bool { return lapsedIn(pauses, &l) })
}

// counts reports whether an attachment event is valid. A leader running an older version records it with the verdict
// Unknown; then the station that shows it decides.
func (r *Rules) counts(i *Incident, l *Line) bool {
	switch l.Verdict.Code {
	case Accepted:
		return true
	case Same:
		return l.Verdict.Lost != nil
	case Unknown:
		return r.denied(l.Event.Kind, l.Event.Actor, l.By, i) == nil
	}
	return false
}

// Description says who or what is looked for, from the attachments available at this station.
type Description struct {
	Answers map[string]string `json:"answers" doc:"by the category's public questions"`
	Photo   *Hash             `json:"photo,omitempty" doc:"SHA-256 of a photo: GET /v1/media/{hash}"`
	At      Stamp             `json:"at" doc:"time of the latest change"`
}

// Caller says how to call the reporter back.
type Caller struct {
	Name      string `json:"name,omitempty"`
	Number    string `json:"number,omitempty"`
	Elsewhere bool   `json:"elsewhere,omitempty" doc:"known, but not stored at this station"`
	Lost      bool   `json:"lost,omitempty" doc:"it was given, and no station has it"`
}

func (d *Description) apply(b *Described, at time.Time) {
	for q, a := range b.Answers {
		if d.Answers[q] = a; a == "" {
			delete(d.Answers, q)
		}
	}
	if b.Photo != nil {
		if d.Photo = b.Photo; b.Photo.IsZero() {
			d.Photo = nil
		}
	}
	d.At = Stamp(at)
}

// updateCaller returns the contact after one more attachment; a is nil if it is not at this station. again says that
// the attachment repeats the one before.
func updateCaller(a *Attachment, before *Caller, again bool) *Caller {
	switch {
	case a != nil && a.Erased:
		return nil
	case a == nil || a.Caller == nil:
		if again {
			return before
		}
		return &Caller{Elsewhere: !a.isLost(), Lost: a.isLost()}
	case a.Caller.Name == "" && a.Caller.Number == "":
		return nil
	}
	return &Caller{Name: a.Caller.Name, Number: a.Caller.Number}
}

// guidedAnswers returns the answers to the guided questions, including those in attachments.
func (i *Incident) guidedAnswers() map[string]string {
	if i.Description == nil || !i.AlarmOpen() || len(i.Description.Answers) == 0 {
		return i.GuidedAnswers
	}
	all := cloned(i.GuidedAnswers)
	maps.Copy(all, i.Description.Answers)
	return all
}
