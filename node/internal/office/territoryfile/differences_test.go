package territoryfile

import (
	"os"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"hivemesh/alerts"
)

// shipped is the demo's territory: two townships, nine villages with a grid each, a street and six landmarks.
func shipped(t testing.TB) *alerts.Territory {
	t.Helper()
	text, err := os.ReadFile("../../../../configs/territory.geojson")
	if err != nil {
		t.Fatal(err)
	}
	territory, err := alerts.ParseTerritory(text)
	if err != nil {
		t.Fatal(err)
	}
	return territory
}

func inChinese(texts []alerts.Text) (out []string) {
	for _, t := range texts {
		out = append(out, t.Zh)
	}
	return out
}

func TestDifferencesNameEachKindOfChange(t *testing.T) {
	before, after := shipped(t), shipped(t)
	if got := Differences(before, after); got != nil {
		t.Errorf("nothing changed: %v", got)
	}
	after.Area("hancun-town").Name = "韩村街道"
	after.Area("dongying").Radius = 500
	after.Area("nanshi-village").Parent = "caojiawu-town"
	after.Area("zhangyong").People = nil
	after.Areas = slices.DeleteFunc(after.Areas, func(a alerts.Area) bool { return a.Name == "仙人桥村" })
	after.Areas = append(after.Areas, alerts.Area{ID: "new", Name: "新村", Kind: alerts.AreaGrid})
	after.Landmarks[1].Point.Lon += 0.001
	after.Landmarks[0].Name = "村西头"
	want := []string{
		"新增 1 个区域：新村", "删除 1 个区域：仙人桥村", "1 个区域改名：韩村镇 → 韩村街道", "1 个区域的边界有变：东营村", "1 个区域的上级或级别有变：南石村",
		"1 个区域的负责人有变：张永村", "新增 1 个地标：村西头", "删除 1 个地标：辛屯村西头", "1 个地标有变：辛屯小学",
	}
	if d := cmp.Diff(want, inChinese(Differences(before, after))); d != "" {
		t.Error(d)
	}
	if got, want := Differences(nil, before)[0].Zh, "新增 13 个区域：永清县、韩村镇、曹家务乡、辛屯村、张永村、韩村村、南石村、柴庄子村等"; got != want {
		t.Errorf("%q, want %q", got, want)
	}
}
