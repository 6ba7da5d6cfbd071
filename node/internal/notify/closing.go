package notify

import (
	"context"
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/notify/bell"
	"hivemesh/node/internal/notify/phrases"
	"hivemesh/node/internal/notify/sipline"
)

const (
	// endCalls is how often somebody is called with the end until he has heard it out: he may have no other way to learn of it.
	endCalls      = 3
	endAgainAfter = 90 * time.Second
)

// end is an incident that is over for a ladder's person.
type end struct {
	*ladder
	incident *alerts.Incident
	ending   bell.Ending
}

func (n *Notifier) endText(e end) string {
	return e.Title + "：" + n.bell.EndingWords(e.ending, e.incident, e.Person, n.bell.OpenAlarms())
}

// oweClosingCallLocked owes a telephone one call about all that has ended for it. The modem makes it if the line cannot say it all.
// Only the station that took his key owes it, and the desk is not told how it went.
func (n *Notifier) oweClosingCallLocked(number string, ends []end) {
	w := n.way(api.ByCall)
	if sayable := slices.DeleteFunc(slices.Clone(ends), func(e end) bool { return !n.lineSaysEnd(e) }); w == nil || len(sayable) == len(ends) {
		w, ends = n.way(byLine), sayable
	}
	if !slices.ContainsFunc(ends, func(e end) bool { return !time.Now().Before(e.step(api.ByCall).endAgainAt) }) {
		return
	}
	o := &owed{key: owedKey{ends[0].ladderKey, api.ByCall, endKey}, rank: closing, cost: n.followUpCost(ends[0].ladder)}
	o.To, o.Incident = number, string(ends[0].Incident)
	o.begin = func() {
		for _, e := range ends {
			o.Text, e.CalledAt = o.Text+spoken.Replace(n.endText(e)), time.Now()
		}
	}
	o.speech = func(context.Context) sipline.Speech { return n.closingSpeech(ends) }
	o.review = func() error {
		if slices.ContainsFunc(ends, func(e end) bool { return e.OverAt.IsZero() }) { // the end was taken back
			return errGaveWay
		}
		return nil
	}
	o.done = func(out outcome) {
		for _, e := range ends {
			e.step(api.ByCall).closed(w, out)
		}
	}
	n.oweLocked(w, o)
}

func (n *Notifier) closingSpeech(ends []end) sipline.Speech {
	var said [][]int16
	for _, e := range ends {
		if words := n.wordsNow(e.ladderKey); words.Then != phrases.Keys {
			said = append(said, n.cfg.Voice.Say(words))
		}
	}
	slices.SortFunc(said, slices.Compare)
	say := slices.Concat(slices.CompactFunc(said, slices.Equal)...)
	return sipline.Speech{Say: say, OnKey: func(bool) []int16 { return say }} // who presses 1 out of habit still hears it
}

// closed takes the outcome of a closing call.
func (st *step) closed(w *way, out outcome) {
	switch {
	case out.state == sipline.HeardOut, out.state == sipline.KeyPressed:
		st.OwesEnd = false
	case out.failed != nil && w.name == byLine:
		st.redialAt = time.Now().Add(redialAfter)
	case out.stopped == nil && !out.again():
		st.endsMissed++
		st.OwesEnd, st.endAgainAt = st.endsMissed < endCalls, time.Now().Add(endAgainAfter)
	}
}

// lineSaysEnd reports whether the line can tell of an end now, and its recorded phrases would not mislead.
func (n *Notifier) lineSaysEnd(e end) bool {
	if n.line == nil || e.awaitsRedial() {
		return false
	}
	words := n.wordsFor(e.incident, e.ladder, e.ending)
	return n.lineSays(words) && !n.wentOn(e.incident, e.Person) && (words.Category == "" || !n.hasTwin(e.ladder))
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
