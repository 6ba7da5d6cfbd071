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
func (in Intake) raiser(a alert) (by alerts.Subject, home alerts.StationID) {
	by, home = a.by, a.by.Station
	switch {
	case !by.Kind.Trusted():
	case by.Person.Resident():
		if a.home != by.Station && in.station.Understands(alerts.FormatHome) {
			by.Home, home = a.home, a.home
		}
	case len(a.village.Homes) > 0 && in.station.Understands(alerts.FormatAffairs):
		by.ReportsFor, home = a.village.Homes[0], a.village.Homes[0]
	}
	return by, home
}

// reportingStation returns the station whose place a report has if it gives none: the one on a resident's scanned code, the
// village of somebody who reports from his phone, else the sender's.
func (in Intake) reportingStation(sender alerts.Subject, r Report) api.StationInfo {
	if r.Scanned != nil && sender.Person.Resident() {
		return *r.Scanned
	}
	if r.Source == alerts.FromPatrol && sender.Home != "" {
		if home := in.stationInfo(sender.Home); home.Kind == alerts.Village {
			return home
		}
	}
	return in.stationInfo(sender.Station)
}

// stationInfo describes a village or station. It has no place if this station does not know it.
func (in Intake) stationInfo(id alerts.StationID) api.StationInfo {
	for _, list := range []func() []api.StationInfo{in.station.Stations, in.homes} { // the first is quicker, and usually enough
		for _, st := range list() {
			if st.ID == id {
				return st
			}
		}
	}
	return api.StationInfo{ID: id}
}
