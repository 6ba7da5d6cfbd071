package sim

import (
	"fmt"
	"maps"
	"net/http"
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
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
	body := map[string]any{
		"id": raiseID(k.Number), "category": k.Category, "place": map[string]any{"grid": grid.grid()},
		"note": fmt.Sprintf("%s-%d", noteMarker, k.Number),
	}
	done := w.post(action, "/v1/alerts", token, "", body)
	if d := w.devices[who]; done.Status == http.StatusUnauthorized && d != nil && !d.kiosk {
		// The session has expired by this station's clock. Sign in again once, as the pages do.
		if token, err := w.signIn(at, who); err == nil {
			w.post(action, "/v1/alerts", token, "", body)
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
	body := map[string]any{"kind": k.Kind}
	switch k.Kind {
	case alerts.KindAssigned:
		officers := w.plan.County.withRole(alerts.Officer)
		body["person"] = officers[k.Number%len(officers)].ID
	case alerts.KindGraded:
		body["grade"] = 1 + k.Number%4
	case alerts.KindRegistered:
		if k.Number%3 == 0 {
			body["void"], body["reason"] = true, "not ours"
		}
	case alerts.KindCancelled:
		body["reason"] = "false alarm"
	case alerts.KindResolved:
		body["code"], body["words"] = "unfounded", "looked at" // a code that is valid for every alarm
	case alerts.KindWave:
		body["ring"] = alerts.CountyRing
		body["wide"] = k.Number%2 == 0
	case alerts.KindNote:
		body["words"] = noteMarker
	}
	d.mu.Lock()
	if latest := d.incidents[in].Latest[alerts.FieldOf(k.Kind)]; latest != nil {
		body["saw"] = latest
	}
	d.mu.Unlock()
	prefer := ""
	if k.Number%2 == 0 {
		prefer = "wait=10"
	}
	d.request(in, k.Kind, prefer, body)
}

// request sends an event to the station where the device is.
func (d *device) request(in alerts.IncidentID, kind alerts.Kind, prefer string, body map[string]any) Action {
	d.mu.Lock()
	at := d.at
	d.requests++
	id := fmt.Sprintf("%s.%d", d.name, d.requests)
	d.mu.Unlock()
	token, err := d.session(at)
	if err != nil {
		return Action{}
	}
	body = maps.Clone(body)
	body["id"] = id
	action := Action{Client: id, Person: d.personID(), Station: at, Kind: kind, Incident: in}
	if saw, ok := body["saw"].(*alerts.Hash); ok {
		action.Saw = saw
	}
	path := "/v1/incidents/" + string(in) + "/events"
	done := d.w.post(action, path, token, prefer, body)
	if done.Status != http.StatusUnauthorized {
		return done
	}
	d.signOut()
	if token, err = d.session(at); err != nil {
		return done
	}
	return d.w.post(action, path, token, prefer, body)
}

// sendReceipts reports an alarm as reached and opened, as the pages do. Some phones have two pages open, and both report.
func (d *device) sendReceipts(r map[string]any) {
	for range 1 + d.chance(fmt.Sprint("pages", r["incident"]), 2) {
		for _, state := range []string{"reached", "opened"} {
			r["state"] = state
			d.send(r)
		}
	}
}

// react is how a person reacts to an alarm: always with receipts, in half of the cases with an answer.
func (d *device) react(p Push) {
	receipt := map[string]any{"type": "receipt", "incident": p.Incident, "wave": p.Wave}
	if p.Support != "" {
		receipt["support"] = p.Support
		delete(receipt, "wave")
	}
	d.sendReceipts(receipt)
	pause := func(what string) bool {
		select {
		case <-time.After(time.Second + time.Duration(d.chance(what+string(p.Incident), 6000))*time.Millisecond):
			return d.active()
		case <-d.w.ctx.Done():
			return false
		}
	}
	if d.w.plan.Calm || d.kiosk || p.Support != "" || len(d.person.Roles) == 0 || d.person.Has(alerts.Dispatcher) {
		return
	}
	mood := d.chance("answer"+string(p.Incident), 10)
	if mood >= 6 || !pause("first") {
		return
	}
	if mood >= 3 {
		d.request(p.Incident, alerts.KindDeclined, "", map[string]any{"kind": alerts.KindDeclined, "reason": "away"})
		return
	}
	d.request(p.Incident, alerts.KindAccepted, "", map[string]any{"kind": alerts.KindAccepted})
	if !pause("second") {
		return
	}
	d.request(p.Incident, alerts.KindOnScene, "", map[string]any{"kind": alerts.KindOnScene})
	switch mood {
	case 0:
		place := map[string]any{"grid": d.person.Home}
		d.request(p.Incident, alerts.KindClue, "", map[string]any{"kind": alerts.KindClue, "seen": true, "place": place, "words": "seen"})
	case 1:
		d.request(p.Incident, alerts.KindSupportRequested, "", map[string]any{"kind": alerts.KindSupportRequested, "words": "help"})
	}
}
