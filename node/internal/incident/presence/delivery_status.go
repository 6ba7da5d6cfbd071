package presence

import (
	"cmp"
	"fmt"
	"iter"
	"math"
	"slices"
	"sync"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

const (
	// deliveryRefreshTicks is how often, in ticks, the status of open alarms is computed again: people may become
	// unreachable without an event. Old rows are dropped as often.
	deliveryRefreshTicks = 5
	// maxDeliveryRows limits the people listed for an incident, the nearest first.
	maxDeliveryRows = 300
)

// Why a person was not reached. The values are part of the API.
const (
	notConnected  = "not_connected"  // none of the person's devices is connected, or he is off duty
	stationSilent = "station_silent" // the person's station is down
)

// ReportDelivery adds how far waves got with people at this station.
func (t *Tracker) ReportDelivery(in alerts.IncidentID, rows []api.DeliveryUpdate) {
	t.deliveries.update(in, t.self.Station, rows)
}

func (t *Tracker) receiveDelivery(_ string, from alerts.StationID, b []byte) {
	in, rows, err := decodeDelivery(b)
	if err != nil {
		return
	}
	for k := range rows {
		rows[k].At = t.clock.Local(rows[k].At)
		if age := time.Since(rows[k].At); age < -maxAhead || age > maxRowAge { // earlier releases send their machine's time
			rows[k].At = time.Now()
		}
	}
	t.deliveries.update(in, from, rows)
}

// inAgreedTime converts the times of rows in place.
func (t *Tracker) inAgreedTime(rows []api.DeliveryUpdate) []api.DeliveryUpdate {
	for k := range rows {
		rows[k].At = t.clock.At(rows[k].At)
	}
	return rows
}

// Deliveries returns all that stations have reported of an incident's waves, in no order, with agreed times.
func (t *Tracker) Deliveries(in alerts.IncidentID) []api.DeliveryUpdate {
	return t.inAgreedTime(t.deliveries.rows(in))
}

// SentElsewhere reports whether another station, which is up and so can take the answer, has sent a person a wave by a notifier.
func (t *Tracker) SentElsewhere(in alerts.IncidentID, who alerts.PersonID, wave int, notifier string) bool {
	return slices.ContainsFunc(t.deliveries.sentBy(in, deliveryKey{who, wave, notifier}), t.county.Alive)
}

// EndedTests returns the communication tests that are over and of which any delivery is known, sorted.
func (t *Tracker) EndedTests() []alerts.IncidentID {
	categories := t.county.Rules().Categories
	return t.deliveries.delivered(func(in alerts.IncidentID) bool {
		h, _ := t.view.Header(in)
		return h.Status.Closed() && categories[h.Category].Test
	})
}

// updateDeliveries sends delivery status to the stations that watch, publishes it here, and drops old entries.
func (t *Tracker) updateDeliveries() {
	t.shareDeliveries()
	if t.ticks%deliveryRefreshTicks == 0 {
		t.deliveries.forget(t.view.Header)
	}
	stale := t.deliveries.takeStale()
	if !t.deliveries.looking.Load() {
		return // a desk that begins to watch requests the status itself
	}
	if t.ticks%deliveryRefreshTicks == 0 {
		for _, i := range t.view.Open() {
			if len(i.Waves) > 0 { // responders' distances change, also after the alarm
				stale[i.ID] = true
			}
		}
	}
	at := sync.OnceValue(t.Whereabouts)
	for in := range stale {
		if r := t.deliveryStatus(in, at()); t.deliveries.updateShown(in, r) {
			t.view.QueueChange(api.Change{DeliveryOf: in, Delivery: r})
		}
	}
}

// shareDeliveries sends own rows to stations where a dispatcher is watching and to the cell's leader, which decides
// whom to call next. Village stations never get them: who had his phone with him is none of their business.
func (t *Tracker) shareDeliveries() {
	if t.monitor.Shedding() {
		return
	}
	var looking []alerts.StationID
	var processes []string
	trusted := map[alerts.StationID]bool{}
	for _, m := range t.peer.Members() {
		if m.Station == t.self.Station || !m.Alive {
			continue
		}
		trusted[m.Station] = m.Kind.Trusted()
		if m.WantsPositions {
			looking = append(looking, m.Station)
			processes = append(processes, fmt.Sprint(m.Station, " ", m.PID))
		}
	}
	alarmOpen := func(in alerts.IncidentID) bool {
		i, _ := t.view.Header(in)
		return i.AlarmOpen
	}
	for in, rows := range t.deliveries.dueToSend(time.Now(), processes, alarmOpen) {
		i, ok := t.view.Header(in)
		if !ok {
			continue
		}
		to := looking
		if leader := t.county.Leader(i.Cell); trusted[leader] && !slices.Contains(looking, leader) {
			to = append(slices.Clip(looking), leader)
		}
		for k, b := range encodeDelivery(in, t.inAgreedTime(rows)) {
			t.peer.Cast(alerts.PriorityStatistic, fmt.Sprintf("%s/%s/%d", deliveryTopic, in, k), b, to...)
		}
	}
}

// DeliveryStatus returns who was called to an incident and whom the alarm did not reach; empty once it is archived.
func (t *Tracker) DeliveryStatus(in alerts.IncidentID) api.DeliveryStatus {
	return t.deliveryStatus(in, t.Whereabouts())
}

func (t *Tracker) deliveryStatus(in alerts.IncidentID, at *Whereabouts) api.DeliveryStatus {
	i, ok := t.view.Shown(in)
	if !ok || i.Status == alerts.StatusArchived {
		return api.DeliveryStatus{}
	}
	best := map[alerts.PersonID]api.DeliveryUpdate{}
	rows := t.rowsForDesk(i, at.alive)
	for _, row := range rows {
		if had, ok := best[row.Person]; !notTried(row) && (!ok || further(row, had)) {
			best[row.Person] = row
		}
	}
	if i.AlarmOpen() {
		rules := t.county.Rules()
		t.addUnreached(rules, i, at.Within(rules.CatchmentOf(i)), at.alive, best)
	}
	listed := at.byDistance(best, i.Raised.Place.Point)
	out, steps := api.DeliveryStatus{More: max(0, len(listed)-maxDeliveryRows)}, bellSteps(rows)
	for _, one := range listed[:len(listed)-out.More] {
		who, row := one.who, best[one.who]
		line := api.DeliveryRow{Person: who, Wave: row.Wave, State: row.Rung, At: alerts.Stamp(row.At), Notifier: row.Notifier, Reason: row.Reason, Answer: i.Answers[who].Step}
		line.Bell = steps[who]
		if row.Reason == api.BellFailed { // also a call that broke off after the pick-up
			line.State = alerts.DeliveryUnreachable
		} else if row.Rung == alerts.DeliverySent {
			line.Reason = "" // how a call went is among the steps
		}
		if p, ok := t.people.Person(who); ok {
			line.Home = p.Home
		}
		if one.metres != unknownDistance {
			line.Distance = new(one.metres)
		}
		out.People = append(out.People, line)
	}
	return out
}

// unknownDistance sorts after all others.
const unknownDistance = math.MaxFloat64

type personAway struct {
	who    alerts.PersonID
	metres float64 // whole ones
}

// byDistance returns people by their distance from a point, which may be nil.
func (w *Whereabouts) byDistance(people map[alerts.PersonID]api.DeliveryUpdate, to *alerts.Point) []personAway {
	out := make([]personAway, 0, len(people))
	for who := range people {
		one := personAway{who, unknownDistance}
		from := w.Locate(alerts.Listener{Subject: alerts.Subject{Person: who}}).At
		if from != nil && to != nil {
			one.metres = math.Round(from.Distance(*to))
		}
		out = append(out, one)
	}
	slices.SortFunc(out, func(a, b personAway) int { return cmp.Or(cmp.Compare(a.metres, b.metres), cmp.Compare(a.who, b.who)) })
	return out
}

// further reports whether a says more about a person than b: the later wave, then the more advanced state, then the
// earlier time.
func further(a, b api.DeliveryUpdate) bool {
	return cmp.Or(cmp.Compare(a.Wave, b.Wave), cmp.Compare(a.Rung.Rank(), b.Rung.Rank()), b.At.Compare(a.At)) > 0
}

// addUnreached adds those among some people whom a wave called unreachedAfter ago and whom no station reported as reached.
func (t *Tracker) addUnreached(rules *alerts.Rules, i *alerts.Incident, among iter.Seq2[alerts.StationID, alerts.Listener], alive map[alerts.StationID]bool, best map[alerts.PersonID]api.DeliveryUpdate) {
	now := t.peer.Now()
	for home, who := range among {
		if _, known := best[who.Person]; known || i.RaisedBy == who.Person {
			continue
		}
		wave := rules.OwedWave(i, who)
		if wave == 0 {
			continue
		}
		if a, answered := i.Answers[who.Person]; answered { // the station that reached him has restarted since
			best[who.Person] = api.DeliveryUpdate{Person: who.Person, Wave: wave, Rung: alerts.DeliveryReached, At: a.At}
			continue
		}
		since := i.ShownRaisedAt()
		for _, w := range i.Waves {
			if w.Number == wave && !w.At.IsZero() {
				since = w.At
			}
		}
		if now.Sub(since) < unreachedAfter {
			continue
		}
		why := notConnected
		if up, hasBox := alive[home]; hasBox && !up {
			why = stationSilent
		}
		best[who.Person] = api.DeliveryUpdate{Person: who.Person, Wave: wave, Rung: alerts.DeliveryUnreachable, At: since.Add(unreachedAfter), Reason: why}
	}
}
