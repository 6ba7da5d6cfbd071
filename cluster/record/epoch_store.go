package record

import (
	"bytes"
	"fmt"

	bolt "go.etcd.io/bbolt"

	"hivemesh/alerts"
	"hivemesh/cluster/wire"
)

var (
	bucketMeta    = []byte("meta")     // keyEpoch → signed statement of the epoch
	bucketDropped = []byte("returned") // event id → envelope, of dropped entries until they are pending again
	keyEpoch      = []byte("era")
)

// Epoch returns the signed statement of the stored epoch; nil in the first.
func (s *store) Epoch() (raw []byte, err error) {
	err = s.db.View(func(tx *bolt.Tx) error {
		raw = bytes.Clone(tx.Bucket(bucketMeta).Get(keyEpoch))
		return nil
	})
	return raw, err
}

// AdoptEpoch changes the epoch in one transaction: it drops entries beyond keep, appends add, and stores the events
// of dropped entries and those in unconfirmed until they are requeued.
func (s *store) AdoptEpoch(raw []byte, keep uint64, add []Raw, unconfirmed []alerts.Event) error {
	return s.updateExclusive(func(tx *bolt.Tx) error {
		back := tx.Bucket(bucketDropped)
		for _, e := range unconfirmed {
			if err := back.Put(e.ID[:], e.Raw); err != nil {
				return err
			}
		}
		if err := deleteBeyond(tx.Bucket(bucketEntries), keep, back); err != nil {
			return err
		}
		if err := putEntries(tx, add); err != nil {
			return err
		}
		if len(raw) == 0 {
			return tx.Bucket(bucketMeta).Delete(keyEpoch)
		}
		return tx.Bucket(bucketMeta).Put(keyEpoch, raw)
	})
}

// deleteBeyond deletes the entries beyond keep and puts their events into back.
func deleteBeyond(entries *bolt.Bucket, keep uint64, back *bolt.Bucket) error {
	c := entries.Cursor()
	// Deleting under a cursor may skip a neighbour: seek again each time.
	for k, v := c.Seek(key(keep + 1)); k != nil; k, v = c.Seek(key(keep + 1)) {
		r, err := decodeRaw(k, v)
		if err != nil {
			return err
		}
		e, err := wire.DecodeEntry(r.Bytes)
		if err != nil {
			return fmt.Errorf("drop entry %d: %w", r.Index, err)
		}
		if err := back.Put(e.Event.ID[:], e.Event.Raw); err != nil {
			return err
		}
		if err := c.Delete(); err != nil {
			return err
		}
	}
	return nil
}

// DroppedEvents returns the events of dropped entries that are not requeued yet.
func (s *store) DroppedEvents() (out []alerts.Event, err error) {
	err = s.db.View(func(tx *bolt.Tx) error {
		return tx.Bucket(bucketDropped).ForEach(func(_, raw []byte) error {
			e, err := wire.DecodeEvent(bytes.Clone(raw))
			if err == nil {
				out = append(out, e)
			}
			return err
		})
	})
	return out, err
}

// ForgetDropped deletes events that were requeued.
func (s *store) ForgetDropped(events []alerts.Event) error {
	return s.db.Update(func(tx *bolt.Tx) error {
		for _, e := range events {
			if err := tx.Bucket(bucketDropped).Delete(e.ID[:]); err != nil {
				return err
			}
		}
		return nil
	})
}
