package node

import (
	"bytes"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"time"

	"go.uber.org/zap"
	"golang.org/x/sync/errgroup"

	"hivemesh/alerts"
	"hivemesh/cluster"
	"hivemesh/cluster/documents"
	"hivemesh/cluster/pending"
	"hivemesh/cluster/record"
	"hivemesh/cluster/trust"
	"hivemesh/cluster/wire"
	"hivemesh/node/api"
	"hivemesh/node/web"
)

// Paths of the cluster's data in a station's directory.
const (
	cellsDir    = "cells"
	pendingFile = "pending.db"
)

// Snapshot writes a snapshot of all data of this running station.
func (n *Node) Snapshot(to io.Writer) error {
	h, err := tablesOf(n.cfg.Dir)
	if err != nil {
		return err
	}
	return n.peer.Snapshot(to, h)
}

func tablesOf(dir string) (h cluster.SnapshotHead, err error) {
	if h.County, err = os.ReadFile(filepath.Join(dir, countyYAML)); err != nil {
		return h, err
	}
	h.Rules, err = os.ReadFile(filepath.Join(dir, rulesYAML))
	return h, err
}

// SnapshotStopped writes a snapshot of the stopped station in dir. The caller must keep other processes out of dir.
func SnapshotStopped(dir string, to io.Writer) (err error) {
	id, err := trust.LoadIdentity(filepath.Join(dir, identityDir))
	if err != nil {
		return fmt.Errorf("no station in %s: %w", dir, err)
	}
	keyring, err := trust.NewKeyring(id.Root, filepath.Join(dir, keyringDir))
	if err != nil {
		return err
	}
	if _, err := keyring.Add(id.Cert.Raw); err != nil {
		return err
	}
	h, err := tablesOf(dir)
	if err != nil {
		return err
	}
	h.Certs, h.Revocations = keyring.Certs(), keyring.SignedRevocations()
	set, err := openStoppedSet(dir, keyring.Check)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, set.Close()) }()
	begun, err := loadFirstCell(dir)
	if err != nil {
		return err
	}
	found, err := os.ReadDir(filepath.Join(dir, cellsDir))
	if err != nil {
		return err
	}
	var cells []cluster.SnapshotSource
	for _, f := range found {
		if !f.IsDir() {
			continue // files about a cell, beside its directory
		}
		cell := alerts.CellID(f.Name())
		kept, e := record.OpenOffline(filepath.Join(dir, cellsDir, f.Name()), cell, zap.NewNop())
		if e != nil {
			return fmt.Errorf("cell %s: %w", cell, e)
		}
		defer func() { err = errors.Join(err, kept.Close()) }()
		s := cluster.SnapshotSource{Cell: cell, Pending: set.List(cell), Copy: kept.Copy(), Pages: kept.Pages}
		if cell == id.Cell {
			s.Founders = begun.Founders
		}
		cells = append(cells, s)
	}
	texts := documents.OpenAttachments(nil, dir, zap.NewNop())
	defer func() { err = errors.Join(err, texts.Close()) }()
	return cluster.WriteSnapshot(to, id, h, cells, dir, texts)
}

// openStoppedSet opens the pending set of a stopped station. Files that it creates belong to the station, too.
func openStoppedSet(dir string, decode func([]byte) (alerts.Event, error)) (*pending.Set, error) {
	path := filepath.Join(dir, pendingFile)
	set, err := pending.OpenSet(nil, path, decode, zap.NewNop())
	if err == nil {
		_ = giveTo(dir, path, path+pending.JournalSuffix) // a disk that takes no writes has no new files
	}
	return set, err
}

// SnapshotReport describes the content of a snapshot.
type SnapshotReport struct {
	County string               `json:"county"`
	By     alerts.StationID     `json:"by"`
	At     time.Time            `json:"at"`    // clock of the station that made it
	Known  int                  `json:"known"` // number of station certificates
	Cells  []SnapshotCellReport `json:"cells"`
	Lacks  []alerts.CellID      `json:"lacks"` // cells that the station did not follow

	Documents   int `json:"documents"`   // register documents
	Attachments int `json:"attachments"` // documents with what people wrote of incidents
	Erasures    int `json:"erasures"`    // orders to erase that the record has

	Later []api.ErasureView `json:"later,omitempty"` // those that were given after it was made, of the list that came with it
}

// SnapshotCellReport describes one cell in a snapshot.
type SnapshotCellReport struct {
	Cell      alerts.CellID `json:"cell"`
	Epoch     uint64        `json:"epoch"`
	Entries   uint64        `json:"entries"` // as the snapshot claims
	Read      uint64        `json:"read"`    // readable entries with a correct running hash
	Chain     alerts.Hash   `json:"chain"`
	Incidents int           `json:"incidents"`
	Pending   int           `json:"pending"`
	Checked   bool          `json:"checked"` // all entries were verified
}

// InspectSnapshot verifies a snapshot without storing anything. If it returns an error, the report covers only what
// was readable and is not to be trusted. Of the orders to erase in erased it tells those that the snapshot lacks.
func InspectSnapshot(from io.Reader, erased ...web.ErasureView) (SnapshotReport, error) {
	i := inspector{check: map[int]*record.CopyChecker{}, erased: erased}
	err := cluster.ReadSnapshot(from, &i)
	for k := range i.report.Cells {
		if end := i.end(k); err == nil {
			err = end
		}
	}
	i.report.Later = i.erased
	return i.report, err
}

type inspector struct {
	erased []api.ErasureView // those that no record read so far has
	report SnapshotReport
	check  map[int]*record.CopyChecker
}

func (i *inspector) Head(h cluster.SnapshotHead) error {
	keyring, err := h.Keyring()
	if err != nil {
		return err
	}
	i.report = SnapshotReport{County: keyring.County(), By: h.By, At: time.UnixMilli(h.At), Known: len(h.Certs)}
	for k, c := range h.Cells {
		check, err := record.NewCopyChecker(c.Copy())
		if err != nil {
			return err
		}
		i.check[k] = check
		i.report.Cells = append(i.report.Cells, SnapshotCellReport{Cell: c.Cell, Epoch: check.Epoch(), Entries: c.Index, Chain: c.Chain})
	}
	return nil
}

func (i *inspector) Page(cell int, entries [][]byte) error { return i.check[cell].Page(entries) }

func (i *inspector) Pending(cell int, _ alerts.Event) error {
	i.report.Cells[cell].Pending++
	return nil
}

func (i *inspector) Document([]byte) error {
	i.report.Documents++
	return nil
}

func (i *inspector) Attachment([]byte) error {
	i.report.Attachments++
	return nil
}

func (i *inspector) end(cell int) error {
	r, check := &i.report.Cells[cell], i.check[cell]
	r.Read = r.Entries - check.Remaining()
	check.Read(func(s *alerts.State) {
		r.Incidents = len(s.IDs())
		if d := s.Directory(); d != nil {
			i.report.Erasures += len(d.Erasures())
			i.erased = laterErasures(i.erased, d)
			i.report.Lacks = i.lacks(d)
		}
	})
	err := check.Finish()
	r.Checked = err == nil
	return err
}

// laterErasures returns the orders that a directory does not have.
func laterErasures(list []api.ErasureView, d *alerts.Directory) []api.ErasureView {
	orders := d.Erasures()
	return slices.DeleteFunc(slices.Clone(list), func(e api.ErasureView) bool {
		return slices.ContainsFunc(orders, func(o alerts.Erasure) bool {
			return o.Of == e.Incident && o.Ref.At.Truncate(time.Second).Equal(time.Time(e.At).Truncate(time.Second))
		})
	})
}

// lacks returns the cells in use by the directory that are not in the snapshot.
func (i *inspector) lacks(d *alerts.Directory) (out []alerts.CellID) {
	for _, e := range d.Cells {
		inside := slices.ContainsFunc(i.report.Cells, func(c SnapshotCellReport) bool { return c.Cell == e.ID })
		if d.CurrentCell(e.ID) == e.ID && !inside {
			out = append(out, e.ID)
		}
	}
	return out
}

// ErrNotFresh is returned when restoring into a station that has records.
var ErrNotFresh = errors.New("the station has records already")

// RestoreSnapshot restores the records of a snapshot into the station in dir, which has not run yet. Each record
// continues in a new epoch. The station must belong to the same county. The caller must keep other processes out of
// dir. Texts that were erased after the snapshot was made, according to erased, are left out.
func RestoreSnapshot(from io.Reader, dir string, erased ...web.ErasureView) (SnapshotReport, error) {
	id, err := trust.LoadIdentity(filepath.Join(dir, identityDir))
	if err != nil {
		return SnapshotReport{}, fmt.Errorf("no station in %s (make one with hive init, beside the county's restored authority, or with hive join): %w", dir, err)
	}
	for _, name := range []string{cellsDir, pendingFile} {
		if _, err := os.Stat(filepath.Join(dir, name)); !errors.Is(err, fs.ErrNotExist) {
			return SnapshotReport{}, fmt.Errorf("%s: %w: %s is there; restore into one that has not run", dir, ErrNotFresh, name)
		}
	}
	root, err := trust.OpenAuthority(filepath.Join(dir, authorityDir))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return SnapshotReport{}, err
	}
	tmp, err := os.MkdirTemp(dir, "restoring-")
	if err != nil {
		return SnapshotReport{}, err
	}
	r := &restorer{id: id, root: root, dir: tmp, erased: erased}
	err = cluster.ReadSnapshot(from, r)
	err = errors.Join(err, r.close(err == nil))
	if err == nil {
		err = r.install(dir)
	}
	return r.report, errors.Join(err, os.RemoveAll(tmp))
}

// restorer is a cluster.SnapshotReader that stores what it reads in a temporary directory.
type restorer struct {
	id     *trust.Identity
	root   *trust.Authority // nil if the authority is not here
	dir    string
	head   cluster.SnapshotHead
	report SnapshotReport
	cells  []*record.Restorer
	set    *pending.Set

	erased   []api.ErasureView // as given; report.Later has those that count
	texts    *documents.Attachments
	mayHold  bool           // the texts in the snapshot are for stations of this kind
	textPuts errgroup.Group // writes under way, which share transactions
}

func (r *restorer) Head(h cluster.SnapshotHead) error {
	if string(h.Root) != string(r.id.Root.Raw) {
		return errors.New("the snapshot is of a county with another authority than the station's")
	}
	keyring, err := h.Keyring()
	if err != nil {
		return err
	}
	if der, known := keyring.Cert(r.id.Station); known {
		if old, err := x509.ParseCertificate(der); err != nil || !bytes.Equal(old.RawSubjectPublicKeyInfo, r.id.Cert.RawSubjectPublicKeyInfo) {
			return fmt.Errorf("%s was a station before, and its key was lost with its disk: make this one in another directory under an id that nobody had, such as %s-2, "+
				"with hive authority restore and hive init", r.id.Station, r.id.Station)
		}
	}
	r.head = h
	r.report = SnapshotReport{County: keyring.County(), By: h.By, At: time.UnixMilli(h.At), Known: len(h.Certs)}
	if r.set, err = pending.OpenSet(nil, filepath.Join(r.dir, pendingFile), keyring.Check, zap.NewNop()); err != nil {
		return err
	}
	kind, _ := keyring.Kind(h.By)
	r.mayHold = r.id.Kind.Trusted() || !kind.Trusted()
	r.texts = documents.OpenAttachments(nil, r.dir, zap.NewNop())
	r.textPuts.SetLimit(parallelPuts)
	for _, c := range h.Cells {
		if name := string(c.Cell); !filepath.IsLocal(name) || filepath.Base(name) != name {
			return fmt.Errorf("cell %q: not a valid directory name", c.Cell)
		}
		dir := filepath.Join(r.dir, cellsDir, string(c.Cell))
		if err := os.MkdirAll(dir, 0o700); err != nil {
			return err
		}
		rec, err := record.NewRestorer(dir, c.Copy(), r.id, r.root, zap.NewNop())
		if err != nil {
			return err
		}
		r.cells = append(r.cells, rec)
		r.report.Cells = append(r.report.Cells, SnapshotCellReport{Cell: c.Cell, Entries: c.Index, Chain: c.Chain})
	}
	return nil
}

func (r *restorer) Page(cell int, entries [][]byte) error {
	r.report.Cells[cell].Read += uint64(len(entries))
	return r.cells[cell].Page(entries)
}

func (r *restorer) Pending(cell int, e alerts.Event) error {
	r.report.Cells[cell].Pending++
	kept, _ := r.set.Put(e)
	return <-kept
}

func (r *restorer) Document(doc []byte) error {
	r.report.Documents++
	return documents.AddRegister(r.dir, doc)
}

// parallelPuts is how many attachments wait for one transaction.
const parallelPuts = 256

func (r *restorer) Attachment(doc []byte) error {
	var w alerts.Attachment
	if err := wire.Tolerant.Unmarshal(doc, &w); err != nil {
		return fmt.Errorf("%w: an attachment: %w", cluster.ErrSnapshot, err)
	}
	r.findLater() // the records come before the attachments
	erased := slices.ContainsFunc(r.report.Later, func(e api.ErasureView) bool { return e.Incident == w.Incident })
	if erased || !r.mayHold || w.Photo != nil { // photos are in no snapshot
		return nil
	}
	r.report.Attachments++
	r.textPuts.Go(func() error {
		_, err := r.texts.Put(string(w.Incident), doc)
		return err
	})
	return nil
}

// findLater finds which of the orders in erased the records lack.
func (r *restorer) findLater() {
	if len(r.erased) == 0 {
		return
	}
	r.report.Later, r.erased = r.erased, nil
	for _, c := range r.cells {
		c.Read(func(s *alerts.State) { r.report.Later = laterErasures(r.report.Later, s.Directory()) })
	}
}

// close closes the stores. complete says that the whole snapshot was read and verified.
func (r *restorer) close(whole bool) (err error) {
	r.findLater()
	for k, c := range r.cells {
		if !whole {
			err = errors.Join(err, c.Close())
			continue
		}
		epoch, e := c.Finish()
		r.report.Cells[k].Epoch, r.report.Cells[k].Checked = epoch, e == nil
		c.Read(func(s *alerts.State) {
			r.report.Cells[k].Incidents = len(s.IDs())
			r.report.Erasures += len(s.Directory().Erasures())
		})
		err = errors.Join(err, e)
	}
	if r.set != nil {
		err = errors.Join(err, r.set.Close())
	}
	if r.texts != nil {
		err = errors.Join(err, r.textPuts.Wait(), r.texts.Close())
	}
	return err
}

// install moves the restored data into place, the records last: with them the station counts as used.
func (r *restorer) install(dir string) error {
	keyring, err := trust.NewKeyring(r.id.Root, filepath.Join(dir, keyringDir))
	if err != nil {
		return err
	}
	for _, der := range r.head.Certs {
		if _, err := keyring.Add(der); err != nil {
			return err
		}
	}
	for _, notice := range r.head.Revocations {
		if _, err := keyring.ApplyRevocation(notice); err != nil {
			return fmt.Errorf("revocation: %w", err)
		}
	}
	for name, b := range map[string][]byte{countyYAML: r.head.County, rulesYAML: r.head.Rules} {
		if err := os.WriteFile(filepath.Join(dir, name), b, 0o600); err != nil {
			return err
		}
	}
	if err := documents.EachRegister(r.dir, func(doc []byte) error { return documents.AddRegister(dir, doc) }); err != nil {
		return fmt.Errorf("registers: %w", err)
	}
	for _, name := range []string{documents.AttachmentsFile, pendingFile + pending.JournalSuffix, pendingFile, cellsDir} {
		if err := os.Rename(filepath.Join(r.dir, name), filepath.Join(dir, name)); err != nil {
			return err
		}
	}
	return nil
}
