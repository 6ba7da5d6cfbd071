package alerts

import (
	"slices"
	"time"
)

// Grant is a role given to a person, optionally for one area and a limited time.
type Grant struct {
	Role  Role      `cbor:"1,keyasint" json:"role"`
	Area  string    `cbor:"2,keyasint,omitempty" json:"area,omitempty" doc:"id of an area of the territory; absent: the whole county"`
	From  time.Time `cbor:"3,keyasint,omitzero" json:"from,omitzero" doc:"absent: from the beginning"`
	Until time.Time `cbor:"4,keyasint,omitzero" json:"until,omitzero" doc:"absent: without end"`
}

// At reports whether the grant is valid at t.
func (g Grant) At(t time.Time) bool {
	return !t.Before(g.From) && (g.Until.IsZero() || t.Before(g.Until))
}

// Bounds limits roles to areas. A nil *Bounds means that all roles count everywhere.
//
// Bounds apply to decisions made at a desk and to how much of an incident a person sees. They never apply to who
// hears an alarm or responds to it: help may come from the next township. veiled.go says what a sealed alarm shows there.
type Bounds struct {
	areas     map[Role][]string
	territory *Territory
}

// BoundsOf returns the limits given by the valid grants, or nil if there are none.
func BoundsOf(now []Grant, territory *Territory) *Bounds {
	areas := map[Role][]string{}
	for _, g := range now {
		if g.Area != "" {
			areas[g.Role] = append(areas[g.Role], g.Area)
		}
	}
	for _, g := range now {
		if g.Area == "" {
			delete(areas, g.Role)
		}
	}
	if len(areas) == 0 {
		return nil
	}
	return &Bounds{areas, territory}
}

// Within returns the roles that count at a place. Outside all known areas every role counts, so that no incident falls between two
// townships, but for one that is limited to villages and grids without a border: nearly every place is outside those.
func (b *Bounds) Within(roles []Role, p Place) []Role {
	if b == nil {
		return roles
	}
	t := b.territory
	over := t.Enclosing(t.AreaOf(p))
	if _, coarse := p.Coarse(); len(over) > 0 && isVillage(over[0]) { // a coarse place may be in any grid of the village
		over = append(over, slices.DeleteFunc(t.GridsIn(over[0]), func(g *Area) bool { return !coarse && g.Bordered() })...)
	}
	counts := func(id string) bool {
		return len(over) == 0 && !t.Area(id).Unbordered() || slices.ContainsFunc(over, func(a *Area) bool { return a.ID == id })
	}
	return slices.DeleteFunc(slices.Clone(roles), func(r Role) bool {
		areas, bound := b.areas[r]
		return bound && !slices.ContainsFunc(areas, counts)
	})
}

// CoverVillages widens the bounds of dispatchers to the villages without a border for which nobody has a desk, so that these are
// every dispatcher's, as a place in no area is. The bounds must not be in use yet.
func CoverVillages(people []Person) {
	var desks []Subject
	for _, p := range people {
		if p.Has(Dispatcher, TownshipCentre, CountyCentre) {
			if p.Bounds == nil {
				return
			}
			desks = append(desks, Subject{Roles: p.Roles, Bounds: p.Bounds})
		}
	}
	if len(desks) == 0 {
		return
	}
	var open []string
	for _, v := range desks[0].Bounds.territory.Villages() {
		if v.Unbordered() && !slices.ContainsFunc(desks, func(s Subject) bool { return s.In(v.ID).Has(Dispatcher, TownshipCentre, CountyCentre) }) {
			open = append(open, v.ID)
		}
	}
	for _, s := range desks {
		if s.Bounds.areas[Dispatcher] != nil && s.In("").Has(Dispatcher) {
			s.Bounds.areas[Dispatcher] = append(s.Bounds.areas[Dispatcher], open...)
		}
	}
}

// deskOnly reports whether only police posts and centres may sign the event.
func (m Move) deskOnly() bool { return len(m.At) > 0 }

// effectiveContext returns by with the roles that count for an event of kind k in i; i is nil for an event outside
// any incident.
func (r *Rules) effectiveContext(k Kind, by ActorContext, i *Incident) ActorContext {
	if i != nil && r.Moves[k].deskOnly() {
		by.Roles = by.Bounds.Within(by.Roles, i.Raised.Place)
	}
	return by
}

// EffectiveContext returns by with the roles that count for e. The leader judges with it and writes it into the
// entry.
func (r *Rules) EffectiveContext(s *State, e Event, by ActorContext) ActorContext {
	if by.Bounds == nil {
		return by
	}
	i, _ := s.Incident(e.Incident)
	return r.effectiveContext(e.Kind, by, i)
}
