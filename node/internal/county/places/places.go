// Package places reads the words in which somebody says where an alarm is, by the county's villages, grids, streets, landmarks and
// stations.
//
// The rule not to break: in doubt, words name no place. A person at a desk reads them then, and a wrong guess would send
// everybody to the wrong village.
package places

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"hivemesh/alerts"
)

const (
	// villageRadius is the uncertainty, in metres, of a village of which only a position is listed.
	villageRadius = 500
	// spotRadius is that of a school, an enterprise or a landmark.
	spotRadius = 150
)

// opening is what people say before the name: 就在…, or 不是西柳村，是….
var opening = regexp.MustCompile(`^(不[是在][^是在]*[是在]|[就是在])在?`)

// County is what this package needs of the county in force.
type County interface {
	Territory() *alerts.Territory
	Listed() []alerts.ListedStation
}

type finder struct{ County }

// Of returns the places of a county.
func Of(c County) alerts.Places { return finder{c} }

func (f finder) AtStation(p alerts.Place) bool {
	return p.Point != nil && slices.ContainsFunc(f.Listed(), func(s alerts.ListedStation) bool {
		if s.Place == nil {
			return p.Words == s.Name // it then lies amid all other stations
		}
		return *s.Place == *p.Point
	})
}

// name is what people call a place.
type name struct {
	words, township string
	at              alerts.Place
	village         bool
}

func (n name) covers(p *alerts.Point) bool { return p != nil && n.at.Point.Distance(*p) <= n.at.Radius }

func (f finder) Find(words string, near alerts.Place) (alerts.Place, bool) {
	t, said := f.Territory(), opening.ReplaceAllString(strings.Join(strings.Fields(words), ""), "")
	names := f.names()
	found, rest, ok := leading(names, said)
	if !ok { // the speaker leaves out the name of his own village
		here := t.VillageAround(t.AreaOf(near))
		if here == nil {
			here = t.AreaOf(near)
		}
		if here == nil {
			return near, false
		}
		if slices.ContainsFunc(t.StreetsAround(here), func(s *alerts.Area) bool { return strings.HasPrefix(said, t.StreetName(s)) }) {
			return near, true
		}
		spots := slices.DeleteFunc(slices.Clone(names), func(n name) bool { return n.village })
		for _, own := range []string{here.Name, strings.TrimSuffix(here.Name, "村")} {
			if found, rest, ok = leading(spots, own+said); ok && len(found.words) > len(own) {
				break
			}
			ok = false
		}
	}
	another := func(n name) bool { return n.village && strings.Contains(rest, n.words) && !n.covers(found.at.Point) }
	if !ok || slices.ContainsFunc(names, another) {
		return near, false
	}
	exact := near.Radius <= spotRadius
	if found.covers(near.Point) && (found.village || exact) {
		return near, true
	}
	found.at.Words = found.words
	if a := t.AreaOf(found.at); t.Undivided(a) {
		found.at.Grid = a.ID
	}
	return found.at, true
}

// names returns all names that have a position: those of the territory first, since they have borders.
func (f finder) names() (out []name) {
	t := f.Territory()
	add := func(words, township string, at *alerts.Point, radius float64, village bool) {
		if at != nil && utf8.RuneCountInString(words) > 1 {
			out = append(out, name{words, township, alerts.Place{Point: at, Radius: min(radius, alerts.MaxReporterRadius)}, village})
		}
	}
	for k := range t.Areas {
		if a := &t.Areas[k]; a.Kind == alerts.AreaVillage || a.Kind == alerts.AreaGrid {
			add(a.Name, t.TownshipOf(a), a.Centre, cmp.Or(a.Radius, villageRadius), true)
		}
	}
	for _, l := range t.NamedPlaces() {
		add(l.Name, "", &l.Point, spotRadius, false)
	}
	for _, s := range f.Listed() {
		words := strings.TrimPrefix(s.Name, s.Township)
		if s.Kind != alerts.Village {
			add(s.Name, s.Township, s.Place, spotRadius, false)
		} else if village, _, has := strings.Cut(words, "村站"); has {
			add(village+"村", s.Township, s.Place, villageRadius, true)
		} else {
			add(words, s.Township, s.Place, villageRadius, true)
		}
	}
	return out
}

// leading returns the longest name with which said begins, perhaps after its township, and what follows it. It returns false if
// there is none, or if two places have that name.
func leading(names []name, said string) (best name, rest string, ok bool) {
	rest = said
	for _, n := range names {
		after, begins := n.cut(said)
		switch {
		case !begins || len(after) > len(rest):
		case len(after) < len(rest):
			best, rest, ok = n, after, true
		case best.at.Point.Distance(*n.at.Point) > best.at.Radius+n.at.Radius:
			ok = false
		}
	}
	return best, rest, ok
}

// cut returns what follows the name at the start of said. Without its 村 a name counts only alone or before a number: 张永3组 is
// an address, 张永家 is somebody's house.
func (n name) cut(said string) (rest string, ok bool) {
	for _, text := range []string{strings.TrimPrefix(said, n.township), said} {
		if rest, ok = strings.CutPrefix(text, n.words); ok {
			return rest, true
		}
		stem := strings.TrimSuffix(n.words, "村")
		if rest, ok = strings.CutPrefix(text, stem); ok && utf8.RuneCountInString(stem) > 1 {
			if next, _ := utf8.DecodeRuneInString(rest); rest == "" || unicode.IsDigit(next) {
				return rest, true
			}
		}
	}
	return "", false
}
