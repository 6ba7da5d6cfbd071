package alerts

import "slices"

// Catchment says where to look for the people whom an incident calls, so that nobody has to look at the whole county. For
// anybody else, OwedWave is 0 and SummonsFor finds nothing. Whoever changes these two, or reaches, must keep it so.
type Catchment struct {
	Named []PersonID // called by name, assigned, or have answered, wherever they are; some may be listed twice
	Grid  string     // those responsible for this area, wherever they are

	everywhere bool
	circles    []circle
}

type circle struct {
	centre Point
	metres float64
}

// CatchmentOf returns the catchment of an incident's waves, assignments and calls for support.
func (r *Rules) CatchmentOf(i *Incident) Catchment {
	c := Catchment{Grid: i.Raised.Place.areaID()}
	for who := range i.Answers {
		c.Named = append(c.Named, who)
	}
	for _, a := range i.Assigned {
		c.Named = append(c.Named, a.Person)
	}
	for k := range i.Waves {
		switch w := &i.Waves[k]; {
		case w.Past:
		case len(w.To) > 0:
			c.Named = append(c.Named, w.To...)
		case w.Ring >= CountyRing:
			c.everywhere = true
		default:
			at := i.waveCentre(w)
			c.add(at.Point, max(w.Ring, r.checkingRing(i, firstRoles))+at.Radius)
		}
	}
	for _, s := range i.Support {
		c.add(i.Raised.Place.Point, SupportRing+i.Raised.Place.Radius)
		if s.Place != nil {
			c.add(s.Place.Point, SupportRing+s.Place.Radius)
		}
	}
	return c
}

// add adds a circle. Of those around one centre, the widest stays.
func (c *Catchment) add(centre *Point, metres float64) {
	if centre == nil {
		return
	}
	if k := slices.IndexFunc(c.circles, func(o circle) bool { return o.centre == *centre }); k >= 0 {
		c.circles[k].metres = max(c.circles[k].metres, metres)
		return
	}
	c.circles = append(c.circles, circle{*centre, metres})
}

// Covers reports whether somebody may be called because he is exactly at a point; nil: that is unknown.
func (c *Catchment) Covers(at *Point) bool { return c.MayCover(at, 0) }

// MayCover is Covers for a position with an accuracy in metres.
func (c *Catchment) MayCover(at *Point, accuracy float64) bool {
	who := Listener{At: at, Accuracy: accuracy}
	return c.everywhere || slices.ContainsFunc(c.circles, func(o circle) bool { return who.mayBeWithin(o.metres, Place{Point: &o.centre}) })
}
