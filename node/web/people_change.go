package web

import (
	"context"
	"errors"
	"net/http"
	"time"

	"github.com/google/uuid"

	"hivemesh/alerts"
	"hivemesh/node/access"
	"hivemesh/node/api"
	"hivemesh/node/web/internal/session"
)

type personChangeOutput struct {
	Applied string `header:"Preference-Applied"`
	Body    api.PersonChangeResponse
}

type addPersonInput struct {
	Prefer string `header:"Prefer" maxLength:"100" doc:"wait=N waits up to N seconds (20 at most) until the event is recorded"`
	Body   api.AddPersonRequest
}

func (s *Server) addPerson(ctx context.Context, c *call, in *addPersonInput) (*personChangeOutput, error) {
	if err := s.mayChangePeople(c.who); err != nil {
		return nil, err
	}
	b, id := &in.Body, api.NewPersonID()
	if b.ID == "" {
		b.ID = uuid.NewString()
	} else { // derived from the request, so that a retry adds the same person
		id = alerts.PersonID(uuid.NewSHA1(uuid.NameSpaceOID, []byte(string(c.who.Person)+"\x00"+b.ID)).String())
	}
	if err := s.checkStation(b.Home); err != nil {
		return nil, err
	}
	change := api.PersonChange{ID: id, Name: &b.Name, Phone: &b.Phone, Grants: &b.Grants, Skills: &b.Skills}
	return s.change(ctx, c.who.Subject, in.Prefer, b.ID, b.Home, change, b.PassOver)
}

// mayChangePeople refuses everybody except admins at police posts and centres.
func (s *Server) mayChangePeople(w *session.Principal) error {
	switch {
	case !w.Has(alerts.Admin):
		return needsAdmin("only an admin may add and change people")
	case !w.Kind.Trusted():
		return postsOnly("people can only be changed at police posts and centres")
	}
	return nil
}

func (s *Server) checkStation(id alerts.StationID) error {
	var known []string
	for _, st := range s.station.Stations() {
		if st.ID == id {
			return nil
		}
		known = append(known, string(st.ID))
	}
	p := unknownStation(id).At("body.home")
	p.Known = known
	return p
}

func (s *Server) change(ctx context.Context, by alerts.Subject, prefer, id string, home alerts.StationID, change api.PersonChange, passOver []alerts.StationID) (*personChangeOutput, error) {
	taken, err := s.station.ChangePeople(ctx, by, id, home, []api.PersonChange{change}, passOver...)
	if err != nil {
		return nil, changeProblem(err)
	}
	return s.changed(ctx, prefer, taken, change.ID)
}

// changeProblem is the problem for a change that was not made. Errors that are not the request's fault mean that too
// few stations have stored the new register.
func changeProblem(err error) error {
	var wrong *api.RegisterError
	var older *api.OlderStationsError
	switch {
	case errors.Is(err, api.ErrPersonChanged):
		return api.NewProblem(http.StatusConflict, "person_changed", err.Error(), "get the person again, and repeat the change with the new version").At("body.version")
	case errors.As(err, &wrong):
		return api.NewProblem(http.StatusUnprocessableEntity, "invalid", wrong.Detail, "correct what is named").At("body")
	case errors.Is(err, api.ErrLastAdmin):
		return lastAdmin()
	case errors.As(err, &older):
		p := api.NewProblem(http.StatusConflict, "older_stations", older.Error(), "hive status lists the stations; use pass_over for those that are gone for good").At("body.pass_over")
		for _, st := range older.Stations {
			p.Known = append(p.Known, string(st))
		}
		return p
	case problemOf(err).Status == http.StatusInternalServerError:
		return api.NewProblem(http.StatusServiceUnavailable, "not_changed", "nothing was changed: "+err.Error(), "try again with the same id when more stations are connected")
	}
	return err
}

// changed responds to a change of one person.
func (s *Server) changed(ctx context.Context, prefer string, t api.Submitted, who alerts.PersonID) (*personChangeOutput, error) {
	kept, err := s.respondPeople(ctx, prefer, t)
	if err != nil {
		return nil, err
	}
	out := &personChangeOutput{Applied: kept.Applied}
	out.Body.Submitted, out.Body.Person = kept.Body, who
	return out, nil
}

// respondPeople is respond for changes of people: once a client is told that the change is recorded, its next request
// sees it.
func (s *Server) respondPeople(ctx context.Context, prefer string, t api.Submitted) (*submittedOutput, error) {
	out, err := s.respond(ctx, prefer, t)
	if out != nil && out.Body.Kept.Recorded {
		s.station.UsePeople()
	}
	return out, err
}

type changePersonInput struct {
	Prefer string          `header:"Prefer" maxLength:"100" doc:"wait=N waits up to N seconds (20 at most) until the event is recorded"`
	Person alerts.PersonID `path:"person" maxLength:"64"`
	Body   api.ChangePersonRequest
}

func (s *Server) changePerson(ctx context.Context, c *call, in *changePersonInput) (*personChangeOutput, error) {
	b := &in.Body
	if b.ID == "" {
		b.ID = uuid.NewString()
	}
	if b.Password != "" || b.Current != "" {
		return s.changeOwnLogin(ctx, c, in)
	}
	if err := s.mayChangePeople(c.who); err != nil {
		return nil, err
	}
	p, ok := s.station.Person(in.Person)
	if !ok {
		return nil, personNotFound()
	}
	if b.Login != nil {
		if other, taken := s.station.Credentials(*b.Login); taken && other.ID != p.ID {
			return nil, loginTaken()
		}
	}
	change := api.PersonChange{ID: p.ID, Version: b.Version, Remove: b.Remove, Name: b.Name, Phone: b.Phone, Grants: b.Grants, Skills: b.Skills, Login: b.Login, Keys: clearKeys(b.DropKeys)}
	if b.Home != "" && b.Home != p.Home && !b.Remove {
		return s.moveToStation(ctx, c.who.Subject, in.Prefer, b.ID, p, b.Home, change, b.PassOver)
	}
	return s.change(ctx, c.who.Subject, in.Prefer, b.ID, p.Home, change, b.PassOver)
}

// moveToStation moves a person between registers. It adds the person to the new one first, so that access is never
// lost.
func (s *Server) moveToStation(ctx context.Context, by alerts.Subject, prefer, id string, p alerts.Person, to alerts.StationID, change api.PersonChange, passOver []alerts.StationID) (*personChangeOutput, error) {
	if err := s.checkStation(to); err != nil {
		return nil, err
	}
	contact, _ := s.station.Contact(p.ID)
	secret, _ := s.station.CredentialsOf(p.ID)
	grants := s.station.Grants(p.ID)
	keepUnlessSet(&change.Name, contact.Name)
	keepUnlessSet(&change.Phone, contact.Phone)
	keepUnlessSet(&change.Grants, grants)
	keepUnlessSet(&change.Skills, p.Skills)
	keepUnlessSet(&change.Login, secret.Login)
	keepUnlessSet(&change.Password, secret.Password)
	keepUnlessSet(&change.Keys, secret.Keys)
	out, err := s.change(ctx, by, prefer, id, to, change, passOver)
	if err != nil {
		return nil, err
	}
	_, err = s.change(ctx, by, prefer, id+".from", p.Home, api.PersonChange{ID: p.ID, Remove: true}, passOver)
	return out, err
}

// clearKeys is a change to no security keys, or no change.
func clearKeys(yes bool) *[][]byte {
	if !yes {
		return nil
	}
	return &[][]byte{}
}

// keepUnlessSet sets a field of a change to the current value, unless it is changed.
func keepUnlessSet[T any](field **T, was T) {
	if *field == nil {
		*field = &was
	}
}

// changeOwnLogin changes one's own login and password. It requires the current password, since the screen may have been
// left open.
func (s *Server) changeOwnLogin(ctx context.Context, c *call, in *changePersonInput) (*personChangeOutput, error) {
	b, w := &in.Body, c.who
	if s.demo || w.Person != in.Person || b.Name != nil || b.Phone != nil || b.Grants != nil || b.Skills != nil || b.Remove || b.Home != "" {
		return nil, needsAdmin("people set their own password, in a request without other changes; an admin can send an invitation")
	}
	if !w.Kind.Trusted() {
		return nil, postsOnly("passwords can only be set at police posts and centres")
	}
	if err := s.requireSecure(c); err != nil {
		return nil, err
	}
	secret, _ := s.station.CredentialsOf(w.Person)
	if err := s.checkPassword(ctx, c, secret.Login, "person "+string(w.Person), secret.Password, b.Current); err != nil {
		return nil, err
	}
	change := api.PersonChange{ID: w.Person, Login: b.Login, Keys: clearKeys(b.DropKeys)}
	if b.Login != nil {
		if other, taken := s.station.Credentials(*b.Login); taken && other.ID != w.Person {
			return nil, loginTaken()
		}
	}
	if b.Password != "" {
		if err := s.newPassword(ctx, &change, b.Password); err != nil {
			return nil, err
		}
	}
	return s.change(ctx, alerts.Subject{Station: w.Station, Kind: w.Kind}, in.Prefer, b.ID, w.HomeStation, change, b.PassOver)
}

type endAccessInput struct {
	Prefer string          `header:"Prefer" maxLength:"100" doc:"wait=N waits up to N seconds (20 at most) until the event is recorded"`
	Person alerts.PersonID `path:"person" maxLength:"64"`
	Body   api.EndAccessRequest
}

func (s *Server) endAccess(ctx context.Context, c *call, in *endAccessInput) (*personChangeOutput, error) {
	b, w := &in.Body, c.who
	own := w.Person == in.Person && len(b.Roles) == 0 && (b.Device != "" || b.SignOut)
	if !own {
		if err := s.mayChangePeople(w); err != nil {
			return nil, err
		}
	}
	if !w.Kind.Trusted() {
		return nil, postsOnly("access can only be ended at police posts and centres")
	}
	if _, kiosk := kioskStation(in.Person); kiosk && b.Device == "" && !b.SignOut {
		return nil, api.NewProblem(http.StatusUnprocessableEntity, "invalid", "a kiosk has no roles that could be ended", "give device, or sign_out for all tablets of the kiosk").At("body")
	} else if _, known := s.station.Person(in.Person); !kiosk && !known {
		return nil, personNotFound()
	}
	if b.ID == "" {
		b.ID = uuid.NewString()
	}
	e := alerts.AccessEnded{Person: in.Person, Roles: b.Roles, Device: b.Device, SignedOut: b.SignOut}
	taken, err := s.station.EndAccess(ctx, w.Subject, b.ID, e, b.PassOver...)
	if err != nil {
		return nil, changeProblem(err)
	}
	if b.Device == "" {
		s.logNotSaved(s.access.Invitations.Revoke(in.Person))
	}
	return s.changed(ctx, in.Prefer, taken, in.Person)
}

type invitationOutput struct{ Body api.InvitationResponse }

func (s *Server) invitePerson(_ context.Context, c *call, in *personPath) (*invitationOutput, error) {
	if err := s.mayInvite(c.who, in.Person); err != nil {
		return nil, err
	}
	return s.invite(in.Person, c.who.Person)
}

// mayInvite refuses invitations that the asker, or this station, may not issue.
func (s *Server) mayInvite(w *session.Principal, id alerts.PersonID) error {
	if s.demo {
		return api.NewProblem(http.StatusNotFound, "demo", "the demo county has no invitations", "sign in as anybody of GET /v1/people")
	}
	p := alerts.Person{Roles: []alerts.Role{alerts.KioskRole}}
	kiosk, isKiosk := kioskStation(id)
	if isKiosk {
		p.Home = kiosk
		if err := s.checkStation(kiosk); err != nil {
			return err
		}
	} else {
		var ok bool
		if p, ok = s.station.Person(id); !ok || len(p.Roles) == 0 {
			return personNotFound()
		}
	}
	if !alerts.MayInvite(w.Subject, w.HomeStation, p) {
		return needsAdmin("admins may invite anybody, dispatchers the public side, village cadres and grid leaders the public side of their own station")
	}
	if isKiosk {
		id = ""
	}
	if !s.mayIssueCard(id, kiosk) {
		return postsOnly("this station may only invite people of its own public side")
	}
	return nil
}

func (s *Server) invite(who, by alerts.PersonID) (*invitationOutput, error) {
	codes, err := s.access.Invitations.Invite(who, by, s.now())
	if errors.Is(err, access.ErrFull) {
		return nil, tooManyAttempts(time.Hour, err.Error(), "an invitation ends when it is used, or after a day")
	}
	if err != nil {
		return nil, err
	}
	out, at := &invitationOutput{}, s.enrolStation(who)
	out.Body.Link, out.Body.Digits, out.Body.Until = s.link(at, codes), codes.Digits, alerts.Stamp(codes.Until)
	if !at.Self {
		self := s.station.Self()
		out.Body.Inviter = &api.StationName{ID: self.ID, Name: self.Name, Kind: self.Kind}
	}
	return out, nil
}
