package web

import (
	"context"
	"net/http"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/access"
	"hivemesh/node/api"
	"hivemesh/node/internal/county/rights"
	"hivemesh/node/web/internal/disclose"
	"hivemesh/node/web/internal/session"
)

const (
	peopleDoc = "In the demo: everybody who can sign in, for clients on this machine. Otherwise it requires a session. Dispatchers and admins see everybody's name and phone; " +
		"others see the names of people at their own station and of those whom they may invite, and staff of other stations by role only. " +
		"Admins also see grants. The answer grows with the county: GET /v1/names and /v1/register give parts of it."
	changeDoc = "Requires an admin at a police post or centre. Creates the next version of the register of the person's station; it " +
		"completes when enough other stations have stored it."
	endDoc = "Requires an admin at a police post or centre; people may end their own devices and sessions. It takes effect at each " +
		"station as soon as that receives it. With only an id, all access ends. A later change of the person restores the grants that it names."
	inviteDoc = "Admins may invite anybody; dispatchers people of the public side; village cadres and grid leaders people of the public side " +
		"at their own station; each within the area of that role. `kiosk:` followed by a station's id stands for a tablet as that station's kiosk. An invitation works at this " +
		"station only, once, within a day. Where the county demands a second factor, inviting yourself needs a body, and inviting an admin a " +
		"sign-in with password or security key at this station within the last ten minutes."
)

// peopleServer shows the county's people.
type peopleServer struct {
	members   Members
	county    County
	incidents Incidents
	registry  PeopleRegistry
	homes     homes
	sources   rightSources
	named     func(name string) []alerts.Person // may be nil
	views     *disclose.Views
	access    *access.Service
	recorder  *readRecorder
	sessions  *session.Store
	demo      bool
	now       func() time.Time
}

func newPeopleServer(p *parts) *peopleServer {
	return &peopleServer{
		members: p.members, county: p.county, incidents: p.incidents, registry: p.registry, views: p.views, access: p.access,
		homes: p.homes, sources: p.sources, named: p.named, recorder: p.recorder, sessions: p.sessions, demo: p.demo, now: p.now,
	}
}

func (s *peopleServer) routes(r *router) {
	list := get("/v1/people", "list-people", "List people", "people")
	list.Description = peopleDoc
	add(r, anyone, list, s.people)
	s.lookupRoutes(r)
	add(r, signedIn, get("/v1/people/{person}", "get-person", "Get a person and their devices", "people"), s.person)
}

type peopleOutput struct{ Body api.PeopleResponse }

func (s *peopleServer) people(_ context.Context, c *call, _ *struct{}) (*peopleOutput, error) {
	v, err := s.viewerOf(c)
	if err != nil {
		return nil, err
	}
	return &peopleOutput{v.list(s.county.People())}, nil
}

// peopleViewer is what one request may see of people. Every route that lists people goes through it.
type peopleViewer struct {
	registry PeopleRegistry
	who      *session.Principal // nil: a visitor of the demo, who sees what it takes to choose somebody
	outlook  *disclose.Outlook  // nil in the demo
	rights   rights.County      // zero in the demo
}

func (s *peopleServer) viewerOf(c *call) (peopleViewer, error) {
	switch {
	case s.demo && c.who != nil && c.who.Has(alerts.Admin): // his form saves what it is given here
		return peopleViewer{registry: s.registry, who: c.who}, demoOnly(s.demo, c)
	case s.demo:
		return peopleViewer{}, demoOnly(s.demo, c)
	case c.who == nil:
		return peopleViewer{}, session.Unauthorized("not_signed_in", "only the county's people may list them")
	}
	return peopleViewer{s.registry, c.who, s.views.OutlookOf(c.who.Subject), s.sources.Rights()}, nil
}

// brief is what the viewer sees of p, without what only an admin's form needs; false: nothing.
func (w peopleViewer) brief(p alerts.Person) (api.PersonView, bool) {
	if w.who == nil {
		return api.PersonView{PersonInfo: infoOf(p)}, true
	}
	v, ok := briefFor(w.registry, w.who, p)
	if v.Phone != "" && w.outlook != nil && alerts.PublicSide(p.Roles) && alerts.DisclosePerson(w.outlook.Among(p.Home), w.who.HomeStation, p) < alerts.PersonContact {
		v.Phone = "" // he may send people of other areas, and needs their names; their own desk calls them
	}
	if w.outlook != nil && p.Home == w.who.HomeStation && w.who.Has(alerts.VillageCadre, alerts.GridLeader) {
		v.OutsideArea = alerts.PublicSide(p.Roles) && !w.rights.MayInvite(w.who.Subject, p)
	}
	return v, ok
}

// list returns what the viewer sees of the people, in their order.
func (w peopleViewer) list(people []alerts.Person) api.PeopleResponse {
	out := api.PeopleResponse{People: []api.PersonView{}}
	for _, p := range people {
		if v, ok := w.brief(p); ok {
			out.People = append(out.People, withRegister(w.registry, w.who, p, v))
		} else if len(p.Roles) == 0 && w.who.Dispatches() {
			contact, _ := w.registry.Contact(p.ID)
			out.Former = append(out.Former, api.FormerPerson{ID: p.ID, Name: contact.Name, Home: p.Home})
		}
	}
	return out
}

func infoOf(p alerts.Person) api.PersonInfo {
	return api.PersonInfo{ID: p.ID, Name: p.Name, Roles: emptyIfNil(p.Roles), Home: p.Home, Grids: p.Grids, Skills: p.Skills}
}

// visibleTo is what w may see of p; false: nothing.
func visibleTo(registry PeopleRegistry, w *session.Principal, p alerts.Person) (api.PersonView, bool) {
	v, ok := briefFor(registry, w, p)
	return withRegister(registry, w, p, v), ok
}

func briefFor(registry PeopleRegistry, w *session.Principal, p alerts.Person) (api.PersonView, bool) {
	much := alerts.DisclosePerson(w.Subject, w.HomeStation, p)
	if much <= alerts.PersonByRole {
		return api.PersonView{PersonInfo: api.PersonInfo{ID: p.ID, Roles: emptyIfNil(p.Roles), Home: p.Home}}, much == alerts.PersonByRole
	}
	v := api.PersonView{PersonInfo: infoOf(p)}
	contact, _ := registry.Contact(p.ID)
	v.Name = contact.Name
	if much >= alerts.PersonContact {
		v.Phone = contact.Phone
	}
	return v, true
}

// withRegister adds the rest of the register's entry to v, if w may see it.
func withRegister(registry PeopleRegistry, w *session.Principal, p alerts.Person, v api.PersonView) api.PersonView {
	if w == nil || alerts.DisclosePerson(w.Subject, w.HomeStation, p) != alerts.PersonRegister {
		return v
	}
	contact, _ := registry.Contact(p.ID)
	v.Grants, v.Ended = registry.Grants(p.ID), len(p.Roles) == 0
	v.Lifeline = contact.Lifeline()
	v.Version = api.PersonVersion(p, contact, v.Grants)
	return v
}

type personPath struct {
	Person alerts.PersonID `path:"person" maxLength:"64"`
}

type personOutput struct{ Body api.PersonResponse }

func (s *peopleServer) person(_ context.Context, c *call, in *personPath) (*personOutput, error) {
	if !c.who.Has(alerts.Admin) && c.who.Person != in.Person {
		return nil, needsAdmin("only the person and admins may see this")
	}
	out := &personOutput{}
	if kiosk, ok := kioskStation(in.Person); ok {
		out.Body.PersonView = api.PersonView{PersonInfo: kioskInfo(kiosk)}
	} else {
		p, ok := s.county.Person(in.Person)
		if !ok {
			return nil, personNotFound()
		}
		out.Body.PersonView, _ = visibleTo(s.registry, c.who, p)
		if c.who.Has(alerts.Admin) {
			out.Body.Work = s.workOf(c.who.Subject, p)
		}
		if in.Person != c.who.Person {
			s.recorder.recordRead(c.who.Subject, alerts.EntryRead{Person: in.Person, Why: alerts.ReadMaintain})
		}
	}
	contact, _ := s.registry.Contact(in.Person)
	secret, _ := s.registry.CredentialsOf(in.Person)
	out.Body.Phone, out.Body.Login = contact.Phone, secret.Login
	out.Body.RolesFixed = in.Person == c.who.Person && s.county.Rules().SignIn.Value().NoOwnRoles
	out.Body.Devices = []api.DeviceView{}
	for _, d := range s.access.Devices.Of(in.Person) {
		shutOut := c.who.Has(alerts.Admin) && s.sessions.IsShutOut(in.Person, d.ID, d.Issued)
		if shutOut || s.registry.Admits(in.Person, d.ID, d.Issued) {
			out.Body.Devices = append(out.Body.Devices, api.DeviceView{
				Device: d.ID, Name: d.Name, Issued: alerts.Stamp(d.Issued), SeenAt: alerts.Stamp(d.Seen), Station: s.members.Self().ID, This: d.ID == c.who.Device,
				ShutOut: shutOut,
			})
		}
	}
	out.Body.Devices = withPushDevices(out.Body.Devices, bellOf(contact), s.members.Self().ID, c.who.Device)
	return out, nil
}

func personNotFound() *api.Problem {
	return api.NewProblem(http.StatusNotFound, "unknown_person", "there is no such person", "see GET /v1/people").At("path.person")
}

func needsAdmin(detail string) *api.Problem {
	return api.NewProblem(http.StatusForbidden, "forbidden", detail, "ask an admin")
}
