package territoryfile

import (
	"math"
	"slices"

	"hivemesh/alerts"
)

// growth names the areas that were widened, and the file's areas that lay outside their parents altogether.
type growth struct{ widened, beyond []string }

// grow widens every area to the areas in it. Stations refuse a territory in which one sticks out of its parent, and the
// outlines of two files never agree.
func grow(t *alerts.Territory, touched map[string]bool) (g growth) {
	for _, kind := range []alerts.AreaKind{alerts.AreaStreet, alerts.AreaGrid, alerts.AreaVillage, alerts.AreaTownship} {
		was, now := t.Indexed(), byID(t.Areas)
		parents := byID(was.Areas)
		for k := range was.Areas {
			a, up := &was.Areas[k], parents[was.Areas[k].Parent]
			if a.Kind != kind || !a.Bordered() || up == nil || !up.Bordered() {
				continue
			}
			patches := outsideOf(a, up)
			if len(patches) == 0 {
				continue
			}
			widen(now[up.ID], patches)
			if at, _ := inner(a); !up.Reaches(at) && (touched[a.ID] || touched[up.ID]) {
				g.beyond = append(g.beyond, a.Name+"（"+up.Name+"）")
			}
			if !slices.Contains(g.widened, up.Name) {
				g.widened = append(g.widened, up.Name)
			}
		}
	}
	return g
}

// outsideOf returns a convex polygon around each stretch of a's outline that lies outside up.
func outsideOf(a, up *alerts.Area) (patches []polygon) {
	outline := a.Outline
	if len(outline) == 0 {
		outline = []polygon{{{*a.Centre}}}
	}
	for _, p := range outline {
		r := p[0]
		for from := 0; from < len(r); from++ {
			to := from
			for to < len(r) && !up.Reaches(r[to]) {
				to++
			}
			if to > from {
				const step = 0.0002 // degrees; it gives a single point or a straight line an inside
				at := r[from]
				points := slices.Concat(r[max(from-1, 0):min(to+1, len(r))], ring{{Lon: at.Lon + step, Lat: at.Lat}, {Lon: at.Lon, Lat: at.Lat + step}})
				patches = append(patches, polygon{alerts.Thinned(hull(rounded(points, 0)), 1)})
			}
			from = to
		}
	}
	return patches
}

func widen(a *alerts.Area, patches []polygon) {
	if len(a.Outline) > 0 {
		a.Outline = slices.Concat(a.Outline, patches)
		return
	}
	for _, p := range patches {
		for _, at := range p[0] {
			a.Radius = max(a.Radius, math.Ceil(a.Centre.Distance(at)))
		}
	}
}

func (p *preview) sayGrowth(g growth) {
	if len(g.widened) > 0 {
		p.note("这些区域的边界稍作扩大，才能包住其中的村或网格：%s", "these areas were widened to hold the areas in them: %s", some(g.widened))
	}
	if len(g.beyond) > 0 {
		p.warn("beyond", "有 %d 个区域不在它上级（括号里）的边界之内，上级的边界会扩大到那里：%s",
			"%d areas lie outside their parents (in brackets), which will be widened to them: %s", len(g.beyond), some(g.beyond))
	}
}
