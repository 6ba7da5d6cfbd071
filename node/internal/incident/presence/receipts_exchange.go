package presence

import (
	"fmt"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// ReportReceipts sets the number of devices that a wave has reached at this station, and tells those who need it.
func (t *Tracker) ReportReceipts(in alerts.IncidentID, wave int, c api.Counts) {
	k := waveKey{in, wave}
	i, ok := t.view.Shown(in)
	total, changed := t.receipts.update(k, t.self.Station, c, i)
	if !changed {
		return
	}
	t.view.QueueChange(api.Change{ReceiptsOf: in, Wave: wave, Counts: total})
	if !ok {
		return
	}
	b, err := t.receipts.encode(k)
	if err != nil {
		return // cannot happen: numbers and strings always encode
	}
	t.peer.Cast(alerts.PriorityStatistic, fmt.Sprintf("%s/%s/%d", receiptsTopic, in, wave), b, t.receiptSubscribers(i)...)
}

// receiptSubscribers returns the other stations that need an incident's receipts: the raising one, the leader, and
// those where a dispatcher is watching.
func (t *Tracker) receiptSubscribers(i *alerts.Incident) []alerts.StationID {
	to := map[alerts.StationID]bool{i.Station: true, i.Home(): true, t.county.Leader(i.Cell): true}
	for _, m := range t.peer.Members() {
		if m.WantsPositions {
			to[m.Station] = true
		}
	}
	delete(to, t.self.Station)
	delete(to, "")
	out := make([]alerts.StationID, 0, len(to))
	for s := range to {
		out = append(out, s)
	}
	return out
}

// Receipts returns the sums of a wave over all stations.
func (t *Tracker) Receipts(in alerts.IncidentID, wave int) api.Counts {
	i, _ := t.view.Shown(in)
	return t.receipts.total(waveKey{in, wave}, i)
}

func (t *Tracker) receiveReceipts(_ string, from alerts.StationID, b []byte) {
	k, c, err := decodeReceipts(b)
	if err != nil {
		return
	}
	i, _ := t.view.Shown(k.incident)
	if total, changed := t.receipts.update(k, from, c, i); changed {
		t.view.QueueChange(api.Change{ReceiptsOf: k.incident, Wave: k.wave, Counts: total})
	}
}

// DueReceipts yields this station's counts that are to be recorded now, each once, by incident.
func (t *Tracker) DueReceipts(yield func(alerts.IncidentID, *alerts.Receipts) bool) {
	ended := func(id alerts.IncidentID) bool {
		i, ok := t.view.Header(id)
		return ok && !i.AlarmOpen
	}
	for _, due := range t.receipts.dueForRecord(ended) {
		if !yield(due.incident, &alerts.Receipts{Wave: due.wave, Sent: due.n.Sent, Reached: due.n.Reached, Opened: due.n.Opened, Released: due.n.Released}) {
			return
		}
	}
}

// forgetEvery is how often, in ticks, old receipts are dropped.
const forgetEvery = 600

func (t *Tracker) forgetReceipts() {
	t.receipts.forget(func(id alerts.IncidentID) (bool, *alerts.Incident) {
		b, ok := t.view.Header(id)
		if !ok || !b.Status.Closed() {
			return ok, nil
		}
		i, _ := t.view.Shown(id)
		return true, i
	})
}
