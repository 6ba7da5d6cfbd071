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
	"hivemesh/node/access"
	"hivemesh/node/api"
	"hivemesh/node/web/internal/session"
)

// Security keys are an alternative to passwords at desks: nothing to remember, and nothing that another site could ask
// for. The challenge is one of the station's own, so that no state is kept between the two requests of a ceremony.

const keyDoc = "For a login with a registered security key. Pass `public_key` to " +
	"PublicKeyCredential.parseRequestOptionsFromJSON, and send the result of navigator.credentials.get as `assertion` to POST /v1/session."

// anyOrder accepts the security keys that do not sort their CBOR maps, although the standard tells them to.
var anyOrder = protocol.WithResponsePolicy(protocol.ResponsePolicy{AllowNonCanonicalKeyOrder: true})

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

// securityKeys holds the ceremonies of security keys.
type securityKeys struct {
	members    Members
	access     *access.Service
	site       *site
	demo       bool
	countyName string
}

func newSecurityKeys(p *parts) *securityKeys {
	return &securityKeys{members: p.members, access: p.access, site: p.site, demo: p.demo, countyName: p.countyName}
}

// takesKeys reports whether security keys work here: they need https and a domain.
func (sk *securityKeys) takesKeys() bool {
	return !sk.demo && sk.members.Self().Kind.Trusted() && sk.site.hasHTTPS() && strings.Contains(sk.keyDomain(), ".")
}

// keyDomain is the domain that security keys are registered for: the county's, if the station's host name is its id
// under it.
func (sk *securityKeys) keyDomain() string {
	self := sk.members.Self()
	u, err := url.Parse(sk.site.url())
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
func (sk *securityKeys) keyOrigins() []string {
	origins, domain := []string{sk.site.url()}, sk.keyDomain()
	for _, st := range sk.members.Stations() {
		u, err := url.Parse(origin(st.URL))
		if err != nil || u.Scheme != "https" || u.Hostname() != strings.ToLower(string(st.ID))+"."+domain {
			continue
		}
		if certified, known := sk.members.Issuer(st.ID); known && certified.Kind.Trusted() {
			origins = append(origins, u.String())
		}
	}
	return origins
}

func (sk *securityKeys) relyingParty() (*webauthn.WebAuthn, error) {
	if !sk.takesKeys() {
		return nil, postsOnly("security keys only work at police posts and centres with an https address")
	}
	return webauthn.New(&webauthn.Config{
		RPID: sk.keyDomain(), RPDisplayName: "HiveMesh " + sk.countyName, RPOrigins: sk.keyOrigins(),
		AuthenticatorSelection: protocol.AuthenticatorSelection{
			// Keys with a PIN ask for it. One without is still safer than a password.
			UserVerification: protocol.VerificationPreferred, ResidentKey: protocol.ResidentKeyRequirementDiscouraged,
			AuthenticatorAttachment: protocol.CrossPlatform,
		},
	})
}

// ownChallenge is a challenge of this station in the library's type.
func (sk *securityKeys) ownChallenge() protocol.URLEncodedBase64 {
	b, _ := base64.RawURLEncoding.DecodeString(sk.access.Challenges.New())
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
func (s *sessionServer) beginKey(_ context.Context, c *call, in *beginKeyInput) (*securityKeyOutput, error) {
	if wait := s.attempts.take(time.Now(), attempt{"cards", c.from, signInRate}); wait > 0 {
		return nil, tooManyAttempts(wait, "too many sign-ins from this address", "others are not affected")
	}
	rp, err := s.keys.relyingParty()
	if err != nil {
		return nil, err
	}
	secret, _ := s.registry.Credentials(in.Body.Login)
	who := keyUserOf(secret)
	if len(who.keys) == 0 {
		word, err := s.signer.Sign([]byte("hivemesh no key " + in.Body.Login))
		if err != nil {
			return nil, err
		}
		id := sha256.Sum256([]byte(word))
		who = keyUser{id: "nobody", keys: []webauthn.Credential{{ID: id[:]}}}
	}
	options, _, err := rp.BeginLogin(who, webauthn.WithChallenge(s.keys.ownChallenge()))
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

func (s *sessionServer) signInKey(c *call, f *api.SignInForm) (*sessionOutput, error) {
	if wait := s.attempts.take(time.Now(), attempt{"cards", c.from, signInRate}); wait > 0 {
		return nil, tooManyAttempts(wait, "too many sign-ins from this address", "others are not affected")
	}
	secret, _ := s.registry.Credentials(f.Login)
	if err := s.keys.verify(secret, f.Assertion); err != nil {
		return nil, err
	}
	return s.starter.startSession(c, session.DeskClaims(secret, api.AuthKey))
}

// verify checks the answer of one of a person's security keys to a challenge of this station.
func (sk *securityKeys) verify(secret alerts.Secret, assertion map[string]any) error {
	rp, err := sk.relyingParty()
	if err != nil {
		return err
	}
	answer, err := json.Marshal(assertion)
	if err != nil {
		return wrongKey()
	}
	parsed, err := protocol.ParseCredentialRequestResponseBytes(answer, anyOrder)
	if err != nil {
		return wrongKey()
	}
	who := keyUserOf(secret)
	challenge := parsed.Response.CollectedClientData.Challenge
	asked, err := base64.RawURLEncoding.DecodeString(challenge)
	if err != nil || len(who.keys) == 0 {
		return wrongKey()
	}
	_, ceremony, err := rp.BeginLogin(who, webauthn.WithChallenge(asked)) // rebuilds the session: nothing is stored between the two requests
	if err != nil {
		return wrongKey()
	}
	// The key's use counter is not stored: that would create a new version of the register at every sign-in.
	if _, err := rp.ValidateLogin(who, *ceremony, parsed); err != nil {
		return wrongKey()
	}
	if err := sk.access.Challenges.Use(challenge); err != nil {
		return wrongKey()
	}
	return nil
}

// verifyNewKey checks the answer of a new security key and returns it in storable form.
func (sk *securityKeys) verifyNewKey(rp *webauthn.WebAuthn, who keyUser, credential map[string]any) ([]byte, bool) {
	answer, err := json.Marshal(credential)
	if err != nil {
		return nil, false
	}
	parsed, err := protocol.ParseCredentialCreationResponseBytes(answer, anyOrder)
	if err != nil {
		return nil, false
	}
	challenge := parsed.Response.CollectedClientData.Challenge
	asked, err := base64.RawURLEncoding.DecodeString(challenge)
	if err != nil {
		return nil, false
	}
	_, ceremony, err := rp.BeginRegistration(who, withChallenge(asked)) // rebuilds the session: nothing is stored between the two requests
	if err != nil {
		return nil, false
	}
	key, err := rp.CreateCredential(who, *ceremony, parsed)
	if err != nil {
		return nil, false
	}
	written, err := json.Marshal(key)
	return written, err == nil && sk.access.Challenges.Use(challenge) == nil
}
