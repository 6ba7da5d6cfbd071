package readlog

import (
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
)

// gatherListed is how long sealed incidents that stood in somebody's list wait for others, to share an event. A station that loses
// power loses as much of it.
const gatherListed = 15 * time.Minute

// listReads gathers who had which sealed incidents in lists and on live screens. Each is recorded once a day and person.
type listReads struct {
	mu      sync.Mutex
	day     string
	noted   map[alerts.PersonID]map[alerts.IncidentID]bool // today
	waiting map[alerts.PersonID][]alerts.IncidentID        // to be recorded
	timer   *time.Timer                                    // records them; nil: nothing waits
}

// NoteListed notes that sealed incidents stood in somebody's list. It never blocks.
func (l *Log) NoteListed(by alerts.PersonID, list ...alerts.IncidentID) {
	r := &l.listReads
	r.mu.Lock()
	defer r.mu.Unlock()
	if by == "" || len(list) == 0 {
		return
	}
	if today := l.peer.Now().In(alerts.ChinaTime).Format(time.DateOnly); r.day != today {
		r.day, r.noted = today, map[alerts.PersonID]map[alerts.IncidentID]bool{}
	}
	if r.noted[by] == nil {
		r.noted[by] = map[alerts.IncidentID]bool{}
	}
	for _, in := range list {
		if r.noted[by][in] {
			continue
		}
		r.noted[by][in] = true
		if r.waiting == nil {
			r.waiting = map[alerts.PersonID][]alerts.IncidentID{}
		}
		r.waiting[by] = append(r.waiting[by], in)
		if r.timer == nil {
			r.timer = time.AfterFunc(gatherListed, l.recordListed)
		}
	}
}

// recordListed records what waits.
func (l *Log) recordListed() {
	r := &l.listReads
	r.mu.Lock()
	waiting := r.waiting
	r.waiting, r.timer = nil, nil
	r.mu.Unlock()
	if !l.county.Understands(alerts.FormatShiftTexts) {
		return // they could not judge the event
	}
	for _, b := range listsRead(waiting) {
		e := alerts.Event{Cell: l.peer.HomeCell(), Incident: alerts.DirectoryID, Kind: b.Kind(), Body: b}
		if err := l.door.MakeAndWait(context.Background(), e); err != nil {
			l.log.Error("who had sealed incidents in lists was not recorded", zap.Int("people", len(b.Readers)), zap.Error(err))
		}
	}
}

// listsRead puts what people were shown into as few events as hold it.
func listsRead(waiting map[alerts.PersonID][]alerts.IncidentID) (out []*alerts.ListsRead) {
	room := 0
	for _, p := range slices.Sorted(maps.Keys(waiting)) {
		for list := waiting[p]; len(list) > 0; {
			if room == 0 {
				out, room = append(out, &alerts.ListsRead{}), alerts.MaxListed
			}
			now := min(room, len(list))
			last := out[len(out)-1]
			last.Readers = append(last.Readers, alerts.ListReader{Person: p, Incidents: list[:now]})
			list, room = list[now:], room-now
		}
	}
	return out
}

// Close records what waits before the station ends.
func (l *Log) Close() error {
	r := &l.listReads
	r.mu.Lock()
	waits := r.timer != nil && r.timer.Stop()
	r.mu.Unlock()
	if waits {
		l.recordListed()
	}
	return nil
}
