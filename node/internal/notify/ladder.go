package notify

import (
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/notify/bell"
	"hivemesh/node/internal/notify/quota"
	"hivemesh/node/internal/notify/sipline"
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
	// lastOver is the latest tick at which it was over for him.
	lastOver time.Time
}

type ladderKey struct {
	Incident alerts.IncidentID `json:"incident"`
	Person   alerts.PersonID   `json:"person"`
}

// step is one way of a ladder.
type step struct {
	Summons string    `json:"summons,omitempty"` // bell.Key of the latest one that was begun
	Sent    bool      `json:"sent,omitempty"`    // that one has gone out, or was given up
	At      time.Time `json:"at,omitzero"`       // when it was begun, or went out
	Support bool      `json:"support,omitempty"` // he was asked for support, and has not been told of its end
	OwesEnd bool      `json:"owes_end,omitempty"`
	// ToldOver says that he was written that the alarm has ended, and not since that it goes on.
	ToldOver bool `json:"told_over,omitempty"`
	// Inherited says that he was sent no summons of this alarm, but one of an alike alarm that has ended.
	Inherited bool `json:"inherited,omitempty"`
	ByLine    bool `json:"by_line,omitempty"` // the call was the line's, not the modem's
	// Places has his places among the first people of waves; see placeOf. A later summons does not free them.
	Places []string `json:"places,omitempty"`

	wave       int // of that summons
	everSent   bool
	redialAt   time.Time // see awaitsRedial
	redials    int       // of a duty landline
	pickedUpIn int       // the latest wave in which he picked up
	endsMissed int       // closing calls that he has not heard out
	endAgainAt time.Time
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

// took returns the step with which a summons was begun by a way, or nil. l may be nil.
func (l *ladder) took(way string, s alerts.Summons) *step {
	if l == nil || l.Steps[way] == nil || l.Steps[way].Summons != bell.Key(s) {
		return nil
	}
	return l.Steps[way]
}

// placeOf names the first places that a way has for a summons.
func placeOf(way, summons string) string { return way + " " + summons }

// keepPlace gives a step a place. A modem's call counts among the line's first too.
func (st *step) keepPlace(way, summons string) {
	if !slices.Contains(st.Places, placeOf(way, summons)) {
		st.Places = append(st.Places, placeOf(way, summons))
	}
	if way == api.ByCall {
		st.keepPlace(byLine, summons)
	}
}

// hasPlace reports whether a ladder keeps a place. l may be nil.
func (l *ladder) hasPlace(way, place string) bool {
	return l != nil && l.Steps[way] != nil && slices.Contains(l.Steps[way].Places, place)
}

// hadOne reports whether a way has sent any summons, or is sending one. l may be nil.
func (l *ladder) hadOne(way string) bool {
	return l != nil && l.Steps[way] != nil && (l.Steps[way].Summons != "" || l.Steps[way].everSent)
}

// hasLocked reports whether a summons has gone out by a way, or is under way. One that has failed is owed again.
func (n *Notifier) hasLocked(k ladderKey, way string, s alerts.Summons) bool {
	st := n.ladders[k].took(way, s)
	return st != nil && (st.Sent || n.isSendingLocked(owedKey{k, way, bell.Key(s)}))
}

// rankOf returns the rank of the first messages that a source pays for.
func rankOf(from quota.Source) rank {
	if from.Limited() {
		return unconfirmed
	}
	return confirmed
}

// summonsLocked returns a summons as it is owed to a recipient. text is asked for when its turn has come.
func (n *Notifier) summonsLocked(w *way, a *alarm, who alerts.PersonID, s alerts.Summons, c cost, text func(*ladder) string) *owed {
	i, l := a.Incident, n.ladderLocked(a.Incident, who)
	st, k, title := l.step(w.step()), l.ladderKey, ""
	o := &owed{key: owedKey{k, w.step(), bell.Key(s)}, rank: rankOf(c.source), cost: c}
	o.Message = notifiers.Message{To: n.addressOf(who, w), Person: string(who), Incident: string(i.ID), Wave: s.Wave}
	if !s.Event.IsZero() {
		o.Key = bell.Key(s)
	}
	o.speech = func(ctx context.Context) sipline.Speech { return n.speechOf(ctx, k, s.Wave) }
	o.onKey = func(going bool) { n.onKey(n.ctx, k, going) }
	o.sounds = func() [][]byte { return n.phrases(i) }
	o.begin = func() {
		title, o.Text = n.bell.NoticeOf(i).Title(), text(l)
		l.Alarm, l.Title, l.Revision, l.OverAt, l.heldFor = i.AlarmOpen(), title, bell.Revision(i), time.Time{}, ""
		l.ByStaff = l.ByStaff || byStaff(s)
		if st.Summons != bell.Key(s) {
			st.At = time.Now()
		}
		st.Summons, st.wave, st.Sent, st.Inherited, st.endsMissed, st.endAgainAt = bell.Key(s), s.Wave, false, false, 0, time.Time{}
		st.Support, st.ByLine = st.Support || s.Support, w.name == byLine
		st.ToldOver = st.ToldOver && !strings.Contains(o.Text, string(bell.GoesOn))
		if !c.further {
			st.keepPlace(w.name, bell.Key(s))
		}
		if w.calls {
			l.CalledAt = time.Now()
		} else if w.name != byLoudspeaker {
			st.OwesEnd = true // it may go out even if the attempt seems to fail
		}
	}
	o.review = func() error {
		if o.rank == unconfirmed {
			o.rank = rankOf(n.payerOf(l))
		}
		if isPlace(who) {
			return nil
		}
		return n.whyStopLocked(l, o.To, title)
	}
	o.done = func(out outcome) { n.summonedLocked(w, l, s, out) }
	return o
}

func (n *Notifier) phrases(i *alerts.Incident) [][]byte {
	if n.cfg.Phrases == nil {
		return nil
	}
	return n.cfg.Phrases(i.Raised.Category, i.Raised.Place)
}

// summonedLocked takes the outcome of a summons. One that was put off, or that the line did not carry, is as if never begun.
func (n *Notifier) summonedLocked(w *way, l *ladder, s alerts.Summons, out outcome) {
	st, putOff := l.took(w.step(), s), errors.Is(out.stopped, errGaveWay) || errors.Is(out.stopped, errEnough)
	if w.name == byLine && n.ctx.Err() == nil {
		n.reportCallLocked(l.ladderKey, s.Wave, lastStep(out))
	} else if !putOff && st != nil {
		n.reportOutcome(w, l, s.Wave, out)
	}
	switch {
	case st == nil:
	case putOff:
		st.Summons = ""
	case w.name == byLine && out.failed != nil:
		st.Summons, st.redialAt = "", time.Now().Add(redialAfter)
	case l.Person == dutyNumber && out.state == sipline.NoAnswer && out.failed == nil && n.dutyIsLandline() && st.redials < maxDutyRedials:
		st.Summons, st.redialAt, st.redials = "", time.Now().Add(dutyRedialAfter), st.redials+1
	case !out.again():
		st.Sent, st.everSent, st.At = true, true, time.Now()
	}
}

// reportOutcome tells the desk. A message that was sent proves nothing: nobody counts as reached by it.
func (n *Notifier) reportOutcome(w *way, l *ladder, wave int, out outcome) {
	if wave == 0 || isPlace(l.Person) && w.name != byLoudspeaker {
		return
	}
	row := api.DeliveryUpdate{Person: l.Person, Wave: wave, Rung: alerts.DeliverySent, At: time.Now(), Notifier: w.name}
	if out.failed != nil {
		row.Rung, row.Reason = alerts.DeliveryUnreachable, api.BellFailed
	} else if w.calls && out.state == sipline.NoAnswer {
		row.Rung, row.Reason = alerts.DeliveryUnreachable, api.BellNoAnswer
	}
	n.cfg.Presence.ReportDelivery(l.Incident, []api.DeliveryUpdate{row})
}
