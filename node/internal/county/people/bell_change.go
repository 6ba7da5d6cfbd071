package people

import (
	"fmt"
	"reflect"
	"slices"
	"strings"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/sheet"
)

// changedBell returns a person's bell after a change, without the addresses that have ended; nil if nothing is set. It
// leaves contact.Bell as it is: snapshots share it.
func changedBell(contact alerts.Contact, c api.PersonChange, now addressCheck) (*alerts.Bell, error) {
	var b alerts.Bell
	setIfGiven(&b, now.live(c.ID, contact.Bell))
	setIfGiven(&b.Rest, c.Rest)
	setIfGiven(&b.Lifeline, c.Lifeline)
	if c.AddPush != nil {
		for _, a := range *c.AddPush {
			b.Push = withAddress(b.Push, a)
		}
	}
	next := now.live(c.ID, &b)
	if next == nil {
		return nil, nil
	}
	if err := next.Check(); err != nil {
		return nil, api.NewRegisterError(err)
	}
	if next.Lifeline != "" && contact.Phone == "" {
		return nil, &api.RegisterError{Detail: fmt.Sprintf("the lifeline of %s needs a telephone number: give one, or end the lifeline", c.ID),
			Zh: "一键电话求助要有电话号码。请填写号码，或取消一键电话求助"}
	}
	return next, nil
}

// withAddress adds a in place of its device's earlier address. In a full list, the person's own address displaces the oldest one
// that she has not confirmed: others must not be able to keep her phone from ringing.
func withAddress(list []alerts.PushAddress, a alerts.PushAddress) []alerts.PushAddress {
	given := func(x alerts.PushAddress) bool {
		return x.Maker != "" || x.Through == "" && strings.HasPrefix(x.Device, api.PushDevicePrefix)
	}
	list = slices.DeleteFunc(slices.Clone(list), func(old alerts.PushAddress) bool { return old.Device == a.Device })
	if k := slices.IndexFunc(list, given); k >= 0 && len(list) >= alerts.MaxPushAddresses && !given(a) {
		list = slices.Delete(list, k, k+1)
	}
	return append(list, a)
}

// setsBell reports whether a change writes something that an older program would lose.
func setsBell(c api.PersonChange) bool {
	return c.Rest != nil && !reflect.ValueOf(*c.Rest).IsZero() || c.AddPush != nil && len(*c.AddPush) > 0 || c.Lifeline != nil && *c.Lifeline != ""
}

// mayChangeBells refuses the county's first bell while stations run a program that would lose it.
func (r *Registry) mayChangeBells(changes []api.PersonChange, passOver []alerts.StationID) error {
	if !slices.ContainsFunc(changes, setsBell) {
		return nil
	}
	err := r.refuseOlder(alerts.FormatBell, passOver)
	if err != nil && r.hasBells() {
		return nil // the format is in use: older stations were passed over then
	}
	return err
}

// hasBells reports whether a register that this station holds has anybody's bell.
func (r *Registry) hasBells() bool {
	for _, reg := range r.current.Load().registers {
		if slices.ContainsFunc(reg.contacts.People, func(c alerts.Contact) bool { return c.Bell != nil }) {
			return true
		}
	}
	return false
}

// checkLifelines returns api.ErrLifelineTaken if two people with a lifeline would have the same number. next is the changed
// register.
func (p *snapshot) checkLifelines(next *register, changes []api.PersonChange) error {
	changed := map[alerts.PersonID]bool{}
	for _, c := range changes {
		changed[c.ID] = c.Phone != nil || c.Lifeline != nil
	}
	owners := map[string][]alerts.Contact{}
	note := func(reg *register) {
		for _, c := range reg.contacts.People {
			if c.Lifeline() != "" {
				number := sheet.PlainPhone(c.Phone)
				owners[number] = append(owners[number], c)
			}
		}
	}
	note(next)
	for home, reg := range p.registers {
		if home != next.members.Station {
			note(reg)
		}
	}
	for _, c := range next.contacts.People {
		if !changed[c.ID] || c.Lifeline() == "" {
			continue
		}
		for _, other := range owners[sheet.PlainPhone(c.Phone)] {
			if other.ID != c.ID { // somebody who moves is in two registers
				return fmt.Errorf("%s has a lifeline with the same telephone number; %w", other.Name, api.ErrLifelineTaken)
			}
		}
	}
	return nil
}
