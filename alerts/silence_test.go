package alerts

import (
	"slices"
	"strings"
	"testing"
)

// silentStory has rules with the shipped categories for silent stations.
func silentStory(t *testing.T) (*story, *Raised) {
	s := newStory(t)
	s.rules.Categories[categoryFacility], s.rules.Categories[categoryOther] = s.rules.Categories["hazard"], s.rules.Categories["hazard"]
	at := scene
	return s, s.rules.SilentStation("东村站", Place{Point: &at}, true)
}

func TestOnlyAPostRaisesAndCancelsASilence(t *testing.T) {
	s, body := silentStory(t)
	s.tell(Forbidden, "village", "", body)
	alarm := *body
	alarm.Ring = 1000
	s.tell(Forbidden, "post", "", &alarm)
	s.tell(Accepted, "post", "", body)
	s.tell(Forbidden, "village", "", SilenceOver())
	s.tell(Accepted, "post", "", SilenceOver())
}

// A person may give any source.
func TestAPostDoesNotCancelWhatAPersonRaised(t *testing.T) {
	s, body := silentStory(t)
	s.tell(Accepted, "post", "li", body)
	s.tell(Forbidden, "post", "", SilenceOver())
}

func TestASilenceFitsTheRulesInForce(t *testing.T) {
	s, body := silentStory(t)
	loud := s.rules.Categories[categoryFacility]
	loud.Rings = []float64{1000}
	s.rules.Categories[categoryFacility] = loud
	if b := s.rules.SilentStation("东村站", body.Place, true); body.Category != categoryFacility || b.Category != categoryOther {
		t.Errorf("category %s, and %s once that has an alarm", body.Category, b.Category)
	}
	all := s.rules.Outage(slices.Repeat([]string{strings.Repeat("村", 40)}, MaxStations), body.Place)
	if e := s.event("post", "", all); e.Check() != nil {
		t.Errorf("an outage of all: %v", e.Check())
	}
	delete(s.rules.Categories, categoryOther)
	if b := s.rules.SilentStation("东村站", body.Place, true); b != nil {
		t.Errorf("without a category: %+v", b)
	}
}
