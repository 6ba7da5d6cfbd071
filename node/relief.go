package node

import (
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// reliefInterval is how often open incidents are checked for people who have left. A relief must be due twice in a row: a
// person who moves is in neither register for a moment at a station that learns of the two changes out of order.
const reliefInterval = 5 * time.Second

// reliever frees open incidents of people and departments that can no longer deal with them. Only posts and centres do so,
// the record's leader first.
type reliever struct {
	n       *Node
	turns   *turns
	checked time.Time
	due     map[alerts.Hash]bool // at the latest check

	// While a station is below alerts.FormatRelief: the incidents whose record still counts somebody who has left.
	unrelieved map[alerts.IncidentID]bool
	staff      alerts.Staff
}

func newReliever(n *Node) *reliever { return &reliever{n: n, turns: newTurns(n)} }

// step makes the reliefs that are due. The scheduler calls it every tick.
func (r *reliever) step() {
	n := r.n
	if !n.identity.Kind.Trusted() || time.Since(r.checked) < reliefInterval {
		return
	}
	r.checked = time.Now()
	defer r.turns.endRound()
	before := r.due
	r.due, r.unrelieved = map[alerts.Hash]bool{}, map[alerts.IncidentID]bool{}
	now, agreed := n.peer.AgreedTime() // one wrong clock must not end everybody's roles
	if !agreed {
		return
	}
	r.staff = n.staff(now)
	cells, understood := n.peer.Cells(), n.Understands(alerts.FormatRelief)
	for _, i := range n.view.open() {
		if !slices.Contains(cells, i.Cell) {
			continue
		}
		for _, e := range r.dueIn(i, understood, now) {
			key := sha256.Sum256(fmt.Append(nil, e.Incident, e.Client, e.Body))
			r.due[key] = true
			if before[key] && r.turns.isOurs(e.Cell, key) {
				r.make(e)
			}
		}
	}
}

func (r *reliever) dueIn(i *alerts.Incident, understood bool, now time.Time) []alerts.Event {
	if understood {
		return r.n.Rules().Reliefs(i, r.staff, now)
	}
	rest, tell := r.n.Rules().ReliefForOlder(i, r.staff)
	if rest != i {
		r.unrelieved[i.ID] = true
	}
	if tell == nil {
		return nil
	}
	return []alerts.Event{*tell}
}

func (r *reliever) make(e alerts.Event) {
	r.n.eventMu.Lock()
	defer r.n.eventMu.Unlock()
	e.Prev = newestHeads(e.Prev)
	if _, err := r.n.makeLocked(e); err != nil {
		r.n.log.Info("incident not freed of somebody who has left", zap.String("incident", string(e.Incident)), zap.Error(err))
	}
}

// open returns the open incidents without those who have left, also where the record cannot say so yet: whom to call next is
// decided on them.
func (r *reliever) open() []*alerts.Incident {
	open := r.n.view.open()
	for k, i := range open {
		if r.unrelieved[i.ID] {
			open[k], _ = r.n.Rules().ReliefForOlder(i, r.staff)
		}
	}
	return open
}

// recordedShort reports whether a leader would find the alarm short of responders, which open shows as short.
func (r *reliever) recordedShort(id alerts.IncidentID) bool {
	if !r.unrelieved[id] {
		return true
	}
	i, ok := r.n.view.incident(id)
	return ok && i.Short()
}

// staff returns what this station knows of the county's people at now. That somebody is missing counts only if it has every
// register in force and follows the home cell's record without lag.
func (n *Node) staff(now time.Time) alerts.Staff {
	people, d := n.registry.current.Load(), n.peer.Directory()
	home, _ := n.peer.Status(n.peer.HomeCell())
	whole := people.hasAll(d) && home.Depth >= 0 && home.Lag == 0
	var departments []alerts.Person // found on demand, in one pass over the county
	return alerts.Staff{
		Behind: !whole || n.countyConfig.rules.Load().fault != nil,
		Roles: func(id alerts.PersonID) (roles []alerts.Role, sure bool) {
			held, sure := people.grantsOf(id, d, n.Rules(), whole)
			for _, g := range held {
				if g.At(now) {
					roles = append(roles, g.Role)
				}
			}
			return roles, sure
		},
		Serves: func(department alerts.Role, at alerts.Place) bool {
			if !n.Rules().IsDepartment(department) {
				return true // Behind says whether that counts
			}
			if departments == nil {
				departments = alerts.OfDepartments(people.all)
			}
			return !whole || slices.ContainsFunc(departments, func(p alerts.Person) bool { return p.Serves(department, at) })
		},
	}
}

// hasAll reports whether every register in force is in use.
func (p *peopleSnapshot) hasAll(d *alerts.Directory) bool {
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
func (p *peopleSnapshot) inUse(station alerts.StationID, d *alerts.Directory) bool {
	reg := p.registers[station]
	return reg != nil && (d == nil || reg.set.Version == d.Registers[station].Version)
}

// grantsOf returns a person's effective grants that were not ended. sure is false while his register in force has not arrived;
// for somebody whom no register lists, it is whole.
func (p *peopleSnapshot) grantsOf(id alerts.PersonID, d *alerts.Directory, rules *alerts.Rules, whole bool) (held []alerts.Grant, sure bool) {
	who, known := p.person(id)
	if !known {
		return nil, whole && !id.Resident() && !strings.HasPrefix(string(id), string(api.KioskPerson("")))
	}
	reg := p.registers[who.Home]
	m, _ := reg.member(id)
	held = slices.DeleteFunc(slices.Clone(m.Grants), func(g alerts.Grant) bool { return p.ended(reg, id, g.Role) })
	return rules.Effective(held), p.inUse(who.Home, d)
}

// staffedDirectory is the directory without the shifts of those who have left, and what it was computed from.
type staffedDirectory struct {
	recorded, staffed *alerts.Directory
	people            *peopleSnapshot
}

// Directory implements web.Station. Its rosters have only the shifts that can be worked.
func (n *Node) Directory() *alerts.Directory {
	d, people := n.peer.Directory(), n.registry.current.Load()
	if c := n.registry.staffed.Load(); c != nil && c.recorded == d && c.people == people {
		return c.staffed
	}
	rules, whole := n.Rules(), people.hasAll(d)
	staffed := d.Staffed(n.peer.Now(), func(id alerts.PersonID) ([]alerts.Grant, bool) { return people.grantsOf(id, d, rules, whole) })
	n.registry.staffed.Store(&staffedDirectory{d, staffed, people})
	return staffed
}
