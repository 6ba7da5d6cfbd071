package territoryfile

import (
	"cmp"
	"fmt"
	"math"
	"slices"

	"hivemesh/alerts"
)

// merger puts the areas of a file into the territory in force.
type merger struct {
	before   *alerts.Territory
	stations []Station // with a place
	unplaced []Station
	own      bool // the file is in the station's format: its ids are the territory's, and its names and levels are meant
	verbatim bool // and it is the whole territory

	next    alerts.Territory
	touched map[string]bool   // ids of the areas that the file has
	said    map[string]string // by id: the parent as the file names it
	coded   map[string]string // by the file's code: the id
}

func (m *merger) merge(s *source, replace bool) {
	m.touched, m.said, m.coded = map[string]bool{}, map[string]string{}, map[string]string{}
	m.next = alerts.Territory{Note: s.note, Landmarks: s.landmarks}
	if !m.verbatim {
		m.next.Areas = slices.Clone(m.before.Areas)
	}
	if !replace {
		m.next.Note, m.next.Landmarks = m.before.Note, withLandmarks(m.before.Landmarks, s.landmarks)
	} else if !m.verbatim { // a file of borders says nothing about hydrants
		m.next.Landmarks = withLandmarks(nearbyOnly(m.before.Landmarks), s.landmarks)
	}
	matches := m.matches(s.entries)
	m.matchInVillages(s.entries, matches)
	for k, e := range s.entries {
		m.put(e, matches[k])
	}
	if m.verbatim {
		return
	}
	streets := m.takeNamedStreets()
	// A village that has an id already cannot take over the circle's.
	m.next.Areas = slices.DeleteFunc(m.next.Areas, func(a alerts.Area) bool {
		return !m.touched[a.ID] && m.isPostsCircle(&a) && slices.ContainsFunc(s.entries, func(e entry) bool { return m.supersedes(&e.Area, &a) })
	})
	if replace {
		m.dropUntouched()
	}
	m.placeAll()
	if replace {
		m.dropEmpty()
	}
	m.putNamedStreets(streets)
}

func withLandmarks(kept, added []alerts.Landmark) []alerts.Landmark {
	named := map[string]bool{}
	for _, l := range added {
		named[l.Name] = named[l.Name] || l.NearbyKind() == ""
	}
	kept = withoutSame(kept, nearbyOnly(added))
	return append(slices.DeleteFunc(kept, func(l alerts.Landmark) bool { return named[l.Name] && l.NearbyKind() == "" }), added...)
}

// standsFor reports whether an area in force may be what the file has at this level. A village without grids is kept as
// a grid.
func (m *merger) standsFor(a *alerts.Area, kind alerts.AreaKind) bool {
	if kind == alerts.AreaVillage && a.Kind == alerts.AreaGrid {
		up := m.before.Area(a.Parent)
		return up == nil || up.Kind != alerts.AreaVillage
	}
	return a.Kind == kind
}

// isPostsCircle reports whether a is the grid around a post or centre with which a new county begins. It is no part of a
// village, and only stands in for one.
func (m *merger) isPostsCircle(a *alerts.Area) bool {
	return a.Kind == alerts.AreaGrid && len(a.Outline) == 0 && a.Centre != nil && levelByName(a.Name) == "" &&
		slices.ContainsFunc(m.stations, func(s Station) bool {
			return s.Kind != alerts.Village && (s.Name == a.Name || *s.Place == *a.Centre)
		})
}

// supersedes reports whether e is a surveyed village or grid in which the post of this circle stands.
func (m *merger) supersedes(e, circle *alerts.Area) bool {
	return !m.own && (e.Kind == alerts.AreaVillage || e.Kind == alerts.AreaGrid) && len(e.Outline) > 0 && e.Contains(*circle.Centre)
}

// matches returns for each entry the index of the area in force that it is, or -1. A code counts before a name; among
// namesakes the nearest pair is matched first. A new village takes over the circle of a post in it, so that the roles,
// rounds and incidents that name the circle lose nothing.
func (m *merger) matches(entries []entry) []int {
	type pair struct {
		entry, area int
		metres      float64
	}
	ids, called := map[string]int{}, map[string][]int{}
	var circles []int
	for k, a := range m.next.Areas {
		ids[a.ID], called[matchName(&a)] = k, append(called[matchName(&a)], k)
		if code := string(a.ListedAs()); code != "" && m.before.Area(code) == nil {
			ids[code] = k
		}
		if m.isPostsCircle(&a) {
			circles = append(circles, k)
		}
	}
	var pairs []pair
	for k := range entries {
		e := &entries[k].Area
		if at, known := ids[e.ID]; known && (m.own || m.standsFor(&m.next.Areas[at], e.Kind)) {
			pairs = append(pairs, pair{k, at, -1})
		}
		for _, at := range called[matchName(e)] {
			a := &m.next.Areas[at]
			switch metres, near := nearness(e, a); {
			case !a.Unbordered() && (near || m.drawsStreet(e, a)) && m.standsFor(a, e.Kind):
				pairs = append(pairs, pair{k, at, metres})
			case a.Unbordered() && m.drawsVillage(entries, e, a, len(called[matchName(e)])):
				pairs = append(pairs, pair{k, at, metres + apart*float64(depth(e.Kind)-depth(a.Kind))}) // a village before its only grid
			}
		}
		for _, at := range circles {
			if m.supersedes(e, &m.next.Areas[at]) {
				pairs = append(pairs, pair{k, at, math.Inf(1)})
			}
		}
	}
	slices.SortStableFunc(pairs, func(a, b pair) int { return cmp.Compare(a.metres, b.metres) })
	out, taken := slices.Repeat([]int{-1}, len(entries)), map[int]bool{}
	for _, p := range pairs {
		if out[p.entry] < 0 && !taken[p.area] {
			out[p.entry], taken[p.area] = p.area, true
		}
	}
	return out
}

// matchName is empty for the county, of which there is one whatever it is called.
func matchName(a *alerts.Area) string {
	if a.Kind == alerts.AreaCounty {
		return ""
	}
	if a.ListedAs() != "" {
		return Station{Name: a.Name}.village()
	}
	return stem(a.Name, a.Kind)
}

// nearness says whether two areas of one name are close enough to be the same. Neighbouring villages all have a 第一网格.
func nearness(e, a *alerts.Area) (metres float64, near bool) {
	if e.Centre == nil || a.Centre == nil {
		return 0, true
	}
	metres = e.Centre.Distance(*a.Centre)
	if depth(e.Kind) >= depth(alerts.AreaGrid) && levelByName(e.Name) != alerts.AreaVillage {
		return metres, metres <= max(e.Radius, a.Radius)
	}
	return metres, depth(e.Kind) < depth(alerts.AreaVillage) || gap(e, a) < apart
}

// put adds an entry, or updates the area at this index, which keeps its id.
func (m *merger) put(e entry, at int) {
	code, parent := e.ID, e.Parent
	if at < 0 {
		if !m.verbatim {
			e.Parent = ""
		}
		if !m.verbatim || e.ID == "" {
			e.ID = m.freeID(cmp.Or(e.ID, e.Name))
		}
		m.next.Areas = append(m.next.Areas, e.Area)
	} else {
		e.ID = m.next.Areas[at].ID
		m.update(&m.next.Areas[at], e)
	}
	m.touched[e.ID], m.said[e.ID] = true, parent
	if code != "" {
		m.coded[code] = e.ID
	}
}

func (m *merger) update(a *alerts.Area, e entry) {
	if twin := m.twinOf(a); twin != nil && !m.own && !m.touched[twin.ID] {
		m.touched[twin.ID] = true
		m.update(twin, entry{Area: alerts.Area{Name: e.Name, Kind: twin.Kind, Outline: e.Outline, Centre: e.Centre, Radius: e.Radius}})
	}
	// Stations and cells know a township by its name, so another way to write it changes nothing.
	if m.own || stem(a.Name, a.Kind) != stem(e.Name, a.Kind) {
		a.Name = e.Name
	}
	if e.Centre != nil {
		a.Outline, a.Centre, a.Radius = e.Outline, e.Centre, e.Radius
	}
	if a.Kind != alerts.AreaVillage || a.ListedAs() == "" { // settleVillages decides for these
		a.Kind = e.Kind
	}
	if e.staffed {
		a.People = e.People
	}
}

// twinOf returns the grid that is a whole village: its only one, of the same name.
func (m *merger) twinOf(village *alerts.Area) (twin *alerts.Area) {
	for k := range m.next.Areas {
		if a := &m.next.Areas[k]; village.Kind == alerts.AreaVillage && a.Kind == alerts.AreaGrid && a.Parent == village.ID {
			if twin != nil || matchName(a) != matchName(village) {
				return nil
			}
			twin = a
		}
	}
	return twin
}

// freeID returns id, or id with a number if another area has it.
func (m *merger) freeID(id string) string {
	taken := func(id string) bool {
		a := m.before.Area(id)
		return m.touched[id] || !m.verbatim && a != nil && a.ID == id
	}
	free := id
	for n := 2; taken(free); n++ {
		free = fmt.Sprintf("%s-%d", id, n)
	}
	return free
}

// dropUntouched removes the borders that the file does not have. Names stay: the county and its townships, for its villages to lie
// in, and whatever has no border or has such grids.
func (m *merger) dropUntouched() {
	m.next.Areas = slices.DeleteFunc(m.next.Areas, func(a alerts.Area) bool {
		return !m.touched[a.ID] && depth(a.Kind) > depth(alerts.AreaTownship) && a.Bordered() && !slices.ContainsFunc(m.before.GridsIn(&a), (*alerts.Area).Unbordered)
	})
	for k := range m.next.Areas {
		if a := &m.next.Areas[k]; !m.touched[a.ID] {
			a.Outline, a.Centre, a.Radius = nil, nil, 0
		}
	}
}

// dropEmpty removes the townships that the file does not have, and in which nothing lies.
func (m *merger) dropEmpty() {
	parents := m.parents()
	m.next.Areas = slices.DeleteFunc(m.next.Areas, func(a alerts.Area) bool { return !m.touched[a.ID] && !parents[a.ID] && !a.Unbordered() })
}

func (m *merger) parents() map[string]bool {
	out := map[string]bool{}
	for _, a := range m.next.Areas {
		out[a.Parent] = true
	}
	return out
}
