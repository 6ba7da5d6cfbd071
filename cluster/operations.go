package cluster

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"runtime"
	"slices"
	"strings"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/disk"
	"hivemesh/cluster/gossip"
	"hivemesh/cluster/pending"
	"hivemesh/cluster/record"
	"hivemesh/cluster/trust"
	"hivemesh/cluster/wire"
)

// Put adds an event made here to the pending set and sends it to other stations, without waiting for the disk. It is on
// its way before anything here is woken for it. kept delivers once: nil after the fsync, or why it failed. sent is the
// number of stations that it was sent to. Messages in before go right ahead of it.
func (c *Peer) Put(e alerts.Event, before ...pending.Message) (kept <-chan error, sent int) {
	kept, _ = c.set.PutAndSend(e, func() { sent = c.links.Flash(e, before...) })
	return kept, sent
}

// Read runs f on a cell's state under its lock; false where this station does not follow the cell. f must not keep the
// State. Where f needs an incident that was closed some time ago, it is abandoned, and called again when that is loaded:
// it sets what it returns and adds to nothing. If the disk does not give the incident, f is not called again.
func (c *Peer) Read(cell alerts.CellID, f func(*alerts.State)) bool {
	r := c.followedRecord(cell)
	if r != nil {
		r.Read(f)
	}
	return r != nil
}

// Entries returns up to most entries of a cell's record from an index on, duplicates in the log included; none where
// this station does not follow the cell or has no more.
func (c *Peer) Entries(cell alerts.CellID, from uint64, most int) ([]alerts.Entry, error) {
	r := c.followedRecord(cell)
	if r == nil {
		return nil, nil
	}
	raws, err := r.Entries(from, most)
	out := make([]alerts.Entry, len(raws))
	for k, raw := range raws {
		if out[k], err = wire.DecodeStored(raw.Bytes, raw.Chain); err != nil {
			return nil, fmt.Errorf("entry %d of cell %s: %w", raw.Index, cell, err)
		}
	}
	return out, err
}

// EntriesNaming calls f with the entries of a cell's record in which an id stands, in order. It reads the whole
// record, and others may use the processor between two batches.
func (c *Peer) EntriesNaming(ctx context.Context, cell alerts.CellID, id string, f func(alerts.Entry)) error {
	const batch = 1000
	r := c.followedRecord(cell)
	for from := uint64(1); r != nil && id != ""; {
		if err := ctx.Err(); err != nil {
			return err
		}
		raws, err := r.Entries(from, batch)
		if err != nil {
			return err
		}
		if len(raws) == 0 {
			return nil
		}
		for _, raw := range raws {
			if !bytes.Contains(raw.Bytes, []byte(id)) {
				continue
			}
			e, err := wire.DecodeEntry(raw.Bytes)
			if err != nil {
				return fmt.Errorf("entry %d of cell %s: %w", raw.Index, cell, err)
			}
			f(e)
		}
		from = raws[len(raws)-1].Index + 1
		runtime.Gosched()
	}
	return nil
}

// Pending returns the pending events of one incident.
func (c *Peer) Pending(cell alerts.CellID, in alerts.IncidentID) []alerts.Event {
	return c.set.OfIncident(cell, in)
}

// KnownCells returns the cells that are followed here or have pending events here.
func (c *Peer) KnownCells() []alerts.CellID {
	out := append(c.Cells(), c.set.Cells()...)
	slices.Sort(out)
	return slices.Compact(out)
}

// CellExists reports whether the county has a cell of this name that is not sealed.
func (c *Peer) CellExists(id alerts.CellID) bool {
	_, recorded := c.Directory().Cell(id)
	return (recorded || id == c.cfg.Home.ID) && c.Directory().CurrentCell(id) == id
}

// Confirmed reports whether other stations confirmed that a pending event is recorded, while this station's own copy of
// the record does not show it: the cell is not followed here, or the copy lags behind.
func (c *Peer) Confirmed(id alerts.Hash) bool {
	e, held := c.set.Event(id)
	done, sure := c.confirmation(id)
	if !sure || !held {
		return false
	}
	c.Read(e.Cell, func(s *alerts.State) { sure = s.Index < done.Index }) // the copy here counts more than other stations' reports
	return sure
}

// DropMigrated removes pending events of a sealed cell that its successor's record has.
func (c *Peer) DropMigrated(sealed alerts.CellID) {
	var gone []alerts.Hash
	for _, e := range c.set.List(sealed) {
		id := e.ID
		if b, ok := e.Body.(*alerts.Migrated); ok {
			id = b.Event.ID
		}
		if c.isRecorded(sealed, e.Incident, id) {
			gone = append(gone, e.ID)
		}
	}
	c.set.Remove(sealed, gone)
}

// PendingOf returns all pending events of a cell.
func (c *Peer) PendingOf(cell alerts.CellID) []alerts.Event { return c.set.List(cell) }

// Holds reports whether the event is pending here, and whether it is on disk.
func (c *Peer) Holds(id alerts.Hash) (pending, fsynced bool) {
	return c.set.Has(id), c.set.Kept(id)
}

// Members returns the county's stations, dead ones included, this one first. The slice must not be changed.
func (c *Peer) Members() []gossip.Member {
	g := c.gossip.Load()
	if g == nil {
		return []gossip.Member{{Station: c.cfg.Identity.Station, Hints: c.cfg.Hints, Alive: true}}
	}
	return g.Members()
}

// AliveStations returns a cell's live stations, this one included.
func (c *Peer) AliveStations(cell alerts.CellID) []alerts.StationID {
	var out []alerts.StationID
	for _, m := range c.Members() {
		if m.Alive && c.CellOf(m.Station) == cell {
			out = append(out, m.Station)
		}
	}
	return out
}

// SetWantsPositions announces whether a dispatcher at this station wants people's positions.
func (c *Peer) SetWantsPositions(on bool) {
	if g := c.gossip.Load(); g != nil {
		g.SetWantsPositions(on)
	}
}

// SetHTTP announces the address of this station's pages.
func (c *Peer) SetHTTP(url string) {
	if g := c.gossip.Load(); g != nil {
		g.SetHTTP(url)
	}
}

// SetPlace announces this station's name, its township and where it stands.
func (c *Peer) SetPlace(name, township string, at *alerts.Point) {
	if g := c.gossip.Load(); g != nil {
		g.SetPlace(name, township, at)
	}
}

// RequestWebCert asks another station for this one's certificate for browsers.
func (c *Peer) RequestWebCert(ctx context.Context, s alerts.StationID, ask trust.WebCertRequest) (trust.WebCertResponse, error) {
	addr, ok := c.meshAddr(s)
	if !ok {
		return trust.WebCertResponse{}, alerts.Mistakef("不知道 %s 的地址", "the address of %s is not known", s)
	}
	return c.port.RequestWebCert(ctx, addr, s, ask)
}

// AskInviter passes the use of an invitation to the station that issued it, and returns its answer.
func (c *Peer) AskInviter(ctx context.Context, s alerts.StationID, request []byte) ([]byte, error) {
	addr, ok := c.meshAddr(s)
	if !ok {
		return nil, alerts.Mistakef("不知道 %s 的地址", "the address of %s is not known", s)
	}
	return c.port.AskInviter(ctx, addr, s, request)
}

// Cast sends soft state: of each topic the latest wins, and it may be lost.
func (c *Peer) Cast(priority alerts.Priority, topic string, body []byte, to ...alerts.StationID) {
	if len(to) > 0 {
		c.links.Cast(priority, topic, body, to...)
	}
}

// Send sends a message over the streams that stand, in turn with the events of a priority.
func (c *Peer) Send(priority alerts.Priority, m pending.Message) { c.links.Send(priority, m) }

// Status returns the status of a cell's record and the number of its pending events; a zero Status where there is no
// record here.
func (c *Peer) Status(cell alerts.CellID) (s record.Status, pending int) {
	if r := c.record(cell); r != nil {
		s = r.Status()
	}
	return s, c.set.Count(cell)
}

// SetDraining makes this station hand leadership of its records to other voters, and keep none, until it is called with
// false.
func (c *Peer) SetDraining(yes bool) { c.draining.Store(yes) }

// Draining reports what SetDraining set.
func (c *Peer) Draining() bool { return c.draining.Load() }

// Survey asks the survivors of a cell that has lost most of its voters how their records stand.
func (c *Peer) Survey(ctx context.Context, cell alerts.CellID, survivors []alerts.StationID) ([]record.ReplicaStatus, error) {
	r := c.record(cell)
	if r == nil {
		return nil, alerts.Mistakef("本站没有片区“%s”的记录", "this station does not follow cell %q", cell)
	}
	return r.SurvivorStatus(ctx, survivors)
}

// Recover starts a new epoch of a cell's record from this station's copy; see record.Cell.Recover and, where sig is
// given, RecoverSigned.
func (c *Peer) Recover(ctx context.Context, cell alerts.CellID, survivors []alerts.StationID, sig []byte) (err error) {
	r := c.record(cell)
	if r == nil {
		return alerts.Mistakef("本站没有片区“%s”的记录", "this station does not follow cell %q", cell)
	}
	defer func() {
		if err == nil {
			c.rejoin.began(cell)
		}
	}()
	if len(sig) > 0 {
		return r.RecoverSigned(ctx, survivors, sig)
	}
	return r.Recover(ctx, survivors)
}

// Warrant is what the county's authority signs for Recover.
func (c *Peer) Warrant(ctx context.Context, cell alerts.CellID, survivors []alerts.StationID) ([]byte, error) {
	r := c.record(cell)
	if r == nil {
		return nil, alerts.Mistakef("本站没有片区“%s”的记录", "this station does not follow cell %q", cell)
	}
	return r.RecoveryStatement(ctx, survivors)
}

// Traffic returns what went over the mesh port, by protocol.
func (c *Peer) Traffic() map[string]trust.Flow { return c.port.Traffic() }

// LinkStats returns counters of what flash sent and received.
func (c *Peer) LinkStats() pending.Stats { return c.links.Stats() }

// Disk returns the state of this station's disk, and the error of the last write to the pending set or nil.
func (c *Peer) Disk() (disk.Space, error) { return c.disk.Space(), c.set.Err() }

// joinGrace is how long a station that has met no other reports that it is not ready: three rounds of gossip's search
// for seeds. Longer would keep a village that is cut off, or whose seeds are gone, from ever being ready alone.
const joinGrace = 30 * time.Second

// checkJoined returns an error while this station has seeds and has met no other station since it started.
func (c *Peer) checkJoined() error {
	seeds := c.gossip.Load().UnansweredSeeds()
	if len(seeds) == 0 {
		return nil
	}
	return alerts.Mistakef("本站还没有联系上任何其他站点：启动以来，seeds 里的地址（%s）都没有应答",
		"this station has met no other station: none of its seeds (%s) has answered since it started", strings.Join(seeds, ", "))
}

// Warnings returns what an operator should look into although the station serves in full.
func (c *Peer) Warnings() (out []string) {
	for _, w := range c.WarningTexts() {
		out = append(out, w.En)
	}
	return out
}

// WarningTexts is Warnings in both languages.
func (c *Peer) WarningTexts() []alerts.Text {
	if c.IsRevoked(c.cfg.Identity.Station) { // the network is not why nobody answers
		return []alerts.Text{{Zh: "本站已被替换、清退或已退出，其他站点不再接受它的连接", En: "this station was replaced or expelled, or has left: other stations refuse its connections"}}
	}
	out := c.networkWarnings()
	if err := c.checkJoined(); err != nil && time.Since(c.startedAt) >= joinGrace {
		return append(out, alerts.Textf("%v。本站现在只为本地服务", "%v; it serves its own place alone", err))
	}
	return out
}

// joinTexts joins the Chinese with semicolons, and the English with separator.
func joinTexts(texts []alerts.Text, separator string) alerts.Text {
	var zh, en []string
	for _, t := range texts {
		zh, en = append(zh, t.Zh), append(en, t.En)
	}
	return alerts.Text{Zh: strings.Join(zh, "；"), En: strings.Join(en, separator)}
}

// Ready returns why this station cannot serve its cells' records, or nil. It accepts and sends alarms all the same.
func (c *Peer) Ready() error {
	var errs []error
	if err := c.checkJoined(); err != nil && time.Since(c.startedAt) < joinGrace {
		errs = append(errs, err)
	}
	if n, gone := c.cfg.Keyring.Revocation(c.cfg.Identity.Station); gone {
		what := alerts.Text{Zh: "本站已被清退或已退出：其他站点拒绝它的连接，它只为本地服务", En: "other stations refuse its connections, it serves only this place"}
		if n.Reason == trust.Replaced {
			what = alerts.Text{Zh: "本站已被更换：在这里上报的警情还能发出去，但收不到别处的。请用新的令牌（hive token）在另一个目录重新加入", En: "it can still hand on alerts raised here, and receives none. Join again in another directory, with a new token (hive token)"}
		}
		errs = append(errs, alerts.Mistakef("%[2]s", "this station is %s: %s", n.Reason, what))
	}
	switch space, err := c.Disk(); {
	case err != nil:
		errs = append(errs, alerts.Mistakef("在本站上报的警情存不进磁盘，只能发给其他站点：%v",
			"alerts raised here are not stored on this disk, only sent to other stations: %v", err))
	case space.Level == disk.Shed || space.Level == disk.Yield:
		errs = append(errs, alerts.Mistakef("磁盘只剩 %[1]d MB，请腾出空间", "the disk has %d MB left (%s): make room", space.Free>>20, space.Level))
	}
	for _, id := range c.recordCells() {
		errs = append(errs, c.Trouble(id))
	}
	return errors.Join(errs...)
}

// Trouble returns why a cell's record makes no progress here, or nil.
func (c *Peer) Trouble(id alerts.CellID) error {
	s, _ := c.Status(id)
	switch {
	case c.role(id) != roleVoter && c.Directory().CurrentCell(id) != id: // sealed, so it needs no leader
		return nil
	case s.Err != nil:
		return alerts.Mistakef("片区 %s 的记录出错：%v", "the record of cell %s: %v", id, s.Err)
	case s.Leader != "":
		return nil
	}
	var lost []string
	alive := c.aliveOthers()
	for _, v := range s.Voters {
		if v != c.cfg.Identity.Station && !slices.Contains(alive, v) {
			lost = append(lost, string(v))
		}
	}
	if 2*len(lost) < len(s.Voters) || len(lost) == 0 {
		return alerts.Mistakef("片区 %s 连不上主站点：报警照常受理并发给各站，但暂时写不进记录",
			"cell %s has no leader in reach: alerts are accepted and sent to all stations, but nothing is recorded", id)
	}
	return alerts.Mistakef("片区 %s 写不了记录：%d 个投票站点中，%s 连不上。报警照常受理并发给各站；如果这些站点再也回不来，请看 hive recover --help",
		"cell %s records nothing: of its %d voters %s are not reachable. Alerts are accepted and sent to all stations; if those voters are lost for good, see hive recover --help",
		id, len(s.Voters), strings.Join(lost, ", "))
}

// meshAddr returns the address of a station's mesh port, where it is known.
func (c *Peer) meshAddr(s alerts.StationID) (string, bool) {
	g := c.gossip.Load()
	if g == nil {
		return "", false
	}
	m, ok := g.Member(s)
	return m.Mesh, ok && m.Mesh != ""
}
