package node

import (
	"os"

	"hivemesh/alerts"
	"hivemesh/cluster"
	"hivemesh/cluster/gossip"
	"hivemesh/cluster/pending"
	"hivemesh/node/api"
	"hivemesh/node/internal/host/config"
)

// newPeer makes this station's member of the cluster. It calls nothing back before it is opened, and by then the rooms exist.
func (n *Node) newPeer(env Environment, file *config.County) error {
	cell, err := config.LoadFirstCell(n.cfg.Dir)
	if err != nil {
		return err
	}
	n.peer = cluster.New(cluster.Config{
		Identity: n.identity, Keyring: n.keyring, Network: env.Network, Faults: env.Disk, Listen: n.cfg.Mesh, Advertise: n.cfg.Advertised(), Dir: n.cfg.Dir,
		GossipKeys: n.keys, Seeds: n.cfg.Seeds, Hints: n.gossipHints(file, env.Box.Format()), Mixed: n.cfg.Links == LinksMixed,
		Home:         cluster.Cell{ID: cell.HomeOr(n.identity.Cell), Founders: cell.Founders},
		Rules:        func() *alerts.Rules { return n.county.Rules() },
		ActorContext: func(e alerts.Event) alerts.ActorContext { return n.people.ActorContext(e) },
		Named:        func(s alerts.StationID) *bool { return n.settings.Of(s).Voter },
		Events:       n.clusterEvents(), Join: n.joinHandler(), Web: n.certs.Issuer(), Invitations: n.answerInvitation, Log: n.log,
	})
	return nil
}

// gossipHints is what gossip announces about this station.
func (n *Node) gossipHints(file *config.County, format uint64) gossip.Hints {
	h := gossip.Hints{
		Name: n.identity.Name, Cell: n.identity.Cell, Kind: n.identity.Kind,
		Mesh: n.cfg.Mesh, HTTP: n.URL(), PID: os.Getpid(),
		Wired: n.cfg.Links == LinksLAN, Battery: n.cfg.Power == PowerBattery, Format: format,
		Voter: n.cfg.Candidacy(), Modem: n.cfg.Notifiers.SMS != "" || n.cfg.Notifiers.SIP != nil && n.identity.Kind.Trusted(),
	}
	if s, ok := file.Place(n.identity.Station); ok {
		h.Name, h.Township, h.Point = s.Name, s.Township, &s.Place
	}
	return h
}

// followList has gossip and the open pages follow the county's list of stations.
func (n *Node) followList() {
	s := n.county.Announced()
	n.peer.SetPlace(s.Name, s.Township, s.Place)
	n.view.QueueChange(api.Change{Stations: true})
}

// clusterEvents connects the cluster's events to the rooms.
func (n *Node) clusterEvents() cluster.Events {
	return cluster.Events{
		Pending:  n.onPending,
		Recorded: n.onRecorded,
		Confirmed: func(e alerts.Event, d pending.Confirmation) {
			n.view.MarkDirty(e.Cell, e.Incident, e.Priority())
			n.door.Recorded(alerts.Entry{Event: e, Index: d.Index, Verdict: alerts.Verdict{Code: d.Code}})
		},
		Opened: func(cell alerts.CellID) {
			n.readDesks(cell)
			n.view.CellOpened(cell)
			n.view.QueueChange(api.Change{Stations: true}) // stations may have changed their cell
			n.archive.Opened(cell)
		},
		Reset: func(cell alerts.CellID) {
			n.directoryChanged()
			n.readDesks(cell)
			n.view.MarkCellDirty(cell)
			n.archive.Reset(cell)
		},
		KeptHere: func(event alerts.Hash, kept bool) { n.durability.SetSynced(event, kept) },
		KeptBy:   func(event alerts.Hash, by alerts.StationID) { n.durability.AddCopy(event, by) },
		Member: func(m gossip.Member) {
			n.maps.MemberChanged(m)
			n.county.DirectoryChanged()
			n.view.QueueChange(api.Change{Stations: true})
		},
		MapDamaged:     func() { n.maps.ReportDamage() },
		PackageDamaged: func() { n.rollout.ReportDamage() },
	}
}

// onPending takes a change of the pending set. An alarm from another station may be shown on the caller's goroutine.
func (n *Node) onPending(e alerts.Event, c pending.Change) {
	if e.Kind == alerts.KindAccessEnded {
		n.people.DirectoryChanged() // a revocation counts before it is recorded
	}
	switch {
	case e.Kind == alerts.KindWarningSet:
		n.attachments.CheckVoices() // before the next tick, which may have to play it
	case alerts.InDirectory(e.Kind):
	case c == pending.Flashed && e.Priority() == alerts.PriorityAlarm:
		n.view.ShowAlarm(e.Cell, e.Incident)
	default:
		n.view.MarkDirty(e.Cell, e.Incident, e.Priority())
	}
}

// onRecorded takes a new entry of a cell's record.
func (n *Node) onRecorded(cell alerts.CellID, c alerts.Change) {
	if c.Directory == nil {
		n.view.EntryRecorded(cell, c)
	} else {
		n.county.NoteDirectory(cell, c.Directory)
		if c.Entry.Event.Kind == alerts.KindDeskTaken {
			n.attachments.ShiftsChanged()
		}
		// A flood night has thousands of these, and they change nothing else.
		if e := c.Entry.Event; alerts.WarningOf(e.Body) == "" && e.Kind != alerts.KindEntryRead {
			n.directoryChanged()
		}
		n.view.AdvanceRecord(cell, api.Cursor{Epoch: c.Entry.Epoch, Index: c.Entry.Index})
	}
	n.door.Recorded(c.Entry)
	n.archive.Recorded(cell, c)
}

// directoryChanged wakes the rooms that follow the county's directory.
func (n *Node) directoryChanged() {
	n.county.DirectoryChanged()
	n.people.DirectoryChanged()
	n.maps.DirectoryChanged()
	n.phrases.DirectoryChanged()
	n.rollout.DirectoryChanged()
	n.settings.Changed()
	n.attachments.ErasureOrdered()
}

// readDesks takes the desks, and what was said at their hand-overs, from records that were opened or reset.
func (n *Node) readDesks(cells ...alerts.CellID) {
	for _, cell := range cells {
		n.county.ReadDirectory(cell)
	}
	n.attachments.ShiftsChanged()
}

// answerInvitation answers a post at which a phone uses an invitation of this station; nil while it is starting.
func (n *Node) answerInvitation(from alerts.StationID, request []byte) []byte {
	if w := n.serving.Load(); w != nil {
		return w.AnswerInvitation(from, request)
	}
	return nil
}
