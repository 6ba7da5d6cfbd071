package pairing

import (
	"net"
	"net/netip"
	"sync"
	"time"

	"golang.org/x/time/rate"
)

// Bounds on strangers at one post. They are generous for one source, because a whole office bench or a mobile carrier's customers
// share an address. A box that is turned away asks again.
const (
	sourceRate       = 20 // requests a second
	sourceBurst      = 100
	maxOpenPerSource = 16
	maxOpen          = 1024
	maxSources       = 4096 // that are remembered; more than maxOpen, so one of them is always idle
)

// gate decides which strangers' connections are served.
type gate struct {
	mu      sync.Mutex
	open    int
	sources map[string]*visits
}

type visits struct {
	open    int
	limiter *rate.Limiter
}

func newGate() *gate { return &gate{sources: map[string]*visits{}} }

// enter reports whether a connection may be served. If so, leave must follow.
func (g *gate) enter(source string, now time.Time) bool {
	g.mu.Lock()
	defer g.mu.Unlock()
	v := g.sources[source]
	if v == nil {
		for other, v := range g.sources {
			if len(g.sources) < maxSources {
				break
			}
			if v.open == 0 {
				delete(g.sources, other)
			}
		}
		v = &visits{limiter: rate.NewLimiter(sourceRate, sourceBurst)}
		g.sources[source] = v
	}
	if g.open >= maxOpen || v.open >= maxOpenPerSource || !v.limiter.AllowN(now, 1) {
		return false
	}
	g.open++
	v.open++
	return true
}

func (g *gate) leave(source string) {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.open--
	g.sources[source].open--
}

// sourceOf returns what the bounds apply to: an IPv4 address, or the /48 that one IPv6 customer may own.
func sourceOf(addr net.Addr) string {
	at, err := netip.ParseAddrPort(addr.String())
	if err != nil {
		return ""
	}
	ip := at.Addr().Unmap().WithZone("")
	if ip.Is6() {
		return netip.PrefixFrom(ip, 48).Masked().String()
	}
	return ip.String()
}
