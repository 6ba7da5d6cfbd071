// Package tokens signs and verifies the tokens of sessions, cards and browsers. Every station of the county can verify them.
// It never looks inside one: what a token is worth depends on who signed it, and package web decides that.
//
// The rule not to break: nothing that is signed here can be taken for anything else that the station signs.
package tokens

import (
	"encoding/base64"
	"errors"
	"fmt"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/trust"
	"hivemesh/cluster/wire"
	"hivemesh/node/access"
	"hivemesh/node/internal/county"
)

// tokenForm is a session token with the signer's certificate: the station where it is shown may not know the signer.
type tokenForm struct {
	Station   string `cbor:"1,keyasint"`
	Payload   []byte `cbor:"2,keyasint"`
	Signature []byte `cbor:"3,keyasint"`
	Cert      []byte `cbor:"4,keyasint,omitempty"`
}

// tokenDomain separates session tokens from everything else this station signs.
const tokenDomain = "hivemesh session\x00"

// Signer signs as one station.
type Signer struct {
	identity *trust.Identity
	keyring  *trust.Keyring
	county   *county.County
}

// New returns the signer of a station.
func New(identity *trust.Identity, keyring *trust.Keyring, c *county.County) *Signer {
	return &Signer{identity, keyring, c}
}

// Sign returns a token with this payload.
func (s *Signer) Sign(payload []byte) (string, error) {
	sig := s.identity.SignBytes(append([]byte(tokenDomain), payload...))
	b, err := wire.Canonical.Marshal(tokenForm{string(s.identity.Station), payload, sig, s.identity.Cert.Raw})
	if err != nil {
		return "", err
	}
	return base64.RawURLEncoding.EncodeToString(b), nil
}

// Verify returns a token's payload, and the station that signed it.
func (s *Signer) Verify(token string) ([]byte, alerts.StationID, error) {
	b, err := base64.RawURLEncoding.DecodeString(token)
	if err != nil {
		return nil, "", fmt.Errorf("session token: %w", err)
	}
	var f tokenForm
	if err := wire.Strict.Unmarshal(b, &f); err != nil {
		return nil, "", fmt.Errorf("session token: %w", err)
	}
	by := alerts.StationID(f.Station)
	if !s.keyring.Has(by) && len(f.Cert) > 0 {
		if _, err := s.keyring.Add(f.Cert); err != nil && !errors.Is(err, trust.ErrNotKept) {
			return nil, "", fmt.Errorf("session token: %w", err)
		}
	}
	if err := s.keyring.Verify(by, append([]byte(tokenDomain), f.Payload...), f.Signature); err != nil {
		return nil, "", fmt.Errorf("session token: %w", err)
	}
	return f.Payload, by, nil
}

// Issuer returns the certified kind of a station that signed a token; false if it was expelled.
func (s *Signer) Issuer(by alerts.StationID) (access.Issuer, bool) {
	if notice, gone := s.keyring.Revocation(by); gone && notice.Reason == trust.Expelled {
		return access.Issuer{}, false
	}
	kind, ok := s.keyring.Kind(by)
	return access.Issuer{Station: s.county.CurrentHome(by), Kind: kind}, ok
}

// RetiredAt returns when a station was replaced, left or was expelled; false if it is in service.
func (s *Signer) RetiredAt(station alerts.StationID) (time.Time, bool) {
	notice, gone := s.keyring.Revocation(station)
	return time.Unix(notice.At, 0), gone
}

// Secret returns a key for one purpose that only this station can compute. It is always the same, as Ed25519 signatures are.
func Secret(identity *trust.Identity, purpose string) []byte {
	return identity.SignBytes([]byte("hivemesh secret\x00" + purpose))
}
