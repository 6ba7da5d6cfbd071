package retirement

import (
	"net"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/internal/fleet/pairing"
	"hivemesh/node/internal/host/config"
	"hivemesh/node/internal/host/monitor"
)

const (
	// kioskSilence is how long after the start, or its last heartbeat, a kiosk's browser is taken to be absent.
	kioskSilence = time.Minute
	// kioskPatience is how long a kiosk is given to send its reports. The station may never accept one of them.
	kioskPatience = 5 * time.Minute
)

// Screen tells whoever stands at a box that it is retired. The kiosk's page learns that from the answer to its heartbeat, sends what
// its browser still holds, and only then opens the pairing page.
type Screen struct {
	county string
	kiosk  string // its address; config.NoKiosk
	status atomic.Pointer[pairing.BoxStatus]

	mu        sync.Mutex
	since     time.Time // the first status
	heartbeat time.Time // zero: the browser has left the kiosk's page
}

// NewScreen returns the screen of a box in service.
func NewScreen(county, kiosk string) *Screen {
	return &Screen{county: county, kiosk: kiosk, heartbeat: time.Now()}
}

func (s *Screen) show(state pairing.BoxState, cause error) (changed bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	was := s.status.Swap(new(pairing.NewBoxStatus(s.county, state, "", cause)))
	if was == nil {
		s.since = time.Now()
	}
	return was == nil || was.State != state
}

// drained reports whether no more reports are to be expected from the kiosk's browser.
func (s *Screen) drained() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.kiosk == config.NoKiosk || time.Since(s.heartbeat) > kioskSilence || time.Since(s.since) > kioskPatience
}

// noteHeartbeat sets the last heartbeat, if r came to the kiosk's address.
func (s *Screen) noteHeartbeat(r *http.Request, at time.Time) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if local, ok := r.Context().Value(http.LocalAddrContextKey).(net.Addr); ok && config.PortOf(local.String()) == config.PortOf(s.kiosk) {
		s.heartbeat = at
	}
}

// Before returns a handler that leaves everything to station while the box is in service.
func (s *Screen) Before(station http.Handler) http.Handler {
	page := pairing.BoxPage(s.status.Load)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		isHeartbeat := r.URL.Path == "/v1/kiosk/heartbeat"
		if isHeartbeat {
			s.noteHeartbeat(r, time.Now())
		}
		switch status := s.status.Load(); {
		case status == nil:
			station.ServeHTTP(w, r)
		case status.State == pairing.Expelled, strings.HasPrefix(r.URL.Path, "/pairing"):
			if r.URL.Query().Has("shown") {
				s.noteHeartbeat(r, time.Time{})
			}
			page.ServeHTTP(w, r)
		case isHeartbeat:
			http.Error(w, status.Title.En, http.StatusConflict)
		default:
			station.ServeHTTP(w, r)
		}
	})
}

// Troubles gives hive status the words of the screen.
func (s *Screen) Troubles() []monitor.Trouble {
	status := s.status.Load()
	if status == nil {
		return nil
	}
	return []monitor.Trouble{{Code: "retired", Text: alerts.Text{
		Zh: status.Title.Zh + "。" + status.Advice.Zh, En: status.Title.En + ". " + status.Advice.En,
	}}}
}
