package sim

import (
	"fmt"
	"maps"
	"net/http"
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/client"
)

// people creates the clients: a device for each person, and a kiosk at every other station.
func (w *world) people() {
	for _, p := range w.plan.County.People {
		w.devices[p.ID] = newDevice(w, p, false)
	}
	for k, s := range w.plan.County.allStations() {
		if k%2 == 1 || k >= len(w.plan.County.Stations) {
			id := api.KioskPerson(s.ID)
			w.devices[id] = newDevice(w, alerts.Person{ID: id, Roles: []alerts.Role{alerts.KioskRole}, Home: s.ID}, true)
		}
	}
	for _, id := range slices.Sorted(maps.Keys(w.devices)) {
		w.clients.Go(w.devices[id].run)
	}
}

// doWork carries out one piece of work; it may block.
func (w *world) doWork(k Work) {
	switch k.Do {
	case "raise":
		w.raiseAtKiosk(k)
	case "twice":
		w.raiseTwice(k)
	case "move":
		w.devices[k.Who].switchStation(w.successorOf(k.Station), time.Duration(k.Number%5)*offlineStep)
	case "walk":
		w.devices[k.Who].walk(w.plan.County.station(k.Station).At)
	case "decide":
		d := w.devices[k.Who]
		if in, ok := d.openIncident(k.Number); ok {
			w.decide(d, in, k)
		}
	case "duel":
		in, ok := w.h.raised(raiseID(k.Number))
		if !ok {
			return
		}
		w.clients.Go(func() { w.decide(w.devices[k.Rival], in, Work{Kind: k.rivalKind(), Number: k.Number + 1}) })
		w.decide(w.devices[k.Who], in, k)
	}
}

// rivalKind returns the decision of the other dispatcher in a duel. It is the same one; but where one closes the incident,
// the other may assign somebody, which is another field.
func (k Work) rivalKind() alerts.Kind {
	if k.Kind == alerts.KindResolved && k.Number%2 == 0 {
		return alerts.KindAssigned
	}
	return k.Kind
}

// offlineStep is the unit of the times for which a phone is offline on the way to another station: none to four of them.
const offlineStep = 6 * time.Second

func raiseID(n int) string { return fmt.Sprintf("raise-%d", n) }

func (w *world) raiseAtKiosk(k Work) {
	token, err := w.signIn(k.Station, "")
	if err != nil {
		return // the station is down
	}
	w.raise(k, api.KioskPerson(k.Station), k.Station, token)
}

// raiseTwice sends the same alert to two stations, as if the first had not answered.
func (w *world) raiseTwice(k Work) {
	d := w.devices[k.Who]
	token, err := d.session(k.Station)
	if err != nil {
		return
	}
	w.clients.Go(func() { w.raise(k, k.Who, k.Second, token) })
	w.raise(k, k.Who, k.Station, token)
}

func (w *world) raise(k Work, who alerts.PersonID, at alerts.StationID, token string) {
	grid := w.plan.County.station(k.Station)
	action := Action{
		Client: raiseID(k.Number), Person: who, Station: at, Kind: alerts.KindRaised, Category: k.Category, Place: grid.At,
	}
	alert := api.RaiseRequest{
		ID: raiseID(k.Number), Category: k.Category, Place: &alerts.Place{Grid: grid.grid()},
		Note: fmt.Sprintf("%s-%d", noteMarker, k.Number),
	}
	send := func(token string) Action {
		return w.perform(action, func() (client.Answer, error) { return w.clientAt(at, token).Raise(w.ctx, alert) })
	}
	done := send(token)
	if d := w.devices[who]; done.Status == http.StatusUnauthorized && d != nil && !d.kiosk {
		// The session has expired by this station's clock. Sign in again once, as the pages do.
		if token, err := w.signIn(at, who); err == nil {
			send(token)
		}
	}
}

// openIncident picks one of the latest open incidents that the device shows.
func (d *device) openIncident(n int) (alerts.IncidentID, bool) {
	d.mu.Lock()
	defer d.mu.Unlock()
	var open []alerts.IncidentID
	for _, id := range slices.Backward(d.order) {
		if !d.incidents[id].Status.Closed() {
			open = append(open, id)
		}
	}
	if len(open) == 0 {
		return "", false
	}
	return open[n%min(3, len(open))], true
}

// decide makes a decision based on what the person's own screen shows. Every other request waits for the record.
func (w *world) decide(d *device, in alerts.IncidentID, k Work) {
	d.mu.Lock()
	saw := d.incidents[in].Latest[alerts.FieldOf(k.Kind)]
	d.mu.Unlock()
	var wait time.Duration
	if k.Number%2 == 0 {
		wait = 10 * time.Second
	}
	d.request(in, client.Action{Saw: saw, Body: w.decision(k)}, wait)
}

// decision returns the body of the event that a piece of work asks for.
func (w *world) decision(k Work) alerts.Body {
	switch k.Kind {
	case alerts.KindAssigned:
		officers := w.plan.County.withRole(alerts.Officer)
		return &alerts.Assigned{Person: officers[k.Number%len(officers)].ID}
	case alerts.KindGraded:
		return &alerts.Graded{Grade: alerts.Grade(1 + k.Number%4)}
	case alerts.KindRegistered:
		if k.Number%3 == 0 {
			return &alerts.Registered{Void: true, Reason: "not ours"}
		}
	case alerts.KindCancelled:
		return &alerts.Cancelled{Reason: "false alarm"}
	case alerts.KindResolved:
		return &alerts.Resolved{Code: "unfounded", Words: "looked at"} // a code that is valid for every alarm
	case alerts.KindWave:
		return &alerts.WaveCalled{Ring: alerts.CountyRing, Wide: k.Number%2 == 0}
	case alerts.KindNote:
		return &alerts.Note{Words: noteMarker}
	}
	empty, _ := alerts.NewInputBody(k.Kind)
	return empty
}

// request sends an event to the station where the device is, which may wait for the record.
func (d *device) request(in alerts.IncidentID, a client.Action, wait time.Duration) {
	d.mu.Lock()
	at := d.at
	d.requests++
	a.ID = fmt.Sprintf("%s.%d", d.name, d.requests)
	d.mu.Unlock()
	action := Action{Client: a.ID, Person: d.personID(), Station: at, Kind: a.Body.Kind(), Incident: in, Saw: a.Saw}
	send := func() Action {
		token, err := d.session(at)
		if err != nil {
			return Action{}
		}
		c := d.w.clientAt(at, token).WithWait(wait).WithTimeout(patience - wait)
		return d.w.perform(action, func() (client.Answer, error) { return c.Do(d.w.ctx, in, a) })
	}
	if send().Status == http.StatusUnauthorized {
		d.signOut()
		send()
	}
}

// react is how a person reacts to an alarm: always with receipts, in half of the cases with an answer.
func (d *device) react(alarm client.Frame) {
	for range 1 + d.chance("pages"+string(alarm.Incident), 2) { // some phones have two pages open, and both report
		_ = d.feed.Acknowledge(alarm) // reading reports a broken connection
	}
	answer := func(b alerts.Body) { d.request(alarm.Incident, client.Action{Body: b}, 0) }
	pause := func(what string) bool {
		select {
		case <-time.After(time.Second + time.Duration(d.chance(what+string(alarm.Incident), 6000))*time.Millisecond):
			return d.active()
		case <-d.w.ctx.Done():
			return false
		}
	}
	if d.w.plan.Calm || d.kiosk || alarm.Support != nil || len(d.person.Roles) == 0 || d.person.Has(alerts.Dispatcher) {
		return
	}
	mood := d.chance("answer"+string(alarm.Incident), 10)
	if mood >= 6 || !pause("first") {
		return
	}
	if mood >= 3 {
		answer(&alerts.Responded{Step: alerts.KindDeclined, Reason: "away"})
		return
	}
	answer(&alerts.Responded{Step: alerts.KindAccepted})
	if !pause("second") {
		return
	}
	answer(&alerts.Responded{Step: alerts.KindOnScene})
	switch mood {
	case 0:
		answer(&alerts.Clue{Seen: true, Place: alerts.Place{Grid: string(d.person.Home)}, Words: "seen"})
	case 1:
		answer(&alerts.SupportRequested{Words: "help"})
	}
}
