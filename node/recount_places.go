package node

import (
	"crypto/sha256"
	"fmt"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster"
	"hivemesh/cluster/wire"
)

// Of all that an audit compares, only the words for an incident's place are written by people. History has the words, and the
// record the hash of their attachment.

// placeWords returns the words for the place of i, as far as have finds them.
func placeWords(i *alerts.Incident, have func(alerts.Hash) *alerts.Attachment) string {
	return alerts.FillTexts(i.Raised.Place, i.OrRepeated(have)).Words
}

// Attachment implements cluster.SnapshotReader: it keeps those with the words for a place. They come after the records.
func (r *recount) Attachment(doc []byte) error {
	if r.places == nil {
		r.places = map[alerts.Hash]*alerts.Attachment{}
		for _, c := range r.cells {
			for _, i := range c.last {
				placeWords(i, func(h alerts.Hash) *alerts.Attachment {
					r.places[h] = nil
					return nil
				})
			}
		}
	}
	h := alerts.Hash(sha256.Sum256(doc))
	if _, wanted := r.places[h]; !wanted {
		return nil
	}
	r.places[h] = &alerts.Attachment{}
	if err := wire.Tolerant.Unmarshal(doc, r.places[h]); err != nil {
		return fmt.Errorf("%w: an attachment: %w", cluster.ErrSnapshot, err)
	}
	return nil
}

// fillPlaces gives each counted incident the words for its place that an honest history has.
func (r *recount) fillPlaces(counted, shown []alerts.IncidentSummary) {
	type incidentKey struct {
		cell alerts.CellID
		in   alerts.IncidentID
	}
	inHistory := map[incidentKey]string{}
	for _, s := range shown {
		inHistory[incidentKey{cell: s.Cell, in: s.ID}] = s.Place
	}
	var orders *alerts.Directory
	last := map[alerts.CellID]map[alerts.IncidentID]*alerts.Incident{}
	for _, c := range r.cells {
		last[c.cell] = c.last
		if d := c.state.Directory(); len(d.Erasures()) > 0 {
			orders = d
		}
	}
	for k := range counted {
		s := &counted[k]
		s.Place = r.honestPlace(last[s.Cell][s.ID], orders, inHistory[incidentKey{cell: s.Cell, in: s.ID}])
	}
}

// honestPlace returns shown if an honest history may have these words for the place of i, and otherwise the right ones.
func (r *recount) honestPlace(i *alerts.Incident, orders *alerts.Directory, shown string) string {
	words := placeWords(i, func(h alerts.Hash) *alerts.Attachment {
		if orders.IsErased(i.ID, h) {
			return &alerts.Attachment{Erased: true}
		}
		if found := r.places[h]; found != nil && found.Incident == i.ID {
			return found
		}
		return nil
	})
	beside := words != i.Raised.Place.Words
	archived, isArchived := i.Latest[alerts.FieldArchive]
	deleted := orders.HasErased(i.ID) || isArchived && r.tables.Rules.TextsExpired(i.Raised.Category, archived.At, time.Now())
	switch {
	case beside && words == "": // the snapshot has nothing to compare with
		return shown
	case shown == "" && (beside || deleted): // they had not arrived when the row was written, or history has forgotten them
		return shown
	}
	return words
}
