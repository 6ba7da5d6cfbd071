package people

import (
	"slices"
	"strings"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// Staff returns what this station knows of the county's people at now. That somebody is missing counts only if it has every
// register in force and follows the home cell's record without lag.
func (r *Registry) Staff(now time.Time) alerts.Staff {
	people, d := r.current.Load(), r.peer.Directory()
	home, _ := r.peer.Status(r.peer.HomeCell())
	whole := people.hasAll(d) && home.Depth >= 0 && home.Lag == 0
	return alerts.Staff{
		Behind: !whole || r.county.UnreadableRules(),
		Roles: func(id alerts.PersonID) (roles []alerts.Role, sure bool) {
			held, sure := people.grantsOf(id, d, r.county.Rules(), whole)
			for _, g := range held {
				if g.At(now) {
					roles = append(roles, g.Role)
				}
			}
			return roles, sure
		},
		Serves: func(department alerts.Role, at alerts.Place) bool {
			if !r.county.Rules().IsDepartment(department) {
				return true // Behind says whether that counts
			}
			return !whole || slices.ContainsFunc(people.ofDepartments(), func(p alerts.Person) bool { return p.Serves(department, at) })
		},
	}
}

// hasAll reports whether every register in force is in use.
func (p *snapshot) hasAll(d *alerts.Directory) bool {
	if d != nil {
		for station := range d.Registers {
			if !p.inUse(station, d) {
				return false
			}
		}
	}
	return !p.incomplete
}

// inUse reports whether a station's register in force is the one in use.
func (p *snapshot) inUse(station alerts.StationID, d *alerts.Directory) bool {
	reg := p.registers[station]
	return reg != nil && (d == nil || reg.set.Version == d.Registers[station].Version)
}

// grantsOf returns a person's effective grants that were not ended. sure is false while his register in force has not arrived;
// for somebody whom no register lists, it is whole.
func (p *snapshot) grantsOf(id alerts.PersonID, d *alerts.Directory, rules *alerts.Rules, whole bool) (held []alerts.Grant, sure bool) {
	who, known := p.person(id)
	if !known {
		_, isAlias := id.HiddenIn()
		unlisted := isAlias || id.Resident() || id.IsInput() || strings.HasPrefix(string(id), string(api.KioskPerson("")))
		return nil, whole && !unlisted
	}
	reg := p.registers[who.Home]
	m, _ := reg.member(id)
	held = slices.DeleteFunc(slices.Clone(m.Grants), func(g alerts.Grant) bool { return p.ended(reg, id, g.Role) })
	return rules.Effective(held), p.inUse(who.Home, d)
}

// staffedDirectory is the directory without the shifts of those who have left, and what it was computed from.
type staffedDirectory struct {
	recorded, staffed *alerts.Directory
	people            *snapshot
}

// Directory returns the recorded directory, with only those shifts in its rosters that can be worked.
func (r *Registry) Directory() *alerts.Directory {
	d, people := r.peer.Directory(), r.current.Load()
	if c := r.staffed.Load(); c != nil && c.recorded == d && c.people == people {
		return c.staffed
	}
	rules, whole := r.county.Rules(), people.hasAll(d)
	staffed := d.Staffed(r.peer.Now(), func(id alerts.PersonID) ([]alerts.Grant, bool) { return people.grantsOf(id, d, rules, whole) })
	r.staffed.Store(&staffedDirectory{d, staffed, people})
	return staffed
}
