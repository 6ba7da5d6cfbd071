package client

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/gorilla/websocket"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

const (
	// maxHeard is how many alarms, the latest, a hello lists; the screens use the same limit.
	maxHeard           = 900
	defaultFeedTimeout = 5 * time.Second
	reconnectPause     = 300 * time.Millisecond

	closeSessionEnded = 4001
	patchSubprotocol  = "hive.v3"
)

var (
	// ErrSessionEnded says that the station closed the feed because of its session: sign in again.
	ErrSessionEnded = errors.New("the session has ended")
	// ErrNotConnected says that a frame was not sent, because the feed is between two connections.
	ErrNotConnected = errors.New("the feed is not connected")
)

// FeedOptions of a Feed; the zero value is valid.
type FeedOptions struct {
	// Position is where the person is at first; nil: they count as at home.
	Position *alerts.Point
	// Joined lets the station send an alarm and its incident in one message (subprotocol hive.v2). The handler gets two
	// frames either way.
	Joined bool
	// Patched is Joined, and lets the station send only what has changed in an incident (subprotocol hive.v3). The handler
	// gets incident frames all the same, in which a long timeline or thread lacks its older part: see Client.Whole. An
	// older station sends everything.
	Patched bool
	// Timeout is for the handshake and for each write; 0: five seconds.
	Timeout time.Duration
	// Silence ends a connection on which no frame has come for that long; the feed pings often enough to prevent that
	// while the station works. 0: only the network ends a connection.
	Silence time.Duration
}

// Feed is the live feed of one device. Over all its connections, to whichever stations, it remembers the alarms that it
// has heard, its cursors and its position, so that it resumes where it was and no alarm sounds twice.
//
// Only one Listen or Run may be in progress. Any goroutine may send.
type Feed struct {
	device string
	opts   FeedOptions

	mu       sync.Mutex      // also makes its holder the only writer, which a websocket requires
	ws       *websocket.Conn // nil: not connected
	heard    []api.HeardWave
	after    map[alerts.CellID]string
	position *alerts.Point
	spread   time.Duration // over which the last station wants its devices to come back
}

// NewFeed returns the feed of a device, whose id must be the same at every station. It does not connect yet.
func NewFeed(device string, o FeedOptions) *Feed {
	o.Timeout = cmp.Or(o.Timeout, defaultFeedTimeout)
	return &Feed{device: device, opts: o, after: map[alerts.CellID]string{}, position: o.Position}
}

// Run is Listen that connects again whenever the connection fails. It returns the error of ctx or handle, or
// ErrSessionEnded.
func (f *Feed) Run(ctx context.Context, c *Client, handle func(Frame) error) error {
	for {
		var stopped error
		err := f.Listen(ctx, c, func(frame Frame) error {
			stopped = handle(frame)
			return stopped
		})
		if stopped != nil || errors.Is(err, ErrSessionEnded) {
			return err
		}
		f.mu.Lock()
		spread := f.spread
		f.mu.Unlock()
		if err := pause(ctx, reconnectPause+rand.N(max(spread, 1))); err != nil {
			return err
		}
	}
}

// Listen connects to the station of c, with its session, and calls handle with each frame in turn; the first is a welcome.
// It returns why it ended: ctx ended, the connection failed, or handle returned an error.
func (f *Feed) Listen(ctx context.Context, c *Client, handle func(Frame) error) error {
	ws, err := f.dial(ctx, c)
	if err != nil {
		return err
	}
	var pinging sync.WaitGroup
	defer pinging.Wait()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	context.AfterFunc(ctx, func() { ws.Close() })
	defer f.detach(ws)
	if err := f.attach(ws, c.token); err != nil {
		return err
	}
	if f.opts.Silence > 0 {
		pinging.Go(func() { f.ping(ctx) })
	}
	err = f.read(ws, handle)
	return cmp.Or(ctx.Err(), err)
}

func (f *Feed) dial(ctx context.Context, c *Client) (*websocket.Conn, error) {
	dialer := websocket.Dialer{Subprotocols: []string{"hive.v1"}, HandshakeTimeout: f.opts.Timeout}
	if f.opts.Patched {
		dialer.Subprotocols = []string{patchSubprotocol, "hive.v2", "hive.v1"}
	} else if f.opts.Joined {
		dialer.Subprotocols = []string{"hive.v2"}
	}
	if t, ok := c.http.Transport.(*http.Transport); ok {
		t = t.Clone()
		dialer.NetDialContext, dialer.Proxy, dialer.TLSClientConfig = t.DialContext, t.Proxy, t.TLSClientConfig
		if t.TLSClientConfig != nil {
			t.TLSClientConfig.NextProtos = nil // HTTP/2 has no upgrade
		}
	}
	ws, res, err := dialer.DialContext(ctx, "ws"+strings.TrimPrefix(c.url, "http")+"/v1/live", nil)
	if errors.Is(err, websocket.ErrBadHandshake) {
		text, _ := io.ReadAll(res.Body) // gorilla has it in memory
		return nil, refusal(res.Request, res, text)
	}
	if err == nil && ctx.Err() != nil { // the handshake only heeds the deadline of ctx
		ws.Close()
		return nil, ctx.Err()
	}
	return ws, err
}

// attach makes ws the feed's connection, and says hello.
func (f *Feed) attach(ws *websocket.Conn, token string) error {
	f.mu.Lock()
	defer f.mu.Unlock()
	hello := api.HelloFrame{Type: "hello", Token: token, Device: f.device, After: f.after, Heard: f.heard}
	if p := f.position; p != nil {
		hello.Position = &api.PointForm{Lon: &p.Lon, Lat: &p.Lat}
	}
	f.ws = ws
	return f.sendLocked(hello)
}

func (f *Feed) detach(ws *websocket.Conn) {
	ws.Close() // first, so that a blocked write ends and releases the lock
	f.mu.Lock()
	defer f.mu.Unlock()
	f.ws = nil
}

// ping leaves room for two pongs within each Silence.
func (f *Feed) ping(ctx context.Context) {
	for pause(ctx, f.opts.Silence*2/5) == nil {
		_ = f.Send(api.PingFrame{Type: "ping"}) // on an error the reader ends, too
	}
}

func (f *Feed) read(ws *websocket.Conn, handle func(Frame) error) error {
	held := bases{}
	for {
		if f.opts.Silence > 0 {
			_ = ws.SetReadDeadline(time.Now().Add(f.opts.Silence)) // an error shows at the read
		}
		_, message, err := ws.ReadMessage()
		if websocket.IsCloseError(err, closeSessionEnded) {
			return fmt.Errorf("%w: %w", ErrSessionEnded, err)
		}
		if err != nil {
			return err
		}
		at := time.Now()
		for _, raw := range unjoin(message) {
			sent := raw
			if ws.Subprotocol() == patchSubprotocol {
				if raw, err = held.expand(raw); err != nil {
					return err // the next connection begins with whole incidents
				}
			}
			frame := parseFrame(raw, at)
			frame.Sent = sent
			f.remember(frame)
			if err := handle(frame); err != nil {
				return err
			}
		}
	}
}

// remember keeps what the next connection needs of a frame.
func (f *Feed) remember(frame Frame) {
	f.mu.Lock()
	defer f.mu.Unlock()
	switch {
	case frame.Type == "welcome":
		f.spread = frame.spread
	case frame.Type == "alarm":
		if len(f.heard) == maxHeard {
			f.heard = slices.Delete(f.heard, 0, 1)
		}
		f.heard = append(f.heard, api.HeardWave{Incident: frame.Incident, Wave: frame.Wave, Support: frame.Support})
	case frame.cursor != "":
		f.after[frame.cell] = frame.cursor
	}
}

// Send writes one of the client frames of package api. Nothing is queued for a later connection.
func (f *Feed) Send(frame any) error {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.sendLocked(frame)
}

func (f *Feed) sendLocked(frame any) error {
	if f.ws == nil {
		return ErrNotConnected
	}
	_ = f.ws.SetWriteDeadline(time.Now().Add(f.opts.Timeout)) // an error shows at the write
	return f.ws.WriteJSON(frame)
}

// Acknowledge reports an alarm as reached and as opened, as a phone does whose owner looks at it at once.
func (f *Feed) Acknowledge(alarm Frame) error {
	for _, state := range []string{"reached", "opened"} {
		if err := f.Send(api.ReceiptFrame{Type: "receipt", Incident: alarm.Incident, Wave: alarm.Wave, Support: alarm.Support, State: state}); err != nil {
			return err
		}
	}
	return nil
}

// Move reports the person's position. Even after an error the next hello has it.
func (f *Feed) Move(to alerts.Point) error {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.position = &to
	return f.sendLocked(api.PositionFrame{Type: "position", Place: api.PointForm{Lon: &to.Lon, Lat: &to.Lat}})
}
