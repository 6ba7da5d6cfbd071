package territoryfile

import (
	"fmt"
	"testing"

	"hivemesh/alerts"
)

func TestListedVillagesWithoutAPlaceOrAnArea(t *testing.T) {
	north, south := point{Lon: 116.5, Lat: 39.35}, point{Lon: 116.5, Lat: 39.29}
	c := County{Territory: alerts.Territory{}.Indexed(), Stations: []Station{
		{"西庄", "曹家务乡", nil, alerts.Village},
		{"小营村", "韩村镇", nil, alerts.Village}, {"小营村", "曹家务乡", nil, alerts.Village},
		{"前店村", "韩村镇", nil, alerts.Village}, {"后店村", "韩村镇", &south, alerts.Village},
		{"南街", "韩村镇", &xintun, alerts.Village}, // a hamlet of 辛屯村
		{"韩村镇派出所", "韩村镇", &zhangyong, alerts.PolicePost},
	}}
	p := previewOf(t, c, fileOf(surveyed("西庄村", "131023102209", newVillage), surveyed("小营村", "131023102210", north), surveyed("辛屯村", "131023101201", xintun)), guessed)
	lies(t, saved(t, p), newVillage, "全县 曹家务乡 西庄村")
	lies(t, saved(t, p), north, "全县 小营村")
	notes(t, p, "还有 2 个村没有边界：后店村、前店村。")
}

// Converting would move a correct survey by hundreds of metres, for the sake of one pin.
func TestOneMisplacedVillageIsNoReasonToConvertTheFile(t *testing.T) {
	for misplaced, want := range map[int]alerts.Datum{1: "", 3: alerts.BD09} {
		var c County
		var features []any
		for k := range 10 {
			name, middle := fmt.Sprintf("第%d村", k), point{Lon: 116.3 + 0.05*float64(k), Lat: 39.3}
			features = append(features, shape(properties{"村名": name}, square(middle, 0.02)))
			if k < misplaced {
				middle.Lon -= 0.029 // beyond the reach of GCJ-02
			}
			c.Stations = append(c.Stations, Station{Name: name, Place: &middle})
		}
		p := previewOf(t, c, fileOf(features...), guessed)
		if says(t, p.Warnings, "第0村的位置不在它自己的边界之内"); p.Fits != want || (p.Text == "") != (want != "") {
			t.Errorf("%d misplaced: fits %q, %v", misplaced, p.Fits, p.Mistakes)
		}
	}
}
