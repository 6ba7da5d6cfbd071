package alerts

import (
	"slices"
	"time"
)

// A device is let in by a code, and whoever holds the code need not be the person: a husband reads her texts, and the cadre who
// vouches can enrol a phone of his own in her name. So what a person reports in confidence is shown to her only on the device that
// made it. Any report may be sealed later, so each carries that device's mark. One without a mark is kept from the devices that
// were let in after it.

// DeviceMark identifies the device that made a person's report. It is Visit.Mark, with the device's id for the secret. Village
// boxes know those ids, so under an alias the secret includes the alias's salt: only who may know the reporter can test the mark.
type DeviceMark struct {
	in   IncidentID
	salt Hash
	mac  [macSize]byte
}

// MarkDevice gives a raising event the mark of by's device, if he has one. alias says whose alias the actor is, or is nil.
// The mark is shorter than a ReportLock, so programs of FormatRights relay it unread. It must wait for earlier ones, to which it
// would hide the mark of a sealed report.
func MarkDevice(e *Event, by Subject, alias *Attachment) {
	if by.OnDevice != "" {
		mac := by.mark(e.Incident, saltOf(alias))
		e.Sealed = append([]byte{0}, mac[:]...)
	}
}

// DeviceMarkOf returns the mark of a raising event as the record has it.
func DeviceMarkOf(e Event, have func(Hash) *Attachment) (_ DeviceMark, marked bool) {
	return markOf(&e, e.Actor.aliasSalt(have))
}

func markOf(e *Event, salt Hash) (_ DeviceMark, marked bool) {
	if len(e.Sealed) != 1+macSize {
		return DeviceMark{}, false
	}
	return DeviceMark{e.Incident, salt, [macSize]byte(e.Sealed[1:])}, true
}

func (i *Incident) deviceMark() (_ DeviceMark, marked bool) {
	if len(i.Log) == 0 {
		return DeviceMark{}, false
	}
	return markOf(&i.Log[0].Event, i.AliasSalt)
}

func (s Subject) mark(in IncidentID, salt Hash) [macSize]byte {
	return (&Visit{Secret: string(salt[:]) + s.OnDevice}).Mark(in)
}

// Made reports whether the mark is that of the subject's device.
func (s Subject) Made(m DeviceMark) bool { return s.mark(m.in, m.salt) == m.mac }

// Predates reports whether something that happened at t did so before the subject's device was let in.
func (s Subject) Predates(t time.Time) bool { return !s.LetIn.IsZero() && t.Before(s.LetIn) }

// KeptFromDevice reports whether i is kept from the village and is, or contains by a merge, a report that who made on another device.
// A report of this device stays visible whatever is merged into it, unless she works on it and would read the others. Roles with full
// access are not affected: they show everybody's reports. A device that was shut out is shown only what has its mark. A kiosk
// stands for all who use it: see visit.go.
func (r *Rules) KeptFromDevice(who Subject, i *Incident) bool {
	switch {
	case who.Has(KioskRole):
		return r.keptFromKiosk(who, i)
	case who.ShutOut:
		m, marked := i.deviceMark()
		return i.RaisedBy != who.Person || !marked || !who.Made(m)
	case who.LetIn.IsZero():
		return false
	}
	if hers := who.madeElsewhere(i) || slices.ContainsFunc(i.MergedIncidents, who.madeElsewhere); !hers {
		return false
	}
	if i.RaisedBy == who.Person && !who.madeElsewhere(i) && !r.sent(who, i) {
		return false
	}
	_, marked := i.deviceMark()
	secret := r.Confidential(i) || marked && who.madeElsewhere(i) && keptFromVillage(r, i)
	return secret && !r.full(who.Bounds.Within(who.Roles, i.Raised.Place), i)
}

// keptFromVillage reports whether i is for the police, as a quarrel in which somebody is hurt, or may still turn out confidential:
// a report's answers arrive after its words.
func keptFromVillage(r *Rules, i *Incident) bool {
	return r.CategoryOf(i).forPolice() || r.awaitsAnswer(i) && !i.assignedToPublic()
}

func (c Category) forPolice() bool { return c.PoliceOnly() || c.Texts == HeldByPosts }

// MayBeKeptFromVillage reports whether a report of the category is for the police, or an answer can make it confidential.
func (c Category) MayBeKeptFromVillage() bool {
	return c.forPolice() || slices.ContainsFunc(c.Asks, func(q Question) bool { return len(q.Post) > 0 })
}

// madeElsewhere reports whether the subject made the report on another device. Without a mark it goes by the dates, and asks the
// leader's clock as well: that of the station that took the report may have been ahead.
func (s Subject) madeElsewhere(i *Incident) bool {
	if i.RaisedBy != s.Person {
		return false
	}
	if m, marked := i.deviceMark(); marked {
		return !s.Made(m)
	}
	return s.Predates(i.RaisedAt) || len(i.Log) > 0 && !i.Log[0].Provisional && s.Predates(i.Log[0].At)
}
