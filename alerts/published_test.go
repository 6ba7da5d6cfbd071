package alerts

import (
	"slices"
	"testing"
	"time"
)

func (s *story) stands(want bool) Posting {
	s.t.Helper()
	p, stands := s.rules.PostingOf(s.now())
	if stands != want {
		s.t.Fatalf("on the bulletin: %v, want %v", stands, want)
	}
	return p
}

func TestANoticeIsNobodysWorkAndEndsByItself(t *testing.T) {
	s := newStory(t)
	s.rules.Archive, s.rules.Moves[KindPublished] = time.Hour, Move{By: []Role{GridLeader, Volunteer}}
	begin, until := NewNotice(Place{Point: &scene}), s.clock.Add(365*24*time.Hour)
	text := &Published{Words: "明天停水", Until: &until}
	s.tell(Forbidden, "village", "vol", &begin)
	s.tell(Forbidden, "village", "li", &begin) // a box's word makes nobody a dispatcher
	s.tell(Accepted, "village", "zhang", &begin)
	s.tell(Forbidden, "village2", "zhang", text)
	s.tell(Accepted, "village", "zhang", text)
	s.tell(Forbidden, "village2", "zhang", &Published{Withdrawn: true})
	s.tell(Forbidden, "village", "vol", &Published{Withdrawn: true})
	s.tell(Forbidden, "post", "li", &Reopened{Reason: "x"})
	i := s.now()
	if p := s.stands(true); p.Ends.Sub(p.At) != MaxNoticeTime {
		t.Errorf("it stands for %v", p.Ends.Sub(p.At))
	}
	if class := s.rules.ClassOf(Subject{Person: "li", Roles: []Role{Dispatcher}}, i); class != "" || len(s.state.Open()) > 0 || i.InHandover() ||
		len(s.rules.Clocks(i)) > 0 || s.rules.HoldersOf(i, HeldByVillage) != HeldByVillage {
		t.Errorf("class %q, status %s, clocks %v", class, i.Status, s.rules.Clocks(i))
	}
	s.dueAfter(MaxNoticeTime-time.Hour, nil)
	s.dueAfter(MaxNoticeTime+time.Hour, &Archived{})
}

func TestABoxPostsNoNoticeForAnotherVillage(t *testing.T) {
	for station, want := range map[StationID]StationID{"post": "village2", "village": "village"} {
		s := newStory(t)
		e := s.event(station, "zhang", new(NewNotice(Place{Point: &scene})))
		e.Client = ClientForHome("village2")
		if s.record(e); s.now().Home() != want {
			t.Errorf("signed by %s, it stands in %s", station, s.now().Home())
		}
	}
}

// newProposalStory has a report of a category that the grid worker has in hand.
func newProposalStory(t *testing.T, category string) *story {
	s := newStory(t)
	for _, id := range []string{ProposalCategory, "lamp"} {
		s.rules.Categories[id] = Category{Name: Text{id, id}, Grade: Grade4, Template: Template{
			Level: LevelVillage, Village: []VillageTier{{Tell: []Role{GridWorker}}}, Codes: []Outcome{{Coded: Coded{"adopted", Text{"采纳", "adopted"}}}},
			Evidence: []EvidenceKind{EvidenceWords}, Clocks: Clocks{Close: time.Hour},
		}}
	}
	s.raise(category)
	s.tell(Accepted, "village", "grid", &Responded{Step: KindAccepted})
	return s
}

var release = &Published{Words: "装减速带", Answer: "月底前", Code: "adopted"}

func TestTheAnswerClosesAProposalAndStandsUntilItIsReopened(t *testing.T) {
	s := newProposalStory(t, ProposalCategory)
	for station, want := range map[StationID]bool{"village": true, "village2": false} {
		who := gridWorker
		who.Station = station
		if got := slices.Contains(s.rules.Next(who, s.now()).May, KindPublished); got != want {
			t.Errorf("offered at %s: %v", station, got)
		}
	}
	s.tell(Forbidden, "village2", "grid", release)
	s.tell(Forbidden, "village", "vol", release)
	s.tell(Lacking, "village", "grid", &Published{Answer: "x", Code: "other"})
	s.stands(false)
	s.tell(Accepted, "village", "grid", release)
	s.tell(Stands, "post", "li", release)
	s.tell(Accepted, "village", "grid", &Feedback{Words: "补一句"})
	s.dueAfter(0, &Resolved{})
	s.stands(true)
	s.tell(Accepted, "post", "qi", &Reopened{Reason: "没装"})
	s.stands(false)
	if p := s.rules.ProposalFor(s.now(), s.now()); p.At != nil || p.Due == nil {
		t.Errorf("reopened: %+v", p)
	}
	s.dueAfter(0, nil)
	s.tell(Accepted, "post", "li", release)
	s.dueAfter(0, &Resolved{})
	s.stands(true)
	sealed := s.rules.Categories[ProposalCategory]
	sealed.Sealed = true
	s.rules.Categories[ProposalCategory] = sealed
	s.stands(false)
}

func TestOnlyWhatWasMadeAsAProposalIsReleased(t *testing.T) {
	s := newProposalStory(t, "lamp")
	s.tell(Forbidden, "village", "grid", release)
	corrected := &Corrected{Category: ProposalCategory}
	s.rules.CompleteCorrected(corrected, s.now())
	s.tell(Accepted, "post", "li", corrected)
	s.tell(Forbidden, "post", "li", release)
	s.tell(Accepted, "post", "li", &Published{Answer: "月底前", Code: "adopted"})
	s.stands(false)
}

// The answer to a proposal told the reporter of a lamp that was merged into it that his matter was done.
func TestAProposalIsMergedWithProposalsOnly(t *testing.T) {
	for own, other := range map[string]string{ProposalCategory: "lamp", "lamp": ProposalCategory} {
		s := newProposalStory(t, own)
		s.rules.Alike = [][]string{{own, other}}
		s.report(inc2, "vol", Raised{Category: other}, "")
		s.in(inc2, Lacking, "post", "li", &Merged{Into: inc})
		if second, _ := s.state.Incident(inc2); s.rules.mayDuplicate(s.now(), second) {
			t.Errorf("%s is proposed as a duplicate of %s", other, own)
		}
		s.report(inc3, "vol", Raised{Category: own}, "")
		s.merge(inc3, inc)
		corrected := &Corrected{Category: other}
		s.rules.CompleteCorrected(corrected, s.now())
		s.tell(Lacking, "post", "li", corrected)
		s.split(inc3)
		s.tell(Accepted, "post", "li", corrected)
	}
}
