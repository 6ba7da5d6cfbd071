package access

import (
	"bytes"
	"cmp"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/sha256"
	"crypto/x509"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"math/big"
	"time"

	"hivemesh/alerts"
)

// CardLife is how long stations of format 15 and below accept a card. Later ones accept it at any age, and renew it for their sake.
const CardLife = 180 * 24 * time.Hour

// cardPrefix begins the bytes that a station signs as a card, so that nothing else that it signs can pass for one.
const cardPrefix = "hivemesh card "

// signInPrefix begins the bytes that a device signs to sign in, for the same reason.
const signInPrefix = "hivemesh sign-in\x00"

// signatureSize is the length of a signature as WebCrypto makes it: r and s, 32 bytes each.
const signatureSize = 64

var (
	// ErrCard reports bytes that are not a card of this version.
	ErrCard = errors.New("this is not a device card of a version that is known here")
	// ErrKey reports a key of another kind than cards are issued for.
	ErrKey = errors.New("the key must be an ECDSA key on P-256, in SPKI form")
	// ErrSignature reports a challenge that was not signed with the card's key, or not for this station.
	ErrSignature = errors.New("the challenge was not signed by the card's device for this station")
)

// Card is a certificate, signed by a station, that a device's key belongs to a person or to a station's kiosk. The device
// stores it and presents it wherever it signs in.
type Card struct {
	Version int              `json:"v"`
	Person  alerts.PersonID  `json:"person,omitempty"`
	Kiosk   alerts.StationID `json:"kiosk,omitempty"` // set instead of Person: the station whose kiosk this is
	Key     []byte           `json:"key"`             // public key in SPKI form
	Device  string           `json:"device"`          // DeviceID(Key)
	Issued  int64            `json:"issued"`          // Unix milliseconds
	Until   int64            `json:"until"`           // Unix milliseconds

	// First is when the device's first card was issued, in Unix milliseconds; 0: this is the first. Older programs ignore it,
	// and leave it out when they renew a card: the device then counts as newer than it is, and is shown less.
	First int64 `json:"first,omitempty"`
}

// NewCard makes a card for a key; the station signs its SignedBytes. Errors: ErrKey.
func NewCard(person alerts.PersonID, kiosk alerts.StationID, spki []byte, now time.Time) (Card, error) {
	device, err := DeviceID(spki)
	if err != nil {
		return Card{}, err
	}
	return Card{
		Version: 1, Person: person, Kiosk: kiosk, Key: spki, Device: device,
		Issued: now.UnixMilli(), Until: now.Add(CardLife).UnixMilli(),
	}, nil
}

// DeviceID derives a device's id from its public key, so that nobody can choose one. Errors: ErrKey.
func DeviceID(spki []byte) (string, error) {
	if _, err := parseKey(spki); err != nil {
		return "", err
	}
	sum := sha256.Sum256(spki)
	return base64.RawURLEncoding.EncodeToString(sum[:12]), nil
}

// parseKey reads a public key. It accepts the canonical encoding only: otherwise one device could have several ids.
func parseKey(spki []byte) (*ecdsa.PublicKey, error) {
	any, err := x509.ParsePKIXPublicKey(spki)
	if err != nil {
		return nil, ErrKey
	}
	key, ok := any.(*ecdsa.PublicKey)
	if !ok || key.Curve != elliptic.P256() {
		return nil, ErrKey
	}
	if again, err := x509.MarshalPKIXPublicKey(key); err != nil || !bytes.Equal(again, spki) {
		return nil, ErrKey
	}
	return key, nil
}

// SignedBytes returns the bytes that the issuing station signs.
func (c Card) SignedBytes() ([]byte, error) {
	b, err := json.Marshal(c)
	if err != nil {
		return nil, fmt.Errorf("encode the card: %w", err)
	}
	return append([]byte(cardPrefix), b...), nil
}

// ReadCard parses the signed bytes of a card. It does not check the signature. Errors: ErrCard.
func ReadCard(signed []byte) (Card, error) {
	b, ok := bytes.CutPrefix(signed, []byte(cardPrefix))
	if !ok {
		return Card{}, ErrCard
	}
	var c Card
	if err := json.Unmarshal(b, &c); err != nil || c.Version != 1 || (c.Person == "") == (c.Kiosk == "") {
		return Card{}, ErrCard
	}
	if device, err := DeviceID(c.Key); err != nil || device != c.Device {
		return Card{}, ErrCard
	}
	return c, nil
}

// IssuedAt returns when the card was issued.
func (c Card) IssuedAt() time.Time { return time.UnixMilli(c.Issued) }

// LetIn returns when the device was let in. Renewals do not change it.
func (c Card) LetIn() time.Time { return time.UnixMilli(cmp.Or(c.First, c.Issued)) }

// Renewed returns the card that replaces c.
func (c Card) Renewed(now time.Time) Card {
	c.First, c.Issued, c.Until = c.LetIn().UnixMilli(), now.UnixMilli(), now.Add(CardLife).UnixMilli()
	return c
}

// ExpiresAt returns when older stations stop accepting the card.
func (c Card) ExpiresAt() time.Time { return time.UnixMilli(c.Until) }

// NeedsRenewal reports whether half of the card's life is over.
func (c Card) NeedsRenewal(now time.Time) bool { return now.After(c.IssuedAt().Add(CardLife / 2)) }

// VerifySignIn checks that the card's device signed a challenge of this station. The station's id is part of the signed
// bytes, so that a man in the middle cannot use the signature at another station. Errors: ErrSignature.
func (c Card) VerifySignIn(station alerts.StationID, challenge string, signature []byte) error {
	key, err := parseKey(c.Key)
	if err != nil || len(signature) != signatureSize {
		return ErrSignature
	}
	sum := sha256.Sum256(SignInBytes(station, challenge))
	r, s := new(big.Int).SetBytes(signature[:32]), new(big.Int).SetBytes(signature[32:])
	if !ecdsa.Verify(key, sum[:], r, s) {
		return ErrSignature
	}
	return nil
}

// SignInBytes returns the bytes that a device signs to sign in at a station.
func SignInBytes(station alerts.StationID, challenge string) []byte {
	return []byte(signInPrefix + string(station) + "\x00" + challenge)
}
