package alerts

import (
	"fmt"
	"slices"
	"testing"
	"time"
)

func onDuty(p PersonID, metres float64, role Role, skills ...string) Candidate {
	c := Candidate{Listener: at(p, metres, role), Bell: true}
	c.Skills = skills
	return c
}

// callRunCard makes the call that is due at the post, if all earlier ones are so old, and returns whom it names.
func (s *story) callRunCard(age time.Duration, people []Candidate) []PersonID {
	w, due := s.rules.DueRunCardCall(s.now(), PolicePost, func(Hash) time.Duration { return age }, func() []Candidate { return people })
	if !due {
		return nil
	}
	s.tell(Accepted, "post", "", w)
	return w.To
}

func TestWhomARunCardCalls(t *testing.T) {
	with := func(c Candidate, change func(*Candidate)) Candidate { change(&c); return c }
	near, next, far := onDuty("near", 1500, Officer), onDuty("next", 7000, AuxiliaryPolice), onDuty("far", 20_000, Officer)
	ofPost := func(c *Candidate) { c.OfPost = true }
	for name, c := range map[string]struct {
		category   string
		people     []Candidate
		called     []PersonID
		outOfReach int
	}{
		"as many as lack, the nearest": {"abduction", []Candidate{onDuty("third", 7500, Officer), next, near, onDuty("vol", 10, Volunteer)}, []PersonID{"near", "next"}, 0},
		"not beyond the third ring":    {"abduction", []Candidate{far}, nil, 1},
		"but the responsible post":     {"abduction", []Candidate{with(far, ofPost)}, []PersonID{"far"}, 0},
		"only its police":              {"missing", []Candidate{with(onDuty("dog", 20_000, Volunteer, "dog"), ofPost)}, nil, 2},
		"on duty first":                {"emergency", []Candidate{with(near, func(c *Candidate) { c.Off = true }), next}, []PersonID{"next"}, 1},
		"quiet hours hold":             {"abduction", []Candidate{with(near, func(c *Candidate) { c.Resting = true })}, nil, 1},
		"not from another alarm":       {"abduction", []Candidate{with(near, func(c *Candidate) { c.Busy = true }), next}, []PersonID{"next"}, 0},
		"one person for two rows":      {"emergency", []Candidate{onDuty("both", 2000, Officer, "first_aid"), next}, []PersonID{"both"}, 0},
		"a fire":                       {"fire", []Candidate{onDuty("hose", 1200, Guard, "firefighting"), near, next}, []PersonID{"near", "hose"}, 1},
		"grade 2":                      {"missing", []Candidate{near, onDuty("dog", 5000, Volunteer, "dog")}, []PersonID{"near", "dog"}, 0},
		"police without a row":         {"violence", []Candidate{next, near, onDuty("aider", 10, Volunteer, "first_aid")}, []PersonID{"near"}, 0},
		"none below grade 2":           {"traffic", []Candidate{near}, nil, 0},
	} {
		t.Run(name, func(t *testing.T) {
			s := newStory(t)
			s.rules = shippedRules(t)
			s.raise(c.category)
			if got := s.callRunCard(0, c.people); !slices.Equal(got, c.called) {
				t.Errorf("called %v, want %v", got, c.called)
			}
			if got := s.rules.OutOfReach(s.now(), c.people); len(got) != c.outOfReach {
				t.Errorf("out of reach: %v, want %d rows", got, c.outOfReach)
			}
		})
	}
}

func TestARunCardCallsTheNextUpToTen(t *testing.T) {
	s := newStory(t)
	s.rules = shippedRules(t)
	s.raise("abduction")
	people := []Candidate{onDuty("officer", 1500, Officer)}
	for k := range 12 {
		people = append(people, onDuty(PersonID(fmt.Sprint(k)), float64(2000+100*k), Officer))
	}
	calls := func(age time.Duration, want ...PersonID) {
		t.Helper()
		if got := s.callRunCard(age, people); !slices.Equal(got, want) {
			t.Fatalf("called %v, want %v", got, want)
		}
	}
	s.tell(Forbidden, "village", "", &WaveCalled{Number: 2, Ring: 1000, To: []PersonID{"officer", "0"}})
	calls(0, "officer", "0")
	calls(CallAfter - 1)
	s.tell(Accepted, "post", "officer", &Responded{Step: KindDeclined})
	calls(0, "1")
	s.tell(Accepted, "post", "li", &Registered{}) // taking it stops no call
	calls(CallAfter, "2", "3")
	calls(CallAfter, "4", "5")
	calls(CallAfter, "6", "7")
	calls(CallAfter, "8")
	calls(time.Hour)
	s.tell(Forbidden, "post", "", &WaveCalled{Number: s.now().NextWave(), Ring: 1000, To: []PersonID{"9"}})
}

func TestAnUnconfirmedReportCallsNoNeighbourForItsRunCard(t *testing.T) {
	s := newStory(t)
	s.rules = shippedRules(t)
	s.raise("emergency")
	i := *s.now()
	i.Raised.Unconfirmed = true
	people := []Candidate{onDuty("nurse", 200, Volunteer, "first_aid"), onDuty("officer", 1500, Officer)}
	w, due := s.rules.DueRunCardCall(&i, PolicePost, nil, func() []Candidate { return people })
	if !due || !slices.Equal(w.To, []PersonID{"officer"}) || len(s.rules.OutOfReach(&i, people)) > 0 {
		t.Errorf("called %+v; out of reach: %v", w, s.rules.OutOfReach(&i, people))
	}
}

func TestAMergedReportKeepsItsRunCard(t *testing.T) {
	raised := func(category string) *Incident {
		s := newStory(t)
		s.rules = shippedRules(t)
		s.raise(category)
		return s.now()
	}
	i := *raised("emergency") // needs one officer
	i.MergedIncidents = []*Incident{raised("abduction"), raised("missing")}
	people := []Candidate{onDuty("a", 1500, Officer), onDuty("b", 1600, Officer), onDuty("c", 1700, Officer), onDuty("dog", 10, Volunteer, "dog")}
	w, due := shippedRules(t).DueRunCardCall(&i, PolicePost, nil, func() []Candidate { return people })
	if !due || !slices.Equal(w.To, []PersonID{"a", "b", "dog"}) {
		t.Errorf("called %+v", w)
	}
}
