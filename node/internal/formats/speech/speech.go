// Package speech reads recorded phrases and makes them equally loud, for loudspeakers and telephones. It never chooses
// what is said. A file that cannot be read must come out as no sound, never as noise.
package speech

import (
	"bytes"
	"encoding/binary"
	"math"
	"time"
)

// Rate is the number of samples a second in a stored phrase.
const Rate = 8000

const headerSize = 44

// Levelling. Phrases are recorded on different days, at different distances from the microphone.
const (
	// frameLength is the time over which loudness is measured: less than a syllable.
	frameLength = 20 * time.Millisecond
	// pauseBelow is the share of the loudest frame's amplitude below which a frame is a pause: 26 dB less.
	pauseBelow = 0.05
	// silenceBelow is the amplitude (RMS) that a phrase must reach somewhere, -60 dB of full scale. Amplifying less
	// than that would only play the microphone's noise.
	silenceBelow = 0.001 * math.MaxInt16
	// edgeFrames are kept before and after the speech, for soft consonants.
	edgeFrames = 6
)

// Read returns a phrase at Rate, centred on zero. It reads only the one form in which stations store voice,
// and returns nil for anything else.
func Read(b []byte) []float64 {
	n := (len(b) - headerSize) / 2
	if n <= 0 || !bytes.HasPrefix(b, Header(Rate, n)) {
		return nil
	}
	sample := func(k int) float64 { return float64(int16(binary.LittleEndian.Uint16(b[headerSize+2*k:]))) }
	offset := 0.0 // cheap microphones have one
	for k := range n {
		offset += sample(k)
	}
	offset /= float64(n)
	out := make([]float64, n)
	for k := range n {
		out[k] = sample(k) - offset
	}
	return out
}

// Header returns the start of a WAV file with one channel of 16 bits.
func Header(rate uint32, samples int) []byte {
	size := uint32(2 * samples)
	h := binary.LittleEndian.AppendUint32([]byte("RIFF"), headerSize-8+size)
	h = binary.LittleEndian.AppendUint32(append(h, "WAVEfmt "...), 16)
	h = binary.LittleEndian.AppendUint16(h, 1) // PCM
	h = binary.LittleEndian.AppendUint16(h, 1)
	h = binary.LittleEndian.AppendUint32(h, rate)
	h = binary.LittleEndian.AppendUint32(h, 2*rate)
	h = binary.LittleEndian.AppendUint16(h, 2)
	h = binary.LittleEndian.AppendUint16(h, 16)
	return binary.LittleEndian.AppendUint32(append(h, "data"...), size)
}

// Levelled returns the speech at the amplitude (RMS) level, without the silence before and after it; nil if there is no
// speech. The sound has rate samples a second.
func Levelled(sound []float64, rate int, level float64) []int16 {
	frame := rate / int(time.Second/frameLength)
	amplitudes, loudest := make([]float64, len(sound)/frame), 0.0
	for k := range amplitudes {
		amplitudes[k] = Amplitude(sound[k*frame : (k+1)*frame])
		loudest = max(loudest, amplitudes[k])
	}
	if loudest < silenceBelow {
		return nil
	}
	first, last := len(amplitudes), 0
	var spoken []float64
	for k, a := range amplitudes {
		if a >= pauseBelow*loudest {
			first, last, spoken = min(first, k), k, append(spoken, a)
		}
	}
	gain := level / Amplitude(spoken)
	sound = sound[max(0, first-edgeFrames)*frame : min(len(sound), (last+1+edgeFrames)*frame)]
	out := make([]int16, len(sound))
	for k, s := range sound {
		out[k] = int16(math.MaxInt16 * math.Tanh(gain*s/math.MaxInt16)) // rounds the peaks off instead of clipping them
	}
	return out
}

// Amplitude returns the root mean square.
func Amplitude(samples []float64) float64 {
	sum := 0.0
	for _, s := range samples {
		sum += s * s
	}
	return math.Sqrt(sum / float64(len(samples)))
}
