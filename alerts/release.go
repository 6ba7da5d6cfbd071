package alerts

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"
)

// A person comes to one alarm at a time, and the desk may send home those who are not needed. In both cases
// the station makes a "released" event in their name, as if they had done it themselves. So stations of
// every version stop counting them. The reason says that it was a rule.

const (
	// ReasonElsewhere releases somebody who went to another alarm.
	ReasonElsewhere = "elsewhere"
	// ReasonEnough releases somebody because enough others are coming.
	ReasonEnough = "enough"
	// ReasonOver releases somebody who was on the way when the alarm ended; no event has it.
	ReasonOver = "over"

	enoughPrefix = "enough:" // prefix of Event.Client, followed by the answer that is withdrawn
	leftPrefix   = "left:"   // prefix of Event.Client, followed by the answer given to the other alarm
	nameDigits   = 32        // digits of that hash: Event.Client has no room for all
)

// Release is a "released" event that a station must make automatically.
type Release struct {
	In     *Incident
	Person PersonID
	Client string // equal at every station that notices, so that the release counts once
	Reason string
}

// IsAutomaticRelease reports whether the event is a release by rule.
func IsAutomaticRelease(e Event) bool {
	return e.Kind == KindReleased && (strings.HasPrefix(e.Client, enoughPrefix) || strings.HasPrefix(e.Client, leftPrefix))
}

// Body returns the event's body.
func (r Release) Body() *Responded { return &Responded{Step: KindReleased, Reason: r.Reason} }

// releasedByRule reports whether a rule released the person. They have not declined and may be called again.
func (a Answer) releasedByRule() bool {
	return a.Step == KindReleased && (a.Reason == ReasonElsewhere || a.Reason == ReasonEnough || a.Reason == ReasonOver || a.Reason == ReasonLeft)
}

// releasedSince reports whether a rule released the person after a wave, which they need not answer any more.
func (i *Incident) releasedSince(w *Wave, who PersonID) bool {
	return i.Answers[who].releasedByRule() && !i.calledSince(w, who)
}

// ReleasedAsSurplus returns the person's answer and true if a rule released them because enough others were coming.
func (i *Incident) ReleasedAsSurplus(who PersonID) (Answer, bool) {
	a := i.Answers[who]
	return a, a.Step == KindReleased && a.Reason == ReasonEnough
}

// CalledByName returns the latest wave that calls the person by name and is still unanswered, or 0.
func (i *Incident) CalledByName(who PersonID) int {
	a, answered := i.Answers[who]
	for _, w := range slices.Backward(i.Waves) {
		calls := !w.Past && !i.Held[w.Event] && slices.Contains(w.To, who) && !w.At.Before(i.Facts.askedAnew[who])
		if calls && (!answered || a.releasedByRule() && i.calledSince(&w, who)) {
			return w.Number
		}
	}
	return 0
}

// CalledAgainWave returns the latest wave that calls a person who had been released as surplus, or 0.
func (r *Rules) CalledAgainWave(i *Incident, who Listener) int {
	if _, spare := i.ReleasedAsSurplus(who.Person); !spare || i.mutedFor(&who) {
		return 0
	}
	for _, w := range slices.Backward(i.Waves) {
		if i.calledSince(&w, who.Person) && r.reaches(i, &w, &who) {
			return w.Number
		}
	}
	return 0
}

// isComing reports whether the person counts as coming to the open alarm.
func (i *Incident) isComing(p PersonID) bool {
	return i.AlarmOpen() && i.Migrated == nil && i.Answers[p].Coming()
}

// leavesFor reports whether going to one alarm means leaving the other. A drill never takes anybody away from a real
// alarm, and an incident merged into another is the same destination, as are the two alerts of one press.
func leavesFor(from, to *Incident) bool {
	joined := slices.ContainsFunc(from.MergedIncidents, func(m *Incident) bool { return m.ID == to.ID })
	return from.ID != to.ID && !joined && !samePress(from, to) && len(to.Waves) > 0 && (!to.Raised.Drill || from.Raised.Drill)
}

// samePress reports whether one incident is the alert that the question after a kiosk's panic button added to the other. They
// call different people to one place, and each stands by itself.
func samePress(a, b *Incident) bool {
	follows := func(second, first *Incident) bool {
		return second.Raised.Source == FromKiosk && second.Raised.FoundDuring == first.ID
	}
	return follows(a, b) || follows(b, a)
}

// ReleasesElsewhere returns the releases due when a person answers an alarm: from all other alarms to which they were
// coming. step is the event of that answer.
func ReleasesElsewhere(to *Incident, who PersonID, step Hash, open []*Incident) (out []Release) {
	for _, i := range open {
		if i.isComing(who) && leavesFor(i, to) {
			out = append(out, releaseElsewhere(i, who, step))
		}
	}
	return out
}

// ReleasesBeforeRestart returns the releases due before an alarm that has ended sounds again: of those who were coming, sent or
// called by name, and are coming to another alarm by now. They are not asked again.
func ReleasesBeforeRestart(i *Incident, open []*Incident) (out []Release) {
	hadPart := map[PersonID]bool{}
	for _, in := range append([]*Incident{i}, i.MergedIncidents...) {
		for k := range in.Log {
			switch b := in.Log[k].Event.Body.(type) {
			case *Assigned:
				hadPart[b.Person] = true
			case *WaveCalled:
				for _, who := range b.To {
					hadPart[who] = true
				}
			case *Responded:
				hadPart[in.Log[k].Event.Actor] = Answer{Step: b.Step}.Coming()
			}
		}
	}
	for _, who := range slices.Sorted(maps.Keys(hadPart)) {
		k := slices.IndexFunc(open, func(to *Incident) bool { return to.isComing(who) && leavesFor(i, to) })
		if k >= 0 && hadPart[who] {
			out = append(out, releaseElsewhere(i, who, open[k].Answers[who].Event))
		}
	}
	return out
}

// wentElsewhere reports whether an answer says that its person went to another alarm after this one had last been ended.
func wentElsewhere(i *Incident, a Answer) bool {
	if a.Step != KindReleased || a.Reason != ReasonElsewhere {
		return false
	}
	for k := range slices.Backward(i.Log) {
		if l := &i.Log[k]; l.Verdict.Code == Accepted && endsSearch(l.Event.Body) {
			return i.after(a.Event, l.Event.ID)
		}
	}
	return false
}

func releaseElsewhere(from *Incident, who PersonID, step Hash) Release {
	return Release{In: from, Person: who, Client: leftPrefix + step.String()[:nameDigits], Reason: ReasonElsewhere}
}

// ConflictingResponses returns the releases of people who count as coming to several alarms, because the network was
// split when they answered. The latest answer stands, by the clocks of the stations where it was given; nothing else
// tells the order. The person's next answer corrects a mistake.
func ConflictingResponses(open []*Incident) (out []Release) {
	at := map[PersonID][]*Incident{}
	for _, i := range open {
		if !i.AlarmOpen() || i.Migrated != nil {
			continue
		}
		for who, a := range i.Answers {
			if a.Coming() {
				at[who] = append(at[who], i)
			}
		}
	}
	for who, in := range at {
		if len(in) < 2 {
			continue
		}
		slices.SortFunc(in, func(a, b *Incident) int {
			return cmp.Or(b.stepAt(who).Compare(a.stepAt(who)), cmp.Compare(a.ID, b.ID))
		})
		for k, from := range in {
			if later := slices.IndexFunc(in[:k], func(to *Incident) bool { return leavesFor(from, to) }); later >= 0 {
				out = append(out, releaseElsewhere(from, who, in[later].Answers[who].Event))
			}
		}
	}
	slices.SortFunc(out, func(a, b Release) int { return cmp.Or(cmp.Compare(a.In.ID, b.In.ID), cmp.Compare(a.Person, b.Person)) })
	return out
}

// stepAt returns when the person answered last, by the clock of that station.
func (i *Incident) stepAt(who PersonID) time.Time {
	a := i.Answers[who]
	if l := i.Line(a.Event); l != nil {
		return l.Event.At
	}
	return a.At // answered in a merged incident
}

// Surplus returns the releases that the desk is offered, of responders whom the alarm does not need. No station makes them by
// itself: it cannot know what is still to be learnt. Those who would arrive last are released first, and never more than the surplus. The leader and
// people on scene, assigned by a dispatcher, or needed for the run card stay. Nobody is released after a call for support, or
// when a dispatcher called more people or acknowledged the alarm: then the dispatcher decides. A search has
// no surplus: its number wanted says when to stop calling, and everybody who comes can take a sector.
//
// from is called only when somebody may have to be released, since it is expensive.
func (r *Rules) Surplus(i *Incident, from func() []Candidate) (out []Release) {
	over := i.Coming() - i.Raised.Wanted
	byHand := func(w Wave) bool { return w.byDispatcher() && !w.Past && !i.isCorrection(w.Event) }
	if over <= 0 || i.Raised.Wanted == 0 || !i.AlarmOpen() || i.Migrated != nil || i.Acked != nil || len(i.Support) > 0 || slices.ContainsFunc(i.Waves, byHand) {
		return nil
	}
	if r.searches(i) || len(i.Facts.conclusions) > 0 {
		return nil
	}
	leader := r.LeaderOf(i)
	stays := func(p PersonID) bool {
		return p == leader || i.Answers[p].Step == KindOnScene || slices.ContainsFunc(i.Assigned, func(a Assignment) bool { return a.Person == p })
	}
	free := 0
	for who, a := range i.Answers {
		if a.Coming() && !stays(who) {
			free++
		}
	}
	if free == 0 {
		return nil
	}
	coming := slices.DeleteFunc(slices.Clone(from()), func(p Candidate) bool { return !i.Answers[p.Person].Coming() })
	due := func(p Candidate) *Stamp {
		return r.arrival(i, i.Answers[p.Person], ResponderInfo{Roles: p.Roles, At: p.At, Seen: p.Seen})
	}
	slices.SortFunc(coming, func(a, b Candidate) int { return cmp.Or(compareDue(due(b), due(a)), cmp.Compare(b.Person, a.Person)) })
	rows := r.runCardOf(i)
	for k := 0; k < len(coming) && len(out) < over; {
		p := coming[k]
		if stays(p.Person) || needed(p, coming, rows) {
			k++
			continue
		}
		coming = slices.Delete(coming, k, k+1)
		out = append(out, Release{In: i, Person: p.Person, Client: enoughPrefix + i.Answers[p.Person].Event.String()[:nameDigits], Reason: ReasonEnough})
	}
	return out
}

// needed reports whether a requirement of the run card would be unmet without p.
func needed(p Candidate, coming []Candidate, rows []Need) bool {
	return slices.ContainsFunc(rows, func(n Need) bool {
		filled := 0
		for _, c := range coming {
			if n.filledBy(c.Listener) {
				filled++
			}
		}
		return n.filledBy(p.Listener) && filled <= n.Count
	})
}

// judgeRelease refuses a surplus release if the person has arrived meanwhile or is needed again.
func (i *Incident) judgeRelease(e Event, partial bool) Verdict {
	b, ok := e.Body.(*Responded)
	if !ok || partial || b.Reason != ReasonEnough || !strings.HasPrefix(e.Client, enoughPrefix) {
		return Verdict{Code: Accepted}
	}
	if a := i.Answers[e.Actor]; !a.Coming() || a.Step == KindOnScene || i.Coming() <= i.Raised.Wanted {
		return Verdict{Code: NotOpen}
	}
	return Verdict{Code: Accepted}
}
