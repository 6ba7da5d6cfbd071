package alerts

import (
	"math"
	"math/rand/v2"
	"testing"
	"time"
)

// chased returns a record with a missing person reported at scene, and its rules.
func chased(t testing.TB) (*story, *Rules) {
	s := newStory(t)
	c := s.rules.Categories["abduction"]
	c.Chase = OnFoot
	s.rules.Categories["abduction"] = c
	s.rules.Ahead = 10 * time.Minute
	s.tell(Accepted, "village", "villager", &Raised{Category: "abduction", Grade: Grade2, Place: Place{Point: &scene}, Ring: 1000, Wanted: 2, Card: Card{What: "x"}})
	return s, s.rules
}

// offFrom returns the point at a distance and bearing from p, accurate enough for some kilometres.
func offFrom(p Point, metres, bearing float64) Point {
	rad := bearing * math.Pi / 180
	lat := p.Lat + metres*math.Cos(rad)/earthRadius*180/math.Pi
	return Point{Lat: lat, Lon: p.Lon + metres*math.Sin(rad)/earthRadius*180/math.Pi/math.Cos(radians(p.Lat))}
}

// saw records a clue from some time ago.
func (s *story) saw(seen bool, at Point, ago time.Duration, more ...func(*Clue)) {
	s.t.Helper()
	c := &Clue{Seen: seen, Place: Place{Point: &at}, SeenAt: s.clock.Add(-ago)}
	for _, f := range more {
		f(c)
	}
	s.tell(Accepted, "village", "vol", c)
}

func (s *story) chase() *Chase {
	s.t.Helper()
	i, _ := s.state.Incident(inc)
	c := s.rules.ChaseOf(i)
	if c == nil {
		s.t.Fatal("no chase")
	}
	return c
}

func TestTheRingFollowsWhoIsLookedFor(t *testing.T) {
	s, _ := chased(t)
	if c := s.chase(); !c.From.Raise || c.Travel != OnFoot || c.TravelKnown {
		t.Fatalf("before any clue: %+v", c)
	}
	s.clock = s.clock.Add(20 * time.Minute)
	east := offFrom(scene, 900, 90)
	s.saw(true, east, 5*time.Minute, func(c *Clue) { c.Heading = "e" })
	c := s.chase()
	if c.From.At != east || c.From.Heading != "e" {
		t.Fatalf("she was seen: %+v", c.From)
	}
	if got, want := c.Radius(s.clock), 1.4*6*60; math.Abs(got-want) > 15 {
		t.Errorf("after five minutes on foot the ring is %.0f m, want about %.0f", got, want)
	}
	// Eight kilometres away within minutes: marked as implausible, without effect on the ring.
	far := offFrom(scene, 8000, 270)
	s.saw(true, far, 4*time.Minute)
	c = s.chase()
	if c.From.At != east || c.Sightings[len(c.Sightings)-1].Plausible {
		t.Fatalf("one sighting too far moved the ring: %+v", c)
	}
	s.saw(true, offFrom(scene, 9000, 180), 40*time.Minute) // before the report, and as far away
	if c = s.chase(); c.From.At != east || c.Sightings[0].Plausible {
		t.Fatalf("one sighting too far, and earlier, moved the ring: %+v", c)
	}
	// Two clues that agree outweigh the first ones, which are now implausible.
	s.saw(true, offFrom(far, 50, 0), 3*time.Minute)
	s.saw(true, offFrom(far, 100, 0), 2*time.Minute)
	if c = s.chase(); c.From.At == east || len(c.Sightings) != 6 {
		t.Errorf("three sightings that agree against two: %+v", c.From)
	}
}

// A grandmother is reported missing at home; a neighbour saw her at the bridge an hour earlier. The ring must be
// around the bridge, since nobody knows when she left the house. A reporter who saw a person being taken away knows
// more than an earlier sighting.
func TestSeenBeforeSheWasMissed(t *testing.T) {
	s, rules := chased(t)
	bridge := offFrom(scene, 1200, 90)
	s.clock = s.clock.Add(time.Minute)
	s.saw(true, bridge, time.Hour)
	c := s.chase()
	if c.From.At != bridge || c.From.Raise {
		t.Fatalf("the ring is around %+v", c.From)
	}
	if walked := offFrom(bridge, 3500, 90); !c.Within(walked, s.clock) {
		t.Error("where she can have walked to in that hour is outside")
	}
	s.saw(true, offFrom(scene, 2500, 270), 5*time.Minute) // further from the house than she can walk in ten minutes
	if c := s.chase(); c.From.At == bridge || !c.From.Plausible {
		t.Errorf("seen again, minutes before she was missed: %+v", c.From)
	}
	taken := rules.Categories["abduction"]
	taken.Witnessed = true
	rules.Categories["abduction"] = taken
	if c := s.chase(); !c.From.Raise {
		t.Errorf("seen being taken away: %+v", c.From)
	}
}

// A sighting that is too far on foot becomes plausible with a car, and the ring grows at that speed.
func TestACarExplainsAFarSighting(t *testing.T) {
	s, _ := chased(t)
	s.clock = s.clock.Add(10 * time.Minute)
	s.saw(true, offFrom(scene, 8000, 90), time.Minute, func(c *Clue) { c.Travel, c.Vehicle = ByCar, "白色面包车" })
	if c := s.chase(); c.From.Raise || c.Travel != ByCar || !c.TravelKnown || c.Speed != 17 {
		t.Errorf("got %+v", c)
	}
}

// A searched area is excluded until the person can have come back.
func TestALookedThroughPlaceIsOutUntilSheCanBeBack(t *testing.T) {
	s, _ := chased(t)
	s.clock = s.clock.Add(30 * time.Minute)
	school := offFrom(scene, 800, 0)
	if !s.chase().Within(school, s.clock) {
		t.Fatal("the school is in reach")
	}
	s.saw(false, school, 0, func(c *Clue) { c.Searched = 300 })
	c := s.chase()
	if c.Within(school, s.clock) {
		t.Error("just looked through, and still in")
	}
	if edge := offFrom(school, 350, 0); !c.Within(edge, s.clock) {
		t.Error("beside it nobody looked")
	}
	if later := s.clock.Add(5 * time.Minute); !c.Within(school, later) {
		t.Error("after five minutes she may have walked in")
	}
}

// For any clues in any order: the ring only grows, each plausible sighting can be reached from the previous one, and
// a person who keeps moving at that speed stays inside.
func TestRingsGrowAndLeaveOutNoPlausibleSighting(t *testing.T) {
	for seed := range uint64(600) {
		rng := rand.New(rand.NewPCG(seed, 1))
		s, rules := chased(t)
		missing := rules.Categories["abduction"]
		missing.Witnessed = seed%2 == 0
		rules.Categories["abduction"] = missing
		for range 1 + rng.IntN(12) {
			s.clock = s.clock.Add(time.Duration(rng.IntN(15)) * time.Minute)
			at := offFrom(scene, rng.Float64()*9000, rng.Float64()*360)
			s.saw(rng.IntN(3) > 0, at, time.Duration(rng.IntN(40))*time.Minute, func(c *Clue) {
				c.Travel = append(Travels, "")[rng.IntN(len(Travels)+1)]
				c.Place.Radius = float64(rng.IntN(300))
			})
		}
		c := s.chase()
		var last *Sighting
		for k := range c.Sightings {
			m := &c.Sightings[k]
			if !m.Seen || !m.Plausible || m.Missed && c.From != *m {
				continue // after a sighting, the place where she was missed does not matter
			}
			if last != nil && !rules.reachable(*last, *m, OnFoot) {
				t.Fatalf("seed %d: %+v cannot be reached from %+v", seed, m, last)
			}
			last = m
		}
		if last == nil || *last != c.From {
			t.Fatalf("seed %d: the ring is around %+v, the last plausible sighting is %+v", seed, c.From, last)
		}
		before := 0.0
		for d := time.Duration(0); d < 3*time.Hour; d += 7 * time.Minute {
			at := c.From.Time.Add(d)
			if now := c.Radius(at); now <= before {
				t.Fatalf("seed %d: the ring shrank from %.0f to %.0f m", seed, before, now)
			} else {
				before = now
			}
			walked := offFrom(c.From.At, c.Speed*d.Seconds()*rng.Float64(), rng.Float64()*360)
			searched := false
			for _, m := range c.Cleared {
				searched = searched || c.ClearedRadius(m, at) > 0
			}
			if !searched && !c.Within(walked, at) {
				t.Fatalf("seed %d: after %v she is outside", seed, d)
			}
			if when := c.Reaches(walked, 0); when.After(at) {
				t.Fatalf("seed %d: said to come at %v where she is at %v", seed, when, at)
			}
		}
	}
}

// The report alone causes no wave ahead of the ring; a sighting does. No further wave is due until the ring has grown
// past it. Beyond the category's rings a dispatcher decides.
func TestTheWaveAheadIsDueOnce(t *testing.T) {
	s, rules := chased(t)
	due := func(after time.Duration) *WaveCalled {
		i, _ := s.state.Incident(inc)
		w, _ := rules.DueChaseWave(i, s.clock.Add(after))
		return w
	}
	if w := due(time.Hour); w != nil {
		t.Fatalf("before anybody was seen: %+v", w)
	}
	s.clock = s.clock.Add(20 * time.Minute)
	at := offFrom(scene, 1500, 90)
	s.saw(true, at, 0, func(c *Clue) { c.Travel = ByBicycle })
	w := due(0)
	if w == nil || *w.Around != at || w.Number != 2 || w.Ring < 4*15*60 {
		t.Fatalf("seen: %+v", w)
	}
	s.tell(Accepted, "village", "", w)
	if w := due(time.Minute); w != nil {
		t.Errorf("again after a minute: %+v", w)
	}
	w = due(7 * time.Minute)
	if w == nil || w.Number != 3 {
		t.Fatalf("once the ring has grown: %+v", w)
	}
	s.tell(Accepted, "village", "", w)
	if w := due(3 * time.Hour); w == nil || w.Ring != 8000 {
		t.Fatalf("as far as the category goes by itself: %+v", w)
	} else {
		s.tell(Accepted, "village", "", w)
	}
	if w := due(9 * time.Hour); w != nil {
		t.Errorf("further than the category goes: %+v", w)
	}
	// A stolen station must not alert people where nobody was seen.
	nowhere := offFrom(scene, 30000, 0)
	s.tell(Forbidden, "village", "", &WaveCalled{Number: 5, Ring: 8000, Around: &nowhere})
	s.tell(Accepted, "post", "li", &StoodDown{})
	if w := due(9 * time.Hour); w != nil {
		t.Errorf("after the end: %+v", w)
	}
}

// Spots are listed by the time at which the ring reaches them; those ahead come first, and those behind never.
func TestNextStationsAreListed(t *testing.T) {
	s, _ := chased(t)
	s.clock = s.clock.Add(20 * time.Minute)
	s.saw(true, offFrom(scene, 500, 90), 0, func(c *Clue) { c.Heading = "e" })
	c := s.chase()
	next, inside := c.Arrivals([]Spot{
		{Name: "far", At: offFrom(c.From.At, 5000, 90)}, {Name: "school", At: offFrom(c.From.At, 700, 80)},
		{Name: "mill", At: offFrom(c.From.At, 600, 20)}, {Name: "behind", At: offFrom(c.From.At, 300, 270)}, {Name: "here", At: c.From.At, Radius: 100},
	}, s.clock, 10*time.Minute)
	if inside != 1 || len(next) != 2 || next[1].Name != "mill" || next[1].Likely || next[0].Name != "school" || !next[0].Likely {
		t.Errorf("%d inside, then %+v", inside, next)
	}
}

func TestAClueSaysWhatCanBe(t *testing.T) {
	for what, c := range map[string]Clue{
		"no such way":          {Travel: "rocket"},
		"seen and not there":   {Seen: true, Searched: 100},
		"a county at a glance": {Searched: 1e5},
	} {
		c.Place, c.SeenAt = Place{Grid: "x"}, time.Unix(1e9, 0)
		var p problems
		c.check(&p)
		if len(p) == 0 {
			t.Errorf("%s was taken", what)
		}
	}
}

// A victim fled, and the husband reports her missing. The public ring must not lead him to a sighting from the sealed
// incident.
func TestASealedMatterMovesNoPublicRing(t *testing.T) {
	s, _ := chased(t)
	refuge := offFrom(scene, 600, 90)
	for category, moves := range map[string]bool{"domestic": false, "abduction": true} {
		id := IncidentID(category)
		s.second(id, category, 20, time.Minute, "villager")
		s.in(id, Accepted, "post", "li", &Clue{Seen: true, Place: Place{Point: &refuge}, SeenAt: s.clock})
		i, _ := s.state.Incident(inc)
		other, _ := s.state.Incident(id)
		with := *i
		with.MergedIncidents = []*Incident{other}
		if c := s.rules.ChaseOf(&with); (c.From.At == refuge) != moves {
			t.Errorf("merged with %s the ring is around %+v", category, c.From)
		}
	}
}

// The mother rings eleven minutes after the witness. Her call must not pull the ring back from where the tricycle was seen since.
func TestASecondCallFromTheSceneIsNoSighting(t *testing.T) {
	for metres, moves := range map[float64]bool{0: false, 400: false, 3000: true} {
		s := drivenOff(t, false)
		gate := offFrom(scene, 1500, 90)
		s.clock = s.clock.Add(5 * time.Minute)
		s.saw(true, gate, 0)
		first, second := s.now(), s.second("mother", "abduction", metres, 6*time.Minute, "villager")
		for remains, merged := range map[*Incident]*Incident{first: second, second: first} {
			with := *remains
			with.MergedIncidents = []*Incident{merged}
			if from := s.rules.ChaseOf(&with).From; (from.At != gate) != moves {
				t.Errorf("a call from %.0f m, merged into %s: the ring is around %v", metres, remains.ID, from.At)
			}
		}
	}
}
