package replay

import (
	"errors"
	"fmt"
	"sync"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/client"
)

// device is one person's phone, or a kiosk's screen, connected to a station by websocket.
type device struct {
	id, name, station string // station: the one it connects to
	feed              *client.Feed

	mu          sync.Mutex
	welcomed    bool                            // got a welcome frame
	heard       []client.Frame                  // alarms
	stoodDownAt map[alerts.IncidentID]time.Time // when each incident's alarm was stood down
}

// handleFrame stores a frame and acknowledges an alarm as a phone does.
func (d *device) handleFrame(f client.Frame) error {
	d.mu.Lock()
	defer d.mu.Unlock()
	switch f.Type {
	case "welcome":
		d.welcomed = true
	case "alarm":
		d.heard = append(d.heard, f)
		_ = d.feed.Acknowledge(f) // the feed notices a broken connection, and connects again
	case "stood_down":
		d.stoodDownAt[f.Incident] = f.At
	}
	return nil
}

func (d *device) moveTo(p alerts.Point) error {
	err := d.feed.Move(p)
	if errors.Is(err, client.ErrNotConnected) {
		return fmt.Errorf("%s is not connected to %s", d.id, d.station)
	}
	return err
}

func (d *device) ready() bool {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.welcomed
}

// findAlarm returns the first alarm of the incident, or of its call for support.
func (d *device) findAlarm(in alerts.IncidentID, support *alerts.Hash) (client.Frame, bool) {
	d.mu.Lock()
	defer d.mu.Unlock()
	for _, s := range d.heard {
		if s.Incident == in && (support == nil && s.Support == nil || support != nil && s.Support != nil && *s.Support == *support) {
			return s, true
		}
	}
	return client.Frame{}, false
}

func (d *device) stoodDown(in alerts.IncidentID) (time.Time, bool) {
	d.mu.Lock()
	defer d.mu.Unlock()
	t, ok := d.stoodDownAt[in]
	return t, ok
}
