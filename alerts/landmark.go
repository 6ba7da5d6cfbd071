package alerts

import (
	"cmp"
	"strings"
	"unicode/utf8"
)

// Landmark is a named place that people use to describe a location, or something that alarms point out: see NearbyKind.
type Landmark struct {
	Name  string
	Kind  string // school, road, bridge …
	Point Point
}

const (
	// besideLandmark is how far from a landmark somebody may be who names it, in metres: a school with its yard and
	// street.
	besideLandmark = 150
	// landsAround is how far a grid's landmarks may be from its centre, in radii of the grid: a village's bridge is
	// among its fields.
	landsAround = 2
)

// ResolveLandmark adds the position of a landmark named in the place's description: "小学门口" in 辛屯村 is at 辛屯小学. The
// longest matching name wins. A description without a grid is first looked up in here, the speaker's grid, then in
// the whole county by the landmark's full name. It returns false if no landmark matches, or several do.
func (t *Territory) ResolveLandmark(p Place, here string) (Place, bool) {
	said := strings.Join(strings.Fields(p.Words), "")
	if said == "" {
		return p, false
	}
	var found *Landmark
	if a := t.Area(p.Grid); a != nil {
		found = t.landmark(a, said)
	} else if p.Grid == "" {
		if a := t.Area(here); a != nil {
			found = t.landmark(a, said)
		}
		if found == nil {
			found = t.landmark(nil, said)
		}
	}
	if found == nil {
		return p, false
	}
	p.Point, p.Radius = &found.Point, besideLandmark
	if a := t.AreaAt(found.Point); p.Grid == "" && a != nil && a.Kind == AreaGrid {
		p.Grid = a.ID
	}
	return p, true
}

// landmark returns the landmark named in a description, in one area or, if of is nil, in the whole county.
func (t *Territory) landmark(of *Area, said string) (best *Landmark) {
	texts := []string{said}
	for _, a := range t.Enclosing(of) {
		if a.Kind.depth() >= AreaVillage.depth() {
			texts = append(texts, joinText(a.Name, said), strings.TrimSuffix(a.Name, "村")+said)
		}
	}
	twice := false
	places := t.NamedPlaces()
	for k := range places {
		l := &places[k]
		if of != nil && (of.Centre == nil || of.Centre.Distance(l.Point) > landsAround*cmp.Or(of.Radius, villageRadius)) || !named(l.Name, texts) {
			continue
		}
		switch {
		case best == nil || len(l.Name) > len(best.Name):
			best, twice = l, false
		case len(l.Name) == len(best.Name):
			twice = true
		}
	}
	if twice {
		return nil
	}
	return best
}

func named(name string, texts []string) bool {
	for _, text := range texts {
		if name != "" && strings.Contains(text, name) {
			return true
		}
	}
	return false
}

// joinText joins two texts and drops a repeated character: 辛屯村 and 村西头 become 辛屯村西头.
func joinText(a, b string) string {
	if last, size := utf8.DecodeLastRuneInString(a); size > 0 && strings.HasPrefix(b, string(last)) {
		a = a[:len(a)-size]
	}
	return a + b
}
