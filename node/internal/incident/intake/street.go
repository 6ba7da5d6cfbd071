package intake

import (
	"context"
	"strings"

	"hivemesh/alerts"
)

// addStreet adds to an incident the street of its report, as raised or corrected, if it has one. clientID is that of the report
// or the correction. Without the event the village is asked as usual, so a failure is no error. It is not for
// a sealed or silent incident: the event names the street, and its informants without the reporter.
func (in Intake) addStreet(ctx context.Context, to alerts.IncidentID, clientID string, reporter alerts.PersonID, b alerts.Raised) {
	found := in.station.Rules().FindStreet(in.station.Territory(), b.Category, b.Place, reporter, in.station.People)
	if found != nil && in.station.Understands(alerts.FormatAffairs) {
		_ = in.add(ctx, alerts.Subject{}, to, clientID+"/street", found)
	}
}

// gridOfStreet returns the grid of the street whose name is the first word of a place, as a screen's buttons write it, in the
// village of the grid home; empty: none. Another village may be called like that street.
func gridOfStreet(t *alerts.Territory, words, home string) string {
	first, _, _ := strings.Cut(words, " ")
	if first == "" {
		return ""
	}
	if s := t.StreetCalled(t.Area(home), first); s != nil && t.Area(s.Parent).Kind == alerts.AreaGrid {
		return s.Parent
	}
	return ""
}
