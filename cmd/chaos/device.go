//go:build linux

package main

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/gorilla/websocket"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/sim/history"
)

const (
	// rememberHeard is how many alarms, the newest, a device lists when it connects; the screens use the same limit.
	rememberHeard = 900
	pingEvery     = 2 * time.Second
	silence       = 5 * time.Second // without a frame for this long the device changes to another station
	reconnect     = 300 * time.Millisecond
	// noteMark begins every alert's note. Only people who work on the incident may get it, so it must not appear in
	// other frames, nor in plain text on the network.
	noteMark = "chaos-note:"
)

// device is a phone or a screen. It stays connected to some station, and records the alarms that it sounds.
type device struct {
	lab    *lab
	name   string
	person alerts.Person
	at     *alerts.Point // the position it reports; nil: none, so its person counts as at home
	home   alerts.Point
	choice []int         // the stations it may connect to
	stay   time.Duration // about how long it stays at one; 0: for ever
	works  bool          // its person may see incidents in full
	rng    *rand.Rand
	form   map[string]any // the body of its sign-in request
	via    *endpoint      // how it reaches its only station; nil: from the station's own host

	token string

	mu    sync.Mutex
	ws    *websocket.Conn
	where int
	since time.Time // when it connected; zero: not connected
	heard []api.HeardWave
	after map[alerts.CellID]string
	ended []alerts.IncidentID // alarms that it was told are over
}

// live connects the device to one station after another until ctx ends.
func (d *device) live(ctx context.Context) {
	at := d.choice[d.rng.IntN(len(d.choice))]
	for ctx.Err() == nil {
		_ = d.connect(ctx, at) // on an error try the next station
		at = d.choice[d.rng.IntN(len(d.choice))]
		select {
		case <-ctx.Done():
		case <-time.After(reconnect):
		}
	}
}

// session signs the device in, once: every station accepts the token.
func (d *device) session(ctx context.Context, s *station) (string, error) {
	d.mu.Lock()
	t := d.token
	d.mu.Unlock()
	if t != "" {
		return t, nil
	}
	t, err := cmp.Or(d.via, s.endpoint).signIn(ctx, d.form)
	d.mu.Lock()
	defer d.mu.Unlock()
	d.token = t
	return t, err
}

func (d *device) connect(ctx context.Context, k int) error {
	s := d.lab.county.stations[k]
	token, err := d.session(ctx, s)
	if err != nil {
		return err
	}
	at := cmp.Or(d.via, s.endpoint)
	dialer := websocket.Dialer{Subprotocols: []string{"hive.v1"}, HandshakeTimeout: askWait, NetDialContext: at.dial, TLSClientConfig: at.tls}
	ws, res, err := dialer.DialContext(ctx, "ws"+strings.TrimPrefix(at.url, "http")+"/v1/live", nil)
	if err != nil {
		return err
	}
	defer res.Body.Close()
	stop := context.AfterFunc(ctx, func() { ws.Close() })
	defer stop()
	defer ws.Close()
	if err := d.open(ws, k, token); err != nil {
		return err
	}
	defer d.closed()
	done := make(chan struct{})
	defer close(done)
	go d.pings(done, ws)
	leave := time.Now().Add(24 * time.Hour)
	if d.stay > 0 {
		leave = time.Now().Add(d.stay/2 + time.Duration(d.rng.Int64N(int64(d.stay))))
	}
	for time.Now().Before(leave) {
		if err := ws.SetReadDeadline(time.Now().Add(silence)); err != nil {
			return err
		}
		_, b, err := ws.ReadMessage()
		if err != nil {
			return err
		}
		if err := d.take(ctx, s, b); err != nil {
			return err
		}
	}
	return nil
}

// open sends the hello frame.
func (d *device) open(ws *websocket.Conn, k int, token string) error {
	d.mu.Lock()
	defer d.mu.Unlock()
	hello := api.HelloFrame{Type: "hello", Token: token, Device: d.name, After: d.after, Heard: slices.Clone(d.heard)}
	if d.at != nil {
		hello.Position = &api.PointForm{Lon: &d.at.Lon, Lat: &d.at.Lat}
	}
	if err := ws.WriteJSON(hello); err != nil {
		return err
	}
	d.ws, d.where = ws, k
	return nil
}

func (d *device) closed() {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.ws, d.since = nil, time.Time{}
}

func (d *device) pings(done chan struct{}, ws *websocket.Conn) {
	tick := time.NewTicker(pingEvery)
	defer tick.Stop()
	for {
		select {
		case <-done:
			return
		case <-tick.C:
			_ = d.send(api.PingFrame{Type: "ping"}) // on an error the reader ends, too
		}
	}
}

func (d *device) send(frame any) error {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.ws == nil {
		return fmt.Errorf("%s is not connected", d.name)
	}
	_ = d.ws.SetWriteDeadline(time.Now().Add(askWait)) // an error shows at the write
	return d.ws.WriteJSON(frame)
}

// frame has all fields that a device reads of any frame.
type frame struct {
	Type      string          `json:"type"`
	Incident  json.RawMessage `json:"incident"`
	Category  string          `json:"category"`
	Place     shownPlace      `json:"place"`
	Wave      int             `json:"wave"`
	Support   alerts.Hash     `json:"support"`
	Continues bool            `json:"continues"`
	Named     bool            `json:"named"`
	Cell      alerts.CellID   `json:"cell"`
	Cursor    string          `json:"cursor"`
	Event     alerts.Hash     `json:"event"`
	Code      alerts.Code     `json:"code"`
	By        alerts.PersonID `json:"by"`
	api.Kept
}

// take handles one frame.
func (d *device) take(ctx context.Context, s *station, b []byte) error {
	if !d.works && bytes.Contains(b, []byte(noteMark)) {
		d.lab.rec.leaked(fmt.Sprintf("%s (%v) was shown a note by %s", d.name, d.person.Roles, s.id))
	}
	var f frame
	if err := json.Unmarshal(b, &f); err != nil {
		return fmt.Errorf("a frame of %s: %w", s.id, err)
	}
	d.checkEligible(s, f, b)
	switch f.Type {
	case "welcome":
		d.mu.Lock()
		d.since = time.Now()
		d.mu.Unlock()
	case "alarm":
		return d.alarm(ctx, s, f)
	case "incident":
		return d.shown(s, f)
	case "stood_down":
		var in alerts.IncidentID
		err := json.Unmarshal(f.Incident, &in)
		d.mu.Lock()
		defer d.mu.Unlock()
		d.ended = append(d.ended, in)
		return err
	case "kept":
		d.lab.rec.kept(f.Event, f.Kept)
	case "refused":
		d.lab.rec.refused(api.RefusedFrame{Event: f.Event, Code: f.Code, By: f.By})
	}
	return nil
}

// alarm records an alarm and sends the receipts.
func (d *device) alarm(ctx context.Context, s *station, f frame) error {
	var in alerts.IncidentID
	if err := json.Unmarshal(f.Incident, &in); err != nil {
		return err
	}
	d.lab.rec.sounded(history.Sound{
		Device: d.name, Incident: in, Wave: f.Wave, Support: f.Support, Continues: f.Continues, Station: s.id, At: time.Now(),
	})
	h := api.HeardWave{Incident: in, Wave: f.Wave}
	if f.Support != (alerts.Hash{}) {
		h.Support = &f.Support
	}
	d.mu.Lock()
	d.heard = append(d.heard, h)
	if over := len(d.heard) - rememberHeard; over > 0 {
		d.heard = slices.Clone(d.heard[over:])
	}
	d.mu.Unlock()
	for _, state := range []string{"reached", "opened"} {
		if err := d.send(api.ReceiptFrame{Type: "receipt", Incident: in, Wave: f.Wave, Support: h.Support, State: state}); err != nil {
			return err
		}
	}
	d.lab.answerAlarm(ctx, d, s, in, f.Category)
	return nil
}

// shown records how far an incident's record has come.
func (d *device) shown(s *station, f frame) error {
	d.mu.Lock()
	if d.after == nil {
		d.after = map[alerts.CellID]string{}
	}
	if f.Cursor != "" {
		d.after[f.Cell] = f.Cursor
	}
	d.mu.Unlock()
	if !d.works {
		return nil
	}
	var i shownIncident
	if err := json.Unmarshal(f.Incident, &i); err != nil {
		return fmt.Errorf("an incident of %s: %w", s.id, err)
	}
	r := history.Read{Device: d.name, Incident: i.ID, Station: s.id}
	for _, l := range i.Timeline {
		if l.Index > r.Index {
			r.Index = l.Index
		}
		if l.Index > 0 && l.Verdict == alerts.Accepted && alerts.FieldOf(l.Kind) == alerts.FieldOutcome {
			r.Closed = true
		}
	}
	d.lab.rec.read(r)
	return nil
}

// shownPlace is a place in the API's format, with its uncertainty in metres.
type shownPlace struct{ Lon, Lat, Radius float64 }

// shownIncident is an incident in the API's format.
type shownIncident struct {
	ID          alerts.IncidentID
	Category    string
	Status      alerts.Status
	Place       shownPlace
	RaisedAt    alerts.Stamp `json:"raised_at"`
	Provisional bool
	Alarm       struct{ Open bool }
	Waves       []alerts.ShownWave
	Note        string
	Latest      map[alerts.Field]alerts.Hash
	Assigned    []alerts.ShownAssignment
	Answers     []alerts.ShownAnswer
	Timeline    []struct {
		Event   alerts.Hash
		Index   uint64
		Kind    alerts.Kind
		Verdict alerts.Code
		By      alerts.PersonID
		Station alerts.StationID
		Lost    struct{ Event alerts.Hash }
		Body    struct{ Words, Photo string }
	}
}

func policeOnly(category string) bool {
	return category == "security" || category == "panic" || category == "domestic_violence"
}

func isPolice(roles []alerts.Role) bool {
	for _, r := range roles {
		switch r {
		case alerts.AuxiliaryPolice, alerts.Officer, alerts.Dispatcher, alerts.TownshipCentre, alerts.CountyCentre:
			return true
		}
	}
	return false
}

// connectedSince returns when the device connected; false: it is not connected.
func (d *device) connectedSince() (time.Time, bool) {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.since, !d.since.IsZero()
}
