package web

import (
	"context"
	"errors"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/danielgtaylor/huma/v2"
	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/node/access"
	"hivemesh/node/api"
)

// enrolRoutes registers the use of invitations, and account recovery.
func (s *Server) enrolRoutes(post postOperation) {
	withDoc := func(op huma.Operation, doc string) huma.Operation {
		op.Description = doc
		return op
	}
	add(s, anyone, post("/v1/enrolments/look", "look-at-invitation", "Get what an invitation is for, without using it", 200, "session"), s.showInvitation)
	add(s, anyone, withDoc(post("/v1/enrolments", "enrol", "Use an invitation", 200, "session"), enrolDoc), s.enrol)
	add(s, anyone, withDoc(post("/v1/enrolments/lost", "lost-key", "Request a new invitation by SMS", 202, "session"), recoverBySMSDoc), s.recoverBySMS)
	add(s, anyone, withDoc(post("/v1/enrolments/kiosk", "lost-key-kiosk", "Get how to enrol a new phone", 200, "session"), recoverAtKioskDoc), s.recoverAtKiosk)
}

const (
	enrolDoc = "With `key`, the public key of a pair that the device generated: returns a card and a session. With `login` and `password`, at " +
		"police posts and centres: sets them and returns a session; the first admin also gives name and phone. " +
		"The same request may be repeated within a minute, in case the answer was lost."
	recoverBySMSDoc   = "The answer does not tell whether the number is known. A code is sent if it is, and if this station has a modem."
	recoverAtKioskDoc = "Only through the kiosk's own listener. A phone number proves nothing: the answer is the same for every number, and has no invitation."
)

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
	}
}

func (s *Server) showInvitation(ctx context.Context, c *call, in *invitationCodeInput) (*invitationInfoOutput, error) {
	if code, inviter := s.splitCode(in.Body.Code); inviter != "" {
		return s.showInvitationOf(ctx, c, inviter, code)
	}
	i, err := s.invitation(c, in.Body.Code)
	if err != nil {
		return nil, err
	}
	if i.Redeemed != nil {
		return nil, invitationNotFound()
	}
	self, out := s.station.Self(), &invitationInfoOutput{}
	b := &out.Body
	b.Station, b.Until, b.First = self.ID, alerts.Stamp(i.Until), i.ForFirstAdmin()
	b.Person = api.PersonInfo{Roles: []alerts.Role{alerts.Admin}, Home: self.ID}
	if !i.ForFirstAdmin() {
		if b.Person, err = s.invited(i); err != nil {
			return nil, err
		}
	}
	b.Phone = !i.ForFirstAdmin()
	b.Password = self.Kind.Trusted() && !alerts.PublicSide(b.Person.Roles)
	return out, nil
}

// invited is the person or kiosk that an invitation is for, with current roles.
func (s *Server) invited(i access.Invitation) (api.PersonInfo, error) {
	if kiosk, ok := kioskStation(i.Person); ok {
		return kioskInfo(kiosk), nil
	}
	p, ok := s.station.Person(i.Person)
	if !ok || len(p.Roles) == 0 {
		return api.PersonInfo{}, invitationNotFound()
	}
	contact, _ := s.station.Contact(p.ID)
	return api.PersonInfo{ID: p.ID, Name: contact.Name, Roles: emptyIfNil(p.Roles), Home: p.Home, Skills: p.Skills}, nil
}

func invitationNotFound() *api.Problem {
	return api.NewProblem(http.StatusNotFound, "no_invitation", access.ErrCode.Error(),
		"check the code and the station: digits work once, for a day, at the station that issued them; whoever invited you can issue another").At("body.code")
}

// takesInvitations refuses the use of any invitation in the demo, and where others could read it.
func (s *Server) takesInvitations(c *call) error {
	if s.demo {
		return api.NewProblem(http.StatusNotFound, "demo", "the demo county has no invitations", "sign in as anybody of GET /v1/people")
	}
	return s.requireSecure(c)
}

// invitation finds an invitation of this station by its code.
func (s *Server) invitation(c *call, code string) (access.Invitation, error) {
	if err := s.takesInvitations(c); err != nil {
		return access.Invitation{}, err
	}
	code, inviter := s.splitCode(code)
	if inviter != "" {
		return access.Invitation{}, invitationNotFound()
	}
	return s.findInvitation(c.from, code)
}

// findInvitation finds an invitation by its code, and limits guessing by where the code came from.
func (s *Server) findInvitation(from, code string) (access.Invitation, error) {
	uses := []attempt{{"links", from, signInRate}} // links cannot be guessed, so they are not limited by others' failures
	if access.IsDigits(code) {
		uses = []attempt{{"code", from, codeRate}, {"codes", "", allCodesRate}}
	}
	if wait := s.attempts.take(time.Now(), uses...); wait > 0 {
		return access.Invitation{}, tooManyAttempts(wait, "too many unknown codes were tried; this one was not checked", "the invitation's link works at once")
	}
	i, err := s.access.Invitations.Find(code, s.now())
	if err != nil {
		return i, invitationNotFound()
	}
	s.attempts.refund(uses...)
	if !s.stillStands(i) {
		return access.Invitation{}, invitationNotFound()
	}
	return i, nil
}

// stillStands reports whether an invitation could be made again now: its maker has the right to invite, for the roles that
// the invited person has by now, and neither was signed out of all devices since.
func (s *Server) stillStands(i access.Invitation) bool {
	if i.ForFirstAdmin() {
		return true
	}
	p, _ := s.station.Person(i.Person)
	if kiosk, ok := kioskStation(i.Person); ok {
		p = alerts.Person{Roles: []alerts.Role{alerts.KioskRole}, Home: kiosk}
	}
	if !s.station.Admits(i.Person, "", i.MadeAt()) || !s.station.Admits(i.By, "", i.MadeAt()) {
		return false
	}
	if i.By == bySMS {
		return alerts.PublicSide(p.Roles)
	}
	maker, _ := s.station.Person(i.By) // nobody, for one that an older program's kiosk gave for a telephone number
	as := alerts.Subject{Person: maker.ID, Roles: maker.Roles, Home: maker.Home, Grids: maker.Grids, Bounds: maker.Bounds}
	return alerts.MayInvite(as, maker.Home, p)
}

type enrolInput struct{ Body api.EnrolRequest }

type enrolOutput struct {
	SetCookie []http.Cookie `header:"Set-Cookie"`
	Body      api.EnrolResponse
}

func (s *Server) enrol(ctx context.Context, c *call, in *enrolInput) (*enrolOutput, error) {
	if code, inviter := s.splitCode(in.Body.Code); inviter != "" {
		return s.enrolAt(ctx, c, inviter, code, in)
	}
	i, err := s.invitation(c, in.Body.Code)
	if err != nil {
		return nil, err
	}
	var opened *sessionOutput
	out := &enrolOutput{}
	switch f := &in.Body; {
	case len(f.Key) > 0 && f.Login == "" && f.Password == "" && !i.ForFirstAdmin():
		opened, out.Body.Card, err = s.enrolDevice(c, i, f.Key, f.Device)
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
func (s *Server) enrolDevice(c *call, i access.Invitation, key []byte, name string) (*sessionOutput, string, error) {
	card, text, err := s.redeemForDevice(i, key, name)
	if err != nil {
		return nil, "", err
	}
	opened, err := s.startCardSession(c, card, s.station.Self().ID)
	return opened, text, err
}

// redeemForDevice issues a card for the device's key. It redeems the invitation first, which returns the time of first
// use: a repeated request gets the same card.
func (s *Server) redeemForDevice(i access.Invitation, key []byte, name string) (card access.Card, text string, err error) {
	device, err := access.DeviceID(key)
	if err != nil {
		return card, "", badKey(err)
	}
	person := i.Person
	kiosk, isKiosk := kioskStation(person)
	if isKiosk {
		person = ""
	}
	if !s.mayIssueCard(person, kiosk) {
		return card, "", postsOnly("this station may not issue a card for this person: the roles have changed since the invitation")
	}
	at, err := s.access.Invitations.Redeem(i, device, s.now())
	if errors.Is(err, access.ErrCode) {
		return card, "", invitationNotFound()
	}
	s.logNotSaved(err)
	if card, text, err = s.newCard(person, kiosk, key, at); err == nil {
		s.noteDevice(card, strings.TrimSpace(name))
	}
	return card, text, err
}

func badKey(err error) *api.Problem {
	return api.NewProblem(http.StatusUnprocessableEntity, "bad_key", err.Error(), "make the key with WebCrypto: ECDSA, namedCurve P-256").At("body.key")
}

// noteDevice adds a device to the list that its owner sees, and tells the owner's other devices if it was not there yet.
func (s *Server) noteDevice(card access.Card, name string) {
	owner := card.Person
	if card.Kiosk != "" {
		owner = api.KioskPerson(card.Kiosk)
	}
	same := func(d access.Device) bool { return d.ID == card.Device }
	known := slices.ContainsFunc(s.access.Devices.Of(owner), same)
	s.logNotSaved(s.access.Devices.MarkSeen(owner, card, name, s.now()))
	if !known {
		s.hub.TellOfNewDevices(owner, s.access.Devices.Of(owner))
	}
}

// logNotSaved logs that a change was not written to disk and will be lost at the next restart.
func (s *Server) logNotSaved(err error) {
	if err != nil {
		s.log.Warn("change not written to disk; it is lost when this station restarts", zap.Error(err))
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
