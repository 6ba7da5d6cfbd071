package attachments

import (
	"context"
	"crypto/sha256"
	"errors"
	"maps"
	"slices"
	"sync"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/wire"
)

// Texts and photos of an incident are deleted some years after it was archived, and earlier if the county orders it. Each station does
// so by itself, from what the record says, so that one that was off deletes when it is back.

// nameOf returns what an order to erase calls an attachment: its hash, or that of the photo it stands for.
func nameOf(h alerts.Hash, w *alerts.Attachment) alerts.Hash {
	if w.Photo != nil {
		return *w.Photo
	}
	return h
}

// expired reports whether an attachment or photo of an incident that is shown here is to be deleted wherever it is.
func (a *Store) expired(i *alerts.Incident, name alerts.Hash) bool {
	if a.peer.Directory().IsErased(i.ID, name) || a.noticeOver(i) {
		return true
	}
	archived, is := i.Latest[alerts.FieldArchive]
	return is && i.Status == alerts.StatusArchived && a.yearsOver(i.Raised.Category, archived.At)
}

// noticeOver reports whether i is a notice that was withdrawn or has ended. A withdrawal counts once it is recorded, since it may
// yet be refused. Stations before FormatFacts would go on asking for its words.
func (a *Store) noticeOver(i *alerts.Incident) bool {
	if !i.IsNotice() || recordedLines(i) < len(i.Log) || !a.county.Understands(alerts.FormatFacts) {
		return false
	}
	if p, stands := a.county.Rules().PostingOf(i); stands {
		return a.yearsOver(alerts.NoticeCategory, p.Ends)
	}
	return i.HasLine(func(l *alerts.Line) bool { return l.Event.Kind == alerts.KindPublished && l.Verdict.Accepted() })
}

// yearsOver reports whether the texts of an incident that was archived at that time have been kept long enough.
func (a *Store) yearsOver(category string, archived time.Time) bool {
	now, agreed := a.peer.AgreedTime()
	return agreed && a.county.Rules().TextsExpired(category, archived, now)
}

// finder returns how the attachments of some incidents are found for their readers. An event can name any attachment: those of
// other incidents are not shown, whoever made it.
func (a *Store) finder(shown ...*alerts.Incident) func(alerts.Hash) *alerts.Attachment {
	return func(h alerts.Hash) *alerts.Attachment {
		for _, m := range shown {
			if _, named := a.refOf(m.ID, h); named && a.expired(m, h) {
				return &alerts.Attachment{Erased: true}
			}
		}
		found := a.Find(h)
		if found == nil {
			return a.missing(h)
		}
		if !slices.ContainsFunc(shown, func(m *alerts.Incident) bool { return m.ID == found.Incident }) {
			return nil
		}
		return found
	}
}

// notePhoto remembers on disk to which incident a photo belongs that is here, so that it goes with the incident's texts.
func (a *Store) notePhoto(i *alerts.Incident, photo alerts.Hash) error {
	if !a.media.HasPhoto(photo) {
		return nil
	}
	doc, err := wire.Canonical.Marshal(&alerts.Attachment{Incident: i.ID, Category: i.Raised.Category, Photo: &photo})
	if err != nil {
		return err
	}
	h := alerts.Hash(sha256.Sum256(doc))
	if a.Find(h) != nil {
		return nil
	}
	if _, err := a.texts.Attachments().Put(string(i.ID), doc); err != nil {
		return err
	}
	a.load(h, doc, time.Now(), false)
	return nil
}

// Sweep deletes attachments that no incident here needs: their incident was archived or dropped while the station was
// down, or a crash came between attachment and event.
func (a *Store) Sweep() { a.sweep(func(alerts.IncidentID) bool { return false }) }

// SweepAtStart is Sweep without the closed incidents that are shown. The view has just had those checked that it built, and
// the kiosk would wait while each is read from the record again.
func (a *Store) SweepAtStart() {
	a.sweep(func(in alerts.IncidentID) bool {
		h, shown := a.view.Header(in)
		return shown && h.Status.Closed()
	})
}

func (a *Store) sweep(skip func(alerts.IncidentID) bool) {
	archived := a.loadForSweep()
	a.mu.Lock()
	here := maps.Clone(a.stored)
	a.mu.Unlock()
	for h, w := range here {
		if !skip(w.Incident) && a.unneeded(h, w) {
			a.remove(h)
		}
	}
	for _, in := range archived {
		by, _ := a.view.Archived(in)
		young := a.peer.Now().Before(by.At.AddDate(1, 0, 0)) // a year is the shortest time that rules can give
		if !young || a.peer.Directory().HasErased(in) {
			a.sweepArchivedIncident(in)
		}
	}
}

// sweepArchive reads every archived incident that has attachments here, however young. It finds the notices that were archived
// while this station was off or ran an older program, so once after a start is enough.
func (a *Store) sweepArchive() {
	for _, of := range a.texts.Attachments().Incidents() {
		a.sweepArchivedIncident(alerts.IncidentID(of))
	}
}

// evictedPerSweep is how many closed incidents whose attachments are on disk alone are checked with each sweep: a third
// of a second of work. It finds what a changed territory has made obsolete, and what a damaged disk has lost.
const evictedPerSweep = 1000

// SweepEvicted is the hourly check of some closed incidents whose attachments are on disk alone.
func (a *Store) SweepEvicted() {
	for _, in := range a.someEvicted(evictedPerSweep) {
		if i, shown := a.view.Shown(in); shown {
			a.Check(i)
		} else if !a.view.Unread(in) {
			a.loadFromDisk(in) // it is gone; the next sweep finds what is left of it
		}
	}
}

func (a *Store) unneeded(h alerts.Hash, w *storedAttachment) bool {
	if isReply(w) {
		return a.replyUnneeded(h, w)
	}
	if w.Incident == alerts.DirectoryID {
		ref, named := a.refOf(w.Incident, h)
		return named && a.shiftExpired(h, ref) || !named && time.Since(w.since) > orphanTTL
	}
	if i, known := a.view.Shown(w.Incident); known {
		return a.obsolete(i, h, w)
	}
	if a.peer.Directory().IsErased(w.Incident, nameOf(h, w.Attachment)) {
		return true
	}
	if a.view.Unread(w.Incident) {
		return false
	}
	if _, archived := a.view.Archived(w.Incident); archived {
		return w.Texts == nil && w.Photo == nil // sweepArchivedIncident knows when those go
	}
	if w.Photo != nil {
		return false // evidence of an incident whose record may still arrive
	}
	age := time.Since(w.since)
	return age > orphanTTL || age > sweepEvery && (w.replicated || w.Described != nil)
}

// sweepArchivedIncident deletes what is stored of an archived incident and has been kept long enough, or is to be erased.
func (a *Store) sweepArchivedIncident(in alerts.IncidentID) {
	by, archived := a.view.Archived(in)
	orders := a.peer.Directory()
	if !archived {
		return
	}
	list, err := a.texts.Attachments().Of(string(in))
	if err != nil {
		a.log.Warn("attachments cannot be read", zap.Error(err))
	}
	// The desk may have corrected the incident into a category that is kept for longer than the one a text was written under.
	overAsCorrected := sync.OnceValue(func() bool {
		category, _, _ := a.archive.CategoryOf(context.Background(), in)
		return category == "" || a.yearsOver(category, by.At)
	})
	deleted := 0
	for h, d := range list {
		var w alerts.Attachment
		deleting := a.Find(h) == nil && a.tasks.has(h)
		if deleting || wire.Tolerant.Unmarshal(d.Document, &w) != nil {
			continue
		}
		over := w.Category == alerts.NoticeCategory || a.yearsOver(w.Category, by.At) && overAsCorrected()
		if over || orders.IsErased(in, nameOf(h, &w)) {
			a.load(h, d.Document, d.Since, true)
			a.remove(h)
			deleted++
		}
	}
	if deleted == 0 {
		return
	}
	a.log.Info("texts and photos of an archived incident deleted", zap.String("incident", string(in)), zap.Int("documents", deleted))
	a.archive.Forget(in)
}

// ErasureOrdered carries out the orders to erase that this station has not carried out since it started. It never blocks.
func (a *Store) ErasureOrdered() {
	if !a.loaded.Load() {
		return // it is called again after Load
	}
	for _, o := range a.peer.Directory().Erasures() {
		a.mu.Lock()
		done := a.ordersSeen[o.Ref.Event]
		a.ordersSeen[o.Ref.Event] = true
		a.mu.Unlock()
		if !done {
			a.tasks.schedule(o.Ref.Event, 0, func(context.Context) error { return a.erase(o.Of) })
		}
	}
}

// erase deletes what the county ordered to erase of an incident. Of one that is shown here, the view's next change does it.
func (a *Store) erase(in alerts.IncidentID) error {
	a.archive.Forget(in)
	if _, archived := a.view.Archived(in); archived {
		a.sweepArchivedIncident(in)
		return nil
	}
	i, shown := a.view.Shown(in)
	if !shown && a.view.Unread(in) {
		return errors.New("the disk does not give the incident")
	}
	if !shown {
		return nil // Sweep deletes what is here of it
	}
	a.showAnew(i.Cell, in)
	a.archive.TextsChanged(i.Cell, in)
	return nil
}
