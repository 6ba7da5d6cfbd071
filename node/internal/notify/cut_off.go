package notify

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"maps"
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/notify/bell"
	"hivemesh/node/internal/notify/lifeline"
	"hivemesh/node/internal/notify/quota"
)

// A station says that a desk has something only once a post has it. If none has it in time, the sender is told so, and the duty
// number gets what would have sounded at the desk.

const (
	// cutOffAfter is how long a post may take to get an alarm or a text.
	cutOffAfter = textAfter / 2
	// dutyAgainAfter is the least time between two messages to the duty number about one sender.
	dutyAgainAfter = 5 * time.Minute
	// noPost follows the station's name in every message to the duty number.
	noPost = "联系不上派出所，调度台可能看不到："
)

// inTransit is the latest text or call of one number that no post is known to have.
type inTransit struct {
	lifeline.Taken
	way      string
	stranger bool
	askBack  bool      // no other reply says what became of the text
	at       time.Time // by the county's clock
	due      time.Time // from then on it counts as cut off

	replied  bool // once only: the other side may be a machine that answers every text
	dutyTold bool
}

func (n *Notifier) postIsUp() bool {
	return slices.ContainsFunc(n.bell.County.Stations(), func(s api.StationInfo) bool { return s.Alive && n.bell.Trusted(s.ID) })
}

// postHas reports whether a desk can see an event that was made here. A post counts as up for a while after the link has gone.
func (n *Notifier) postHas(event alerts.Hash) bool {
	if n.bell.Self.Kind.Trusted() {
		return true
	}
	if !n.postIsUp() {
		return false
	}
	kept, _ := n.bell.Door.Kept(event)
	return kept.Recorded && !kept.TextsHereOnly
}

func (n *Notifier) postKnows(i *alerts.Incident) bool {
	return (!i.Log[0].Provisional || i.KnownRecorded) && n.postIsUp()
}

// cutOffWords is what a sender is told while no post can be reached.
func (n *Notifier) cutOffWords() string {
	words := "本站联系不上派出所，调度台可能还没收到。急事请拨110"
	if duty := n.numberOf(dutyNumber); duty != "" {
		words += "，或值班电话" + duty
	}
	return words + "。"
}

// track follows what was passed on until a post has it.
func (n *Notifier) track(s caller, way string, taken lifeline.Taken, askBack bool) {
	if taken.Event.IsZero() || s.number == "" {
		return
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	now := time.Now()
	t := &inTransit{Taken: taken, way: way, stranger: len(s.people) == 0, askBack: askBack, at: n.bell.Now(), due: now.Add(cutOffAfter)}
	if old := n.inTransit[s.number]; old != nil {
		t.Say, t.replied = cmp.Or(t.Say, old.Say), old.replied
		if !old.dutyTold {
			t.due, t.Alarm = old.due, t.Alarm && old.Alarm
		} else if again := old.due.Add(dutyAgainAfter); again.After(t.due) {
			t.due = again
		}
	}
	n.inTransit[s.number] = t
}

// followTransitLocked tells senders whether a desk has their texts, and the duty number whom to call back.
func (n *Notifier) followTransitLocked(now time.Time) {
	for _, number := range slices.Sorted(maps.Keys(n.inTransit)) {
		switch t := n.inTransit[number]; {
		case n.postHas(t.Event):
			delete(n.inTransit, number)
			if t.way == api.BySMS && t.Say != "" {
				n.textLocked(number, t.Say, forFollowUp)
			} else if t.askBack {
				n.askBackLocked(number, passedOn)
			}
		case now.Sub(t.due) >= notifyWithin:
			delete(n.inTransit, number)
		case !now.Before(t.due):
			n.tellSenderLocked(number, t)
			n.askToCallBackLocked(number, t)
		}
	}
}

func (n *Notifier) tellSenderLocked(number string, t *inTransit) {
	if t.replied || t.way != api.BySMS {
		return
	}
	t.replied = true
	use := forFollowUp
	if t.stranger {
		use = forSpare
	}
	n.textLocked(number, n.cutOffWords(), use)
}

// askToCallBackLocked gives the duty number a sender's number. It gets none of his words: nobody has checked them, and they could
// not be deleted there. All strangers are one source and all known people another, so that each leaves half of its kind's share
// to alarms.
func (n *Notifier) askToCallBackLocked(number string, t *inTransit) {
	duty, w := n.numberOf(dutyNumber), n.way(api.BySMS)
	if t.dutyTold || t.Alarm || duty == "" || duty == number {
		return
	}
	who, what, source := "本村登记的号码", "发来短信", quota.Source{Kind: quota.Lifelines, ID: "callers"}
	if t.stranger {
		who, source.Kind = "未登记的号码", quota.Phones
	}
	if t.way == api.ByCall {
		what = "打来电话"
	}
	text := "【蜂巢来话】" + n.stationName() + noPost + clock(t.at) + "，" + who + number + what + "。请回电。"
	if n.dutyIsLandline() {
		w, text = n.way(api.ByCall), dictated(text)
	}
	o := &owed{key: owedKey{ladderKey{Person: dutyNumber}, w.step(), number}, rank: unconfirmed, cost: cost{use: forPlace, incident: "callers", source: source}}
	if held := n.heldLocked(w, o.cost); held != "" && !n.isSendingLocked(o.key) {
		t.dutyTold = true
		n.cfg.Monitor.Dropped(w.kind(), held)
		return
	}
	o.To, o.Text = duty, text
	o.done = func(out outcome) { t.dutyTold = out.stopped == nil && !out.again() }
	n.oweLocked(w, o)
}

func (n *Notifier) stationName() string { return n.bell.County.Stations()[0].Name }

// tellDutyNumberLocked tells the police post of an alarm that was raised here and may not have reached it. The message names this
// station even for a discreet incident: the post has no other way to learn where. No budget holds it back, only a source's share.
func (n *Notifier) tellDutyNumberLocked(a *alarm, now time.Time) {
	if a.Station != n.bell.Self.Station || n.numberOf(dutyNumber) == "" || n.postKnows(a.Incident) {
		return
	}
	notice, details := n.bell.NoticeOf(a.Incident), n.dutyDetails(a.Incident)
	text := fmt.Sprintf("%s%s%s%s%s，%s报警。%s请派人处置。", notice.Mark, n.stationName(), noPost, notice.What, bell.Numbered(a.Incident), clock(a.ShownRaisedAt()), details)
	first := alerts.Summons{Wave: a.Waves[0].Number}
	latest := first
	if details != "" { // a kiosk asks for the number after the alarm has gone out, so new details are a new message
		latest.Event = sha256.Sum256([]byte(details))
	}
	if n.dutyIsLandline() {
		first = latest
	} else {
		n.tellLocked(n.way(api.BySMS), a, dutyNumber, latest, cutOffAfter, now, text)
	}
	if (urgent(a.Incident) || n.dutyIsLandline()) && !n.ladders[ladderKey{a.ID, dutyNumber}].awaitsRedial() {
		n.tellLocked(n.way(api.ByCall), a, dutyNumber, first, cutOffAfter, now, dictated(text))
	}
}

// dutyDetails returns whom to call back, and where it is. Of a discreet incident it returns neither: others may read the
// telephone, and a call may give the reporter away.
func (n *Notifier) dutyDetails(i *alerts.Incident) (details string) {
	if n.bell.County.Rules().Discreet(i) {
		return ""
	}
	if i.Caller != nil && i.Caller.Number != "" {
		details = "回电" + i.Caller.Number + "。"
	}
	if words := i.Raised.Place.Words; words != "" && words != n.stationName() {
		details += fmt.Sprintf("地点：%.*s。", alerts.MaxLifelineAddress, words)
	}
	return details
}
