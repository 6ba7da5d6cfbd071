package villages

import (
	"testing"

	"hivemesh/alerts"
)

func TestAnIncidentCountsForItsVillageWithOrWithoutABorder(t *testing.T) {
	at := func(lon float64) *alerts.Point { return &alerts.Point{Lon: lon, Lat: 39} }
	station := func(name string, lon float64) alerts.ListedStation {
		return alerts.ListedStation{ID: alerts.StationID(name), Name: name, Kind: alerts.Village, Township: "甲镇", Place: at(lon)}
	}
	l := New(alerts.Territory{Areas: []alerts.Area{
		{ID: "east", Name: "东村", Kind: alerts.AreaGrid, Centre: at(116), Radius: 900},
		{ID: "north", Name: "北村", Kind: alerts.AreaGrid, Centre: at(116.1), Radius: 900},
	}}.Indexed(), []alerts.ListedStation{station("鑫苑社区", 116), station("东村站", 116), station("东村二号站", 116.02), station("老槐树", 116.1), station("西村", 116.2)})
	if len(l.All) != 4 {
		t.Errorf("%d villages, want 东村, 北村, 鑫苑社区 and 西村", len(l.All))
	}
	for _, c := range []struct{ area, township, home, want string }{
		{"", "甲镇", "西村", "西村"}, {"", "甲镇", "老槐树", "北村"}, {"east", "甲镇", "西村", "东村"}, {"east", "甲镇", "鑫苑社区", "鑫苑社区"},
		{"", "乙乡", "西村", ""}, {"", "甲镇", "post", ""},
	} {
		if got := l.Complete(alerts.Locality{Area: c.area, Township: c.township}, alerts.StationID(c.home)); got.Village != c.want {
			t.Errorf("%+v counts for %q", c, got.Village)
		}
	}
}

// The grid that hive init gives a post counted as a village that is not set up.
func TestTheGroundsOfAPostAreNoVillage(t *testing.T) {
	at := &alerts.Point{Lon: 116, Lat: 39}
	territory := alerts.Territory{Areas: []alerts.Area{{ID: "post", Name: "联合派出所", Kind: alerts.AreaGrid, Centre: at, Radius: 900}}}.Indexed()
	for _, name := range []string{"联合派出所", "改了名的派出所"} {
		l := New(territory, []alerts.ListedStation{
			{ID: "post", Name: name, Kind: alerts.PolicePost, Place: at},
			{ID: "near", Name: "近村", Kind: alerts.Village, Place: at}, {ID: "far", Name: "远村", Kind: alerts.Village},
		})
		if len(l.All) != 2 || l.All[0].Name != "近村" {
			t.Errorf("%s: %d villages, the first is %s", name, len(l.All), l.All[0].Name)
		}
		for home, want := range map[alerts.StationID]string{"post": "联合派出所", "far": "联合派出所", "near": "近村"} {
			if got := l.Complete(alerts.Locality{Area: "post", Village: "联合派出所"}, home); got.Village != want {
				t.Errorf("%s: a report of %s counts for %q", name, home, got.Village)
			}
		}
	}
}
