package web

import (
	"context"
	"encoding/json"
	"net/http"
	"strings"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/node/access"
	"hivemesh/node/api"
	"hivemesh/node/web/internal/joined"
	"hivemesh/node/web/internal/session"
)

// An invitation stays at the station that issued it. If phones cannot reach that station, its link names a post or centre,
// which passes each use on. The issuer redeems the invitation and signs the card, so that it works once wherever it is
// used, and a village box's word is worth no more than before: its cards end when it is expelled.

// inviterMark stands in a code between the secret or the digits, which never contain it, and the issuing station.
const inviterMark = "_"

// Failed uses that are passed on cost a village box traffic on its SIM card.
var (
	passedOnRate    = session.Rate{PerSecond: 1. / 10, Burst: 20} // from one address
	allPassedOnRate = session.Rate{PerSecond: 1, Burst: 60}       // to one station
)

// inviterRequest uses an invitation for a device, or without a key asks what it is for.
type inviterRequest struct {
	Code   string `json:"code"`
	Key    []byte `json:"key,omitempty"`
	Device string `json:"device,omitempty"`

	Joined *joined.Question `json:"joined,omitempty"` // instead of all else
}

type inviterAnswer struct {
	Refused string          `json:"refused,omitempty"` // code of the problem
	Person  alerts.PersonID `json:"person,omitempty"`
	Until   time.Time       `json:"until"`
	Card    string          `json:"card,omitempty"`
	Joined  *joined.Answer  `json:"joined,omitempty"`
}

// askInviter passes the use of an invitation to the station that issued it. It believes the answer only for a person whom
// that station may invite.
func (s *enrolServer) askInviter(ctx context.Context, c *call, inviter alerts.StationID, ask inviterRequest) (a inviterAnswer, err error) {
	if err := s.invitations.takesInvitations(c); err != nil {
		return a, err
	}
	issuer, known := s.members.Issuer(inviter)
	if !known || s.phones == nil || !s.members.Self().Kind.Trusted() {
		return a, invitationNotFound()
	}
	uses := []attempt{{"passed on", c.from, passedOnRate}, {"passed to", string(inviter), allPassedOnRate}}
	if access.IsDigits(ask.Code) {
		uses = append(uses, attempt{"code", c.from, codeRate})
	}
	if wait := s.attempts.take(time.Now(), uses...); wait > 0 {
		return a, tooManyAttempts(wait, "too many codes were tried; this one was not checked", "the invitation is still valid")
	}
	request, err := json.Marshal(ask)
	if err != nil {
		return a, err
	}
	answer, err := s.phones.AskInviter(ctx, inviter, request)
	if err == nil {
		err = json.Unmarshal(answer, &a)
	}
	if err != nil {
		s.log.Info("the station that issued an invitation did not answer", zap.String("station", string(inviter)), zap.Error(err))
		return a, api.NewProblem(http.StatusServiceUnavailable, "inviter_unreachable", "station "+string(inviter)+", which issued the invitation, does not answer",
			"try again when it has power and its uplink, or ask for an invitation at a police post")
	}
	if a.Refused == "too_many_tries" {
		return a, tooManyAttempts(time.Minute, "too many unknown codes were tried; this one was not checked", "the invitation's link works at once")
	}
	if p, ok := s.county.Person(a.Person); a.Refused != "" || !ok || !alerts.PublicSide(p.Roles) || !issuer.MayIssueCard(p) {
		return a, invitationNotFound()
	}
	s.attempts.refund(uses...)
	return a, nil
}

// showInvitationOf is showInvitation for an invitation of another station.
func (s *enrolServer) showInvitationOf(ctx context.Context, c *call, inviter alerts.StationID, code string) (*invitationInfoOutput, error) {
	a, err := s.askInviter(ctx, c, inviter, inviterRequest{Code: code})
	if err != nil {
		return nil, err
	}
	out := &invitationInfoOutput{}
	b := &out.Body
	b.Station, b.Until, b.Phone = inviter, alerts.Stamp(a.Until), true
	if b.Person, err = s.invitations.invited(access.Invitation{Person: a.Person}); err != nil {
		return nil, err
	}
	return out, nil
}

// enrolAt is enrol for an invitation of another station: that one issues the card, this one the session.
func (s *enrolServer) enrolAt(ctx context.Context, c *call, inviter alerts.StationID, code string, in *enrolInput) (*enrolOutput, error) {
	f := &in.Body
	if len(f.Key) == 0 || f.Login != "" || f.Password != "" {
		return nil, api.NewProblem(http.StatusUnprocessableEntity, "invalid", "an invitation of another station enrols a device only", "give key").At("body")
	}
	device, err := access.DeviceID(f.Key)
	if err != nil {
		return nil, badKey(err)
	}
	a, err := s.askInviter(ctx, c, inviter, inviterRequest{Code: code, Key: f.Key, Device: f.Device})
	if err != nil {
		return nil, err
	}
	card, by, p := s.cards.readCard(a.Card)
	if p != nil {
		return nil, p
	}
	if by != inviter || card.Person != a.Person || card.Kiosk != "" || card.Device != device {
		return nil, invitationNotFound()
	}
	opened, err := s.starter.startCardSession(c, card, by)
	if err != nil {
		return nil, err
	}
	s.cards.noteDevice(card, strings.TrimSpace(f.Device), c.page)
	out := &enrolOutput{SetCookie: opened.SetCookie}
	out.Body.Card, out.Body.Session = a.Card, opened.Body
	return out, nil
}

// answerInvitation answers a post or centre at which a phone uses an invitation of this station.
func (s *enrolServer) answerInvitation(from alerts.StationID, request []byte) []byte {
	a, err := s.useInvitationFrom(from, request)
	if err != nil {
		a = inviterAnswer{Refused: problemOf(err).Code}
	}
	answer, _ := json.Marshal(a) // strings and a time
	return answer
}

func (s *enrolServer) useInvitationFrom(from alerts.StationID, request []byte) (a inviterAnswer, err error) {
	var ask inviterRequest
	if asker, known := s.members.Issuer(from); s.demo || !known || !asker.Kind.Trusted() || json.Unmarshal(request, &ask) != nil {
		return a, invitationNotFound()
	}
	if ask.Joined != nil {
		return inviterAnswer{Joined: new(s.invitations.joined.Answer(*ask.Joined))}, nil
	}
	i, err := s.invitations.findInvitation("station "+string(from), ask.Code)
	if err != nil {
		return a, err
	}
	if p, ok := s.county.Person(i.Person); !ok || len(p.Roles) == 0 || !alerts.PublicSide(p.Roles) || len(ask.Key) == 0 && i.Redeemed != nil {
		return a, invitationNotFound()
	}
	a.Person, a.Until = i.Person, i.Until
	if len(ask.Key) > 0 {
		_, a.Card, err = s.redeemForDevice(context.Background(), i, ask.Key, ask.Device, "")
	}
	return a, err
}
