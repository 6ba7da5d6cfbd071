package alerts

import "slices"

// Who works on a small matter talks about it where the matter is: notes, clues and feedback are a thread that they read and
// write. People with full access find it in the history. Whoever is called to an alarm has the clue card alone.

// ShownWord is one contribution to the thread.
type ShownWord struct {
	Event       Hash       `json:"event"`
	Kind        Kind       `json:"kind" enum:"note,clue,feedback"`
	Name        string     `json:"name,omitempty" doc:"of people in office"`
	Role        Role       `json:"role,omitempty" doc:"the role in which they work on it; absent for whoever raised the incident"`
	Merged      IncidentID `json:"merged,omitempty" doc:"the report in which it was said, if that was merged into this one"`
	Own         bool       `json:"own,omitempty" doc:"the viewer's own"`
	At          Stamp      `json:"at"`
	Provisional bool       `json:"provisional,omitempty"`
	Body        Body       `json:"body"`

	by PersonID // for Rules.Show, which knows names; never sent
}

// thread returns what was said about the incident, the oldest first, for somebody who works on it without full access. What is
// said about the handlers after their work is not part of it.
func (i *Incident) thread(viewer PersonID) (out []ShownWord) {
	lines := i.withoutComplaints(i.timeline(true))
	for k := range lines {
		if l := &lines[k]; l.spoken() {
			out = append(slices.Grow(out, len(lines)-k), i.word(l, viewer))
		}
	}
	return out
}

// spoken reports whether the line is a contribution to the thread.
func (l *ShownLine) spoken() bool {
	return l.Verdict != Same && l.Verdict != undone && (l.Verdict == Accepted || l.Provisional) && (l.Kind == KindNote || l.Kind == KindClue || l.Kind == KindFeedback)
}

// word returns a line of i as a contribution to the thread.
func (i *Incident) word(l *ShownLine, viewer PersonID) ShownWord {
	w := ShownWord{Event: l.Event, Kind: l.Kind, Own: viewer != "" && l.By == viewer, At: l.At, Provisional: l.Provisional, Body: l.Body}
	if l.By != i.RaisedBy {
		w.by = l.By
	}
	return w
}

// nameThread adds who said it, as far as the public side may know: people in office by name, others by their role.
func (s *Shown) nameThread(of func(PersonID) ResponderInfo) {
	named := map[PersonID]*ShownWord{} // few people say many things
	for k := range s.Thread {
		w := &s.Thread[k]
		if w.by == "" {
			continue
		}
		if first := named[w.by]; first != nil {
			w.Role, w.Name = first.Role, first.Name
			continue
		}
		p := of(w.by)
		w.Role, named[w.by] = displayRole(p.Roles), w
		if slices.Contains(officeRoles, w.Role) {
			w.Name = p.Name
		}
	}
}

// spoke reports whether the person wrote a note, here or in a merged incident.
func (i *Incident) spoke(p PersonID) bool {
	return p != "" && i.HasLine(func(l *Line) bool { return l.Event.Kind == KindNote && l.Event.Actor == p }) ||
		slices.ContainsFunc(i.MergedIncidents, func(m *Incident) bool { return m.spoke(p) })
}
