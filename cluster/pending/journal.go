package pending

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"maps"
	"time"

	"go.etcd.io/bbolt"
	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/disk"
)

const (
	// JournalSuffix is added to the name of the set's file for that of its journal.
	JournalSuffix = ".journal"
	// settleEvery is how often changes go from the journal into the file, unless the journal is half full before. Most
	// events are on the record by then: the file never has them.
	settleEvery = 30 * time.Second
)

// changes are events to write, by name; nil: to delete.
type changes map[alerts.Hash][]byte

// encode returns a batch of the journal: of each change the event's name (32 bytes), the length of the envelope (4; 0:
// deleted) and the envelope.
func (c changes) encode() []byte {
	size := 0
	for id, raw := range c {
		size += len(id) + 4 + len(raw)
	}
	b := make([]byte, 0, size)
	for id, raw := range c {
		b = append(binary.BigEndian.AppendUint32(append(b, id[:]...), uint32(len(raw))), raw...)
	}
	return b
}

// add adds the changes of a batch.
func (c changes) add(b []byte) error {
	for len(b) > 0 {
		var id alerts.Hash
		head := len(id) + 4
		if len(b) < head || uint64(len(b)-head) < uint64(binary.BigEndian.Uint32(b[len(id):])) {
			return fmt.Errorf("%w: the journal of the pending set has a batch that is none", disk.ErrDamaged)
		}
		end := head + int(binary.BigEndian.Uint32(b[len(id):]))
		copy(id[:], b)
		c[id] = nil
		if end > head {
			c[id] = bytes.Clone(b[head:end])
		}
		b = b[end:]
	}
	return nil
}

func (c changes) have(name []byte) bool {
	if len(name) != len(alerts.Hash{}) {
		return false
	}
	_, ok := c[alerts.Hash(name)]
	return ok
}

func (c changes) write(tx *bbolt.Tx) error {
	b := tx.Bucket(eventsBucket)
	for id, raw := range c {
		var err error
		if raw == nil {
			err = b.Delete(id[:])
		} else {
			err = b.Put(id[:], raw)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// openJournal opens the journal of a file that was just opened.
func (s *Set) openJournal(db *disk.DB) (*disk.Journal, error) {
	s.unsettled = changes{}
	j, err := db.OpenJournal(s.path+JournalSuffix, s.unsettled.add)
	if !errors.Is(err, disk.ErrDamaged) {
		return j, err
	}
	s.log.Error("the journal of the pending set is damaged, starting a new one", zap.Int("changes read", len(s.unsettled)), zap.Error(err))
	if j, err = db.NewJournal(s.path + JournalSuffix); err != nil {
		return nil, err
	}
	if err := j.SettleAll(s.unsettled.write); err != nil {
		return nil, errors.Join(err, j.Close())
	}
	s.unsettled = changes{}
	return j, nil
}

// write returns when the changes are on disk: in the journal or, if that is full or fails, in the file.
func (s *Set) write(c changes) error {
	if s.journal.Append(c.encode()) != nil {
		return s.settle(c)
	}
	maps.Copy(s.unsettled, c)
	return nil
}

// settle writes into the file what only the journal has, and more changes.
func (s *Set) settle(more changes) error {
	all := maps.Clone(s.unsettled)
	maps.Copy(all, more)
	if len(all) == 0 {
		return nil
	}
	err := s.journal.SettleAll(all.write)
	if err == nil {
		s.unsettled = changes{}
	}
	return err
}
