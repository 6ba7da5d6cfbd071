package submit

import (
	"fmt"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/pending"
	"hivemesh/cluster/trust"
)

// HoldRestored marks the incidents of a restored cell that would call somebody, and returns them; see alerts.Incident.HoldMarks.
// The station does not run yet. The marks are pending when it starts, so they hold before it has a leader. marks are those of warnings.
func HoldRestored(id *trust.Identity, rules *alerts.Rules, s *alerts.State, set *pending.Set, marks []alerts.Event) (held []*alerts.Incident, err error) {
	now := time.Now()
	for _, i := range openIncidents(rules, s, set.List(s.Cell), now) {
		if own := i.HoldMarks(now); len(own) > 0 {
			held, marks = append(held, i), append(marks, own...)
		}
	}
	for _, e := range marks {
		e.Station, e.At = id.Station, now.UTC()
		if e, err = id.Sign(e); err == nil {
			kept, _ := set.Put(e)
			err = <-kept
		}
		if err != nil {
			return nil, fmt.Errorf("hold what was open: %w", err)
		}
	}
	return held, nil
}

// openIncidents returns a cell's open incidents with their pending events and merged incidents. The registers are not loaded,
// so a pending event is taken to be allowed: the station that made it has checked that.
func openIncidents(rules *alerts.Rules, s *alerts.State, events []alerts.Event, now time.Time) (out []*alerts.Incident) {
	allowed := func(e alerts.Event) alerts.ActorContext {
		roles := rules.MoveOf(e.Kind).By
		return alerts.ActorContext{Roles: roles, AssigneeRoles: rules.MoveOf(alerts.KindAccepted).By, Kind: alerts.PolicePost}
	}
	ids, eventsOf := s.IDs(), map[alerts.IncidentID][]alerts.Event{}
	for _, e := range events {
		if eventsOf[e.Incident] == nil && !s.Contains(e.Incident) && !alerts.InDirectory(e.Kind) {
			ids = append(ids, e.Incident)
		}
		eventsOf[e.Incident] = append(eventsOf[e.Incident], e)
	}
	byID, merges := map[alerts.IncidentID]*alerts.Incident{}, alerts.Merges{}
	for _, id := range ids {
		switch i := rules.View(s, id, eventsOf[id], allowed, now); {
		case i == nil:
		case i.MergedInto != "":
			byID[id], merges[i.MergedInto] = i, append(merges[i.MergedInto], id)
		case !i.Status.Closed():
			out = append(out, i)
		}
	}
	for k, i := range out {
		var merged []*alerts.Incident
		for _, id := range merges.Into(i.ID) {
			merged = append(merged, byID[id])
		}
		out[k] = i.WithMerged(merged)
	}
	return out
}
