package promises

import (
	"fmt"
	"slices"
	"time"

	"hivemesh/alerts"
)

// skills are those of the county's people. Nobody has a dog.
var skills = map[alerts.PersonID][]string{"volunteer": {"first_aid"}, "guard": {"firefighting"}, "lower_worker": {"first_aid"}}

// candidates has everybody at home. The villages are further apart than a third ring, and the post serves the east.
func (c *county) candidates(slot int) (out []alerts.Candidate) {
	busy := alerts.BusyOnAlarms(slices.DeleteFunc(c.raised(), func(i *alerts.Incident) bool { return i == c.views[slot] }))
	for _, who := range c.present() {
		listener := alerts.Listener{Subject: who, At: new(points[string(who.Home)]), Skills: skills[who.Person], Duty: true}
		out = append(out, alerts.Candidate{Listener: listener, Bell: true, Busy: busy[who.Person], OfPost: c.township[c.reports[slot].village] == "east"})
	}
	return out
}

// raised returns the views that there are.
func (c *county) raised() []*alerts.Incident {
	return slices.DeleteFunc(slices.Clone(c.views[:]), func(i *alerts.Incident) bool { return i == nil })
}

func (c *county) dueRunCardCall(slot int) (*alerts.WaveCalled, bool) {
	justNow := func(alerts.Hash) time.Duration { return 0 }
	return c.rules.DueRunCardCall(c.views[slot], alerts.PolicePost, justNow, func() []alerts.Candidate { return c.candidates(slot) })
}

// rightPeopleCalled checks that for each unmet row of a run card somebody's telephone rings by name, or the desk reads that
// nobody is in reach. A dispatcher may take the calls over, and neighbours wait until a report is confirmed.
func (c *county) rightPeopleCalled(slot int) error {
	i := c.views[slot]
	if !i.AlarmOpen() || i.Grade > alerts.Grade2 || i.Acked != nil {
		return nil
	}
	people := c.candidates(slot)
	for _, row := range c.rules.Categories[i.Raised.Category].Needs[i.Grade] {
		coming, rung := 0, false
		for _, p := range people {
			if !p.Has(row.Roles...) && !slices.ContainsFunc(p.Skills, func(s string) bool { return slices.Contains(row.Skills, s) }) {
				continue
			}
			if i.Answers[p.Person].Coming() {
				coming++
			}
			summons, _ := c.rules.SummonsFor(i, p.Listener, c.now)
			rung = rung || summons.ByName || summons.Support
		}
		said := slices.ContainsFunc(c.rules.OutOfReach(i, people), func(n alerts.Need) bool {
			return slices.Equal(n.Roles, row.Roles) && slices.Equal(n.Skills, row.Skills)
		})
		waits := i.Unconfirmed() && len(row.Roles) == 0
		if coming < row.Count && !(rung || said || waits) {
			return fmt.Errorf("nobody is called for %v%v", row.Roles, row.Skills)
		}
	}
	return nil
}
