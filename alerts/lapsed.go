package alerts

import "slices"

// No mark outlives its reason. The record keeps what people said, and stations of every version fold it alike. What no longer holds
// is left out here, for every screen, ring and call.

// movedFrom is how far a place must move, in metres, before those who found it too far are asked again.
const movedFrom = 300

// tooFar are the reasons of somebody who declines because of the distance: that of the screens, and in full.
var tooFar = []string{"far", "too_far"}

// withoutLapsed returns i without the marks whose reason has gone, or i itself if it has none.
func withoutLapsed(i *Incident) *Incident {
	if len(i.Waves)+len(i.MergedIncidents) == 0 || i.Status == StatusMerged {
		return i
	}
	n, shared := i, true
	own := func() *Incident {
		if shared {
			n, shared = new(*i), false
			n.Answers = cloned(i.Answers)
		}
		return n
	}
	for _, report := range append([]*Incident{i}, i.MergedIncidents...) {
		end := lastRecall(report)
		if end == nil {
			continue
		}
		for _, who := range recalled(i, end) {
			own().Answers[who] = Answer{Step: KindReleased, Reason: ReasonOver, At: end.At, Event: end.Event.ID, Provisional: end.Provisional}
		}
	}
	for _, s := range i.Assigned { // the answer that is shown may be of another report, and say nothing of the assignment
		if len(i.MergedIncidents) > 0 && n.Expects(s.Person) && !n.Answers[s.Person].Coming() && assignmentOver(i, s) {
			left := slices.DeleteFunc(slices.Clone(n.Assigned), func(o Assignment) bool { return o.Event == s.Event })
			own().Assigned = left
		}
	}
	if !i.AlarmOpen() {
		return n
	}
	for who, a := range n.Answers {
		if declinedAnotherPlace(i, a) || a.SentHome() && !continuesFor(n, who) {
			over := !n.Expects(who)
			delete(own().Answers, who)
			n.Assigned = slices.DeleteFunc(slices.Clone(n.Assigned), func(s Assignment) bool { return over && s.Person == who })
			n.Facts.askedAnew = cloned(n.Facts.askedAnew)
			n.Facts.askedAnew[who] = a.At
		}
	}
	if i.Acked != nil && !ackStands(i) {
		own().Acked = nil
	}
	return n
}

// SentHome reports whether the person was on his way, or had been sent, when the alarm ended.
func (a Answer) SentHome() bool { return a.Step == KindReleased && a.Reason == ReasonOver }

// assignmentOver reports whether, in the report that has an assignment, its person has withdrawn or was sent home since.
func assignmentOver(i *Incident, s Assignment) bool {
	in, _ := i.lineWhere(func(l *Line) bool { return l.Event.ID == s.Event })
	return in != nil && (endedAfter(i, lastRecall(in), s.Event) || in.HasLine(func(l *Line) bool {
		b, answers := l.Event.Body.(*Responded)
		return answers && l.Event.Actor == s.Person && l.Verdict.Accepted() && !(Answer{Step: b.Step}).Coming() && in.after(l.Event.ID, s.Event)
	}))
}

// continuesFor reports whether a wave stands that tells somebody who was sent home that the alarm goes on.
func continuesFor(i *Incident, who PersonID) bool {
	return slices.ContainsFunc(i.Waves, func(w Wave) bool { return w.Continues && !w.Past && i.calledSince(&w, who) })
}

// lastRecall returns the latest line that ended the alarm and left the incident open, or was undone; nil: none.
func lastRecall(i *Incident) *Line {
	if i.Ended == nil && len(i.Refused) == 0 && !slices.ContainsFunc(i.Waves, func(w Wave) bool { return w.Continues }) {
		return nil
	}
	for k := range slices.Backward(i.Log) {
		l := &i.Log[k]
		b, corrects := l.Event.Body.(*Corrected)
		ends := l.Event.Kind == KindStoodDown || corrects && b.endsAlarm() && slices.ContainsFunc(i.Waves, func(w Wave) bool { return i.after(l.Event.ID, w.Event) })
		if ends && l.Verdict.Accepted() {
			return l
		}
		if l.Verdict.Undone && (ends || closes(l)) && (i.Ended == nil || i.after(i.Ended.Event, l.Event.ID)) {
			return l
		}
	}
	return nil
}

// recalled returns those who were on their way before an end, or sent and had not answered. Whoever is on scene stays there.
func recalled(i *Incident, end *Line) (out []PersonID) {
	for who, a := range i.Answers {
		if a.Coming() && a.Step != KindOnScene && endedAfter(i, end, a.Event) {
			out = append(out, who)
		}
	}
	for _, a := range i.Assigned {
		if !i.Answers[a.Person].Coming() && i.assignmentActive(a.Person) && endedAfter(i, end, a.Event) {
			out = append(out, a.Person)
		}
	}
	return out
}

// endedAfter reports whether an end came after an event, in the same report or in one that was merged with it by then.
func endedAfter(i *Incident, end *Line, event Hash) bool {
	if end == nil {
		return false
	}
	in, l := i.lineWhere(func(l *Line) bool { return l.Event.ID == event })
	ended := i
	if k := slices.IndexFunc(i.MergedIncidents, func(m *Incident) bool { return m.ID == end.Event.Incident }); k >= 0 {
		ended = i.MergedIncidents[k]
	}
	return l != nil && comesAfter(ended, end, l) && (in == ended || i.oneWhen(in, ended, refOf(*end)))
}

// declinedAnotherPlace reports whether somebody declined because of the distance, and the place has moved since. A telephone's
// keys give no reason, so that it may have been this one.
func declinedAnotherPlace(i *Incident, a Answer) bool {
	if a.Step != KindDeclined || i.Original == nil && len(i.MergedIncidents) == 0 {
		return false
	}
	report, l := i.lineWhere(func(l *Line) bool { return l.Event.ID == a.Event })
	if l == nil || !slices.Contains(tooFar, a.Reason) && l.Event.BellWay() == "" {
		return false
	}
	then, now := report.AsRaised().Place.Point, i.Raised.Place.Point
	for k := 0; report.Log[k].Event.ID != a.Event; k++ {
		if b, ok := report.Log[k].Event.Body.(*Corrected); ok && b.Place != nil && report.Log[k].Verdict.Accepted() {
			then = b.Place.Point
		}
	}
	return then != nil && now != nil && then.Distance(*now) > movedFrom
}

// ackStands reports whether the desk that stopped the calls knew of all that the alarm lacks now. It did not if the incident was
// changed since, more was learnt of it, or somebody dropped out. A leader before FormatFacts refuses the desk's second word,
// which counts all the same.
func ackStands(i *Incident) bool {
	ack := -1
	for k := range i.Log {
		if l := &i.Log[k]; l.Event.Kind == KindAcknowledged && (l.Verdict.Accepted() || l.Verdict.Code == Stands) {
			ack = k
		}
	}
	if ack < 0 {
		return true
	}
	for _, report := range append([]*Incident{i}, i.MergedIncidents...) {
		coming := map[PersonID]bool{}
		for k := range report.Log {
			l := &report.Log[k]
			if !l.Verdict.Accepted() {
				continue
			}
			news := false
			switch b := l.Event.Body.(type) {
			case *Graded, *Corrected, *Merged, *Relieved, *Returned:
				news = true
			case *Asked, *Attached:
				news = l.Event.Kind != KindCallerGiven && !hasAnyRole(l.By.Roles, dispatchRoles)
			case *Assigned:
				coming[b.Person] = true
			case *Responded:
				comes := Answer{Step: b.Step}.Coming()
				news, coming[l.Event.Actor] = coming[l.Event.Actor] && !comes && b.Reason != ReasonEnough, comes
			}
			if news && (report == i && k > ack || report != i && l.At.After(i.Log[ack].At)) {
				return false
			}
		}
	}
	return true
}
