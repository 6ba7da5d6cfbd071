package inputs

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// table is the county's inputs as an admin sees them: with the changes that are not recorded yet.
type table struct {
	inputs, waiting map[alerts.InputID]alerts.InputSet
	stations        map[alerts.StationID]api.StationInfo
}

func (rc *Receiver) table() table {
	t := table{waiting: rc.waiting(), stations: map[alerts.StationID]api.StationInfo{}}
	t.inputs = rc.recorded().of.InputTable()
	maps.DeleteFunc(t.waiting, func(id alerts.InputID, in alerts.InputSet) bool { // recorded a moment ago
		return in.Version <= t.inputs[id].Version && in.Mode != alerts.InputRevoked || t.inputs[id].Mode == alerts.InputRevoked
	})
	maps.Copy(t.inputs, t.waiting)
	for _, s := range rc.cfg.County.Stations() {
		t.stations[s.ID] = s
	}
	return t
}

// List returns the inputs of one station or ("") of all, with what their stations say of them. It waits at most a second.
func (rc *Receiver) List(ctx context.Context, only alerts.StationID) api.InputList {
	t := rc.table()
	var listed []alerts.InputSet
	ask := map[alerts.StationID]bool{}
	for _, in := range t.inputs {
		at := rc.stationOf(in)
		if in.Mode == alerts.InputRevoked || only != "" && at != only {
			continue
		}
		if listed = append(listed, in); t.stations[at].Alive && at != rc.cfg.Self.Station {
			ask[at] = true
		}
	}
	rc.refresh(ctx, slices.Collect(maps.Keys(ask)))
	out := api.InputList{At: alerts.Stamp(rc.cfg.Peer.Now()), Inputs: []api.InputView{}, Older: rc.cfg.County.OlderStations(alerts.FormatInputs)}
	reports := map[alerts.StationID]*received{}
	for _, in := range listed {
		at := rc.stationOf(in)
		if _, looked := reports[at]; !looked {
			reports[at] = rc.reportOf(at)
		}
		out.Inputs = append(out.Inputs, rc.viewOf(t, in, reports[at]))
	}
	slices.SortFunc(out.Inputs, func(a, b api.InputView) int {
		return cmp.Or(cmp.Compare(a.Station, b.Station), cmp.Compare(a.Name, b.Name), cmp.Compare(a.ID, b.ID))
	})
	return out
}

// viewOf describes an input. r is the report of its station, or nil.
func (rc *Receiver) viewOf(t table, in alerts.InputSet, r *received) api.InputView {
	now := rc.cfg.Peer.Now()
	v := api.InputView{ID: in.ID, Version: in.Version, InputSettings: in.Settings, Mode: in.ModeAt(now)}
	_, v.Waiting = t.waiting[in.ID]
	v.Station = rc.stationOf(in)
	if v.Mode == alerts.InputTesting || v.Mode == alerts.InputPaused {
		v.Since, v.Until = new(alerts.Stamp(time.Unix(in.From, 0))), new(alerts.Stamp(in.Until()))
	}
	if r != nil {
		v.State = r.stateOf(in, now)
	}
	if v.Mode == alerts.InputRevoked {
		return v
	}
	rules := rc.cfg.County.Rules()
	_, stands := t.stations[v.Station]
	switch instead := rules.InputCategory(v.Category); {
	case !stands:
		v.Problem = new(alerts.Textf("站点 %s 已不在本县。请改到别的站点，或停用这台设备。", "Station %s has left the county. Move the input to another station, or revoke it.", v.Station))
	case instead != v.Category:
		v.Problem = new(alerts.Textf("规则里已没有类别 %s，现在按“%s”报警。请重新选择类别。", "The rules no longer have category %s, so it raises “%s”. Choose another category.",
			v.Category, rules.Categories[instead].Name))
	case v.Topic != "" && r != nil && !r.HasBroker:
		v.Problem = &alerts.Text{
			Zh: "这个站点还没有设置 MQTT 服务器。请在“站点”页点它的“设置”，填上服务器。",
			En: "Its station has no MQTT broker. Give one in its Settings, on the stations page.",
		}
	}
	return v
}
