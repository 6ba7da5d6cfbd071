package attachments

import (
	"context"
	"crypto/sha256"
	"errors"
	mathrand "math/rand/v2"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/internal/incident/view"
)

// fetchLater asks for an attachment of i that is not here, if this station may hold it, and finds out whether it is lost.
func (a *Store) fetchLater(i *alerts.Incident, h alerts.Hash, ref attachmentRef) {
	self := a.self.Station
	if a.beforeEnd(h, ref) {
		a.fetchAgainLater(i, h, ref)
		return
	}
	a.inquireLater(i, h, ref)
	if !a.mayHold(self, i, ref) || a.tasks.has(h) {
		return
	}
	ask := func(ctx context.Context) error {
		if a.beforeEnd(h, ref) {
			return nil // fetchAgainLater takes over
		}
		return a.fetch(ctx, h, ref)
	}
	if ref.kind != alerts.KindDescribed && ref.holders != alerts.HeldEverywhere {
		ask = withBackoff(ask) // no search depends on it, and it may be lost for as long as the incident is kept
	}
	wait := a.spread()
	if kind, _ := a.keyring.Kind(self); kind.Trusted() && ref.kind != alerts.KindDescribed {
		wait += pushGrace
	}
	a.tasks.schedule(h, wait, ask)
}

// spread returns a random wait before a first request, so that the stations do not all ask at once.
func (a *Store) spread() time.Duration {
	return mathrand.N(time.Duration(len(a.peer.Members())) * fetchSpread)
}

// checkLater checks an incident, and shows it anew, once the disk gives its attachments.
func (a *Store) checkLater(i *alerts.Incident) {
	a.tasks.schedule(checkKey(i.ID), attachmentRetry.First, func(context.Context) error {
		if !a.recall(i.ID) {
			return errors.New("the disk does not give the attachments")
		}
		if i.Status == alerts.StatusArchived { // it is not shown any more
			a.checkIncident(i)
		}
		a.showAnew(i.Cell, i.ID)
		return nil
	})
}

// checkKey names the task of checkLater.
func checkKey(in alerts.IncidentID) alerts.Hash { return sha256.Sum256([]byte(in)) }

func (a *Store) fetch(ctx context.Context, h alerts.Hash, b attachmentRef) error {
	if a.Find(h) != nil || !a.mayHave(a.self.Station, h, b) {
		return nil
	}
	if err := a.texts.FetchAttachment(ctx, b.in, h, b.taker); err != nil {
		return err
	}
	if doc, here := a.texts.Attachments().Document(string(b.in), h); here {
		a.arrived(h, doc)
	}
	return nil
}

// arrived stores an attachment received from another station and updates the incidents that show it.
func (a *Store) arrived(h alerts.Hash, doc []byte) {
	a.load(h, doc, time.Now(), true)
	w := a.Find(h)
	if w == nil {
		return
	}
	if w.Incident == alerts.DirectoryID {
		return // desks are read anew with every look at them
	}
	ref, _ := a.refOf(w.Incident, h)
	a.showAnew(ref.cell, w.Incident)
	if w.Texts != nil {
		a.archive.TextsChanged(ref.cell, w.Incident)
	}
}

// showAnew has the view build the incidents that show an incident's attachments.
func (a *Store) showAnew(cell alerts.CellID, in alerts.IncidentID) {
	for _, id := range a.shownIn(in) {
		a.view.MarkDirty(cell, id, alerts.PriorityDecision)
	}
}

// shownIn returns the incidents that show an incident's attachments: itself and those it was merged into.
func (a *Store) shownIn(in alerts.IncidentID) (out []alerts.IncidentID) {
	for ; in != "" && len(out) <= view.MaxMergeDepth; in = a.mergedInto(in) {
		out = append(out, in)
	}
	return out
}

func (a *Store) mergedInto(in alerts.IncidentID) alerts.IncidentID {
	b, _ := a.view.Header(in)
	return b.MergedInto
}
