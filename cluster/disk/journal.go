package disk

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"sync/atomic"
	"syscall"

	"go.etcd.io/bbolt"
)

const (
	// JournalSize has room for 2,000 writes of a busy minute. Half of it is written into the bbolt file at a time.
	JournalSize = 8 << 20

	journalBlock    = 4096      // of a disk; a write begins on one of its own, so it cannot tear the one before
	maxUnreadable   = 64        // blocks that a power cut may damage: those of a batch, and what a disk writes with them
	batchHeaderSize = 4 + 4 + 8 // checksum, length, number
	settledSize     = 8 + 8     // id, number
)

// ErrJournalFull says that a batch does not fit before the next Settle.
var ErrJournalFull = errors.New("the journal is full")

var (
	journalBucket = []byte("journal")
	settledKey    = []byte("settled")
)

// Journal takes the writes of a bbolt file: each is one write and one fdatasync, where a transaction copies pages and
// syncs twice. Its user holds what the file lacks in memory, and now and then writes that into the file with Settle.
//
// A journal is a ring of blocks in a file that was filled with zeros, so that an fdatasync has no metadata to write.
// Blocks are numbered as they are used: block n lies at n modulo the size of the ring. A batch starts on a new block:
//
//	checksum (4 bytes, CRC-32C of the journal's id and all that follows) | length of the data (4) | number of the block (8) | data
//
// The bbolt file names the journal that belongs to it, by a random id, and the first batch that it lacks. Another
// journal's batches have wrong checksums, so that none is ever replayed over a file that went on without it.
//
// A batch is written when the one before it is on disk. Thus a batch that cannot be read was never acknowledged if it
// is the last one, and is damaged if a later one can be read. A last batch that decays is taken for a torn one: Settle
// at least twice a minute, so that there is hardly time for it.
//
// Append, End, SettleAll and Close are not safe for concurrent use; Settle may run beside them.
type Journal struct {
	db      *DB
	f       *os.File
	id      uint64
	blocks  uint64             // size of the ring
	settled atomic.Uint64      // the file has the batches before this block
	end     uint64             // the next batch begins here
	block   [journalBlock]byte // scratch memory of encode
}

// NewJournal starts an empty journal in the file path. What that held is void.
func (b *DB) NewJournal(path string) (*Journal, error) {
	size := b.d.journalSize()
	if info, err := os.Stat(path); err != nil || info.Size() != size {
		err := createZeroed(path, size)
		if errors.Is(err, syscall.ENOSPC) && b.d.releaseBallast() {
			err = createZeroed(path, size)
		}
		if err != nil {
			b.d.countFailure(err)
			return nil, fmt.Errorf("create %s: %w", path, err)
		}
	}
	j, err := b.openJournal(path)
	if err != nil {
		return nil, err
	}
	j.id = rand.Uint64()
	if err := j.Settle(0, func(*bbolt.Tx) error { return nil }); err != nil {
		return nil, errors.Join(err, j.Close())
	}
	return j, nil
}

// OpenJournal opens the journal that the file names, or a new one if it names none. It calls replay with the batches
// that the file lacks, in order. It returns ErrDamaged if the journal is gone or has lost a batch.
func (b *DB) OpenJournal(path string, replay func(batch []byte) error) (*Journal, error) {
	var settled []byte
	err := b.View(func(tx *bbolt.Tx) error {
		if named := tx.Bucket(journalBucket); named != nil {
			settled = bytes.Clone(named.Get(settledKey))
		}
		return nil
	})
	if err != nil {
		return nil, err
	}
	if settled == nil {
		return b.NewJournal(path)
	}
	j, err := b.openJournal(path)
	if errors.Is(err, os.ErrNotExist) {
		return nil, fmt.Errorf("%w: %w", ErrDamaged, err)
	}
	if err != nil {
		return nil, err
	}
	batches, err := j.read(settled, replay)
	if err == nil {
		// After an fsync that failed, the page cache may have what the disk lacks.
		err = j.write(batches, j.settled.Load())
	}
	if err != nil {
		return nil, errors.Join(fmt.Errorf("read %s: %w", path, err), j.Close())
	}
	return j, nil
}

// SalvageJournal calls take with the batches that can be read of those that a bbolt file lacks, and writes nothing. It
// is for a file that is damaged, or cannot be written to.
func (d *Disk) SalvageJournal(store, file, path string, take func(batch []byte) error) error {
	if err := d.before(Op{Store: store, Kind: OpRead}); err != nil {
		return err
	}
	var settled []byte
	err := Salvage(file, journalBucket, func(_, v []byte) { settled = bytes.Clone(v) })
	if settled == nil {
		return err
	}
	f, err := os.Open(path)
	if err != nil {
		return err
	}
	defer f.Close()
	j, err := newJournal(nil, f)
	if err == nil {
		_, err = j.read(settled, take)
	}
	return err
}

func (b *DB) openJournal(path string) (*Journal, error) {
	if err := b.before(OpOpen); err != nil {
		return nil, fmt.Errorf("open %s: %w", path, err)
	}
	if err := SyncDir(filepath.Dir(path)); err != nil { // whoever created it may have failed just before this
		return nil, err
	}
	f, err := os.OpenFile(path, os.O_RDWR, 0)
	if err != nil {
		return nil, err
	}
	return newJournal(b, f)
}

func newJournal(b *DB, f *os.File) (*Journal, error) {
	info, err := f.Stat()
	if err == nil && info.Size() < journalBlock {
		err = fmt.Errorf("%w: the journal is truncated", ErrDamaged)
	}
	if err != nil {
		return nil, errors.Join(err, f.Close())
	}
	return &Journal{db: b, f: f, blocks: uint64(info.Size()) / journalBlock}, nil
}

// read calls take with all batches that are not settled. Those before the first damage are returned as they are on disk.
func (j *Journal) read(settled []byte, take func([]byte) error) (batches []byte, err error) {
	if len(settled) != settledSize {
		return nil, fmt.Errorf("%w: the bbolt file names its journal by %d bytes", ErrDamaged, len(settled))
	}
	j.id, j.end = binary.BigEndian.Uint64(settled), binary.BigEndian.Uint64(settled[8:])
	j.settled.Store(j.end)
	ring, err := readRing(j.f, j.blocks, j.end)
	if err != nil {
		return nil, err
	}
	lost := false
	for at, block := 0, j.end; at < len(ring); {
		data, ok := j.decode(ring[at:], block)
		if !ok { // the end, or damage with batches behind it
			lost = true
			at, block = at+journalBlock, block+1
			continue
		}
		if lost && err == nil {
			err = fmt.Errorf("%w: batch %d cannot be read, and %d can", ErrDamaged, j.end, block)
		}
		if e := take(data); e != nil {
			return nil, e
		}
		n := blocksFor(len(data))
		at, block = at+int(n)*journalBlock, block+n
		if !lost {
			j.end, batches = block, ring[:at]
		}
	}
	return batches, err
}

// readRing reads a ring of blocks from one of them on. A disk may refuse to give what it was writing when the power
// failed, until that is written again. Few such blocks are returned blank, like those of a torn write; more are an error.
func readRing(f io.ReaderAt, blocks, first uint64) ([]byte, error) {
	ring, from := make([]byte, blocks*journalBlock), int64(first%blocks*journalBlock)
	_, err := f.ReadAt(ring[:len(ring)-int(from)], from)
	if err == nil {
		_, err = f.ReadAt(ring[len(ring)-int(from):], 0)
	}
	if !errors.Is(err, syscall.EIO) {
		return ring, err
	}
	blank := 0
	for k := range blocks {
		b := ring[k*journalBlock:][:journalBlock]
		_, err := f.ReadAt(b, int64((first+k)%blocks*journalBlock))
		if errors.Is(err, syscall.EIO) && blank < maxUnreadable {
			clear(b)
			blank++
		} else if err != nil {
			return nil, err
		}
	}
	return ring, nil
}

func blocksFor(data int) uint64 { return uint64(batchHeaderSize+data+journalBlock-1) / journalBlock }

func (j *Journal) offset(block uint64) int64 { return int64(block % j.blocks * journalBlock) }

// encode returns the next batch, padded to whole blocks. It is valid until the next call.
func (j *Journal) encode(data []byte) []byte {
	b := j.block[:] // most batches fit it
	if n := blocksFor(len(data)); n > 1 {
		b = make([]byte, n*journalBlock)
	}
	clear(b)
	binary.BigEndian.PutUint32(b[4:], uint32(len(data)))
	binary.BigEndian.PutUint64(b[8:], j.end)
	copy(b[batchHeaderSize:], data)
	binary.BigEndian.PutUint32(b, j.checksum(b[4:batchHeaderSize+len(data)]))
	return b
}

// decode returns the data of the batch that begins at a block, if b begins with it.
func (j *Journal) decode(b []byte, block uint64) (data []byte, ok bool) {
	if len(b) < batchHeaderSize || binary.BigEndian.Uint64(b[8:]) != block {
		return nil, false
	}
	end := batchHeaderSize + uint64(binary.BigEndian.Uint32(b[4:]))
	if end > uint64(len(b)) || binary.BigEndian.Uint32(b) != j.checksum(b[4:end]) {
		return nil, false
	}
	return b[batchHeaderSize:end], true
}

func (j *Journal) checksum(b []byte) uint32 {
	return crc32.Update(crc32.Checksum(binary.BigEndian.AppendUint64(nil, j.id), castagnoli), castagnoli, b)
}

// Append returns when the data is on disk. After an error it may be there or not, until the next one takes its place.
// It returns ErrInDoubt while a Settle is in doubt: the bbolt file may name another journal by now.
func (j *Journal) Append(data []byte) error {
	if j.db.inDoubt.Load() {
		return ErrInDoubt
	}
	n := blocksFor(len(data))
	if j.end+n > j.settled.Load()+j.blocks {
		return ErrJournalFull
	}
	err := j.db.before(OpWrite)
	if err == nil {
		err = j.write(j.encode(data), j.end)
	}
	if err != nil {
		j.db.d.countFailure(err)
		return err
	}
	j.end += n
	return nil
}

// write writes whole blocks, in two parts where the ring ends.
func (j *Journal) write(b []byte, block uint64) error {
	at := j.offset(block)
	n := min(int64(len(b)), int64(j.blocks*journalBlock)-at)
	_, err := j.f.WriteAt(b[:n], at)
	if err == nil && n < int64(len(b)) {
		_, err = j.f.WriteAt(b[n:], 0)
	}
	if err != nil {
		return err
	}
	return datasync(j.f)
}

// End is the place behind all batches, for Settle.
func (j *Journal) End() uint64 { return j.end }

// HalfFull says that it is time to call Settle.
func (j *Journal) HalfFull() bool { return j.end-j.settled.Load() > j.blocks/2 }

// Settled reports whether the bbolt file has all batches before end.
func (j *Journal) Settled(end uint64) bool { return j.settled.Load() >= end }

// Settle runs a transaction that writes all batches before end into the bbolt file, and frees their blocks.
func (j *Journal) Settle(end uint64, f func(*bbolt.Tx) error) error { return j.settle(j.id, end, f) }

// SettleAll runs a transaction that writes all batches into the bbolt file, and voids the journal: a batch whose Append
// failed may be on the disk all the same, and must not be replayed over what follows. Nothing may append meanwhile.
func (j *Journal) SettleAll(f func(*bbolt.Tx) error) error {
	id := rand.Uint64()
	err := j.settle(id, j.end, f)
	if err == nil {
		j.id = id
	}
	return err
}

func (j *Journal) settle(id, end uint64, f func(*bbolt.Tx) error) error {
	err := j.db.Update(func(tx *bbolt.Tx) error {
		if err := f(tx); err != nil {
			return err
		}
		b, err := tx.CreateBucketIfNotExists(journalBucket)
		if err != nil {
			return err
		}
		return b.Put(settledKey, binary.BigEndian.AppendUint64(binary.BigEndian.AppendUint64(nil, id), end))
	})
	if err == nil {
		j.settled.Store(end)
	}
	return err
}

// Close closes the journal's file, and not the bbolt file.
func (j *Journal) Close() error { return j.f.Close() }
