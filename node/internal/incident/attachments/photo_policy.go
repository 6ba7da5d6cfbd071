package attachments

import (
	"context"
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/media"
)

// Photos and voice messages are held like the words beside them: Store.mayHold decides for both. Posts and centres may
// hold all of them, also an upload that no event names yet. Any other station needs an incident that is not archived.

// photoRef is an event that names a photo, itself or in its description.
type photoRef struct {
	attachmentRef
	incident *alerts.Incident
	line     *alerts.Line
}

// refsTo returns the events that name a photo, in the order in which they were recorded.
func (p *photos) refsTo(h alerts.Hash) (out []photoRef) {
	a := p.store
	for _, i := range p.store.IncidentsWithPhoto(h) {
		if i.Status == alerts.StatusArchived || a.expired(i, h) {
			continue
		}
		complaints := i.Complaints()
		for k := range i.Log {
			l := &i.Log[k]
			if slices.Contains(alerts.MediaIn(l.Event.Body), h) {
				out = append(out, photoRef{refIn(i, &l.Event, p.store.county.Rules().MediaHolders(i, l), complaints), i, l})
			} else if b, ok := l.Event.Body.(*alerts.Attached); ok && a.describesWith(b.SHA256, h) {
				out = append(out, photoRef{refIn(i, &l.Event, "", nil), i, l})
			}
		}
	}
	slices.SortStableFunc(out, func(x, y photoRef) int {
		switch {
		case x.line.Provisional == y.line.Provisional:
			return x.line.At.Compare(y.line.At)
		case x.line.Provisional:
			return 1
		}
		return -1
	})
	return out
}

// photosIn returns the references to the photos and voice messages in the lines of i from one on.
func photosIn(r *alerts.Rules, i *alerts.Incident, from int, complaints map[alerts.Hash]bool) (out []attachmentRef) {
	for k := from; k < len(i.Log); k++ {
		if l := &i.Log[k]; len(alerts.MediaIn(l.Event.Body)) > 0 {
			out = append(out, refIn(i, &l.Event, r.MediaHolders(i, l), complaints))
		}
	}
	return out
}

// mayHoldHere reports whether this station may hold a photo.
func (p *photos) mayHoldHere(h alerts.Hash) bool {
	return p.store.self.Kind.Trusted() || slices.ContainsFunc(p.refsTo(h), func(r photoRef) bool {
		return p.store.mayHold(p.store.self.Station, r.incident, r.attachmentRef)
	})
}

// namedWithin is how long after its upload the first event names a photo at the latest. One that was here before belongs to an
// archived incident.
const namedWithin = 48 * time.Hour

// mayGive reports whether a photo may be sent to a station that is no post or centre. Every box reads the hashes in the record, and
// could name one in an event of its own. So after the first event that names a photo, only those count that the same person made
// at the same station, or that somebody who works incidents made at a post or centre.
func (p *photos) mayGive(to alerts.StationID, h alerts.Hash) bool {
	refs := p.refsTo(h)
	if len(refs) == 0 {
		return false
	}
	named := refs[0].line.At
	if refs[0].line.Provisional {
		named = time.Now() // its maker chose the time
	}
	first := named.Sub(p.store.media.PhotoSince(h)) < namedWithin
	return slices.ContainsFunc(refs, func(r photoRef) bool {
		kind, _ := p.store.keyring.Kind(r.taker)
		own := first && r.taker == refs[0].taker && r.line.Event.Actor == refs[0].line.Event.Actor
		return (own || kind.Trusted() && alerts.WorksIncidents(r.line.By.Roles)) && p.store.mayHold(to, r.incident, r.attachmentRef)
	})
}

// giveUp deletes a photo that this station may not hold. It fails until a post or centre has it on disk; first are asked first.
func (p *photos) giveUp(ctx context.Context, h alerts.Hash, first []alerts.StationID) error {
	if p.mayHoldHere(h) {
		return nil
	}
	if err := p.store.media.OfferPhoto(ctx, h, first...); err != nil {
		return err
	}
	return p.store.media.DeletePhoto(h)
}

// giveUpAll finds the photos that no change of an incident brings up: those of archived incidents, and those that other rules or
// another territory have taken from this station.
func (p *photos) giveUpAll() {
	if p.store.self.Kind.Trusted() {
		return
	}
	keepers := p.keepers(p.store.peer.CellOf(p.store.self.Station))
	for _, h := range p.store.media.ReferencedPhotos() {
		if !p.tasks.has(h) {
			p.tasks.schedule(h, 0, func(ctx context.Context) error {
				_ = p.giveUp(ctx, h, keepers) // the next sweep tries again: no post may ever take it, and links are metered
				return nil
			})
		}
	}
}

// offered fetches a photo from the station that offers it, which need not be the one that made its event.
func (p *photos) offered(by alerts.StationID, h alerts.Hash) {
	for _, in := range p.incidentsNaming(h) {
		if i, shown := p.store.view.Shown(in); shown && p.keeps(i.Cell) && !p.store.expired(i, h) {
			p.schedule(i, h, by)
		}
	}
}

// photoPolicy lets the cluster ask which photos may be sent to a peer. Before Load only posts and centres get any.
func (a *Store) photoPolicy() media.Policy {
	return media.Policy{
		MayServe: func(to alerts.StationID, h alerts.Hash) bool {
			kind, _ := a.keyring.Kind(to)
			_, gone := a.keyring.Revocation(to)
			return !gone && (kind.Trusted() || a.keepsVoice(h) || a.loaded.Load() && a.photos.mayGive(to, h))
		},
		Offered: func(by alerts.StationID, h alerts.Hash) {
			if a.loaded.Load() {
				a.photos.offered(by, h)
			}
		},
	}
}
