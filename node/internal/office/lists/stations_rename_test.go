package lists

import (
	"errors"
	"strings"
	"testing"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

func TestARenamedVillageHasOneName(t *testing.T) {
	inOffice(t, func(o *office) {
		o.addEastVillage()
		s := o.stations()
		rename := func(id alerts.StationID, name string) error {
			_, err := s.ChangeStation(o.t.Context(), o.clerk, api.ChangeStationRequest{Do: api.CorrectStation, Station: id, Name: name})
			return err
		}
		called := func(want string) {
			o.t.Helper()
			var names []string
			for _, id := range []string{"dong", "dong-1", "dong-12", "xinzhuang"} {
				names = append(names, o.County.Territory().Area(id).Name)
			}
			if got := strings.Join(names, " "); got != want {
				o.t.Errorf("%s, want %s", got, want)
			}
		}
		old := o.written(s.StationTable(), false)
		if err := rename("dongcun", "东兴村"); err != nil {
			o.t.Fatal(err)
		}
		called("东兴村 东兴村第一网格 第十二网格 辛屯村")

		file := []byte(strings.Replace(old, "辛屯村站", "新屯村站", 1))
		p, err := o.CheckList(o.t.Context(), o.clerk, "stations", file, api.ListChoices{})
		if err == nil {
			err = o.ApplyList(o.t.Context(), o.clerk, "stations", file, api.ListChoices{Confirm: p.Confirm}, func(api.ListProgress) {})
		}
		if err != nil {
			o.t.Fatal(err)
		}
		o.says(p, "辖区里的“辛屯村”一并改为“新屯村”", "东村 skipped !这份表导出之后")
		called("东兴村 东兴村第一网格 第十二网格 新屯村")

		o.cluster.cut = true // the list of stations has a change waiting, so the territory must not change alone
		if first, second := rename("yuanfang", "远山村"), rename("dongcun", "东旺村"); first != nil || !errors.Is(second, api.ErrEarlierPending) {
			o.t.Errorf("%v, then %v", first, second)
		}
		o.cluster.Commit()
		o.County.CatchUp()
		called("东兴村 东兴村第一网格 第十二网格 新屯村")
	})
}
