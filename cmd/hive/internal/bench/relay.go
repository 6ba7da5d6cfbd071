package bench

import (
	"bufio"
	"bytes"
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"encoding/binary"
	"io"
	"math/big"
	"net"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/gorilla/websocket"

	"hivemesh/cmd/hive/internal/sleep"
)

// The bare relay is the least that a program costs which takes a request in one process and passes it on in another:
// HTTP in, a TLS connection between the two, a gorilla websocket out; no rules or disk. A signed one also signs each
// message and checks the signature, as stations must.

const (
	alertSize       = 600     // about the bytes of an alert between stations, without its words
	maxMessage      = 1 << 20 // bytes, of a relay and of NATS
	relayHeaderSize = 4       // the length of the message
)

// relayBody returns a message as long as an alert with its note.
func relayBody() string { return strings.Repeat("x", alertSize) + newNote() }

// relay takes requests and forwards their bodies to the other process.
type relay struct {
	signed bool

	mu sync.Mutex
	to net.Conn
}

// relayKey signs what relays forward. It is the same in each process, and protects nothing.
var relayKey = sync.OnceValue(func() ed25519.PrivateKey { return ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize)) })

func dialRelay(addr string, signed bool) (*relay, error) {
	// No identity to verify: the listener is a child process of the same benchmark, on loopback.
	c, err := tls.Dial("tcp", addr, &tls.Config{MinVersion: tls.VersionTLS13, InsecureSkipVerify: true})
	return &relay{to: c, signed: signed}, err
}

func (r *relay) forward(w http.ResponseWriter, req *http.Request) {
	b, err := io.ReadAll(io.LimitReader(req.Body, maxMessage))
	if err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}
	if r.signed {
		b = append(ed25519.Sign(relayKey(), b), b...)
	}
	r.mu.Lock()
	_, err = r.to.Write(append(binary.BigEndian.AppendUint32(nil, uint32(len(b))), b...))
	r.mu.Unlock()
	if err != nil {
		http.Error(w, err.Error(), http.StatusBadGateway)
		return
	}
	w.WriteHeader(http.StatusAccepted)
}

// serveRelay writes what relays forward to every socket, until l closes.
func (r *rawServer) serveRelay(l net.Listener, signed bool) {
	key := ed25519.PublicKey(relayKey()[ed25519.SeedSize:])
	for {
		c, err := l.Accept()
		if err != nil {
			return
		}
		go func() {
			defer c.Close()
			in, head := bufio.NewReader(c), make([]byte, relayHeaderSize)
			for {
				if _, err := io.ReadFull(in, head); err != nil {
					return
				}
				b := make([]byte, min(binary.BigEndian.Uint32(head), maxMessage))
				if _, err := io.ReadFull(in, b); err != nil {
					return
				}
				if signed && (len(b) < ed25519.SignatureSize || !ed25519.Verify(key, b[ed25519.SignatureSize:], b[:ed25519.SignatureSize])) {
					return
				}
				r.mu.Lock()
				for _, ws := range r.conns {
					_ = ws.WriteMessage(websocket.TextMessage, b)
				}
				r.mu.Unlock()
			}
		}()
	}
}

// listenRelay opens the TLS port that serveRelay accepts on.
func listenRelay() (net.Listener, error) {
	public, private, err := ed25519.GenerateKey(rand.Reader)
	if err != nil {
		return nil, err
	}
	form := &x509.Certificate{SerialNumber: big.NewInt(1), NotBefore: time.Now().Add(-time.Hour), NotAfter: time.Now().Add(time.Hour)}
	cert, err := x509.CreateCertificate(rand.Reader, form, form, public, private)
	if err != nil {
		return nil, err
	}
	return tls.Listen("tcp", "127.0.0.1:0", &tls.Config{MinVersion: tls.VersionTLS13, Certificates: []tls.Certificate{{Certificate: [][]byte{cert}, PrivateKey: private}}})
}

// relayTimes sends n messages through two raw processes at the rate of the alerts and times each.
func relayTimes(ctx context.Context, n int, signed bool) ([]time.Duration, error) {
	signing := "--signed=" + strconv.FormatBool(signed)
	out, err := startRaw(ctx, signing)
	if err != nil {
		return nil, err
	}
	defer out.stop()
	in, err := startRaw(ctx, signing, "--to="+out.relay)
	if err != nil {
		return nil, err
	}
	defer in.stop()
	dialer := websocket.Dialer{Subprotocols: []string{liveSubprotocol}, HandshakeTimeout: reachTimeout}
	ws, res, err := dialer.DialContext(ctx, "ws://"+out.live+"/v1/live", nil)
	if err != nil {
		return nil, err
	}
	defer ws.Close()
	res.Body.Close()
	if err := ws.WriteMessage(websocket.TextMessage, []byte("{}")); err != nil {
		return nil, err
	}
	if err := ws.SetReadDeadline(time.Now().Add(runTimeout)); err != nil {
		return nil, err
	}
	if _, _, err := ws.ReadMessage(); err != nil { // the welcome: from now on this socket gets what is relayed
		return nil, err
	}
	body, list, start := []byte(relayBody()), make([]time.Duration, n), time.Now()
	for k := range list {
		if err := sleep.Until(ctx, start.Add(time.Duration(k)*time.Second/alertRate)); err != nil {
			return nil, err
		}
		begin, sent := time.Now(), make(chan error, 1)
		go func() { sent <- postToRelay(ctx, "http://"+in.live+"/pass", body) }()
		if _, _, err := ws.ReadMessage(); err != nil {
			return nil, err
		}
		list[k] = time.Since(begin)
		if err := <-sent; err != nil {
			return nil, err
		}
	}
	slices.Sort(list)
	return list, nil
}

func postToRelay(ctx context.Context, url string, body []byte) error {
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, url, bytes.NewReader(body))
	if err != nil {
		return err
	}
	res, err := httpClient.Do(req)
	if err != nil {
		return err
	}
	_, err = io.Copy(io.Discard, res.Body)
	res.Body.Close()
	return err
}
