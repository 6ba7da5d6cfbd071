package lifeline

import (
	"context"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/incident/intake"
)

// RaiseCall raises a missed call for a text or call that a desk has read on a warning's roll. It chooses the report's category.
func (l *Line) RaiseCall(ctx context.Context, by alerts.PersonID, clientID string, r intake.Report) (api.Submitted, error) {
	r.Category = l.category(missedCategories, false)
	return l.intake.Raise(ctx, l.subject(by), clientID, r)
}
