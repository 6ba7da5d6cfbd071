package attachments

import (
	"time"

	"hivemesh/alerts"
)

// The words of a reply to a warning are attachments of the directory too. Posts and centres keep them for as long as the warning's
// roll, and the box that took them until a post has them.

// replyCategory tells these words from those of a hand-over, also when no event names them any more.
const replyCategory = string(alerts.KindWarningReplied)

func isReply(w *storedAttachment) bool {
	return w.Incident == alerts.DirectoryID && w.Category == replyCategory
}

// KeepReplies takes all replies, pending ones too, to the warnings that are kept. It fetches their words; Sweep deletes those of
// other replies. It never blocks.
func (a *Store) KeepReplies(events []*alerts.Event) {
	refs, rules := map[alerts.Hash]attachmentRef{}, a.county.Rules()
	for _, e := range events {
		for h := range rules.TextAttachments("", *e) {
			refs[h] = attachmentRef{kind: e.Kind, holders: alerts.HeldByPosts, cell: e.Cell, in: alerts.DirectoryID, taker: e.Station, at: a.peer.Now()}
		}
	}
	a.mu.Lock()
	a.replies = refs
	a.mu.Unlock()
	a.ShiftsChanged()
	for h := range refs {
		a.dropReply(h)
	}
}

func (a *Store) dropReply(h alerts.Hash) {
	if w := a.storedIn(alerts.DirectoryID, h); w != nil && isReply(w) && a.replyUnneeded(h, w) {
		a.remove(h)
	}
}

// replyUnneeded reports whether the words of a reply must be deleted here.
func (a *Store) replyUnneeded(h alerts.Hash, w *storedAttachment) bool {
	a.mu.Lock()
	ref, named := a.replies[h]
	told, replicated := a.replies != nil, w.replicated
	a.mu.Unlock()
	switch age := time.Since(w.since); {
	case a.peer.Directory().IsErased(alerts.DirectoryID, h):
		return true
	case !a.self.Kind.Trusted() && !a.handsOver() && (named || replicated):
		return a.replicated(h, ref)
	case named || !told || age < sweepEvery:
		return false
	case age > alerts.WarningKeptFor:
		return true
	}
	// A record that has not got beyond the words may still bring their event.
	d := a.peer.Directory()
	return d != nil && len(d.Log) > 0 && d.Log[len(d.Log)-1].At.After(w.since)
}
