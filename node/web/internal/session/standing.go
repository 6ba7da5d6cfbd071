package session

import (
	"time"

	"hivemesh/alerts"
	"hivemesh/node/access"
	"hivemesh/node/api"
)

// mayContinue decides whether a session is still valid here. It is asked every second, since access of the person, the
// device or the issuing station may have ended.
//
// A village station can be stolen. Outside the demo its signature therefore makes nobody police, dispatcher or admin at
// another station.
func (s *Store) mayContinue(w *Principal, p alerts.Person, self api.StationInfo) bool {
	if s.demo {
		return true
	}
	signer, known := s.station.Issuer(w.issuer)
	if !known || w.Method == "" || !signer.SessionValidAt(access.Issuer{Station: self.ID, Kind: self.Kind}) {
		return false
	}
	if w.issuer != self.ID && s.openedAfterRetirement(w) {
		return false
	}
	if !w.Kiosk && len(p.Roles) == 0 || !s.deviceStands(w) {
		return false
	}
	if s.ended(w) {
		return false
	}
	if w.Method != api.AuthCard {
		return true
	}
	carded, known := s.station.Issuer(w.cardIssuer)
	if w.Kiosk {
		return known && carded.MayIssueKioskCard(w.Station)
	}
	return known && carded.MayIssueCard(p)
}

// openedAfterRetirement reports whether the station that signed a token had been replaced by then. It goes by the token's end, so
// that a false date cannot keep a session young.
func (s *Store) openedAfterRetirement(w *Principal) bool {
	station, ok := s.station.(interface {
		RetiredAt(alerts.StationID) (time.Time, bool)
	})
	if !ok {
		return false
	}
	at, retired := station.RetiredAt(w.issuer)
	return retired && w.Expires.After(at.Add(Life))
}
