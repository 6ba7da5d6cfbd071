package alerts

import (
	"slices"
	"strings"
	"time"
)

// The resident who reported a small matter and whoever has it in hand write to each other, apart from the workers' own thread.
// Each report has its own conversation, which stays in its own record after a merge: a reporter never reads another's.

// MaxMessages limits the messages of one conversation. Whoever has more to say should ring or visit.
const MaxMessages = 200

// Messaged is a message between the reporter and whoever has the incident in hand.
type Messaged struct {
	Words   string     `cbor:"1,keyasint,omitempty" json:"words,omitempty" held:"village"`
	Photo   *Hash      `cbor:"2,keyasint,omitempty" json:"photo,omitempty"`
	Voice   *Hash      `cbor:"3,keyasint,omitempty" json:"voice,omitempty" doc:"SHA-256 of a voice message"`
	Visit   *time.Time `cbor:"4,keyasint,omitempty" json:"visit,omitempty" doc:"from a worker: when he will come to the reporter's home"`
	NoVisit bool       `cbor:"5,keyasint,omitempty" json:"no_visit,omitempty" doc:"from a worker: the visit is off"`
	Address string     `cbor:"6,keyasint,omitempty" json:"address,omitempty" held:"village" doc:"from the reporter: where to visit him"`
	MayRing *bool      `cbor:"7,keyasint,omitempty" json:"may_ring,omitempty" doc:"from the reporter: whether whoever has it in hand may ring the number of caller_given"`

	To IncidentID `cbor:"-" json:"to,omitempty" doc:"from a worker: the merged report whose reporter is meant"`
}

// Kind names the body's kind.
func (*Messaged) Kind() Kind { return KindMessaged }

func (b *Messaged) check(p *problems) {
	p.bad(b.Words == "" && b.Photo == nil && b.Voice == nil && !b.ofWorker() && !b.ofReporter(), "words are empty")
	p.bad(b.Visit != nil && b.NoVisit, "give visit or no_visit, not both")
	p.text("words", b.Words, maxMessage)
	p.text("address", b.Address, maxLine)
	p.time("visit", b.Visit)
}

func (b *Messaged) ofWorker() bool { return b.Visit != nil || b.NoVisit }

func (b *Messaged) ofReporter() bool { return b.Address != "" || b.MayRing != nil }

func (b *Messaged) contents() contents {
	return contents{words: []string{b.Words}, photo: b.Photo, voice: b.Voice}
}

func (*Messaged) apply(*Incident, Line, Ref) {} // the conversation is read from the history

// judgeMessaged lets only the reporter speak for the reporter. Who has the incident in hand is checked by the station that takes
// the message: the judge knows nobody's village.
func (r *Rules) judgeMessaged(i *Incident, e Event, b *Messaged) Verdict {
	if own := e.Actor == i.RaisedBy; own && b.ofWorker() || !own && (b.ofReporter() || r.reports(e.Actor, i)) {
		return Verdict{Code: Forbidden}
	}
	return Verdict{Code: Accepted}
}

// converses reports whether a report has a conversation: a small matter from a resident's page or a kiosk. What is kept from the
// village has none at a kiosk, where somebody else may stand next.
func (r *Rules) converses(i *Incident) bool {
	if len(i.Waves) > 0 || i.Raised.Silent || r.Sealed(i) {
		return false
	}
	if i.RaisedBy.isKiosk() {
		return !r.Confidential(i)
	}
	return i.RaisedBy.Resident() && !i.RaisedBy.RangForHelp() && !strings.HasPrefix(string(i.RaisedBy), missedPrefix)
}

// worksOn reports whether who has the incident in hand and reads what was reported, in person or for a department.
func (r *Rules) worksOn(who Subject, i *Incident) bool {
	if i.InHand(who.Person) && (r.sent(who, i) || Full(r.ClassOf(who, i))) {
		return true
	}
	own := r.Departments(who, i)
	return len(own) > 0 && r.tellsDepartment(i) && slices.ContainsFunc(i.Referrals, func(o Referral) bool { return o.current() && slices.Contains(own, o.Department) })
}

// reportsFor returns i and the reports merged into it whose conversations who reads from the workers' side.
func (r *Rules) reportsFor(who Subject, class string, i *Incident) []*Incident {
	merged := i.MergedIncidents
	if !Full(class) {
		if i.MergedInto != "" || !r.worksOn(who, i) {
			return nil
		}
		merged, _ = r.readMerged(who, i)
	}
	return slices.DeleteFunc(append([]*Incident{i}, merged...), func(m *Incident) bool { return !r.converses(m) })
}

// addressees returns the reports to whose reporters who may write.
func (r *Rules) addressees(who Subject, i *Incident) []*Incident {
	if i.Status.Closed() || !r.worksOn(who, i) && !who.Within(i.Raised.Place).Dispatches() {
		return nil
	}
	return r.reportsFor(who, r.ClassOf(who, i), i)
}

// offersMessage reports whether who has somebody to write to. The reporter of a merged incident goes on writing in his own.
func (r *Rules) offersMessage(who Subject, i *Incident) bool {
	if who.Person == i.RaisedBy {
		return r.converses(i) && (!i.Status.Closed() || i.Status == StatusMerged)
	}
	return len(r.addressees(who, i)) > 0
}

// ConversationFor returns the report in whose record a message of who belongs: i, or one that was merged into it. Otherwise it
// returns a *Denied.
func (r *Rules) ConversationFor(who Subject, b *Messaged, i *Incident) (*Incident, error) {
	who = r.asVisitor(who, i)
	list := r.addressees(who, i)
	if who.Person == i.RaisedBy && r.converses(i) {
		list = []*Incident{i}
	}
	for _, m := range list {
		if m.ID == b.To || b.To == "" && m == i {
			return m, nil
		}
	}
	return nil, &Denied{Reason: "messages are for a resident who reported a small matter at a page or kiosk, for whoever has it in hand, and for the desk"}
}

// messages returns the lines of the conversation.
func (i *Incident) messages() (out []*Line) {
	for k := range i.Log {
		if l := &i.Log[k]; l.Event.Kind == KindMessaged && l.Verdict.Accepted() {
			out = append(out, l)
		}
	}
	return out
}

// ConversationFull reports whether the conversation has MaxMessages.
func (i *Incident) ConversationFull() bool { return len(i.messages()) >= MaxMessages }

// MayRing reports whether the reporter has agreed to be rung by whoever has the incident in hand.
func (i *Incident) MayRing() (agreed bool) {
	for _, l := range i.messages() {
		if b, ok := l.Event.Body.(*Messaged); ok && b.MayRing != nil {
			agreed = *b.MayRing
		}
	}
	return agreed
}

// numbersFor returns how who may ring the reporters who have agreed to it, by report.
func (r *Rules) numbersFor(who Subject, i *Incident) (out map[IncidentID]Caller) {
	for _, m := range r.addressees(who, i) {
		if m.Caller != nil && m.MayRing() {
			out = cloned(out)
			out[m.ID] = *m.Caller
		}
	}
	return out
}

// NeedsFormatAffairs reports whether the rules use anything that stations before FormatAffairs cannot read.
func (r *Rules) NeedsFormatAffairs() bool {
	for k := range r.Moves {
		if k == KindMessaged || k == KindPublished || k == KindMediatorAsked {
			return true
		}
	}
	for _, c := range r.Categories {
		if len(c.Refers) > 0 || c.ReviewedBy != nil {
			return true
		}
	}
	return false
}
