package notify

import (
	"slices"
	"strings"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/county/rights"
	"hivemesh/node/internal/notify/bell"
)

// Recipients that are not persons. The loudspeaker stands under the id of the station's kiosk.
const (
	dutyNumber alerts.PersonID = "kiosk:/duty"
	groups     alerts.PersonID = "kiosk:/groups"
)

// A duty landline gets no text, so it is rung again if it is busy or nobody picks up. The pause leaves the modem to the village's people.
const (
	maxDutyRedials  = 4
	dutyRedialAfter = time.Minute
)

func (n *Notifier) dutyIsLandline() bool { return bell.IsLandline(n.numberOf(dutyNumber)) }

func isPlace(id alerts.PersonID) bool {
	return strings.HasPrefix(string(id), string(api.KioskPerson("")))
}

// tellPlacesLocked tells this station's groups, its loudspeaker and the duty number of an open alarm.
func (n *Notifier) tellPlacesLocked(a *alarm, now time.Time) {
	if !a.AlarmOpen() || a.AlarmHeld() {
		return
	}
	n.tellDutyNumberLocked(a, now)
	if n.bell.County.Rules().Discreet(a.Incident) {
		return
	}
	for _, w := range n.ways {
		switch {
		case w.group:
			notice := n.bell.NoticeOf(a.Incident)
			n.tellLocked(w, a, groups, alerts.Summons{Wave: n.waveHere(a.Incident, true)}, 0, now, notice.Title()+"。"+notice.Advice+openPage)
		case w.name == byLoudspeaker && a.Grade == alerts.Grade1 && !a.Raised.Drill && n.unreachedHere(a): // a tone cannot say that it is a drill
			n.tellLocked(w, a, api.KioskPerson(n.bell.Self.Station), alerts.Summons{Wave: n.waveHere(a.Incident, false)}, textAfter, now, "")
		}
	}
}

// tellLocked owes a place a summons once, a delay after its wave. Wave 0 is none.
func (n *Notifier) tellLocked(w *way, a *alarm, to alerts.PersonID, s alerts.Summons, after time.Duration, now time.Time, text string) {
	if age := a.age(alerts.Summons{Wave: s.Wave}, now); s.Wave == 0 || age < after || age >= notifyWithin || n.hasLocked(ladderKey{a.ID, to}, w.name, s) {
		return
	}
	c := cost{use: forPlace, incident: a.ID, source: a.source}
	held := n.heldLocked(w, c)
	if a.isAlike(to, w.name, s) {
		held = api.BellAlike
	}
	if n.noteHeld(a, w, to, s, held); held != "" {
		return
	}
	o := n.summonsLocked(w, a, to, s, c, func(*ladder) string { return text })
	if w.name == api.BySMS { // to the duty telephone
		o.rank = confirmed
	}
	n.oweLocked(w, o)
}

// waveHere returns the wave that calls this station's kiosk, or 0. With township, a post or centre stands wherever in its township
// the incident is.
func (n *Notifier) waveHere(i *alerts.Incident, township bool) int {
	self := n.bell.County.Self()
	kiosk := rights.KioskListener(self)
	if township && n.bell.Self.Kind.Trusted() && self.Township != "" {
		if slices.ContainsFunc(n.bell.County.Listed(), func(s alerts.ListedStation) bool {
			return s.Township == self.Township && n.bell.County.StandsInVillage(s.ID, i.Raised.Place)
		}) {
			kiosk.At = i.Raised.Place.Point
		}
	}
	return n.bell.County.Rules().OwedWave(i, kiosk)
}

// unreachedHere reports whether somebody who lives here has neither answered nor an open page.
func (n *Notifier) unreachedHere(a *alarm) bool {
	reached := n.reachedBy(a.Incident)
	return slices.ContainsFunc(a.summoned, func(s summoned) bool { return s.who.Home == n.bell.Self.Station && !reached(s) })
}
