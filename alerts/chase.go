package alerts

import (
	"cmp"
	"fmt"
	"slices"
	"time"
)

const (
	// sightingTimeError is the error of a reported sighting time: people round to the minute.
	sightingTimeError = time.Minute
	// goneBeforeReport is how long a missing person may have been gone when the incident is raised: people search
	// nearby first. If it was longer, the first clue shows it.
	goneBeforeReport = 10 * time.Minute
	// defaultSearchRadius is the searched radius in metres if a "not seen here" gives none.
	defaultSearchRadius = 100
	// maxAhead limits Rules.Ahead: a longer lead time would alert everybody.
	maxAhead = 2 * time.Hour
	// maxSpeed is the highest speed that the rules may set, in metres a second: that of an expressway.
	maxSpeed = 40
	// oldAfter is how long before the report a sighting may be and still say where to search.
	oldAfter = 24 * time.Hour
	// maxUncertainty limits the uncertainty of a sighting's place, in metres.
	maxUncertainty = 5_000
	// sameScene is how far apart two reports of one departure may be, in metres: one names the lane, the other comes from the kiosk.
	sameScene = 1_000
	// maxSightings limits how many of the latest sightings are compared with each other; a search of several days has
	// fewer.
	maxSightings = 300
)

// Chase estimates where a person who is looked for can be: within a ring around the last sighting that grows with
// time. It never excludes a place the person could have reached. The heading only says where to look first, since
// people turn.
type Chase struct {
	From        Sighting   // the latest plausible sighting, or the report itself if there is none
	Travel      Travel     // how the person travels
	TravelKnown bool       // Travel was reported, and is not the category's default
	Speed       float64    // metres a second
	Sightings   []Sighting // all of them by time, implausible ones included
	Cleared     []Sighting // areas searched since From without finding the person

	way       *WayGiven // nil: nobody has answered
	struck    []Hash    // sightings that were mistakes; they are not among Sightings
	witnessed bool      // the reporter saw the person leave
}

// Sighting is one clue on the map: seen, or not seen here.
type Sighting struct {
	Event     Hash
	Seen      bool
	At        Point
	Radius    float64 // metres: uncertainty of the place, or, if not seen, the searched radius
	Time      time.Time
	Heading   string
	Towards   string
	Travel    Travel
	Plausible bool
	Raise     bool // not a clue, but the report that raised the incident
	Last      bool // not a clue, but where the person was last seen before the report
	Old       bool // too long before the report to say where to search
	Missed    bool // the report of a person found missing, gone for an unknown time
}

func (s Sighting) fromReport() bool { return s.Raise || s.Last }

// searches reports whether somebody is looked for in i.
func (r *Rules) searches(i *Incident) bool { return r.Categories[i.Raised.Category].Chase != "" }

// ChaseOf returns the chase of an open incident, or nil if nobody is looked for or the place is unknown.
func (r *Rules) ChaseOf(i *Incident) *Chase {
	usual := r.Categories[i.Raised.Category].Chase
	if usual == "" || i.Status.Closed() || i.Raised.Place.Point == nil || len(i.Log) == 0 {
		return nil
	}
	c := &Chase{way: r.wayOf(i), struck: r.struckOut(i), witnessed: r.Categories[i.Raised.Category].Witnessed}
	c.Sightings = slices.DeleteFunc(r.sightings(i), func(m Sighting) bool { return slices.Contains(c.struck, m.Event) })
	way := cmp.Or(c.way, &WayGiven{})
	c.Travel, c.TravelKnown = cmp.Or(way.Travel, usual), way.Travel != ""
	if r.speed(c.Travel) > r.speed(usual) { // never slower: who left on foot may have a vehicle round the corner
		usual = c.Travel
	}
	r.markPlausible(c.Sightings, usual)
	for _, m := range c.Sightings {
		if !m.Plausible || !m.Seen || m.Missed && c.From.Seen { // a sighting is better than the place where the person was missed
			continue
		}
		if m.fromReport() {
			m.Heading = way.Heading
		} else if m.Heading == "" && c.From.ahead(m.At, 0) {
			m.Heading = c.From.Heading
		}
		c.From = m
		if m.Travel != "" {
			c.Travel, c.TravelKnown = m.Travel, true
		}
	}
	c.Speed = r.speed(c.Travel)
	for _, m := range c.Sightings {
		if !m.Seen && !m.Time.Before(c.From.Time) {
			c.Cleared = append(c.Cleared, m)
		}
	}
	return c
}

// sightings returns the report, or where the person was last seen before it, and all clues that have a place, by time; the report
// comes first among equal times. Merged incidents are about the same person, so their clues count, and so do their reports if the
// person was seen there.
func (r *Rules) sightings(i *Incident) []Sighting {
	out := make([]Sighting, 0, len(i.Log))
	reports := r.withPublicMerged(i)
	for _, m := range reports {
		witnessed, at := r.Categories[m.Raised.Category].Witnessed, m.Raised.Place
		isNews := witnessed && at.Point != nil && !r.repeatsWitness(m, reports)
		if last, said := m.lastSeen(); said {
			out = append(out, last)
		} else if isNews || m == i && !witnessed {
			out = append(out, Sighting{Event: m.First, Seen: true, At: *at.Point, Radius: at.Radius, Time: m.Log[0].At, Raise: true, Missed: !witnessed})
		}
		out = m.appendClues(out)
	}
	slices.SortStableFunc(out, func(a, b Sighting) int { return a.Time.Compare(b.Time) })
	return out
}

// repeatsWitness reports whether an earlier witness has reported from the same scene as i. Then i tells of the same departure, and
// does not say that the person is still there.
func (r *Rules) repeatsWitness(i *Incident, reports []*Incident) bool {
	return slices.ContainsFunc(reports, func(o *Incident) bool {
		here, there := i.Raised.Place, o.Raised.Place
		near := there.Point != nil && here.Point.Distance(*there.Point) <= max(sameScene, here.Radius, there.Radius)
		return near && r.Categories[o.Raised.Category].Witnessed && o.Log[0].At.Before(i.Log[0].At)
	})
}

func (i *Incident) appendClues(out []Sighting) []Sighting {
	for k := range i.Log {
		l := &i.Log[k]
		b, ok := l.Event.Body.(*Clue)
		if !ok || !l.Verdict.Accepted() || b.Place.Point == nil {
			continue
		}
		s := Sighting{
			Event: l.Event.ID, Seen: b.Seen, At: *b.Place.Point, Radius: min(b.Place.Radius, maxUncertainty), Time: l.seenAt(),
			Old:     b.SeenAt.Before(i.Log[0].At.Add(-oldAfter)),
			Heading: b.Heading, Towards: b.Towards, Travel: b.Travel,
		}
		if !b.Seen {
			s.Radius = cmp.Or(b.Searched, defaultSearchRadius)
		}
		out = append(out, s)
	}
	return out
}

// markPlausible marks the longest chain of sightings in which each can be reached from the one before. Between chains
// of equal length it prefers the one with the report, then the one completed first. So a single false sighting moves
// nothing, and two that agree do.
//
// A missing person left before the report, so an earlier sighting is never too far from the place of the report.
func (r *Rules) markPlausible(all []Sighting, usual Travel) {
	var seen []int
	for k := range all {
		if all[k].Seen && all[k].Old {
			continue
		}
		if all[k].Seen {
			seen = append(seen, k)
		} else {
			all[k].Plausible = true
		}
	}
	seen = seen[max(0, len(seen)-maxSightings):]
	if k := slices.IndexFunc(seen, func(k int) bool { return all[k].Missed }); k > 0 {
		raise := seen[k]
		copy(seen[1:k+1], seen[:k])
		seen[0] = raise
	}
	length, before := make([]int, len(seen)), make([]int, len(seen))
	longest, best := make([]int, len(seen)), -1 // of the chains that end up to each sighting
	for k := range seen {
		own := 2
		if all[seen[k]].Raise || all[seen[k]].Last {
			own = 3
		}
		length[k], before[k] = own, -1
		for j := k - 1; j >= 0 && longest[j]+own >= length[k]; j-- { // the latest sighting nearly always ends the longest chain
			worth := length[j] + own
			if worth < length[k] {
				continue
			}
			if a, b := all[seen[j]], all[seen[k]]; !r.reachable(a, b, usual) {
				if !a.Missed || !b.Time.Before(a.Time) {
					continue
				}
				worth-- // gone for longer than goneBeforeReport: less likely than a chain without that assumption
			}
			if worth >= length[k] {
				length[k], before[k] = worth, j
			}
		}
		if best < 0 || length[k] > length[best] {
			best = k
		}
		longest[k] = length[best]
	}
	for k := best; k >= 0; k = before[k] {
		all[seen[k]].Plausible = true
	}
}

// reachable reports whether a person seen at a can have been at b, by the faster of the two ways of travelling.
func (r *Rules) reachable(a, b Sighting, usual Travel) bool {
	v := max(r.speed(cmp.Or(a.Travel, usual)), r.speed(cmp.Or(b.Travel, usual)))
	return a.At.Distance(b.At) <= a.Radius+b.Radius+float64(v*(b.Time.Sub(a.Time)+a.slack()).Seconds())
}

func (r *Rules) speed(t Travel) float64 {
	if v, ok := r.Speeds[t]; ok {
		return v
	}
	return t.usual()
}

// slack is how much earlier than reported the person may have been there.
func (s Sighting) slack() time.Duration {
	if s.fromReport() {
		return goneBeforeReport
	}
	return sightingTimeError
}

// Radius returns the ring's radius around From at a time, in metres. Before From's time it is that of From.
func (c *Chase) Radius(at time.Time) float64 {
	return c.From.Radius + float64(c.Speed*(max(0, at.Sub(c.From.Time))+c.From.slack()).Seconds())
}

// Within reports whether the person can be at p at a time. A searched area is excluded until the person can have come
// back into it: it shrinks at the person's speed.
func (c *Chase) Within(p Point, at time.Time) bool {
	if c.From.At.Distance(p) > c.Radius(at) {
		return false
	}
	return !slices.ContainsFunc(c.Cleared, func(m Sighting) bool { return m.At.Distance(p) < c.ClearedRadius(m, at) })
}

// ClearedRadius returns what is left of a searched area at a time, as a radius in metres.
func (c *Chase) ClearedRadius(m Sighting, at time.Time) float64 {
	if at.Before(m.Time) {
		return 0
	}
	return max(0, m.Radius-float64(c.Speed*at.Sub(m.Time).Seconds()))
}

// Reaches returns when the ring reaches a place. The time may be in the past.
func (c *Chase) Reaches(p Point, radius float64) time.Time {
	far := c.From.At.Distance(p) - radius - c.From.Radius
	return c.From.Time.Add(time.Duration(far/c.Speed*float64(time.Second)) - c.From.slack())
}

// DueChaseWave returns the wave that alerts people before the ring reaches them, if one is due at now, a time on
// which stations agree. It needs a sighting, or a witness who saw a vehicle leave (dueWarning). Without a
// dispatcher it reaches as far as any automatic wave: to the category's second ring, or, if no dispatcher has acted,
// to the widest ring short of the whole county. A reporter who says "this morning" calls the second ring and no more.
func (r *Rules) DueChaseWave(i *Incident, now time.Time) (*WaveCalled, bool) {
	if r.Ahead == 0 || !i.AlarmOpen() || i.Migrated != nil {
		return nil, false
	}
	last := i.Waves[len(i.Waves)-1]
	c := r.ChaseOf(i)
	if c == nil || last.Number >= maxWave {
		return nil, false
	}
	next := &WaveCalled{Number: last.Number + 1, Wide: last.Wide, Reason: aheadReason}
	if c.From.fromReport() {
		if i.withheld() { // further waves would make the alarm public on the reporter's word alone
			return nil, false
		}
		if around, ring, due := r.dueWarning(i, c); due {
			next.Around, next.Ring = around, ring
			return next, true
		}
	}
	most := r.widestChaseRing(i, !i.dispatcherActed() && !c.From.Last)
	if c.From.Raise || i.allCalled(c.From.At, min(c.Radius(now.Add(r.Ahead)), most)) {
		return nil, false
	}
	// Half as far again, so that the next wave is not due at once.
	next.Around, next.Ring = new(c.From.At), min(c.Radius(now.Add(r.Ahead+r.Ahead/2)), most)
	return next, true
}

// widestChaseRing returns the category's widest automatic ring, or the widest of all, short of the whole county. In metres.
func (r *Rules) widestChaseRing(i *Incident, ofAll bool) (most float64) {
	for k, ring := range r.Categories[i.Raised.Category].Rings {
		if ring < CountyRing && (k < automaticRings || ofAll) {
			most = max(most, ring)
		}
	}
	return most
}

// allCalled reports whether nobody within so many metres of a place is left to call.
func (i *Incident) allCalled(at Point, metres float64) bool {
	return metres < 1 || slices.ContainsFunc(i.Waves, func(w Wave) bool { return i.covers(&w, at, metres) })
}

// waveCentre returns the centre of a wave's ring.
func (i *Incident) waveCentre(w *Wave) Place {
	if w.Around != nil {
		return Place{Point: w.Around}
	}
	return i.Raised.Place
}

// covers reports whether a wave calls everybody within so many metres of a place.
func (i *Incident) covers(w *Wave, at Point, metres float64) bool {
	m := i.waveCentre(w)
	if len(w.To) > 0 || w.Past {
		return false
	}
	return w.Ring >= CountyRing || m.Point != nil && m.Point.Distance(at)+metres <= w.Ring+m.Radius
}

// placeRing returns the radius of the latest ring around the incident's own place, in metres.
func (i *Incident) placeRing() float64 {
	for _, w := range slices.Backward(i.Waves) {
		if w.Around == nil && len(w.To) == 0 {
			return w.Ring
		}
	}
	return 0
}

// calledRing returns the radius around the incident's place, in metres, that holds all rings called so far.
func (i *Incident) calledRing() float64 {
	ring := i.placeRing()
	for _, w := range i.Waves {
		if at := i.Raised.Place.Point; w.Around != nil && at != nil && !w.Past {
			ring = max(ring, at.Distance(*w.Around)+w.Ring)
		}
	}
	return min(ring, CountyRing)
}

// sighted reports whether an accepted clue, or what was said of the last sighting, places the person exactly at a point.
// A reported direction justifies any point, since the one ahead depends on rules and places that may have changed since.
func (i *Incident) sighted(at Point) bool {
	if last, said := i.lastSeen(); said && last.At == at {
		return true
	}
	return i.HasLine(func(l *Line) bool {
		if way, ok := l.Event.Body.(*WayGiven); ok {
			return way.Heading != "" && l.Verdict.Accepted()
		}
		b, ok := l.Event.Body.(*Clue)
		return ok && b.Seen && l.Verdict.Accepted() && b.Place.Point != nil && *b.Place.Point == at
	}) || slices.ContainsFunc(i.MergedIncidents, func(m *Incident) bool { return m.sighted(at) })
}

func (p *problems) chase(r *Rules) {
	p.refuse(r.Ahead < 0 || r.Ahead > maxAhead, fmt.Sprintf("追踪时提前报警的时间应在 0 到 %.0f 分钟之间", maxAhead.Minutes()),
		"ahead: %v is not within 0 to %v", r.Ahead, maxAhead)
	for t, v := range r.Speeds {
		p.refuse(t.usual() == 0, "没有“"+string(t)+"”这种出行方式",
			"speeds.%s: there is no such way to travel", t)
		p.refuse(!within(v, 0.1, maxSpeed), fmt.Sprintf("“%s”的速度应在每秒 0.1 到 %d 米之间", t, maxSpeed),
			"speeds.%s: %v is not within 0.1 to %d metres a second", t, v, maxSpeed)
	}
	for id, c := range r.Categories {
		p.refuse(c.Chase != "" && c.Chase.usual() == 0, "没有“"+string(c.Chase)+"”这种出行方式",
			"categories.%s.chase: unknown way of travelling %q", id, c.Chase)
	}
}

// Arrival is when the ring reaches a spot.
type Arrival struct {
	Spot
	When   time.Time
	Likely bool // it lies in the direction last reported
}

// Arrivals returns the spots that the ring reaches between now and now+within, and the number of spots already inside. Those
// ahead come first, then those to the side, each earliest first. Those behind are left out.
func (c *Chase) Arrivals(spots []Spot, now time.Time, within time.Duration) (next []Arrival, inside int) {
	for _, s := range spots {
		switch when := c.Reaches(s.At, s.Radius); {
		case !when.After(now):
			inside++
		case when.Sub(now) <= within && c.From.offHeading(s.At) <= behindAngle:
			next = append(next, Arrival{s, when, c.From.ahead(s.At, s.Radius)})
		}
	}
	rank := map[bool]int{true: 0, false: 1}
	slices.SortStableFunc(next, func(a, b Arrival) int {
		return cmp.Or(rank[a.Likely]-rank[b.Likely], a.When.Compare(b.When), cmp.Compare(a.Name, b.Name))
	})
	return next, inside
}
