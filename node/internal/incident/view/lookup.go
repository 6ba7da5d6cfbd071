package view

import (
	"hivemesh/alerts"
)

// Incident is Shown, but also finds an incident that was raised a moment ago and is not published yet.
func (v *View) Incident(id alerts.IncidentID) (*alerts.Incident, bool) {
	if i, ok := v.Shown(id); ok {
		return i, true
	}
	i, ok := v.Latest(id)
	return v.filled(i), ok
}

// Latest is Build for the cell that has the incident. The published view may lag behind or not show a new incident yet.
func (v *View) Latest(in alerts.IncidentID) (*alerts.Incident, bool) {
	if shown, ok := v.Shown(in); ok {
		return v.Build(shown.Cell, in)
	}
	for _, cell := range v.from.KnownCells() {
		if i, ok := v.Build(cell, in); ok {
			return i, true
		}
	}
	return nil, false
}

// Build builds an incident from one cell's record and pending events at this moment, with more on top, and without its texts.
// For a cell that this station does not follow, it uses the open-alarm digest. Decisions need it: the published view may lag behind.
func (v *View) Build(cell alerts.CellID, in alerts.IncidentID, more ...alerts.Event) (i *alerts.Incident, ok bool) {
	rules, events, now := v.rules(), append(v.from.Pending(cell, in), more...), v.now()
	if !v.from.Read(cell, func(s *alerts.State) { i = rules.View(s, in, events, v.actorContext, now) }) {
		i = rules.ViewRemote(cell, in, events, v.actorContext, v.from.RecordedAt)
	}
	return i, i != nil
}

// filled returns an incident with its texts, and what follows from them; nil stays nil. Of a cell that it does not follow, a
// station lacks what the desk has decided, and foresees nothing.
func (v *View) filled(i *alerts.Incident) *alerts.Incident {
	if i == nil || v.attachments == nil {
		return i
	}
	rules, whole := v.rules(), v.attachments.Fill(i)
	i = alerts.WithFacts(rules, whole, v.places)
	if _, due := alerts.DueCorrection(rules, i); due && v.foresees != nil && v.foresees() && v.follows(i.Cell) {
		return alerts.AsIfCorrected(rules, whole, v.places)
	}
	return i
}

// Archived returns the event that archived an incident in a record that is followed here.
func (v *View) Archived(in alerts.IncidentID) (alerts.Ref, bool) {
	return v.ArchivedIn(in, v.from.Cells()...)
}

// ArchivedIn returns the event that archived an incident in one of the cells.
func (v *View) ArchivedIn(in alerts.IncidentID, cells ...alerts.CellID) (by alerts.Ref, gone bool) {
	for _, cell := range cells {
		if v.from.Read(cell, func(s *alerts.State) { by, gone = s.Archived(in) }); gone {
			break
		}
	}
	return by, gone
}

// Cells returns the cells that this station follows, its own first.
func (v *View) Cells() []alerts.CellID { return v.from.Cells() }

// follows reports whether this station has a cell's record or should have it: it may still be arriving.
func (v *View) follows(cell alerts.CellID) bool {
	return v.from.Follows(v.self, cell) || v.from.Read(cell, func(*alerts.State) {})
}

// QueryAlarms asks other stations about alarms that a device has heard and that are unknown here.
func (v *View) QueryAlarms(alarms []alerts.IncidentID) { v.from.AskAboutAlarms(alarms) }
