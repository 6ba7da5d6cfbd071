package speaker

import (
	"math"
	"time"

	"hivemesh/node/internal/formats/speech"
)

// The tone alternates between two notes, as on the screens.
const (
	lowNote    = 660.0
	highNote   = 880.0
	noteLength = 500 * time.Millisecond
	loudness   = 0.8 * math.MaxInt16

	toneAlone  = 8 * time.Second // long enough to be noticed indoors
	toneBefore = 3 * time.Second // long enough for people to stop and listen
)

const (
	// The pauses let the echo from the houses die away.
	phrasePause = 300 * time.Millisecond
	repeatPause = 1200 * time.Millisecond
	// shortSentence is the longest sentence that is said three times. A longer one is said twice, because the next
	// alarm waits for it.
	shortSentence = 8 * time.Second
)

// speechLevel is the amplitude (RMS) of speech as it is played. It leaves 12 dB for the peaks.
const speechLevel = 0.25 * math.MaxInt16

// Announcement returns the WAV file that Play plays: 16,000 samples a second, 16 bits, one channel. Each phrase is a
// WAV file as stations store voice. Without a phrase that has sound, the file holds eight seconds of tones. Otherwise
// it holds a short tone and then the phrases in their order, equally loud, two or three times.
func Announcement(phrases ...[]byte) []byte { return writeWAV(announce(phrases)) }

// Audible reports whether an announcement would include the phrase: it can be read, and it is not silent.
func Audible(phrase []byte) bool { return len(levelled(phrase)) > 0 }

func announce(phrases [][]byte) []int16 {
	var sentence []int16
	for _, p := range phrases {
		said := levelled(p)
		if len(said) > 0 && len(sentence) > 0 {
			sentence = append(sentence, pause(phrasePause)...)
		}
		sentence = append(sentence, said...)
	}
	if len(sentence) == 0 {
		return tone(toneAlone)
	}
	times := 3
	if lengthOf(len(sentence)) > shortSentence {
		times = 2
	}
	out := tone(toneBefore)
	for range times {
		out = append(append(out, pause(repeatPause)...), sentence...)
	}
	return out
}

func pause(length time.Duration) []int16 { return make([]int16, samplesIn(length)) }

func tone(length time.Duration) []int16 {
	out := make([]int16, samplesIn(length))
	phase := 0.0
	for n := range out {
		note := lowNote
		if (lengthOf(n)/noteLength)%2 == 1 {
			note = highNote
		}
		phase += 2 * math.Pi * note / sampleRate
		out[n] = int16(loudness * math.Sin(phase))
	}
	return out
}

func levelled(phrase []byte) []int16 {
	return speech.Levelled(readWAV(phrase), sampleRate, speechLevel)
}
