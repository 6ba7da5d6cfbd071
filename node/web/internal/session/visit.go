package session

import (
	"encoding/hex"
	"strings"
	"time"

	"hivemesh/alerts"
)

// The token of a kiosk or a resident's phone holds its visit, so that a station remembers nothing and may restart. The visit's
// secret follows the nonce in one field, because older programs refuse a token with a field that they do not know.

const visitSeparator = "."

// maxUnlocked bounds the reports that one visit has unlocked; the earliest is dropped.
const maxUnlocked = 8

// SetVisit makes the claims those of a visit.
func (c *Claims) SetVisit(v alerts.Visit) {
	c.secret, c.Unlocked = v.Secret, v.Unlocked[max(0, len(v.Unlocked)-maxUnlocked):]
}

// readVisit takes the visit from a token's claims. The secret must not stay in the nonce, which a sign-out records.
func (w *Principal) readVisit(c Claims) {
	nonce, secret, has := strings.Cut(c.Nonce, visitSeparator)
	if !has { // issued by an older program
		secret = hex.EncodeToString(w.Key[:])
	}
	w.nonce, w.Visit = nonce, &alerts.Visit{Secret: secret, Unlocked: c.Unlocked}
}

// WithVisit returns a token of w's session for another visit. It expires when the present token does.
func (s *Store) WithVisit(w *Principal, token string, v alerts.Visit, now time.Time) (string, error) {
	c, p := s.readToken(token, w.Key, now)
	if p != nil {
		return "", p
	}
	c.Nonce = w.nonce
	c.SetVisit(v)
	return s.sign(c.Claims)
}
