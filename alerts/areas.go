package alerts

import "slices"

// An area limits every outlet. Outlets that have no incident to ask Rules.ClassOf about narrow the subject to the
// roles that count there, and then ask what they would ask of anybody.

// Within returns the subject with only the roles that count at a place.
func (s Subject) Within(p Place) Subject {
	s.Roles = s.Bounds.Within(s.Roles, p)
	return s
}

// In returns the subject with only the roles that count in an area. An empty id is a place in no known area.
func (s Subject) In(area string) Subject { return s.Within(Place{Grid: area}) }

// AreaNear returns the id of the area to which a station at p belongs: that of its place, or the nearest grid
// if that is none or only the county. It is empty if the territory has neither.
func (t *Territory) AreaNear(p Point) string {
	a := t.AreaOf(Place{Point: &p})
	if a == nil || a.Kind == AreaCounty {
		a = t.Nearest(p)
	}
	if a == nil {
		return ""
	}
	return a.ID
}

// Scope is the part of history that a reader's areas leave him. Incidents in no known area are his too, unless it is Closed.
type Scope struct {
	Areas     []string // ids of the areas whose incidents he finds and counts, sorted
	Sealed    []string // those of them in which he finds sealed incidents, too
	Townships []string // names of the townships in which these areas lie
	Closed    bool     // none of his roles counts outside all known areas
}

// ScopeOf returns the scope of who, or nil if no area limits what he reads of history.
func (r *Rules) ScopeOf(who Subject) *Scope {
	if who.Bounds == nil {
		return nil
	}
	t, s := who.Bounds.territory, &Scope{Closed: r.MayReadReports(who.In("")) != nil}
	for k := range t.Areas {
		a := &t.Areas[k]
		here := who.In(a.ID)
		if r.MayReadReports(here) != nil {
			continue
		}
		s.Areas = append(s.Areas, a.ID)
		if r.MayCountSealed(here) {
			s.Sealed = append(s.Sealed, a.ID)
		}
		for _, over := range t.Enclosing(a) {
			if over.Kind == AreaTownship && !slices.Contains(s.Townships, over.Name) {
				s.Townships = append(s.Townships, over.Name)
			}
		}
	}
	if !s.Closed && len(s.Areas) == len(t.Areas) && (len(s.Sealed) == len(t.Areas) || !r.MayCountSealed(who)) {
		return nil
	}
	slices.Sort(s.Areas)
	slices.Sort(s.Sealed)
	return s
}

func hasArea(sorted []string, area string) bool {
	_, found := slices.BinarySearch(sorted, area)
	return found || area == ""
}

// Shows reports whether the reader of the span may find m, whose Sealed must take merges into account.
func (s Span) Shows(m *IncidentSummary) bool {
	return s.reaches(m.Area) && (!m.Sealed || s.showsSealed(m.Area))
}

func (s Span) reaches(area string) bool {
	return s.Scope == nil || hasArea(s.Scope.Areas, area) && (area != "" || !s.Scope.Closed)
}

func (s Span) showsSealed(area string) bool {
	return s.Sealed && (s.Scope == nil || hasArea(s.Scope.Sealed, area))
}

// HidesSealed reports whether there is an area in which the reader counts incidents, but not the sealed ones.
func (s Span) HidesSealed() bool {
	return !s.Sealed || s.Scope != nil && len(s.Scope.Sealed) < len(s.Scope.Areas)
}

// sealedAmong returns the ids of the sealed incidents, and of all into which one was ever merged, directly or through
// others.
func sealedAmong(list []IncidentSummary) map[IncidentID]bool {
	joined := map[IncidentID][]IncidentID{}
	var next []IncidentID
	for k := range list {
		m := &list[k]
		if len(m.Joined) > 0 {
			joined[m.ID] = append(joined[m.ID], m.Joined...)
		}
		if m.Sealed {
			next = append(next, m.ID)
		}
	}
	sealed := map[IncidentID]bool{}
	for ; len(next) > 0; next = next[1:] {
		if id := next[0]; !sealed[id] {
			sealed[id], next = true, append(next, joined[id]...)
		}
	}
	return sealed
}
