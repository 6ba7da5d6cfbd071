package quota

import (
	"maps"
	"strings"

	"hivemesh/alerts"
)

// extraPercent of what was left when an incident began may go to its extras: calling again, and calls beyond a wave's first.
const extraPercent = 50

// Extra is one incident's account of extras on one way.
type Extra struct {
	Limit  int  `json:"limit"`
	Spent  int  `json:"spent,omitempty"`
	GoneOn bool `json:"gone_on,omitempty"` // a dispatcher has lifted the limit
}

func extraKey(way string, in alerts.IncidentID) string { return way + " " + string(in) }

// Allows reports whether another extra may be sent.
func (e Extra) Allows() bool { return e.GoneOn || e.Spent < e.Limit }

// Begin fixes an incident's limit by what is left now, unless it has one today.
func (b *Budget) Begin(way string, size int, in alerts.IncidentID) {
	if b.Extras == nil {
		b.Extras = map[string]Extra{}
	}
	if _, begun := b.Extras[extraKey(way, in)]; !begun {
		b.Extras[extraKey(way, in)] = Extra{Limit: b.Left(way, size) * extraPercent / 100}
	}
}

// AddExtra adds to an account that has begun. The refund of a message of yesterday does not take it below 0.
func (b *Budget) AddExtra(way string, in alerts.IncidentID, count int, goOn bool) {
	if e, begun := b.Extras[extraKey(way, in)]; begun {
		b.Extras[extraKey(way, in)] = Extra{e.Limit, max(e.Spent+count, 0), e.GoneOn || goOn}
	}
}

// ExtraOf returns the joint account of an incident and those merged into it: two reports of one fire share one limit.
func (b *Budget) ExtraOf(way string, i *alerts.Incident) Extra {
	sum := b.Extras[extraKey(way, i.ID)]
	for _, m := range i.MergedIncidents {
		e := b.Extras[extraKey(way, m.ID)]
		sum = Extra{max(sum.Limit, e.Limit), sum.Spent + e.Spent, sum.GoneOn || e.GoneOn}
	}
	return sum
}

// DropExtras forgets unused accounts of incidents that are over. The others get no new limit by being reopened.
func (b *Budget) DropExtras(over func(alerts.IncidentID) bool) {
	maps.DeleteFunc(b.Extras, func(key string, e Extra) bool {
		_, in, _ := strings.Cut(key, " ")
		return e.Spent == 0 && over(alerts.IncidentID(in))
	})
}
