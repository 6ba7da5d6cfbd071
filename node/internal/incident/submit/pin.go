package submit

import (
	"cmp"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/binary"
	"fmt"

	"hivemesh/alerts"
)

// A report's PIN is four digits that only its reporter is shown. They are derived from the random secret of her visit, so that a
// retry at any station gives the same ones and no station stores them. The report carries a MAC of them. Its key is shared by the
// station that takes the report and the one whose kiosk she uses: that one can check a PIN while it is cut off, and nobody else
// can try the 10,000 possibilities against the record.

const pinPurpose = "report PIN"

func macOf(key []byte, text string) []byte {
	mac := hmac.New(sha256.New, key)
	mac.Write([]byte(text))
	return mac.Sum(nil)
}

func derivePIN(v *alerts.Visit, in alerts.IncidentID) string {
	return fmt.Sprintf("%04d", binary.BigEndian.Uint64(macOf([]byte(v.Secret), "pin "+string(in)))%10_000)
}

// lock gives a raising event its lock, unless it needs none or an older station would not obey it. It returns the PIN, if any.
func (d *Door) lock(e *alerts.Event, by alerts.Subject, r *alerts.Raised) (pin string) {
	secret, resident := r.Silent || d.county.Rules().Categories[r.Category].Sealed, by.Person.Resident()
	atKiosk := by.Visit != nil && !resident
	if needed := atKiosk || resident && !secret; !needed || !d.county.Understands(alerts.FormatRights) {
		return ""
	}
	var lock alerts.ReportLock
	if by.Visit != nil {
		lock.Owner = by.Visit.Mark(e.Incident)
	}
	if by.Visit != nil && !secret {
		if home := cmp.Or(by.Home, by.Station); home != d.identity.Station && d.keyring.Has(home) { // a village may have no box
			lock.With = home
		}
		if key, err := d.identity.SharedKey(d.keyring, cmp.Or(lock.With, d.identity.Station), pinPurpose); err == nil { // no alarm fails on its PIN
			pin = derivePIN(by.Visit, e.Incident)
			copy(lock.PIN[:], macOf(key, string(e.Incident)+pin))
		}
	}
	e.Sealed = lock.Bytes()
	return pin
}

// pinFor returns the PIN of a report if the visit made it. Repeating its client id is not enough: the record shows that.
func pinFor(v *alerts.Visit, i *alerts.Incident) string {
	if lock, _ := i.ReportLock(); v == nil || !lock.HasPIN() || lock.Owner != v.Mark(i.ID) {
		return ""
	}
	return derivePIN(v, i.ID)
}

// CheckPIN reports whether pin is that of the report. known is false if the report has none that this station can check.
// The caller limits the attempts.
func (d *Door) CheckPIN(i *alerts.Incident, pin string) (right, known bool) {
	lock, _ := i.ReportLock()
	if !lock.HasPIN() {
		return false, false
	}
	self, other := d.identity.Station, i.Station
	if other == self {
		other = cmp.Or(lock.With, self)
	} else if lock.With != self {
		return false, false
	}
	key, err := d.identity.SharedKey(d.keyring, other, pinPurpose)
	if err != nil {
		return false, false
	}
	return hmac.Equal(lock.PIN[:], macOf(key, string(i.ID)+pin)[:len(lock.PIN)]), true
}
