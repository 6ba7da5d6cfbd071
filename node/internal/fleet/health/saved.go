package health

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/disk"
	"hivemesh/cluster/wire"
)

const (
	savedFile = "health.cbor"
	// A change is saved within saveChangesEvery, and times and figures within saveAllEvery.
	saveChangesEvery = time.Minute
	saveAllEvery     = 10 * time.Minute
)

// savedEntry is one item of the file, which is a sequence of them: the decoder limits the length of a list.
type savedEntry struct {
	Station alerts.StationID `cbor:"1,keyasint"`
	Entry   entry            `cbor:"2,keyasint"`
}

// load reads as much of the file as it can. The rest comes back with the next reports.
func (w *Watcher) load() {
	b, err := os.ReadFile(filepath.Join(w.cfg.Dir, savedFile))
	for err == nil && len(b) > 0 {
		var s savedEntry
		if b, err = wire.Tolerant.UnmarshalFirst(b, &s); err != nil {
			break
		}
		e := &s.Entry
		e.Contact, e.Reported = min(max(e.Contact, 0), lastDate), min(max(e.Reported, 0), lastDate)
		if e.Report != nil {
			*e.Report = e.Report.bounded()
		}
		w.known[s.Station] = e
	}
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		w.log.Warn("saved health of the stations is unreadable; last contacts of silent stations may be missing", zap.Error(err))
	}
}

// keepSaved saves what is known until ctx ends, and once more then.
func (w *Watcher) keepSaved(ctx context.Context) {
	savedAt, failing := time.Now(), false
	save := func() {
		err := w.save()
		if err != nil && !failing {
			w.log.Warn("health of the stations could not be saved; retrying", zap.Error(err))
		}
		savedAt, failing = time.Now(), err != nil
	}
	every(ctx, saveChangesEvery, func() {
		w.mu.Lock()
		changed := w.unsaved
		w.mu.Unlock()
		if changed || failing || time.Since(savedAt) >= saveAllEvery {
			save()
		}
	})
	save()
}

func (w *Watcher) save() error {
	w.mu.Lock()
	all := make([]savedEntry, 0, len(w.known))
	for s, e := range w.known {
		all = append(all, savedEntry{s, *e})
	}
	w.unsaved = false
	w.mu.Unlock()
	var file []byte
	for _, s := range all {
		if s.Entry.Report != nil { // the file keeps the keys that the previous program knows
			s.Entry.Report = new(*s.Entry.Report)
			s.Entry.Report.Line = nil
		}
		b, err := wire.Canonical.Marshal(s)
		if err != nil {
			return err
		}
		file = append(file, b...)
	}
	return disk.WriteFile(filepath.Join(w.cfg.Dir, savedFile), file, 0o600)
}
