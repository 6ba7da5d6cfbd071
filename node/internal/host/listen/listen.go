// Package listen opens the addresses at which a station serves browsers and programs, and tells TLS from plain HTTP on one
// port. It knows no route and no session.
//
// The rule not to break: only what arrives at the kiosk's own address, which is loopback, is marked as the kiosk's. A busy
// kiosk port or a silent client never keeps the station from serving others.
package listen

import (
	"context"
	"crypto/tls"
	"errors"
	"net"
	"net/http"
	"sync"
	"sync/atomic"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/node/internal/host/config"
	"hivemesh/node/internal/host/monitor"
)

const (
	// firstByteTimeout limits how long a new connection may stay silent, and tlsTimeout how long its TLS handshake
	// may take: some round trips over a slow mobile link.
	firstByteTimeout = 5 * time.Second
	tlsTimeout       = 10 * time.Second
	// kioskRetry is how often a station tries to open its kiosk port, or that for inputs, while another program uses it.
	kioskRetry = 10 * time.Second
)

// Limits of the HTTP server: a slow or silent client holds a connection, never a station.
const (
	headerTimeout = 5 * time.Second
	idleTimeout   = 2 * time.Minute
	closeTimeout  = 3 * time.Second // for requests in progress at shutdown; longer than api.KeepWait
)

// Func opens a listener, as net.Listen does.
type Func func(network, addr string) (net.Listener, error)

// Server answers HTTP at a station's public address (with TLS, except in a demo) and at its kiosk's address.
type Server struct {
	cfg     config.Station
	listen  Func
	monitor *monitor.Monitor
	log     *zap.Logger
	public  net.Listener
	http    *http.Server
	kiosk   atomic.Pointer[port] // nil: the kiosk has no address of its own
}

// port is the address of a listener that the station can start without, or why it is not open.
type port struct {
	addr string
	err  error
}

// Open takes the public address, so that the station can announce it. Nobody is answered before Serve.
func Open(cfg config.Station, listen Func, mon *monitor.Monitor) (*Server, error) {
	l, err := listen("tcp", cfg.HTTP)
	if err != nil {
		return nil, alerts.Mistakef("网页地址 %s 打不开：%v", "http address %s: %v", cfg.HTTP, err)
	}
	return &Server{cfg: cfg, listen: listen, monitor: mon, log: mon.Log(), public: l}, nil
}

// Close gives up the public address.
func (s *Server) Close() error {
	if err := s.public.Close(); !errors.Is(err, net.ErrClosed) { // http.Server has closed it
		return err
	}
	return nil
}

// Addr returns the public address.
func (s *Server) Addr() net.Addr { return s.public.Addr() }

// KioskURL returns the URL of the station's own kiosk, or "" if it has none.
func (s *Server) KioskURL() string {
	if s.cfg.Demo {
		return "http://" + s.Addr().String()
	}
	if k := s.kiosk.Load(); k != nil && k.err == nil {
		return "http://" + k.addr
	}
	return ""
}

// Serve answers with h until stop is called. Requests to the kiosk's address have a context that derives from viaKiosk. ended
// gets the error that stopped the server; nil after stop.
func (s *Server) Serve(viaKiosk context.Context, h http.Handler, secure *tls.Config, ended chan<- error) (stop func() error) {
	s.monitor.Trouble(s.troubles)
	s.http = &http.Server{
		Handler: h, ReadHeaderTimeout: headerTimeout, IdleTimeout: idleTimeout,
		ErrorLog: zap.NewStdLog(s.log.Named("http")),
		BaseContext: func(l net.Listener) context.Context {
			if _, ok := l.(kioskListener); ok {
				return viaKiosk
			}
			return context.Background()
		},
	}
	l := s.public
	if !s.cfg.Demo {
		l = listenMixed(l, secure, s.log.Named("http"))
	}
	go func() {
		err := s.http.Serve(l)
		if errors.Is(err, http.ErrServerClosed) {
			err = nil
		}
		ended <- err
	}()
	ctx, cancel := context.WithCancel(context.Background())
	var kiosk sync.WaitGroup
	if s.cfg.Kiosk != "" && s.cfg.Kiosk != config.NoKiosk {
		s.openKiosk(ctx, &kiosk)
	}
	return func() error {
		cancel()
		defer kiosk.Wait()
		return shutDown(s.http)
	}
}

func shutDown(server *http.Server) error {
	ctx, cancel := context.WithTimeout(context.Background(), closeTimeout)
	defer cancel()
	if err := server.Shutdown(ctx); err != nil {
		return server.Close()
	}
	return nil
}

func (s *Server) troubles() []monitor.Trouble {
	if k := s.kiosk.Load(); k != nil && k.err != nil {
		return []monitor.Trouble{monitor.Troublef("kiosk_not_listening",
			"站点屏的地址打不开，没法在屏上报警。请重启这台机器；还不行就请技术人员关掉占用该端口的程序，或给 kiosk 换一个地址。原因：%v",
			"The kiosk's address does not open, so nobody can raise an alert there. Restart the machine; if that fails, have a technician end what uses the port, or set kiosk to another. The cause: %v", k.err)}
	}
	return nil
}

// kioskListener marks connections from this station's own kiosk.
type kioskListener struct{ net.Listener }

// openKiosk serves the kiosk's address, with retries in the background: a busy kiosk port must not stop the station
// from taking other alerts. They end with ctx, and wg once the server has stopped too.
func (s *Server) openKiosk(ctx context.Context, wg *sync.WaitGroup) {
	keepTrying(ctx, wg, func() bool {
		l, err := s.listen("tcp", s.cfg.Kiosk)
		if err != nil {
			if s.kiosk.Swap(&port{err: err}) == nil {
				s.log.Warn("kiosk address cannot be opened; retrying", zap.Error(err))
			}
			return false
		}
		s.kiosk.Store(&port{addr: l.Addr().String()})
		wg.Go(func() { _ = s.http.Serve(kioskListener{l}) }) // ends with the server
		return true
	})
}

// keepTrying calls try now and, until it succeeds or ctx ends, from time to time in the background.
func keepTrying(ctx context.Context, wg *sync.WaitGroup, try func() bool) {
	if try() {
		return
	}
	wg.Go(func() {
		again := time.NewTicker(kioskRetry)
		defer again.Stop()
		for {
			select {
			case <-ctx.Done():
				return
			case <-again.C:
			}
			if try() {
				return
			}
		}
	})
}
