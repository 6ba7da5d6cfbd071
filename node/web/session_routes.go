package web

import (
	"context"
	"net/http"
	"time"

	"github.com/danielgtaylor/huma/v2"
	"github.com/google/uuid"
	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/node/access"
	"hivemesh/node/api"
	"hivemesh/node/web/internal/session"
)

type (
	getOperation  func(path, id, summary string, tags ...string) huma.Operation
	postOperation func(path, id, summary string, status int, tags ...string) huma.Operation
)

// sessionRoutes registers sign-in and sign-out.
func (s *Server) sessionRoutes(get getOperation, post postOperation) {
	withDoc := func(op huma.Operation, doc string) huma.Operation {
		op.Description = doc
		return op
	}
	add(s, anyone, withDoc(get("/v1/entry", "get-entry", "Get the ways to sign in", "session"), entryDoc), s.entry)
	add(s, anyone, withDoc(post("/v1/session", "sign-in", "Sign in", 200, "session"), signInDoc), s.signIn)
	add(s, anyone, withDoc(post("/v1/session/key", "begin-key", "Start signing in with a security key", 200, "session"), keyDoc), s.beginKey)
	add(s, signedIn, get("/v1/session", "who-am-i", "Get the current session", "session"), s.whoAmI)
	add(s, signedIn, huma.Operation{Method: http.MethodDelete, Path: "/v1/session", OperationID: signOutID, Summary: "Sign out", Tags: []string{"session"}}, s.signOut)
}

const (
	entryDoc = "Returns a challenge for signing in with a card. It works once, within a minute. The device signs " +
		"`hivemesh sign-in`, a zero byte, the id of this station, another zero byte and the challenge as text, with " +
		"ECDSA on P-256 and SHA-256."
	signInDoc = "In the demo: `person` or `kiosk`, from this machine only. Otherwise one of: `login` " +
		"with `password` or `assertion` (police posts and centres); `card`, `challenge` and `signature` (any station); `kiosk`, through the station's own " +
		"kiosk listener; `resident`, for somebody without an account, who may only report and follow the own reports. With the token of an earlier session in Authorization, its websockets continue in the new one."
)

type entryOutput struct{ Body api.EntryResponse }

func yearsKept(r *alerts.Rules) (y api.YearSpan) {
	for id := range r.Categories {
		n := r.YearsKept(id)
		if y.Least == 0 || n < y.Least {
			y.Least = n
		}
		y.Most = max(y.Most, n)
	}
	return y
}

func (s *Server) entry(_ context.Context, c *call, _ *struct{}) (*entryOutput, error) {
	self, out := s.station.Self(), &entryOutput{}
	b := &out.Body
	b.County, b.Station = s.county, api.StationName{ID: self.ID, Name: self.Name, Kind: self.Kind}
	b.Demo, b.Kiosk, b.Secure, b.Methods = s.demo, c.kiosk, c.secure, []api.AuthMethod{}
	if !s.demo {
		b.Methods = append(b.Methods, api.AuthCard)
		if self.Kind.Trusted() {
			b.Methods = append(b.Methods, api.AuthPassword)
		}
		if s.takesKeys() {
			b.Methods = append(b.Methods, api.AuthKey)
		}
	}
	rules := s.station.Rules()
	b.Controller, b.KeepYears, b.Board = rules.Controller, yearsKept(rules), rules.BoardOpen()
	b.Challenge, b.Expires = s.access.Challenges.New(), alerts.Stamp(time.Now().Add(access.ChallengeLife))
	return out, nil
}

// demoOnly refuses requests for the demo's sign-in outside the demo, or from other machines.
func (s *Server) demoOnly(c *call) error {
	if !s.demo {
		return api.NewProblem(http.StatusNotFound, "no_demo", "this station has no demo sign-in", "enrol at a station of your county")
	}
	if !c.loopback {
		return api.NewProblem(http.StatusForbidden, "loopback_only", "the demo only answers clients on this machine", "open http://127.0.0.1 on the station itself")
	}
	return nil
}

type signInInput struct{ Body api.SignInForm }

type sessionOutput struct {
	SetCookie []http.Cookie `header:"Set-Cookie"`
	Body      api.SessionBody
}

func (s *Server) signIn(ctx context.Context, c *call, in *signInInput) (*sessionOutput, error) {
	f := &in.Body
	if s.demo {
		return s.signInDemo(c, f)
	}
	if f.Person != "" {
		return nil, s.demoOnly(c)
	}
	if err := s.requireSecure(c); err != nil {
		return nil, err
	}
	ways := 0
	for _, given := range []bool{f.Kiosk, f.Resident != "", f.Login != "" || f.Password != "", f.Card != ""} {
		if given {
			ways++
		}
	}
	switch {
	case ways != 1:
		return nil, api.NewProblem(http.StatusUnprocessableEntity, "invalid", "give login and password, or card, challenge and signature, or kiosk, or resident",
			"see GET /v1/entry for the ways to sign in here").At("body")
	case f.Kiosk:
		return s.signInKiosk(c, f)
	case f.Resident != "":
		return s.signInResident(c, f)
	case f.Card != "":
		return s.signInCard(c, f)
	case f.Assertion != nil && f.Password == "":
		return s.signInKey(c, f)
	}
	return s.signInPassword(ctx, c, f)
}

// requireSecure refuses credentials that somebody on the way could read.
func (s *Server) requireSecure(c *call) error {
	if c.secure {
		return nil
	}
	return api.NewProblem(http.StatusForbidden, "insecure", "the connection is not encrypted, so anybody on the way could read what you type",
		"open the station by its https:// address").At("header.Host")
}

func (s *Server) signInDemo(c *call, f *api.SignInForm) (*sessionOutput, error) {
	if err := s.demoOnly(c); err != nil {
		return nil, err
	}
	if f.Resident != "" && f.Person == "" && !f.Kiosk {
		return s.signInResident(c, f)
	}
	if (f.Person == "") == !f.Kiosk {
		return nil, api.NewProblem(http.StatusUnprocessableEntity, "invalid", "give either person or kiosk", "see GET /v1/people").At("body")
	}
	say := session.Claims{Person: f.Person}
	if f.Kiosk {
		say.Kiosk = s.station.Self().ID
	} else if _, ok := s.station.Person(f.Person); !ok {
		return nil, api.NewProblem(http.StatusNotFound, "unknown_person", "there is no such person in the demo county", "see GET /v1/people").At("body.person")
	}
	return s.startSession(c, say)
}

// startSession opens a session. If the request has the token of an earlier one, even expired, that one's websockets
// continue in the new session.
func (s *Server) startSession(c *call, say session.Claims) (*sessionOutput, error) {
	now := s.now()
	old, refused := s.sessions.IdentifyForAlarms(c.token, now)
	if refused == nil && say.Kiosk != "" && say.Since == 0 && old.Person == api.KioskPerson(say.Kiosk) {
		say.Since = old.ProvenAt.UnixMilli() // the page was reloaded, and its receipt goes on
	}
	if (say.Method != "" || say.Kiosk != "") && say.Since == 0 {
		say.Since = now.UnixMilli()
	}
	token, err := s.sessions.Open(say, now)
	if err != nil {
		return nil, err
	}
	w, p := s.sessions.Identify(token, now)
	if p != nil {
		return nil, p
	}
	if refused == nil && say.Method != "" && old.Person == w.Person {
		s.hub.ContinueSession(old.Key, w)
	}
	out := &sessionOutput{SetCookie: []http.Cookie{s.cookie(token, session.Life)}, Body: s.sessionInfo(w)}
	out.Body.Token = token
	return out, nil
}

func (s *Server) sessionInfo(w *session.Principal) api.SessionBody {
	b := api.SessionBody{Person: w.Info(), Station: s.station.Self().ID, Kiosk: w.Kiosk, Expires: alerts.Stamp(w.Expires), Method: w.Method}
	if w.Method.AtDesk() {
		b.Idle = int(session.IdleLimit.Seconds())
	}
	return b
}

type whoOutput struct{ Body api.SessionBody }

func (s *Server) whoAmI(_ context.Context, c *call, _ *struct{}) (*whoOutput, error) {
	return &whoOutput{Body: s.sessionInfo(c.who)}, nil
}

type signOutOutput struct {
	SetCookie http.Cookie `header:"Set-Cookie"`
}

func (s *Server) signOut(ctx context.Context, c *call, _ *struct{}) (*signOutOutput, error) {
	s.sessions.SignOut(c.who, s.now())
	s.hub.CloseSession(c.who.Key)
	s.endEverywhere(ctx, c.who)
	return &signOutOutput{SetCookie: s.cookie("", -time.Second)}, nil
}

// signOutRate limits how many sign-outs of one person are passed on: each stays in the county's record.
var signOutRate = session.Rate{PerSecond: 1. / 3600, Burst: 20}

// endEverywhere tells the other posts and centres of a sign-out. Sessions of villages and residents are valid nowhere else.
func (s *Server) endEverywhere(ctx context.Context, w *session.Principal) {
	self := s.station.Self()
	if w.Method == "" || !self.Kind.Trusted() {
		return
	}
	if s.attempts.take(time.Now(), attempt{"sign-out", string(w.Person), signOutRate}) > 0 {
		s.log.Warn("too many sign-outs of one person; this session stays valid at other posts until it expires")
		return
	}
	station := alerts.Subject{Station: self.ID, Kind: self.Kind}
	end := alerts.AccessEnded{Person: w.Person, Device: w.AsDevice()}
	if _, err := s.station.EndAccess(context.WithoutCancel(ctx), station, uuid.NewString(), end); err != nil {
		s.log.Warn("sign-out not passed on; the session stays valid at other posts until it expires", zap.Error(err))
	}
}
