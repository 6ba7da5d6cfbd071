package main

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

func TestAStationIsNamedAmongHundreds(t *testing.T) {
	all := []api.StationView{{ID: "a", Name: "董家务村", Township: "韩村镇"}, {ID: "b", Name: "董家务村", Township: "曹家务乡"}}
	for k := range 400 {
		all = append(all, api.StationView{ID: alerts.StationID(fmt.Sprint(131023101000 + k)), Name: fmt.Sprintf("虹光%d村", k)})
	}
	list := stationList{all: all}
	if s, err := list.find("曹家务乡董家务村"); s.ID != "b" {
		t.Errorf("by township and name: %q, %v", s.ID, err)
	}
	for text, want := range map[string]string{"董家务村": "a (韩村镇董家务村)", "虹光居委会": "131023101000 (虹光0村)"} {
		if _, err := list.find(text); err == nil || !strings.Contains(err.Error(), want) || len(err.Error()) > 400 {
			t.Errorf("%s: %v", text, err)
		}
	}
}

// hive recover refused dongcun and 东村站 once the box was dongcun-3.
func TestAVillageKeepsItsNamesWhenItsBoxIsReplaced(t *testing.T) {
	list := stationList{
		all:      []api.StationView{{ID: "dongcun-3", Name: "东村站", Township: "联合镇"}, {ID: "a", Name: "西村站"}, {ID: "b", Name: "西村站"}},
		replaced: map[alerts.StationID]alerts.StationID{"dongcun": "dongcun-3", "dongcun-2": "dongcun-3"},
	}
	for _, text := range []string{"dongcun-3", "dongcun-2", "dongcun", "东村站", "东村", "联合镇东村"} {
		if ids, err := list.ids([]string{text, "left"}); !cmp.Equal(ids, []alerts.StationID{"dongcun-3", "left"}) {
			t.Errorf("%s: %v, %v", text, ids, err)
		}
	}
	if _, err := list.ids([]string{"西村"}); err == nil || !strings.Contains(err.Error(), "a (西村站), b (西村站)") {
		t.Errorf("a name that fits two: %v", err)
	}
}

func TestAnOfficialCodeInAFieldStaysText(t *testing.T) {
	form, err := parseFields([]string{"place.grid=131023101201", "place.lon=116.5", "note=110"})
	want := map[string]any{"place": map[string]any{"grid": "131023101201", "lon": 116.5}, "note": "110"}
	if diff := cmp.Diff(want, form); err != nil || diff != "" {
		t.Error(err, diff)
	}
}

func TestACountyFileWithHalfAPlaceIsRefused(t *testing.T) {
	file := filepath.Join(t.TempDir(), "county.yaml")
	text := "name: lianhe\ncells: [lianhe]\nstations:\n  - {id: post, name: 联合派出所, kind: police_post, cell: lianhe, place: {lon: 116.5}}\n"
	if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	if _, _, err := loadTables(file, ""); err == nil || !strings.Contains(err.Error(), "station post: lat is missing") {
		t.Error(err)
	}
}

func TestAVillageHasPeopleAndATokenBeforeItsBox(t *testing.T) {
	_, dir := ownCounty(t)
	for _, c := range []struct{ args, says string }{
		{"stations add 南石村 --id 131023101201 --township 联合 --place 116.5166,39.3381 --datum 高德", "南石村 (131023101201): added"},
		{"people add 韩梅 --home 南石村 --role volunteer", "韩梅 is added"},
		{"stations correct 南石村 --name 南石各庄村", "corrected"},
		{"people list --home 南石各庄村", "韩梅"},
		{"stations", "116.51"},
		{"stations remove 南石各庄村", "韩梅"},
		{"token --dir DIR --station 联合镇南石各庄村", "hive1-"},
	} {
		args := strings.Fields(c.args)
		if k := slices.Index(args, "DIR"); k >= 0 {
			args[k] = dir
		}
		if out, err := hive(t, args...); !strings.Contains(fmt.Sprint(out, err), c.says) {
			t.Fatalf("hive %s: %v\n%s", c.args, err, out)
		}
	}
}
