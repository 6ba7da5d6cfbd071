package alerts

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
)

// report raises another incident from a phone, and answers whether there were blows unless that is empty.
func (s *story) report(id IncidentID, by PersonID, b Raised, blows string) {
	s.t.Helper()
	b.Place, b.Source = Place{Point: &scene}, FromPatrol
	if b.Category == "" {
		b.Category = "leak"
	}
	c := s.rules.Categories[b.Category]
	if b.Grade = c.Grade; len(c.Rings) > 0 {
		b.Ring = c.Rings[0]
	}
	e := s.event("village", by, &b)
	e.Incident, e.Prev = id, nil
	if v := s.record(e); !v.Accepted() {
		s.t.Fatalf("report: %s", v.Code)
	}
	if blows != "" {
		s.in(id, Accepted, "village", by, &Asked{Answers: map[string]string{"blows": blows}})
	}
}

func (s *story) merge(id, into IncidentID) {
	s.t.Helper()
	s.in(id, Accepted, "post", "li", &Merged{Into: into})
}

func (s *story) split(id IncidentID) {
	s.t.Helper()
	s.in(id, Accepted, "post", "li", &Unmerged{Reason: "两件事"})
}

// withMerged returns the story's incident with all that the record has merged into it.
func (s *story) withMerged() *Incident { return s.state.combined(s.now()) }

func (s *story) shownTo(who Subject) Shown {
	shown, _ := s.rules.Redact(who, s.withMerged())
	return shown
}

// reads fails unless the thread that who is shown has just these words.
func (s *story) reads(who Subject, want ...string) {
	s.t.Helper()
	var got []string
	for _, w := range s.shownTo(who).Thread {
		got = append(got, w.Body.contents().words[0])
	}
	if !slices.Equal(got, want) {
		s.t.Errorf("%s reads %q, want %q", who.Person, got, want)
	}
}

func TestAQuarrelIsNotTheVillagesOnceBlowsAreMergedIntoIt(t *testing.T) {
	s := newReferralStory(t)
	s.tell(Accepted, "village", "grid", &Responded{Step: KindAccepted})
	s.tell(Accepted, "village", "grid", &Feedback{Words: "说和了", Done: "agreed", Evidence: []Evidence{{Kind: EvidenceWords, Words: "说和了"}}})
	s.report(inc2, "villager", Raised{}, "no")
	s.report(inc3, "vol", Raised{Note: "孩子被打了"}, "yes")
	s.merge(inc3, inc2)
	s.merge(inc2, inc)
	s.tell(Accepted, "village", "kiosk:village", &Asked{Answers: map[string]string{"blows": "no"}})

	if shown := s.shownTo(gridWorker); shown.Offered || shown.ShownCourse != nil || len(shown.Thread) > 0 {
		t.Errorf("the village is shown %+v", shown)
	}
	desk := Subject{Person: "li", Roles: []Role{Dispatcher}}
	if diff := cmp.Diff([]ShownForPost{{"leak", "blows", "yes"}}, s.shownTo(desk).ForPost); diff != "" {
		t.Errorf("the answers that the desk is shown (-want +got):\n%s", diff)
	}
	if desk := s.shownTo(deskMan); desk.InVillage || desk.GuidedAnswers["blows"] != "yes" {
		t.Errorf("the desk is shown %+v", desk.ShownCourse)
	}
	if body, due := s.rules.DueCourseEvent(s.withMerged(), s.clock); due {
		t.Errorf("a station makes %s", body.Kind())
	}
	resolved := s.event("post", "", &Resolved{Code: "agreed"})
	if v := s.rules.Judge(s.state, resolved, standingOf(resolved), s.clock); v.Code != Forbidden {
		t.Errorf("a station that has not heard of the merge resolves it: %s", v.Code)
	}

	s.split(inc3)
	if !s.shownTo(gridWorker).Offered || s.shownTo(deskMan).GuidedAnswers["blows"] != "no" {
		t.Error("the split did not give the quarrel back to the village")
	}
	s.tell(Accepted, "post", "", &Resolved{Code: "agreed"})
}

func TestTheMoreSeriousGradeLevelAndClocksCountUntilTheDeskDecides(t *testing.T) {
	s := newStory(t)
	s.report(inc2, "villager", Raised{Category: "dispute"}, "")
	began := s.clock
	s.in(inc2, Accepted, "post", "li", &Graded{Grade: Grade1})
	s.in(inc2, Accepted, "post", "li", &LevelChanged{Level: LevelCounty, Reason: "x"})
	s.in(inc2, Accepted, "post", "li", &Appointed{At: s.clock.Add(time.Hour), Words: "上门"})
	s.clock = s.clock.Add(time.Hour)
	s.raise("hazard")
	s.tell(Accepted, "post", "li", &Graded{Grade: Grade4})
	s.merge(inc2, inc)
	check := func(grade Grade, level Level, limit time.Duration) {
		t.Helper()
		i := s.withMerged()
		clocks := s.rules.Clocks(i)
		closing := clocks[slices.IndexFunc(clocks, func(c Clock) bool { return c.Name == ClockClose })]
		if i.Grade != grade || s.rules.LevelOf(i) != level || !closing.Began.Equal(began) || closing.Limit != limit {
			t.Errorf("grade %d, level %s, clock %+v", i.Grade, s.rules.LevelOf(i), closing)
		}
	}
	check(Grade1, LevelCounty, 24*time.Hour)
	visit := func(t Task) bool { return t.Name == TaskAppointment }
	if !slices.ContainsFunc(s.rules.Agenda(s.withMerged()), visit) || s.shownTo(deskMan).Appointment == nil {
		t.Error("the appointment is lost")
	}
	if slices.ContainsFunc(s.rules.AgendaFor(kiosk, s.withMerged()), visit) || s.shownTo(kiosk).Mine.Appointment != nil {
		t.Error("one reporter is shown the other's appointment")
	}
	s.tell(Accepted, "post", "li", &Graded{Grade: Grade4})
	s.tell(Accepted, "post", "li", &LevelChanged{Level: LevelVillage, Reason: "x"})
	s.tell(Accepted, "post", "li", &Appointed{At: s.clock.Add(time.Hour), Words: "一起来"})
	check(Grade4, LevelVillage, 7*24*time.Hour)
	if _, at := s.rules.ForMergedReporter(s.withMerged(), s.withMerged().MergedIncidents[0]); at == nil || at.Words != "一起来" {
		t.Errorf("the merged report's reporter is told %+v", at)
	}
}

func TestADepartmentKeepsItsWorkThroughMerges(t *testing.T) {
	s := newReferralStory(t)
	s.report(inc2, "villager", Raised{}, "no")
	s.report(inc3, "vol", Raised{Note: "电线落地"}, "no")
	s.in(inc3, Accepted, "post", "li", &Referred{Department: "power", Reason: "请处理"})
	s.merge(inc3, inc2)
	s.merge(inc2, inc)
	waits := func() bool {
		return slices.ContainsFunc(s.rules.AgendaFor(powerMan, s.withMerged()), func(t Task) bool { return t.Name == TaskDepartment })
	}
	shown := s.shownTo(powerMan)
	if len(shown.Departments) != 1 || !shown.Departments[0].Mine || !shown.Departments[0].Leads || shown.Status != StatusDispatched || !waits() {
		t.Fatalf("the department is shown %+v", shown)
	}
	s.reads(powerMan, "电线落地")
	if s.shownTo(gridWorker).Offered || s.shownTo(waterMan).ID != "" || !slices.Contains(s.rules.Next(powerMan, s.withMerged()).May, KindReplied) {
		t.Error("the incident is not the power company's alone")
	}
	s.tell(Stands, "post", "li", &Referred{Department: "power", Reason: "请处理"})
	s.tell(Accepted, "post", "shi", &Replied{Department: "power", Step: ReplyAccepted})
	if got := s.shownTo(deskMan).Departments[0].Step; got != ReplyAccepted {
		t.Errorf("accepted in the remaining incident: step %q", got)
	}
	answer := &Replied{Department: "power", Step: ReplyAnswered, Words: "已接好", Done: "agreed"}
	if in := s.rules.ReplyTarget(s.withMerged(), answer); in != inc3 {
		t.Fatalf("the reply goes to %s", in)
	}
	s.in(inc3, Accepted, "post", "shi", answer)
	if desk := s.shownTo(deskMan); waits() || desk.Claimed != "agreed" || desk.Departments[0].Words != "已接好" {
		t.Errorf("after the answer the desk is shown %+v", desk.Departments)
	}
	if told, _ := s.rules.ForMergedReporter(s.withMerged(), s.withMerged().MergedIncidents[0]); len(told) != 1 || told[0].Step != ReplyAnswered || told[0].Words != "" {
		t.Errorf("a merged report's reporter is told %+v", told)
	}
	s.split(inc2)
	if s.shownTo(powerMan).ID != "" || !s.shownTo(gridWorker).Offered {
		t.Error("the referral outlasts the split")
	}
}

func TestADepartmentThatWasAskedTwiceAnswersOnce(t *testing.T) {
	s := newReferralStory(t)
	answer := &Replied{Department: "power", Step: ReplyAnswered, Words: "已接好"}
	s.report(inc2, "villager", Raised{}, "no")
	s.in(inc2, Accepted, "post", "li", &Referred{Department: "power", Reason: "又不亮了"})
	s.tell(Accepted, "post", "li", &Referred{Department: "power", Reason: "不亮"})
	s.tell(Accepted, "post", "shi", answer)
	s.merge(inc2, inc)
	asked := func() bool {
		return slices.ContainsFunc(s.withMerged().Referrals, func(r Referral) bool { return r.asked() })
	}
	if !asked() {
		t.Error("an answer from before the merge counts for the other report")
	}
	s.in(s.rules.ReplyTarget(s.withMerged(), answer), Accepted, "post", "shi", answer)
	if asked() {
		t.Error("it is still asked")
	}
}

func TestHandlersReadMergedReportsAndReportersDoNot(t *testing.T) {
	s := newReferralStory(t)
	photo := Hash{7}
	s.report(inc2, "villager", Raised{Note: "后报的"}, "no")
	s.report(inc3, "vol", Raised{Note: "没说有没有动手"}, "")
	s.merge(inc2, inc)
	s.merge(inc3, inc)
	s.tell(Accepted, "village", "kiosk:village", &Note{Words: "先报的人补充"})
	s.in(inc2, Accepted, "village", "villager", &Note{Words: "电线落地", Photo: &photo})
	s.in(inc2, Accepted, "village", "villager", &CancelRequested{Reason: "我家不用了"})
	s.reads(gridWorker, "后报的", "先报的人补充", "电线落地")
	s.reads(deskMan, "后报的", "没说有没有动手", "电线落地")
	s.reads(elsewhere)
	s.reads(kiosk)
	if !s.rules.MayGetMedia(gridWorker, s.withMerged(), photo) || s.rules.MayGetMedia(kiosk, s.withMerged(), photo) {
		t.Error("the photo is not for the handler alone")
	}
	if got := s.shownTo(kiosk).Mine.CancelReason; got != "" {
		t.Errorf("one reporter reads the other's %q", got)
	}
	if shown := s.shownTo(Subject{Person: "villager", Roles: []Role{Reporter}}); shown.ID != "" {
		t.Errorf("the other reporter is shown %+v", shown)
	}

	s.tell(Accepted, "village", "grid", &Responded{Step: KindAccepted})
	s.tell(Accepted, "post", "li", &Resolved{Code: "agreed", Words: "x"})
	s.in(inc2, Accepted, "village", "villager", &Note{Words: "网格员态度差"})
	s.reads(gridWorker, "后报的", "先报的人补充", "电线落地")
	s.split(inc2)
	s.reads(gridWorker, "先报的人补充")
}

func TestWhoHasAMergedReportOfAnotherVillageInHandGoesOn(t *testing.T) {
	s := newReferralStory(t)
	e := s.event("village2", "villager", &Raised{Category: "leak", Grade: Grade4, Place: Place{Point: &scene}, Note: "邻村报的", Source: FromPatrol})
	e.Incident, e.Prev = inc2, nil
	s.record(e)
	s.in(inc2, Accepted, "village2", "villager", &Asked{Answers: map[string]string{"blows": "no"}})
	s.in(inc2, Accepted, "village2", "grid", &Responded{Step: KindAccepted})
	s.merge(inc2, inc)
	s.reads(Subject{Person: "grid", Roles: []Role{GridWorker}, Home: "village2"}, "邻村报的")
	s.reads(elsewhere)
}

func TestAMergeThatWouldLoseSomethingIsRefused(t *testing.T) {
	for name, c := range map[string]struct {
		gone, kept Raised
		before     func(s *story)
		want       string
	}{
		"a drill into a real one":  {Raised{Drill: true}, Raised{}, nil, "drill"},
		"a real one into a drill":  {Raised{}, Raised{Drill: true}, nil, "drill"},
		"sealed into open":         {Raised{Category: "domestic"}, Raised{Category: "panic"}, nil, "sealed"},
		"open into sealed":         {Raised{Category: "panic"}, Raised{Category: "domestic"}, nil, ""},
		"silent into loud":         {Raised{Category: "panic", Silent: true}, Raised{Category: "panic"}, nil, "silent"},
		"silent into sealed":       {Raised{Category: "panic", Silent: true}, Raised{Category: "domestic"}, nil, ""},
		"an alarm into one ended":  {Raised{Category: "panic"}, Raised{Category: "panic"}, func(s *story) { s.in(inc3, Accepted, "post", "li", &StoodDown{}) }, "alarm"},
		"a referral into a sealed": {Raised{}, Raised{Category: "domestic"}, func(s *story) { s.in(inc2, Accepted, "post", "li", &Referred{Department: "power", Reason: "x"}) }, "department"},
	} {
		t.Run(name, func(t *testing.T) {
			s := newReferralStory(t)
			s.report(inc2, "villager", c.gone, "")
			s.report(inc3, "vol", c.kept, "")
			if c.before != nil {
				c.before(s)
			}
			if c.want == "" {
				s.merge(inc2, inc3)
				return
			}
			v := s.in(inc2, Lacking, "post", "li", &Merged{Into: inc3})
			if diff := cmp.Diff([]string{"merge:", c.want}, strings.Fields(v.Missing[0])[:2]); diff != "" {
				t.Error(diff)
			}
		})
	}
}

func TestATransferLeavesNoMergedReportBehind(t *testing.T) {
	s := newStory(t)
	s.raise("dispute")
	s.second(inc2, "dispute", 20, time.Minute, "villager")
	s.in(inc2, Accepted, "post", "li", &Merged{Into: inc})
	s.tell(Lacking, "post", "li", &Transferred{To: "west"})
	s.in(inc2, Accepted, "post", "li", &Unmerged{Reason: "to move both"})
	s.tell(Accepted, "post", "li", &Transferred{To: "west"})
}
