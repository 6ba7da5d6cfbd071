package people

import (
	"slices"

	"hivemesh/alerts"
)

// Groups is everybody who has a role, arranged so that those near a place can be found without looking at the others. It
// belongs to one moment, and must not be changed.
type Groups struct {
	Homes  []Home
	Kinds  []Kind
	byGrid map[string][]alerts.PersonID
	of     *snapshot
}

// Kind is roles and skills that somebody has.
type Kind struct {
	Roles  []alerts.Role
	Skills []string
}

func (k Kind) fits(who *alerts.Person) bool {
	return slices.Equal(k.Roles, who.Roles) && slices.Equal(k.Skills, who.Skills)
}

// Home is the people of one register.
type Home struct {
	Station alerts.StationID // it may have been replaced since
	Alike   []Alike
}

// Alike is people of one home and one kind.
type Alike struct {
	Kind   int             // in Groups.Kinds
	Lowest alerts.PersonID // of their ids
	People []*alerts.Person
}

// Groups returns the people of Listed who have a role.
func (r *Registry) Groups() *Groups { return r.current.Load().groups() }

// Person returns one of them, or nil.
func (g *Groups) Person(id alerts.PersonID) *alerts.Person {
	if k, ok := g.of.byID[id]; ok && len(g.of.all[k].Roles) > 0 {
		return &g.of.all[k]
	}
	return nil
}

// OfGrid returns those whom a role makes responsible for an area. The list must not be changed.
func (g *Groups) OfGrid(area string) []alerts.PersonID { return g.byGrid[area] }

func (p *snapshot) newGroups() *Groups {
	g, places := &Groups{byGrid: map[string][]alerts.PersonID{}, of: p}, map[alerts.StationID]int{}
	for k := range p.all {
		who := &p.all[k]
		if len(who.Roles) == 0 {
			continue
		}
		at, known := places[who.Home]
		if !known {
			at, places[who.Home] = len(g.Homes), len(g.Homes)
			g.Homes = append(g.Homes, Home{Station: who.Home})
		}
		g.add(&g.Homes[at], who)
		for _, area := range who.Grids {
			g.byGrid[area] = append(g.byGrid[area], who.ID)
		}
	}
	return g
}

func (g *Groups) add(h *Home, who *alerts.Person) {
	for k := range h.Alike {
		if a := &h.Alike[k]; g.Kinds[a.Kind].fits(who) {
			a.Lowest, a.People = min(a.Lowest, who.ID), append(a.People, who)
			return
		}
	}
	kind := slices.IndexFunc(g.Kinds, func(k Kind) bool { return k.fits(who) })
	if kind < 0 {
		kind, g.Kinds = len(g.Kinds), append(g.Kinds, Kind{who.Roles, who.Skills})
	}
	h.Alike = append(h.Alike, Alike{Kind: kind, Lowest: who.ID, People: []*alerts.Person{who}})
}
