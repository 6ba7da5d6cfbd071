package alerts

import (
	"cmp"
	"math"
	"slices"
	"strings"
)

// NearbyKind is a kind of landmark that an alarm points out. It is the landmark's Kind.
type NearbyKind string

// The kinds.
const (
	Hydrant       NearbyKind = "hydrant"
	Pond          NearbyKind = "pond"
	Defibrillator NearbyKind = "aed"
	// NothingNearby, alone in Category.Nearby, turns the category's default off.
	NothingNearby NearbyKind = "none"
)

const (
	// nearestShown is how many of each kind an incident shows.
	nearestShown = 3
	// hydrantReach is how far a hydrant is of use, in metres: twenty-five lengths of hose.
	hydrantReach = 500
	// pondReach is how far a pond is, in metres: a short trip for a tanker, and the first half hour of a slow walker.
	pondReach = 1500
	// defibrillatorReach is how far a defibrillator is, in metres: five minutes on an e-bike.
	defibrillatorReach = 1500
	// spotWithin is the uncertainty of a place up to which distances from it are given to ten metres.
	spotWithin = 50
	// vaguestPlace is the uncertainty in metres beyond which nothing can be said to be near a place.
	vaguestPlace = 2000
)

// nearbyKinds has the kinds in the order of forms. words are what offices call them; the first is the name on screens.
var nearbyKinds = []struct {
	kind    NearbyKind
	english string
	reach   float64
	words   []string
}{
	{Hydrant, "hydrant", hydrantReach, []string{"消火栓", "消防栓", "消防水鹤", "水鹤"}},
	{Pond, "pond", pondReach, []string{"水塘", "消防水池", "消防取水点", "取水点", "取水口", "天然水源", "坑塘水面", "养殖坑塘", "坑塘", "池塘", "鱼塘", "山塘", "堰塘", "蓄水池", "水池", "水坑"}},
	{Defibrillator, "defibrillator", defibrillatorReach, []string{"除颤仪", "自动体外除颤器", "自动体外除颤仪", "除颤器", "AED"}},
}

// usualNearby is what fits a category whose rules do not say.
var usualNearby = map[string][]NearbyKind{"fire": {Hydrant, Pond}, "emergency": {Defibrillator}, "traffic": {Defibrillator}, "missing": {Pond}}

// NearbyKinds returns all kinds of landmark that alarms point out.
func NearbyKinds() (out []NearbyKind) {
	for _, row := range nearbyKinds {
		out = append(out, row.kind)
	}
	return out
}

// row returns the kind's index in nearbyKinds, or -1.
func (k NearbyKind) row() int {
	for n := range nearbyKinds {
		if nearbyKinds[n].kind == k {
			return n
		}
	}
	return -1
}

// Name returns what screens call the kind.
func (k NearbyKind) Name() Text {
	if n := k.row(); n >= 0 {
		return Text{Zh: nearbyKinds[n].words[0], En: nearbyKinds[n].english}
	}
	return Text{Zh: "不显示", En: "nothing"}
}

// Words returns the usual Chinese words for the kind.
func (k NearbyKind) Words() []string {
	if n := k.row(); n >= 0 {
		return slices.Clone(nearbyKinds[n].words)
	}
	return nil
}

// NearbyKind returns the landmark's kind if alarms point it out, and otherwise "".
func (l Landmark) NearbyKind() NearbyKind {
	if k := NearbyKind(l.Kind); k.row() >= 0 {
		return k
	}
	return ""
}

// NamedPlaces returns the landmarks by which people say where something is. A county has thousands of hydrants, ponds and
// defibrillators, and of these only a pond with a name of its own is such a place: not 水塘, 3号坑塘, or one of many 村东大坑.
func (t *Territory) NamedPlaces() (out []Landmark) {
	ponds, usual := map[string]int{}, Pond.Words()
	for _, l := range t.Landmarks {
		if l.NearbyKind() == Pond && !slices.Contains(usual, l.Name) && !strings.ContainsAny(l.Name, "0123456789 ") {
			ponds[l.Name]++
		}
	}
	for _, l := range t.Landmarks {
		if k := l.NearbyKind(); k == "" || k == Pond && ponds[l.Name] == 1 {
			out = append(out, l)
		}
	}
	return out
}

// UsualNearby returns the kinds that fit a category whose rules do not say.
func UsualNearby(category string) []NearbyKind { return slices.Clone(usualNearby[category]) }

// NearbyFor returns the kinds of landmark that incidents of a category show, in their order on screens.
func (r *Rules) NearbyFor(category string) []NearbyKind {
	switch own := r.Categories[category].Nearby; {
	case len(own) == 0:
		return UsualNearby(category)
	case own[0] == NothingNearby:
		return nil
	default:
		return slices.Clone(own)
	}
}

// NeedsFormatNearby reports whether the rules have a key that stations before FormatNearby cannot read.
func (r *Rules) NeedsFormatNearby() bool {
	for _, c := range r.Categories {
		if c.Nearby != nil {
			return true
		}
	}
	return false
}

func (p *problems) nearby(id string, kinds []NearbyKind) {
	p.refuse(kinds != nil && len(kinds) == 0, "不显示请写 [none]，按默认请删掉这一行",
		"categories.%s.nearby: the list is empty: write [none] to show nothing, or leave the key out for the default", id)
	for n, k := range kinds {
		p.refuse(k.row() < 0 && k != NothingNearby, "没有“"+string(k)+"”这一种，可写 hydrant（消火栓）、pond（水塘）、aed（除颤仪）或 none（不显示）",
			"categories.%s.nearby: %.40q is none of hydrant, pond, aed, none", id, k)
		p.refuse(k == NothingNearby && len(kinds) > 1, "选了“不显示”就不能再选别的", "categories.%s.nearby: none stands alone", id)
		p.refuse(slices.Index(kinds, k) < n, "“"+string(k)+"”写了两次", "categories.%s.nearby: %.40q is given twice", id, k)
	}
}

// ShownNearby is what lies near an incident and fits its category.
type ShownNearby struct {
	Landmarks []ShownLandmark `json:"landmarks" doc:"by kind in the order of the rules, the nearest first"`
	Rough     bool            `json:"rough,omitempty" doc:"the place is uncertain, so metres are rounded to hundreds and the order is a guess"`
	Seen      bool            `json:"seen,omitempty" doc:"measured from where the person looked for was last seen, not from the incident's place"`
}

// ShownLandmark is a hydrant, pond or defibrillator near an incident.
type ShownLandmark struct {
	Kind    NearbyKind `json:"kind" enum:"hydrant,pond,aed"`
	Name    string     `json:"name,omitempty" doc:"absent: it has none of its own"`
	Place   Point      `json:"place"`
	Metres  *float64   `json:"metres,omitempty" doc:"in a straight line; absent: it lies within the uncertainty of the place"`
	Bearing *float64   `json:"bearing,omitempty" doc:"degrees clockwise from north; only beside metres"`
}

// NearbyOf returns the nearest landmarks that fit an open incident. It goes by the category and place that who is shown,
// so it gives no correction away. false: who may not know that the incident exists.
func (r *Rules) NearbyOf(who Subject, i *Incident, t *Territory) (ShownNearby, bool) {
	if r.ClassOf(who, i) == classHidden {
		return ShownNearby{}, false
	}
	known := r.KnownAs(who, i)
	kinds := r.NearbyFor(known.Category)
	if len(kinds) == 0 || known.Place.Point == nil || i.Status.Closed() {
		return ShownNearby{Landmarks: []ShownLandmark{}}, true
	}
	if c := r.ChaseOf(i); c != nil && !c.From.Raise && !r.hidesCorrection(who, i) {
		out := t.nearby(kinds, c.From.At, c.From.Radius)
		out.Seen = true
		return out, true
	}
	return t.nearby(kinds, *known.Place.Point, known.Place.Radius), true
}

// nearby returns the nearest landmarks of these kinds around a place that is uncertain by so many metres.
func (t *Territory) nearby(kinds []NearbyKind, from Point, unsure float64) ShownNearby {
	out := ShownNearby{Landmarks: []ShownLandmark{}, Rough: unsure > spotWithin}
	if unsure > vaguestPlace {
		return out
	}
	step := 10.0
	if out.Rough {
		step = 100
	}
	for _, kind := range kinds {
		for _, l := range t.nearest(kind, from, nearbyKinds[kind.row()].reach+unsure) {
			shown := ShownLandmark{Kind: kind, Place: l.Point}
			if l.Name != kind.Name().Zh {
				shown.Name = l.Name
			}
			if metres := from.Distance(l.Point); metres > max(unsure, step) {
				shown.Metres, shown.Bearing = new(step*math.Round(metres/step)), new(math.Floor(from.Bearing(l.Point)))
			}
			out.Landmarks = append(out.Landmarks, shown)
		}
	}
	return out
}

func (t *Territory) nearest(kind NearbyKind, from Point, reach float64) (out []Landmark) {
	const shortestDegree = 110_000 // of latitude, in metres: it rules out most of a county without trigonometry
	for _, l := range t.Landmarks {
		if math.Abs(l.Point.Lat-from.Lat)*shortestDegree <= reach && l.Kind == string(kind) && from.Distance(l.Point) <= reach {
			out = append(out, l)
		}
	}
	slices.SortStableFunc(out, func(a, b Landmark) int { return cmp.Compare(from.Distance(a.Point), from.Distance(b.Point)) })
	return out[:min(len(out), nearestShown)]
}
