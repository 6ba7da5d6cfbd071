package live

import (
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// WithholdFor is how long the first state of a new alarm waits for its record, which takes some milliseconds on fibre and
// some tens on mobile links. Every socket is spared one frame, and one write. The alarm itself never waits.
const WithholdFor = 100 * time.Millisecond

// withheld are new incidents whose alarms were sent and whose state was not. Nothing of them is recorded, so cursors may
// pass them: a client that resumes is sent all provisional incidents.
type withheld struct {
	incidents map[alerts.IncidentID]*alerts.Incident
	order     []withheldUntil              // oldest first; also those whose state was sent since
	cursors   map[alerts.CellID]api.Cursor // of the latest change that was taken from the inbox
	timer     *time.Timer                  // fires when the first of order is due, or before
}

type withheldUntil struct {
	in    alerts.IncidentID
	until time.Time
}

func newWithheld() withheld {
	w := withheld{incidents: map[alerts.IncidentID]*alerts.Incident{}, cursors: map[alerts.CellID]api.Cursor{}, timer: time.NewTimer(WithholdFor)}
	w.timer.Stop()
	return w
}

// withholdLocked moves new alarms from changes to early, and adds those to changes whose record has not come in time.
func (h *Hub) withholdLocked(changes []api.Change, early []*alerts.Incident) ([]api.Change, []*alerts.Incident) {
	w, now, send := &h.withheld, time.Now(), changes[:0]
	for _, c := range changes {
		i := c.Incident
		w.cursors[i.Cell] = c.Cursor
		delete(w.incidents, i.ID)
		if h.openIncidents[i.ID] != nil || !i.AlarmOpen() || len(i.Log) != 1 || !i.Provisional() {
			send = append(send, c)
			continue
		}
		w.incidents[i.ID], w.order = i, append(w.order, withheldUntil{i.ID, now.Add(WithholdFor)})
		early = append(early, i)
	}
	return append(send, w.takeDue(now)...), early
}

// takeDue returns the changes that have waited long enough, and sets the timer for the next.
func (w *withheld) takeDue(now time.Time) (due []api.Change) {
	for ; len(w.order) > 0; w.order = w.order[1:] {
		first := w.order[0]
		i := w.incidents[first.in]
		if i != nil && now.Before(first.until) {
			w.timer.Reset(first.until.Sub(now))
			return due
		}
		if i != nil {
			due = append(due, api.Change{Incident: i, Cursor: w.cursors[i.Cell]})
			delete(w.incidents, first.in)
		}
	}
	w.timer.Stop()
	return due
}
