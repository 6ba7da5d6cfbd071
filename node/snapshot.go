package node

import (
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"slices"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster"
	"hivemesh/cluster/documents"
	"hivemesh/cluster/pending"
	"hivemesh/cluster/record"
	"hivemesh/cluster/trust"
	"hivemesh/node/api"
	"hivemesh/node/internal/fleet/backup"
	"hivemesh/node/internal/host/config"
	"hivemesh/node/web"
)

// Snapshot writes a snapshot of all data of this running station, except the descriptions of alarms that have ended.
func (n *Node) Snapshot(to io.Writer) error {
	h, err := tablesOf(n.cfg.Dir)
	if err != nil {
		return err
	}
	return n.peer.SnapshotWithout(to, h, n.attachments.KeptAside())
}

// newBackups makes the room that writes snapshots and files to the backup folder.
func (n *Node) newBackups(env Environment) {
	n.backups = backup.New(backup.Config{
		Station: n.cfg, Self: n.identity.Who, Root: n.identity.Root, HasAuthority: n.authority != nil, Peer: n.peer,
		Snapshot: n.Snapshot, Check: checkSnapshot, Missing: n.attachments.Missing, LeftOut: n.attachments.KeptAside, Monitor: n.monitor,
		People: n.people.Latest, RepeatPeople: func(ctx context.Context) (bool, error) { return n.people.Repeat(ctx, n.door) },
		ReleaseKey: env.Box.KeyFile,
	})
}

func checkSnapshot(from io.Reader) error {
	_, err := InspectSnapshot(from)
	return err
}

// BackupRequest asks a running station for a backup.
type BackupRequest struct {
	Settings *Backup `json:"settings,omitempty"` // to use from now on; nil: those in force
}

// BackUp writes a backup to the station's backup folder, and checks it.
func (n *Node) BackUp(ctx context.Context, r BackupRequest) (BackupResult, error) {
	if r.Settings != nil {
		if err := r.Settings.Check(n.cfg.Dir); err != nil {
			return BackupResult{}, err
		}
		n.backups.Use(*r.Settings)
	}
	return n.backups.BackUp(ctx)
}

func tablesOf(dir string) (h cluster.SnapshotHead, err error) {
	if h.County, err = os.ReadFile(filepath.Join(dir, config.CountyFile)); err != nil {
		return h, err
	}
	h.Rules, err = os.ReadFile(filepath.Join(dir, config.RulesFile))
	return h, err
}

// SnapshotStopped writes a snapshot of the stopped station in dir. The caller must keep other processes out of dir.
func SnapshotStopped(dir string, to io.Writer) (err error) {
	id, err := trust.LoadIdentity(filepath.Join(dir, config.IdentityDir))
	if err != nil {
		return alerts.Mistakef("%s 里没有站点：%v", "no station in %s: %v", dir, err)
	}
	keyring, err := trust.NewKeyring(id.Root, filepath.Join(dir, config.KeyringDir))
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
	begun, err := config.LoadFirstCell(dir)
	if err != nil {
		return err
	}
	found, err := os.ReadDir(filepath.Join(dir, config.CellsDir))
	if err != nil {
		return err
	}
	var cells []cluster.SnapshotSource
	for _, f := range found {
		if !f.IsDir() {
			continue // files about a cell, beside its directory
		}
		cell := alerts.CellID(f.Name())
		kept, e := record.OpenOffline(filepath.Join(dir, config.CellsDir, f.Name()), cell, zap.NewNop())
		if e != nil {
			return alerts.Mistakef("片区 %s：%v", "cell %s: %v", cell, e)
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
	_ = config.GiveTo(dir, filepath.Join(dir, documents.AttachmentsFile), filepath.Join(dir, documents.AttachmentsJournal)) // as in openStoppedSet
	return cluster.WriteSnapshot(to, id, h, cells, dir, texts)
}

// openStoppedSet opens the pending set of a stopped station. Files that it creates belong to the station, too.
func openStoppedSet(dir string, decode func([]byte) (alerts.Event, error)) (*pending.Set, error) {
	path := filepath.Join(dir, config.PendingFile)
	set, err := pending.OpenSet(nil, path, decode, zap.NewNop())
	if err == nil {
		_ = config.GiveTo(dir, path, path+pending.JournalSuffix) // a disk that takes no writes has no new files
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

	Later        []api.ErasureView `json:"later,omitempty"` // those that were given after it was made, of the list that came with it
	Held         []HeldIncident    `json:"held,omitempty"`  // after a restore: what waits for a dispatcher
	HeldWarnings int               `json:"held_warnings,omitempty"`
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
