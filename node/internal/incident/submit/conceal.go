package submit

import (
	"strings"

	"hivemesh/alerts"
	"hivemesh/node/internal/incident/conceal"
)

// hideReporter puts a raising event under an alias if its report needs one, and then returns the attachment that says whose it
// is. A retry does as its first attempt did, whatever has changed since; first is that incident, or nil.
func (d *Door) hideReporter(e *alerts.Event, by alerts.Subject, r *alerts.Raised, first *alerts.Incident) (who *alerts.Attachment, err error) {
	hide := conceal.NeedsAlias(d.county.Rules(), by, *r) && d.county.Understands(alerts.FormatRights)
	if first != nil {
		hide = first.Alias != ""
	}
	if !hide {
		return nil, nil
	}
	e.Actor, who, err = conceal.Alias(by.Person, e.Client, e.Incident, r.Category)
	e.Client = ""
	r.FoundDuring = "" // the record says whose round that was
	return who, err
}

// actingAs returns the actor and client id for a person's event in i, which is without its texts.
func (d *Door) actingAs(by alerts.Subject, i *alerts.Incident, clientID string, b alerts.Body) (alerts.PersonID, string) {
	if back, ok := b.(*alerts.TakenBack); ok {
		if slip := i.Line(back.Event); slip != nil && slip.Event.Actor != by.Person && slip.Event.Actor.Revealed(d.attachments.Find) == by.Person {
			return slip.Event.Actor, conceal.ClientID(clientID)
		}
	}
	alias := i.RaisedBy
	if rated, ok := b.(*alerts.Rated); ok {
		if m := d.mergedReportOf(i.ID, rated.Party); m != nil && m.RaisedBy == by.Person {
			alias = m.Alias
		}
	}
	if _, hidden := alias.HiddenIn(); !hidden {
		return by.Person, clientID
	}
	report, _, _ := strings.Cut(clientID, "/") // the details of a report, which may be sent again after an erasure
	hers := alias.Revealed(d.attachments.Find) == by.Person && conceal.AsReporter(d.county.Rules(), by, b.Kind())
	if hers || IncidentIDFor(by.Person, report) == i.ID {
		return alias, conceal.ClientID(clientID)
	}
	return by.Person, clientID
}

// mergedReportOf returns the report merged into an incident whose reporter a party is, or nil.
func (d *Door) mergedReportOf(in alerts.IncidentID, party string) *alerts.Incident {
	if shown, ok := d.view.Shown(in); ok {
		for _, m := range shown.MergedIncidents {
			if alerts.MergedParty(m.ID) == party {
				return m
			}
		}
	}
	return nil
}

// coarseBody returns the body of e as the record may have it: in a sealed incident, with no place finer than the village.
func (d *Door) coarseBody(e alerts.Event) alerts.Body {
	if !alerts.InDirectory(e.Kind) {
		e.Body = d.recordable(e.Body)
	}
	w, isWave := e.Body.(*alerts.WaveCalled)
	centred := isWave && w.Around != nil
	if alerts.InDirectory(e.Kind) || e.Actor == "" && !centred {
		return e.Body
	}
	i, sealed := d.sealedWith(e)
	switch {
	case !sealed || !d.county.Understands(alerts.FormatRights):
		return e.Body
	case centred:
		return conceal.Wave(*w, *i.Raised.Place.Point)
	}
	return conceal.Places(d.county.Agreed(), e.Body, d.county.PlaceOf(e.Home()))
}

// recordable returns b with places that every station knows.
func (d *Door) recordable(b alerts.Body) alerts.Body {
	if d.county.Understands(alerts.FormatNames) {
		return b
	}
	return conceal.MapPlaces(b, d.county.Recordable)
}

// sealedWith returns the incident of e, nil if e raises it, and whether its place is for the police alone after e.
func (d *Door) sealedWith(e alerts.Event) (*alerts.Incident, bool) {
	rules := d.county.Rules()
	if b, ok := e.Body.(*alerts.Raised); ok {
		return nil, rules.Categories[b.Category].Sealed
	}
	i, known := d.view.Shown(e.Incident)
	if !known {
		i, known = d.view.Latest(e.Incident) // raised a moment ago
	}
	if !known {
		return nil, false
	}
	b, corrects := e.Body.(*alerts.Corrected)
	return i, corrects && b.Sealed || rules.CategoryOf(i).Sealed
}
