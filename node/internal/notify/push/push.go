// Package push rings locked Android phones: it decides what each ntfy app that subscribes at this station is sent, and takes the
// answers of the buttons. Package ntfy speaks the protocol. No station asks another: each serves its own subscribers from its
// own view, and an app that subscribes at two drops the second copy by its id.
//
// The rule not to break: a push proves nothing, since a frozen app keeps its socket. It never holds back a text or a call.
package push

import (
	"maps"
	"net/http"
	"slices"
	"sync"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster"
	"hivemesh/node/api"
	"hivemesh/node/internal/host/monitor"
	"hivemesh/node/internal/incident/presence"
	"hivemesh/node/internal/notify/bell"
	"hivemesh/node/internal/notify/warning"
	"hivemesh/node/notifiers/ntfy"
)

const (
	// refreshEvery is how often all subscribers are looked at again: they move, their quiet hours end, they lose a role.
	refreshEvery = 5 * time.Second
	// endedFor is how long a phone that reconnects is sent the end of an alarm.
	endedFor = time.Hour
)

// Peer is what this package needs of the cluster.
type Peer interface {
	HandleTopic(topic string, h cluster.TopicHandler)
	Cast(priority alerts.Priority, topic string, body []byte, to ...alerts.StationID)
}

// Config is what a Pusher is made of.
type Config struct {
	Secret   []byte // signs buttons; no other station knows it, and it outlasts a restart
	Peer     Peer
	Bell     *bell.Bell
	Presence *presence.Tracker
	Monitor  *monitor.Monitor
	Warnings *warning.Room
}

// Pusher serves the subscribers of one station.
type Pusher struct {
	peer     Peer
	bell     *bell.Bell
	presence *presence.Tracker
	warnings *warning.Room
	server   *ntfy.Server
	signer   *signer

	mu          sync.Mutex
	subscribers map[ntfy.Key]*subscriber
	recent      map[alerts.IncidentID]*incident // those that summon, or did within endedFor
	tests       map[alerts.PersonID]*testRing

	changedMu sync.Mutex // the view's goroutine takes only this one
	changed   map[alerts.IncidentID]bool
	wake      chan struct{}
	stop      chan struct{}
	running   sync.WaitGroup
}

// subscriber is one address, and its person as of the last refresh.
type subscriber struct {
	key     ntfy.Key
	since   time.Time // when the address was made
	who     alerts.Listener
	resting string
}

// incident has what each address was sent of it.
type incident struct {
	sent    map[ntfy.Key]*sent
	orders  map[ntfy.Key][]string // ids of the latest messages about orders
	endedAt time.Time             // when it was first seen to summon nobody any more; zero: it does
}

// New returns a pusher that serves nobody before Start.
func New(cfg Config) *Pusher {
	p := &Pusher{
		peer: cfg.Peer, bell: cfg.Bell, presence: cfg.Presence, subscribers: map[ntfy.Key]*subscriber{}, recent: map[alerts.IncidentID]*incident{},
		tests: map[alerts.PersonID]*testRing{}, changed: map[alerts.IncidentID]bool{}, wake: make(chan struct{}, 1), stop: make(chan struct{}),
		signer: newSigner(cfg.Secret), warnings: cfg.Warnings,
	}
	p.server = ntfy.NewServer(source{p})
	p.peer.HandleTopic(testTopic, p.receiveTest)
	cfg.Monitor.Gauge("hive_push_subscribers", "Push addresses whose app is connected here.", func() float64 { return float64(len(p.server.Keys())) })
	return p
}

// Start follows the view until Close.
func (p *Pusher) Start() {
	p.bell.View.Watch(p.onChange)
	since, categories := p.bell.Now().Add(-endedFor), p.bell.County.Rules().Categories
	endedAlarm := func(h *alerts.IncidentHeader) bool {
		return h.Status.Closed() && h.Last.At.After(since) && len(categories[h.Category].Rings) > 0
	}
	for _, h := range p.bell.View.HeadersWhere(endedAlarm) {
		p.recent[h.ID] = &incident{endedAt: time.Now()}
	}
	for _, i := range p.bell.View.Open() {
		p.track(i)
	}
	p.running.Go(p.run)
	requests := &requester{bell: p.bell, server: p.server, phones: map[ntfy.Key]*phone{}}
	p.running.Go(func() { p.everyRefresh(func() { requests.push(p.bell.Now()) }) })
	p.running.Go(func() { p.everyRefresh(p.pushWarnings) })
}

// Close ends all subscriptions.
func (p *Pusher) Close() error {
	close(p.stop)
	p.running.Wait()
	p.server.Close()
	return nil
}

// ServeHTTP serves the paths that begin with ntfy.Prefix.
func (p *Pusher) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if r.URL.Path == answerPath {
		p.serveAnswer(w, r)
		return
	}
	p.server.ServeHTTP(w, r)
}

// Listening reports whether an app of a person is connected to this station.
func (p *Pusher) Listening(id alerts.PersonID) bool {
	contact, _ := p.bell.People.Contact(id)
	return contact.Bell != nil && slices.ContainsFunc(contact.Bell.Push, func(a alerts.PushAddress) bool {
		return p.server.Listens(a.Hash) && source{p}.Admits(a.Hash)
	})
}

func (p *Pusher) onChange(c api.Change) {
	if c.Incident == nil || len(c.Incident.Waves)+len(c.Incident.Assigned)+len(c.Incident.Support) == 0 {
		return
	}
	p.changedMu.Lock()
	p.changed[c.Incident.ID] = true
	p.changedMu.Unlock()
	select {
	case p.wake <- struct{}{}:
	default:
	}
}

func (p *Pusher) run() {
	refresh := time.NewTicker(refreshEvery)
	defer refresh.Stop()
	for {
		select {
		case <-p.stop:
			return
		case <-p.wake:
			p.pushChanged()
		case <-refresh.C:
			for _, in := range p.refresh() {
				p.pushChanged() // a new alarm does not wait for the old ones
				p.push(in)
			}
		}
	}
}

func (p *Pusher) everyRefresh(do func()) {
	refresh := time.NewTicker(refreshEvery)
	defer refresh.Stop()
	for {
		select {
		case <-p.stop:
			return
		case <-refresh.C:
			do()
		}
	}
}

func (p *Pusher) pushChanged() {
	p.changedMu.Lock()
	changed := slices.Collect(maps.Keys(p.changed))
	clear(p.changed)
	p.changedMu.Unlock()
	for _, in := range changed {
		p.push(in)
	}
}

// track notes an incident, and whether it may still summon anybody. Before Start or with mu held.
func (p *Pusher) track(i *alerts.Incident) *incident {
	one := p.recent[i.ID]
	summons := i.MergeTarget(p.bell.View.Shown).MaySummon()
	if one == nil {
		if !summons && (i.Ended == nil || p.bell.Now().Sub(i.Ended.At) > endedFor) {
			return nil
		}
		one = &incident{}
		p.recent[i.ID] = one
	}
	if summons {
		one.endedAt = time.Time{}
	} else if one.endedAt.IsZero() {
		one.endedAt = time.Now()
	}
	return one
}

// push sends every subscriber what is new for him of an incident, the nearest first.
func (p *Pusher) push(in alerts.IncidentID) {
	i, ok := p.bell.View.Shown(in)
	p.mu.Lock()
	defer p.mu.Unlock()
	if !ok {
		delete(p.recent, in)
		return
	}
	one := p.track(i)
	if one == nil || len(p.subscribers) == 0 {
		return
	}
	n, orders := p.newsLocked(i), p.ordersOf(i)
	for _, near := range nearestFirst(i, p.concernedLocked(i, one)) {
		s := near.subscriber
		if !p.server.Listens(s.key) {
			continue // it has gone since the last refresh, and the desk must not be told that it was sent anything
		}
		if m, is := p.messageLocked(i, one, n, s, false); is {
			p.server.Deliver(s.key, m)
		}
		for _, m := range p.orderMessagesLocked(i, one, s, orders, false) {
			p.server.Deliver(s.key, m)
		}
	}
}

// concernedLocked returns the subscribers who may be sent anything of an incident. A county has hundreds of open rounds, and each
// concerns one person.
func (p *Pusher) concernedLocked(i *alerts.Incident, one *incident) map[ntfy.Key]*subscriber {
	if len(i.Waves)+len(i.Support) > 0 {
		return p.subscribers
	}
	keys, people := slices.Collect(maps.Keys(one.sent)), slices.Collect(maps.Keys(i.Answers))
	for _, a := range i.Assigned {
		people = append(people, a.Person)
	}
	for _, id := range people {
		if contact, _ := p.bell.People.Contact(id); contact.Bell != nil {
			for _, a := range contact.Bell.Push {
				keys = append(keys, a.Hash)
			}
		}
	}
	out := map[ntfy.Key]*subscriber{}
	for _, k := range keys {
		if s := p.subscribers[k]; s != nil {
			out[k] = s
		}
	}
	return out
}

// refresh brings the subscribers up to date, drops those whose address has ended, and returns the incidents to look at again.
func (p *Pusher) refresh() []alerts.IncidentID {
	p.mu.Lock()
	defer p.mu.Unlock()
	maps.DeleteFunc(p.recent, func(_ alerts.IncidentID, one *incident) bool {
		return !one.endedAt.IsZero() && time.Since(one.endedAt) > endedFor
	})
	keys := p.server.Keys()
	if len(keys)+len(p.subscribers)+len(p.tests) == 0 {
		return p.openLocked(false)
	}
	clear(p.subscribers)
	var listening []alerts.PersonID
	at, resting := p.presence.Whereabouts(), p.bell.People.Resting(p.bell.Now())
	for _, k := range keys {
		if s := p.subscriberOf(k, at, resting); s != nil {
			p.subscribers[k], listening = s, append(listening, s.who.Person)
		} else {
			p.server.Drop(k)
		}
	}
	p.presence.SetListening(listening)
	p.ringTestsLocked()
	return p.openLocked(true)
}

// openLocked returns the incidents that may still summon; without all, only those that the view no longer has open, such as one
// merged into another that has ended since.
func (p *Pusher) openLocked(all bool) (out []alerts.IncidentID) {
	for in, one := range p.recent {
		if h, known := p.bell.View.Header(in); one.endedAt.IsZero() && (all || !known || h.Status.Closed()) {
			out = append(out, in)
		}
	}
	return out
}

// subscriberOf returns nil if the address is unknown or has ended.
func (p *Pusher) subscriberOf(k ntfy.Key, at *presence.Whereabouts, resting func(alerts.PersonID) string) *subscriber {
	id, address, ok := p.bell.People.ByPushAddress(k)
	if !ok {
		return nil
	}
	return &subscriber{key: k, since: address.Since, who: at.Locate(p.bell.ListenerAt(id, address)), resting: resting(id)}
}

// source implements ntfy.Source.
type source struct{ *Pusher }

func (p source) Now() time.Time { return p.bell.Now() }

func (p source) Admits(k ntfy.Key) bool {
	_, _, ok := p.bell.People.ByPushAddress(k)
	return ok
}

// Messages takes on a new subscriber, and returns all that is current for him.
func (p source) Messages(k ntfy.Key) (out []ntfy.Message) {
	s := p.subscriberOf(k, p.presence.Whereabouts(), p.bell.People.Resting(p.bell.Now()))
	if s == nil {
		return nil
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.subscribers[k] = s
	for in, one := range p.recent {
		if i, ok := p.bell.View.Shown(in); ok {
			if m, is := p.messageLocked(i, one, p.newsLocked(i), s, true); is {
				out = append(out, m)
			}
			if i.Answers[s.who.Person].Coming() {
				out = append(out, p.orderMessagesLocked(i, one, s, p.ordersOf(i), true)...)
			}
		}
	}
	if t := p.tests[s.who.Person]; t != nil {
		out = append(out, t.sent...)
	}
	return out
}
