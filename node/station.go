package node

import (
	"bytes"
	"errors"
	"fmt"
	"maps"
	"os"
	"runtime/metrics"
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster"
	"hivemesh/node/api"
	"hivemesh/node/web"
)

func pid() int { return os.Getpid() }

// Self implements web.Station.
func (n *Node) Self() api.StationInfo { return n.Stations()[0] }

// Stations implements web.Station.
func (n *Node) Stations() []api.StationInfo {
	members := n.peer.Members()
	out := make([]api.StationInfo, 0, len(members))
	for _, m := range members {
		out = append(out, api.StationInfo{
			ID: m.Station, Name: m.Name, Kind: m.Kind, Cell: n.peer.CellOf(m.Station), Township: m.Township, Place: m.Point,
			URL: m.HTTP, Alive: m.Alive, Self: m.Station == n.identity.Station, SeenAt: m.Since, Format: m.Format,
		})
	}
	return out
}

// PlaceOf implements web.Station. People of a removed station count at its former place.
func (n *Node) PlaceOf(id alerts.StationID) *alerts.Point {
	for _, m := range n.peer.Members() {
		if m.Station == id {
			return m.Point
		}
	}
	if s, listed := n.countyFile.Place(id); listed && n.peer.IsRevoked(id) {
		return &s.Place
	}
	return nil
}

// Mesh implements web.Station.
func (n *Node) Mesh() api.MeshInfo {
	info := api.MeshInfo{Station: n.identity.Station, Version: Version(), PID: pid(), Disk: n.meshDisk(), Held: n.meshHeld(), Web: n.meshWeb(), Warnings: n.Warnings()}
	info.Gone, info.Key = n.authorityDecisions()
	inForce, _ := n.peer.Directory().BaseMap()
	for _, m := range n.peer.Members() {
		info.Members = append(info.Members, api.MeshMember{
			Station: m.Station, Name: m.Name, Alive: m.Alive, Mesh: m.Mesh, HTTP: m.HTTP, PID: m.PID, Map: cluster.AdvertisesMap(m, inForce.SHA256),
			Reach: reachOf(m), Via: n.peer.Via(m.Station),
		})
	}
	for _, id := range n.Cells() {
		info.Cells = append(info.Cells, n.meshCell(id))
	}
	for _, id := range n.peer.Arriving() {
		cell := n.meshCell(id)
		cell.Role = api.Arriving
		info.Cells = append(info.Cells, cell)
	}
	traffic := n.peer.Traffic()
	for _, proto := range slices.Sorted(maps.Keys(traffic)) {
		f := traffic[proto]
		info.Traffic = append(info.Traffic, api.MeshTraffic{Protocol: proto, In: f.In, Out: f.Out, Rate: f.Rate})
	}
	return info
}

// CellState implements web.Station.
func (n *Node) CellState(cell alerts.CellID) (still *alerts.State) {
	n.read(cell, func(s *alerts.State) { still = s.Snapshot() })
	if still == nil {
		return nil
	}
	return still.LoadWith(func(at []uint64, _ []byte) ([]alerts.Entry, error) {
		out := make([]alerts.Entry, 0, len(at))
		for _, index := range at {
			list, err := n.peer.Entries(cell, index, 1)
			if err != nil || len(list) == 0 {
				return nil, errors.Join(fmt.Errorf("entry %d cannot be read", index), err)
			}
			out = append(out, list...)
		}
		return out, nil
	})
}

func (n *Node) meshCell(id alerts.CellID) api.MeshCell {
	s, pending := n.peer.Status(id)
	c := api.MeshCell{
		Cell: id, Role: string(s.Role), Leader: s.Leader, Voters: s.Voters, Epoch: s.Epoch, Index: s.Index,
		Chain: s.Chain.String(), Lag: s.Lag, Source: s.Source, Depth: s.Depth, Feeds: s.Followers, Pending: pending,
	}
	if s.Err != nil {
		c.Error = s.Err.Error()
	}
	if err := n.peer.Trouble(id); err != nil {
		c.Trouble = err.Error()
	}
	n.read(id, func(s *alerts.State) {
		if into, sealed := s.SealedInto(); sealed {
			c.Into = into
		}
	})
	return c
}

// leader returns the known leader of a cell's record, or "".
func (n *Node) leader(cell alerts.CellID) alerts.StationID {
	s, _ := n.peer.Status(cell)
	return s.Leader
}

func (n *Node) leads(cell alerts.CellID) bool { return n.leader(cell) == n.identity.Station }

// Rules implements web.Station.
func (n *Node) Rules() *alerts.Rules { return n.countyConfig.rules.Load().rules }

// currentHome returns the station that took the place of home, or home itself.
func (n *Node) currentHome(home alerts.StationID) alerts.StationID {
	if _, gone := n.keyring.Revocation(home); !gone {
		return home
	}
	now := home
	for _, who := range n.keyring.Stations() { // not peer.Members: actorContext is called while the cluster is still opening
		if _, own := n.countyFile.Station(who.Station); own {
			continue // village-2 may be an original station, not the successor of village
		}
		if successorOf(who.Station) == home && (now == home || who.Station > now) {
			now = who.Station
		}
	}
	return now
}

// Territory implements web.Station.
func (n *Node) Territory() *alerts.Territory { return n.countyConfig.territory.Load().territory }

// Locate implements web.Station. It adds the centre to a place given by grid, and the grid to one given by
// coordinates.
func (n *Node) Locate(p alerts.Place) (alerts.Place, error) {
	territory := n.Territory()
	if p.Point == nil {
		p, _ = territory.ResolveLandmark(p, "")
	}
	if p.Grid == "" {
		if p.Point == nil {
			return p, errors.New("a place needs lon and lat, or a grid")
		}
		if err := p.Point.Check(); err != nil {
			return p, err
		}
		if a := territory.AreaAt(*p.Point); a != nil && a.Kind == alerts.AreaGrid {
			p.Grid = a.ID
		}
		return p, nil
	}
	a := territory.Area(p.Grid)
	if a == nil || a.Centre == nil {
		var known []string
		for _, g := range territory.Grids() {
			known = append(known, g.ID)
		}
		return p, &api.GridError{Grid: p.Grid, Known: known}
	}
	p.Grid = a.ID
	if p.Point == nil {
		centre := *a.Centre
		p.Point, p.Radius = &centre, a.Radius
	}
	return p, p.Point.Check()
}

// Incident implements web.Station. It also finds an incident that was raised a moment ago and is not in the view yet.
func (n *Node) Incident(id alerts.IncidentID) (*alerts.Incident, bool) {
	if i, ok := n.view.incident(id); ok {
		return i, true
	}
	i, ok := n.latestIncident(id)
	if ok {
		i = n.view.withAttachments(i)
	}
	return i, ok
}

// QueryAlarms implements web.Station.
func (n *Node) QueryAlarms(alarms []alerts.IncidentID) { n.peer.AskAboutAlarms(alarms) }

// Archived implements web.Station.
func (n *Node) Archived(id alerts.IncidentID) (alerts.Ref, bool) {
	return archivedIn(n, n.peer.Cells(), id)
}

// Open implements web.Station.
func (n *Node) Open() []*alerts.Incident { return n.view.open() }

// Headers returns the headers of all incidents that this station shows, in the order in which it first saw them.
func (n *Node) Headers() []alerts.IncidentHeader { return n.view.headers() }

// HeadersBefore implements web.Station.
func (n *Node) HeadersBefore(in alerts.IncidentID, open bool, most int) []alerts.IncidentHeader {
	return n.view.headersBefore(in, open, most)
}

// ChangedSince implements web.Station.
func (n *Node) ChangedSince(after map[alerts.CellID]api.Cursor) []alerts.IncidentHeader {
	return n.view.changedSince(after)
}

// Linked implements web.Station.
func (n *Node) Linked() []alerts.IncidentHeader { return n.view.linked() }

// DueBefore implements web.Station.
func (n *Node) DueBefore(at time.Time) []alerts.IncidentHeader { return n.view.dueBefore(at) }

// Cursor implements web.Station.
func (n *Node) Cursor(cell alerts.CellID) api.Cursor { return n.view.cursor(cell) }

// Cells implements web.Station.
func (n *Node) Cells() []alerts.CellID { return n.peer.Cells() }

// Watch implements web.Station.
func (n *Node) Watch(f func(api.Change)) (stop func()) { return n.view.watch(f) }

// ReportReceipts implements web.Station.
func (n *Node) ReportReceipts(in alerts.IncidentID, wave int, c api.Counts) {
	k := waveKey{in, wave}
	i, ok := n.view.incident(in)
	total, changed := n.receipts.update(k, n.identity.Station, c, i)
	if !changed {
		return
	}
	n.view.queueChange(api.Change{ReceiptsOf: in, Wave: wave, Counts: total})
	if !ok {
		return
	}
	b, err := n.receipts.encode(k)
	if err != nil {
		return // cannot happen: numbers and strings always encode
	}
	n.peer.Cast(alerts.PriorityStatistic, fmt.Sprintf("%s/%s/%d", receiptsTopic, in, wave), b, n.receiptSubscribers(i)...)
}

// receiptSubscribers returns the other stations that need an incident's receipts: the raising one, the leader, and
// those where a dispatcher is watching.
func (n *Node) receiptSubscribers(i *alerts.Incident) []alerts.StationID {
	to := map[alerts.StationID]bool{i.Station: true, i.Home(): true, n.leader(i.Cell): true}
	for _, m := range n.peer.Members() {
		if m.WantsPositions {
			to[m.Station] = true
		}
	}
	delete(to, n.identity.Station)
	delete(to, "")
	out := make([]alerts.StationID, 0, len(to))
	for s := range to {
		out = append(out, s)
	}
	return out
}

// Receipts implements web.Station.
func (n *Node) Receipts(in alerts.IncidentID, wave int) api.Counts {
	i, _ := n.view.incident(in)
	return n.receipts.total(waveKey{in, wave}, i)
}

// SharePosition implements web.Station.
func (n *Node) SharePosition(p alerts.PersonID, at *api.Position) { n.positions.moved(p, at) }

// Positions implements web.Station.
func (n *Node) Positions() []api.Position {
	all := n.positions.all()
	steps := map[alerts.PersonID]alerts.Kind{}
	for _, i := range n.view.open() {
		for who, a := range i.Answers {
			if a.Coming() {
				steps[who] = a.Step
			}
		}
	}
	for k := range all {
		all[k].Step = steps[all[k].Person]
	}
	return all
}

// WatchPositions implements web.Station.
func (n *Node) WatchPositions(yes bool) {
	n.deliveries.looking.Store(yes)
	n.peer.SetWantsPositions(yes || n.notifier.reachesPeople())
}

func (n *Node) meshDisk() api.MeshDisk {
	space, err := n.peer.Disk()
	d := api.MeshDisk{Level: string(space.Level), Free: space.Free, Ballast: space.Ballast, Failed: space.Failed}
	if err != nil {
		d.Error = err.Error()
	}
	return d
}

func (n *Node) meshHeld() api.MeshHeld {
	memory := []metrics.Sample{{Name: "/memory/classes/heap/objects:bytes"}}
	metrics.Read(memory)
	return api.MeshHeld{Incidents: n.view.count(), Open: n.view.countOpen(), Memory: memory[0].Value.Uint64()}
}

// sharePositions sends changed positions to the stations where a dispatcher is watching.
func (n *Node) sharePositions() {
	if n.shed.Load() {
		return
	}
	var to []alerts.StationID
	format := uint64(formatFixes)
	for _, m := range n.peer.Members() {
		if m.WantsPositions && m.Alive && m.Station != n.identity.Station {
			to, format = append(to, m.Station), min(format, m.Format)
		}
	}
	for k, b := range n.positions.batch(format) {
		if len(to) > 0 {
			n.peer.Cast(alerts.PriorityPosition, fmt.Sprintf("%s/%d", positionsTopic, k), b, to...)
		}
	}
}

// receiveCast dispatches soft state from other stations by topic. Malformed messages are dropped.
func (n *Node) receiveCast(topic string, from alerts.StationID, b []byte) {
	switch kind, _, _ := bytes.Cut([]byte(topic), []byte("/")); string(kind) {
	case receiptsTopic:
		k, c, err := decodeReceipts(b)
		if err != nil {
			return
		}
		i, _ := n.view.incident(k.incident)
		if total, changed := n.receipts.update(k, from, c, i); changed {
			n.view.queueChange(api.Change{ReceiptsOf: k.incident, Wave: k.wave, Counts: total})
		}
	case forecastAskTopic:
		n.answerForecast(topic, from, b)
	case forecastReplyTopic:
		n.receiveForecast(topic, b)
	case deliveryTopic:
		if in, rows, err := decodeDelivery(b); err == nil {
			n.deliveries.update(in, from, rows)
		}
	case presenceTopic:
		_ = n.presence.merge(from, b) // soft state: sent again soon
	case textTopic:
		if a := n.attachmentsReady.Load(); a != nil {
			a.received(from, b)
		}
	case textKeptTopic:
		if a := n.attachmentsReady.Load(); a != nil {
			a.keptElsewhere(from, b)
		}
	case positionsTopic:
		_ = n.positions.merge(b) // soft state: sent again soon
	}
}

// Ready implements web.Station.
func (n *Node) Ready() error {
	if n.peer.Draining() {
		return errors.Join(errDraining, n.peer.Ready())
	}
	return n.peer.Ready()
}

// Warnings implements web.Station.
func (n *Node) Warnings() []string {
	return append(n.stationWarnings(), n.notifier.warnings()...) // those of notifiers name people
}

// stationWarnings are the warnings without personal data.
func (n *Node) stationWarnings() []string {
	return slices.Concat(n.peer.Warnings(), n.countyFile.Unplaced(), n.countyConfig.warnings(), n.baseMap.warnings(), n.registry.warnings(), n.webWarnings())
}

// Record runs f on the state of a cell's record, for tests and simulations; false if this station does not follow the
// cell. f must not keep the state.
func (n *Node) Record(cell alerts.CellID, f func(*alerts.State)) bool { return n.read(cell, f) }

func (n *Node) Entries(cell alerts.CellID, from uint64, most int) ([]alerts.Entry, error) {
	return n.peer.Entries(cell, from, most)
}

// read implements sources.
func (n *Node) read(cell alerts.CellID, f func(*alerts.State)) bool { return n.peer.Read(cell, f) }

// follows implements sources.
func (n *Node) follows(cell alerts.CellID) bool {
	return n.peer.Follows(n.identity.Station, cell) || n.read(cell, func(*alerts.State) {})
}

// pending implements sources.
func (n *Node) pending(cell alerts.CellID, in alerts.IncidentID) []alerts.Event {
	return n.peer.Pending(cell, in)
}

// recordedByPeers implements sources.
func (n *Node) recordedByPeers(event alerts.Hash) bool { return n.peer.Confirmed(event) }

// recordedIndex implements sources.
func (n *Node) recordedIndex(event alerts.Hash) uint64 { return n.peer.RecordedAt(event) }

// buildIncident builds an incident from the present record and pending set. Decisions need it: the published view may
// lag behind.
func (n *Node) buildIncident(cell alerts.CellID, in alerts.IncidentID) (i *alerts.Incident, ok bool) {
	i = incidentIn(n.Rules(), n, n.actorContext, cell, in)
	return i, i != nil
}

var _ web.Station = (*Node)(nil)
