package pending_test

import (
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/pending"
)

// Events that keep coming do not put off the write of the first.
func TestCopiesAreWrittenTogetherAndInTime(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		m := newMesh(t, "post", "xinzhuang")
		defer m.close()
		settle(time.Second)
		var mu sync.Mutex
		var written []time.Duration
		start := time.Now()
		m.on["post"].set.WatchKept(func(alerts.Hash, bool) {
			mu.Lock()
			defer mu.Unlock()
			written = append(written, time.Since(start))
		})
		const step = pending.CopyWithin * 2 / 5
		for k := range 4 {
			m.on["xinzhuang"].raise(t, k)
			settle(step)
		}
		settle(pending.CopyWithin)
		mu.Lock()
		defer mu.Unlock()
		first, second := pending.CopyWithin, 3*step+pending.CopyWithin
		if want := []time.Duration{first, first, first, second}; !slices.Equal(written, want) {
			t.Errorf("written after %v, want %v", written, want)
		}
	})
}

// Only an event that came over a stream is Flashed: whoever adds one otherwise may hold a lock.
func TestWatchersAreToldWhatWasFlashed(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		m := newMesh(t, "post", "xinzhuang")
		defer m.close()
		settle(time.Second)
		told := map[alerts.StationID]chan pending.Change{}
		for name, s := range m.on {
			ch := make(chan pending.Change, 2)
			told[name] = ch
			s.set.Watch(func(_ alerts.Event, c pending.Change) { ch <- c })
		}
		m.on["xinzhuang"].raise(t, 1)
		if here, there := <-told["xinzhuang"], <-told["post"]; here != pending.Added || there != pending.Flashed {
			t.Errorf("its maker was told %v and the post %v", here, there)
		}
	})
}
