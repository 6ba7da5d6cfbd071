package phrases

import (
	"context"
	"math"
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/internal/formats/speech"
)

const (
	// telephoneLevel is the amplitude (RMS) of speech in a call, -20 dB of full scale, which leaves its peaks undistorted.
	telephoneLevel = 0.1 * math.MaxInt16
	// callPause is the number of silent samples between two phrases.
	callPause = speech.Rate / 5
	// callReadTimeout is how long a call waits for the disk before it does without the category and the place.
	callReadTimeout = time.Second
	// cachedSounds is how many categories and places stay in memory for calls: 8 MB at most.
	cachedSounds = 64
)

// Call is what a telephone call is about.
type Call struct {
	Category       string // "": the call says only Police, and no place
	Place          alerts.Place
	Drill, Support bool
	Then           Word // Keys, End or SaidFine
}

// CanSay reports whether the words for a call are here. It never touches the disk. A drill needs Drill, or it would
// sound like a real alarm.
func (l *Library) CanSay(c Call) bool {
	if c.Drill && l.lacks(Drill) {
		return false
	}
	return !l.lacks(c.Then) && !slices.ContainsFunc(neededWords, l.lacks)
}

// Say returns what a call says, at 8,000 samples a second; nil unless CanSay. It waits at most callReadTimeout.
func (l *Library) Say(c Call) (out []int16) {
	if !l.CanSay(c) {
		return nil
	}
	ctx, cancel := context.WithTimeout(context.Background(), callReadTimeout)
	defer cancel()
	add := func(sound []int16) bool {
		if len(sound) > 0 && len(out) > 0 {
			out = append(out, make([]int16, callPause)...)
		}
		out = append(out, sound...)
		return len(sound) > 0
	}
	say := func(p phrase) bool { return add(l.sound(ctx, p)) }
	if c.Drill {
		add(l.SayWord(Drill))
	}
	if c.Support {
		add(l.SayWord(Support))
	}
	category := l.cfg.County.Rules().Categories[c.Category]
	if !called(category) || !say(categoryPhrase(c.Category, category)) {
		add(l.SayWord(Police))
	}
	if c.Category != "" {
		l.sayPlace(c.Place, say)
	}
	// The closing phrase asks people to pass the alarm on, so it suits only what a loudspeaker would call out.
	public := announced(category) && !c.Drill && !c.Support
	if public && c.Then == Keys {
		say(closingPhrase)
	}
	add(l.SayWord(c.Then))
	return out
}

// reading is one read of a recording, which all calls share.
type reading struct {
	done  chan struct{}
	sound []int16 // guarded by Library.caching
}

// sound returns a phrase for a call; nil if it is not here, or not read when ctx ends.
func (l *Library) sound(ctx context.Context, p phrase) []int16 {
	r, recorded := p.recording(l.cfg.Peer.Directory())
	if !recorded {
		return nil
	}
	read := l.readOnce(r)
	select {
	case <-read.done:
	case <-ctx.Done():
	}
	l.caching.Lock()
	defer l.caching.Unlock()
	return read.sound
}

func (l *Library) readOnce(r alerts.Recording) *reading {
	l.caching.Lock()
	defer l.caching.Unlock()
	if read, known := l.readings[r.SHA256]; known {
		return read
	}
	if len(l.readings) == cachedSounds {
		clear(l.readings)
	}
	read := &reading{done: make(chan struct{})}
	l.readings[r.SHA256] = read
	go func() { // ends when the disk answers
		defer close(read.done)
		wav, here := l.read(r)
		sound := forTelephone(wav)
		l.caching.Lock()
		defer l.caching.Unlock()
		read.sound = sound
		if !here {
			delete(l.readings, r.SHA256) // it may be fetched later
		}
	}()
	return read
}

func forTelephone(wav []byte) []int16 {
	return speech.Levelled(speech.Read(wav), speech.Rate, telephoneLevel)
}
