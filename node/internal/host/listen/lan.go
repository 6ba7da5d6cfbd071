package listen

import (
	"context"
	"net"
	"net/http"
	"net/netip"
	"sync"
	"sync/atomic"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/node/internal/host/monitor"
)

// Limits of the listener for inputs.
const (
	// maxLANConns is two for each input that a station may have. One device gets only maxPeerConns of them, so that a camera
	// that never hangs up leaves room for the buttons.
	maxLANConns, maxPeerConns = 2 * alerts.MaxStationInputs, 32
	// lanRequestTime limits a whole request and its answer. The handler allows less.
	lanRequestTime = time.Minute
	// lanIdleTime outlasts the 10 seconds between a camera's heartbeats.
	lanIdleTime  = 30 * time.Second
	maxLANHeader = 8 << 10
)

// LAN is the listener on the station's own network, for devices that speak only plain HTTP. It shares no handler with Server.
type LAN struct {
	listen Func
	log    *zap.Logger
	port   atomic.Pointer[port] // nil: it is off

	mu     sync.Mutex
	conns  int
	byPeer map[netip.Addr]int
}

// NewLAN returns a listener that opens nothing before Serve.
func NewLAN(listen Func, mon *monitor.Monitor) *LAN {
	l := &LAN{listen: listen, log: mon.Log().Named("inputs"), byPeer: map[netip.Addr]int{}}
	mon.Trouble(l.troubles)
	return l
}

// Serve answers at addr with h until stop is called. An address that does not open is tried again in the background.
func (l *LAN) Serve(addr string, h http.Handler) (stop func() error) {
	server := &http.Server{
		Handler: h, ReadHeaderTimeout: headerTimeout, ReadTimeout: lanRequestTime, WriteTimeout: lanRequestTime, IdleTimeout: lanIdleTime,
		MaxHeaderBytes: maxLANHeader, ConnState: l.admit, ErrorLog: zap.NewStdLog(l.log),
	}
	ctx, cancel := context.WithCancel(context.Background())
	var wg sync.WaitGroup
	keepTrying(ctx, &wg, func() bool {
		open, err := l.listen("tcp", addr)
		if err != nil {
			if l.port.Swap(&port{err: err}) == nil {
				l.log.Warn("address for inputs cannot be opened; retrying", zap.Error(err))
			}
			return false
		}
		l.port.Store(&port{addr: open.Addr().String()})
		wg.Go(func() { _ = server.Serve(open) }) // ends with the server
		return true
	})
	return func() error {
		cancel()
		defer l.port.Store(nil)
		defer wg.Wait()
		return shutDown(server)
	}
}

// admit counts connections. Before anything is read, it closes one too many, and one from outside: a router may forward the port.
func (l *LAN) admit(c net.Conn, state http.ConnState) {
	from, _ := netip.ParseAddrPort(c.RemoteAddr().String()) // the zero address is not admitted
	peer := from.Addr().Unmap()
	l.mu.Lock()
	defer l.mu.Unlock()
	switch state {
	case http.StateNew:
		l.conns++
		l.byPeer[peer]++
		near := peer.IsPrivate() || peer.IsLinkLocalUnicast() || peer.IsLoopback()
		if !near || l.conns > maxLANConns || l.byPeer[peer] > maxPeerConns {
			c.Close()
		}
	case http.StateClosed:
		l.conns--
		if l.byPeer[peer]--; l.byPeer[peer] == 0 {
			delete(l.byPeer, peer)
		}
	}
}

// URL returns http://IP:PORT as a device is to use it. It is empty while the listener is not open, or the machine has no private address.
func (l *LAN) URL() string {
	p := l.port.Load()
	if p == nil {
		return ""
	}
	at, err := netip.ParseAddrPort(p.addr)
	if err != nil {
		return ""
	}
	ip := at.Addr().Unmap()
	if ip.IsUnspecified() {
		if ip = lanAddress(machineAddresses()); !ip.IsValid() { // asked each time, since DHCP may change it
			return ""
		}
	}
	return "http://" + netip.AddrPortFrom(ip, at.Port()).String()
}

func (l *LAN) troubles() []monitor.Trouble {
	p := l.port.Load()
	if p == nil || p.err == nil {
		return nil
	}
	return []monitor.Trouble{monitor.Troublef("inputs_not_listening",
		"设备接入的局域网端口打不开，摄像机等设备报不了警。请检查网线，再到“站点”页点“设置”，核对局域网端口：地址要是本机的，端口不能被占用。原因：%v",
		"The listener for inputs does not open, so cameras cannot raise alerts. Check the cable, and that its address in the station's Settings is this machine's, with a free port. The cause: %v", p.err)}
}
