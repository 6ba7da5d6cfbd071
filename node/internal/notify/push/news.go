package push

import (
	"sync"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/internal/notify/bell"
)

// news is what is the same for all subscribers who are told of one incident at one moment.
type news struct {
	now      time.Time
	revision string // bell.Revision
	wordings map[alerts.Summons]wording
	alarms   func() []*alerts.Incident // bell.OpenAlarms, which only an end needs
}

// wording is what a summons says to everybody who gets it.
type wording struct {
	title, text string
	laterTitle  string // of the messages that follow it
}

// newsLocked reads the clock under the lock, so that no message is dated before an earlier one: a new stream sorts them by time.
func (p *Pusher) newsLocked(i *alerts.Incident) *news {
	return &news{now: p.bell.Now(), revision: bell.Revision(i), wordings: map[alerts.Summons]wording{}, alarms: sync.OnceValue(p.bell.OpenAlarms)}
}

func (p *Pusher) wordingOf(i *alerts.Incident, n *news, summons alerts.Summons) wording {
	w, known := n.wordings[summons]
	if !known {
		notice := p.bell.NoticeOf(i)
		own := notice.For(summons)
		w = wording{title: own.Title(), text: own.Advice + "请按下面的按钮答复。" + bell.Numbered(i), laterTitle: notice.Title()}
		n.wordings[summons] = w
	}
	return w
}
