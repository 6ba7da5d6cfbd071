package live

import (
	"cmp"
	"math/rand/v2"
	"slices"
	"testing"

	"hivemesh/alerts"
)

// scattered returns a place up to so many degrees from 辛屯.
func scattered(r *rand.Rand, degrees float64) *alerts.Point {
	return &alerts.Point{Lon: village.Lon + (2*r.Float64()-1)*degrees, Lat: village.Lat + (2*r.Float64()-1)*degrees}
}

// The index finds whom a look at everybody finds, while people come, walk and leave.
func TestTheNearestAreThoseOfAScan(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	x, all := placeIndex{}, []*socket{}
	for round := range 50 {
		for range 100 {
			s := &socket{home: scattered(r, 0.01)}
			x.update(s)
			all = append(all, s)
		}
		r.Shuffle(len(all), func(i, j int) { all[i], all[j] = all[j], all[i] })
		for _, s := range all[:30] {
			s.position = scattered(r, 0.01)
			x.update(s)
		}
		for _, s := range all[len(all)-20:] {
			x.remove(s)
		}
		all = all[:len(all)-20]
		at := *scattered(r, 0.005)
		metres := func(s *socket) float64 { return at.Distance(*s.lastPlace()) }
		slices.SortFunc(all, func(a, b *socket) int { return cmp.Compare(metres(a), metres(b)) })
		got := x.nearest(at, headStart)
		if len(got) != headStart {
			t.Fatalf("round %d: %d found", round, len(got))
		}
		for k, s := range got {
			if off := metres(s) - metres(all[k]); !slices.Contains(all, s) || off > 0.1 || off < -0.1 {
				t.Fatalf("round %d: number %d is %.1f m away, by a scan %.1f m", round, k, metres(s), metres(all[k]))
			}
		}
	}
	for _, s := range all {
		x.remove(s)
	}
	x.update(&socket{}) // nobody knows where
	if len(x) != 0 {
		t.Errorf("%d squares are left", len(x))
	}
}

// BenchmarkNearest finds the nearest 50 of 100,000 people in a county of 30 by 40 km.
func BenchmarkNearest(b *testing.B) {
	r, x := rand.New(rand.NewPCG(1, 2)), placeIndex{}
	for range 100_000 {
		x.update(&socket{home: scattered(r, 0.18)})
	}
	for b.Loop() {
		x.nearest(*scattered(r, 0.1), headStart)
	}
}
