package archive

import (
	"slices"
	"time"

	"hivemesh/alerts"
)

// part is one person's accepted events in an incident and those merged into it, the earliest first.
type part []alerts.Line

func partOf(who alerts.PersonID, i *alerts.Incident) (p part) {
	for _, m := range append([]*alerts.Incident{i}, i.MergedIncidents...) {
		for _, l := range m.Log {
			if l.Event.Actor == who && l.Verdict.Accepted() {
				p = append(p, l)
			}
		}
	}
	slices.SortStableFunc(p, func(a, b alerts.Line) int { return a.At.Compare(b.At) })
	return p
}

// firstBetween returns when she first worked on it between two times.
func (p part) firstBetween(from, to time.Time) (time.Time, bool) {
	for _, l := range p {
		if slices.Contains(workKinds, l.Event.Kind) && !l.At.Before(from) && l.At.Before(to) {
			return l.At, true
		}
	}
	return time.Time{}, false
}

// passedOn reports whether she only reported it, or gave it back.
func (p part) passedOn() bool {
	for _, l := range slices.Backward(p) {
		switch k := l.Event.Kind; {
		case k == alerts.KindReturned, k == alerts.KindDeclined:
			return true
		case k != alerts.KindRaised && slices.Contains(workKinds, k):
			return false
		}
	}
	return true
}

// gave reports whether she named this outcome herself.
func (p part) gave(code string) bool {
	return slices.ContainsFunc(p, func(l alerts.Line) bool {
		switch b := l.Event.Body.(type) {
		case *alerts.Feedback:
			return b.Done == code
		case *alerts.Resolved:
			return b.Code == code
		}
		return false
	})
}

// outcome says how the incident stands. It names only an outcome that she gave: another's may tell what she is not shown, and a
// code that the category does not list was typed.
func (p part) outcome(c alerts.Category, i *alerts.Incident) alerts.Text {
	end := i.Milestones()
	listed := slices.IndexFunc(c.Codes, func(o alerts.Outcome) bool { return o.ID == end.Code })
	switch open := !i.Status.Closed(); {
	case open && p.passedOn():
		return alerts.Text{Zh: "已上报，还在办", En: "Passed on, in progress"}
	case open:
		return alerts.Text{Zh: "还在办", En: "In progress"}
	case end.Void:
		return alerts.Text{Zh: "不予受理", En: "Not accepted"}
	case end.Resolved.IsZero():
		return alerts.Text{Zh: "已结束：不用处理", En: "Cancelled"}
	case p.passedOn():
		return alerts.Text{Zh: "已上报，已结束", En: "Passed on, resolved"}
	case listed >= 0 && p.gave(end.Code):
		return c.Codes[listed].Name
	}
	return alerts.Text{Zh: "已结束", En: "Resolved"}
}
