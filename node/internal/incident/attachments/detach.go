package attachments

import (
	"slices"
	"strings"

	"hivemesh/alerts"
	"hivemesh/cluster/gossip"
)

// Detach moves what a person wrote from e to attachments, which e names. While a station of the county runs a program that
// does not know them, texts stay in the event: its screens would have nothing to show.
func (a *Store) Detach(e *alerts.Event) (added []Taken, err error) {
	format := uint64(alerts.FormatTexts)
	if e.Kind == alerts.KindDeskTaken {
		format = alerts.FormatShiftTexts
	}
	stays := saysNothingPrivate(e) || alerts.InDirectory(e.Kind) && e.Kind != alerts.KindDeskTaken || len(a.county.OlderStations(format)) > 0
	if stays && e.Kind != alerts.KindWarningReplied {
		return nil, nil
	}
	category := a.categoryOf(e)
	body, placeName := a.splitPlaceName(*e)
	body, err = a.county.Rules().Detach(category, body, func(h alerts.Holders, texts []string) (alerts.Hash, error) {
		one, err := a.Add(&alerts.Attachment{Incident: e.Incident, Category: category, Texts: texts})
		if err == nil {
			one.holders = h
			added = append(added, one)
		}
		return one.Hash, err
	})
	if err != nil {
		a.Discard(added)
		return nil, err
	}
	if placeName != "" {
		body.(*alerts.Raised).Place.Words = placeName
	}
	e.Body = body
	return added, nil
}

// saysNothingPrivate reports whether a station wrote the event's words for all to hold. Its troubles are for posts and centres only.
func saysNothingPrivate(e *alerts.Event) bool {
	b, raised := e.Body.(*alerts.Raised)
	return e.Actor == "" && !(raised && strings.HasPrefix(b.Category, alerts.TroublePrefix))
}

// splitPlaceName takes the words for the place out of an alert where they are the name of its station, as with every alarm
// that is only tapped at a kiosk: nobody wrote them.
func (a *Store) splitPlaceName(e alerts.Event) (rest alerts.Body, name string) {
	b, raised := e.Body.(*alerts.Raised)
	if !raised || b.Place.Words == "" || !slices.ContainsFunc(a.peer.Members(), func(m gossip.Member) bool { return m.Station == e.Home() && m.Name == b.Place.Words }) {
		return e.Body, ""
	}
	r := *b
	r.Place.Words = ""
	return &r, b.Place.Words
}

// TextsInside counts what people wrote in an event itself.
func (a *Store) TextsInside(category string, e alerts.Event) int {
	e.Body, _ = a.splitPlaceName(e)
	return a.county.Rules().TextsInside(category, e)
}

func (a *Store) categoryOf(e *alerts.Event) string {
	if e.Kind == alerts.KindWarningReplied {
		return replyCategory
	}
	if b, ok := e.Body.(*alerts.Raised); ok {
		return b.Category
	}
	if b, ok := e.Body.(*alerts.Corrected); ok && b.Category != "" {
		return b.Category
	}
	if h, known := a.view.Header(e.Incident); known { // the disk may not give a closed incident
		return h.Category
	}
	i, known := a.view.Latest(e.Incident) // raised a moment ago, and not shown yet
	if !known {
		return ""
	}
	return i.Raised.Category
}
