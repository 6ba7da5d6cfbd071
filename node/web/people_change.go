package web

import (
	"context"
	"net/http"
	"strings"

	"github.com/google/uuid"
	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/node/access"
	"hivemesh/node/api"
	"hivemesh/node/sheet"
	"hivemesh/node/web/internal/session"
)

// registerServer changes people, their access and their security keys, and invites them.
type registerServer struct {
	county      County
	registry    PeopleRegistry
	access      *access.Service
	passwords   *passwords
	keys        *securityKeys
	invitations *invitations
	registers   *registerWriter
	demo        bool
	log         *zap.Logger
}

func newRegisterServer(p *parts) *registerServer {
	return &registerServer{
		county: p.county, registry: p.registry, access: p.access, passwords: p.passwords, keys: p.keys,
		invitations: p.invitations, registers: p.registers, demo: p.demo, log: p.log,
	}
}

func (s *registerServer) routes(r *router) {
	made := post("/v1/people", "add-person", "Add a person", 202, "people")
	made.Description = changeDoc
	add(r, signedIn, made, s.addPerson)
	changed := post("/v1/people/{person}", "change-person", "Change a person", 202, "people")
	changed.Description = changeDoc
	add(r, signedIn, changed, s.changePerson)
	many := post("/v1/stations/{station}/people", "change-people", "Add or change many people of one station", 202, "people")
	many.Description, many.MaxBodyBytes = changePeopleDoc, maxConfigBody
	add(r, signedIn, many, s.changeStationPeople)
	key := get("/v1/people/{person}/key", "new-key", "Start registering a security key", "people")
	key.Description = addKeyDoc
	add(r, signedIn, key, s.newKey)
	add(r, signedIn, post("/v1/people/{person}/key", "add-key", "Register a security key", 202, "people"), s.addKey)
	ended := post("/v1/people/{person}/end", "end-access", "End a person's access, roles or device", 202, "people")
	ended.Description = endDoc
	add(r, signedIn, ended, s.endAccess)
	s.inviteRoute(r)
}

type personChangeOutput struct {
	Applied string `header:"Preference-Applied"`
	Body    api.PersonChangeResponse
}

type addPersonInput struct {
	Prefer string `header:"Prefer" maxLength:"100" doc:"wait=N waits up to N seconds (20 at most) until the event is recorded"`
	Body   api.AddPersonRequest
}

func (s *registerServer) addPerson(ctx context.Context, c *call, in *addPersonInput) (*personChangeOutput, error) {
	if err := mayChangePeople(c.who); err != nil {
		return nil, err
	}
	b, id := &in.Body, api.NewPersonID()
	if b.ID == "" {
		b.ID = uuid.NewString()
	} else { // derived from the request, so that a retry adds the same person
		id = alerts.PersonID(uuid.NewSHA1(uuid.NameSpaceOID, []byte(string(c.who.Person)+"\x00"+b.ID)).String())
	}
	if err := s.registers.homes.check(b.Home); err != nil {
		return nil, err
	}
	if err := checkPhone(b.Phone); err != nil {
		return nil, err
	}
	change := api.PersonChange{ID: id, Name: &b.Name, Phone: &b.Phone, Grants: &b.Grants, Skills: &b.Skills, Lifeline: trimmed(&b.Lifeline)}
	return s.registers.change(ctx, c, c.who.Subject, in.Prefer, b.ID, b.Home, change, b.PassOver)
}

// checkPhone refuses a typed number that a list would refuse: its owner could never be texted or called.
func checkPhone(typed string) error {
	if _, err := sheet.Phone(typed); err != nil {
		why := alerts.TextOf(err)
		return api.NewProblem(http.StatusUnprocessableEntity, "invalid", why.En, "correct the number").At("body.phone").InChinese(why.Zh)
	}
	return nil
}

// mayChangePeople refuses everybody except admins at police posts and centres.
func mayChangePeople(w *session.Principal) error {
	switch {
	case !w.Has(alerts.Admin):
		return needsAdmin("only an admin may add and change people")
	case !w.Kind.Trusted():
		return postsOnly("people can only be changed at police posts and centres")
	}
	return nil
}

type changePersonInput struct {
	Prefer string          `header:"Prefer" maxLength:"100" doc:"wait=N waits up to N seconds (20 at most) until the event is recorded"`
	Person alerts.PersonID `path:"person" maxLength:"64"`
	Body   api.ChangePersonRequest
}

func (s *registerServer) changePerson(ctx context.Context, c *call, in *changePersonInput) (*personChangeOutput, error) {
	b := &in.Body
	if b.ID == "" {
		b.ID = uuid.NewString()
	}
	if b.Password != "" || b.Current != "" {
		return s.changeOwnLogin(ctx, c, in)
	}
	if err := mayChangePeople(c.who); err != nil {
		return nil, err
	}
	p, ok := s.county.Person(in.Person)
	if !ok {
		return nil, personNotFound()
	}
	if b.Login != nil {
		if other, taken := s.registry.Credentials(*b.Login); taken && other.ID != p.ID {
			return nil, loginTaken()
		}
	}
	if stored, _ := s.registry.Contact(p.ID); b.Phone != nil && *b.Phone != stored.Phone { // a stored number hinders no other change
		if err := checkPhone(*b.Phone); err != nil {
			return nil, err
		}
	}
	change := api.PersonChange{ID: p.ID, Version: b.Version, Remove: b.Remove, ForGood: b.Remove, Name: b.Name, Phone: b.Phone, Grants: b.Grants, Skills: b.Skills, Login: b.Login, Keys: clearKeys(b.DropKeys)}
	change.Lifeline = trimmed(b.Lifeline)
	if b.Home != "" && b.Home != p.Home && !b.Remove {
		return s.registers.moveToStation(ctx, c, in.Prefer, b.ID, p, b.Home, change, b.PassOver)
	}
	return s.registers.change(ctx, c, c.who.Subject, in.Prefer, b.ID, p.Home, change, b.PassOver)
}

func trimmed(text *string) *string {
	if text == nil {
		return nil
	}
	return new(strings.TrimSpace(*text))
}

// clearKeys is a change to no security keys, or no change.
func clearKeys(yes bool) *[][]byte {
	if !yes {
		return nil
	}
	return &[][]byte{}
}

// changeOwnLogin changes one's own login and password. It requires the current password, since the screen may have been
// left open.
func (s *registerServer) changeOwnLogin(ctx context.Context, c *call, in *changePersonInput) (*personChangeOutput, error) {
	b, w := &in.Body, c.who
	if s.demo || w.Person != in.Person || b.Name != nil || b.Phone != nil || b.Grants != nil || b.Skills != nil || b.Lifeline != nil || b.Remove || b.Home != "" {
		return nil, needsAdmin("people set their own password, in a request without other changes; an admin can send an invitation")
	}
	if !w.Kind.Trusted() {
		return nil, postsOnly("passwords can only be set at police posts and centres")
	}
	if err := requireSecure(c); err != nil {
		return nil, err
	}
	secret, _ := s.registry.CredentialsOf(w.Person)
	factor, err := s.passwords.confirm(ctx, c, secret, b.Current, b.OTP)
	if err != nil {
		return nil, err
	}
	change := api.PersonChange{ID: w.Person, Login: b.Login, Factor: factor, Keys: clearKeys(b.DropKeys)}
	if b.Login != nil {
		if other, taken := s.registry.Credentials(*b.Login); taken && other.ID != w.Person {
			return nil, loginTaken()
		}
	}
	if b.Password != "" {
		if err := s.passwords.newPassword(ctx, &change, b.Password); err != nil {
			return nil, err
		}
	}
	return s.registers.change(ctx, c, alerts.Subject{Station: w.Station, Kind: w.Kind}, in.Prefer, b.ID, w.HomeStation, change, b.PassOver)
}

type endAccessInput struct {
	Prefer string          `header:"Prefer" maxLength:"100" doc:"wait=N waits up to N seconds (20 at most) until the event is recorded"`
	Person alerts.PersonID `path:"person" maxLength:"64"`
	Body   api.EndAccessRequest
}

func (s *registerServer) endAccess(ctx context.Context, c *call, in *endAccessInput) (*personChangeOutput, error) {
	b, w := &in.Body, c.who
	own := w.Person == in.Person && len(b.Roles) == 0 && (b.Device != "" || b.SignOut)
	if !own {
		if err := mayChangePeople(w); err != nil {
			return nil, err
		}
	}
	if !w.Kind.Trusted() {
		return nil, postsOnly("access can only be ended at police posts and centres")
	}
	if _, kiosk := kioskStation(in.Person); kiosk && b.Device == "" && !b.SignOut {
		return nil, api.NewProblem(http.StatusUnprocessableEntity, "invalid", "a kiosk has no roles that could be ended", "give device, or sign_out for all tablets of the kiosk").At("body").
			InChinese("站点屏没有可以停用的角色。请停用其中一台设备，或让所有设备退出登录")
	} else if _, known := s.county.Person(in.Person); !kiosk && !known {
		return nil, personNotFound()
	}
	if b.ID == "" {
		b.ID = uuid.NewString()
	}
	e := alerts.AccessEnded{Person: in.Person, Roles: b.Roles, Device: b.Device, SignedOut: b.SignOut}
	taken, err := s.registry.EndAccess(ctx, w.Subject, b.ID, e, b.PassOver...)
	if err != nil {
		return nil, changeProblem(err)
	}
	if b.Device == "" {
		logNotSaved(s.log, s.access.Invitations.Revoke(in.Person))
	}
	return s.registers.changed(ctx, c, in.Prefer, taken, in.Person)
}
