package notify

import (
	"cmp"
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/host/config"
	"hivemesh/node/internal/notify/bell"
	"hivemesh/node/internal/notify/quota"
)

const (
	// The ways without a budget take any number of confirmed alarms. Shares are parts of so many messages a day.
	webhookPerDay     = 1000
	robotPerDay       = 100
	loudspeakerPerDay = 30
	// lineDown is the api.Shortage of a line that has a trouble.
	lineDown = "down"
	// robotPause lies between two messages of limited sources, which so leave half of the slowest robot's 18 a minute.
	robotPause = 7 * time.Second
)

// sizeOf returns a way's messages a day, and whether that is a budget, which limits confirmed alarms too.
func (n *Notifier) sizeOf(way string) (size int, budget bool) {
	switch set := n.cfg.InForce(); way {
	case api.BySMS:
		return *cmp.Or(set.SMSPerDay, new(config.DefaultSMSPerDay)), true
	case api.ByCall:
		return *cmp.Or(set.CallsPerDay, new(config.DefaultCallsPerDay)), true
	case byLine:
		return *cmp.Or(set.SIP.CallsPerDay, new(config.DefaultLineCallsPerDay)), true
	case api.ByWebhook:
		return webhookPerDay, false
	case byLoudspeaker:
		return loudspeakerPerDay, false
	}
	return robotPerDay, false
}

// withinBudgetLocked reports whether a way may take another summons today, to an alarm or to an everyday task.
func (n *Notifier) withinBudgetLocked(way string, alarm bool) bool {
	size, budget := n.sizeOf(way)
	if !alarm {
		return !budget || n.budget.LeftForTasks(way, size) > 0
	}
	return !budget || n.budget.Left(way, size) > 0
}

func (n *Notifier) hasShareLocked(way string, from quota.Source) bool {
	size, _ := n.sizeOf(way)
	return n.budget.HasShare(way, size, from)
}

// renewBudgetLocked begins a new day, and takes incidents that were confirmed out of their sources' shares.
func (n *Notifier) renewBudgetLocked() {
	n.budget.Renew(n.bell.Now())
	n.card.renew(n.bell.Now())
	n.budget.Release(func(in alerts.IncidentID) bool {
		i, known := n.bell.View.Shown(in)
		return known && !quota.Of(i.MergeTarget(n.bell.View.Shown)).Limited()
	})
}

// byStaff reports whether a dispatcher or a colleague has called a person, which no share limits.
func byStaff(s alerts.Summons) bool { return s.ByDesk || s.Support }

// payerFor returns the source that pays for a summons.
func (a *alarm) payerFor(s alerts.Summons) quota.Source {
	if byStaff(s) {
		return quota.Source{}
	}
	return a.source
}

// isAlike reports whether a message about an alike alarm stands for a summons.
func (a *alarm) isAlike(who alerts.PersonID, way string, s alerts.Summons) bool {
	_, told := a.told[recipient{who, way}]
	return told && !byStaff(s)
}

// payerOf returns the source that pays for a ladder's messages.
func (n *Notifier) payerOf(l *ladder) quota.Source {
	i, known := n.bell.View.Shown(l.Incident)
	if !known || l.ByStaff {
		return quota.Source{}
	}
	return quota.Of(i.MergeTarget(n.bell.View.Shown))
}

// use says which allowances hold a message.
type use int

const (
	forSpare    use = iota // a warning, which has its own budget, or a code: only what the card can spare
	forTask                // half of the day's budget, its source's share, and what the card can spare
	forAlarm               // the day's budget, its source's share, and the card
	forFollowUp            // the card
	forPlace               // its source's share
)

// cost is what a message counts against.
type cost struct {
	use      use
	incident alerts.IncidentID // empty: it is outside the day's budget
	source   quota.Source
	further  bool // it is beyond its wave's first calls
	extra    bool // see mayExtraLocked
}

func (n *Notifier) followUpCost(l *ladder) cost {
	return cost{use: forFollowUp, incident: l.Incident, source: n.payerOf(l)}
}

// heldLocked returns which allowance holds a message back now, as the desk reads it, or "".
func (n *Notifier) heldLocked(w *way, c cost) string {
	summons, percent := c.use == forTask || c.use == forAlarm, 100
	if c.use == forSpare || c.use == forTask {
		percent = sparePercent
	}
	switch {
	case summons && !n.withinBudgetLocked(w.name, c.use == forAlarm):
		return api.BellBudget
	case (summons || c.use == forPlace) && !n.hasShareLocked(w.name, c.source):
		return api.BellShare
	case c.extra && !n.mayExtraLocked(c.incident, w.name):
		return api.BellCostly
	case w.name == api.BySMS && c.use != forPlace && n.cardLeftLocked(percent, 0) == 0:
		return api.BellCardLimit
	}
	return ""
}

// pausesFor reports whether a robot lets a limited source's message wait.
func (w *way) pausesFor(c cost) bool {
	return w.group && c.source.Limited() && time.Since(w.limitedAt) < robotPause
}

func (n *Notifier) spendLocked(w *way, c cost) {
	if c.incident != "" {
		n.budget.Spend(w.name, c.incident, c.source)
	}
	if c.extra {
		n.spendExtraLocked(c.incident, w.name, 1)
	}
	if w.name == api.BySMS {
		n.card.renew(n.bell.Now())
		n.card = append(n.card, n.bell.Now().Unix())
	}
}

// refundLocked takes back the latest spendLocked for a message that was broken off or never sent.
func (n *Notifier) refundLocked(w *way, c cost) {
	if c.incident != "" {
		n.budget.Refund(w.name, c.incident, c.source)
	}
	if c.extra {
		n.spendExtraLocked(c.incident, w.name, -1)
	}
	if w.name == api.BySMS && len(n.card) > 0 {
		n.card = n.card[:len(n.card)-1]
	}
}

// heldKey names one summons of one recipient by one way.
type heldKey struct {
	recipient
	summons string
}

// noteHeld notes why a summons is held back, or with "" that it is not, and counts it once.
func (n *Notifier) noteHeld(a *alarm, w *way, who alerts.PersonID, s alerts.Summons, why string) {
	k := heldKey{recipient{who, w.step()}, bell.Key(s)}
	_, counted := a.held[k]
	if why == "" && !counted {
		return
	}
	a.held[k] = why
	if !counted {
		n.cfg.Monitor.Dropped(w.kind(), why)
	}
}

// holds reports whether a summons is held back. a may be nil.
func (a *alarm) holds(who alerts.PersonID, way string, s alerts.Summons) bool {
	return a != nil && a.held[heldKey{recipient{who, way}, bell.Key(s)}] != ""
}

// withholds reports whether a share or an alike alarm is why a person is not texted. Then nobody else may text him instead.
func (a *alarm) withholds(s summoned) bool {
	why := a.held[heldKey{recipient{s.who.Person, api.BySMS}, bell.Key(s.Summons)}]
	return a.source.Limited() && (why == api.BellShare || why == api.BellAlike)
}

// shortagesLocked returns the budgets and shares of which the desks must know, and a line that does not work.
func (n *Notifier) shortagesLocked() (out []api.Shortage) {
	if n.line != nil && len(n.lineTroubles()) > 0 {
		out = append(out, api.Shortage{Way: byLine, What: lineDown})
	}
	if n.modem != nil && n.cardLeftLocked(sparePercent, 0) == 0 {
		out = append(out, api.Shortage{Way: api.BySMS, What: api.ShortageCardLimit})
	}
	for _, w := range n.ways {
		add := func(what string) {
			if s := (api.Shortage{Way: w.kind(), What: what}); !slices.Contains(out, s) {
				out = append(out, s)
			}
		}
		size, budget := n.sizeOf(w.name)
		if n.budget.Used[w.name] == 0 || size == 0 {
			continue
		}
		if !n.withinBudgetLocked(w.name, true) {
			add(api.ShortageUsedUp)
			continue
		}
		if budget && n.budget.Low(w.name, size) {
			add(api.ShortageLow)
		}
		for _, kind := range quota.Kinds() {
			if !n.budget.KindHasShare(w.name, size, kind) {
				add(string(kind))
			}
		}
	}
	return out
}
