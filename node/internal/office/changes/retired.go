package changes

import (
	"crypto/sha256"
	"fmt"
	"strings"

	"hivemesh/alerts"
)

// Retirement is how an admin took a box out of the county.
type Retirement string

// The retirements. They stand in the record.
const (
	BoxReplaced Retirement = "replace"
	BoxReset    Retirement = "reset"
	BoxExpelled Retirement = "expel"
)

// Client returns Event.Client for the StationExpelled that records a retirement. Only stations make that kind, so the admin cannot be
// its actor; and unlike a new kind, it can be recorded while a dead box still counts as an older station.
func (r Retirement) Client(box alerts.StationID, admin alerts.PersonID) string {
	unique := sha256.Sum256([]byte(box)) // the judge takes equal ones for repeats, and a whole id may not fit
	return fmt.Sprintf("%s:%x:%s", r, unique[:6], admin)
}

// retirementOf returns nothing for an expulsion by a command.
func retirementOf(e alerts.Event) (Retirement, alerts.PersonID) {
	how, rest, _ := strings.Cut(e.Client, ":")
	_, admin, _ := strings.Cut(rest, ":")
	return Retirement(how), alerts.PersonID(admin)
}

func describeRetirement(e alerts.Event, place alerts.Text) alerts.Text {
	switch how, _ := retirementOf(e); how {
	case BoxReplaced:
		return alerts.Textf("换下了%s的设备", "the box of %s was replaced", place)
	case BoxReset:
		return alerts.Textf("重置了%s的设备", "the box of %s was reset", place)
	case BoxExpelled:
		return alerts.Textf("清退了%s的设备", "the box of %s was expelled", place)
	}
	return alerts.Textf("%s的设备退出本县", "%s left the county or was expelled", place)
}
