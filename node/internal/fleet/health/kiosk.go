package health

import (
	"sync"
	"time"

	"hivemesh/node/api"
)

const (
	// kioskDownAfter outlasts a reload, a restart of the browser, and a hidden page, whose timers run only once a minute. The
	// page sends a heartbeat every 20 s.
	kioskDownAfter = 90 * time.Second
	// kioskMuteAfter is longer than the time between two heartbeats: a page that has just loaded is mute for a moment.
	kioskMuteAfter = 30 * time.Second
	// heartbeatEvery is the page's period, and heartbeatSlack how early or late a heartbeat may be.
	heartbeatEvery = 20 * time.Second
	heartbeatSlack = 10 * time.Second
)

// kiosk follows the heartbeats of the station's own kiosk page.
type kiosk struct {
	mu        sync.Mutex
	heardAt   time.Time
	gap       time.Duration // between the last two heartbeats
	muteSince time.Time     // zero: the latest heartbeat was audible
	sounded   bool          // any heartbeat was audible
}

// KioskHeartbeat notes that the station's own kiosk shows its page.
func (w *Watcher) KioskHeartbeat(audible bool) {
	k := &w.kiosk
	k.mu.Lock()
	defer k.mu.Unlock()
	k.gap, k.heardAt = time.Since(k.heardAt), time.Now()
	switch {
	case audible:
		k.muteSince, k.sounded = time.Time{}, true
	case k.muteSince.IsZero() || k.gap > kioskDownAfter:
		k.muteSince = k.heardAt
	}
}

func (k *kiosk) state() string {
	k.mu.Lock()
	defer k.mu.Unlock()
	switch {
	case k.heardAt.IsZero():
		return api.KioskNone
	case time.Since(k.heardAt) > kioskDownAfter:
		return api.KioskDown
	case !k.muteSince.IsZero() && time.Since(k.muteSince) > kioskMuteAfter:
		return k.muteStateLocked()
	case !k.sounded:
		return api.KioskNone // too early to say
	}
	return api.KioskAudible
}

// muteStateLocked calls a page mute only while it keeps saying so: nobody can touch a page that has been closed.
func (k *kiosk) muteStateLocked() string {
	switch {
	case k.heardAt.Sub(k.muteSince) < heartbeatEvery-heartbeatSlack:
		return api.KioskNone // mute for a moment, and not heard since
	case time.Since(k.heardAt) > max(k.gap, heartbeatEvery)+heartbeatSlack:
		return api.KioskDown
	}
	return api.KioskMute
}
