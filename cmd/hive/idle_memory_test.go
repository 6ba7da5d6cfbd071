package main

import (
	"runtime"
	"testing"
)

func TestOnlyAnIdleStationCollectsEarly(t *testing.T) {
	const mb = 1 << 20
	before := heap{allocated: 500 * mb}
	for _, c := range []struct {
		what string
		now  heap
		want bool
	}{
		{"an idle box", heap{allocated: 501 * mb, live: 8 * mb, objects: 11 * mb}, true},
		{"one that has just collected", heap{allocated: 501 * mb, live: 8 * mb, objects: 9 * mb}, false},
		{"a busy one", heap{allocated: 600 * mb, live: 8 * mb, objects: 15 * mb}, false},
		{"an idle post, for which that is little", heap{allocated: 501 * mb, live: 80 * mb, objects: 83 * mb}, false},
	} {
		if got := c.now.idleWithGarbage(before); got != c.want {
			t.Errorf("%s: collects %t, want %t", c.what, got, c.want)
		}
	}
}

// The runtime may drop a metric, and readHeap would then panic.
func TestTheRuntimeHasTheFiguresOfTheHeap(t *testing.T) {
	runtime.GC()
	if h := readHeap(); h.live == 0 || h.objects == 0 || h.allocated < h.live {
		t.Errorf("the heap is %+v", h)
	}
}
