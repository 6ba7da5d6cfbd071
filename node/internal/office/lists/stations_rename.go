package lists

import (
	"cmp"
	"context"
	"strings"

	"github.com/google/uuid"

	"hivemesh/alerts"
)

func keepsNames(err error) alerts.Text {
	return alerts.Textf("边界和网格仍用原来的村名，请在“村庄网格”里另行修改：%s", "borders and grids keep the old name; change it under Villages and grids: %s", err)
}

// record sets the territory before the list of stations, so that making the same change again finishes one that was cut off.
func (s Stations) record(ctx context.Context, by alerts.Subject, id string, list []byte, territory document) (recorded bool, _ error) {
	if err := s.County.CheckTurn(by, id, &alerts.ConfigSet{Config: alerts.KindStationsSet}); err != nil {
		return false, err
	}
	if id != "" { // a request that is sent again must not wait for itself
		territory.clientID = uuid.NewSHA1(uuid.Nil, []byte(id)).String()
	}
	recorded, err := record(ctx, s.Office, s.Door, by, territory, document{alerts.KindStationsSet, list, id})
	return recorded, asMistake(err)
}

// renameAreas returns a copy of t with the new names of villages, also in the grids and streets that are named after them, and
// says what that renames. A village without a border takes its name from the list anyway.
func (r *revision) renameAreas(t *alerts.Territory) (*alerts.Territory, map[alerts.StationID]alerts.Text) {
	type change struct {
		station  alerts.StationID
		from, to string
	}
	names, said := map[*alerts.Area]change{}, map[alerts.StationID]alerts.Text{}
	for k, was := range r.before {
		if k >= len(r.next.Stations) || r.next.Stations[k].ID != was.ID {
			break // it is removed, which is the revision's only change
		}
		name := villageName(r.next.Stations[k].Name)
		if was.Kind != alerts.Village || name == villageName(was.Name) {
			continue
		}
		if a := t.VillageAround(t.AreaOfStation(was.ID, nil)); a != nil && a.Name != name && villageStem(a.Name) == villageStem(was.Name) {
			names[a] = change{was.ID, villageName(was.Name), name}
		}
	}
	next := t.Indexed()
	for k := range t.Areas {
		village := t.VillageAround(&t.Areas[k])
		c, renamed := names[village]
		if !renamed || village == &t.Areas[k] && village.ListedAs() != "" && !village.Bordered() {
			continue
		}
		for _, old := range []string{village.Name, c.from} { // 东村村委会 may have a 东村第一网格
			if rest, cut := strings.CutPrefix(t.Areas[k].Name, old); cut {
				next.Areas[k].Name = c.to + rest
				said[c.station] = cmp.Or(said[c.station], alerts.Textf("辖区里的“%s”一并改为“%s”", "in the territory, %s becomes %s as well", t.Areas[k].Name, c.to+rest))
				break
			}
		}
	}
	return next, said
}

// villageName returns 辛屯村 for the station 辛屯村站.
func villageName(station string) string {
	if strings.HasSuffix(station, "村站") || strings.HasSuffix(station, "社区站") {
		return strings.TrimSuffix(station, "站")
	}
	return station
}
