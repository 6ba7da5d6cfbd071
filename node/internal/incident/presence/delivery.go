package presence

import (
	"cmp"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/wire"
	"hivemesh/node/api"
)

const (
	// deliveryTopic is the topic under which stations exchange delivery status.
	deliveryTopic = "roll"
	// rowsPerCast keeps one message within a frame.
	rowsPerCast = 200
	// deliveryResendEvery is how often rows are sent again for open alarms and for rows that changed within
	// deliveryResendFor: messages between stations may be lost.
	deliveryResendEvery = 15 * time.Second
	deliveryResendFor   = 4 * deliveryResendEvery
	// deliveryBacklogPerTick limits how many incidents are sent per tick to a desk that begins to watch, so that
	// alarms are not delayed.
	deliveryBacklogPerTick = 100
	// unreachedAfter is how long after a wave a person without any delivery counts as unreached. Connected devices
	// receive it within a second.
	unreachedAfter = 10 * time.Second
	// deliveryTTL is how long delivery status is kept after the alarm ended, for people who have not confirmed the
	// end.
	deliveryTTL = 24 * time.Hour
	// maxRowAge is the age beyond which a row comes from a wrong clock: no alarm stays open for so long.
	maxRowAge = 31 * 24 * time.Hour
	// maxRows limits what is accepted from one station about one incident: more people than live nearby.
	maxRows = 2000
)

// deliveryTracker knows, for each open incident, who was alerted and how far delivery came. It is soft state in
// memory for dispatchers: never recorded, never summed up per person.
type deliveryTracker struct {
	self    alerts.StationID
	looking atomic.Bool // a dispatcher at this station is watching

	mu        sync.Mutex
	incidents map[alerts.IncidentID]*incidentDelivery
	sentAt    time.Time       // when own rows were last sent again
	sentTo    map[string]bool // station processes that were watching last; a restarted one has lost the rows
}

// incidentDelivery is the delivery status of one incident.
type incidentDelivery struct {
	rows      map[alerts.StationID]map[deliveryKey]api.DeliveryUpdate
	changed   bool // own rows changed since they were sent
	backlog   bool // not yet sent to a desk that began to watch
	stale     bool // may differ from what was published
	stillOpen bool // the incident was found open, and has not changed since
	last      time.Time
	shown     api.DeliveryStatus
}

type deliveryKey struct {
	person   alerts.PersonID
	wave     int
	notifier string
}

// deliveryRow is one row as sent between stations; At in Unix milliseconds.
type deliveryRow struct {
	Person  string `cbor:"1,keyasint"`
	Wave    int    `cbor:"2,keyasint"`
	Rung    string `cbor:"3,keyasint"`
	At      int64  `cbor:"4,keyasint"`
	Carrier string `cbor:"5,keyasint,omitempty"`
	Reason  string `cbor:"6,keyasint,omitempty"`
}

// deliveryRows is one message with rows of one incident.
type deliveryRows struct {
	Incident string        `cbor:"1,keyasint"`
	Rows     []deliveryRow `cbor:"2,keyasint"`
}

func newDeliveryTracker(self alerts.StationID) *deliveryTracker {
	return &deliveryTracker{self: self, incidents: map[alerts.IncidentID]*incidentDelivery{}, sentTo: map[string]bool{}}
}

// update merges rows from one station. A row's state only advances: late and repeated rows change nothing.
func (r *deliveryTracker) update(in alerts.IncidentID, from alerts.StationID, rows []api.DeliveryUpdate) {
	r.mu.Lock()
	defer r.mu.Unlock()
	one := r.incidents[in]
	if one == nil {
		one = &incidentDelivery{rows: map[alerts.StationID]map[deliveryKey]api.DeliveryUpdate{}}
		r.incidents[in] = one
	}
	of := one.rows[from]
	if of == nil {
		of = map[deliveryKey]api.DeliveryUpdate{}
		one.rows[from] = of
	}
	for _, row := range rows {
		key := deliveryKey{row.Person, row.Wave, row.Notifier}
		had, known := of[key]
		if known && !advances(row, had) || !known && len(of) >= maxRows {
			continue
		}
		row.Opened = had.Opened || row.Rung == alerts.DeliveryOpened
		of[key] = row
		one.last, one.stale = time.Now(), true
		one.changed = one.changed || from == r.self
	}
}

// advances reports whether row comes after had. Why a telephone was not rung may change: first it waits, then enough are coming.
func advances(row, had api.DeliveryUpdate) bool {
	return row.Rung.Rank() > had.Rung.Rank() || row.Rung == had.Rung && row.Notifier != "" && row.Reason != had.Reason && !row.At.Before(had.At)
}

// incidentChanged marks the delivery status of a changed incident as stale: people may have answered or no longer be
// called.
func (r *deliveryTracker) incidentChanged(c api.Change) {
	if c.Incident == nil {
		return
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	if one := r.incidents[c.Incident.ID]; one != nil {
		one.stale, one.stillOpen = true, false
	}
}

// takeStale returns the incidents marked as stale and clears the marks.
func (r *deliveryTracker) takeStale() map[alerts.IncidentID]bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	out := map[alerts.IncidentID]bool{}
	for in, one := range r.incidents {
		if one.stale {
			out[in], one.stale = true, false
		}
	}
	return out
}

// delivered returns the incidents with any rows that want accepts, sorted. It may leave out open ones.
func (r *deliveryTracker) delivered(want func(alerts.IncidentID) bool) (out []alerts.IncidentID) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for in, one := range r.incidents {
		if !one.stillOpen && want(in) {
			out = append(out, in)
		}
	}
	slices.Sort(out)
	return out
}

// sentBy returns the other stations that report a wave as sent to a person by a notifier.
func (r *deliveryTracker) sentBy(in alerts.IncidentID, key deliveryKey) (out []alerts.StationID) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if one := r.incidents[in]; one != nil {
		for station, of := range one.rows {
			if station != r.self && wentOut(of[key]) {
				out = append(out, station)
			}
		}
	}
	return out
}

// wentOut reports whether a message was sent, or a number dialled.
func wentOut(row api.DeliveryUpdate) bool {
	sent := row.Rung == alerts.DeliverySent && row.Reason != api.BellFailed
	return sent || slices.Contains([]string{api.BellRinging, api.BellBusy, api.BellNoAnswer, api.BellWrongNumber}, row.Reason)
}

// rows returns all rows of an incident from all stations.
func (r *deliveryTracker) rows(in alerts.IncidentID) (out []api.DeliveryUpdate) {
	r.each(in, func(_ alerts.StationID, row api.DeliveryUpdate) { out = append(out, row) })
	return out
}

// each calls f, under the lock, with every row of an incident and the station that reported it.
func (r *deliveryTracker) each(in alerts.IncidentID, f func(alerts.StationID, api.DeliveryUpdate)) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if one := r.incidents[in]; one != nil {
		for station, of := range one.rows {
			for _, row := range of {
				f(station, row)
			}
		}
	}
}

// dueToSend returns own rows to send now: changed ones, from time to time those of recent or open alarms in case a
// message was lost, and step by step all of them when a desk begins to watch.
func (r *deliveryTracker) dueToSend(now time.Time, wanting []string, alarmOpen func(alerts.IncidentID) bool) map[alerts.IncidentID][]api.DeliveryUpdate {
	r.mu.Lock()
	defer r.mu.Unlock()
	begins := slices.ContainsFunc(wanting, func(s string) bool { return !r.sentTo[s] })
	clear(r.sentTo)
	for _, s := range wanting {
		r.sentTo[s] = true
	}
	again := begins || now.Sub(r.sentAt) >= deliveryResendEvery
	if again {
		r.sentAt = now
	}
	out, backlog := map[alerts.IncidentID][]api.DeliveryUpdate{}, 0
	for in, one := range r.incidents {
		one.backlog = one.backlog || begins
		switch {
		case one.changed, again && (now.Sub(one.last) < deliveryResendFor || alarmOpen(in)):
		case one.backlog && backlog < deliveryBacklogPerTick:
			backlog++
		default:
			continue
		}
		one.changed, one.backlog = false, false
		for _, row := range one.rows[r.self] {
			out[in] = append(out[in], row)
		}
	}
	return out
}

// forget drops the rows that are of no more use, and notes which incidents are open.
func (r *deliveryTracker) forget(header func(alerts.IncidentID) (alerts.IncidentHeader, bool)) {
	r.mu.Lock()
	defer r.mu.Unlock()
	now := time.Now()
	for in, one := range r.incidents {
		i, known := header(in)
		one.stillOpen = known && !i.Status.Closed()
		switch age := now.Sub(one.last); {
		case !known && age < unreachedAfter: // the incident may still arrive
		case known && i.Status != alerts.StatusArchived && (i.AlarmOpen || age < deliveryTTL):
		default:
			delete(r.incidents, in)
		}
	}
}

// updateShown stores the published status and reports whether it changed.
func (r *deliveryTracker) updateShown(in alerts.IncidentID, now api.DeliveryStatus) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	one := r.incidents[in]
	if one == nil {
		one = &incidentDelivery{rows: map[alerts.StationID]map[deliveryKey]api.DeliveryUpdate{}, last: time.Now()}
		r.incidents[in] = one
	}
	if one.shown.More == now.More && slices.EqualFunc(one.shown.People, now.People, api.DeliveryRow.Equal) {
		return false
	}
	one.shown = now
	return true
}

func encodeDelivery(in alerts.IncidentID, rows []api.DeliveryUpdate) (out [][]byte) {
	slices.SortFunc(rows, func(a, b api.DeliveryUpdate) int {
		return cmp.Or(cmp.Compare(a.Person, b.Person), cmp.Compare(a.Wave, b.Wave), cmp.Compare(a.Notifier, b.Notifier))
	})
	for part := range slices.Chunk(rows, rowsPerCast) {
		f := deliveryRows{Incident: string(in)}
		for _, row := range part {
			f.Rows = append(f.Rows, deliveryRow{string(row.Person), row.Wave, string(row.Rung), row.At.UnixMilli(), row.Notifier, row.Reason})
		}
		if b, err := wire.Canonical.Marshal(f); err == nil {
			out = append(out, b)
		}
	}
	return out
}

// decodeDelivery decodes a message of encodeDelivery. Errors wrap wire.ErrMalformed.
func decodeDelivery(b []byte) (alerts.IncidentID, []api.DeliveryUpdate, error) {
	var f deliveryRows
	if err := wire.Strict.Unmarshal(b, &f); err != nil {
		return "", nil, fmt.Errorf("%w: delivery status: %w", wire.ErrMalformed, err)
	}
	var rows []api.DeliveryUpdate
	for _, row := range f.Rows {
		c := api.DeliveryUpdate{
			Person: alerts.PersonID(row.Person), Wave: row.Wave, Rung: alerts.DeliveryStatus(row.Rung), At: time.UnixMilli(row.At).UTC(),
			Notifier: row.Carrier, Reason: row.Reason,
		}
		if c.Rung.Rank() == 0 || c.Person == "" || c.Wave < 1 {
			return "", nil, fmt.Errorf("%w: delivery status: invalid row", wire.ErrMalformed)
		}
		rows = append(rows, c)
	}
	return alerts.IncidentID(f.Incident), rows, nil
}
