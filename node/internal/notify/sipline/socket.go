package sipline

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"net"
	"net/netip"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"time"

	"github.com/emiago/diago/media"
	"github.com/emiago/sipgo/sip"
	"go.uber.org/zap"
)

// socket is the line's SIP port. It gives diago only well-formed messages from the gateway.
type socket struct {
	*net.UDPConn
	line          *Line
	gateway, self netip.AddrPort
	heard         atomic.Pointer[time.Time] // when the latest message came from the gateway
	ready         func()
}

func splitAddress(address string) (host, port string) {
	host, port, err := net.SplitHostPort(address)
	if err != nil {
		return strings.Trim(address, "[]"), "5060"
	}
	return host, port
}

// resolve picks the lowest address of a name, so that the choice is stable and prefers IPv4.
func resolve(ctx context.Context, address string) (netip.AddrPort, error) {
	host, port := splitAddress(address)
	number, err := strconv.ParseUint(port, 10, 16)
	if err != nil {
		return netip.AddrPort{}, err
	}
	ips, err := net.DefaultResolver.LookupNetIP(ctx, "ip", cmp.Or(host, "0.0.0.0"))
	if err != nil {
		return netip.AddrPort{}, err
	}
	ip := slices.MinFunc(ips, func(a, b netip.Addr) int { return a.Unmap().Compare(b.Unmap()) })
	return netip.AddrPortFrom(ip.Unmap(), uint16(number)), nil
}

func localAddress(conn *net.UDPConn) netip.AddrPort {
	return conn.LocalAddr().(*net.UDPAddr).AddrPort()
}

// listen opens the socket, or opens it again if either end has a new address.
// Only the supervisor calls it.
func (l *Line) listen() (*agent, error) {
	ctx, cancel := context.WithTimeout(l.ctx, l.wait.reply)
	defer cancel()
	gateway, err := resolve(ctx, l.cfg.Gateway)
	if err != nil {
		return nil, errNoRoute
	}
	self, err := resolve(ctx, l.cfg.Listen)
	if err != nil {
		return nil, cannotListen(err)
	}
	if self.Addr().IsUnspecified() {
		route, err := net.DialUDP("udp", nil, net.UDPAddrFromAddrPort(gateway)) // sends nothing
		if err != nil {
			return nil, errNoRoute
		}
		self = netip.AddrPortFrom(localAddress(route).Addr(), self.Port())
		_ = route.Close()
	}
	if self == gateway { // the line would answer its own probes
		return nil, errNoRoute
	}
	l.mu.Lock()
	old := l.agent
	l.mu.Unlock()
	if old != nil {
		if old.socket.gateway == gateway && old.socket.self.Addr() == self.Addr() {
			return old, nil
		}
		l.closeSocket(errSilent)
	}
	conn, err := net.ListenUDP("udp", net.UDPAddrFromAddrPort(self))
	if err != nil {
		return nil, cannotListen(err)
	}
	_ = conn.SetReadBuffer(1 << 20) // every line may be answered at once
	a := l.newAgent(&socket{UDPConn: conn, line: l, gateway: gateway, self: localAddress(conn)})
	l.mu.Lock()
	defer l.mu.Unlock()
	l.agent = a
	return a, nil
}

func (l *Line) closeSocket(why error) {
	l.mu.Lock()
	a := l.agent
	l.agent, l.trouble = nil, why
	l.mu.Unlock()
	if a != nil {
		a.close()
	}
}

// WriteTo sends to the gateway only, at the line's pace. Every SIP packet passes here.
func (s *socket) WriteTo(data []byte, to net.Addr) (int, error) {
	s.line.pace.send(packet{s, netip.AddrPortFrom(s.gateway.Addr(), to.(*net.UDPAddr).AddrPort().Port()), string(data)})
	return len(data), nil
}

func (s *socket) ReadFrom(packet []byte) (int, net.Addr, error) {
	s.ready()
	for {
		n, from, err := s.ReadFromUDP(packet)
		switch {
		case errors.Is(err, net.ErrClosed):
			return 0, nil, err
		case err != nil || n <= len("\r\n\r\n"): // a keep-alive
		case from.AddrPort().Addr().Unmap() != s.gateway.Addr():
			s.line.logDropped("not from the gateway")
		default:
			msg := parse(packet[:n])
			if msg == nil {
				s.line.logDropped("malformed")
				continue
			}
			s.heard.Store(new(time.Now()))
			if !s.intercept(msg, from) {
				return n, from, nil
			}
		}
	}
}

func (l *Line) logDropped(why string) {
	l.noise.Do(func() {
		l.cfg.Log.Warn("dropped a SIP packet; logged at most once a minute", zap.String("reason", why))
	})
}

// parse returns a message that has every mandatory header, or nil.
func parse(packet []byte) sip.Message {
	defer func() { _ = recover() }() // a bug in the parser must not stop the station
	msg, err := sip.ParseMessage(packet)
	if err != nil {
		return nil
	}
	addressed := msg.Via() != nil && msg.From() != nil && msg.To() != nil
	if !addressed || msg.CallID() == nil || msg.CSeq() == nil {
		return nil
	}
	if body, _, _ := bytes.Cut(msg.Body(), []byte("m=video")); len(body) > 0 { // diago panics on some descriptions, and then keeps the call's lock
		_ = (&media.MediaSession{Codecs: codecs()}).RemoteSDP(body, false)
	}
	return msg
}
