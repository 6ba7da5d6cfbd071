package alerts

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"time"
)

// An alarm with too few responders escalates: the next person is called by name, everybody is called again, then the
// dispatcher and the next level of government are notified. All of this stops when the alarm ends, a dispatcher
// acknowledges it, or enough people are coming. Lacking police are reported in the same way, however many others come.

const (
	// CallAfter is how long an alarm waits for an answer before the next person is called by name.
	CallAfter = 45 * time.Second
	// repeatAfter is how long a grade 1 alarm waits without any answer before it sounds again for everybody who heard
	// it.
	repeatAfter = 3 * time.Minute
	// maxRepeats and maxNamed limit automatic calls; after that, people have to use the phone.
	maxRepeats = 3
	maxNamed   = 10
	// maxTo limits the people called by name in one wave.
	maxTo = 20
)

// escalateAfter returns how long after the alarm the shortage is reported, and the interval after which each higher
// level is notified. Grades 3 and 4 do not escalate.
func escalateAfter(g Grade) (short, level time.Duration) {
	switch g {
	case Grade1:
		return 90 * time.Second, 3 * time.Minute
	case Grade2:
		return 5 * time.Minute, 15 * time.Minute
	}
	return 0, 0
}

// Escalated reports that too few people are coming or, if Coming is not below Wanted, too few police. From the second one on,
// the next level of government takes over too.
// An escalation is identified by incident and number; the first one recorded stands.
type Escalated struct {
	Number int   `cbor:"1,keyasint" json:"number"`
	Coming int   `cbor:"2,keyasint" json:"coming"`
	Wanted int   `cbor:"3,keyasint" json:"wanted"`
	Level  Level `cbor:"4,keyasint,omitempty" json:"level,omitempty"` // the level that is in charge from now on; empty: unchanged
}

// Kind names the body's kind.
func (*Escalated) Kind() Kind { return KindEscalated }

func (b *Escalated) check(p *problems) {
	p.bad(b.Number < 1 || b.Number > maxWave, "number %d is not 1 to %d", b.Number, maxWave)
	p.bad(b.Coming < 0 || b.Coming > maxWanted, "coming %d is not within 0 to %d", b.Coming, maxWanted)
	p.bad(b.Wanted < 1 || b.Wanted > maxWanted, "wanted %d is not within 1 to %d", b.Wanted, maxWanted)
	p.bad(b.Level != "" && !b.Level.Valid(), "level %.20q is not village, township or county", b.Level)
}

func (*Escalated) contents() contents { return contents{} }

func (b *Escalated) apply(i *Incident, l Line, ref Ref) {
	i.Escalations = append(slices.Clone(i.Escalations), Escalation{*b, ref, l.Provisional})
	if b.Level != "" {
		i.Level = b.Level
	}
}

// Acknowledged says that a dispatcher takes care of the shortage. Automatic calls and escalation stop, until there is news: see ackStands.
type Acknowledged struct {
	Words string `cbor:"1,keyasint,omitempty" json:"words,omitempty" held:"village"`
}

// Kind names the body's kind.
func (*Acknowledged) Kind() Kind { return KindAcknowledged }

func (b *Acknowledged) check(p *problems) { p.text("words", b.Words, maxLine) }

func (b *Acknowledged) contents() contents { return contents{words: []string{b.Words}} }

func (*Acknowledged) apply(i *Incident, _ Line, ref Ref) { i.Acked = &ref }

// EscalationStatus is the escalation state of an alarm.
type EscalationStatus struct {
	Escalations []Escalation `json:",omitempty"`
	Acked       *Ref         `json:",omitempty"`
}

// Escalation is one recorded escalation.
type Escalation struct {
	Escalated
	Ref         Ref
	Provisional bool
}

// Short reports whether the open alarm has fewer responders than wanted and no dispatcher has acknowledged it. One that is
// held asks for nobody.
func (i *Incident) Short() bool { return i.asksForPeople() && i.Coming() < i.Raised.Wanted }

func (i *Incident) asksForPeople() bool {
	return i.AlarmOpen() && i.Migrated == nil && !i.AlarmHeld() && i.Acked == nil
}

// Escalates reports whether the alarm is Short, or its run card lacks police. A leader before FormatRunCard knows only the first.
func (r *Rules) Escalates(i *Incident) bool {
	return i.Short() || i.asksForPeople() && slices.ContainsFunc(r.unfilledNeeds(i, i.comingAsRecorded()), Need.ofPolice)
}

// LatestRingWave returns the number of the latest wave that called a ring around the incident's place, or 0. Calls by
// name or skill, repeats, and waves ahead of a chase do not count.
func (i *Incident) LatestRingWave() int {
	for _, w := range slices.Backward(i.Waves) {
		if len(w.To) == 0 && len(w.Skills) == 0 && !w.Repeat && w.Around == nil {
			return w.Number
		}
	}
	return 0
}

// LatestCall returns the latest event that asked somebody to come: a wave, or an assignment without an answer. Calls for
// the run card do not count: they must not put off the call to a neighbour.
func (i *Incident) LatestCall() (h Hash) {
	for _, l := range slices.Backward(i.Log) {
		switch b := l.Event.Body.(type) {
		case *Raised, *Corrected:
		case *WaveCalled:
			if l.Event.Actor == "" && b.Reason == runCardReason {
				continue
			}
		case *Assigned:
			if _, answered := i.Answers[b.Person]; answered {
				continue
			}
		default:
			continue
		}
		if l.Verdict.Accepted() {
			return l.Event.ID
		}
	}
	return h
}

// DueCall returns the wave that calls the next person to a grade 1 alarm by name. If nobody has answered and nobody
// is left to call, it returns one that sounds again for everybody. sinceAsked is the time since the deciding station
// first saw LatestCall.
//
// nextToCall chooses the person, in the order in which a desk sees the candidates.
func (r *Rules) DueCall(i *Incident, sinceAsked time.Duration, from func() []Candidate) (*WaveCalled, bool) {
	if i.Grade != Grade1 || !i.Short() || sinceAsked < CallAfter || len(i.Refused) > 0 {
		return nil, false
	}
	last := i.Waves[len(i.Waves)-1]
	if last.Number >= maxWave {
		return nil, false
	}
	next := &WaveCalled{Number: last.Number + 1, Ring: i.calledRing(), Wide: last.Wide}
	if i.mayName(Village) > 0 {
		if who, ok := r.nextToCall(i, from()); ok {
			next.To = []PersonID{who}
			return next, true
		}
	}
	if len(i.Answers) == 0 && sinceAsked >= repeatAfter && i.automaticRepeats() < maxRepeats {
		next.Repeat = true
		return next, true
	}
	return nil, false
}

// automaticRepeats counts the repeats that stations sent by themselves.
func (i *Incident) automaticRepeats() (n int) {
	for _, w := range i.Waves {
		if w.By == "" && w.Repeat {
			n++
		}
	}
	return n
}

// DueEscalation returns the next escalation if it is due. sinceStep is the time since the deciding station first saw
// the previous one, or the alarm.
func (r *Rules) DueEscalation(i *Incident, sinceStep time.Duration) (*Escalated, bool) {
	short, level := escalateAfter(i.Grade)
	if short == 0 || !r.Escalates(i) {
		return nil, false
	}
	e := &Escalated{Number: len(i.Escalations) + 1, Coming: i.Coming(), Wanted: max(1, i.Raised.Wanted)}
	if e.Number == 1 {
		return e, sinceStep >= short
	}
	if e.Level = r.LevelOf(i).above(); e.Level == "" || sinceStep < level {
		return nil, false
	}
	return e, true
}

// above returns the next higher level, or "" at the top.
func (l Level) above() Level {
	switch l {
	case LevelVillage:
		return LevelTownship
	case LevelTownship:
		return LevelCounty
	}
	return ""
}

// judgeEscalation accepts each escalation once, and only while the alarm is short of responders. A second
// Acknowledged is refused while the first stands, and names it.
func (r *Rules) judgeEscalation(i *Incident, e Event, partial bool) Verdict {
	if e.Kind == KindAcknowledged && i.Acked != nil && ackStands(i) {
		return Verdict{Code: Stands, Lost: i.Acked}
	}
	b, ok := e.Body.(*Escalated)
	if !ok || partial {
		return Verdict{Code: Accepted}
	}
	for _, x := range i.Escalations {
		if x.Number == b.Number {
			return Verdict{Code: Stands, Lost: &x.Ref}
		}
	}
	if !r.Escalates(withoutLapsed(i)) || b.Number != len(i.Escalations)+1 {
		return Verdict{Code: NotOpen}
	}
	return Verdict{Code: Accepted}
}

// withinCallLimits limits the calls that a station may make by itself, so that a stolen village station cannot call a
// person all night.
func (i *Incident) withinCallLimits(b *WaveCalled, by StationKind) bool {
	switch {
	case len(b.To) > 0:
		return !b.Repeat && len(b.To) <= i.mayName(by)
	case len(b.Skills) > 0:
		return false // only dispatchers call by skill
	case b.Repeat:
		return i.Grade == Grade1 && i.automaticRepeats() < maxRepeats
	}
	return true
}

// KeepsBusy reports whether the open incident keeps the person from others: assigned, or coming to its alarm. Drills
// do not, and the end of the alarm frees everybody who was not sent after it.
func (i *Incident) KeepsBusy(who PersonID) bool {
	if i.Status.Closed() || i.Migrated != nil || i.Raised.Drill {
		return false
	}
	return i.Answers[who].Coming() && i.Ended == nil || bindingAssignment(i, who) != nil
}

// bindingAssignment returns the person's assignment if he still has to follow it, or nil.
func bindingAssignment(i *Incident, who PersonID) *Assignment {
	a := i.lastAssignment(who)
	if a == nil || !i.keepsAssigned(who) {
		return nil
	}
	end, again := lastRecall(i), i.Answers[who]
	if endedAfter(i, end, a.Event) && !(i.Ended == nil && again.Coming() && !endedAfter(i, end, again.Event)) {
		return nil
	}
	return a
}

// BusyOnAlarms returns the people kept busy by incidents with an alarm.
func BusyOnAlarms(all []*Incident) map[PersonID]bool {
	out := map[PersonID]bool{}
	for _, i := range all {
		if len(i.Waves) == 0 {
			continue
		}
		maps.Copy(out, i.BusyPeople())
	}
	return out
}

// BusyPeople returns everybody whom the incident keeps busy.
func (i *Incident) BusyPeople() map[PersonID]bool {
	out := map[PersonID]bool{}
	for who := range i.Answers {
		if i.KeepsBusy(who) {
			out[who] = true
		}
	}
	for _, a := range i.Assigned {
		if i.KeepsBusy(a.Person) {
			out[a.Person] = true
		}
	}
	return out
}

func (p *problems) named(to []PersonID) {
	p.bad(len(to) > maxTo, "to names %d people, at most %d are called at once", len(to), maxTo)
	for k, who := range to {
		p.required(fmt.Sprintf("to.%d", k), string(who), maxID)
	}
}

// ShownShort says that too few responders are coming.
type ShownShort struct {
	Since Stamp `json:"since"`
	Level Level `json:"level,omitempty" enum:"township,county" doc:"the level that it was escalated to"`
	Steps int   `json:"steps"`
}

// shownShort returns the shortage if it was recorded and still exists, and nil otherwise.
func (r *Rules) shownShort(i *Incident) *ShownShort {
	if len(i.Escalations) == 0 || !r.Escalates(i) {
		return nil
	}
	s := &ShownShort{Since: Stamp(i.Escalations[0].Ref.At), Steps: len(i.Escalations)}
	for _, x := range i.Escalations {
		s.Level = cmp.Or(x.Level, s.Level)
	}
	return s
}
