package alerts

import (
	"crypto/sha256"
	"encoding/hex"
	"math"
	"slices"
	"time"
)

// A village's review group (民风评议组) looks at how its public facilities and services were dealt with. Its members are neighbours
// of both reporter and handler, so they have no disclosure class: all that they learn is in Review, and ReviewOf alone makes one.
// It holds nothing that a reporter or handler wrote, and no person.

// ReviewGroup is the row of the shipped rules that reviews, where a category names no other.
const ReviewGroup Role = "review_group"

// categoryService and categoryFacility are reviewed unless the rules say otherwise. Only a facility is about a place and a thing;
// every other category is taken to be about a person.
const categoryService = "service"

const (
	// reviewStep is what a facility's position is rounded to, in degrees: about 100 m. It may be that of the reporter's phone.
	reviewStep = 0.001
	// reviewNear is how far a landmark may be from a facility that is named after it, and how vague its position, in metres.
	reviewNear = 200
)

// mayBeReviewed reports whether nothing in the category is for the police or about a quarrel.
func (c Category) mayBeReviewed() bool {
	forPost := func(q Question) bool { return len(q.Post) > 0 || q.Chooses == Mediator }
	mediates := func(s StepRow) bool { return slices.Contains(s.By, Mediator) }
	return len(c.Rings) == 0 && !c.PoliceOnly() && c.Texts != HeldByPosts && !slices.ContainsFunc(c.Asks, forPost) && !slices.ContainsFunc(c.Steps, mediates)
}

// Reviewers returns the roles that review a category.
func (r *Rules) Reviewers(category string) []Role {
	c, known := r.Categories[category]
	_, hasGroup := r.Roles[ReviewGroup]
	switch {
	case !known || !c.mayBeReviewed():
		return nil
	case c.ReviewedBy == nil && hasGroup && (category == categoryFacility || category == categoryService):
		return []Role{ReviewGroup}
	}
	return c.ReviewedBy
}

// allReviewers returns the roles that review anything, sorted.
func (r *Rules) allReviewers() (out []Role) {
	for id := range r.Categories {
		out = append(out, r.Reviewers(id)...)
	}
	slices.Sort(out)
	return slices.Compact(out)
}

func (p *problems) reviewedBy(id string, c Category) {
	p.refuse(len(c.ReviewedBy) > 0 && !c.mayBeReviewed(), "会报警、保密、可能报给派出所或需要调解的类别，不能交给村里评议",
		"categories.%s.reviewed_by: a village reviews nothing that has an alarm, is sealed or for the police, has answers that name the post, or is mediated", id)
	p.refuse(hasAnyRole(c.ReviewedBy, []Role{KioskRole, Reporter}), "评议不能交给站点屏或全体群众，请选一个评议组",
		"categories.%s.reviewed_by: name a group, not the kiosk or every reporter", id)
}

// reviewable reports whether one of the roles reviews all that the incident and those merged into it have ever been. Other rules
// do not make reviewable what was reported under stricter ones.
func (r *Rules) reviewable(i *Incident, roles []Role) bool {
	family := append([]*Incident{i}, i.MergedIncidents...)
	outside := func(id IncidentID) bool {
		return !slices.ContainsFunc(family, func(m *Incident) bool { return m.ID == id })
	}
	return !slices.ContainsFunc(family, func(m *Incident) bool {
		return !r.reviewableItself(m, roles) || slices.ContainsFunc(m.everMergedInto(), outside)
	})
}

func (r *Rules) reviewableItself(i *Incident, roles []Role) bool {
	if len(i.Waves) > 0 || i.Raised.Drill || i.AboutSilence() || i.Raised.Source == FromInputFault || r.Confidential(i) {
		return false
	}
	if r.courtRequest(i) { // its outcome may be a liaison's answer
		return false
	}
	for v, category := range r.ever(i) {
		if !v.Categories[category].mayBeReviewed() || !hasAnyRole(roles, r.Reviewers(category)) {
			return false
		}
	}
	return true
}

// everMergedInto returns the incidents into which i was merged, also where that was undone.
func (i *Incident) everMergedInto() (out []IncidentID) {
	for k := range i.Log {
		if b, ok := i.Log[k].Event.Body.(*Merged); ok && i.Log[k].Verdict.Accepted() {
			out = append(out, b.Into)
		}
	}
	return out
}

// resolution returns the line that resolved the incident; nil: it is open, archived, or has ended in another way.
func (i *Incident) resolution() *Line {
	ref := i.Latest[FieldOutcome]
	if ref.Kind != KindResolved || !i.Status.Waits() && i.Status != StatusJudged {
		return nil
	}
	return i.Line(ref.Event)
}

// Reviewer is somebody who asks what there is to review, with what the station knows besides the incident.
type Reviewer struct {
	Subject
	Box       StationID // his village's station; empty if his home is a post or centre, whose incidents are of many villages
	Village   string    // the area of his village, see Territory.VillageOf; empty: unknown
	Territory *Territory
	// Unmerged are the incidents of which a merge was undone. Only their histories tell what they were merged into.
	Unmerged []*Incident
}

// Review is all that a review group learns of an incident.
type Review struct {
	Key         string          `json:"key" doc:"names it in requests; it is not the incident's id, from which the number on the receipt follows"`
	Category    string          `json:"category"`
	ReportedOn  string          `json:"reported_on" format:"date" doc:"without the hour, which would tell who stood at the kiosk"`
	ClosedOn    string          `json:"closed_on,omitempty" format:"date" doc:"absent: it was reopened upon a request, and is being worked on"`
	InTime      *bool           `json:"in_time,omitempty" doc:"its latest round was resolved within the limit; absent: there is none"`
	Outcome     string          `json:"outcome,omitempty" doc:"one of the category's codes"`
	Checked     bool            `json:"checked,omitempty" doc:"somebody other than the handler has checked the result"`
	Departments []Role          `json:"departments,omitempty"`
	Facility    *ReviewFacility `json:"facility,omitempty" doc:"only for a public facility"`
	Request     *ReviewRequest  `json:"request,omitempty" doc:"the latest request to reopen it"`
	MayAsk      bool            `json:"may_ask,omitempty" doc:"the viewer may ask to reopen it now"`
}

// ReviewFacility says what was broken, and about where.
type ReviewFacility struct {
	Answers  map[string]string `json:"answers,omitempty" doc:"those that are one of a question's choices"`
	Grid     string            `json:"grid,omitempty"`
	Point    *Point            `json:"point,omitempty" doc:"rounded to about 100 m; absent if only the grid is known"`
	Landmark string            `json:"landmark,omitempty" doc:"the territory's nearest, within 200 m"`
}

// ReviewRequest says what became of a request to reopen.
type ReviewRequest struct {
	State  string `json:"state" enum:"waiting,reopened,declined"`
	On     string `json:"on" format:"date" doc:"since when it is in this state"`
	Reason string `json:"reason,omitempty" doc:"for whoever asked"`
	Answer string `json:"answer,omitempty" doc:"why the desk declined"`
}

// ReviewKey returns Review.Key of an incident.
func ReviewKey(id IncidentID) string {
	sum := sha256.Sum256([]byte("review\x00" + id))
	return hex.EncodeToString(sum[:16])
}

// ReviewOf returns what who learns of i as its reviewer; false: nothing, not even that it exists.
func (r *Rules) ReviewOf(who Reviewer, i *Incident) (Review, bool) {
	if !r.reviews(who, i) {
		return Review{}, false
	}
	q, resolved := i.reopenRequest(), i.resolution()
	again := !i.Status.Closed() && q.answer != nil && !q.declined()
	if resolved == nil && !again {
		return Review{}, false
	}
	v := Review{
		Key: ReviewKey(i.ID), Category: i.Raised.Category, ReportedOn: dayOfReview(i.Log[0].At), Request: q.forReviewer(who.Person),
		Facility: r.facility(i, who.Territory),
		MayAsk:   r.judgeReopenAsked(i, who.Person, ActorContext{Roles: who.Roles, Bounds: who.Bounds}).Accepted(),
	}
	if resolved != nil {
		r.addResult(&v, i, resolved)
	}
	return v, true
}

// reviews reports whether i is for who to review, whatever its status.
func (r *Rules) reviews(who Reviewer, i *Incident) bool {
	own := who.Box != "" && who.Box == i.Home() || who.Village != "" && who.Village == who.Territory.VillageOf(i.Raised.Place)
	roles := who.Bounds.Within(who.Roles, i.Raised.Place)
	if !own || len(i.Log) == 0 || i.Migrated != nil || i.MergedInto != "" || !r.reviewable(i, roles) || i.hadPartIn(who.Person) {
		return false
	}
	inFamily := func(id IncidentID) bool {
		return id == i.ID || slices.ContainsFunc(i.MergedIncidents, func(m *Incident) bool { return m.ID == id })
	}
	return !slices.ContainsFunc(who.Unmerged, func(m *Incident) bool {
		return slices.ContainsFunc(m.everMergedInto(), inFamily) && !r.reviewableItself(m, roles)
	})
}

func (r *Rules) addResult(v *Review, i *Incident, resolved *Line) {
	v.ClosedOn, v.Checked = dayOfReview(resolved.At), i.Status != StatusResolved
	// Where a category has no codes, the dispatcher types one.
	if b, ok := resolved.Event.Body.(*Resolved); ok && r.Categories[i.Raised.Category].outcome(b.Code) != nil {
		v.Outcome = b.Code
	}
	for _, c := range r.Clocks(i) {
		if c.Name == ClockClose {
			v.InTime = new(!c.Overdue(resolved.At))
		}
	}
	for k := range i.Referrals {
		if o := &i.Referrals[k]; o.current() && !slices.Contains(v.Departments, o.Department) {
			v.Departments = append(v.Departments, o.Department)
		}
	}
}

// facility returns nil unless the incident and those merged into it were never about anything else.
func (r *Rules) facility(i *Incident, t *Territory) *ReviewFacility {
	for _, m := range append([]*Incident{i}, i.MergedIncidents...) {
		for c := range m.categories {
			if c.Category != categoryFacility {
				return nil
			}
		}
	}
	place := i.Raised.Place
	f := &ReviewFacility{Grid: place.areaID(), Answers: map[string]string{}}
	for _, q := range r.Categories[categoryFacility].Asks {
		if answer := i.GuidedAnswers[q.ID]; hasCode(q.Choices, answer) {
			f.Answers[q.ID] = answer
		}
	}
	if place.Point == nil || place.Radius > reviewNear {
		return f
	}
	round := func(degrees float64) float64 { return math.Round(degrees/reviewStep) / (1 / reviewStep) }
	f.Point = &Point{Lon: round(place.Point.Lon), Lat: round(place.Point.Lat)}
	nearest := float64(reviewNear)
	for _, l := range t.NamedPlaces() {
		if d := l.Point.Distance(*f.Point); d <= nearest {
			f.Landmark, nearest = l.Name, d
		}
	}
	return f
}

func (q reopenRequest) forReviewer(p PersonID) *ReviewRequest {
	if q.asked == nil {
		return nil
	}
	s := &ReviewRequest{State: "waiting", On: dayOfReview(q.asked.At)}
	if q.asked.Event.Actor == p {
		s.Reason = reasonOf(q.asked)
	}
	if q.answer != nil {
		s.State, s.On = "reopened", dayOfReview(q.answer.At)
	}
	if q.declined() {
		s.State, s.Answer = "declined", reasonOf(q.answer)
	}
	return s
}

func dayOfReview(t time.Time) string { return t.In(ChinaTime).Format(time.DateOnly) }
