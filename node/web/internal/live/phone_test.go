package live

import (
	"bufio"
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gorilla/websocket"
	"go.uber.org/goleak"

	"hivemesh/node/web/internal/session"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// atStation runs a test with a running hub, in virtual time.
func atStation(t *testing.T, f func(t *testing.T, st *stubStation, h *Hub)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		st := newStubStation()
		h := New(st.config())
		defer h.Close()
		f(t, st, h)
	})
}

// stillHub is a hub without goroutines, so that queued frames can be inspected.
func stillHub(st *stubStation) *Hub {
	h := newStillHub(st.config())
	h.writers.close()
	h.writers = &writers{}
	h.writers.nonEmpty = sync.NewCond(&h.writers.mu)
	return h
}

// hijackable answers a request on a connection without an HTTP server.
type hijackable struct {
	http.ResponseWriter
	conn net.Conn
	read *bufio.Reader
}

func (w hijackable) Hijack() (net.Conn, *bufio.ReadWriter, error) {
	return w.conn, bufio.NewReadWriter(w.read, bufio.NewWriter(w.conn)), nil
}

// dial opens a volunteer's websocket between the two ends of a connection, and sends a hello with these fields.
func dial(t *testing.T, h *Hub, near, far net.Conn, fields string, subprotocols ...string) *websocket.Conn {
	t.Helper()
	token, err := h.sessions.Open(session.Claims{Person: "volunteer"}, time.Now())
	if err != nil {
		t.Fatal(err)
	}
	go func() {
		read := bufio.NewReader(far)
		if r, err := http.ReadRequest(read); err == nil {
			h.Upgrade(hijackable{httptest.NewRecorder(), far, read}, r, token)
		}
	}()
	d := websocket.Dialer{Subprotocols: subprotocols, NetDial: func(string, string) (net.Conn, error) { return near, nil }}
	ws, _, err := d.Dial("ws://xinzhuang.test/v1/live", nil)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = ws.Close() })
	if err := ws.WriteMessage(websocket.TextMessage, []byte(`{"type":"hello",`+fields+`}`)); err != nil {
		t.Fatal(err)
	}
	return ws
}

// readFrames calls f with each frame until the connection ends.
func readFrames(ws *websocket.Conn, f func(frame map[string]any)) {
	for {
		var frame map[string]any
		if ws.ReadJSON(&frame) != nil {
			return
		}
		f(frame)
	}
}

// phone is a client that stores every frame, by type.
type phone struct {
	mu     sync.Mutex
	frames map[any][]map[string]any
}

// connect connects a volunteer's device in memory. fields are those of its hello.
func connect(t *testing.T, h *Hub, device, fields string, subprotocols ...string) *phone {
	t.Helper()
	near, far := net.Pipe()
	p := &phone{frames: map[any][]map[string]any{}}
	go readFrames(dial(t, h, near, far, fmt.Sprintf(`"device":%q,%s`, device, fields), subprotocols...), func(f map[string]any) {
		p.mu.Lock()
		defer p.mu.Unlock()
		p.frames[f["type"]] = append(p.frames[f["type"]], f)
	})
	synctest.Wait()
	return p
}

// count returns the frames of a type, and fails unless there are n.
func (p *phone) count(t *testing.T, kind string, n int) []map[string]any {
	t.Helper()
	synctest.Wait()
	p.mu.Lock()
	defer p.mu.Unlock()
	if len(p.frames[kind]) != n {
		t.Fatalf("want %d frames of type %s: %v", n, kind, p.frames)
	}
	return p.frames[kind]
}

// gathering connects more volunteers than have a head start, the k-th of them k metres north of the place, and in no order.
func gathering(t *testing.T, h *Hub) []*phone {
	t.Helper()
	list := make([]*phone, 2*headStart+1)
	for n := range list {
		k := n * 37 % len(list)
		at := fmt.Sprintf(`"position":{"lon":%f,"lat":%f}`, village.Lon, village.Lat+float64(k)/111e3)
		list[k] = connect(t, h, fmt.Sprint("d", k), at, "hive.v2", "hive.v1")
	}
	return list
}
