package web

import (
	"context"
	"errors"
	"net/http"
	"strings"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/node/access"
	"hivemesh/node/api"
)

const (
	enrolDoc = "With `key`, the public key of a pair that the device generated: returns a card and a session. With `login` and `password`, at " +
		"police posts and centres: sets them and returns a session; the first admin also gives name and phone. " +
		"The same request may be repeated within a minute, in case the answer was lost."
	recoverBySMSDoc   = "The answer does not tell whether the number is known. A code is sent if it is, and if this station has a modem."
	recoverAtKioskDoc = "Only through the kiosk's own listener. A phone number proves nothing: the answer is the same for every number, and has no invitation."
)

// enrolServer serves the use of invitations.
type enrolServer struct {
	members     Members
	county      County
	registry    PeopleRegistry
	phones      Phones // nil: every station serves the phones of its own people
	attempts    *attemptLimits
	access      *access.Service
	cards       *cardIssuer
	starter     *sessionStarter
	passwords   *passwords
	invitations *invitations
	registers   *registerWriter
	demo        bool
	now         func() time.Time
	log         *zap.Logger

	enrolling enrolling
}

func newEnrolServer(p *parts) *enrolServer {
	return &enrolServer{
		members: p.members, county: p.county, registry: p.registry, phones: p.phones, attempts: p.attempts, access: p.access,
		cards: p.cards, starter: p.starter, passwords: p.passwords, invitations: p.invitations, registers: p.registers, demo: p.demo,
		now: p.now, log: p.log,
	}
}

func (s *enrolServer) routes(r *router) {
	add(r, anyone, post("/v1/enrolments/look", "look-at-invitation", "Get what an invitation is for, without using it", 200, "session"), s.showInvitation)
	add(r, anyone, withDoc(post("/v1/enrolments", "enrol", "Use an invitation", 200, "session"), enrolDoc), s.enrol)
}

type invitationCodeInput struct {
	Body struct {
		Code string `json:"code" minLength:"8" maxLength:"100" doc:"from the invitation link, or the eight digits. At a post or centre, digits of another station are followed by _ and its id"`
	}
}

type invitationInfoOutput struct {
	Body struct {
		Person   api.PersonInfo   `json:"person"`
		Station  alerts.StationID `json:"station" doc:"the station that issued the invitation"`
		Until    alerts.Stamp     `json:"until"`
		Phone    bool             `json:"phone" doc:"it can enrol a device"`
		Password bool             `json:"password" doc:"it can set a login and password"`
		First    bool             `json:"first" doc:"it is for the first admin, who has to give name and phone"`
		Login    string           `json:"login,omitempty" doc:"the present login, if the invitation only resets a password"`
	}
}

func (s *enrolServer) showInvitation(ctx context.Context, c *call, in *invitationCodeInput) (*invitationInfoOutput, error) {
	if code, inviter := s.invitations.splitCode(in.Body.Code); inviter != "" {
		return s.showInvitationOf(ctx, c, inviter, code)
	}
	i, err := s.invitations.invitation(c, in.Body.Code)
	if err != nil {
		return nil, err
	}
	if i.Redeemed != nil {
		return nil, invitationNotFound()
	}
	self, out := s.members.Self(), &invitationInfoOutput{}
	b := &out.Body
	b.Station, b.Until, b.First = self.ID, alerts.Stamp(i.Until), i.ForFirstAdmin()
	b.Person = api.PersonInfo{Roles: []alerts.Role{alerts.Admin}, Home: self.ID}
	if !i.ForFirstAdmin() {
		if b.Person, err = s.invitations.invited(i); err != nil {
			return nil, err
		}
	}
	if i.ResetsPassword() {
		secret, _ := s.registry.CredentialsOf(i.Person)
		b.Login = secret.Login
	}
	b.Phone = !setsPasswordOnly(i)
	b.Password = self.Kind.Trusted() && !alerts.PublicSide(b.Person.Roles)
	return out, nil
}

// setsPasswordOnly reports whether an invitation was made at the station's machine, and so enrols no device.
func setsPasswordOnly(i access.Invitation) bool { return i.ForFirstAdmin() || i.ResetsPassword() }

type enrolInput struct{ Body api.EnrolRequest }

type enrolOutput struct {
	SetCookie []http.Cookie `header:"Set-Cookie"`
	Body      api.EnrolResponse
}

func (s *enrolServer) enrol(ctx context.Context, c *call, in *enrolInput) (*enrolOutput, error) {
	if code, inviter := s.invitations.splitCode(in.Body.Code); inviter != "" {
		return s.enrolAt(ctx, c, inviter, code, in)
	}
	i, err := s.invitations.invitation(c, in.Body.Code)
	if err != nil {
		return nil, err
	}
	var opened *sessionOutput
	out := &enrolOutput{}
	switch f := &in.Body; {
	case len(f.Key) > 0 && f.Login == "" && f.Password == "" && !setsPasswordOnly(i):
		opened, out.Body.Card, err = s.enrolDevice(ctx, c, i, f.Key, f.Device)
	case len(f.Key) == 0 && f.Login != "" && f.Password != "":
		opened, err = s.enrolLogin(ctx, c, i, in)
	case i.ForFirstAdmin():
		err = api.NewProblem(http.StatusUnprocessableEntity, "invalid", "the first admin must set a login and password", "give login, password, name and phone").At("body")
	default:
		err = api.NewProblem(http.StatusUnprocessableEntity, "invalid", "give either key, or login and password", "POST /v1/enrolments/look says what the invitation is for").At("body")
	}
	if err != nil {
		return nil, err
	}
	out.SetCookie, out.Body.Session = opened.SetCookie, opened.Body
	return out, nil
}

// enrolDevice issues a card for the device's key, and opens its session.
func (s *enrolServer) enrolDevice(ctx context.Context, c *call, i access.Invitation, key []byte, name string) (*sessionOutput, string, error) {
	card, text, err := s.redeemForDevice(ctx, i, key, name, c.page)
	if err != nil {
		return nil, "", err
	}
	opened, err := s.starter.startCardSession(c, card, s.members.Self().ID)
	return opened, text, err
}

// redeemForDevice issues a card for the device's key. It redeems the invitation first, which returns the time of first
// use: a repeated request gets the same card.
func (s *enrolServer) redeemForDevice(ctx context.Context, i access.Invitation, key []byte, name, page string) (card access.Card, text string, err error) {
	device, err := access.DeviceID(key)
	if err != nil {
		return card, "", badKey(err)
	}
	person := i.Person
	kiosk, isKiosk := kioskStation(person)
	if isKiosk {
		person = ""
	}
	if !s.cards.mayIssueCard(person, kiosk) {
		return card, "", postsOnly("this station may not issue a card for this person: the roles have changed since the invitation")
	}
	if s.invitations.joinedElsewhere(ctx, i) {
		_, err := s.access.Invitations.VoidSlips(person)
		logNotSaved(s.log, err)
		return card, "", invitationNotFound()
	}
	at, err := s.access.Invitations.Redeem(i, device, s.now())
	if errors.Is(err, access.ErrCode) {
		return card, "", invitationNotFound()
	}
	logNotSaved(s.log, err)
	if card, text, err = s.cards.newCard(person, kiosk, key, at); err == nil {
		s.cards.sources.ListCard(card)
		s.cards.noteDevice(card, strings.TrimSpace(name), page)
	}
	return card, text, err
}

// logNotSaved logs that a change was not written to disk and will be lost at the next restart.
func logNotSaved(log *zap.Logger, err error) {
	if err != nil {
		log.Warn("change not written to disk; it is lost when this station restarts", zap.Error(err))
	}
}

func kioskInfo(of alerts.StationID) api.PersonInfo {
	return api.PersonInfo{ID: api.KioskPerson(of), Name: string(of), Roles: []alerts.Role{alerts.KioskRole}, Home: of}
}

// kioskStation is the station of a kiosk's person id.
func kioskStation(id alerts.PersonID) (alerts.StationID, bool) {
	station, ok := strings.CutPrefix(string(id), string(api.KioskPerson("")))
	if !ok {
		return "", false
	}
	return alerts.StationID(station), true
}
