package warning

import (
	"maps"
	"time"

	"hivemesh/node/api"
)

// How long a try takes its line or modem, on average.
const (
	lineCall  = 28 * time.Second
	modemCall = 40 * time.Second
	modemText = 12 * time.Second // of two parts
	// platformSpeed is how many texts a text platform takes while a modem sends one.
	platformSpeed = 50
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

// load is how long the county's senders would be busy with some tries.
type load struct {
	senders senders
	tries   map[sender]int
	busy    map[sender]time.Duration
}

func newLoad(s senders, spent map[sender]int) load {
	l := load{senders: s, tries: map[sender]int{}, busy: map[sender]time.Duration{}}
	maps.Copy(l.tries, spent)
	return l
}

// senderOf returns the first that has budget left.
func (l load) senderOf(order []sender) (sender, bool) {
	for _, s := range order {
		if l.tries[s] < l.senders.budget(s) {
			return s, true
		}
	}
	return sender{}, false
}

// add gives a sender one more try.
func (l load) add(by sender) {
	takes := modemText
	switch w := l.senders.ways[by.station]; {
	case by.way == ByLine:
		takes = lineCall / time.Duration(max(LinesOf(int(w.Lines)), 1))
	case by.way == api.ByCall:
		takes = modemCall
	case w.Platform:
		takes /= platformSpeed
	}
	l.tries[by]++
	l.busy[by] += takes
}
