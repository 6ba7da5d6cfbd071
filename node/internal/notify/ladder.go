package notify

import (
	"errors"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/notify/bell"
	"hivemesh/node/notifiers"
)

// ladder is what this station has sent one recipient about one incident. It is stored, so that a reply and the end find him
// after a restart. It holds no number.
type ladder struct {
	ladderKey
	Alarm    bool             `json:"alarm,omitempty"` // false: he was summoned to an incident without an open alarm
	Title    string           `json:"title"`           // as his messages named the incident: he may not learn what it is corrected to
	Revision string           `json:"revision,omitempty"`
	Code     int              `json:"code,omitempty"` // tells his replies apart; see replies.go
	Replies  int              `json:"replies,omitempty"`
	Steps    map[string]*step `json:"steps,omitempty"` // by way
	CalledAt time.Time        `json:"called_at,omitzero"`
	OverAt   time.Time        `json:"over_at,omitzero"`
	ByStaff  bool             `json:"by_staff,omitempty"`  // see byStaff
	PassedOn bool             `json:"passed_on,omitempty"` // an alike alarm owes him the end; see alike.go

	heldFor alerts.StationID // that station has texted him, and this one will tell him of the end if that one cannot
}

type ladderKey struct {
	Incident alerts.IncidentID `json:"incident"`
	Person   alerts.PersonID   `json:"person"`
}

func keyOf(m notifiers.Message) ladderKey {
	return ladderKey{alerts.IncidentID(m.Incident), alerts.PersonID(m.Person)}
}

// step is one way of a ladder.
type step struct {
	Summons string    `json:"summons,omitempty"` // bell.Key of the latest one that was handed to the queue
	Sent    bool      `json:"sent,omitempty"`    // that one has gone out, or was given up
	At      time.Time `json:"at,omitzero"`       // when it was handed over, or went out
	Support bool      `json:"support,omitempty"` // he was asked for support, and has not been told of its end
	OwesEnd bool      `json:"owes_end,omitempty"`
	// Inherited says that he was sent no summons of this alarm, but one of an alike alarm that has ended.
	Inherited bool `json:"inherited,omitempty"`
	ByLine    bool `json:"by_line,omitempty"` // the call was handed to the line, not to the modem
	// Dialled has the keys of the summonses that the line has called him for. Each keeps its place among its wave's calls.
	Dialled []string `json:"dialled,omitempty"`

	wave   int               // of that summons
	queued notifiers.Message // that summons
	ending bool              // the end is in the queue

	redialAt   time.Time // see lineFailed
	pickedUpIn int       // the latest wave in which he picked up
	endsMissed int       // calls about the end that he has not heard out
}

// ladderLocked returns a recipient's ladder, a new one if he has none.
func (n *Notifier) ladderLocked(i *alerts.Incident, who alerts.PersonID) *ladder {
	k := ladderKey{i.ID, who}
	if n.ladders[k] == nil {
		n.ladders[k] = &ladder{ladderKey: k, Alarm: i.AlarmOpen(), Title: n.bell.NoticeOf(i).Title(), Revision: bell.Revision(i)}
	}
	return n.ladders[k]
}

// step returns a way's step, a new one if there is none.
func (l *ladder) step(way string) *step {
	if l.Steps[way] == nil {
		if l.Steps == nil {
			l.Steps = map[string]*step{}
		}
		l.Steps[way] = &step{}
	}
	return l.Steps[way]
}

// took returns the step with which a summons was handed to a way, or nil. l may be nil.
func (l *ladder) took(way string, s alerts.Summons) *step {
	if l == nil || l.Steps[way] == nil || l.Steps[way].Summons != bell.Key(s) {
		return nil
	}
	return l.Steps[way]
}

// summonLocked hands a summons to a way that has room.
func (n *Notifier) summonLocked(w *way, i *alerts.Incident, l *ladder, s alerts.Summons, text string) {
	m := notifiers.Message{To: n.addressOf(l.Person, w), Person: string(l.Person), Incident: string(i.ID), Wave: s.Wave, Text: text}
	if !s.Event.IsZero() {
		m.Key = bell.Key(s)
	}
	if w.queue.Put(m) != nil {
		return
	}
	l.ByStaff = l.ByStaff || byStaff(s)
	n.spendLocked(w, l)
	l.Alarm, l.Title, l.Revision, l.OverAt, l.heldFor = i.AlarmOpen(), n.bell.NoticeOf(i).Title(), bell.Revision(i), time.Time{}, ""
	st := l.step(w.step())
	st.Summons, st.Sent, st.At, st.queued, st.ending, st.Inherited = bell.Key(s), false, time.Now(), m, false, false
	st.wave, st.Support, st.ByLine = s.Wave, st.Support || s.Support, w.name == byLine
}

// wanted is asked by a queue before each attempt.
func (n *Notifier) wanted(w *way, m notifiers.Message) bool {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.wantedLocked(w, m)
}

func (n *Notifier) wantedLocked(w *way, m notifiers.Message) bool {
	l := n.ladders[keyOf(m)]
	if l == nil {
		return false
	}
	st := l.step(w.step())
	if st.queued != m { // an end, a correction, a reply, or a summons that a later one has replaced
		return m.Ended && st.ending || !m.Ended && (m.Key == replyKey || isCorrection(m) && l.OverAt.IsZero())
	}
	if !n.stillSummonsLocked(w, l) {
		st.Summons, st.queued = "", notifiers.Message{}
		return false
	}
	if w.step() == api.ByCall {
		l.CalledAt = time.Now()
	} else if w.name != byLoudspeaker {
		st.OwesEnd = true // it may go out even if the attempt seems to fail
	}
	return true
}

// stillSummonsLocked reports whether a summons that has waited in a queue is worth sending.
func (n *Notifier) stillSummonsLocked(w *way, l *ladder) bool {
	a := n.alarms[l.Incident]
	i, shown := n.bell.View.Shown(l.Incident)
	if a == nil || !shown || l.Title != n.bell.NoticeOf(i).Title() {
		return false
	}
	if isPlace(l.Person) {
		return i.AlarmOpen()
	}
	for _, s := range a.summoned {
		if s.who.Person == l.Person && bell.Key(s.Summons) == l.Steps[w.step()].Summons {
			_, open := n.bell.SummonsFor(i, s.who)
			return open && s.wanted && a.age(s.Summons, time.Now()) < notifyWithin && !n.reachedBy(i)(s) && !n.sentElsewhere(i, s, w.step())
		}
	}
	return false
}

// done takes the outcome of an attempt.
func (n *Notifier) done(w *way, o notifiers.Outcome) {
	n.mu.Lock()
	defer n.mu.Unlock()
	final := o.Err == nil || errors.Is(o.Err, notifiers.ErrPermanent)
	if w.failedAt = (time.Time{}); !final {
		w.failedAt = time.Now()
	}
	l := n.ladders[keyOf(o.Message)]
	if l == nil {
		return
	}
	st := l.step(w.step())
	switch {
	case errors.Is(o.Err, errGaveWay), errors.Is(o.Err, errEnough), errors.Is(o.Err, errEndMissed):
		if errors.Is(o.Err, errGaveWay) {
			n.budget.Refund(w.name, l.Incident, n.payerOf(l))
		}
		if o.Ended {
			st.ending = false
		} else if st.queued == o.Message {
			st.Summons, st.queued = "", notifiers.Message{}
		}
	case o.Ended && final && st.ending:
		st.OwesEnd, st.ending = false, false
	case st.queued == o.Message:
		st.Sent, st.At = final, time.Now()
		n.reportOutcome(w, l, o)
	}
}

// reportOutcome tells the desk. A message that was sent proves nothing: nobody counts as reached by it. The line
// reports its calls as they go.
func (n *Notifier) reportOutcome(w *way, l *ladder, o notifiers.Outcome) {
	if o.Wave == 0 || w.name == byLine || isPlace(l.Person) && w.name != byLoudspeaker {
		return
	}
	row := api.DeliveryUpdate{Person: l.Person, Wave: o.Wave, Rung: alerts.DeliverySent, At: time.Now(), Notifier: w.name}
	if errors.Is(o.Err, errNoAnswer) {
		row.Rung, row.Reason = alerts.DeliveryUnreachable, api.BellNoAnswer
	} else if o.Err != nil {
		row.Rung, row.Reason = alerts.DeliveryUnreachable, api.BellFailed
	}
	n.cfg.Presence.ReportDelivery(l.Incident, []api.DeliveryUpdate{row})
}
