package attachments

import (
	"cmp"
	"context"
	"slices"

	"hivemesh/alerts"
	"hivemesh/cluster/documents"
	"hivemesh/node/internal/incident/view"
)

// obsolete reports whether an attachment of i must be deleted here. Texts are kept until a post has them, and while their event
// is still to arrive.
func (a *Store) obsolete(i *alerts.Incident, h alerts.Hash, w *storedAttachment) bool {
	self := a.self.Station
	ref, named := a.refOf(i.ID, h)
	if !named {
		ref = attachmentRef{kind: kindOf(w.Attachment), taker: self}
	}
	if name := nameOf(h, w.Attachment); a.unwanted(i, name, ref) {
		return true
	}
	if w.Photo != nil {
		return false // the photo would go with it: photos.giveUp deletes that once a post has it
	}
	if a.handsOver() {
		return false
	}
	holds := a.mayHold(self, i, ref)
	if holds && i.Status.Closed() {
		return false // and it is not offered again after each start: a post that lacks it asks
	}
	if (w.Texts != nil || w.Caller != nil && i.Status != alerts.StatusArchived || w.Described != nil && !a.descriptionsAside(i)) && (!named || !a.replicated(h, ref)) {
		return false
	}
	return !holds && !namesReporter(i, h)
}

// namesReporter reports whether an attachment says who is behind the alias of an incident that is not archived. No box is sent
// one. The box that took the report keeps it, so that she can follow her report there.
func namesReporter(i *alerts.Incident, h alerts.Hash) bool {
	who, hidden := cmp.Or(i.Alias, i.RaisedBy).HiddenIn()
	return hidden && who == h && i.Status != alerts.StatusArchived
}

// replicated reports whether a post has a copy of texts. Texts taken here that no post has are replicated again.
func (a *Store) replicated(h alerts.Hash, ref attachmentRef) bool {
	a.mu.Lock()
	w := a.stored[h]
	is := w == nil || w.replicated || ref.taker != a.self.Station
	a.mu.Unlock()
	if !is && !a.tasks.has(h) {
		a.tasks.schedule(h, 0, func(context.Context) error { // the view waits for no disk
			if doc, whole := a.texts.Attachments().Document(string(ref.in), h); whole {
				a.replicate(h, doc, nil, 0)
			}
			return nil
		})
	}
	return is
}

// searchOver reports whether the alarm of an incident is over for good. An end that may still be refused does not count: the
// search would continue without its description.
func (a *Store) searchOver(i *alerts.Incident) bool {
	for k := 0; i.MergedInto != "" && k < view.MaxMergeDepth; k++ {
		into, known := a.view.Shown(i.MergedInto)
		if !known {
			return false // the other incident may still arrive; otherwise Sweep deletes the attachment
		}
		i = into
	}
	if i.AlarmOpen() || i.Ended == nil {
		return i.Status.Closed()
	}
	l := i.Line(i.Ended.Event)
	return l == nil || !l.Provisional || i.KnownRecorded || a.peer.Confirmed(l.Event.ID)
}

// mayHold reports whether a station may hold an attachment of i now, by the kind in its certificate. i is nil for what was said of a
// shift.
func (a *Store) mayHold(peer alerts.StationID, i *alerts.Incident, ref attachmentRef) bool {
	if _, gone := a.keyring.Revocation(peer); gone || !a.keyring.Has(peer) {
		return false
	}
	kind, _ := a.keyring.Kind(peer)
	if r := ref.remark; r != nil && !kind.Trusted() && a.workedOnAs(i).InThread(i, r.event) {
		ref.holders = r.holders
	}
	switch {
	case a.isPublic(i, ref):
		return true
	case ref.kind == alerts.KindDescribed:
		return kind.Trusted() && (!a.descriptionsAside(i) || a.keepsAfterEnd(i)) // the search was sealed while it runs, or has ended
	case ref.kind == alerts.KindCallerGiven && i.Status == alerts.StatusArchived:
		return false
	case kind.Trusted():
		return true
	case ref.holders == alerts.HeldByPosts, i != nil && a.county.Rules().Confidential(a.workedOnAs(i)):
		return false
	case peer == ref.taker, a.county.CurrentHome(ref.taker) == peer:
		return true
	case ref.kind == alerts.KindCallerGiven && i.RaisedBy.RangForHelp(): // her own village has the number in its register, and rings back
		return a.county.CurrentHome(i.Home()) == peer
	case ref.kind == alerts.KindCallerGiven && i.MayRing():
		on := a.workedOnAs(i)
		return !on.Status.Closed() && (a.county.CurrentHome(i.Home()) == peer || a.county.StandsInVillage(peer, i.Raised.Place) || a.readsMerged(peer, i))
	case ref.holders == "" || a.county.Rules().HoldersOf(a.workedOnAs(i), ref.holders) == alerts.HeldByPosts:
		return false
	}
	return ref.home != "" && a.county.CurrentHome(ref.home) == peer || a.county.StandsInVillage(peer, i.Raised.Place) || a.readsMerged(peer, i)
}

// readsMerged reports whether the people of a station's village read i, because it was merged into an incident of theirs.
func (a *Store) readsMerged(peer alerts.StationID, i *alerts.Incident) bool {
	into := a.workedOnAs(i)
	return into.ID != i.ID && a.county.Rules().VillageReads(into, i) && (a.county.CurrentHome(into.Home()) == peer || a.county.StandsInVillage(peer, into.Raised.Place))
}

// workedOnAs returns i together with the incident that it was merged into, and all others that were: they are held alike.
func (a *Store) workedOnAs(i *alerts.Incident) *alerts.Incident {
	into := i.MergeTarget(a.view.Shown)
	if slices.ContainsFunc(into.MergedIncidents, func(m *alerts.Incident) bool { return m.ID == i.ID }) {
		return into
	}
	if into.ID == i.ID {
		return i
	}
	return into.WithMerged([]*alerts.Incident{i}) // the view has not built it anew yet
}

// isPublic reports whether every station may hold an attachment of i now.
func (a *Store) isPublic(i *alerts.Incident, ref attachmentRef) bool {
	if ref.kind == alerts.KindDescribed {
		return !a.county.Rules().CategoryOf(i).Sealed && !a.descriptionsAside(i)
	}
	return ref.holders == alerts.HeldEverywhere && len(i.Waves) > 0 && !a.county.Rules().CategoryOf(i).Sealed && !a.searchOver(i)
}

// mayTransfer reports whether a peer may fetch or deliver the named attachment.
func (a *Store) mayTransfer(peer alerts.StationID, d documents.Name) bool {
	a.view.Shown(alerts.IncidentID(d.Of)) // brings back what a closed one names
	ref, named := a.refOf(alerts.IncidentID(d.Of), d.Hash)
	return named && a.mayHave(peer, d.Hash, ref)
}

// mayHave reports whether a station may have an attachment that an event names.
func (a *Store) mayHave(peer alerts.StationID, h alerts.Hash, ref attachmentRef) bool {
	if ref.in == alerts.DirectoryID {
		return a.mayHold(peer, nil, ref) && !a.shiftExpired(h, ref)
	}
	i, known := a.view.Shown(ref.in)
	return known && a.mayHold(peer, i, ref) && !a.unwanted(i, h, ref)
}

// policy lets the cluster ask which attachments may be exchanged with a peer. Before Load none may.
func (a *Store) policy() documents.Policy {
	return documents.Policy{
		MayServe: func(to alerts.StationID, d documents.Name) bool { return a.loaded.Load() && a.mayTransfer(to, d) },
		MayStore: func(from alerts.StationID, d documents.Name) bool {
			return a.loaded.Load() && a.keyring.Has(from) && a.mayTransfer(a.self.Station, d)
		},
		Holding: func(d documents.Name) documents.Holding {
			if !a.loaded.Load() {
				return documents.Unsure
			}
			return a.holding(d)
		},
		OnStored: func(d documents.Name, doc []byte) { a.arrived(d.Hash, doc) },
	}
}
