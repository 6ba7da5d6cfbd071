package release

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"

	"hivemesh/alerts"
)

// SpoolDir is the station's spool on a box.
const SpoolDir = "/var/lib/hive/upgrade"

// The spool's files beside manifest, signature and packages.
const (
	RequestFile = "request" // a Request as JSON; it starts the installer, which removes it
	HealthyFile = "healthy" // the version that has passed its trial
)

// Request asks the installer for the release in the spool.
type Request struct {
	// ID names this attempt, in at most 64 letters, digits and ".:_+~-". State.Request repeats it, so that the answer to an
	// earlier attempt at the same version is not taken for this one's.
	ID      string `json:"id"`
	Version string `json:"version"`
}

// Spool is the directory in which a station hands a release to the installer. The methods are the station's side: the installer
// trusts nothing in it. The directory belongs to them alone.
type Spool string

// Put replaces the spool's contents with the release's packages for arch. It starts nothing.
func (s Spool) Put(signed Signed, arch string, open Source) (err error) {
	m, err := parseManifest(signed.Manifest)
	if err != nil {
		return err
	}
	packages := m.For(arch)
	if len(packages) == 0 {
		return alerts.Mistakef("升级包里没有适用于 %s 的 hive", "the release has no hive for %s", arch)
	}
	if err := s.Clear(); err != nil {
		return err
	}
	defer func() {
		if err != nil {
			err = errors.Join(err, s.Clear())
		}
	}()
	for _, p := range packages {
		if err := s.write(p.File(), func(w io.Writer) error { return open.copy(w, p) }); err != nil {
			return err
		}
	}
	return errors.Join(s.writeBytes(ManifestFile, signed.Manifest), s.writeBytes(SignatureFile, signed.Signature))
}

// Request starts the installer on what Put has left. The installer answers once, and never tries again by itself.
func (s Spool) Request(r Request) error {
	if !r.Valid() {
		return fmt.Errorf("request %.80q for version %.80q is malformed", r.ID, r.Version)
	}
	b, err := json.Marshal(r)
	if err != nil {
		return err
	}
	return s.writeBytes(RequestFile, b)
}

var idPattern = regexp.MustCompile(`^[0-9A-Za-z.:_+~-]{0,64}$`)

// Valid reports whether ID and Version are well formed.
func (r Request) Valid() bool {
	_, ok := parseVersion(r.Version)
	return ok && idPattern.MatchString(r.ID)
}

// Withdraw takes the request back, for example because an alarm has begun while the installer prepares or waits for dpkg. If it
// reports true, nothing is installed; if false, there was no request or the installer has taken it.
func (s Spool) Withdraw() (bool, error) {
	err := os.Remove(filepath.Join(string(s), RequestFile))
	if errors.Is(err, fs.ErrNotExist) {
		return false, nil
	}
	if err != nil {
		return false, err
	}
	return true, s.sync()
}

// Healthy ends the trial of a version: the station runs it, is ready, and is in reach of the county. The installer removes an
// earlier trial's file before it installs.
func (s Spool) Healthy(version string) error { return s.writeBytes(HealthyFile, []byte(version+"\n")) }

// Clear empties the spool. The installer needs its packages only until it has answered.
func (s Spool) Clear() error {
	if _, err := s.Withdraw(); err != nil {
		return err
	}
	entries, err := os.ReadDir(string(s))
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	for _, e := range entries {
		err = errors.Join(err, os.RemoveAll(filepath.Join(string(s), e.Name())))
	}
	return err
}

func (s Spool) writeBytes(name string, b []byte) error {
	return s.write(name, func(w io.Writer) error {
		_, err := w.Write(b)
		return err
	})
}

// write makes a file appear whole or not at all.
func (s Spool) write(name string, fill func(io.Writer) error) error {
	if err := os.MkdirAll(string(s), 0o700); err != nil {
		return err
	}
	f, err := os.CreateTemp(string(s), ".new-")
	if err != nil {
		return err
	}
	defer os.Remove(f.Name())
	if err := errors.Join(fill(f), f.Sync(), f.Close()); err != nil {
		return err
	}
	if err := os.Rename(f.Name(), filepath.Join(string(s), name)); err != nil {
		return err
	}
	return s.sync()
}

func (s Spool) sync() error {
	d, err := os.Open(string(s))
	if err != nil {
		return err
	}
	return errors.Join(d.Sync(), d.Close())
}
