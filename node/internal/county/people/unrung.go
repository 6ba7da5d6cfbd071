package people

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// ExpiryNotice is how long before a role's last day admins see who will no longer be rung.
const ExpiryNotice = 14 * 24 * time.Hour

// Prospect is a change that is being considered. Zero fields change nothing.
type Prospect struct {
	Changes   map[alerts.StationID][]api.PersonChange // by the home afterwards; only the grants are read
	End       *alerts.AccessEnded
	Expel     alerts.StationID
	Rules     *alerts.Rules
	Territory *alerts.Territory
	Stations  []alerts.ListedStation
}

// Unrung returns who would lose a push address by a change, at once or on a last day that it sets. It changes nothing.
func (r *Registry) Unrung(change Prospect) []api.Unrung {
	now := r.current.Load()
	if len(now.phones().byPush) == 0 {
		return nil
	}
	today := r.peer.Now()
	out := r.lost(now, r.checkOf(now), r.checkAfter(now, change, today), alerts.Text{})
	last := change.lastDay()
	if !last.After(today) {
		return out
	}
	for _, u := range r.lost(now, r.checkAfter(now, Prospect{}, last), r.checkAfter(now, change, last), onExpiry()) {
		if len(u.Makers) > 0 && !slices.ContainsFunc(out, func(o api.Unrung) bool { return o.Person == u.Person }) {
			out = append(out, u)
		}
	}
	return out
}

// CountAt returns how many people with a role belong to a box's place. They may have to enrol again if it is expelled.
func (r *Registry) CountAt(box alerts.StationID) (n int) {
	home := r.county.CurrentHome(cmp.Or(r.county.Entry(box).ID, box))
	for _, p := range r.People() {
		if p.Home == home && len(p.Roles) > 0 {
			n++
		}
	}
	return n
}

// UnrungBy is Unrung for a change of one person.
func (r *Registry) UnrungBy(p alerts.Person, c api.UnrungRequest) []api.Unrung {
	change := Prospect{Changes: map[alerts.StationID][]api.PersonChange{cmp.Or(c.Home, p.Home): {{ID: p.ID, Grants: c.Grants}}}}
	if e := c.End; e != nil {
		change.End = &alerts.AccessEnded{Person: p.ID, Roles: e.Roles, Device: e.Device, SignedOut: e.SignOut}
	}
	return r.Unrung(change)
}

// UnrungSoon returns who keeps a role, but loses a push address within ExpiryNotice because its maker's role expires.
func (r *Registry) UnrungSoon() []api.Unrung {
	now, then := r.current.Load(), r.peer.Now().Add(ExpiryNotice)
	if now.nextChange.IsZero() || now.nextChange.After(then) {
		return nil
	}
	after := r.checkAfter(now, Prospect{}, then)
	return slices.DeleteFunc(r.lost(now, r.checkOf(now), after, onExpiry()), func(u api.Unrung) bool {
		p, _ := after.Person(u.Person)
		return len(p.Roles) == 0
	})
}

func onExpiry() alerts.Text { return alerts.Text{Zh: "角色到期后", En: "when the role expires, "} }

// lastDay returns the latest end of a role that the change gives; zero if none has one.
func (p Prospect) lastDay() (last time.Time) {
	for _, changes := range p.Changes {
		for _, c := range changes {
			for _, g := range *cmp.Or(c.Grants, new([]alerts.Grant)) {
				if g.Until.After(last) {
					last = g.Until
				}
			}
		}
	}
	return last
}

// checkAfter returns the check of addresses as it would be at some time after a change.
func (r *Registry) checkAfter(now *snapshot, change Prospect, at time.Time) addressCheck {
	next := &snapshot{registers: maps.Clone(now.registers), endings: maps.Clone(now.endings), lifts: now.lifts, incomplete: now.incomplete}
	for home, changes := range change.Changes {
		home = r.registerHome(home)
		next.registers[home] = now.withGrants(home, changes)
	}
	if e := change.End; e != nil {
		next.endings[e.Person] = append(slices.Clip(next.endings[e.Person]), alerts.Ending{AccessEnded: *e, At: at})
	}
	territory := cmp.Or(change.Territory, r.county.Territory())
	next.fill(at, territory, cmp.Or(change.Rules, r.county.Rules()))
	check := r.checkIn(next, territory)
	expelled := check.Expelled
	check.Expelled = func(s alerts.StationID) bool { return s == change.Expel || expelled(s) }
	places := map[alerts.StationID]*alerts.Point{}
	for _, s := range change.Stations {
		places[s.ID] = s.Place
	}
	check.PlaceOf = func(s alerts.StationID) *alerts.Point { return cmp.Or(places[s], r.county.PlaceOf(s)) }
	return check
}

// withGrants returns a copy of a register that has the changed people with their new grants. It counts as the latest, so that
// somebody who moves in is at home there.
func (p *snapshot) withGrants(home alerts.StationID, changes []api.PersonChange) *register {
	was := cmp.Or(p.registers[home], &register{})
	next := was.clone()
	next.set, next.at = was.set, endOfTime
	named := map[alerts.PersonID]bool{}
	var members []alerts.Member
	for _, c := range changes {
		if one, known := p.person(c.ID); known {
			m, _ := p.registers[one.Home].member(c.ID)
			setIfGiven(&m.Grants, c.Grants)
			named[c.ID], members = true, append(members, m)
		}
	}
	next.drop(named)
	next.members.People = append(next.members.People, members...)
	return next
}

// ringing returns those of a person's addresses that get pushes.
func (c addressCheck) ringing(owner alerts.PersonID, list []alerts.PushAddress) []alerts.PushAddress {
	if p, _ := c.Person(owner); len(p.Roles) == 0 {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(list), func(a alerts.PushAddress) bool { return !c.counts(owner, a) })
}

// lost returns who has fewer addresses after than before, by home.
func (r *Registry) lost(now *snapshot, before, after addressCheck, when alerts.Text) (out []api.Unrung) {
	for owner, stored := range now.addresses {
		had := before.ringing(owner, stored)
		left := after.ringing(owner, had)
		if len(left) == len(had) {
			continue
		}
		u := api.Unrung{Person: owner}
		for _, a := range had {
			if a.Maker != "" && !slices.Contains(left, a) && !slices.Contains(u.Makers, a.Maker) {
				u.Makers = append(u.Makers, a.Maker)
			}
		}
		was, _ := before.Person(owner)
		is, _ := after.Person(owner)
		home := cmp.Or(r.county.Entry(was.Home).Name, string(was.Home))
		u.What = alerts.Textf("%s（%s）：%s%s", "%s (%s): %s%s", was.Name, home, when, whatIsLeft(is, len(left), r.Number(owner)))
		out = append(out, u)
	}
	return out
}

func whatIsLeft(p alerts.Person, addresses int, number string) alerts.Text {
	switch {
	case len(p.Roles) == 0:
		return alerts.Textf("不再收到任何报警", "gets no more alarms")
	case addresses > 0:
		return alerts.Textf("有推送地址作废，还剩 %d 个", "loses a push address, and keeps %d", addresses)
	case number == "":
		return alerts.Textf("不再收到推送，也没有登记电话", "gets no more pushes, and has no telephone number")
	}
	return alerts.Textf("不再收到推送，锁屏后只能靠短信和电话", "gets no more pushes; only texts and calls can ring a locked phone")
}
