package main

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"sync"
	"time"

	"github.com/gorilla/websocket"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// device is one person's phone, or a kiosk's screen, connected to a station by websocket.
type device struct {
	id, name, station string // station: the one it connects to
	url, token        string

	mu          sync.Mutex
	ws          *websocket.Conn // nil while not connected
	welcomed    bool            // got a welcome frame
	heard       []receivedAlarm
	stoodDownAt map[alerts.IncidentID]time.Time // when each incident's alarm was stood down
}

// receivedAlarm is one alarm frame that the device got.
type receivedAlarm struct {
	incident    alerts.IncidentID
	wave        int
	support     *alerts.Hash
	provisional bool
	at          time.Time
}

const (
	reconnectDelay  = 300 * time.Millisecond
	liveSubprotocol = "hive.v1"
)

// run keeps the device connected until ctx ends. After a broken connection it says hello with the alarms that it has
// heard, as every client does.
func (d *device) run(ctx context.Context) {
	for ctx.Err() == nil {
		_ = d.connect(ctx) // run connects again
		select {
		case <-ctx.Done():
		case <-time.After(reconnectDelay):
		}
	}
}

func (d *device) connect(ctx context.Context) error {
	dialer := websocket.Dialer{Subprotocols: []string{liveSubprotocol}, HandshakeTimeout: reachTimeout}
	ws, res, err := dialer.DialContext(ctx, "ws"+strings.TrimPrefix(d.url, "http")+"/v1/live", http.Header{})
	if err != nil {
		return err
	}
	defer res.Body.Close()
	stop := context.AfterFunc(ctx, func() { ws.Close() })
	defer stop()
	defer ws.Close()
	if err := ws.WriteJSON(d.hello()); err != nil {
		return err
	}
	d.mu.Lock()
	d.ws = ws
	d.mu.Unlock()
	defer func() {
		d.mu.Lock()
		d.ws = nil
		d.mu.Unlock()
	}()
	for {
		_, b, err := ws.ReadMessage()
		if err != nil {
			return err
		}
		if err := d.handleFrame(b, time.Now()); err != nil {
			return err
		}
	}
}

func (d *device) hello() api.HelloFrame {
	d.mu.Lock()
	defer d.mu.Unlock()
	h := api.HelloFrame{Type: "hello", Token: d.token, Device: "replay-" + d.id}
	for _, s := range d.heard {
		h.Heard = append(h.Heard, api.HeardWave{Incident: s.incident, Wave: s.wave, Support: s.support})
	}
	return h
}

// handleFrame stores a frame and acknowledges an alarm as a phone does: reached, then opened.
func (d *device) handleFrame(b []byte, now time.Time) error {
	var f struct {
		Type        string          `json:"type"`
		Incident    json.RawMessage `json:"incident"`
		Wave        int             `json:"wave"`
		Support     *alerts.Hash    `json:"support"`
		Provisional bool            `json:"provisional"`
	}
	if err := json.Unmarshal(b, &f); err != nil {
		return fmt.Errorf("a frame of %s: %w", d.station, err)
	}
	var in alerts.IncidentID
	if f.Type == "alarm" || f.Type == "stood_down" {
		if err := json.Unmarshal(f.Incident, &in); err != nil {
			return fmt.Errorf("a frame of %s: %w", d.station, err)
		}
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	switch f.Type {
	case "welcome":
		d.welcomed = true
	case "alarm":
		d.heard = append(d.heard, receivedAlarm{in, f.Wave, f.Support, f.Provisional, now})
		for _, state := range []string{"reached", "opened"} {
			if err := d.sendLocked(api.ReceiptFrame{Type: "receipt", Incident: in, Wave: f.Wave, Support: f.Support, State: state}); err != nil {
				return err
			}
		}
	case "stood_down":
		d.stoodDownAt[in] = now
	}
	return nil
}

// sendLocked writes one frame. The lock keeps it the only writer, which a websocket requires.
func (d *device) sendLocked(frame any) error {
	if d.ws == nil {
		return fmt.Errorf("%s is not connected to %s", d.id, d.station)
	}
	return d.ws.WriteJSON(frame)
}

func (d *device) moveTo(p alerts.Point) error {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.sendLocked(api.PositionFrame{Type: "position", Place: api.PointForm{Lon: &p.Lon, Lat: &p.Lat}})
}

func (d *device) ready() bool {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.welcomed
}

// findAlarm returns the first alarm of the incident, or of its call for support.
func (d *device) findAlarm(in alerts.IncidentID, support *alerts.Hash) (receivedAlarm, bool) {
	d.mu.Lock()
	defer d.mu.Unlock()
	for _, s := range d.heard {
		if s.incident == in && (support == nil && s.support == nil || support != nil && s.support != nil && *s.support == *support) {
			return s, true
		}
	}
	return receivedAlarm{}, false
}

func (d *device) stoodDown(in alerts.IncidentID) (time.Time, bool) {
	d.mu.Lock()
	defer d.mu.Unlock()
	t, ok := d.stoodDownAt[in]
	return t, ok
}
