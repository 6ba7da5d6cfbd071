package sim

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"hash/fnv"
	"sync"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/client"
	"hivemesh/node/sim/history"
)

// device is a person's phone or a station's kiosk. It reconnects by itself, and remembers over all connections what it
// heard, as a real one does.
type device struct {
	w      *world
	person alerts.Person // of a kiosk: without a name, at home at its station
	name   string
	kiosk  bool
	feed   *client.Feed

	mu           sync.Mutex
	at           alerts.StationID
	hangUp       context.CancelFunc // ends the connection to at
	left         bool
	offlineUntil time.Time // the phone has no network until then
	token        string
	incidents    map[alerts.IncidentID]incidentView
	order        []alerts.IncidentID
	connection   int // index in History.Connections; -1: not connected
	requests     int
}

// incidentView is an incident as a screen shows it to people who work on it.
type incidentView struct {
	ID      alerts.IncidentID             `json:"id"`
	Status  alerts.Status                 `json:"status"`
	Pending bool                          `json:"provisional"`
	Latest  map[alerts.Field]*alerts.Hash `json:"latest"`
	Lines   []struct {
		Index   uint64      `json:"index"`
		Kind    alerts.Kind `json:"kind"`
		Verdict alerts.Code `json:"verdict"`
	} `json:"timeline"`
}

// frame holds the fields of all types of websocket frames. The checks read the bytes by themselves, rather than trust the
// types of the API.
type frame struct {
	Type      string          `json:"type"`
	Incident  json.RawMessage `json:"incident"`
	Wave      int             `json:"wave"`
	Support   string          `json:"support"`
	Continues bool            `json:"continues"`
	Cell      alerts.CellID   `json:"cell"`
	Cursor    string          `json:"cursor"`
	Event     alerts.Hash     `json:"event"`
	Code      string          `json:"code"`
	alerts.Receipts
	Ack
}

// decodedFrame is a parsed frame. Frames are parsed once, since many devices get the same bytes.
type decodedFrame struct {
	frame
	incidentView // of frames of type incident
	fields       []string
	secret       bool
}

func readFrame(raw []byte) (*decodedFrame, error) {
	t := &decodedFrame{secret: containsNote(raw)}
	if err := json.Unmarshal(raw, &t.frame); err != nil {
		return nil, err
	}
	if t.Type != "incident" {
		json.Unmarshal(t.frame.Incident, &t.incidentView.ID)
		t.fields = history.Fields(raw, 1)
		return t, nil
	}
	t.fields = history.Fields(t.frame.Incident, 0)
	return t, json.Unmarshal(t.frame.Incident, &t.incidentView)
}

// frame parses a frame, or returns it from the cache.
func (w *world) frame(raw []byte) (*decodedFrame, error) {
	w.mu.Lock()
	t := w.frames[string(raw)]
	w.mu.Unlock()
	if t != nil {
		return t, nil
	}
	t, err := readFrame(raw)
	if err == nil {
		w.mu.Lock()
		w.frames[string(raw)] = t
		w.mu.Unlock()
	}
	return t, err
}

func newDevice(w *world, p alerts.Person, kiosk bool) *device {
	name := "device-of-" + string(p.ID)
	return &device{
		w: w, person: p, kiosk: kiosk, at: p.Home, name: name, connection: -1, hangUp: func() {},
		// Phones speak the subprotocol of today's screens and kiosks the earlier one, so that both are checked.
		feed:      client.NewFeed(name, client.FeedOptions{Joined: !kiosk, Timeout: patience}),
		incidents: map[alerts.IncidentID]incidentView{},
	}
}

// run keeps the device connected until it leaves.
func (d *device) run() {
	for d.active() {
		d.listen()
		// As the pages do, reconnect soon, but not all devices at the same moment.
		pause := time.Second + time.Duration(d.chance("again", 1000))*time.Millisecond
		select {
		case <-time.After(max(pause, d.offlineFor())):
		case <-d.w.ctx.Done():
		}
	}
}

// offlineFor returns how long the phone still has no network.
func (d *device) offlineFor() time.Duration {
	d.mu.Lock()
	defer d.mu.Unlock()
	return time.Until(d.offlineUntil)
}

func (d *device) active() bool {
	d.mu.Lock()
	defer d.mu.Unlock()
	return !d.left
}

func (d *device) station() alerts.StationID {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.at
}

// chance returns a number below n that depends only on the seed, the device and about, not on the order of events.
func (d *device) chance(about string, n int) int {
	h := fnv.New64a()
	fmt.Fprint(h, d.w.plan.Seed, d.name, about)
	return int(h.Sum64() % uint64(n))
}

// personID returns the person's id as events have it.
func (d *device) personID() alerts.PersonID { return d.person.ID }

func (d *device) session(at alerts.StationID) (string, error) {
	d.mu.Lock()
	token := d.token
	d.mu.Unlock()
	if token != "" {
		return token, nil
	}
	person := d.person.ID
	if d.kiosk {
		person = ""
	}
	token, err := d.w.signIn(at, person)
	d.mu.Lock()
	d.token = token
	d.mu.Unlock()
	return token, err
}

func (d *device) signOut() {
	d.mu.Lock()
	d.token = ""
	d.mu.Unlock()
}

// listen connects to the device's station, and handles frames until the connection ends.
func (d *device) listen() {
	ctx, cancel := context.WithCancel(d.w.ctx)
	defer cancel()
	d.mu.Lock()
	at, left := d.at, d.left
	d.hangUp = cancel
	d.mu.Unlock()
	if left {
		return
	}
	token, err := d.session(at)
	if err != nil {
		return
	}
	err = d.feed.Listen(ctx, d.w.clientAt(at, token), func(f client.Frame) error {
		d.handleFrame(at, f)
		return nil
	})
	if errors.Is(err, client.ErrSessionEnded) {
		d.signOut()
	}
	d.mu.Lock()
	link := d.connection
	d.connection = -1
	d.mu.Unlock()
	if link >= 0 {
		d.w.h.mu.Lock()
		d.w.h.Connections[link].To = time.Now()
		d.w.h.mu.Unlock()
	}
}

// handleFrame stores what a frame says, and lets the person react.
func (d *device) handleFrame(at alerts.StationID, got client.Frame) {
	f, err := d.w.frame(got.Raw)
	if err != nil {
		d.w.failf("frame to %s: %v", d.name, err)
		return
	}
	p := Push{
		At: time.Now(), Device: d.name, Person: d.personID(), Station: at, Type: f.Type, Wave: f.Wave, Support: f.Support,
		Continues: f.Continues, Cell: f.Cell, Cursor: f.Cursor, Event: f.Event, Ack: f.Ack, Counts: f.Receipts, Code: f.Code,
		Secret: f.secret, Incident: f.incidentView.ID, Fields: f.fields,
	}
	d.mu.Lock()
	switch f.Type {
	case "welcome":
		d.addConnection(at)
	case "incident":
		d.storeIncidentLocked(&p, f)
	}
	d.mu.Unlock()
	d.w.h.addPush(p)
	if f.Type == "alarm" {
		d.w.clients.Go(func() { d.react(got) })
	}
	if f.Type == "stood_down" {
		_ = d.feed.Send(api.ReceiptFrame{Type: "receipt", Incident: p.Incident, Wave: max(1, f.Wave), State: "released"}) // reading reports a broken connection
	}
}

// storeIncidentLocked stores an incident from a frame.
func (d *device) storeIncidentLocked(p *Push, f *decodedFrame) {
	m := f.incidentView
	if _, known := d.incidents[m.ID]; !known {
		d.order = append(d.order, m.ID)
	}
	d.incidents[m.ID] = m
	p.Status, p.Pending = m.Status, m.Pending
	for _, l := range m.Lines {
		if l.Index > 0 {
			p.Lines = append(p.Lines, l.Index)
			if l.Kind != alerts.KindMigrationAcked && l.Verdict != alerts.Same && l.Verdict != alerts.Forwarded {
				p.Actions++
			}
			if l.Kind == alerts.KindNote {
				p.Notes++
			}
		}
	}
}

func (d *device) addConnection(at alerts.StationID) {
	h := d.w.h
	h.mu.Lock()
	defer h.mu.Unlock()
	d.connection = len(h.Connections)
	h.Connections = append(h.Connections, Connection{Device: d.name, Person: d.personID(), Station: at, From: time.Now()})
}

// switchStation takes the device to another station; on the way the phone has no network.
func (d *device) switchStation(to alerts.StationID, way time.Duration) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.at, d.offlineUntil = to, time.Now().Add(way)
	d.hangUp()
}

// walk takes the person to another place, without a change of station.
func (d *device) walk(to alerts.Point) {
	d.w.h.mu.Lock()
	d.w.h.Walks = append(d.w.h.Walks, Walk{d.personID(), time.Now(), to})
	d.w.h.mu.Unlock()
	_ = d.feed.Move(to) // without a connection the next hello says it
}

func (d *device) leave() {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.left = true
	d.hangUp()
}
