package node

import (
	"maps"
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// No change of people brings the day nearer from which the county has no admin. The station that takes the change checks it,
// since the record has only hashes of the registers. Two posts that are cut off from each other can still each remove one of
// two admins; InviteFirstAdmin repairs that.

func (n *Node) isAdmin(id alerts.PersonID) bool {
	p, _ := n.registry.current.Load().person(id)
	return p.Has(alerts.Admin)
}

// keepsAdminLocked refuses the next version of a register with api.ErrLastAdmin. The caller holds changeMu.
func (n *Node) keepsAdminLocked(changes []api.PersonChange, next register, set alerts.RegisterSet) error {
	if !slices.ContainsFunc(changes, func(c api.PersonChange) bool { return (c.Remove || c.Grants != nil) && n.isAdmin(c.ID) }) {
		return nil
	}
	next.set, next.at = set, endOfTime
	next.sort()
	return n.keepsAdmin(func(p *peopleSnapshot) { p.registers[set.Station] = &next })
}

// keepsAdminAfterLocked refuses a revocation with api.ErrLastAdmin. The caller holds changeMu.
func (n *Node) keepsAdminAfterLocked(e alerts.AccessEnded) error {
	return n.keepsAdmin(func(p *peopleSnapshot) {
		p.endings[e.Person] = append(slices.Clip(p.endings[e.Person]), alerts.Ending{AccessEnded: e})
	})
}

func (n *Node) keepsAdmin(change func(*peopleSnapshot)) error {
	people, now, rules := n.registry.expected(), n.peer.Now(), n.Rules()
	before := people.adminsUntil(now, rules)
	change(people)
	if people.adminsUntil(now, rules).Before(before) {
		return api.ErrLastAdmin
	}
	return nil
}

// expected returns a copy of the registers and revocations as they will be when the pending changes are recorded.
func (r *registry) expected() *peopleSnapshot {
	pending := r.n.peer.PendingOf(r.n.peer.HomeCell()) // first: what is recorded meanwhile is in the rebuild
	r.rebuild()
	now := r.current.Load()
	p := &peopleSnapshot{registers: maps.Clone(now.registers), endings: maps.Clone(now.endings)}
	for _, e := range pending {
		set, ok := e.Body.(*alerts.RegisterSet)
		if kind, _ := r.n.keyring.Kind(e.Station); !ok || !kind.Trusted() {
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
func (p *peopleSnapshot) adminsUntil(now time.Time, rules *alerts.Rules) (until time.Time) {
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
func (p *peopleSnapshot) movedOn(reg *register, who alerts.PersonID) bool {
	for _, other := range p.registers {
		if _, listed := other.member(who); listed && other.at.After(reg.at) {
			return true
		}
	}
	return false
}
