package alerts

import (
	"testing"
	"time"
)

// A dispute is answered late, settled, rated badly and settled again. Response times come from the first round and
// the closing time from the last; both verdicts count.
func TestMilestonesOfAMatterThatWasOpenedAgain(t *testing.T) {
	s := newStory(t)
	raised := s.raise("dispute").At
	later := func(d time.Duration) time.Time {
		s.clock = s.clock.Add(d - time.Second)
		return s.clock.Add(time.Second)
	}
	answered := later(30 * time.Second)
	s.tell(Accepted, "post", "li", &Registered{})
	graded := later(time.Minute)
	s.tell(Accepted, "post", "li", &Graded{Grade: Grade4})
	sent := later(2 * time.Minute)
	s.tell(Accepted, "post", "li", &Assigned{Person: "officer"})
	there := later(10 * time.Minute)
	s.tell(Accepted, "village", "officer", &Responded{Step: KindOnScene})
	later(time.Hour)
	s.tell(Accepted, "post", "li", &Resolved{Code: "mediated"})
	s.tell(Accepted, "post", "zhao", &Verified{Passed: true})
	s.tell(Accepted, "post", "caller", &FollowedUp{Reached: true})
	s.tell(Accepted, "post", "caller", &Rated{Party: ReporterParty, Satisfaction: Unsatisfied})
	if v := s.now().CountedVerdicts(); v != (Verdicts{}) {
		t.Errorf("counted before anybody did: %+v", v)
	}
	s.tell(Accepted, "post", "caller", &Judged{})
	m := s.now().Milestones()
	if !m.Resolved.IsZero() || !m.Closed.IsZero() || !m.Judged.IsZero() || !m.Answered.Equal(answered) {
		t.Errorf("open again: %+v", m)
	}
	later(24 * time.Hour)
	s.tell(Accepted, "post", "zhao", &Assigned{Person: "officer"})
	s.tell(Accepted, "village", "officer", &Responded{Step: KindOnScene})
	over := later(time.Hour)
	s.tell(Accepted, "post", "li", &Resolved{Code: "mediated"})
	row := s.rules.Summary(s.now(), Locality{Township: "韩村镇"})
	for what, at := range map[string][2]time.Time{
		"raised": {row.Raised, raised}, "answered": {row.Answered, answered}, "graded": {row.Graded, graded}, "dispatched": {row.Dispatched, sent},
		"arrived": {row.Arrived, there}, "resolved": {row.Resolved, over}, "closed": {row.Closed, over},
	} {
		if !at[0].Equal(at[1]) {
			t.Errorf("%s at %v, want %v", what, at[0], at[1])
		}
	}
	if row.Rounds != 1 || row.Unsatisfied != 1 || row.Outcome() != StatusResolved || row.Level != LevelTownship {
		t.Errorf("%+v", row)
	}
}

// Nobody went there in the first round. An arrival in the second must not count, since it would include the days in
// between.
func TestASecondRoundIsNoLateFirstOne(t *testing.T) {
	s := newStory(t)
	s.raise("dispute")
	s.tell(Accepted, "post", "li", &Registered{})
	s.tell(Accepted, "post", "li", &Resolved{Code: "told"})
	s.tell(Accepted, "post", "zhao", &Reopened{Reason: "没好"})
	s.tell(Accepted, "post", "zhao", &Graded{Grade: Grade3})
	s.tell(Accepted, "post", "zhao", &Assigned{Person: "officer"})
	s.tell(Accepted, "village", "officer", &Responded{Step: KindOnScene})
	if m := s.now().Milestones(); !m.Arrived.IsZero() || !m.Dispatched.IsZero() || m.Answered.IsZero() || !m.Closed.IsZero() {
		t.Errorf("%+v", m)
	}
}

// Of ten values, the fifth is the median and the ninth the 90th percentile; of a single value, that one is both.
func TestPercentilesAreByNearestRank(t *testing.T) {
	var list []int64
	for k := range 10 {
		list = append(list, int64(10-k)*1000)
	}
	if s := spreadOf(list); s != (Spread{10, 5, 9}) {
		t.Errorf("of ten: %+v", s)
	}
	if s := spreadOf([]int64{1500}); s != (Spread{1, 1.5, 1.5}) {
		t.Errorf("of one: %+v", s)
	}
	if s := spreadOf([]int64{1000, 2000}); s != (Spread{2, 1, 2}) {
		t.Errorf("of two: %+v", s)
	}
	if s := spreadOf(nil); s != (Spread{}) {
		t.Errorf("of none: %+v", s)
	}
}

// An independent count: no drills, no duplicates, and sealed incidents only for readers with access, otherwise only
// totals of five or more.
func TestWhatIsCounted(t *testing.T) {
	r := testRules()
	at := time.Date(2026, 3, 1, 0, 0, 0, 0, time.UTC)
	row := func(category string, more func(*IncidentSummary)) IncidentSummary {
		m := IncidentSummary{Category: category, Grade: Grade4, Status: StatusHandling, Level: LevelTownship, Station: "a"}
		m.Raised = at
		if more != nil {
			more(&m)
		}
		return m
	}
	list := []IncidentSummary{
		row("dispute", nil), row("dispute", func(m *IncidentSummary) { m.Drill = true }), row("dispute", func(m *IncidentSummary) { m.MigratedTo = "other" }),
		row("dispute", func(m *IncidentSummary) { m.Status, m.MergedInto = StatusMerged, inc }), row("hazard", func(m *IncidentSummary) { m.Raised = at.AddDate(0, 1, 0) }),
		row("hazard", func(m *IncidentSummary) { m.Status, m.Void = StatusArchived, true }), row("hazard", func(m *IncidentSummary) { m.Status, m.Resolved = StatusJudged, at.Add(time.Hour) }),
		row("hazard", func(m *IncidentSummary) { m.Status, m.Reached = StatusCancelled, []StationID{"b"} }),
	}
	for range 4 {
		list = append(list, row("domestic", nil))
	}
	stations := []Placed{{"a", "东乡"}, {"b", "东乡"}, {"c", "西乡"}}
	march := Span{From: at, To: at.AddDate(0, 1, 0)}

	public := r.Count(list, march, stations)
	if f := public.All; f.Incidents != 4 || f.Open != 1 || f.Void != 1 || f.Resolved != 1 || f.Cancelled != 1 || f.Closing != (Spread{1, 3600, 3600}) {
		t.Errorf("%+v", f)
	}
	if public.Drills != 1 || public.Duplicates != 1 || len(public.Few) != 1 || public.Few[0].Incidents != nil {
		t.Errorf("%+v", public)
	}
	if c := public.Coverage; len(c) != 2 || c[0] != (Cover{"东乡", 2, 1, 1}) || c[1] != (Cover{"西乡", 1, 0, 0}) {
		t.Errorf("%+v", c)
	}
	march.Sealed = true
	if full := r.Count(list, march, stations); full.All.Incidents != 8 || len(full.Few) != 0 {
		t.Errorf("%+v", full.All)
	}
	march.Sealed = false
	list = append(list, row("domestic", nil))
	if again := r.Count(list, march, stations); again.All.Incidents != 4 || again.Few[0].Incidents == nil || *again.Few[0].Incidents != 5 || again.Sealed != 5 {
		t.Errorf("%+v", again.Few)
	}
}

// Everybody who may read reports may read the incidents in full, so a search reveals nothing new.
func TestReadersOfReportsMayReadMatters(t *testing.T) {
	s, quarrel := newStory(t), newStory(t)
	s.raise("domestic")
	quarrel.raise("dispute")
	for _, role := range []Role{
		Reporter, Informant, GridWorker, GridLeader, Volunteer, Guard, EnterpriseMgr, VillageCadre, Mediator, AuxiliaryPolice, Officer, Dispatcher,
		TownshipCentre, CountyCentre, DepartmentDesk, FollowUpCaller, Auditor, Admin, KioskRole,
	} {
		who := Subject{Person: "x", Roles: []Role{role}}
		if s.rules.MayReadReports(who) == nil && !Full(s.rules.ClassOf(who, quarrel.now())) {
			t.Errorf("%s reads reports and not matters", role)
		}
		if s.rules.MayCountSealed(who) != (role != Officer && role != AuxiliaryPolice && Full(s.rules.ClassOf(who, s.now()))) {
			t.Errorf("%s counts sealed matters, or reads them, and not both", role)
		}
		if role == AuxiliaryPolice && s.rules.ClassOf(who, quarrel.now()) != classHidden {
			t.Error("auxiliary police read of a quarrel that nobody sent them to")
		}
		if s.rules.MayCountSealed(who) && s.rules.MayReadReports(who) != nil {
			t.Errorf("%s counts sealed matters and reads no reports", role)
		}
	}
}
