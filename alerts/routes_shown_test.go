package alerts

import "testing"

// The department's form promises that its answer closes the incident, so the mark must agree with what a station then does.
func TestADepartmentIsToldWhetherItsAnswerCloses(t *testing.T) {
	for name, c := range map[string]struct {
		then   func(*story)
		closes bool
	}{
		"left to it":     {func(*story) {}, true},
		"somebody is on": {func(s *story) { s.tell(Accepted, "post", "li", &Responded{Step: KindAccepted}) }, false},
		"moved up":       {func(s *story) { s.tell(Accepted, "post", "li", &LevelChanged{Level: LevelTownship, Reason: "x"}) }, false},
		"another is due": {func(s *story) { s.tell(Accepted, "post", "li", &Referred{Department: "water", Reason: "x"}) }, false},
	} {
		t.Run(name, func(t *testing.T) {
			s := newReferralStory(t)
			s.route(Route{To: "power"})
			s.dueAfter(0, &Referred{})
			c.then(s)
			atPost, atBox := powerMan, powerMan
			atPost.Kind, atBox.Kind = PolicePost, "village"
			if post, box := s.shownTo(atPost).Departments[0].Closes, s.shownTo(atBox).Departments[0].Closes; post != c.closes || box {
				t.Errorf("closes at a post: %v, at a village's box: %v", post, box)
			}
			s.tell(Accepted, "post", "shi", repaired("power"))
			if c.closes {
				s.dueAfter(0, &Resolved{})
			} else {
				s.dueAfter(0, nil)
			}
		})
	}
}
