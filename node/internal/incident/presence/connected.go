package presence

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"
	"sync"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/wire"
	"hivemesh/node/api"
)

const (
	presenceTopic = "present"
	// presenceInterval is how often a station announces its connected people without a change; presenceTTL is how
	// long others keep it: two messages may be lost.
	presenceInterval = 10 * time.Second
	presenceTTL      = 35 * time.Second
	// maxUnits and maxGroups limit one station's announcement so that it fits a frame. The rest is left out.
	maxUnits  = 250
	maxGroups = 250
)

// presenceTable knows who is connected at which station, as announced by each: soft state in memory for the unit
// board and the coverage map, never recorded.
type presenceTable struct {
	self alerts.StationID

	mu         sync.Mutex
	known      map[alerts.StationID]api.Presence
	lastSent   []byte // encoded announcement sent last
	lastSentAt time.Time
}

// presenceForm is one station's announcement.
type presenceForm struct {
	Units  []string    `cbor:"1,keyasint,omitempty"`
	Groups []groupForm `cbor:"2,keyasint,omitempty"`
}

// groupForm counts potential listeners in one map square; degrees of its centre.
type groupForm struct {
	Lon   float64  `cbor:"1,keyasint"`
	Lat   float64  `cbor:"2,keyasint"`
	Roles []string `cbor:"3,keyasint"`
	N     int      `cbor:"4,keyasint"`
}

func newPresenceTable(self alerts.StationID) *presenceTable {
	return &presenceTable{self: self, known: map[alerts.StationID]api.Presence{}}
}

// updateOwn stores who is connected here and returns the announcement to send, or nil if none is due.
func (p *presenceTable) updateOwn(c api.Presence) []byte {
	c.Station, c.At = p.self, time.Now()
	b, err := encodePresence(c)
	if err != nil {
		return nil // cannot happen: strings and numbers always encode
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.known[p.self] = c
	if bytes.Equal(b, p.lastSent) && time.Since(p.lastSentAt) < presenceInterval {
		return nil
	}
	p.lastSent, p.lastSentAt = b, time.Now()
	return b
}

func encodePresence(c api.Presence) ([]byte, error) {
	var f presenceForm
	for _, u := range c.Units[:min(len(c.Units), maxUnits)] {
		f.Units = append(f.Units, string(u))
	}
	for _, g := range c.Listeners[:min(len(c.Listeners), maxGroups)] {
		form := groupForm{Lon: g.At.Lon, Lat: g.At.Lat, N: g.N}
		for _, r := range g.Roles {
			form.Roles = append(form.Roles, string(r))
		}
		f.Groups = append(f.Groups, form)
	}
	return wire.Canonical.Marshal(f)
}

// merge stores another station's announcement. Errors wrap wire.ErrMalformed.
func (p *presenceTable) merge(from alerts.StationID, b []byte) error {
	var f presenceForm
	if err := wire.Strict.Unmarshal(b, &f); err != nil {
		return fmt.Errorf("%w: presence: %w", wire.ErrMalformed, err)
	}
	if len(f.Units) > maxUnits || len(f.Groups) > maxGroups {
		return fmt.Errorf("%w: presence: %d units, %d groups", wire.ErrMalformed, len(f.Units), len(f.Groups))
	}
	c := api.Presence{Station: from, At: time.Now()}
	for _, u := range f.Units {
		c.Units = append(c.Units, alerts.PersonID(u))
	}
	for _, g := range f.Groups {
		at := alerts.Point{Lon: g.Lon, Lat: g.Lat}
		if err := at.Check(); err != nil {
			return fmt.Errorf("%w: presence: %w", wire.ErrMalformed, err)
		}
		l := alerts.ListenerCount{At: at, N: g.N}
		for _, r := range g.Roles {
			l.Roles = append(l.Roles, alerts.Role(r))
		}
		c.Listeners = append(c.Listeners, l)
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.known[from] = c
	return nil
}

// all returns the current announcements, ordered by station.
func (p *presenceTable) all() []api.Presence {
	p.mu.Lock()
	defer p.mu.Unlock()
	out := make([]api.Presence, 0, len(p.known))
	for s, c := range p.known {
		if time.Since(c.At) > presenceTTL { // also this station's own: it is updated only while somebody watches
			delete(p.known, s)
			continue
		}
		out = append(out, c)
	}
	slices.SortFunc(out, func(a, b api.Presence) int { return cmp.Compare(a.Station, b.Station) })
	return out
}

// sharePresence announces who is connected here to the stations where a dispatcher is watching.
func (t *Tracker) sharePresence() {
	var to []alerts.StationID
	looking := false
	for _, m := range t.peer.Members() {
		looking = looking || m.WantsPositions
		if m.WantsPositions && m.Alive && m.Station != t.self.Station {
			to = append(to, m.Station)
		}
	}
	if !looking {
		return // no dispatcher is watching
	}
	if b := t.connected.updateOwn((*t.devices.Load()).LocalPresence()); b != nil && len(to) > 0 && !t.monitor.Shedding() {
		t.peer.Cast(alerts.PriorityPosition, presenceTopic, b, to...)
	}
}

// Presences returns the latest reports of who is connected to each station, including this one.
func (t *Tracker) Presences() []api.Presence { return t.connected.all() }
