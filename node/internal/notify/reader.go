package notify

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"sync/atomic"
	"time"

	"hivemesh/cluster/media"
	"hivemesh/node/api"
	"hivemesh/node/internal/notify/lifeline"
	"hivemesh/node/internal/notify/phrases"
	"hivemesh/node/internal/notify/sipline"
	"hivemesh/node/internal/notify/warning"
	"hivemesh/node/notifiers/modem"
	"hivemesh/node/textfile"
)

// Every text and call is read in three steps: who is this and what was he asked (callerAt), is it the answer, and if it is
// anything else, which desk gets it (passOn). Of what a known person says, only thanks for the station's own message are dropped.

const (
	// returnedWithin is how long after the station's own call a ring from that number is taken to return it.
	returnedWithin = 15 * time.Minute
	// keyWithin is how long a ring that returns a question is kept from the desk, while its caller listens.
	keyWithin = 45 * time.Second
)

// onText takes a text to the station's number. After an error the text stays on the SIM card.
func (n *Notifier) onText(ctx context.Context, t modem.Text) error {
	if n.operator.Take(t.From, t.Body) {
		return nil
	}
	s := n.callerAt(t.From)
	r, meant := readReply(t.Body, s.names()...), s.meantBy(t.Body)
	var taken bool
	var err error
	switch toWarning := s.toWarning(r, meant); {
	case toWarning != unsaid:
		taken, err = n.answerWarnings(ctx, s, meant, r, toWarning == yes)
		r.more = r.more || r.goes == no // a warning has not asked that
	case s.answersSummons(r):
		taken, err = n.answerSummons(ctx, s.number, r, t.Stored)
	case s.saysNothing(r):
		n.cfg.Monitor.Dropped(api.BySMS, "plain_reply")
		n.askBack(s.number, notRecorded)
		return nil
	}
	if err != nil || taken && !r.more {
		return err
	}
	passed, err := n.passOn(ctx, s, api.BySMS, textfile.Clean(t.Body))
	n.track(s, api.BySMS, passed, err == nil && !taken)
	return err
}

// answerWarnings records an answer by text. taken is false if a warning has refused it.
func (n *Notifier) answerWarnings(ctx context.Context, s caller, meant []warning.Question, r reply, here bool) (taken bool, _ error) {
	taken = true
	for _, q := range meant {
		var refused *api.Problem
		if err := n.answerWarning(ctx, q.Try, here, api.BySMS); errors.As(err, &refused) {
			taken = false
		} else if err != nil {
			return false, err
		}
	}
	if taken && max(r.digit, r.goes) != unsaid { // he may have meant an alarm
		n.askBack(s.number, tookForWarning)
	}
	return taken, nil
}

// onCall takes a call to the modem, which takes no key from a caller. It returns what to say.
func (n *Notifier) onCall(ctx context.Context, from string) string {
	s := n.callerAt(from)
	say := n.passOnRing(ctx, s)
	returned := say == "" && (s.justCalled || len(s.warned) > 0)
	switch cutOff := !n.postIsUp(); {
	case returned && cutOff:
		return callReturned + dictated(n.cutOffWords())
	case returned:
		return callReturned
	case say != "" && cutOff:
		return dictated(n.cutOffWords())
	}
	return say
}

// onLineCall takes a call to the line; ctx ends with the call. Somebody whom the station has asked hears the question again.
// If he owes the answer and gives it, the desk is spared his call.
func (n *Notifier) onLineCall(ctx context.Context, from string) (speech sipline.Speech) {
	s := n.callerAt(from)
	if s.called != (ladderKey{}) {
		speech = n.speechFor(s.called, s.calledWave)
	}
	awaited := s.awaited && speech.OnKey != nil
	if len(s.warned) > 0 && !awaited && (speech.OnKey == nil || s.warned[0].Awaited) {
		speech, awaited = n.warningSpeech(s.warned[0].Try), s.warned[0].Awaited
	}
	switch {
	case n.lineTester.JustCalled(from) && !slices.ContainsFunc(s.people, isLifeline):
		n.cfg.Monitor.Dropped(api.ByCall, "returned")
	case awaited:
		var answered atomic.Bool
		onKey, order := speech.OnKey, time.Duration(speech.Whole)*time.Second/media.VoiceRate
		speech.OnKey = func(one bool) []int16 {
			answered.Store(true)
			return onKey(one)
		}
		n.running.Go(func() {
			select {
			case <-ctx.Done():
			case <-n.ctx.Done():
			case <-time.After(order + keyWithin):
			}
			if !answered.Load() {
				ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), keyWithin)
				defer cancel()
				n.passOnRing(ctx, s)
			}
		})
	case n.passOnRing(ctx, s) != "":
		heard := n.cfg.Voice.SayWord(phrases.HelpHeard)
		speech.Say, speech.Whole = slices.Concat(heard, speech.Say), len(heard)+speech.Whole
	}
	return speech
}

// passOnRing is passOn for a call, which cannot be offered again.
func (n *Notifier) passOnRing(ctx context.Context, s caller) (say string) {
	passed, err := n.passOn(ctx, s, api.ByCall, "")
	if err != nil {
		n.cfg.Monitor.Dropped(api.ByCall, "failed")
	}
	n.track(s, api.ByCall, lifeline.Taken{Event: passed.Event, Alarm: passed.Alarm}, false)
	return passed.Say
}

// passOn brings a call or words to a desk: as a lifeline's call for help, else on the row of the sender's village in an open
// warning, else as a missed call.
func (n *Notifier) passOn(ctx context.Context, s caller, way, words string) (passed lifeline.Taken, _ error) {
	forHelp := slices.ContainsFunc(s.people, isLifeline)
	onRows := len(s.people) > 0 && !forHelp && !s.sealed
	if onRows {
		for _, c := range s.people {
			passed.Event = n.cfg.Warnings.KeepWords(ctx, c.ID, way, words)
			onRows = onRows && !passed.Event.IsZero()
		}
	}
	if onRows {
		return passed, nil
	}
	returned := way == api.ByCall && s.justCalled
	nothingOpen := len(s.warned) == 0 && (s.calledOver || s.called == ladderKey{}) // the duty telephone is asked nothing
	if returned && nothingOpen && !forHelp {
		n.cfg.Monitor.Dropped(way, "returned")
		return passed, nil
	}
	m := lifeline.Message{Way: way, Number: s.number, Words: words, People: s.people}
	if len(s.people) > 0 && !s.sealed {
		m.Home = n.cfg.Warnings.HomeOf(s.people[0].ID)
	}
	switch about := cmp.Or(s.texted, s.called); {
	case returned:
		m.About = s.called.Incident
	case way == api.BySMS && (s.sealed || len(s.warned) == 0 || s.summoned && !s.lastAsked(s.warned)):
		m.About, m.Person = about.Incident, about.Person
	}
	return n.cfg.PassOn(ctx, m)
}
