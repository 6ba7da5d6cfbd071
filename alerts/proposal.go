package alerts

import (
	"slices"
	"time"
)

// A proposal is a small matter that ends with an answer to its author. Whoever answers may release the answer to the village's
// bulletin, beside a wording of the proposal for which he is responsible. A post or centre then resolves it by itself.

// ProposalCategory is the id of proposals in the shipped rules. A county whose rules lack it has none.
const ProposalCategory = "proposal"

// Limits of the answers on a bulletin.
const (
	AnswerListed = 30 * 24 * time.Hour // from the answer
	MaxAnswers   = 20                  // the latest of one village
)

// IsProposal reports whether the incident is a proposal now.
func (i *Incident) IsProposal() bool { return i.Raised.Category == ProposalCategory }

// AnswerWithin returns how long a new proposal may wait for its answer; 0: the rules set no limit.
func (r *Rules) AnswerWithin() time.Duration {
	c, known := r.Categories[ProposalCategory]
	if !known {
		return 0
	}
	return r.limitsOf(ProposalCategory, c.Grade).Close
}

// mayBePublic reports whether a proposal may stand on the bulletin. Whoever reported something else, which a desk then made a
// proposal, was never told that it might.
func (r *Rules) mayBePublic(i *Incident) bool {
	return i.AsRaised().Category == ProposalCategory && !i.Raised.Drill && !r.Confidential(i)
}

// judgeAnswer takes an answer from whoever of the village has the proposal in hand, and from the desk of its area.
func (r *Rules) judgeAnswer(i *Incident, actor PersonID, b *Published, by ActorContext) Verdict {
	atDesk := by.Kind.Trusted() && hasAnyRole(by.Bounds.Within(by.Roles, i.Raised.Place), dispatchRoles)
	inVillage := i.InHand(actor) && r.villageKnows(i) && hasAnyRole(by.Roles, r.CategoryOf(i).Villagers())
	switch {
	case !atDesk && !inVillage, b.Words != "" && !r.mayBePublic(i):
		return Verdict{Code: Forbidden}
	case i.Status.Closed():
		return Verdict{Code: Ended, Lost: i.endedBy()}
	}
	if missing := r.missing(i, &Resolved{Code: b.Code, Words: b.Answer}); len(missing) > 0 {
		return Verdict{Code: Lacking, Missing: missing}
	}
	return Verdict{Code: Accepted}
}

// AnswersFor reports whether i is a proposal of who's own village or area, and he is one of those who answer them.
func (r *Rules) AnswersFor(who Subject, i *Incident) bool {
	return i.IsProposal() && (r.toldVillage(who, i) || who.Within(i.Raised.Place).Dispatches())
}

// mayAnswer reports whether who may answer the proposal now, at his station.
func (r *Rules) mayAnswer(who Subject, i *Incident) bool {
	if !r.AnswersFor(who, i) {
		return false
	}
	answer := &Published{Answer: "any"}
	if codes := r.CategoryOf(i).Codes; len(codes) > 0 {
		return slices.ContainsFunc(codes, func(o Outcome) bool {
			answer.Code = o.ID
			return r.acceptsPublished(who, i, answer)
		})
	}
	return r.acceptsPublished(who, i, answer)
}

// AwaitsAnswer reports whether the incident is an open proposal that nobody has answered.
func (i *Incident) AwaitsAnswer() bool {
	return i.IsProposal() && !i.Status.Closed() && i.publication() == nil
}

// ClosesUnanswered reports whether b would close a proposal whose author has no answer. The station that takes b refuses it, not
// the judge: while an older station is in the county nobody can answer, and a proposal ends like any small matter.
func (r *Rules) ClosesUnanswered(who Subject, b Body, i *Incident) bool {
	if f, ok := b.(*Feedback); ok && f.Done != "" {
		return i.AwaitsAnswer() && (who.Has(r.CategoryOf(i).Villagers()...) && r.offered(i) || r.closesReferral(who.Person, i))
	}
	return b.Kind() == KindResolved && i.AwaitsAnswer()
}

// answeredWith returns the outcome of the answer to an open proposal; empty: there is none.
func (i *Incident) answeredWith() string {
	if i.IsProposal() && !i.Status.Closed() {
		if p := i.publication(); p != nil {
			return p.Code
		}
	}
	return ""
}

// dueForProposal returns the event with which a station resolves an answered proposal; nil: none.
func (r *Rules) dueForProposal(i *Incident) *Resolved {
	code := i.answeredWith()
	if code == "" || slices.ContainsFunc(i.Log, refusedOfStation) || len(r.missing(i, &Resolved{Code: code})) > 0 {
		return nil
	}
	return &Resolved{Code: code}
}

// ShownProposal is how a proposal stands, for its author and for those who work on it.
type ShownProposal struct {
	Due       *Stamp `json:"due,omitempty" doc:"by when it is to be answered"`
	Private   bool   `json:"private,omitempty" doc:"it cannot be released: its answer is for the author alone"`
	Others    int    `json:"others,omitempty" doc:"for those who work on it: authors of merged proposals, who get the same answer"`
	At        *Stamp `json:"at,omitempty" doc:"when it was answered"`
	Code      string `json:"code,omitempty"`
	Answer    string `json:"answer,omitempty"`
	Words     string `json:"words,omitempty" doc:"the wording that was released to the bulletin; absent: none was, or it was withdrawn"`
	Withdrawn bool   `json:"withdrawn,omitempty"`
}

// ProposalFor returns what the author of m is told of the proposal i, which is m or the one that m was merged into; nil: nothing.
func (r *Rules) ProposalFor(i, m *Incident) *ShownProposal {
	if !i.IsProposal() || !m.IsProposal() || i.MergedInto != "" || i != m && r.Confidential(i) {
		return nil
	}
	s := &ShownProposal{Private: !r.mayBePublic(i)}
	if p := i.publication(); p != nil {
		s.At, s.Code, s.Answer, s.Withdrawn = stamp(&p.line.At), p.Code, p.Answer, p.withdrawal != nil
		if public, stands := r.PostingOf(i); stands {
			s.Words = public.Words
		}
		return s
	}
	for _, c := range r.Clocks(i) {
		if c.Name == ClockClose && c.Stopped == nil {
			s.Due = stamp(new(c.Began.Add(c.Limit)))
		}
	}
	return s
}

// shownProposal returns the proposal for its author, and for whoever reads the report.
func (r *Rules) shownProposal(who Subject, class string, i *Incident) *ShownProposal {
	if !i.IsProposal() || class == classCard {
		return nil
	}
	works := Full(class) || r.sent(who, i)
	if !works && (class == classVillage || !r.reports(who.Person, i) || who.Has(KioskRole) && r.Confidential(i)) {
		return nil
	}
	s := r.ProposalFor(i, i)
	for _, m := range i.MergedIncidents {
		if s != nil && works && m.IsProposal() {
			s.Others++
		}
	}
	return s
}
