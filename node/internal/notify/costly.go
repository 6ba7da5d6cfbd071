package notify

import (
	"cmp"
	"maps"
	"slices"
	"sync"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/wire"
	"hivemesh/node/api"
)

// An incident's extras are calling again, and a line's calls beyond a wave's first. They stop at a limit (see quota.Extra) until
// a dispatcher goes on. While an urgent alarm is open, each station that sends for it tells the posts its figures.

const (
	costsTopic = "costs"
	costsEvery = 3 * time.Second
	// costsFor is how long another station's figures count: one message may be lost.
	costsFor = 8 * time.Second
	// maxCosts keeps a message within a frame. The most serious alarms come first.
	maxCosts = 200
)

// costsForm has either the sender's figures, or those of the receiver that a dispatcher has read and goes beyond.
type costsForm struct {
	Figures []costForm `cbor:"1,keyasint,omitempty"`
	GoOn    []costKey  `cbor:"2,keyasint,omitempty"`

	at time.Time
}

type costKey struct {
	Incident alerts.IncidentID `cbor:"1,keyasint"`
	Way      string            `cbor:"2,keyasint"`
}

type costForm struct {
	costKey
	Left    int  `cbor:"3,keyasint,omitempty"`
	Spent   int  `cbor:"4,keyasint,omitempty"`
	Allowed int  `cbor:"5,keyasint,omitempty"`
	Held    bool `cbor:"6,keyasint,omitempty"`
}

// costs has its own lock: the cluster's goroutine must not wait for a tick.
type costs struct {
	mu   sync.Mutex
	of   map[alerts.StationID]costsForm // with this station's
	goOn []costKey                      // for the next tick

	refused map[costKey]bool // since the last tick; under Notifier.mu
}

// callsAgain reports whether a desk's wave names somebody whom an earlier one had summoned.
// A wave that takes back an end does not count: its people were told to go home.
func (a *alarm) callsAgain(s summoned) bool {
	return s.Event.IsZero() && s.owed > 0 && s.owed < s.Wave && slices.ContainsFunc(a.Waves, func(w alerts.Wave) bool {
		return w.Number == s.Wave && len(w.To) > 0 && w.By != ""
	})
}

// mayExtraLocked reports whether a way may take another extra. Ask only for a message that is due, and at every tick while it is:
// the desk is shown a refusal.
func (n *Notifier) mayExtraLocked(in alerts.IncidentID, way string) bool {
	i, known := n.bell.View.Shown(in)
	if _, budget := n.sizeOf(way); !known || !budget {
		return true
	}
	i = i.MergeTarget(n.bell.View.Shown)
	may := n.budget.ExtraOf(way, i).Allows()
	if !may {
		n.costs.refused[costKey{i.ID, way}] = true
	}
	return may
}

// spendExtraLocked counts an extra, beside spendLocked. count is -1 for a refund.
func (n *Notifier) spendExtraLocked(in alerts.IncidentID, way string, count int) {
	n.budget.AddExtra(way, in, count, false)
}

// costsLocked gives new alarms their limits, lifts those that a dispatcher has gone beyond, and tells the posts the figures.
// A tick calls it after the budget is renewed, and before anything is sent.
func (n *Notifier) costsLocked(open []*alarm, now time.Time) {
	n.budget.DropExtras(func(in alerts.IncidentID) bool {
		i, known := n.bell.View.Shown(in)
		return !known || n.alarms[i.MergeTarget(n.bell.View.Shown).ID] == nil
	})
	c := &n.costs
	c.mu.Lock()
	goOn, told := c.goOn, c.of[n.bell.Self.Station]
	c.goOn = nil
	c.mu.Unlock()
	for _, k := range goOn {
		n.budget.AddExtra(k.Way, k.Incident, 0, true)
	}
	var own costsForm
	for _, a := range open {
		own.Figures = append(own.Figures, n.figuresLocked(a, now)...)
	}
	clear(c.refused)
	own.Figures = own.Figures[:min(len(own.Figures), maxCosts)]
	if slices.Equal(own.Figures, told.Figures) && (len(own.Figures) == 0 || now.Sub(told.at) < costsEvery) {
		return
	}
	for _, s := range n.bell.County.Stations() {
		if s.Alive && !s.Self && n.bell.Trusted(s.ID) {
			n.sendCosts(s.ID, costsTopic, own)
		}
	}
	n.takeCosts(n.bell.Self.Station, own)
}

// figuresLocked begins an alarm's accounts, and returns those of the ways by which this station would call again, or holds extras.
func (n *Notifier) figuresLocked(a *alarm, now time.Time) (out []costForm) {
	part := n.standingLocked(a.Incident, now)
	texts, line := part.sendsTexts && n.bell.Self.Kind.Trusted(), part.hasLine && !part.otherLine
	sends := map[string]bool{api.BySMS: texts, byLine: line, api.ByCall: texts && !line && !part.otherLine}
	for _, way := range []string{api.BySMS, byLine, api.ByCall} {
		if n.way(way) == nil {
			continue
		}
		size, _ := n.sizeOf(way)
		n.budget.Begin(way, size, a.ID)
		k, e, left := costKey{a.ID, way}, n.budget.ExtraOf(way, a.Incident), n.budget.Left(way, size)
		if way == api.BySMS {
			left = min(left, n.cardLeftLocked(100, 0))
		}
		f := costForm{k, left, e.Spent, left, n.costs.refused[k] && !e.Allows() && left > 0}
		if !e.GoneOn {
			f.Allowed = min(max(e.Limit-e.Spent, 0), left)
		}
		if f.Held || sends[way] && size > 0 && urgent(a.Incident) {
			out = append(out, f)
		}
	}
	return out
}

func (n *Notifier) sendCosts(to alerts.StationID, topic string, f costsForm) {
	if to == n.bell.Self.Station {
		n.takeCosts(to, f)
	} else if b, err := wire.Canonical.Marshal(f); err == nil {
		n.cfg.Peer.Cast(alerts.PriorityPosition, topic, b, to)
	}
}

func (n *Notifier) receiveCosts(_ string, from alerts.StationID, b []byte) {
	var f costsForm
	if wire.Tolerant.Unmarshal(b, &f) == nil && len(f.Figures) <= maxCosts {
		n.takeCosts(from, f)
	}
}

// takeCosts goes on only at the word of a post or centre, or of this station's own desk: a stolen box must not spend the day.
func (n *Notifier) takeCosts(from alerts.StationID, f costsForm) {
	c, obeyed := &n.costs, from == n.bell.Self.Station || n.bell.Trusted(from)
	c.mu.Lock()
	defer c.mu.Unlock()
	if f.at = time.Now(); len(f.GoOn) == 0 {
		c.of[from] = f
	} else if obeyed && len(c.goOn) < maxCosts {
		c.goOn = append(c.goOn, f.GoOn...)
	}
}

// Costs returns an incident's figures at the stations that send for it. Those of format 15 hold nothing, and tell nothing.
func (n *Notifier) Costs(in alerts.IncidentID) (out []api.Cost) {
	n.costs.mu.Lock()
	defer n.costs.mu.Unlock()
	maps.DeleteFunc(n.costs.of, func(_ alerts.StationID, f costsForm) bool { return time.Since(f.at) > costsFor })
	for from, told := range n.costs.of {
		for _, f := range told.Figures {
			if f.Incident == in && slices.Contains([]string{api.BySMS, api.ByCall, byLine}, f.Way) {
				out = append(out, api.Cost{Station: from, Way: f.Way, Left: f.Left, Spent: f.Spent, Allowed: f.Allowed, Held: f.Held})
			}
		}
	}
	slices.SortFunc(out, func(a, b api.Cost) int { return cmp.Or(cmp.Compare(b.Way, a.Way), cmp.Compare(a.Station, b.Station)) })
	return out
}

// GoOn lifts an incident's limit on one way of one station until midnight. If the message is lost, the station goes on saying
// that it holds extras.
func (n *Notifier) GoOn(in alerts.IncidentID, at alerts.StationID, way string) {
	n.sendCosts(at, costsTopic+"/"+string(in)+"/"+way, costsForm{GoOn: []costKey{{in, way}}})
}
