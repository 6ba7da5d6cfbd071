package sectors

import (
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"testing"

	"hivemesh/alerts"
	"hivemesh/node/basemap/roads"
)

// checkShapes checks what holds for any new sectors: they fit an event, are simple polygons, and are no slivers.
func checkShapes(t *testing.T, d Division, side, thinnest float64) {
	t.Helper()
	size := 0
	for k, s := range shapesOf(d.Outlines...) {
		size += len(d.Outlines[k])
		area, perimeter := s.measure()
		if s.crossesItself() || area > 2.2*side*side || perimeter*perimeter > thinnest*area {
			t.Errorf("sector %d of %.0f m² has a border of %.0f m, which crosses itself: %v", k+1, area, perimeter, s.crossesItself())
		}
	}
	if len(d.Outlines) > alerts.MaxSectorsDrawn || size > alerts.MaxOutlineBytes {
		t.Errorf("%d outlines of %d bytes fit into no event", len(d.Outlines), size)
	}
}

// checkCover checks that no place is in two sectors, and each within a radius is in one. A place that is no further than slack from
// a kept sector's border is not checked.
func checkCover(t *testing.T, r *rand.Rand, middle spot, d Division, kept []alerts.Outline, slack float64) {
	t.Helper()
	old := shapesOf(kept...)
	all := append(shapesOf(d.Outlines...), old...)
	for range 1500 {
		p, in := spot{middle.x + r.NormFloat64()*(d.Radius+100), middle.y + r.NormFloat64()*(d.Radius+100)}, 0
		for _, s := range all {
			if s.has(p) {
				in++
			}
		}
		wrong := in > 1 || in == 0 && p.to(middle) < d.Radius*0.99-slack
		if wrong && !slices.ContainsFunc(old, func(s shape) bool { return s.fromBorder(p) <= slack }) {
			t.Fatalf("%.0f is in %d sectors, %.0f m from the middle; %.0f m are divided", p, in, p.to(middle), d.Radius)
		}
	}
}

// A search is divided, and divided anew around a sighting while some of its sectors are being searched.
func TestSectorsFitTogether(t *testing.T) {
	if testing.Short() {
		t.Skip("in the long tier")
	}
	demo := demoMap(t)
	for seed := range uint64(24) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			r, m := rand.New(rand.NewPCG(seed, 1)), demo
			if seed%2 == 1 {
				m = randomMap(r)
			}
			at := spot{r.NormFloat64() * 800, r.NormFloat64() * 800}
			s := Search{Around: at.point(), Ring: 20_000, Travel: alerts.Travels[r.IntN(len(alerts.Travels))], Heading: []string{"", "n", "sw"}[r.IntN(3)], Count: 8 + r.IntN(57)}
			side := sideFor(s.Travel)
			first := Divide(s, m)
			if len(first.Outlines) != s.Count || first.Radius == 0 && s.Heading == "" {
				t.Fatalf("%d of %d sectors, within %.0f m", len(first.Outlines), s.Count, first.Radius)
			}
			checkShapes(t, first, side, 80)
			checkCover(t, r, at, first, nil, side/sideCells)

			s.Kept = slices.DeleteFunc(first.Outlines, func(alerts.Outline) bool { return r.IntN(2) == 0 })
			at = spot{at.x + r.NormFloat64()*side, at.y + r.NormFloat64()*side}
			s.Around = at.point()
			second := Divide(s, m)
			checkShapes(t, second, side, 120)
			checkCover(t, r, at, second, s.Kept, side/sideCells)
		})
	}
}

func TestBordersFollowTheDemosRoadsAndRiver(t *testing.T) {
	m := demoMap(t)
	s := Search{Around: village, Ring: 2000, Travel: alerts.OnFoot, Count: 24}
	byMap, byCompass := Divide(s, m), Divide(s, noMap)
	if !byMap.ByMap || byCompass.ByMap {
		t.Errorf("by map: %v with one, %v without", byMap.ByMap, byCompass.ByMap)
	}
	lines, shapes := m(village, 1500), shapesOf(byMap.Outlines...)
	if share := along(shapes[:4], lines, 7); share < 0.9 {
		t.Errorf("in the village %.0f %% of the borders follow the map", 100*share)
	}
	if share, chance := along(shapes, lines, 7), along(shapesOf(byCompass.Outlines...), lines, 7); share < 0.55 || share < 3*chance {
		t.Errorf("%.0f %% of the borders follow the map, and %.0f %% do by chance", 100*share, 100*chance)
	}
	houses, _ := shapes[0].measure()
	if field, _ := shapesOf(byCompass.Outlines...)[0].measure(); houses > field*0.7 {
		t.Errorf("a sector has %.0f m² among houses and %.0f m² in a field", houses, field)
	}
}

func TestNoSectorLiesOnBothBanks(t *testing.T) {
	from, to := spot{-5000, -2950}, spot{5000, 3050}
	river := roads.Border{Size: roads.Main, Water: true, Points: []alerts.Point{from.point(), to.point()}}
	for k, s := range shapesOf(Divide(Search{Around: village, Ring: 2000, Count: 64}, mapOf(river)).Outlines...) {
		north := func(p spot) float64 { return p.y - 50 - 0.6*p.x }
		if slices.ContainsFunc(s, func(p spot) bool { return north(p) > 12 }) && slices.ContainsFunc(s, func(p spot) bool { return north(p) < -12 }) {
			t.Errorf("sector %d crosses the river: %.0f", k+1, s)
		}
	}
}

func TestTheLikeliestComeFirst(t *testing.T) {
	for heading, want := range map[string]float64{"n": 0, "e": 90, "sw": 225} {
		d := Divide(Search{Around: village, Ring: 5000, Heading: heading, Count: 40}, noMap)
		for k, o := range d.Outlines[1:16] {
			if off := math.Abs(math.Remainder(village.Bearing(o.Centre())-want, 360)); off > 95 {
				t.Errorf("heading %s: sector %d lies behind, %.0f° off", heading, k+2, off)
			}
		}
		var sum spot
		for _, o := range d.Outlines {
			sum = spot{sum.x + spotOf(o.Centre()).x/40, sum.y + spotOf(o.Centre()).y/40}
		}
		if got := village.Bearing(sum.point()); math.Abs(math.Remainder(got-want, 360)) > 20 || sum.to(spot{}) < 200 {
			t.Errorf("heading %s: the sectors lie %.0f m towards %.0f°", heading, sum.to(spot{}), got)
		}
		if s := shapesOf(d.Outlines...); s[0].fromBorder(spot{}) > 10 && !s[0].has(spot{}) || s[39].fromBorder(spot{}) < 400 {
			t.Errorf("heading %s: the first is %.0f m away and the last %.0f m", heading, s[0].fromBorder(spot{}), s[39].fromBorder(spot{}))
		}
	}
}

// Each half of a split county knows other searchers, and its leader presses at another time.
func TestRingAndCountOnlySelect(t *testing.T) {
	m := demoMap(t)
	early := Divide(Search{Around: village, Ring: 900, Heading: "s", Count: 9}, m)
	late := Divide(Search{Around: village, Ring: 9000, Heading: "s", Count: 50}, m)
	if len(early.Outlines) != 9 || !slices.Equal(early.Outlines, late.Outlines[:9]) {
		t.Errorf("%q is not the beginning of %q", early.Outlines, late.Outlines)
	}
}

func TestATinyRingGetsAFirstAreaAndThenNoMore(t *testing.T) {
	s := Search{Around: village, Ring: 50, Count: 64}
	d := Divide(s, noMap)
	if n := len(d.Outlines); n < 8 || n > 25 || d.Radius != firstSides*walkSide {
		t.Errorf("%d sectors within %.0f m", n, d.Radius)
	}
	s.Kept = d.Outlines
	if more := Divide(s, noMap); len(more.Outlines) > 0 {
		t.Errorf("%d more sectors outside the ring", len(more.Outlines))
	}
}

// More is asked for until the first raster is full and wider ones are needed.
func TestMoreGoesOutwards(t *testing.T) {
	m, r := demoMap(t), rand.New(rand.NewPCG(1, 1))
	s, radius := Search{Around: village, Ring: 20_000, Count: 64}, 0.0
	for round := range 6 {
		d := Divide(s, m)
		if len(d.Outlines) != 64 || d.Radius <= radius {
			t.Fatalf("round %d: %d sectors within %.0f m, after %.0f m", round, len(d.Outlines), d.Radius, radius)
		}
		checkShapes(t, d, walkSide, 120)
		checkCover(t, r, spot{}, d, s.Kept, 2*walkSide/sideCells)
		s.Kept, radius = append(s.Kept, d.Outlines...), d.Radius
	}
}

func square(x, y, side float64) alerts.Outline {
	return alerts.NewOutline([]alerts.Point{spot{x, y}.point(), spot{x, y + side}.point(), spot{x + side, y + side}.point(), spot{x + side, y}.point()})
}

// An outline cannot have a hole, so a sector that would enclose a kept one is cut.
func TestSmallKeptSectorsAreLeftOut(t *testing.T) {
	kept := []alerts.Outline{square(100, 100, 90), square(-220, 130, 60), square(-150, -200, 80), square(-70, -280, 80)}
	d := Divide(Search{Around: village, Ring: 500, Count: 64, Kept: kept}, noMap)
	checkShapes(t, d, walkSide, 80)
	checkCover(t, rand.New(rand.NewPCG(1, 1)), spot{}, d, kept, 5)
}

func TestKeptOutlinesOfAnySizeAndPlace(t *testing.T) {
	world := alerts.NewOutline([]alerts.Point{{Lon: -179, Lat: -89}, {Lon: -179, Lat: 89}, {Lon: 179, Lat: 89}, {Lon: 179, Lat: -89}})
	if d := Divide(Search{Around: village, Ring: 500, Count: 8, Kept: []alerts.Outline{world}}, noMap); len(d.Outlines) > 0 {
		t.Errorf("%d sectors on kept ground", len(d.Outlines))
	}
	if d := Divide(Search{Around: village, Ring: 500, Count: 8, Kept: []alerts.Outline{"", square(90_000, 0, 300), square(0, 0, 0)}}, noMap); len(d.Outlines) != 8 {
		t.Errorf("%d sectors on free ground", len(d.Outlines))
	}
}

func TestSplitFollowsARoad(t *testing.T) {
	lane := roads.Border{Size: roads.Lane, Points: []alerts.Point{spot{-50, 80}.point(), spot{450, 160}.point()}}
	for _, c := range []struct {
		m     Map
		byMap bool
		share float64
	}{{mapOf(lane), true, 0.3}, {noMap, false, 0.5}} {
		d := Split(square(0, 0, 400), Search{Around: village}, c.m)
		if len(d.Outlines) != 2 || d.ByMap != c.byMap {
			t.Fatalf("%d halves, by map: %v", len(d.Outlines), d.ByMap)
		}
		if nearer, _ := shapesOf(d.Outlines...)[0].measure(); math.Abs(nearer/400/400-c.share) > 0.02 {
			t.Errorf("the nearer half has %.0f m², want a share of %v", nearer, c.share)
		}
	}
	if d := Split(square(0, 0, 40), Search{Around: village}, noMap); len(d.Outlines) > 0 {
		t.Error("a yard was split")
	}
}

func TestHalvesMakeUpTheirSector(t *testing.T) {
	for _, m := range []Map{demoMap(t), randomMap(rand.New(rand.NewPCG(3, 1)))} {
		s := Search{Around: village, Ring: 5000, Count: 40}
		for k, o := range Divide(s, m).Outlines {
			d := Split(o, s, m)
			if len(d.Outlines) != 2 {
				t.Errorf("sector %d has %d halves", k+1, len(d.Outlines))
				continue
			}
			checkShapes(t, d, walkSide, 80)
			shapes := shapesOf(o, d.Outlines[0], d.Outlines[1])
			whole, _ := shapes[0].measure()
			a, _ := shapes[1].measure()
			b, _ := shapes[2].measure()
			outside := slices.ContainsFunc(slices.Concat(shapes[1:]...), func(p spot) bool { return !shapes[0].has(p) && shapes[0].fromBorder(p) > 3 })
			if outside || math.Abs(a+b-whole) > whole/50 || min(a, b) < whole/10 {
				t.Errorf("sector %d of %.0f m² has halves of %.0f and %.0f m², which reach outside: %v", k+1, whole, a, b, outside)
			}
		}
	}
}
