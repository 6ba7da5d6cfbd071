package node

import (
	"hivemesh/alerts"
	"hivemesh/cluster"
	"hivemesh/cluster/gossip"
	"hivemesh/cluster/pending"
	"hivemesh/node/api"
)

// startPeer joins the county's network and opens the records.
func (n *Node) startPeer(env Environment) error {
	cell, err := loadFirstCell(n.cfg.Dir)
	if err != nil {
		return err
	}
	handler, err := n.joinHandler()
	if err != nil {
		return err
	}
	n.openWebAuthority()
	n.peer = cluster.New(cluster.Config{
		Identity: n.identity, Keyring: n.keyring, Network: env.Network, Faults: env.Disk, Listen: n.cfg.Mesh, Advertise: n.cfg.advertised(), Dir: n.cfg.Dir,
		GossipKeys: n.keys, Seeds: n.cfg.Seeds, Hints: n.gossipHints(),
		Home:  cluster.Cell{ID: cell.home(n.identity.Cell), Founders: cell.Founders},
		Mixed: n.cfg.Links == LinksMixed, Rules: n.Rules, ActorContext: n.actorContext,
		Events: n.clusterEvents(), Join: handler, Web: n.certificateIssuer(), Invitations: n.answerInvitation, MayHold: n.mayHold, Attachments: n.attachmentPolicy(),
		Photos: n.photoPolicy(), Log: n.log,
	})
	if err := n.peer.Open(); err != nil {
		return err
	}
	n.onClose(n.peer.Close)
	return nil
}

// gossipHints is what gossip announces about this station.
func (n *Node) gossipHints() gossip.Hints {
	h := gossip.Hints{
		Name: n.identity.Name, Cell: n.identity.Cell, Kind: n.identity.Kind,
		Mesh: n.cfg.Mesh, HTTP: n.URL(), PID: pid(),
		Wired: n.cfg.Links == LinksLAN, Battery: n.cfg.Power == PowerBattery, Format: alerts.FormatCurrent,
		Voter: n.cfg.candidacy(),
	}
	if s, ok := n.countyFile.Place(n.identity.Station); ok {
		h.Name, h.Township, h.Point = s.Name, s.Township, &s.Place
	}
	return h
}

// clusterEvents connects the cluster's events to the parts of the station.
func (n *Node) clusterEvents() cluster.Events {
	return cluster.Events{
		Pending: func(e alerts.Event, c pending.Change) {
			if e.Kind == alerts.KindAccessEnded {
				n.registry.directoryChanged() // a revocation counts before it is recorded
			}
			switch {
			case alerts.InDirectory(e.Kind):
			case c == pending.Flashed && e.Priority() == alerts.PriorityAlarm:
				n.view.showAlarm(e.Cell, e.Incident)
			default:
				n.view.markDirty(e.Cell, e.Incident, e.Priority())
			}
		},
		Recorded: func(cell alerts.CellID, c alerts.Change) {
			e := c.Entry.Event
			at := api.Cursor{Epoch: c.Entry.Epoch, Index: c.Entry.Index}
			if c.Directory != nil {
				n.desks.note(cell, c.Directory)
				if e.Kind == alerts.KindDeskTaken {
					n.shiftTextsNamed()
				}
			}
			if c.Directory == nil {
				n.view.entryRecorded(cell, c)
			} else {
				n.countyConfig.directoryChanged()
				n.registry.directoryChanged()
				n.baseMap.directoryChanged()
				n.erasureOrdered()
				n.view.advanceRecord(cell, at)
			}
			n.durability.setRecorded(e.ID, c.Entry.Index, n.refusalFor(c.Entry))
			if n.history != nil {
				n.history.Recorded(cell, c)
			}
		},
		Confirmed: func(e alerts.Event, d pending.Confirmation) {
			n.durability.setRecorded(e.ID, d.Index, n.refusalFor(alerts.Entry{Event: e, Verdict: alerts.Verdict{Code: d.Code}}))
			n.view.markDirty(e.Cell, e.Incident, e.Priority())
		},
		Opened: func(cell alerts.CellID) {
			n.fillViewFrom(cell, nil)
			n.view.queueChange(api.Change{Stations: true}) // stations may have changed their cell
			if n.history != nil {
				n.history.Opened(cell)
			}
		},
		Reset: func(cell alerts.CellID) {
			n.countyConfig.directoryChanged()
			n.registry.directoryChanged()
			n.baseMap.directoryChanged()
			n.erasureOrdered()
			n.readDesks(cell)
			n.view.markCellDirty(cell)
			if n.history != nil {
				n.history.Reset(cell)
			}
		},
		KeptHere: n.durability.setSynced,
		KeptBy:   n.durability.addCopy,
		Member: func(m gossip.Member) {
			n.baseMap.memberChanged(m)
			n.view.queueChange(api.Change{Stations: true})
		},
		Cast:       n.receiveCast,
		MapDamaged: n.baseMap.reportDamage,
	}
}

// refusalFor returns the refusal for an entry's maker, or nil if the entry was accepted or is judged by another cell.
func (n *Node) refusalFor(e alerts.Entry) *api.Refusal {
	if e.Verdict.Accepted() || e.Verdict.Code == alerts.Forwarded {
		return nil
	}
	if _, attached := e.Event.Body.(*alerts.Attached); attached && e.Verdict.Code == alerts.Unknown {
		return nil // refused by a leader with an earlier program; this one shows the attachment
	}
	return n.refusal(e)
}
