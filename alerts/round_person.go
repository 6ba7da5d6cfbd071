package alerts

import (
	"cmp"
	"fmt"
	"iter"
	"slices"
	"strings"
	"time"
)

// A round may name who goes: whoever is on duty by a post's roster, or by turn among the people of its grid. He is assigned to its
// incident and finds it among his own work. What he is asked for is what he found there, never where he was.

// Weekday is a day of the week as the rules write it.
type Weekday string

// weekdays begin with Monday, as the week does.
var weekdays = []Weekday{"mon", "tue", "wed", "thu", "fri", "sat", "sun"}

// weekday returns the position in weekdays of a day counted from 1 January 1970, a Thursday, and its week.
func weekday(day int) (at, week int) { return (day + 3) % 7, (day + 3) / 7 }

// turn returns how many times the round came before a day; false: it does not come on that day.
func (r Round) turn(day int) (int, bool) {
	if len(r.On) == 0 {
		return day / max(1, r.Every), r.Every > 0 && day%r.Every == 0
	}
	at, week := weekday(day)
	before := 0
	for _, d := range weekdays[:at] {
		if slices.Contains(r.On, d) {
			before++
		}
	}
	return week*len(r.On) + before, slices.Contains(r.On, weekdays[at])
}

// NamesWhoGoes reports whether the round is for somebody.
func (r Round) NamesWhoGoes() bool { return r.Roster != "" || len(r.Turn) > 0 }

// isNamedRound reports whether the incident is a round that is for somebody, so that nobody else is asked to take it.
func (r *Rules) isNamedRound(i *Incident) bool {
	names := func(d Round) bool { return d.NamesWhoGoes() && strings.HasPrefix(i.Raised.Round, d.ID+"/") }
	return i.Raised.Source == FromRound && i.Level == "" && slices.ContainsFunc(r.Rounds, names)
}

// WhoGoes returns the person whose turn a due round is; empty: nobody, and a desk decides. gridOf returns the grid of a station.
func (r *Rules) WhoGoes(d DueRound, people []Person, directory *Directory, now time.Time, gridOf func(StationID) string) PersonID {
	onDuty := map[PersonID]bool{}
	if d.Roster != "" && directory != nil {
		for _, duty := range []Duty{DutyPatrol, DutyOfficer} { // who takes the calls stays at the desk
			for _, s := range directory.Rosters[d.Roster] {
				if s.Duty == duty && s.At(now) {
					onDuty[s.Person] = true
				}
			}
			if len(onDuty) > 0 {
				break
			}
		}
	}
	away := directory.OffDuty(now)
	var may []PersonID
	for _, p := range people {
		asked := onDuty[p.ID]
		if len(d.Turn) > 0 {
			asked = p.Has(d.Turn...) && !away[p.ID] && (slices.Contains(p.Grids, d.Grid) || gridOf(p.Home) == d.Grid)
		}
		if asked && r.MayBeAssigned(d.Category, p.Roles) {
			may = append(may, p.ID)
		}
	}
	if len(may) == 0 {
		return ""
	}
	slices.SortFunc(may, func(a, b PersonID) int { return cmp.Compare(a, b) })
	return may[d.Nth%len(may)]
}

// awaitsWhoGoes reports whether a station may assign somebody to the incident by itself: to a round, once.
func (i *Incident) awaitsWhoGoes() bool { return i.Raised.Source == FromRound && len(i.Assigned) == 0 }

// AwaitsWhoGoes reports whether nobody was sent to a round yet, nor goes by himself.
func (i *Incident) AwaitsWhoGoes() bool {
	return i.awaitsWhoGoes() && !i.Status.Closed() && !i.working() && !i.HasLine(func(l *Line) bool {
		return l.Event.Kind == KindAssigned && l.Event.Actor == "" // refused once: a desk decides
	})
}

// OpenOnRound returns what an auxiliary officer sees of other incidents while round is his: the small matters that its village knows
// of and that are still open, each as its card, with the report for as long as the village reads it.
func OpenOnRound(r *Rules, t *Territory, who Subject, round *Incident, open iter.Seq[*Incident]) (out []Shown) {
	village := t.VillageOf(round.Raised.Place)
	his := round.lastAssignment(who.Person) != nil && round.InHand(who.Person) && who.Within(round.Raised.Place).Has(AuxiliaryPolice)
	if round.Raised.Source != FromRound || round.Status.Closed() || village == "" || !his {
		return nil
	}
	for i := range open {
		small := len(i.Waves) == 0 && i.Raised.Source != FromRound && !i.IsProposal() && r.villageKnows(i)
		if small && !i.Status.Closed() && t.VillageOf(i.Raised.Place) == village {
			s := r.shownAs(classCard, who, i)
			if r.offered(i) {
				s.Mine = &ShownMine{Note: i.Raised.Note}
			}
			out = append(out, s)
		}
	}
	return out
}

func (p *problems) whoGoes(r *Rules, at string, round Round) {
	for _, d := range round.On {
		p.refuse(!slices.Contains(weekdays, d), "“"+string(d)+"”不是星期几。周一到周日依次写作 mon、tue、wed、thu、fri、sat、sun",
			"%s.on: %.20q is no day; write %s", at, d, join(weekdays))
	}
	for k, d := range round.On {
		p.refuse(slices.Contains(round.On[:k], d), "同一天写了两次，请只保留一处",
			"%s.on: %s is there twice", at, d)
	}
	p.refuse(len(round.On) > 0 && round.Every != 0, "“每隔几天”和“每周哪几天”只能填一项",
		"%s: give every (days between) or on (days of the week), not both", at)
	p.refuse(round.Roster != "" && len(round.Turn) > 0, "由值班人员去，还是由网格里的人员轮流去，只能选一种",
		"%s: give roster (who is on duty there) or turn (roles of the grid, by turn), not both", at)
	p.text(at+".roster", string(round.Roster), maxID)
	for _, role := range round.Turn {
		_, known := r.ShippedRole(role)
		p.refuse(!known, "其中有已删除的部门或角色，请取消勾选",
			"%s.turn: there is no role %q", at, role)
		p.refuse(known && !r.MayBeAssigned(round.Category, r.countsAs(role)), "其中有人员不能办理所选类别，请取消勾选",
			"%s.turn: %s may not handle %s; there are %s", at, role, round.Category, join(r.HandlerRoles(round.Category)))
	}
	p.refuse(round.NamesWhoGoes() && r.Categories[round.Category].Test, "通信测试会通知所有人，不用指定由谁去",
		"%s: a communication test calls everybody; leave out roster and turn", at)
}

// Describe says when a round comes and who goes, in a line.
func (r Round) Describe() string {
	text := fmt.Sprintf("every %d days", r.Every)
	if r.Every == 1 {
		text = "every day"
	}
	if len(r.On) > 0 {
		text = "on " + join(r.On)
	}
	place := r.Grid
	switch {
	case r.PerGrid:
		place = "each grid of " + r.Township
	case r.Township != "":
		place = "each village of " + r.Township
	}
	text += fmt.Sprintf(" at %02d:%02d in %s", int(r.At.Hours()), int(r.At.Minutes())%60, place)
	switch {
	case r.Roster != "":
		text += ", by whoever is on duty at " + string(r.Roster)
	case len(r.Turn) > 0:
		text += ", by turn: " + join(r.Turn)
	}
	return text
}
