package node

import (
	"slices"
	"sync"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// durabilityTTL is how long details about a recorded event made here are kept: longer than the screen that made it
// stays open.
const durabilityTTL = 15 * time.Minute

// durabilityTracker tracks how durable the events made at this station are: fsynced here, copied to other stations,
// recorded.
type durabilityTracker struct {
	publish func(api.Change) // must not block

	mu       sync.Mutex
	events   map[alerts.Hash]*eventDurability
	expiring []durabilityExpiry // recorded events, oldest first
}

type eventDurability struct {
	synced   bool
	copies   []alerts.StationID
	index    uint64
	recorded bool
	refused  alerts.Code // set if the record refused the event

	unsynced  []alerts.Hash // its attachments that are not on disk here
	attached  bool          // it is nothing but its attachment: a copy is what has that, too
	texts     bool          // some of what was written is in attachments
	uncopied  []alerts.Hash // its attachments that no other station has on disk
	elsewhere bool          // other stations have them all
}

type durabilityExpiry struct {
	event alerts.Hash
	until time.Time
}

func newDurabilityTracker(publish func(api.Change)) *durabilityTracker {
	return &durabilityTracker{publish: publish, events: map[alerts.Hash]*eventDurability{}}
}

// track starts following an event made here, and its attachments.
func (k *durabilityTracker) track(e alerts.Event, added []newAttachment) {
	_, attached := e.Body.(*alerts.Attached)
	k.mu.Lock()
	defer k.mu.Unlock()
	if k.events[e.ID] != nil {
		return
	}
	k.events[e.ID] = newEventDurability(added, attached)
}

func newEventDurability(added []newAttachment, attached bool) *eventDurability {
	e := &eventDurability{attached: attached, texts: len(added) > 0}
	for _, a := range added {
		e.unsynced, e.uncopied = append(e.unsynced, a.hash), append(e.uncopied, a.hash)
	}
	return e
}

// trackRestored follows an event that was made elsewhere or before a restart, whose texts a repetition brings: it is kept
// only as well as those are. stored says how the event itself is.
func (k *durabilityTracker) trackRestored(id alerts.Hash, texts []newAttachment, stored func(alerts.Hash) (api.Kept, bool)) {
	k.mu.Lock()
	known := k.events[id] != nil
	if !known {
		k.events[id] = newEventDurability(texts, false)
	}
	k.mu.Unlock()
	if known {
		return
	}
	was, _ := stored(id) // after it is followed, so that no change is missed
	if was.Here {
		k.setSynced(id, true)
	}
	if was.Recorded {
		k.setRecorded(id, was.Index, nil)
	}
}

func (k *durabilityTracker) setSynced(id alerts.Hash, fsynced bool) {
	k.update(id, nil, func(e *eventDurability) { e.synced = fsynced })
}

func (k *durabilityTracker) addCopy(id alerts.Hash, by alerts.StationID) {
	k.update(id, nil, func(e *eventDurability) {
		if !e.attached {
			e.addCopy(by)
		}
	})
}

// attachmentSynced notes that an attachment of an event is on this station's disk, attachmentCopied that it is on another's.
func (k *durabilityTracker) attachmentSynced(id, attachment alerts.Hash) {
	k.update(id, nil, func(e *eventDurability) {
		e.unsynced = slices.DeleteFunc(e.unsynced, func(h alerts.Hash) bool { return h == attachment })
	})
}

func (k *durabilityTracker) attachmentCopied(id, attachment alerts.Hash, by alerts.StationID) {
	k.update(id, nil, func(e *eventDurability) {
		e.uncopied = slices.DeleteFunc(e.uncopied, func(h alerts.Hash) bool { return h == attachment })
		if e.elsewhere = len(e.uncopied) == 0; e.attached {
			e.addCopy(by)
		}
	})
}

// setRecorded notes that an event is recorded and, if it was refused, why.
func (k *durabilityTracker) setRecorded(id alerts.Hash, index uint64, refused *api.Refusal) {
	k.update(id, refused, func(e *eventDurability) {
		if e.recorded {
			return
		}
		e.recorded, e.index = true, index
		if refused != nil {
			e.refused = refused.Code
		}
		k.expiring = append(k.expiring, durabilityExpiry{id, time.Now().Add(durabilityTTL)})
		for len(k.expiring) > 0 && time.Now().After(k.expiring[0].until) {
			delete(k.events, k.expiring[0].event)
			k.expiring = k.expiring[1:]
		}
	})
}

// update changes an event's state and publishes what is new under the lock: otherwise two concurrent changes could be
// published in the wrong order, and a client waiting for the record would wait forever. A refusal is published before
// the recorded state, so that such a client sees the refusal.
func (k *durabilityTracker) update(id alerts.Hash, refused *api.Refusal, f func(*eventDurability)) {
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

// kept returns how durable an event is; false if it was not made here or was recorded long ago.
func (k *durabilityTracker) kept(id alerts.Hash) (api.Kept, bool) {
	k.mu.Lock()
	defer k.mu.Unlock()
	e, ok := k.events[id]
	if !ok {
		return api.Kept{}, false
	}
	return e.kept(), true
}

func (e *eventDurability) addCopy(by alerts.StationID) {
	if !slices.Contains(e.copies, by) {
		e.copies = append(e.copies, by)
	}
}

func (e *eventDurability) kept() api.Kept {
	return api.Kept{
		Here: e.synced && len(e.unsynced) == 0, Near: len(e.copies), Recorded: e.recorded, Index: e.index, Refused: e.refused,
		TextsHereOnly: e.texts && !e.elsewhere,
	}
}

// refusedCode returns why an entry was refused, or "" if it was accepted.
func refusedCode(v alerts.Verdict) alerts.Code {
	if v.Accepted() {
		return ""
	}
	return v.Code
}
