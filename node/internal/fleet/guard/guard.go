// Package guard says what is open at a station before somebody restarts, upgrades, resets, replaces or expels it. It never
// refuses: an upgrade waits by itself, and a person decides about the rest.
//
// The rule not to break: an alarm may be sealed, and admins read this. So every alarm is told alike, by its age in whole hours:
// never its category, place or id, nor how many there are.
package guard

import (
	"cmp"
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/gossip"
)

// Peer is what this package needs of the cluster.
type Peer interface {
	Members() []gossip.Member // this station first; none that is revoked
	IsPost(alerts.StationID) bool
	Now() time.Time
}

// Guard answers for any station, since alarms reach the whole county.
type Guard struct {
	Peer    Peer
	Open    func() []*alerts.Incident // with the incidents that were merged into them
	PlaceOf func(alerts.StationID) *alerts.Point
}

// Finding is what is open at a station.
type Finding struct {
	Alarm  bool // it has a part in an open alarm
	Hours  int  // the age of the oldest
	CutOff bool // it may have an alarm of which nobody else knows
}

// At looks at a station; "" is this one. One that is retired, or never came, has nothing to interrupt.
func (g Guard) At(id alerts.StationID) Finding {
	members := g.Peer.Members()
	id = cmp.Or(id, members[0].Station)
	k := slices.IndexFunc(members, func(m gossip.Member) bool { return m.Station == id })
	if k < 0 {
		return Finding{}
	}
	f := Finding{CutOff: k > 0 && !members[k].Alive}
	s := station{id, g.PlaceOf(id), g.Peer.IsPost(id)}
	for _, i := range g.Open() {
		if s.hasPartIn(i) {
			f.Alarm, f.Hours = true, max(f.Hours, int(g.Peer.Now().Sub(i.ShownRaisedAt()).Hours()))
		}
	}
	return f
}

// AlarmText says that an alarm has been open for so many hours.
func AlarmText(hours int) alerts.Text {
	if hours == 0 {
		return alerts.Textf("附近的报警还没有结束。如果事情已了，请值班员结束它。", "An alarm nearby is still open. If it is over, have the desk end it.")
	}
	return alerts.Textf("附近的报警还没有结束，已 %d 小时。如果事情已了，请值班员结束它。",
		"An alarm nearby has been open for %d hours. If it is over, have the desk end it.", hours)
}

// Words are for the person who is about to stop the station; none if nothing is open.
func (f Finding) Words() (out []alerts.Text) {
	if f.Alarm {
		out = append(out, alerts.Textf("%s否则请告诉值班员：这个站点一停，那里的响铃、短信和电话就断了。",
			"%s Otherwise tell the desk: when this station stops, so do its ringing, texts and calls.", AlarmText(f.Hours)))
	}
	if f.CutOff {
		out = append(out, alerts.Textf("这个站点现在联系不上，不知道失联后有没有人在那里报警。可以打电话问问那里的人。",
			"This station cannot be reached, so it is not known whether an alarm has been raised there since. You can ring somebody there and ask."))
	}
	return out
}

// nearMargin is how far outside an alarm's ring, in metres, a station may be that people inside it are connected to.
const nearMargin = 1000

type station struct {
	id     alerts.StationID
	at     *alerts.Point // nil: unknown, which is near everything
	isPost bool
}

// hasPartIn reports whether i is an open alarm that stopping the station would interrupt. A post or centre has a part in all: it
// has a desk, and relays for boxes anywhere. A report that was merged into i is still followed where it was made.
func (s station) hasPartIn(i *alerts.Incident) bool {
	if !i.AlarmOpen() || i.IsTrouble() {
		return false
	}
	return s.isPost || s.isNear(i) || slices.ContainsFunc(i.MergedIncidents, s.isNear)
}

func (s station) isNear(i *alerts.Incident) bool {
	if i.Station == s.id || s.at == nil {
		return true
	}
	return slices.ContainsFunc(i.Waves, func(w alerts.Wave) bool {
		centre := cmp.Or(w.Around, i.Raised.Place.Point)
		return centre == nil || centre.Distance(*s.at) <= w.Ring+i.Raised.Place.Radius+nearMargin
	})
}
