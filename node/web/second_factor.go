package web

import (
	"context"
	"fmt"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/web/internal/session"
)

// secondFactors checks the codes of people who have given the right password; see package secondfactor. Its errors are problems.
type secondFactors interface {
	Of(alerts.Secret) string
	SignIn(ctx context.Context, s alerts.Secret, code, offered string) error
	Confirm(s alerts.Secret, code string) error
	CheckNew(login, code, offered string) error
}

// otpRate limits wrong codes for one person, from all addresses together. Only somebody with the right password uses it up.
var otpRate = session.Rate{PerSecond: 1. / 300, Burst: 10}

// withFactor runs check if the county demands a second factor, and limits wrong codes. The person's known browsers share a
// limit of their own, so that a stolen password does not lock the desk; a new password begins with full limits.
func (pw *passwords) withFactor(c *call, secret alerts.Secret, code string, check func() error) error {
	switch {
	case !pw.county.Rules().SignIn.Value().SecondFactor:
		return nil
	case pw.factors == nil:
		return postsOnly("the county demands a second factor, which this station cannot check")
	case code == "":
		return check()
	}
	known := pw.knownBrowserOf(c.cookies, secret.ID) != ""
	use := attempt{"otp", fmt.Sprint(secret.ID, secret.Password, known), otpRate}
	if wait := pw.attempts.take(time.Now(), use); wait > 0 {
		return tooManyAttempts(wait, "too many wrong codes; this one was not checked", "an admin can send you an invitation")
	}
	if err := check(); err != nil {
		return err
	}
	pw.attempts.refund(use)
	return nil
}

// signInFactor checks, or sets up, the second factor of somebody who signs in with the right password.
func (pw *passwords) signInFactor(ctx context.Context, c *call, secret alerts.Secret, f *api.SignInForm) error {
	return pw.withFactor(c, secret, f.OTP, func() error { return pw.factors.SignIn(ctx, secret, f.OTP, f.OTPSecret) })
}

// confirm checks password and code of somebody who is signed in and changes his own credentials. It returns the factor in use:
// one that is not recorded yet must be written together with a new password.
func (pw *passwords) confirm(ctx context.Context, c *call, secret alerts.Secret, password, code string) (factor *string, _ error) {
	if err := pw.checkPassword(ctx, c, secret.Login, "person "+string(c.who.Person), secret.Password, password); err != nil {
		return nil, err
	}
	err := pw.withFactor(c, secret, code, func() error {
		factor = new(pw.factors.Of(secret))
		return pw.factors.Confirm(secret, code)
	})
	return factor, err
}

// newFactor adds a new factor to a change by invitation. The old one ends in any case: this is the way back after a lost phone.
func (pw *passwords) newFactor(c *call, change *api.PersonChange, f *api.EnrolRequest) error {
	change.Factor = new("")
	return pw.withFactor(c, alerts.Secret{ID: change.ID}, f.OTP, func() error {
		change.Factor = &f.OTPSecret
		return pw.factors.CheckNew(f.Login, f.OTP, f.OTPSecret)
	})
}
