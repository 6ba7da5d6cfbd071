package sipline

import (
	"context"
	"slices"
	"sync"
	"time"
)

const (
	// maxRefused different numbers, refused in a row, mean that the trunk is down.
	maxRefused = 3
	// releaseTime is how long a gateway may take to free the channel of an ended call.
	releaseTime = time.Second
)

// trunk tells a full trunk from a dead one. Gateways refuse calls with the same
// statuses in both cases, but a full trunk is carrying other calls of ours.
type trunk struct {
	mu       sync.Mutex
	calls    int
	freed    time.Time // when a carried call last ended
	numbers  []string  // refused since a call last got through
	trouble  error
	restEnds time.Time
}

func (t *trunk) condition() Condition {
	t.mu.Lock()
	defer t.mu.Unlock()
	return Condition{Usable: !time.Now().Before(t.restEnds), Trouble: t.trouble, Calls: t.calls}
}

// enter counts a call and returns how many there are.
func (t *trunk) enter() int {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.calls++
	return t.calls
}

func (t *trunk) leave(carried bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.calls--
	if carried {
		t.freed = time.Now()
	}
}

// awaitRoom reports whether a channel was freed for a call that was refused at
// tried. It waits while other calls are up, and polls so as to space the retries.
func (t *trunk) awaitRoom(ctx context.Context, tried time.Time) bool {
	for sleep(ctx, releaseTime/2) {
		t.mu.Lock()
		freed, idle := t.freed.Add(releaseTime).After(tried), t.calls == 0
		t.mu.Unlock()
		if freed || idle {
			return freed
		}
	}
	return false
}

func (t *trunk) refused(number string, why error, rest time.Duration) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if len(t.numbers) < maxRefused && !slices.Contains(t.numbers, number) {
		t.numbers = append(t.numbers, number)
	}
	if len(t.numbers) == maxRefused {
		t.trouble, t.restEnds = why, time.Now().Add(rest)
	}
}

func (t *trunk) gotThrough() {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.numbers, t.trouble, t.restEnds = nil, nil, time.Time{}
}
