package notify

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/incident/presence"
	"hivemesh/node/internal/notify/bell"
	"hivemesh/node/notifiers"
)

const (
	// keptFor is how long a ladder is kept after its end, which is retried so long. A late reply or a returned call still finds it.
	keptFor = 15 * time.Minute
	// correctionKey begins the key of a correction.
	correctionKey = "corrected "
)

func isCorrection(m notifiers.Message) bool { return strings.HasPrefix(m.Key, correctionKey) }

func (n *Notifier) sortedLaddersLocked() []*ladder {
	return slices.SortedFunc(maps.Values(n.ladders), func(a, b *ladder) int {
		return cmp.Or(cmp.Compare(a.Incident, b.Incident), cmp.Compare(a.Person, b.Person))
	})
}

// followUpLocked tells those who were summoned of a correction or of the end, by the same ways and after all new summonses.
func (n *Notifier) followUpLocked(open []*alarm, now time.Time) {
	if len(n.ladders) == 0 {
		return
	}
	at := n.cfg.Presence.Whereabouts()
	var later []func()
	for _, l := range n.sortedLaddersLocked() {
		i, known := n.bell.View.Shown(l.Incident)
		ending := bell.Done
		if known {
			ending = n.endingFor(i, l, at)
		}
		switch {
		case ending == "":
			l.OverAt, l.PassedOn = time.Time{}, false
			n.correctLocked(i, l, at)
			n.settleLocked(i, l)
		case l.OverAt.IsZero():
			l.OverAt = now
			if known {
				n.passOnLocked(i, l, at, open)
			}
			fallthrough
		case now.Sub(l.OverAt) < keptFor:
			if n.isComing(l) {
				n.endLocked(i, l, ending)
			} else if known {
				later = append(later, func() { n.endLocked(i, l, ending) })
			}
		default:
			delete(n.ladders, l.ladderKey)
		}
	}
	for _, end := range later {
		end()
	}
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

// wentOn reports whether a person has since set off for another alarm. Recorded phrases cannot tell him which of the two is over.
func (n *Notifier) wentOn(from *alerts.Incident, who alerts.PersonID) bool {
	from = from.MergeTarget(n.bell.View.Shown)
	was := from.Answers[who]
	return slices.ContainsFunc(n.bell.View.Open(), func(to *alerts.Incident) bool {
		now := to.Answers[who]
		later := now.Coming() && (!was.Coming() || now.At.After(was.At))
		calls := to.AlarmOpen() || len(to.Support) > 0 && !to.SupportOver()
		return later && calls && to.MergeTarget(n.bell.View.Shown).ID != from.ID
	})
}

// hasTwin reports whether a ladder's person has yet to answer another alarm of the same kind in the same village. He would take
// the end for that one's.
func (n *Notifier) hasTwin(l *ladder) bool {
	for id, a := range n.alarms {
		other := n.ladders[ladderKey{id, l.Person}]
		stands := other != nil && other.OverAt.IsZero() && a.Answers[l.Person].Event.IsZero()
		if stands && other.Title == l.Title {
			return true
		}
	}
	return false
}

func (n *Notifier) endingFor(i *alerts.Incident, l *ladder, at *presence.Whereabouts) bell.Ending {
	if !isPlace(l.Person) {
		return n.bell.EndingFor(i, at.Locate(n.bell.Listener(l.Person)), l.Alarm)
	}
	if !i.MergeTarget(n.bell.View.Shown).AlarmOpen() || l.Person != dutyNumber && len(i.Corrections) > 0 && n.bell.County.Rules().Discreet(i) {
		return bell.StoodDown
	}
	return ""
}

// endLocked hands the end to each way that owes it and has room. Ends are sent whatever the budget, the shares and the quiet hours.
func (n *Notifier) endLocked(i *alerts.Incident, l *ladder, ending bell.Ending) {
	for name, st := range l.Steps {
		w, waits := n.way(name), false
		if name == api.ByCall && st.OwesEnd && n.line != nil {
			words := n.wordsFor(i, l, ending)
			misleads := n.wentOn(i, l.Person) || words.Category != "" && n.hasTwin(l)
			ready := !l.lineFailed() && !misleads && n.lineSays(words)
			if ready || w == nil {
				w, waits = n.line.way, !ready
			}
		}
		st.Summons, st.Inherited = "", false
		if w == nil || ending == bell.Done || !w.group && n.addressOf(l.Person, w) == "" {
			st.OwesEnd = false
		}
		if !st.OwesEnd || st.ending || waits || !n.hasRoomLocked(w, n.payerOf(l)) {
			continue
		}
		if !w.hasRoom() && !n.isComing(l) {
			continue // it yields
		}
		text := l.Title + "：" + n.bell.EndingWords(ending, i, l.Person, n.bell.OpenAlarms())
		if name == api.ByCall {
			text, l.CalledAt = spoken.Replace(text), time.Now()
		}
		if w.queue.Put(notifiers.Message{To: n.addressOf(l.Person, w), Person: string(l.Person), Incident: string(l.Incident), Text: text, Ended: true}) == nil {
			st.ending = true
			n.spendLocked(w, l)
		}
	}
}

// settleLocked tells somebody who was asked for support that it is not needed any more, while the incident goes on for him.
func (n *Notifier) settleLocked(i *alerts.Incident, l *ladder) {
	for name, st := range l.Steps {
		w := n.way(name)
		owed := st.Support && st.OwesEnd && name != api.ByCall
		if !owed || w == nil || !n.bell.SupportOver(i) {
			continue
		}
		text := l.Title + "：" + string(bell.Settled) + bell.Numbered(i)
		m := notifiers.Message{To: n.addressOf(l.Person, w), Person: string(l.Person), Incident: string(i.ID), Text: text, Key: correctionKey + st.Summons}
		if n.hasRoomLocked(w, n.payerOf(l)) && w.queue.Put(m) == nil {
			st.Support = false
			n.spendLocked(w, l)
		}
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
			if newSummons && !heldBack || !n.hasRoomLocked(w, n.payerOf(l)) {
				return
			}
			ways = append(ways, w)
		}
	}
	notice := n.bell.NoticeOf(i)
	l.Title, l.Revision = notice.Title(), revision
	for _, w := range ways {
		text := notice.Correction() + "。"
		if !isPlace(l.Person) {
			text += n.bell.Link(who.Home, i.ID)
		}
		if w.queue.Put(notifiers.Message{To: n.addressOf(l.Person, w), Person: string(l.Person), Incident: string(i.ID), Text: text, Key: correctionKey + revision}) == nil {
			n.spendLocked(w, l)
		}
	}
}

func (n *Notifier) replyLocked(l *ladder, text string) {
	w := n.way(api.BySMS)
	if l.Replies < maxReplies && w.queue.Put(notifiers.Message{To: n.addressOf(l.Person, w), Person: string(l.Person), Incident: string(l.Incident), Text: text, Key: replyKey}) == nil {
		l.Replies++
		n.spendLocked(w, l)
	}
}

// textLocked answers a lifeline's text.
func (n *Notifier) textLocked(number, text string) {
	if n.way(api.BySMS).queue.Put(notifiers.Message{To: number, Text: text}) != nil {
		n.cfg.Monitor.Dropped(api.BySMS, "queue_full") // she is rung back all the same
	}
}
