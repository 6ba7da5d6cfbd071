package people

import (
	"context"
	"slices"
	"sync"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/sheet"
)

// HomeChange is the next version of one station's register. ChangeHomes fills in Taken or Err.
type HomeChange struct {
	Home     alerts.StationID
	Changes  []api.PersonChange
	ClientID string
	FromList bool // a new person whose name and number the register has by now makes the change outdated

	Taken api.Submitted
	Err   error
}

// ChangeHomes writes the next versions of the registers of different stations, and has g put them in force. Every change of
// people passes here. They are written side by side: each waits for disks and for other stations most of the time. Other changes
// of people at this station wait meanwhile, so a batch should be small.
func (r *Registry) ChangeHomes(ctx context.Context, g Governor, by alerts.Subject, batch []HomeChange, passOver ...alerts.StationID) {
	r.changeMu.Lock()
	defer r.changeMu.Unlock()
	r.rebuild() // an ending of a moment ago counts
	var wg sync.WaitGroup
	defer wg.Wait()
	for k := range batch {
		h := &batch[k]
		if h.Err = r.mayChangePeople(by, h, passOver); h.Err != nil {
			continue
		}
		write := func() { h.Taken, h.Err = r.changeInTurn(ctx, g, by, h) }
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
