package accesslog

import (
	"fmt"

	"hivemesh/node/internal/host/accessline"
)

// What one round may write. A flood from any number of addresses adds about 15 MB a day.
const (
	maxEqual    = 10 // equal lines; further ones are summed up
	maxFailures = 30 // single lines of failures
	maxSums     = 30 // sums of failures that name their address
)

type fate int

const (
	single fate = iota
	summed
	summedWithoutAddress
)

// repeats sums up the equal lines of one round.
type repeats struct {
	singles  map[string]int
	failures int
	sumOf    map[string]*accessline.Line
	sums     []*accessline.Line // in the order of their first lines
}

func keyOf(l accessline.Line) string {
	return fmt.Sprintln(l.Kind, l.What, l.Result, l.Who, l.From, l.Whom, l.Public, l.Homes, l.Gained, l.Lost)
}

func (r *repeats) add(l accessline.Line) fate {
	if r.singles == nil {
		r.singles, r.sumOf = map[string]int{}, map[string]*accessline.Line{}
	}
	key, is := keyOf(l), summed
	flood := l.Failed() && r.failures >= maxFailures
	if r.singles[key] < maxEqual && !flood {
		r.singles[key]++
		if l.Failed() {
			r.failures++
		}
		return single
	}
	if flood && r.sumOf[key] == nil && len(r.sums) >= maxSums {
		l.From = "" // a stranger can vary nothing else without limit
		key, is = keyOf(l), summedWithoutAddress
	}
	if r.sumOf[key] == nil {
		l.Since = l.At
		r.sumOf[key], r.sums = &l, append(r.sums, &l)
	}
	r.sumOf[key].Times++
	return is
}
