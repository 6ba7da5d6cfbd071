package node

import (
	"fmt"
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/internal/backup"
	"hivemesh/node/internal/config"
)

// holdOpen marks every incident that would call somebody, and reports it; see alerts.Incident.HoldMarks. The marks are pending
// when the station first starts, so they hold before it has a leader. Only those of a post or centre count.
func (r *restorer) holdOpen() error {
	if !r.id.Kind.Trusted() {
		return nil
	}
	rules, err := config.ParseRules(r.head.Rules, true)
	if err != nil {
		return fmt.Errorf("the rules in the snapshot: %w", err)
	}
	now := time.Now()
	for _, c := range r.cells {
		var open []*alerts.Incident
		c.Read(func(s *alerts.State) { open = openIncidents(rules, s, r.set.List(s.Cell), now) })
		for _, i := range open {
			if err := r.hold(rules, i, now); err != nil {
				return fmt.Errorf("hold incident %s: %w", i.ID, err)
			}
		}
	}
	slices.SortStableFunc(r.report.Held, func(a, b HeldIncident) int { return a.RaisedAt.Compare(b.RaisedAt) })
	return nil
}

func (r *restorer) hold(rules *alerts.Rules, i *alerts.Incident, now time.Time) error {
	marks := i.HoldMarks(now)
	for _, e := range marks {
		e.Station, e.At = r.id.Station, now.UTC()
		e, err := r.id.Sign(e)
		if err != nil {
			return err
		}
		kept, _ := r.set.Put(e)
		if err := <-kept; err != nil {
			return err
		}
	}
	listed := slices.ContainsFunc(r.report.Held, func(h HeldIncident) bool { return h.Incident == i.ID }) // two cells have one that migrates
	if len(marks) > 0 && !listed {
		r.report.Held = append(r.report.Held, backup.NewHeld(rules, i))
	}
	return nil
}

// openIncidents returns a cell's open incidents with their pending events and merged incidents. The registers are not loaded,
// so a pending event is taken to be allowed: the station that made it has checked that.
func openIncidents(rules *alerts.Rules, s *alerts.State, pending []alerts.Event, now time.Time) (out []*alerts.Incident) {
	allowed := func(e alerts.Event) alerts.ActorContext {
		roles := rules.MoveOf(e.Kind).By
		return alerts.ActorContext{Roles: roles, AssigneeRoles: rules.MoveOf(alerts.KindAccepted).By, Kind: alerts.PolicePost}
	}
	ids, eventsOf := s.IDs(), map[alerts.IncidentID][]alerts.Event{}
	for _, e := range pending {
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
