package alerts

import "slices"

// staffRoles are held in the police, at a desk or in an office. Everybody else is of the public side.
var staffRoles = []Role{
	Officer, AuxiliaryPolice, Dispatcher, TownshipCentre, CountyCentre, DepartmentDesk, FollowUpCaller, Auditor, Admin,
}

// PublicSide reports whether none of roles is a staff role.
func PublicSide(roles []Role) bool { return !hasAnyRole(roles, staffRoles) }

// Has reports whether the subject holds any of roles.
func (s Subject) Has(roles ...Role) bool { return hasAnyRole(s.Roles, roles) }

// Dispatches reports whether the subject takes calls, sends people, and hears every alarm.
func (s Subject) Dispatches() bool { return hasAnyRole(s.Roles, dispatchRoles) }

// MaySeeReceipts reports whether who may see how many devices a wave of i reached: those who work the incident, and whoever
// raised it.
func (r *Rules) MaySeeReceipts(who Subject, i *Incident) bool {
	return r.reports(r.asVisitor(who, i).Person, i) && !r.KeptFromDevice(who, i) || Full(r.ClassOf(who, i))
}

// MaySeeDelivery reports whether who may see which persons an alarm reached: those who may send people to the incident,
// until it is archived. Nobody else learns who had his device with him.
func (r *Rules) MaySeeDelivery(who Subject, i *Incident) bool {
	return i.Status != StatusArchived && r.May(who, Action(KindAssigned), i) == nil
}

// MayGetMedia reports whether who may have a photo or voice message because of i: what he is shown of i names it, or he added
// it himself.
func (r *Rules) MayGetMedia(who Subject, i *Incident, file Hash) bool {
	if d := keptDescription(r, r.asVisitor(who, i), i); d != nil && d.Photo != nil && *d.Photo == file {
		return true
	}
	shown, ok := r.Redact(who, i)
	photos, voices := i.mediaBy(r.asVisitor(who, i).Person)
	return ok && shown.Shows(file) || (slices.Contains(photos, file) || slices.Contains(voices, file)) && !r.KeptFromDevice(who, i)
}

// MayFindByNumber reports whether who may look i up by the number on its receipt. A kiosk finds what was raised there, but
// nothing silent or sealed: whoever finds the receipt may be the one who was reported. Of a locked report the number shows only the progress.
func (r *Rules) MayFindByNumber(who Subject, i *Incident) bool {
	return !who.Has(KioskRole) || r.reports(who.Person, i) && !i.Raised.Silent && !r.Sealed(i)
}

// SilentAt reports whether i must not show at all where who is: an alert raised under coercion makes neither sound nor light
// at the kiosk that raised it.
func (i *Incident) SilentAt(who Subject) bool {
	return i.Raised.Silent && who.Has(KioskRole) && who.Station == i.Home()
}

// WorksIncidents reports whether any of roles sees some incidents in full.
func WorksIncidents(roles []Role) bool {
	return hasAnyRole(roles, fullRoles) || hasAnyRole(roles, []Role{AuxiliaryPolice, Admin})
}

// MayReadRoster says whether who may read when others are on duty, or why not, as a *Denied.
func MayReadRoster(who Subject) error {
	if who.Dispatches() || who.Has(Officer, AuxiliaryPolice, Auditor, Admin) {
		return nil
	}
	return &Denied{Reason: "who is on is for those who dispatch, the police, auditors and admins; GET /v1/roster/mine shows your own"}
}

// MayReadHandover says whether who may read what a desk is handed over with, or why not, as a *Denied.
func MayReadHandover(who Subject) error {
	if who.Dispatches() || who.Has(Auditor) {
		return nil
	}
	return &Denied{Reason: "the hand-over of a desk is for those who dispatch and auditors"}
}

// MayReadSilence says whether who may read where an alert would reach nobody, or why not, as a *Denied.
func MayReadSilence(who Subject) error {
	if who.Dispatches() || who.Has(Auditor, Admin) {
		return nil
	}
	return &Denied{Reason: "the map of silence is for those who dispatch, auditors and admins"}
}

// PersonDisclosure is how much of a person somebody else is shown.
type PersonDisclosure int

// From nothing to everything.
const (
	PersonHidden   PersonDisclosure = iota // not even that he exists
	PersonByRole                           // roles and home, no name
	PersonByName                           // and the name
	PersonContact                          // and the telephone number
	PersonRegister                         // and each grant, as his register has it
)

// DisclosePerson says how much of p is shown to who, whose home is the station home. Colleagues at one station know each other
// by name; the public side of another station is nobody's business but the dispatchers'.
func DisclosePerson(who Subject, home StationID, p Person) PersonDisclosure {
	switch {
	case who.Has(Admin):
		return PersonRegister
	case len(p.Roles) == 0 && p.ID != who.Person:
		return PersonHidden
	case len(p.Roles) > 0 && who.Dispatches():
		return PersonContact
	case p.ID == who.Person, p.Home == home && p.Home == who.Station, MayInvite(who, home, p):
		return PersonByName
	case PublicSide(p.Roles):
		return PersonHidden
	}
	return PersonByRole
}

// MayInvite reports whether who, whose home is the station home, may let p in. Whoever invites vouches for who it is, so nobody
// invites somebody with more rights than he can answer for.
func MayInvite(who Subject, home StationID, p Person) bool {
	if who.Has(Admin) {
		return true
	}
	return PublicSide(p.Roles) && (who.Dispatches() || who.Has(VillageCadre, GridLeader) && p.Home == home)
}
