package bell

import (
	"cmp"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/internal/notify/quota"
)

// alikeWithin is how far apart two alarms may be raised and still be one piece of news. A later one says that nobody has come.
const alikeWithin = 10 * time.Minute

// Alike reports whether one message may stand for two alarms: one resident's phone, input or lifeline has raised both, of one
// category and in one village.
func (b *Bell) Alike(x, y *alerts.Incident) bool {
	if x.ID == y.ID || x.ShownRaisedAt().Sub(y.ShownRaisedAt()).Abs() >= alikeWithin {
		return false
	}
	if x.Raised.Category != y.Raised.Category || x.Grade != y.Grade || x.Raised.Drill != y.Raised.Drill {
		return false
	}
	if from := quota.Origin(x); !from.Limited() || from != quota.Origin(y) {
		return false
	}
	rules := b.County.Rules()
	return rules.Discreet(x) == rules.Discreet(y) && b.villageOf(x) == b.villageOf(y)
}

// villageOf falls back on the grid where the territory has no villages.
func (b *Bell) villageOf(i *alerts.Incident) string {
	if village := b.County.Territory().VillageOf(i.Raised.Place); village != "" {
		return village
	}
	grid, _ := i.Raised.Place.Coarse()
	return grid
}

// stillOpen returns an open alarm that a person could take an ended one for, or nil: it is alike, or has the same category and
// village and lacks his answer. One that he left by accepting another lacks it too. A confirmed one comes first.
func (b *Bell) stillOpen(ended *alerts.Incident, who alerts.PersonID, alarms []*alerts.Incident) (found *alerts.Incident) {
	rules := b.County.Rules()
	for _, other := range alarms {
		if other.ID == ended.ID || other.Raised.Category != ended.Raised.Category {
			continue
		}
		answer, answered := other.Answers[who]
		answered = answered && answer.Reason != alerts.ReasonElsewhere
		readsTheSame := other.Raised.Drill == ended.Raised.Drill && b.villageOf(other) == b.villageOf(ended)
		if (b.Alike(ended, other) || readsTheSame && !answered) && rules.ClassOf(b.Listener(who).Subject, other) != "" {
			if !other.Unconfirmed() {
				return other
			}
			found = cmp.Or(found, other)
		}
	}
	return found
}
