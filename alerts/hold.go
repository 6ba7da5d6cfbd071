package alerts

import (
	"slices"
	"time"
)

// A county that goes on from a backup does not know what became of the alarms, calls for support and timers in it. The restore
// marks their incidents, and what stands before a mark calls nobody until a dispatcher confirms the incident. What comes
// after the mark is news, and calls as always.
//
// The mark is a CheckedIn with which a post stops the timer of nobody. Stations of every version accept and relay that, also to
// other cells, and it changes nothing in the fold. Neither does the hold: it is part of what a station shows.

// holdMark is the CheckedIn.Person of a mark.
const holdMark PersonID = "station:restored"

// HoldMarks returns the events, not yet signed, with which a restore holds i and the incidents merged into it; none if nothing in
// them could call anybody.
func (i *Incident) HoldMarks(now time.Time) (out []Event) {
	due := func(s Support) bool { return i.SupportDue(&s, now) }
	calls := i.AlarmOpen() || len(i.Timers()) > 0 || slices.ContainsFunc(i.Support, due)
	if i.Status.Closed() || !calls {
		return nil
	}
	for _, in := range append([]*Incident{i}, i.MergedIncidents...) {
		out = append(out, in.eventBy("", "", &CheckedIn{Person: holdMark, Number: 1}))
	}
	return out
}

// marksHold does not ask for the verdict: an incident that is on its way to another cell only forwards the mark.
func (l *Line) marksHold() bool {
	b, ok := l.Event.Body.(*CheckedIn)
	return ok && b.Person == holdMark && l.Event.Actor == "" && l.By.Kind.Trusted()
}

// splitAtMark returns i's history up to its latest mark, and after it. Without a mark all is after.
func (i *Incident) splitAtMark() (before, after []Line) {
	for k := len(i.Log) - 1; k >= 0; k-- {
		if i.Log[k].marksHold() {
			return i.Log[:k+1], i.Log[k+1:]
		}
	}
	return nil, i.Log
}

// holdLifted returns a dispatcher's latest confirmation of i since its mark.
func (i *Incident) holdLifted() (Ref, bool) {
	_, after := i.splitAtMark()
	for k := len(after) - 1; k >= 0; k-- {
		if l := &after[k]; l.Event.Kind == KindConfirmed && l.Verdict.Accepted() && hasAnyRole(l.By.Roles, dispatchRoles) {
			return refOf(*l), true
		}
	}
	return Ref{}, false
}

// heldEvents returns the events of i's own history that wait; nil: none.
func (i *Incident) heldEvents() map[Hash]bool {
	before, _ := i.splitAtMark()
	if before == nil {
		return nil
	}
	if _, lifted := i.holdLifted(); lifted {
		return nil
	}
	held := map[Hash]bool{}
	for k := range before {
		held[before[k].Event.ID] = true
	}
	// A station with an older program knows no hold, and goes on with waves and timers.
	for _, s := range i.Support {
		if c := i.ownCheckIn(s.By); s.Missed > 0 && s.Missed == c.Number && held[c.Event] {
			held[s.Event] = true
		}
	}
	calledAnew := slices.ContainsFunc(i.Waves, func(w Wave) bool { return !held[w.Event] && w.By != "" && len(w.To)+len(w.Skills) == 0 })
	for _, w := range i.Waves {
		held[w.Event] = !calledAnew && (held[w.Event] || w.By == "")
	}
	return held
}

// WithHold returns i, which has its merged incidents, with Held filled in. An alarm goes on if one that does not wait is merged
// into it.
func (i *Incident) WithHold() *Incident {
	held := i.heldEvents()
	for _, m := range i.MergedIncidents {
		theirs := m.heldEvents()
		if hadAlarm := len(m.Waves) > 0 && m.Ended != nil && m.Ended.Kind == KindMerged; hadAlarm && !theirs[m.Waves[0].Event] {
			for _, w := range i.Waves {
				delete(held, w.Event)
			}
		}
		if theirs == nil || i.sinceJoined(m, (*Incident).holdLifted) {
			continue
		}
		if held == nil {
			held = map[Hash]bool{}
		}
		for event, waits := range theirs {
			held[event] = waits
		}
	}
	if held == nil {
		return i
	}
	n := *i
	n.Held = held
	return &n
}

// AlarmHeld reports whether the open alarm waits for a dispatcher after a restore.
func (i *Incident) AlarmHeld() bool {
	return i.Held != nil && i.AlarmOpen() && i.Held[i.Waves[0].Event]
}

// Hold says what of an incident was open in a backup, and waits for a dispatcher.
type Hold struct {
	Alarm   bool   `json:"alarm,omitempty"`
	Waves   []int  `json:"waves,omitempty" doc:"those that wait; a device that heard one before the restore silences it"`
	Support int    `json:"support,omitempty" doc:"calls for support; with full access"`
	Timers  int    `json:"timers,omitempty" doc:"check-in timers; with full access"`
	Orders  []Hash `json:"orders,omitempty" doc:"unanswered assignments, which do not sound; without full access only the viewer's"`
}

func (i *Incident) alarmHold() *Hold {
	h := &Hold{Alarm: i.AlarmHeld()}
	for _, w := range i.Waves {
		if h.Alarm && i.Held[w.Event] {
			h.Waves = append(h.Waves, w.Number)
		}
	}
	return h
}

// Hold returns what waits, or nil.
func (i *Incident) Hold() *Hold {
	if i.Held == nil || i.Status.Closed() {
		return nil
	}
	h := i.alarmHold()
	for _, s := range i.Support {
		if i.Held[s.Event] && s.Fine == nil && !i.supportEnded(&s) {
			h.Support++
		}
	}
	for _, c := range i.Timers() {
		if i.Held[c.Event] {
			h.Timers++
		}
	}
	for _, a := range i.Assigned {
		if open := i.unansweredAssignment(a.Person); open != nil && open.Event == a.Event && i.Held[a.Event] {
			h.Orders = append(h.Orders, a.Event)
		}
	}
	if !h.Alarm && h.Support+h.Timers+len(h.Orders) == 0 {
		return nil
	}
	return h
}

// shownHold returns what somebody without full access sees of the hold; mine may be nil.
func (i *Incident) shownHold(mine *ShownMine) *Hold {
	if i.Held == nil {
		return nil
	}
	h := i.alarmHold()
	if mine != nil && mine.Order != nil && i.Held[*mine.Order] {
		h.Orders = []Hash{*mine.Order}
	}
	if !h.Alarm && h.Orders == nil {
		return nil
	}
	return h
}
