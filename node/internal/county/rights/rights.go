// Package rights says whom somebody may let in, and whether an invitation or a push address still has its source. It also turns
// people and kiosks into the listeners that the rules take; package alerts decides who hears and sees what. It stores nothing,
// so that the same question can be asked of the county as it is and as a change would leave it.
//
// The rule not to break: every door that lets somebody in asks here, when a secret is made and again when it is used.
package rights

import (
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/access"
)

// County is what rights depend on.
type County struct {
	Territory *alerts.Territory
	PlaceOf   func(alerts.StationID) *alerts.Point
	Person    func(alerts.PersonID) (alerts.Person, bool)
	Endings   func(alerts.PersonID) []alerts.Ending // lifted ones too
	Expelled  func(alerts.StationID) bool
}

// MayInvite is alerts.MayInvite within the areas of who's roles. Whoever invites a person can read in her name, so his area must
// hold her home and every grid for which she is responsible. At his own station, which may serve several areas, her grids alone
// decide if she has any.
func (c County) MayInvite(who alerts.Subject, p alerts.Person) bool {
	may := func(as alerts.Subject) bool { return alerts.MayInvite(as, who.Home, p) }
	switch {
	case who.Bounds == nil || !may(who):
		return may(who)
	case slices.ContainsFunc(p.Grids, func(grid string) bool { return !may(who.In(grid)) }):
		return false
	case p.Home == who.Home && len(p.Grids) > 0:
		return true
	}
	home := c.Territory.AreaOfStation(p.Home, c.PlaceOf(p.Home))
	if home == nil || may(who.In(home.ID)) { // a place in no known area is everybody's
		return true
	}
	// A station stands in one grid, but the leaders of the grids beside it vouch for its people too.
	return p.Home == who.Home && home.Kind != alerts.AreaTownship && slices.ContainsFunc(c.Territory.Areas, func(a alerts.Area) bool {
		return (a.Parent == home.Parent || a.Parent == home.ID) && a.Kind == alerts.AreaGrid && who.In(a.ID).Has(alerts.VillageCadre, alerts.GridLeader)
	})
}

// Stands reports whether a secret that somebody made for p at some time still counts: he could make it again now, on the same
// device, by a role that was not revoked in between.
func (c County) Stands(by access.Maker, made time.Time, p alerts.Person) bool {
	maker, known := c.Person(by.Person)
	if !known || !c.DeviceStands(by, made) {
		return false
	}
	for _, e := range c.Endings(by.Person) {
		if len(e.Roles) > 0 && !made.After(e.At) {
			maker.Roles = slices.DeleteFunc(slices.Clone(maker.Roles), func(r alerts.Role) bool { return slices.Contains(e.Roles, r) })
		}
	}
	return c.MayInvite(ListenerOf(maker).Subject, p)
}

// DeviceStands reports whether the maker and his device have had access ever since a secret was made.
func (c County) DeviceStands(by access.Maker, made time.Time) bool {
	if by.Signer != "" && c.Expelled(by.Signer) {
		return false
	}
	return !slices.ContainsFunc(c.Endings(by.Person), func(e alerts.Ending) bool { return EndsSecret(e, by.Through, made) })
}

// EndsSecret reports whether a revocation ends a secret that belongs to a device. Unlike a card, a secret does not come back with
// a role after all access was ended: it may have been passed on meanwhile.
func EndsSecret(e alerts.Ending, device string, made time.Time) bool {
	return EndsDevice(e, device, made) || e.Whole() && (e.Lifted == 0 || !made.After(e.At))
}

// EndsDevice reports whether a revocation ends a device, or a session, that was let in at some time.
func EndsDevice(e alerts.Ending, device string, letIn time.Time) bool {
	return e.Device != "" && e.Device == device || e.SignedOut && !letIn.After(e.At)
}
