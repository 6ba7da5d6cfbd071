package submit

import "sync"

// eventLock serialises the making of events here, so that each sees the one before. An alarm waits only for the event
// in progress, not for queued decisions: after a partition a desk makes hundreds at once.
type eventLock struct{ one, others sync.Mutex }

func (l *eventLock) Lock() {
	l.others.Lock()
	l.one.Lock()
}

func (l *eventLock) Unlock() {
	l.one.Unlock()
	l.others.Unlock()
}

// LockForAlarm locks ahead of all waiting decisions.
func (l *eventLock) LockForAlarm() { l.one.Lock() }

func (l *eventLock) UnlockForAlarm() { l.one.Unlock() }
