package quota

import (
	"slices"
	"time"

	"hivemesh/alerts"
)

const (
	// sourcePercent of a way's day is for one source: by the default budgets, the texts and calls of one wave.
	sourcePercent = 10
	// kindPercent is for all sources of one kind together. The three kinds leave 40% to confirmed alarms.
	kindPercent = 20
	// leastForSource and leastForKind let a first alarm reach people although the budget is small.
	leastForSource = 3
	leastForKind   = 6
	// lowPercent of a budget is left when it runs low.
	lowPercent = 25
)

// Budget counts what a station has sent on one of the county's days. Its methods take a way's size: its messages a day.
type Budget struct {
	Day     string         `json:"day"`
	Used    map[string]int `json:"used,omitempty"`    // by way, for all sources and for none
	Charges []Charge       `json:"charges,omitempty"` // the part of Used that limited sources have spent

	Extras map[string]Extra `json:"extras,omitempty"` // by extraKey
}

// Charge is what one incident has cost its source on one way.
type Charge struct {
	Way      string            `json:"way"`
	Incident alerts.IncidentID `json:"incident"`
	Source   Source            `json:"source"`
	Messages int               `json:"messages"`
}

// Renew begins a new day if one has come.
func (b *Budget) Renew(now time.Time) {
	if day := now.In(alerts.ChinaTime).Format(time.DateOnly); day != b.Day {
		*b = Budget{Day: day}
	}
}

// Spend counts a message.
func (b *Budget) Spend(way string, in alerts.IncidentID, from Source) {
	if b.Used == nil {
		b.Used = map[string]int{}
	}
	b.Used[way]++
	if c := b.charge(way, in, from); c != nil {
		c.Messages++
	} else if from.Limited() {
		b.Charges = append(b.Charges, Charge{way, in, from, 1})
	}
}

// Refund takes back a message that was broken off or never sent.
func (b *Budget) Refund(way string, in alerts.IncidentID, from Source) {
	c := b.charge(way, in, from)
	if b.Used[way] == 0 || from.Limited() && (c == nil || c.Messages == 0) { // it was counted yesterday
		return
	}
	b.Used[way]--
	if c != nil {
		c.Messages--
	}
}

func (b *Budget) charge(way string, in alerts.IncidentID, from Source) *Charge {
	for k, c := range b.Charges {
		if c.Way == way && c.Incident == in && c.Source == from {
			return &b.Charges[k]
		}
	}
	return nil
}

// Release gives sources back what their confirmed incidents have cost: a true alarm must not count against the next one.
func (b *Budget) Release(confirmed func(alerts.IncidentID) bool) {
	b.Charges = slices.DeleteFunc(b.Charges, func(c Charge) bool { return confirmed(c.Incident) })
}

func ofSource(size int) int { return atLeast(size*sourcePercent/100, leastForSource, size) }
func ofKind(size int) int   { return atLeast(size*kindPercent/100, leastForKind, size) }

// atLeast raises a share to least, as far as the whole budget goes. A budget of none still lets the duty number be told.
func atLeast(share, least, size int) int {
	if size == 0 {
		return least
	}
	return min(max(share, least), size)
}

// HasShare reports whether a source and its kind have some of their shares left.
func (b *Budget) HasShare(way string, size int, from Source) bool {
	return !from.Limited() || b.bySource(way, from.Kind)[from.ID] < ofSource(size) && b.KindHasShare(way, size, from.Kind)
}

// KindHasShare reports whether a source of a kind that has spent nothing would get a message.
func (b *Budget) KindHasShare(way string, size int, kind Kind) bool {
	return b.byKind(way, size, kind) < ofKind(size)
}

func (b *Budget) bySource(way string, kind Kind) map[string]int {
	spent := map[string]int{}
	for _, c := range b.Charges {
		if c.Way == way && c.Source.Kind == kind {
			spent[c.Source.ID] += c.Messages
		}
	}
	return spent
}

// byKind counts each source up to its share. Ends and replies are sent beyond that, and must not cost its neighbours theirs.
func (b *Budget) byKind(way string, size int, kind Kind) (sum int) {
	for _, spent := range b.bySource(way, kind) {
		sum += min(spent, ofSource(size))
	}
	return sum
}

// open returns how much of a way the limited sources have left to the rest, and how much of that the rest has used. Each kind
// counts up to kindPercent, also where leastForKind has allowed it more.
func (b *Budget) open(way string, size int) (part, used int) {
	part, used = size, b.Used[way]
	for _, kind := range Kinds() {
		part -= min(b.byKind(way, size, kind), size*kindPercent/100)
	}
	for _, c := range b.Charges {
		if c.Way == way {
			used -= c.Messages
		}
	}
	return part, used
}

// Left returns how many more summonses of alarms a way may take today.
func (b *Budget) Left(way string, size int) int {
	part, used := b.open(way, size)
	return max(part-used, 0)
}

// LeftForTasks is Left for everyday tasks. They get half, so that they cannot use up what the night's alarm needs.
func (b *Budget) LeftForTasks(way string, size int) int {
	part, used := b.open(way, size)
	return max(part/2-used, 0)
}

// Low reports whether little of a way's budget is left.
func (b *Budget) Low(way string, size int) bool { return b.Left(way, size) <= size*lowPercent/100 }
