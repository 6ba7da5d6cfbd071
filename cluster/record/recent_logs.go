package record

import (
	"encoding/binary"
	"errors"
	"fmt"
	"math"
	"slices"
	"sync"

	"github.com/hashicorp/raft"
	bolt "go.etcd.io/bbolt"

	"hivemesh/cluster/disk"
)

// maxChangeBytes limits the logs in a batch of the journal, except that one log may be longer.
const maxChangeBytes = 128 << 10

// logChange is a change of raft's log, and a batch in its journal: the logs from first up to next stay, all others go,
// and these follow. Logs are appended, truncated and compacted by it.
type logChange struct {
	first, next uint64
	logs        [][]byte // as encodeLog returns them
}

// encode returns first, next (8 bytes each), and each log behind its length (4).
func (c logChange) encode() []byte {
	b := append(key(c.first), key(c.next)...)
	for _, l := range c.logs {
		b = append(binary.BigEndian.AppendUint32(b, uint32(len(l))), l...)
	}
	return b
}

func decodeLogChange(b []byte) (c logChange, err error) {
	bad := fmt.Errorf("%w: raft's journal has a batch that is none", disk.ErrDamaged)
	if len(b) < 16 {
		return c, bad
	}
	c.first, c.next, b = binary.BigEndian.Uint64(b), binary.BigEndian.Uint64(b[8:]), b[16:]
	if c.first > c.next {
		return c, bad
	}
	for len(b) > 0 {
		if len(b) < 4 || uint64(len(b)-4) < uint64(binary.BigEndian.Uint32(b)) {
			return c, bad
		}
		end := 4 + binary.BigEndian.Uint32(b)
		c.logs, b = append(c.logs, slices.Clone(b[4:end])), b[end:]
	}
	return c, nil
}

// recentLogs is raft's log where the file lags behind the journal. It is safe for concurrent use, and its lock is never
// held during disk access.
type recentLogs struct {
	mu sync.RWMutex
	logTail
	unchanged uint64 // the logs before this index are those of the last copy
}

// logTail is the range of raft's logs, and the latest of them. The file has those from first up to from; what else it
// has was deleted.
type logTail struct {
	first, from uint64
	logs        [][]byte // from index from on
	journaled   uint64   // the end of the journal with all this
}

func (t *logTail) next() uint64 { return t.from + uint64(len(t.logs)) }

func (t *logTail) apply(c logChange) {
	if c.next < t.from || c.next > t.next() {
		t.from, t.logs = c.next, nil
	}
	t.logs = t.logs[:c.next-t.from]
	if c.first > t.from {
		t.from, t.logs = c.first, t.logs[c.first-t.from:]
	}
	t.first, t.logs = c.first, append(t.logs, c.logs...)
}

// apply makes a change that is on disk. The journal now ends at journaled.
func (r *recentLogs) apply(c logChange, journaled uint64) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.logTail.apply(c)
	r.journaled, r.unchanged = journaled, min(r.unchanged, c.next)
}

// appended returns the change that appends the first of these logs, and the number of them. raft leaves a gap only
// behind a snapshot, which covers all logs before it.
func (r *recentLogs) appended(logs []*raft.Log) (c logChange, n int) {
	r.mu.RLock()
	c.first, c.next = r.first, logs[0].Index
	if c.next < r.first || c.next > r.next() {
		c.first = c.next
	}
	r.mu.RUnlock()
	for size := 0; n < len(logs) && size < maxChangeBytes && logs[n].Index == c.next+uint64(n); n++ {
		c.logs = append(c.logs, encodeLog(logs[n]))
		size += len(c.logs[n])
	}
	return c, n
}

// deleted returns the change that deletes the logs from one index to another; false: there are none.
func (r *recentLogs) deleted(from, to uint64) (c logChange, any bool, err error) {
	r.mu.RLock()
	defer r.mu.RUnlock()
	switch c.first, c.next = r.first, r.next(); {
	case from >= c.next || to < c.first:
		return c, false, nil
	case from <= c.first:
		c.first = min(to, c.next-1) + 1
	case to >= c.next-1:
		c.next = from
	default:
		return c, false, errors.New("logs can only be deleted at an end")
	}
	return c, true, nil
}

// bounds returns the index of the first log and of the last; 0 if there are none.
func (r *recentLogs) bounds() (first, last uint64) {
	r.mu.RLock()
	defer r.mu.RUnlock()
	if r.first == r.next() {
		return 0, 0
	}
	return r.first, r.next() - 1
}

// find returns a log; nil: it is in the file.
func (r *recentLogs) find(index uint64) (log []byte, err error) {
	r.mu.RLock()
	defer r.mu.RUnlock()
	switch {
	case index < r.first || index >= r.next():
		return nil, raft.ErrLogNotFound
	case index < r.from:
		return nil, nil
	}
	return r.logs[index-r.from], nil
}

// copy returns what to write into the file.
func (r *recentLogs) copy() logTail {
	r.mu.Lock()
	defer r.mu.Unlock()
	t := r.logTail
	t.logs, r.unchanged = slices.Clone(t.logs), t.next()
	return t
}

// written drops the logs of the last copy, which the file has by now, except those that were deleted meanwhile.
func (r *recentLogs) written() {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.unchanged > r.from {
		r.from, r.logs = r.unchanged, slices.Clone(r.logs[r.unchanged-r.from:])
	}
}

// write makes the file's logs the same.
func (t *logTail) write(tx *bolt.Tx) error {
	if t.first > 0 {
		if err := deleteRange(tx, 0, t.first-1); err != nil {
			return err
		}
	}
	if err := deleteRange(tx, t.from, math.MaxUint64); err != nil {
		return err
	}
	b := tx.Bucket(bucketLogs)
	b.FillPercent = 1 // appended at one end, deleted at the other
	for i, l := range t.logs {
		if err := b.Put(key(t.from+uint64(i)), l); err != nil {
			return err
		}
	}
	return nil
}
