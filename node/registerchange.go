package node

import (
	"context"
	"errors"
	"fmt"
	"reflect"
	"slices"

	"hivemesh/alerts"
	"hivemesh/cluster"
	"hivemesh/cluster/documents"
	"hivemesh/node/api"
)

// changeTries limits how often a change is retried because another station changed the same register meanwhile.
const changeTries = 4

// ChangePeople implements web.Registry.
func (n *Node) ChangePeople(ctx context.Context, by alerts.Subject, clientID string, home alerts.StationID, changes []api.PersonChange, passOver ...alerts.StationID) (api.Submitted, error) {
	roles, err := grantedRoles(n.Rules(), changes)
	if err != nil {
		return api.Submitted{}, err
	}
	if err := n.mayChange(alerts.KindRegisterSet, by, roles, passOver); err != nil {
		return api.Submitted{}, err
	}
	if !n.keyring.Has(home) {
		if _, listed := n.countyFile.Station(home); !listed {
			return api.Submitted{}, &api.RegisterError{Detail: fmt.Sprintf("there is no station %s", home)}
		}
	}
	n.registry.changeMu.Lock()
	defer n.registry.changeMu.Unlock()
	for range changeTries {
		if n.outdated(by, clientID, changes) {
			return api.Submitted{}, api.ErrPersonChanged
		}
		var taken api.Submitted
		taken, err = n.changeRegister(ctx, by, clientID, n.registerHome(home), changes)
		if r := (*api.Refusal)(nil); !errors.As(err, &r) || r.Code != alerts.Stale {
			return taken, err
		}
		n.registry.rebuild() // another change came first
	}
	return api.Submitted{}, err
}

// outdated reports whether a change was made on a version of a person that no longer holds. A request that is sent again is
// not outdated by its own first attempt.
func (n *Node) outdated(by alerts.Subject, clientID string, changes []api.PersonChange) bool {
	if d := n.peer.Directory(); d != nil && clientID != "" && slices.ContainsFunc(d.Log, func(l alerts.Line) bool {
		return l.Event.Client == clientID && l.Event.Actor == by.Person && l.Verdict.Accepted()
	}) {
		return false
	}
	return slices.ContainsFunc(changes, func(c api.PersonChange) bool {
		if c.Version == "" {
			return false
		}
		n.registry.rebuild() // an ending of a moment ago counts
		p, known := n.Person(c.ID)
		contact, _ := n.Contact(p.ID)
		return !known || api.PersonVersion(p, contact, n.Grants(p.ID)) != c.Version
	})
}

// grantedRoles returns the roles that changes give, or refuses one that the rules do not have.
func grantedRoles(rules *alerts.Rules, changes []api.PersonChange) (roles []alerts.Role, err error) {
	for _, c := range changes {
		if c.Grants == nil {
			continue
		}
		for _, g := range *c.Grants {
			if err := rules.CheckRole(g.Role); err != nil {
				return nil, &api.RegisterError{Detail: err.Error()}
			}
			roles = append(roles, g.Role)
		}
	}
	return roles, nil
}

// registerHome returns the station under whose id the register stands: for village-2, which replaced village, that is
// village.
func (n *Node) registerHome(home alerts.StationID) alerts.StationID {
	now := n.registry.current.Load()
	if now.registers[home] != nil {
		return home
	}
	for of := range now.registers {
		if n.currentHome(of) == home {
			return of
		}
	}
	return home
}

// mayChange refuses early, before documents are written, what the rules would refuse and what stations with older
// programs could not read.
func (n *Node) mayChange(kind alerts.Kind, by alerts.Subject, roles []alerts.Role, passOver []alerts.StationID) error {
	if by.Person != "" || !n.identity.Kind.Trusted() {
		by.Kind = n.identity.Kind
		var d *alerts.Denied
		if err := n.Rules().May(by, alerts.Action(kind), nil); errors.As(err, &d) && kind == alerts.KindRegisterSet {
			return &api.Refusal{Incident: alerts.DirectoryID, Code: alerts.Forbidden, Reason: d.Reason, Missing: d.Requirements}
		}
	}
	format := uint64(alerts.FormatPeople)
	if alerts.NeedFormatRoles(roles) {
		format = alerts.FormatRoles
	} else if d := n.peer.Directory(); d != nil && len(d.Registers)+len(d.Endings) > 0 {
		return nil // the format is in use: older stations were dealt with then
	}
	older := slices.DeleteFunc(n.peer.StationsBelowFormat(format), func(s alerts.StationID) bool { return slices.Contains(passOver, s) })
	if len(older) > 0 {
		return &api.OlderStationsError{Stations: older}
	}
	return nil
}

// changeRegister writes the next version of a register, copies it to other stations, and records it as in force.
func (n *Node) changeRegister(ctx context.Context, by alerts.Subject, clientID string, home alerts.StationID, changes []api.PersonChange) (api.Submitted, error) {
	now := n.registry.current.Load()
	var present alerts.RegisterVersion
	if d := n.peer.Directory(); d != nil {
		present = d.Registers[home]
	}
	next := &register{}
	if reg := now.registers[home]; reg != nil {
		if (!reg.complete || reg.set.Version != present.Version) && n.partsMayArrive(home) {
			return api.Submitted{}, &api.RegisterError{Detail: fmt.Sprintf("the register of %s in force has not arrived at this station yet; try again in a moment, or at another post", home)}
		}
		next = reg.clone()
	}
	next.members.Station = home
	version := present.Version + 1
	lifts, err := next.change(changes, now.endings)
	if err != nil {
		return api.Submitted{}, err
	}
	if err := next.members.Check(); err != nil {
		return api.Submitted{}, &api.RegisterError{Detail: err.Error()}
	}
	set := &alerts.RegisterSet{Station: home, Version: version, Lifts: lifts}
	if err := n.keepsAdminLocked(changes, *next, *set); err != nil {
		return api.Submitted{}, err
	}
	if err := n.distributeDocuments(ctx, next, now.registers[home], set); err != nil {
		return api.Submitted{}, err
	}
	n.eventMu.Lock()
	made, err := n.governLocked(by, clientID, set, lifts...) // ordered after the revocations it lifts
	n.eventMu.Unlock()
	if err != nil {
		return api.Submitted{}, err
	}
	return n.await(ctx, made)
}

// partsMayArrive reports whether another station may have the missing parts. After a restore from a village station's
// snapshot none has, and the register is written anew from what is here.
func (n *Node) partsMayArrive(home alerts.StationID) bool {
	return slices.ContainsFunc(n.registry.current.Load().missing, func(d registerPart) bool { return d.of == home && n.peer.OthersHold(d.of, d.part) })
}

// distributeDocuments stores the register's parts on enough stations and sets their hashes. An unchanged part keeps
// its document: a new password must not make 2,000 stations fetch a whole register again.
func (n *Node) distributeDocuments(ctx context.Context, r, before *register, set *alerts.RegisterSet) error {
	r.members.Version = set.Version
	docs, err := r.documents()
	if err != nil {
		return &api.RegisterError{Detail: err.Error()}
	}
	same := r.unchangedParts(before, set.Version)
	for part, into := range map[documents.Part]*alerts.Hash{documents.Register: &set.Register, documents.Contacts: &set.Contacts, documents.Secrets: &set.Secrets} {
		if same[part] {
			*into = cluster.RegisterHash(before.set, part)
			continue
		}
		if *into, err = n.peer.PutDocument(docs[part]); err != nil {
			return err
		}
		if err := n.peer.ReplicateDocument(ctx, set.Station, part, docs[part]); err != nil {
			return err
		}
	}
	return nil
}

// clone copies r so that it can be changed.
func (r *register) clone() *register {
	c := &register{members: r.members, contacts: r.contacts, secrets: r.secrets}
	c.members.People, c.contacts.People, c.secrets.People = slices.Clone(r.members.People), slices.Clone(r.contacts.People), slices.Clone(r.secrets.People)
	return c
}

// unchangedParts returns the parts that equal those of the previous version.
func (r *register) unchangedParts(before *register, version uint64) map[documents.Part]bool {
	if before == nil || !before.complete || before.set.Version == 0 || before.set.Version+1 != version {
		return nil
	}
	return map[documents.Part]bool{
		documents.Register: reflect.DeepEqual(r.members.People, before.members.People),
		documents.Contacts: reflect.DeepEqual(r.contacts.People, before.contacts.People),
		documents.Secrets:  reflect.DeepEqual(r.secrets.People, before.secrets.People),
	}
}

// change applies the changes and returns the revocations that they lift: whoever gives a person a role again means
// it. Each person may appear once.
func (r *register) change(changes []api.PersonChange, endings map[alerts.PersonID][]alerts.Ending) (lifts []alerts.Hash, err error) {
	r.sort()
	was, named := *r, make(map[alerts.PersonID]bool, len(changes))
	for _, c := range changes {
		if c.ID == "" || named[c.ID] {
			return nil, &api.RegisterError{Detail: "a person without an id, or named twice"}
		}
		named[c.ID] = true
	}
	r.members.People, r.contacts.People, r.secrets.People = slices.Clone(r.members.People), slices.Clone(r.contacts.People), slices.Clone(r.secrets.People)
	r.drop(named)
	for _, c := range changes {
		if c.Remove {
			continue
		}
		m, _ := was.member(c.ID)
		contact := was.contact(c.ID)
		secret, _ := was.secret(c.ID)
		m.ID, contact.ID, secret.ID = c.ID, c.ID, c.ID
		setIfGiven(&m.Grants, c.Grants)
		setIfGiven(&m.Skills, c.Skills)
		setIfGiven(&contact.Name, c.Name)
		setIfGiven(&contact.Phone, c.Phone)
		setIfGiven(&secret.Login, c.Login)
		setIfGiven(&secret.Password, c.Password)
		setIfGiven(&secret.Keys, c.Keys)
		r.members.People, r.contacts.People = append(r.members.People, m), append(r.contacts.People, contact)
		if secret.Login != "" || secret.Password != "" || len(secret.Keys) > 0 {
			r.secrets.People = append(r.secrets.People, secret)
		}
		if c.Grants == nil {
			continue
		}
		for _, e := range endings[c.ID] {
			if e.Lifted == 0 && restoresAccess(*c.Grants, e.AccessEnded) {
				lifts = append(lifts, e.Ref.Event)
			}
		}
	}
	return lifts, nil
}

// restoresAccess reports whether the grants give back what was revoked. Moving to another station without a role
// restores nothing.
func restoresAccess(grants []alerts.Grant, e alerts.AccessEnded) bool {
	return e.Device == "" && !e.SignedOut && slices.ContainsFunc(grants, func(g alerts.Grant) bool { return e.Whole() || slices.Contains(e.Roles, g.Role) })
}

func setIfGiven[T any](field, to *T) {
	if to != nil {
		*field = *to
	}
}

func (r *register) drop(who map[alerts.PersonID]bool) {
	r.members.People = slices.DeleteFunc(r.members.People, func(m alerts.Member) bool { return who[m.ID] })
	r.contacts.People = slices.DeleteFunc(r.contacts.People, func(c alerts.Contact) bool { return who[c.ID] })
	r.secrets.People = slices.DeleteFunc(r.secrets.People, func(s alerts.Secret) bool { return who[s.ID] })
}

// EndAccess implements web.Registry.
func (n *Node) EndAccess(ctx context.Context, by alerts.Subject, clientID string, e alerts.AccessEnded, passOver ...alerts.StationID) (api.Submitted, error) {
	if err := n.mayChange(alerts.KindAccessEnded, by, e.Roles, passOver); err != nil {
		return api.Submitted{}, err
	}
	if (e.Whole() || len(e.Roles) > 0) && n.isAdmin(e.Person) { // no other revocation waits for a change of people
		n.registry.changeMu.Lock()
		defer n.registry.changeMu.Unlock()
		if err := n.keepsAdminAfterLocked(e); err != nil {
			return api.Submitted{}, err
		}
	}
	return n.Govern(ctx, by, clientID, &e)
}
