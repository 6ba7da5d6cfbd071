package alerts

import (
	"slices"
	"time"
)

// TaskName is a kind of dated task in an incident.
type TaskName string

// The dated tasks. The clocks among them count days.
const (
	TaskWish        TaskName = "wish"        // the time a resident asked for, until it is answered
	TaskAppointment TaskName = "appointment" // the agreed time, set by a desk
	TaskVisit       TaskName = "visit"       // the agreed time, told to the reporter by a worker
	TaskStep        TaskName = "step"        // a template step due some time after another one, such as a revisit
	TaskDue         TaskName = TaskName(ClockDue)
	TaskDepartment  TaskName = TaskName(ClockDepartment)
	TaskClose       TaskName = TaskName(ClockClose)
	TaskVerify      TaskName = TaskName(ClockVerify)
	TaskFollowUp    TaskName = TaskName(ClockFollowUp)
)

// Task is something still to be done in an incident, with its due time.
type Task struct {
	Name  TaskName
	Step  string     // for TaskStep and TaskDue: the step's id
	At    time.Time  // due time; for a wish or an appointment: when it starts
	Until *time.Time // when a wish or an appointment ends, if given
}

// Agenda returns what is still to be done in the incident, earliest first.
func (r *Rules) Agenda(i *Incident) []Task { return r.agenda(i, r.Clocks(i)) }

func (r *Rules) agenda(i *Incident, clocks []Clock) []Task {
	if i.Raised.Drill || i.Migrated != nil || i.Status == StatusVoid || i.Status == StatusCancelled || i.Status == StatusMerged || i.Status == StatusArchived {
		return nil
	}
	var out []Task
	if !i.Status.Closed() {
		for _, m := range i.withOwnAppointments(i.MergedIncidents) {
			out = append(out, i.appointments(m)...)
		}
		out = slices.CompactFunc(out, func(a, b Task) bool { return a.Name == b.Name && a.At.Equal(b.At) }) // each reporter is told
	}
	for _, c := range clocks {
		if c.Stopped != nil || !slices.Contains(dayClocks, c.Name) {
			continue
		}
		t := Task{Name: TaskName(c.Name), At: c.Began.Add(c.Limit)}
		if c.Name == ClockDue {
			t.Step = i.dated().Step
		}
		out = append(out, t)
	}
	out = append(out, r.stepsDue(i)...)
	slices.SortStableFunc(out, func(a, b Task) int { return a.At.Compare(b.At) })
	return out
}

// booking is the one appointment of a report, whether a desk has set it or a worker has told it to the reporter: the later counts.
type booking struct {
	agreed *Appointed
	wish   *Wished   // not answered yet
	told   time.Time // when a worker set it or called it off; zero: a desk did
}

// bookingOf reads the booking from the history. It does not outlast its round.
func bookingOf(i *Incident) (b booking) {
	for k := range i.Log {
		l := &i.Log[k]
		if !l.Verdict.Accepted() {
			continue
		}
		switch body := l.Event.Body.(type) {
		case *Wished:
			b.wish = body
		case *Appointed:
			if b = (booking{}); !body.Off {
				b.agreed = body
			}
		case *Messaged:
			switch {
			case body.NoVisit:
				b = booking{told: l.At}
			case body.Visit != nil && b.wish != nil && b.wish.At.Equal(*body.Visit):
				b = booking{agreed: &Appointed{At: b.wish.At, Until: b.wish.Until}, told: l.At}
			case body.Visit != nil:
				b = booking{agreed: &Appointed{At: *body.Visit}, told: l.At}
			}
		}
		if i.reopens(l) {
			b = booking{}
		}
	}
	return b
}

// appointments returns the tasks for the booking of m, which is i or was merged into it. A worker's own appointment is over once
// somebody has recorded work or written to the reporter after its time.
func (i *Incident) appointments(m *Incident) (out []Task) {
	b := bookingOf(m)
	over := func(l *Line) bool {
		k := l.Event.Kind
		return (k == KindFeedback || k == KindStepped || k == KindMessaged) && l.Event.Actor != m.RaisedBy && l.Verdict.Accepted() &&
			l.At.After(b.agreed.At) && l.At.After(b.told)
	}
	switch a := b.agreed; {
	case a == nil:
	case b.told.IsZero():
		out = append(out, Task{Name: TaskAppointment, At: a.At, Until: a.Until})
	case !i.HasLine(over) && !m.HasLine(over):
		out = append(out, Task{Name: TaskVisit, At: a.At, Until: a.Until})
	}
	switch w := b.wish; {
	case w == nil:
	case w.Until != nil && w.Until.Sub(w.At) > 24*time.Hour: // a deadline, such as a court's, is not due on its first day
		out = append(out, Task{Name: TaskWish, At: *w.Until})
	default:
		out = append(out, Task{Name: TaskWish, At: w.At, Until: w.Until})
	}
	return out
}

// stepsDue returns the template steps that are due some time after another step. They stay due after the incident is
// closed: only later does it show whether an agreement is kept.
func (r *Rules) stepsDue(i *Incident) (out []Task) {
	t := r.Categories[i.Raised.Category].Template
	for k := range t.Steps {
		row := &t.Steps[k]
		before := t.step(row.After)
		if row.Within == 0 || before == nil || !i.done(before) {
			continue
		}
		at := i.lastStep(row.After)
		if own := i.lastStep(row.ID); own != nil && i.after(own.Ref.Event, at.Ref.Event) {
			if !i.done(row) { // the agreement is broken: somebody has to reopen the incident or check again
				out = append(out, Task{Name: TaskStep, Step: row.ID, At: own.Ref.At})
			}
			continue
		}
		out = append(out, Task{Name: TaskStep, Step: row.ID, At: at.Ref.At.Add(row.Within)})
	}
	return out
}

// lastStep returns the latest time a step was done in this round, or nil.
func (i *Incident) lastStep(id string) *Step {
	for k := range slices.Backward(i.Steps) {
		if i.Steps[k].Step == id {
			return &i.Steps[k]
		}
	}
	return nil
}

// AgendaFor returns the tasks that who may see: all of them with full access; their own work for assigned people and
// responders; the appointment for the reporter.
func (r *Rules) AgendaFor(who Subject, i *Incident) []Task {
	all := r.Agenda(i)
	if Full(r.ClassOf(who, i)) {
		return all
	}
	who = r.asVisitor(who, i)
	works, raised := i.InHand(who.Person), i.RaisedBy == who.Person && who.Person != ""
	return slices.DeleteFunc(all, func(t Task) bool {
		switch t.Name {
		case TaskWish, TaskAppointment:
			return !works && !(raised && slices.Contains(i.appointments(i), t))
		case TaskVisit:
			return !works && !r.worksOn(who, i)
		case TaskDepartment:
			own := r.Departments(who, i)
			return !slices.ContainsFunc(i.Referrals, func(o Referral) bool { return o.asked() && slices.Contains(own, o.Department) })
		case TaskVerify, TaskFollowUp: // handlers must not check their own work
			return true
		}
		return !works
	})
}

// InHand reports whether the person is working on the incident, or was when it was closed.
func (i *Incident) InHand(p PersonID) bool {
	if a, answered := i.Answers[p]; answered {
		return a.Coming() || a.Step == KindReleased && i.Status.Closed()
	}
	return p != "" && slices.ContainsFunc(i.Assigned, func(a Assignment) bool { return a.Person == p })
}
