package attachments

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"errors"
	"fmt"
	"maps"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/documents"
	"hivemesh/cluster/wire"
)

// What a person writes here is an attachment at once, on disk a moment later, and then at posts and centres.

// Taken is an attachment that an event made here will name.
type Taken struct {
	Hash    alerts.Hash
	in      alerts.IncidentID
	doc     []byte
	holders alerts.Holders // of texts
	*diskWrite
}

// Hashes returns the hashes of attachments.
func Hashes(list []Taken) (out []alerts.Hash) {
	for _, d := range list {
		out = append(out, d.Hash)
	}
	return out
}

// OnDisk waits for the first attempt to write the attachment, and reports whether it has succeeded before ctx ended.
func (d Taken) OnDisk(ctx context.Context) bool {
	select {
	case <-d.done:
		return d.err == nil
	case <-ctx.Done():
		return false
	}
}

// saltBytes is the length of an attachment's salt, which prevents guessing a text from its hash.
const saltBytes = 16

var errDiscarded = errors.New("its event was not made")

// diskWrite is a write to this station's disk. Read err only after done is closed.
type diskWrite struct {
	done chan struct{}
	err  error
}

func newDiskWrite() *diskWrite { return &diskWrite{done: make(chan struct{})} }

func (w *diskWrite) end(err error) {
	w.err = err
	close(w.done)
}

// succeeded reports whether the document is on disk; w is nil if it was before.
func (w *diskWrite) succeeded() bool { return w == nil || w.over() && w.err == nil }

func (w *diskWrite) failed() bool { return w != nil && w.over() && w.err != nil }

func (w *diskWrite) over() bool {
	select {
	case <-w.done:
		return true
	default:
		return false
	}
}

// Add has what a person wrote in memory. Keep or Discard must follow. Content without a salt gets a random one.
func (a *Store) Add(content *alerts.Attachment) (Taken, error) {
	if content.Salt == nil {
		content.Salt = make([]byte, saltBytes)
		rand.Read(content.Salt) // never fails
	}
	doc, err := wire.Canonical.Marshal(content)
	if err != nil {
		return Taken{}, err
	}
	if len(doc) > documents.MaxAttachment {
		return Taken{}, fmt.Errorf("%w: its texts have %d bytes, at most %d are taken", alerts.ErrEvent, len(doc), documents.MaxAttachment)
	}
	h := alerts.Hash(sha256.Sum256(doc))
	a.use(content.Incident)
	a.load(h, doc, time.Now(), false)
	write := newDiskWrite()
	a.noteWrite(h, write)
	return Taken{Hash: h, in: content.Incident, doc: doc, diskWrite: write}, nil
}

// AddReporter is Add for the attachment that says whose an alias is. It adds nothing if who is nil, is here, or was erased.
func (a *Store) AddReporter(alias alerts.PersonID, who *alerts.Attachment) ([]Taken, error) {
	h, _ := alias.HiddenIn()
	if who == nil || a.Find(h) != nil || a.peer.Directory().IsErased(who.Incident, h) {
		return nil, nil
	}
	one, err := a.Add(who)
	return []Taken{one}, err
}

// KeepFor is Keep for attachments that an earlier event of i names.
func (a *Store) KeepFor(i *alerts.Incident, added []Taken) {
	if len(added) > 0 {
		a.Keep(added)
		a.showAnew(i.Cell, i.ID)
	}
}

// noteWrite notes the latest attempt to write an attachment that was taken here. It stays in memory until one succeeds.
func (a *Store) noteWrite(h alerts.Hash, write *diskWrite) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if w := a.stored[h]; w != nil {
		w.write = write
	}
}

// CountFor has attachments that were taken here count for how an earlier event is kept, which they repeat.
func (a *Store) CountFor(event alerts.Hash, added []Taken) {
	a.mu.Lock()
	defer a.mu.Unlock()
	for _, d := range added {
		if w := a.stored[d.Hash]; w != nil {
			w.event = event
		}
	}
}

// write writes attachments in the background, all at once.
func (a *Store) write(list ...Taken) {
	docs := make([]documents.IncidentDocument, len(list))
	for k, d := range list {
		docs[k] = documents.IncidentDocument{Of: string(d.in), Hash: d.Hash, Document: d.doc}
	}
	go func() {
		err := a.texts.Attachments().PutAll(docs)
		for _, d := range list {
			d.end(err)
		}
	}()
}

// Keep has attachments written to disk, and copied to the posts and centres that do not confirm what was sent along with their event.
// Call it when the event is on its way: the disk competes with it for the processor.
func (a *Store) Keep(added []Taken) {
	if len(added) == 0 {
		return
	}
	a.write(added...)
	for _, d := range added {
		a.replicate(d.Hash, d.doc, d.diskWrite, ackGrace)
	}
}

// replicate copies an attachment taken here to posts and centres, as far as they do not have it by then, and retries the write to this
// station's disk if that failed; write is nil when it is on disk. On a hung disk it is sent to others from memory.
func (a *Store) replicate(h alerts.Hash, doc []byte, write *diskWrite, after time.Duration) {
	a.tasks.schedule(h, after, func(ctx context.Context) error {
		a.mu.Lock()
		w := a.stored[h]
		if w == nil {
			a.mu.Unlock()
			return nil // deleted meanwhile
		}
		had, event := maps.Clone(w.copies), w.event
		a.mu.Unlock()
		if had == nil {
			had = map[alerts.StationID]bool{}
		}
		err := a.texts.ReplicateAttachment(ctx, w.Incident, doc, had)
		for s := range had {
			a.noteCopy(h, s)
		}
		if !write.succeeded() {
			if write.failed() {
				write = newDiskWrite()
				a.noteWrite(h, write)
				a.write(Taken{Hash: h, in: w.Incident, doc: doc, diskWrite: write})
			}
			return errors.Join(err, errors.New("not on this station's disk"))
		}
		a.durability.AttachmentSynced(event, h)
		if err == nil {
			a.dropIfObsolete(w.Incident, h)
		}
		return err
	})
}

// Discard deletes attachments whose event was not made after all.
func (a *Store) Discard(added []Taken) {
	for _, d := range added {
		d.end(errDiscarded)
		a.remove(d.Hash)
	}
}
