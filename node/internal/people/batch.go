package people

import (
	"context"
	"slices"
	"sync"

	"github.com/google/uuid"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/sheet"
)

// HomeChange is the next version of one station's register. ChangeHomes fills in Taken or Err.
type HomeChange struct {
	Home    alerts.StationID // one of the county's
	Changes []api.PersonChange

	Taken api.Submitted
	Err   error
}

// ChangeHomes is Change for the registers of several different stations, side by side: each waits for disks and for other
// stations most of the time. Other changes of people at this station wait meanwhile, so a batch should be small.
func (r *Registry) ChangeHomes(ctx context.Context, g Governor, by alerts.Subject, batch []HomeChange, passOver ...alerts.StationID) {
	r.changeMu.Lock()
	defer r.changeMu.Unlock()
	r.rebuild()
	var wg sync.WaitGroup
	defer wg.Wait()
	for k := range batch {
		h := &batch[k]
		if h.Err = r.mayChangePeople(by, h.Changes, passOver); h.Err != nil {
			continue
		}
		write := func() {
			home := r.registerHome(h.Home)
			if h.Err = r.checkTurn(by, "", h.Home, h.Changes); h.Err != nil {
				return
			}
			if slices.ContainsFunc(h.Changes, r.changedSince) || r.addedSince(home, h.Changes) {
				h.Err = api.ErrPersonChanged
				return
			}
			h.Taken, h.Err = r.changeRegister(ctx, g, by, uuid.NewString(), home, h.Changes)
		}
		if slices.ContainsFunc(h.Changes, func(c api.PersonChange) bool { return r.isAdmin(c.ID) }) {
			write() // one after the other, or each could count on the admin whom another removes
		} else {
			wg.Go(write)
		}
	}
}

// addedSince reports whether a register has somebody with the name and number of a new person: another post may have been
// given the same list.
func (r *Registry) addedSince(home alerts.StationID, changes []api.PersonChange) bool {
	reg := r.current.Load().registers[home]
	if reg == nil {
		return false
	}
	has := make(map[[2]string]bool, len(reg.contacts.People))
	for _, c := range reg.contacts.People {
		has[[2]string{c.Name, sheet.PlainPhone(c.Phone)}] = true
	}
	return slices.ContainsFunc(changes, func(c api.PersonChange) bool {
		return c.Version == "" && c.Name != nil && c.Phone != nil && has[[2]string{*c.Name, sheet.PlainPhone(*c.Phone)}]
	})
}

// Ended reports whether an admin has ended a person's role, or all access, and nobody has given it back. With an empty role it
// asks about all access.
func (r *Registry) Ended(id alerts.PersonID, role alerts.Role) bool {
	reg := r.registerOf(id)
	return reg != nil && r.current.Load().ended(reg, id, role)
}
