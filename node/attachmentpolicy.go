package node

import (
	"context"
	"slices"

	"hivemesh/alerts"
	"hivemesh/cluster/documents"
)

// obsolete reports whether an attachment of i must be deleted here. Texts are kept until a post has them, and while their event
// is still to arrive.
func (a *attachments) obsolete(i *alerts.Incident, h alerts.Hash, w *storedAttachment) bool {
	self := a.n.identity.Station
	ref, named := a.refsOf(i.ID)[h]
	if !named {
		ref = attachmentRef{kind: kindOf(w.Attachment), taker: self}
	}
	if name := nameOf(h, w.Attachment); a.expired(i, name) {
		return true
	}
	if w.Photo != nil {
		return false // the photo would go with it: photos.giveUp deletes that once a post has it
	}
	holds := a.mayHold(self, i, ref)
	if holds && i.Status.Closed() {
		return false // and it is not offered again after each start: a post that lacks it asks
	}
	if (w.Texts != nil || w.Caller != nil && i.Status != alerts.StatusArchived || w.Described != nil && !a.searchOver(i)) && (!named || !a.replicated(h, ref)) {
		return false
	}
	return !holds
}

// replicated reports whether a post has a copy of texts. Texts taken here that no post has are replicated again.
func (a *attachments) replicated(h alerts.Hash, ref attachmentRef) bool {
	a.mu.Lock()
	w := a.stored[h]
	is := w == nil || w.replicated || ref.taker != a.n.identity.Station
	a.mu.Unlock()
	if !is && !a.tasks.has(h) {
		a.tasks.schedule(h, 0, func(context.Context) error { // the view waits for no disk
			if doc, whole := a.n.peer.Attachments().Document(string(ref.in), h); whole {
				a.replicate(h, doc, nil, 0)
			}
			return nil
		})
	}
	return is
}

// searchOver reports whether the alarm of an incident is over for good. An end that may still be refused does not count: the
// search would continue without its description.
func (a *attachments) searchOver(i *alerts.Incident) bool {
	for k := 0; i.MergedInto != "" && k < maxMergeDepth; k++ {
		into, known := a.n.view.incident(i.MergedInto)
		if !known {
			return false // the other incident may still arrive; otherwise sweep deletes the attachment
		}
		i = into
	}
	if i.AlarmOpen() || i.Ended == nil {
		return i.Status.Closed()
	}
	l := i.Line(i.Ended.Event)
	return l == nil || !l.Provisional || i.KnownRecorded || a.n.recordedByPeers(l.Event.ID)
}

// mayHold reports whether a station may hold an attachment of i now, by the kind in its certificate. i is nil for what was said of a
// shift.
func (a *attachments) mayHold(peer alerts.StationID, i *alerts.Incident, ref attachmentRef) bool {
	if _, gone := a.n.keyring.Revocation(peer); gone || !a.n.keyring.Has(peer) {
		return false
	}
	kind, _ := a.n.keyring.Kind(peer)
	if r := ref.remark; r != nil && !kind.Trusted() && a.workedOnAs(i).InThread(i, r.event) {
		ref.holders = r.holders
	}
	switch {
	case a.isPublic(i, ref):
		return true
	case ref.kind == alerts.KindDescribed:
		return kind.Trusted() && !a.searchOver(i) // the search was sealed while it runs
	case ref.kind == alerts.KindCallerGiven && i.Status == alerts.StatusArchived:
		return false
	case kind.Trusted():
		return true
	case ref.holders == alerts.HeldByPosts, i != nil && a.n.Rules().Confidential(a.workedOnAs(i)):
		return false
	case peer == ref.taker, a.n.currentHome(ref.taker) == peer:
		return true
	case ref.holders == "" || a.n.Rules().HoldersOf(a.workedOnAs(i), ref.holders) == alerts.HeldByPosts:
		return false
	}
	return ref.home != "" && a.n.currentHome(ref.home) == peer || a.n.standsInVillage(peer, i.Raised.Place) || a.readsMerged(peer, i)
}

// readsMerged reports whether the people of a station's village read i, because it was merged into an incident of theirs.
func (a *attachments) readsMerged(peer alerts.StationID, i *alerts.Incident) bool {
	into := a.workedOnAs(i)
	return into.ID != i.ID && a.n.Rules().VillageReads(into, i) && (a.n.currentHome(into.Home()) == peer || a.n.standsInVillage(peer, into.Raised.Place))
}

// workedOnAs returns i together with the incident that it was merged into, and all others that were: they are held alike.
func (a *attachments) workedOnAs(i *alerts.Incident) *alerts.Incident {
	into := i.MergeTarget(a.n.view.incident)
	if slices.ContainsFunc(into.MergedIncidents, func(m *alerts.Incident) bool { return m.ID == i.ID }) {
		return into
	}
	if into.ID == i.ID {
		return i
	}
	return into.WithMerged([]*alerts.Incident{i}) // the view has not built it anew yet
}

// isPublic reports whether every station may hold an attachment of i now.
func (a *attachments) isPublic(i *alerts.Incident, ref attachmentRef) bool {
	return (ref.kind == alerts.KindDescribed || ref.holders == alerts.HeldEverywhere && len(i.Waves) > 0) && !a.n.Rules().CategoryOf(i).Sealed && !a.searchOver(i)
}

// standsInVillage reports whether a station is in the same village as a place.
func (n *Node) standsInVillage(station alerts.StationID, p alerts.Place) bool {
	s, known := n.countyFile.Place(station)
	if !known {
		return false
	}
	territory := n.Territory()
	village := func(p alerts.Place) string {
		for _, a := range territory.Enclosing(territory.AreaOf(p)) { // the smallest first
			if a.Kind == alerts.AreaVillage || a.Kind == alerts.AreaGrid && (a.Parent == "" || territory.Area(a.Parent).Kind != alerts.AreaVillage) {
				return a.ID
			}
		}
		return ""
	}
	in := village(p)
	return in != "" && in == village(alerts.Place{Point: &s.Place})
}

// mayTransfer reports whether a peer may fetch or deliver the named attachment.
func (a *attachments) mayTransfer(peer alerts.StationID, d documents.Name) bool {
	a.n.view.incident(alerts.IncidentID(d.Of)) // brings back what a closed one names
	ref, named := a.refsOf(alerts.IncidentID(d.Of))[d.Hash]
	return named && a.mayHave(peer, d.Hash, ref)
}

// mayHave reports whether a station may have an attachment that an event names.
func (a *attachments) mayHave(peer alerts.StationID, h alerts.Hash, ref attachmentRef) bool {
	if ref.in == alerts.DirectoryID {
		return a.mayHold(peer, nil, ref) && !a.shiftExpired(h, ref)
	}
	i, known := a.n.view.incident(ref.in)
	return known && a.mayHold(peer, i, ref) && !a.expired(i, h)
}

// attachmentPolicy lets the cluster ask which attachments may be exchanged with a peer. The cluster asks before
// newAttachments has run: then nothing may.
func (n *Node) attachmentPolicy() documents.Policy {
	return documents.Policy{
		MayServe: func(to alerts.StationID, d documents.Name) bool {
			a := n.attachmentsReady.Load()
			return a != nil && a.mayTransfer(to, d)
		},
		MayStore: func(from alerts.StationID, d documents.Name) bool {
			a := n.attachmentsReady.Load()
			return a != nil && n.keyring.Has(from) && a.mayTransfer(n.identity.Station, d)
		},
		Holding: func(d documents.Name) documents.Holding {
			if a := n.attachmentsReady.Load(); a != nil {
				return a.holding(d)
			}
			return documents.Unsure
		},
		OnStored: func(d documents.Name, doc []byte) { n.attachmentsReady.Load().arrived(d.Hash, doc) },
	}
}
