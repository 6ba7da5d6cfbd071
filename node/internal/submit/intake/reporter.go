package intake

import (
	"hivemesh/alerts"
	"hivemesh/node/api"
)

// Reporter returns in whose name the report of a sender is raised. While some station of the county runs a program that does
// not know unconfirmed reports, a resident's is raised by the station's own kiosk: everybody near enough hears the alarm, as
// from that kiosk, and the report is followed there by its number.
func (in Intake) Reporter(sender alerts.Subject) alerts.Subject {
	if !sender.Person.Resident() || in.station.Understands(alerts.FormatUnconfirmed) {
		return sender
	}
	self := in.station.Self().ID
	sender.Person, sender.Station, sender.Roles = api.KioskPerson(self), self, []alerts.Role{alerts.KioskRole}
	return sender
}

// withRightsToReport gives somebody without an account the roles of the station's kiosk: both may report the same.
func withRightsToReport(by alerts.Subject) alerts.Subject {
	if by.Person.Resident() {
		by.Roles = []alerts.Role{alerts.KioskRole}
	}
	return by
}

// raiser is who reports, with Home set if a post or centre takes a resident's report for another station, and ReportsFor if
// it takes anybody else's small matter in a village. While some station runs an older program, the place alone says whose
// report it is: that one would refuse what the village's people do about it.
func (in Intake) raiser(a alert) alerts.Subject {
	by := a.by
	switch {
	case !by.Kind.Trusted():
	case by.Person.Resident():
		if a.home != by.Station && in.station.Understands(alerts.FormatHome) {
			by.Home = a.home
		}
	case in.station.Understands(alerts.FormatAffairs):
		by.ReportsFor = in.settlingStation(a.raised)
	}
	return by
}

// settlingStation returns the only village station of the village in which a small matter lies; empty: there is none, or the
// report is no small matter. The place of this station itself, which a report gets that gives none, names no village.
func (in Intake) settlingStation(b alerts.Raised) (only alerts.StationID) {
	c, territory, here := in.station.Rules().Categories[b.Category], in.station.Territory(), in.station.Self().Place
	if len(c.Village) == 0 || c.Sealed || b.Silent || b.Ring > 0 || here != nil && b.Place.Point != nil && *here == *b.Place.Point {
		return ""
	}
	village := territory.VillageOf(b.Place)
	if village == "" {
		return ""
	}
	for _, st := range in.station.Stations() {
		if st.Kind != alerts.Village || st.Place == nil || territory.VillageOf(alerts.Place{Point: st.Place}) != village {
			continue
		}
		if only != "" {
			return ""
		}
		only = st.ID
	}
	return only
}

// reportingStation returns the station whose place a report has if it gives none: the one on a resident's scanned code, else
// the sender's. It has no place if this station does not know it.
func (in Intake) reportingStation(sender alerts.Subject, scanned *api.StationInfo) api.StationInfo {
	if scanned != nil && sender.Person.Resident() {
		return *scanned
	}
	for _, st := range in.station.Stations() {
		if st.ID == sender.Station {
			return st
		}
	}
	return api.StationInfo{ID: sender.Station}
}
