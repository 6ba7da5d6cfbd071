package bench

import (
	"fmt"
	"slices"
	"time"
)

// series is one figure, with a value for each round. Times are in seconds.
type series []float64

func (s *series) add(v float64)           { *s = append(*s, v) }
func (s *series) addTime(d time.Duration) { s.add(d.Seconds()) }

func (s series) median() float64 { return slices.Sorted(slices.Values(s))[len(s)/2] }

// over returns the median of the ratios, round by round: the machine's speed changes less within a round than between two.
func (s series) over(other series) string {
	var ratios series
	for k := range s {
		ratios.add(s[k] / other[k])
	}
	return fmt.Sprintf("%.2fx", ratios.median())
}

func (s series) millis() string {
	return formatMillis(time.Duration(s.median() * float64(time.Second)))
}
func (s series) perSecond() string { return fmt.Sprintf("%.0f/s", s.median()) }
func (s series) megabytes() string { return fmt.Sprintf("%.0f MB", s.median()/1e6) }

// compare adds a row with the medians of two series; name says whose the second is.
func (b *bench) compare(what string, format func(series) string, ours series, name string, theirs series, aim string) {
	b.row(what, format(ours), name+" "+format(theirs), ours.over(theirs), aim)
}
