package warning

import (
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/internal/notify/phrases"
)

// rollBefore returns the roll as it stood before a version. However late a cut-off box took them, it has the answers to the earlier
// words, and the numbers of a village that this version took out.
func (r *Room) rollBefore(now roll, next *alerts.Event) roll {
	follows := func(e *alerts.Event) bool {
		if set := setOf(e); set != nil {
			return set.Version >= setOf(next).Version
		}
		if a, ok := e.Body.(*alerts.WarningAnswered); ok && a.Answer != sentToDoor && a.Version < setOf(next).Asked {
			return now.isVoid(e)
		}
		n, counts := e.Body.(*alerts.WarningCounted)
		return now.isVoid(e) || e.At.After(next.At) && !(counts && now.left[n.Village] == next)
	}
	recorded := slices.DeleteFunc(slices.Clone(now.events.recorded), func(l *alerts.Line) bool { return follows(&l.Event) })
	return newRoll(fold(&events{recorded, slices.DeleteFunc(slices.Clone(now.events.pending), follows)}, r.mayTry), now.plan)
}

// onlyIn returns the villages of somebody's area that version a has and b lacks.
func (p *plan) onlyIn(who alerts.Subject, a, b *alerts.WarningSet) (out []entry) {
	for _, id := range a.Terms.Villages {
		if !slices.Contains(b.Terms.Villages, id) {
			out = append(out, entry{village: p.village(id), id: id})
		}
	}
	return inAreaOf(who, out)
}

// changes says who sent, changed and ended a warning, and when.
func (r *Room) changes(who alerts.Subject, one roll) (out []alerts.Text) {
	old := new(alerts.WarningSet)
	for k, e := range one.won {
		note := func(happened bool, zh, en string, args ...any) {
			if happened {
				out = append(out, alerts.Textf("%s %s：%s", "%s %s: %s", minute(e.At), r.nameOf(e.Actor), alerts.Textf(zh, en, args...)))
			}
		}
		set, t := setOf(e), setOf(e).Terms
		hazard, level := phrases.WarningWord(t.Hazard).Name(), phrases.WarningWord(t.Level).Name()
		added, gone := names(one.plan.onlyIn(who, set, old)), names(one.plan.onlyIn(who, old, set))
		note(k == 0, "转发%s%s“%s”", "passed on %s, %s: “%s”", hazard, level, t.Advice)
		note(k > 0 && !sameWords(t, old.Terms), "改为%s%s“%s”", "changed it to %s, %s: “%s”", hazard, level, t.Advice)
		note(t.Move && !old.Terms.Move, "要求转移", "ordered people to move")
		note(!t.Move && old.Terms.Move, "不再要求转移", "withdrew the order to move")
		note(t.Until != old.Terms.Until, "有效到 %s", "valid until %s", minute(time.Unix(t.Until, 0)))
		note(k > 0 && added != nil, "加了 %d 个村：%s", "added villages (%d): %s", len(added), alerts.SomeStations(added))
		note(gone != nil, "撤下 %d 个村：%s", "took villages out (%d): %s", len(gone), alerts.SomeStations(gone))
		note(set.Voice != old.Voice && set.Voice.Seconds > 0, "录音 %d 秒", "recorded %d s of voice", set.Voice.Seconds)
		note(k > 0 && set.Asked != old.Asked, "要各村重新答复", "asked every village again")
		note(set.Ended, "解除", "ended it")
		old = set
	}
	return out
}

func minute(at time.Time) string { return at.In(alerts.ChinaTime).Format("01-02 15:04") }
