package web

import (
	"context"
	"net/http"
	"slices"
	"time"

	"github.com/danielgtaylor/huma/v2"
	"github.com/google/uuid"
	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/node/access"
	"hivemesh/node/api"
	"hivemesh/node/web/internal/session"
)

const (
	entryDoc = "Returns a challenge for signing in with a card. It works once, within a minute. The device signs " +
		"`hivemesh sign-in`, a zero byte, the id of this station, another zero byte and the challenge as text, with " +
		"ECDSA on P-256 and SHA-256."
	activeID  = "note-activity"
	activeDoc = "Restarts the session's idle time. Reading never does. Other writing requests do, except those of a browser " +
		"in a county that sets its own idle time."
	signInDoc = "In the demo: `person` or `kiosk`, from this machine only. Otherwise one of: `login` " +
		"with `password` or `assertion` (police posts and centres); `card`, `challenge` and `signature` (any station); `kiosk`, through the station's own " +
		"kiosk listener; `resident`, for somebody without an account, who may only report and follow the own reports. With the token of an earlier session in Authorization, its websockets continue in the new one. " +
		"After `expires` a session still hears, raises alerts and lists warnings; while an alarm or a warning is open, it reads and answers them."
)

// sessionServer signs people in and out.
type sessionServer struct {
	members    Members
	county     County
	signer     Signer
	registry   PeopleRegistry
	sockets    sessionSockets
	sessions   *session.Store
	attempts   *attemptLimits
	access     *access.Service
	site       *site
	cards      *cardIssuer
	starter    *sessionStarter
	passwords  *passwords
	keys       *securityKeys
	demo       bool
	countyName string
	title      string
	now        func() time.Time
	log        *zap.Logger
}

func newSessionServer(p *parts) *sessionServer {
	return &sessionServer{
		members: p.members, county: p.county, signer: p.signer, registry: p.registry, sockets: p.sockets, sessions: p.sessions,
		attempts: p.attempts, access: p.access, site: p.site, cards: p.cards, starter: p.starter, passwords: p.passwords,
		keys: p.keys, demo: p.demo, countyName: p.countyName, title: p.countyTitle, now: p.now, log: p.log,
	}
}

func (s *sessionServer) routes(r *router) {
	add(r, anyone, withDoc(get("/v1/entry", "get-entry", "Get the ways to sign in", "session"), entryDoc), s.entry)
	add(r, anyone, withDoc(post("/v1/session", "sign-in", "Sign in", 200, "session"), signInDoc), s.signIn)
	add(r, anyone, withDoc(post("/v1/session/key", "begin-key", "Start signing in with a security key", 200, "session"), keyDoc), s.beginKey)
	add(r, signedIn, get("/v1/session", "who-am-i", "Get the current session", "session"), s.whoAmI)
	add(r, signedIn, withDoc(post("/v1/session/active", activeID, "Say that the person is at the screen", 200, "session"), activeDoc), s.whoAmI)
	add(r, signedIn, huma.Operation{Method: http.MethodDelete, Path: "/v1/session", OperationID: signOutID, Summary: "Sign out", Tags: []string{"session"}}, s.signOut)
}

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

func (s *sessionServer) entry(_ context.Context, c *call, _ *struct{}) (*entryOutput, error) {
	self, out := s.members.Self(), &entryOutput{}
	b := &out.Body
	b.County, b.Station = s.countyName, api.StationName{ID: self.ID, Name: self.Name, Kind: self.Kind}
	b.Title = s.title
	b.Demo, b.Kiosk, b.Secure, b.Methods = s.demo, c.kiosk, c.secure, []api.AuthMethod{}
	if !s.demo {
		b.Methods = append(b.Methods, api.AuthCard)
		if self.Kind.Trusted() {
			b.Methods = append(b.Methods, api.AuthPassword)
		}
		if s.keys.takesKeys() {
			b.Methods = append(b.Methods, api.AuthKey)
		}
	}
	rules := s.county.Rules()
	b.Controller, b.KeepYears, b.Board = rules.Controller, yearsKept(rules), rules.BoardOpen()
	b.Challenge, b.Expires = s.access.Challenges.New(), alerts.Stamp(s.now().Add(access.ChallengeLife))
	return out, nil
}

// demoOnly refuses requests for the demo's sign-in outside the demo, or from other machines.
func demoOnly(demo bool, c *call) error {
	if !demo {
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

func (s *sessionServer) signIn(ctx context.Context, c *call, in *signInInput) (*sessionOutput, error) {
	f := &in.Body
	c.visit = f.Visit
	if s.demo {
		return s.signInDemo(c, f)
	}
	if f.Person != "" {
		return nil, demoOnly(s.demo, c)
	}
	if err := requireSecure(c); err != nil {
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
	return s.passwords.signInPassword(ctx, c, f)
}

// requireSecure refuses credentials that somebody on the way could read.
func requireSecure(c *call) error {
	if c.secure {
		return nil
	}
	return api.NewProblem(http.StatusForbidden, "insecure", "the connection is not encrypted, so anybody on the way could read what you type",
		"open the station by its https:// address").At("header.Host")
}

func (s *sessionServer) signInDemo(c *call, f *api.SignInForm) (*sessionOutput, error) {
	if err := demoOnly(s.demo, c); err != nil {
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
		say.Kiosk = s.members.Self().ID
	} else if _, ok := s.county.Person(f.Person); !ok {
		return nil, api.NewProblem(http.StatusNotFound, "unknown_person", "there is no such person in the demo county", "see GET /v1/people").At("body.person")
	}
	return s.starter.startSession(c, say)
}

type whoOutput struct{ Body api.SessionBody }

func (s *sessionServer) whoAmI(_ context.Context, c *call, _ *struct{}) (*whoOutput, error) {
	return &whoOutput{Body: s.starter.sessionInfo(c.who)}, nil
}

type signOutOutput struct {
	SetCookie http.Cookie `header:"Set-Cookie"`
}

func (s *sessionServer) signOut(ctx context.Context, c *call, _ *struct{}) (*signOutOutput, error) {
	s.sessions.SignOut(c.who)
	s.sockets.CloseSession(c.who.Key)
	s.endEverywhere(ctx, c.who)
	return &signOutOutput{SetCookie: s.site.cookie("", -time.Second)}, nil
}

// signOutRate limits how many sign-outs of one person are passed on: each stays in the county's record.
var signOutRate = session.Rate{PerSecond: 1. / 3600, Burst: 20}

// endEverywhere tells the other posts and centres of a sign-out. Sessions of villages and residents are valid nowhere else.
func (s *sessionServer) endEverywhere(ctx context.Context, w *session.Principal) {
	self := s.members.Self()
	if w.Method == "" || !self.Kind.Trusted() {
		return
	}
	if s.attempts.take(time.Now(), attempt{"sign-out", string(w.Person), signOutRate}) > 0 {
		s.log.Warn("too many sign-outs of one person; other posts still accept this session; hive people end --sign-out ends it")
		return
	}
	station := alerts.Subject{Station: self.ID, Kind: self.Kind}
	end := alerts.AccessEnded{Person: w.Person, Device: w.AsDevice()}
	if _, err := s.registry.EndAccess(context.WithoutCancel(ctx), station, uuid.NewString(), end); err != nil {
		s.log.Warn("sign-out not passed on; other posts still accept the session; hive people end --sign-out ends it", zap.Error(err))
	}
}

func (s *sessionServer) signInCard(c *call, f *api.SignInForm) (*sessionOutput, error) {
	if wait := s.attempts.take(time.Now(), attempt{"cards", c.from, signInRate}); wait > 0 {
		return nil, tooManyAttempts(wait, "too many sign-ins from this address", "others are not affected")
	}
	card, by, p := s.cards.readCard(f.Card)
	if p != nil {
		return nil, p
	}
	if err := card.VerifySignIn(s.members.Self().ID, f.Challenge, f.Signature); err != nil {
		return nil, api.NewProblem(http.StatusUnauthorized, "wrong_signature", err.Error(), "sign the challenge of this station's GET /v1/entry with the card's key").At("body.signature")
	}
	if err := s.access.Challenges.Use(f.Challenge); err != nil {
		return nil, api.NewProblem(http.StatusUnauthorized, "wrong_challenge", err.Error(), "get a new one at GET /v1/entry").At("body.challenge")
	}
	out, err := s.starter.startCardSession(c, card, by)
	if err != nil {
		return nil, err
	}
	c.newDevice = !slices.ContainsFunc(s.access.Devices.Of(card.Person), func(d access.Device) bool { return d.ID == card.Device })
	s.cards.noteDevice(card, "", c.page)
	out.Body.Card, err = s.cards.renewCard(card)
	return out, err
}

func (s *sessionServer) signInKiosk(c *call, f *api.SignInForm) (*sessionOutput, error) {
	if !c.kiosk {
		return nil, api.NewProblem(http.StatusForbidden, "not_the_kiosk", "the kiosk's session can only be opened on the machine itself, at the kiosk's own address",
			"open http://127.0.0.1 with the kiosk's port there, or enrol this device as a kiosk with an invitation").At("body.kiosk")
	}
	self := s.members.Self().ID
	out, err := s.starter.startSession(c, session.Claims{Kiosk: self, Method: api.AuthKiosk})
	if err == nil && len(f.Key) > 0 {
		_, out.Body.Card, err = s.cards.newCard("", self, f.Key, s.now())
	}
	return out, err
}
