// Package durability tracks how safely the events that were made at this station are stored: on its disk, at other stations,
// in the record. It stores nothing itself: those who do, tell it.
//
// The rule not to break: it never claims more than it was told, and publishes the changes of one event in order.
package durability

import (
	"slices"
	"sync"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// recordedTTL is how long details about a recorded event made here are kept: longer than the screen that made it
// stays open.
const recordedTTL = 15 * time.Minute

// Tracker follows the events made at this station.
type Tracker struct {
	publish func(api.Change) // must not block

	mu       sync.Mutex
	events   map[alerts.Hash]*state
	expiring []expiry // recorded events, oldest first
}

type state struct {
	synced   bool
	copies   []alerts.StationID
	index    uint64
	recorded bool
	refused  alerts.Code  // set if the record refused the event
	refusal  *api.Refusal // the same, with its reasons

	unsynced  []alerts.Hash // its attachments that are not on disk here
	attached  bool          // it is nothing but its attachment: a copy is what has that, too
	texts     bool          // some of what was written is in attachments
	uncopied  []alerts.Hash // its attachments that no other station has on disk
	elsewhere bool          // other stations have them all
}

type expiry struct {
	event alerts.Hash
	until time.Time
}

// New returns a tracker that tells publish of every change.
func New(publish func(api.Change)) *Tracker {
	return &Tracker{publish: publish, events: map[alerts.Hash]*state{}}
}

// Track starts following an event made here, and its attachments.
func (k *Tracker) Track(e alerts.Event, added []alerts.Hash) {
	_, attached := e.Body.(*alerts.Attached)
	k.mu.Lock()
	defer k.mu.Unlock()
	if k.events[e.ID] != nil {
		return
	}
	k.events[e.ID] = newState(added, attached)
}

func newState(added []alerts.Hash, attached bool) *state {
	return &state{attached: attached, texts: len(added) > 0, unsynced: slices.Clone(added), uncopied: slices.Clone(added)}
}

// TrackRestored follows an event that was made elsewhere or before a restart, whose texts a repetition brings: it is kept
// only as well as those are. stored says how the event itself is.
func (k *Tracker) TrackRestored(id alerts.Hash, texts []alerts.Hash, stored func(alerts.Hash) (api.Kept, bool)) {
	k.mu.Lock()
	known := k.events[id] != nil
	if !known {
		k.events[id] = newState(texts, false)
	}
	k.mu.Unlock()
	if known {
		return
	}
	was, _ := stored(id) // after it is followed, so that no change is missed
	if was.Here {
		k.SetSynced(id, true)
	}
	if was.Recorded {
		k.SetRecorded(id, was.Index, nil)
	}
}

// SetSynced notes that an event is on this station's disk, or that a damaged disk lost it again.
func (k *Tracker) SetSynced(id alerts.Hash, fsynced bool) {
	k.update(id, nil, func(e *state) { e.synced = fsynced })
}

// AddCopy notes that another station has an event on disk.
func (k *Tracker) AddCopy(id alerts.Hash, by alerts.StationID) {
	k.update(id, nil, func(e *state) {
		if !e.attached {
			e.addCopy(by)
		}
	})
}

// AttachmentSynced notes that an attachment of an event is on this station's disk.
func (k *Tracker) AttachmentSynced(id, attachment alerts.Hash) {
	k.update(id, nil, func(e *state) {
		e.unsynced = slices.DeleteFunc(e.unsynced, func(h alerts.Hash) bool { return h == attachment })
	})
}

// AttachmentCopied notes that an attachment of an event is on another station's disk.
func (k *Tracker) AttachmentCopied(id, attachment alerts.Hash, by alerts.StationID) {
	k.update(id, nil, func(e *state) {
		e.uncopied = slices.DeleteFunc(e.uncopied, func(h alerts.Hash) bool { return h == attachment })
		if e.elsewhere = len(e.uncopied) == 0; e.attached {
			e.addCopy(by)
		}
	})
}

// SetRecorded notes that an event is recorded and, if it was refused, why.
func (k *Tracker) SetRecorded(id alerts.Hash, index uint64, refused *api.Refusal) {
	k.update(id, refused, func(e *state) {
		if e.recorded {
			return
		}
		e.recorded, e.index = true, index
		if refused != nil {
			e.refused, e.refusal = refused.Code, refused
		}
		k.expiring = append(k.expiring, expiry{id, time.Now().Add(recordedTTL)})
		for len(k.expiring) > 0 && time.Now().After(k.expiring[0].until) {
			delete(k.events, k.expiring[0].event)
			k.expiring = k.expiring[1:]
		}
	})
}

// update changes an event's state and publishes what is new under the lock: otherwise two concurrent changes could be
// published in the wrong order, and a client waiting for the record would wait forever. A refusal is published before
// the recorded state, so that such a client sees the refusal.
func (k *Tracker) update(id alerts.Hash, refused *api.Refusal, f func(*state)) {
	k.mu.Lock()
	defer k.mu.Unlock()
	e, ok := k.events[id]
	if !ok {
		return
	}
	before := e.kept()
	f(e)
	if refused != nil {
		k.publish(api.Change{Refused: refused})
	}
	if now := e.kept(); now != before {
		k.publish(api.Change{Event: id, Kept: now})
	}
}

// Kept returns how durable an event is; false if it was not made here or was recorded long ago.
func (k *Tracker) Kept(id alerts.Hash) (api.Kept, bool) {
	k.mu.Lock()
	defer k.mu.Unlock()
	e, ok := k.events[id]
	if !ok {
		return api.Kept{}, false
	}
	return e.kept(), true
}

// Refusal returns why the record refused an event; nil if it has not, or if Kept does not know the event.
func (k *Tracker) Refusal(id alerts.Hash) *api.Refusal {
	k.mu.Lock()
	defer k.mu.Unlock()
	if e, ok := k.events[id]; ok {
		return e.refusal
	}
	return nil
}

func (e *state) addCopy(by alerts.StationID) {
	if !slices.Contains(e.copies, by) {
		e.copies = append(e.copies, by)
	}
}

func (e *state) kept() api.Kept {
	return api.Kept{
		Here: e.synced && len(e.unsynced) == 0, Near: len(e.copies), Recorded: e.recorded, Index: e.index, Refused: e.refused,
		TextsHereOnly: e.texts && !e.elsewhere,
	}
}
