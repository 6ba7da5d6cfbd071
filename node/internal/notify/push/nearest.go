package push

import (
	"cmp"
	"slices"

	"hivemesh/alerts"
	"hivemesh/node/notifiers/ntfy"
)

// nearSubscriber is a subscriber and how far his person is from an incident; see alerts.Alarm.Distance.
type nearSubscriber struct {
	*subscriber
	metres float64
}

// nearestFirst orders subscribers as open pages are ordered: the nearest can be there first.
func nearestFirst(i *alerts.Incident, subscribers map[ntfy.Key]*subscriber) []nearSubscriber {
	out := make([]nearSubscriber, 0, len(subscribers))
	for _, s := range subscribers {
		out = append(out, nearSubscriber{s, alerts.Alarm{Incident: i}.Distance(s.who.Subject, s.who.At)})
	}
	slices.SortFunc(out, func(a, b nearSubscriber) int { return cmp.Compare(a.metres, b.metres) })
	return out
}
