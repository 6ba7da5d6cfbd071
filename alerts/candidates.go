package alerts

import (
	"cmp"
	"math"
	"slices"
	"time"
)

// Candidate is a person who may be assigned to an incident or called by name.
type Candidate struct {
	Listener
	Busy    bool // assigned to another open incident
	Reached bool // one of their devices received this alarm
	Online  bool // connected and on duty, as far as stations report it by name
	Off     bool // not on the roster now, while others of the same post are
	Text    bool // has a number for text messages
	Bell    bool // their telephone can be rung now, by push or text
	Resting bool // it could be, but for quiet hours or a day off
	OfPost  bool // their home is the police post that is responsible for the incident's place

	Seen time.Time // when the position At was reported; zero: At is the home station
}

// OnlyByBell reports whether the person can be reached, but has no open page.
func (c Candidate) OnlyByBell() bool { return c.Bell && !c.Online && !c.Reached }

// Hindrance is why a person is not among the first candidates.
type Hindrance string

// The hindrances, least severe first.
const (
	HinderedUnreachable Hindrance = "unreachable" // no connected device is known, and no bell
	HinderedOffDuty     Hindrance = "off_duty"    // unreachable, and others are on the roster
	HinderedBusy        Hindrance = "busy"        // assigned to another open incident
	HinderedDeclined    Hindrance = "declined"    // declined the call
	HinderedNotAllowed  Hindrance = "not_allowed" // the category is for other roles
)

var hindrances = []Hindrance{"", HinderedUnreachable, HinderedOffDuty, HinderedBusy, HinderedDeclined, HinderedNotAllowed}

// Choice is a candidate rated for one incident.
type Choice struct {
	Candidate
	Hindrance Hindrance     // empty: free and reachable
	Fills     bool          // meets a run card requirement that is still open
	Metres    float64       // distance to the incident; negative: unknown
	Travel    time.Duration // estimated travel time
	ByRoad    bool          // distance and time are by road, not in a straight line
}

// choices yields the people who could come to i, in no order. may reports whether a person is eligible.
func (r *Rules) choices(i *Incident, from []Candidate, may func(Candidate) bool) func(func(Choice) bool) {
	lacks := r.unfilledNeeds(i, from)
	return func(yield func(Choice) bool) {
		for _, p := range from {
			if i.couldCome(p) && !yield(r.rate(i, p, i.hinders(p, may), lacks)) {
				return
			}
		}
	}
}

// couldCome is false for those already coming, the reporter, dispatchers and kiosks.
func (i *Incident) couldCome(p Candidate) bool {
	return !i.Expects(p.Person) && p.Person != i.RaisedBy && goesOut(p.Roles)
}

func goesOut(roles []Role) bool {
	return !hasAnyRole(roles, dispatchRoles) && !hasAnyRole(roles, kioskRoles)
}

// rate rates a candidate for an incident whose run card lacks something.
func (r *Rules) rate(i *Incident, p Candidate, h Hindrance, lacks []Need) Choice {
	c := Choice{Candidate: p, Hindrance: h, Fills: fills(p, lacks), Metres: -1, Travel: math.MaxInt64}
	if to := i.Raised.Place.Point; p.At != nil && to != nil {
		c.Metres, c.Travel, _ = r.Route(nil, TravelOf(p.Roles), *p.At, *to)
	}
	return c
}

// compareChoices sorts by hindrance, then those with an open page first, then by open run card requirements, then by travel time.
func compareChoices(a, b Choice) int {
	return cmp.Or(
		cmp.Compare(slices.Index(hindrances, a.Hindrance), slices.Index(hindrances, b.Hindrance)),
		trueFirst(a.Hindrance != "" || !a.OnlyByBell(), b.Hindrance != "" || !b.OnlyByBell()), trueFirst(a.Fills, b.Fills),
		cmp.Compare(a.Travel, b.Travel), cmp.Compare(a.Person, b.Person),
	)
}

func (i *Incident) hinders(p Candidate, may func(Candidate) bool) Hindrance {
	switch {
	case !may(p):
		return HinderedNotAllowed
	case i.declined(p.Person):
		return HinderedDeclined
	case p.Busy:
		return HinderedBusy
	}
	return p.outOfReach()
}

// outOfReach returns why the person may not get a call, or "".
func (p Candidate) outOfReach() Hindrance {
	switch {
	case p.Online || p.Reached:
		return ""
	case p.Off:
		return HinderedOffDuty
	case p.Bell:
		return ""
	}
	return HinderedUnreachable
}

// declined reports whether the person declined or withdrew. A release by rule does not count.
func (i *Incident) declined(p PersonID) bool {
	a, answered := i.Answers[p]
	return answered && !a.Coming() && !a.releasedByRule()
}

func trueFirst(a, b bool) int {
	switch {
	case a == b:
		return 0
	case a:
		return -1
	}
	return 1
}

// maxRoadLookups limits road routing to the best candidates by straight-line distance. It is several times what a
// screen lists, and takes a few milliseconds even with 100,000 people nearby.
const maxRoadLookups = 300

// RankCandidates returns the people who could be assigned to i, best first, and the open requirements of its run
// card. on may be nil.
func (r *Rules) RankCandidates(i *Incident, from []Candidate, on Roads) (best []Choice, lacks []Need) {
	suits := func(p Candidate) bool {
		byReferral := i.AlarmOpen() && p.Has(DepartmentDesk) && !r.wakes(i, p.Roles) // the desk asks a department, and does not send its people
		return r.suits(i, p.Roles) && !byReferral
	}
	best, lacks = slices.SortedFunc(r.choices(i, from, suits), compareChoices), r.unfilledNeeds(i, from)
	if first := best[:min(len(best), maxRoadLookups)]; on != nil {
		for k := range first {
			if c := &first[k]; c.Metres >= 0 {
				c.Metres, c.Travel, c.ByRoad = r.Route(on, TravelOf(c.Roles), *c.At, *i.Raised.Place.Point)
			}
		}
		slices.SortFunc(first, compareChoices)
	}
	if len(i.Waves) == 0 && r.villageKnows(i) { // a small matter is not urgent: of those who are free, the grid's own come first
		own := func(c Choice) bool { return c.Hindrance == "" && c.Has(GridWorker) && c.Owns(i.Raised.Place) }
		slices.SortStableFunc(best, func(a, b Choice) int { return trueFirst(own(a), own(b)) })
	}
	return best, lacks
}
