package notify

import (
	"slices"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/incident/presence"
)

// One message stands for all alike alarms (see bell.Alike) until one of them is confirmed, which then sends its own. When the
// alarm that a recipient was told of ends before the others, his ladder passes to one of them: his reply counts for that one,
// and the end comes when the last has ended.

// recipient is a person or a place on one way.
type recipient struct {
	who alerts.PersonID
	way string
}

// toldOfAlikeLocked returns who has a message that stands for an alarm, and whether it has gone out.
func (n *Notifier) toldOfAlikeLocked(a *alarm) map[recipient]bool {
	if !a.source.Limited() {
		return nil
	}
	told, alike := map[recipient]bool{}, map[alerts.IncidentID]bool{}
	isAlike := func(in alerts.IncidentID) bool {
		if _, looked := alike[in]; !looked {
			i, known := n.bell.View.Shown(in)
			alike[in] = known && n.bell.Alike(i, a.Incident)
		}
		return alike[in]
	}
	for _, l := range n.ladders {
		for way, st := range l.Steps {
			if !l.OverAt.IsZero() || st.Summons == "" && !st.Inherited {
				continue
			}
			if l.Incident == a.ID && st.Inherited || isAlike(l.Incident) {
				to := recipient{l.Person, way}
				told[to] = told[to] || st.Sent
			}
		}
	}
	for _, w := range n.ways {
		for _, o := range w.queue { // of the alarms before this one
			if to := (recipient{o.key.Person, o.key.step}); o.Wave > 0 && isAlike(o.key.Incident) && !told[to] {
				told[to] = false
			}
		}
	}
	return told
}

// passOnLocked hands the ladder of an alarm that has just ended to the first open one that is alike and calls its recipient.
func (n *Notifier) passOnLocked(ended *alerts.Incident, l *ladder, at *presence.Whereabouts, open []*alarm) {
	if !l.Alarm || !l.wasTold() || ended.MergeTarget(n.bell.View.Shown).AlarmOpen() {
		return
	}
	k := slices.IndexFunc(open, func(a *alarm) bool {
		return a.AlarmOpen() && n.bell.Alike(ended, a.Incident) && n.calls(a.Incident, l.Person, at)
	})
	if k < 0 {
		return
	}
	heir, coming := n.ladderLocked(open[k].Incident, l.Person), n.isComing(l)
	for way, st := range l.Steps {
		next := heir.step(way)
		if next.Summons == "" && st.wentOut() {
			next.Inherited, next.Sent, next.At = true, true, st.At
		}
		next.OwesEnd = next.OwesEnd || st.OwesEnd
		st.OwesEnd = st.OwesEnd && coming // he is told at once, and also that another one is open
	}
	if heir.Code == 0 {
		heir.Code, heir.Replies, l.Code = l.Code, l.Replies, 0
	}
	heir.heldFor, l.PassedOn = "", true
}

func (st *step) wentOut() bool { return st.Inherited || st.Sent && st.Summons != "" }

func (l *ladder) wasTold() bool {
	for _, st := range l.Steps {
		if st.OwesEnd || st.wentOut() {
			return true
		}
	}
	return false
}

// calls reports whether an open alarm is meant for a recipient.
func (n *Notifier) calls(i *alerts.Incident, id alerts.PersonID, at *presence.Whereabouts) bool {
	switch id {
	case dutyNumber:
		return i.Station == n.bell.Self.Station
	case groups, api.KioskPerson(n.bell.Self.Station):
		return n.waveHere(i, id == groups) > 0
	}
	who := at.Locate(n.bell.Listener(id))
	_, summoned := n.bell.SummonsFor(i, who)
	return summoned
}
