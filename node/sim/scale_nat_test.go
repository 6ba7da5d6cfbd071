package sim

import (
	"fmt"
	"os"
	"runtime"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"hivemesh/cluster/memnet"
)

const (
	scaleRelays = 2
	month       = 30 * 24 * time.Hour
	// quietAfter is how long after the start the checks of addresses have become rare, and unused streams have ended.
	quietAfter = 6 * time.Minute
	// billedFor is how long idle bytes are counted: two periods of the rare keep-alives.
	billedFor = 8 * time.Minute
	// The most that the median idle box may use in a month, in GB.
	relayedGB, routedGB = 0.5, 1.0
)

// TestScaleBehindNAT is TestScale with -stations boxes behind NAT and two relays, of which one then loses its power.
func TestScaleBehindNAT(t *testing.T) {
	inLargeCounty(t, true, func(l *large) {
		n := len(l.on)
		l.wait(func() bool {
			for i := scaleRelays; i < n; i++ {
				if len(l.on[0].Via(l.ids[i].Station)) < scaleRelays {
					return false
				}
			}
			return true
		}, "every box has both relays")
		billed, _ := l.billed(relayedGB)
		for _, box := range l.on[scaleRelays:] {
			if s, _ := box.Status("yongqing"); s.Followers > 0 {
				l.t.Fatalf("a box feeds the record to %d others over its mobile line", s.Followers)
			}
		}
		near, far := l.alarms(scaleRelays, n)
		shared := l.powerOff(0)
		failover := l.slowest(l.raise(n - 1))
		if failover > relinkWithin.Seconds() {
			l.t.Errorf("an alarm raised when a relay lost its power took %s", ms(failover))
		}
		time.Sleep(idleFor)
		if up := l.known(); up != n-1 {
			l.t.Errorf("with one relay gone, a station shows %d of %d as up", up, n-1)
		}
		alone := l.powerOff(1)
		fmt.Fprintf(os.Stderr, "boxes | idle GB a month on the wire, median (most) | alarm near p50 / p99 | anywhere p50 / p99 / last | "+
			"as a relay loses its power, last | memory of a relay | of the one that is left\n"+
			"%d | %.2f (%.2f) | %v / %v | %v / %v / %v | %v | %d MB | %d MB\n",
			n-scaleRelays, at(billed, 50), at(billed, 100), ms(at(near, 50)), ms(at(near, 99)), ms(at(far, 50)), ms(at(far, 99)), ms(at(far, 100)),
			ms(failover), shared>>20, alone>>20)
	})
}

// billed returns what each box and each post or centre sends and receives in an idle month, in GB with all headers, ascending.
func (l *large) billed(most float64) (boxes, posts []float64) {
	time.Sleep(quietAfter)
	before := make([]float64, len(l.ids))
	for i, id := range l.ids {
		before[i] = float64(l.net.WireBytes(string(id.Station)))
	}
	time.Sleep(billedFor)
	for i, id := range l.ids {
		gb := (float64(l.net.WireBytes(string(id.Station))) - before[i]) * float64(month/billedFor) / 1e9
		if id.Kind.Trusted() {
			posts = append(posts, gb)
		} else {
			boxes = append(boxes, gb)
		}
	}
	slices.Sort(boxes)
	slices.Sort(posts)
	if at(boxes, 50) > most && *scaleLoss == 0 {
		l.t.Errorf("the median idle box uses %.2f GB a month, want at most %v", at(boxes, 50), most)
	}
	return boxes, posts
}

// powerOff ends a station and returns the memory that this frees, stacks included. The others do not notice for some
// seconds, so their memory stays.
func (l *large) powerOff(i int) (freed int64) {
	live := func() int64 {
		synctest.Wait()
		runtime.GC()
		runtime.GC() // pools, and the stacks of ended goroutines
		var m runtime.MemStats
		runtime.ReadMemStats(&m)
		return int64(m.HeapAlloc + m.StackInuse)
	}
	l.net.PowerOff(string(l.ids[i].Station))
	before := live()
	if err := l.on[i].Close(); err != nil {
		l.t.Error(err)
	}
	l.on[i] = nil
	return before - live()
}

// machine returns a station's machine, behind a router if it is a box of a county behind NAT.
func (l *large) machine(i int) *memnet.Host {
	name := string(l.ids[i].Station)
	if l.nat && i >= scaleRelays {
		l.net.NAT(name, privateIP)
	}
	return l.net.Host(name)
}
