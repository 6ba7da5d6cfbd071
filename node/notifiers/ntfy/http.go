package ntfy

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/gorilla/websocket"
)

const (
	// keepaliveEvery is ntfy's own interval; the app gives up after 77 s of silence.
	keepaliveEvery = 45 * time.Second
	// writeTimeout limits the writing of one line.
	writeTimeout = 15 * time.Second
	// socketBuffer is the size of each buffer of a websocket. It is small because there are thousands.
	socketBuffer = 512
)

// ServeHTTP answers the paths of Handles. It ignores "since" and always sends all that is current: the app drops the
// ids that it has.
//
// An unknown topic gets 404, because it may just not have reached this station yet. The app retries a stream after any
// error status, but of /auth it takes only 404 as leave to subscribe; 401 and 403 make it ask for a password.
func (s *Server) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	w.Header().Set("Cache-Control", "no-store")
	names, endpoint, _ := parsePath(r.URL.Path)
	topics := make([]topic, len(names))
	for k, name := range names {
		key := KeyOf(name)
		topics[k] = topic{name, key, s.source.Admits(key)}
	}
	switch {
	case r.Method != http.MethodGet:
		w.Header().Set("Allow", http.MethodGet)
		refuse(w, http.StatusMethodNotAllowed, "this server only takes subscriptions")
	case !slices.ContainsFunc(topics, func(t topic) bool { return t.admitted }):
		refuse(w, http.StatusNotFound, "this station does not know the address")
	case endpoint == "auth":
		w.Header().Set("Content-Type", "application/json")
		_, _ = io.WriteString(w, `{"success":true}`+"\n")
	case endpoint == "json" && slices.Contains([]string{"1", "yes", "true"}, r.URL.Query().Get("poll")):
		s.poll(w, r, topics)
	default:
		s.subscribe(w, r, topics, endpoint == "ws")
	}
}

// refuse answers in the form of ntfy's own errors.
func refuse(w http.ResponseWriter, status int, why string) {
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(status)
	_, _ = fmt.Fprintf(w, `{"code":%d01,"http":%d,"error":%q}`+"\n", status, status, why)
}

// originOf returns the scheme and host that the subscriber used. Whoever forges the headers misleads only themselves.
func originOf(r *http.Request) string {
	first := func(header string) string {
		value, _, _ := strings.Cut(r.Header.Get(header), ",")
		return strings.TrimSpace(value)
	}
	scheme := "http://"
	if r.TLS != nil || strings.EqualFold(first("X-Forwarded-Proto"), "https") {
		scheme = "https://"
	}
	return scheme + cmp.Or(first("X-Forwarded-Host"), r.Host)
}

const linesType = "application/x-ndjson; charset=utf-8"

func (s *Server) poll(w http.ResponseWriter, r *http.Request, topics []topic) {
	st := &stream{topics: topics}
	s.catchUp(st)
	w.Header().Set("Content-Type", linesType)
	_ = http.NewResponseController(w).SetWriteDeadline(time.Now().Add(writeTimeout)) // net/http resets it after the request
	_ = s.writeBacklog(json.NewEncoder(w), st, originOf(r))
}

// writeBacklog writes the messages that wait for a stream, each with one Write.
func (s *Server) writeBacklog(out *json.Encoder, st *stream, origin string) error {
	backlog := s.take(st)
	for k := range backlog {
		if err := out.Encode(messageLine(&backlog[k], origin)); err != nil {
			return err
		}
	}
	return nil
}

func (s *Server) subscribe(w http.ResponseWriter, r *http.Request, topics []topic, socket bool) {
	ctx, cancel := context.WithCancel(r.Context())
	defer cancel()
	st := &stream{topics: topics, cancel: cancel, wake: make(chan struct{}, 1)}
	if !s.register(st) {
		refuse(w, http.StatusServiceUnavailable, "this station takes no more subscriptions now")
		return
	}
	defer s.release(st)
	s.catchUp(st)
	if socket {
		s.serveSocket(ctx, w, r, st)
	} else {
		s.serveLines(ctx, w, r, st)
	}
}

// serveLines streams JSON lines. It always ends by breaking the response: after a clean end, new versions of the app
// connect again without a pause, and old ones never do.
func (s *Server) serveLines(ctx context.Context, w http.ResponseWriter, r *http.Request, st *stream) {
	w.Header().Set("Content-Type", linesType)
	w.Header().Set("X-Accel-Buffering", "no") // or nginx holds the lines back
	control := http.NewResponseController(w)
	abort := func() { _ = control.SetWriteDeadline(time.Unix(1, 0)) }
	interrupted := make(chan struct{})
	context.AfterFunc(ctx, func() { abort(); close(interrupted) })
	s.pump(ctx, st, originOf(r), func(line []byte) error {
		_ = control.SetWriteDeadline(time.Now().Add(writeTimeout))
		if err := ctx.Err(); err != nil { // the new deadline may have undone the abort
			return err
		}
		if _, err := w.Write(line); err != nil {
			return err
		}
		if err := control.Flush(); err != nil {
			return err
		}
		_ = control.SetWriteDeadline(time.Time{}) // HTTP/2 enforces a deadline on an idle stream too
		return nil
	})
	st.cancel()
	<-interrupted
	abort()
}

// serveSocket streams over a websocket. It ends by closing the connection without a close frame: the app notices that
// at once, whereas it ignores a close frame and waits minutes for a ping to fail.
func (s *Server) serveSocket(ctx context.Context, w http.ResponseWriter, r *http.Request, st *stream) {
	upgrader := websocket.Upgrader{HandshakeTimeout: writeTimeout, ReadBufferSize: socketBuffer, WriteBufferSize: socketBuffer}
	conn, err := upgrader.Upgrade(w, r, nil)
	if err != nil {
		return // Upgrade has answered
	}
	conn.SetCloseHandler(func(int, string) error { return nil })
	context.AfterFunc(ctx, func() { _ = conn.Close() })
	read := make(chan struct{})
	go func() {
		defer close(read)
		_, _, _ = conn.NextReader() // answers pings; a subscriber has nothing else to say
		st.cancel()
	}()
	s.pump(ctx, st, originOf(r), func(line []byte) error {
		_ = conn.SetWriteDeadline(time.Now().Add(writeTimeout))
		return conn.WriteMessage(websocket.TextMessage, line)
	})
	st.cancel()
	<-read
}

// lineWriter sends one whole line, and does not keep it.
type lineWriter func(line []byte) error

func (f lineWriter) Write(line []byte) (int, error) {
	if err := f(line); err != nil {
		return 0, err
	}
	return len(line), nil
}

// pump writes the stream's events until it ends or a write fails. It also ends a stream when one of its topics has
// appeared or gone: the app connects again and gets those that exist then.
func (s *Server) pump(ctx context.Context, st *stream, origin string, write lineWriter) {
	out := json.NewEncoder(write)
	if out.Encode(s.eventLine("open", st.topics)) != nil {
		return
	}
	keepalive := time.NewTicker(keepaliveEvery)
	defer keepalive.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-keepalive.C:
			changed := slices.ContainsFunc(st.topics, func(t topic) bool { return s.source.Admits(t.key) != t.admitted })
			if changed || out.Encode(s.eventLine("keepalive", st.topics)) != nil {
				return
			}
		case <-st.wake:
			if s.writeBacklog(out, st, origin) != nil {
				return
			}
		}
	}
}
