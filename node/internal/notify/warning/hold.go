package warning

import (
	"time"

	"hivemesh/alerts"
)

// A county that goes on from a backup does not know whether the warnings in it were ended. The restore marks the version that is
// open, as it marks incidents (see alerts.Incident.HoldMarks), and that version calls nobody. Any later version is a desk's decision.
//
// The mark is a try of nobody, which older stations accept and pass over. Its round is the version that it holds.

const holdMark alerts.PersonID = "station:restored"

// HoldMarks returns one event, not yet signed, for each warning that is open in a restored cell.
func HoldMarks(s *alerts.State, pending []alerts.Event, now time.Time) (out []alerts.Event) {
	byID := map[alerts.Hash]alerts.Event{}
	for _, e := range pending {
		if alerts.WarningOf(e.Body) != "" {
			byID[e.ID] = e
		}
	}
	for id, events := range group(s.Directory(), byID) {
		if b := (book{versions: foldVersions(events)}); b.WarningSet != nil && b.open(now) {
			mark := alerts.WarningTry{Person: holdMark, Way: byDesk, Number: 1, Result: string(noWay)}
			body := &alerts.WarningTried{Warning: id, Round: b.Version, Tries: []alerts.WarningTry{mark}}
			out = append(out, alerts.Event{Cell: s.Cell, Incident: alerts.DirectoryID, Prev: b.pending[b.Version], Kind: body.Kind(), Body: body})
		}
	}
	return out
}
