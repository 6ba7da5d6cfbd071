package node

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/sheet"
	"hivemesh/node/web"
)

// People implements web.Station.
func (n *Node) People() []alerts.Person {
	all := slices.Clone(n.registry.current.Load().all)
	for k := range all {
		all[k] = n.withHome(all[k])
	}
	return all
}

// Person implements web.Station.
func (n *Node) Person(id alerts.PersonID) (alerts.Person, bool) {
	p, ok := n.registry.current.Load().person(id)
	if !ok {
		return p, false
	}
	return n.withHome(p), true
}

// withHome adds what does not stand in the registers: the successor of the home station, and the person's own grids.
func (n *Node) withHome(p alerts.Person) alerts.Person {
	p.Home = n.currentHome(p.Home)
	if own := n.Territory().OwnGrids(p.ID); len(own) > 0 {
		p.Grids = append(slices.Clip(p.Grids), own...)
	}
	return p
}

// everybody yields all who have a role as potential listeners, connected or not: at their known position, else at their home
// station. There may be tens of thousands, ordered by home, so a home's data is looked up once.
func (n *Node) everybody(yield func(home alerts.StationID, who alerts.Listener) bool) {
	at, territory := n.whereabouts(), n.Territory()
	var of, home alerts.StationID
	var there *alerts.Point
	for _, p := range n.registry.current.Load().all { // ordered by home
		if len(p.Roles) == 0 {
			continue
		}
		if p.Home != of {
			of, home, there = p.Home, n.currentHome(p.Home), at.home(p.Home)
		}
		who := alerts.Listener{Subject: alerts.Subject{Person: p.ID, Roles: p.Roles, Grids: p.Grids, Bounds: p.Bounds}, Skills: p.Skills, At: there, Duty: true}
		if here, seen := at.seen[p.ID]; seen {
			who.At = here
		}
		if own := territory.OwnGrids(p.ID); len(own) > 0 {
			who.Grids = append(slices.Clip(who.Grids), own...)
		}
		if !yield(home, who) {
			return
		}
	}
}

// Responder implements web.Station.
func (n *Node) Responder(id alerts.PersonID) alerts.ResponderInfo {
	p, _ := n.Person(id)
	contact, _ := n.Contact(id)
	who := alerts.ResponderInfo{Name: cmp.Or(p.Name, contact.Name), Roles: p.Roles}
	if at, known := n.positions.of(id); known {
		who.At, who.Seen, who.Accuracy = &at.Point, at.At, float64(at.Accuracy)
		who.ByHand, who.Stale = at.ByHand, time.Since(at.At) > alerts.PositionFreshFor
	} else if p.Home != "" {
		who.At = n.PlaceOf(p.Home)
	}
	return who
}

// whereabouts is a snapshot of people's positions and of the live stations.
type whereabouts struct {
	n     *Node
	seen  map[alerts.PersonID]*alerts.Point
	since map[alerts.PersonID]time.Time // when the position was reported
	homes map[alerts.StationID]*alerts.Point
	alive map[alerts.StationID]bool
}

func (n *Node) whereabouts() *whereabouts {
	w := &whereabouts{n: n, seen: map[alerts.PersonID]*alerts.Point{}, since: map[alerts.PersonID]time.Time{}, homes: map[alerts.StationID]*alerts.Point{}, alive: map[alerts.StationID]bool{}}
	for _, m := range n.peer.Members() {
		w.homes[m.Station], w.alive[m.Station] = m.Point, m.Alive
	}
	for _, p := range n.positions.all() {
		w.seen[p.Person], w.since[p.Person] = &p.Point, p.At
	}
	return w
}

func (w *whereabouts) home(of alerts.StationID) *alerts.Point {
	at, known := w.homes[of]
	if !known {
		at = w.n.PlaceOf(of)
		w.homes[of] = at
	}
	return at
}

// person returns a person's position or home, or nil if neither is known.
func (w *whereabouts) person(id alerts.PersonID) *alerts.Point {
	if here, ok := w.seen[id]; ok {
		return here
	}
	p, ok := w.n.registry.current.Load().person(id)
	if !ok {
		return nil
	}
	return w.home(p.Home)
}

// actorContext returns what this station knows about the maker of an event, for the rules to judge it.
func (n *Node) actorContext(e alerts.Event) alerts.ActorContext {
	kind, _ := n.keyring.Kind(e.Station)
	st := alerts.ActorContext{Kind: kind, Version: n.Rules().Version}
	now := n.registry.current.Load()
	p, known := now.person(e.Actor)
	st.Roles, st.Bounds = p.Roles, p.Bounds
	kiosk, isKiosk := strings.CutPrefix(string(e.Actor), string(api.KioskPerson("")))
	switch {
	case isKiosk && n.keyring.Has(alerts.StationID(kiosk)): // a kiosk whose own station is down uses another one
		st.Roles = []alerts.Role{alerts.KioskRole}
	case e.Kind == alerts.KindRaised && e.Actor != "" && !isKiosk && len(p.Roles) == 0:
		// The person signed in at his station, which may have a newer register: accept his call for help as if its
		// kiosk had raised it.
		st.Roles = []alerts.Role{alerts.KioskRole}
	case e.Actor.Resident(): // in no register
	case e.Actor != "" && !isKiosk && !known:
		st.RegisterPending = now.incomplete
	}
	var named alerts.PersonID
	switch b := e.Body.(type) {
	case *alerts.Assigned:
		named = b.Person
	case *alerts.Relieved:
		named = b.Person
	}
	if named != "" {
		sent, known := now.person(named)
		st.AssigneeRoles, st.RegisterPending = sent.Roles, st.RegisterPending || !known && now.incomplete
	}
	return st
}

// Contact implements web.Registry.
func (n *Node) Contact(id alerts.PersonID) (alerts.Contact, bool) {
	reg := n.registerOf(id)
	if reg == nil {
		return alerts.Contact{}, false
	}
	c := reg.contact(id)
	c.Phone = sheet.PlainPhone(c.Phone) // the register has it as it was typed
	return c, c.ID == id
}

// Grants implements web.Registry.
func (n *Node) Grants(id alerts.PersonID) []alerts.Grant {
	reg := n.registerOf(id)
	if reg == nil {
		return nil
	}
	m, _ := reg.member(id)
	now := n.registry.current.Load()
	return slices.DeleteFunc(slices.Clone(m.Grants), func(g alerts.Grant) bool { return now.ended(reg, id, g.Role) })
}

// CredentialsOf implements web.Registry.
func (n *Node) CredentialsOf(id alerts.PersonID) (alerts.Secret, bool) {
	reg := n.registerOf(id)
	if reg == nil {
		return alerts.Secret{}, false
	}
	return reg.secret(id)
}

// registerOf returns the register in use that lists a person, or nil.
func (n *Node) registerOf(id alerts.PersonID) *register {
	now := n.registry.current.Load()
	p, ok := now.person(id)
	if !ok {
		return nil
	}
	return now.registers[p.Home]
}

// Credentials implements web.Registry.
func (n *Node) Credentials(login string) (alerts.Secret, bool) {
	var byLogin, byPhone, byName []alerts.Secret
	number := sheet.PlainPhone(login)
	for _, reg := range n.registry.current.Load().registers {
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

// Admits implements web.Registry.
func (n *Node) Admits(who alerts.PersonID, device string, issued time.Time) bool {
	return !slices.ContainsFunc(n.registry.current.Load().endings[who], func(e alerts.Ending) bool {
		return e.Device != "" && e.Device == device || e.SignedOut && !issued.After(e.At)
	})
}

var _ web.PeopleRegistry = (*Node)(nil)
