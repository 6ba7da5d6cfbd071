package web

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"math"
	"net/http"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/web/internal/session"
)

// Residents report from their own phones at /report, without an account. The page makes a secret, which stands for this
// phone at this station: with it the phone finds its own reports again, and nothing else.

// residentOperations are all that a resident's phone may use, beside what everybody may. Each shows or changes the phone's
// own reports only, names whom they may be for, or is public in a village, and costs little: lists search all incidents, so that the phone asks for
// each by its id.
var residentOperations = map[string]bool{
	raiseID: true, actID: true, photoID: true, showPhotoID: true, signOutID: true,
	"get-incident": true, "get-event": true, "who-am-i": true, activeID: true, mediatorsID: true, bulletinID: true,
	listWarningsID: true,
}

// residentLimit limits what residents' phones send. A phone can forget its secret and be a new one, so that there is a
// limit for its address and one for the station as well. Behind a proxy, or in a village's Wi-Fi, many share an address:
// its limit is far above what one village reports at once, and still leaves room for others. Kiosks have none of these.
type residentLimit struct{ phone, address, station session.Rate }

// residentAlarms names the limit of reports that sound an alarm. It is their own, so that small matters cannot use it up.
const residentAlarms = "alarm"

var residentLimits = map[string]residentLimit{
	// An accident brings a handful of reports from one phone: the crash, the fire, those who are hurt, a correction.
	residentAlarms: {session.Rate{PerSecond: 1. / 300, Burst: 10}, session.Rate{PerSecond: 1. / 15, Burst: 60}, session.Rate{PerSecond: 1. / 5, Burst: 150}},
	// All other reports.
	raiseID: {session.Rate{PerSecond: 1. / 300, Burst: 10}, session.Rate{PerSecond: 1. / 15, Burst: 60}, session.Rate{PerSecond: 1. / 5, Burst: 150}},
	// Answers, notes and verdicts: a description has some ten of them.
	actID: {session.Rate{PerSecond: 1. / 10, Burst: 60}, session.Rate{PerSecond: 1, Burst: 600}, session.Rate{PerSecond: 3, Burst: 1500}},
	// Each photo takes a village station a second, and its disk some hundred kilobytes.
	photoID: {session.Rate{PerSecond: 1. / 60, Burst: 10}, session.Rate{PerSecond: 1. / 15, Burst: 60}, session.Rate{PerSecond: 1. / 5, Burst: 150}},
}

// signInResident opens the session of a resident's phone.
func (s *sessionServer) signInResident(c *call, f *api.SignInForm) (*sessionOutput, error) {
	if wait := s.attempts.take(time.Now(), attempt{"residents", c.from, signInRate}); wait > 0 {
		return nil, tooManyAttempts(wait, "too many sign-ins from this address", "call 110 if somebody is in danger")
	}
	sum := sha256.Sum256([]byte("hivemesh resident " + f.Resident))
	say := session.Claims{Resident: hex.EncodeToString(sum[:16])}
	say.SetVisit(alerts.Visit{Secret: hex.EncodeToString(sum[16:])}) // the record shows the first half only
	out, err := s.starter.startSession(c, say)
	if err == nil {
		out.SetCookie = nil // the browser may be an officer's, who is signed in here
	}
	return out, err
}

// residentRefused is the problem for a resident's phone that asks for anything but its own reports.
func residentRefused() *api.Problem {
	return api.NewProblem(http.StatusForbidden, "residents", "a resident's phone only reads and adds to its own reports", "sign in as a person of the county")
}

// limitResident takes one use of an operation from a resident's phone. refund gives it back if nothing was sent. The
// problem is final for the page (403, not 429): whoever needs help must not wait for a later attempt.
func limitResident(attempts *attemptLimits, c *call, operation string) (refund func(), err error) {
	if !c.who.Resident && !c.who.ShutOut { // the phone that was shut out may be the impostor's
		return func() {}, nil
	}
	l := residentLimits[operation]
	uses := []attempt{{operation + " phone", string(c.who.Person), l.phone}, {operation + " address", c.from, l.address}, {operation + " station", "", l.station}}
	if wait := attempts.take(time.Now(), uses...); wait > 0 {
		p := api.NewProblem(http.StatusForbidden, "too_many_reports", "more was sent from phones without an account than this station takes",
			fmt.Sprintf("call 110 if somebody is in danger, or use the station's kiosk; from this phone again in %.0f min", math.Ceil(wait.Minutes())))
		return nil, p
	}
	return func() { attempts.refund(uses...) }, nil
}

// limitReport is limitResident for a report. One that was taken already costs nothing: a phone that did not hear so sends it
// again, and would otherwise tell its person that it was refused.
func (s *raiseServer) limitReport(c *call, clientID, category string) (refund func(), err error) {
	if (c.who.Resident || c.who.ShutOut) && s.incidents.HasRaised(s.intake.Reporter(c.who.Subject).Person, clientID) {
		return func() {}, nil
	}
	if len(s.county.Rules().Categories[category].Rings) > 0 {
		return limitResident(s.attempts, c, residentAlarms)
	}
	return limitResident(s.attempts, c, raiseID)
}
