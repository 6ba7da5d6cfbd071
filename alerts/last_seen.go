package alerts

import "time"

// LastSeen says where and when the person looked for was last seen before the report. The ring starts there instead of at the
// report. The latest one stands, so that the desk can correct the reporter.
type LastSeen struct {
	Place *Place    `cbor:"1,keyasint,omitempty" json:"place,omitempty" doc:"absent, or without a point: the ring starts at the incident's place"`
	At    time.Time `cbor:"2,keyasint" json:"at"`
}

// Kind names the body's kind.
func (*LastSeen) Kind() Kind { return KindLastSeen }

func (b *LastSeen) check(p *problems) {
	p.place("place", b.Place)
	p.bad(b.At.IsZero(), "at is missing")
	p.year("at", b.At)
}

func (b *LastSeen) contents() contents {
	if b.Place == nil {
		return contents{}
	}
	return contents{words: []string{b.Place.Words}}
}

func (*LastSeen) apply(*Incident, Line, Ref) {} // Rules.ChaseOf reads it from the history

// lastSeen returns the sighting that stands for i's report, or false if nobody has said when the person was last seen.
func (i *Incident) lastSeen() (Sighting, bool) {
	l := i.latest(KindLastSeen)
	if l == nil {
		return Sighting{}, false
	}
	b, at := l.Event.Body.(*LastSeen), i.Raised.Place
	if b.Place != nil && b.Place.Point != nil {
		at = *b.Place
	}
	if at.Point == nil {
		return Sighting{}, false
	}
	s := Sighting{Event: l.Event.ID, Seen: true, At: *at.Point, Radius: min(at.Radius, maxUncertainty), Time: b.At, Last: true}
	if reported := i.Log[0].At; s.Time.After(reported) { // "just now", said minutes later
		s.Time = reported
	}
	return s, true
}

// ShownLastSeen is where and when the person was last seen before the report.
type ShownLastSeen struct {
	Event Hash   `json:"event" doc:"the ring starts here while it is the chase's event too"`
	Place *Place `json:"place,omitempty" doc:"absent: it was not said"`
	At    Stamp  `json:"at"`
}

func (r *Rules) shownLastSeen(i *Incident) *ShownLastSeen {
	for _, in := range r.withPublicMerged(i) {
		if s, said := in.lastSeen(); said {
			return &ShownLastSeen{s.Event, in.latest(KindLastSeen).Event.Body.(*LastSeen).Place, Stamp(s.Time)}
		}
	}
	return nil
}
