package people

import (
	"maps"
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// endOfTime stands for a role that never ends.
var endOfTime = time.Unix(1<<40, 0)

// No change of people brings the day nearer from which the county has no admin. The station that takes the change checks it,
// since the record has only hashes of the registers. Two posts that are cut off from each other can still each remove one of
// two admins; InviteFirstAdmin repairs that.

func (r *Registry) isAdmin(id alerts.PersonID) bool {
	p, _ := r.current.Load().person(id)
	return p.Has(alerts.Admin)
}

// keepsAdminLocked refuses the next version of a register with api.ErrLastAdmin. The caller holds changeMu.
func (r *Registry) keepsAdminLocked(changes []api.PersonChange, next register, set alerts.RegisterSet) error {
	if !slices.ContainsFunc(changes, func(c api.PersonChange) bool { return (c.Remove || c.Grants != nil) && r.isAdmin(c.ID) }) {
		return nil
	}
	next.set, next.at = set, endOfTime
	next.sort()
	return r.keepsAdmin(func(p *snapshot) { p.registers[set.Station] = &next })
}

// keepsAdminAfterLocked refuses a revocation with api.ErrLastAdmin. The caller holds changeMu.
func (r *Registry) keepsAdminAfterLocked(e alerts.AccessEnded) error {
	return r.keepsAdmin(func(p *snapshot) {
		p.endings[e.Person] = append(slices.Clip(p.endings[e.Person]), alerts.Ending{AccessEnded: e})
	})
}

func (r *Registry) keepsAdmin(change func(*snapshot)) error {
	people, now, rules := r.expected(), r.peer.Now(), r.county.Rules()
	before := people.adminsUntil(now, rules)
	change(people)
	if people.adminsUntil(now, rules).Before(before) {
		return api.ErrLastAdmin
	}
	return nil
}

// expected returns a copy of the registers and revocations as they will be when the pending changes are recorded.
func (r *Registry) expected() *snapshot {
	pending := r.peer.PendingOf(r.peer.HomeCell()) // first: what is recorded meanwhile is in the rebuild
	r.rebuild()
	now := r.current.Load()
	p := &snapshot{registers: maps.Clone(now.registers), endings: maps.Clone(now.endings), lifts: now.lifts}
	for _, e := range pending {
		set, ok := e.Body.(*alerts.RegisterSet)
		if kind, _ := r.keyring.Kind(e.Station); !ok || !kind.Trusted() {
			continue
		}
		if used := p.registers[set.Station]; used != nil && used.set.Version >= set.Version {
			continue
		}
		if reg, _ := r.read(*set, e.At); reg != nil {
			p.registers[set.Station] = reg
		}
	}
	return p
}

// adminsUntil returns when the role of the last of today's admins ends; zero if there is none.
func (p *snapshot) adminsUntil(now time.Time, rules *alerts.Rules) (until time.Time) {
	for _, reg := range p.registers {
		for _, m := range reg.members.People {
			for _, g := range rules.Effective(p.inForce(reg, m, now)) {
				if g.Until.IsZero() {
					g.Until = endOfTime
				}
				if g.Role == alerts.Admin && g.Until.After(until) && !p.movedOn(reg, m.ID) {
					until = g.Until
				}
			}
		}
	}
	return until
}

// movedOn reports whether a later register than reg lists the person too.
func (p *snapshot) movedOn(reg *register, who alerts.PersonID) bool {
	for _, other := range p.registers {
		if _, listed := other.member(who); listed && other.at.After(reg.at) {
			return true
		}
	}
	return false
}
