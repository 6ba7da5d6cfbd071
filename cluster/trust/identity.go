package trust

import (
	"bytes"
	"crypto/ed25519"
	"crypto/rand"
	"crypto/x509"
	"fmt"
	"os"
	"path/filepath"

	"hivemesh/alerts"
	"hivemesh/cluster/disk"
	"hivemesh/cluster/wire"
)

// Each kind of signature covers a prefix of its own, so that none can be passed off as another.
const (
	forEvent = "hivemesh event v1\x00"
	forBytes = "hivemesh bytes v1\x00"
	forToken = "hivemesh token v1\x00"
	forJoin  = "hivemesh join v1\x00"

	forBoxRequest = "hivemesh box request v1\x00"
	forBoxAnswer  = "hivemesh box answer v1\x00"
)

// Identity is a station's key and the certificate that the county's authority signed for it.
type Identity struct {
	Who
	Root      *x509.Certificate // the county's
	Cert      *x509.Certificate // this station's
	GossipKey []byte            // shared by all stations of the county; 32 bytes

	key ed25519.PrivateKey
}

// The files of an identity in its directory.
const (
	keyFile    = "station.key"
	certFile   = "station.crt"
	rootFile   = "root.crt"
	gossipFile = "gossip.key"
)

// newIdentity checks that the parts match.
func newIdentity(root *x509.Certificate, der []byte, key ed25519.PrivateKey, gossip []byte) (*Identity, error) {
	c, who, err := parseStation(root, der)
	if err != nil {
		return nil, err
	}
	if !bytes.Equal(c.PublicKey.(ed25519.PublicKey), key.Public().(ed25519.PublicKey)) {
		return nil, fmt.Errorf("certificate of %s: it is for another key than this station's", who.Station)
	}
	if len(gossip) != gossipKeyLen {
		return nil, fmt.Errorf("gossip key of %d bytes, want %d", len(gossip), gossipKeyLen)
	}
	return &Identity{Who: who, Root: root, Cert: c, GossipKey: gossip, key: key}, nil
}

// SaveTo writes the identity to dir, which is created if needed. Only the owner can read the keys.
func (id *Identity) SaveTo(dir string) error {
	if err := disk.MakeDir(dir); err != nil {
		return err
	}
	if err := writeKey(filepath.Join(dir, keyFile), id.key); err != nil {
		return err
	}
	if err := writeCert(filepath.Join(dir, rootFile), id.Root.Raw); err != nil {
		return err
	}
	if err := disk.WriteFile(filepath.Join(dir, gossipFile), id.GossipKey, 0o600); err != nil {
		return err
	}
	return writeCert(filepath.Join(dir, certFile), id.Cert.Raw) // last: with this file the identity is complete
}

// LoadIdentity reads what SaveTo wrote; without an identity in dir the error wraps fs.ErrNotExist.
func LoadIdentity(dir string) (*Identity, error) {
	c, err := readCert(filepath.Join(dir, certFile))
	if err != nil {
		return nil, err
	}
	key, err := readKey(filepath.Join(dir, keyFile))
	if err != nil {
		return nil, err
	}
	root, err := readCert(filepath.Join(dir, rootFile))
	if err != nil {
		return nil, err
	}
	gossip, err := os.ReadFile(filepath.Join(dir, gossipFile))
	if err != nil {
		return nil, err
	}
	return newIdentity(root, c.Raw, key, gossip)
}

// Sign signs e as this station's event. It returns e as other stations will decode it, with ID and Raw, and times in
// whole milliseconds.
func (id *Identity) Sign(e alerts.Event) (alerts.Event, error) {
	e.Station = id.Station
	signed, err := wire.EncodeEvent(e)
	if err != nil {
		return alerts.Event{}, err
	}
	raw, err := wire.Seal(signed, id.sign(forEvent, signed), nil)
	if err != nil {
		return alerts.Event{}, err
	}
	return wire.DecodeEvent(raw)
}

// SignBytes signs anything that is not an event; Keyring.Verify checks it.
func (id *Identity) SignBytes(b []byte) []byte { return id.sign(forBytes, b) }

func (id *Identity) sign(purpose string, b []byte) []byte {
	return ed25519.Sign(id.key, append([]byte(purpose), b...))
}

func verify(pub ed25519.PublicKey, purpose string, b, sig []byte) bool {
	return ed25519.Verify(pub, append([]byte(purpose), b...), sig)
}

func newKey() ed25519.PrivateKey {
	_, key, err := ed25519.GenerateKey(rand.Reader)
	if err != nil {
		panic(err) // crypto/rand never fails
	}
	return key
}
