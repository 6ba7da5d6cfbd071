package push

import (
	"crypto/sha256"
	"encoding/base32"
	"fmt"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/notify/bell"
	"hivemesh/node/notifiers/ntfy"
)

// ntfy's priorities. Only the highest rings on until it is swiped away, and only if the user has set the app so.
const (
	silent  = 2
	sounds  = 3
	popsUp  = 4
	ringsOn = 5
)

// sent is what one address was sent of an incident.
type sent struct {
	summons  string // bell.Key
	alarm    bool   // it was an alarm's
	support  bool   // it was a call for support
	wave     int    // the latest one at that time
	title    string
	revision string // of that summons
	latest   string // id of the latest message
	priority int    // of that summons
	declined bool   // he has declined since
	toldOver bool   // he was told since that the alarm has ended
	anew     string // what tells a summons that rang anew from the first one
	resting  bool   // the desk was told why he is not rung
}

// messageID is the same at every station and after a restart: the app shows each id once.
func messageID(parts ...any) string {
	sum := sha256.Sum256(fmt.Appendln(make([]byte, 0, 128), parts...))
	return base32.StdEncoding.EncodeToString(sum[:8])[:12]
}

// messageLocked returns what a subscriber is to see of an incident now, if he has not been sent that, or again is true. Each
// change is a new message: the app goes on ringing if a ringing one is replaced or cleared.
func (p *Pusher) messageLocked(i *alerts.Incident, one *incident, n *news, s *subscriber, again bool) (m ntfy.Message, ok bool) {
	had := one.sent[s.key]
	summons, summoned := p.bell.County.Rules().SummonsFor(i, s.who, n.now)
	if had == nil {
		if !summoned && !p.mayHaveHad(i, s) {
			return m, false
		}
		had = &sent{}
		if one.sent == nil {
			one.sent = map[ntfy.Key]*sent{}
		}
		one.sent[s.key] = had
		if !summoned {
			had.summons, had.alarm, had.title = "earlier", len(i.Waves) > 0, p.bell.NoticeOf(i).Title()
		}
	}
	key := bell.Key(summons)
	// A summons rings anew once it has become more urgent, or his "too far" has lapsed.
	anew := summoned && had.priority > 0 && (had.declined && i.Answers[s.who.Person].Step == "" || priorityOf(i, summons) > had.priority)
	newSummons := summoned && key != had.summons || anew
	sameSummons := summoned && !newSummons && had.revision == n.revision
	had.declined = had.declined || i.Answers[s.who.Person].Step == alerts.KindDeclined
	settled := had.support && p.bell.SupportOver(i) && p.bell.EndingFor(i, s.who, had.alarm) == ""
	calledSince := newSummons && (!summons.Event.IsZero() || summons.Wave > had.wave)
	resting, neverRung := s.resting != "", had.summons == ""
	switch {
	case sameSummons && !again && !settled:
		return m, false
	case !(source{p}).Admits(s.key):
		return m, false // it has ended since the last refresh
	case summoned && resting && neverRung:
		if !had.resting {
			had.resting = true
			p.report(i, s, summons, alerts.DeliveryUnreachable, s.resting)
		}
		return m, false
	case settled && !calledSince && had.revision == n.revision:
		m = ntfy.Message{ID: messageID(s.who.Person, i.ID, had.summons, bell.Settled), Title: had.title, Text: string(bell.Settled) + bell.Numbered(i), Priority: popsUp}
		if summoned {
			m.Actions = p.actions(i, s, summons)
		}
	case sameSummons, newSummons && !resting:
		had.support, had.wave, had.toldOver = summons.Support, summons.Wave, false
		words := p.wordingOf(i, n, summons)
		m = p.summonsMessage(i, s, summons, words)
		if anew && key == had.summons {
			had.anew = fmt.Sprint(n.revision, m.Priority)
		}
		if had.priority, had.declined = m.Priority, false; had.anew != "" {
			m.ID = messageID(m.ID, had.anew)
		}
		had.summons, had.alarm, had.title, had.revision = key, i.AlarmOpen(), words.laterTitle, n.revision
		p.report(i, s, summons, alerts.DeliverySent, "")
	case neverRung:
		return m, false
	default:
		m = p.laterMessage(i, n, s, had)
		if summoned && m.ID != "" {
			m.Actions = p.actions(i, s, summons)
		}
	}
	if m.ID == "" || m.ID == had.latest && !again {
		return m, false
	}
	had.latest, m.Time = m.ID, n.now
	return m, true
}

// mayHaveHad reports whether a phone may show the incident although this station has not sent it: another station did, or this
// one before it restarted.
func (p *Pusher) mayHaveHad(i *alerts.Incident, s *subscriber) bool {
	if !i.RingsPhones() || i.RaisedBy == s.who.Person || i.Ended != nil && i.Ended.At.Before(s.since) {
		return false
	}
	_, answered := i.Answers[s.who.Person]
	rules := p.bell.County.Rules()
	calledEarlier := !i.AlarmOpen() && s.resting == "" && rules.OwedWave(i, s.who) > 0
	return (answered || calledEarlier) && rules.ClassOf(s.who.Subject, i) != ""
}

func (p *Pusher) summonsMessage(i *alerts.Incident, s *subscriber, summons alerts.Summons, words wording) ntfy.Message {
	m := ntfy.Message{
		ID: messageID(s.who.Person, i.ID, bell.Key(summons)), Title: words.title, Text: words.text,
		Priority: priorityOf(i, summons), Actions: p.actions(i, s, summons),
	}
	if m.Priority == sounds && bell.IsSmall(p.bell.County.Rules(), i) {
		m.ID, m.Click = messageID(s.who.Person, madeIn(i, summons.Event), bell.Key(summons)), p.bell.Link(s.who.Subject, i.ID)
	}
	return m
}

func priorityOf(i *alerts.Incident, summons alerts.Summons) int {
	switch {
	case i.Grade <= alerts.Grade2, summons.Support:
		return ringsOn
	case i.Grade == alerts.Grade3:
		return popsUp
	}
	return sounds
}

// madeIn returns the incident that has an event: i, or one merged into it.
func madeIn(i *alerts.Incident, event alerts.Hash) alerts.IncidentID {
	for _, m := range i.MergedIncidents {
		if m.Line(event) != nil {
			return m.ID
		}
	}
	return i.ID
}

// laterMessage returns the end, a correction, the receipt for a button, or that the end was a mistake; one without an id if there
// is none. It makes a sound only for somebody who may be on his way.
func (p *Pusher) laterMessage(i *alerts.Incident, n *news, s *subscriber, had *sent) (m ntfy.Message) {
	target := i.MergeTarget(p.bell.View.Shown)
	ending, answer := p.bell.EndingFor(i, s.who, had.alarm), target.Answers[s.who.Person]
	m.Priority = silent
	if answer.Coming() || answer.SentHome() || ending == bell.Enough {
		m.Priority = popsUp
	}
	restarts := bell.Restarts(target)
	if ending != "" {
		had.toldOver = ending == bell.StoodDown
	}
	switch {
	case ending == bell.Done:
	case ending != "":
		m.ID, m.Title = messageID(s.who.Person, i.ID, ending, restarts), had.title
		m.Text = p.bell.EndingWords(ending, i, s.who.Person, n.alarms())
	case n.revision != had.revision:
		notice := p.bell.NoticeOf(i)
		had.title = notice.Title()
		m.ID, m.Title, m.Text = messageID(s.who.Person, i.ID, "corrected", n.revision), notice.Correction(), "请打开巡防页面查看。"
		m.Actions = p.viewAction(i, s)
	case !answer.Event.IsZero() && target.AnswerWays()[answer.Event] == api.ByPush:
		m.ID, m.Title, m.Text, m.Priority = messageID(s.who.Person, answer.Event), had.title, "已记下您去不了。", silent
		if answer.Coming() && !bell.RefusesCall(target, s.who.Person, had.summons) {
			m.Text, m.Actions = bell.Going, p.viewAction(i, s)
		}
		m.Text += "铃声还在响，就把报警那条通知划掉。" + bell.Numbered(i)
	case had.toldOver && target.AlarmOpen():
		m.ID, m.Title = messageID(s.who.Person, i.ID, bell.GoesOn, restarts), had.title
		m.Text = p.bell.EndingWords(bell.GoesOn, i, s.who.Person, n.alarms())
	}
	return m
}

func (p *Pusher) actions(i *alerts.Incident, s *subscriber, summons alerts.Summons) []ntfy.Action {
	button := func(label string, going bool) ntfy.Action {
		return ntfy.Action{Label: label, Path: answerPath, Body: p.signer.sign(token{s.who.Person, i.ID, bell.Key(summons), going}, s.key)}
	}
	return append([]ntfy.Action{button("我去", true), button("去不了", false)}, p.viewAction(i, s)...)
}

func (p *Pusher) viewAction(i *alerts.Incident, s *subscriber) []ntfy.Action {
	if link := p.bell.Link(s.who.Subject, i.ID); link != "" {
		return []ntfy.Action{{Label: "查看", Path: link, View: true}}
	}
	return nil
}

// report tells the desk. Its table is one of waves: a task without an alarm has no row.
func (p *Pusher) report(i *alerts.Incident, s *subscriber, summons alerts.Summons, state alerts.DeliveryStatus, why string) {
	if summons.Wave > 0 {
		p.presence.ReportDelivery(i.ID, []api.DeliveryUpdate{{Person: s.who.Person, Wave: summons.Wave, Rung: state, At: time.Now(), Notifier: api.ByPush, Reason: why}})
	}
}
