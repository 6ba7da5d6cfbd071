package warning

import (
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// A station puts a try on the record before it makes it, so that no station repeats it. It leaves a try to those before it in
// senders.order, and makes it when they have been silent for a while. That needs no agreement, and so works across a cut.

// eventEvery is the least time between two of a station's events about tries.
const eventEvery = 2 * time.Second

// Ways are a station's lines, modem, text platform and loudspeaker.
type Ways interface {
	// RoomFor returns how many more tries its way takes now that are like this one in Terms, Voice, First, Ended and Answered.
	RoomFor(like Try) int
	// Warn makes tries, and calls Done for each.
	Warn([]Try)
}

// Try is one text, call or announcement.
type Try struct {
	Warning     string
	Version     uint64
	Terms       alerts.WarningTerms
	Person      alerts.PersonID
	Way         string
	Number      int
	First       bool // of its village
	ForTownship bool
	Text        string // for a text or a modem's call, without how to answer
	Link        string // of his page; may be empty
	Township    string // the number to ring there; may be empty
	Ended       bool   // it tells of the end, or that his villages were taken out
	Changed     bool   // he may have had other words of this warning
	Answered    bool   // he lacks only the words
	Voice       alerts.WarningVoice
	// Holds are his villages' other open warnings, the gravest first: after an end all, else those that go before this one.
	Holds []alerts.WarningTerms

	round   uint64
	way     string // as recorded
	answers int    // that the person had given
	version uint64 // as recorded
	end     uint64 // the version that took his villages out, or theEnd
}

// tryID names a try.
type tryID struct {
	warning string
	round   uint64
	tryKey
	number int
}

func (t Try) id() tryID { return tryID{t.Warning, t.round, keyOf(t.Person, t.way), t.Number} }

// Name tells a try from all others.
func (t Try) Name() string { return fmt.Sprint(t.id()) }

func (t Try) note(result Result) alerts.WarningTry {
	return alerts.WarningTry{Person: t.Person, Way: t.way, Number: t.Number, Result: string(result), Answers: t.answers, Version: t.version}
}

// caller has this station's timers. Only results is used outside the tick.
type caller struct {
	*Room
	lastEvent time.Time
	timers    map[timer]time.Time // when each was first seen
	used      map[timer]time.Time // those of this tick
	underWay  map[tryID]bool
	planned   *plan // at the last tick, while there are warnings

	resultsMu sync.Mutex
	results   []ended
}

type ended struct {
	Try
	result Result
}

// timer is something whose age matters: a try that is due, a result, or a sender's count of tries.
type timer struct {
	tryID
	result Result
	of     sender
}

const isDue Result = "due"

func (c *caller) age(t timer) time.Duration {
	first, known := c.timers[t]
	if !known {
		first = time.Now()
		c.timers[t] = first
	}
	c.used[t] = first
	return time.Since(first)
}

// Wanted reports whether a try is still of use. One that has started outlasts its round: somebody may be listening.
func (r *Room) Wanted(t Try, started bool) bool {
	b := r.read()[t.Warning]
	if b == nil || t.Version < b.worded && !t.Ended {
		return false
	}
	key := keyOf(t.Person, t.way)
	if overtaken := t.Version != b.Version || t.round != b.Round || b.history(key.person, key.way).last.number > t.Number; overtaken && !started {
		return false
	}
	switch open := b.open(r.bell.Now()); {
	case t.Ended:
		return b.contacts[t.Person].end < t.end && (t.end == theEnd || len(r.rollOf(b).outOf(t.Person, r.bell.Now())) > 0)
	case !open, t.Way == ByLoudspeaker:
		return open
	}
	d, called := r.rollOf(b).dutyOf(t.Person)
	bringsWords := t.Way == api.BySMS || t.Answered
	return called && (d.answer == "" || bringsWords && (d.lacksWords || t.ForTownship) || t.Answered && started) // his text does not cut the order off
}

// Done takes the result of a try.
func (r *Room) Done(t Try, result Result) {
	r.caller.resultsMu.Lock()
	defer r.caller.resultsMu.Unlock()
	r.caller.results = append(r.caller.results, ended{t, result})
}

// justReached reports whether this station has reached somebody with the present words, and has yet to record that.
func (c *caller) justReached(b *book, who alerts.PersonID) bool {
	c.resultsMu.Lock()
	defer c.resultsMu.Unlock()
	return slices.ContainsFunc(c.results, func(r ended) bool {
		return r.Warning == b.Warning && r.Person == who && r.Version >= b.worded && r.result.reached()
	})
}

func (c *caller) tick(current []*book, ways Ways) {
	if time.Since(c.lastEvent) < eventEvery-time.Second/2 {
		return
	}
	c.resultsMu.Lock()
	results := c.results
	c.resultsMu.Unlock()
	before := c.planned
	if c.planned = nil; len(current) > 0 {
		c.planned = c.county(planKeptFor)
	}
	c.timers, c.used = c.used, map[timer]time.Time{}
	for _, b := range current {
		notes := map[uint64][]alerts.WarningTry{b.Round: c.renumbered(b, before)}
		for _, r := range results {
			if r.Warning == b.Warning && (r.round == b.Round || r.round < b.Round && r.result.reached()) { // who has had earlier words is told of the end
				notes[r.round] = append(notes[r.round], r.note(r.result))
			}
		}
		tries, more := c.choose(c.rollOf(b), ways)
		notes[b.Round] = append(notes[b.Round], more...)
		if c.record(b, notes) && len(tries) > 0 {
			for _, t := range tries {
				c.underWay[t.id()] = true
			}
			ways.Warn(tries)
		}
	}
	for _, r := range results {
		delete(c.underWay, r.id())
	}
	c.resultsMu.Lock()
	defer c.resultsMu.Unlock()
	c.results = c.results[len(results):]
}

// record reports whether the notes of each round are in the pending set.
func (c *caller) record(b *book, notes map[uint64][]alerts.WarningTry) bool {
	for _, round := range slices.Sorted(maps.Keys(notes)) {
		if len(notes[round]) > 0 {
			c.lastEvent = time.Now()
		}
		if err := c.noteTries(b, round, notes[round]); err != nil {
			c.cfg.Log.Warn("tries of a warning not recorded; another station will make them", zap.String("warning", b.Warning), zap.Error(err))
			return false
		}
	}
	return true
}

func (r *Room) noteTries(b *book, round uint64, notes []alerts.WarningTry) error {
	for part := range slices.Chunk(notes, alerts.MaxWarningTries) {
		body := &alerts.WarningTried{Warning: b.Warning, Round: round, Tries: part}
		e := alerts.Event{Cell: r.cfg.Peer.HomeCell(), Incident: alerts.DirectoryID, Prev: b.pending[round], Kind: body.Kind(), Body: body}
		if _, err := r.bell.Door.Make(e); err != nil {
			return err
		}
	}
	return nil
}
