package alerts

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"
)

// Somebody who works alone sets a check-in timer. When it runs out, a station calls for support in his name.
//
// A timer belongs to one person in one incident, and stays there through merges. Only a later CheckedIn or the closing of the
// incident ends it. A stand-down or a release by rule does not, because he may still be in the field. His own withdrawal and his
// loss of access end it through a CheckedIn that a station adds: stations of other cells learn of that kind, but not of answers.

const (
	// MaxCheckIn is the longest timer: one shift.
	MaxCheckIn = 12 * time.Hour
	// minCheckIn is the shortest one. Stations look at timers once a second.
	minCheckIn = 3 * time.Second
	// maxCheckInNumber is the highest number that is taken from a client, so that there always is a next one.
	maxCheckInNumber = 1 << 30
	// longestUnrecorded is how long before its entry in the record a timer may have begun. An earlier time is a wrong clock's.
	longestUnrecorded = 24 * time.Hour

	checkInPrefix = "check-in:" // prefix of Event.Client of a call for support, followed by the number of the timer
	lapsedPrefix  = "lapsed:"   // prefix of Event.Client, followed by the event that set the timer
)

// CheckedIn (报平安) says that its maker is fine, and sets, renews or ends his timer. The highest number stands, whatever the order
// of the record: a box that was cut off delivers an old timer after its end.
type CheckedIn struct {
	Minutes float64   `cbor:"1,keyasint,omitempty" json:"minutes" doc:"until the next check-in, 0.05 to 720, from when a station has this; 0 ends the timer"`
	Number  int       `cbor:"2,keyasint" json:"number,omitempty" doc:"higher than that of your earlier check-ins; needed only if this station may not know them all"`
	At      time.Time `cbor:"3,keyasint,omitzero" json:"at,omitzero" doc:"when you said it, if it may have waited on the phone; it is only shown"`
	Began   time.Time `cbor:"4,keyasint,omitzero" json:"began,omitzero" readOnly:"true"`    // by the county's time at the station that took it
	Person  PersonID  `cbor:"5,keyasint,omitempty" json:"person,omitempty" readOnly:"true"` // a post stops this person's timer of this number
}

// Kind names the body's kind.
func (*CheckedIn) Kind() Kind { return KindCheckedIn }

func (b *CheckedIn) check(p *problems) {
	p.bad(b.Minutes != 0 && !within(b.Minutes, minCheckIn.Minutes(), MaxCheckIn.Minutes()),
		"minutes %v is not 0, or %v to %v", b.Minutes, minCheckIn.Minutes(), MaxCheckIn.Minutes())
	p.bad(b.Number < 1 || b.Number > 2*maxCheckInNumber-2, "number %d is out of range", b.Number)
	p.text("person", string(b.Person), maxID)
	p.bad(b.Person != "" && b.Minutes != 0, "a timer is set only by its own person")
}

func (*CheckedIn) contents() contents { return contents{} }

func (b *CheckedIn) apply(i *Incident, l Line, _ Ref) {
	who := cmp.Or(b.Person, l.Event.Actor)
	c := i.ownCheckIn(who)
	switch {
	case b.Person != "" && c.Number == b.Number:
		c.Length, c.Stopped = 0, true
	case b.Person != "", b.Number < c.Number, b.Number == c.Number && l.Event.ID != c.Event && b.length() <= c.Length:
		return // of two with one number the longer stands, in either order
	default:
		c = CheckIn{
			Incident: i.ID, Person: who, Number: b.Number, Length: b.length(), Event: l.Event.ID, Station: l.Event.Station,
			Began: believed(b.Began, &l), Said: believed(b.At, &l), Provisional: l.Provisional,
		}
	}
	i.CheckIns = append(slices.DeleteFunc(slices.Clone(i.CheckIns), func(o CheckIn) bool { return o.Person == who }), c)
	i.noteFine(c)
}

func (b *CheckedIn) length() time.Duration {
	return time.Duration(b.Minutes * float64(time.Minute)).Round(time.Millisecond)
}

// believed returns a time that l's event states if it fits the record, and otherwise the time of the line.
func believed(at time.Time, l *Line) time.Time {
	if at.IsZero() || !l.Provisional && (at.After(l.At) || l.At.Sub(at) > longestUnrecorded) {
		return l.At
	}
	return at
}

// CheckIn is a person's latest check-in, and the timer that it has set.
type CheckIn struct {
	Incident    IncidentID // whose history has it
	Person      PersonID
	Number      int
	Length      time.Duration // 0: there is no timer
	Stopped     bool          // the timer was ended, and not by him
	Event       Hash
	Station     StationID // that took it
	Began, Said time.Time // for display
	Provisional bool
}

// ownCheckIn returns the person's latest check-in in i's own history; its number is 0 if there is none.
func (i *Incident) ownCheckIn(p PersonID) CheckIn {
	for _, c := range i.CheckIns {
		if c.Person == p && c.Incident == i.ID {
			return c
		}
	}
	return CheckIn{}
}

// noteFine marks the calls for a person's earlier timers as answered by his check-in c.
func (i *Incident) noteFine(c CheckIn) {
	for k, s := range i.Support {
		if s.By == c.Person && s.Missed > 0 && s.Missed < c.Number && s.Fine == nil {
			i.Support = slices.Clone(i.Support)
			i.Support[k].Fine = &c.Said
		}
	}
}

// stopTimers stops all timers: an incident that is opened again does not bring them back.
func (i *Incident) stopTimers() {
	i.CheckIns = slices.Clone(i.CheckIns)
	for k, c := range i.CheckIns {
		i.CheckIns[k].Length, i.CheckIns[k].Stopped = 0, c.Stopped || c.Length > 0
	}
}

// MissedCheckIn returns the number of the timer for which e is the call for support, or 0. The mark is in the client id, so that
// the call counts once however many stations make it, and stations of every version sound it.
func (e *Event) MissedCheckIn() int {
	digits, marked := strings.CutPrefix(e.Client, checkInPrefix)
	if !marked || e.Kind != KindSupportRequested {
		return 0
	}
	n, _ := strconv.Atoi(digits)
	return max(n, 0)
}

// authorizedAs returns the kind whose permissions count for e. Whoever may set a timer is called for, though he may have no
// button for support.
func (e *Event) authorizedAs() Kind {
	if e.MissedCheckIn() > 0 {
		return KindCheckedIn
	}
	return e.Kind
}

// applyUnaccepted applies what counts of a line that was not accepted. Timers go on while an incident is on its way to another
// cell, which may be out of reach; and a device that has sounded for one station's call must not sound for another's.
func (i *Incident) applyUnaccepted(l Line, ref Ref) {
	e := &l.Event
	b, known := e.Body.(incidentBody)
	missed, checkedIn := e.MissedCheckIn() > 0, e.Kind == KindCheckedIn && e.Actor != ""
	if known && (l.Verdict.Code == Forwarded && (missed || checkedIn) || l.Verdict.Code == Same && missed) {
		b.apply(i, l, ref)
	}
}

// addMissed adds the call for a timer, or notes that another station has made it as well.
func (i *Incident) addMissed(s Support) {
	k := slices.IndexFunc(i.Support, func(o Support) bool { return o.By == s.By && o.Missed == s.Missed })
	i.Support = slices.Clone(i.Support)
	if k >= 0 {
		i.Support[k].Twins = append(slices.Clip(i.Support[k].Twins), s.Event)
		return
	}
	i.Support = append(i.Support, s)
	i.noteFine(i.ownCheckIn(s.By))
}

// holder returns i, or the incident merged into it whose history has c.
func (i *Incident) holder(c CheckIn) *Incident {
	if k := slices.IndexFunc(i.MergedIncidents, func(m *Incident) bool { return m.ID == c.Incident }); k >= 0 {
		return i.MergedIncidents[k]
	}
	return i
}

// called reports whether support was called because c ran out.
func (i *Incident) called(c CheckIn) bool {
	in := i.holder(c)
	return slices.ContainsFunc(in.Support, func(s Support) bool {
		return s.By == c.Person && s.Missed == c.Number && in.Line(s.Event) != nil
	})
}

// Timers returns the timers for which no call was made yet, also those of merged incidents. Those of an incident that was merged
// run for as long as the other one is open.
func (i *Incident) Timers() (out []CheckIn) {
	if i.Status.Closed() && i.Status != StatusMerged {
		return nil
	}
	for _, c := range i.CheckIns {
		if c.Length > 0 && !i.called(c) {
			out = append(out, c)
		}
	}
	return out
}

// hasTimer reports whether the person has a timer that runs, or that has run out and that he has not answered.
func (i *Incident) hasTimer(p PersonID) bool {
	return (!i.Status.Closed() || i.Status == StatusMerged) &&
		slices.ContainsFunc(i.CheckIns, func(c CheckIn) bool { return c.Person == p && c.Length > 0 })
}

// CheckInLine returns the line of the event that set c, or nil.
func (i *Incident) CheckInLine(c CheckIn) *Line { return i.holder(c).Line(c.Event) }

// MissedCall returns the call for support, not yet signed, that a station makes when c has run out.
func (i *Incident) MissedCall(c CheckIn) Event {
	return i.holder(c).eventBy(c.Person, checkInPrefix+strconv.Itoa(c.Number), &SupportRequested{})
}

// Lapse returns the event with which a post or centre stops c, if its person can no longer see and end it: he has left, or the
// incident is now kept from him. roles are those that he has today.
func (r *Rules) Lapse(i *Incident, c CheckIn, roles []Role) (Event, bool) {
	if r.showsOwnTimer(Subject{Person: c.Person, Roles: roles}, i) && hasAnyRole(roles, r.MoveOf(KindCheckedIn).By) {
		return Event{}, false
	}
	return i.holder(c).eventBy("", lapsedPrefix+c.Event.String()[:nameDigits], &CheckedIn{Person: c.Person, Number: c.Number}), true
}

// Withdraws reports whether somebody leaves an incident by making an event of kind k.
func Withdraws(k Kind) bool { return k == KindReleased || k == KindDeclined || k == KindReturned }

// TimerEnds returns the events, not yet signed, that end the timers of somebody who withdraws from i himself.
func (i *Incident) TimerEnds(p PersonID) (out []Event) {
	for _, c := range i.CheckIns {
		if c.Person == p && c.Length > 0 {
			out = append(out, i.holder(c).eventBy(p, "", &CheckedIn{Number: c.Number + 1}))
		}
	}
	return out
}

func (i *Incident) eventBy(actor PersonID, client string, b Body) Event {
	return Event{Cell: i.Cell, Incident: i.ID, Prev: i.Heads, Actor: actor, Client: client, Kind: b.Kind(), Body: b}
}

// Numbered returns a person's check-in b with a number above those of his earlier ones in i.
func (b CheckedIn) Numbered(i *Incident, p PersonID) *CheckedIn {
	if b.Number > maxCheckInNumber {
		b.Number = 0
	}
	b.Number = max(b.Number, i.ownCheckIn(p).Number+1)
	return &b
}

// CheckInTarget returns the incident in which a check-in to i is recorded: the one that has his timer, or else his task. So the
// timer stays with him if a merge is undone.
func (r *Rules) CheckInTarget(who Subject, i *Incident) IncidentID {
	for _, c := range i.CheckIns { // i's own come first
		if c.Person == who.Person && c.Length > 0 {
			return c.Incident
		}
	}
	if i.Line(i.Answers[who.Person].Event) == nil {
		for _, m := range i.MergedIncidents {
			if r.onTask(who, m) && !i.reopenedSince(m) {
				return m.ID
			}
		}
	}
	return i.ID
}

// onTask reports whether who has accepted i or was sent to it, or his department has it.
func (r *Rules) onTask(who Subject, i *Incident) bool {
	own := r.Departments(who, i)
	return i.Expects(who.Person) || slices.ContainsFunc(i.Referrals, func(o Referral) bool { return o.asked() && slices.Contains(own, o.Department) })
}

// offersCheckIn reports whether a screen offers who to set or renew a timer.
func (r *Rules) offersCheckIn(who Subject, i *Incident) bool {
	return !r.IsTest(i) && (i.hasTimer(who.Person) || r.onTask(who, i))
}

// MayCheckIn returns nil if who's part in i lets him add b, and a *Denied otherwise. Whoever has taken part may: his phone may
// have had no link when he was released. An end is never refused, since the timer may be one that this station has not heard of.
func (r *Rules) MayCheckIn(who Subject, b *CheckedIn, i *Incident) error {
	_, answered := i.Answers[who.Person]
	if b.Minutes == 0 || r.showsOwnTimer(who, i) && (answered || r.offersCheckIn(who, i) || len(r.Departments(who, i)) > 0) {
		return nil
	}
	return &Denied{Reason: "a check-in timer is for people who have accepted the incident or were sent to it"}
}

// showsOwnTimer reports whether who sees enough of i to watch a timer of his own and to end it.
func (r *Rules) showsOwnTimer(who Subject, i *Incident) bool {
	class := r.ClassOf(who, i)
	return class != classHidden && class != classCard && class != classVeiled
}

// seesForTimer reports whether who keeps the clue card because he has a timer to watch and to end. Like an answer, a timer opens
// no sealed incident to anybody whom its alarm does not call.
func (r *Rules) seesForTimer(who Subject, i *Incident) bool {
	return i.hasTimer(who.Person) && (!r.Sealed(i) && !i.hiddenFrom(who) || who.Has(policeRoles...) && len(i.Waves) > 0 && r.wakes(i, who.Roles))
}

// AllSaidFine returns when the last person said that he is fine, if every call for support was ended by its own
// caller; otherwise nil.
func (i *Incident) AllSaidFine() (at *time.Time) {
	for _, s := range i.Support {
		if s.Fine == nil || s.SettledBy != "" && s.SettledBy != s.By {
			return nil
		}
		if at == nil || s.Fine.After(*at) {
			at = s.Fine
		}
	}
	return at
}

// NeedsFormatCheckIn reports whether the rules name a kind that stations before FormatCheckIn do not know.
func (r *Rules) NeedsFormatCheckIn() bool {
	_, has := r.Moves[KindCheckedIn]
	return has
}

// ShownCheckIn is a person's latest check-in.
type ShownCheckIn struct {
	Person      PersonID   `json:"person"`
	Name        string     `json:"name,omitempty" doc:"with full access: the police must know whom to look for"`
	Incident    IncidentID `json:"incident" doc:"to which the next check-in goes: this one, or one that was merged into it"`
	Number      int        `json:"number"`
	Minutes     float64    `json:"minutes,omitempty" doc:"the length of the timer; absent: it has ended"`
	Until       *Stamp     `json:"until,omitempty"`
	Missed      bool       `json:"missed,omitempty" doc:"it has run out, and support was called"`
	Stopped     bool       `json:"stopped,omitempty" doc:"it was ended, and not by its person"`
	Provisional bool       `json:"provisional,omitempty"`
}

// shownCheckIns returns all check-ins of an open incident to those with full access, and to anybody else his own.
func (i *Incident) shownCheckIns(who PersonID, class string) (out []ShownCheckIn) {
	if i.Status.Closed() || !Full(class) && class != classCard+":"+string(who) {
		return nil
	}
	for _, c := range i.CheckIns {
		if c.Person != who && !Full(class) {
			continue
		}
		s := ShownCheckIn{Person: c.Person, Incident: c.Incident, Number: c.Number, Stopped: c.Stopped, Provisional: c.Provisional && !i.KnownRecorded}
		if c.Length > 0 {
			s.Minutes, s.Until, s.Missed = c.Length.Minutes(), new(Stamp(c.Began.Add(c.Length))), i.called(c)
		}
		out = append(out, s)
	}
	return out
}
