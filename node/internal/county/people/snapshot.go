package people

import (
	"cmp"
	"maps"
	"slices"
	"sync"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/internal/host/monitor"
)

// snapshot is everybody at one moment. It is immutable.
type snapshot struct {
	from          sources
	all           []alerts.Person
	byID          map[alerts.PersonID]int
	registers     map[alerts.StationID]*register // in use here
	endings       map[alerts.PersonID][]alerts.Ending
	lifts         map[alerts.Hash]lift // by revocation
	missing       []registerPart       // in force, but not here yet
	incomplete    bool                 // a missing part contains roles
	nextChange    time.Time            // when a role begins or ends next; zero if none does
	unknown       map[alerts.Role]int  // roles that the rules in force here do not have, and how many people have them
	phones        func() *phoneBook    // built when it is first needed, like the following
	groups        func() *Groups
	ofDepartments func() []alerts.Person
	byName        func() map[string][]int // indexes of all, by alerts.NameKey
}

// sources are the versions that a snapshot was built from. Each is replaced when it changes.
type sources struct {
	directory *alerts.Directory
	territory *alerts.Territory
	rules     *alerts.Rules
}

func (p *snapshot) person(id alerts.PersonID) (alerts.Person, bool) {
	k, ok := p.byID[id]
	if !ok {
		return alerts.Person{}, false
	}
	return p.all[k], true
}

// fill computes the list of people with their roles at this moment.
func (p *snapshot) fill(now time.Time, territory *alerts.Territory, rules *alerts.Rules) {
	p.phones, p.groups = sync.OnceValue(p.newPhoneBook), sync.OnceValue(p.newGroups)
	p.ofDepartments = sync.OnceValue(func() []alerts.Person { return alerts.OfDepartments(p.all) })
	p.byName = sync.OnceValue(p.indexNames)
	count, grids := 0, gridsWithin(cmp.Or(territory, &alerts.Territory{}))
	for _, reg := range p.registers {
		count += len(reg.members.People)
	}
	p.all, p.byID = make([]alerts.Person, 0, count), make(map[alerts.PersonID]int, count)
	for _, station := range slices.Sorted(maps.Keys(p.registers)) {
		reg := p.registers[station]
		for _, m := range reg.members.People {
			one := alerts.Person{ID: m.ID, Name: reg.contact(m.ID).Name, Home: station, Skills: m.Skills}
			held := p.inForce(reg, m, now)
			p.noteUnknown(held, rules)
			in := rules.Effective(held)
			for _, g := range in {
				if !slices.Contains(one.Roles, g.Role) {
					one.Roles = append(one.Roles, g.Role)
				}
				for _, area := range responsibleFor(g, grids) {
					if !slices.Contains(one.Grids, area) {
						one.Grids = append(one.Grids, area)
					}
				}
			}
			one.Bounds = alerts.BoundsOf(in, territory)
			if k, twice := p.byID[m.ID]; twice { // while a person moves between registers, the later decision counts
				if reg.at.After(p.registers[p.all[k].Home].at) {
					p.all[k] = one
				}
				continue
			}
			p.byID[m.ID] = len(p.all)
			p.all = append(p.all, one)
		}
	}
	alerts.CoverVillages(p.all)
}

// gridsWithin returns, for each grid and village, itself and the grids in it.
func gridsWithin(t *alerts.Territory) map[string][]string {
	within := map[string][]string{}
	for _, a := range t.Areas {
		if a.Kind != alerts.AreaGrid && a.Kind != alerts.AreaVillage {
			continue
		}
		within[a.ID] = append(within[a.ID], a.ID)
		if up := t.Area(a.Parent); up != nil && up.Kind == alerts.AreaVillage {
			within[up.ID] = append(within[up.ID], a.ID)
		}
	}
	return within
}

// responsibleFor returns the areas that a grant makes a person's own. Those who serve villages from a post or an office have
// the villages and grids that they were given; a township only limits their role.
func responsibleFor(g alerts.Grant, grids map[string][]string) []string {
	switch g.Role {
	case alerts.GridWorker, alerts.GridLeader:
		if g.Area != "" {
			return append([]string{g.Area}, grids[g.Area]...)
		}
	case alerts.AuxiliaryPolice, alerts.Mediator, alerts.DepartmentDesk, alerts.CourtLiaison:
		return grids[g.Area]
	}
	return nil
}

// noteUnknown counts people with a role that the rules here do not have: those of this station may be older than the register.
func (p *snapshot) noteUnknown(held []alerts.Grant, rules *alerts.Rules) {
	for _, g := range held {
		if _, known := rules.ShippedRole(g.Role); known {
			continue
		}
		if p.unknown == nil {
			p.unknown = map[alerts.Role]int{}
		}
		p.unknown[g.Role]++
	}
}

// unknownRoles says who has a role that counts for nothing here.
func (p *snapshot) unknownRoles() (out []monitor.Trouble) {
	for _, role := range slices.Sorted(maps.Keys(p.unknown)) {
		out = append(out, monitor.Troublef("role_unknown", "有人的角色不在现行规则里，只有这个角色的人登录不了。有 %d 人的角色是 %s。请在“人员”页给他们换一个角色，或在规则的 roles: 下添加它。",
			"%d people have the role %s, which the rules in force here do not have: here it allows nothing, and whoever has no other role cannot sign in; add it under roles: in the rules, or give these people another", p.unknown[role], role))
	}
	return out
}

// inForce returns the grants that are valid now, and notes when that changes.
func (p *snapshot) inForce(reg *register, m alerts.Member, now time.Time) (out []alerts.Grant) {
	for _, g := range m.Grants {
		for _, t := range []time.Time{g.From, g.Until} {
			if t.After(now) && (p.nextChange.IsZero() || t.Before(p.nextChange)) {
				p.nextChange = t
			}
		}
		if g.At(now) && !p.ended(reg, m.ID, g.Role) {
			out = append(out, g)
		}
	}
	return out
}

// ended reports whether a role was revoked and not given back by the register in use.
func (p *snapshot) ended(reg *register, who alerts.PersonID, role alerts.Role) bool {
	return slices.ContainsFunc(p.endings[who], func(e alerts.Ending) bool {
		return p.stands(e, reg) && (e.Whole() || slices.Contains(e.Roles, role))
	})
}

// lift says which register gave back what a revocation took, and when.
type lift struct {
	by alerts.StationID
	at time.Time
}

func liftsOf(d *alerts.Directory) map[alerts.Hash]lift {
	lifts := map[alerts.Hash]lift{}
	if !slices.ContainsFunc(d.Endings, func(e alerts.Ending) bool { return e.Lifted > 0 }) {
		return lifts
	}
	for k := range slices.Backward(d.Log) { // the first lift counts
		l := &d.Log[k]
		if set, ok := l.Event.Body.(*alerts.RegisterSet); ok && l.Verdict.Accepted() {
			for _, ending := range set.Lifts {
				lifts[ending] = lift{set.Station, l.At}
			}
		}
	}
	return lifts
}

// stands reports whether a revocation applies to somebody in reg. Each register counts its own versions, so for a person who has
// moved the time of recording decides.
func (p *snapshot) stands(e alerts.Ending, reg *register) bool {
	if l, lifted := p.lifts[e.Ref.Event]; lifted && e.Lifted > 0 && l.by != reg.set.Station {
		return reg.at.Before(l.at)
	}
	return e.Stands(reg.set.Version)
}
