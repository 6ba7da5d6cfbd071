package alerts

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"
)

// The bell rings a person's telephone while no page is open: by push, text or call. This file says whom it rings for an
// incident, and when a person does not want to be rung.

// Limits of a Bell.
const (
	// MaxPushAddresses is how many devices of one person get pushes.
	MaxPushAddresses = 4
	// MaxLifelineAddress is the length of a home address, in characters.
	MaxLifelineAddress = 60

	minutesPerDay = 24 * 60
)

// Bell is kept with a person's name and number.
type Bell struct {
	Rest Rest          `cbor:"1,keyasint,omitzero"`
	Push []PushAddress `cbor:"2,keyasint,omitempty"`
	// Lifeline is the home address of somebody whose call to a station's number is a call for help; empty: not signed up.
	Lifeline string `cbor:"3,keyasint,omitempty"`
}

// PushAddress is where one device subscribes to a person's alarms.
type PushAddress struct {
	Hash   Hash      `cbor:"1,keyasint"` // SHA-256 of the address's secret
	Device string    `cbor:"2,keyasint"` // the address ends with this device
	Since  time.Time `cbor:"3,keyasint"`

	// The address also ends with its source. One from before FormatRights has none.
	Maker   PersonID  `cbor:"4,keyasint,omitempty"` // who made it for the person; empty: she made or confirmed it herself
	Through string    `cbor:"5,keyasint,omitempty"` // the enrolled device on which that was done; empty: at a desk
	Signer  StationID `cbor:"6,keyasint,omitempty"` // the station that signed that device's card
}

// Rest is when a person's telephone is not rung, in the county's time. An open page that is on duty rings all the same.
type Rest struct {
	QuietFrom  int            `cbor:"1,keyasint,omitempty"` // minutes after midnight
	QuietUntil int            `cbor:"2,keyasint,omitempty"` // equal to QuietFrom: no quiet hours
	DaysOff    []time.Weekday `cbor:"3,keyasint,omitempty"` // every week
	AwayUntil  time.Time      `cbor:"4,keyasint,omitzero"`  // every day is a day off until then
}

// Why a telephone is not rung. The values are part of the API.
const (
	RestQuietHours = "quiet_hours"
	RestDayOff     = "day_off"
)

// At returns why the person rests at t, or "".
func (r Rest) At(t time.Time) string {
	t = t.In(ChinaTime)
	if t.Before(r.AwayUntil) || slices.Contains(r.DaysOff, t.Weekday()) {
		return RestDayOff
	}
	after := func(minute int) int { return (minute - r.QuietFrom + minutesPerDay) % minutesPerDay }
	if after(t.Hour()*60+t.Minute()) < after(r.QuietUntil) {
		return RestQuietHours
	}
	return ""
}

// Check refuses settings that a register does not take.
func (b *Bell) Check() error {
	var p problems
	for _, minute := range []int{b.Rest.QuietFrom, b.Rest.QuietUntil} {
		p.bad(minute < 0 || minute >= minutesPerDay, "quiet hours begin and end between 00:00 and 23:59")
	}
	p.bad(len(b.Rest.DaysOff) > 7 || slices.ContainsFunc(b.Rest.DaysOff, func(d time.Weekday) bool { return d < time.Sunday || d > time.Saturday }),
		"days off are days of the week, each named once")
	p.year("away_until", b.Rest.AwayUntil)
	p.mistake(len(b.Push) > MaxPushAddresses, fmt.Sprintf("一个人最多只能有 %d 个推送地址，请先停用不再使用的设备", MaxPushAddresses),
		"a person has at most %d push addresses: end a device that is no longer used", MaxPushAddresses)
	p.text("lifeline", b.Lifeline, MaxLifelineAddress)
	return errors.Join(p...)
}

// OnShift returns who has a shift on a roster at t. A shift overrides quiet hours and days off.
func (d *Directory) OnShift(t time.Time) map[PersonID]bool {
	on := map[PersonID]bool{}
	if d == nil {
		return on
	}
	for _, slots := range d.Rosters {
		for _, s := range slots {
			if s.At(t) {
				on[s.Person] = true
			}
		}
	}
	return on
}

// SupportRing is how near, in metres, the police are whose telephones ring for a call for support. Open pages ring in the whole
// county, but nobody is woken who could not come in time.
const SupportRing = 10_000

// Summons asks one person to come to an incident: by a wave, an assignment or a call for support.
type Summons struct {
	Wave    int  // with Event: the latest wave, 0 without an alarm
	Event   Hash // the assignment or the call for support; zero: the wave summons
	Support bool
	Missed  bool // the call for support is a missed check-in
	ByName  bool
	ByDesk  bool // a dispatcher asks for more people, however many are coming
}

// MaySummon reports whether i has an open alarm, or is open and has an assignment or a call for support.
func (i *Incident) MaySummon() bool {
	return i.AlarmOpen() || !i.Status.Closed() && len(i.Assigned)+len(i.Support) > 0
}

// RingsPhones reports whether i may ring telephones: a drill does not, unless it asks for that.
func (i *Incident) RingsPhones() bool { return !i.Raised.Drill || i.Raised.TestNotifiers }

// SummonsFor returns what a person has not answered yet.
func (r *Rules) SummonsFor(i *Incident, who Listener, now time.Time) (s Summons, ok bool) {
	if i.Migrated != nil || i.Status.Closed() || !i.RingsPhones() || i.mutedFor(&who) {
		return s, false
	}
	a := i.unansweredAssignment(who.Person)
	if a != nil && i.Held[a.Event] {
		a = nil
	}
	if c := unansweredSupport(r, i, &who); c != nil && c.fresh(now) && (a == nil || !i.afterSupport(a.Event, a.At, c)) {
		s = Summons{Event: c.Event, Support: true, Missed: c.Missed > 0}
	} else if a != nil {
		s = Summons{Event: a.Event, ByName: true, ByDesk: true}
		if c := i.callFor(who.Person); c != nil && c.Fine == nil {
			s.Support, s.Missed = true, c.Missed > 0
		}
	}
	if !s.Event.IsZero() && r.ClassOf(who.Subject, i) != classHidden {
		if i.AlarmOpen() {
			s.Wave = i.Waves[len(i.Waves)-1].Number
		}
		return s, true
	}
	if !i.AlarmOpen() || i.RaisedBy == who.Person || i.anybodyMayBeCoerced() {
		return Summons{}, false
	}
	named, wave := i.CalledByName(who.Person), r.OwedWave(i, who)
	if _, answered := i.Answers[who.Person]; answered {
		again := wave > 0 && slices.ContainsFunc(i.Waves, func(w Wave) bool { return w.Number == wave && w.Continues && i.calledSince(&w, who.Person) })
		if !again || wentElsewhere(i, i.Answers[who.Person]) {
			wave = 0
		}
		wave = max(wave, r.CalledAgainWave(i, who))
	}
	if s = (Summons{Wave: max(named, wave), ByName: named > 0}); s.Wave == 0 || r.ClassOf(who.Subject, i) == classHidden {
		return Summons{}, false
	}
	if _, answered := i.Answers[who.Person]; !answered && i.namedAtOnce(wave, named) {
		s.Wave = wave
	}
	s.ByDesk = slices.ContainsFunc(i.Waves, func(w Wave) bool {
		return w.Number >= s.Wave && w.byDispatcher() && !i.isCorrection(w.Event) && r.reaches(i, &w, &who)
	})
	return s, true
}

// Wanted returns who is still wanted at i: anybody while too few are coming, and then those who fill a gap of its run card.
// first reports the latter. of looks up a person who has answered.
func (r *Rules) Wanted(i *Incident, of func(PersonID) Listener) func(Listener) (wanted, first bool) {
	var answered []Candidate
	for who := range i.Answers {
		answered = append(answered, Candidate{Listener: of(who)})
	}
	gaps, short := r.unfilledNeeds(i, answered), i.Raised.Wanted == 0 || i.Coming() < i.Raised.Wanted
	return func(who Listener) (bool, bool) {
		first := fills(Candidate{Listener: who}, gaps)
		return short || first, first
	}
}

// unansweredAssignment returns the person's latest assignment, if it stands and was made after their last answer.
func (i *Incident) unansweredAssignment(who PersonID) *Assignment {
	for k := range slices.Backward(i.Assigned) {
		a := &i.Assigned[k]
		if a.Person != who {
			continue
		}
		if i.Answers[who].Coming() || !i.assignmentActive(who) || i.Ended != nil && i.after(i.Ended.Event, a.Event) {
			return nil
		}
		return a
	}
	return nil
}

// unansweredSupport returns the latest call for support, if it is for this person and he has not said whether he goes.
// An end of the alarm since then ends it, and so does a later call of his own.
func unansweredSupport(r *Rules, i *Incident, who *Listener) *Support {
	var c *Support
	for k := range i.Support { // not by time: those of merged incidents are appended
		s := &i.Support[k]
		concerns := s.By == who.Person && !i.Held[s.Event] || calledAs(r, i, s, &who.Subject) >= asPolice
		if concerns && s.Fine == nil && (c == nil || s.At.After(c.At)) {
			c = s
		}
	}
	if c == nil || c.By == who.Person || i.supportEnded(c) {
		return nil
	}
	if part := i.partIn(c, who.Person); part.comes || part.refused {
		return nil
	}
	if calledAs(r, i, c, &who.Subject) == asLeader {
		return c
	}
	at := i.Raised.Place
	if c.Place != nil && c.Place.Point != nil {
		at = *c.Place
	}
	if !who.mayBeWithin(SupportRing, at) {
		return nil
	}
	return c
}

// bellClient begins the client id of an answer that was given on a telephone, without a page.
const bellClient = "bell:"

// BellClientID returns the client id of a person's nth answer on a telephone. way is push, sms or call.
func BellClientID(way string, nth int) string { return fmt.Sprint(bellClient, way, ":", nth) }

// BellWay returns how an event came that was an answer on a telephone, or "".
func (e *Event) BellWay() string {
	rest, ok := strings.CutPrefix(e.Client, bellClient)
	if !ok {
		return ""
	}
	way, _, _ := strings.Cut(rest, ":")
	return way
}

// AnswerWays returns the BellWay of each answer that has one, by its event; also of those in merged incidents.
func (i *Incident) AnswerWays() map[Hash]string {
	ways := map[Hash]string{}
	for k := range i.Log {
		if e := &i.Log[k].Event; e.BellWay() != "" {
			ways[e.ID] = e.BellWay()
		}
	}
	for _, m := range i.MergedIncidents {
		maps.Copy(ways, m.AnswerWays())
	}
	return ways
}

// Discreet reports whether i is sealed, silent or for the police only. It never goes to a group or a loudspeaker, and a
// telephone, which others may read, is told only that there is a police matter.
func (r *Rules) Discreet(i *Incident) bool {
	c := r.CategoryOf(i)
	return r.Confidential(i) || c.PoliceOnly() || len(i.Waves) > 0 && !c.calls(publicRoles, i.wide())
}
