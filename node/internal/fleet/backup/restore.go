package backup

import (
	"archive/tar"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster"
	"hivemesh/cluster/disk"
	"hivemesh/node/internal/host/config"
	"hivemesh/node/release"
)

// stagingDir, in the station's directory, holds a restore until all of it is checked.
const stagingDir = ".restoring"

// Restore says what to restore, and where.
type Restore struct {
	From       string // a backup folder, or one backup in it
	Key        string // a file with private keys of age
	Dir        string // empty; "" to check the backup and write nothing
	OthersGone bool   // no other station is left, so the records go on from the backup
}

// Restored describes the backup that was restored or checked.
type Restored struct {
	File         string           `json:"file"`
	County       string           `json:"county"`
	Station      alerts.StationID `json:"station"`
	At           time.Time        `json:"at"`
	KeysAt       time.Time        `json:"keys_at"`  // up to when admissions, revocations and people are known
	Photos       int              `json:"photos"`   // and voice messages
	Erasures     int              `json:"erasures"` // orders later than the backup
	Missing      Missing          `json:"missing"`
	Held         []Held           `json:"held,omitempty"`          // only with Restore.OthersGone
	Lacks        []alerts.Text    `json:"lacks,omitempty"`         // what the station needs of this machine and does not find
	HeldWarnings int              `json:"held_warnings,omitempty"` // as Held

	// ReleaseKey is the old machine's public release key, if it had one. The station's user wrote it into the backup, and
	// whoever chooses that key runs programs as root: it is for root to compare, and is installed by nothing here.
	ReleaseKey string `json:"release_key,omitempty"`
}

// SnapshotRestorer restores a snapshot into dir, which has the station's keys, or only checks it if dir is "". It leaves
// out what the orders erase, and returns the photos among that.
type SnapshotRestorer func(snapshot io.Reader, dir string, orders []alerts.Event) (erased map[alerts.Hash]bool, err error)

// Run restores a station. After an error the directory is as it was. The caller must keep other processes out of it.
func (r Restore) Run(ctx context.Context, snapshot SnapshotRestorer) (Restored, error) {
	s, err := openSource(ctx, r.From, r.Key)
	if err != nil {
		return Restored{}, err
	}
	u := &unpacking{source: s, snapshot: snapshot}
	if r.Dir == "" {
		return u.run()
	}
	if r.Dir, err = filepath.Abs(r.Dir); err != nil {
		return Restored{}, err
	}
	out, err := r.unpack(u)
	if err != nil {
		return out, err
	}
	out.Lacks = machineLacks(u.station)
	if err := u.resumeBackups(u.station); err != nil {
		out.Lacks = append(out.Lacks, alerts.TextOf(err))
	}
	return out, nil
}

// unpack fills the station's directory, which is root's meanwhile.
func (r Restore) unpack(u *unpacking) (_ Restored, err error) {
	give, handBack, err := config.Seize(r.Dir)
	if err != nil {
		return Restored{}, err
	}
	defer func() { err = errors.Join(err, handBack()) }()
	if err := checkEmpty(r.Dir); err != nil {
		return Restored{}, err
	}
	u.dir = filepath.Join(r.Dir, stagingDir)
	if err := errors.Join(os.RemoveAll(u.dir), os.Mkdir(u.dir, 0o700)); err != nil {
		return Restored{}, err
	}
	defer os.RemoveAll(u.dir)
	out, err := u.run()
	if err == nil && !r.OthersGone {
		err = cluster.MarkRestored(u.dir, u.voters)
	}
	if err == nil {
		u.station, err = moveConfig(u.dir, r.Dir, u.copies, u.settings)
	}
	if err == nil {
		err = install(u.dir, r.Dir, give)
	}
	return out, err
}

// checkEmpty allows the lock of the command, a file system's own directory, and what an interrupted restore left.
func checkEmpty(dir string) error {
	entries, err := os.ReadDir(dir)
	for _, e := range entries {
		if !slices.Contains([]string{"in-use", "lost+found", stagingDir}, e.Name()) {
			return alerts.Mistakef("%s 不是空目录（里面有 %s）。请先把里面的东西移走，或换一个目录", "%s is not empty (it has %s): move its content away, or name another directory", dir, e.Name())
		}
	}
	return err
}

// unpacking is one restore into a staging directory.
type unpacking struct {
	*source
	snapshot SnapshotRestorer
	dir      string // "": nothing is written

	voters   map[alerts.CellID][]alerts.StationID
	copies   map[string]string
	settings config.Backup
	station  config.Station // as restored
	erased   map[alerts.Hash]bool
}

func (u *unpacking) run() (out Restored, err error) {
	var m Manifest
	if err := u.read(u.backup, func(r io.Reader) (err error) { _, m, err = newUnpacker(r); return err }, false); err != nil {
		return out, err
	}
	out = Restored{File: filepath.Join(u.folder.dir, u.backup), County: m.County, Station: m.Station, At: m.At, KeysAt: m.At, Missing: m.Missing}
	u.voters, u.copies, out.ReleaseKey = m.Voters, m.Copies, m.ReleaseKey
	orders, later, err := u.erasures(m.Erasures)
	if err != nil {
		return out, err
	}
	out.Erasures = later
	hasKeys, err := u.latestKeys(m.Number, &out)
	if err != nil {
		return out, err
	}
	if out.ReleaseKey != "" {
		key, err := release.ParseKey([]byte(out.ReleaseKey))
		if err != nil {
			return Restored{}, fmt.Errorf("the release key in the backup: %w", err)
		}
		out.ReleaseKey = key.String()
	}
	file := func(h *tar.Header, r io.Reader) error {
		if hasKeys && within(h.Name, keyFiles...) || u.isErased(h.Name) {
			return nil
		}
		if within(h.Name, mediaDir) {
			out.Photos++
		}
		return u.write(h, r)
	}
	err = u.read(u.backup, func(r io.Reader) error {
		files, _, err := newUnpacker(r)
		if err != nil {
			return err
		}
		return files.all(file, func(r io.Reader) (err error) { u.erased, err = u.snapshot(r, u.dir, orders); return err })
	}, true)
	return out, err
}

// latestKeys unpacks the file of the latest keys, unless there is none or the backup is later.
func (u *unpacking) latestKeys(backup int, out *Restored) (done bool, err error) {
	name := u.owner + latestSuffix
	if _, err := os.Stat(filepath.Join(u.folder.dir, name)); errors.Is(err, fs.ErrNotExist) {
		return false, nil
	}
	err = u.read(name, func(r io.Reader) error {
		files, m, err := newUnpacker(r)
		if done = err == nil && m.Number >= backup; !done {
			return err
		}
		out.KeysAt, out.ReleaseKey, u.settings = m.At, m.ReleaseKey, m.Settings
		for cell, voters := range m.Voters {
			if len(voters) > 0 && u.voters != nil {
				u.voters[cell] = voters
			}
		}
		return files.files(u.write)
	}, true)
	return done, err
}

func (u *unpacking) isErased(name string) bool {
	var h alerts.Hash
	hash, _, _ := strings.Cut(path.Base(name), ".")
	return within(name, mediaDir) && h.UnmarshalText([]byte(hash)) == nil && u.erased[h]
}

func (u *unpacking) write(h *tar.Header, from io.Reader) error {
	if u.dir == "" {
		return nil
	}
	to := filepath.Join(u.dir, h.Name)
	if err := os.MkdirAll(filepath.Dir(to), 0o700); err != nil {
		return err
	}
	f, err := os.OpenFile(to, os.O_WRONLY|os.O_CREATE|os.O_TRUNC, 0o600)
	if err != nil {
		return err
	}
	_, err = io.Copy(f, from)
	return errors.Join(err, f.Sync(), f.Close(), os.Chtimes(to, h.ModTime, h.ModTime)) // uploads that no event names go by their age
}

// moveConfig makes the config in staging one for dir. A file that it names stays where it was if this machine has it
// there, since something may renew it; otherwise the config names the backup's copy.
func moveConfig(staging, dir string, copies map[string]string, settings config.Backup) (config.Station, error) {
	file := filepath.Join(staging, config.StationFile)
	var c config.Station
	if err := config.LoadYAML(file, nil, &c); err != nil {
		return c, fmt.Errorf("the config in the backup: %w", err)
	}
	for _, p := range pathsIn(&c) {
		name := copies[*p]
		_, lacking := os.Stat(*p)
		if filepath.IsLocal(name) && (lacking != nil || !filepath.IsAbs(*p) || config.Inside(c.Dir, *p)) {
			*p = filepath.Join(dir, name)
		}
	}
	c.Dir = dir
	if settings.Folder != "" {
		c.Backup = settings
	}
	return c, c.Save(file)
}

// install moves all from staging to dir, the config last: without it no station starts there.
func install(staging, dir string, give func(string) error) error {
	err := filepath.WalkDir(staging, func(p string, d fs.DirEntry, err error) error {
		if err == nil && d.IsDir() {
			err = disk.SyncDir(p)
		}
		return errors.Join(err, give(p))
	})
	if err != nil {
		return err
	}
	entries, err := os.ReadDir(staging)
	if err != nil {
		return err
	}
	var names []string
	for _, e := range entries {
		if e.Name() != config.StationFile {
			names = append(names, e.Name())
		}
	}
	for k, name := range append(names, config.StationFile) {
		if err := disk.Rename(filepath.Join(staging, name), filepath.Join(dir, name)); err != nil {
			for _, moved := range names[:k] {
				err = errors.Join(err, os.RemoveAll(filepath.Join(dir, moved)))
			}
			return err
		}
	}
	return nil
}
