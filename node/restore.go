package node

import (
	"bytes"
	"context"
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
	"hivemesh/node/internal/county/people"
	"hivemesh/node/internal/fleet/backup"
	"hivemesh/node/internal/host/config"
	"hivemesh/node/internal/incident/submit"
	"hivemesh/node/internal/notify/warning"
	"hivemesh/node/web"
)

// ErrNotFresh is returned when restoring into a station that has records.
var ErrNotFresh = alerts.Mistakef("这个站点已经有记录了", "the station has records already")

// RestoreSnapshot restores the records of a snapshot into the station in dir, which has not run yet. Each record
// continues in a new epoch. The station must belong to the same county. The caller must keep other processes out of
// dir. Texts that were erased after the snapshot was made, according to erased, are left out.
func RestoreSnapshot(from io.Reader, dir string, erased ...web.ErasureView) (SnapshotReport, error) {
	return (&restorer{erased: erased}).restore(from, dir)
}

// RestoreBackup restores a station from its backups, under its old id; see Restore. The caller must keep other processes
// out of the directory.
func RestoreBackup(ctx context.Context, r Restore) (Restored, error) {
	var report SnapshotReport
	out, err := r.Run(ctx, func(from io.Reader, dir string, orders []alerts.Event) (map[alerts.Hash]bool, error) {
		if dir == "" {
			return nil, checkSnapshot(from)
		}
		s := &restorer{follows: !r.OthersGone, orders: backup.NewErasures(orders), withPhotos: true}
		_, err := os.Stat(filepath.Join(dir, people.RestoredFile))
		s.hasRegisters = err == nil
		_, err = s.restore(from, dir)
		report = s.report
		return s.orders.Photos(), err
	})
	out.Held, out.HeldWarnings = report.Held, report.HeldWarnings
	return out, err
}

func (r *restorer) restore(from io.Reader, dir string) (SnapshotReport, error) {
	id, err := trust.LoadIdentity(filepath.Join(dir, config.IdentityDir))
	if err != nil {
		return SnapshotReport{}, alerts.Mistakef("%s 里没有站点（请先恢复根密钥再运行 hive init，或用 hive join 创建）：%v",
			"no station in %s (make one with hive init, beside the county's restored authority, or with hive join): %v", dir, err)
	}
	for _, name := range []string{config.CellsDir, config.PendingFile} {
		if _, err := os.Stat(filepath.Join(dir, name)); !errors.Is(err, fs.ErrNotExist) {
			return SnapshotReport{}, alerts.Mistakef("%s：%v（已有 %s）。只能恢复到从未运行过的站点",
				"%s: %v: %s exists; restore into a station that has never run", dir, ErrNotFresh, name)
		}
	}
	root, err := trust.OpenAuthority(filepath.Join(dir, config.AuthorityDir))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return SnapshotReport{}, err
	}
	tmp, err := os.MkdirTemp(dir, "restoring-")
	if err != nil {
		return SnapshotReport{}, err
	}
	r.id, r.root, r.dir = id, root, tmp
	if err = cluster.ReadSnapshot(from, r); err == nil && r.orders != nil {
		err = r.repeatOrders(dir)
	}
	if err == nil && !r.follows {
		err = r.holdOpen()
	}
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

	// Of a backup.
	follows      bool             // the records stay in their epochs
	withPhotos   bool             // the photos come with the snapshot
	hasRegisters bool             // later registers are in place: the snapshot's may have erased names
	orders       *backup.Erasures // what the folder says was erased
	widened      bool             // findLater has gone through orders

	erased   []api.ErasureView // as given; report.Later has those that count
	texts    *documents.Attachments
	mayHold  bool           // the texts in the snapshot are for stations of this kind
	textPuts errgroup.Group // writes under way, which share transactions
}

func (r *restorer) Head(h cluster.SnapshotHead) error {
	if string(h.Root) != string(r.id.Root.Raw) {
		return alerts.Mistakef("这份快照属于另一个县，根密钥与本站的不同", "the snapshot belongs to a county with another authority than this station's")
	}
	keyring, err := h.Keyring()
	if err != nil {
		return err
	}
	if der, known := keyring.Cert(r.id.Station); known {
		if old, err := x509.ParseCertificate(der); err != nil || !bytes.Equal(old.RawSubjectPublicKeyInfo, r.id.Cert.RawSubjectPublicKeyInfo) {
			return alerts.Mistakef("%s 是以前用过的站点，它的密钥已随硬盘丢失。请用 hive authority restore 和 hive init 在另一个目录创建本站，并换一个没用过的编号，如 %s-2",
				"%s was a station before, and its key was lost with its disk: create this station in another directory under an unused id, such as %s-2, "+
					"with hive authority restore and hive init", r.id.Station, r.id.Station)
		}
	}
	r.head = h
	r.report = SnapshotReport{County: keyring.County(), By: h.By, At: time.UnixMilli(h.At), Known: len(h.Certs)}
	if r.set, err = pending.OpenSet(nil, filepath.Join(r.dir, config.PendingFile), keyring.Check, zap.NewNop()); err != nil {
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
		dir := filepath.Join(r.dir, config.CellsDir, string(c.Cell))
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
	if r.hasRegisters {
		return nil
	}
	r.report.Documents++
	return documents.AddRegister(r.dir, doc)
}

func (r *restorer) Attachment(doc []byte) error {
	var w alerts.Attachment
	if err := wire.Tolerant.Unmarshal(doc, &w); err != nil {
		return fmt.Errorf("%w: an attachment: %w", cluster.ErrSnapshot, err)
	}
	r.findLater() // the records come before the attachments
	erased := slices.ContainsFunc(r.report.Later, func(e api.ErasureView) bool { return e.Incident == w.Incident })
	if erased || !r.mayHold || w.Photo != nil && !r.withPhotos || r.orders.Erase(doc, &w) {
		return nil
	}
	r.report.Attachments++
	r.textPuts.Go(func() error {
		_, err := r.texts.Put(string(w.Incident), doc)
		return err
	})
	return nil
}

// repeatOrders makes the orders to erase that the records lack pending, so that they are recorded again where no station is
// left that has them. One that the keyring in dir cannot check has done its work on the texts all the same.
func (r *restorer) repeatOrders(dir string) error {
	keyring, err := trust.NewKeyring(r.id.Root, filepath.Join(dir, config.KeyringDir))
	if err != nil {
		return err
	}
	for _, e := range r.orders.Orders {
		if _, err := keyring.Check(e.Raw); r.recorded(e) || err != nil {
			continue
		}
		kept, _ := r.set.Put(e)
		if err := <-kept; err != nil {
			return err
		}
	}
	return nil
}

// holdOpen keeps what was open in the snapshot from calling anybody, and reports it. Only a post or centre can.
func (r *restorer) holdOpen() error {
	if !r.id.Kind.Trusted() {
		return nil
	}
	rules, err := config.ParseRules(r.head.Rules, true)
	if err != nil {
		return alerts.Mistakef("快照里的规则有误：%v", "the rules in the snapshot: %v", err)
	}
	listed := map[alerts.IncidentID]bool{} // two cells have one that migrates
	for _, c := range r.cells {
		var held []*alerts.Incident
		c.Read(func(s *alerts.State) {
			marks := warning.HoldMarks(s, r.set.List(s.Cell), time.Now())
			r.report.HeldWarnings += len(marks)
			held, err = submit.HoldRestored(r.id, rules, s, r.set, marks)
		})
		if err != nil {
			return err
		}
		for _, i := range held {
			if !listed[i.ID] {
				listed[i.ID], r.report.Held = true, append(r.report.Held, backup.NewHeld(rules, i))
			}
		}
	}
	slices.SortStableFunc(r.report.Held, func(a, b HeldIncident) int { return a.RaisedAt.Compare(b.RaisedAt) })
	return nil
}

// recorded reports whether one of the restored records has an event.
func (r *restorer) recorded(e alerts.Event) (has bool) {
	for _, c := range r.cells {
		c.Read(func(s *alerts.State) { has = has || s.Has(e.Incident, e.ID) })
	}
	return has
}

// findLater finds, once, which of the orders to erase the records lack.
func (r *restorer) findLater() {
	if r.orders != nil && !r.widened {
		r.widened = true
		for _, e := range r.orders.Orders {
			if !r.recorded(e) {
				r.orders.Widen(e)
			}
		}
	}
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
		finish := c.Finish
		if r.follows {
			finish = c.FinishFollowing
		}
		epoch, e := finish()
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
	keyring, err := trust.NewKeyring(r.id.Root, filepath.Join(dir, config.KeyringDir))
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
	for name, b := range map[string][]byte{config.CountyFile: r.head.County, config.RulesFile: r.head.Rules} {
		if err := os.WriteFile(filepath.Join(dir, name), b, 0o600); err != nil {
			return err
		}
	}
	if err := documents.EachRegister(r.dir, func(doc []byte) error { return documents.AddRegister(dir, doc) }); err != nil {
		return fmt.Errorf("registers: %w", err)
	}
	for _, name := range []string{documents.AttachmentsJournal, documents.AttachmentsFile, config.PendingFile + pending.JournalSuffix, config.PendingFile, config.CellsDir} {
		if err := os.Rename(filepath.Join(r.dir, name), filepath.Join(dir, name)); err != nil {
			return err
		}
	}
	return nil
}

// parallelPuts is how many attachments wait for one transaction.
const parallelPuts = 256
