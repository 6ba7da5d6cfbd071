package notify

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/incident/presence"
	"hivemesh/node/internal/notify/bell"
	"hivemesh/node/notifiers"
)

const (
	// keptFor is how long a ladder is kept after its end. A late reply or a returned call still finds it.
	keptFor = 15 * time.Minute
	// endOwedFor is how long it is kept while the end is owed, which may wait for a warning's first calls or for the card.
	endOwedFor = time.Hour
	// maxCodes limits the invitations and sign-in codes that wait for the modem.
	maxCodes = 10
	// summonedWithin is how soon after an alarm has begun again its summonses are in the queues.
	summonedWithin = overflowAfter + 2*time.Second

	endKey    = "end"
	goesOnKey = "goes on "
	// correctionKey begins the key of a correction.
	correctionKey = "corrected "
)

func (n *Notifier) sortedLaddersLocked() []*ladder {
	return slices.SortedFunc(maps.Values(n.ladders), func(a, b *ladder) int {
		return cmp.Or(cmp.Compare(a.Incident, b.Incident), cmp.Compare(a.Person, b.Person))
	})
}

// followUpLocked tells those who were summoned of a correction or of the end, by the same ways.
func (n *Notifier) followUpLocked(open []*alarm, now time.Time) {
	if len(n.ladders) == 0 {
		return
	}
	at := n.cfg.Presence.Whereabouts()
	var numbers []string
	toCall := map[string][]end{}
	for _, l := range n.sortedLaddersLocked() {
		i, known := n.bell.View.Shown(l.Incident)
		ending := bell.Done
		if known {
			ending = n.endingFor(i, l, at)
		}
		if ending != "" {
			l.lastOver = now
		}
		switch {
		case ending == "":
			l.OverAt, l.PassedOn = time.Time{}, false
			n.correctLocked(i, l, at)
			n.settleLocked(i, l)
			n.takeBackEndLocked(i, l, now)
		case l.OverAt.IsZero():
			l.OverAt = now
			if known {
				n.passOnLocked(i, l, at, open)
			}
			fallthrough
		case now.Sub(l.OverAt) < keptFor, now.Sub(l.OverAt) < endOwedFor && l.owesEnd():
			if e, number := (end{l, i, ending}), n.numberOf(l.Person); n.endLocked(e) {
				if toCall[number] == nil {
					numbers = append(numbers, number)
				}
				toCall[number] = append(toCall[number], e)
			}
		default:
			delete(n.ladders, l.ladderKey)
		}
	}
	for _, number := range numbers {
		n.oweClosingCallLocked(number, toCall[number])
	}
}

func (l *ladder) owesEnd() bool {
	return slices.ContainsFunc(slices.Collect(maps.Values(l.Steps)), func(st *step) bool { return st.OwesEnd })
}

// isComing reports whether a ladder's person is on his way, or was when the alarm ended.
func (n *Notifier) isComing(l *ladder) bool {
	i, known := n.bell.View.Shown(l.Incident)
	if !known {
		return false
	}
	a := i.MergeTarget(n.bell.View.Shown).Answers[l.Person]
	return a.Coming() || a.SentHome()
}

func (n *Notifier) endingFor(i *alerts.Incident, l *ladder, at *presence.Whereabouts) bell.Ending {
	if !isPlace(l.Person) {
		return n.bell.EndingFor(i, at.Locate(n.bell.Listener(l.Person)), l.Alarm)
	}
	switch {
	case l.Person != dutyNumber && len(i.Corrections) > 0 && n.bell.County.Rules().Discreet(i):
		return bell.NotNeeded
	case !i.MergeTarget(n.bell.View.Shown).AlarmOpen():
		return bell.StoodDown
	}
	return ""
}

// endLocked owes the end by each way that has written, and reports whether a closing call is owed too. Ends are sent whatever the
// budget, the shares and the quiet hours.
func (n *Notifier) endLocked(e end) (call bool) {
	if text := e.Steps[api.BySMS]; text != nil && text.OwesEnd && n.isComing(e.ladder) && n.cardLeftLocked(100, time.Minute) == 0 {
		text.OwesEnd, e.step(api.ByCall).OwesEnd = false, true // he is on his way, and cannot wait for the card
	}
	for name, st := range e.Steps {
		w := n.way(name)
		if name == api.ByCall {
			w = cmp.Or(w, n.way(byLine))
		}
		st.Summons, st.Inherited = "", false
		st.OwesEnd = st.OwesEnd && w != nil && e.ending != bell.Done && (w.group || n.addressOf(e.Person, w) != "")
		if !st.OwesEnd || w.calls {
			call = call || st.OwesEnd
			continue
		}
		o := n.followUpText(w, e.ladder, endKey)
		o.Ended, o.Key = true, fmt.Sprint(e.ending, bell.Restarts(e.incident.MergeTarget(n.bell.View.Shown)))
		if !n.isComing(e.ladder) {
			o.rank = awaited
		}
		o.begin = func() { o.Text, st.ToldOver = n.endText(e), e.ending == bell.StoodDown }
		o.done = func(out outcome) {
			st.OwesEnd = st.OwesEnd && (out.again() || out.stopped != nil)
		}
		n.oweLocked(w, o)
	}
	return call
}

// takeBackEndLocked tells a recipient that an alarm is not over after all, if no new summons does: he may be at another alarm, or
// not among the first whom a wave takes.
func (n *Notifier) takeBackEndLocked(i *alerts.Incident, l *ladder, now time.Time) {
	for name, st := range l.Steps {
		w := n.way(name)
		due := st.ToldOver && now.Sub(l.lastOver) > summonedWithin && i.MergeTarget(n.bell.View.Shown).AlarmOpen()
		if !due || w == nil || slices.ContainsFunc(w.queue, func(o *owed) bool { return o.key.ladderKey == l.ladderKey }) {
			continue
		}
		o := n.followUpText(w, l, goesOnKey)
		o.rank, o.Key = awaited, fmt.Sprint(goesOnKey, i.NextWave())
		o.begin = func() { o.Text, st.OwesEnd = n.endText(end{l, i, bell.GoesOn}), true }
		o.done = func(out outcome) { st.ToldOver = st.ToldOver && (out.again() || out.stopped != nil) }
		n.oweLocked(w, o)
	}
}

// followUpText returns a text that follows a ladder's summons, without its words.
func (n *Notifier) followUpText(w *way, l *ladder, what string) *owed {
	o := &owed{key: owedKey{l.ladderKey, w.name, what}, rank: followUp, cost: n.followUpCost(l)}
	o.Message = notifiers.Message{To: n.addressOf(l.Person, w), Person: string(l.Person), Incident: string(l.Incident)}
	if o.cost.source.Limited() {
		o.rank = awaited
	}
	return o
}

// tellOnceLocked owes a text until it has gone out, for as long as stands is true and the network would deliver it.
func (n *Notifier) tellOnceLocked(w *way, o *owed, stands func() bool) {
	since := time.Now()
	o.keep = func() bool { return time.Since(since) < validFor && stands() }
	o.done = func(out outcome) {
		if out.again() && !slices.ContainsFunc(w.queue, func(newer *owed) bool { return newer.key == o.key }) {
			n.oweLocked(w, o)
		}
	}
	n.oweLocked(w, o)
}

// settleLocked tells somebody who was asked for support that it is not needed any more, while the incident goes on for him.
func (n *Notifier) settleLocked(i *alerts.Incident, l *ladder) {
	for name, st := range l.Steps {
		w := n.way(name)
		owed := st.Support && st.OwesEnd && name != api.ByCall
		if !owed || w == nil || !n.bell.SupportOver(i) {
			continue
		}
		o := n.followUpText(w, l, st.Summons+" settled")
		o.Text, o.Key, st.Support = l.Title+"："+string(bell.Settled)+bell.Numbered(i), correctionKey+st.Summons, false
		n.tellOnceLocked(w, o, func() bool { return l.OverAt.IsZero() })
	}
}

// correctLocked tells a recipient that the desk has corrected what or where, unless a new summons is about to.
func (n *Notifier) correctLocked(i *alerts.Incident, l *ladder, at *presence.Whereabouts) {
	revision := bell.Revision(i)
	if revision == l.Revision || l.heldFor != "" {
		return
	}
	who := at.Locate(n.bell.Listener(l.Person))
	s, summoned := n.bell.SummonsFor(i, who)
	var ways []*way
	for name, st := range l.Steps {
		if w := n.way(name); w != nil && st.OwesEnd && name != api.ByCall {
			newSummons := summoned && urgent(i) && st.Summons != bell.Key(s)
			heldBack := st.Inherited || n.alarms[i.ID].holds(l.Person, name, s)
			if newSummons && !heldBack {
				return
			}
			ways = append(ways, w)
		}
	}
	notice := n.bell.NoticeOf(i)
	l.Title, l.Revision = notice.Title(), revision
	for _, w := range ways {
		o := n.followUpText(w, l, correctionKey)
		if o.Text, o.Key = notice.Correction()+"。", correctionKey+revision; !isPlace(l.Person) {
			o.Text += n.bell.Link(who.Subject, i.ID)
		}
		n.tellOnceLocked(w, o, func() bool { return l.OverAt.IsZero() && l.Title == notice.Title() })
	}
}

// replyLocked answers the text of a ladder's person.
func (n *Notifier) replyLocked(l *ladder, text string) {
	if l.Replies >= maxReplies {
		return
	}
	l.Replies++
	w := n.way(api.BySMS)
	o := n.followUpText(w, l, fmt.Sprint(replyKey, l.Replies))
	o.Text, o.rank = text, rankOf(o.cost.source)
	n.tellOnceLocked(w, o, func() bool { return true })
	n.serveLocked()
}

// textLocked answers a text that belongs to no ladder.
func (n *Notifier) textLocked(number, text string, u use) {
	o := &owed{key: owedKey{step: replyKey, what: number}, rank: unconfirmed, cost: cost{use: u}}
	o.To, o.Text = number, text
	n.tellOnceLocked(n.way(api.BySMS), o, func() bool { return true })
}

// sendCode texts an invitation or a sign-in code. It is tried once.
// Errors: notifiers.ErrFull.
func (n *Notifier) sendCode(number, text string) error {
	const step = "code"
	n.mu.Lock()
	defer n.mu.Unlock()
	w, since := n.way(api.BySMS), time.Now()
	waiting := len(slices.DeleteFunc(slices.Clone(w.queue), func(o *owed) bool { return o.key.step != step }))
	if waiting >= min(maxCodes, n.cardLeftLocked(sparePercent, 0)) {
		return notifiers.ErrFull
	}
	o := &owed{key: owedKey{step: step, what: number + text}, rank: awaited, keep: func() bool { return time.Since(since) < validFor }}
	o.To, o.Text = number, text
	n.oweLocked(w, o)
	n.serveLocked()
	return nil
}
