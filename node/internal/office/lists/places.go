package lists

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"hivemesh/alerts"
	"hivemesh/node/internal/office/territoryfile"
)

// place is a station or an area.
type place struct{ id, name, township string }

func (p place) coded() alerts.Coded {
	name := p.name
	if p.township != "" && p.township != p.name {
		name += "（" + p.township + "）"
	}
	return alerts.Coded{ID: p.id, Name: alerts.Text{Zh: name, En: name}}
}

func coded(all []place) (out []alerts.Coded) {
	for _, p := range all {
		out = append(out, p.coded())
	}
	return out
}

// What offices add to the name of a village and a township.
var (
	villageEnding  = regexp.MustCompile(`(村民委员会|(社区)?居民委员会|(社区)?居委会|村委会?|社区)?站?$`)
	townshipEnding = regexp.MustCompile(`(镇|乡|街道|苏木)?(人民政府|政府|办事处|办)?$`)
)

// villageStem is the same for 辛屯, 辛屯村, 辛屯村站, 辛屯村委会 and 辛屯村民委员会; and for 辛屯村第二网格 and 辛屯2号网格.
func villageStem(name string) string {
	name = squeezed(name)
	if village, number, ok := territoryfile.CutGridNumber(name); ok {
		return fmt.Sprintf("%s第%d网格", withoutVillageEnding(village), number)
	}
	return withoutVillageEnding(name)
}

// onlyNumbered reports whether the name of a grid lacks its village.
func onlyNumbered(name string) bool {
	village, _, ok := territoryfile.CutGridNumber(squeezed(name))
	return ok && village == ""
}

func withoutVillageEnding(name string) string {
	if stem := strings.TrimRight(villageEnding.ReplaceAllString(name, ""), "村"); stem != "" {
		return stem
	}
	return name
}

func townshipStem(name string) string { return townshipEnding.ReplaceAllString(squeezed(name), "") }

// places finds stations or areas by their names as people write them.
type places struct {
	all       []place
	byID      map[string]place
	byStem    map[string][]place
	townships []string
	labels    map[string]string     // by id
	gone      string                // the label of a place that is no longer listed; "": its id
	found     map[[3]string][]place // a list repeats the same few hundred names
}

func newPlaces(all []place) *places {
	x := &places{all: all, byID: map[string]place{}, byStem: map[string][]place{}, labels: map[string]string{}, found: map[[3]string][]place{}}
	for _, p := range all {
		stem := villageStem(p.name)
		x.byID[p.id], x.byStem[stem] = p, append(x.byStem[stem], p)
		if p.township != "" && !slices.Contains(x.townships, p.township) {
			x.townships = append(x.townships, p.township)
		}
	}
	for _, alike := range x.byStem {
		several := slices.ContainsFunc(alike, func(p place) bool { return p.township != alike[0].township })
		for _, p := range alike {
			if x.labels[p.id] = x.name(p.id); several && p.name != "" {
				x.labels[p.id] = p.coded().Name.Zh
			}
		}
	}
	return x
}

// areasOf returns the areas of a territory. Every village has a 东街 and a 第一网格, so those are named after their village.
func areasOf(t *alerts.Territory) *places {
	var all []place
	for k := range t.Areas {
		a := &t.Areas[k]
		p := place{a.ID, a.Name, t.TownshipOf(a)}
		switch village := t.VillageAround(a); {
		case village == nil || village == a:
		case a.Kind == alerts.AreaStreet:
			p.name = villageName(village.Name) + t.StreetName(a)
		case onlyNumbered(a.Name), a.Unbordered() && !strings.HasPrefix(a.Name, villageStem(village.Name)):
			p.name = villageName(village.Name) + a.Name
		}
		all = append(all, p)
	}
	x := newPlaces(all)
	for k, a := range t.Areas {
		if a.Kind == alerts.AreaGrid && a.Bordered() && a.Name != all[k].name { // it is found by its own name too
			stem := villageStem(a.Name)
			x.byStem[stem] = append(x.byStem[stem], all[k])
		}
	}
	return x
}

// name returns the name of a place, or its id if it is gone.
func (x *places) name(id string) string {
	if p, ok := x.byID[id]; ok && p.name != "" {
		return p.name
	}
	return id
}

// label is name, with the township if a place in another one is called alike.
func (x *places) label(id string) string { return cmp.Or(x.labels[id], x.gone, id) }

// find returns the places that a text may mean. If township is one of the county's, they lie in it. hint is a text that may
// name the township, such as the name of a sheet; it only decides between several.
func (x *places) find(text, township, hint string) []place {
	if p, ok := x.byID[text]; ok {
		return []place{p}
	}
	key := [3]string{text, township, hint}
	found, ok := x.found[key]
	if !ok {
		found = x.search(text, township, hint)
		x.found[key] = found
	}
	return found
}

func (x *places) search(text, township, hint string) []place {
	found := x.byStem[villageStem(text)]
	if len(found) == 0 {
		found = x.byStem[villageStem(township+text)] // 派出所, beside a column of townships
	}
	for _, t := range x.townships { // 永清县韩村镇辛屯村
		if _, rest, cut := strings.Cut(squeezed(text), t); cut && len(found) == 0 {
			found, text, township = x.byStem[villageStem(rest)], rest, t
		}
	}
	if stem := townshipStem(township); slices.ContainsFunc(x.townships, func(t string) bool { return townshipStem(t) == stem }) {
		found = among(found, func(p place) bool { return p.township == "" || townshipStem(p.township) == stem })
	}
	if hinted := among(found, func(p place) bool { return p.township != "" && strings.Contains(hint, townshipStem(p.township)) }); len(hinted) > 0 {
		found = hinted
	}
	exact := among(found, func(p place) bool { return squeezed(p.name) == squeezed(text) })
	if len(exact) == 1 && !slices.ContainsFunc(found, func(p place) bool { return p.township != exact[0].township }) {
		return exact // 虹光村 beside 虹光社区
	}
	return found
}

// similar returns a few places whose names differ from a text in one character at most, or contain it.
func (x *places) similar(text string) (out []place) {
	const few = 8
	stem := villageStem(text)
	for other, all := range x.byStem {
		absent := 0
		for _, c := range stem {
			if !strings.ContainsRune(other, c) {
				absent++
			}
		}
		if absent == 0 || absent == 1 && len(stem) == len(other) && len([]rune(stem)) > 1 || strings.Contains(stem, other) {
			out = append(out, all...)
		}
	}
	slices.SortFunc(out, func(a, b place) int { return strings.Compare(a.id, b.id) })
	return out[:min(len(out), few)]
}

// written returns how an export writes a place: by name if that is read as the same place again, else by id.
func (x *places) written(id, township, hint string) string {
	if found := x.find(x.name(id), township, hint); len(found) == 1 && found[0].id == id {
		return x.name(id)
	}
	return id
}
