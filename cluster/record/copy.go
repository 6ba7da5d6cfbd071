package record

import (
	"errors"
	"fmt"
	"path/filepath"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/disk"
	"hivemesh/cluster/trust"
	"hivemesh/cluster/wire"
)

// Copy is the header of an exported record: where it ends. The entries travel beside it, in pages.
type Copy struct {
	Cell  alerts.CellID
	Epoch []byte // signed statement of the epoch; empty in the first
	Index uint64
	Chain alerts.Hash
}

// ErrCopy says that an exported record does not match its header.
var ErrCopy = errors.New("copy of a record")

// Copy returns the header for an export of the record as it is now.
func (c *Cell) Copy() Copy { return c.fold.copyHeader() }

func (f *fold) copyHeader() Copy {
	f.mu.RLock()
	defer f.mu.RUnlock()
	return Copy{Cell: f.cell, Epoch: f.epoch.raw, Index: f.head.Index, Chain: f.head.Chain}
}

// Pages calls page with the entries up to an index, many at a time.
func (c *Cell) Pages(upto uint64, page func(entries [][]byte) error) error {
	return c.store.pages(upto, page)
}

func (s *store) pages(upto uint64, page func([][]byte) error) error {
	for next := uint64(1); next <= upto; {
		raw, err := s.Read(next, int(min(maxBatchEntries, upto-next+1)), maxSendBytes)
		if err != nil {
			return err
		}
		if len(raw) == 0 {
			return fmt.Errorf("entry %d is not in the store", next)
		}
		list := make([][]byte, len(raw))
		for i, r := range raw {
			list[i] = r.Bytes
		}
		if err := page(list); err != nil {
			return err
		}
		next += uint64(len(raw))
	}
	return nil
}

// OfflineRecord is the record of a stopped station, read from its disk.
type OfflineRecord struct {
	store *store
	fold  *fold
}

// OpenOffline opens the record in dir and folds it, which verifies every running hash.
func OpenOffline(dir string, cell alerts.CellID, log *zap.Logger) (*OfflineRecord, error) {
	s, err := openStore(nil, cell, filepath.Join(dir, "record.db"), log, storeHooks{})
	if err != nil {
		return nil, err
	}
	f, err := newFold(cell, s)
	if err != nil {
		return nil, errors.Join(err, s.Close())
	}
	return &OfflineRecord{s, f}, nil
}

// Copy returns the header for an export.
func (k *OfflineRecord) Copy() Copy { return k.fold.copyHeader() }

// Pages is like Cell.Pages.
func (k *OfflineRecord) Pages(upto uint64, page func(entries [][]byte) error) error {
	return k.store.pages(upto, page)
}

// Close closes the store.
func (k *OfflineRecord) Close() error { return k.store.Close() }

// CopyChecker verifies an exported record page by page without storing it.
type CopyChecker struct {
	header Copy
	fold   *fold
}

// NewCopyChecker starts before the first entry. All errors of a CopyChecker wrap ErrCopy.
func NewCopyChecker(c Copy) (*CopyChecker, error) {
	ep, err := readEpoch(c.Cell, c.Epoch)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrCopy, err)
	}
	k := &CopyChecker{header: c, fold: &fold{cell: c.Cell, epoch: ep, state: alerts.NewState(c.Cell).CompactWith(wire.Packing), head: ep.emptyHead(), changed: make(chan struct{})}}
	return k, nil
}

// Page verifies the entries that follow.
func (k *CopyChecker) Page(list [][]byte) error {
	_, err := k.page(list)
	return err
}

func (k *CopyChecker) page(list [][]byte) ([]alerts.Entry, error) {
	at := k.fold.Head().Index
	if at+uint64(len(list)) > k.header.Index || len(list) == 0 {
		return nil, fmt.Errorf("%w: cell %s behind entry %d: a page of %d where it ends at %d", ErrCopy, k.header.Cell, at, len(list), k.header.Index)
	}
	entries, err := k.fold.decode(list)
	if err != nil {
		return nil, fmt.Errorf("%w: cell %s behind entry %d: %w", ErrCopy, k.header.Cell, at, err)
	}
	_, err = k.fold.apply(entries)
	return entries, err
}

// Remaining returns how many entries are missing to the end.
func (k *CopyChecker) Remaining() uint64 { return k.header.Index - k.fold.Head().Index }

// Epoch returns the number of the record's epoch.
func (k *CopyChecker) Epoch() uint64 { return k.fold.epoch.Number }

// Finish verifies that the record ends where its header says.
func (k *CopyChecker) Finish() error {
	if h := k.fold.Head(); h.Index != k.header.Index || h.Chain != k.header.Chain {
		return fmt.Errorf("%w: cell %s ends at entry %d, chain %s, and not at %d, %s", ErrCopy, k.header.Cell, h.Index, h.Chain.Short(), k.header.Index, k.header.Chain.Short())
	}
	return nil
}

// Read calls f with the folded state.
func (k *CopyChecker) Read(f func(*alerts.State)) { f(k.fold.state) }

// restoredFile marks a restored record until raft has started: the station votes there, even if the cell is not its
// own.
const restoredFile = "restored"

// Restorer writes an exported record into the empty folder of a stopped station. It starts a new epoch with that
// station as the only voter, so that stations with more of the old epoch adopt the new one.
type Restorer struct {
	checker   *CopyChecker
	store     *store
	identity  *trust.Identity
	authority *trust.Authority
	dir       string
}

// NewRestorer creates the record in dir. With root, the county's authority, every station accepts the new epoch;
// without it, only those accept it that would accept one of Cell.Recover.
func NewRestorer(dir string, c Copy, id *trust.Identity, root *trust.Authority, log *zap.Logger) (*Restorer, error) {
	check, err := NewCopyChecker(c)
	if err != nil {
		return nil, err
	}
	s, err := openStore(nil, c.Cell, filepath.Join(dir, "record.db"), log, storeHooks{})
	if err != nil {
		return nil, err
	}
	return &Restorer{check, s, id, root, dir}, nil
}

// Page stores the entries that follow.
func (r *Restorer) Page(list [][]byte) error {
	entries, err := r.checker.page(list)
	if err != nil {
		return err
	}
	return r.store.Append(toRaw(entries, list))
}

// Read calls f with the folded state.
func (r *Restorer) Read(f func(*alerts.State)) { r.checker.Read(f) }

// Finish verifies the end, starts the new epoch and closes the store. All is on disk when it returns.
func (r *Restorer) Finish() (epoch uint64, err error) {
	if err := r.checker.Finish(); err != nil {
		return 0, errors.Join(err, r.store.Close())
	}
	head := r.checker.fold.Head()
	e, err := r.newEpoch(head)
	if err == nil {
		err = r.store.AdoptEpoch(e.raw, head.Index, nil, nil)
	}
	if err == nil {
		err = disk.WriteFile(filepath.Join(r.dir, restoredFile), nil, 0o600)
	}
	return e.Number, errors.Join(err, r.store.Close())
}

// FinishFollowing is Finish for a station that has to follow the others first: the record stays in its epoch.
func (r *Restorer) FinishFollowing() (epoch uint64, err error) {
	if err = r.checker.Finish(); err == nil && len(r.checker.header.Epoch) > 0 {
		err = r.store.AdoptEpoch(r.checker.header.Epoch, r.checker.header.Index, nil, nil)
	}
	return r.checker.Epoch(), errors.Join(err, r.store.Close())
}

// newEpoch signs the epoch that starts after head.
func (r *Restorer) newEpoch(head Head) (epoch, error) {
	s := epochStatement{
		Cell: r.checker.header.Cell, Epoch: r.checker.Epoch() + 1, Index: head.Index, Chain: head.Chain,
		Voters: []alerts.StationID{r.identity.Station}, By: r.identity.Station, ByAuthority: r.authority != nil,
	}
	payload, err := encodeStatement(s)
	if err != nil {
		return epoch{}, err
	}
	if r.authority != nil {
		return assembleEpoch(s.Cell, payload, r.authority.SignBytes(epochSignedBytes(payload)))
	}
	return assembleEpoch(s.Cell, payload, r.identity.SignBytes(epochSignedBytes(payload)))
}

// Close abandons the restore.
func (r *Restorer) Close() error { return r.store.Close() }
