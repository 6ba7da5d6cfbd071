package cluster

import (
	"path/filepath"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/gossip"
	"hivemesh/cluster/pending"
	"hivemesh/cluster/record"
)

// linkAndPower returns what a station's hints say of its link and its power supply.
func (c *Peer) linkAndPower(s alerts.StationID) (wired, battery bool) {
	if g := c.gossip.Load(); g != nil {
		m, _ := g.Member(s)
		return m.Wired, m.Battery
	}
	return c.cfg.Hints.Wired, c.cfg.Hints.Battery
}

func profile(mixed bool) record.Profile {
	if mixed {
		return record.Mixed
	}
	return record.LAN
}

// removeRecorded removes events from the pending set that the record already has: a station that stopped between
// recording and removing still holds them.
func (c *Peer) removeRecorded(cell alerts.CellID, r *record.Cell) {
	var done []alerts.Hash
	r.Read(func(s *alerts.State) {
		for _, e := range c.set.List(cell) {
			if s.Has(e.Incident, e.ID) && !r.InMemoryOnly(e.ID) {
				done = append(done, e.ID)
			}
		}
	})
	c.set.Remove(cell, done)
}

// restoreTimeout bounds the wait for the disk in restorePending.
const restoreTimeout = 10 * time.Second

// restorePending puts events of entries that a newer epoch dropped back into the pending set, and waits until they are
// on disk.
func (c *Peer) restorePending(events []alerts.Event) error {
	late := time.NewTimer(restoreTimeout)
	defer late.Stop()
	kept := make([]<-chan error, len(events))
	for i, e := range events {
		kept[i], _ = c.set.Put(e)
	}
	for _, k := range kept {
		select {
		case err := <-k:
			if err != nil {
				return err
			}
		case <-late.C:
			return alerts.Mistakef("磁盘没有响应", "the disk does not answer")
		}
	}
	return nil
}

// onRecorded reports a new entry, and wakes the reconcile loop where the entry changes which records this station
// follows.
func (c *Peer) onRecorded(cell alerts.CellID, ch alerts.Change) {
	if ch.Directory != nil && cell == c.cfg.Home.ID {
		c.wakeReconcile()
	}
	if _, sealed := ch.Entry.Event.Body.(*alerts.Sealed); sealed {
		c.wakeReconcile()
	}
	c.remoteAlarms.changes.Add(1)
	c.cfg.Events.Recorded(cell, ch)
}

func (c *Peer) wakeReconcile() {
	select {
	case c.directoryChanged <- struct{}{}:
	default:
	}
}

func (c *Peer) onPendingChange(e alerts.Event, ch pending.Change) {
	added := ch != pending.Removed
	c.remoteAlarms.changes.Add(1)
	r := c.record(e.Cell)
	if r != nil && added {
		r.PendingChanged()
	}
	if !added {
		c.replication.mu.Lock()
		delete(c.replication.far, e.ID)
		c.replication.mu.Unlock()
	}
	if added || !c.leavesOnlyWhenRecorded(e) { // otherwise onRecorded has reported it
		c.cfg.Events.Pending(e, ch)
	}
}

// leavesOnlyWhenRecorded reports whether e stays in the pending set until its own cell's record has it here. An event of a
// merged cell also leaves when the successor has it, and one of an expelled station is dropped. It does not read the record,
// which may be the caller.
func (c *Peer) leavesOnlyWhenRecorded(e alerts.Event) bool {
	return c.followedRecord(e.Cell) != nil && c.Directory().CurrentCell(e.Cell) == e.Cell && !c.IsRevoked(e.Station)
}

// openLinks starts flash and sync.
func (c *Peer) openLinks() {
	c.links = pending.OpenLinks(pending.LinksConfig{
		Port: c.port, Keyring: c.cfg.Keyring, Set: c.set, Peers: c.peers, Keep: keptStreams, AlarmTargets: c.alarmTargets, Wants: c.wantsEvent, Recorded: c.isRecorded,
		OnReopened: c.pokeSync, OnKept: c.onKept, OnCast: c.onCast, OnExpelled: c.syncRevocationsSoon, AwaitReady: c.awaitRevocations, Log: c.log.Named("flash"),
	})
	c.onClose(c.links.Close)
	c.pendingSync = pending.OpenSync(pending.SyncConfig{
		Port: c.port, Keyring: c.cfg.Keyring, Set: c.set, Peers: c.peers, Connected: c.connectedPeers, Relays: c.syncPartners, Quiet: c.isQuiet, Recorded: c.isRecorded, OnEvent: c.links.Relay,
		Heads: c.heads, AlarmDigests: c.alarmDigests, AlarmSource: c, UnknownAlarms: c.unknownAlarms, MissingCerts: c.missingCerts, OnPeerAhead: c.onPeerAhead, OnNewerEpoch: c.onNewerEpoch,
		OnKept: c.onKept, OnEqual: c.onEqualSets, OnExpelled: c.syncRevocationsSoon, AwaitReady: c.awaitRevocations, Log: c.log.Named("sync"),
	})
	c.onClose(c.pendingSync.Close)
}

// pokeSync compares the pending set with a station's at once. Links opens before Sync, but knows no peers before gossip.
func (c *Peer) pokeSync(s alerts.StationID) { c.pendingSync.Poke(s) }

// isRecorded reports whether the event is in its cell's record or, where that cell was sealed, in its successor's, and
// on disk here. If so, it need not be pending any more.
func (c *Peer) isRecorded(cell alerts.CellID, in alerts.IncidentID, id alerts.Hash) (yes bool) {
	to, sealed := cell, false
	r := c.followedRecord(cell)
	if r == nil {
		return false
	}
	r.Read(func(s *alerts.State) {
		yes = s.Has(in, id) && !r.InMemoryOnly(id)
		if to, sealed = s.SealedInto(); !sealed {
			return
		}
		yes = yes || in == alerts.DirectoryID // the cell is sealed already: no other decision to seal it is needed
		if i, ok := s.Incident(in); ok && i.Migrated != nil {
			to = i.MigratedTo
		}
	})
	next := c.followedRecord(c.Directory().CurrentCell(to))
	if yes || !sealed || next == nil {
		return yes
	}
	next.Read(func(s *alerts.State) {
		i, ok := s.Incident(in)
		yes = ok && i.HasRecorded(id) && !next.InMemoryOnly(i.Line(id).RecordedEvent())
	})
	return yes
}

// heads returns how far this station's copies of the records go, for peers to compare.
func (c *Peer) heads() []pending.Head {
	var out []pending.Head
	for _, id := range c.recordCells() {
		r := c.record(id)
		if r == nil {
			continue // closed meanwhile
		}
		s := r.Status()
		out = append(out, pending.Head{Cell: id, Epoch: s.Epoch, Mark: s.EpochID, Index: s.Index, Chain: s.Chain})
	}
	return out
}

// onPeerAhead tells a cell's record that a peer has it up to index.
func (c *Peer) onPeerAhead(cell alerts.CellID, peer alerts.StationID, index uint64) {
	if r := c.record(cell); r != nil {
		r.NotePeerIndex(index, peer)
	}
}

// onNewerEpoch tells a cell's record that a peer has it in a newer epoch.
func (c *Peer) onNewerEpoch(cell alerts.CellID, peer alerts.StationID) {
	if r := c.record(cell); r != nil {
		r.ExchangeEpoch(peer)
	}
}

func (c *Peer) openGossip() error {
	hints, found := c.cfg.Hints, c.network.reach.State()
	hints.Mesh, hints.Reach, hints.Admits = found.Addr, found.Reach, c.cfg.Join != nil
	hints.Trust = c.revocations.Digest() // from the first announcement on: every station that sees another digest dials this one
	g, err := gossip.Open(gossip.Config{
		Port: c.port, Self: c.cfg.Identity.Station, Hints: hints, Relay: c.network.relays.Send, Linked: c.network.relays.Reaches,
		GossipKeys: c.cfg.GossipKeys, SyncRevocations: c.syncRevocations, Revoked: c.IsRevoked,
		PeersFile: filepath.Join(c.cfg.Dir, PeersFile), Seeds: c.cfg.Seeds, WAN: c.cfg.Mixed, Log: c.log.Named("gossip"),
	})
	if err != nil {
		return err
	}
	c.onClose(g.Close)
	c.gossip.Store(g)
	c.port.SetMetered(c.isMetered)
	c.publishTrustState()
	c.startNetwork()
	g.OnChange(func(m gossip.Member) {
		c.nearby.change()
		c.port.Doubt(m.Station) // it may have restarted or moved
		c.network.reach.Wake()
		c.syncIfDifferent(m)
		c.noteForTime(m)
		if m.Alive && m.Station != c.cfg.Identity.Station && c.keepsStreamTo(m.Station) {
			c.links.Wake()
			if c.syncsOnReturn(m.Station) {
				c.pendingSync.Poke(m.Station)
			}
		}
		c.cfg.Events.Member(m)
	})
	return nil
}
