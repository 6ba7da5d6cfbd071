package status

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"os"
	"runtime/metrics"
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster"
	"hivemesh/cluster/gossip"
	"hivemesh/node/api"
	"hivemesh/node/internal/host/monitor"
)

// Mesh returns the state of the mesh as this station sees it.
func (r *Reporter) Mesh() api.MeshInfo {
	zh := translations{}
	info := api.MeshInfo{Station: r.self.Station, Version: r.version, PID: os.Getpid(), Disk: r.meshDisk(), Held: r.meshHeld(), Web: r.meshWeb(), Zh: zh}
	for _, t := range r.monitor.Troubles() {
		info.Warnings = append(info.Warnings, zh.add(t.InFull()))
	}
	info.Gone, info.Key = r.authorityDecisions()
	if r.health != nil {
		report, troubles := r.health()
		info.Report, info.Troubles = &report, troubles
	}
	if r.shortages != nil {
		info.Shortages = r.shortages()
	}
	inForce, _ := r.records.Directory().BaseMap()
	for _, m := range r.peer.Members() {
		info.Members = append(info.Members, api.MeshMember{
			Station: m.Station, Name: m.Name, Alive: m.Alive, Mesh: m.Mesh, HTTP: m.HTTP, PID: m.PID, Map: cluster.AdvertisesMap(m, inForce.SHA256),
			Reach: reachOf(m), Via: r.peer.Via(m.Station),
		})
	}
	for _, id := range r.view.Cells() {
		info.Cells = append(info.Cells, r.meshCell(id, zh))
	}
	for _, id := range r.records.Arriving() {
		cell := r.meshCell(id, zh)
		cell.Role = api.Arriving
		info.Cells = append(info.Cells, cell)
	}
	traffic := r.peer.Traffic()
	for _, proto := range slices.Sorted(maps.Keys(traffic)) {
		f := traffic[proto]
		info.Traffic = append(info.Traffic, api.MeshTraffic{Protocol: proto, In: f.In, Out: f.Out, Rate: f.Rate})
	}
	return info
}

// translations maps English texts to their Chinese.
type translations map[string]string

// add notes the Chinese of a text and returns its English.
func (zh translations) add(t alerts.Text) string {
	zh[t.En] = t.Zh
	return t.En
}

func reachOf(m gossip.Member) string {
	switch m.Reach {
	case gossip.ReachDirect:
		return api.ReachDirect
	case gossip.ReachRelayed:
		return api.ReachRelayed
	}
	return api.ReachUnchecked
}

func (r *Reporter) meshCell(id alerts.CellID, zh translations) api.MeshCell {
	s, pending := r.records.Status(id)
	c := api.MeshCell{
		Cell: id, Role: string(s.Role), Leader: s.Leader, Voters: s.Voters, Epoch: s.Epoch, Index: s.Index,
		Chain: s.Chain.String(), Lag: s.Lag, Source: s.Source, Depth: s.Depth, Feeds: s.Followers, Pending: pending,
	}
	if s.Err != nil {
		c.Error = s.Err.Error()
	}
	if err := r.records.Trouble(id); err != nil {
		c.Trouble = zh.add(alerts.TextOf(err))
	}
	r.records.Read(id, func(s *alerts.State) {
		if into, sealed := s.SealedInto(); sealed {
			c.Into = into
		}
	})
	return c
}

func (r *Reporter) meshWeb() api.MeshWeb {
	w := api.MeshWeb{URL: r.certs.URL(), Kiosk: r.server.KioskURL()}
	if shown := r.certs.Shown(); shown != nil {
		until := alerts.Stamp(shown.NotAfter)
		w.Until = &until
	}
	return w
}

func (r *Reporter) meshDisk() api.MeshDisk {
	space, err := r.peer.Disk()
	d := api.MeshDisk{Level: string(space.Level), Free: space.Free, Ballast: space.Ballast, Failed: space.Failed}
	if err != nil {
		d.Error = err.Error()
	}
	return d
}

func (r *Reporter) meshHeld() api.MeshHeld {
	memory := []metrics.Sample{{Name: "/memory/classes/heap/objects:bytes"}}
	metrics.Read(memory)
	return api.MeshHeld{Incidents: r.view.Count(), Open: r.view.CountOpen(), Memory: memory[0].Value.Uint64()}
}

// authorityDecisions lists expelled and replaced stations and the gossip key's generation, with their entries in the
// record.
func (r *Reporter) authorityDecisions() ([]api.MeshGone, api.MeshKey) {
	d := r.records.Directory()
	gone := []api.MeshGone{}
	for _, notice := range r.keyring.Revocations() {
		who, _ := r.keyring.Who(notice.Station)
		successor := r.county.CurrentHome(notice.Station)
		if successor == notice.Station {
			successor = ""
		}
		gone = append(gone, api.MeshGone{
			Station: notice.Station, Name: cmp.Or(r.county.Entry(notice.Station).Name, who.Name), Why: notice.Reason.String(), At: alerts.Stamp(time.Unix(notice.At, 0)),
			Entry: d.ExpulsionIndex(notice.Station, notice.Signed()), Successor: successor,
		})
	}
	generation, _, _ := r.keys.Latest()
	return gone, api.MeshKey{Generation: generation, Entry: d.KeyChangeIndex(generation)}
}

// CellState returns a snapshot of a cell's folded record; nil: this station has none.
func (r *Reporter) CellState(cell alerts.CellID) (still *alerts.State) {
	r.records.Read(cell, func(s *alerts.State) { still = s.Snapshot() })
	if still == nil {
		return nil
	}
	return still.LoadWith(func(at []uint64, _ []byte) ([]alerts.Entry, error) {
		out := make([]alerts.Entry, 0, len(at))
		for _, index := range at {
			list, err := r.records.Entries(cell, index, 1)
			if err != nil || len(list) == 0 {
				return nil, errors.Join(fmt.Errorf("entry %d cannot be read", index), err)
			}
			out = append(out, list...)
		}
		return out, nil
	})
}

var errDraining = alerts.Mistakef("本站已为维护转走工作；运行 hive drain --undo 或重启即可恢复",
	"this station is being drained for maintenance; hive drain --undo or a restart ends that")

func (r *Reporter) troubles() []monitor.Trouble {
	if !r.peer.Draining() {
		return nil
	}
	return []monitor.Trouble{monitor.Troublef("drained", "本站为维护转走了工作，网页改连别的站点。维护完了，请在“查看设备”里点“重启”。",
		"This station is drained for maintenance, so its pages use other stations. When that is over, press Restart under Look into the box.")}
}

// Ready says why this station is not fully in service; nil: it is.
func (r *Reporter) Ready() error {
	if r.peer.Draining() {
		return errors.Join(errDraining, r.peer.Ready())
	}
	return r.peer.Ready()
}
