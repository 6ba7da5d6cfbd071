package trust

import (
	"crypto/ecdh"
	"crypto/ed25519"
	"crypto/hkdf"
	"crypto/sha256"
	"crypto/sha512"
	"fmt"

	"filippo.io/edwards25519"

	"hivemesh/alerts"
)

// SharedKey returns a key for one purpose that only this station and the other one can compute, without a message between them.
// The other may be this station itself; ring is then not used. It is X25519 over their Ed25519 keys, converted as age does for SSH keys.
func (id *Identity) SharedKey(ring *Keyring, other alerts.StationID, purpose string) ([]byte, error) {
	secret := id.key.Seed()
	if other != id.Station {
		m, ok := ring.find(other)
		if !ok {
			return nil, &UnknownOrigin{other}
		}
		var err error
		if secret, err = agree(id.key, m.key()); err != nil {
			return nil, fmt.Errorf("agree on a key with %s: %w", other, err)
		}
	}
	return hkdf.Key(sha256.New, secret, nil, "hivemesh shared key\x00"+purpose, sha256.Size)
}

func agree(own ed25519.PrivateKey, other ed25519.PublicKey) ([]byte, error) {
	point, err := new(edwards25519.Point).SetBytes(other)
	if err != nil {
		return nil, err
	}
	public, err := ecdh.X25519().NewPublicKey(point.BytesMontgomery())
	if err != nil {
		return nil, err
	}
	scalar := sha512.Sum512(own.Seed())
	private, err := ecdh.X25519().NewPrivateKey(scalar[:ed25519.SeedSize])
	if err != nil {
		return nil, err
	}
	return private.ECDH(public)
}
