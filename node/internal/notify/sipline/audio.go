package sipline

import (
	"context"
	"encoding/binary"
	"errors"
	"net"
	"os"
	"slices"
	"time"

	"github.com/emiago/diago/audio"
	"github.com/emiago/diago/media"
	"github.com/pion/rtp"
)

const (
	frameTime    = 20 * time.Millisecond
	frameSamples = 160
	// maxLag is the most sound sent in a burst after a stall; more would overflow a jitter buffer.
	maxLag = 200 * time.Millisecond
	// reads selects the direction in diago's StopRTP and StartRTP.
	reads = 1
	// maxEarly is more packets than a socket holds.
	maxEarly = 1000
)

// play sends sound in real time and reports whether all of it was sent. It waits while the call is on hold.
func (c *call) play(ctx context.Context, sound []int16, interrupted func() bool) bool {
	for len(sound) > 0 {
		if !sleep(ctx, time.Until(c.due)) || c.hungUp() || interrupted() {
			return false
		}
		resumes := time.Since(c.due) > maxLag
		if resumes {
			c.due = time.Now()
		}
		c.due = c.due.Add(frameTime)
		if c.held.Load() {
			continue
		}
		frame := sound[:min(len(sound), frameSamples)]
		sound = sound[len(frame):]
		codec, encode := media.CodecAudioFromSession(c.media.MediaSession()), audio.EncodeAlawTo
		if codec.PayloadType == media.CodecAudioUlaw.PayloadType {
			encode = audio.EncodeUlawTo
		}
		pcm, payload := make([]byte, 2*frameSamples), make([]byte, frameSamples)
		_, _ = binary.Encode(pcm, binary.LittleEndian, frame) // both buffers fit
		_, _ = encode(payload, pcm)
		_, _ = c.media.RTPPacketWriter.WriteSamples(payload, frameSamples, resumes, codec.PayloadType) // as a lost packet
	}
	return true
}

func (c *call) press(key byte) {
	if c.answered.Load() && (key == 1 || key == 2) {
		c.key.CompareAndSwap(0, uint32(key))
	}
}

// skipEarly discards what came before the answer. It returns the timestamp of the last key press in it, which all packets of
// that press share, or -1.
func (c *call) skipEarly() (press int64) {
	session, buffer := c.media.MediaSession(), make([]byte, media.RTPBufSize)
	press = -1
	for range maxEarly {
		var p rtp.Packet
		_ = session.StopRTP(reads, frameTime/4)
		_, err := session.ReadRTP(buffer, &p)
		if errors.Is(err, os.ErrDeadlineExceeded) {
			break
		}
		if err == nil && c.isKey(&p, session.ReadRTPFromAddr) {
			press = int64(p.Timestamp)
		}
	}
	return press
}

// readKeys takes telephone events (RFC 4733) until the media is closed. Any one packet of a press is enough. diago's readers
// drop a press whose first packet has no duration, take keys from any address, and panic on some packets.
func (c *call) readKeys(early int64) {
	defer c.line.survive()
	session, buffer := c.media.MediaSession(), make([]byte, media.RTPBufSize)
	for {
		var p rtp.Packet
		switch _, err := session.ReadRTP(buffer, &p); {
		case errors.Is(err, net.ErrClosed):
			return
		case err != nil:
			_ = session.StartRTP(reads) // skipEarly and each re-INVITE leave a deadline
		case c.isKey(&p, session.ReadRTPFromAddr) && int64(p.Timestamp) != early:
			c.press(p.Payload[0])
		}
	}
}

// isKey reports whether a packet is a telephone event from the gateway, or from the address that it named for this call. Where
// an answer renumbers the payload type that we offered, gateways send either.
func (c *call) isKey(p *rtp.Packet, from net.Addr) bool {
	session, events, source := c.media.MediaSession(), media.CodecTelephoneEvent8000, from.(*net.UDPAddr).IP
	known := source.Equal(session.Raddr.IP) || source.Equal(c.agent.socket.gateway.Addr().AsSlice())
	agreed := slices.ContainsFunc(session.CommonCodecs(), func(codec media.Codec) bool {
		return codec.Name == events.Name && (codec.PayloadType == p.PayloadType || codec.PayloadTypeRecv() == p.PayloadType)
	})
	return known && agreed && p.Version == 2 && len(p.Payload) >= 4
}
