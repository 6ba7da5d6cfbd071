package backup

import (
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"filippo.io/age"
	"github.com/goccy/go-yaml"

	"hivemesh/alerts"
	"hivemesh/cluster/documents"
	"hivemesh/node/internal/county/people"
	"hivemesh/node/internal/host/config"
	"hivemesh/node/release"
)

// Result is a backup that was written and checked.
type Result struct {
	Folder  string  `json:"folder"`
	File    File    `json:"file"`
	Photos  int     `json:"photos"` // and voice messages
	Missing Missing `json:"missing"`
}

// target is where backups go by one version of the config.
type target struct {
	folder
	station    config.Station
	recipients []age.Recipient
}

// manifest describes the station as it is now.
func (n *Nightly) manifest(number int) Manifest {
	m := Manifest{
		Version: manifestVersion, County: n.cfg.Self.County, Station: n.cfg.Self.Station, Number: number, At: n.cfg.Peer.Now(),
		Voters: map[alerts.CellID][]alerts.StationID{}, Settings: n.current().station.Backup,
	}
	if key, err := release.ReadKey(n.cfg.ReleaseKey); err == nil { // without a usable one, upgrades are off
		m.ReleaseKey = key.String()
	}
	for _, cell := range n.cfg.Peer.Cells() {
		s, _ := n.cfg.Peer.Status(cell)
		m.Voters[cell] = s.Voters
	}
	return m
}

func (n *Nightly) missing() (m Missing) {
	m.Texts, m.Photos = n.cfg.Missing()
	if d := n.cfg.Peer.Directory(); d != nil {
		here := n.cfg.Peer.Cells()
		for _, e := range d.Cells {
			if d.CurrentCell(e.ID) == e.ID && !slices.Contains(here, e.ID) {
				m.Cells = append(m.Cells, e.ID)
			}
		}
	}
	return m
}

// writeBackup writes and checks the next backup, and then deletes the surplus.
func (n *Nightly) writeBackup(ctx context.Context, t target) (Result, error) {
	list, err := t.list()
	if err != nil {
		return Result{}, err
	}
	t.removePartial(backupName.MatchString)
	// Photos are listed before the snapshot is made, which then says to which incident each belongs.
	photos, err := find(t.station.Dir, mediaDir)
	if err != nil {
		return Result{}, err
	}
	photos = n.withoutLeftOut(photos)
	m := n.manifest(newest(list).Number + 1)
	m.Photos, m.Missing, m.Copies = len(photos), n.missing(), copiesOf(t.station)
	for _, o := range n.cfg.Peer.Directory().Erasures() {
		m.Erasures = append(m.Erasures, o.Ref.Event)
	}
	err = t.seal(ctx, t.backupName(m.Number, m.At), t.recipients,
		func(w io.Writer) error { return n.pack(w, t.station, m, photos) },
		func(r io.Reader) error {
			u, _, err := newUnpacker(r)
			if err != nil {
				return err
			}
			return u.all(skip, n.cfg.Check)
		})
	if err != nil {
		return Result{}, err
	}
	if list, err = t.list(); err != nil {
		return Result{}, err
	}
	for _, f := range n.toDelete(surplus(list, t.station.Backup.Kept())) {
		n.rotated = time.Now()
		err = errors.Join(err, os.Remove(filepath.Join(t.dir, f.Name)))
	}
	return Result{Folder: t.dir, File: newest(list), Photos: m.Photos, Missing: m.Missing}, err
}

// toDelete returns those of the surplus backups that go now. Each confirmed date counts as a day, so while expiry is paused only
// the oldest goes, once a day. To keep them all would fill the disk, and cost the new ones.
func (n *Nightly) toDelete(surplus []File) []File {
	switch {
	case len(surplus) == 0 || n.cfg.Peer.ExpiryPause() == 0:
		return surplus
	case time.Since(n.rotated) < rotateEvery:
		return nil
	}
	return surplus[len(surplus)-1:]
}

func (n *Nightly) pack(to io.Writer, station config.Station, m Manifest, photos []string) error {
	files, err := find(station.Dir, slices.Concat(keyFiles, otherFiles)...)
	if err != nil {
		return err
	}
	settings, err := yaml.Marshal(station)
	if err != nil {
		return err
	}
	p, err := newPacker(to, m)
	if err != nil {
		return err
	}
	for _, step := range []func() error{
		func() error { return p.bytes(config.StationFile, settings) },
		func() error { return p.files(station.Dir, files) },
		func() error { return p.copies(m.Copies) },
		func() error { return p.snapshot(n.cfg.Snapshot) },
		func() error { return p.files(station.Dir, photos) },
	} {
		if err := step(); err != nil {
			return err
		}
	}
	return p.w.Close()
}

// written is what the small files in the folder hold, as far as this process wrote them. All are written again after
// each backup and each change of the settings, which mends a damaged one and covers a new key.
type written struct {
	after    string // the settings and the newest backup
	erasures map[alerts.Hash]bool
	keys     [sha256.Size]byte
	rest     string // of the manifest
	people   []byte
}

// writeChanges brings the small files up to date. last is the newest backup.
func (n *Nightly) writeChanges(ctx context.Context, t target, last File) error {
	n.changesMu.Lock()
	defer n.changesMu.Unlock()
	if after := fmt.Sprint(t.station.Backup, last.Name); n.written.after != after {
		n.written = written{after: after, erasures: map[alerts.Hash]bool{}}
	}
	return errors.Join(n.writeErasures(ctx, t), n.writeLatest(ctx, t, last.Number))
}

// writeErasures writes each order to erase as the signed event that it is. None is ever deleted: a restored record may
// lack an order that an older backup still needs.
func (n *Nightly) writeErasures(ctx context.Context, t target) error {
	due := map[alerts.Hash]bool{}
	for _, o := range n.cfg.Peer.Directory().Erasures() {
		if !n.written.erasures[o.Ref.Event] {
			due[o.Ref.Event] = true
		}
	}
	if len(due) == 0 {
		return nil
	}
	var orders []alerts.Event
	err := n.cfg.Peer.EntriesNaming(ctx, n.cfg.Peer.HomeCell(), string(alerts.KindTextsErased), func(e alerts.Entry) {
		if due[e.Event.ID] {
			orders = append(orders, e.Event)
		}
	})
	if err != nil {
		return err
	}
	for _, e := range slices.Backward(orders) { // the latest is in no file yet
		err := t.seal(ctx, t.erasureName(e.ID), t.recipients,
			func(w io.Writer) error { _, err := io.Copy(w, bytes.NewReader(e.Raw)); return err },
			func(r io.Reader) error { _, err := readErasure(r); return err })
		if err != nil {
			return err
		}
		n.written.erasures[e.ID] = true
	}
	return nil
}

// writeLatest writes the keyFiles, the people and the voters, if they have changed.
func (n *Nightly) writeLatest(ctx context.Context, t target, number int) error {
	everybody, err := n.cfg.People()
	if err != nil {
		return err
	}
	files, err := find(t.station.Dir, append(slices.Clip(keyFiles), documents.RegistersDir)...)
	if err != nil {
		return err
	}
	m := n.manifest(number)
	keys, rest := fingerprint(t.station.Dir, files), fmt.Sprint(m.Voters, m.ReleaseKey)
	if keys == n.written.keys && rest == n.written.rest && bytes.Equal(everybody, n.written.people) {
		return nil
	}
	err = t.seal(ctx, t.owner+latestSuffix, t.recipients,
		func(w io.Writer) error {
			p, err := newPacker(w, m)
			if err != nil {
				return err
			}
			if err := errors.Join(p.bytes(people.RestoredFile, everybody), p.files(t.station.Dir, files)); err != nil {
				return err
			}
			if now, _ := n.cfg.People(); !bytes.Equal(now, everybody) {
				return errOvertaken
			}
			return p.w.Close()
		},
		func(r io.Reader) error {
			u, _, err := newUnpacker(r)
			if err != nil {
				return err
			}
			return u.files(skip)
		})
	if err == nil {
		n.written.keys, n.written.rest, n.written.people = keys, rest, everybody
	}
	if errors.Is(err, errOvertaken) {
		return nil
	}
	return err
}

// errOvertaken leaves the file to the next look: people changed meanwhile, so a register that it names may be deleted.
var errOvertaken = errors.New("overtaken")

// withoutLeftOut drops the files of the photos that no backup may have.
func (n *Nightly) withoutLeftOut(photos []string) []string {
	if n.cfg.LeftOut == nil {
		return photos
	}
	leftOut := n.cfg.LeftOut()
	return slices.DeleteFunc(photos, func(name string) bool {
		var h alerts.Hash
		hash, _, _ := strings.Cut(filepath.Base(name), ".")
		return h.UnmarshalText([]byte(hash)) == nil && leftOut[h]
	})
}
