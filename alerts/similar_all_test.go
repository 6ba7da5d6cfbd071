package alerts

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"
)

// plainSimilar weighs every incident and sorts them all.
func plainSimilar(r *Rules, i *Incident, among []*Incident) (out []Similar) {
	for _, o := range among {
		a, b := i.Raised.Place.Point, o.Raised.Place.Point
		if o == i || i.Status.Closed() || !r.mayDuplicate(i, o) || a == nil || b == nil {
			continue
		}
		s := Similar{o, a.Distance(*b), i.Raised.Place.Radius + o.Raised.Place.Radius, i.ShownRaisedAt().Sub(o.ShownRaisedAt()).Abs()}
		if s.Apart <= r.similarWithin(i, o) && r.likely(i, s, func() (bool, bool) { return plainWords(i.Raised.Note, o.Raised.Note) }) {
			out = append(out, s)
		}
	}
	slices.SortFunc(out, func(a, b Similar) int {
		return cmp.Or(cmp.Compare(r.unlike(i, a), r.unlike(i, b)), cmp.Compare(a.Incident.ID, b.Incident.ID))
	})
	return out[:min(len(out), maxSimilar)]
}

func plainWords(a, b string) (agree, differ bool) {
	first, second, shared := termsOf(a), termsOf(b), 0
	for term := range first {
		if second[term] {
			shared++
		}
	}
	fewer := min(len(first), len(second))
	return shared >= 2 && 3*shared >= fewer, shared == 0 && fewer > 0
}

func oneOf[T any](random *rand.Rand, of ...T) T { return of[random.IntN(len(of))] }

// reportAt is an open incident so many metres from the scene.
func reportAt(k int, category, note string, east, north float64, after time.Duration) *Incident {
	place := Place{Point: &Point{Lon: scene.Lon + east/86100, Lat: scene.Lat + north/111200}, Radius: 450}
	return &Incident{
		ID: IncidentID(fmt.Sprint("i", k)), Status: StatusReported, Grade: 3, Raised: Raised{Category: category, Note: note, Place: place},
		Log: []Line{{Entry: Entry{At: time.Date(2026, 3, 1, 9, 0, 0, 0, time.UTC).Add(after)}}},
	}
}

func TestAllSimilarGivesWhatComparingEveryPairGives(t *testing.T) {
	r, proposed := shippedRules(t), 0
	for seed := range uint64(40) {
		random := rand.New(rand.NewPCG(seed, 1))
		step, tick := oneOf(random, 0, 30.0, 250, 700), oneOf(random, 0, time.Minute, 3*time.Hour) // coarse, so that many are tied
		var all []*Incident
		for k := range 120 {
			i := reportAt(k, oneOf(random, "fire", "emergency", "help", "dispute"), oneOf(random, "", "村西头路灯不亮", "路灯不亮了", "灶房起火", TextErased),
				step*float64(random.IntN(10)), step*float64(random.IntN(10)), tick*time.Duration(random.IntN(40)))
			i.Raised.Place.Radius, i.Grade = oneOf(random, 0.0, besideLandmark, 450, 3000), oneOf(random, i.Grade, 1)
			i.Waves = make([]Wave, random.IntN(2))
			switch random.IntN(20) {
			case 0:
				i.Raised.Drill = true
			case 1:
				i.Status = StatusMerged
			case 2:
				i.MigratedTo = "elsewhere"
			case 3:
				i.Raised.Place.Point = nil
			}
			all = append(all, i)
		}
		got := r.AllSimilar(all)
		for _, i := range all {
			want := plainSimilar(r, i, all)
			if !slices.Equal(got[i.ID], want) || !slices.Equal(r.Similar(i, all), want) {
				t.Fatalf("seed %d, %s: among all %v, alone %v, want %v", seed, i.ID, got[i.ID], r.Similar(i, all), want)
			}
			proposed += len(want)
		}
	}
	if proposed < 1000 {
		t.Errorf("only %d proposals were compared", proposed)
	}
}

// ownWords returns a note that shares nothing with that of another k.
func ownWords(k int) string {
	random, note := rand.New(rand.NewPCG(uint64(k), 2)), make([]rune, 30)
	for n := range note {
		note[n] = '一' + random.Int32N(20000)
	}
	return string(note)
}

func TestInACrowdOnlyTheNearestInTimeAreCompared(t *testing.T) {
	r := shippedRules(t)
	for between, want := range map[int]int{maxCompared - 1: 1, maxCompared: 0} {
		var all []*Incident
		for k := range between + 2 {
			all = append(all, reportAt(k, "dispute", ownWords(k%(between+1)), 0, 0, time.Duration(k)*time.Second))
		}
		if got := r.AllSimilar(all)[all[0].ID]; len(got) != want || len(r.Similar(all[0], all)) != 1 {
			t.Errorf("with %d reports between two in the same words: %d proposed, want %d, and always one for a single incident", between, len(got), want)
		}
	}
}

// BenchmarkAllSimilar reports the time for 600 open incidents, and how many times as long 6,000 and 10,000 take.
func BenchmarkAllSimilar(b *testing.B) {
	r := shippedRules(b)
	for name, nth := range map[string]func(k int) *Incident{
		"alike": func(k int) *Incident {
			return reportAt(k, "dispute", ownWords(0), float64(k%7), 0, time.Duration(k)*time.Second)
		},
		"one place in other words": func(k int) *Incident {
			return reportAt(k, "dispute", ownWords(k), 0, 0, time.Duration(k)*time.Second)
		},
		"400 villages": func(k int) *Incident {
			return reportAt(k, "dispute", ownWords(k), float64(k%20)*1300, float64(k/20%20)*1300, time.Duration(k)*time.Second)
		},
	} {
		b.Run(name, func(b *testing.B) {
			all := make([]*Incident, 10_000)
			for k := range all {
				all[k] = nth(k)
			}
			took := map[int]float64{}
			for b.Loop() {
				for _, n := range []int{600, 6000, 10_000} {
					began := time.Now()
					r.AllSimilar(all[:n])
					took[n] += time.Since(began).Seconds()
				}
			}
			b.ReportMetric(1000*took[600]/float64(b.N), "ms/600")
			b.ReportMetric(took[6000]/took[600], "x/6000")
			b.ReportMetric(took[10_000]/took[600], "x/10000")
		})
	}
}
