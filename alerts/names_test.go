package alerts

import (
	"fmt"
	"testing"
)

func along(lon float64) *Point { return &Point{Lon: lon, Lat: 39} }

func villageAt(id StationID, name string, at *Point) ListedStation {
	return ListedStation{ID: id, Name: name, Kind: Village, Township: "甲镇", Place: at}
}

// namedCounty has two villages with a border, the circle of a post, and villages that only the list has. 西村 has two grids.
func namedCounty() *Territory {
	listed := []ListedStation{
		villageAt("estate", "鑫苑社区", along(116)), villageAt("east1", "东村站", along(116)), villageAt("east2", "东村二号站", along(116.02)),
		villageAt("tree", "老槐树", along(116.1)), villageAt("west", "西村", along(116.2)), villageAt("near", "近村", along(116.305)), villageAt("lost", "无位村", nil),
		{ID: "post", Name: "改了名的派出所", Kind: PolicePost, Township: "甲镇", Place: along(116.3)},
	}
	t := Territory{Areas: []Area{
		{ID: "甲镇", Name: "甲镇", Kind: AreaTownship},
		{ID: "east", Name: "东村", Kind: AreaGrid, Parent: "甲镇", Centre: along(116), Radius: 900},
		{ID: "north", Name: "北村", Kind: AreaGrid, Parent: "甲镇", Centre: along(116.1), Radius: 900},
		{ID: "post", Name: "联合派出所", Kind: AreaGrid, Parent: "甲镇", Centre: along(116.3), Radius: 900},
	}}.Indexed().WithStations(listed)
	t.Areas = append(t.Areas, Area{ID: "w1", Name: "一网格", Kind: AreaGrid, Parent: "v:west"}, Area{ID: "w2", Name: "二网格", Kind: AreaGrid, Parent: "v:west"})
	return t.WithStations(listed)
}

func TestEveryStationAndPlaceHasOneVillage(t *testing.T) {
	tree, got := namedCounty(), map[string][]StationID{}
	for _, v := range tree.Villages() {
		got[tree.TownshipOf(v)+v.Name] = tree.StationsOf(v)
	}
	if want := "map[甲镇东村:[east1 east2] 甲镇北村:[tree] 甲镇无位村:[lost] 甲镇西村:[west] 甲镇近村:[near] 甲镇鑫苑社区:[estate]]"; fmt.Sprint(got) != want {
		t.Errorf("the villages are %v", got)
	}
	for name, c := range map[string]struct {
		at   Place
		want string
	}{
		"within a border":       {Place{Point: along(116.005)}, "east"},
		"an estate within it":   {Place{Point: along(116), Grid: "v:estate"}, "v:estate"},
		"the nearest":           {Place{Point: along(116.22)}, "v:west"},
		"the one that it names": {Place{Point: along(116.22), Grid: "v:lost"}, "v:lost"},
		"the post itself":       {Place{Point: along(116.3)}, "post"},
		"beside the post":       {Place{Point: along(116.301)}, "v:near"},
		"far from all":          {Place{Point: along(116.5)}, ""},
	} {
		if in := tree.AreaOf(c.at); in == nil && c.want != "" || in != nil && in.ID != c.want {
			t.Errorf("%s: %+v, want %q", name, in, c.want)
		}
	}
}

func TestAVillageKeepsItsIDWhenItIsRenamedOrItsBoxReplaced(t *testing.T) {
	stored, err := ParseTerritory(mustGeoJSON(t, namedCounty()))
	if err != nil {
		t.Fatal(err)
	}
	if stored.Area("v:lost") != nil || stored.Area("v:west") == nil {
		t.Errorf("only a village with grids needs storing: %+v", stored.Areas)
	}
	renamed := villageAt("west-2", "西庄村", along(116.21))
	renamed.First = "west"
	tree := stored.WithStations([]ListedStation{renamed})
	if v := tree.AreaOfStation("west-2", nil); v.ID != "v:west" || v.Name != "西庄村" || *v.Centre != *renamed.Place || len(tree.GridsIn(v)) != 2 {
		t.Errorf("it has become %+v", v)
	}
}

func mustGeoJSON(t *testing.T, of *Territory) []byte {
	t.Helper()
	text, err := of.GeoJSON()
	if err != nil {
		t.Fatal(err)
	}
	return text
}

func TestAnAreaWithoutABorderLimitsARole(t *testing.T) {
	tree := namedCounty()
	places := []Place{{Point: along(116.2)}, {Grid: "w2"}, {Point: along(116.305)}, {Point: along(116.5)}}
	counts := func(s Subject) (out string) { // in 西村, in its second grid, in 近村, in no area
		for _, p := range places {
			out += fmt.Sprint(len(s.Within(p).Roles))
		}
		return out
	}
	limited := func(role Role, area string) Subject {
		return Subject{Roles: []Role{role}, Bounds: BoundsOf([]Grant{{Role: role, Area: area}}, tree)}
	}
	for area, want := range map[string]string{"w1": "1000", "v:west": "1100", "甲镇": "1111", "east": "0001"} {
		if got := counts(limited(Officer, area)); got != want {
			t.Errorf("an officer of %s counts %s, want %s", area, got, want)
		}
	}

	east, near := limited(Dispatcher, "east"), limited(Dispatcher, "v:near")
	CoverVillages([]Person{{Roles: east.Roles, Bounds: east.Bounds}, {Roles: near.Roles, Bounds: near.Bounds}})
	if got := counts(east) + " " + counts(near); got != "1101 0010" {
		t.Errorf("a village without a desk is that of whoever has the places in no area: %s", got)
	}
}
