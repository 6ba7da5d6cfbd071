package alerts

import (
	"cmp"
	"slices"
)

// ShownConversation is what the reporter of one report and those who work on it have told each other.
type ShownConversation struct {
	Report      IncidentID    `json:"report" doc:"the incident itself, or one that was merged into it"`
	Messages    []ShownLetter `json:"messages,omitempty" doc:"the oldest first"`
	Visit       *Stamp        `json:"visit,omitempty" doc:"when somebody will come to the reporter's home"`
	Address     string        `json:"address,omitempty" doc:"where to visit him; never sent back to the reporter, whose screen may be a kiosk"`
	AsksAddress bool          `json:"asks_address,omitempty" doc:"somebody is to come to his home, and he has not said where that is"`
	MayRing     bool          `json:"may_ring,omitempty" doc:"he has agreed to be rung"`
	AtKiosk     bool          `json:"at_kiosk,omitempty" doc:"it was reported at a kiosk and has no PIN: anybody who knows its number reads the messages there"`
}

// ShownLetter is one message of a conversation.
type ShownLetter struct {
	Event       Hash          `json:"event"`
	From        *ShownHandler `json:"from,omitempty" doc:"absent: the reporter"`
	At          Stamp         `json:"at"`
	Provisional bool          `json:"provisional,omitempty"`
	Words       string        `json:"words,omitempty"`
	Photo       *Hash         `json:"photo,omitempty"`
	Voice       *Hash         `json:"voice,omitempty"`
	Visit       *Stamp        `json:"visit,omitempty"`
	NoVisit     bool          `json:"no_visit,omitempty"`
	GaveAddress bool          `json:"gave_address,omitempty"`
	MayRing     *bool         `json:"may_ring,omitempty"`
}

// ShownHandler is somebody who works on a small matter, as its reporter may know him.
type ShownHandler struct {
	Name string `json:"name,omitempty" doc:"of people in office and mediators"`
	Role Role   `json:"role,omitempty"`

	person PersonID // for Rules.Show, which knows names; never sent
}

func (h *ShownHandler) name(of func(PersonID) ResponderInfo) {
	p := of(h.person)
	if h.Role = displayRole(p.Roles); slices.Contains(officeRoles, h.Role) || slices.Contains(p.Roles, Mediator) {
		h.Name = p.Name
	}
}

// ShownProgress tells the reporter of a small matter who has it, and how it came out.
type ShownProgress struct {
	With          []ShownHandler `json:"with,omitempty" doc:"who has it in hand, the latest first"`
	MediatorAsked bool           `json:"mediator_asked,omitempty" doc:"a mediator was asked to join, and none has yet"`
	Outcome       string         `json:"outcome,omitempty" doc:"the code with which it was resolved"`
	Written       bool           `json:"written,omitempty" doc:"the outcome rests on a signed agreement"`
	Township      bool           `json:"township,omitempty" doc:"it was the village's and is a higher level's now, or it was handed back to the desk"`
	Village       bool           `json:"village,omitempty" doc:"the village's own people are to settle it"`
	Reopened      bool           `json:"reopened,omitempty" doc:"it was opened again, and is not over yet"`
}

// ProgressFor returns what the reporter of m is told of the work on i, which is m or the incident that m was merged into; nil:
// nothing. Of a sealed or silent incident, or one with an alarm, he learns nothing here.
func (r *Rules) ProgressFor(i, m *Incident, of func(PersonID) ResponderInfo) *ShownProgress {
	if !r.converses(m) || i.MergedInto != "" || len(i.Waves) > 0 || i != m && r.Confidential(i) {
		return nil
	}
	p := &ShownProgress{MediatorAsked: r.offered(i) && i.awaitsMediator() != nil, Township: r.wentUp(i), Village: r.offered(i)}
	p.Reopened = !i.Status.Closed() && redone(i) > 0 && (i == m || i.reopenedSince(m))
	for _, id := range i.inHand() {
		h := ShownHandler{person: id}
		h.name(of)
		p.With = append(p.With, h)
	}
	if l := i.Line(i.Latest[FieldOutcome].Event); l != nil && i.Status.Closed() && i.Raised.Category == m.Raised.Category {
		if b, ok := l.Event.Body.(*Resolved); ok && len(r.liaisonAnswers(i)) == 0 {
			p.Outcome, p.Written = b.Code, slices.ContainsFunc(i.Steps, Step.signedAgreement)
		}
	}
	return p
}

// wentUp reports whether the incident has left its village for a higher level, or was handed back to the desk.
func (r *Rules) wentUp(i *Incident) bool {
	return r.LevelOf(i) != LevelVillage && len(r.VillageTurns(i)) > 0 || !i.Status.Closed() && i.handedBack()
}

func (s Step) signedAgreement() bool {
	return slices.ContainsFunc(s.Evidence, func(e Evidence) bool { return e.Kind == EvidenceAgreement })
}

// inHand returns who has taken the incident, the latest first. Whoever is sent counts once he has answered.
func (i *Incident) inHand() (out []PersonID) {
	for id := range i.Answers {
		if i.InHand(id) {
			out = append(out, id)
		}
	}
	slices.SortFunc(out, func(a, b PersonID) int { return cmp.Or(i.Answers[b].At.Compare(i.Answers[a].At), cmp.Compare(a, b)) })
	return out
}

// shownConversations returns the reporter's own conversation, or those that who reads from the workers' side.
func (r *Rules) shownConversations(who Subject, class string, i *Incident) (out []ShownConversation) {
	switch {
	case class == classCard || class == classVillage: // shared by people who have no part in it
	case who.Person == i.RaisedBy && !Full(class):
		if r.converses(i) {
			own := i.conversation()
			own.Address = ""
			out = append(out, own)
		}
	default:
		for _, m := range r.reportsFor(who, class, i) {
			out = append(out, m.conversation())
		}
	}
	return out
}

func (i *Incident) conversation() ShownConversation {
	c := ShownConversation{Report: i.ID, MayRing: i.MayRing(), AtKiosk: i.RaisedBy.isKiosk() && !i.locked()}
	for _, l := range i.messages() {
		b, ok := l.Event.Body.(*Messaged)
		if !ok {
			continue
		}
		m := ShownLetter{
			Event: l.Event.ID, At: Stamp(l.At), Provisional: l.Provisional, Words: b.Words, Photo: b.Photo, Voice: b.Voice,
			Visit: stamp(b.Visit), NoVisit: b.NoVisit, GaveAddress: b.Address != "", MayRing: b.MayRing,
		}
		if l.Event.Actor != i.RaisedBy {
			m.From = &ShownHandler{person: l.Event.Actor}
		}
		c.Messages, c.Address = append(c.Messages, m), cmp.Or(b.Address, c.Address)
	}
	if b := bookingOf(i); b.agreed != nil && !b.told.IsZero() {
		c.Visit = stamp(&b.agreed.At)
	}
	c.AsksAddress = c.Address == "" && (c.Visit != nil && i.GuidedAnswers["where"] != "here" || i.atHome())
	return c
}

// atHome reports whether the reporter has asked for somebody to come to a home. It goes by the ids of the shipped rules, so that
// the rules which a county has stored need no new key.
func (i *Incident) atHome() bool {
	return i.Raised.Category == "visit" || i.Raised.Category == "errand" || i.GuidedAnswers["where"] == "home"
}

// nameConversations adds who wrote to the reporter.
func (s *Shown) nameConversations(of func(PersonID) ResponderInfo) {
	for _, c := range s.Conversations {
		for _, m := range c.Messages {
			if m.From != nil {
				m.From.name(of)
			}
		}
	}
}
