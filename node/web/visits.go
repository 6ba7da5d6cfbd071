package web

import (
	"context"
	"crypto/rand"
	"fmt"
	"math"
	"net/http"
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/web/internal/session"
)

const (
	unlockDoc = "For a kiosk. With the `pin` that POST /v1/alerts gave the reporter, it returns a token with which the kiosk reads and acts as " +
		"the reporter. The session's websockets continue with that token. Wrong attempts are limited for each report."
	visitDoc = "For a kiosk, when its visitor has left. Returns a token that has no part in the reports that were made or unlocked so far."
)

// pinRate limits wrong PINs for one report, over all sessions. A month of guessing succeeds once in eighty times.
// The screens' messages for wrong_pin state these figures.
var pinRate = session.Rate{PerSecond: 1.0 / 6 / 3600, Burst: 5}

// pinChecker is a station whose reports have PINs. The interface Station cannot ask for it, because it is released.
type pinChecker interface {
	CheckPIN(i *alerts.Incident, pin string) (right, known bool)
}

// visitServer changes for whom a kiosk's session speaks.
type visitServer struct {
	county    County
	incidents Incidents
	pins      pinChecker // nil: no report has a PIN
	sessions  *session.Store
	sockets   sessionSockets
	starter   *sessionStarter
	guesses   *attemptLimits // not shared: a flood of other attempts would push these out
	now       func() time.Time
}

func newVisitServer(p *parts) *visitServer {
	pins, _ := p.submitter.(pinChecker)
	return &visitServer{
		county: p.county, incidents: p.incidents, pins: pins, sessions: p.sessions, sockets: p.sockets, starter: p.starter,
		guesses: newAttemptLimits(), now: p.now,
	}
}

func (s *visitServer) routes(r *router) {
	add(r, signedIn, withDoc(post("/v1/incidents/{id}/unlock", "unlock-report", "Open a report with its PIN", 200, "incidents"), unlockDoc), s.unlock)
	add(r, signedIn, withDoc(post("/v1/kiosk/visit", "begin-visit", "Begin the next visit at a kiosk", 200, "session"), visitDoc), s.begin)
}

type unlockInput struct {
	ID   alerts.IncidentID `path:"id" maxLength:"64"`
	Body struct {
		PIN string `json:"pin" pattern:"^[0-9]{4}$" maxLength:"4"`
	}
}

func (s *visitServer) unlock(_ context.Context, c *call, in *unlockInput) (*whoOutput, error) {
	if !c.who.Kiosk {
		return nil, kiosksOnly()
	}
	i, ok := s.incidents.Incident(in.ID)
	if !ok || s.pins == nil || !s.county.Rules().MayFindByNumber(c.who.Subject, i) {
		return nil, unknownIncident()
	}
	if err := s.checkPIN(i, in.Body.PIN); err != nil {
		return nil, err
	}
	w, out, err := s.reissue(c, alerts.Visit{Secret: c.who.Visit.Secret, Unlocked: append(slices.Clip(c.who.Visit.Unlocked), i.ID)})
	if err == nil {
		s.sockets.ContinueSession(c.who.Key, w)
	}
	return out, err
}

func (s *visitServer) checkPIN(i *alerts.Incident, pin string) error {
	right, known := s.pins.CheckPIN(i, pin)
	if !known {
		return api.NewProblem(http.StatusConflict, "no_pin", "this station cannot check a PIN for this report", "use the kiosk's own station, or the phone that made the report").
			At("path.id")
	}
	guess := attempt{"pin", string(i.ID), pinRate}
	if wait := s.guesses.take(time.Now(), guess); wait > 0 {
		return tooManyAttempts(wait, "too many wrong PINs were tried for this report", "or use the phone that made it, or ring the police post").
			At("body.pin").InChinese(fmt.Sprintf("查询码输错太多次。请过 %.0f 小时再试，或用上报时的手机，或打电话问派出所。", math.Ceil(wait.Hours())))
	}
	if !right {
		return api.NewProblem(http.StatusForbidden, "wrong_pin", "this is not the report's PIN", "type the four digits beside the number on the receipt").At("body.pin")
	}
	s.guesses.refund(guess)
	return nil
}

type visitInput struct {
	Body struct {
		Visit string `json:"visit" minLength:"32" maxLength:"64" pattern:"^[A-Za-z0-9-]+$" doc:"a new random secret, as in POST /v1/session"`
	}
}

// begin leaves the websockets alone: the page drops the answer if somebody has begun a report meanwhile.
func (s *visitServer) begin(_ context.Context, c *call, in *visitInput) (*whoOutput, error) {
	if !c.who.Kiosk {
		return nil, kiosksOnly()
	}
	_, out, err := s.reissue(c, alerts.Visit{Secret: in.Body.Visit})
	return out, err
}

func (s *visitServer) reissue(c *call, v alerts.Visit) (*session.Principal, *whoOutput, error) {
	token, err := s.sessions.WithVisit(c.who, c.token, v, s.now())
	if err != nil {
		return nil, nil, err
	}
	w, p := s.sessions.Identify(token, s.now())
	if p != nil {
		return nil, nil, p
	}
	out := &whoOutput{Body: s.starter.sessionInfo(w)}
	out.Body.Token = token
	return w, out, nil
}

func kiosksOnly() *api.Problem {
	return api.NewProblem(http.StatusForbidden, "not_the_kiosk", "only a kiosk has visits", "use a kiosk's session")
}

// visitOf returns the visit of a kiosk's new session: the one that the page names, else that of its earlier session, else a new
// one. earlier may be nil.
func visitOf(kiosk alerts.StationID, named string, earlier *session.Principal) alerts.Visit {
	switch {
	case earlier != nil && earlier.Person == api.KioskPerson(kiosk) && (named == "" || named == earlier.Visit.Secret):
		return *earlier.Visit
	case named != "":
		return alerts.Visit{Secret: named}
	}
	return alerts.Visit{Secret: rand.Text()}
}

// checkOwnReport keeps a kiosk's visitor from speaking, through his own report i, for a locked one that was merged into it, and a
// phone for one that is kept from it. To the judge both reporters are the same kiosk, or the same person.
func checkOwnReport(rules *alerts.Rules, w *session.Principal, b alerts.Body, i *alerts.Incident) error {
	for _, m := range i.MergedIncidents {
		var names bool
		switch b := b.(type) {
		case *alerts.Rated:
			names = b.Party == alerts.MergedParty(m.ID)
		case *alerts.EndWithdrawn:
			names = slices.ContainsFunc(b.Requests, func(e alerts.Hash) bool { return m.Line(e) != nil })
		}
		if _, locked := m.ReportLock(); names && (w.Kiosk && locked || !w.Kiosk && rules.KeptFromDevice(w.Subject, m)) {
			return &alerts.Denied{Reason: "the reporter of a merged report does this in that report"}
		}
	}
	return nil
}
