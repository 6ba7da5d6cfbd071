package alerts

import (
	"cmp"
	"slices"
	"time"
)

// ShownResponder is somebody who is coming or on scene: the people counted by Shown.Coming.
type ShownResponder struct {
	Person PersonID `json:"person,omitempty" doc:"with full access, and for the leader"`
	Name   string   `json:"name,omitempty" doc:"of people in office; of everybody with full access, and for the leader"`
	Role   Role     `json:"role,omitempty" doc:"the role in which they come"`
	Step   Kind     `json:"step" enum:"accepted,en_route,on_scene"`
	Due    *Stamp   `json:"due,omitempty" doc:"estimated arrival; absent: on scene, not set off yet, searching a sector, or without a fresh and exact position"`
	Travel Travel   `json:"travel,omitempty" enum:"foot,e_trike,car" doc:"the travel that due counts with; with full access, and for the leader"`

	Leads    bool `json:"leads,omitempty" doc:"the person leads the alarm"`
	Searches bool `json:"searches,omitempty" doc:"the person holds a sector, and is therefore not on the way to the incident's place"`
}

// teamWork says who leads an open alarm and who holds a sector, but not which one.
type teamWork struct {
	leader  PersonID
	holders map[PersonID]SectorID // nil: nobody has taken a sector yet
}

func (r *Rules) teamWorkOf(i *Incident) teamWork {
	if !i.AlarmOpen() {
		return teamWork{}
	}
	var board sectorBoard
	for _, l := range r.teamLines(i) {
		if b, ok := l.Event.Body.(*SectorMarked); ok {
			board.mark(l, b)
		}
	}
	return teamWork{r.LeaderOf(i), board.holds}
}

func (w teamWork) searches(p PersonID) bool {
	_, holds := w.holders[p]
	return holds
}

// ResponderInfo is what a station knows about a responder.
type ResponderInfo struct {
	Phone string // shown only while he calls for support

	Name  string
	Roles []Role
	At    *Point    // last position, or the home station; nil: unknown
	Seen  time.Time // when At was reported; zero: it is the home station

	Accuracy float64 // of At, in metres; 0: not given
	ByHand   bool    // At was set on the map
	Stale    bool    // At is older than PositionFreshFor

	Skills []string
}

const (
	// PositionFreshFor is how long a position says where somebody is. Pages confirm theirs every 20 seconds.
	PositionFreshFor = 2 * time.Minute
	// coarseFrom is the accuracy, in metres, beyond which a position gives no minutes. A phone that knows only its
	// radio cell may be in the next village.
	coarseFrom = 300
)

// Located reports whether At is good enough to count minutes from: reported by the person, fresh, and not coarse.
func (p ResponderInfo) Located() bool {
	return p.At != nil && !p.Seen.IsZero() && !p.Stale && p.Accuracy <= coarseFrom
}

// officeRoles are held by officials, whom the public sees by name. The order decides which role is shown.
var officeRoles = []Role{Officer, AuxiliaryPolice, GridLeader, GridWorker, VillageCadre}

// roadFactor is the ratio of road length to straight-line distance, on flat land between villages.
const roadFactor = 1.4

// TravelOf returns how people with these roles can travel to an alarm: police by car, others by electric tricycle. It ranks
// people; arrivals are promised by TravelChosen and TravelFor.
func TravelOf(roles []Role) Travel {
	if hasAnyRole(roles, policeRoles) || hasAnyRole(roles, dispatchRoles) {
		return ByCar
	}
	return ByETrike
}

// Roads measures distances by road. Only displays may use it, because stations with and without a map must decide
// alike.
type Roads interface {
	// Metres returns the length of the route, or false if none is known.
	Metres(by Travel, from, to Point) (float64, bool)
}

// TravelTime estimates the travel time between two points from the straight-line distance.
func (r *Rules) TravelTime(roles []Role, from, to Point) time.Duration {
	_, needs, _ := r.Route(nil, TravelOf(roles), from, to)
	return needs
}

// Route returns the length of the way in metres and the time it takes. If byRoad is false, metres is the
// straight-line distance. on may be nil.
func (r *Rules) Route(on Roads, by Travel, from, to Point) (metres float64, needs time.Duration, byRoad bool) {
	took := func(metres float64) time.Duration { return time.Duration(metres / r.speed(by) * float64(time.Second)) }
	if on != nil {
		if metres, ok := on.Metres(by, from, to); ok {
			return metres, took(metres), true
		}
	}
	metres = from.Distance(to)
	return metres, took(metres * roadFactor), false
}

// arrival guesses when the person who gave answer a could arrive, from the home station if nothing else is known; nil:
// unknown. It ranks people and is never shown.
func (r *Rules) arrival(i *Incident, a Answer, who ResponderInfo) *Stamp {
	to := i.Raised.Place.Point
	if to == nil || a.Step == KindOnScene {
		return nil
	}
	from, since := who.At, a.At
	if l := i.Line(a.Event); l != nil && !who.Seen.After(a.At) {
		if b, ok := l.Event.Body.(*Responded); ok && b.At != nil && b.At.Point != nil {
			from = b.At.Point
		}
	}
	if who.Seen.After(a.At) {
		since = who.Seen
	}
	if from == nil {
		return nil
	}
	at := Stamp(since.Add(r.TravelTime(who.Roles, *from, *to)))
	return &at
}

// expected returns the arrival that screens show for the person who gave answer a, or nil. Only somebody who has set
// off has one. It counts from the position that they share or, at a station that is not sent it, from where they set off.
func (r *Rules) expected(i *Incident, a Answer, who ResponderInfo, by Travel, on Roads) *Stamp {
	to := i.Raised.Place.Point
	if to == nil || a.Step != KindEnRoute {
		return nil
	}
	if who.Seen.Before(a.At.Add(-PositionFreshFor)) {
		who = i.setOffFrom(a, who.Roles)
	}
	if !who.Located() {
		return nil
	}
	_, needs, _ := r.Route(on, by, *who.At, *to)
	if a.At.After(who.Seen) {
		who.Seen = a.At
	}
	at := Stamp(who.Seen.Add(needs))
	return &at
}

// setOffFrom returns the position that was sent with answer a, if any.
func (i *Incident) setOffFrom(a Answer, roles []Role) ResponderInfo {
	if l := i.Line(a.Event); l != nil {
		if b, ok := l.Event.Body.(*Responded); ok && b.At != nil {
			return ResponderInfo{Roles: roles, At: b.At.Point, Seen: a.At, Accuracy: b.At.Radius}
		}
	}
	return ResponderInfo{}
}

// ExpectedArrivals returns when the people who have set off should arrive, by the straight line. It leaves out those
// for whom Show gives no time.
func (r *Rules) ExpectedArrivals(i *Incident, of func(PersonID) ResponderInfo) (due map[PersonID]time.Time) {
	work, travels := r.teamWorkOf(i), i.travels()
	for id, a := range i.Answers {
		if a.Step != KindEnRoute || work.searches(id) {
			continue
		}
		who := of(id)
		if at := r.expected(i, a, who, travels.of(id, who.Roles), nil); at != nil {
			if due == nil {
				due = map[PersonID]time.Time{}
			}
			due[id] = time.Time(*at)
		}
	}
	return due
}

// Show is Redact plus who speaks in the thread, and the responders to the incident and to each call for support. of looks up a person; on may be
// nil.
func (r *Rules) Show(who Subject, i *Incident, of func(PersonID) ResponderInfo, on Roads) (Shown, bool) {
	s, ok := r.Redact(who, i)
	s.nameThread(of)
	s.nameConversations(of)
	if s.Mine != nil && s.Mine.Raised && (who.Person == i.RaisedBy || !r.Confidential(i)) {
		s.Progress = r.ProgressFor(i, i, of)
	}
	s.Team.name(of, r.MoveOf(KindLed).By)
	if s.ShownFull != nil {
		s.Unfilled = r.shownUnfilled(i, of)
		for _, one := range r.Surplus(i, func() []Candidate { return whoComes(i, of) }) {
			s.Surplus = append(s.Surplus, one.Person)
		}
		for k := range s.CheckIns {
			s.CheckIns[k].Name = of(s.CheckIns[k].Person).Name
		}
	}
	addCalls(r, &s, who, i, of, on)
	if !ok || i.Coming() == 0 {
		return s, ok
	}
	full := r.seesTeam(who, r.ClassOf(who, i), i)
	var work teamWork
	if !r.hidesCorrection(who, i) {
		work = r.teamWorkOf(i)
	}
	if s.Mine != nil && s.Mine.Step == KindEnRoute {
		for _, own := range r.responders(i, work, true, of, on, func(p PersonID) bool { return p == who.Person }) {
			s.Mine.Due, s.Mine.Travel = own.Due, own.Travel
		}
	}
	s.Responders = r.responders(i, work, full, of, on, func(PersonID) bool { return true })
	return s, true
}

// responders returns those who are coming or on scene, the first to arrive first.
func (r *Rules) responders(i *Incident, work teamWork, full bool, of func(PersonID) ResponderInfo, on Roads, want func(PersonID) bool) (out []ShownResponder) {
	travels := i.travels()
	for id, a := range i.Answers {
		if !a.Coming() || !want(id) {
			continue
		}
		p := of(id)
		s := ShownResponder{Step: a.Step, Role: displayRole(p.Roles), Searches: work.searches(id)}
		s.Leads = id == work.leader && hasAnyRole(p.Roles, r.MoveOf(KindLed).By)
		if !s.Searches {
			s.Due = r.expected(i, a, p, travels.of(id, p.Roles), on)
		}
		if full || slices.Contains(officeRoles, s.Role) {
			s.Name = p.Name
		}
		if full {
			s.Person = id
		}
		if full && s.Due != nil {
			s.Travel = travels.of(id, p.Roles)
		}
		out = append(out, s)
	}
	slices.SortFunc(out, func(a, b ShownResponder) int {
		return cmp.Or(cmp.Compare(stepRank(b.Step), stepRank(a.Step)), compareDue(a.Due, b.Due), cmp.Compare(a.Name, b.Name), cmp.Compare(a.Person, b.Person),
			cmp.Compare(a.Role, b.Role), cmp.Compare(b.workRank(), a.workRank()))
	})
	return out
}

// workRank orders responders who are otherwise shown alike, so that equal states give equal lists.
func (s ShownResponder) workRank() (rank int) {
	if s.Leads {
		rank += 2
	}
	if s.Searches {
		rank++
	}
	return rank
}

// stepRank returns how far a responder has got.
func stepRank(k Kind) int { return slices.Index([]Kind{KindAccepted, KindEnRoute, KindOnScene}, k) }

// compareDue sorts by time of arrival, unknown ones last.
func compareDue(a, b *Stamp) int {
	switch {
	case a == nil && b == nil:
		return 0
	case a == nil:
		return 1
	case b == nil:
		return -1
	}
	return time.Time(*a).Compare(time.Time(*b))
}

// displayRole returns the role that is shown for a responder.
func displayRole(roles []Role) Role {
	for _, role := range officeRoles {
		if slices.Contains(roles, role) {
			return role
		}
	}
	if len(roles) == 0 {
		return ""
	}
	return roles[0]
}
