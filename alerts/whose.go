package alerts

import (
	"cmp"
	"slices"
)

// Whose village is this? A village's people are those whose home is one of its stations, with or without a box (HomesOf), and
// those who are responsible for its grid (Subject.Serves). Every path asks here: a report, a correction, a round.

const (
	// villageReach is how far from its middle, in metres, a village's houses reach, and farthestField how far its land does.
	villageReach  = 1_500
	farthestField = 5_000
	// maxFound limits the stations, and the workers, that one VillageFound names.
	maxFound = 10
)

// HomesOf returns the stations of the village to which a place belongs, with or without a box, the nearest first. A place just
// outside all borders has those of the nearest village. listed is not needed for a territory that WithStations made.
func (t *Territory) HomesOf(p Place, listed []ListedStation) (homes []StationID) {
	if t.stations == nil {
		t = t.WithStations(listed)
	}
	village := t.VillageAround(t.AreaOf(p))
	if village == nil && p.Point != nil {
		village, _ = t.nearestVillage(*p.Point, villageReach, false)
	}
	if village == nil {
		return nil
	}
	metres := func(s ListedStation) float64 {
		if at := cmp.Or(p.Point, village.Centre); s.Place != nil && at != nil {
			return s.Place.Distance(*at)
		}
		return CountyRing
	}
	for _, s := range slices.SortedStableFunc(slices.Values(t.homes[village.ID]), func(a, b ListedStation) int { return cmp.Compare(metres(a), metres(b)) }) {
		homes = append(homes, s.ID)
	}
	return homes[:min(len(homes), maxFound)]
}

// Serves reports whether the person is responsible for the grid or village of a place, as its grid worker or leader, or in one
// of roles.
func (s Subject) Serves(p Place, roles []Role) bool {
	if len(s.Grids) == 0 || s.Bounds == nil {
		return s.Owns(p)
	}
	if a := s.Bounds.territory.AreaOf(p); !s.Owns(p) && (a == nil || !isVillage(a) || !slices.Contains(s.Grids, a.ID)) {
		return false
	}
	// None is given for this place if it is the territory that lists the person.
	given := slices.DeleteFunc(slices.Clone(s.Within(p).Roles), func(r Role) bool { return s.Bounds.areas[r] == nil })
	return len(given) == 0 || hasAnyRole(given, roles) || hasAnyRole(given, []Role{GridWorker, GridLeader})
}

// VillageFound says whose small matter an incident is, where its home does not say it all. The station that takes the report or
// its correction writes it down, so that later changes of the territory move no turn.
type VillageFound struct {
	Name    string      `cbor:"1,keyasint" json:"name" doc:"what its grid or village was called then"`
	Homes   []StationID `cbor:"2,keyasint,omitempty" json:"homes,omitempty" doc:"the stations of its village, with or without a box"`
	Workers []PersonID  `cbor:"3,keyasint,omitempty" json:"workers,omitempty" doc:"the grid's own workers, who are asked in place of the village's others"`
	Liaison bool        `cbor:"4,keyasint,omitempty" json:"liaison,omitempty" doc:"the village has a liaison of the court; without one, his turn is skipped"`
}

// Kind names the body's kind.
func (*VillageFound) Kind() Kind { return KindVillageFound }

func (b *VillageFound) check(p *problems) {
	p.required("name", b.Name, maxLine)
	p.bad(max(len(b.Homes), len(b.Workers)) > maxFound, "homes and workers take at most %d each", maxFound)
	for _, id := range b.Homes {
		p.required("homes", string(id), maxID)
	}
	for _, id := range b.Workers {
		p.required("workers", string(id), maxID)
	}
}

func (*VillageFound) contents() contents { return contents{} }

func (*VillageFound) apply(*Incident, Line, Ref) {} // it is read from the history

// foundAtPlace returns the latest body of type B since the incident's place was last corrected; zero: there is none.
func foundAtPlace[B StreetFound | VillageFound](i *Incident) (none B) {
	for k := range slices.Backward(i.Log) {
		if l := &i.Log[k]; l.Verdict.Accepted() {
			switch b := any(l.Event.Body).(type) {
			case *Corrected:
				if b.Place != nil {
					return none
				}
			case *B:
				return *b
			}
		}
	}
	return none
}

// inVillageOf reports whether a station is one of the incident's village.
func (i *Incident) inVillageOf(station StationID) bool {
	return station != "" && (station == i.Home() || slices.Contains(foundAtPlace[VillageFound](i).Homes, station))
}

// ofVillage reports whether who is one of the people of the incident's village, or was chosen or asked to mediate.
func (r *Rules) ofVillage(who Subject, i *Incident) bool {
	named := who.Person != "" && (who.Person == r.chosen(i) || i.askedToMediate(who.Person))
	own := r.inOwnStreet(who, i) || who.Has(GridWorker) && slices.Contains(foundAtPlace[VillageFound](i).Workers, who.Person)
	return named || own || i.inVillageOf(who.Home) || who.Serves(i.Raised.Place, r.villagersFor(i))
}

// tookForVillage reports whether who belongs to the post that took the report from anybody but a resident, and has a role for
// it there. He may take it, but is not asked.
func (r *Rules) tookForVillage(who Subject, i *Incident) bool {
	took := who.Home != "" && who.Home == i.Station && i.RaisedBy != "" && !i.RaisedBy.Resident()
	return took && who.Within(i.Raised.Place).Has(r.villagersFor(i)...)
}

// passedOver returns the roles in which no turn asks who, although he may take the incident.
func (r *Rules) passedOver(who Subject, i *Incident) []Role {
	switch own := foundAtPlace[VillageFound](i).Workers; {
	case !r.ofVillage(who, i):
		return who.Roles
	case len(own) > 0 && who.Has(GridWorker) && !slices.Contains(own, who.Person):
		return []Role{GridWorker}
	}
	return nil
}

// TurnAsks reports whether one of the incident's VillageTurns asks who to take it.
func (r *Rules) TurnAsks(t VillageTurn, who Subject, i *Incident) bool {
	if !r.toldVillage(who, i) {
		return false
	}
	if t.Person != "" {
		return t.Person == who.Person
	}
	over := r.passedOver(who, i)
	return slices.ContainsFunc(t.Roles, func(role Role) bool {
		otherStreet := role == Informant && t.Street != nil && !r.inOwnStreet(who, i)
		return who.Has(role) && !otherStreet && !slices.Contains(over, role)
	})
}
