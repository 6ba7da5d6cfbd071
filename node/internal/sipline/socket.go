package sipline

import (
	"cmp"
	"context"
	"errors"
	"net"
	"net/netip"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"

	"github.com/emiago/sipgo/sip"
	"go.uber.org/zap"
)

// socket is the line's SIP port.
type socket struct {
	conn          *net.UDPConn
	gateway, self netip.AddrPort
	heard         atomic.Uint64 // messages from the gateway
}

// send is the only way out for a SIP message. A failed write counts as a lost packet.
func (s *socket) send(msg sip.Message, port uint16) {
	_, _ = s.conn.WriteToUDPAddrPort([]byte(msg.String()), netip.AddrPortFrom(s.gateway.Addr(), port))
}

// replyPort is where the gateway expects the response (RFC 3261 §18.2.2, RFC 3581).
func replyPort(req *sip.Request) uint16 {
	if source, err := netip.ParseAddrPort(req.Source()); err == nil && req.Via().Params.Has("rport") {
		return source.Port()
	}
	return uint16(cmp.Or(req.Via().Port, sip.DefaultUdpPort))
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
func (l *Line) listen() error {
	ctx, cancel := context.WithTimeout(l.ctx, l.wait.reply)
	defer cancel()
	gateway, err := resolve(ctx, l.cfg.Gateway)
	if err != nil {
		return errNoRoute
	}
	self, err := resolve(ctx, l.cfg.Listen)
	if err != nil {
		return cannotListen(err)
	}
	if self.Addr().IsUnspecified() {
		route, err := net.DialUDP("udp", nil, net.UDPAddrFromAddrPort(gateway)) // sends nothing
		if err != nil {
			return errNoRoute
		}
		self = netip.AddrPortFrom(localAddress(route).Addr(), self.Port())
		_ = route.Close()
	}
	if self == gateway { // the line would answer its own probes
		return errNoRoute
	}
	if old := l.socket; old != nil {
		if old.gateway == gateway && old.self.Addr() == self.Addr() {
			return nil
		}
		l.closeSocket(errSilent)
	}
	conn, err := net.ListenUDP("udp", net.UDPAddrFromAddrPort(self))
	if err != nil {
		return cannotListen(err)
	}
	_ = conn.SetReadBuffer(1 << 20) // every line may be answered at once
	s := &socket{conn: conn, gateway: gateway, self: localAddress(conn)}
	l.mu.Lock()
	defer l.mu.Unlock()
	l.socket = s
	l.reading.Go(func() { l.read(s) })
	return nil
}

func (l *Line) closeSocket(why error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.socket != nil {
		_ = l.socket.conn.Close()
	}
	l.socket, l.trouble = nil, why
}

// maxMessage is the longest SIP message that is read, in bytes.
const maxMessage = 16 << 10

func (l *Line) read(s *socket) {
	packet := make([]byte, maxMessage)
	for {
		n, from, err := s.conn.ReadFromUDPAddrPort(packet)
		switch {
		case errors.Is(err, net.ErrClosed):
			return
		case err != nil || n <= len("\r\n\r\n"): // a keep-alive
			continue
		case from.Addr().Unmap() != s.gateway.Addr():
			l.logDropped("not from the gateway")
			continue
		}
		msg := parse(packet[:n])
		if msg == nil {
			l.logDropped("malformed")
			continue
		}
		s.heard.Add(1)
		msg.SetSource(from.String())
		l.dispatch(s, msg)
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
	return msg
}

// dispatch hands a message to its dialog, or answers a request that has none.
func (l *Line) dispatch(s *socket, msg sip.Message) {
	l.mu.Lock()
	d := l.dialogs[msg.CallID().Value()]
	l.mu.Unlock()
	if d != nil {
		select {
		case d.inbox <- msg:
		default: // the gateway will repeat it
		}
		return
	}
	req, ok := msg.(*sip.Request)
	if !ok || req.IsAck() {
		return
	}
	status := sip.StatusMethodNotAllowed
	switch {
	case req.To().Params.Has("tag") || req.IsCancel():
		status = sip.StatusCallTransactionDoesNotExists
	case req.Method == sip.OPTIONS:
		status = sip.StatusOK
	case req.IsInvite():
		if d, err := l.newDialog(req.CallID().Value(), true); err == nil {
			go l.takeCall(d, req) // Close waits for the dialog
			return
		}
		status = sip.StatusBusyHere
	}
	s.send(newResponse(req, status), replyPort(req))
}
