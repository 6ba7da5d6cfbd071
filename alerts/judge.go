package alerts

import (
	"reflect"
	"slices"
	"time"
)

// Judge decides whether e counts, given the record s. The leader calls it once for each event; stations call it to
// show pending events as the leader would judge them. now is the leader's time, which no current rule uses.
func (r *Rules) Judge(s *State, e Event, by ActorContext, now time.Time) Verdict {
	i, known := s.Incident(e.Incident)
	switch {
	case s.Has(e.Incident, e.ID):
		return Verdict{Code: Duplicate}
	case e.Cell != s.Cell, known && e.Cell != i.Cell:
		return Verdict{Code: WrongCell}
	case by.RegisterPending:
		return Verdict{Code: Parked}
	case s.ended != nil:
		return Verdict{Code: Parked} // this record has ended: the successor cell judges the event
	case e.Kind == KindSealed:
		return r.judgeSealed(s, e, by)
	case InDirectory(e.Kind):
		return r.judgeDirectory(s, e, by)
	}
	return r.judge(i, e, by, s, false)
}

// judge decides on one incident, which is nil if unknown. partial says that this station holds only the countywide
// events of the cell.
func (r *Rules) judge(i *Incident, e Event, by ActorContext, s *State, partial bool) Verdict {
	if ref, gone := s.Archived(e.Incident); gone {
		return judgeArchived(e, ref)
	}
	if by.RegisterPending {
		return Verdict{Code: Parked}
	}
	switch e.Kind {
	case KindRaised:
		return r.judgeRaised(i, e, by)
	case KindMigrated:
		return r.judgeMigrated(s, i, e, by, partial)
	}
	if i == nil {
		return Verdict{Code: Parked}
	}
	if _, known := rowOf(e.Kind); !known {
		return Verdict{Code: Unknown}
	}
	if !i.takes(e) {
		return Verdict{Code: Forbidden}
	}
	if first := sameAction(i.Log, e); first != nil {
		return Verdict{Code: Same, Lost: first}
	}
	if i.Migrated != nil && e.Kind != KindMigrationAcked {
		return Verdict{Code: Forwarded, Lost: i.Migrated}
	}
	i = s.combined(i)
	if r.denied(e.authorizedAs(), e.Actor, by, i) != nil && !s.isMergedReporter(i, e) {
		if _, back := i.lineWhere(func(l *Line) bool { return l.Event.Kind == KindTakenBack }); back != nil && e.Actor == "" && by.Kind.Trusted() {
			return Verdict{Code: Stale, Lost: new(refOf(*back))} // it may rest on that slip; after Forbidden no station would try again
		}
		return Verdict{Code: Forbidden}
	}
	if w, ok := e.Body.(*WaveCalled); ok {
		if first := i.waveRef(w.Number); first != nil {
			return Verdict{Code: Stands, Lost: first}
		}
		if e.Actor == "" && !i.stationMayWave(w, by.Kind, partial) {
			return Verdict{Code: Forbidden}
		}
		// A dispatcher who sends a wave to an alarm that was ended meanwhile must be told, because nobody would hear
		// it. Only an explicit "continues" restarts the alarm.
		if e.Actor != "" && !partial && (i.Status.Closed() || i.Ended != nil && !w.Continues) {
			return Verdict{Code: Ended, Lost: i.endedBy()}
		}
	}
	if v := r.judgeEscalation(i, e, partial); !v.Accepted() {
		return v
	}
	if v := i.judgeRelease(e, partial); !v.Accepted() {
		return v
	}
	if v := r.judgeCourse(i, e, by, s, partial); !v.Accepted() {
		return v
	}
	if field := FieldOf(e.Kind); field != "" {
		return r.judgeDecision(i, e, field, s, partial)
	}
	return Verdict{Code: Accepted}
}

func (r *Rules) judgeRaised(i *Incident, e Event, by ActorContext) Verdict {
	if i != nil {
		first := &Ref{Event: i.First, By: i.RaisedBy, At: i.Log[0].At, Kind: KindRaised}
		if b, ok := e.Body.(*Raised); ok && e.Actor == i.RaisedBy && b.Same(i.AsRaised()) {
			return Verdict{Code: Same, Lost: first}
		}
		return Verdict{Code: Conflict, Lost: first}
	}
	if b, ok := e.Body.(*Raised); ok && b.IsNotice() {
		return judgeNotice(b, by)
	}
	if b, ok := e.Body.(*Raised); ok && e.Actor == "" && by.Kind.Trusted() && (r.ofRound(b) || r.ofSilence(b) || b.ofTrouble()) {
		return Verdict{Code: Accepted}
	}
	if b, ok := e.Body.(*Raised); r.denied(KindRaised, e.Actor, by, nil) != nil || ok && !r.mayTest(b, by) {
		return Verdict{Code: Forbidden}
	}
	return Verdict{Code: Accepted}
}

// Same reports whether two raising events are the same report. Values that a station adds from its rules (ring,
// wanted number, card) are ignored, since two stations may use different versions.
func (b Raised) Same(o Raised) bool {
	b.Ring, b.Wanted, b.Card = o.Ring, o.Wanted, o.Card
	none := func(Hash) *Attachment { return nil }
	if LacksTexts(b, none) || LacksTexts(o, none) { // each station has its own salt
		b, o = WithoutTexts(b), WithoutTexts(o)
	}
	b.Place, o.Place = b.Place.asGiven(o.Place), o.Place.asGiven(b.Place)
	return reflect.DeepEqual(b, o)
}

// waveGap is how far a station's automatic wave may be ahead of the known ones: some may not have arrived yet.
const waveGap = 8

// stationMayWave reports whether a station may send this wave automatically. The limits prevent a stolen village
// station from lifting the police-only restriction, restarting a search at will, alerting for an incident without an
// alarm, or using up the wave numbers. With partial information, missing grounds are not held against the wave.
func (i *Incident) stationMayWave(b *WaveCalled, by StationKind, partial bool) bool {
	return len(i.Waves) > 0 && b.Number <= i.Waves[len(i.Waves)-1].Number+waveGap &&
		(!b.Wide || i.wide() || partial) && (!b.Continues || len(i.Refused) > 0) && (partial || i.withinCallLimits(b, by)) &&
		(b.Around == nil || i.sighted(*b.Around) || partial)
}

// sameAction returns the accepted event that the same person's device made with the same client id, or nil.
func sameAction(log []Line, e Event) *Ref {
	if e.Client == "" {
		return nil
	}
	for k := range log {
		if l := &log[k]; l.Event.Client == e.Client && l.Event.Actor == e.Actor && l.Event.Kind == e.Kind && l.Verdict.Code == Accepted { // also if it was taken back
			ref := refOf(*l)
			return &ref
		}
	}
	return nil
}

func (i *Incident) waveRef(wave int) *Ref {
	for _, w := range i.Waves {
		if w.Number == wave {
			kind := KindWave
			if w.Event == i.First {
				kind = KindRaised
			} else if i.isCorrection(w.Event) {
				kind = i.Line(w.Event).Event.Kind
			}
			return &Ref{Event: w.Event, By: w.By, At: w.At, Kind: kind}
		}
	}
	return nil
}

// judgeDecision accepts a decision only if its maker saw the last accepted one on the same field. With partial
// information, a decision also counts if it refers to events that are missing here.
func (r *Rules) judgeDecision(i *Incident, e Event, field Field, s *State, partial bool) Verdict {
	saw := i.Line(e.Saw)
	unseen := partial && !e.Saw.IsZero() && (saw == nil || !saw.Verdict.Accepted())
	if last, ok := i.Latest[field]; decisionOf(e.Saw, saw) != last.Event && !unseen {
		if saw != nil && !saw.Verdict.Accepted() {
			return Verdict{Code: Followed, Lost: &Ref{Event: saw.Event.ID, By: saw.Event.Actor, At: saw.At, Kind: saw.Event.Kind}}
		}
		if ok {
			return Verdict{Code: Stale, Lost: &last}
		}
		return Verdict{Code: Stale}
	}
	row, _ := rowOf(e.Kind)
	switch {
	case row.when == anytime:
	case row.when == afterClose && !i.Status.Closed():
		return Verdict{Code: NotOpen, Lost: i.currentDecision(e.Kind)}
	case row.when != afterClose && i.Status.Closed(), row.when == whileAlarmOpen && i.Ended != nil:
		return Verdict{Code: Ended, Lost: i.endedBy()}
	}
	stationCounts := e.Kind == KindJudged && e.Actor == "" // the rules say from which status people count
	if !partial && !stationCounts && !r.Moves[e.Kind].allowedFrom(i.Status) {
		return Verdict{Code: NotOpen, Lost: i.currentDecision(e.Kind)}
	}
	if t, ok := e.Body.(*Transferred); ok && t.To == i.Cell {
		return Verdict{Code: NotOpen}
	}
	if a, ok := e.Body.(*Assigned); ok && len(i.Waves) > 0 {
		if lost := s.assignedElsewhere(a.Person, i.ID); lost != nil {
			return Verdict{Code: Busy, Lost: lost}
		}
	}
	return Verdict{Code: Accepted}
}

// currentDecision returns the decision of kind k in the present round, or nil. It tells a second maker who decided
// first.
func (i *Incident) currentDecision(k Kind) *Ref {
	ref, ok := i.Latest[FieldOf(k)]
	if !ok || ref.Kind != k {
		return nil
	}
	if n := len(i.Reopened); n > 0 && ref.Event != i.Reopened[n-1].Event && !i.after(ref.Event, i.Reopened[n-1].Event) {
		return nil
	}
	return &ref
}

// allowedFrom reports whether the event is allowed from a status.
func (m Move) allowedFrom(s Status) bool { return len(m.From) == 0 || slices.Contains(m.From, s) }

// decisionOf returns the decision that the maker saw. If that was a repetition through another station, it is the
// first one.
func decisionOf(id Hash, saw *Line) Hash {
	if saw != nil && saw.Verdict.Code == Same && saw.Verdict.Lost != nil {
		return saw.Verdict.Lost.Event
	}
	return id
}

// endedBy returns the event that closed the incident, or, while it is open, the one that ended its alarm.
func (i *Incident) endedBy() *Ref {
	field := FieldOutcome
	switch i.Status {
	case StatusVoid:
		field = FieldRegistration
	case StatusMerged:
		field = FieldDuplicate
	}
	if ref, ok := i.Latest[field]; ok && i.Status.Closed() {
		return &ref
	}
	return i.Ended
}
