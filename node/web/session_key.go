package web

import (
	"context"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"net/http"
	"net/url"
	"strings"
	"time"

	"github.com/go-webauthn/webauthn/protocol"
	"github.com/go-webauthn/webauthn/webauthn"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/web/internal/session"
)

// Security keys are an alternative to passwords at desks: nothing to remember, and nothing that another site could ask
// for. The challenge is one of the station's own, so that no state is kept between the two requests of a ceremony.

const keyDoc = "For a login with a registered security key. Pass `public_key` to " +
	"PublicKeyCredential.parseRequestOptionsFromJSON, and send the result of navigator.credentials.get as `assertion` to POST /v1/session."

// keyUser is a person with security keys, for the webauthn library.
type keyUser struct {
	id   alerts.PersonID
	name string
	keys []webauthn.Credential
}

// WebAuthnID implements webauthn.User.
func (k keyUser) WebAuthnID() []byte { return []byte(k.id) }

// WebAuthnName implements webauthn.User.
func (k keyUser) WebAuthnName() string { return k.name }

// WebAuthnDisplayName implements webauthn.User.
func (k keyUser) WebAuthnDisplayName() string { return k.name }

// WebAuthnCredentials implements webauthn.User.
func (k keyUser) WebAuthnCredentials() []webauthn.Credential { return k.keys }

// keyUserOf decodes the security keys of a person, and skips invalid ones.
func keyUserOf(secret alerts.Secret) keyUser {
	k := keyUser{id: secret.ID, name: secret.Login}
	for _, b := range secret.Keys {
		var c webauthn.Credential
		if json.Unmarshal(b, &c) == nil {
			k.keys = append(k.keys, c)
		}
	}
	return k
}

// takesKeys reports whether security keys work here: they need https and a domain.
func (s *Server) takesKeys() bool {
	return !s.demo && s.station.Self().Kind.Trusted() && s.hasHTTPS() && strings.Contains(s.keyDomain(), ".")
}

// keyDomain is the domain that security keys are registered for: the county's, if the station's host name is its id
// under it.
func (s *Server) keyDomain() string {
	self := s.station.Self()
	u, err := url.Parse(s.url())
	if err != nil {
		return ""
	}
	host := u.Hostname()
	if domain, ok := strings.CutPrefix(host, strings.ToLower(string(self.ID))+"."); ok && strings.Contains(domain, ".") {
		return domain
	}
	return host
}

// keyOrigins are the pages whose use of a security key counts here. A key signs the origin of the page, and a desk whose own
// post is down signs in at another. Pages of villages do not count, since a box can be stolen: the kind is the one in the
// station's certificate, and the name must be its id, whatever gossip says.
func (s *Server) keyOrigins() []string {
	origins, domain := []string{s.url()}, s.keyDomain()
	for _, st := range s.station.Stations() {
		u, err := url.Parse(origin(st.URL))
		if err != nil || u.Scheme != "https" || u.Hostname() != strings.ToLower(string(st.ID))+"."+domain {
			continue
		}
		if certified, known := s.station.Issuer(st.ID); known && certified.Kind.Trusted() {
			origins = append(origins, u.String())
		}
	}
	return origins
}

func (s *Server) relyingParty() (*webauthn.WebAuthn, error) {
	if !s.takesKeys() {
		return nil, postsOnly("security keys only work at police posts and centres with an https address")
	}
	return webauthn.New(&webauthn.Config{
		RPID: s.keyDomain(), RPDisplayName: "HiveMesh " + s.county, RPOrigins: s.keyOrigins(),
		AuthenticatorSelection: protocol.AuthenticatorSelection{
			// Keys with a PIN ask for it. One without is still safer than a password.
			UserVerification: protocol.VerificationPreferred, ResidentKey: protocol.ResidentKeyRequirementDiscouraged,
			AuthenticatorAttachment: protocol.CrossPlatform,
		},
	})
}

// ownChallenge is a challenge of this station in the library's type.
func (s *Server) ownChallenge() protocol.URLEncodedBase64 {
	b, _ := base64.RawURLEncoding.DecodeString(s.access.Challenges.New())
	return b
}

type beginKeyInput struct {
	Body struct {
		Login string `json:"login" minLength:"1" maxLength:"64"`
	}
}

type securityKeyOutput struct {
	Body struct {
		PublicKey any `json:"public_key" doc:"options for the browser"`
	}
}

// beginKey returns the security keys to ask for. For an unknown login, or one without keys, it returns a made-up key,
// always the same, so that the answer does not reveal which logins exist.
func (s *Server) beginKey(_ context.Context, c *call, in *beginKeyInput) (*securityKeyOutput, error) {
	if wait := s.attempts.take(time.Now(), attempt{"cards", c.from, signInRate}); wait > 0 {
		return nil, tooManyAttempts(wait, "too many sign-ins from this address", "others are not affected")
	}
	rp, err := s.relyingParty()
	if err != nil {
		return nil, err
	}
	secret, _ := s.station.Credentials(in.Body.Login)
	who := keyUserOf(secret)
	if len(who.keys) == 0 {
		word, err := s.station.Sign([]byte("hivemesh no key " + in.Body.Login))
		if err != nil {
			return nil, err
		}
		id := sha256.Sum256([]byte(word))
		who = keyUser{id: "nobody", keys: []webauthn.Credential{{ID: id[:]}}}
	}
	options, _, err := rp.BeginLogin(who, webauthn.WithChallenge(s.ownChallenge()))
	if err != nil {
		return nil, err
	}
	out := &securityKeyOutput{}
	out.Body.PublicKey = options.Response
	return out, nil
}

func wrongKey() *api.Problem {
	return api.NewProblem(http.StatusUnauthorized, "wrong_key", "the security key does not belong to this login, or the answer came too late",
		"try again, or sign in with the password").At("body.assertion")
}

func (s *Server) signInKey(c *call, f *api.SignInForm) (*sessionOutput, error) {
	if wait := s.attempts.take(time.Now(), attempt{"cards", c.from, signInRate}); wait > 0 {
		return nil, tooManyAttempts(wait, "too many sign-ins from this address", "others are not affected")
	}
	rp, err := s.relyingParty()
	if err != nil {
		return nil, err
	}
	answer, err := json.Marshal(f.Assertion)
	if err != nil {
		return nil, wrongKey()
	}
	parsed, err := protocol.ParseCredentialRequestResponseBytes(answer)
	if err != nil {
		return nil, wrongKey()
	}
	secret, _ := s.station.Credentials(f.Login)
	who := keyUserOf(secret)
	challenge := parsed.Response.CollectedClientData.Challenge
	asked, err := base64.RawURLEncoding.DecodeString(challenge)
	if err != nil || len(who.keys) == 0 {
		return nil, wrongKey()
	}
	_, ceremony, err := rp.BeginLogin(who, webauthn.WithChallenge(asked)) // rebuilds the session: nothing is stored between the two requests
	if err != nil {
		return nil, wrongKey()
	}
	// The key's use counter is not stored: that would create a new version of the register at every sign-in.
	if _, err := rp.ValidateLogin(who, *ceremony, parsed); err != nil {
		return nil, wrongKey()
	}
	if err := s.access.Challenges.Use(challenge); err != nil {
		return nil, wrongKey()
	}
	return s.startSession(c, session.DeskClaims(secret, api.AuthKey))
}
