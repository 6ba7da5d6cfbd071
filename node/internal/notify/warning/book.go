package warning

import (
	"bytes"
	"cmp"
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// The words that events and the API share.
const (
	gotIt      = "got_it"
	away       = "away"
	reached    = "reached"
	sentToDoor = "sent_to_door"

	byPage = "page"
	byDesk = "desk"

	byEnd     = "end" // the text that says that it is over
	byEndCall = "end_call"
)

// events are those of one warning.
type events struct {
	recorded []*alerts.Line // also those that were refused
	pending  []*alerts.Event
}

// mark tells one set of events from another.
type mark struct{ recorded, pending alerts.Hash }

func (ev *events) mark() (m mark) {
	for _, l := range ev.recorded {
		m.recorded = xor(m.recorded, l.Event.ID)
	}
	for _, e := range ev.pending {
		m.pending = xor(m.pending, e.ID)
	}
	return m
}

func xor(a, b alerts.Hash) alerts.Hash {
	for k := range a {
		a[k] ^= b[k]
	}
	return a
}

// group returns the events by warning. It takes those that are recorded out of pending.
func group(d *alerts.Directory, pending map[alerts.Hash]alerts.Event) map[string]*events {
	out := map[string]*events{}
	of := func(id string) *events {
		out[id] = cmp.Or(out[id], new(events))
		return out[id]
	}
	for k := 0; d != nil && k < len(d.Log); k++ {
		l := &d.Log[k]
		id := alerts.WarningOf(l.Event.Body)
		if id == "" {
			continue
		}
		delete(pending, l.Event.ID)
		of(id).recorded = append(of(id).recorded, l)
	}
	for _, e := range pending {
		ev := of(alerts.WarningOf(e.Body))
		ev.pending = append(ev.pending, &e)
	}
	return out
}

// book is the fold of one warning's events. Their order does not matter.
type book struct {
	versions
	from   mark
	events *events

	said     map[answerKey]said
	lastSaid map[alerts.PersonID]time.Time
	answers  map[alerts.PersonID]int // how often each has answered since everybody was asked
	byHand   map[string]said         // by village: a desk has reached somebody
	handed   map[string]uint64       // by village: the latest version that a desk has passed on by hand, whenever it was asked
	misled   map[string]bool         // by village: it has answered words that lost
	doors    map[string]time.Time
	numbers  map[string]counted
	tries    map[tryKey][]try // of this round, by number
	upTo     map[markKey]int
	tried    map[tryKey]bool // it has gone out with the present words
	contacts map[alerts.PersonID]contact
	spent    map[sender]int             // tries of this round
	facts    map[alerts.PersonID]int    // events by their maker
	replies  map[string][]*alerts.Event // by village, the oldest first
	read     map[replyKey]bool
}

type answerKey struct {
	person  alerts.PersonID
	village string
}

type said struct {
	answer, way string
	by          alerts.PersonID
	at          time.Time
	ofTownship  bool // it is not the village's answer
	earlier     int  // his answers before this one
}

type counted struct {
	*alerts.WarningCounted
	by          alerts.PersonID
	provisional bool
}

// fold returns nil while only facts have arrived.
func fold(ev *events, mayTry func(alerts.StationID, alerts.PersonID) bool) *book {
	b := &book{
		from: ev.mark(), said: map[answerKey]said{}, byHand: map[string]said{}, doors: map[string]time.Time{}, numbers: map[string]counted{},
		tries: map[tryKey][]try{}, tried: map[tryKey]bool{}, contacts: map[alerts.PersonID]contact{}, spent: map[sender]int{},
		events: ev, upTo: map[markKey]int{}, handed: map[string]uint64{},
		facts: map[alerts.PersonID]int{}, lastSaid: map[alerts.PersonID]time.Time{}, answers: map[alerts.PersonID]int{},
		misled: map[string]bool{}, replies: map[string][]*alerts.Event{}, read: map[replyKey]bool{}, versions: foldVersions(ev),
	}
	if b.WarningSet == nil {
		return nil
	}
	all, provisional := slices.Clone(ev.pending), make(map[*alerts.Event]bool, len(ev.pending))
	for _, e := range ev.pending {
		provisional[e] = true
	}
	for _, l := range ev.recorded {
		if l.Verdict.Accepted() {
			all = append(all, &l.Event)
		}
	}
	slices.SortFunc(all, byTime)
	for _, e := range all {
		b.facts[e.Actor]++
		switch body := e.Body.(type) {
		case *alerts.WarningAnswered:
			b.takeAnswer(e, body)
		case *alerts.WarningCounted:
			if had, ok := b.numbers[body.Village]; !ok || body.Order >= had.Order {
				b.numbers[body.Village] = counted{body, e.Actor, provisional[e]}
			}
		case *alerts.WarningReplied:
			b.replies[body.Village] = append(b.replies[body.Village], e)
		case *alerts.WarningRead:
			b.takeRead(body)
		case *alerts.WarningTried:
			for _, t := range body.Tries {
				if mayTry(e.Station, t.Person) {
					b.takeTry(e, body.Round, t)
				}
			}
		}
	}
	b.settleTries()
	return b
}

func byTime(a, b *alerts.Event) int {
	return cmp.Or(a.At.Compare(b.At), bytes.Compare(a.ID[:], b.ID[:]))
}

func (b *book) takeAnswer(e *alerts.Event, a *alerts.WarningAnswered) {
	now := said{answer: a.Answer, way: a.Way, by: e.Actor, at: e.At, earlier: a.Earlier}
	if a.Answer == gotIt {
		c := b.contacts[e.Actor]
		if c.woken = true; carriesWords(a.Way) && !b.isVoid(e) {
			c.words = max(c.words, a.Version)
		}
		b.contacts[e.Actor] = c
	}
	switch {
	case a.Answer == sentToDoor: // he is on his way, whatever the version
		for _, v := range a.Villages {
			b.doors[v] = e.At
		}
	case b.isVoid(e):
		for _, v := range a.Villages {
			b.misled[v] = true
		}
	case a.Answer == reached:
		for _, v := range a.Villages {
			if b.handed[v] = max(b.handed[v], a.Version); a.Version >= b.askedOf(v) {
				b.byHand[v] = cmp.Or(b.byHand[v], now)
			}
		}
	case a.Version >= b.Asked:
		b.lastSaid[e.Actor], b.answers[e.Actor] = e.At, max(b.answers[e.Actor], a.Earlier+1)
		for k, v := range slices.Concat(a.Villages, a.Told) {
			now.ofTownship = k >= len(a.Villages)
			if key := (answerKey{e.Actor, v}); a.Earlier >= b.said[key].earlier && a.Version >= b.askedOf(v) {
				b.said[key] = now
			}
		}
	}
}

// carriesWords reports whether who answers in this way has had the words of the version that he answers.
func carriesWords(way string) bool { return way != api.BySMS && way != api.ByCall }

// askedOf returns the version since which a village's answers count.
func (b *book) askedOf(village string) uint64 { return max(b.Asked, b.back[village]) }

// wordedFor returns the earliest version whose words will do for a village.
func (b *book) wordedFor(village string) uint64 { return max(b.worded, b.back[village]) }

// lacksWords reports whether somebody has said 收到 for a village without having had the present words.
func (b *book) lacksWords(who alerts.PersonID, village string) bool {
	return b.answerOf(who, village) == gotIt && b.contacts[who].words < b.wordedFor(village)
}

// end returns when the warning was ended, or expires.
func (b *book) end() time.Time {
	if b.Ended {
		return b.changedAt
	}
	return time.Unix(b.Terms.Until, 0)
}

func (b *book) open(now time.Time) bool { return !b.Ended && now.Before(b.end()) }

func (b *book) state(now time.Time) string {
	switch {
	case b.Ended:
		return "ended"
	case b.open(now):
		return "open"
	}
	return "expired"
}

var levels = []string{"blue", "yellow", "orange", "red"}

func rankOf(level string) int { return slices.Index(levels, level) }

// wayFor is wayOf for one person: once a line has called him in place of a text, it goes on.
func (b *book) wayFor(who alerts.PersonID) string {
	if way := wayOf(b.Terms); way != api.BySMS || len(b.tries[tryKey{who, api.ByCall}]) == 0 {
		return way
	}
	return api.ByCall
}

// wayOf returns the strongest way of a warning: that of its tries. Calls ignore quiet hours.
func wayOf(t alerts.WarningTerms) string {
	switch {
	case t.Level == "red", t.Calls:
		return api.ByCall
	case t.Level == "orange":
		return api.BySMS
	}
	return byPage
}
