package attachments

import (
	"context"
	"crypto/sha256"
	"slices"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster"
	"hivemesh/cluster/documents"
	"hivemesh/cluster/pending"
	"hivemesh/cluster/wire"
)

// What somebody wrote is sent to other stations over the streams that carry the events, a short text right before the event that
// names it: so it is there when the incident is shown. Posts and centres answer when they have it on disk. Who does not get it that
// way, or runs a program that does not know these messages, asks for it or is offered it.

const (
	textTopic     = "text"      // an attachment
	textKeptTopic = "text-kept" // the hashes of attachments that are on the sender's disk
	// maxAhead is how long an attachment may be to go before its event, in bytes: a packet. On a slow link an alarm waits 20 ms for it.
	maxAhead = 1 << 10
	// ackGrace is how long the station that took texts waits for other posts to say that they have them, before it offers them.
	ackGrace = 500 * time.Millisecond
	// maxEarly limits the attachments, in bytes, that wait for the event that names them, and earlyTTL for how long.
	maxEarly = 4 << 20
	earlyTTL = time.Minute
	// gatherTexts is how long texts from other stations wait for more of them, to share one write and one answer.
	gatherTexts = 20 * time.Millisecond
	// keptAtOnce limits how many share one write and one answer.
	keptAtOnce = 256
)

// sentAttachment is an attachment as another station sent it.
type sentAttachment struct {
	of   alerts.IncidentID
	hash alerts.Hash
	doc  []byte
	from alerts.StationID
	at   time.Time
}

// Messages returns the attachments of an event that is made here as they are sent: those that go right before it, and the others, which
// follow. They are for posts and centres, and what the public side may know for all. Stations of the incident's village ask for theirs.
func (a *Store) Messages(i *alerts.Incident, e alerts.Event, added []Taken) (before, after []pending.Message) {
	for _, d := range added {
		a.mu.Lock()
		if w := a.stored[d.Hash]; w != nil && w.event.IsZero() {
			w.event = e.ID
		}
		a.mu.Unlock()
		public := i != nil && a.isPublic(i, attachmentRef{kind: e.Kind, holders: d.holders})
		m := pending.Message{Topic: textTopic, Body: d.doc, To: func(peer alerts.StationID) bool {
			kind, certified := a.keyring.Kind(peer)
			_, gone := a.keyring.Revocation(peer)
			return certified && !gone && (public || kind.Trusted())
		}}
		if len(d.doc) <= maxAhead {
			before = append(before, m)
		} else {
			after = append(after, m)
		}
	}
	return before, after
}

// received takes an attachment that another station sent. It never blocks.
func (a *Store) received(_ string, from alerts.StationID, doc []byte) {
	w := &alerts.Attachment{}
	if len(doc) > documents.MaxAttachment || wire.Tolerant.Unmarshal(doc, w) != nil {
		return
	}
	h := alerts.Hash(sha256.Sum256(doc))
	d := sentAttachment{w.Incident, h, doc, from, time.Now()}
	a.mu.Lock()
	_, named := a.refs[w.Incident][h]
	here := a.stored[h] != nil
	if !named && !here {
		a.addEarlyLocked(d)
	}
	a.mu.Unlock()
	if !named || here || !a.mayTransfer(a.self.Station, documents.Name{Of: string(w.Incident), Part: documents.AttachmentPart, Hash: h}) {
		return
	}
	a.arrived(h, doc)
	a.keepLater(d)
}

// addEarlyLocked has an attachment wait for its event. The caller holds mu.
func (a *Store) addEarlyLocked(d sentAttachment) {
	if _, waits := a.early[d.hash]; waits {
		return
	}
	a.early[d.hash] = d
	a.earlyOrder = append(a.earlyOrder, d.hash)
	a.earlyBytes += len(d.doc)
	for len(a.earlyOrder) > 0 {
		oldest, waits := a.early[a.earlyOrder[0]]
		if waits && a.earlyBytes <= maxEarly && time.Since(oldest.at) <= earlyTTL {
			return
		}
		a.takeEarlyLocked(a.earlyOrder[0])
		a.earlyOrder = a.earlyOrder[1:]
	}
}

func (a *Store) takeEarlyLocked(h alerts.Hash) (d sentAttachment, waits bool) {
	if d, waits = a.early[h]; waits {
		delete(a.early, h)
		a.earlyBytes -= len(d.doc)
	}
	return d, waits
}

// claimEarly keeps those attachments that arrived before the events of i that name them. i is nil for hand-overs.
func (a *Store) claimEarly(i *alerts.Incident, refs map[alerts.Hash]attachmentRef) {
	var claimed []sentAttachment
	a.mu.Lock()
	for h := range refs {
		if d, waits := a.takeEarlyLocked(h); waits {
			claimed = append(claimed, d)
		}
	}
	a.mu.Unlock()
	for _, d := range claimed {
		if ref := refs[d.hash]; d.of == ref.in && a.mayHold(a.self.Station, i, ref) && (i == nil || !a.expired(i, d.hash)) {
			a.load(d.hash, d.doc, d.at, true)
			a.keepLater(d)
		}
	}
}

// keepLater has an attachment written to disk with others that arrive at the same time.
func (a *Store) keepLater(d sentAttachment) {
	a.mu.Lock()
	a.unkept = append(a.unkept, d)
	if w := a.stored[d.hash]; w != nil {
		w.unkept = true
	}
	a.mu.Unlock()
	select {
	case a.keepWake <- struct{}{}:
	default:
	}
}

// keep writes what other stations sent, and tells them, until ctx ends.
func (a *Store) keep(ctx context.Context) {
	defer close(a.keepDone)
	wait := gatherTexts
	for {
		select {
		case <-ctx.Done():
			return
		case <-a.keepWake:
		}
		select {
		case <-ctx.Done():
			return
		case <-time.After(wait):
		}
		a.mu.Lock()
		list := a.unkept
		a.unkept = nil
		a.mu.Unlock()
		wait = gatherTexts
		for len(list) > 0 {
			now := list[:min(len(list), keptAtOnce)]
			if err := a.keepAll(ctx, now); err != nil {
				a.log.Warn("texts from other stations are not on disk; will retry", zap.Int("documents", len(list)), zap.Error(err))
				for _, d := range list {
					a.keepLater(d)
				}
				wait = attachmentRetry.Longest
				break
			}
			list = list[len(now):]
		}
	}
}

// keepAll writes attachments and answers who sent them. On a disk that hangs it waits until ctx ends.
func (a *Store) keepAll(ctx context.Context, list []sentAttachment) error {
	docs := make([]documents.IncidentDocument, len(list))
	for k, d := range list {
		docs[k] = documents.IncidentDocument{Of: string(d.of), Hash: d.hash, Document: d.doc}
	}
	written := make(chan error, 1)
	go func() { written <- a.texts.Attachments().PutAll(docs) }()
	select {
	case err := <-written:
		if err != nil {
			return err
		}
	case <-ctx.Done():
		return nil
	}
	kept := map[alerts.StationID][]byte{}
	for _, d := range list {
		if !a.noteKept(d.hash) { // deleted while it was written
			a.tasks.schedule(d.hash, 0, func(context.Context) error { return a.texts.Attachments().Delete(string(d.of), d.hash) })
			continue
		}
		kept[d.from] = append(kept[d.from], d.hash[:]...)
	}
	if !a.self.Kind.Trusted() {
		return nil // only copies at posts and centres count
	}
	for from, hashes := range kept {
		a.texts.Send(alerts.PriorityNote, pending.Message{Topic: textKeptTopic, Body: hashes, To: func(peer alerts.StationID) bool { return peer == from }})
	}
	return nil
}

// noteKept notes that an attachment from another station is on disk; false: it is not stored any more.
func (a *Store) noteKept(h alerts.Hash) bool {
	a.mu.Lock()
	defer a.mu.Unlock()
	w := a.stored[h]
	if w != nil {
		w.unkept = false
	}
	return w != nil
}

// keptElsewhere notes that a post or centre has attachments on disk that were sent to it.
func (a *Store) keptElsewhere(_ string, by alerts.StationID, hashes []byte) {
	if kind, _ := a.keyring.Kind(by); !kind.Trusted() {
		return
	}
	for h := range slices.Chunk(hashes, len(alerts.Hash{})) {
		if len(h) == len(alerts.Hash{}) {
			a.noteCopy(alerts.Hash(h), by)
		}
	}
}

// noteCopy notes that another station has an attachment that was taken here. Once enough have it, and this station's disk, it needs to
// be offered to no more.
func (a *Store) noteCopy(h alerts.Hash, by alerts.StationID) {
	a.mu.Lock()
	w := a.stored[h]
	if w == nil {
		a.mu.Unlock()
		return
	}
	if w.copies == nil {
		w.copies = map[alerts.StationID]bool{}
	}
	w.copies[by] = true
	w.replicated = true
	enough, event := len(w.copies) >= cluster.AttachmentCopies && w.write.succeeded(), w.event
	a.mu.Unlock()
	a.durability.AttachmentCopied(event, h, by)
	if enough {
		a.durability.AttachmentSynced(event, h)
		a.tasks.cancel(h)
		a.dropIfObsolete(w.Incident, h)
	}
}
