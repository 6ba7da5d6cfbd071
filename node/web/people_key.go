package web

import (
	"context"
	"net/http"
	"slices"

	"github.com/go-webauthn/webauthn/protocol"
	"github.com/go-webauthn/webauthn/webauthn"
	"github.com/google/uuid"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

const addKeyDoc = "Only for yourself, at a police post or centre with an https address. Pass `public_key` to " +
	"PublicKeyCredential.parseCreationOptionsFromJSON, and POST the result of navigator.credentials.create to the same path. The key " +
	"works at all posts whose address is their id under the county's domain, otherwise at this one only."

func (s *registerServer) newKey(_ context.Context, c *call, in *personPath) (*securityKeyOutput, error) {
	who, rp, err := s.ownSecurityKeys(c, in.Person)
	if err != nil {
		return nil, err
	}
	options, _, err := rp.BeginRegistration(who, withChallenge(s.keys.ownChallenge()))
	if err != nil {
		return nil, err
	}
	out := &securityKeyOutput{}
	out.Body.PublicKey = options.Response
	return out, nil
}

func withChallenge(challenge []byte) webauthn.RegistrationOption {
	return func(o *protocol.PublicKeyCredentialCreationOptions) error {
		o.Challenge = challenge
		return nil
	}
}

// ownSecurityKeys returns the asker's security keys, if they can be used here.
func (s *registerServer) ownSecurityKeys(c *call, person alerts.PersonID) (keyUser, *webauthn.WebAuthn, error) {
	if s.demo || c.who.Person != person {
		return keyUser{}, nil, needsAdmin("people register their own security keys")
	}
	rp, err := s.keys.relyingParty()
	if err != nil {
		return keyUser{}, nil, err
	}
	secret, _ := s.registry.CredentialsOf(person)
	if secret.Login == "" || secret.Password == "" {
		return keyUser{}, nil, api.NewProblem(http.StatusConflict, "no_password", "a security key is used in addition to a password, and you have none yet", "ask an admin for an invitation, and set a login and password").At("path.person")
	}
	return keyUserOf(secret), rp, nil
}

type addKeyInput struct {
	Person alerts.PersonID `path:"person" maxLength:"64"`
	Prefer string          `header:"Prefer" maxLength:"100" doc:"wait=N waits up to N seconds (20 at most) until the event is recorded"`
	Body   struct {
		ID         string         `json:"id,omitempty" maxLength:"64" pattern:"^[A-Za-z0-9._:-]+$" doc:"client-generated id; a retry with the same id makes no second change"`
		Credential map[string]any `json:"credential" doc:"result of navigator.credentials.create, as JSON"`
		Current    string         `json:"current_password" maxLength:"200"`
		OTP        string         `json:"otp,omitempty" maxLength:"12" doc:"with a password, if the county demands a second factor: the code from the authenticator app"`
	}
}

func (s *registerServer) addKey(ctx context.Context, c *call, in *addKeyInput) (*personChangeOutput, error) {
	who, rp, err := s.ownSecurityKeys(c, in.Person)
	if err != nil {
		return nil, err
	}
	b := &in.Body
	secret, _ := s.registry.CredentialsOf(in.Person)
	if _, err := s.passwords.confirm(ctx, c, secret, b.Current, b.OTP); err != nil {
		return nil, err
	}
	if len(who.keys) >= alerts.MaxKeys {
		return nil, api.NewProblem(http.StatusConflict, "too_many_keys", "you have the maximum number of security keys", "remove them with drop_keys, and register the ones you still use").At("body")
	}
	key, ok := s.keys.verifyNewKey(rp, who, b.Credential)
	if !ok {
		return nil, api.NewProblem(http.StatusUnprocessableEntity, "bad_key", "the security key's answer is not valid", "start again, and touch the key within a minute").At("body.credential")
	}
	if b.ID == "" {
		b.ID = uuid.NewString()
	}
	keys := append(slices.Clone(secret.Keys), key)
	station := alerts.Subject{Station: c.who.Station, Kind: c.who.Kind}
	return s.registers.change(ctx, c, station, in.Prefer, b.ID, c.who.HomeStation, api.PersonChange{ID: in.Person, Keys: &keys}, nil)
}
