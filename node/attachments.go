package node

import (
	"context"
	"crypto/sha256"
	"errors"
	"maps"
	mathrand "math/rand/v2"
	"reflect"
	"slices"
	"sync"
	"time"

	"github.com/google/uuid"
	"go.uber.org/zap"
	"golang.org/x/sync/singleflight"

	"hivemesh/alerts"
	"hivemesh/cluster/wire"
	"hivemesh/node/api"
)

const (
	// An attachment that is to be here is asked for again after attachmentRetryMin, then after twice as long each time, up to
	// attachmentRetryMax: somebody searches without knowing for whom.
	attachmentRetryMin, attachmentRetryMax = 250 * time.Millisecond, 30 * time.Second
	// attachmentTimeout limits one attempt to fetch an attachment.
	attachmentTimeout = 20 * time.Second
	// attachmentParallel limits how many attachments are fetched at once.
	attachmentParallel = 4
	// fetchSpread times the number of stations is the window over which stations spread their first request.
	fetchSpread = 2 * time.Millisecond
	// pushGrace is how long posts and centres wait before they ask for texts: the station that took them sends them by itself.
	pushGrace = 500 * time.Millisecond
	// orphanTTL is how long an attachment is kept whose incident is not known here: its post may be out of reach for weeks.
	orphanTTL = 30 * 24 * time.Hour
)

// attachments stores what people wrote of incidents, as far as this station may hold it: by the rules for texts, descriptions
// of missing persons at every station while the alarm is open, caller details at posts, centres and the station that took the
// call until the incident is archived. What it may no longer hold is deleted, also after the station was down meanwhile.
type attachments struct {
	n            *Node
	tasks        *retryQueue
	stopWatching func()             // cancels the subscription to the view
	photoFetches singleflight.Group // deduplicates concurrent fetches of one photo

	mu     sync.Mutex
	stored map[alerts.Hash]*storedAttachment
	of     map[alerts.IncidentID]map[alerts.Hash]*storedAttachment // the same, by incident
	refs   map[alerts.IncidentID]map[alerts.Hash]attachmentRef     // what the events that are shown here name

	residence residence // stored, of and refs lack most closed incidents

	lost    map[alerts.Hash]bool                       // no station has them
	atPosts map[alerts.IncidentID]map[alerts.Hash]bool // of open incidents: what this station may not hold, and a post has

	ordersSeen map[alerts.Hash]bool // orders to erase that have been carried out since the start

	early      map[alerts.Hash]sentAttachment // sent here before the events that name them
	earlyOrder []alerts.Hash                  // the oldest first; those that were claimed are still in it
	earlyBytes int
	unkept     []sentAttachment // to be written to disk
	keepWake   chan struct{}    // unkept has grown
	keepStop   context.CancelFunc
	keepDone   chan struct{}
}

// storedAttachment is an attachment stored at this station.
type storedAttachment struct {
	*alerts.Attachment
	since          time.Time
	replicated     bool // a post has a copy, or it came from another station
	photoRequested bool // the fetch of its photo has been scheduled
	unkept         bool // it came from another station, and is still to be written

	// Of an attachment that was taken here:
	event  alerts.Hash // that names it
	write  *diskWrite
	copies map[alerts.StationID]bool // posts and centres that have it on disk
}

// attachmentRef says what names an attachment, and who may hold it.
type attachmentRef struct {
	kind    alerts.Kind
	holders alerts.Holders // of texts; empty: kind says who holds it
	cell    alerts.CellID
	in      alerts.IncidentID
	taker   alerts.StationID // where it was written
	home    alerts.StationID // of what a resident wrote: the station whose code was scanned
	at      time.Time        // of what was said of a shift: when that was recorded
	remark  *mergedRemark    // of what a reporter added after his report was merged
}

// mergedRemark counts as a complaint unless it is part of the remaining incident's thread.
type mergedRemark struct {
	event   alerts.Hash
	holders alerts.Holders // if it is no complaint
}

// newAttachments lists the stored attachments and subscribes to the view. Fetching begins when tasks is started.
func newAttachments(n *Node) *attachments {
	a := &attachments{
		n: n, tasks: newRetryQueue(attachmentParallel, attachmentRetryMin, attachmentRetryMax, attachmentTimeout),
		stored: map[alerts.Hash]*storedAttachment{}, of: map[alerts.IncidentID]map[alerts.Hash]*storedAttachment{},
		refs:      map[alerts.IncidentID]map[alerts.Hash]attachmentRef{},
		residence: residence{spared: closedInMemory, lastUse: map[alerts.IncidentID]time.Time{}, evicted: map[uuid.UUID]bool{}},
		lost:      map[alerts.Hash]bool{}, atPosts: map[alerts.IncidentID]map[alerts.Hash]bool{},
		ordersSeen: map[alerts.Hash]bool{}, early: map[alerts.Hash]sentAttachment{}, keepWake: make(chan struct{}, 1), keepDone: make(chan struct{}),
	}
	a.tasks.cleanup = func() {
		a.sweep()
		a.sweepEvicted()
	}
	a.listStored()
	n.view.hasAttachments = a.inMemory
	n.view.withAttachments = func(i *alerts.Incident) *alerts.Incident {
		a.noteRefs(i)
		return n.Rules().WithAttachments(i, a.finder(i))
	}
	a.stopWatching = n.view.watch(func(c api.Change) {
		if c.Incident != nil {
			a.incidentChanged(c.Incident)
		}
	})
	return a
}

// start begins to exchange attachments with other stations.
func (a *attachments) start() {
	a.tasks.start()
	ctx, stop := context.WithCancel(context.Background())
	a.keepStop = stop
	go a.keep(ctx)
}

func (a *attachments) close() error {
	a.stopWatching()
	a.keepStop()
	<-a.keepDone
	return a.tasks.close()
}

// load adds a stored attachment. Unknown fields written by a newer program are ignored.
func (a *attachments) load(h alerts.Hash, doc []byte, since time.Time, replicated bool) {
	w := &storedAttachment{Attachment: &alerts.Attachment{}, since: since, replicated: replicated}
	if err := wire.Tolerant.Unmarshal(doc, w.Attachment); err != nil {
		a.n.log.Warn("attachment is unreadable", zap.String("document", h.Short()), zap.Error(err))
		return
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.stored[h] != nil {
		return
	}
	a.stored[h] = w
	delete(a.lost, h)
	if a.of[w.Incident] == nil {
		a.of[w.Incident] = map[alerts.Hash]*storedAttachment{}
	}
	a.of[w.Incident][h] = w
}

func (a *attachments) find(h alerts.Hash) *alerts.Attachment {
	a.mu.Lock()
	defer a.mu.Unlock()
	if w := a.stored[h]; w != nil {
		return w.Attachment
	}
	return nil
}

// read returns an attachment of an incident, which may be archived: then it is on disk alone.
func (a *attachments) read(in alerts.IncidentID, h alerts.Hash) *alerts.Attachment {
	if a.n.peer.Directory().IsErased(in, h) {
		return &alerts.Attachment{Erased: true}
	}
	if found := a.find(h); found != nil && found.Incident == in {
		return found
	}
	doc, here := a.n.peer.Attachments().Document(string(in), h)
	out := &alerts.Attachment{}
	if !here || wire.Tolerant.Unmarshal(doc, out) != nil {
		return a.missing(h)
	}
	return out
}

// dropIfObsolete deletes a text that this station held only until a post had it.
func (a *attachments) dropIfObsolete(in alerts.IncidentID, h alerts.Hash) {
	i, known := a.n.view.incident(in)
	if w := a.storedOf(in)[h]; known && w != nil && a.obsolete(i, h, w) {
		a.remove(h)
	}
}

// same reports whether two events carry the same attachment, ignoring the salt. Attachments that are not here count
// as the same.
func (a *attachments) same(x, y alerts.Body) bool {
	one, ok := x.(*alerts.Attached)
	other, both := y.(*alerts.Attached)
	if !ok || !both || one.AttachedKind != other.AttachedKind {
		return false
	}
	was, is := a.find(one.SHA256), a.find(other.SHA256)
	return was == nil || is == nil || reflect.DeepEqual(was.Described, is.Described) && reflect.DeepEqual(was.Caller, is.Caller)
}

// noteRefs remembers which attachments the events of an incident name. The view replaces the references by their texts.
func (a *attachments) noteRefs(i *alerts.Incident) {
	for _, m := range append(slices.Clone(i.MergedIncidents), i) {
		if !a.recall(m.ID) {
			a.checkLater(m)
		}
		if refs := a.namedIn(m); len(refs) > 0 {
			a.mu.Lock()
			a.refs[m.ID] = refs
			a.mu.Unlock()
			a.claimEarly(m, refs)
		}
		a.noteIfClosed(m)
	}
}

// namedIn returns the attachments that the events of an incident name, whose references are not replaced yet.
func (a *attachments) namedIn(i *alerts.Incident) map[alerts.Hash]attachmentRef {
	refs := map[alerts.Hash]attachmentRef{}
	for _, l := range a.n.Rules().Attachments(i) {
		refs[l.Event.Body.(*alerts.Attached).SHA256] = attachmentRef{kind: l.Event.Kind, cell: i.Cell, in: i.ID, taker: l.Event.Station}
	}
	complaints := i.Complaints()
	for _, l := range i.Log {
		for h, holders := range a.n.Rules().AttachmentsOf(i, l.Event) {
			refs[h] = refIn(i, &l.Event, holders, complaints)
		}
	}
	return refs
}

// refIn returns the reference to words, a photo or a voice message in an event of i. complaints are those of i.
func refIn(i *alerts.Incident, e *alerts.Event, holders alerts.Holders, complaints map[alerts.Hash]bool) attachmentRef {
	ref := attachmentRef{kind: e.Kind, holders: holders, cell: i.Cell, in: i.ID, taker: e.Station}
	if complaints[e.ID] {
		ref.holders = alerts.HeldByPosts
		if i.MergedInto != "" {
			ref.remark = &mergedRemark{e.ID, holders}
		}
	}
	if e.Actor.Resident() {
		ref.home = i.Home()
	}
	return ref
}

// refsOf returns the attachments that the events of an incident name. The map is never changed.
func (a *attachments) refsOf(in alerts.IncidentID) map[alerts.Hash]attachmentRef {
	a.mu.Lock()
	defer a.mu.Unlock()
	return a.refs[in]
}

// incidentChanged fetches the attachments of an incident that this station may hold and deletes those it may no longer hold.
func (a *attachments) incidentChanged(i *alerts.Incident) {
	for _, m := range append(slices.Clone(i.MergedIncidents), i) {
		a.checkIncident(m)
	}
}

func (a *attachments) checkIncident(i *alerts.Incident) {
	if !a.recall(i.ID) {
		a.checkLater(i)
		return
	}
	defer a.noteIfClosed(i)
	self, refs := a.n.identity.Station, a.refsOf(i.ID)
	for h, ref := range refs {
		a.mu.Lock()
		here := a.stored[h] != nil
		a.mu.Unlock()
		if here || a.expired(i, h) {
			continue
		}
		a.inquireLater(i, h, ref)
		if !a.mayHold(self, i, ref) || a.tasks.has(h) {
			continue
		}
		ask := func(ctx context.Context) error { return a.fetch(ctx, h, ref) }
		if ref.kind != alerts.KindDescribed && ref.holders != alerts.HeldEverywhere {
			ask = withBackoff(ask) // no search depends on it, and it may be lost for as long as the incident is kept
		}
		wait := mathrand.N(time.Duration(len(a.n.peer.Members())) * fetchSpread)
		if kind, _ := a.n.keyring.Kind(self); kind.Trusted() && ref.kind != alerts.KindDescribed {
			wait += pushGrace
		}
		a.tasks.schedule(h, wait, ask)
	}
	for h, w := range a.storedOf(i.ID) {
		if a.obsolete(i, h, w) {
			a.remove(h)
		} else if p := photoOf(w.Attachment); p != nil && a.claimPhoto(h) && a.n.photos.keeps(i.Cell) {
			a.tasks.schedule(*p, 0, func(ctx context.Context) error { return a.fetchPhoto(ctx, *p, []alerts.StationID{i.Station}) })
		}
	}
	if i.Status.Closed() {
		a.mu.Lock()
		delete(a.atPosts, i.ID)
		if i.Status == alerts.StatusArchived {
			delete(a.refs, i.ID)
		}
		a.mu.Unlock()
	}
}

// checkLater checks an incident, and shows it anew, once the disk gives its attachments.
func (a *attachments) checkLater(i *alerts.Incident) {
	a.tasks.schedule(checkKey(i.ID), attachmentRetryMin, func(context.Context) error {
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

// showAnew has the view build the incidents that show an incident's attachments.
func (a *attachments) showAnew(cell alerts.CellID, in alerts.IncidentID) {
	for _, id := range a.shownIn(in) {
		a.n.view.markDirty(cell, id, alerts.PriorityDecision)
	}
}

// storedOf returns the stored attachments of an incident.
func (a *attachments) storedOf(in alerts.IncidentID) map[alerts.Hash]*storedAttachment {
	a.mu.Lock()
	defer a.mu.Unlock()
	return maps.Clone(a.of[in])
}

// kindOf returns the kind of event that an attachment belongs to; empty: it has texts, which any kind may have.
func kindOf(w *alerts.Attachment) alerts.Kind {
	switch {
	case w.Described != nil:
		return alerts.KindDescribed
	case w.Caller != nil:
		return alerts.KindCallerGiven
	}
	return ""
}

func (a *attachments) fetch(ctx context.Context, h alerts.Hash, b attachmentRef) error {
	if a.find(h) != nil || !a.mayHave(a.n.identity.Station, h, b) {
		return nil
	}
	if err := a.n.peer.FetchAttachment(ctx, b.in, h, b.taker); err != nil {
		return err
	}
	if doc, here := a.n.peer.Attachments().Document(string(b.in), h); here {
		a.arrived(h, doc)
	}
	return nil
}

// arrived stores an attachment received from another station and updates the incidents that show it.
func (a *attachments) arrived(h alerts.Hash, doc []byte) {
	a.load(h, doc, time.Now(), true)
	w := a.find(h)
	if w == nil {
		return
	}
	if w.Incident == alerts.DirectoryID {
		return // desks are read anew with every look at them
	}
	ref := a.refsOf(w.Incident)[h]
	a.showAnew(ref.cell, w.Incident)
	if w.Texts != nil {
		a.rewriteHistory(ref.cell, w.Incident)
	}
}

// shownIn returns the incidents that show an incident's attachments: itself and those it was merged into.
func (a *attachments) shownIn(in alerts.IncidentID) (out []alerts.IncidentID) {
	for ; in != "" && len(out) <= maxMergeDepth; in = a.mergedInto(in) {
		out = append(out, in)
	}
	return out
}

func (a *attachments) mergedInto(in alerts.IncidentID) alerts.IncidentID {
	b, _ := a.n.view.header(in)
	return b.MergedInto
}

// remove deletes an attachment and its photo, from memory at once and from disk with retries.
func (a *attachments) remove(h alerts.Hash) {
	a.mu.Lock()
	w := a.stored[h]
	delete(a.stored, h)
	var write *diskWrite
	if w != nil {
		write = w.write
		if delete(a.of[w.Incident], h); len(a.of[w.Incident]) == 0 {
			delete(a.of, w.Incident)
		}
	}
	a.mu.Unlock()
	if w == nil {
		return
	}
	photo := photoOf(w.Attachment)
	a.tasks.schedule(h, 0, func(context.Context) error {
		if write != nil && !write.over() {
			return errors.New("it is still being written")
		}
		if photo != nil && !a.photoShown(*photo) {
			if err := a.n.peer.DropPhoto(*photo); err != nil {
				return err // keep the attachment: it names the photo to delete
			}
		}
		if w.Photo != nil {
			if err := a.n.photos.release(*w.Photo, w.Incident); err != nil {
				return err
			}
		}
		return a.n.peer.Attachments().Delete(string(w.Incident), h)
	})
}
