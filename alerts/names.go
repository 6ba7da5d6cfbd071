package alerts

import (
	"cmp"
	"slices"
	"strings"
)

// A county is one tree of names: township, village, grid, street. A border, a position and a box are things that a name may have.
// It stores two documents, the territory and the list of stations, and WithStations derives the tree from both.

const (
	// listedPrefix begins the id of a village that was in the list of stations before it was in the territory.
	listedPrefix = "v:"
	// namesakeMetres is how far outside a village's border a station of its name may stand, if their townships differ.
	namesakeMetres = 3_000
	// villageRadius is how large a village without a border is taken to be, in metres.
	villageRadius = 500
)

// Bordered reports whether the area has an outline or a radius. Any other is a name, and has a Centre only if it is a village with
// a position in the list of stations.
func (a *Area) Bordered() bool { return len(a.Outline) > 0 || a.Radius > 0 }

// Unbordered reports whether a, which may be nil, is a village or a part of one that has no border. Older stations do not know it:
// see FormatNames.
func (a *Area) Unbordered() bool {
	return a != nil && !a.Bordered() && a.Kind.depth() >= AreaVillage.depth()
}

// ListedAs returns the station in whose entry the village began, or "" if it began in the territory.
func (a *Area) ListedAs() StationID {
	if id, ok := strings.CutPrefix(a.ID, listedPrefix); ok {
		return StationID(id)
	}
	return ""
}

// Stored returns a copy with only what the territory's own document must hold. An area that came from the list of stations is
// part of it once it has a border, people, or such an area within it.
func (t *Territory) Stored() *Territory {
	needed, parents := map[string]bool{}, make(map[string]string, len(t.Areas)) // an edited copy has no index
	for _, a := range t.Areas {
		parents[a.ID] = a.Parent
	}
	for _, a := range t.Areas {
		if !a.derived || a.Bordered() || len(a.People) > 0 {
			for id := a.ID; !needed[id]; id = parents[id] {
				needed[id] = true
			}
		}
	}
	out := Territory{Version: t.Version, Numbered: t.Numbered, Note: t.Note, Landmarks: t.Landmarks}
	for _, a := range t.Areas {
		if needed[a.ID] {
			if a.derived = false; !a.Bordered() {
				a.Centre = nil
			}
			out.Areas = append(out.Areas, a)
		}
	}
	return out.Indexed()
}

// WithStations returns the county's tree: the territory, and every township and village that only the list has.
//
// A village's station belongs to the village that began in its entry, else to the one that it is named after, else to the one in
// which it stands, unless that has a station already. Any other is a village of its own.
func (t *Territory) WithStations(listed []ListedStation) *Territory {
	tree := t.Stored()
	tree.Areas = slices.Grow(tree.Areas, 2*len(listed)) // pointers stay valid while areas are added
	tree.stations, tree.homes, tree.grounds = map[StationID]string{}, map[string][]ListedStation{}, map[string]bool{}
	for k := range tree.Areas {
		if a := &tree.Areas[k]; tree.VillageAround(a) == a && isGrounds(a, listed) {
			tree.grounds[a.ID] = true
		}
	}
	stored := tree.Villages()
	var unnamed []ListedStation
	for _, s := range listed {
		if s.Kind != Village {
			continue
		}
		if v := cmp.Or(tree.Area(s.villageID()), tree.namedIn(s, stored)); v != nil {
			tree.join(v, s)
		} else {
			unnamed = append(unnamed, s)
		}
	}
	for _, s := range unnamed {
		v := tree.VillageAround(tree.bordering(s.Place))
		if v == nil || tree.grounds[v.ID] || len(tree.homes[v.ID]) > 0 {
			v = tree.add(Area{ID: s.villageID(), Kind: AreaVillage})
		}
		tree.join(v, s)
	}
	tree.index()
	for _, s := range listed {
		if s.Kind != Village {
			tree.place(s)
		}
	}
	return tree
}

func (s ListedStation) villageID() string { return listedPrefix + string(cmp.Or(s.First, s.ID)) }

func (t *Territory) add(a Area) *Area {
	a.derived, t.byID[a.ID] = true, len(t.Areas)
	t.Areas = append(t.Areas, a)
	return &t.Areas[len(t.Areas)-1]
}

// join makes s a station of the village. The list says what a village without a border is called, and where it is.
func (t *Territory) join(v *Area, s ListedStation) {
	t.stations[s.ID], t.homes[v.ID] = v.ID, append(t.homes[v.ID], s)
	if in := t.bordering(s.Place); t.VillageAround(in) == v {
		t.stations[s.ID] = in.ID
	}
	if v.Bordered() || len(t.homes[v.ID]) > 1 {
		return
	}
	if v.Centre = s.Place; v.ListedAs() != "" {
		v.Name, v.Parent = s.Name, t.parentFor(s)
	}
}

// place finds the area of a station that is no village's: where it stands, if that is in its township, or else that township.
func (t *Territory) place(s ListedStation) {
	var in *Area
	if s.Place != nil {
		in = t.AreaOf(Place{Point: s.Place})
	}
	if s.Township != "" {
		if own := t.Area(t.parentFor(s)); in == nil || in.Kind == AreaCounty || in.Unbordered() && in.Parent != own.ID {
			in = own
		}
	}
	if in != nil && in.Kind != AreaCounty {
		t.stations[s.ID] = in.ID
	}
}

// parentFor returns the id of a station's township, which it adds if the territory has neither its name nor a border around it.
func (t *Territory) parentFor(s ListedStation) (county string) {
	for k := range t.Areas {
		switch a := &t.Areas[k]; {
		case a.Kind == AreaTownship && a.Name == s.Township:
			return a.ID
		case a.Kind == AreaCounty:
			county = a.ID
		}
	}
	if s.Place != nil {
		around := t.AreaAt(*s.Place)
		if s.Township == "" && (around == nil || around.Kind == AreaCounty) {
			around = t.Nearest(*s.Place)
		}
		if in := t.townshipOf(around); in != nil && (s.Township == "" || townshipStem(in.Name) == townshipStem(s.Township) || in.Contains(*s.Place)) {
			return in.ID
		}
	}
	if s.Township == "" {
		return county
	}
	id := s.Township // as in a county file
	for t.Area(id) != nil {
		id += "-area"
	}
	return t.add(Area{ID: id, Name: s.Township, Kind: AreaTownship, Parent: county}).ID
}

func townshipStem(name string) string { return strings.TrimRight(name, "镇乡") }

func (t *Territory) townshipOf(a *Area) *Area {
	for _, up := range t.Enclosing(a) {
		if up.Kind == AreaTownship {
			return up
		}
	}
	return nil
}

func (t *Territory) bordering(p *Point) *Area {
	if p == nil {
		return nil
	}
	return t.AreaAt(*p)
}

// isGrounds reports whether an area merely stands for a post, centre or enterprise, as the grid that hive init draws around one.
func isGrounds(a *Area, stations []ListedStation) (grounds bool) {
	if a.Kind != AreaGrid {
		return false
	}
	for _, s := range stations {
		centred := s.Place != nil && a.Centre != nil && *s.Place == *a.Centre
		if s.Name == a.Name || centred && string(cmp.Or(s.First, s.ID)) == a.ID { // the station may have been renamed
			if s.Kind == Village {
				return false
			}
			grounds = true
		}
	}
	return grounds
}

// namedIn returns the village with whose name a station's begins, the longest if there are several.
func (t *Territory) namedIn(s ListedStation, villages []*Area) (best *Area) {
	for _, v := range villages {
		if !strings.HasPrefix(strings.TrimPrefix(s.Name, s.Township), v.Name) || v.ListedAs() != "" && !v.Bordered() {
			continue
		}
		same := t.TownshipOf(v) == s.Township
		near := s.Place != nil && v.Bordered() && s.Place.Distance(*v.Centre) <= v.Radius+namesakeMetres
		if (same || near) && (best == nil || len(v.Name) > len(best.Name) || v.Name == best.Name && same) {
			best = v
		}
	}
	return best
}

// Villages returns every village and neighbourhood. One without grids may be kept as a grid; the grounds of a post are none.
func (t *Territory) Villages() (out []*Area) {
	for k := range t.Areas {
		if a := &t.Areas[k]; t.IsVillage(a) {
			out = append(out, a)
		}
	}
	return out
}

// IsVillage reports whether a, which may be nil, is one of Villages.
func (t *Territory) IsVillage(a *Area) bool {
	return a != nil && t.VillageAround(a) == a && !t.grounds[a.ID]
}

// TownshipOf returns the name of the township in which an area lies, else the one that its village's station names, or "".
func (t *Territory) TownshipOf(a *Area) string {
	if in := t.townshipOf(a); in != nil {
		return in.Name
	}
	if village := t.VillageAround(a); village != nil && len(t.homes[village.ID]) > 0 {
		return t.homes[village.ID][0].Township
	}
	return ""
}

// AreaOfStation says where a station belongs, with or without a box: to its village, or the grid of it in which it stands, or to
// its township. One that is not listed goes by at, which may be nil. nil: nothing is known.
func (t *Territory) AreaOfStation(id StationID, at *Point) *Area {
	if area, listed := t.stations[id]; listed || at == nil {
		return t.Area(area)
	}
	return t.Area(t.AreaNear(*at))
}

// StationsOf returns the stations of a village, with or without a box.
func (t *Territory) StationsOf(village *Area) (out []StationID) {
	for _, s := range t.homes[village.ID] {
		out = append(out, s.ID)
	}
	return out
}

// GridsIn returns the grids of a village.
func (t *Territory) GridsIn(village *Area) (out []*Area) {
	for _, k := range t.grids[village.ID] {
		out = append(out, &t.Areas[k])
	}
	return out
}

// Undivided reports whether a, which may be nil, is as small an area as a point can tell: a grid with a border, or a village that
// has none such.
func (t *Territory) Undivided(a *Area) bool {
	return a != nil && (a.Kind == AreaGrid && a.Bordered() || isVillage(a) && !slices.ContainsFunc(t.GridsIn(a), (*Area).Bordered))
}

// Circle returns the place that stands for a whole area. For a village without a position it covers what is known of its township,
// or else of the county. It has no point if nothing is known.
func (t *Territory) Circle(a *Area) Place {
	for _, own := range []*Area{a, t.VillageAround(a)} {
		if own != nil && own.Centre != nil {
			return Place{Grid: a.ID, Point: new(*own.Centre), Radius: cmp.Or(own.Radius, villageRadius)}
		}
	}
	township := t.townshipOf(a)
	var all, near []Point
	for _, k := range t.villages {
		if all = append(all, *t.Areas[k].Centre); township != nil && t.Areas[k].Parent == township.ID {
			near = append(near, *t.Areas[k].Centre)
		}
	}
	if near == nil {
		near = all
	}
	around, _ := Surrounding(near)
	around.Grid, around.Radius = a.ID, min(around.Radius+villageReach, MaxReporterRadius)
	return around
}
