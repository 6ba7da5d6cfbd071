package presence

import (
	"cmp"
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

const (
	// outcomeUnknown replaces a step whose end no station is going to report. The value is part of the API.
	outcomeUnknown = "unknown"
	// longestRing is longer than any telephone rings, plus the time to resend a lost row.
	longestRing = 90 * time.Second
)

// rowsForDesk is Deliveries with the calls and messages that went out for merged incidents: an answer to one of those counts for i.
func (t *Tracker) rowsForDesk(i *alerts.Incident, alive map[alerts.StationID]bool) []api.DeliveryUpdate {
	rows := t.believableRows(i.ID, alive)
	for _, m := range i.MergedIncidents {
		for _, row := range t.believableRows(m.ID, alive) {
			if row.Notifier != "" && wentOut(row) {
				row.Wave = waveAt(i, row.At)
				rows = append(rows, row)
			}
		}
	}
	return rows
}

// believableRows is Deliveries, in which nothing goes on ringing or waiting at a station that has fallen silent.
func (t *Tracker) believableRows(in alerts.IncidentID, alive map[alerts.StationID]bool) (rows []api.DeliveryUpdate) {
	t.deliveries.each(in, func(from alerts.StationID, row api.DeliveryUpdate) {
		rings := row.Reason == api.BellRinging
		abandoned := !alive[from] && (rings || row.Reason == api.BellWaiting)
		if abandoned || rings && time.Since(row.At) > longestRing {
			row.Reason = outcomeUnknown
		}
		rows = append(rows, row)
	})
	return t.inAgreedTime(rows)
}

// waveAt returns the number of an incident's latest wave at a time, and 1 before its first.
func waveAt(i *alerts.Incident, at time.Time) int {
	number := 1
	for _, w := range i.Waves {
		if !w.At.IsZero() && !w.At.After(at) {
			number = max(number, w.Number)
		}
	}
	return number
}

// notTried reports whether a row only says why a telephone was not rung. That is shown among the person's bell steps.
func notTried(row api.DeliveryUpdate) bool {
	return row.Notifier != "" && row.Rung == alerts.DeliveryUnreachable && row.Reason != api.BellFailed
}

// bellSteps returns what became of each way to ring each person. One station's success outweighs another's reason.
func bellSteps(rows []api.DeliveryUpdate) map[alerts.PersonID]api.BellSteps {
	rows = slices.DeleteFunc(slices.Clone(rows), func(r api.DeliveryUpdate) bool { return r.Notifier == "" })
	slices.SortFunc(rows, func(a, b api.DeliveryUpdate) int {
		return cmp.Or(cmp.Compare(a.Wave, b.Wave), cmp.Compare(a.Rung.Rank(), b.Rung.Rank()), a.At.Compare(b.At), cmp.Compare(a.Reason, b.Reason))
	})
	out := map[alerts.PersonID]api.BellSteps{}
	for _, row := range rows {
		steps, state := out[row.Person], cmp.Or(row.Reason, string(row.Rung))
		switch row.Notifier {
		case api.ByPush:
			steps.Push = state
		case api.BySMS:
			steps.SMS = state
		case api.ByCall:
			steps.Call = state
		case api.ByWebhook:
			steps.Webhook = state
		}
		out[row.Person] = steps
	}
	return out
}
