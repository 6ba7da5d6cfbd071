package disclose

import (
	"slices"
	"strings"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/host/agreedtime"
)

// Viewers of one disclosure class share an incident frame, but not what each may do. That part is at the end of the
// incident, before the cursor, and is added for each viewer.

// HasActions reports whether frames of a class end with what the viewer may do.
func HasActions(class string) bool { return alerts.Full(class) || strings.Contains(class, ":") }

// AddActions adds what the asker may do to an incident.
func (v *Views) AddActions(who alerts.Subject, i *alerts.Incident, shown *alerts.Shown) {
	if HasActions(v.station.Rules().ClassOf(who, i)) {
		shown.ShownNext = new(v.Next(who, i))
	}
}

// Next returns what somebody may do in i, without what older stations of the county keep him from, and without a
// request for a mediator where there is none.
func (v *Views) Next(who alerts.Subject, i *alerts.Incident) alerts.ShownNext {
	next := v.station.Rules().Next(who, i)
	understood := map[uint64]bool{0: true} // asked once for each format
	next.May = slices.DeleteFunc(next.May, func(k alerts.Kind) bool {
		format := alerts.FormatOf(k)
		if _, asked := understood[format]; !asked {
			understood[format] = v.station.Understands(format)
		}
		return !understood[format] || k == alerts.KindMediatorAsked && len(v.MediatorsToAsk(who.Person, i)) == 0
	})
	next.Undo = append(next.Undo, v.verdictElsewhere(who, i)...)
	if !v.station.Understands(alerts.FormatFacts) { // only what reopened and wave can do
		next.Undo = slices.DeleteFunc(next.Undo, func(u alerts.ShownUndo) bool { return !u.Ends() || !who.Dispatches() })
	} else if alerts.ReplacedReferral(v.station.Rules(), who, i) != nil {
		next.May = append(next.May, alerts.KindReferred)
	}
	if i.AwaitsAnswer() && v.station.Understands(alerts.FormatAffairs) { // its answer closes it
		next.May = slices.DeleteFunc(next.May, func(k alerts.Kind) bool { return k == alerts.KindResolved })
	}
	return next
}

// verdictElsewhere returns the verdict that the reporter of a merged incident can take back. It stands in the remaining one.
func (v *Views) verdictElsewhere(who alerts.Subject, i *alerts.Incident) []alerts.ShownUndo {
	target := i.MergeTarget(v.station.Incident)
	if target == i {
		return nil
	}
	return alerts.UndoableVerdict(v.station.Rules(), who, target, i)
}

// NoteListed notes that i stands in a list that who is shown, if it is sealed.
func (v *Views) NoteListed(who alerts.Subject, class string, i *alerts.Incident) {
	if v.station.Rules().IsReading(who, class, i) {
		v.station.NoteListed(who.Person, i.ID)
	}
}

// WaveReceipts is how far a wave of i got, by its counts.
func WaveReceipts(i *alerts.Incident, wave int, n api.Counts) api.WaveReceipts {
	return api.WaveReceipts{Wave: wave, Sent: n.Sent, Reached: n.Reached, Opened: n.Opened, Answered: i.Answered()}
}

// StationView is what everybody is shown of a station.
func StationView(i api.StationInfo, clock *agreedtime.Clock) api.StationView {
	return api.StationView{
		ID: i.ID, Name: i.Name, Kind: i.Kind, Cell: i.Cell, Township: i.Township, Place: i.Place,
		URL: i.URL, Alive: i.Alive, Self: i.Self, SeenAt: alerts.Stamp(clock.At(i.SeenAt)), Format: i.Format, Modem: i.Modem,
	}
}
