package session

import (
	"crypto/rand"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"net/http"
	"sync"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/access"
	"hivemesh/node/api"
	"hivemesh/node/internal/county/rights"
	"hivemesh/node/web/internal/strict"
)

// kioskVisit is how long a kiosk is shown a sealed or silent report that was made in its session. A later session is not, unless it
// continues that one.
const kioskVisit = time.Hour

// Claims are the content of a session token, signed by the station that issued it. Older programs refuse a token with a field
// that they do not know.
type Claims struct {
	Version int              `json:"v"`
	Person  alerts.PersonID  `json:"person,omitempty"`
	Kiosk   alerts.StationID `json:"kiosk,omitempty"` // session of this station's own kiosk
	Issued  int64            `json:"iat"`             // Unix seconds
	Expires int64            `json:"exp"`
	Nonce   string           `json:"jti"` // makes tokens of the same second differ

	Resident string `json:"resident,omitempty"` // session of a resident's phone: the key of its person

	secret   string              // of the visit; see SetVisit
	Unlocked []alerts.IncidentID `json:"unlocked,omitempty"`

	// Not set in the demo, except for the Since of a kiosk.
	Method api.AuthMethod   `json:"way,omitempty"`
	Device string           `json:"device,omitempty"` // id of the card's device; at a desk, see DeskClaims
	Since  int64            `json:"since,omitempty"`  // Unix milliseconds: when the proof of identity was made; for a card, when its device was let in
	Card   alerts.StationID `json:"card,omitempty"`   // the station that issued the card

	ShutOut bool `json:"shut_out,omitempty"` // see shut_out.go; older programs refuse the device anyway
}

// Principal is a signed-in person or kiosk. Roles are the current ones, not those at sign-in.
type Principal struct {
	alerts.Listener // its position and duty are not used: each socket has its own

	name        string
	HomeStation alerts.StationID
	Kiosk       bool
	Resident    bool // a phone without an account
	Key         Key
	began       time.Time
	Expires     time.Time

	Method     api.AuthMethod
	Device     string
	shutOut    bool // as its token says
	nonce      string
	ProvenAt   time.Time        // when the proof of identity was made
	cardIssuer alerts.StationID // the station that issued the card
	issuer     alerts.StationID // the station that signed the token
}

// Key is the hash of a token, for places where the token itself must not be stored.
type Key [sha256.Size]byte

// Station is what a Store needs of its station.
type Station interface {
	Self() api.StationInfo
	Rules() *alerts.Rules
	Open() []*alerts.Incident
	Person(alerts.PersonID) (alerts.Person, bool)
	CredentialsOf(alerts.PersonID) (alerts.Secret, bool)
	Admits(who alerts.PersonID, device string, issued time.Time) bool
	Sign(payload []byte) (token string, err error)
	Verify(token string) (payload []byte, by alerts.StationID, err error)
	Issuer(alerts.StationID) (access.Issuer, bool)
}

// Store issues and checks tokens, and remembers which were signed out here.
type Store struct {
	station   Station
	demo      bool
	now       func() time.Time // the time that the stations agree on, since several of them check a token
	mu        sync.Mutex
	signedOut keySet
	checked   map[Key]verified  // tokens whose signature was checked recently
	lastUsed  map[Key]time.Time // last use of sessions at desks
	locked    keySet            // those that NewlyLocked has reported
	proven    map[Key]time.Time // recent sign-ins at desks; see NoteProof
	began     time.Time         // earlier use is unknown
}

// NewStore returns the store of a station. In the demo, every signed token of a known person is valid everywhere.
func NewStore(station Station, demo bool, now func() time.Time) *Store {
	return &Store{
		station: station, demo: demo, now: now, began: now(),
		checked: map[Key]verified{}, lastUsed: map[Key]time.Time{}, proven: map[Key]time.Time{},
	}
}

// verified are the claims of a token signed by a station of this county.
type verified struct {
	Claims
	issuer alerts.StationID
	until  time.Time // then the token is checked again: its station may have been expelled
}

const (
	// recheckAfter is how long a checked signature is trusted. Checking one is most of the work of a request.
	recheckAfter = time.Minute
	// maxChecked bounds the remembered tokens; further ones are checked every time.
	maxChecked = 4096
)

// Open returns the token of a new session.
func (s *Store) Open(c Claims, now time.Time) (string, error) {
	c.Version, c.Issued, c.Expires, c.Nonce = 1, now.Unix(), now.Add(Life).Unix(), rand.Text()
	return s.sign(c)
}

func (s *Store) sign(c Claims) (string, error) {
	if c.secret != "" {
		c.Nonce += visitSeparator + c.secret
	}
	payload, err := json.Marshal(c)
	if err != nil {
		return "", fmt.Errorf("write claims: %w", err)
	}
	return s.station.Sign(payload)
}

// Unauthorized is the problem for a request without a valid session.
func Unauthorized(code, detail string) *api.Problem {
	return api.NewProblem(http.StatusUnauthorized, code, detail, "sign in at POST /v1/session and send Authorization: Bearer <token>")
}

// Identify returns who a token belongs to, whatever its age: see Aged.
func (s *Store) Identify(token string, now time.Time) (*Principal, *api.Problem) {
	if token == "" {
		return nil, Unauthorized("not_signed_in", "nobody is signed in")
	}
	key := Key(sha256.Sum256([]byte(token)))
	c, p := s.readToken(token, key, now)
	if p != nil {
		return nil, p
	}
	w := &Principal{
		Key: key, began: time.Unix(c.Issued, 0), Expires: time.Unix(c.Expires, 0), Kiosk: c.Kiosk != "", Resident: c.Resident != "",
		Method: c.Method, Device: c.Device, nonce: c.Nonce, ProvenAt: time.UnixMilli(c.Since), cardIssuer: c.Card, issuer: c.issuer,
	}
	s.mu.Lock()
	gone := s.signedOut.has[key]
	s.mu.Unlock()
	if gone {
		return nil, Unauthorized("signed_out", "this session was signed out")
	}
	w.Person, w.shutOut = c.Person, c.ShutOut
	if w.Kiosk || w.Resident {
		w.readVisit(c.Claims)
	}
	if w.Kiosk {
		w.Person, w.Station = api.KioskPerson(c.Kiosk), c.Kiosk
	}
	if w.Resident {
		w.Person = alerts.ResidentPerson(c.Resident)
	}
	if !s.Refresh(w, s.station.Self()) {
		if s.demo {
			return nil, Unauthorized("unknown_person", "this station's directory does not have this person")
		}
		return nil, Unauthorized("access_ended", "this session is no longer valid here: access of the person, the device or the issuing station has ended")
	}
	w.Unproven = !s.demo && !s.justProven(w)
	return w, nil
}

// readToken checks a token's signature and returns its claims.
func (s *Store) readToken(token string, key Key, now time.Time) (verified, *api.Problem) {
	s.mu.Lock()
	known, ok := s.checked[key]
	s.mu.Unlock()
	if ok && now.Before(known.until) {
		return known, nil
	}
	payload, by, err := s.station.Verify(token)
	if err != nil {
		return known, Unauthorized("bad_token", "the token was not signed by a station of this county")
	}
	v := verified{issuer: by, until: now.Add(recheckAfter)}
	if err := strict.Decode(payload, &v.Claims); err != nil || v.Version != 1 {
		return v, Unauthorized("bad_token", "unknown token version")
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

// Refresh applies the current roles of w's person. It returns false if the session must end.
func (s *Store) Refresh(w *Principal, self api.StationInfo) bool {
	w.Kind = self.Kind
	if w.Resident {
		return s.refreshResident(w, self)
	}
	if w.Kiosk {
		w.name, w.HomeStation, w.Roles = string(w.Station), w.Station, []alerts.Role{alerts.KioskRole}
		now := s.now()
		w.LetIn = now.Add(-min(now.Sub(w.ProvenAt), kioskVisit)).Truncate(time.Millisecond)
		return s.mayContinue(w, alerts.Person{}, self)
	}
	p, ok := s.station.Person(w.Person)
	if !ok || !s.mayContinue(w, p, self) {
		return false
	}
	w.Listener = rights.ListenerOf(p)
	w.name, w.HomeStation, w.Station, w.Kind = p.Name, p.Home, self.ID, self.Kind
	if w.Method == api.AuthCard || w.Method.AtDesk() && alerts.PublicSide(p.Roles) { // their password came by an invitation too
		w.bindToDevice()
	}
	return true
}

// SignOut signs a session out at this station.
func (s *Store) SignOut(w *Principal) {
	if w.Resident {
		return // anybody can sign out so any number of times; full, the list would forget others' sign-outs
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.signedOut.add(w.Key)
}

// AsMaker returns the source of what the session makes for others. A desk is no part of it: signing out there ends nothing.
func (w *Principal) AsMaker() access.Maker {
	if w.Method != api.AuthCard {
		return access.Maker{Person: w.Person}
	}
	return access.Maker{Person: w.Person, Through: w.Device, Signer: w.cardIssuer}
}

// Info is what a session is told of its own person.
func (w *Principal) Info() api.PersonInfo {
	return api.PersonInfo{ID: w.Person, Name: w.name, Roles: append([]alerts.Role{}, w.Roles...), Home: w.HomeStation, Skills: w.Skills}
}

// refreshResident reports whether the session of a resident's phone is valid here: only at the station that issued it.
func (s *Store) refreshResident(w *Principal, self api.StationInfo) bool {
	w.HomeStation, w.Station = self.ID, self.ID
	return w.issuer == self.ID
}
