package node

import (
	"slices"

	"hivemesh/alerts"
	"hivemesh/cluster/gossip"
)

// detachTexts moves what a person wrote from e to attachments, which e names. While a station of the county runs a program that
// does not know them, texts stay in the event: its screens would have nothing to show.
func (n *Node) detachTexts(e *alerts.Event) (added []newAttachment, err error) {
	format := uint64(alerts.FormatTexts)
	if e.Kind == alerts.KindDeskTaken {
		format = alerts.FormatShiftTexts
	}
	if e.Actor == "" || alerts.InDirectory(e.Kind) && e.Kind != alerts.KindDeskTaken || len(n.peer.StationsBelowFormat(format)) > 0 {
		return nil, nil
	}
	category := n.categoryOf(e)
	body, placeName := n.splitPlaceName(*e)
	body, err = n.Rules().Detach(category, body, func(h alerts.Holders, texts []string) (alerts.Hash, error) {
		a, err := n.attachments.add(&alerts.Attachment{Incident: e.Incident, Category: category, Texts: texts})
		a.holders = h
		added = append(added, a)
		return a.hash, err
	})
	if err != nil {
		n.attachments.discard(added)
		return nil, err
	}
	if placeName != "" {
		body.(*alerts.Raised).Place.Words = placeName
	}
	e.Body = body
	return added, nil
}

// splitPlaceName takes the words for the place out of an alert where they are the name of its station, as with every alarm
// that is only tapped at a kiosk: nobody wrote them.
func (n *Node) splitPlaceName(e alerts.Event) (rest alerts.Body, name string) {
	b, raised := e.Body.(*alerts.Raised)
	if !raised || b.Place.Words == "" || !slices.ContainsFunc(n.peer.Members(), func(m gossip.Member) bool { return m.Station == e.Home() && m.Name == b.Place.Words }) {
		return e.Body, ""
	}
	r := *b
	r.Place.Words = ""
	return &r, b.Place.Words
}

// textsInside counts what people wrote in an event itself.
func (n *Node) textsInside(category string, e alerts.Event) int {
	e.Body, _ = n.splitPlaceName(e)
	return n.Rules().TextsInside(category, e)
}

func (n *Node) categoryOf(e *alerts.Event) string {
	if b, ok := e.Body.(*alerts.Raised); ok {
		return b.Category
	}
	if b, ok := e.Body.(*alerts.Corrected); ok && b.Category != "" {
		return b.Category
	}
	if h, known := n.view.header(e.Incident); known { // the disk may not give a closed incident
		return h.Category
	}
	i, known := n.latestIncident(e.Incident) // raised a moment ago, and not shown yet
	if !known {
		return ""
	}
	return i.Raised.Category
}

// discard deletes attachments whose event was not made after all.
func (a *attachments) discard(added []newAttachment) {
	for _, d := range added {
		a.remove(d.hash)
	}
}

// sameAction reports whether a person's action b says the same as one that was made, as far as its texts are here: made again,
// it has another salt.
func (n *Node) sameAction(made, b alerts.Body) bool {
	if sameBody(alerts.FillTexts(made, n.attachments.find), b) || n.attachments.same(made, b) {
		return true
	}
	return alerts.LacksTexts(made, n.attachments.find) && sameBody(alerts.WithoutTexts(made), alerts.WithoutTexts(b))
}

// partyInRecord is a party as the event has it that named it: there, what somebody wrote is a reference.
func (n *Node) partyInRecord(i *alerts.Incident, party string) string {
	for _, p := range i.Parties {
		if alerts.FillTexts(p, n.attachments.find) == party {
			return p
		}
	}
	return party
}

// sameRaise is sameAction for an alert: the judge compares all but the texts.
func (n *Node) sameRaise(made, r alerts.Raised) bool {
	return alerts.LacksTexts(made, n.attachments.find) || r.Same(alerts.FillTexts(made, n.attachments.find))
}
