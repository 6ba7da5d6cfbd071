package notify

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/notify/bell"
	"hivemesh/node/internal/notify/lifeline"
	"hivemesh/node/notifiers/modem"
	"hivemesh/node/sheet"
	"hivemesh/node/textfile"
)

// Each ladder of one telephone has a code. "1" and "2" count while one incident is open for it, the code before them always:
// "21" goes to the incident with code 2. A bare digit that could mean two incidents is asked back.

const (
	replyKey = "reply"
	// notRecorded and passedOn begin the station's question to a text that it cannot take for an answer.
	notRecorded = "您的回复还没有记下。"
	passedOn    = "短信已转给调度台。"
	// maxReplies limits the station's replies for one ladder: the other side may be a machine that answers every text.
	maxReplies = 4
	// returnedWithin is how long after the station's own call a ring from that number is taken to return it.
	returnedWithin = 15 * time.Minute
)

// laddersOf returns the ladders by which a number was texted or called, by code.
func (n *Notifier) laddersOf(number string) (out []*ladder) {
	for _, l := range n.sortedLaddersLocked() {
		if l.Code > 0 && n.numberOf(l.Person) == number {
			out = append(out, l)
		}
	}
	slices.SortStableFunc(out, func(a, b *ladder) int { return a.Code - b.Code })
	return out
}

// giveCodeLocked gives a ladder a code that no other of its number has, also none that has just ended.
func (n *Notifier) giveCodeLocked(l *ladder) {
	if l.Code > 0 {
		return
	}
	code := 1
	for _, other := range n.laddersOf(n.numberOf(l.Person)) {
		if other.Code == code {
			code++
		}
	}
	l.Code = code
}

// openFor returns what a bare digit from a number may mean: incidents that are open, or whose end has not been sent yet. Merged
// ones count once. also is counted as open, and may be nil.
func (n *Notifier) openFor(number string, also *ladder) (out []*ladder) {
	seen := map[alerts.IncidentID]bool{}
	for _, l := range n.laddersOf(number) {
		i, known := n.bell.View.Shown(l.Incident)
		if !known || l != also && !l.step(api.BySMS).OwesEnd {
			continue
		}
		if target := i.MergeTarget(n.bell.View.Shown).ID; !seen[target] {
			seen[target], out = true, append(out, l)
		}
	}
	return out
}

// onText takes a text to the station's number. After an error the text stays on the SIM card.
func (n *Notifier) onText(ctx context.Context, t modem.Text) error {
	if n.operator.Take(t.From, t.Body) {
		return nil
	}
	if taken, err := n.onWarningText(ctx, t.From, t.Body); taken || err != nil {
		return err
	}
	number := sheet.PlainPhone(t.From)
	latest := n.latestSummons(number)
	_, _, answers := readReply(t.Body)
	switch {
	case answers && latest != ladderKey{}:
		return n.onAnswer(ctx, t)
	case isPlainReply(t.Body):
		n.cfg.Monitor.Dropped(api.BySMS, "plain_reply")
		n.askBack(number, notRecorded)
		return nil
	}
	reply, err := n.cfg.OnText(ctx, lifeline.Text{Number: t.From, Words: textfile.Clean(t.Body), Stray: answers, About: latest.Incident, Person: latest.Person})
	switch {
	case err != nil:
		return err
	case reply == "":
		n.askBack(number, passedOn)
	default:
		n.mu.Lock()
		defer n.mu.Unlock()
		n.textLocked(t.From, reply)
	}
	return nil
}

// latestSummons returns the ladder by which a number was texted last, or the zero key.
func (n *Notifier) latestSummons(number string) (latest ladderKey) {
	n.mu.Lock()
	defer n.mu.Unlock()
	var at time.Time
	for _, l := range n.laddersOf(number) {
		if sent := l.step(api.BySMS).At; number != "" && !sent.Before(at) {
			latest, at = l.ladderKey, sent
		}
	}
	return latest
}

// onAnswer takes a text that says whether its writer is going.
func (n *Notifier) onAnswer(ctx context.Context, t modem.Text) error {
	l, going := n.meantBy(t)
	if l == nil {
		n.askBack(sheet.PlainPhone(t.From), notRecorded)
		return nil
	}
	reply, err := n.answer(ctx, l.ladderKey, going, api.BySMS)
	if err != nil {
		return err
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	if reply != "" {
		n.replyLocked(l, l.Title+"："+reply)
	}
	return nil
}

// meantBy returns the ladder that an answer means; nil: that is in doubt.
func (n *Notifier) meantBy(t modem.Text) (_ *ladder, going bool) {
	n.mu.Lock()
	defer n.mu.Unlock()
	number := sheet.PlainPhone(t.From)
	all, open := n.laddersOf(number), n.openFor(number, nil)
	code, going, _ := readReply(t.Body)
	switch k := slices.IndexFunc(all, func(l *ladder) bool { return l.Code == code }); {
	case len(all) == 0:
		return nil, false
	case k >= 0:
		return all[k], going
	case len(open) == 0:
		return all[len(all)-1], going
	case code == 0 && len(open) == 1 && (!t.Stored || len(all) == 1): // an old text may have meant one that has ended
		return open[0], going
	}
	return nil, false
}

// askBack tells somebody who is summoned what became of his text, and how to answer.
func (n *Notifier) askBack(number, text string) {
	n.mu.Lock()
	defer n.mu.Unlock()
	open := n.openFor(number, nil)
	if number == "" || len(open) == 0 {
		return
	}
	for _, l := range open {
		text += fmt.Sprintf("%s：回%d1我去，回%d2去不了。", l.Title, l.Code, l.Code)
	}
	n.replyLocked(open[len(open)-1], text)
}

// answer records an answer, and returns what to tell the person. An error means that it may be tried again.
func (n *Notifier) answer(ctx context.Context, k ladderKey, going bool, way string) (reply string, err error) {
	i, known := n.bell.View.Shown(k.Incident)
	if !known {
		return "", nil
	}
	at := n.cfg.Presence.Whereabouts()
	who := at.Locate(n.bell.Listener(k.Person))
	n.mu.Lock()
	ending, key := bell.Done, ""
	if l := n.ladders[k]; l != nil {
		ending = n.endingFor(i, l, at)
		if st := l.step(way); st.Sent || way == api.ByCall { // a text that still waits is not what he answers
			key = st.Summons
		}
	}
	n.mu.Unlock()
	if ending == bell.Done || ending != "" && !going {
		return "", nil
	} else if ending != "" {
		return n.bell.EndingWords(ending, i, k.Person, n.bell.OpenAlarms()), nil
	}
	var denied *alerts.Denied
	var refused *api.Refusal
	switch err := n.bell.Answer(ctx, who, i, going, way, key); {
	case errors.Is(err, bell.ErrTooOften), errors.As(err, &denied), errors.As(err, &refused):
		return "您的回复没有记下，" + openPage, nil
	case err != nil:
		n.log.Warn("answer by telephone not kept", zap.String("incident", string(k.Incident)), zap.Error(err))
		return "", err
	case going:
		return bell.Going, nil
	}
	return "", nil
}

// onKey takes the key that somebody pressed during a call, and returns what to tell him. Who is going is rung again at the end.
func (n *Notifier) onKey(ctx context.Context, k ladderKey, going bool) (reply string) {
	if isPlace(k.Person) {
		return ""
	}
	n.mu.Lock()
	if l := n.ladders[k]; l != nil {
		l.step(api.ByCall).OwesEnd = going
	}
	n.mu.Unlock()
	reply, _ = n.answer(ctx, k, going, api.ByCall) // a failure is logged, and he can still reply to the text
	return reply
}

// onCall takes a call to the station's number. Somebody who returns the station's own call hears what that was about.
func (n *Notifier) onCall(ctx context.Context, from string) string {
	returned := n.returnsCall(from)
	say := n.cfg.OnCall(ctx, from, returned)
	if say == "" && returned {
		return callReturned
	}
	return say
}

func (n *Notifier) returnsCall(from string) bool {
	if len(n.warnedAt(from)) > 0 {
		return true
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	return slices.ContainsFunc(n.calledLocked(from), func(l *ladder) bool { return time.Since(l.CalledAt) < returnedWithin })
}

// calledLocked returns the ladders by which the station has called a caller.
func (n *Notifier) calledLocked(from string) []*ladder {
	number := sheet.PlainPhone(from)
	return slices.DeleteFunc(n.sortedLaddersLocked(), func(l *ladder) bool {
		return number == "" || l.CalledAt.IsZero() || n.numberOf(l.Person) != number
	})
}
