package alerts

import (
	"encoding/json"
	"strings"
	"testing"
)

// An incident is resolved, followed up, found unsatisfactory and reopened. The officer who handled it sees the
// outcome and the desk's instructions, but not who complained or in what words.
func TestWhoIsComplainedAboutDoesNotReadIt(t *testing.T) {
	s := newStory(t)
	s.raise("abduction")
	s.tell(Accepted, "post", "li", &Assigned{Person: "officer"})
	s.tell(Accepted, "post", "officer", &Responded{Step: KindOnScene})
	s.tell(Accepted, "post", "officer", &Note{Words: "OWN-NOTE"})
	s.tell(Accepted, "post", "li", &Resolved{Code: "found", Words: "x"})
	s.tell(Accepted, "post", "zhao", &Note{Words: "NOTE-AFTER", Photo: &Hash{7}})
	s.tell(Accepted, "post", "officer", &Note{Words: "OWN-LATER"})
	s.tell(Accepted, "post", "li", &Briefed{Words: "BRIEFED"})
	s.tell(Accepted, "post", "zhao", &Verified{Passed: true, Words: "WRITE-IT-DOWN"})
	s.tell(Accepted, "post", "caller", &FollowedUp{Reached: true, Words: "CALL-WORDS"})
	s.tell(Accepted, "post", "caller", &Affected{Party: "EAST-NEIGHBOUR"})
	s.tell(Accepted, "post", "caller", &Rated{Party: "EAST-NEIGHBOUR", Satisfaction: Unsatisfied, Words: "RUDE"})
	s.tell(Accepted, "post", "caller", &Rated{Party: ReporterParty, Satisfaction: Satisfied})

	secrets := []string{"NOTE-AFTER", "BRIEFED", "CALL-WORDS", "EAST-NEIGHBOUR", "RUDE", "WHY-AGAIN", `:"unsatisfied"`, Hash{7}.String()}
	known := []string{"OWN-NOTE", "OWN-LATER", "WRITE-IT-DOWN"}
	look := func(p PersonID, i *Incident) string {
		t.Helper()
		shown, ok := s.rules.Redact(lookedAtBy(p), i)
		b, err := json.Marshal(shown)
		if !ok || err != nil {
			t.Fatal(ok, err)
		}
		return string(b)
	}
	check := func(at string, i *Incident) {
		t.Helper()
		text := look("officer", i)
		for _, w := range secrets {
			if strings.Contains(text, w) {
				t.Errorf("%s: the officer reads %s", at, w)
			}
		}
		for _, w := range known {
			if !strings.Contains(text, w) {
				t.Errorf("%s: the officer lacks %s", at, w)
			}
		}
	}
	check("uncounted", s.now())
	s.tell(Accepted, "post", "caller", &Judged{})
	check("counted", s.now())
	if j := s.now().Judgement; !strings.Contains(look("officer", s.now()), `"unsatisfied":1`) || j.Unsatisfied != 1 {
		t.Error("the officer does not learn how it came out")
	}
	for _, p := range []PersonID{"li", "zhao"} { // the dispatcher who must assign somebody else, and the person who checked it
		if text := look(p, s.now()); !strings.Contains(text, "RUDE") || !strings.Contains(text, "CALL-WORDS") {
			t.Errorf("%s has to know what was wrong", p)
		}
	}
	s.tell(Accepted, "post", "li", &Assigned{Person: "officer", Words: "ASK-FIRST"})
	known = append(known, "ASK-FIRST")
	check("sent again", s.now())
	s.tell(Accepted, "post", "li", &Resolved{Code: "found", Words: "x"})
	s.tell(Accepted, "post", "zhao", &Reopened{Reason: "WHY-AGAIN"})
	check("opened by hand", s.now())

	other := s.second(inc2, "abduction", 20, 0, "villager") // handled as a duplicate
	known = nil
	check("merged into another", other.WithMerged([]*Incident{s.now()}))

	s.in(inc2, Accepted, "post", "li", &StoodDown{})
	s.in(inc2, Accepted, "post", "li", &Merged{Into: inc}) // the reporter of the duplicate comments there
	s.in(inc2, Accepted, "village", "villager", &Note{Words: "RUDE"})
	two, _ := s.state.Incident(inc2)
	check("said in one that was merged into his", two)
}
