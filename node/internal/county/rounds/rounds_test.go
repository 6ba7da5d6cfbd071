package rounds

import (
	"strings"
	"testing"
	"time"

	"hivemesh/alerts"
)

// county has 东村 with two grids and its box in the first, 西村 without grids, two villages that only the list has, and another township.
// 新村 lies on the grounds of a centre.
func county() County {
	at := func(east float64) *alerts.Point { return &alerts.Point{Lon: 116 + east, Lat: 39} }
	village := func(id alerts.StationID, name string, p *alerts.Point) alerts.ListedStation {
		return alerts.ListedStation{ID: id, Name: name, Kind: alerts.Village, Township: "联合镇", Place: p}
	}
	listed := []alerts.ListedStation{
		{ID: "centre", Name: "综治中心", Kind: alerts.TownshipOffice, Township: "联合镇", Place: at(0.101)},
		{ID: "post", Kind: alerts.PolicePost, Township: "联合镇", Place: at(0.3)},
		village("dong", "东村站", at(0)), village("xi", "西村", at(-0.05)), village("xin", "新村", at(0.1)), village("wu", "无址村", nil),
	}
	t := alerts.Territory{Areas: []alerts.Area{
		{ID: "town", Name: "联合镇", Kind: alerts.AreaTownship},
		{ID: "east", Name: "东村", Kind: alerts.AreaVillage, Parent: "town"},
		{ID: "e1", Name: "第一网格", Kind: alerts.AreaGrid, Parent: "east", Centre: at(0), Radius: 200},
		{ID: "e2", Name: "东村第二网格", Kind: alerts.AreaGrid, Parent: "east", Centre: at(0.005), Radius: 200},
		{ID: "west", Name: "西村", Kind: alerts.AreaVillage, Parent: "town", Centre: at(-0.05), Radius: 400},
		{ID: "centre", Name: "综治中心", Kind: alerts.AreaGrid, Parent: "town", Centre: at(0.101), Radius: 400},
		{ID: "other", Name: "河北乡", Kind: alerts.AreaTownship},
		{ID: "far", Name: "远村", Kind: alerts.AreaGrid, Parent: "other", Centre: at(0.3), Radius: 400},
	}}.Indexed().WithStations(listed)
	person := func(id alerts.PersonID, role alerts.Role, home alerts.StationID, area string) alerts.Person {
		bounds := alerts.BoundsOf([]alerts.Grant{{Role: role, Area: area}}, t)
		return alerts.Person{ID: id, Roles: []alerts.Role{role}, Home: home, Grids: strings.Fields(area), Bounds: bounds}
	}
	return County{t, listed, []alerts.Person{
		person("zhou", alerts.GridWorker, "dong", "e1"), person("ma", alerts.GridWorker, "dong", "e2"), person("cadre", alerts.VillageCadre, "dong", ""),
		person("wu", alerts.GridWorker, "xi", ""), person("sun", alerts.GridWorker, "xin", ""),
		person("chen", alerts.AuxiliaryPolice, "post", "west"), person("liu", alerts.AuxiliaryPolice, "post", ""),
	}}
}

func TestWhereARoundGoesAndWhoGoesOnTwoDays(t *testing.T) {
	now := time.Date(2026, 3, 2, 1, 0, 0, 0, time.UTC)
	zhouOff := &alerts.Directory{Rosters: map[alerts.StationID][]alerts.Slot{"dong": {{Person: "zhou"}, {Person: "x", From: now, Until: now.Add(time.Hour)}}}}
	workers, police := []alerts.Role{alerts.GridWorker}, []alerts.Role{alerts.AuxiliaryPolice}
	for _, c := range []struct {
		round     alerts.Round
		directory *alerts.Directory
		want      string
	}{
		{alerts.Round{Grid: "e1", Turn: workers}, nil, "东村 第一网格:zhou,zhou"},
		{alerts.Round{Grid: "e1", Turn: workers}, zhouOff, "东村 第一网格:ma,ma"},
		{alerts.Round{Grid: "e2", Turn: []alerts.Role{alerts.GridWorker, alerts.VillageCadre}}, nil, "东村第二网格:cadre,ma"},
		{alerts.Round{Grid: "far", Turn: police}, nil, "远村:liu,liu"}, // the post stands there
		{alerts.Round{Township: "联合镇", Turn: police}, nil, "东村:, 西村:chen,chen 新村:, 无址村:,"},
		{alerts.Round{Township: "联合镇", Turn: workers}, nil, "东村:ma,zhou 西村:wu,wu 新村:sun,sun 无址村:,"},
		{alerts.Round{Township: "联合镇", PerGrid: true, Turn: workers}, nil, "东村 第一网格:zhou,zhou 东村第二网格:ma,ma 西村:wu,wu 新村:sun,sun 无址村:,"},
		{alerts.Round{Township: "没有镇", Turn: workers}, nil, ""},
	} {
		var got []string
		crew := county().Crew(c.round.Turn...)
		for _, stop := range county().Stops(c.round) {
			on := func(day int) string {
				return string(crew.WhoGoes(&alerts.Rules{}, alerts.DueRound{Round: c.round, Nth: day}, stop, c.directory, now))
			}
			got = append(got, stop.Name+":"+on(0)+","+on(1))
		}
		if strings.Join(got, " ") != c.want {
			t.Errorf("%s: %v, want %s", c.round.Describe(), got, c.want)
		}
	}
}
