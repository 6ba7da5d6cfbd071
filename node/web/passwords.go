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

// passwords checks and sets passwords, and knows the browsers that were used with them.
type passwords struct {
	members  Members
	signer   Signer
	county   County
	factors  secondFactors
	registry PeopleRegistry
	attempts *attemptLimits
	access   *access.Service
	site     *site
	starter  *sessionStarter
	now      func() time.Time
}

func newPasswords(p *parts) *passwords {
	return &passwords{
		members: p.members, signer: p.signer, registry: p.registry, attempts: p.attempts, access: p.access, site: p.site,
		starter: p.starter, now: p.now, county: p.county, factors: p.factors,
	}
}

func (pw *passwords) browserCookie() string { return pw.site.cookieName() + "_browser" }

// knownBrowserOf returns the browser's cookie for a person; empty: it has none.
func (pw *passwords) knownBrowserOf(cookies string, who alerts.PersonID) string {
	if said := pw.anyKnownBrowser(cookies); who != "" && strings.HasPrefix(said, browserPrefix+string(who)+" ") {
		return said
	}
	return ""
}

// anyKnownBrowser returns the browser's cookie for anybody; empty: it has none. All shifts use the same browser at a
// desk.
func (pw *passwords) anyKnownBrowser(cookies string) string {
	list, err := http.ParseCookie(cookies)
	if err != nil {
		return ""
	}
	for _, c := range list {
		if c.Name != pw.browserCookie() {
			continue
		}
		said, by, err := pw.signer.Verify(c.Value)
		if err == nil && by == pw.members.Self().ID && strings.HasPrefix(string(said), browserPrefix) {
			return string(said)
		}
	}
	return ""
}

// newBrowserCookie returns the cookie that makes a browser known for a person.
func (pw *passwords) newBrowserCookie(who alerts.PersonID, now time.Time) (http.Cookie, error) {
	token, err := pw.signer.Sign([]byte(browserPrefix + string(who) + " " + now.UTC().Format(time.RFC3339Nano)))
	c := pw.site.cookie(token, browserLife)
	c.Name, c.Path = pw.browserCookie(), "/v1/session"
	return c, err
}

func (pw *passwords) signInPassword(ctx context.Context, c *call, f *api.SignInForm) (*sessionOutput, error) {
	if !pw.members.Self().Kind.Trusted() {
		return nil, postsOnly("passwords only work at police posts and centres")
	}
	secret, _ := pw.registry.Credentials(f.Login)
	browser := pw.knownBrowserOf(c.cookies, secret.ID)
	if err := pw.checkPassword(ctx, c, sheet.PlainPhone(f.Login), browser, secret.Password, f.Password); err != nil {
		return nil, err
	}
	if err := pw.signInFactor(ctx, c, secret, f); err != nil {
		return nil, err
	}
	out, err := pw.starter.startSession(c, session.DeskClaims(secret, api.AuthPassword))
	if err != nil {
		return nil, err
	}
	if browser == "" {
		cookie, err := pw.newBrowserCookie(secret.ID, pw.now())
		if err != nil {
			return nil, err
		}
		out.SetCookie = append(out.SetCookie, cookie)
	}
	return out, nil
}

// checkPassword checks a password, with a rate limit for failures. A known browser has a limit of its own, others are
// limited by login and address, so that nobody can lock a dispatcher out by guessing.
func (pw *passwords) checkPassword(ctx context.Context, c *call, login, browser, hash, password string) error {
	now := time.Now()
	uses := []attempt{{"password", c.from + "\x00" + login, passwordRate}, {"logins", c.from, addressLoginRate}}
	if browser != "" {
		uses = []attempt{{"browser", browser, passwordRate}}
	}
	if wait := pw.attempts.take(now, uses...); wait > 0 {
		return tooManyAttempts(wait, "too many wrong passwords; this one was not checked", "browsers that were used to sign in before are not affected")
	}
	err := pw.access.Passwords.Check(ctx, browser != "" || pw.anyKnownBrowser(c.cookies) != "", hash, password)
	switch {
	case err == nil:
		pw.attempts.refund(uses...)
		return nil
	case errors.Is(err, access.ErrPassword):
		return wrongPassword()
	case errors.Is(err, access.ErrBusy), ctx.Err() != nil:
		pw.attempts.refund(uses...)
		return tooManyAttempts(time.Second, "too many people are signing in; the password was not checked", "alarms continue to sound")
	}
	pw.attempts.refund(uses...)
	return err
}

// wrongPassword does not reveal whether the login exists.
func wrongPassword() *api.Problem {
	return api.NewProblem(http.StatusUnauthorized, "wrong_password", "wrong login or password",
		"check both; an admin can send you an invitation to set a new password").At("body")
}

// newPassword checks a new password and adds its hash to the change.
func (pw *passwords) newPassword(ctx context.Context, change *api.PersonChange, password string, known ...string) error {
	contact, _ := pw.registry.Contact(change.ID)
	known = append(known, contact.Name, contact.Phone)
	if change.Login != nil {
		known = append(known, *change.Login)
	}
	if err := access.CheckPassword(password, known...); err != nil {
		return api.NewProblem(http.StatusUnprocessableEntity, "weak_password", err.Error(), "choose another; a longer one is better").At("body.password")
	}
	hash, err := pw.access.Passwords.Hash(ctx, password)
	change.Password = &hash
	return err
}
