package web

import (
	"bufio"
	"context"
	"errors"
	"io/fs"
	"net"
	"net/http"
	"sync"
	"sync/atomic"
	"time"

	"github.com/danielgtaylor/huma/v2"
	"github.com/prometheus/client_golang/prometheus"
	"go.uber.org/zap"

	"hivemesh/node/access"
	"hivemesh/node/api"
	"hivemesh/node/internal/submit/intake"
	"hivemesh/node/web/internal/disclose"
	"hivemesh/node/web/internal/live"
	"hivemesh/node/web/internal/session"
)

// Config configures a Server.
type Config struct {
	Station  Station
	History  History              // nil: this station has no history
	Demo     bool                 // sign-in without credentials, on loopback only
	UI       fs.FS                // index.html, kiosk.html, patrol.html, dispatch.html and their assets
	Manual   fs.FS                // Markdown pages and pictures; nil: no manual
	WebRoot  func() []byte        // root certificate (DER) of the county's web authority; nil: it has none
	Registry *prometheus.Registry // shared with the rest of the station; nil: a new one
	Log      *zap.Logger          // nil: no logs
	Now      func() time.Time     // for sessions; nil: the system clock

	County string                         // name of the county
	Access *access.Service                // invitations, devices and passwords; nil: in memory only
	Text   func(phone, text string) error // queues an SMS; nil: this station has no modem
	Phones Phones                         // nil: every station serves the phones of its own people
}

// Server serves a station's API, pages and websockets.
type Server struct {
	silenceCache    silenceCache
	boardCache      boardCache
	station         Station
	history         History
	demo            bool
	log             *zap.Logger
	api             huma.API
	handler         http.Handler
	sessions        *session.Store
	hub             *live.Hub
	views           *disclose.Views
	now             func() time.Time
	intake          intake.Intake
	rateLimits      *session.Limits // requests used by each session
	metrics         *metrics
	draining        atomic.Bool // see SetDraining
	ui              fs.FS
	gzipped         gzipped
	webRoot         func() []byte
	plainHTTP       map[string]bool  // patterns of routes available over plain HTTP from other machines
	bodyLimits      map[string]int64 // by pattern of the route
	stationsVersion atomic.Uint64    // incremented when the list of stations changes
	addressCache    atomic.Pointer[addresses]
	mapReads        mapReads
	unwatch         func() // ends the subscription that counts them

	county     string
	access     *access.Service
	text       func(phone, text string) error
	phones     Phones
	attempts   *attemptLimits
	enrolling  enrolling
	background sync.WaitGroup // work that continues after a response
}

// New returns a running server. It opens no port: pass Handler to an http.Server, and shut that down before Close.
func New(cfg Config) *Server {
	if cfg.Log == nil {
		cfg.Log = zap.NewNop()
	}
	if cfg.Now == nil {
		cfg.Now = time.Now
	}
	if cfg.WebRoot == nil {
		cfg.WebRoot = func() []byte { return nil }
	}
	if cfg.Registry == nil {
		cfg.Registry = prometheus.NewRegistry()
	}
	if cfg.Access == nil {
		cfg.Access = access.NewInMemory()
	}
	s := &Server{
		station:   cfg.Station,
		history:   cfg.History,
		demo:      cfg.Demo,
		log:       cfg.Log.Named("web"),
		sessions:  session.NewStore(cfg.Station, cfg.Demo, cfg.Now),
		ui:        cfg.UI,
		webRoot:   cfg.WebRoot,
		plainHTTP: map[string]bool{}, bodyLimits: map[string]int64{},
		mapReads: make(mapReads, maxMapReads),

		county: cfg.County, access: cfg.Access, text: cfg.Text, phones: cfg.Phones, attempts: newAttemptLimits(),
	}
	s.unwatch = cfg.Station.Watch(func(c api.Change) {
		if c.Stations {
			s.stationsVersion.Add(1)
		}
	})
	mux := http.NewServeMux()
	s.api = newAPI(mux, cfg.Station.Mesh().Version)
	s.rateLimits = session.NewLimits()
	s.metrics, s.views, s.now = newMetrics(cfg.Registry), disclose.New(cfg.Station), cfg.Now
	s.hub = live.New(live.Config{
		Incidents: cfg.Station, County: cfg.Station, Presence: cfg.Station, Views: s.views,
		Sessions: s.sessions, Limits: s.rateLimits, DevicesOf: cfg.Access.Devices.Of, Now: cfg.Now,
		Registry: cfg.Registry, BadInput: s.metrics.bad,
	})
	s.intake = intake.New(trackedStation{cfg.Station, s})
	s.routes(mux)
	s.manual(mux, cfg.Manual)
	s.handler = s.instrumented(s.guard(mux))
	return s
}

// Handler serves all routes.
func (s *Server) Handler() http.Handler { return s.handler }

// SetDraining moves this station's clients to others before it stops for a while, and keeps them there until it is called
// with false.
func (s *Server) SetDraining(yes bool) {
	if s.draining.Store(yes); yes {
		s.hub.MoveClients()
	}
}

// Clients returns how many sockets said hello and are open.
func (s *Server) Clients() int { return s.hub.Clients() }

// LocalPresence is who is connected to this station and on duty.
func (s *Server) LocalPresence() api.Presence { return s.hub.LocalPresence() }

// Reachable counts, for each ring, the connected people on duty whom the alarm would call. People working on another
// alarm are not counted.
func (s *Server) Reachable(a api.ForecastQuery) []int { return s.hub.Reachable(a) }

// Close closes every websocket with 4004, and waits until all goroutines have ended.
func (s *Server) Close() {
	s.unwatch()
	s.hub.Close()
	s.background.Wait()
}

// recordProblem counts a problem. It logs those that are the station's fault.
func (s *Server) recordProblem(p *api.Problem, err error) {
	s.metrics.bad(p.Code)
	if p.Status >= http.StatusInternalServerError && p.Header == nil { // with Retry-After it is a known condition
		s.log.Error("request failed", zap.String("code", p.Code), zap.Error(err))
	}
}

// instrumented measures requests, and turns panics into problems.
func (s *Server) instrumented(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		began := time.Now()
		// A copy of r, because guard replaces the body: net/http closes the connection after an unread body only if the
		// request still has the original one. Otherwise it would read the rest of the body as the next request.
		r = r.WithContext(context.WithValue(r.Context(), connInfoKey{}, s.connInfoOf(r)))
		sw := &statusWriter{ResponseWriter: w}
		defer func() {
			if v := recover(); v != nil {
				if err, ok := v.(error); ok && errors.Is(err, http.ErrAbortHandler) {
					panic(v)
				}
				s.log.Error("handler panicked", zap.Any("panic", v), zap.Stack("stack"))
				if sw.status == 0 {
					problemOf(errors.New("panic")).Write(sw)
				}
			}
			s.metrics.request(r.Pattern, sw.status, time.Since(began))
		}()
		next.ServeHTTP(sw, r)
	})
}

// statusWriter remembers the status, and still supports websockets.
type statusWriter struct {
	http.ResponseWriter
	status int
}

// WriteHeader ignores a second status: an aborted response has sent one.
func (w *statusWriter) WriteHeader(status int) {
	if w.status == 0 {
		w.status = status
		w.ResponseWriter.WriteHeader(status)
	}
}

func (w *statusWriter) Write(b []byte) (int, error) {
	if w.status == 0 {
		w.status = http.StatusOK
	}
	return w.ResponseWriter.Write(b)
}

// Hijack implements http.Hijacker.
func (w *statusWriter) Hijack() (net.Conn, *bufio.ReadWriter, error) {
	w.status = http.StatusSwitchingProtocols
	return http.NewResponseController(w.ResponseWriter).Hijack()
}

// Unwrap supports http.ResponseController.
func (w *statusWriter) Unwrap() http.ResponseWriter { return w.ResponseWriter }
