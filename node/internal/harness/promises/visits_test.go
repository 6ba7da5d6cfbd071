package promises

import (
	"fmt"

	"hivemesh/alerts"
)

// reportersVisit made every locked report. The kiosk that plays has it.
var reportersVisit = &alerts.Visit{Secret: "the reporter's"}

// lock locks the report of a kiosk or a resident. The first incident stands for those from before there were locks.
func lock(e *alerts.Event) {
	if e.Kind == alerts.KindRaised && (e.Actor == kiosk || e.Actor.Resident()) && e.Incident != incidentID(0) {
		e.Sealed = alerts.ReportLock{Owner: reportersVisit.Mark(e.Incident)}.Bytes()
	}
}

// nextVisitorHasNoPart checks that another visitor of the kiosk sees and may do no more than one in another village. Of a sealed
// or silent report that holds even with its PIN.
func (c *county) nextVisitorHasNoPart(slot int) error {
	i, r := c.views[slot], c.reports[slot]
	if _, locked := i.ReportLock(); !locked {
		return nil
	}
	next, far := c.subject(kiosk), c.subject(kiosk)
	next.Visit, far.Person = &alerts.Visit{Secret: "the next visitor's"}, "kiosk:far"
	if r.sealed || r.silent {
		next.Visit.Unlocked = []alerts.IncidentID{i.ID}
	}
	_, public := c.screen(far, i)
	if _, text := c.screen(next, i); text != "" && (text != public || r.silent) || c.rules.MaySeeReceipts(next, i) {
		return fmt.Errorf("the next visitor is shown its receipts, or %s", text)
	}
	for _, k := range alerts.AddableKinds() {
		if c.rules.May(next, alerts.Action(k), i) == nil && c.rules.May(far, alerts.Action(k), i) != nil {
			return fmt.Errorf("the next visitor may add %s", k)
		}
	}
	return nil
}
