package changes

import (
	"slices"
	"strings"
	"testing"

	"hivemesh/alerts"
	"hivemesh/cluster/gossip"
	"hivemesh/cluster/trust"
)

func (o *office) plugIn(id alerts.StationID, name string) {
	var m gossip.Member
	m.Station, m.Name, m.Kind, m.Alive = id, name, "village", true
	o.cluster.Stations = append(o.cluster.Stations, m)
}

func TestBoxesThatComeAndGoDoNotChangeTheHistory(t *testing.T) {
	atOffice(t, func(o *office) {
		first := func() string {
			o.compared.Clear() // as after a restart
			all := o.Changes("", 0).Changes
			return chinese(all[len(all)-1].What)
		}
		o.edit(alerts.KindStationsSet, `"stations":[`, `"stations":[{"id":"dongcun","name":"东村","kind":"village"},{"id":"xicun","name":"西村","kind":"village"},`)
		const want = "新增 2 个：东村、西村"
		if got := first(); got != want {
			t.Fatalf("the import reads %q", got)
		}

		o.plugIn("dongcun", "东村")
		preview, err := o.PreviewUndo(o.yu, o.latest().Index)
		if got := chinese(preview.What); err != nil || got != "删除 1 个：西村" {
			t.Errorf("a village with a box stays, but the step back promises %q, %v", got, err)
		}

		o.edit(alerts.KindStationsSet, `"stations":[`, `"stations":[{"id":"xincun","name":"新增村","kind":"village"},`)
		o.plugIn("xincun", "新增村")
		k := slices.IndexFunc(o.cluster.Stations, func(m gossip.Member) bool { return m.Kind == "village" })
		old := o.cluster.Stations[k]
		o.cluster.Revoke(old.Station, trust.Replaced)
		o.cluster.Stations = slices.DeleteFunc(o.cluster.Stations, func(m gossip.Member) bool { return m.Station == old.Station })
		o.plugIn(old.Station+"-2", old.Name)
		if got := first(); got != want {
			t.Errorf("afterwards the import reads %q", got)
		}
		if got := o.stationNames().of(old.Station + "-3").Zh; !strings.HasPrefix(got, old.Name) || strings.Contains(got, "删除") {
			t.Errorf("another box of %s is called %s", old.Name, got)
		}
	})
}

func TestAStepBackFromTheFirstListRestoresTheNameThatABoxHasDropped(t *testing.T) {
	atOffice(t, func(o *office) {
		m := &o.cluster.Stations[0]
		was := m.Name
		o.edit(alerts.KindStationsSet, `"name":"`+was+`"`, `"name":"改过的名"`)
		m.Name = "改过的名"
		o.record(o.Undo(o.t.Context(), o.yu, o.id(), o.latest().Index))
		if got := o.county.Entry(m.Station).Name; got != was {
			t.Errorf("it is called %s, want %s", got, was)
		}
	})
}
