package alerts

import (
	"maps"
	"slices"
)

func (i *Incident) advanceStatus(to Status) {
	if to.rank() > i.Status.rank() {
		i.Status = to
	}
}

// scratch returns a copy whose log can be appended to without changing the memory of i.
func (i *Incident) scratch() *Incident {
	n := *i
	n.Log = slices.Clip(n.Log)
	return &n
}

// advance returns the incident after one more line. i is not changed; it is nil for an incident's first line.
func (i *Incident) advance(l Line) *Incident {
	n := Incident{Cell: l.Event.Cell}
	if i != nil {
		n = *i
	}
	closed := n.Status.Closed()
	n.add(l)
	if closed { // most incidents in a fold are closed: spare capacity would add half their size
		n.Log = slices.Clone(n.Log)
	}
	return &n
}

// foldEntries returns the incident that has these entries, without the versions between them.
func foldEntries(entries []Entry) *Incident {
	i := &Incident{Cell: entries[0].Event.Cell, Log: make([]Line, 0, len(entries))}
	for _, e := range entries {
		i.add(Line{Entry: e})
	}
	return i
}

// add applies one more line to an incident that nobody else has yet.
func (i *Incident) add(l Line) {
	if c, ok := l.Event.Body.(*Migrated); ok {
		l = c.line(l)
		i.MigratedFrom = cloned(i.MigratedFrom)
		i.MigratedFrom[c.From] = max(i.MigratedFrom[c.From], c.Index)
	}
	l.Verdict.Undone = false // the entry may come from another fold
	if events := undoneBy(i, &l); len(events) > 0 {
		*i = foldedWithout(i, events)
	}
	foldLine(i, l)
}

// foldLine appends a line and applies it.
func foldLine(i *Incident, l Line) {
	i.Log = append(i.Log, l)
	i.Heads = nextHeads(i.Heads, l.Event)
	ref := refOf(l)
	if l.Verdict.Accepted() {
		i.applyAccepted(l, ref)
	} else if i.silencedBy(l) {
		i.Refused = append(slices.Clone(i.Refused), ref)
	} else {
		i.applyUnaccepted(l, ref)
	}
}

func nextHeads(heads []Hash, e Event) []Hash {
	next := make([]Hash, 0, len(heads)+1)
	for _, h := range heads {
		if !slices.Contains(e.Prev, h) {
			next = append(next, h)
		}
	}
	next = append(next, e.ID)
	// Many stations may write at the same time; the newest heads are enough to order the next event.
	return next[max(0, len(next)-maxPrev):]
}

// silencedBy reports whether a refused line may have silenced devices before it was refused. A line that its maker
// was not allowed to make is refused everywhere at once and silences nobody.
func (i *Incident) silencedBy(l Line) bool {
	switch b := l.Event.Body.(type) {
	case *Registered:
		if !b.Void {
			return false
		}
	case *Corrected:
		if b.Category == "" {
			return false
		}
	case *Resolved, *Cancelled, *StoodDown, *Merged:
	default:
		return false
	}
	return i.AlarmOpen() && l.Verdict.Code != Forbidden && l.Verdict.Code != Same && l.Verdict.Code != Forwarded
}

// applyAccepted applies an accepted line.
func (i *Incident) applyAccepted(l Line, ref Ref) {
	e := l.Event
	if f := FieldOf(e.Kind); f != "" {
		i.Latest = cloned(i.Latest)
		i.Latest[f] = ref
	}
	if b, ok := e.Body.(incidentBody); ok {
		b.apply(i, l, ref)
	}
}

// releaseComing releases everybody who was coming when the alarm ended, because they were told to stop. For the
// restarted alarm they answer again.
func (i *Incident) releaseComing() {
	i.Answers = cloned(i.Answers)
	for who, a := range i.Answers {
		if a.Coming() && a.Step != KindOnScene {
			a.Step, a.Reason = KindReleased, ReasonOver
			i.Answers[who] = a
		}
	}
}

func (i *Incident) end(s Status, ref Ref) {
	i.Status = s
	i.CancelRequest = nil
	if i.Ended == nil {
		i.Ended = &ref
	}
}

func cloned[M ~map[K]V, K comparable, V any](m M) M {
	if m == nil {
		return M{}
	}
	return maps.Clone(m)
}

// Line returns the line of an event in the incident's history, or nil.
func (i *Incident) Line(id Hash) *Line { return lineOf(i.Log, id) }

// HasLine reports whether f is true of a line of the incident's history. Unlike slices.ContainsFunc it copies none: a line has
// half a kilobyte, and a search a thousand.
func (i *Incident) HasLine(f func(*Line) bool) bool {
	for k := range i.Log {
		if f(&i.Log[k]) {
			return true
		}
	}
	return false
}

// lineOf returns the latest line of an event, by its own id or by that of the event that migrated it, or nil. An
// event that was forwarded and came back has two lines.
func lineOf(log []Line, id Hash) *Line {
	for k := len(log) - 1; k >= 0; k-- {
		if l := &log[k]; l.Event.ID == id || l.Origin != nil && l.Origin.Event == id {
			return l
		}
	}
	return nil
}

func refOf(l Line) Ref {
	return Ref{Event: l.Event.ID, By: l.Event.Actor, At: l.At, Kind: l.Event.Kind}
}

// AlarmOpen reports whether the incident has an alarm that has not ended.
func (i *Incident) AlarmOpen() bool {
	return len(i.Waves) > 0 && i.Ended == nil && !i.Status.Closed()
}

// Coming returns the number of responders on their way or on scene.
func (i *Incident) Coming() int {
	n := 0
	for _, a := range i.Answers {
		if a.Coming() {
			n++
		}
	}
	return n
}

// OnScene returns the number of responders on scene.
func (i *Incident) OnScene() int {
	n := 0
	for _, a := range i.Answers {
		if a.Step == KindOnScene {
			n++
		}
	}
	return n
}

// keepsAssigned reports whether the assignment of the person is still active.
func (i *Incident) keepsAssigned(who PersonID) bool {
	return !i.Status.Closed() && i.Migrated == nil && i.assignmentActive(who)
}

// Expects reports whether the person is coming, on scene, or assigned without having declined. For a closed incident
// it reports how it was at the end.
func (i *Incident) Expects(who PersonID) bool {
	return i.Answers[who].Coming() || slices.ContainsFunc(i.Assigned, func(a Assignment) bool { return a.Person == who }) && i.assignmentActive(who)
}

// assignmentActive reports whether an assigned person has neither declined nor been released since.
func (i *Incident) assignmentActive(who PersonID) bool {
	a, ok := i.Answers[who]
	if !ok || a.Coming() {
		return true
	}
	// Released or declined, unless assigned again since.
	for _, s := range slices.Backward(i.Assigned) {
		if s.Person == who {
			return i.after(s.Event, a.Event)
		}
	}
	return false
}

// after reports whether event a comes after event b in the incident's history.
func (i *Incident) after(a, b Hash) bool {
	for _, l := range slices.Backward(i.Log) {
		switch l.Event.ID {
		case b:
			return false
		case a:
			return true
		}
	}
	return false
}
