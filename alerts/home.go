package alerts

import "strings"

// A phone on the mobile network cannot reach its village's box, so that the village's code opens a post. What a resident
// reports there is the village's all the same. So is a small matter that anybody else reports at a post for a place in the village.

// homePrefix begins Event.Client of such a report, and the village's station follows. No device can choose an id with it,
// and a report needs none: the incident's id is made from the device's. A key of Raised would make the record unreadable
// for a station that goes back to an older program.
const homePrefix = "@"

// ClientForHome returns Event.Client for an incident that belongs to another station than the one that takes it.
func ClientForHome(home StationID) string { return homePrefix + string(home) }

// Home returns the station that a raising event is for: the one whose code a resident scanned, that is silent, or in whose
// village a notice stands or a small matter lies; else the one that signed it.
func (e *Event) Home() StationID {
	if home, ok := strings.CutPrefix(e.Client, homePrefix); ok && e.Kind == KindRaised {
		return StationID(home)
	}
	return e.Station
}

// Home returns the station whose incident this is: its people are told first, and its kiosk speaks for the reporter.
// Only a post or centre can name another station than itself.
func (i *Incident) Home() StationID {
	if len(i.Log) == 0 || !i.Log[0].By.Kind.Trusted() {
		return i.Station
	}
	if !i.leftItsVillage() {
		return i.Log[0].Event.Home()
	}
	if homes := foundAtPlace[VillageFound](i).Homes; len(homes) > 0 && !i.RaisedBy.isKiosk() {
		return homes[0]
	}
	return i.Station
}

// leftItsVillage reports whether the desk has moved the place out of its grid, where only the place made the incident a village's.
// It then belongs to the village of its new place, or to the station that took it.
func (i *Incident) leftItsVillage() bool {
	if i.Original == nil || i.RaisedBy.Resident() || i.RaisedBy == "" {
		return false
	}
	was, is := i.Original.Place, i.Raised.Place
	return was.areaID() != is.areaID() || is.areaID() == "" && was.Point != nil && is.Point != nil && *was.Point != *is.Point
}
