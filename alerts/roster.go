package alerts

import (
	"cmp"
	"maps"
	"slices"
	"time"
)

// Limits of a roster.
const (
	maxSlots   = 100                 // in one plan, so that it fits an event
	maxShift   = 24 * time.Hour      // of one slot: longer is a typing mistake
	maxPlanned = 62 * 24 * time.Hour // period of one plan: two months
	// keepSlots is how long the directory keeps past slots; the record keeps them permanently.
	keepSlots = 30 * 24 * time.Hour
)

// Duty is the task of a person on the roster.
type Duty string

// The duties at a post.
const (
	DutyDispatcher Duty = "dispatcher"   // 调度
	DutyOfficer    Duty = "duty_officer" // 值班领导
	DutyPatrol     Duty = "patrol"       // 巡逻
)

// Valid reports whether d is one of the three.
func (d Duty) Valid() bool { return d == DutyDispatcher || d == DutyOfficer || d == DutyPatrol }

// Slot is a planned shift. Whether the person really is on duty depends on the switch in their app.
type Slot struct {
	Person PersonID  `cbor:"1,keyasint" json:"person"`
	Duty   Duty      `cbor:"2,keyasint" json:"duty" enum:"dispatcher,duty_officer,patrol"`
	From   time.Time `cbor:"3,keyasint" json:"from"`
	Until  time.Time `cbor:"4,keyasint" json:"until"`
}

// At reports whether t lies in the slot.
func (s Slot) At(t time.Time) bool { return !t.Before(s.From) && t.Before(s.Until) }

// Equal reports whether o is the same shift.
func (s Slot) Equal(o Slot) bool {
	return s.Person == o.Person && s.Duty == o.Duty && s.From.Equal(o.From) && s.Until.Equal(o.Until)
}

// RosterPlanned replaces a post's slots that begin between From and Until. It belongs to the directory, which every
// station follows, so that an unstaffed post is noticed whichever cell it belongs to.
type RosterPlanned struct {
	Post  StationID `cbor:"1,keyasint" json:"post"`
	From  time.Time `cbor:"2,keyasint" json:"from"`
	Until time.Time `cbor:"3,keyasint" json:"until"`
	Slots []Slot    `cbor:"4,keyasint,omitempty" json:"slots"`
}

// Kind names the body's kind.
func (*RosterPlanned) Kind() Kind { return KindRosterPlanned }

func (*RosterPlanned) contents() contents { return contents{} }

func (b *RosterPlanned) owner() StationID { return b.Post }

func (b *RosterPlanned) change(d *Directory, l Line, _ Ref) {
	d.Rosters = cloned(d.Rosters)
	d.Rosters[b.Post] = plan(d.Rosters[b.Post], b, l.At)
}

func (b *RosterPlanned) check(p *problems) {
	p.stations("post", []StationID{b.Post})
	p.span("from", "until", b.From, b.Until, maxPlanned)
	p.bad(len(b.Slots) > maxSlots, "slots has %d, at most %d are taken: plan a shorter time", len(b.Slots), maxSlots)
	for k, s := range b.Slots {
		p.bad(s.Person == "", "slots.%d.person is empty", k)
		p.text("slots.person", string(s.Person), maxID)
		p.bad(!s.Duty.Valid(), "slots.%d.duty %.20q is not dispatcher, duty_officer or patrol", k, s.Duty)
		p.span("slots.from", "slots.until", s.From, s.Until, maxShift)
		p.bad(s.From.Before(b.From) || !s.From.Before(b.Until), "slots.%d begins at %s, outside of what is planned", k, s.From.UTC().Format(time.RFC3339))
	}
}

func (p *problems) span(from, until string, a, b time.Time, most time.Duration) {
	p.time(from, &a)
	p.time(until, &b)
	p.bad(!b.After(a), "%s is not after %s", until, from)
	p.bad(b.Sub(a) > most, "%s is more than %v after %s", until, most, from)
}

// plan returns the roster with the new plan; at is when that was recorded.
func plan(had []Slot, b *RosterPlanned, at time.Time) []Slot {
	out := slices.DeleteFunc(slices.Clone(had), func(s Slot) bool {
		return !s.From.Before(b.From) && s.From.Before(b.Until) || at.Sub(s.Until) > keepSlots
	})
	out = append(out, b.Slots...)
	slices.SortFunc(out, func(x, y Slot) int {
		return cmp.Or(x.From.Compare(y.From), x.Until.Compare(y.Until), cmp.Compare(x.Duty, y.Duty), cmp.Compare(x.Person, y.Person))
	})
	return slices.Compact(out)
}

// Staffed returns the directory with only those shifts in its rosters that can be worked. grants returns a person's effective
// roles with their periods; sure is false while his register may not have arrived, and his shifts stand. Shifts that were over at now stay
// as they were planned.
func (d *Directory) Staffed(now time.Time, grants func(PersonID) (held []Grant, sure bool)) *Directory {
	if d == nil {
		return nil
	}
	n := *d
	n.Rosters = make(map[StationID][]Slot, len(d.Rosters))
	for post, slots := range d.Rosters {
		var kept []Slot
		for _, s := range slots {
			if held, sure := grants(s.Person); sure && s.Until.After(now) {
				kept = append(kept, s.During(held)...)
			} else {
				kept = append(kept, s)
			}
		}
		slices.SortStableFunc(kept, func(a, b Slot) int { return a.From.Compare(b.From) })
		n.Rosters[post] = kept
	}
	return &n
}

// During returns the parts of the shift in which one of the grants suits its duty.
func (s Slot) During(held []Grant) []Slot {
	var able []Slot
	for _, g := range held {
		if s.Duty.Suits(Person{Roles: []Role{g.Role}}) {
			able = append(able, Slot{From: g.From, Until: first(g.Until, s.Until)})
		}
	}
	slices.SortFunc(able, func(a, b Slot) int { return a.From.Compare(b.From) })
	all := func(Slot) bool { return true }
	parts := uncovered(uncovered(able, s.From, s.Until, all), s.From, s.Until, all)
	for k := range parts {
		parts[k].Person, parts[k].Duty = s.Person, s.Duty
	}
	return parts
}

// Flaw is a problem in a roster.
type Flaw struct {
	What   FlawKind
	Post   StationID
	Other  StationID // DoubleBooked: the other post, if it is a different one
	Person PersonID  // DoubleBooked only
	From   time.Time
	Until  time.Time
}

// OffDuty returns the people who are on a roster, but not at t, while others of the same post are.
func (d *Directory) OffDuty(t time.Time) map[PersonID]bool {
	out := map[PersonID]bool{}
	if d == nil {
		return out
	}
	on := map[PersonID]bool{}
	for _, slots := range d.Rosters {
		if !slices.ContainsFunc(slots, func(s Slot) bool { return s.At(t) }) {
			continue
		}
		for _, s := range slots {
			out[s.Person] = true
			on[s.Person] = on[s.Person] || s.At(t)
		}
	}
	maps.DeleteFunc(out, func(p PersonID, _ bool) bool { return on[p] })
	return out
}

// FlawKind is the type of a problem.
type FlawKind string

// The problems a roster may have.
const (
	Unmanned     FlawKind = "unmanned"      // 无人值守: nobody is planned
	NoDispatcher FlawKind = "no_dispatcher" // somebody is planned, but no dispatcher
	DoubleBooked FlawKind = "twice"         // a person is planned for two duties at once
)

// Flaws returns the problems of a post's roster between from and until, sorted by time.
func (d *Directory) Flaws(post StationID, from, until time.Time) []Flaw {
	if d == nil {
		return []Flaw{{What: Unmanned, Post: post, From: from, Until: until}}
	}
	own := d.Rosters[post]
	var out []Flaw
	for _, gap := range uncovered(own, from, until, func(Slot) bool { return true }) {
		out = append(out, Flaw{What: Unmanned, Post: post, From: gap.From, Until: gap.Until})
	}
	for _, gap := range uncovered(own, from, until, func(s Slot) bool { return s.Duty == DutyDispatcher }) {
		for _, part := range uncovered(unmanned(out), gap.From, gap.Until, func(Slot) bool { return true }) {
			out = append(out, Flaw{What: NoDispatcher, Post: post, From: part.From, Until: part.Until})
		}
	}
	for other, slots := range d.Rosters {
		for k, a := range own {
			for j, b := range slots {
				if a.Person != b.Person || other == post && j <= k || !a.From.Before(b.Until) || !b.From.Before(a.Until) {
					continue
				}
				f := Flaw{What: DoubleBooked, Post: post, Person: a.Person, From: later(a.From, b.From), Until: earlier(a.Until, b.Until)}
				if other != post {
					f.Other = other
				}
				if f.From.Before(until) && from.Before(f.Until) {
					out = append(out, f)
				}
			}
		}
	}
	slices.SortFunc(out, func(a, b Flaw) int {
		return cmp.Or(a.From.Compare(b.From), a.Until.Compare(b.Until), cmp.Compare(a.What, b.What), cmp.Compare(a.Person, b.Person), cmp.Compare(a.Other, b.Other))
	})
	return out
}

// uncovered returns the gaps between from and until that no matching slot covers. slots must be sorted.
func uncovered(slots []Slot, from, until time.Time, of func(Slot) bool) []Slot {
	var gaps []Slot
	at := from
	for _, s := range slots {
		if !of(s) || !s.Until.After(at) {
			continue
		}
		if !s.From.Before(until) {
			break
		}
		if s.From.After(at) {
			gaps = append(gaps, Slot{From: at, Until: s.From})
		}
		at = s.Until
	}
	if at.Before(until) {
		gaps = append(gaps, Slot{From: at, Until: until})
	}
	return gaps
}

func unmanned(flaws []Flaw) (out []Slot) {
	for _, f := range flaws {
		if f.What == Unmanned {
			out = append(out, Slot{From: f.From, Until: f.Until})
		}
	}
	return out
}

func later(a, b time.Time) time.Time {
	if a.After(b) {
		return a
	}
	return b
}

func earlier(a, b time.Time) time.Time {
	if a.Before(b) {
		return a
	}
	return b
}
