package live

import (
	"sync"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// closedIncidents keeps the closed incidents that hellos have named lately. A device names the same hundreds in each hello,
// and building one from the disk takes some tenths of a millisecond, which must not pass under the hub's lock.
// They serve to end alarms and to withdraw, but not to be shown: their attachments may have left memory.
type closedIncidents struct {
	source Incidents

	mu            sync.Mutex
	recent, older map[alerts.IncidentID]*closedIncident
}

// closedIncident is entered before its incident is built, so that a change in between removes it.
type closedIncident struct{ built *alerts.Incident }

const (
	// maxNamed is the most that one hello names, and bounds each of the two generations.
	maxNamed = maxHeard + maxShows
	// closedTicks is the time between two calls of age.
	closedTicks = int(time.Minute / Tick)
)

// incident is Incidents.Incident.
func (c *closedIncidents) incident(id alerts.IncidentID) (*alerts.Incident, bool) {
	entry, built := c.enter(id)
	if built != nil {
		return built, true
	}
	i, ok := c.source.Incident(id)
	c.mu.Lock()
	defer c.mu.Unlock()
	if ok && i.Status.Closed() && !i.Provisional() {
		entry.built = i
	} else {
		delete(c.recent, id)
	}
	return i, ok
}

// enter puts an incident among the recent ones.
func (c *closedIncidents) enter(id alerts.IncidentID) (entry *closedIncident, built *alerts.Incident) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if entry = c.recent[id]; entry != nil {
		return entry, entry.built
	}
	if entry = c.older[id]; entry == nil {
		entry = &closedIncident{}
	}
	if len(c.recent) >= maxNamed {
		c.older, c.recent = c.recent, nil
	}
	if c.recent == nil {
		c.recent = map[alerts.IncidentID]*closedIncident{}
	}
	c.recent[id] = entry
	return entry, entry.built
}

// changed drops what a change outdates.
func (c *closedIncidents) changed(change api.Change) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if change.ConfigChanged {
		c.recent, c.older = nil, nil
	}
	if i := change.Incident; i != nil {
		delete(c.recent, i.ID)
		delete(c.older, i.ID)
	}
}

// age drops what no hello has named since the last call.
func (c *closedIncidents) age() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.older, c.recent = c.recent, nil
}
