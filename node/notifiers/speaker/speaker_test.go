package speaker

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"hivemesh/node/internal/formats/speech"
)

// frameLength is how closely the tests listen.
const frameLength = 20 * time.Millisecond

// hum returns a stored phrase: one note with a second of silence on either side, all shifted by offset.
func hum(hertz, peak, offset float64, length time.Duration) []byte {
	n := int(length.Seconds() * speech.Rate)
	b := speech.Header(speech.Rate, n+2*speech.Rate)
	for k := -speech.Rate; k < n+speech.Rate; k++ {
		s := offset
		if k >= 0 && k < n {
			s += peak * math.Sin(2*math.Pi*hertz*float64(k)/speech.Rate)
		}
		b = binary.LittleEndian.AppendUint16(b, uint16(int16(s)))
	}
	return b
}

// sound is a stretch of an announcement between two pauses.
type sound struct {
	hertz     int // to the nearest 10
	length    time.Duration
	amplitude float64
}

func listen(samples []int16) (heard []sound) {
	var stretch []float64
	for frame := range slices.Chunk(append(samples, pause(time.Second)...), samplesIn(frameLength)) {
		if slices.Max(frame) > 1000 {
			for _, s := range frame {
				stretch = append(stretch, float64(s))
			}
		} else if len(stretch) > 0 {
			waves := 0.0
			for k := range stretch[1:] {
				if stretch[k] < 0 && stretch[k+1] >= 0 {
					waves++
				}
			}
			length := lengthOf(len(stretch))
			heard = append(heard, sound{10 * int(math.Round(waves/length.Seconds()/10)), length, speech.Amplitude(stretch)})
			stretch = nil
		}
	}
	return heard
}

// Villagers know the tones, and a county may have set its amplifiers by them.
func TestWithoutPhrasesTheReleasedTonesArePlayed(t *testing.T) {
	const released = "c7f04def0c3afb2946d7b37c2d7813003b57c39ad8345fa7a236504534774d3d"
	whole := hum(300, 9000, 0, time.Second)
	for name, phrases := range map[string][][]byte{
		"none": nil, "empty": {nil}, "cut off": {whole[:9000]}, "silent": {hum(300, 10, 500, time.Second)},
	} {
		if got := fmt.Sprintf("%x", sha256.Sum256(Announcement(phrases...))); got != released {
			t.Errorf("%s: the file has the hash %s", name, got)
		}
	}
}

func TestPhrasesAreRepeatedEquallyLoudAfterAShortTone(t *testing.T) {
	for length, want := range map[time.Duration][]int{
		time.Second:     {300, 500, 300, 500, 300, 500},
		5 * time.Second: {300, 500, 300, 500},
	} {
		whisper, shout := hum(300, 400, 2000, length), hum(500, 30000, 0, length)
		samples := announce([][]byte{whisper, []byte("no WAV"), shout})
		heard := listen(samples)
		if heard[0].length != toneBefore {
			t.Errorf("the tone lasts %v", heard[0].length)
		}
		var notes []int
		for _, s := range heard[1:] {
			notes = append(notes, s.hertz)
			if s.length != length || math.Abs(s.amplitude/speechLevel-1) > 0.1 {
				t.Errorf("heard %+v, want %v at %.0f", s, length, speechLevel)
			}
		}
		if !slices.Equal(notes, want) {
			t.Errorf("heard %v, want %v", notes, want)
		}
		if got, most := lengthOf(len(samples)), toneBefore+time.Duration(len(want))*(length+repeatPause); got > most {
			t.Errorf("it lasts %v, more than %v: the silence around the phrases was kept", got, most)
		}
	}
}

func TestTheCommandGetsTheAnnouncement(t *testing.T) {
	file, phrase := filepath.Join(t.TempDir(), "played"), hum(300, 9000, 0, time.Second)
	s, err := New([]string{"sh", "-c", `cat > "$0"`, file})
	if err != nil {
		t.Skip("no sh here:", err)
	}
	if err := s.Play(t.Context(), phrase); err != nil {
		t.Fatal(err)
	}
	if got, _ := os.ReadFile(file); !bytes.Equal(got, Announcement(phrase)) {
		t.Errorf("it was given %d other bytes", len(got))
	}
	ended, cancel := context.WithCancel(t.Context())
	cancel()
	if err := s.Play(ended); !errors.Is(err, ErrCommand) || !errors.Is(err, context.Canceled) {
		t.Errorf("after its context ended: %v", err)
	}
	if _, err := New(nil); err == nil {
		t.Error("an empty command was taken")
	}
}

func FuzzAnnouncement(f *testing.F) {
	f.Add(hum(300, 9000, 0, frameLength))
	f.Add(speech.Header(speech.Rate, 0))
	tones := Announcement()
	f.Fuzz(func(t *testing.T, phrase []byte) {
		if said := !bytes.Equal(Announcement(phrase), tones); said != Audible(phrase) {
			t.Errorf("said is %v, and Audible disagrees", said)
		}
	})
}
