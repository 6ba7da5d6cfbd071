package people

import (
	"context"
	"errors"
	"reflect"

	"github.com/google/uuid"

	"hivemesh/alerts"
	"hivemesh/cluster/trust"
	"hivemesh/node/access"
	"hivemesh/node/api"
	"hivemesh/node/internal/county/rights"
)

// addressCheck decides which push addresses count in one state of the county. It is asked at every use, so an address ends at
// each station as soon as that learns of the cause, and without a change of the register.
type addressCheck struct {
	rights.County
	incomplete bool // a maker who is unknown may be in a register that has not arrived
}

// Rights returns what invitations depend on, as it is now.
func (r *Registry) Rights() rights.County { return r.checkOf(r.current.Load()).County }

func (r *Registry) checkOf(p *snapshot) addressCheck { return r.checkIn(p, r.county.Territory()) }

func (r *Registry) checkIn(p *snapshot, territory *alerts.Territory) addressCheck {
	return addressCheck{incomplete: p.incomplete, County: rights.County{
		Territory: territory, PlaceOf: r.county.PlaceOf,
		Person: func(id alerts.PersonID) (alerts.Person, bool) {
			one, known := p.person(id)
			return r.withHomeIn(territory, one), known
		},
		Endings: func(id alerts.PersonID) []alerts.Ending { return p.endings[id] },
		Expelled: func(s alerts.StationID) bool {
			notice, gone := r.keyring.Revocation(s)
			return gone && notice.Reason == trust.Expelled
		},
	}}
}

// revoked reports whether an address itself was ended, alone or with all access of its person.
func (c addressCheck) revoked(owner alerts.PersonID, a alerts.PushAddress) bool {
	return !c.DeviceStands(access.Maker{Person: owner, Through: a.Device}, a.Since)
}

func (c addressCheck) counts(owner alerts.PersonID, a alerts.PushAddress) bool {
	if c.revoked(owner, a) {
		return false
	}
	source := access.Maker{Person: a.Maker, Through: a.Through, Signer: a.Signer}
	if a.Maker == "" {
		source.Person = owner
		return c.DeviceStands(source, a.Since)
	}
	if _, known := c.Person(a.Maker); !known && c.incomplete {
		return c.DeviceStands(source, a.Since)
	}
	p, _ := c.Person(owner)
	return c.Stands(source, a.Since, p)
}

// live returns a copy of b without the push addresses that have ended; nil if nothing is left.
func (c addressCheck) live(owner alerts.PersonID, b *alerts.Bell) *alerts.Bell {
	if b == nil {
		return nil
	}
	live := alerts.Bell{Rest: b.Rest, Lifeline: b.Lifeline}
	for _, a := range b.Push {
		if c.counts(owner, a) {
			live.Push = append(live.Push, a)
		}
	}
	if reflect.ValueOf(live).IsZero() {
		return nil
	}
	return &live
}

// endLapsed revokes the addresses that have ended with a maker's role, area or home, before changes could give him that back.
// Nobody has seen them listed since, and they must not ring again unnoticed.
func (r *Registry) endLapsed(ctx context.Context, g Governor, changes []api.PersonChange) (err error) {
	now := r.current.Load()
	makers := map[alerts.PersonID]bool{}
	for _, c := range changes {
		if _, known := now.person(c.ID); known && c.Grants != nil {
			makers[c.ID] = true
		}
	}
	if len(makers) == 0 || now.incomplete {
		return nil
	}
	check := r.checkOf(now)
	for owner, addresses := range now.addresses {
		for _, a := range addresses {
			if !makers[a.Maker] || check.revoked(owner, a) || check.counts(owner, a) {
				continue
			}
			_, failed := g.GovernAfter(ctx, alerts.Subject{}, uuid.NewString(), &alerts.AccessEnded{Person: owner, Device: a.Device})
			err = errors.Join(err, failed)
		}
	}
	return err
}

// addresses yields the stored push addresses by person, ended ones too.
func (p *snapshot) addresses(yield func(alerts.PersonID, []alerts.PushAddress) bool) {
	for _, who := range p.all {
		if b := p.registers[who.Home].contact(who.ID).Bell; b != nil && !yield(who.ID, b.Push) {
			return
		}
	}
}
