package node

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
	"hivemesh/node/api"
)

// What a person writes here is an attachment at once, on disk a moment later, and then at posts and centres.

// newAttachment is an attachment that an event made here will name.
type newAttachment struct {
	hash    alerts.Hash
	doc     []byte
	holders alerts.Holders // of texts
	*diskWrite
}

// diskWrite is a write to this station's disk. Read err only after done is closed.
type diskWrite struct {
	done chan struct{}
	err  error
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

// add stores what a person wrote: in memory at once, and on disk in the background.
func (a *attachments) add(content *alerts.Attachment) (newAttachment, error) {
	content.Salt = make([]byte, saltBytes)
	rand.Read(content.Salt) // never fails
	doc, err := wire.Canonical.Marshal(content)
	if err != nil {
		return newAttachment{}, err
	}
	if len(doc) > documents.MaxAttachment {
		return newAttachment{}, fmt.Errorf("%w: its texts have %d bytes, at most %d are taken", alerts.ErrEvent, len(doc), documents.MaxAttachment)
	}
	h := alerts.Hash(sha256.Sum256(doc))
	a.use(content.Incident)
	a.load(h, doc, time.Now(), false)
	write := a.write(content.Incident, doc)
	a.noteWrite(h, write)
	return newAttachment{hash: h, doc: doc, diskWrite: write}, nil
}

// noteWrite notes the latest attempt to write an attachment that was taken here. It stays in memory until one succeeds.
func (a *attachments) noteWrite(h alerts.Hash, write *diskWrite) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if w := a.stored[h]; w != nil {
		w.write = write
	}
}

// countFor has attachments that were taken here count for how an earlier event is kept, which they repeat.
func (a *attachments) countFor(event alerts.Hash, added []newAttachment) {
	a.mu.Lock()
	defer a.mu.Unlock()
	for _, d := range added {
		if w := a.stored[d.hash]; w != nil {
			w.event = event
		}
	}
}

func (a *attachments) write(in alerts.IncidentID, doc []byte) *diskWrite {
	w := &diskWrite{done: make(chan struct{})}
	go func() {
		defer close(w.done)
		_, w.err = a.n.peer.Attachments().Put(string(in), doc)
	}()
	return w
}

// makeAttached makes an event whose whole content is an attachment.
func (n *Node) makeAttached(ctx context.Context, by alerts.Subject, in alerts.IncidentID, clientID string, content *alerts.Attachment, kind alerts.Kind) (api.Submitted, error) {
	if err := content.Check(); err != nil {
		return api.Submitted{}, err
	}
	added, err := n.attachments.add(content)
	if err != nil {
		return api.Submitted{}, err
	}
	return n.do(ctx, by, in, clientID, nil, &alerts.Attached{AttachedKind: kind, SHA256: added.hash}, added)
}

// replicate copies an attachment taken here to posts and centres, as far as they do not have it by then, and retries the write to this
// station's disk if that failed; write is nil when it is on disk. On a hung disk it is sent to others from memory.
func (a *attachments) replicate(h alerts.Hash, doc []byte, write *diskWrite, after time.Duration) {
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
		err := a.n.peer.ReplicateAttachment(ctx, w.Incident, doc, had)
		for s := range had {
			a.noteCopy(h, s)
		}
		if !write.succeeded() {
			if write.failed() {
				write = a.write(w.Incident, doc)
				a.noteWrite(h, write)
			}
			return errors.Join(err, errors.New("not on this station's disk"))
		}
		a.n.durability.attachmentSynced(event, h)
		if err == nil {
			a.dropIfObsolete(w.Incident, h)
		}
		return err
	})
}
