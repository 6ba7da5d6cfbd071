package disk

import (
	"bytes"
	"errors"
	"os"
	"syscall"
	"time"

	"go.etcd.io/bbolt"
)

// What is deleted from a bbolt file stays in its free pages, and in its journal. Wiping overwrites both with zeros. It writes only
// blocks that hold something, and needs no room for a copy.

// blankBlock must not be changed.
var blankBlock = make([]byte, journalBlock)

// readersPatience is how long a wipe waits for a moment without readers.
const readersPatience = time.Second

// WipeFreePages overwrites all of the file that is not in use. Nothing may write to it meanwhile.
func (b *DB) WipeFreePages() error {
	// After an empty transaction both meta pages name the same tree, and none is in doubt.
	if err := b.Update(func(*bbolt.Tx) error { return nil }); err != nil {
		return err
	}
	// A reader that began before it may need pages that are free now.
	for until := time.Now().Add(readersPatience); b.readers.Load() > 0; time.Sleep(time.Millisecond) {
		if time.Now().After(until) {
			return errors.New("the file is being read all the time")
		}
	}
	f, err := os.OpenFile(b.path, os.O_RDWR, 0)
	if err != nil {
		return err
	}
	defer f.Close()
	layout, err := readLayout(f)
	if err != nil {
		return classify(err)
	}
	free, err := layout.freePages()
	if err != nil {
		return classify(err)
	}
	info, err := f.Stat()
	if err != nil {
		return err
	}
	w := wiper{f: f}
	for _, id := range free {
		w.wipe(int64(id)*layout.size, int64(id+1)*layout.size)
	}
	w.wipe(int64(layout.pages)*layout.size, info.Size()) // a transaction that failed may have written here
	return w.finish(b.d)
}

// Wipe overwrites the journal. The bbolt file must have all its batches, by SettleAll.
func (j *Journal) Wipe() error {
	if !j.Settled(j.end) {
		return errors.New("the journal has batches that the file lacks")
	}
	if err := j.db.before(OpWrite); err != nil {
		return err
	}
	w := wiper{f: j.f}
	w.wipe(0, int64(j.blocks)*journalBlock)
	return w.finish(j.db.d)
}

// wiper overwrites parts of a file. After an error it does nothing.
type wiper struct {
	f     *os.File
	block [journalBlock]byte
	wrote bool
	err   error
}

func (w *wiper) wipe(from, to int64) {
	for at := from; at < to && w.err == nil; at += journalBlock {
		n := min(journalBlock, to-at)
		_, err := w.f.ReadAt(w.block[:n], at)
		switch {
		case err == nil && bytes.Equal(w.block[:n], blankBlock[:n]):
		case err == nil, errors.Is(err, syscall.EIO): // an unreadable block may be read again one day
			_, w.err = w.f.WriteAt(blankBlock[:n], at)
			w.wrote = true
		default:
			w.err = err
		}
	}
}

func (w *wiper) finish(d *Disk) error {
	if w.err == nil && w.wrote {
		w.err = datasync(w.f)
	}
	d.countFailure(w.err)
	return w.err
}
