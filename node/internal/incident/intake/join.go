package intake

import (
	"context"

	"hivemesh/alerts"
)

// A second call about an open alarm becomes an incident without an alarm, which is merged at once. So nobody is called twice,
// the caller has a follow-up and a verdict like any merged reporter, and the desk can undo a mistake.

// mayJoin reports whether the alarm of into, which may be nil, can stand for the one that the report would raise.
func (in Intake) mayJoin(a alert, into *alerts.Incident) bool {
	if into == nil || !into.AlarmOpen() || into.Hold() != nil {
		return false
	}
	rules := in.station.Rules()
	policeOnly := rules.Sealed(into) || rules.CategoryOf(into).WakesPoliceOnly()
	silencesVillage := policeOnly && a.raised.Ring > 0 && !rules.Categories[a.raised.Category].WakesPoliceOnly()
	return !silencesVillage && rules.May(a.by, alerts.Action(alerts.KindMerged), into) == nil
}

// join merges a report. If that is refused, the report gets the alarm that was left out, with a ring of so many metres.
func (in Intake) join(ctx context.Context, by alerts.Subject, report, into alerts.IncidentID, clientID string, ring float64) error {
	err := in.add(ctx, by, report, clientID+"/merged", &alerts.Merged{Into: into})
	if err == nil || ring == 0 {
		return nil
	}
	return in.add(ctx, by, report, clientID+"/wave", &alerts.WaveCalled{Number: 2, Ring: ring}) // wave 1 is always the report itself
}
