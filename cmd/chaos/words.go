//go:build linux

package main

import (
	"fmt"
	"maps"
	"slices"

	"hivemesh/alerts"
	"hivemesh/node"
	"hivemesh/node/sim/history"
)

// isMissing reports whether a station shows something else in the place of what a client wrote.
func isMissing(words string) bool {
	return words == alerts.TextNotHere || words == alerts.TextAwaited || words == alerts.TextLost
}

// clientOf returns which alert an incident is. It follows from the alert's id, so it is known without an answer or words.
func (r *recorder) clientOf(in alerts.IncidentID) (client string, known bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	client, known = r.clients[in]
	return client, known
}

func incidentOf(client string, at alerts.StationID) alerts.IncidentID {
	return node.IncidentIDFor(alerts.PersonID("kiosk:"+at), client)
}

// checkWords checks NoLostWords in a county that has recovered: a post shows all words, unless they were never answered as
// kept and it calls them lost. Other stations need not hold them, but may call them lost only if no station shows them.
func (r *recorder) checkWords(at []history.StationState, isPost func(alerts.StationID) bool) (broken []history.Violation) {
	r.mu.Lock()
	defer r.mu.Unlock()
	each := func(f func(alerts.StationID, alerts.IncidentID, history.Line)) {
		for _, s := range at {
			for _, id := range slices.Sorted(maps.Keys(s.Incidents)) {
				for _, l := range s.Incidents[id].Lines {
					if l.Kind == alerts.KindRaised && l.Verdict == alerts.Accepted {
						l.Client = s.Incidents[id].Client
					}
					if l.Client != "" && l.Verdict != alerts.Same {
						f(s.Station, id, l)
					}
				}
			}
		}
	}
	shown := map[alerts.Hash]bool{}
	each(func(_ alerts.StationID, _ alerts.IncidentID, l history.Line) {
		shown[l.Event] = shown[l.Event] || !isMissing(l.Client)
	})
	each(func(s alerts.StationID, in alerts.IncidentID, l history.Line) {
		var why string
		switch lost := l.Client == alerts.TextLost; {
		case lost && r.safe[l.Event]:
			why = "are lost, and were answered as kept"
		case lost && shown[l.Event]:
			why = "are called lost, and another station has them"
		case lost:
			r.lost[l.Event] = true
		case isMissing(l.Client) && isPost(s):
			why = fmt.Sprintf("are neither here nor called lost (answered as kept: %v)", r.safe[l.Event])
		}
		if why != "" {
			broken = append(broken, history.Violation{Check: "NoLostWords", What: fmt.Sprintf("at %s the words of %s %s in %s %s", s, l.Kind, l.Event.Short(), in, why)})
		}
	})
	return broken
}
