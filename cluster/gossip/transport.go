package gossip

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"os"
	"strconv"
	"sync"
	"time"

	"github.com/hashicorp/memberlist"

	"hivemesh/alerts"
	"hivemesh/cluster/trust"
)

const (
	maxPacket   = 64 << 10 // bytes; the maximum of UDP
	packetQueue = 1024     // packets waiting for memberlist
	// encryptionVersion is the first byte of every station's packets. memberlist does not authenticate it, and panics at
	// a genuine packet in which it was changed to 0.
	encryptionVersion = 1
)

// transport carries memberlist over the mesh port: packets over UDP or relays, streams over TLS as hive-gossip/1. A stream to a
// named member reaches that station or none.
//
// memberlist gets a constant address for each station, made from its id; the real address is in the station's hints.
// memberlist accepts a changed address only long after the old one is dead, which kept a station on a slow link out of
// the pool for most of a minute.
type transport struct {
	port    *trust.Port
	self    alerts.StationID
	find    func(alerts.StationID) (Member, bool)
	relay   func(to alerts.StationID, packet []byte) bool
	packets chan *memberlist.Packet
	streams chan net.Conn
	ctx     context.Context
	cancel  context.CancelFunc
	wg      sync.WaitGroup
}

var _ memberlist.NodeAwareTransport = (*transport)(nil)

func newTransport(c Config, where func(alerts.StationID) (Member, bool)) *transport {
	t := &transport{
		port: c.Port, self: c.Self, find: where, relay: c.Relay,
		packets: make(chan *memberlist.Packet, packetQueue), streams: make(chan net.Conn),
	}
	t.ctx, t.cancel = context.WithCancel(context.Background())
	c.Port.Handle(trust.ProtoGossip, func(_ alerts.StationID, c net.Conn) {
		select {
		case t.streams <- t.closeOnShutdown(c):
		case <-t.ctx.Done():
			c.Close()
		}
	})
	t.wg.Go(t.read)
	return t
}

func (t *transport) read() {
	pc, buf := t.port.PacketConn(), make([]byte, maxPacket)
	for {
		n, from, err := pc.ReadFrom(buf)
		if t.ctx.Err() != nil || errors.Is(err, net.ErrClosed) {
			return
		}
		if err != nil {
			// Probably an ICMP answer to an earlier packet: the socket is still usable.
			select {
			case <-t.ctx.Done():
				return
			case <-time.After(10 * time.Millisecond):
			}
			continue
		}
		t.deliver(append([]byte(nil), buf[:n]...), from)
	}
}

// deliver queues a packet for memberlist, which answers to the station that the packet names, not to from.
func (t *transport) deliver(b []byte, from net.Addr) {
	if len(b) == 0 || b[0] != encryptionVersion {
		return
	}
	select {
	case t.packets <- &memberlist.Packet{Buf: b, From: from, Timestamp: time.Now()}:
	default: // drop it: packets may be lost, and later ones must not wait
	}
}

// Receive takes a packet that came through a relay, and keeps b.
func (g *Gossip) Receive(b []byte) {
	g.transport.port.CountRelayedPackets(len(b), 0)
	g.transport.deliver(b, &net.UDPAddr{})
}

// stableIP returns a station's constant address for memberlist: a unique local one (RFC 4193) that is never dialled.
func stableIP(s alerts.StationID) net.IP {
	sum := sha256.Sum256([]byte(s))
	return append(net.IP{0xfd}, sum[:net.IPv6len-1]...)
}

const stablePort = 1

// currentAddr returns a member's real address, as far as it is known here.
func (t *transport) currentAddr(a memberlist.Address) (string, error) {
	s := alerts.StationID(a.Name)
	if a.Addr != net.JoinHostPort(stableIP(s).String(), strconv.Itoa(stablePort)) {
		return a.Addr, nil
	}
	m, ok := t.find(s)
	if !ok || m.Mesh == "" {
		return "", fmt.Errorf("%w: %s", ErrUnknownStation, s)
	}
	return m.Mesh, nil
}

// FinalAdvertiseAddr implements memberlist.Transport.
func (t *transport) FinalAdvertiseAddr(string, int) (net.IP, int, error) {
	return stableIP(t.self), stablePort, nil
}

// WriteTo implements memberlist.Transport.
func (t *transport) WriteTo(b []byte, addr string) (time.Time, error) {
	to, err := netip.ParseAddrPort(addr)
	if err != nil {
		return time.Time{}, err
	}
	_, err = t.port.PacketConn().WriteTo(b, net.UDPAddrFromAddrPort(to))
	return time.Now(), err
}

// WriteToAddress implements memberlist.NodeAwareTransport.
func (t *transport) WriteToAddress(b []byte, a memberlist.Address) (time.Time, error) {
	if t.relay != nil && t.relay(alerts.StationID(a.Name), b) {
		t.port.CountRelayedPackets(0, len(b))
		return time.Now(), nil
	}
	to, err := t.currentAddr(a)
	if err != nil {
		return time.Now(), nil // as if lost: after an error memberlist suspects nobody, and would list a revoked station for ever
	}
	if own, _ := t.find(t.self); to == own.Mesh && a.Name != string(t.self) {
		return time.Now(), nil // behind another router, with the same private address
	}
	return t.WriteTo(b, to)
}

// PacketCh implements memberlist.Transport.
func (t *transport) PacketCh() <-chan *memberlist.Packet { return t.packets }

// StreamCh implements memberlist.Transport.
func (t *transport) StreamCh() <-chan net.Conn { return t.streams }

// DialTimeout implements memberlist.Transport.
func (t *transport) DialTimeout(addr string, timeout time.Duration) (net.Conn, error) {
	return t.DialAddressTimeout(memberlist.Address{Addr: addr}, timeout)
}

// DialAddressTimeout implements memberlist.NodeAwareTransport.
func (t *transport) DialAddressTimeout(a memberlist.Address, timeout time.Duration) (net.Conn, error) {
	ctx, cancel := context.WithTimeout(t.ctx, timeout)
	defer cancel()
	to, err := t.currentAddr(a)
	if err != nil {
		return nil, err
	}
	c, err := t.port.Dial(ctx, trust.ProtoGossip, to, alerts.StationID(a.Name))
	if err != nil {
		return nil, err
	}
	return t.closeOnShutdown(c), nil
}

// stream closes with the transport, so that memberlist's streams do not outlive Shutdown for long.
type stream struct {
	net.Conn
	stop func() bool
}

func (t *transport) closeOnShutdown(c net.Conn) net.Conn {
	return stream{c, context.AfterFunc(t.ctx, func() { c.Close() })}
}

func (s stream) Close() error {
	s.stop()
	return s.Conn.Close()
}

// Shutdown implements memberlist.Transport. It does not close the port, which is used by others.
func (t *transport) Shutdown() error {
	t.cancel()
	err := t.port.PacketConn().SetReadDeadline(time.Now()) // unblocks read
	t.wg.Wait()
	if errors.Is(err, net.ErrClosed) || errors.Is(err, os.ErrClosed) {
		return nil
	}
	return err
}
