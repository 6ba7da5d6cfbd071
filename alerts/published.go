package alerts

import (
	"slices"
	"time"
)

// A village's bulletin has its cadres' notices (notice.go) and the answers to its residents' proposals (proposal.go). Both are
// incidents with a Published event. Only the texts of that event are ever public: never the report, and never who made it.

// Published is the text of a notice, the answer to a proposal, or the withdrawal of either from the bulletin.
type Published struct {
	Words     string     `cbor:"1,keyasint,omitempty" json:"words,omitempty" held:"village" doc:"a notice, or a proposal as it shall stand in public; without it an answer is for the author alone"`
	Answer    string     `cbor:"2,keyasint,omitempty" json:"answer,omitempty" held:"village" doc:"to a proposal"`
	Code      string     `cbor:"3,keyasint,omitempty" json:"code,omitempty" doc:"the outcome of a proposal, with which a station then resolves it"`
	Until     *time.Time `cbor:"4,keyasint,omitempty" json:"until,omitempty" doc:"when a notice ends"`
	Withdrawn bool       `cbor:"5,keyasint,omitempty" json:"withdrawn,omitempty" doc:"takes it off the bulletin; stands alone"`
}

// Kind names the body's kind.
func (*Published) Kind() Kind { return KindPublished }

func (b *Published) check(p *problems) {
	switch {
	case b.Withdrawn:
		p.bad(*b != Published{Withdrawn: true}, "withdrawn stands alone")
	case b.Until != nil:
		p.bad(b.Words == "", "words are empty")
		p.bad(b.Answer != "" || b.Code != "", "a notice has no answer and no code")
	default:
		p.bad(b.Answer == "", "answer is empty")
		p.bad(b.Code == "", "code is empty")
	}
	p.text("words", b.Words, maxWords)
	p.text("answer", b.Answer, maxWords)
	p.text("code", b.Code, maxID)
	p.time("until", b.Until)
}

func (b *Published) contents() contents { return contents{words: []string{b.Words, b.Answer}} }

func (b *Published) apply(i *Incident, _ Line, ref Ref) {
	if b.Code != "" {
		i.handled(ref, []Evidence{{Kind: EvidenceWords, Words: b.Answer}}) // the answer counts where the rules require words
		i.Claimed = b.Code
	}
}

// publication is what has been published in the present round of an incident.
type publication struct {
	*Published
	line       *Line
	withdrawal *Line // nil: it was not withdrawn
}

// publication returns the notice, or the answer since the incident was last reopened; nil: there is none.
func (i *Incident) publication() (p *publication) {
	for k := range i.Log {
		l := &i.Log[k]
		if len(i.Reopened) > 0 && i.reopens(l) {
			p = nil
		}
		b, ok := l.Event.Body.(*Published)
		switch {
		case !ok || !l.Verdict.Accepted():
		case !b.Withdrawn:
			p = &publication{Published: b, line: l}
		case p != nil:
			p.withdrawal = l
		}
	}
	return p
}

// judgePublished checks roles and the signing station: a village's box speaks for its own village only. Whether the person
// belongs to that village is checked by the station that takes the event, since the judge knows nobody's home.
func (r *Rules) judgePublished(i *Incident, e Event, b *Published, by ActorContext) Verdict {
	if e.Station != i.Home() && !by.Kind.Trusted() {
		return Verdict{Code: Forbidden}
	}
	p := i.publication()
	switch {
	case b.Withdrawn && !postsNotices(by.Roles, by.Kind) && !hasAnyRole(by.Roles, r.CategoryOf(i).Villagers()):
		return Verdict{Code: Forbidden}
	case b.Withdrawn && (p == nil || p.Words == ""):
		return Verdict{Code: NotOpen}
	case b.Withdrawn && p.withdrawal != nil:
		return Verdict{Code: Stands, Lost: new(refOf(*p.withdrawal))}
	case b.Withdrawn:
		return Verdict{Code: Accepted}
	case p != nil:
		return Verdict{Code: Stands, Lost: new(refOf(*p.line))}
	case i.IsNotice() && b.Until != nil && e.Actor == i.RaisedBy:
		return Verdict{Code: Accepted}
	case i.IsProposal() && b.Until == nil:
		return r.judgeAnswer(i, e.Actor, b, by)
	}
	return Verdict{Code: Forbidden}
}

// Posting is one item of a village's bulletin.
type Posting struct {
	Published
	At, Ends time.Time
}

// Legible reports whether its texts are at this station, and have not been erased.
func (p Posting) Legible() bool {
	return !slices.ContainsFunc([]string{TextNotHere, TextErased, TextAwaited, TextLost}, func(s string) bool { return s == p.Words || s == p.Answer })
}

// PostingOf returns what i has on its village's bulletin until Ends; false: nothing.
func (r *Rules) PostingOf(i *Incident) (Posting, bool) {
	if !i.IsNotice() && !i.IsProposal() || i.Status == StatusArchived {
		return Posting{}, false
	}
	p := i.publication()
	switch {
	case p == nil || p.withdrawal != nil || p.Words == "":
		return Posting{}, false
	case i.IsNotice():
		return Posting{*p.Published, p.line.At, i.noticeEnd()}, true
	case i.Status == StatusVoid || i.Status == StatusCancelled || i.Status == StatusMerged || !r.mayBePublic(i):
		return Posting{}, false
	}
	return Posting{*p.Published, p.line.At, p.line.At.Add(AnswerListed)}, true
}

// MayWithdraw reports whether who may take i off the bulletin: whoever may post notices in its village, and for a proposal also
// those of the village who answer proposals. The caller has checked that i stands in that village; at is the place of its station.
func (r *Rules) MayWithdraw(who Subject, i *Incident, village StationID, at Place) bool {
	return (MayPostNotices(who, village, at) || r.AnswersFor(who, i)) && r.acceptsPublished(who, i, &Published{Withdrawn: true})
}

// acceptsPublished reports whether the judge would accept b from who, at his station.
func (r *Rules) acceptsPublished(who Subject, i *Incident, b *Published) bool {
	by := ActorContext{Roles: who.Roles, Kind: who.Kind, Bounds: who.Bounds}
	e := Event{Kind: KindPublished, Station: who.Station, Actor: who.Person, Body: b}
	return i.Migrated == nil && r.denied(KindPublished, who.Person, by, i) == nil && r.judgePublished(i, e, b, by).Accepted()
}
