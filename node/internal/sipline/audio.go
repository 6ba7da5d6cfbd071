package sipline

import (
	"errors"
	"math/rand/v2"
	"net"
	"net/netip"
	"sync"
	"sync/atomic"
	"time"

	"github.com/pion/rtp"
	"github.com/zaf/g711"
)

const (
	frameTime    = 20 * time.Millisecond
	frameSamples = 160
	// maxLag is the most sound sent in a burst after a stall; more would overflow a jitter buffer.
	maxLag = 200 * time.Millisecond
)

// audio is the RTP stream of one call. Its reader shares only peer and key with the dialog.
type audio struct {
	conn    *net.UDPConn
	reading sync.WaitGroup
	peer    atomic.Pointer[stream] // nil until the call is answered
	key     atomic.Uint32          // the first key 1 or 2

	header rtp.Header // of the next frame
	due    time.Time

	described string // the media lines of our last SDP
	version   int
}

func (d *dialog) openAudio() error {
	conn, err := listenEven(d.socket.self.Addr())
	if err != nil {
		return err
	}
	a := &audio{conn: conn, due: time.Now()}
	a.header = rtp.Header{Version: 2, Marker: true, SSRC: rand.Uint32(), Timestamp: rand.Uint32(), SequenceNumber: rand.N[uint16](1 << 15)}
	a.reading.Go(func() { a.readKeys(d.socket.gateway.Addr()) })
	d.audio = a
	return nil
}

// listenEven prefers an even port, since a gateway may round an odd one down (RFC 3550 §11).
func listenEven(ip netip.Addr) (*net.UDPConn, error) {
	for tries := 1; ; tries++ {
		conn, err := net.ListenUDP("udp", net.UDPAddrFromAddrPort(netip.AddrPortFrom(ip, 0)))
		if err != nil || localAddress(conn).Port()%2 == 0 || tries == 32 {
			return conn, err
		}
		_ = conn.Close()
	}
}

func (a *audio) close() {
	_ = a.conn.Close()
	a.reading.Wait()
}

func (a *audio) agreed() bool { return a.peer.Load() != nil }
func (a *audio) held() bool   { return !a.peer.Load().listens() }

func (a *audio) press(key byte) {
	if key == 1 || key == 2 {
		a.key.CompareAndSwap(0, uint32(key))
	}
}

// readKeys takes telephone events (RFC 4733) from the gateway, or from the
// address that it named for this call. Any one packet of a press is enough.
func (a *audio) readKeys(gateway netip.Addr) {
	buffer := make([]byte, 1500)
	var packet rtp.Packet
	early := int64(-1) // the timestamp, shared by all its packets, of a press before the answer
	for {
		n, from, err := a.conn.ReadFromUDPAddrPort(buffer)
		if errors.Is(err, net.ErrClosed) {
			return
		}
		if err != nil || packet.Unmarshal(buffer[:n]) != nil {
			continue
		}
		peer, source := a.peer.Load(), from.Addr().Unmap()
		switch {
		case packet.Version != 2 || packet.PayloadType < firstDynamicType || len(packet.Payload) < 4:
		case peer == nil:
			early = int64(packet.Timestamp)
		case source != gateway && source != peer.address.Addr():
		case int64(packet.Timestamp) == early:
		case packet.PayloadType == peer.events || packet.PayloadType == peer.offeredEvents:
			a.press(packet.Payload[0])
		}
	}
}

// sendFrame sends the next 20 ms of sound, unless the call is on hold, and returns the rest.
func (a *audio) sendFrame(sound []int16) []int16 {
	if lag := time.Since(a.due); lag > maxLag {
		a.advance(int(lag / frameTime))
		a.header.Marker = true
	}
	defer a.advance(1)
	peer := a.peer.Load()
	if !peer.listens() {
		a.header.Marker = true
		return sound
	}
	encode := g711.EncodeAlawFrame
	if peer.codec == typePCMU {
		encode = g711.EncodeUlawFrame
	}
	var frame [frameSamples]int16
	n := copy(frame[:], sound)
	packet := rtp.Packet{Header: a.header, Payload: make([]byte, frameSamples)}
	packet.PayloadType = peer.codec
	for i, sample := range frame {
		packet.Payload[i] = encode(sample)
	}
	if data, err := packet.Marshal(); err == nil {
		_, _ = a.conn.WriteToUDPAddrPort(data, peer.address)
	}
	a.header.SequenceNumber++
	a.header.Marker = false
	return sound[n:]
}

func (a *audio) advance(frames int) {
	a.due = a.due.Add(time.Duration(frames) * frameTime)
	a.header.Timestamp += uint32(frames * frameSamples)
}
