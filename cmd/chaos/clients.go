//go:build linux

package main

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/client"
	"hivemesh/node/sim/history"
)

const (
	raiseEvery = 800 * time.Millisecond // per kiosk; the actual pause is half to one and a half times this
	retryEvery = 400 * time.Millisecond
	underWay   = 12 // unanswered alerts per kiosk
	deskEvery  = time.Second
	sendMost   = 2
	deskWait   = 2 * time.Second // how long a dispatcher waits until the decision is recorded
	closeAfter = 6 * time.Second // age of an incident when dispatchers close it
	phoneStay  = 12 * time.Second
	acceptOdds = 0.15 // probability that a person accepts an alarm
	decideOdds = 0.6  // probability that a dispatcher acts on an incident
)

// lab is a county, its clients, and what they recorded.
type lab struct {
	county  *county
	rec     *recorder
	seed    uint64
	kiosks  []*kiosk
	phones  []*device         // all devices but the kiosks'
	police  []alerts.PersonID // who can be assigned
	desks   []*desk
	faults  func(since time.Time) string // names the faults since then, to be noted with slow answers
	paused  atomic.Bool                  // no new alerts or decisions
	closing sync.WaitGroup
}

// kiosk raises alerts at its station, and repeats each until it is answered.
type kiosk struct {
	lab  *lab
	s    *station
	name string
	rng  *rand.Rand
	link *device
	n    int
	busy atomic.Int32
}

// categories that kiosks raise, in proportion: alarms for everybody, for the police only, sealed ones, and one without
// an alarm.
var categories = []string{"emergency", "abduction", "help", "security", "security", "panic", "domestic_violence", disputeCategory}

const disputeCategory = "dispute"

func (k *kiosk) work(ctx context.Context) {
	var under sync.WaitGroup
	defer under.Wait()
	for {
		pause := raiseEvery/2 + time.Duration(k.rng.Int64N(int64(raiseEvery)))
		select {
		case <-ctx.Done():
			return
		case <-time.After(pause):
		}
		if k.lab.paused.Load() || k.busy.Load() >= underWay {
			continue
		}
		k.n++
		id := fmt.Sprintf("%s-%d", k.name, k.n)
		category := categories[k.rng.IntN(len(categories))]
		if k.n%neglectEvery == 0 {
			category = neglectedCategory
		}
		k.busy.Add(1)
		under.Go(func() {
			defer k.busy.Add(-1)
			k.raise(ctx, id, category)
		})
	}
}

// unkeptAfter is how long a client waits until some station has stored its alert, before it sends the alert again.
const unkeptAfter = 10 * time.Second

// raise sends an alert until it is answered and stored: the station that answered may have died since.
func (k *kiosk) raise(ctx context.Context, id, category string) {
	alert := api.RaiseRequest{ID: id, Category: category, Note: noteMark + id}
	k.lab.rec.raising(id, category, k.s.id)
	for ctx.Err() == nil {
		wait := retryEvery
		if k.try(ctx, alert) {
			if k.lab.rec.acknowledged(id) {
				return
			}
			wait = unkeptAfter
		}
		select {
		case <-ctx.Done():
		case <-time.After(wait):
		}
		if k.lab.rec.acknowledged(id) {
			return
		}
	}
}

// try sends one request; true: the station accepted the alert.
func (k *kiosk) try(ctx context.Context, alert api.RaiseRequest) bool {
	c, err := k.link.session(ctx, k.s)
	if err != nil {
		return false
	}
	begin := time.Now()
	timed, sent := timeSending(ctx, begin)
	t, err := c.Raise(timed, alert)
	took := time.Since(begin)
	if ctx.Err() == nil && k.s.steady(begin) {
		k.lab.rec.tried(answer{
			station: k.s.id, at: begin, took: took, silent: err != nil && !isRefusal(err), under: k.lab.faults(begin),
			sent: sent(), inStation: stationTime(t.Header),
		})
	}
	if err != nil {
		return false
	}
	k.lab.rec.raised(alert.ID, t.Submitted)
	return true
}

// answerAlarm makes some people accept an alarm they hear.
func (l *lab) answerAlarm(ctx context.Context, d *device, s *station, in alerts.IncidentID, category string) {
	if d.rng.Float64() > acceptOdds || l.paused.Load() || category == neglectedCategory {
		return
	}
	id := fmt.Sprintf("%s-goes-%s", d.name, in)
	l.closing.Go(func() { _ = l.do(ctx, d, s, id, in, &alerts.Responded{Step: alerts.KindAccepted}, alerts.Hash{}, 0) }) // without retry
}

// do sends an action and records the response.
func (l *lab) do(ctx context.Context, d *device, s *station, id string, in alerts.IncidentID, body alerts.Body, saw alerts.Hash, wait time.Duration) error {
	action := client.Action{ID: clientID(id), Body: body}
	if alerts.FieldOf(body.Kind()) != "" {
		action.Saw = &saw // also if it is empty: without this field the station would fill in the latest
	}
	noted := l.rec.startAction(history.Action{Began: time.Now(), Client: id, Incident: in, Kind: body.Kind(), Saw: saw})
	c, err := d.session(ctx, s)
	if err != nil {
		return err
	}
	t, err := c.WithWait(wait).Do(ctx, in, action)
	if no, ok := errors.AsType[*api.Problem](err); ok {
		l.rec.change(func() {
			noted.Refused, noted.Settled = alerts.Code(no.Code), time.Now()
			if no.Lost != nil {
				noted.LostTo = no.Lost.By
			}
		})
		return err
	}
	if err != nil {
		return err
	}
	l.rec.change(func() {
		noted.Event = t.Event
		if noted.Won = t.Header.Get("Preference-Applied") != "" && t.Kept.Counts(); noted.Won {
			noted.Settled = time.Now()
		}
	})
	l.rec.kept(t.Event, t.Kept)
	return nil
}

// clientID shortens an id to what the API accepts.
func clientID(s string) string {
	const most = 64
	if len(s) > most {
		return s[len(s)-most:]
	}
	return s
}

// desk is a dispatcher who assigns people and closes incidents. All desks work on the same incidents.
type desk struct {
	*device
	n int
	// assigned has the basis of each assignment of hers that may count. She makes no second one upon it, though her list may
	// lag: that is how a dispatcher sends a further person (alerts.Incident.OnlyOwnAssignmentsSince), and both would count.
	assigned sync.Map
}

// basis is the decision upon which another one is made.
type basis struct {
	in  alerts.IncidentID
	saw alerts.Hash
}

func (k *desk) work(ctx context.Context) {
	for {
		select {
		case <-ctx.Done():
			return
		case <-time.After(time.Until(time.Now().Truncate(deskEvery).Add(deskEvery))): // all desks at the same moment, so that they compete
		}
		k.mu.Lock()
		s := k.lab.county.stations[k.where]
		k.mu.Unlock()
		open, err := k.open(ctx, s)
		if err != nil || k.lab.paused.Load() {
			continue
		}
		k.decide(ctx, s, open)
	}
}

// open returns the open incidents, newest first.
func (k *desk) open(ctx context.Context, s *station) ([]shownIncident, error) {
	c, err := k.session(ctx, s)
	if err != nil {
		return nil, err
	}
	var page struct{ Incidents []shownIncident } // what an incomplete page lacks is on the next round's
	err = c.Get(ctx, client.IncidentQuery{Open: true, Limit: 200}.Path(), &page)
	return page.Incidents, err
}

// decide assigns somebody to new incidents, and closes old ones.
func (k *desk) decide(ctx context.Context, s *station, open []shownIncident) {
	var g sync.WaitGroup
	for n, i := range open {
		age := time.Since(time.Time(i.RaisedAt))
		if k.rng.Float64() > decideOdds || isNeglected(i) {
			continue
		}
		k.n++
		id := fmt.Sprintf("%s-%d", k.name, k.n)
		switch {
		case age > closeAfter:
			var end alerts.Body = &alerts.Resolved{Code: "unfounded", Words: id}
			if i.Category == disputeCategory { // a dispute could only be resolved after steps that nobody takes here
				end = &alerts.Cancelled{Reason: id}
			}
			g.Go(func() { _ = k.lab.do(ctx, k.device, s, id, i.ID, end, i.Latest[alerts.FieldOutcome], 0) })
		case n < sendMost && len(i.Assigned) == 0:
			who := k.lab.police[k.rng.IntN(len(k.lab.police))]
			upon := basis{i.ID, i.Latest[alerts.FieldAssignment]}
			if _, again := k.assigned.LoadOrStore(upon, true); again {
				continue
			}
			g.Go(func() {
				if isRefusal(k.lab.do(ctx, k.device, s, id, i.ID, &alerts.Assigned{Person: who, Words: id}, upon.saw, deskWait)) {
					k.assigned.Delete(upon)
				}
			})
		}
	}
	g.Wait()
}
