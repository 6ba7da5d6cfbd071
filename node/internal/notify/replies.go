package notify

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/bell"
	"hivemesh/node/notifiers"
	"hivemesh/node/notifiers/modem"
	"hivemesh/node/sheet"
)

// Each ladder of one telephone has a code. "1" and "2" count while one incident is open for it, the code before them always:
// "21" goes to the incident with code 2. A bare digit that could mean two incidents is asked back.

const (
	replyKey = "reply"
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

// readReply returns the code, 0 if there is none, and whether the writer is going.
func readReply(text string) (code int, going, ok bool) {
	text = strings.Map(func(r rune) rune {
		switch {
		case r >= '０' && r <= '９':
			return r - '０' + '0'
		case unicode.IsSpace(r), unicode.IsPunct(r):
			return -1
		}
		return r
	}, text)
	text = strings.TrimPrefix(text, "回")
	words := strings.TrimLeft(text, "0123456789")
	digits := strings.TrimSuffix(text, words)
	said, known := map[string]byte{"我去": '1', "去": '1', "去不了": '2', "我去不了": '2', "不去": '2'}[words]
	if digits == "" {
		return 0, said == '1', known
	}
	last := digits[len(digits)-1]
	if len(digits) > 3 || last != '1' && last != '2' || words != "" && said != last {
		return 0, false, false
	}
	for _, d := range digits[:len(digits)-1] {
		code = code*10 + int(d-'0')
	}
	return code, last == '1', true
}

// onText takes a text to the station's number.
func (n *Notifier) onText(ctx context.Context, t modem.Text) error {
	n.mu.Lock()
	texted := len(n.laddersOf(sheet.PlainPhone(t.From))) > 0
	n.mu.Unlock()
	if !texted {
		if reply := n.cfg.OnText(ctx, t.From, t.Body); reply != "" {
			_ = n.way(api.BySMS).queue.Put(notifiers.Message{To: t.From, Text: reply}) // if the queue is full, she is rung back all the same
		}
		return nil
	}
	l, going := n.meantBy(t)
	if l == nil {
		return nil
	}
	reply, err := n.answer(ctx, l.ladderKey, going, api.BySMS)
	if err != nil {
		return err // the text stays on the SIM card
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	if reply != "" {
		n.replyLocked(l, l.Title+"："+reply)
	}
	return nil
}

// meantBy returns the ladder that a text answers. If that is in doubt it asks back and returns nil.
func (n *Notifier) meantBy(t modem.Text) (_ *ladder, going bool) {
	n.mu.Lock()
	defer n.mu.Unlock()
	number := sheet.PlainPhone(t.From)
	all, open := n.laddersOf(number), n.openFor(number, nil)
	code, going, ok := readReply(t.Body)
	switch k := slices.IndexFunc(all, func(l *ladder) bool { return l.Code == code }); {
	case len(all) == 0 || number == "":
		return nil, false
	case ok && k >= 0:
		return all[k], going
	case len(open) == 0 && ok:
		return all[len(all)-1], going
	case len(open) == 0:
		return nil, false
	case ok && code == 0 && len(open) == 1 && (!t.Stored || len(all) == 1): // an old text may have meant one that has ended
		return open[0], going
	}
	question := "您的回复还没有记下。"
	for _, l := range open {
		question += fmt.Sprintf("%s：回%d1我去，回%d2去不了。", l.Title, l.Code, l.Code)
	}
	n.replyLocked(open[len(open)-1], question)
	return nil, false
}

// answer records an answer, and returns what to tell the person. An error means that it may be tried again.
func (n *Notifier) answer(ctx context.Context, k ladderKey, going bool, way string) (reply string, err error) {
	i, known := n.bell.View.Shown(k.Incident)
	if !known {
		return "", nil
	}
	who := n.bell.Listener(k.Person)
	who.At = n.cfg.Presence.Whereabouts().Of(k.Person)
	n.mu.Lock()
	ending := bell.Done
	if l := n.ladders[k]; l != nil {
		ending = n.endingFor(i, l, who.At)
	}
	n.mu.Unlock()
	if ending == bell.Done || ending != "" && !going {
		return "", nil
	} else if ending != "" {
		return n.bell.EndingWords(ending, i, k.Person), nil
	}
	var denied *alerts.Denied
	var refused *api.Refusal
	switch err := n.bell.Answer(ctx, who, i, going, way); {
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

func (n *Notifier) replyLocked(l *ladder, text string) {
	w := n.way(api.BySMS)
	if l.Replies < maxReplies && w.queue.Put(notifiers.Message{To: n.addressOf(l.Person, w), Person: string(l.Person), Incident: string(l.Incident), Text: text, Key: replyKey}) == nil {
		l.Replies++
		n.budget.spend(w.name)
	}
}

// onKey takes the key that somebody pressed during a call. Who is going is rung again at the end.
func (n *Notifier) onKey(ctx context.Context, k ladderKey, going bool) {
	if isPlace(k.Person) {
		return
	}
	n.mu.Lock()
	if l := n.ladders[k]; l != nil {
		l.step(api.ByCall).OwesEnd = going
	}
	n.mu.Unlock()
	_, _ = n.answer(ctx, k, going, api.ByCall) // a failure is logged, and he can still reply to the text
}

// onCall takes a call to the station's number. Somebody who returns the station's own call raises nothing.
func (n *Notifier) onCall(ctx context.Context, from string) string {
	number, returned := sheet.PlainPhone(from), false
	n.mu.Lock()
	for _, l := range n.ladders {
		returned = returned || number != "" && time.Since(l.CalledAt) < returnedWithin && n.numberOf(l.Person) == number
	}
	n.mu.Unlock()
	if returned {
		return callReturned
	}
	return n.cfg.OnCall(ctx, from)
}
