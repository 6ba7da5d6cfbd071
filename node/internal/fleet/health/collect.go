package health

import (
	"maps"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/gossip"
	"hivemesh/node/api"
)

const (
	// kioskStartsWithin is how long a box's kiosk may take to show up after the station has started.
	kioskStartsWithin = 3 * time.Minute
	// cutOffShare: a station that reaches no more than one in so many of the others takes the fault to be its own.
	cutOffShare = 10
	// sameSite is the distance in metres within which two stations may share an uplink.
	sameSite = 1000
)

// entry is what this station knows of another. The exported fields are saved.
type entry struct {
	Contact  int64              `cbor:"1,keyasint,omitempty"` // Unix time by the county's clock
	Reach    gossip.Reach       `cbor:"2,keyasint,omitempty"`
	Via      []alerts.StationID `cbor:"3,keyasint,omitempty"`
	Report   *report            `cbor:"4,keyasint,omitempty"` // replaced, never changed
	Reported int64              `cbor:"5,keyasint,omitempty"` // Unix time by the county's clock
	// HadKiosk is kept here because a box does not save it: after a power cut it cannot know that its kiosk is missing.
	HadKiosk bool `cbor:"6,keyasint,omitempty"`

	alive          bool
	arrived, asked time.Time
	noKioskSince   time.Time // since when it is alive, and reports that no kiosk has shown up
}

func (w *Watcher) entryLocked(s alerts.StationID) *entry {
	if w.known[s] == nil {
		w.known[s] = &entry{}
	}
	return w.known[s]
}

func (w *Watcher) receiveReport(_ string, from alerts.StationID, b []byte) {
	r, err := decodeReport(b)
	if err != nil || w.cfg.Peer.IsRevoked(from) {
		return
	}
	kind, _ := w.cfg.KindOf(from)
	now := w.cfg.Peer.Now().Unix()
	w.mu.Lock()
	defer w.mu.Unlock()
	e := w.entryLocked(from)
	w.unsaved = w.unsaved || e.Report == nil || e.Report.gist() != r.gist()
	e.Report, e.Reported, e.Contact, e.arrived = &r, now, now, time.Now()
	if r.Kiosk != api.KioskNone {
		// At an office somebody may have opened the kiosk's page just once, and the staff see a dark screen themselves.
		e.HadKiosk, e.noKioskSince = r.Kiosk != api.KioskOff && !kind.Trusted(), time.Time{}
	} else if e.noKioskSince.IsZero() {
		e.noKioskSince = e.arrived
	}
}

// lostKiosk reports whether the station had a kiosk before its latest start, and has none now.
func (e *entry) lostKiosk() bool {
	return e.HadKiosk && !e.noKioskSince.IsZero() && time.Since(e.noKioskSince) > kioskStartsWithin
}

// observe notes who is in reach. members[0] is this station.
func (w *Watcher) observe(members []gossip.Member) {
	peer, others := w.cfg.Peer, members[1:]
	record, _ := peer.Status(peer.OwnCell())
	w.mu.Lock()
	if record.Leader != "" {
		w.leaderAt = time.Now()
	}
	if !seemsCutOff(members[0], others) {
		w.cutOff = false
	} else if w.cutOff || time.Since(w.blindAt) > meetWithin {
		w.cutOff, w.blindAt = true, time.Now()
	}
	w.mu.Unlock()
	if w.collects() {
		w.noteContacts(others)
	}
}

// seemsCutOff reports whether a station reaches few others, and none that is known to be far away. With one other station there
// is no telling whose link has failed.
func seemsCutOff(self gossip.Member, others []gossip.Member) bool {
	reached := 0
	for _, m := range others {
		if !m.Alive {
			continue
		}
		if reached++; self.Point != nil && m.Point != nil && self.Point.Distance(*m.Point) > sameSite {
			return false
		}
	}
	return len(others) > 1 && reached <= len(others)/cutOffShare
}

func (w *Watcher) noteContacts(others []gossip.Member) {
	now := w.cfg.Peer.Now().Unix()
	via := map[alerts.StationID][]alerts.StationID{}
	for _, m := range others {
		if m.Alive && m.Relayed() {
			via[m.Station] = w.cfg.Peer.Via(m.Station)
		}
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	maps.DeleteFunc(w.known, func(s alerts.StationID, _ *entry) bool { return w.cfg.Peer.IsRevoked(s) })
	for _, m := range others {
		e := w.entryLocked(m.Station)
		w.unsaved = w.unsaved || e.alive != m.Alive
		if e.alive = m.Alive; !m.Alive {
			e.noKioskSince = time.Time{}
			continue
		}
		// At first gossip takes the others' word for it, and they may not have noticed a death yet.
		hearsay := time.Since(w.blindAt) < meetWithin && time.Since(m.Since) < meetWithin
		if !hearsay || e.Contact == 0 {
			e.Contact = now
		}
		e.Reach = m.Reach
		if relays := via[m.Station]; len(relays) > 0 || !m.Relayed() { // its links end before the roll call misses it
			e.Via = relays
		}
		if m.Format < alerts.FormatHealth { // it went back to an older program
			e.Report, e.Reported = nil, 0
		}
	}
}
