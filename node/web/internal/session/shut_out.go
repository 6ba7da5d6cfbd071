package session

import (
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/internal/county/rights"
)

// A person's phones can end each other, and the one that does so may be an impostor's. So a phone that was ended in its own
// person's name is only shut out: its card still opens sessions, which raise reports and follow those that this phone has made.
// An end by an admin or a station leaves nothing. Staff have no such rest: only an admin lets their phones in.

// IsShutOut reports whether a device has been ended, and only by its own person.
func (s *Store) IsShutOut(who alerts.PersonID, device string, letIn time.Time) bool {
	station, ok := s.station.(interface{ Rights() rights.County })
	if !ok || s.station.Admits(who, device, letIn) {
		return false
	}
	endsAll := func(e alerts.Ending) bool {
		return rights.EndsDevice(e, device, letIn) && e.Ref.By != who
	}
	p, known := s.station.Person(who)
	return known && alerts.PublicSide(p.Roles) && !slices.ContainsFunc(station.Rights().Endings(who), endsAll)
}

// deviceStands reports whether the session's device may go on. The sessions that it had when it was shut out end.
func (s *Store) deviceStands(w *Principal) bool {
	return s.station.Admits(w.Person, w.Device, w.ProvenAt) || w.shutOut && s.IsShutOut(w.Person, w.Device, w.ProvenAt)
}

// bindToDevice limits what the session is shown of its person's reports to those of its device.
func (w *Principal) bindToDevice() {
	w.LetIn, w.OnDevice = w.ProvenAt, w.Device
	if w.shutOut {
		w.ShutOut, w.Roles, w.Grids, w.Skills = true, []alerts.Role{alerts.Reporter}, nil, nil
	}
}
