package speaker

import (
	"encoding/binary"
	"slices"
	"time"

	"hivemesh/node/internal/formats/speech"
)

const sampleRate = 2 * speech.Rate // of what is played

func samplesIn(length time.Duration) int { return int(length * sampleRate / time.Second) }

func lengthOf(samples int) time.Duration { return time.Duration(samples) * time.Second / sampleRate }

// readWAV returns a phrase at sampleRate; it is empty if the file cannot be read.
func readWAV(b []byte) []float64 {
	stored := speech.Read(b)
	out := make([]float64, 0, 2*len(stored))
	for k, s := range stored {
		out = append(out, s, (s+stored[min(k+1, len(stored)-1)])/2)
	}
	return out
}

func writeWAV(samples []int16) []byte {
	out := slices.Grow(speech.Header(sampleRate, len(samples)), 2*len(samples))
	for _, s := range samples {
		out = binary.LittleEndian.AppendUint16(out, uint16(s))
	}
	return out
}
