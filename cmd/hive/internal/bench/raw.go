package bench

import (
	"bufio"
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"math"
	"net"
	"net/http"
	"os"
	"os/exec"
	"strconv"
	"strings"
	"sync"

	"github.com/gorilla/websocket"

	"hivemesh/cmd/hive/internal/local"
)

const (
	alertRate          = 200 // alerts a second
	echoSize           = 64
	maxRawMessages     = 64 // messages in one request
	liveSubprotocol    = "hive.v1"
	screenSubprotocols = "hive.v4, hive.v3, hive.v2, " + liveSubprotocol // what the screens offer
)

// ServeRaw is the raw limit as a process of its own: an echo server, and a websocket server on gorilla alone. It prints
// its addresses to out. Unless relayTo is empty, it hands what POST /pass brings to the relay at that address; signed:
// with a signature, which it also checks on what is handed in.
//
// It ends when its standard input does, so it never outlives the process that started it.
func ServeRaw(ctx context.Context, out io.Writer, relayTo string, signed bool) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	echo, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return err
	}
	defer echo.Close()
	live, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return err
	}
	go func() {
		for {
			c, err := echo.Accept()
			if err != nil {
				return
			}
			go func() {
				defer c.Close()
				_, _ = io.CopyBuffer(struct{ io.Writer }{c}, struct{ io.Reader }{c}, make([]byte, echoSize))
			}()
		}
	}()
	r := &rawServer{}
	mux := http.NewServeMux()
	mux.HandleFunc("GET /v1/live", r.acceptSocket)
	mux.HandleFunc("POST /fan", r.broadcast)
	relayListener, err := listenRelay()
	if err != nil {
		return err
	}
	defer relayListener.Close()
	go r.serveRelay(relayListener, signed)
	if relayTo != "" {
		on, err := dialRelay(relayTo, signed)
		if err != nil {
			return err
		}
		defer on.to.Close()
		mux.HandleFunc("POST /pass", on.forward)
	}
	srv := &http.Server{Handler: mux, ReadHeaderTimeout: reachTimeout}
	go func() { _ = srv.Serve(live) }()
	defer srv.Close()
	fmt.Fprintln(out, echo.Addr(), live.Addr(), relayListener.Addr())
	go func() {
		_, _ = io.Copy(io.Discard, os.Stdin)
		cancel()
	}()
	<-ctx.Done()
	return nil
}

type rawServer struct {
	mu    sync.Mutex
	conns []*websocket.Conn
}

func (r *rawServer) acceptSocket(w http.ResponseWriter, req *http.Request) {
	up := websocket.Upgrader{Subprotocols: []string{liveSubprotocol}}
	ws, err := up.Upgrade(w, req, nil)
	if err != nil {
		return
	}
	defer ws.Close()
	for first := true; ; first = false {
		if _, _, err := ws.ReadMessage(); err != nil {
			return
		}
		if first { // the hello frame
			r.mu.Lock()
			r.conns = append(r.conns, ws)
			err := ws.WriteMessage(websocket.TextMessage, []byte(`{"type":"welcome"}`))
			r.mu.Unlock()
			if err != nil {
				return
			}
		}
	}
}

// broadcast writes n messages of the given size to every socket: one after the other or, if coalesced, all in one write.
func (r *rawServer) broadcast(w http.ResponseWriter, req *http.Request) {
	n, err1 := strconv.Atoi(req.FormValue("n"))
	size, err2 := strconv.Atoi(req.FormValue("size"))
	if err := errors.Join(err1, err2); err != nil || n < 1 || n > maxRawMessages || size < 0 || size > math.MaxUint16 {
		http.Error(w, "n or size is missing or out of range", http.StatusBadRequest)
		return
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	write := r.writeEach
	if req.FormValue("coalesced") == "true" {
		write = r.writeCoalesced
	}
	if err := write(n, []byte(alarmPrefix+strings.Repeat("x", max(0, size-len(alarmPrefix))))); err != nil {
		http.Error(w, err.Error(), http.StatusInternalServerError)
	}
}

func (r *rawServer) writeEach(n int, text []byte) error {
	for range n {
		m, err := websocket.NewPreparedMessage(websocket.TextMessage, text)
		if err != nil {
			return err
		}
		for _, c := range r.conns {
			if err := c.WritePreparedMessage(m); err != nil {
				return err
			}
		}
	}
	return nil
}

// writeCoalesced takes texts of 126 to 65,535 bytes, whose length a frame has in two bytes.
func (r *rawServer) writeCoalesced(n int, text []byte) error {
	header := binary.BigEndian.AppendUint16([]byte{0x80 | websocket.TextMessage, 126}, uint16(len(text)))
	all := bytes.Repeat(append(header, text...), n)
	for _, c := range r.conns {
		if _, err := c.NetConn().Write(all); err != nil {
			return err
		}
	}
	return nil
}

// rawProcess is a process that runs ServeRaw.
type rawProcess struct {
	cmd               *exec.Cmd
	stdin             io.Closer
	echo, live, relay string
}

// startRaw starts a rawProcess.
func startRaw(ctx context.Context, flags ...string) (*rawProcess, error) {
	cmd, err := local.Command(ctx, append([]string{"bench-raw"}, flags...)...)
	if err != nil {
		return nil, err
	}
	in, err := cmd.StdinPipe()
	if err != nil {
		return nil, err
	}
	out, err := cmd.StdoutPipe()
	if err != nil {
		return nil, err
	}
	if err := cmd.Start(); err != nil {
		return nil, err
	}
	r := &rawProcess{cmd: cmd, stdin: in}
	line, err := bufio.NewReader(out).ReadString('\n')
	if err == nil {
		_, err = fmt.Sscan(line, &r.echo, &r.live, &r.relay)
	}
	if err != nil {
		r.stop()
		return nil, fmt.Errorf("bench-raw did not start: %w", err)
	}
	return r, nil
}

func (r *rawProcess) stop() {
	_ = r.stdin.Close()
	_ = r.cmd.Wait()
}
