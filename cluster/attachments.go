package cluster

import (
	"context"
	"errors"
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/documents"
	"hivemesh/cluster/gossip"
	"hivemesh/cluster/trust"
)

const (
	// attachmentTimeout bounds one request for an attachment: 16 KB over any link. Whoever searches waits for it.
	attachmentTimeout = 5 * time.Second
	// maxAttachmentPeers bounds how many stations are asked for an attachment before it is said not to be in reach.
	maxAttachmentPeers = 8
	// AttachmentCopies is how many posts have an attachment on disk beside whoever took it: the loss of one station loses nothing.
	AttachmentCopies = 2
)

func (c *Peer) openAttachments() {
	c.attachments = documents.OpenAttachments(c.disk, c.cfg.Dir, c.log.Named("attachments"))
	c.onClose(c.attachments.Close)
	policy := c.cfg.Attachments
	policy.Timeout = attachmentTimeout
	c.attachmentExchange = documents.OpenExchange(c.port, trust.ProtoAttachments, c.attachments, policy, c.log.Named("attachments"))
}

// Attachments is this station's store of attachments.
func (c *Peer) Attachments() *documents.Attachments { return c.attachments }

// FetchAttachment gets an attachment of an incident from another station and stores it: from the station that took it, or, where all
// the county's stations would ask that one at once, from the nearest posts before it.
func (c *Peer) FetchAttachment(ctx context.Context, in alerts.IncidentID, h alerts.Hash, taker alerts.StationID) error {
	first := []alerts.StationID{taker}
	if len(c.places()) > keptStreams {
		first = nil
	}
	peers := c.documentPeers(first)
	if first == nil {
		if addr, known := c.meshAddr(taker); known {
			peers = append(peers[:min(len(peers), maxAttachmentPeers-1)], documents.Peer{Station: taker, Addr: addr})
		}
	}
	return c.attachmentExchange.Fetch(ctx, documents.Name{Of: string(in), Part: documents.AttachmentPart, Hash: h}, peers[:min(len(peers), maxAttachmentPeers)])
}

// AttachmentHolding says whether other stations have an attachment. It is Lacks only if the station that took it, unless that is
// revoked, and all posts and centres say so. The taker is asked first: it gives an attachment up only after a post has it.
func (c *Peer) AttachmentHolding(ctx context.Context, d documents.Name, taker alerts.StationID) documents.Holding {
	self := c.cfg.Identity.Station
	var first, posts []gossip.Member
	for _, m := range othersByDistance(self, c.Members()) {
		kind, certified := c.cfg.Keyring.Kind(m.Station)
		if !certified {
			kind = m.Kind
		}
		if m.Station == taker {
			first = append(first, m)
		} else if kind.Trusted() {
			posts = append(posts, m)
		}
	}
	result := documents.Lacks
	if _, gone := c.cfg.Keyring.Revocation(taker); c.gossip.Load() == nil || first == nil && taker != self && !gone {
		return documents.Unsure
	}
	for _, m := range append(first, posts...) {
		said := documents.Unsure
		if m.Alive && m.Format >= alerts.FormatHome {
			said = c.attachmentExchange.Holding(ctx, d, documents.Peer{Station: m.Station, Addr: m.Mesh})
		}
		switch {
		case said == documents.Has, said == documents.Unsure && m.Station == taker:
			return said
		case said == documents.Unsure:
			result = said
		}
	}
	return result
}

// ReplicateAttachment copies an attachment to other posts and centres, the nearest first, until AttachmentCopies of them have it on
// disk, or all that can be reached where those are fewer, but one at least if the county has any. had are those that do; new ones
// are added. An error says that there are not enough yet.
func (c *Peer) ReplicateAttachment(ctx context.Context, in alerts.IncidentID, doc []byte, had map[alerts.StationID]bool) error {
	peers := slices.DeleteFunc(c.documentPeers(nil), func(p documents.Peer) bool {
		kind, _ := c.cfg.Keyring.Kind(p.Station)
		return !kind.Trusted() || had[p.Station]
	})
	if len(had) > 0 { // for the first copy every post is worth waiting for
		peers = c.attachmentExchange.WithoutSilent(peers)
	}
	kept, err := c.attachmentExchange.Replicate(ctx, string(in), documents.AttachmentPart, doc, peers, AttachmentCopies-len(had))
	for _, s := range kept {
		had[s] = true
	}
	if err != nil || len(had) == 0 && len(peers) > 0 {
		return errors.Join(err, documents.ErrNotHere)
	}
	return nil
}

// documentPeers are the other stations in the order in which they are asked: first, then posts and centres, then the rest.
func (c *Peer) documentPeers(first []alerts.StationID) []documents.Peer {
	holders := c.holders(first)
	out := make([]documents.Peer, len(holders))
	for k, h := range holders {
		out[k] = documents.Peer{Station: h.Station, Addr: h.Addr}
	}
	return out
}
