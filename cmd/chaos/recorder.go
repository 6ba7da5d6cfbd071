//go:build linux

package main

import (
	"slices"
	"sync"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/sim/history"
)

// recorder stores what the clients did, saw and were told.
type recorder struct {
	mu          sync.Mutex
	raises      map[string]*raise
	order       []*raise
	actions     map[string]*history.Action
	actionOrder []*history.Action
	acks        map[alerts.Hash]history.Ack
	refusals    map[alerts.Hash]api.RefusedFrame
	sounds      []history.Sound
	reads       []history.Read
	first       map[alerts.IncidentID]history.Sound // the first alarm for each incident
	leaks       []string

	neglects   int                       // neglected alarms whose second wave was checked
	recordedAt map[alerts.Hash]time.Time // when the client was told that its event is recorded
	refusedAt  map[alerts.Hash]time.Time // when the client was told that its event was refused

	clients map[alerts.IncidentID]string // whose alert an incident is
	safe    map[alerts.Hash]bool         // events that were answered as kept, with their words
	lost    map[alerts.Hash]bool         // events that never were, and whose words are called lost

	answers []answer
}

type raise struct {
	history.Raise
	category  string
	answered  time.Time
	neglected bool // was checked by checkNeglected
}

// answer is the response time of one attempt to raise an alert, at a station that was running all the time.
type answer struct {
	station alerts.StationID
	at      time.Time
	took    time.Duration
	silent  bool   // no response within askWait
	under   string // the faults

	sent      time.Duration // until the request was written
	inStation time.Duration // as the station says
}

func newRecorder() *recorder {
	return &recorder{
		raises: map[string]*raise{}, actions: map[string]*history.Action{}, acks: map[alerts.Hash]history.Ack{},
		clients: map[alerts.IncidentID]string{}, safe: map[alerts.Hash]bool{}, lost: map[alerts.Hash]bool{},
		refusals: map[alerts.Hash]api.RefusedFrame{}, first: map[alerts.IncidentID]history.Sound{}, recordedAt: map[alerts.Hash]time.Time{}, refusedAt: map[alerts.Hash]time.Time{},
	}
}

// raising records the first attempt to raise an alert.
func (r *recorder) raising(client, category string, at alerts.StationID) {
	r.mu.Lock()
	defer r.mu.Unlock()
	x := &raise{category: category, Raise: history.Raise{Client: client, Station: at, Began: time.Now()}}
	r.raises[client], r.clients[incidentOf(client, at)] = x, client
	r.order = append(r.order, x)
}

// raised records the response to an alert.
func (r *recorder) raised(client string, t api.Submitted) {
	r.mu.Lock()
	defer r.mu.Unlock()
	x := r.raises[client]
	x.Incident, x.Event, x.answered = t.Incident, t.Event, time.Now()
	r.noteKeptLocked(t.Event, t.Kept)
}

// acknowledged reports whether some station reported the alert as kept, with its words.
func (r *recorder) acknowledged(client string) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.safe[r.raises[client].Event]
}

// tried records the response time of one attempt.
func (r *recorder) tried(a answer) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.answers = append(r.answers, a)
}

// startAction records an action before it is sent, and returns it for the result to be added.
func (r *recorder) startAction(d history.Action) *history.Action {
	r.mu.Lock()
	defer r.mu.Unlock()
	x := &d
	r.actions[d.Client] = x
	r.actionOrder = append(r.actionOrder, x)
	return x
}

func (r *recorder) change(f func()) {
	r.mu.Lock()
	defer r.mu.Unlock()
	f()
}

// kept records how an event is kept, as a frame says.
func (r *recorder) kept(event alerts.Hash, k api.Kept) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.noteKeptLocked(event, k)
}

// noteKeptLocked keeps the highest level.
func (r *recorder) noteKeptLocked(event alerts.Hash, k api.Kept) {
	r.safe[event] = r.safe[event] || k.Safe()
	t := r.acks[event]
	t.Here, t.Near = t.Here || k.Here, max(t.Near, k.Near)
	if k.Recorded {
		t.Recorded, t.Index = true, k.Index
		if _, ok := r.recordedAt[event]; !ok {
			r.recordedAt[event] = time.Now()
		}
	}
	r.acks[event] = t
}

func (r *recorder) refused(f api.RefusedFrame) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.refusals[f.Event] = f
	if _, told := r.refusedAt[f.Event]; !told {
		r.refusedAt[f.Event] = time.Now()
	}
}

func (r *recorder) sounded(s history.Sound) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.sounds = append(r.sounds, s)
	if _, ok := r.first[s.Incident]; !ok {
		r.first[s.Incident] = s
	}
}

func (r *recorder) read(x history.Read) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.reads = append(r.reads, x)
}

func (r *recorder) leaked(what string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.leaks = append(r.leaks, what)
}

// history returns everything recorded about the alerts raised at or after since.
func (r *recorder) history(since time.Time) history.History {
	r.mu.Lock()
	defer r.mu.Unlock()
	var h history.History
	of := map[alerts.IncidentID]bool{}
	for _, x := range r.order {
		if x.Began.Before(since) {
			continue
		}
		y := x.Raise
		y.Ack = r.acks[x.Event]
		h.Raises = append(h.Raises, y)
		of[x.Incident] = true
	}
	for _, d := range r.actionOrder {
		if !of[d.Incident] {
			continue
		}
		y := *d
		y.Ack = r.acks[d.Event]
		if no, ok := r.refusals[d.Event]; ok && y.Refused == "" {
			y.Refused, y.LostTo = no.Code, no.By
		}
		for _, told := range []time.Time{r.recordedAt[d.Event], r.refusedAt[d.Event]} {
			if d.Event != (alerts.Hash{}) && !told.IsZero() && (y.Settled.IsZero() || told.Before(y.Settled)) {
				y.Settled = told
			}
		}
		h.Actions = append(h.Actions, y)
	}
	h.Sounds, h.Reads = slices.Clone(r.sounds), slices.Clone(r.reads)
	return h
}
