package web

import (
	"context"
	"errors"
	"net/http"
	"strings"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/access"
	"hivemesh/node/api"
	"hivemesh/node/sheet"
	"hivemesh/node/web/internal/session"
)

// browserPrefix starts the signed cookie of a browser in which a person has signed in with a password. Failed attempts
// from such a browser are counted separately, so that strangers cannot lock the person out.
const browserPrefix = "hivemesh browser "

// browserLife is how long a browser is known after a sign-in: longer than a holiday.
const browserLife = 90 * 24 * time.Hour

func (s *Server) browserCookie() string { return s.cookieName() + "_browser" }

// knownBrowserOf returns the browser's cookie for a person; empty: it has none.
func (s *Server) knownBrowserOf(cookies string, who alerts.PersonID) string {
	if said := s.anyKnownBrowser(cookies); who != "" && strings.HasPrefix(said, browserPrefix+string(who)+" ") {
		return said
	}
	return ""
}

// anyKnownBrowser returns the browser's cookie for anybody; empty: it has none. All shifts use the same browser at a
// desk.
func (s *Server) anyKnownBrowser(cookies string) string {
	list, err := http.ParseCookie(cookies)
	if err != nil {
		return ""
	}
	for _, c := range list {
		if c.Name != s.browserCookie() {
			continue
		}
		said, by, err := s.station.Verify(c.Value)
		if err == nil && by == s.station.Self().ID && strings.HasPrefix(string(said), browserPrefix) {
			return string(said)
		}
	}
	return ""
}

// newBrowserCookie returns the cookie that makes a browser known for a person.
func (s *Server) newBrowserCookie(who alerts.PersonID, now time.Time) (http.Cookie, error) {
	token, err := s.station.Sign([]byte(browserPrefix + string(who) + " " + now.UTC().Format(time.RFC3339Nano)))
	c := s.cookie(token, browserLife)
	c.Name, c.Path = s.browserCookie(), "/v1/session"
	return c, err
}

func postsOnly(detail string) *api.Problem {
	return api.NewProblem(http.StatusForbidden, "not_here", detail, "do it at a police post or centre")
}

func (s *Server) signInPassword(ctx context.Context, c *call, f *api.SignInForm) (*sessionOutput, error) {
	if !s.station.Self().Kind.Trusted() {
		return nil, postsOnly("passwords only work at police posts and centres")
	}
	secret, _ := s.station.Credentials(f.Login)
	browser := s.knownBrowserOf(c.cookies, secret.ID)
	if err := s.checkPassword(ctx, c, sheet.PlainPhone(f.Login), browser, secret.Password, f.Password); err != nil {
		return nil, err
	}
	out, err := s.startSession(c, session.DeskClaims(secret, api.AuthPassword))
	if err != nil {
		return nil, err
	}
	if browser == "" {
		cookie, err := s.newBrowserCookie(secret.ID, s.now())
		if err != nil {
			return nil, err
		}
		out.SetCookie = append(out.SetCookie, cookie)
	}
	return out, nil
}

// checkPassword checks a password, with a rate limit for failures. A known browser has a limit of its own, others are
// limited by login and address, so that nobody can lock a dispatcher out by guessing.
func (s *Server) checkPassword(ctx context.Context, c *call, login, browser, hash, password string) error {
	now := time.Now()
	uses := []attempt{{"password", c.from + "\x00" + login, passwordRate}, {"logins", c.from, addressLoginRate}}
	if browser != "" {
		uses = []attempt{{"browser", browser, passwordRate}}
	}
	if wait := s.attempts.take(now, uses...); wait > 0 {
		return tooManyAttempts(wait, "too many wrong passwords; this one was not checked", "browsers that were used to sign in before are not affected")
	}
	err := s.access.Passwords.Check(ctx, browser != "" || s.anyKnownBrowser(c.cookies) != "", hash, password)
	switch {
	case err == nil:
		s.attempts.refund(uses...)
		return nil
	case errors.Is(err, access.ErrPassword):
		return wrongPassword()
	case errors.Is(err, access.ErrBusy), ctx.Err() != nil:
		s.attempts.refund(uses...)
		return tooManyAttempts(time.Second, "too many people are signing in; the password was not checked", "alarms continue to sound")
	}
	s.attempts.refund(uses...)
	return err
}

// wrongPassword does not reveal whether the login exists.
func wrongPassword() *api.Problem {
	return api.NewProblem(http.StatusUnauthorized, "wrong_password", "wrong login or password",
		"check both; an admin can send you an invitation to set a new password").At("body")
}

func (s *Server) signInCard(c *call, f *api.SignInForm) (*sessionOutput, error) {
	if wait := s.attempts.take(time.Now(), attempt{"cards", c.from, signInRate}); wait > 0 {
		return nil, tooManyAttempts(wait, "too many sign-ins from this address", "others are not affected")
	}
	card, by, p := s.readCard(f.Card)
	if p != nil {
		return nil, p
	}
	if err := card.VerifySignIn(s.station.Self().ID, f.Challenge, f.Signature); err != nil {
		return nil, api.NewProblem(http.StatusUnauthorized, "wrong_signature", err.Error(), "sign the challenge of this station's GET /v1/entry with the card's key").At("body.signature")
	}
	if err := s.access.Challenges.Use(f.Challenge); err != nil {
		return nil, api.NewProblem(http.StatusUnauthorized, "wrong_challenge", err.Error(), "get a new one at GET /v1/entry").At("body.challenge")
	}
	out, err := s.startCardSession(c, card, by)
	if err != nil {
		return nil, err
	}
	s.noteDevice(card, "")
	out.Body.Card, err = s.renewCard(card)
	return out, err
}

// startCardSession opens a session for a card that the station by issued.
func (s *Server) startCardSession(c *call, card access.Card, by alerts.StationID) (*sessionOutput, error) {
	return s.startSession(c, session.Claims{Person: card.Person, Kiosk: card.Kiosk, Method: api.AuthCard, Device: card.Device, Since: card.LetIn().UnixMilli(), Card: by})
}

// readCard checks a card's signature and validity.
func (s *Server) readCard(text string) (access.Card, alerts.StationID, *api.Problem) {
	refuse := func(detail string) *api.Problem {
		return api.NewProblem(http.StatusUnauthorized, "bad_card", detail, recoveryRemedy).At("body.card")
	}
	said, by, err := s.station.Verify(text)
	if err != nil {
		return access.Card{}, "", refuse("the card was not issued by a station of this county")
	}
	card, err := access.ReadCard(said)
	if err != nil {
		return card, by, refuse(err.Error())
	}
	if !s.now().Before(card.ExpiresAt()) {
		return card, by, refuse("the card has expired")
	}
	return card, by, nil
}

// renewCard issues a new card in place of one that expires soon, if this station may.
func (s *Server) renewCard(old access.Card) (string, error) {
	now := s.now()
	if !old.NeedsRenewal(now) || !s.mayIssueCard(old.Person, old.Kiosk) {
		return "", nil
	}
	return s.signCard(old.Renewed(now))
}

// mayIssueCard reports whether other stations accept a card from this station for the person or kiosk.
func (s *Server) mayIssueCard(person alerts.PersonID, kiosk alerts.StationID) bool {
	self, _ := s.station.Issuer(s.station.Self().ID)
	if kiosk != "" {
		return self.MayIssueKioskCard(kiosk)
	}
	p, ok := s.station.Person(person)
	return ok && self.MayIssueCard(p)
}

func (s *Server) newCard(person alerts.PersonID, kiosk alerts.StationID, key []byte, now time.Time) (access.Card, string, error) {
	card, err := access.NewCard(person, kiosk, key, now)
	if err != nil {
		return card, "", badKey(err)
	}
	text, err := s.signCard(card)
	return card, text, err
}

func (s *Server) signCard(card access.Card) (string, error) {
	said, err := card.SignedBytes()
	if err != nil {
		return "", err
	}
	return s.station.Sign(said)
}

func (s *Server) signInKiosk(c *call, f *api.SignInForm) (*sessionOutput, error) {
	if !c.kiosk {
		return nil, api.NewProblem(http.StatusForbidden, "not_the_kiosk", "the kiosk's session can only be opened on the machine itself, at the kiosk's own address",
			"open http://127.0.0.1 with the kiosk's port there, or enrol this device as a kiosk with an invitation").At("body.kiosk")
	}
	self := s.station.Self().ID
	out, err := s.startSession(c, session.Claims{Kiosk: self, Method: api.AuthKiosk})
	if err == nil && len(f.Key) > 0 {
		_, out.Body.Card, err = s.newCard("", self, f.Key, s.now())
	}
	return out, err
}
