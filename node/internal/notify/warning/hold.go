package warning

import (
	"time"

	"hivemesh/alerts"
)

// holdMark is the person of a try that holds a version, which the try names as its round. A county that goes on from a backup does
// not know whether its warnings were ended, so a marked version calls nobody; any later one is a desk's decision. Older stations
// accept the mark and pass it over, as they do those of alerts.Incident.HoldMarks.
const holdMark alerts.PersonID = "station:restored"

// HoldMarks returns one event, not yet signed, for each warning that is open in a restored cell.
func HoldMarks(s *alerts.State, pending []alerts.Event, now time.Time) (out []alerts.Event) {
	byID := map[alerts.Hash]alerts.Event{}
	for _, e := range pending {
		byID[e.ID] = e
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
