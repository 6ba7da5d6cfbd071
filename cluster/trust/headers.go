package trust

import (
	"maps"
	"net"
	"slices"
	"syscall"
)

// trafficHeaders names what a SIM card is billed beyond the payload: the headers of IP, TCP and UDP, acknowledgements,
// keep-alives and retransmissions. It lacks dials that fail, the segments after Close, and incoming payload that is
// lost or arrives twice.
const trafficHeaders = "headers"

// Sizes of headers in bytes.
const (
	ipv4Header      = 20
	ipv6Header      = 40
	udpHeader       = 8
	tcpHeader       = 20
	timestampOption = 12 // in every segment, if both ends agreed on it
)

// segments are the kernel's counters of a connection.
type segments struct {
	in, out    uint32 // as on the wire, with bare acknowledgements, keep-alives and retransmissions; they wrap around
	resent     uint64 // bytes of payload
	timestamps bool
}

// ipHeader returns the size of the IP header in packets to and from an address.
func ipHeader(a net.Addr) uint64 {
	var ip net.IP
	switch a := a.(type) {
	case *net.TCPAddr:
		ip = a.IP
	case *net.UDPAddr:
		ip = a.IP
	}
	if ip != nil && ip.To4() == nil {
		return ipv6Header
	}
	return ipv4Header
}

// countHeaders brings the count of headers up to date for all open connections.
func (p *Port) countHeaders() {
	p.mu.Lock()
	open := slices.Collect(maps.Keys(p.conns))
	p.mu.Unlock()
	for _, t := range open {
		t.countHeaders()
	}
}

// countHeaders counts what the kernel has sent and received around the payload since the last call. A relayed connection
// has no socket: its link is counted.
func (t *trackedConn) countHeaders() {
	socket, ok := t.Conn.(syscall.Conn)
	if !ok {
		return
	}
	raw, err := socket.SyscallConn()
	if err != nil {
		return
	}
	m := t.p.meter
	m.mu.Lock()
	defer m.mu.Unlock()
	now, ok := segmentsOf(raw)
	if !ok {
		return
	}
	size := ipHeader(t.RemoteAddr()) + tcpHeader
	if now.timestamps {
		size += timestampOption
	}
	m.headers.in.Add(uint64(now.in-t.counted.in) * size)
	m.headers.out.Add(uint64(now.out-t.counted.out)*size + now.resent - t.counted.resent)
	t.counted = now
}
