package web

import (
	"crypto/rand"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"sync"
	"time"

	"github.com/danielgtaylor/huma/v2"
	"github.com/danielgtaylor/huma/v2/adapters/humago"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// sessionLife is how long a token is valid: one long shift.
const sessionLife = 12 * time.Hour

// kioskVisit is how long a kiosk is shown a sealed or silent report that was made in its session. A later session is not, unless it
// continues that one.
const kioskVisit = time.Hour

// claims are the content of a session token, signed by the station that issued it. Older programs refuse a token with a field
// that they do not know.
type claims struct {
	Version int              `json:"v"`
	Person  alerts.PersonID  `json:"person,omitempty"`
	Kiosk   alerts.StationID `json:"kiosk,omitempty"` // session of this station's own kiosk
	Issued  int64            `json:"iat"`             // Unix seconds
	Expires int64            `json:"exp"`
	Nonce   string           `json:"jti"` // makes tokens of the same second differ

	Resident string `json:"resident,omitempty"` // session of a resident's phone: the key of its person

	// Not set in the demo, except for the Since of a kiosk.
	Method api.AuthMethod   `json:"way,omitempty"`
	Device string           `json:"device,omitempty"` // id of the card's device; at a desk, see deskClaims
	Since  int64            `json:"since,omitempty"`  // Unix milliseconds: when the proof of identity was made; for a card, when its device was let in
	Card   alerts.StationID `json:"card,omitempty"`   // the station that issued the card
}

// principal is a signed-in person or kiosk. Roles are the current ones, not those at sign-in.
type principal struct {
	alerts.Subject
	name   string
	home   alerts.StationID
	skills []string
	kiosk  bool
	// resident: a phone without an account; residents.go
	resident bool
	key      tokenKey
	began    time.Time
	expires  time.Time

	method     api.AuthMethod
	device     string
	nonce      string
	provenAt   time.Time        // when the proof of identity was made
	cardIssuer alerts.StationID // the station that issued the card
	issuer     alerts.StationID // the station that signed the token
}

// tokenKey is the hash of a token, for places where the token itself must not be stored.
type tokenKey [sha256.Size]byte

// sessions issues and checks tokens, and remembers which were signed out here.
type sessions struct {
	station   Station
	demo      bool
	now       func() time.Time // the time that the stations agree on, since several of them check a token
	mu        sync.Mutex
	signedOut map[tokenKey]time.Time // until the tokens would expire
	checked   map[tokenKey]verified  // tokens whose signature was checked recently
	lastUsed  map[tokenKey]time.Time // last use of sessions at desks
	began     time.Time              // earlier use is unknown
}

func newSessions(station Station, demo bool, now func() time.Time) *sessions {
	return &sessions{station: station, demo: demo, now: now, signedOut: map[tokenKey]time.Time{}, checked: map[tokenKey]verified{}, lastUsed: map[tokenKey]time.Time{}, began: now()}
}

// verified are the claims of a token signed by a station of this county.
type verified struct {
	claims
	issuer alerts.StationID
	until  time.Time // then the token is checked again: its station may have been expelled
}

const (
	// recheckAfter is how long a checked signature is trusted. Checking one is most of the work of a request.
	recheckAfter = time.Minute
	// maxChecked bounds the remembered tokens; further ones are checked every time.
	maxChecked = 4096
)

// maxSignedOut bounds the remembered tokens that were signed out.
const maxSignedOut = 10_000

func (s *sessions) open(c claims, now time.Time) (string, error) {
	c.Version, c.Issued, c.Expires, c.Nonce = 1, now.Unix(), now.Add(sessionLife).Unix(), rand.Text()
	payload, err := json.Marshal(c)
	if err != nil {
		return "", fmt.Errorf("write claims: %w", err)
	}
	return s.station.Sign(payload)
}

func unauthorized(code, detail string) *api.Problem {
	return api.NewProblem(http.StatusUnauthorized, code, detail, "sign in at POST /v1/session and send Authorization: Bearer <token>")
}

// identify returns who a token belongs to. It refuses expired and idle sessions.
func (s *sessions) identify(token string, now time.Time) (*principal, *api.Problem) {
	w, p := s.identifyForAlarms(token, now)
	if p == nil {
		p = s.expiredOrIdle(w, now)
	}
	if p != nil {
		return nil, p
	}
	return w, nil
}

// identifyForAlarms also accepts sessions that are expired or idle: they still receive alarms and may raise them.
func (s *sessions) identifyForAlarms(token string, now time.Time) (*principal, *api.Problem) {
	if token == "" {
		return nil, unauthorized("not_signed_in", "nobody is signed in")
	}
	key := tokenKey(sha256.Sum256([]byte(token)))
	c, p := s.readToken(token, key, now)
	if p != nil {
		return nil, p
	}
	w := &principal{
		key: key, began: time.Unix(c.Issued, 0), expires: time.Unix(c.Expires, 0), kiosk: c.Kiosk != "", resident: c.Resident != "",
		method: c.Method, device: c.Device, nonce: c.Nonce, provenAt: time.UnixMilli(c.Since), cardIssuer: c.Card, issuer: c.issuer,
	}
	if !now.Before(w.alarmsUntil()) {
		return nil, sessionExpired(w, now)
	}
	s.mu.Lock()
	_, gone := s.signedOut[key]
	s.mu.Unlock()
	if gone {
		return nil, unauthorized("signed_out", "this session was signed out")
	}
	w.Person = c.Person
	if w.kiosk {
		w.Person, w.Station = api.KioskPerson(c.Kiosk), c.Kiosk
	}
	if w.resident {
		w.Person = alerts.ResidentPerson(c.Resident)
	}
	if !s.refresh(w, s.station.Self()) {
		if s.demo {
			return nil, unauthorized("unknown_person", "this station's directory does not have this person")
		}
		return nil, unauthorized("access_ended", "this session is no longer valid here: access of the person, the device or the issuing station has ended")
	}
	return w, nil
}

func sessionExpired(w *principal, now time.Time) *api.Problem {
	return unauthorized("expired", fmt.Sprintf("the session ended at %s; this station's clock says %s",
		w.expires.UTC().Format(time.RFC3339), now.UTC().Format(time.RFC3339)))
}

// readToken checks a token's signature and returns its claims.
func (s *sessions) readToken(token string, key tokenKey, now time.Time) (verified, *api.Problem) {
	s.mu.Lock()
	known, ok := s.checked[key]
	s.mu.Unlock()
	if ok && now.Before(known.until) {
		return known, nil
	}
	payload, by, err := s.station.Verify(token)
	if err != nil {
		return known, unauthorized("bad_token", "the token was not signed by a station of this county")
	}
	v := verified{issuer: by, until: now.Add(recheckAfter)}
	if err := decodeStrict(payload, &v.claims); err != nil || v.Version != 1 {
		return v, unauthorized("bad_token", "unknown token version")
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	for k, v := range s.checked {
		if len(s.checked) < maxChecked {
			break
		}
		if !now.Before(v.until) {
			delete(s.checked, k)
		}
	}
	if len(s.checked) < maxChecked {
		s.checked[key] = v
	}
	return v, nil
}

// refresh applies the current roles of w's person. It returns false if the session must end.
func (s *sessions) refresh(w *principal, self api.StationInfo) bool {
	w.Kind = self.Kind
	if w.resident {
		return s.refreshResident(w, self)
	}
	if w.kiosk {
		w.name, w.home, w.Roles = string(w.Station), w.Station, []alerts.Role{alerts.KioskRole}
		age := min(s.now().Sub(w.provenAt), kioskVisit)
		w.LetIn = time.Now().Add(-age).Truncate(time.Millisecond) // by this machine's own clock, as the times of its reports are
		return s.mayContinue(w, alerts.Person{}, self)
	}
	p, ok := s.station.Person(w.Person)
	if !ok || !s.mayContinue(w, p, self) {
		return false
	}
	w.name, w.home, w.Home, w.Station = p.Name, p.Home, p.Home, self.ID
	w.Roles, w.Grids, w.skills, w.Bounds = p.Roles, p.Grids, p.Skills, p.Bounds
	w.LetIn = time.Time{}
	if w.method == api.AuthCard || w.method.AtDesk() && alerts.PublicSide(p.Roles) { // their password came by an invitation too
		w.LetIn = w.provenAt
	}
	return true
}

func (s *sessions) close(w *principal, now time.Time) {
	if w.resident {
		return // anybody can sign out so any number of times; full, the list would forget others' sign-outs
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	for k, until := range s.signedOut {
		if until.Before(now) || len(s.signedOut) >= maxSignedOut {
			delete(s.signedOut, k)
		}
	}
	s.signedOut[w.key] = w.alarmsUntil()
}

func (w *principal) info() api.PersonInfo {
	return api.PersonInfo{ID: w.Person, Name: w.name, Roles: emptyIfNil(w.Roles), Home: w.home, Skills: w.skills}
}

// bearer returns the token of the Authorization header, otherwise of this station's cookie.
func (s *Server) bearer(header, cookies string) string {
	if scheme, token, ok := strings.Cut(header, " "); ok && strings.EqualFold(scheme, "Bearer") {
		return strings.TrimSpace(token)
	}
	if header != "" {
		return ""
	}
	list, err := http.ParseCookie(cookies)
	if err != nil {
		return ""
	}
	for _, c := range list {
		if c.Name == s.cookieName() {
			return c.Value
		}
	}
	return ""
}

// cookieName includes the station, because cookies are shared between ports and the demo runs several stations on
// 127.0.0.1.
func (s *Server) cookieName() string { return "hive_" + string(s.station.Self().ID) }

func (s *Server) cookie(token string, age time.Duration) http.Cookie {
	return http.Cookie{
		Name: s.cookieName(), Value: token, Path: "/", MaxAge: int(age.Seconds()),
		HttpOnly: true, Secure: s.hasHTTPS(), SameSite: http.SameSiteStrictMode,
	}
}

// authenticate is the middleware that identifies the asker, and enforces authorization and rate limits.
func (s *Server) authenticate(need authLevel, operation string) func(huma.Context, func(huma.Context)) {
	return func(ctx huma.Context, next func(huma.Context)) {
		r, _ := humago.Unwrap(ctx)
		c := &call{arrived: time.Now(), connInfo: connInfoFrom(ctx.Context()), from: clientAddress(r), cookies: ctx.Header("Cookie")}
		c.token = s.bearer(ctx.Header("Authorization"), c.cookies)
		now, identify := s.sessions.now(), s.sessions.identify
		if operation == raiseID || operation == signOutID {
			identify = s.sessions.identifyForAlarms // no password is needed to call for help, nor to sign out
		}
		w, p := identify(c.token, now)
		if w != nil && w.resident && !residentOperations[operation] {
			w, p = nil, residentRefused()
		}
		if c.who = w; w != nil && ctx.Method() != http.MethodGet {
			s.sessions.touch(w, now)
		}
		if p != nil && (need == signedIn || need == localOrSignedIn && !c.loopback) {
			s.metrics.bad(p.Code)
			s.answer(ctx, p)
			return
		}
		if w != nil && operation != mapFileID {
			use := s.rateLimits.request
			switch operation {
			case raiseID:
				use = s.rateLimits.alert
			case photoID:
				use = s.rateLimits.photo
			}
			if wait := use(w.key, time.Now()); wait > 0 {
				s.metrics.bad("too_many")
				s.answer(ctx, tooMany(wait, operation))
				return
			}
		}
		next(huma.WithValue(ctx, callKey{}, c))
	}
}
