//go:build linux

package main

import (
	"context"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"sync/atomic"
	"time"

	"golang.org/x/sys/unix"

	"hivemesh/node/api"
)

const (
	ethernetHeader, udpHeader = 14, 8 // bytes

	flagFIN, flagSYN, flagACK = 0x01, 0x02, 0x10 // of TCP
)

// meter counts the traffic of a station's interface. The harness asks the station over loopback, which is not counted.
type meter struct {
	station *station
	stop    func()

	unbilled   atomic.Int64 // bytes of ARP and IPv6 neighbour discovery, without Ethernet headers
	keepAlives atomic.Int64 // bytes of probes and their answers, whichever end probes
	// toItself is the payload that the station sends to its own address. Boxes behind NAT share a private address, so one
	// that dials another's reaches itself. The station counts those bytes, but they never leave it.
	toItself atomic.Int64

	next   map[direction]uint32 // the sequence number that is sent next
	probed map[direction]bool   // the sender owes the answer to a probe
}

// direction is one direction of a TCP connection; an end is an address and a port.
type direction struct{ from, to string }

// newMeter begins to count. Call it before the station starts, so that it sees each connection from its beginning.
func newMeter(s *station) (m *meter, err error) {
	// Otherwise a long write crosses the interface as one packet with one header.
	if err := s.ns.ip("link set eth0 gso_max_segs 1"); err != nil {
		return nil, err
	}
	m = &meter{station: s, next: map[direction]uint32{}, probed: map[direction]bool{}}
	m.stop, err = s.ns.listen(m.count)
	return m, err
}

// count classifies a frame.
func (m *meter) count(frame []byte) {
	ip := frame[ethernetHeader:]
	looped := [6]byte(frame) == [6]byte{} // loopback has no hardware address
	switch {
	case binary.BigEndian.Uint16(frame[12:]) != unix.ETH_P_IP:
		if !looped {
			m.unbilled.Add(int64(len(ip)))
		}
	case looped && ip[16] != 127:
		m.toItself.Add(int64(payloadSize(ip))) // seen leaving and arriving, as the station counts it
	case !looped && ip[9] == unix.IPPROTO_TCP:
		m.countKeepAlive(ip)
	}
}

// segment returns what follows the header of an IPv4 packet.
func segment(ip []byte) []byte { return ip[ip[0]&0x0f*4:] }

// payloadSize returns the bytes of TCP or UDP data in an IPv4 packet.
func payloadSize(ip []byte) int {
	switch s := segment(ip); ip[9] {
	case unix.IPPROTO_TCP:
		return len(s) - int(s[12]>>4)*4
	case unix.IPPROTO_UDP:
		return len(s) - udpHeader
	}
	return 0
}

// countKeepAlive counts a probe or its answer. A probe is an empty segment one below the next sequence number.
func (m *meter) countKeepAlive(ip []byte) {
	tcp := segment(ip)
	from, to := string(ip[12:16])+string(tcp[0:2]), string(ip[16:20])+string(tcp[2:4])
	d, seq, flags, size := direction{from, to}, binary.BigEndian.Uint32(tcp[4:]), tcp[13], payloadSize(ip)
	empty := size == 0 && flags == flagACK
	if empty && seq+1 == m.next[d] {
		m.keepAlives.Add(int64(len(ip)))
		m.probed[direction{to, from}] = true
		return
	}
	if empty && m.probed[d] {
		m.keepAlives.Add(int64(len(ip)))
	}
	delete(m.probed, d)
	if flags&(flagSYN|flagFIN) != 0 {
		size++
	}
	m.next[d] = seq + uint32(size)
}

// reading is a station's counters at one time.
type reading struct {
	at                             time.Time
	frames, bytes                  int64 // by the kernel, in both directions
	unbilled, keepAlives, toItself int64 // as in meter
	connections                    int
	mesh                           api.MeshInfo
}

func (m *meter) read(ctx context.Context) (r reading, err error) {
	if r.mesh, err = m.station.endpoint.Mesh(ctx); err != nil {
		return r, err
	}
	r.at, r.unbilled, r.keepAlives, r.toItself = time.Now(), m.unbilled.Load(), m.keepAlives.Load(), m.toItself.Load()
	link, linkErr := output("ip", "-n", m.station.ns.name, "-s", "-j", "link", "show", "eth0")
	sockets, socketsErr := output("ss", "-N", m.station.ns.name, "-Htn", "state", "established", "not", "dst", "127.0.0.1")
	var links [1]struct {
		Stats64 struct {
			RX, TX struct{ Bytes, Packets int64 }
		}
	}
	err = errors.Join(linkErr, socketsErr, json.Unmarshal([]byte(link), &links))
	rx, tx := links[0].Stats64.RX, links[0].Stats64.TX
	r.frames, r.bytes, r.connections = rx.Packets+tx.Packets, rx.Bytes+tx.Bytes, strings.Count(sockets, "\n")
	return r, err
}

func readMeters(ctx context.Context, meters []*meter) (readings []reading, err error) {
	for _, m := range meters {
		r, err := m.read(ctx)
		if err != nil {
			return nil, fmt.Errorf("read the counters of %s: %w", m.station.id, err)
		}
		readings = append(readings, r)
	}
	return readings, nil
}
