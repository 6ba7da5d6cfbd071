package notify

import (
	"context"
	"errors"
	"slices"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/notify/bell"
)

// Each ladder of one telephone has a code. "1" and "2" count while one incident is open for it, the code before them always:
// "21" goes to the incident with code 2. A bare digit that could mean two incidents is asked back.

const (
	replyKey = "reply"
	// These three begin the station's question to a text that it has not taken for the answer to an alarm.
	notRecorded    = "您的回复还没有记下。"
	passedOn       = "短信已转给调度台。"
	tookForWarning = "已记为对预警的答复。"

	answerRefused = "您的回复没有记下，" + openPage
	// maxReplies limits the station's replies for one ladder: the other side may be a machine that answers every text.
	maxReplies = 4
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

// answerSummons takes a text that says whether its writer is going, or asks back which alarm he means. taken is false if the
// answer was refused.
func (n *Notifier) answerSummons(ctx context.Context, number string, r reply, stored bool) (taken bool, _ error) {
	l := n.meantBy(number, r.code, stored)
	if l == nil {
		n.askBack(number, notRecorded)
		return true, nil
	}
	reply, err := n.answer(ctx, l.ladderKey, max(r.digit, r.goes) == yes, api.BySMS)
	if err != nil {
		return false, err
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	text := l.Title + "：" + reply
	i, known := n.bell.View.Shown(l.Incident)
	if cutOff := known && !n.bell.Self.Kind.Trusted() && !n.postKnows(i); cutOff && reply == bell.Going {
		text += bell.Numbered(i) + n.cutOffWords() // the duty telephone knows it by that number
	}
	if reply != "" {
		n.replyLocked(l, text)
	}
	return reply != answerRefused, nil
}

// meantBy returns the ladder that an answer means; nil: that is in doubt. stored says that the text has waited on the SIM card.
func (n *Notifier) meantBy(number string, code int, stored bool) *ladder {
	n.mu.Lock()
	defer n.mu.Unlock()
	all, open := n.laddersOf(number), n.openFor(number, nil)
	switch k := slices.IndexFunc(all, func(l *ladder) bool { return l.Code == code }); {
	case len(all) == 0:
		return nil
	case k >= 0:
		return all[k]
	case len(open) == 0:
		return all[len(all)-1]
	case code == 0 && len(open) == 1 && (!stored || len(all) == 1): // an old text may have meant one that has ended
		return open[0]
	}
	return nil
}

// askBack tells somebody who is summoned what became of his text, and how to answer.
func (n *Notifier) askBack(number, text string) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.askBackLocked(number, text)
}

func (n *Notifier) askBackLocked(number, text string) {
	open := n.openFor(number, nil)
	if number == "" || len(open) == 0 {
		return
	}
	for _, l := range open {
		if i, known := n.bell.View.Shown(l.Incident); known {
			text += l.Title + "：" + howToAnswer(l.Code, i)
		}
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
		return answerRefused, nil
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
