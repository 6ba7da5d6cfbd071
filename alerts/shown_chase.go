package alerts

import (
	"slices"
	"time"
)

// ShownChase is the chase ring as one disclosure class may see it. The public sees the ring, because it decides who
// is called. Clues are visible only with full access, and their places to the leader. Whoever has accepted also gets the heading.
type ShownChase struct {
	From        Point       `json:"from" doc:"where the person looked for was last seen"`
	Event       Hash        `json:"event" doc:"the clue with that sighting, otherwise the raising event"`
	Raise       bool        `json:"raise,omitempty" doc:"no sighting yet: from is where the incident was raised"`
	At          Stamp       `json:"at" doc:"when"`
	Radius      float64     `json:"radius" doc:"metres of the ring at that time; it grows by speed from then on"`
	Speed       float64     `json:"speed" doc:"metres a second"`
	Travel      Travel      `json:"travel" enum:"slow_foot,foot,bicycle,e_trike,car"`
	TravelKnown bool        `json:"told,omitempty" doc:"travel was reported, and is not the category's default"`
	Heading     string      `json:"heading,omitempty" doc:"where to look first; the ring does not depend on it"`
	Towards     string      `json:"towards,omitempty"`
	Sightings   []ShownMark `json:"marks,omitempty"`

	HeadStart int       `json:"head_start,omitempty" doc:"minutes for which the person is assumed to have been under way by at; absent after a sighting"`
	Witnessed bool      `json:"witnessed,omitempty" doc:"the reporter saw the person leave"`
	Way       *WayGiven `json:"way,omitempty" doc:"how and where to the person left; absent: nobody has answered"`
	Struck    []Hash    `json:"struck,omitempty" doc:"sightings that were struck out; they have no marks"`
	Unplaced  *Stamp    `json:"unplaced,omitempty" doc:"when the person was last seen, if that sighting has no position and the ring still starts at an earlier one"`
}

// ShownMark is a sighting or a searched area.
type ShownMark struct {
	Event    Hash    `json:"event"`
	Seen     bool    `json:"seen"`
	Place    Point   `json:"place"`
	At       Stamp   `json:"at"`
	Radius   float64 `json:"radius,omitempty" doc:"metres; if not seen, the searched radius"`
	Doubtful bool    `json:"doubtful,omitempty" doc:"too far from the other sightings to be plausible"`
	Since    bool    `json:"since,omitempty" doc:"searched since the last sighting: excluded from the ring, shrinking at speed"`
}

func (c *Chase) shown(full, searcher bool) *ShownChase {
	s := &ShownChase{
		From: c.From.At, Event: c.From.Event, Raise: c.From.Raise, At: Stamp(c.From.Time), Radius: c.Radius(c.From.Time), Speed: c.Speed, Travel: c.Travel,
		TravelKnown: c.TravelKnown, Witnessed: c.witnessed, Way: c.way, Struck: c.struck,
	}
	if c.From.fromReport() {
		s.Heading, s.HeadStart = c.From.Heading, int(goneBeforeReport.Minutes())
	}
	if searcher {
		s.Heading = c.From.Heading
	}
	if !full {
		return s
	}
	s.Heading, s.Towards = c.From.Heading, c.From.Towards
	for k := range c.Sightings {
		if m := &c.Sightings[k]; !m.Raise && !m.Last {
			s.Sightings = slices.Grow(s.Sightings, len(c.Sightings)-k)
			s.Sightings = append(s.Sightings, ShownMark{m.Event, m.Seen, m.At, Stamp(m.Time), m.Radius, !m.Plausible, !m.Seen && !m.Time.Before(c.From.Time)})
		}
	}
	return s
}

// unplacedSince returns the time of the latest sighting without a position, or nil if the ring starts at a later one. Its words are
// in the team's channel, for those who may read them.
func (c *Chase) unplacedSince(incidents []*Incident) (at *Stamp) {
	latest := c.From.Time
	if c.From.Missed { // any sighting is better than the place where the person was missed
		latest = time.Time{}
	}
	for _, in := range incidents {
		for k := range in.Log {
			l := &in.Log[k]
			if !l.isSighting() || l.Event.Body.(*Clue).Place.Point != nil || slices.Contains(c.struck, l.Event.ID) {
				continue
			}
			if seen := l.seenAt(); seen.After(latest) {
				latest, at = seen, new(Stamp(seen))
			}
		}
	}
	return at
}
