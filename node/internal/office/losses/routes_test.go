package losses

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"hivemesh/alerts"
)

func TestARouteSaysWhatItTakesAway(t *testing.T) {
	wages := alerts.Route{To: "power", Question: "about", Answer: "wages"}
	for _, c := range []struct {
		name, category string
		before, after  []alerts.Route
		want           []string
	}{
		{"an answer", "dispute", nil, []alerts.Route{wages}, []string{"category dispute.refers.about.wages", "category dispute.waiting.power #3"}},
		{"no village, and nobody there", "spare", nil, []alerts.Route{{To: "court"}}, []string{"orphaned spare.refers.court"}},
		{"what a department has already", "lamp", nil, []alerts.Route{{To: "power"}}, nil},
		{"other instructions", "spare", []alerts.Route{{To: "court"}}, []alerts.Route{{To: "court", Instructions: "快办"}}, nil},
		{"removed", "dispute", []alerts.Route{wages}, nil, nil},
	} {
		county, next := testCounty(), testRules()
		waiting := incident(3, "dispute", "a")
		waiting.GuidedAnswers = map[string]string{"about": "wages", "blows": "no"}
		county.Incidents = append(county.Incidents, waiting)
		editCategory(county.Rules, c.category, func(to *alerts.Category) { to.Refers = c.before })
		editCategory(next, c.category, func(to *alerts.Category) { to.Refers = c.after })
		if diff := cmp.Diff(c.want, summary(t, OfRules(county, next))); diff != "" {
			t.Errorf("%s (-want +got)\n%s", c.name, diff)
		}
	}
}
