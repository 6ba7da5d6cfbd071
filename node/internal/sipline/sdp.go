package sipline

import (
	"cmp"
	"fmt"
	"net/netip"
	"slices"
	"strings"

	"github.com/emiago/diago/media/sdp"
)

// RTP payload types (RFC 3551).
const (
	typePCMU         = 0
	typePCMA         = 8
	firstDynamicType = 96
	typeEvents       = 101 // the customary one for keys
)

// stream is the other end's audio, as its SDP describes it (RFC 3264).
type stream struct {
	address netip.AddrPort
	mode    string
	codec   uint8
	// The payload types of keys, or 0. Where an answer renumbers what we offered, gateways send either.
	events, offeredEvents uint8
	// The lines that decline the other streams, such as video, around this one.
	before, after string
}

func (s *stream) listens() bool {
	return (s.mode == sdp.ModeSendrecv || s.mode == sdp.ModeRecvonly) && !s.address.Addr().IsUnspecified()
}

// parseSDP returns the first G.711 stream of a description, or nil. diago reads
// descriptions of one stream, so it is given each in turn.
func parseSDP(body []byte) *stream {
	sections := strings.Split(string(body), "\nm=")
	var found *stream
	declined := ""
	for _, section := range sections[1:] {
		fields := strings.Fields(section)
		if len(fields) < 4 {
			return nil
		}
		if found == nil {
			found = parseStream(sections[0] + "\nm=" + section + "\n")
			if found != nil {
				found.before, declined = declined, ""
				continue
			}
		}
		declined += fmt.Sprintf("m=%s 0 %s %s\r\n", fields[0], fields[2], fields[3])
	}
	if found != nil {
		found.after = declined
	}
	return found
}

func parseStream(text string) *stream {
	description := sdp.SessionDescription{}
	if sdp.Unmarshal([]byte(text), &description) != nil {
		return nil
	}
	media, err := description.MediaDescription("audio")
	if err != nil || media.Proto != "RTP/AVP" || uint16(media.Port) == 0 {
		return nil
	}
	// The last c= line counts. diago's ConnectionInformation takes the first, and panics on a short one.
	connection := strings.Fields(strings.Join(description.Values("c"), " "))
	codec := slices.IndexFunc(media.Formats, func(format string) bool { return format == "0" || format == "8" })
	if len(connection) == 0 || codec < 0 {
		return nil
	}
	ip, err := netip.ParseAddr(connection[len(connection)-1])
	if err != nil || ip.IsMulticast() {
		return nil
	}
	s := &stream{address: netip.AddrPortFrom(ip, uint16(media.Port)), mode: description.MediaDirection(), codec: typePCMA}
	if media.Formats[codec] == "0" {
		s.codec = typePCMU
	}
	for _, attribute := range description.Values("a") {
		var events uint8
		if _, err := fmt.Sscanf(strings.ToLower(attribute), "rtpmap:%d telephone-event/8000", &events); err == nil {
			s.events = events
		}
	}
	return s
}

// offered returns what our offers say. Within a call they keep its streams and payload types.
func (a *audio) offered() stream {
	s := *cmp.Or(a.peer.Load(), &stream{})
	s.events = cmp.Or(s.offeredEvents, s.events, typeEvents)
	return s
}

func (a *audio) offer() []byte { return a.describe(a.offered(), sdp.ModeSendrecv, typePCMA, typePCMU) }

// takeAnswer applies the answer to our offer, if it is usable.
func (a *audio) takeAnswer(body []byte) {
	if s := parseSDP(body); s != nil {
		s.offeredEvents = a.offered().events
		a.peer.Store(s)
	}
}

// answer applies an offer and returns our answer. If it is unusable, it changes nothing and returns nil.
func (a *audio) answer(offer []byte) []byte {
	s := parseSDP(offer)
	if s == nil {
		return nil
	}
	a.peer.Store(s)
	opposite := map[string]string{sdp.ModeSendonly: sdp.ModeRecvonly, sdp.ModeRecvonly: sdp.ModeSendonly}
	return a.describe(*s, cmp.Or(opposite[s.mode], s.mode), s.codec)
}

func (a *audio) describe(s stream, mode string, codecs ...uint8) []byte {
	var formats, attributes string
	for _, codec := range codecs {
		formats += fmt.Sprintf(" %d", codec)
		attributes += fmt.Sprintf("a=rtpmap:%d %s/8000\r\n", codec, map[uint8]string{typePCMA: "PCMA", typePCMU: "PCMU"}[codec])
	}
	if s.events != 0 {
		formats += fmt.Sprintf(" %d", s.events)
		attributes += fmt.Sprintf("a=rtpmap:%d telephone-event/8000\r\na=fmtp:%[1]d 0-15\r\n", s.events)
	}
	self := localAddress(a.conn)
	media := fmt.Sprintf("%sm=audio %d RTP/AVP%s\r\n%sa=ptime:20\r\na=%s\r\n%s", s.before, self.Port(), formats, attributes, mode, s.after)
	if media != a.described {
		a.described = media
		a.version++
	}
	address := "IN IP4 " + self.Addr().String()
	if self.Addr().Is6() {
		address = "IN IP6 " + self.Addr().String()
	}
	return fmt.Appendf(nil, "v=0\r\no=- %d %d %s\r\ns=-\r\nc=%[3]s\r\nt=0 0\r\n%s", a.header.SSRC, a.version, address, media)
}
