package roomtest

import (
	"encoding/binary"
	"math"
	"time"

	"hivemesh/cluster/media"
)

// Hum returns a WAV file of one note, as stations store voice. A note of 0 Hz is silence.
func Hum(hertz float64, length time.Duration) []byte {
	n, le := int(length.Seconds()*media.VoiceRate), binary.LittleEndian
	b := append(le.AppendUint32([]byte("RIFF"), uint32(36+2*n)), "WAVEfmt \x10\x00\x00\x00\x01\x00\x01\x00"...) // PCM, one channel
	b = le.AppendUint32(le.AppendUint32(b, media.VoiceRate), 2*media.VoiceRate)
	b = le.AppendUint32(append(b, "\x02\x00\x10\x00data"...), uint32(2*n))
	for k := range n {
		b = le.AppendUint16(b, uint16(int16(8000*math.Sin(2*math.Pi*hertz*float64(k)/media.VoiceRate))))
	}
	return b
}
