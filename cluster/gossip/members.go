package gossip

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/hashicorp/memberlist"

	"hivemesh/alerts"
	"hivemesh/cluster/gossip/internal/rollcall"
	"hivemesh/cluster/trust"
)

// Member is a station of the county, alive or not.
type Member struct {
	Station alerts.StationID
	Hints
	Alive bool      // it answers the roll call; of an older program: memberlist believes it alive
	Since time.Time // of the last change of Alive; zero: never met since this station started

	listed bool // memberlist believes it alive
	digest [digestLength]byte
}

// isPresent reports whether both memberlist and the roll call take a member for alive.
func (m Member) isPresent() bool { return m.listed && m.Alive }

// members holds every station ever seen. memberlist calls its methods under its own lock, so they only note changes;
// run passes them on.
type members struct {
	self    alerts.StationID
	revoked func(alerts.StationID) bool // reports whether a station was revoked

	mu      sync.Mutex
	all     map[alerts.StationID]Member
	sorted  []Member           // cache of list; nil: outdated
	changed []alerts.StationID // to be passed on, each once
	removed []Member           // revoked members, to be passed on once more
	watch   []func(Member)
	dirty   bool // differs from the peers file
	moved   bool // an address differs from it, perhaps only of a relayed station
	savedAt time.Time
	wake    chan struct{}

	roll   *rollcall.Roll        // guarded by mu
	askers chan alerts.StationID // stations that wait for an answer
	askNow chan struct{}         // memberlist and the roll call disagree
}

func newMembers(self alerts.StationID, gone func(alerts.StationID) bool) *members {
	if gone == nil {
		gone = func(alerts.StationID) bool { return false }
	}
	m := &members{
		self: self, revoked: gone, all: make(map[alerts.StationID]Member), wake: make(chan struct{}, 1),
		askers: make(chan alerts.StationID, packetQueue), askNow: make(chan struct{}, 1),
	}
	m.roll = rollcall.New(self, m.setAliveLocked)
	return m
}

// NotifyAlive implements memberlist.AliveDelegate. It refuses stations that were revoked or sent malformed hints.
func (m *members) NotifyAlive(n *memberlist.Node) error {
	if id := alerts.StationID(n.Name); id != m.self && m.revoked(id) {
		return fmt.Errorf("%w: %s", trust.ErrRevoked, id)
	}
	_, err := decodeHints(n.Meta)
	return err
}

// NotifyJoin implements memberlist.EventDelegate.
func (m *members) NotifyJoin(n *memberlist.Node) { m.update(n, true) }

// NotifyUpdate implements memberlist.EventDelegate.
func (m *members) NotifyUpdate(n *memberlist.Node) { m.update(n, true) }

// NotifyLeave implements memberlist.EventDelegate.
func (m *members) NotifyLeave(n *memberlist.Node) { m.update(n, false) }

func (m *members) update(n *memberlist.Node, listed bool) {
	hints, err := decodeHints(n.Meta)
	if err != nil {
		return // cannot happen: NotifyAlive refused it
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	id := alerts.StationID(n.Name)
	if id != m.self && m.revoked(id) {
		return // memberlist may still report a revoked station
	}
	old, known := m.all[id]
	now := Member{Station: id, Hints: hints, Since: old.Since, listed: listed, digest: digestOf(n)}
	now.Alive = m.isUpLocked(now)
	if !known || old.Alive != now.Alive || old.Since.IsZero() {
		now.Since = time.Now()
	}
	m.all[id], m.sorted = now, nil
	moved := old.Mesh != now.Mesh || old.HTTP != now.HTTP
	m.dirty = m.dirty || !known || old.Name != now.Name || old.Format != now.Format || old.Reach != now.Reach || old.Admits != now.Admits ||
		moved && !now.Relayed()
	m.moved = m.moved || moved
	m.queue(id)
}

// dropRevoked removes revoked stations; watchers get each of them once more, as dead.
func (m *members) dropRevoked() {
	m.mu.Lock()
	defer m.mu.Unlock()
	for id, x := range m.all {
		if id == m.self || !m.revoked(id) {
			continue
		}
		delete(m.all, id)
		m.roll.Remove(id)
		m.dirty, m.sorted = true, nil
		x.Alive = false
		m.removed = append(m.removed, x)
		select {
		case m.wake <- struct{}{}:
		default:
		}
	}
}

func (m *members) queue(id alerts.StationID) {
	if !slices.Contains(m.changed, id) {
		m.changed = append(m.changed, id)
	}
	select {
	case m.wake <- struct{}{}:
	default:
	}
}

// onChange calls f for every known member now and after each change, one call at a time.
func (m *members) onChange(f func(Member)) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.watch = append(m.watch, f)
	for id := range m.all {
		m.queue(id)
	}
}

// run passes changes on until done; only the latest state of a member is passed on.
func (m *members) run(done <-chan struct{}) {
	for {
		select {
		case <-m.wake:
		case <-done:
			return
		}
		m.mu.Lock()
		var out []Member
		for _, id := range m.changed {
			if x, ok := m.all[id]; ok {
				out = append(out, x)
			}
		}
		out = append(out, m.removed...)
		m.changed, m.removed = nil, nil
		watch := slices.Clone(m.watch)
		m.mu.Unlock()
		for _, x := range out {
			for _, f := range watch {
				f(x)
			}
		}
	}
}

// list returns all members, this station first. The slice is shared and must not be changed.
func (m *members) list() []Member {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.sorted == nil {
		m.sorted = slices.SortedFunc(maps.Values(m.all), func(a, b Member) int {
			return cmp.Or(btoi(b.Station == m.self)-btoi(a.Station == m.self), cmp.Compare(a.Station, b.Station))
		})
	}
	return m.sorted
}

func btoi(b bool) int {
	if b {
		return 1
	}
	return 0
}

func (m *members) find(id alerts.StationID) (Member, bool) {
	m.mu.Lock()
	defer m.mu.Unlock()
	x, ok := m.all[id]
	return x, ok
}
