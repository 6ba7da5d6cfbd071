package notify

import (
	"context"
	"errors"
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/notify/sipline"
)

// redialAfter is how long the line leaves a call to the modem before it tries again.
const redialAfter = 15 * time.Second

// callByModem rings a person, and takes the key that he presses as his answer.
func (n *Notifier) callByModem(ctx context.Context, s *sending) (sipline.State, error) {
	defer n.tester.GiveWay()()
	out, err := n.modem.Call(ctx, s.To, s.Text)
	switch {
	case out.Key != 0 && s.onKey != nil:
		s.onKey(out.Key == '1')
		return sipline.KeyPressed, nil
	case out.PickedUp:
		return sipline.HeardOut, nil
	}
	return sipline.NoAnswer, fromModem(err)
}

var errSpeechless = errors.New("the recordings cannot be read")

func (n *Notifier) callByLine(ctx context.Context, s *sending) (sipline.State, error) {
	defer n.lineTester.GiveWay()()
	if s.after != nil {
		<-s.after
	}
	speech := s.speech(ctx)
	close(s.dialled)
	if len(speech.Say) == 0 {
		return sipline.NoAnswer, errSpeechless
	}
	note := func(fact *bool) {
		n.mu.Lock()
		defer n.mu.Unlock()
		*fact = true
	}
	onState, onKey := speech.OnState, speech.OnKey
	speech.OnState = func(state sipline.State) {
		if state == sipline.PickedUp {
			note(&s.pickedUp)
		}
		if onState != nil {
			onState(state)
		}
	}
	if onKey != nil {
		speech.OnKey = func(one bool) []int16 {
			note(&s.answered)
			return onKey(one)
		}
	}
	return n.line.Call(ctx, s.To, speech)
}

// whyStopLocked returns why a call with a summons should end, or nil. title is the incident's when the call began.
func (n *Notifier) whyStopLocked(l *ladder, number, title string) error {
	i, known := n.bell.View.Shown(l.Incident)
	if !known || !l.OverAt.IsZero() || n.numberOf(l.Person) != number {
		return errOver
	}
	if n.bell.NoticeOf(i).Title() != title { // corrected or sealed
		return errGaveWay
	}
	a := n.alarms[i.MergeTarget(n.bell.View.Shown).ID]
	if a == nil {
		return nil
	}
	switch k := slices.IndexFunc(a.summoned, func(s summoned) bool { return s.who.Person == l.Person }); {
	case k < 0 && !a.Answers[l.Person].Event.IsZero():
		return errOver
	case k >= 0 && !a.summoned[k].wanted:
		return errEnough
	}
	return nil
}

// callSteps are the states of a call as the desk reads them. One that was only picked up has no word, as with a modem.
var callSteps = map[sipline.State]string{
	sipline.Ringing: api.BellRinging, sipline.Busy: api.BellBusy, sipline.NoAnswer: api.BellNoAnswer,
	sipline.WrongNumber: api.BellWrongNumber, sipline.HeardOut: api.BellHeardOut, sipline.KeyPressed: api.BellKeyPressed,
}

// lastStep returns what the desk reads of a call by the line that has ended.
func lastStep(out outcome) string {
	switch {
	case out.failed != nil:
		return api.BellFailed
	case out.stopped != nil && (out.state == sipline.NoAnswer || out.state == sipline.PickedUp):
		return api.BellStopped
	case out.state == sipline.PickedUp:
		return api.BellHungUp
	}
	return callSteps[out.state]
}

func (n *Notifier) reportCall(k ladderKey, wave int, step string) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.reportCallLocked(k, wave, step)
}

func (n *Notifier) reportCallLocked(k ladderKey, wave int, step string) {
	if wave == 0 || n.ladders[k] == nil {
		return
	}
	st := n.ladders[k].step(api.ByCall)
	row := api.DeliveryUpdate{Person: k.Person, Wave: wave, Rung: alerts.DeliveryUnreachable, At: time.Now(), Notifier: api.ByCall, Reason: step}
	switch step {
	case "", api.BellHungUp, api.BellHeardOut, api.BellKeyPressed:
		st.pickedUpIn = wave
	}
	if st.pickedUpIn == wave { // a row never goes back, so what follows a pick-up must keep its state
		row.Rung = alerts.DeliverySent
	}
	n.cfg.Presence.ReportDelivery(k.Incident, []api.DeliveryUpdate{row})
}
