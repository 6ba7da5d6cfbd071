package session

import (
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"strings"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// A post's token is valid at every post, so each of them must be able to tell that its session is over. A desk's token names
// the credentials that opened it, and ends wherever the register has others. Signing out is recorded as the end of a device
// that stands for this one session.

// DeskClaims are the claims of a session opened with a password or a security key. Its device is the mark of those
// credentials, and a random part that is this session's own.
func DeskClaims(secret alerts.Secret, method api.AuthMethod) Claims {
	return Claims{Person: secret.ID, Method: method, Device: credentialsMark(secret, method) + rand.Text()}
}

// credentialsMark changes with the password, and for a security key also when the keys are dropped. Keys are added at the end
// and dropped all at once, so the first stands for all. It reveals nothing: the password's hash has a random salt.
func credentialsMark(secret alerts.Secret, method api.AuthMethod) string {
	of := []byte(secret.Password)
	if method == api.AuthKey && len(secret.Keys) > 0 {
		of = append(of, secret.Keys[0]...)
	}
	sum := sha256.Sum256(of)
	return "desk:" + base64.RawURLEncoding.EncodeToString(sum[:9]) + ":"
}

// ownDevice reports whether the session's device is its own. Desks' tokens of older programs have none.
func (w *Principal) ownDevice() bool { return w.Method.AtDesk() && w.Device != "" }

// AsDevice is the device whose end is the end of this session and of no other.
func (w *Principal) AsDevice() string {
	if w.ownDevice() {
		return w.Device // older programs check this one too
	}
	return "session:" + w.nonce
}

// ended reports whether the session was signed out at some post, or its credentials were replaced. While a new version of
// the credentials is on its way here the session goes on: otherwise one person's new password would silence every desk.
func (s *Store) ended(w *Principal) bool {
	if !w.ownDevice() {
		since := w.ProvenAt
		if w.shutOut { // the end of all her devices may be what has shut it out
			since = w.began
		}
		return w.Kind.Trusted() && !s.station.Admits(w.Person, w.AsDevice(), since)
	}
	secret, here := s.station.CredentialsOf(w.Person)
	return here && !strings.HasPrefix(w.Device, credentialsMark(secret, w.Method))
}
