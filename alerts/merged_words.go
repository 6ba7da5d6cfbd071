package alerts

import (
	"cmp"
	"slices"
	"time"
)

// Whoever works on the remaining incident reads the merged reports and what was said in them, as far as he could if he had the same
// part in each. A reporter reads none of the others.

// readMerged returns the incidents merged into i whose words who may read without full access. thread is false if he reads the
// reports alone, as a department does.
func (r *Rules) readMerged(who Subject, i *Incident) (merged []*Incident, thread bool) {
	thread = r.sent(who, i)
	if len(i.MergedIncidents) == 0 {
		return nil, thread
	}
	village, assigned := thread && r.toldVillage(who, i), r.assignedToWork(who.Person, who.Roles, i)
	department := !thread && len(r.Departments(who, i)) > 0
	for _, m := range i.MergedIncidents {
		sent := *m
		sent.Assigned = []Assignment{{Person: who.Person}}
		if village && r.villageKnows(m) || assigned && r.assignedToWork(who.Person, who.Roles, &sent) ||
			department && r.tellsDepartment(m) && (r.tellsDepartment(i) || len(r.Departments(who, m)) > 0) {
			merged = append(merged, m)
		}
	}
	return merged, thread
}

// VillageReads reports whether the people of i's village read what was said in m, which was merged into i.
func (r *Rules) VillageReads(i, m *Incident) bool { return r.villageKnows(i) && r.villageKnows(m) }

// InThread reports whether an event of m, which was merged into i, is part of i's thread. m's own events cannot tell a remark made
// while the work went on from a complaint after it.
func (i *Incident) InThread(m *Incident, event Hash) bool {
	return i.ID != m.ID && slices.ContainsFunc(i.mergedThread("", []*Incident{m}), func(w ShownWord) bool { return w.Event == event })
}

// report returns what the reporter of a merged incident wrote, as a contribution to the thread of the remaining one.
func (i *Incident) report() []ShownWord {
	if i.Raised.Note == "" {
		return nil
	}
	return []ShownWord{{Event: i.First, Kind: KindNote, Merged: i.ID, At: Stamp(i.Log[0].At), Provisional: i.Log[0].Provisional, Body: &Note{Words: i.Raised.Note}}}
}

// mergedThread returns the reports of some merged incidents and what was said in them. What their reporters add after the work
// on i has ended is about its handlers, and left out like the words of i's own reporter.
func (i *Incident) mergedThread(viewer PersonID, merged []*Incident) (out []ShownWord) {
	if len(merged) == 0 {
		return nil
	}
	merges := func(l ShownLine) bool { return l.Kind == KindMerged || l.Kind == KindUnmerged } // they end nobody's work
	own := slices.DeleteFunc(i.timeline(true), merges)
	for _, m := range merged {
		lines := slices.DeleteFunc(m.timeline(true), merges)
		lines = slices.DeleteFunc(m.withoutComplaints(lines), func(l ShownLine) bool { return !l.spoken() })
		out = append(out, m.report()...)
		if len(lines) == 0 {
			continue // interleave would return own itself, which withoutComplaints overwrites
		}
		theirs := make(map[Hash]bool, len(lines))
		for k := range lines {
			theirs[lines[k].Event] = true
		}
		for _, l := range i.withoutComplaints(interleave(own, lines, func(l ShownLine) (Stamp, bool) { return l.At, l.Provisional })) {
			if theirs[l.Event] {
				w := m.word(&l, viewer)
				w.Merged = m.ID
				out = append(out, w)
			}
		}
	}
	slices.SortStableFunc(out, func(a, b ShownWord) int { return time.Time(a.At).Compare(time.Time(b.At)) })
	return out
}

// threadWith returns the thread of i together with those of some merged incidents.
func (i *Incident) threadWith(viewer PersonID, merged []*Incident) []ShownWord {
	return interleave(i.thread(viewer), i.mergedThread(viewer, merged), func(w ShownWord) (Stamp, bool) { return w.At, w.Provisional })
}

// interleave joins two lists by time and keeps the order within each. What is provisional comes last: its time is by the
// maker's clock.
func interleave[T any](a, b []T, when func(T) (at Stamp, provisional bool)) (out []T) {
	if len(b) == 0 {
		return a
	}
	for len(a) > 0 && len(b) > 0 {
		atA, lateA := when(a[0])
		atB, lateB := when(b[0])
		if !lateB && (lateA || time.Time(atB).Before(time.Time(atA))) {
			out, b = append(out, b[0]), b[1:]
		} else {
			out, a = append(out, a[0]), a[1:]
		}
	}
	return slices.Concat(out, a, b)
}

// addWords adds the thread, and what else somebody without full access reads of the merged incidents. The words of viewer are
// marked as his own.
func (r *Rules) addWords(s *Shown, who Subject, viewer PersonID, i *Incident) {
	merged, thread := r.readMerged(who, i)
	if s.ShownCourse != nil {
		r.addMergedCourse(s.ShownCourse, i, merged)
	}
	if thread {
		s.Thread = i.threadWith(viewer, merged)
		return
	}
	for _, m := range merged {
		photos, _ := m.mediaBy(m.RaisedBy)
		s.Thread, s.Photos = append(s.Thread, m.report()...), append(s.Photos, photos...)
	}
}

// addMergedCourse adds the answers, appointments and wishes of some merged incidents.
func (r *Rules) addMergedCourse(c *ShownCourse, i *Incident, merged []*Incident) {
	c.GuidedAnswers = r.answersWith(i, c.GuidedAnswers, merged)
	for _, m := range i.withOwnAppointments(merged)[1:] {
		b := bookingOf(m)
		c.Appointment, c.Wish = cmp.Or(c.Appointment, b.agreed.shown()), cmp.Or(c.Wish, b.wish.shown())
	}
}

// ForMergedReporter returns what the reporter of m is told of the work on i, into which m was merged: which departments have it,
// and the appointment that counts for him. Of a sealed or silent incident he learns neither.
func (r *Rules) ForMergedReporter(i, m *Incident) ([]ShownReferral, *ShownAppointment) {
	if r.Sealed(i) || i.Raised.Silent {
		return nil, bookingOf(m).agreed.shown()
	}
	departments := i.shownReferrals(false, "", nil, r.limits(i).Department)
	counts := i.withOwnAppointments([]*Incident{m}) // m comes last, if its own stands
	return departments, bookingOf(counts[len(counts)-1]).agreed.shown()
}
