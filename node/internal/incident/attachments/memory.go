package attachments

import (
	"time"

	"github.com/google/uuid"
	"go.uber.org/zap"

	"hivemesh/alerts"
)

// The attachments of an incident that is over leave memory, as its entries do, and are read again when it is built.
// Whoever has just got an incident from the view finds its attachments in memory, unless the disk fails.

const (
	// closedInMemory is how many closed incidents keep their attachments in memory: most of what still happens to an
	// incident comes soon after its end.
	closedInMemory = 256
	// evictAfter is how long they stay after their last use in any case.
	evictAfter = 2 * time.Second
	// evictPerTick bounds the work of a tick after a burst: some milliseconds.
	evictPerTick = 2000
	// recallTimeout is how long the disk is waited for. Whoever waits may hold up an alarm.
	recallTimeout = 200 * time.Millisecond
	// recheckArchived is for how long sweeps read the attachments of an archived incident again. What had to be deleted
	// when it was archived is still there if the disk failed then, or the station stopped.
	recheckArchived = 48 * time.Hour
)

// residence says which incidents have their attachments in memory. Store.mu guards it.
type residence struct {
	spared  int                             // closedInMemory, except in tests
	lastUse map[alerts.IncidentID]time.Time // of closed incidents whose attachments are in memory
	order   []alerts.IncidentID             // the same incidents; the first is the next to leave
	evicted map[uuid.UUID]bool              // incidents whose attachments are on disk alone; true: a post is known to have them all
	late    int                             // reads that the disk has not answered in time, and not yet
}

// evictedKey is an incident's key in residence.evicted, which has a month of them: a quarter of the size of the id.
func evictedKey(in alerts.IncidentID) (uuid.UUID, bool) {
	key, err := uuid.Parse(string(in))
	return key, err == nil && in != alerts.DirectoryID
}

func (r *residence) isEvicted(in alerts.IncidentID) bool {
	key, ok := evictedKey(in)
	_, evicted := r.evicted[key]
	return ok && evicted
}

func (a *Store) isEvicted(in alerts.IncidentID) bool {
	a.mu.Lock()
	defer a.mu.Unlock()
	return a.residence.isEvicted(in)
}

// unmark takes an incident out of evicted.
func (a *Store) unmark(in alerts.IncidentID) {
	key, _ := evictedKey(in)
	a.mu.Lock()
	defer a.mu.Unlock()
	delete(a.residence.evicted, key)
}

// listStored notes which incidents have attachments on disk, and loads those of the directory. The view builds the open
// incidents at a start, which recalls theirs.
func (a *Store) listStored() {
	for _, of := range a.texts.Attachments().Incidents() {
		_, archived := a.view.Archived(alerts.IncidentID(of))
		if key, ok := evictedKey(alerts.IncidentID(of)); ok && !archived {
			a.residence.evicted[key] = false
		}
	}
	a.loadFromDisk(alerts.DirectoryID)
}

// loadForSweep loads what is on disk, except of evicted incidents that are shown, and of those that were archived long
// ago and have been checked since. It returns the archived incidents.
func (a *Store) loadForSweep() (archived []alerts.IncidentID) {
	for _, of := range a.texts.Attachments().Incidents() {
		in := alerts.IncidentID(of)
		evicted := a.isEvicted(in)
		if _, shown := a.view.Header(in); shown && evicted {
			continue
		}
		by, is := a.view.Archived(in)
		if !is {
			a.loadFromDisk(in)
			continue
		}
		archived = append(archived, in)
		if evicted || a.peer.Now().Sub(by.At) < recheckArchived {
			a.loadFromDisk(in)
			a.noteClosed(in)
		}
	}
	return archived
}

// loadFromDisk adds the attachments of an incident that are not in memory. If the disk fails, the incident stays evicted.
func (a *Store) loadFromDisk(in alerts.IncidentID) {
	list, err := a.texts.Attachments().Of(string(in))
	if err != nil {
		a.log.Warn("attachments cannot be read", zap.Error(err))
		return
	}
	key, _ := evictedKey(in)
	a.mu.Lock()
	replicated := a.residence.evicted[key]
	a.mu.Unlock()
	for h, d := range list {
		if a.Find(h) == nil && !a.tasks.has(h) { // a scheduled task is deleting it
			a.load(h, d.Document, d.Since, replicated)
		}
	}
	a.unmark(in)
}

// recall brings the attachments of an incident back into memory; false: the disk does not give them now. While it owes
// an answer, nobody else waits for it.
func (a *Store) recall(in alerts.IncidentID) bool {
	if a.use(in) {
		return true
	}
	a.mu.Lock()
	hangs := a.residence.late > 0
	a.mu.Unlock()
	if hangs {
		return false
	}
	done := make(chan struct{})
	go func() {
		defer close(done)
		a.loadFromDisk(in)
	}()
	timer := time.NewTimer(recallTimeout)
	defer timer.Stop()
	select {
	case <-done:
		return a.use(in)
	case <-timer.C:
	}
	a.countLate(1)
	go func() {
		<-done
		a.countLate(-1)
	}()
	return false
}

func (a *Store) countLate(n int) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.residence.late += n
}

// use reports whether the attachments of an incident are in memory, and keeps them there for evictAfter.
func (a *Store) use(in alerts.IncidentID) bool {
	a.mu.Lock()
	defer a.mu.Unlock()
	if _, closed := a.residence.lastUse[in]; closed {
		a.residence.lastUse[in] = time.Now()
	}
	return !a.residence.isEvicted(in)
}

// InMemory is use for an incident and those merged into it.
func (a *Store) InMemory(i *alerts.Incident) bool {
	all := a.use(i.ID)
	for _, m := range i.MergedIncidents {
		all = a.use(m.ID) && all
	}
	return all
}

// noteIfClosed lets the attachments of a closed incident leave memory later, and makes room for them now: a start may
// build a hundred thousand incidents before the first tick.
func (a *Store) noteIfClosed(i *alerts.Incident) {
	if i.Status.Closed() {
		a.noteClosed(i.ID)
		a.evict(2)
	}
}

func (a *Store) noteClosed(in alerts.IncidentID) {
	a.mu.Lock()
	defer a.mu.Unlock()
	r := &a.residence
	if _, noted := r.lastUse[in]; !noted && (len(a.of[in])+len(a.refs[in]) > 0 || a.progress[in] != nil) {
		r.lastUse[in], r.order = time.Now(), append(r.order, in)
	}
}

// Tick lets the attachments of closed incidents leave memory. It is called once a second.
func (a *Store) Tick() { a.evict(evictPerTick) }

// evict looks at so many closed incidents beyond those that are spared, and drops from memory what is not needed of them.
func (a *Store) evict(most int) {
	r := &a.residence
	a.mu.Lock()
	n := min(most, max(0, len(r.order)-r.spared))
	first := r.order[:n:n]
	r.order = r.order[n:]
	a.mu.Unlock()
	for _, in := range first {
		h, shown := a.view.Header(in)
		archived := false
		if !shown {
			_, archived = a.view.Archived(in)
		}
		a.mu.Lock()
		switch {
		case shown && !h.Status.Closed(): // it was reopened
			delete(r.lastUse, in)
		case h.Provisional || time.Since(r.lastUse[in]) < evictAfter || a.neededLocked(in):
			r.order = append(r.order, in)
		default:
			a.evictLocked(in, archived)
		}
		a.mu.Unlock()
	}
}

// neededLocked reports whether an attachment of the incident is still to be written, copied, fetched or checked, or
// describes whom a search looks for.
func (a *Store) neededLocked(in alerts.IncidentID) bool {
	for h, w := range a.of[in] {
		if w.unkept || !w.write.succeeded() || w.Described != nil || a.tasks.has(h) {
			return true
		}
	}
	for h := range a.refs[in] {
		if a.tasks.has(h) {
			return true
		}
	}
	return a.tasks.has(checkKey(in))
}

// evictLocked drops an incident's attachments from memory. Nobody recalls those of an archived one.
func (a *Store) evictLocked(in alerts.IncidentID, archived bool) {
	delete(a.residence.lastUse, in)
	key, ok := evictedKey(in)
	if !ok {
		return
	}
	unread := a.residence.isEvicted(in)
	replicated := len(a.of[in]) > 0 && !unread
	for h, w := range a.of[in] {
		replicated = replicated && w.replicated
		delete(a.stored, h)
	}
	delete(a.of, in)
	delete(a.refs, in)
	delete(a.progress, in)
	if !archived || unread {
		a.residence.evicted[key] = replicated
	}
}

// someEvicted returns up to n incidents whose attachments are on disk alone, other ones each time.
func (a *Store) someEvicted(n int) (out []alerts.IncidentID) {
	a.mu.Lock()
	defer a.mu.Unlock()
	for key := range a.residence.evicted { // in random order
		if len(out) == n {
			break
		}
		out = append(out, alerts.IncidentID(key.String()))
	}
	return out
}

// Spare sets how many closed incidents keep their attachments in memory. Tests of a whole station have too few for the default.
func (a *Store) Spare(closed int) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.residence.spared = closed
}

// Empty reports whether no attachment is in memory.
func (a *Store) Empty() bool {
	a.mu.Lock()
	defer a.mu.Unlock()
	return len(a.stored)+len(a.of) == 0
}
