package live

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"sync"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// inbox queues the station's changes without blocking it. A newer change of the same thing replaces the older one and
// takes the later place: the queue is bounded by the number of things, and no cursor overtakes the incidents before it.
type inbox struct {
	wake chan struct{}

	mu        sync.Mutex
	incidents latestQueue[api.Change]
	urgent    map[string]bool     // incidents whose alarms may have changed
	others    latestQueue[change] // how events are kept, refusals, config
	counts    latestQueue[change] // receipts, delivery and stations: after everything else
}

// change is a change at the station or, with madeBy, that somebody has just made its Event here.
type change struct {
	api.Change
	madeBy alerts.PersonID
	madeOn string // Subject.OnDevice
	madeIn alerts.IncidentID
}

func newInbox() *inbox {
	return &inbox{wake: make(chan struct{}, 1), incidents: newLatestQueue[api.Change](), urgent: map[string]bool{}, others: newLatestQueue[change](), counts: newLatestQueue[change]()}
}

// latestQueue is a queue in which a newer change replaces the older one with the same key.
type latestQueue[C any] struct {
	latest map[string]queuedChange[C]
	order  []queueSlot
	seq    uint64
}

type queuedChange[C any] struct {
	change C
	seq    uint64
}

type queueSlot struct {
	key string
	seq uint64
}

func newLatestQueue[C any]() latestQueue[C] {
	return latestQueue[C]{latest: map[string]queuedChange[C]{}}
}

func (l *latestQueue[C]) put(key string, c C) {
	l.seq++
	l.latest[key] = queuedChange[C]{c, l.seq}
	l.order = append(l.order, queueSlot{key, l.seq})
	if len(l.order) > 2*len(l.latest)+64 {
		l.compact()
	}
}

func (l *latestQueue[C]) compact() {
	keep := l.order[:0]
	for _, t := range l.order {
		if l.latest[t.key].seq == t.seq {
			keep = append(keep, t)
		}
	}
	l.order = keep
}

// take appends up to n changes to dst, oldest first.
func (l *latestQueue[C]) take(dst []C, n int) []C {
	dst = slices.Grow(dst, min(n, len(l.latest)))
	used := 0
	for _, t := range l.order {
		if n == 0 {
			break
		}
		used++
		if w, ok := l.latest[t.key]; ok && w.seq == t.seq {
			dst = append(dst, w.change)
			delete(l.latest, t.key)
			n--
		}
	}
	l.order = l.order[:copy(l.order, l.order[used:])]
	return dst
}

// put queues a change. It wakes nobody.
func (b *inbox) put(c api.Change) {
	b.mu.Lock()
	defer b.mu.Unlock()
	switch {
	case c.Incident != nil:
		b.incidents.put(string(c.Incident.ID), c)
		if c.Urgent {
			b.urgent[string(c.Incident.ID)] = true
		}
	case c.Refused != nil:
		b.others.put("r"+string(c.Refused.Event[:]), change{Change: c})
	case !c.Event.IsZero():
		b.others.put("k"+string(c.Event[:]), change{Change: c})
	case c.ReceiptsOf != "":
		b.counts.put("c"+strconv.Itoa(c.Wave)+"/"+string(c.ReceiptsOf), change{Change: c})
	case c.DeliveryOf != "":
		b.counts.put("r"+string(c.DeliveryOf), change{Change: c})
	case c.Warnings:
		b.others.put("w", change{Change: c})
	case c.Replies:
		b.others.put("u", change{Change: c})
	case c.ConfigChanged:
		b.others.put("p", change{Change: c})
	case c.Retired: // no other change of stations may replace it
		b.counts.put("x", change{Change: c})
	case c.Stations:
		b.counts.put("s", change{Change: c})
	}
}

// putMade queues that somebody has made an event here. It wakes nobody.
func (b *inbox) putMade(c change) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.others.put("m"+string(c.Event[:]), c)
}

// hasIncidents reports whether changes of incidents wait.
func (b *inbox) hasIncidents() bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	return len(b.incidents.latest) > 0
}

func (b *inbox) signal() {
	select {
	case b.wake <- struct{}{}:
	default:
	}
}

// Batch sizes. Larger batches need fewer writes per socket; smaller ones delay the first alarm less.
const (
	batchIncidents = 64
	batchRest      = 256
)

// take returns the next changes, and whether more are waiting. early are incidents whose alarms may have changed and
// whose changes are not in this batch: alarms do not wait for their turn.
func (b *inbox) take() (incidents []api.Change, early []*alerts.Incident, rest []change, more bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	incidents = b.incidents.take(nil, batchIncidents)
	for _, c := range incidents {
		delete(b.urgent, string(c.Incident.ID))
	}
	for _, id := range slices.Sorted(maps.Keys(b.urgent)) {
		early = append(early, b.incidents.latest[id].change.Incident)
	}
	clear(b.urgent)
	rest = b.others.take(nil, batchRest)
	rest = b.counts.take(rest, batchRest-len(rest))
	return incidents, early, rest, len(b.incidents.latest)+len(b.others.latest)+len(b.counts.latest) > 0
}

// waveKey identifies a wave. Wave 0 stands for the incident's calls for support.
type waveKey struct {
	incident alerts.IncidentID
	wave     int
}

func (k waveKey) compare(o waveKey) int {
	return cmp.Or(cmp.Compare(k.incident, o.incident), cmp.Compare(k.wave, o.wave))
}
