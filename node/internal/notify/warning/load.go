package warning

import (
	"maps"
	"slices"
	"time"

	"hivemesh/node/api"
	"hivemesh/node/internal/incident/presence"
)

// How long a try takes its line or modem, on average.
const (
	lineCall  = 28 * time.Second // without a recording
	modemCall = 40 * time.Second
	modemPart = 6 * time.Second // of a text
	// A part has partChars characters. A text has about textFrame besides the issuer and the advice.
	partChars, textFrame = 67, 85
	// platformSpeed is how many texts a text platform takes while a modem sends one.
	platformSpeed = 50
	usualVoice    = 20 // seconds that a desk needs to say an order
	never         = 1000 * time.Hour
)

// spareLines are kept free of warnings by a line of spareFrom or more, so that an alarm's first calls need not wait for a hang-up.
const spareLines, spareFrom = 2, 10

// LinesOf returns how many calls of warnings a line of so many makes at once.
func LinesOf(lines int) int {
	if lines >= spareFrom {
		return lines - spareLines
	}
	return lines
}

// load is how long the county's senders would be busy with some tries of a warning.
type load struct {
	of      roll
	senders senders
	tries   map[sender]int
	queues  map[sender][]span // several warnings may share them
	cards   bool              // the SIM cards' limits count. A station that calls waits until a card is really spent
}

// span is when a try begins and ends, from now. In a queue it ends when its sender can begin the next.
type span struct {
	from, to time.Duration
	by       sender
	whyNot   string // nobody makes it
}

func notMade(why string) span { return span{from: never, to: never, whyNot: why} }

func newLoad(s senders, r roll) load {
	l := load{of: r, senders: s, tries: map[sender]int{}, queues: map[sender][]span{}}
	maps.Copy(l.tries, r.spent)
	return l
}

// start returns when a sender would begin its next try, and whether its budget or SIM card holds that back.
func (l load) start(by sender) (at time.Duration, held bool) {
	w, queue := l.senders.ways[by.station], l.queues[by]
	anHour := int(w.Card[len(w.Card)-1])
	switch byCard := l.cards && by.way == api.BySMS && !w.Platform && anHour > 0; {
	case l.tries[by] >= l.senders.budget(by), byCard && len(queue) >= int(w.CardDay):
		return never, true
	case byCard && len(queue) >= anHour:
		at = queue[len(queue)-anHour].from + time.Hour
	case byCard:
		at = presence.CardStep * time.Duration(slices.IndexFunc(w.Card[:], func(left uint32) bool { return int(left) > len(queue) }))
	}
	if len(queue) == 0 {
		return at, at > 0
	}
	return max(at, queue[len(queue)-1].to), at > 0
}

// add gives one more try to the first sender that is not held back, or else to the one that can begin first.
func (l load) add(order []sender) span {
	s := notMade(string(noWay))
	for _, by := range order {
		at, held := l.start(by)
		if !held || at <= s.from {
			s.by, s.from, s.whyNot = by, at, "budget"
		}
		if !held {
			break
		}
	}
	takes, atOnce := modemPart*time.Duration((textFrame+len([]rune(l.of.Terms.Issuer+l.of.Terms.Advice)))/partChars+1), 1
	switch w := l.senders.ways[s.by.station]; {
	case s.from == never:
		return s
	case s.by.way == ByLine:
		takes, atOnce = lineCall+time.Duration(l.of.Voice.Seconds)*time.Second, max(LinesOf(int(w.Lines)), 1)
	case s.by.way == api.ByCall:
		takes = modemCall
	case w.Platform:
		takes /= platformSpeed
	}
	l.tries[s.by]++
	l.queues[s.by] = append(l.queues[s.by], span{from: s.from, to: s.from + takes/time.Duration(atOnce)})
	return span{from: s.from, to: s.from + takes, by: s.by}
}
