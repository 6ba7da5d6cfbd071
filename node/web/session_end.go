package web

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"strings"
	"time"

	"github.com/google/uuid"
	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// A post's token is valid at every post, so each of them must be able to tell that its session is over. A desk's token names
// the credentials that opened it, and ends wherever the register has others. Signing out is recorded as the end of a device
// that stands for this one session.

// deskClaims are the claims of a session opened with a password or a security key. Its device is the mark of those
// credentials, and a random part that is this session's own.
func deskClaims(secret alerts.Secret, method api.AuthMethod) claims {
	return claims{Person: secret.ID, Method: method, Device: credentialsMark(secret, method) + rand.Text()}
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
func (w *principal) ownDevice() bool { return w.method.AtDesk() && w.device != "" }

// asDevice is the device whose end is the end of this session and of no other.
func (w *principal) asDevice() string {
	if w.ownDevice() {
		return w.device // older programs check this one too
	}
	return "session:" + w.nonce
}

// ended reports whether the session was signed out at some post, or its credentials were replaced. While a new version of
// the credentials is on its way here the session goes on: otherwise one person's new password would silence every desk.
func (s *sessions) ended(w *principal) bool {
	if !w.ownDevice() {
		return w.Kind.Trusted() && !s.station.Admits(w.Person, w.asDevice(), w.provenAt)
	}
	secret, here := s.station.CredentialsOf(w.Person)
	return here && !strings.HasPrefix(w.device, credentialsMark(secret, w.method))
}

// signOutRate limits how many sign-outs of one person are passed on: each stays in the county's record.
var signOutRate = rateLimit{perSecond: 1. / 3600, burst: 20}

// endEverywhere tells the other posts and centres of a sign-out. Sessions of villages and residents are valid nowhere else.
func (s *Server) endEverywhere(ctx context.Context, w *principal) {
	self := s.station.Self()
	if w.method == "" || !self.Kind.Trusted() {
		return
	}
	if s.attempts.take(time.Now(), attempt{"sign-out", string(w.Person), signOutRate}) > 0 {
		s.log.Warn("too many sign-outs of one person; this session stays valid at other posts until it expires")
		return
	}
	station := alerts.Subject{Station: self.ID, Kind: self.Kind}
	end := alerts.AccessEnded{Person: w.Person, Device: w.asDevice()}
	if _, err := s.station.EndAccess(context.WithoutCancel(ctx), station, uuid.NewString(), end); err != nil {
		s.log.Warn("sign-out not passed on; the session stays valid at other posts until it expires", zap.Error(err))
	}
}
