package alerts

import "slices"

// IncidentSummary is the row of an incident in the history database, without any person. It is computed from recorded
// events and the county's rules; pending events are not included.
type IncidentSummary struct {
	Cell     CellID
	ID       IncidentID
	Entry    uint64 // index of the raising entry
	Category string
	Grade    Grade
	Level    Level
	Status   Status
	Station  StationID // that raised it
	Source   Source
	Locality
	Place      string // as described in the report
	Drill      bool
	MigratedTo CellID     // if set, counted in that cell
	MergedInto IncidentID // if set, a duplicate that is not counted
	Rounds     int        // how often it was reopened
	Milestones
	Verdicts             // all that were given
	Reached  []StationID // stations where an alarm reached at least one device, sorted
	Last     uint64      // index of the latest entry

	Sealed bool         // by Rules.Sealed; in the results of a search also if a sealed incident was merged into it
	Joined []IncidentID // the incidents into which it was ever merged; its seal passes to them

	FirstVerdicts, LastVerdicts Verdicts // of each party

	InVillage bool // by settledInVillage
	Referred  bool // a department has part in its present round
}

// Locality is the area in which an incident is counted; empty values are unknown.
type Locality struct {
	Grid     string
	Village  string
	Township string
	Area     string // id of the smallest area of its place, which decides whose it is
}

// Counts reports whether the incident is included in statistics: no drill, and not counted elsewhere.
func (m *IncidentSummary) Counts() bool { return !m.Drill && m.MigratedTo == "" && m.MergedInto == "" }

// Outcome returns how the work ended, also after archiving: resolved, void, cancelled or merged; empty while it is
// open.
func (m *IncidentSummary) Outcome() Status {
	switch {
	case !m.Status.Closed():
		return ""
	case m.MergedInto != "":
		return StatusMerged
	case !m.Resolved.IsZero():
		return StatusResolved
	case m.Void:
		return StatusVoid
	}
	return StatusCancelled
}

// settledInVillage reports whether the village had the last word on i (在村里办完): a station resolved it upon what a handler
// there reported, and the outcome does not pass it on to a court or an office.
func settledInVillage(i *Incident, m *IncidentSummary) (settled bool) {
	reported := false
	for k := range i.Log {
		switch l := &i.Log[k]; {
		case !l.Verdict.Accepted():
		case l.Event.Kind == KindFeedback, l.Event.Kind == KindPublished:
			reported = !hasAnyRole(l.By.Roles, dispatchRoles)
		case l.Event.Kind == KindResolved:
			settled = reported && l.Event.Actor == ""
		}
	}
	passedOn := m.Referred || slices.Contains([]string{"court", "referred", "handed_department", "handed_police", "handed_service"}, m.Code)
	return settled && !passedOn && m.Outcome() == StatusResolved && m.Level == LevelVillage
}

// Summary returns the summary of an incident in a locality.
func (r *Rules) Summary(i *Incident, at Locality) IncidentSummary {
	m := IncidentSummary{
		Cell: i.Cell, ID: i.ID, Category: i.Raised.Category, Grade: i.Grade, Level: r.LevelOf(i), Status: i.Status,
		Station: i.Home(), Source: i.Raised.Source, Locality: at, Place: i.Raised.Place.Words, Drill: i.Raised.Drill, MigratedTo: i.MigratedTo, MergedInto: i.MergedInto,
		Rounds: redone(i), Milestones: i.Milestones(), Sealed: r.Sealed(i), Referred: i.withDepartment(),
	}
	m.Verdicts, m.FirstVerdicts, m.LastVerdicts = i.givenVerdicts()
	m.InVillage = settledInVillage(i, &m)
	for k := range i.Log {
		l := &i.Log[k]
		if m.Entry == 0 {
			m.Entry = l.Index
		}
		m.Last = max(m.Last, l.Index)
		if b, ok := l.Event.Body.(*Merged); ok && l.Verdict.Accepted() {
			m.Joined = append(m.Joined, b.Into)
		}
	}
	for s, waves := range i.Receipts {
		for _, w := range waves {
			if w.Reached > 0 {
				m.Reached = append(m.Reached, s)
				break
			}
		}
	}
	slices.Sort(m.Reached)
	return m
}
