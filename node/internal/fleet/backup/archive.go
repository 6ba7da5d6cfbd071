package backup

import (
	"archive/tar"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"time"
	"unicode"

	"hivemesh/alerts"
	"hivemesh/node/internal/host/config"
)

// The tar file has the manifest, the station's files under their own names, the snapshot, and last the photos.
const (
	manifestVersion = 1
	manifestFile    = "backup.json"
	// tar wants each length in advance, so the snapshot is in parts: cat snapshot/* joins them.
	snapshotDir  = "snapshot/"
	snapshotPart = 4 << 20
	maxManifest  = 16 << 20
)

// Manifest describes a backup.
type Manifest struct {
	Version int              `json:"version"`
	County  string           `json:"county"`
	Station alerts.StationID `json:"station"`
	Number  int              `json:"number"` // of the backup; in the file of the latest keys, of the newest backup before it
	At      time.Time        `json:"at"`
	Photos  int              `json:"photos"` // and voice messages
	Missing Missing          `json:"missing"`

	Voters   map[alerts.CellID][]alerts.StationID `json:"voters"`
	Erasures []alerts.Hash                        `json:"erasures,omitempty"` // the orders to erase that the record has
	Copies   map[string]string                    `json:"copies,omitempty"`   // for each file that the config names, its name in the backup

	Settings   config.Backup `json:"settings,omitzero"`     // an older backup must not bring back a key that was replaced
	ReleaseKey string        `json:"release_key,omitempty"` // the machine's public release key, as the station's user saw it
}

// Missing is what the county has and a backup lacks, because the station did not hold it.
type Missing struct {
	Cells  []alerts.CellID `json:"cells,omitempty"`
	Texts  int             `json:"texts"`
	Photos int             `json:"photos"`
}

// packer writes a tar file.
type packer struct {
	w  *tar.Writer
	at time.Time
}

func newPacker(to io.Writer, m Manifest) (packer, error) {
	p := packer{tar.NewWriter(to), m.At}
	b, err := json.MarshalIndent(m, "", "  ")
	if err != nil {
		return p, err
	}
	return p, p.bytes(manifestFile, b)
}

func (p packer) bytes(name string, b []byte) error {
	if err := p.w.WriteHeader(&tar.Header{Name: name, Mode: 0o600, Size: int64(len(b)), ModTime: p.at}); err != nil {
		return err
	}
	_, err := p.w.Write(b)
	return err
}

// file adds a file, unless it was deleted a moment ago.
func (p packer) file(name, path string) error {
	f, err := os.Open(path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	defer f.Close()
	info, err := f.Stat()
	if err != nil {
		return err
	}
	if err := p.w.WriteHeader(&tar.Header{Name: name, Mode: 0o600, Size: info.Size(), ModTime: info.ModTime()}); err != nil {
		return err
	}
	_, err = io.CopyN(p.w, f, info.Size())
	return err
}

// files adds files of a station's directory.
func (p packer) files(dir string, names []string) error {
	for _, name := range names {
		if err := p.file(name, filepath.Join(dir, name)); err != nil {
			return err
		}
	}
	return nil
}

// snapshot adds what write writes.
func (p packer) snapshot(write func(io.Writer) error) error {
	parts := &partWriter{packer: p}
	if err := write(parts); err != nil {
		return err
	}
	return parts.flush()
}

type partWriter struct {
	packer
	buffer []byte
	parts  int
}

func (w *partWriter) Write(b []byte) (int, error) {
	if w.buffer = append(w.buffer, b...); len(w.buffer) < snapshotPart {
		return len(b), nil
	}
	return len(b), w.flush()
}

func (w *partWriter) flush() error {
	w.parts++
	err := w.bytes(fmt.Sprintf("%s%06d", snapshotDir, w.parts), w.buffer)
	w.buffer = w.buffer[:0]
	return err
}

// unpacker reads a tar file that a packer wrote.
type unpacker struct {
	r    *tar.Reader
	next *tar.Header // nil at the end
}

func newUnpacker(from io.Reader) (u *unpacker, m Manifest, err error) {
	u = &unpacker{r: tar.NewReader(from)}
	if err := u.advance(); err != nil {
		return nil, m, err
	}
	if u.next == nil || u.next.Name != manifestFile {
		return nil, m, alerts.Mistakef("这不是站点的备份", "it is no backup of a station")
	}
	if err := json.NewDecoder(io.LimitReader(u.r, maxManifest)).Decode(&m); err != nil {
		return nil, m, fmt.Errorf("%s: %w", manifestFile, err)
	}
	if m.Version != manifestVersion {
		return nil, m, alerts.Mistakef("备份的版本是 %d，本程序只能读版本 %d，请安装更新的程序",
			"it is of version %d, and this program reads %d: install a later one", m.Version, manifestVersion)
	}
	// Root's terminal shows these names, which the station's user wrote.
	if names := fmt.Sprint(m.County, m.Station, m.Missing.Cells); strings.ContainsFunc(names, func(c rune) bool { return !unicode.IsPrint(c) }) {
		return nil, m, fmt.Errorf("%s has the names %.80q", manifestFile, names)
	}
	return u, m, u.advance()
}

func (u *unpacker) advance() (err error) {
	u.next, err = u.r.Next()
	switch {
	case err == io.EOF:
		return nil
	case err == nil && (u.next.Typeflag != tar.TypeReg || !filepath.IsLocal(u.next.Name)):
		return alerts.Mistakef("里面的“%s”不是站点的文件", "it holds %q, which is no file of a station", u.next.Name)
	}
	return err
}

func (u *unpacker) inSnapshot() bool {
	return u.next != nil && strings.HasPrefix(u.next.Name, snapshotDir)
}

// files calls f with each file up to the snapshot or the end.
func (u *unpacker) files(f func(*tar.Header, io.Reader) error) error {
	for u.next != nil && !u.inSnapshot() {
		if err := f(u.next, u.r); err != nil {
			return err
		}
		if err := u.advance(); err != nil {
			return err
		}
	}
	return nil
}

// Read reads the snapshot, across its parts.
func (u *unpacker) Read(b []byte) (int, error) {
	for u.inSnapshot() {
		n, err := u.r.Read(b)
		if err == io.EOF {
			err = u.advance()
		}
		if n > 0 || err != nil {
			return n, err
		}
	}
	return 0, io.EOF
}

// all reads the rest of a backup.
func (u *unpacker) all(file func(*tar.Header, io.Reader) error, snapshot func(io.Reader) error) error {
	if err := u.files(file); err != nil {
		return err
	}
	if err := snapshot(u); err != nil {
		return err
	}
	return u.files(file)
}

// skip passes over a file; age checks its bytes all the same.
func skip(*tar.Header, io.Reader) error { return nil }
