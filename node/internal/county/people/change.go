package people

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster"
	"hivemesh/cluster/documents"
	"hivemesh/node/api"
	"hivemesh/node/internal/county/rights"
	"hivemesh/node/internal/host/accessline"
)

const (
	// changeTries limits how often a change is retried because another station changed the same register meanwhile.
	changeTries = 4
	// turnWait is how long a change waits for the one before it to be recorded: many commits, even on mobile links.
	turnWait = 3 * time.Second
)

// Governor submits decisions about the county; see package submit.
type Governor interface {
	GovernAfter(ctx context.Context, by alerts.Subject, clientID string, b alerts.Body, after ...alerts.Hash) (api.Submitted, error)
	AwaitRecord(ctx context.Context, done func() bool) bool
}

// Change is ChangeHomes for one register, and waits a moment for its turn; see web.PeopleRegistry.ChangePeople.
func (r *Registry) Change(ctx context.Context, g Governor, by alerts.Subject, clientID string, home alerts.StationID, changes []api.PersonChange, passOver ...alerts.StationID) (api.Submitted, error) {
	batch := []HomeChange{{Home: home, Changes: changes, ClientID: clientID}}
	h := &batch[0]
	if err := r.mayChangePeople(by, h, passOver); err != nil { // before anybody is removed elsewhere
		return api.Submitted{}, err
	}
	for _, c := range changes {
		if !c.ForGood {
			continue
		}
		for k, other := range r.otherHomes(c.ID, r.registerHome(home)) {
			if _, err := r.Change(ctx, g, by, fmt.Sprintf("%s.%d", clientID, k), other, []api.PersonChange{{ID: c.ID, Remove: true}}, passOver...); err != nil {
				return api.Submitted{}, err
			}
		}
	}
	patience, cancel := context.WithTimeout(ctx, turnWait)
	defer cancel()
	hasTurn := func() bool { return r.checkTurn(by, h) == nil }
	for {
		r.ChangeHomes(ctx, g, by, batch, passOver...)
		if !errors.Is(h.Err, api.ErrEarlierPending) || !g.AwaitRecord(patience, hasTurn) {
			return h.Taken, h.Err
		}
	}
}

// otherHomes returns the other registers that list a person, as a move that was cut short leaves them.
func (r *Registry) otherHomes(id alerts.PersonID, but alerts.StationID) (homes []alerts.StationID) {
	for home, reg := range r.current.Load().registers {
		if _, listed := reg.member(id); listed && home != but {
			homes = append(homes, home)
		}
	}
	slices.Sort(homes)
	return homes
}

// changeInTurn makes a change, unless it must wait for an earlier one. The caller holds changeMu.
func (r *Registry) changeInTurn(ctx context.Context, g Governor, by alerts.Subject, h *HomeChange) (taken api.Submitted, err error) {
	if err := r.checkTurn(by, h); err != nil {
		return taken, err
	}
	if err := r.endLapsed(ctx, g, h.Changes); err != nil {
		return taken, err
	}
	for range changeTries {
		if r.outdated(by, h) {
			return api.Submitted{}, api.ErrPersonChanged
		}
		taken, err = r.changeRegister(ctx, g, by, h.ClientID, r.registerHome(h.Home), h.Changes)
		if refused := (*api.Refusal)(nil); !errors.As(err, &refused) || refused.Code != alerts.Stale {
			break
		}
		r.rebuild() // another change came first
	}
	return taken, err
}

// checkTurn returns api.ErrEarlierPending while an earlier change is not recorded that this one depends on: of its register, of the
// register that somebody is about to leave, or of the stations, which may remove a home without a box.
func (r *Registry) checkTurn(by alerts.Subject, h *HomeChange) error {
	homes := map[alerts.StationID]bool{r.registerHome(h.Home): true}
	for _, c := range h.Changes {
		if now, listed := r.ListedHome(c.ID); listed {
			homes[now] = true
		}
	}
	if err := r.checkRestored(homes, h.Changes); err != nil {
		return err
	}
	for one := range homes {
		if err := r.county.CheckTurn(by, h.ClientID, &alerts.RegisterSet{Station: one}); err != nil {
			return err
		}
	}
	if r.keyring.Has(h.Home) {
		return nil
	}
	return r.county.CheckTurn(by, h.ClientID, &alerts.ConfigSet{Config: alerts.KindStationsSet})
}

// CheckProven refuses changes that make an admin, unless by may do that now.
func (r *Registry) CheckProven(by alerts.Subject, changes []api.PersonChange) error {
	makesAdmin := func(c api.PersonChange) bool { return c.Grants != nil && rights.MakesAdmin(r.Grants(c.ID), *c.Grants) }
	if !slices.ContainsFunc(changes, makesAdmin) {
		return nil
	}
	return rights.CheckProven(r.county.Rules(), by)
}

func (r *Registry) mayChangePeople(by alerts.Subject, h *HomeChange, passOver []alerts.StationID) error {
	roles, err := grantedRoles(r.county.Rules(), h.Changes)
	if err != nil {
		return err
	}
	if err := r.mayChange(alerts.KindRegisterSet, by, roles, passOver); err != nil {
		return err
	}
	if err := r.checkOwnRoles(by, h); err != nil {
		return err
	}
	if err := r.CheckProven(by, h.Changes); err != nil {
		return err
	}
	if err := r.mayChangeBells(h.Changes, passOver); err != nil {
		return err
	}
	if err := r.mayLimitRoles(h.Changes); err != nil {
		return api.NewRegisterError(err)
	}
	if r.keyring.Has(h.Home) || r.current.Load().registers[h.Home] != nil { // people can still leave a village that was removed
		return nil
	}
	if _, listed := r.county.File().Station(h.Home); !listed {
		return &api.RegisterError{Detail: fmt.Sprintf("there is no station %s", h.Home), Zh: "没有这个村或站点，它可能刚被删除。请另选一个"}
	}
	return nil
}

// mayLimitRoles refuses a role for an area that some station does not know: there it would count wherever there is no border.
func (r *Registry) mayLimitRoles(changes []api.PersonChange) error {
	var areas []string
	for _, c := range changes {
		for _, g := range *cmp.Or(c.Grants, new([]alerts.Grant)) {
			if !slices.ContainsFunc(r.Grants(c.ID), func(held alerts.Grant) bool { return held.Area == g.Area }) {
				areas = append(areas, g.Area)
			}
		}
	}
	return r.county.MayName(r.county.Territory(), areas...)
}

// outdated reports whether a change was made on a version of a person, or of a list's register, that no longer holds. A request
// that is sent again is not outdated by its own first attempt.
func (r *Registry) outdated(by alerts.Subject, h *HomeChange) bool {
	if d := r.peer.Directory(); d != nil && h.ClientID != "" && slices.ContainsFunc(d.Log, func(l alerts.Line) bool {
		return l.Event.Client == h.ClientID && l.Event.Actor == by.Person && l.Verdict.Accepted()
	}) {
		return false
	}
	return slices.ContainsFunc(h.Changes, r.changedSince) || h.FromList && r.addedSince(r.registerHome(h.Home), h.Changes)
}

// changedSince reports whether a change names a version that the person no longer has.
func (r *Registry) changedSince(c api.PersonChange) bool {
	if c.Version == "" {
		return false
	}
	p, known := r.Person(c.ID)
	contact, _ := r.Contact(p.ID)
	return !known || api.PersonVersion(p, contact, r.Grants(p.ID)) != c.Version
}

// grantedRoles returns the roles that changes give, or refuses one that the rules do not have.
func grantedRoles(rules *alerts.Rules, changes []api.PersonChange) (roles []alerts.Role, err error) {
	for _, c := range changes {
		if c.Grants == nil {
			continue
		}
		for _, g := range *c.Grants {
			if err := rules.CheckRole(g.Role); err != nil {
				return nil, api.NewRegisterError(err)
			}
			roles = append(roles, g.Role)
		}
	}
	return roles, nil
}

// registerHome returns the station under whose id the register stands: for village-2, which replaced village, that is
// village.
func (r *Registry) registerHome(home alerts.StationID) alerts.StationID {
	now := r.current.Load()
	if now.registers[home] != nil {
		return home
	}
	for of := range now.registers {
		if r.county.CurrentHome(of) == home {
			return of
		}
	}
	return home
}

// mayChange refuses early, before documents are written, what the rules would refuse and what stations with older
// programs could not read.
func (r *Registry) mayChange(kind alerts.Kind, by alerts.Subject, roles []alerts.Role, passOver []alerts.StationID) error {
	if by.Person != "" || !r.self.Kind.Trusted() {
		by.Kind = r.self.Kind
		var d *alerts.Denied
		if err := r.county.Rules().May(by, alerts.Action(kind), nil); errors.As(err, &d) && kind == alerts.KindRegisterSet {
			return &api.Refusal{Incident: alerts.DirectoryID, Code: alerts.Forbidden, Reason: d.Reason, Missing: d.Requirements}
		}
	}
	format := uint64(alerts.FormatPeople)
	if alerts.NeedFormatRoles(roles) {
		format = alerts.FormatRoles
	} else if d := r.peer.Directory(); d != nil && len(d.Registers)+len(d.Endings) > 0 {
		return nil // the format is in use: older stations were dealt with then
	}
	return r.refuseOlder(format, passOver)
}

// refuseOlder names the stations that do not support a format and are not passed over.
func (r *Registry) refuseOlder(format uint64, passOver []alerts.StationID) error {
	older := slices.DeleteFunc(r.county.OlderStations(format), func(s alerts.StationID) bool { return slices.Contains(passOver, s) })
	if len(older) > 0 {
		return &api.OlderStationsError{Stations: older}
	}
	return nil
}

// changeRegister writes the next version of a register, copies it to other stations, and records it as in force.
func (r *Registry) changeRegister(ctx context.Context, g Governor, by alerts.Subject, clientID string, home alerts.StationID, changes []api.PersonChange) (api.Submitted, error) {
	var present alerts.RegisterVersion
	if d := r.peer.Directory(); d != nil {
		present = d.Registers[home]
	}
	if reg := r.current.Load().registers[home]; reg == nil && present.Version > 0 || reg != nil && reg.set.Version != present.Version {
		r.rebuild() // a version recorded a moment ago would otherwise be overwritten
	}
	now := r.current.Load()
	next := &register{}
	if reg := now.registers[home]; reg != nil {
		if (!reg.complete || reg.set.Version != present.Version) && r.partsMayArrive(home) {
			return api.Submitted{}, &api.RegisterError{Detail: fmt.Sprintf("the register of %s in force has not arrived at this station yet; try again in a moment, or at another post", home),
				Zh: "这个村或站点最新的人员名单还没传到本站。请稍后再试，或到别的派出所办理"}
		}
		next = reg.clone()
	}
	next.members.Station = home
	version := present.Version + 1
	lifts, err := next.change(changes, r.checkOf(now))
	if err != nil {
		return api.Submitted{}, err
	}
	if err := next.members.Check(); err != nil {
		return api.Submitted{}, api.NewRegisterError(err)
	}
	if err := now.checkLifelines(next, changes); err != nil {
		return api.Submitted{}, err
	}
	next.noteEdit(now.registers[home], version, changes, now.endings)
	set := &alerts.RegisterSet{Station: home, Version: version, Lifts: lifts}
	if err := r.keepsAdminLocked(changes, *next, *set); err != nil {
		return api.Submitted{}, err
	}
	if err := r.distributeDocuments(ctx, next, now.registers[home], set); err != nil {
		return api.Submitted{}, err
	}
	lines := r.accessLines(now, next, changes)
	taken, err := g.GovernAfter(ctx, by, clientID, set, lifts...) // ordered after the revocations it lifts
	if err == nil {
		accessline.Note(ctx, lines...)
	}
	return taken, err
}

// partsMayArrive reports whether another station may have the missing parts. After a restore from a village station's
// snapshot none has, and the register is written anew from what is here.
func (r *Registry) partsMayArrive(home alerts.StationID) bool {
	return slices.ContainsFunc(r.current.Load().missing, func(d registerPart) bool { return d.of == home && r.documents.OthersHold(d.of, d.part) })
}

// distributeDocuments stores the register's parts on enough stations and sets their hashes. An unchanged part keeps
// its document: a new password must not make 2,000 stations fetch a whole register again.
func (r *Registry) distributeDocuments(ctx context.Context, next, before *register, set *alerts.RegisterSet) error {
	next.members.Version = set.Version
	docs, err := next.documents()
	if err != nil {
		return api.NewRegisterError(err)
	}
	same := next.unchangedParts(before, set.Version)
	for part, into := range map[documents.Part]*alerts.Hash{documents.Register: &set.Register, documents.Contacts: &set.Contacts, documents.Secrets: &set.Secrets} {
		if same[part] {
			*into = cluster.RegisterHash(before.set, part)
			continue
		}
		if *into, err = r.documents.PutDocument(docs[part]); err != nil {
			return err
		}
		if err := r.documents.ReplicateDocument(ctx, set.Station, part, docs[part]); err != nil {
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
		documents.Contacts: reflect.DeepEqual(r.contacts.People, before.contacts.People) && reflect.DeepEqual(r.contacts.Edits, before.contacts.Edits),
		documents.Secrets:  reflect.DeepEqual(r.secrets.People, before.secrets.People),
	}
}

// change applies the changes and returns the revocations that they lift: whoever gives a person a role again means
// it. Each person may appear once.
func (r *register) change(changes []api.PersonChange, now addressCheck) (lifts []alerts.Hash, err error) {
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
		m, listed := was.member(c.ID)
		ofBell := c.Rest != nil || c.Lifeline != nil || c.AddPush != nil
		if !listed && c.Name == nil && (ofBell || c.Factor != nil) {
			return nil, api.ErrPersonChanged // removed or moved meanwhile: a bell or a second factor must not bring the entry back
		}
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
		setIfGiven(&secret.Factor, c.Factor)
		if contact.Bell, err = changedBell(contact, c, now); err != nil {
			return nil, err
		}
		r.members.People, r.contacts.People = append(r.members.People, m), append(r.contacts.People, contact)
		if secret.Login != "" || secret.Password != "" || len(secret.Keys) > 0 {
			r.secrets.People = append(r.secrets.People, secret)
		}
		if c.Grants == nil {
			continue
		}
		for _, e := range now.Endings(c.ID) {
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

// End has g record that somebody's access has ended, unless the county would be left without an admin.
func (r *Registry) End(ctx context.Context, g Governor, by alerts.Subject, clientID string, e alerts.AccessEnded, passOver ...alerts.StationID) (api.Submitted, error) {
	if err := r.mayChange(alerts.KindAccessEnded, by, e.Roles, passOver); err != nil {
		return api.Submitted{}, err
	}
	endsRoles := e.Whole() || len(e.Roles) > 0
	if endsRoles && r.RolesFixed(by, e.Person) {
		return api.Submitted{}, ownRolesRefused()
	}
	if endsRoles && r.isAdmin(e.Person) { // no other revocation waits for a change of people
		r.changeMu.Lock()
		defer r.changeMu.Unlock()
		if err := r.keepsAdminAfterLocked(e); err != nil {
			return api.Submitted{}, err
		}
	}
	return g.GovernAfter(ctx, by, clientID, &e)
}
