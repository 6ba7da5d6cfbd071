package territoryfile

import (
	"cmp"
	"errors"
	"math"
	"slices"

	"hivemesh/alerts"
)

const (
	// maxTolerance is the most by which an outline is simplified, in metres: about a farmyard.
	maxTolerance = 20
	// keptTolerance is the tolerance from which areas that the file does not have are simplified as well.
	keptTolerance = 10
	// mostPoints is more than the record ever holds; it saves compressing what cannot fit.
	mostPoints = 200_000
	// longestRing bounds the search for crossings, which takes quadratic time.
	longestRing = 50_000
	// knot is the size in square metres up to which a loop in an outline is a slip of the hand, and maxKnots how many are undone.
	knot, maxKnots = 500, 100
)

// errTooDetailed says that a greater tolerance may help.
var errTooDetailed = errors.New("too detailed")

// fit returns the text of the territory with the least simplification that the record takes, and the territory as stations
// will read it.
func (p *preview) fit(m *merger) (next *alerts.Territory, text []byte) {
	for _, metres := range []float64{0, 1, 2, 3, 5, 7, keptTolerance, 15, maxTolerance} {
		t, err := m.simplified(metres)
		var g growth
		if err == nil {
			if !m.verbatim {
				g = grow(t, m.touched)
			}
			text, err = t.GeoJSON()
		}
		if err == nil {
			_, _, err = alerts.SplitConfig(text)
		}
		if errors.Is(err, errTooDetailed) || errors.Is(err, alerts.ErrConfig) {
			continue
		}
		if err == nil {
			next, err = alerts.ParseTerritory(text)
		}
		if err != nil {
			p.refuse("shape", err)
			return nil, nil
		}
		if metres > 0 {
			p.note("边界的点太多，已经简化，与原图最多差 %v 米", "outlines simplified by up to %v m, to fit into the county's record", metres)
		}
		p.sayGrowth(g)
		return next, text
	}
	p.mistake("shape", "边界的点太多，简化到 %d 米还是存不下。请去掉用不着的区域，或请提供文件的单位先做简化",
		"too large even with outlines simplified by %d m: leave areas out, or simplify it further", maxTolerance)
	return nil, nil
}

// simplified returns a copy of the merged territory whose outlines every station reads.
func (m *merger) simplified(metres float64) (*alerts.Territory, error) {
	t, points := m.next, 0
	t.Areas = slices.Clone(t.Areas)
	var mistakes []error
	for k := range t.Areas {
		a := &t.Areas[k]
		if len(a.Outline) == 0 || !m.touched[a.ID] && metres < keptTolerance {
			continue
		}
		outline, err := fitOutline(a.Outline, metres)
		if errors.Is(err, errTooDetailed) {
			return nil, err
		} else if err != nil {
			mistakes = append(mistakes, alerts.Mistakef("“%s”：%s", "%s: %s", a.Name, err))
		}
		a.Outline = outline
		for _, r := range slices.Concat(outline...) {
			points += len(r)
		}
		if points > mostPoints {
			return nil, errTooDetailed
		}
	}
	return &t, errors.Join(mistakes...)
}

func fitOutline(outline []polygon, metres float64) (out []polygon, err error) {
	for _, p := range outline {
		var rings polygon
		for k, r := range p {
			if r, err = fitRing(r, metres); err != nil {
				return nil, err
			}
			if k > 0 && len(r) > alerts.MaxVertices {
				return nil, errTooDetailed
			}
			if len(r) >= 4 {
				rings = append(rings, r)
			} else if k == 0 {
				break // a sliver without an inside
			}
		}
		if len(rings) == 0 {
			continue
		}
		if len(rings) > alerts.MaxRings {
			return nil, alerts.Mistakef("边界里挖了 %d 个洞，最多只能有 %d 个。请把小的填上", "%d holes, at most %d are taken: fill the small ones", len(rings)-1, alerts.MaxRings-1)
		}
		pieces := cut(rings)
		if pieces == nil {
			return nil, errTooDetailed
		}
		out = append(out, pieces...)
	}
	if len(out) == 0 {
		return nil, alerts.Mistakef("边界围不成一个面，请重画", "its outline encloses nothing: a ring has at least 4 points, the last being the first again")
	}
	return out, nil
}

// fitRing simplifies a ring, and by less where it would collapse or cross itself.
func fitRing(r ring, metres float64) (ring, error) {
	for ; ; metres = math.Floor(metres / 2) {
		out := rounded(thinned(r, metres), metres)
		if len(out) > longestRing {
			return nil, errTooDetailed
		}
		if out, err := unknotted(out, metres); metres == 0 || err == nil && len(out) >= 4 {
			return out, err
		}
	}
}

// thinned works on stretches of the ring, since a zigzag takes quadratic time.
func thinned(r ring, metres float64) ring {
	const stretch = 2000
	if metres == 0 {
		return r
	}
	var out ring
	for from := 0; from < len(r); from += stretch {
		out = append(out, alerts.Thinned(r[from:min(from+stretch+1, len(r))], metres-roundingError(metres))...)
	}
	return out
}

// roundingError is how far rounded moves a point at most, in metres.
func roundingError(tolerance float64) float64 {
	if tolerance >= 2 {
		return 0.8
	}
	return 0.08
}

// rounded keeps a decimetre, or a metre where outlines are simplified by more anyway, and drops repeated points.
func rounded(r ring, tolerance float64) ring {
	steps := 1e6
	if tolerance >= 2 {
		steps = 1e5
	}
	out := make(ring, len(r))
	for k, p := range r {
		out[k] = point{Lon: math.Round(p.Lon*steps) / steps, Lat: math.Round(p.Lat*steps) / steps}
	}
	return slices.Compact(out)
}

// unknotted cuts off the tiny loops that digitising and simplifying leave in a ring.
func unknotted(r ring, tolerance float64) (ring, error) {
	for undone := 0; ; undone++ {
		i, j, crosses := alerts.Crossing(r)
		if !crosses {
			return r, nil
		}
		at, _ := meet(r[i], r[i+1], r[j], r[j+1])
		here := rounded(ring{at}, tolerance)
		loops := []ring{slices.Concat(here, r[i+1:j+1], here), slices.Concat(r[:i+1], here, r[j+1:])}
		slices.SortFunc(loops, func(a, b ring) int { return cmp.Compare(size(a), size(b)) })
		if size(loops[0]) > knot || undone == maxKnots {
			return nil, alerts.Mistakef("边界在东经 %.5f、北纬 %.5f 处与自己交叉，请重画这一段", "it crosses itself at %.5f, %.5f: draw it anew there", at.Lon, at.Lat)
		}
		r = slices.Compact(loops[1])
	}
}
