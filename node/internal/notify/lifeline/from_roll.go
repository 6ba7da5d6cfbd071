package lifeline

import (
	"context"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/incident/intake"
)

// RaiseCall raises a text or call that a desk has picked on a warning's roll. It is a request for help: a missed call could wait
// for hours.
func (l *Line) RaiseCall(ctx context.Context, by alerts.PersonID, clientID string, r intake.Report) (api.Submitted, error) {
	r.Category = l.category(askedCategories, true)
	return l.intake.Raise(ctx, l.subject(by), clientID, r)
}
