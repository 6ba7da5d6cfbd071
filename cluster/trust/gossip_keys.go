package trust

import (
	"bytes"
	"crypto/ed25519"
	"crypto/rand"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"sync"

	"hivemesh/cluster/disk"
	"hivemesh/cluster/wire"
)

// ErrBadGossipKey says that bytes are not a gossip key signed by this county's authority.
var ErrBadGossipKey = errors.New("not a gossip key of this county")

// FirstKeyGeneration is the generation of a county's first gossip key, which is not signed.
const FirstKeyGeneration = 1

const (
	keyVersion      = 1
	maxKey          = 1 << 10 // bytes of a signed key
	signedFile      = "gossip.signed"
	previousKeyFile = "gossip.before"
	forKey          = "hivemesh gossip key v1\x00"
)

// keyForm is one generation of the gossip key.
type keyForm struct {
	Version    uint64 `cbor:"1,keyasint"`
	County     string `cbor:"2,keyasint"`
	Generation uint64 `cbor:"3,keyasint"`
	Key        []byte `cbor:"4,keyasint"`
	Urgent     bool   `cbor:"5,keyasint,omitempty"` // the previous key has leaked
}

type sealedKey struct {
	Signed []byte `cbor:"1,keyasint"`
	Sig    []byte `cbor:"2,keyasint"`
}

func sealKey(f keyForm, key ed25519.PrivateKey) ([]byte, error) {
	signed, err := wire.Canonical.Marshal(f)
	if err != nil {
		return nil, err
	}
	return wire.Canonical.Marshal(sealedKey{signed, ed25519.Sign(key, append([]byte(forKey), signed...))})
}

func openKey(root ed25519.PublicKey, county string, raw []byte) (keyForm, error) {
	var s sealedKey
	var f keyForm
	if len(raw) > maxKey {
		return f, fmt.Errorf("%w: %d bytes long", ErrBadGossipKey, len(raw))
	}
	if err := errors.Join(wire.Strict.Unmarshal(raw, &s), wire.Strict.Unmarshal(s.Signed, &f)); err != nil {
		return f, fmt.Errorf("%w: %w", ErrBadGossipKey, err)
	}
	if f.Version != keyVersion || f.County != county || f.Generation <= FirstKeyGeneration || len(f.Key) != gossipKeyLen {
		return f, fmt.Errorf("%w: version %d, generation %d of county %q", ErrBadGossipKey, f.Version, f.Generation, f.County)
	}
	if !verify(root, forKey, s.Signed, s.Sig) {
		return f, fmt.Errorf("%w: %w", ErrBadGossipKey, ErrSignature)
	}
	return f, nil
}

// GossipKeys are the gossip keys of a station: the latest and, while others may still use it, the previous one. They
// are sent only over TLS to stations of the county. GossipKeys is safe for concurrent use.
type GossipKeys struct {
	dir    string // of the identity; empty: in memory only
	root   ed25519.PublicKey
	county string

	mu       sync.Mutex
	latest   keyForm
	raw      []byte // latest with its signature; nil for a county's first key
	previous []byte // nil: no longer used
	watchers []func()
}

// OpenGossipKeys reads the keys beside the identity in dir; if dir is empty, they are kept in memory.
func OpenGossipKeys(id *Identity, dir string) (*GossipKeys, error) {
	k := &GossipKeys{
		dir: dir, root: id.Root.PublicKey.(ed25519.PublicKey), county: id.County,
		latest: keyForm{Generation: FirstKeyGeneration, Key: id.GossipKey},
	}
	if dir == "" {
		return k, nil
	}
	var err error
	if k.previous, err = readIfExists(filepath.Join(dir, previousKeyFile)); err != nil {
		return nil, err
	}
	raw, err := readIfExists(filepath.Join(dir, signedFile))
	if err != nil || raw == nil {
		return k, err
	}
	f, err := openKey(k.root, k.county, raw)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", filepath.Join(dir, signedFile), err)
	}
	if !bytes.Equal(f.Key, id.GossipKey) {
		k.previous = id.GossipKey // the power failed between writing the two files
	}
	k.latest, k.raw = f, raw
	return k, nil
}

// readIfExists returns nil for a missing file.
func readIfExists(path string) ([]byte, error) {
	b, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	return b, err
}

// Apply adds a signed key; isNew: its generation is later than the latest. Errors wrap ErrBadGossipKey or, if the key
// was not saved and is lost at a restart, ErrNotKept.
func (k *GossipKeys) Apply(raw []byte) (isNew bool, err error) {
	f, err := openKey(k.root, k.county, raw)
	if err != nil {
		return false, err
	}
	k.mu.Lock()
	if f.Generation <= k.latest.Generation {
		k.mu.Unlock()
		return false, nil
	}
	if !bytes.Equal(f.Key, k.latest.Key) { // a new station got the latest key without its generation when it joined
		k.previous = k.latest.Key
	}
	k.latest, k.raw = f, raw
	before, tell := k.previous, k.watchers
	k.mu.Unlock()
	for _, t := range tell {
		t()
	}
	if k.dir == "" {
		return true, nil
	}
	// The order matters: at any point of a power failure the latest and the previous key are on disk.
	err = disk.WriteFile(filepath.Join(k.dir, signedFile), raw, 0o600)
	if err == nil && before != nil {
		err = disk.WriteFile(filepath.Join(k.dir, previousKeyFile), before, 0o600)
	}
	if err == nil {
		err = disk.WriteFile(filepath.Join(k.dir, gossipFile), f.Key, 0o600)
	}
	if err != nil {
		return true, fmt.Errorf("%w: gossip key %d: %w", ErrNotKept, f.Generation, err)
	}
	return true, nil
}

// Latest returns the latest generation and its key; urgent: the previous key has leaked.
func (k *GossipKeys) Latest() (generation uint64, key []byte, urgent bool) {
	k.mu.Lock()
	defer k.mu.Unlock()
	return k.latest.Generation, k.latest.Key, k.latest.Urgent
}

// Previous returns the key before the latest; nil if there is none or it is no longer used.
func (k *GossipKeys) Previous() []byte {
	k.mu.Lock()
	defer k.mu.Unlock()
	return k.previous
}

// DropPrevious deletes the key before the latest.
func (k *GossipKeys) DropPrevious() error {
	k.mu.Lock()
	k.previous = nil
	k.mu.Unlock()
	if k.dir == "" {
		return nil
	}
	err := os.Remove(filepath.Join(k.dir, previousKeyFile))
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	return err
}

// OnNewKey calls f after each new key. f must not block.
func (k *GossipKeys) OnNewKey(f func()) {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.watchers = append(k.watchers[:len(k.watchers):len(k.watchers)], f)
}

// signed returns the latest key with its signature; nil for a county's first key.
func (k *GossipKeys) signed() []byte {
	k.mu.Lock()
	defer k.mu.Unlock()
	return k.raw
}

// RotateKey creates the next generation of the county's gossip key and stores it in the authority's directory. urgent:
// the present key has leaked, so stations change to the new one without waiting for each other.
func (a *Authority) RotateKey(urgent bool) (signed []byte, generation uint64, err error) {
	a.mu.Lock()
	defer a.mu.Unlock()
	now, err := a.signedKey()
	if err != nil {
		return nil, 0, err
	}
	f := keyForm{Version: keyVersion, County: a.County, Generation: FirstKeyGeneration + 1, Key: make([]byte, gossipKeyLen), Urgent: urgent}
	if now != nil {
		before, err := openKey(a.Root.PublicKey.(ed25519.PublicKey), a.County, now)
		if err != nil {
			return nil, 0, err
		}
		f.Generation = before.Generation + 1
	}
	rand.Read(f.Key) // never fails
	if signed, err = sealKey(f, a.key); err != nil {
		return nil, 0, err
	}
	return signed, f.Generation, a.saveKeyLocked(f, signed)
}

// signedKey returns the present key with its signature; nil for a county's first key.
func (a *Authority) signedKey() ([]byte, error) {
	return readIfExists(filepath.Join(a.dir, signedFile))
}
