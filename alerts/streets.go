package alerts

import (
	"cmp"
	"slices"
	"strings"
)

// A street is an area within a grid. An incident's place never names one as its grid, so that whatever counts by grid or
// village knows nothing of streets. They only decide who is asked first: street_turn.go.

const (
	// namedRadius marks a street of which only the name is known, as stations before FormatNames read one: a circle anywhere in its
	// parent, with the smallest radius that a map may have.
	namedRadius = leastRing
	// streetAccuracy is the uncertainty in metres above which a point does not tell its street.
	streetAccuracy = 50
)

// OnlyNamed reports whether a is a street without a known position.
func (a *Area) OnlyNamed() bool {
	return a.Kind == AreaStreet && len(a.Outline) == 0 && a.Radius <= namedRadius
}

// StreetsAround returns the streets of the village in which an area lies.
func (t *Territory) StreetsAround(a *Area) (out []*Area) {
	village := t.VillageAround(a)
	for k := range t.Areas {
		if s := &t.Areas[k]; s.Kind == AreaStreet && village != nil && t.VillageAround(s) == village {
			out = append(out, s)
		}
	}
	return out
}

// StreetName returns what its own village calls a street: 西街 for 辛屯村西街.
func (t *Territory) StreetName(street *Area) string {
	if village := t.VillageAround(street); village != nil {
		return cmp.Or(strings.TrimPrefix(street.Name, village.Name), street.Name)
	}
	return street.Name
}

// StreetCalled returns the one street of a's village that has this name, with or without that of the village, or nil.
func (t *Territory) StreetCalled(a *Area, name string) *Area {
	return onlyArea(slices.DeleteFunc(t.StreetsAround(a), func(s *Area) bool {
		short := t.StreetName(s)
		return name != short && name != t.VillageAround(s).Name+short
	}))
}

// StreetOf returns the one street of its village that a place's words name, otherwise the one that contains its point, or nil.
func (t *Territory) StreetOf(p Place) *Area {
	streets := t.StreetsAround(t.AreaOf(p))
	if s := onlyArea(t.streetsIn(p.Words, streets)); s != nil || p.Point == nil || p.Radius > streetAccuracy {
		return s
	}
	return onlyArea(slices.DeleteFunc(streets, func(s *Area) bool { return s.OnlyNamed() || !s.Contains(*p.Point) }))
}

// streetsIn returns those of a village's streets that words name. 小东街 does not name 东街 as well, and neither does 东街村.
func (t *Territory) streetsIn(words string, streets []*Area) (out []*Area) {
	for _, s := range streets {
		name, said := t.StreetName(s), words
		for _, other := range slices.Concat(streets, t.Enclosing(s)[1:]) {
			longer := other.Name
			if other.Kind == AreaStreet {
				longer = t.StreetName(other)
			}
			if longer != name && strings.Contains(longer, name) {
				said = strings.ReplaceAll(said, longer, " ")
			}
		}
		if strings.Contains(said, name) {
			out = append(out, s)
		}
	}
	return out
}

func onlyArea(list []*Area) *Area {
	if len(list) != 1 {
		return nil
	}
	return list[0]
}

// belongsTo reports whether p is an informant of the street: the role is limited to it, or the territory lists him.
func (p Person) belongsTo(street *Area) bool {
	return p.Has(Informant) && (slices.Contains(street.People, p.ID) || p.Bounds != nil && slices.Contains(p.Bounds.areas[Informant], street.ID))
}
