// Package audience turns people and kiosks into the listeners and subjects that the rules take. It never decides who hears or
// sees what: package alerts does.
//
// The rule not to break: pages, telephones and the desk's table of deliveries all start from these, so that they agree on whom an
// alarm calls. Each adds only what it alone knows: the position, the station in use, and whether the device is on duty.
package audience

import (
	"hivemesh/alerts"
	"hivemesh/node/api"
)

// Person returns somebody as the registers have them: on duty, at no station and without a position.
func Person(p alerts.Person) alerts.Listener {
	return alerts.Listener{
		Subject: alerts.Subject{Person: p.ID, Roles: p.Roles, Home: p.Home, Grids: p.Grids, Bounds: p.Bounds},
		Skills:  p.Skills, Duty: true,
	}
}

// Kiosk returns a station's kiosk, on duty where the station stands.
func Kiosk(s api.StationInfo) alerts.Listener {
	who := Person(alerts.Person{ID: api.KioskPerson(s.ID), Roles: []alerts.Role{alerts.KioskRole}})
	who.Station, who.At = s.ID, s.Place
	return who
}
