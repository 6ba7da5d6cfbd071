package web

import (
	"context"
	"errors"
	"net/http"
	"strings"
	"sync"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/access"
	"hivemesh/node/api"
	"hivemesh/node/web/internal/session"
)

const (
	// passwordWait is how long setting a password may wait until it is recorded. A cell on slow links needs seconds to
	// elect a leader.
	passwordWait = 15 * time.Second
	passwordPoll = 50 * time.Millisecond
)

// enrolLogin sets a login and password and opens a session.
func (s *Server) enrolLogin(ctx context.Context, c *call, i access.Invitation, in *enrolInput) (*sessionOutput, error) {
	f, self := &in.Body, s.station.Self()
	if !self.Kind.Trusted() {
		return nil, postsOnly("passwords can only be set at police posts and centres")
	}
	by := "login " + f.Login
	if i.Redeemed != nil { // a repeated request: the first answer was lost
		if i.Redeemed.By != by {
			return nil, invitationNotFound()
		}
		return s.signInPassword(ctx, c, &api.SignInForm{Login: f.Login, Password: f.Password})
	}
	done, free := s.enrolling.begin(i.ID)
	if !free {
		return nil, api.NewProblem(http.StatusConflict, "under_way", "this invitation is being used right now", "wait a moment, then sign in with the login and password you gave")
	}
	defer done()
	change, home, err := s.loginChange(i, in)
	if err != nil {
		return nil, err
	}
	if err := s.newPassword(ctx, &change, f.Password, f.Name, f.Phone); err != nil {
		return nil, err
	}
	station := alerts.Subject{Station: self.ID, Kind: self.Kind}
	if _, err := s.change(ctx, station, "", i.ID, home, change, f.PassOver); err != nil {
		return nil, err
	}
	_, err = s.access.Invitations.Redeem(i, by, s.now())
	if errors.Is(err, access.ErrCode) {
		return nil, invitationNotFound()
	}
	s.logNotSaved(err)
	if err := s.awaitPassword(ctx, change.ID, *change.Password); err != nil {
		return nil, err
	}
	opened, err := s.startSession(c, session.DeskClaims(alerts.Secret{ID: change.ID, Password: *change.Password}, api.AuthPassword))
	if err != nil {
		return nil, err
	}
	cookie, err := s.newBrowserCookie(change.ID, s.now())
	opened.SetCookie = append(opened.SetCookie, cookie)
	return opened, err
}

// loginChange is the change of the person's register entry; the first admin gets a new entry.
func (s *Server) loginChange(i access.Invitation, in *enrolInput) (api.PersonChange, alerts.StationID, error) {
	f := &in.Body
	change := api.PersonChange{ID: i.Person, Login: &f.Login}
	if other, taken := s.station.Credentials(f.Login); taken && other.ID != i.Person {
		return change, "", loginTaken()
	}
	if !i.ForFirstAdmin() {
		p, ok := s.station.Person(i.Person)
		if !ok || len(p.Roles) == 0 {
			return change, "", invitationNotFound()
		}
		if maker, _ := s.station.Person(i.By); !maker.Has(alerts.Admin) { // a password would outlast the end of every device
			return change, "", api.NewProblem(http.StatusForbidden, "forbidden", "this invitation enrols a device only", "give key, or ask an admin for an invitation").At("body.password")
		}
		return change, p.Home, nil
	}
	name, phone := strings.TrimSpace(f.Name), strings.TrimSpace(f.Phone)
	if name == "" || phone == "" {
		return change, "", api.NewProblem(http.StatusUnprocessableEntity, "invalid", "name and phone of the first admin are missing", "give name and phone").At("body")
	}
	grants := []alerts.Grant{{Role: alerts.Admin}}
	change.ID, change.Name, change.Phone, change.Grants = api.NewPersonID(), &name, &phone, &grants
	return change, s.station.Self().ID, nil
}

func loginTaken() *api.Problem {
	return api.NewProblem(http.StatusConflict, "login_taken", "somebody else uses this login", "choose another").At("body.login")
}

// newPassword checks a new password and adds its hash to the change.
func (s *Server) newPassword(ctx context.Context, change *api.PersonChange, password string, known ...string) error {
	contact, _ := s.station.Contact(change.ID)
	known = append(known, contact.Name, contact.Phone)
	if change.Login != nil {
		known = append(known, *change.Login)
	}
	if err := access.CheckPassword(password, known...); err != nil {
		return api.NewProblem(http.StatusUnprocessableEntity, "weak_password", err.Error(), "choose another; a longer one is better").At("body.password")
	}
	hash, err := s.access.Passwords.Hash(ctx, password)
	change.Password = &hash
	return err
}

// awaitPassword waits until this station accepts the person's new password.
func (s *Server) awaitPassword(ctx context.Context, who alerts.PersonID, hash string) error {
	late := time.NewTimer(passwordWait)
	defer late.Stop()
	look := time.NewTicker(passwordPoll)
	defer look.Stop()
	for {
		if secret, ok := s.station.CredentialsOf(who); ok && secret.Password == hash {
			return nil
		}
		select {
		case <-look.C:
		case <-late.C:
			return api.NewProblem(http.StatusServiceUnavailable, "not_in_force", "the password is stored here, but not recorded yet: too few stations are connected",
				"sign in with it once they are; you need not set it again")
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// enrolling are the invitations by which a password is being set. Two simultaneous requests must not create two admins.
type enrolling struct {
	mu  sync.Mutex
	now map[string]bool
}

func (e *enrolling) begin(id string) (done func(), free bool) {
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.now[id] {
		return nil, false
	}
	if e.now == nil {
		e.now = map[string]bool{}
	}
	e.now[id] = true
	return func() {
		e.mu.Lock()
		defer e.mu.Unlock()
		delete(e.now, id)
	}, true
}
