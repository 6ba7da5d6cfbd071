package notify

import (
	"context"
	"errors"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/notify/bell"
	"hivemesh/node/internal/notify/phrases"
	"hivemesh/node/internal/notify/sipline"
)

// Voice is what the line needs of a phrases.Library.
type Voice interface {
	CanSay(phrases.Call) bool
	Say(phrases.Call) []int16
	SayWord(phrases.Word) []int16
	LacksForCalls() error
	CanSayWarning(phrases.Warning) bool
	SayWarning(phrases.Warning) (sound []int16, orderEnd int, afterKey []int16)
	ForWarning(phrases.Warning) [][]byte
}

// wordsFor returns what the line tells a ladder's person: as much as bell.NoticeOf, and then the keys or the ending.
func (n *Notifier) wordsFor(i *alerts.Incident, l *ladder, ending bell.Ending) phrases.Call {
	c := phrases.Call{Drill: i.Raised.Drill, Then: phrases.End}
	switch ending {
	case "":
		c.Then, c.Support = phrases.Keys, l.step(api.ByCall).Support && !n.bell.SupportOver(i)
	case bell.SaidFine:
		c.Then = phrases.SaidFine
	}
	rules := n.bell.County.Rules()
	discreet := rules.Discreet(i) || rules.Discreet(i.MergeTarget(n.bell.View.Shown))
	if !discreet && (ending == "" || l.Title == n.bell.NoticeOf(i).Title()) {
		c.Category, c.Place = i.Raised.Category, i.Raised.Place
	}
	return c
}

// wordsNow is wordsFor at this moment. An incident that is gone has ended.
func (n *Notifier) wordsNow(k ladderKey) phrases.Call {
	at := n.cfg.Presence.Whereabouts()
	n.mu.Lock()
	defer n.mu.Unlock()
	i, known := n.bell.View.Shown(k.Incident)
	if l := n.ladders[k]; known && l != nil {
		return n.wordsFor(i, l, n.endingFor(i, l, at))
	}
	return phrases.Call{Then: phrases.End}
}

// endingNow returns the recording of why it is over for a person, or nil while it is not.
func (n *Notifier) endingNow(k ladderKey) []int16 {
	if then := n.wordsNow(k).Then; then != phrases.Keys {
		return n.cfg.Voice.SayWord(then)
	}
	return nil
}

// speechFor returns the message of a ladder, which takes a key unless it is over.
func (n *Notifier) speechFor(k ladderKey, wave int) sipline.Speech {
	words := n.wordsNow(k)
	s := sipline.Speech{Say: n.cfg.Voice.Say(words)}
	if words.Then != phrases.Keys {
		return s
	}
	s.OnKey = func(going bool) []int16 {
		n.reportCall(k, wave, api.BellKeyPressed)
		if n.onKey(n.ctx, k, going) == bell.Going {
			return n.cfg.Voice.SayWord(phrases.Noted)
		}
		return n.endingNow(k)
	}
	return s
}

// speechOf returns what a call says. Somebody who is listening when he is no longer needed is told so: he may be about to set off.
func (n *Notifier) speechOf(ctx context.Context, k ladderKey, wave int) sipline.Speech {
	s := n.speechFor(k, wave)
	s.OnState = func(state sipline.State) { n.reportCall(k, wave, callSteps[state]) }
	s.OnStop = func() []int16 {
		if errors.Is(context.Cause(ctx), errEnough) {
			return n.cfg.Voice.SayWord(phrases.End)
		}
		return n.endingNow(k)
	}
	return s
}
