package losses

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"hivemesh/alerts"
)

func TestARaiseSaysWhatItChanges(t *testing.T) {
	toDesk, toRed := alerts.Raise{Question: "blows", Answer: "yes"}, alerts.Raise{Question: "blows", Answer: "yes", Grade: alerts.Grade1}
	for _, c := range []struct {
		name          string
		before, after []alerts.Raise
		want          []string
	}{
		{"a new row", nil, []alerts.Raise{toRed}, []string{"category dispute.raises #3"}},
		{"the same row", []alerts.Raise{toRed}, []alerts.Raise{toRed}, nil},
		{"it only sounds at the desk", []alerts.Raise{toRed}, []alerts.Raise{toDesk}, []string{"category dispute.raises.blows.yes"}},
	} {
		county, next := testCounty(), testRules()
		answered := incident(3, "dispute", "a")
		answered.Grade, answered.GuidedAnswers = alerts.Grade4, map[string]string{"blows": "yes"}
		asked := alerts.Event{ID: alerts.Hash{1}, Kind: alerts.KindAsked, Body: &alerts.Asked{Answers: answered.GuidedAnswers}}
		answered.Log = []alerts.Line{{Entry: alerts.Entry{Event: asked, Verdict: alerts.Verdict{Code: alerts.Accepted}}}}
		county.Incidents = []*alerts.Incident{answered}
		editCategory(county.Rules, "dispute", func(to *alerts.Category) { to.Raises = c.before })
		editCategory(next, "dispute", func(to *alerts.Category) { to.Raises = c.after })
		if diff := cmp.Diff(c.want, summary(t, OfRules(county, next))); diff != "" {
			t.Errorf("%s (-want +got)\n%s", c.name, diff)
		}
	}
}
