package alerts

import (
	"cmp"
	"fmt"
	"slices"
	"time"
)

// All the people of a village who settle small matters may see and take one from the start. It is asked of them tier by tier,
// so that nobody waits for somebody else. Who is asked follows from the incident and the time alone: no event says so, and a
// phone without a link knows it too.

// VillageTier is one tier of a village's people.
type VillageTier struct {
	Tell   []Role        `yaml:"tell"`
	Within time.Duration `yaml:"within"` // time until the next tier is asked; the last one's ends with the clock answer
}

// maxTiers is more than a village has kinds of people to ask one after the other.
const maxTiers = 6

// Villagers returns the roles of all tiers.
func (t Template) Villagers() (out []Role) {
	for _, tier := range t.Village {
		out = append(out, tier.Tell...)
	}
	return out
}

// VillageTime returns how long the village has to take an incident of the category, at its usual grade; 0: no limit.
func (r *Rules) VillageTime(c Category) time.Duration {
	return cmp.Or(c.Clocks.Answer, r.Clocked[c.Grade].Answer)
}

// VillageTurn is a tier's turn to take an incident.
type VillageTurn struct {
	Roles  []Role
	Person PersonID     // alone: the mediator whom the reporter chose
	Street *StreetFound // of the informants only this street's are asked; nil: all
	At     time.Time
	First  bool // the village was told of it then; every other turn follows one in which nobody took it
}

// VillageTurns returns whose turn it was, and will be if nobody takes the incident, in order of time.
func (r *Rules) VillageTurns(i *Incident) (out []VillageTurn) {
	if !r.villageKnows(i) || len(i.Log) == 0 || r.isNamedRound(i) {
		return nil
	}
	level, from := r.Categories[i.Raised.Category].Level, 0
	for k, l := range i.Log {
		b, ok := l.Event.Body.(*LevelChanged)
		if !ok || !l.Verdict.Accepted() {
			continue
		}
		if level == LevelVillage {
			out = append(out, r.turnsOf(i, i.Log[from:k], l.At)...)
		}
		level, from = b.Level, k
	}
	if level == LevelVillage {
		out = append(out, r.turnsOf(i, i.Log[from:], time.Time{})...)
	}
	return out
}

// turnsOf returns the turns in one period of the village's. until is its end; zero: it lasts.
func (r *Rules) turnsOf(i *Incident, period []Line, until time.Time) (out []VillageTurn) {
	at := r.toldSince(i, period)
	if at.IsZero() {
		return nil
	}
	if limit := r.limits(i).Answer; limit > 0 {
		until = first(until, at.Add(limit))
	}
	for k := range period {
		if endsTurns(period, k) {
			until = first(until, period[k].At)
			break
		}
	}
	tiers := r.tiersFor(i)
	if len(tiers) == 0 {
		return nil
	}
	if who := r.chosen(i); who != "" {
		out = append(out, VillageTurn{Roles: []Role{Mediator}, Person: who, At: at, First: true})
		at = at.Add(tiers[0].Within)
	} else if k := slices.IndexFunc(period, endsChoice); k >= 0 { // the first tier has its full time after him
		at = later(at, earlier(period[k].At, at.Add(tiers[0].Within)))
	}
	street := r.askedStreet(i)
	if street != nil {
		tiers = withStreetTier(tiers, r.limits(i).Answer)
	}
	for _, tier := range tiers {
		if len(out) > 0 && !until.IsZero() && !at.Before(until) {
			break
		}
		turn := VillageTurn{Roles: tier.Tell, At: at, First: len(out) == 0}
		if slices.Contains(tier.Tell, Informant) {
			turn.Street = street
		}
		out, at = append(out, turn), at.Add(tier.Within)
	}
	return out
}

// endsChoice reports whether the line says that the chosen mediator has left.
func endsChoice(l Line) bool {
	b, ok := l.Event.Body.(*Relieved)
	return ok && b.Question != "" && l.Verdict.Accepted()
}

// endsTurns reports whether nobody else is asked after line k: somebody took the incident, gave it back or ended it. Who took
// it by mistake and went back on it, or has left, did not take it.
func endsTurns(period []Line, k int) bool {
	l := period[k]
	if !l.Verdict.Accepted() {
		return false
	}
	who := l.Event.Actor
	switch b := l.Event.Body.(type) {
	case *Assigned:
		who = b.Person
	case *Responded:
		if !(Answer{Step: b.Step}).Coming() {
			return false
		}
	case *Registered:
		return b.Void
	case *Feedback, *Stepped, *Returned, *WaveCalled, *Resolved, *Cancelled, *Merged:
		return true
	default:
		return false
	}
	return !slices.ContainsFunc(period[k+1:], func(m Line) bool {
		if b := reliefOfWork(&m); b != nil {
			return b.Person == who
		}
		b, ok := m.Event.Body.(*Responded)
		return ok && m.Verdict.Accepted() && m.Event.Actor == who && !(Answer{Step: b.Step}).Coming()
	})
}

// toldSince returns when the village was told in a period that began with the report or a change of level: at once, or when
// the last question was answered that may leave the incident to the post. A correction tells it anew. Zero: never.
func (r *Rules) toldSince(i *Incident, period []Line) time.Time {
	open := map[string]bool{}
	if period[0].Event.Kind != KindLevelChanged {
		for _, q := range r.Categories[i.Raised.Category].Asks {
			if len(q.Post) > 0 {
				open[q.ID] = true
			}
		}
	}
	for _, l := range period {
		if b, ok := l.Event.Body.(*Asked); ok && l.Verdict.Accepted() {
			for q := range b.Answers {
				delete(open, q)
			}
		}
		if len(open) == 0 {
			return later(l.At, lastCorrection(period).At)
		}
	}
	return time.Time{}
}

// village refuses tiers of whom one would never be asked, or could not finish what it takes.
func (p *problems) village(r *Rules, id string, c Category) {
	at := "categories." + id + ".village"
	p.refuse(len(c.Village) > maxTiers, fmt.Sprintf("村里逐级通知最多只能有 %d 级", maxTiers),
		"%s: %d tiers, at most %d", at, len(c.Village), maxTiers)
	var all time.Duration
	var told []Role
	for k, tier := range c.Village {
		p.refuse(len(tier.Tell) == 0, "村里逐级通知的每一级都要写明通知谁",
			"%s.%d.tell: name the roles that are asked", at, k)
		for _, role := range tier.Tell {
			p.refuse(slices.Contains(told, role), "村里逐级通知时，"+r.RoleName(role).Zh+"出现了两次，请只保留一处",
				"%s.%d.tell: %s is there twice", at, k, role)
			p.refuse(len(c.Handles) > 0 && !hasAnyRole(r.countsAs(role), c.Handles), "村里逐级通知会通知"+r.RoleName(role).Zh+"，所以可以办理的人员里也要有，否则接了办不完",
				"%s.%d.tell: %s is not in handles, so whoever takes an incident could not finish it", at, k, role)
			told = append(told, role)
		}
		if k == len(c.Village)-1 {
			p.refuse(tier.Within != 0, "村里逐级通知的最后一级一直等到应答时限，不用写等多久",
				"%s.%d.within: the last tier has until the clock answer: leave it out, or name who is asked next", at, k)
			break
		}
		p.refuse(tier.Within <= 0, "村里逐级通知时，除最后一级外都要写明等多久再通知下一级，如 1小时",
			"%s.%d.within: %v leaves nobody time to take it: write how long they are asked before the next, 1h for example", at, k, tier.Within)
		all += max(0, tier.Within)
	}
	if p.chooses(r, id, c) > 0 && len(c.Village) > 0 {
		all += c.Village[0].Within
	}
	limit := r.VillageTime(c)
	p.refuse(limit > 0 && all >= limit, "这个类别先在村里逐级通知，所需时间已超过应答时限。请加长本类别或所属级别的应答时限",
		"%s: the tiers before the last take %v, but what nobody takes goes to the township after %v, the clock answer: shorten within, or lengthen the clock", at, all, limit)
}
