package documents

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"maps"
	"slices"

	"go.etcd.io/bbolt"

	"hivemesh/alerts"
	"hivemesh/cluster/disk"
)

// row is an attachment as it is stored.
type row struct {
	of    string
	hash  alerts.Hash
	value []byte
}

// write puts the row into the file, unless that has the attachment undamaged.
func (r row) write(b *bbolt.Bucket) error {
	key := keyOf(r.of, r.hash)
	if had := b.Get(key); len(had) > sinceSize && bytes.Equal(had[sinceSize:], r.value[sinceSize:]) {
		return nil
	}
	return b.Put(key, r.value)
}

// A batch of the journal is a list of rows: the lengths of the incident's id and of the value (4 bytes each), the hash, the id and
// the value. Deletions are not in the journal.
const rowHeaderSize = 4 + 4 + len(alerts.Hash{})

func (r row) appendTo(batch []byte) []byte {
	batch = binary.BigEndian.AppendUint32(batch, uint32(len(r.of)))
	batch = binary.BigEndian.AppendUint32(batch, uint32(len(r.value)))
	return append(append(append(batch, r.hash[:]...), r.of...), r.value...)
}

// journaled are the values of rows, by incident and hash.
type journaled map[string]map[alerts.Hash][]byte

func (j journaled) add(r row) {
	if j[r.of] == nil {
		j[r.of] = map[alerts.Hash][]byte{}
	}
	if j[r.of][r.hash] == nil {
		j[r.of][r.hash] = r.value
	}
}

// replay adds the rows of a batch.
func (j journaled) replay(batch []byte) error {
	for len(batch) >= rowHeaderSize {
		id, value := uint64(binary.BigEndian.Uint32(batch)), uint64(binary.BigEndian.Uint32(batch[4:]))
		hash, rest := alerts.Hash(batch[8:rowHeaderSize]), batch[rowHeaderSize:]
		if value < sinceSize || id+value > uint64(len(rest)) {
			break
		}
		j.add(row{string(rest[:id]), hash, bytes.Clone(rest[id : id+value])})
		batch = rest[id+value:]
	}
	if len(batch) > 0 {
		return fmt.Errorf("%w: the journal of attachments has a batch that is none", disk.ErrDamaged)
	}
	return nil
}

// write puts all rows into the file. It takes the incidents in order: bbolt splits a page only when it commits, and until then each
// key moves all that come after it.
func (j journaled) write(tx *bbolt.Tx) error {
	b := tx.Bucket(attachmentsBucket)
	for _, of := range slices.Sorted(maps.Keys(j)) {
		for h, value := range j[of] {
			if err := (row{of, h, value}).write(b); err != nil {
				return err
			}
		}
	}
	return nil
}
