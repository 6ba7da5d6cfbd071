package alerts

import "time"

// Limits of what people may enter. Each refuses only what must be a mistake.
const (
	// MaxReporterRadius is how uncertain, in metres, somebody who calls for help may be of where he is: it widens the first ring.
	MaxReporterRadius = 1_000
	// maxFromGrid is further from every grid of a county, in metres, than anybody is who calls for help in it.
	maxFromGrid = 100_000
	// pastGrace is how long ago an appointment may have been: the morning's visits are often entered at night.
	pastGrace = 24 * time.Hour
	// maxClockAhead is how much a telephone's clock may be fast.
	maxClockAhead = 10 * time.Minute
	// maxSightingAge is how long before an incident was raised a sighting may have been: some people are missed late.
	maxSightingAge = 30 * 24 * time.Hour
	// supportInterval is how soon somebody may call for support again: each call sounds above all else at every police role.
	supportInterval = time.Minute
	// maxWavesAhead is how many waves somebody may have seen at another station that this one has not heard of.
	maxWavesAhead = 5
)

// NeedsDispatcher reports whether b, as a client sent it, says what only those who dispatch may say of a new incident.
func (b *Raised) NeedsDispatcher() bool {
	return b.Grade != 0 || b.Outside != "" || b.TestNotifiers || b.Source == FromPhone || b.Source == FromCounter
}

// CompleteRaised fills in what the category says of an incident that by raises: grade, first ring, responders wanted and clue
// card. So the raising station can sound the alarm without asking a leader. A communication test is always a drill.
func (r *Rules) CompleteRaised(b *Raised, by Subject) {
	c := r.Categories[b.Category]
	b.TestNotifiers = b.Drill && b.TestNotifiers
	b.Drill = b.Drill || c.Test
	b.Wanted, b.Card = c.Wanted, c.Card
	if b.Grade == 0 {
		b.Grade = c.Grade
	}
	if len(c.Rings) > 0 {
		b.Ring = c.Rings[0]
	}
	switch {
	case b.Source != "":
	case by.Has(KioskRole):
		b.Source = FromKiosk
	default:
		b.Source = FromPatrol
	}
}

// FarFromCounty reports whether a point must come from a device that does not know where it is, as 0, 0 does.
func (t *Territory) FarFromCounty(p Point) bool {
	far := false
	for k := range t.Areas { // asked of every position: the first grid nearly always settles it
		if a := &t.Areas[k]; a.Kind == AreaGrid && a.Centre != nil {
			if a.Centre.Distance(p) <= maxFromGrid {
				return false
			}
			far = true
		}
	}
	return far
}

// Surrounding is the place that covers all of points; false: there are none.
func Surrounding(points []Point) (Place, bool) {
	if len(points) == 0 {
		return Place{}, false
	}
	var middle Point
	for _, p := range points {
		middle.Lon += p.Lon / float64(len(points))
		middle.Lat += p.Lat / float64(len(points))
	}
	at := Place{Point: &middle}
	for _, p := range points {
		at.Radius = max(at.Radius, middle.Distance(p))
	}
	return at, true
}

// LongPast reports whether a time that should lie ahead is over for so long that it must be a typing mistake. A station whose
// clock is behind refuses nothing.
func LongPast(at, now time.Time) bool { return !at.IsZero() && at.Before(now.Add(-pastGrace)) }

// PlausibleSighting reports whether somebody may have been seen at a time. It is compared with the record's time, and with now
// only where that fits the record: a station with a wrong clock must not refuse clues.
func (i *Incident) PlausibleSighting(at, now time.Time) bool {
	if i.Log[0].Provisional {
		return true
	}
	raised := i.Log[0].At
	clockFits := now.After(raised) && now.Sub(raised) < maxSightingAge
	return !at.Before(raised.Add(-maxSightingAge)) && !(clockFits && at.After(now.Add(maxClockAhead)))
}

// PlausibleWave reports whether a client may mean the wave of this number: it can know a few that are not here yet.
func (i *Incident) PlausibleWave(number int) bool { return number <= i.NextWave()+maxWavesAhead }

// RecentSupportCall is the call for support that who made a moment ago and that still stands; nil: none, so that he may call
// again. A police officer's call is never held back.
func (i *Incident) RecentSupportCall(who Subject, now time.Time) *Support {
	if who.Has(policeRoles...) {
		return nil
	}
	for k := range i.Support {
		if s := &i.Support[k]; s.By == who.Person && s.Missed == 0 && s.Fine == nil && now.Sub(s.At).Abs() < supportInterval {
			return s
		}
	}
	return nil
}

// Suits reports whether a person can be planned for the duty: a desk needs somebody who may dispatch.
func (d Duty) Suits(p Person) bool { return d != DutyDispatcher || p.Has(dispatchRoles...) }
