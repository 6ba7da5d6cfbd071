package alerts

import "slices"

// A follow-up call is due only to a party that has given no verdict and can be called. Where no call is due, the check is the last
// thing that anybody has to do: a station counts the verdicts as they come, until the incident is archived.

// CallWaived (不用回访) says that no follow-up call is due. A station makes it where it finds nobody to call, and a follow-up caller
// who has no number. A call may still be made.
type CallWaived struct{}

// Kind names the body's kind.
func (*CallWaived) Kind() Kind { return KindCallWaived }

func (*CallWaived) check(*problems) {}

func (*CallWaived) contents() contents { return contents{} }

func (*CallWaived) apply(*Incident, Line, Ref) {} // it is read from the history

// waiver returns the latest CallWaived since this round's check, or nil.
func (i *Incident) waiver() *Line {
	if !i.Status.Past(StatusResolved) {
		return nil
	}
	for k := range slices.Backward(i.Log) {
		switch l := &i.Log[k]; {
		case !l.Verdict.Accepted():
		case l.Event.Kind == KindCallWaived:
			return l
		case l.Event.Kind == KindVerified:
			return nil
		}
	}
	return nil
}

// toCall returns the parties to whom a call is due; never nil. i includes its merged incidents.
func (i *Incident) toCall() []string {
	if l := i.waiver(); l != nil && l.Event.Actor != "" {
		return []string{}
	}
	spared := map[string]bool{ReporterParty: !i.mayCallReporter(i)}
	for _, m := range i.MergedIncidents {
		if i.sameReporter(m) {
			spared[ReporterParty] = spared[ReporterParty] && !m.gaveCaller()
		}
		spared[MergedParty(m.ID)] = !i.mayCallReporter(m)
	}
	return slices.DeleteFunc(i.unrated(), func(party string) bool { return spared[party] })
}

// mayCallReporter reports whether there is somebody to call about the report m, which is i or was merged into it. The register has
// the numbers of its people, but nobody is asked about her own work.
func (i *Incident) mayCallReporter(m *Incident) bool {
	switch {
	case !m.hasReporter():
		return false
	case m.gaveCaller():
		return true
	}
	switch m.Raised.Source {
	case FromKiosk, FromResident, FromPhone, FromCounter:
		return false
	}
	reporter := m.RaisedBy
	if m.Alias != "" { // the judge knows no other name
		reporter = m.Alias
	}
	return participationOf(i.Handlers, reporter) == nil && participationOf(m.Handlers, reporter) == nil
}

// gaveCaller reports whether the report may have a number. The judge cannot read what was given.
func (i *Incident) gaveCaller() bool {
	return i.HasLine(func(l *Line) bool {
		return l.Event.Kind == KindCallerGiven && (l.Verdict.Accepted() || l.Verdict.Code == Unknown)
	})
}

// noCallDue reports whether the call was waived, and nobody has been added since who could be called before the count.
func (i *Incident) noCallDue() bool {
	return i.waiver() != nil && (i.Status.Past(StatusFollowedUp) || len(i.toCall()) == 0)
}

// needsCall reports whether the course includes a call. A round has no reporter, but a report merged into it may bring a verdict.
func (i *Incident) needsCall() bool {
	return (i.hasReporter() && !SkipsCheck(i) || len(i.Ratings) > 0) && !i.noCallDue()
}

// SkipsCheck reports whether an incident needs neither check nor call: a round, or a delivery, whose department reads the answer
// itself. That ends with an alarm, a reopening, a merged report or a verdict.
func SkipsCheck(i *Incident) bool {
	delivery := i.Raised.Category == "assistance" && len(i.Log) > 0 && slices.Contains(i.Log[0].By.Roles, DepartmentDesk)
	return (delivery || i.Raised.Source == FromRound) && i.routine() && len(i.MergedIncidents)+len(i.Ratings) == 0
}

// dueAfterCheck returns the event with which a station waives the call or counts verdicts; nil: none.
func (i *Incident) dueAfterCheck() Body {
	switch {
	case i.awaitsWaiver():
		return &CallWaived{}
	case i.awaitsCount():
		return &Judged{}
	}
	return nil
}

func (i *Incident) awaitsWaiver() bool {
	checked := i.Status == StatusVerified && !i.Raised.Drill
	return checked && i.needsCall() && len(i.toCall()) == 0
}

// awaitsCount reports whether a station has verdicts to count: those that came without a call, or after the count. After a call,
// the caller counts.
func (i *Incident) awaitsCount() bool {
	switch j := i.Judgement; i.Status {
	case StatusVerified:
		return len(i.Ratings) > 0 && i.noCallDue()
	case StatusJudged:
		return j != nil && len(i.Ratings) > j.Satisfied+j.Partly+j.Unsatisfied+j.NoOpinion
	}
	return false
}
