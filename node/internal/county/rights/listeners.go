package rights

import (
	"hivemesh/alerts"
	"hivemesh/node/api"
)

// The rule not to break: pages, telephones and the desk's table of deliveries all start from these listeners, so that they agree on
// whom an alarm calls. Each adds only what it alone knows: the position, the station in use, and whether the device is on duty.

// ListenerOf returns somebody as the registers have them: on duty, at no station and without a position.
func ListenerOf(p alerts.Person) alerts.Listener {
	return alerts.Listener{
		Subject: alerts.Subject{Person: p.ID, Roles: p.Roles, Home: p.Home, Grids: p.Grids, Bounds: p.Bounds},
		Skills:  p.Skills, Duty: true,
	}
}

// KioskListener returns a station's kiosk, on duty where the station stands.
func KioskListener(s api.StationInfo) alerts.Listener {
	who := ListenerOf(alerts.Person{ID: api.KioskPerson(s.ID), Roles: []alerts.Role{alerts.KioskRole}})
	who.Station, who.At = s.ID, s.Place
	return who
}
