package web

import (
	"context"
	"encoding/json"
	"net/http"
	"reflect"

	"github.com/danielgtaylor/huma/v2"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/county/rights"
)

func (s *registerServer) inviteRoute(r *router) {
	op, doc := post("/v1/people/{person}/invitation", "invite-person", "Create an invitation", 200, "people"), r.api.OpenAPI()
	op.Description, op.RequestBody = inviteDoc, &huma.RequestBody{}
	add(r, signedIn, op, s.invitePerson)
	proof := doc.Components.Schemas.Schema(reflect.TypeFor[api.InvitationRequest](), true, "InvitationRequest")
	doc.Paths[op.Path].Post.RequestBody = &huma.RequestBody{Content: map[string]*huma.MediaType{"application/json": {Schema: proof}}}
}

type inviteInput struct {
	Person  alerts.PersonID `path:"person" maxLength:"64"`
	RawBody []byte          // read only where a proof is needed: released programs may send anything
}

func (s *registerServer) invitePerson(ctx context.Context, c *call, in *inviteInput) (*invitationOutput, error) {
	if err := s.invitations.mayInvite(c.who, in.Person); err != nil {
		return nil, err
	}
	if err := s.checkInviter(ctx, c, in); err != nil {
		return nil, err
	}
	return s.invitations.invite(in.Person, c.who.AsMaker())
}

// checkInviter asks for more than an open page where the county demands a second factor: an invitation replaces password and factor.
func (s *registerServer) checkInviter(ctx context.Context, c *call, in *inviteInput) error {
	rules := s.county.Rules()
	switch {
	case !rules.SignIn.Value().SecondFactor:
		return nil
	case in.Person == c.who.Person:
		return s.checkProof(ctx, c, in.RawBody)
	case rights.MakesAdmin(nil, s.registry.Grants(in.Person)):
		return rights.CheckProven(rules, c.who.Subject)
	}
	return nil
}

// checkProof checks the password and code, or the security key, that a request brings for its own person.
func (s *registerServer) checkProof(ctx context.Context, c *call, body []byte) error {
	var proof api.InvitationRequest
	unreadable := json.Unmarshal(body, &proof) != nil
	secret, _ := s.registry.CredentialsOf(c.who.Person)
	switch {
	case secret.Password == "":
		return api.NewProblem(http.StatusForbidden, "not_oneself", "in this county nobody invites himself without a password, which only posts and centres check",
			"ask a dispatcher or an admin to invite you")
	case unreadable, proof.Current == "" && proof.Assertion == nil:
		return api.NewProblem(http.StatusUnauthorized, "proof_needed", "in this county you sign in again, in the same request, to invite yourself",
			"send it again with current_password and otp, or with assertion").At("body.current_password")
	}
	if err := requireSecure(c); err != nil {
		return err
	}
	if proof.Current == "" {
		return s.keys.verify(secret, proof.Assertion)
	}
	_, err := s.passwords.confirm(ctx, c, secret, proof.Current, proof.OTP)
	return err
}
