package alerts

import (
	"slices"
	"time"
)

// A device is let in by a code, and whoever holds the code need not be the person: a husband reads her texts, and he may be a
// friend of the cadre who vouches. So no device is shown what its person reported in secret before it was let in.

// Predates reports whether something that happened at t did so before the subject's device was let in.
func (s Subject) Predates(t time.Time) bool { return !s.LetIn.IsZero() && t.Before(s.LetIn) }

// KeptFromDevice reports whether i is confidential and is, or contains by a merge, a report that who made before this device was
// let in. A report made since stays visible, whatever is merged into it. Roles with full access are not affected: they show
// everybody's reports. A kiosk stands for all who use it: see visit.go.
func (r *Rules) KeptFromDevice(who Subject, i *Incident) bool {
	if who.Has(KioskRole) {
		return r.keptFromKiosk(who, i)
	}
	if who.LetIn.IsZero() {
		return false
	}
	earlier := func(m *Incident) bool { return m.RaisedBy == who.Person && m.raisedBefore(who) }
	hers := earlier(i) || i.RaisedBy != who.Person && slices.ContainsFunc(i.MergedIncidents, earlier)
	return hers && r.Confidential(i) && !r.full(who.Bounds.Within(who.Roles, i.Raised.Place), i)
}

// raisedBefore asks the leader's clock as well: that of the station that took the report may have been ahead.
func (i *Incident) raisedBefore(who Subject) bool {
	return who.Predates(i.RaisedAt) || len(i.Log) > 0 && !i.Log[0].Provisional && who.Predates(i.Log[0].At)
}
