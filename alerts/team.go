package alerts

import (
	"cmp"
	"maps"
	"math"
	"slices"
	"strconv"
)

// Team is how the people who accepted an open alarm are led. It includes what was done in merged incidents.
type Team struct {
	Leader  PersonID // empty: nobody leads
	Meeting *Line    // the MeetingSet that stands; nil: there is no meeting point
	Sectors []Sector // in the order in which they were drawn
	Channel []*Line  // announcements, reports back and sightings, the oldest first

	lastNumber int // the highest that a sector has had
}

// Sector is a piece of ground to be searched.
type Sector struct {
	ID        SectorID
	Name      string // its number; with a letter if both halves of a split county gave that number
	Outline   Outline
	Searchers []PersonID // who search it now
	Searched  bool       // somebody has searched it and found nobody

	SearchedAt *Stamp   // when that was last reported
	GivenTo    PersonID // who was asked to search it, while it is free
}

// Free reports whether the sector still needs somebody.
func (s *Sector) Free() bool { return !s.Searched && len(s.Searchers) == 0 }

// staffing counts a sector's searchers. Somebody who has only been asked counts half.
func (s *Sector) staffing() float64 {
	if s.GivenTo != "" {
		return 0.5
	}
	return float64(len(s.Searchers))
}

// leadRoles may lead an alarm.
var leadRoles = slices.Concat([]Role{Officer, GridLeader}, dispatchRoles)

// TeamOf returns the team of an open alarm, or nil.
func (r *Rules) TeamOf(i *Incident) *Team {
	if !i.AlarmOpen() {
		return nil
	}
	t := &Team{Leader: r.LeaderOf(i)}
	var board sectorBoard
	for _, l := range r.teamLines(i) {
		switch b := l.Event.Body.(type) {
		case *SectorsDrawn:
			board.draw(b)
			t.lastNumber = max(t.lastNumber, b.First+len(b.Outlines)-1)
		case *SectorMarked:
			board.mark(l, b)
		case *SectorGiven:
			board.give(b)
		case *Announced, *ReportedBack, *Clue:
			t.Channel = append(t.Channel, l)
		}
	}
	if l := r.standing(i, KindMeetingSet); l != nil && l.Event.Body.(*MeetingSet).Place != nil {
		t.Meeting = l
	}
	t.Sectors = board.sectors(i.stays)
	return t
}

// LeaderOf returns who leads an open alarm, or nobody. A dispatcher leads until that is changed, anybody else while he takes part.
func (r *Rules) LeaderOf(i *Incident) PersonID {
	if _, led := i.Latest[FieldLead]; !i.AlarmOpen() || !led && len(i.MergedIncidents) == 0 {
		return ""
	}
	l := r.standing(i, KindLed)
	if l == nil {
		return ""
	}
	p, roles := l.Event.Body.(*Led).Person, l.By.AssigneeRoles
	if !hasAnyRole(roles, dispatchRoles) && (!i.stays(p) || r.correctedAway(i, p, roles)) {
		return ""
	}
	return p
}

// stays reports whether a person has not withdrawn. A station of another cell knows only the answers that were given there.
func (i *Incident) stays(p PersonID) bool {
	a, known := i.Answers[p]
	return !known || a.Coming()
}

// withPublicMerged returns i and the incidents merged into it whose search its public side may know of. The ring and the sectors
// must not reveal where the victim of a sealed incident went.
func (r *Rules) withPublicMerged(i *Incident) []*Incident {
	out := []*Incident{i}
	for _, m := range i.MergedIncidents {
		if !r.Sealed(m) || r.sealedItself(i) {
			out = append(out, m)
		}
	}
	return out
}

// standing returns the latest accepted line of a kind in i, or if i has none, in a merged incident.
func (r *Rules) standing(i *Incident, k Kind) *Line {
	for _, in := range r.withPublicMerged(i) {
		if l := in.latest(k); l != nil {
			return l
		}
	}
	return nil
}

// latest returns the latest accepted line of a kind, or nil.
func (i *Incident) latest(k Kind) *Line {
	for n := len(i.Log) - 1; n >= 0; n-- {
		if l := &i.Log[n]; l.Event.Kind == k && l.Verdict.Accepted() {
			return l
		}
	}
	return nil
}

// teamLines returns the accepted lines about sectors and of the channel, in order.
func (r *Rules) teamLines(i *Incident) (out []*Line) {
	for _, in := range r.withPublicMerged(i) {
		var lines []*Line
		for k := range in.Log {
			if l := &in.Log[k]; concernsTeam(l.Event.Body) && l.Verdict.Accepted() {
				lines = append(lines, l)
			}
		}
		out = interleave(out, lines, func(l *Line) (Stamp, bool) { return Stamp(l.At), l.Provisional })
	}
	return out
}

func concernsTeam(b Body) bool {
	switch b := b.(type) {
	case *SectorsDrawn, *SectorMarked, *SectorGiven, *Announced, *ReportedBack:
		return true
	case *Clue:
		return b.Seen
	}
	return false
}

// NextNumber returns the number of the next sector to be drawn.
func (t *Team) NextNumber() int { return t.lastNumber + 1 }

// Offer returns the sector for a searcher at a place: the one that he was given, else the nearest free one, or without a place the
// likeliest. Those given to others come last of the free ones. If none is free, he joins one of those with the fewest searchers. Among
// equals, a sector of lower rank comes before a nearer one. It returns nil if nothing is left to search.
func (t *Team) Offer(to PersonID, from *Point, rank func(SectorID) int) (best *Sector) {
	least := math.Inf(1)
	for k := range t.Sectors {
		s := &t.Sectors[k]
		if s.Searched || slices.Contains(s.Searchers, to) {
			continue
		}
		if s.GivenTo != "" && s.GivenTo == to {
			return s
		}
		far := 0.0
		if from != nil {
			far = from.Distance(s.Outline.Centre())
		}
		if best == nil || cmp.Or(cmp.Compare(s.staffing(), best.staffing()), cmp.Compare(rank(s.ID), rank(best.ID)), cmp.Compare(far, least)) < 0 {
			best, least = s, far
		}
	}
	return best
}

// sectorBoard collects what was said about sectors. A mark may come before its sector, which another station drew.
type sectorBoard struct {
	drawn    []Sector
	dropped  map[SectorID]bool // has a key for each of drawn
	holds    map[PersonID]SectorID
	given    map[SectorID]PersonID
	searched map[SectorID][]*Line
}

func (b *sectorBoard) prepare() {
	if b.holds == nil {
		b.dropped, b.holds, b.searched = map[SectorID]bool{}, map[PersonID]SectorID{}, map[SectorID][]*Line{}
		b.given = map[SectorID]PersonID{}
	}
}

func (b *sectorBoard) draw(e *SectorsDrawn) {
	b.prepare()
	for _, id := range e.Drop {
		b.setDropped(id, true)
	}
	for k, o := range e.Outlines {
		id := o.ID()
		if _, known := b.dropped[id]; !known {
			b.drawn = append(b.drawn, Sector{ID: id, Name: strconv.Itoa(e.First + k), Outline: o})
		}
		b.dropped[id] = false
	}
}

func (b *sectorBoard) setDropped(id SectorID, dropped bool) {
	if _, known := b.dropped[id]; known {
		b.dropped[id] = dropped
	}
}

func (b *sectorBoard) give(e *SectorGiven) {
	b.prepare()
	b.endRequests(e.Sector, e.Person)
	b.given[e.Sector] = e.Person
}

// endRequests forgets to whom a sector was given, and which one a person was given.
func (b *sectorBoard) endRequests(sector SectorID, person PersonID) {
	maps.DeleteFunc(b.given, func(s SectorID, p PersonID) bool { return s == sector || p == person })
}

func (b *sectorBoard) mark(l *Line, e *SectorMarked) {
	b.prepare()
	by := l.Event.Actor
	if e.Step != SectorAgain && b.holds[by] == e.Sector {
		delete(b.holds, by)
	}
	switch e.Step {
	case SectorTaken:
		b.holds[by] = e.Sector
		b.endRequests(e.Sector, by)
		b.searched[e.Sector] = slices.DeleteFunc(b.searched[e.Sector], func(said *Line) bool { return said.Event.Actor == by })
	case SectorSearched:
		b.searched[e.Sector] = append(b.searched[e.Sector], l)
	case SectorAgain:
		delete(b.searched, e.Sector)
		b.setDropped(e.Sector, false)
	}
}

// sectors returns those that stand. stays says who is still searching.
func (b *sectorBoard) sectors(stays func(PersonID) bool) (out []Sector) {
	if len(b.drawn) == 0 {
		return nil
	}
	searchers := map[SectorID][]PersonID{}
	for p, id := range b.holds {
		if stays(p) {
			searchers[id] = append(searchers[id], p)
		}
	}
	named := map[string]int{}
	for _, s := range b.drawn {
		before := named[s.Name]
		if named[s.Name]++; before > 0 {
			s.Name += string(rune('A' + min(before, 25)))
		}
		s.Searchers = searchers[s.ID]
		if said := b.searched[s.ID]; len(said) > 0 {
			s.Searched, s.SearchedAt = true, new(Stamp(said[len(said)-1].At))
		}
		if p := b.given[s.ID]; s.Free() && stays(p) {
			s.GivenTo = p
		}
		if slices.Sort(s.Searchers); !b.dropped[s.ID] || !s.Free() {
			out = append(out, s)
		}
	}
	return out
}
