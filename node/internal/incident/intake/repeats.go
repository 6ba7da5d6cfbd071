package intake

import (
	"crypto/sha256"
	"regexp"
	"strings"

	"hivemesh/alerts"
)

// A device or a telephone may say something new about the incident that it has raised, or repeat itself. The filter here tells
// which; its users add new words to the incident as a note.
//
// The rule not to break: in doubt, words are new. Showing them twice costs a glance, and folding them may cost a life.

const (
	// maxRemembered bounds a filter's memory. When it is full it starts anew, and the incidents still have their words.
	maxRemembered = 2000
	// maxVariants is how many messages may differ in their numbers alone before these are taken for a reading.
	maxVariants = 20
)

var (
	// stamp is a date with a time, which many devices put into every message. A bare 01:02:03 may be a detector's address.
	stamp  = regexp.MustCompile(`20\d\d[-/.年]\d\d?[-/.月]\d\d?日?[ T]?\d\d?:\d\d(:\d\d([.,]\d+)?)?`)
	digits = regexp.MustCompile(`\d+`)
)

// RepeatFilter remembers which words incidents have been given: a village's box does not hold the words of every incident that it
// raised. The zero value is ready for use. It is not safe for concurrent use.
type RepeatFilter struct {
	events   map[wordsKey]alerts.Hash
	variants map[wordsKey]int // by the words without their numbers
}

type wordsKey struct {
	incident alerts.IncidentID
	words    [sha256.Size]byte
}

func wordsKeyOf(in alerts.IncidentID, words string) wordsKey {
	return wordsKey{in, sha256.Sum256([]byte(words))}
}

func withoutStamps(words string) string { return stamp.ReplaceAllString(words, "") }

func withoutNumbers(words string) string { return digits.ReplaceAllString(words, "\x00") }

// Remember notes that an event of an incident has the words.
func (f *RepeatFilter) Remember(in alerts.IncidentID, event alerts.Hash, words string) {
	if f.events == nil || len(f.events) >= maxRemembered {
		f.events, f.variants = map[wordsKey]alerts.Hash{}, map[wordsKey]int{}
	}
	f.events[wordsKeyOf(in, withoutStamps(words))] = event
	f.variants[wordsKeyOf(in, withoutNumbers(words))]++
}

// Find returns the event by which i has the words already. No words are no news: they are found in its first event.
func (f *RepeatFilter) Find(i *alerts.Incident, words string) (event alerts.Hash, found bool) {
	words = withoutStamps(words)
	if event, found = f.events[wordsKeyOf(i.ID, words)]; found {
		return event, true
	}
	if strings.HasSuffix(withoutStamps(i.Raised.Note), words) { // the station may have put a remark before them
		return i.First, true
	}
	for k := range i.Log {
		l := &i.Log[k]
		if note, ok := l.Event.Body.(*alerts.Note); ok && l.Event.Actor == i.RaisedBy && l.Verdict.Accepted() && withoutStamps(note.Words) == words {
			return l.Event.ID, true
		}
	}
	return event, false
}

// IsReading reports whether an incident was given these words with many other numbers: a counter or a temperature, no longer
// another floor.
func (f *RepeatFilter) IsReading(in alerts.IncidentID, words string) bool {
	return f.variants[wordsKeyOf(in, withoutNumbers(words))] >= maxVariants
}
