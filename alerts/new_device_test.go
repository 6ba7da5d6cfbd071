package alerts

import (
	"testing"
	"time"
)

func TestWhatANewDeviceIsShown(t *testing.T) {
	r, letIn := testRules(), time.Date(2026, 3, 1, 15, 0, 0, 0, time.UTC)
	report := func(by PersonID, category string, after time.Duration) *Incident {
		return &Incident{RaisedBy: by, RaisedAt: letIn.Add(after), Raised: Raised{Category: category}}
	}
	earlier, silent, wrongClock := report("she", "domestic", -time.Hour), report("she", "abduction", -time.Hour), report("she", "domestic", time.Hour)
	silent.Raised.Silent = true
	wrongClock.Log = make([]Line, 1)
	wrongClock.Log[0].At = letIn.Add(-time.Hour)
	with := func(i, merged *Incident) *Incident { return i.WithMerged([]*Incident{merged}) }
	for name, c := range map[string]struct {
		i    *Incident
		role Role
		kept bool
	}{
		"earlier and sealed":            {earlier, Volunteer, true},
		"earlier and silent":            {silent, Volunteer, true},
		"earlier by the leader's clock": {wrongClock, Volunteer, true},
		"earlier and open":              {report("she", "abduction", -time.Hour), Volunteer, false},
		"made since":                    {report("she", "domestic", 0), Volunteer, false},
		"merged into a neighbour's":     {with(report("he", "abduction", time.Hour), silent), Volunteer, true},
		"merged into one made since":    {with(report("she", "domestic", time.Hour), earlier), Volunteer, false},
		"somebody else's":               {report("he", "domestic", -time.Hour), Volunteer, false},
		"a call that she took":          {earlier, Dispatcher, false},
	} {
		if got := r.KeptFromDevice(Subject{Person: "she", Roles: []Role{c.role}, LetIn: letIn}, c.i); got != c.kept {
			t.Errorf("%s: kept from the device: %v", name, got)
		}
	}
}
