package health

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/disk"
	"hivemesh/cluster/wire"
)

const (
	trafficFile = "traffic.cbor"
	// The totals are saved every saveTrafficEvery if they have grown by saveTrafficFrom bytes, which takes an idle box about
	// an hour. A power cut loses no more than that.
	saveTrafficEvery = 10 * time.Minute
	saveTrafficFrom  = 512 << 10
	// keptMonths is one more than is shown, so that a month of a wrong time displaces neither of the true ones.
	keptMonths = 3
)

// month numbers the calendar months of the county's time zone.
type month int32

func monthOf(t time.Time) month {
	t = t.In(alerts.ChinaTime)
	return month(t.Year()*12 + int(t.Month()) - 1)
}

// monthTotal is a month's traffic at the mesh port, in both directions and with headers.
type monthTotal struct {
	Month month  `cbor:"1,keyasint"`
	Bytes uint64 `cbor:"2,keyasint"`
}

// monthTotals has the month that was counted last at its front. It is replaced, never changed.
type monthTotals []monthTotal

// of returns 0 for a month that was not counted.
func (all monthTotals) of(m month) uint64 {
	for _, t := range all {
		if t.Month == m {
			return t.Bytes
		}
	}
	return 0
}

func (all monthTotals) plus(m month, bytes uint64) monthTotals {
	others := slices.DeleteFunc(slices.Clone(all), func(t monthTotal) bool { return t.Month == m })
	return append(monthTotals{{m, all.of(m) + bytes}}, others...).bounded()
}

func (all monthTotals) bounded() monthTotals { return all[:min(len(all), keptMonths)] }

// traffic is this station's own count. The exported fields are saved.
type traffic struct {
	Months  monthTotals `cbor:"1,keyasint,omitempty"`
	Undated uint64      `cbor:"2,keyasint,omitempty"` // counted while the time is a guess; goes to the month in which it becomes known

	counted uint64 // the port's total when it was last counted
}

// countTraffic adds what has passed the port since the last call, and returns the new count.
func (w *Watcher) countTraffic() traffic {
	var total uint64
	for _, f := range w.cfg.Traffic() {
		total += f.In + f.Out
	}
	now, known := w.cfg.Peer.KnownTime()
	w.mu.Lock()
	defer w.mu.Unlock()
	t := &w.traffic
	if total > t.counted { // a concurrent call may have counted a later total
		t.Undated += total - t.counted
		t.counted = total
	}
	if known && t.Undated > 0 {
		t.Months, t.Undated = t.Months.plus(monthOf(now), t.Undated), 0
	}
	return *t
}

func (w *Watcher) loadTraffic() {
	var t traffic
	b, err := os.ReadFile(filepath.Join(w.cfg.Dir, trafficFile))
	if err == nil {
		err = wire.Tolerant.Unmarshal(b, &t)
	}
	if err == nil {
		w.traffic = t
	} else if !errors.Is(err, fs.ErrNotExist) {
		w.log.Warn("saved traffic of the month is unreadable; counting starts again", zap.Error(err))
	}
}

// keepTrafficSaved saves the totals until ctx ends, and once more then.
func (w *Watcher) keepTrafficSaved(ctx context.Context) {
	saved, failing := uint64(0), false
	save := func(from uint64) {
		t := w.countTraffic()
		if t.counted-saved < from {
			return
		}
		b, err := wire.Canonical.Marshal(t)
		if err == nil {
			err = disk.WriteFile(filepath.Join(w.cfg.Dir, trafficFile), b, 0o600)
		}
		if err == nil {
			saved = t.counted
		} else if !failing {
			w.log.Warn("traffic of the month could not be saved; retrying", zap.Error(err))
		}
		failing = err != nil
	}
	every(ctx, saveTrafficEvery, func() { save(saveTrafficFrom) })
	save(1)
}
