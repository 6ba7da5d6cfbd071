package lists

import (
	"context"
	"slices"
	"strings"

	"github.com/google/uuid"

	"hivemesh/alerts"
)

// renaming gives renamed villages their new names in the territory too.
type renaming struct {
	territory document
	areas     map[alerts.StationID]alerts.Text // what happens to the area of each
	warnings  []alerts.Text                    // why the territory keeps its names
}

func (s Stations) renaming(by alerts.Subject, r *revision) renaming {
	next, areas := r.renameAreas(s.County.Territory())
	if len(areas) == 0 {
		return renaming{}
	}
	territory, err := nextTerritory(s.Office, s.Registry, by, next)
	if err != nil {
		return renaming{warnings: []alerts.Text{alerts.Textf("辖区里仍用原来的村名，请在“辖区”里另行修改：%s", "the territory keeps the old name; change it under Territory: %s", err)}}
	}
	return renaming{territory: territory, areas: areas}
}

// record sets the territory before the list of stations, so that making the same change again finishes one that was cut off.
func (s Stations) record(ctx context.Context, by alerts.Subject, id string, list []byte, renamed renaming) (recorded bool, _ error) {
	if err := s.County.CheckTurn(by, id, &alerts.ConfigSet{Config: alerts.KindStationsSet}); err != nil {
		return false, err
	}
	if id != "" { // a request that is sent again must not wait for itself
		renamed.territory.clientID = uuid.NewSHA1(uuid.Nil, []byte(id)).String()
	}
	recorded, err := record(ctx, s.Office, s.Door, by, renamed.territory, document{alerts.KindStationsSet, list, id})
	return recorded, asMistake(err)
}

// renameAreas returns a copy of t with the new names of villages, also in the grids and streets that are named after them.
func (r *revision) renameAreas(t *alerts.Territory) (*alerts.Territory, map[alerts.StationID]alerts.Text) {
	type change struct{ from, to string }
	areas, names, said := areasOf(t), map[*alerts.Area]change{}, map[alerts.StationID]alerts.Text{}
	for k, was := range r.before {
		if k >= len(r.next.Stations) || r.next.Stations[k].ID != was.ID {
			break // it is removed, which is the revision's only change
		}
		name := villageName(r.next.Stations[k].Name)
		if was.Kind != alerts.Village || name == villageName(was.Name) {
			continue
		}
		a := villageCalled(t, areas, place{name: was.Name, township: was.Township, at: was.Place})
		if a != nil && a.Name != name && !r.belongsToNamesake(a, was) {
			names[a], said[was.ID] = change{villageName(was.Name), name}, alerts.Textf("辖区里的“%s”一并改为“%s”", "in the territory, %s becomes %s as well", a.Name, name)
		}
	}
	next := t.Indexed()
	for k := range t.Areas {
		village := t.VillageAround(&t.Areas[k])
		c, renamed := names[village]
		if !renamed {
			continue
		}
		for _, old := range []string{village.Name, c.from} { // 东村村委会 may have a 东村第一网格
			if rest, cut := strings.CutPrefix(t.Areas[k].Name, old); cut {
				next.Areas[k].Name = c.to + rest
				break
			}
		}
	}
	return next, said
}

// belongsToNamesake reports whether an area is that of 虹光村, and s is 虹光社区 beside it.
func (r *revision) belongsToNamesake(a *alerts.Area, s alerts.ListedStation) bool {
	return slices.ContainsFunc(r.before, func(other alerts.ListedStation) bool {
		return other.ID != s.ID && other.Township == s.Township && villageName(other.Name) == a.Name
	})
}

// villageName returns 辛屯村 for the station 辛屯村站.
func villageName(station string) string {
	if strings.HasSuffix(station, "村站") || strings.HasSuffix(station, "社区站") {
		return strings.TrimSuffix(station, "站")
	}
	return station
}
