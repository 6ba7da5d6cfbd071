package people

import (
	"maps"
	"slices"
	"strings"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/county/rights"
	"hivemesh/node/sheet"
)

// Listed returns everybody as the registers have them, ordered by home. The list must not be changed.
func (r *Registry) Listed() []alerts.Person { return r.current.Load().all }

// ListedHome returns the station whose register has a person. It may have been replaced since.
func (r *Registry) ListedHome(id alerts.PersonID) (alerts.StationID, bool) {
	p, ok := r.current.Load().person(id)
	return p.Home, ok
}

// People returns everybody, with their present home and grids.
func (r *Registry) People() []alerts.Person {
	all := slices.Clone(r.current.Load().all)
	for k := range all {
		all[k] = r.withHome(all[k])
	}
	return all
}

// Person returns one of People.
func (r *Registry) Person(id alerts.PersonID) (alerts.Person, bool) {
	p, ok := r.current.Load().person(id)
	if !ok {
		return p, false
	}
	return r.withHome(p), true
}

// withHome adds what does not stand in the registers: the successor of the home station, and the person's own grids.
func (r *Registry) withHome(p alerts.Person) alerts.Person {
	return r.withHomeIn(r.county.Territory(), p)
}

func (r *Registry) withHomeIn(territory *alerts.Territory, p alerts.Person) alerts.Person {
	p.Home = r.county.CurrentHome(p.Home)
	if own := territory.OwnGrids(p.ID); len(own) > 0 {
		p.Grids = append(slices.Clip(p.Grids), own...)
	}
	return p
}

// ActorContext returns what this station knows about the maker of an event, for the rules to judge it.
func (r *Registry) ActorContext(e alerts.Event) alerts.ActorContext {
	kind, _ := r.keyring.Kind(e.Station)
	st := alerts.ActorContext{Kind: kind, Version: r.county.Rules().Version}
	now := r.current.Load()
	p, known := now.person(e.Actor)
	st.Roles, st.Bounds = p.Roles, p.Bounds
	kiosk, isKiosk := strings.CutPrefix(string(e.Actor), string(api.KioskPerson("")))
	switch _, isAlias := e.Actor.HiddenIn(); {
	case isKiosk && r.keyring.Has(alerts.StationID(kiosk)): // a kiosk whose own station is down uses another one
		st.Roles = []alerts.Role{alerts.KioskRole}
	case e.Kind == alerts.KindRaised && e.Actor != "" && !isKiosk && len(p.Roles) == 0:
		// The person signed in at his station, which may have a newer register: accept his call for help as if its
		// kiosk had raised it.
		st.Roles = []alerts.Role{alerts.KioskRole}
	case e.Actor.Resident() || e.Actor.IsInput(): // in no register
	case isAlias: // her own roles could give her away
		st.Roles = []alerts.Role{alerts.Reporter}
	case e.Actor != "" && !isKiosk && !known:
		st.RegisterPending = r.mayLackPeople(now)
	}
	if named := alerts.PersonNamed(e.Body); named != "" {
		sent, known := now.person(named)
		st.AssigneeRoles, st.RegisterPending = sent.Roles, st.RegisterPending || !known && r.mayLackPeople(now)
	}
	return st
}

// mayLackPeople reports whether a recorded register has not arrived, or was recorded after the snapshot was built.
func (r *Registry) mayLackPeople(now *snapshot) bool {
	read, recorded := now.from.directory, r.peer.Directory()
	if now.incomplete || recorded == nil || recorded == read {
		return now.incomplete
	}
	if read == nil {
		return len(recorded.Registers) > 0
	}
	return !maps.EqualFunc(read.Registers, recorded.Registers, func(a, b alerts.RegisterVersion) bool { return a.Version == b.Version })
}

// Contact returns a person's name, phone and bell, without push addresses that have ended; false if this station does not
// have them.
func (r *Registry) Contact(id alerts.PersonID) (alerts.Contact, bool) {
	reg := r.registerOf(id)
	if reg == nil {
		return alerts.Contact{}, false
	}
	c := reg.contact(id)
	c.Phone = sheet.PlainPhone(c.Phone) // the register has it as it was typed
	if c.Bell != nil {
		c.Bell = r.checkOf(r.current.Load()).live(id, c.Bell)
	}
	return c, c.ID == id
}

// Grants returns a person's roles in the register, including those that are not valid now.
func (r *Registry) Grants(id alerts.PersonID) []alerts.Grant {
	reg := r.registerOf(id)
	if reg == nil {
		return nil
	}
	m, _ := reg.member(id)
	now := r.current.Load()
	return slices.DeleteFunc(slices.Clone(m.Grants), func(g alerts.Grant) bool { return now.ended(reg, id, g.Role) })
}

// CredentialsOf returns what a person signs in with. Only posts and centres have it.
func (r *Registry) CredentialsOf(id alerts.PersonID) (alerts.Secret, bool) {
	reg := r.registerOf(id)
	if reg == nil {
		return alerts.Secret{}, false
	}
	return reg.secret(id)
}

// registerOf returns the register in use that lists a person, or nil.
func (r *Registry) registerOf(id alerts.PersonID) *register {
	now := r.current.Load()
	p, ok := now.person(id)
	if !ok {
		return nil
	}
	return now.registers[p.Home]
}

// Credentials is CredentialsOf by login, phone number or unique name.
func (r *Registry) Credentials(login string) (alerts.Secret, bool) {
	var byLogin, byPhone, byName []alerts.Secret
	number := sheet.PlainPhone(login)
	for _, reg := range r.current.Load().registers {
		for _, s := range reg.secrets.People {
			if s.Password == "" && len(s.Keys) == 0 {
				continue
			}
			switch c := reg.contact(s.ID); {
			case login == "":
			case s.Login == login:
				byLogin = append(byLogin, s)
			case c.Phone != "" && sheet.PlainPhone(c.Phone) == number:
				byPhone = append(byPhone, s)
			case c.Name == login:
				byName = append(byName, s)
			}
		}
	}
	for _, found := range [][]alerts.Secret{byLogin, byPhone, byName} {
		if len(found) == 1 {
			return found[0], true
		}
	}
	return alerts.Secret{}, false
}

// Admits reports whether a device, or a session that began at issued, may still act for a person.
func (r *Registry) Admits(who alerts.PersonID, device string, issued time.Time) bool {
	return !slices.ContainsFunc(r.current.Load().endings[who], func(e alerts.Ending) bool { return rights.EndsDevice(e, device, issued) })
}
