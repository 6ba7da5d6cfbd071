package notify

import (
	"cmp"
	"context"
	"errors"
	"regexp"
	"slices"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/notify/phrases"
	"hivemesh/node/internal/notify/sipline"
	"hivemesh/node/internal/notify/warning"
	"hivemesh/node/sheet"
)

func (n *Notifier) warnedAt(from string) []warning.Try {
	number := sheet.PlainPhone(from)
	return n.cfg.Warnings.TriedAt(func(who alerts.PersonID) bool { return number != "" && n.numberOf(who) == number })
}

var (
	// A text with more words than these is an answer, and may be news too.
	onlyAnswers = regexp.MustCompile(`^(已?收到了?)?([我人]?不在(村[里子上]?|家)?)?$`)
	saysAway    = regexp.MustCompile(`^(已?收到了?)?[我人]?(不在家?$|不在村)`)
	saysGotIt   = regexp.MustCompile(`^(好的?)?[我已]?收到`)
	// These are an alarm's answers too.
	saysYes = regexp.MustCompile(`(?i)^回?(1|好的?|知道了?|明白了?|ok)$`)
	saysNo  = regexp.MustCompile(`^回?2$`)
)

// onWarningText takes a text for the answer to the warnings that its writer was sent. It reports whether the text is nothing else.
func (n *Notifier) onWarningText(ctx context.Context, from, body string) (taken bool, err error) {
	number, words := sheet.PlainPhone(from), bare(body)
	n.mu.Lock()
	noAlarm := len(n.openFor(number, nil)) == 0
	n.mu.Unlock()
	away := saysAway.MatchString(words) || noAlarm && saysNo.MatchString(words)
	here := saysGotIt.MatchString(words) || noAlarm && saysYes.MatchString(words)
	if !away && !here {
		return false, nil
	}
	tried := n.warnedAt(from)
	for _, t := range tried {
		var refused *api.Problem
		if err := n.answerWarning(ctx, t, !away, api.BySMS); err != nil && !errors.As(err, &refused) {
			return false, err
		}
	}
	return len(tried) > 0 && (isPlainReply(body) || onlyAnswers.MatchString(words)), nil
}

// onLineCall takes a call to the line as onCall does. Somebody whom the station has called hears his message, and can answer it.
func (n *Notifier) onLineCall(ctx context.Context, from string) (s sipline.Speech) {
	forHelp := n.cfg.OnCall(ctx, from, n.returnsCall(from) || n.lineTester.JustCalled(from)) != ""
	if k, wave := n.calledAbout(from); k != (ladderKey{}) {
		s = n.speechFor(k, wave)
	}
	if tried := n.warnedAt(from); len(tried) > 0 && s.OnKey == nil { // an open alarm goes first
		s = n.warningSpeech(tried[0])
	}
	if forHelp {
		s.Say = slices.Concat(n.cfg.Voice.SayWord(phrases.HelpHeard), s.Say)
	}
	return s
}

// calledAbout returns the ladder that a caller most likely means, or the zero key: an open one before one that is over, one that he
// has not answered before the others, and then the latest.
func (n *Notifier) calledAbout(from string) (_ ladderKey, wave int) {
	n.mu.Lock()
	defer n.mu.Unlock()
	called := slices.DeleteFunc(n.calledLocked(from), func(l *ladder) bool { return isPlace(l.Person) })
	if len(called) == 0 {
		return ladderKey{}, 0
	}
	unanswered := func(l *ladder) bool {
		i, known := n.bell.View.Shown(l.Incident)
		return known && i.MergeTarget(n.bell.View.Shown).Answers[l.Person].Event.IsZero()
	}
	l := slices.MinFunc(called, func(a, b *ladder) int {
		return cmp.Or(trueFirst(a.OverAt.IsZero(), b.OverAt.IsZero()), trueFirst(unanswered(a), unanswered(b)), b.CalledAt.Compare(a.CalledAt))
	})
	return l.ladderKey, l.step(api.ByCall).wave
}
