package alerts

import (
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/goccy/go-yaml"
	"github.com/google/go-cmp/cmp"
)

// reviewStory is a record under the shipped rules, in a village with a review group.
type reviewStory struct{ *story }

var reviewRoles = map[PersonID][]Role{
	"meng": {ReviewGroup, Reporter}, "niu": {ReviewGroup, Reporter}, "both": {GridWorker, ReviewGroup, Reporter}, "ren": {Reporter},
	"li": {Dispatcher}, "qi": {TownshipCentre}, "caller": {FollowUpCaller}, "sent": {Officer, Dispatcher},
}

func newReviewStory(t *testing.T) reviewStory {
	s := newStory(t)
	s.rules = shippedRules(t)
	return reviewStory{s}
}

// on records an event of an incident. Reports are made at the village's station, all else at the post.
func (s reviewStory) on(in IncidentID, want Code, actor PersonID, b Body) Hash {
	s.t.Helper()
	s.n, s.clock = s.n+1, s.clock.Add(time.Second)
	e := Event{ID: sha256.Sum256(fmt.Append(nil, s.n)), Station: "village", Cell: cell, Incident: in, Actor: actor, Kind: b.Kind(), At: s.clock, Body: b}
	by := ActorContext{Roles: reviewRoles[actor], Kind: Village, Version: s.rules.Version}
	if i, ok := s.state.Incident(in); ok {
		e.Station, by.Kind, e.Prev, e.Saw = "post", PolicePost, i.Heads, i.Latest[FieldOf(e.Kind)].Event
	}
	v := s.rules.Judge(s.state, e, by, s.clock)
	if v.Code != want {
		s.t.Fatalf("%s by %s: verdict %s %v, want %s", e.Kind, actor, v.Code, v.Missing, want)
	}
	s.apply(Entry{Epoch: 1, Index: s.state.Index + 1, Event: e, Verdict: v, At: s.clock, By: by})
	return e.ID
}

func (s reviewStory) report(in IncidentID, category string, change ...func(*Raised)) {
	s.t.Helper()
	c := s.rules.Categories[category]
	b := &Raised{Category: category, Grade: c.Grade, Card: c.Card, Note: "任秀英说", Place: Place{Point: &Point{Lon: 116.50237, Lat: 39.32141}, Grid: "g", Words: "任家门口", Radius: 20}}
	if len(c.Rings) > 0 {
		b.Ring = c.Rings[0]
	}
	for _, f := range change {
		f(b)
	}
	s.on(in, Accepted, "ren", b)
}

func (s reviewStory) correct(category string) {
	s.t.Helper()
	b := &Corrected{Category: category}
	s.rules.CompleteCorrected(b, s.now())
	s.on(inc, Accepted, "li", b)
}

func (s reviewStory) resolve() {
	s.t.Helper()
	s.on(inc, Accepted, "li", &Resolved{Code: s.rules.Categories[s.now().Raised.Category].Codes[0].ID, Words: "周敏办好了"})
}

func (s reviewStory) finish() {
	s.t.Helper()
	s.on(inc, Accepted, "qi", &Verified{Passed: true})
	s.on(inc, Accepted, "caller", &FollowedUp{Reached: true})
	s.on(inc, Accepted, "ren", &Rated{Party: ReporterParty, Satisfaction: Satisfied})
	s.on(inc, Accepted, "caller", &Judged{})
}

func reviewSubject(p PersonID) Subject {
	return Subject{Person: p, Roles: reviewRoles[p], Kind: PolicePost}
}

func (s reviewStory) review(p PersonID) (Review, bool) {
	territory := Territory{Landmarks: []Landmark{{Name: "村小学", Kind: "school", Point: Point{Lon: 116.503, Lat: 39.321}}}}.Indexed()
	who := Reviewer{Subject: reviewSubject(p), Box: "village", Territory: territory}
	if m, ok := s.state.Incident(inc2); ok && s.rules.Header(m).Unmerged {
		who.Unmerged = []*Incident{m}
	}
	return s.rules.ReviewOf(who, s.state.combined(s.now()))
}

func TestAReviewTellsOfAFacilityWhereItIsAndOfAServiceNothing(t *testing.T) {
	lamp := &ReviewFacility{Answers: map[string]string{"about": "lamp"}, Grid: "g", Point: &Point{Lon: 116.502, Lat: 39.321}, Landmark: "村小学"}
	for name, c := range map[string]struct {
		category, about string
		then            func(reviewStory)
		want            Review
	}{
		"a lamp": {"public_facility", "lamp", func(reviewStory) {}, Review{Outcome: "repaired", Facility: lamp}},
		"a late subsidy": {"service", "subsidy", func(s reviewStory) {
			s.on(inc, Accepted, "li", &Referred{Department: "power", Reason: "任家"})
			s.clock = s.clock.Add(73 * time.Hour)
		}, Review{Outcome: "served", InTime: new(false), ClosedOn: "2026-03-05", Departments: []Role{"power"}}},
		"a service corrected to a facility": {"service", "repair", func(s reviewStory) { s.correct("public_facility") }, Review{Category: "public_facility", Outcome: "repaired"}},
	} {
		s := newReviewStory(t)
		s.report(inc, c.category)
		s.on(inc, Accepted, "ren", &Asked{Answers: map[string]string{"about": c.about}})
		c.then(s)
		if _, ok := s.review("meng"); ok {
			t.Errorf("%s is reviewed while it is open", name)
		}
		s.resolve()
		want := c.want
		want.Key, want.ReportedOn, want.MayAsk = ReviewKey(inc), "2026-03-01", true
		if want.Category == "" {
			want.Category = c.category
		}
		if want.InTime == nil {
			want.InTime, want.ClosedOn = new(true), "2026-03-01"
		}
		got, _ := s.review("meng")
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
		if _, ok := s.review("ren"); ok || s.rules.ClassOf(reviewSubject("meng"), s.now()) != classHidden {
			t.Errorf("%s: a resident reviews it, or the member sees the incident itself", name)
		}
		if _, ok := s.rules.ReviewOf(Reviewer{Subject: reviewSubject("meng"), Box: "other", Village: "other", Territory: Territory{}.Indexed()}, s.now()); ok {
			t.Errorf("%s: another village reviews it", name)
		}
	}
}

func TestWhatIsNeverReviewed(t *testing.T) {
	lamp := func(s reviewStory) { s.report(inc, "public_facility") }
	merged := func(s reviewStory, category string, change ...func(*Raised)) {
		lamp(s)
		s.report(inc2, category, change...)
		s.on(inc2, Accepted, "li", &Merged{Into: inc})
	}
	from := func(category string) func(reviewStory) {
		return func(s reviewStory) { s.report(inc, category); s.correct("public_facility") }
	}
	for name, c := range map[string]struct {
		story    func(reviewStory)
		reviewed bool
	}{
		"two lamps":                  {func(s reviewStory) { merged(s, "public_facility") }, true},
		"an errand":                  {func(s reviewStory) { s.report(inc, "errand") }, false},
		"silent":                     {func(s reviewStory) { s.report(inc, "public_facility", func(b *Raised) { b.Silent = true }) }, false},
		"a drill":                    {func(s reviewStory) { s.report(inc, "public_facility", func(b *Raised) { b.Drill = true }) }, false},
		"corrected from a quarrel":   {from("dispute"), false},
		"corrected from a fire":      {from("fire"), false},
		"corrected from a sealed":    {from("domestic_violence"), false},
		"a quarrel in between":       {func(s reviewStory) { lamp(s); s.correct("dispute"); s.correct("public_facility") }, false},
		"with a quarrel merged":      {func(s reviewStory) { merged(s, "dispute") }, false},
		"after that merge is undone": {func(s reviewStory) { merged(s, "dispute"); s.on(inc2, Accepted, "li", &Unmerged{Reason: "x"}) }, false},
		"once merged into a quarrel": {func(s reviewStory) {
			lamp(s)
			s.report(inc2, "dispute")
			s.on(inc, Accepted, "li", &Merged{Into: inc2})
			s.on(inc, Accepted, "li", &Unmerged{Reason: "x"})
		}, false},
		"a quarrel under rules that have made it harmless": {func(s reviewStory) {
			s.report(inc, "dispute")
			before, next := s.rules, shippedRules(t)
			c := next.Categories["service"]
			c.ReviewedBy = []Role{ReviewGroup}
			next.Version, next.Categories["dispute"] = before.Version+1, c
			s.rules = next.After(func() *Rules { return before })
		}, false},
		"his own work": {func(s reviewStory) { lamp(s); s.on(inc, Accepted, "both", &Responded{Step: KindAccepted}) }, false},
	} {
		t.Run(name, func(t *testing.T) {
			s := newReviewStory(t)
			c.story(s)
			s.resolve()
			if v, ok := s.review("both"); ok != c.reviewed {
				t.Errorf("reviewed: %v %+v", ok, v)
			}
		})
	}
}

func TestARequestToReopenWaitsForTheDeskAndIsHiddenFromHandlers(t *testing.T) {
	s := newReviewStory(t)
	s.report(inc, "public_facility")
	s.on(inc, Accepted, "both", &Responded{Step: KindAccepted})
	s.on(inc, Accepted, "sent", &Responded{Step: KindAccepted})
	s.on(inc, NotOpen, "meng", &ReopenAsked{Reason: "x"})
	s.resolve()
	s.finish()
	s.on(inc, NotOpen, "li", &ReopenDeclined{Request: Hash{1}, Reason: "x"})
	s.on(inc, Forbidden, "ren", &ReopenAsked{Reason: "x"})
	s.on(inc, Involved, "both", &ReopenAsked{Reason: "x"})
	first := s.on(inc, Accepted, "meng", &ReopenAsked{Reason: "还是不亮"})
	s.on(inc, Stands, "niu", &ReopenAsked{Reason: "x"})

	desk, _ := s.rules.Redact(reviewSubject("li"), s.now())
	if next := s.rules.Next(reviewSubject("li"), s.now()); next.Waiting != WaitingReopen || slices.Contains(next.May, KindArchived) || desk.ReopenAsked.Reason != "还是不亮" {
		t.Errorf("the desk: %+v %+v", next, desk.ReopenAsked)
	}
	handler, _ := s.rules.Redact(reviewSubject("sent"), s.now())
	if s.rules.Next(reviewSubject("sent"), s.now()).Waiting != "" || handler.ReopenAsked != nil ||
		slices.ContainsFunc(handler.Timeline, func(l ShownLine) bool { return l.By == "meng" }) {
		t.Error("a handler with full access learns of the request")
	}
	if v, _ := s.review("niu"); v.MayAsk || *v.Request != (ReviewRequest{State: "waiting", On: "2026-03-01"}) {
		t.Errorf("another member: %+v", v.Request)
	}
	s.clock = s.clock.Add(2 * s.rules.Archive)
	if b, due := s.rules.DueCourseEvent(s.now(), s.clock); due || !s.rules.Header(s.now()).ReopenAsked {
		t.Errorf("while the request stands: %v is due, or the header lacks it", b)
	}
	s.on(inc, Lacking, "li", &Archived{})
	s.on(inc, Involved, "sent", &ReopenDeclined{Request: first, Reason: "x"})
	s.on(inc, Forbidden, "caller", &ReopenDeclined{Request: first, Reason: "x"})
	s.on(inc, Accepted, "li", &ReopenDeclined{Request: first, Reason: "看过，亮着"})
	s.on(inc, Stands, "qi", &ReopenDeclined{Request: first, Reason: "x"})
	if v, _ := s.review("meng"); !v.MayAsk || v.Request.State != "declined" || v.Request.Answer != "看过，亮着" || v.Request.Reason != "还是不亮" {
		t.Errorf("declined: %+v", v.Request)
	}
	_, early := s.rules.DueCourseEvent(s.now(), s.clock.Add(time.Hour))
	if _, due := s.rules.DueCourseEvent(s.now(), s.clock.Add(s.rules.Archive)); early || !due {
		t.Errorf("archived an hour after the answer: %v; after the whole time: %v", early, due)
	}

	for range MaxReopenRequests - 1 {
		s.on(inc, Accepted, "niu", &ReopenAsked{Reason: "又灭了"})
		s.on(inc, Stale, "li", &ReopenDeclined{Request: first, Reason: "x"})
		s.on(inc, Accepted, "li", &Reopened{Reason: "再去看"})
		if v, _ := s.review("meng"); v.MayAsk || v.ClosedOn != "" || v.Request.State != "reopened" {
			t.Errorf("reopened: %+v %+v", v, v.Request)
		}
		s.resolve()
	}
	s.on(inc, NotOpen, "meng", &ReopenAsked{Reason: "x"})
}

func TestWhoReviewsACategory(t *testing.T) {
	r := shippedRules(t)
	for id := range r.Categories {
		if got, want := len(r.Reviewers(id)) > 0, id == "service" || id == "public_facility"; got != want {
			t.Errorf("%s is reviewed: %v", id, got)
		}
	}
	delete(r.Roles, ReviewGroup)
	if got := r.allReviewers(); got != nil || r.Check() != nil {
		t.Errorf("rules without the group: %v %v", got, r.Check())
	}
	for _, c := range []struct{ category, roles, refused string }{
		{"service", "[]", ""}, {"errand", "[review_group]", ""}, {"errand", "[reporter]", "name a group"}, {"errand", "[judges]", "there is no role"},
		{"dispute", "[review_group]", "reviews nothing"}, {"fire", "[review_group]", "reviews nothing"}, {"domestic_violence", "[review_group]", "reviews nothing"},
	} {
		r := shippedRules(t)
		var given Category
		if err := yaml.Unmarshal([]byte("reviewed_by: "+c.roles), &given); err != nil {
			t.Fatal(err)
		}
		row := r.Categories[c.category]
		row.ReviewedBy = given.ReviewedBy
		r.Categories[c.category] = row
		err := r.Check()
		if (err != nil) != (c.refused != "") || err != nil && !strings.Contains(err.Error(), c.refused) {
			t.Errorf("%+v: %v", c, err)
		}
		if err == nil && (!r.NeedsFormatAffairs() || !slices.Equal(r.Reviewers(c.category), given.ReviewedBy)) {
			t.Errorf("%+v: reviewed by %v, or older stations would get the key", c, r.Reviewers(c.category))
		}
	}
}
