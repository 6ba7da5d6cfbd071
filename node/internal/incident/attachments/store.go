package attachments

import (
	"context"
	"errors"
	"reflect"
	"sync"
	"sync/atomic"
	"time"

	"github.com/google/uuid"
	"go.uber.org/zap"
	"golang.org/x/sync/singleflight"

	"hivemesh/alerts"
	"hivemesh/cluster/retry"
	"hivemesh/cluster/trust"
	"hivemesh/cluster/wire"
	"hivemesh/node/api"
	"hivemesh/node/internal/county"
	"hivemesh/node/internal/incident/archive"
	"hivemesh/node/internal/incident/durability"
	"hivemesh/node/internal/incident/view"
)

const (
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

// attachmentRetry is the wait before a missing attachment is asked for again. It stays short: somebody searches without knowing
// for whom.
var attachmentRetry = retry.Backoff{First: 250 * time.Millisecond, Longest: 30 * time.Second}

// Store keeps what people wrote of incidents, as far as this station may hold it: by the rules for texts, descriptions
// of missing persons at every station while the alarm is open and at posts and centres for a day longer, caller details at posts,
// centres and the station that took the call until the incident is archived. What it may no longer hold is deleted, also after the
// station was down meanwhile.
type Store struct {
	ListVoices func() map[alerts.Hash]VoiceUse // the warnings' recordings; set before Start

	self       trust.Who
	peer       Peer
	texts      Texts
	media      Media
	keyring    *trust.Keyring
	county     *county.County
	view       *view.View
	archive    *archive.Archive
	durability *durability.Tracker
	log        *zap.Logger

	loaded       atomic.Bool // the cluster asks before that; then nothing may be exchanged
	photos       *photos
	tasks        *retryQueue
	stopWatching func()                                   // cancels the subscription to the view
	photoFetches singleflight.Group                       // deduplicates concurrent fetches of one photo
	voiceTasks   *retryQueue                              // a warning's recording waits behind no photo
	voices       atomic.Pointer[map[alerts.Hash]VoiceUse] // as last listed

	mu       sync.Mutex
	stored   map[alerts.Hash]*storedAttachment
	of       map[alerts.IncidentID]map[alerts.Hash]*storedAttachment // the same, by incident
	refs     map[alerts.IncidentID]map[alerts.Hash]attachmentRef     // what the events that are shown here name
	progress map[alerts.IncidentID]*progress                         // of long incidents
	replies  map[alerts.Hash]attachmentRef                           // the part of the directory's refs that KeepReplies gave; nil before that

	residence residence // stored, of and refs lack most closed incidents

	lost    map[alerts.Hash]alerts.IncidentID          // no station has them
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

// New returns a store that fills the view's incidents. It is of no use before Load.
func New(cfg Config) *Store {
	a := &Store{
		self: cfg.Self, peer: cfg.Peer, texts: cfg.Texts, media: cfg.Media, keyring: cfg.Keyring, county: cfg.County, view: cfg.View,
		archive: cfg.Archive, durability: cfg.Durability, log: cfg.Log,
		tasks:  newRetryQueue(attachmentParallel, attachmentRetry, attachmentTimeout),
		stored: map[alerts.Hash]*storedAttachment{}, of: map[alerts.IncidentID]map[alerts.Hash]*storedAttachment{},
		refs:      map[alerts.IncidentID]map[alerts.Hash]attachmentRef{},
		progress:  map[alerts.IncidentID]*progress{},
		residence: residence{spared: closedInMemory, lastUse: map[alerts.IncidentID]time.Time{}, evicted: map[uuid.UUID]bool{}},
		lost:      map[alerts.Hash]alerts.IncidentID{}, atPosts: map[alerts.IncidentID]map[alerts.Hash]bool{},
		ordersSeen: map[alerts.Hash]bool{}, early: map[alerts.Hash]sentAttachment{}, keepWake: make(chan struct{}, 1), keepDone: make(chan struct{}),
	}
	a.photos, a.voiceTasks = newPhotos(a), newRetryQueue(attachmentParallel, attachmentRetry, photoTimeout)
	a.voices.Store(new(map[alerts.Hash]VoiceUse))
	sweepArchive := sync.OnceFunc(a.sweepArchive)
	a.tasks.cleanup = func() {
		sweepArchive()
		a.Sweep()
		a.SweepEvicted()
	}
	a.view.Attach(a)
	a.stopWatching = a.view.Watch(func(c api.Change) {
		if c.Incident != nil {
			a.published(c.Incident)
		}
	})
	a.texts.GuardAttachments(a.policy(), a.photoPolicy())
	a.texts.HandleTopic(textTopic, a.received)
	a.texts.HandleTopic(textKeptTopic, a.keptElsewhere)
	return a
}

// Load lists what is on disk, once the cluster is open and before the view is filled. From then on other stations are served.
func (a *Store) Load() {
	a.listStored()
	a.loaded.Store(true)
}

// Start begins to fetch, copy and delete in the background, until Close.
func (a *Store) Start() {
	a.photos.start()
	a.tasks.start()
	a.voiceTasks.start()
	ctx, stop := context.WithCancel(context.Background())
	a.keepStop = stop
	go a.keep(ctx)
}

// Close ends what Start began.
func (a *Store) Close() error {
	a.stopWatching()
	a.keepStop()
	<-a.keepDone
	return errors.Join(a.tasks.close(), a.photos.tasks.close(), a.voiceTasks.close())
}

// load adds a stored attachment. Unknown fields written by a newer program are ignored.
func (a *Store) load(h alerts.Hash, doc []byte, since time.Time, replicated bool) {
	w := &storedAttachment{Attachment: &alerts.Attachment{}, since: since, replicated: replicated}
	if err := wire.Tolerant.Unmarshal(doc, w.Attachment); err != nil {
		a.log.Warn("attachment is unreadable", zap.String("document", h.Short()), zap.Error(err))
		return
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.stored[h] != nil {
		return
	}
	a.stored[h] = w
	delete(a.lost, h)
	a.changedLocked(w.Incident, h)
	if a.of[w.Incident] == nil {
		a.of[w.Incident] = map[alerts.Hash]*storedAttachment{}
	}
	a.of[w.Incident][h] = w
}

// Find returns an attachment that is in memory, or nil.
func (a *Store) Find(h alerts.Hash) *alerts.Attachment {
	a.mu.Lock()
	defer a.mu.Unlock()
	if w := a.stored[h]; w != nil {
		return w.Attachment
	}
	return nil
}

// Read returns an attachment of an incident, which may be archived: then it is on disk alone. It does not find a description
// whose alarm has ended, which is for desks alone.
func (a *Store) Read(in alerts.IncidentID, h alerts.Hash) *alerts.Attachment {
	found := a.read(in, h)
	if found != nil && found.Described != nil && a.searchEnded(in) {
		return a.missing(h)
	}
	return found
}

func (a *Store) read(in alerts.IncidentID, h alerts.Hash) *alerts.Attachment {
	if a.peer.Directory().IsErased(in, h) {
		return &alerts.Attachment{Erased: true}
	}
	if found := a.Find(h); found != nil && found.Incident == in {
		return found
	}
	doc, here := a.texts.Attachments().Document(string(in), h)
	out := &alerts.Attachment{}
	if !here || wire.Tolerant.Unmarshal(doc, out) != nil {
		return a.missing(h)
	}
	return out
}

// dropIfObsolete deletes a text that this station held only until a post had it.
func (a *Store) dropIfObsolete(in alerts.IncidentID, h alerts.Hash) {
	if w := a.storedIn(in, h); w != nil && isReply(w) {
		a.dropReply(h)
		return
	}
	i, known := a.view.Shown(in)
	if w := a.storedIn(in, h); known && w != nil && a.obsolete(i, h, w) {
		a.remove(h)
	}
}

// Same reports whether two events carry the same attachment, ignoring the salt. Attachments that are not here count
// as the same.
func (a *Store) Same(x, y alerts.Body) bool {
	one, ok := x.(*alerts.Attached)
	other, both := y.(*alerts.Attached)
	if !ok || !both || one.AttachedKind != other.AttachedKind {
		return false
	}
	was, is := a.Find(one.SHA256), a.Find(other.SHA256)
	return was == nil || is == nil || reflect.DeepEqual(was.Described, is.Described) && reflect.DeepEqual(was.Caller, is.Caller)
}

// storedIn returns a stored attachment of an incident, or nil.
func (a *Store) storedIn(in alerts.IncidentID, h alerts.Hash) *storedAttachment {
	a.mu.Lock()
	defer a.mu.Unlock()
	return a.of[in][h]
}

// remove deletes an attachment and its photo, from memory at once and from disk with retries.
func (a *Store) remove(h alerts.Hash) {
	a.mu.Lock()
	w := a.stored[h]
	delete(a.stored, h)
	var write *diskWrite
	if w != nil {
		write = w.write
		a.changedLocked(w.Incident, h)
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
		if header, shown := a.view.Header(w.Incident); shown && w.Described != nil && a.self.Kind.Trusted() {
			a.showAnew(header.Cell, w.Incident) // desks were still shown it
		}
		if photo != nil && !a.photoShown(*photo) {
			if err := a.media.DropPhoto(*photo); err != nil {
				return err // keep the attachment: it names the photo to delete
			}
		}
		if w.Photo != nil {
			if err := a.photos.release(*w.Photo, w.Incident); err != nil {
				return err
			}
		}
		return a.texts.Attachments().Delete(string(w.Incident), h)
	})
}
