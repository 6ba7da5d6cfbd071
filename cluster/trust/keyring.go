package trust

import (
	"bytes"
	"crypto/ed25519"
	"crypto/x509"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/disk"
	"hivemesh/cluster/wire"
)

// Errors of a keyring.
var (
	ErrSignature = alerts.Mistakef("签名不符", "signature does not match") // bytes are not what their maker signed
	ErrNotKept   = errors.New("certificate could not be kept on disk")
)

const (
	certExt = ".crt" // of a certificate's file name
	// certWriteWait bounds how long a slow disk may delay the first event of a station or the first connection with it,
	// while the station's certificate is written. A good disk takes some milliseconds, and alarms do not wait for a bad
	// one.
	certWriteWait = 200 * time.Millisecond
)

// UnknownOrigin says that a station's certificate is missing here: ask whoever sent the event for it.
type UnknownOrigin struct{ Station alerts.StationID }

func (u *UnknownOrigin) Error() string { return "unknown origin " + string(u.Station) }

// Keyring holds the certificates of the county's stations, and revocations. It is safe for concurrent use.
type Keyring struct {
	root *x509.Certificate
	dir  string

	write  func(path string, der []byte) error // writeCert, except in tests of a disk that hangs
	writes sync.WaitGroup                      // certificates being written

	mu       sync.RWMutex
	stations map[alerts.StationID]member
	revoked  map[alerts.StationID]Revocation
	purged   map[alerts.StationID]bool                      // see Purged
	informed map[alerts.StationID]map[alerts.StationID]bool // which stations know of which revocations
	watchers []func(Revocation)
}

type member struct {
	cert *x509.Certificate
	who  Who
}

func (m member) key() ed25519.PublicKey { return m.cert.PublicKey.(ed25519.PublicKey) }

// NewKeyring opens the keyring in dir, which is created if needed; if dir is empty, it is kept in memory.
func NewKeyring(root *x509.Certificate, dir string) (*Keyring, error) {
	r := &Keyring{
		root: root, dir: dir, write: writeCert, stations: make(map[alerts.StationID]member),
		revoked: make(map[alerts.StationID]Revocation), purged: make(map[alerts.StationID]bool), informed: make(map[alerts.StationID]map[alerts.StationID]bool),
	}
	if dir == "" {
		return r, nil
	}
	if err := disk.MakeDir(dir); err != nil {
		return nil, err
	}
	return r, errors.Join(r.loadFiles(certExt, r.loadCert), r.loadFiles(revocationExt, r.loadRevocation))
}

// loadFiles loads all files with an extension. It renames a damaged one to .bad: other stations have a copy, and this
// one must start.
func (r *Keyring) loadFiles(end string, load func(path string) error) error {
	files, err := disk.Glob(r.dir, "*"+end)
	if err != nil {
		return err
	}
	for _, f := range files {
		if load(f) == nil {
			continue
		}
		if err := os.Rename(f, f+".bad"); err != nil {
			return err
		}
	}
	return nil
}

func (r *Keyring) loadCert(path string) error {
	c, err := readCert(path)
	if err != nil {
		return err
	}
	_, who, err := parseStation(r.root, c.Raw)
	if err == nil {
		r.stations[who.Station] = member{c, who}
	}
	return err
}

func (r *Keyring) loadRevocation(path string) error {
	raw, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	n, err := r.openRevocation(raw)
	if err == nil {
		r.revoked[n.Station] = n
		if n.Reason == Expelled {
			r.purged[n.Station] = true
		}
	}
	return err
}

// Add adds a station's certificate and saves it. A station has one key for life, so a certificate for another key is
// refused (ErrForeign), as is one that this county's authority did not sign. With ErrNotKept the certificate was added
// but not saved, and is lost at a restart.
func (r *Keyring) Add(der []byte) (alerts.StationID, error) {
	c, who, err := r.parse(der)
	if err != nil {
		return "", err
	}
	isNew, err := r.put(member{c, who})
	if err != nil || !isNew || r.dir == "" {
		return who.Station, err
	}
	if err := r.saveCert(who.Station, der); err != nil {
		return who.Station, fmt.Errorf("%w: %s: %w", ErrNotKept, who.Station, err)
	}
	return who.Station, nil
}

// parse is parseStation without the signature check for a certificate that is in the keyring already. That check is
// most of the work when two stations connect.
func (r *Keyring) parse(der []byte) (*x509.Certificate, Who, error) {
	if _, who, err := readStation(der); err == nil {
		if m, ok := r.find(who.Station); ok && bytes.Equal(m.cert.Raw, der) {
			return m.cert, m.who, nil
		}
	}
	return parseStation(r.root, der)
}

// saveCert writes a certificate to disk, and waits for at most certWriteWait. The write continues after that.
func (r *Keyring) saveCert(s alerts.StationID, der []byte) error {
	done := make(chan error, 1)
	r.writes.Go(func() { done <- r.write(filepath.Join(r.dir, string(s)+certExt), der) })
	late := time.NewTimer(certWriteWait)
	defer late.Stop()
	select {
	case err := <-done:
		return err
	case <-late.C:
		return disk.ErrHangs
	}
}

// Close waits for certificates being written, for at most disk.CloseTimeout.
func (r *Keyring) Close() error {
	done := make(chan struct{})
	go func() { defer close(done); r.writes.Wait() }()
	late := time.NewTimer(disk.CloseTimeout)
	defer late.Stop()
	select {
	case <-done:
		return nil
	case <-late.C:
		return fmt.Errorf("close the keyring: %w", disk.ErrHangs)
	}
}

func (r *Keyring) put(m member) (isNew bool, err error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if old, ok := r.stations[m.who.Station]; ok {
		if !bytes.Equal(old.key(), m.key()) {
			return false, fmt.Errorf("%w: %s is known with another key", ErrForeign, m.who.Station)
		}
		if !m.cert.NotAfter.After(old.cert.NotAfter) {
			return false, nil
		}
	}
	r.stations[m.who.Station] = m
	return true, nil
}

// Cert returns a station's certificate in DER.
func (r *Keyring) Cert(s alerts.StationID) ([]byte, bool) {
	m, ok := r.find(s)
	if !ok {
		return nil, false
	}
	return m.cert.Raw, true
}

// Certs returns all certificates, sorted by station id.
func (r *Keyring) Certs() [][]byte {
	r.mu.RLock()
	defer r.mu.RUnlock()
	out := make([][]byte, 0, len(r.stations))
	for _, s := range slices.Sorted(maps.Keys(r.stations)) {
		out = append(out, r.stations[s].cert.Raw)
	}
	return out
}

// Kind returns a station's kind, as certified.
func (r *Keyring) Kind(s alerts.StationID) (alerts.StationKind, bool) {
	m, ok := r.find(s)
	return m.who.Kind, ok
}

// Who returns what a station's certificate says.
func (r *Keyring) Who(s alerts.StationID) (Who, bool) {
	m, ok := r.find(s)
	return m.who, ok
}

// Stations returns all stations that were not revoked, in no order.
func (r *Keyring) Stations() (out []Who) {
	r.mu.RLock()
	defer r.mu.RUnlock()
	for s, m := range r.stations {
		if _, gone := r.revoked[s]; !gone {
			out = append(out, m.who)
		}
	}
	return out
}

func (r *Keyring) size() int {
	r.mu.RLock()
	defer r.mu.RUnlock()
	return len(r.stations)
}

// Has reports whether a station's certificate is here.
func (r *Keyring) Has(s alerts.StationID) bool { _, ok := r.find(s); return ok }

// County returns the county's name.
func (r *Keyring) County() string { return countyOf(r.root) }

func (r *Keyring) find(s alerts.StationID) (member, bool) {
	r.mu.RLock()
	defer r.mu.RUnlock()
	m, ok := r.stations[s]
	return m, ok
}

// Check decodes an event from elsewhere and checks its signature and its contents. Errors: wire.ErrMalformed,
// *UnknownOrigin, ErrSignature, or those of alerts.Event.Check.
func (r *Keyring) Check(raw []byte) (alerts.Event, error) {
	e, signed, sig, err := wire.OpenEvent(raw)
	if err != nil {
		return alerts.Event{}, err
	}
	m, ok := r.find(e.Station)
	if !ok {
		return alerts.Event{}, &UnknownOrigin{e.Station}
	}
	if !verify(m.key(), forEvent, signed, sig) {
		return alerts.Event{}, fmt.Errorf("%w: event %s of %s", ErrSignature, e.ID.Short(), e.Station)
	}
	if err := e.Check(); err != nil {
		return alerts.Event{}, fmt.Errorf("event %s of %s: %w", e.ID.Short(), e.Station, err)
	}
	if c, ok := e.Body.(*alerts.Migrated); ok { // the migrated event needs a valid signature, too
		if _, err := r.Check(c.Raw); err != nil {
			return alerts.Event{}, err
		}
	}
	return e, nil
}

// VerifyRoot checks a signature of Authority.SignBytes. The error is ErrSignature.
func (r *Keyring) VerifyRoot(msg, sig []byte) error {
	if !verify(r.root.PublicKey.(ed25519.PublicKey), forBytes, msg, sig) {
		return fmt.Errorf("%w: claimed to be the county authority's", ErrSignature)
	}
	return nil
}

// Verify checks a signature of Identity.SignBytes by station s. It refuses those of an expelled station. Errors:
// *UnknownOrigin, ErrSignature, ErrRevoked.
func (r *Keyring) Verify(s alerts.StationID, msg, sig []byte) error {
	if r.isExpelled(s) {
		return fmt.Errorf("%w: %s is expelled", ErrRevoked, s)
	}
	m, ok := r.find(s)
	if !ok {
		return &UnknownOrigin{s}
	}
	if !verify(m.key(), forBytes, msg, sig) {
		return fmt.Errorf("%w: claimed to be that of %s", ErrSignature, s)
	}
	return nil
}
