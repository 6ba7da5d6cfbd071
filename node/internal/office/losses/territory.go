package losses

import (
	"maps"
	"reflect"
	"slices"
	"strings"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// OfTerritory returns what the county loses if next replaces its territory.
func OfTerritory(c County, next *alerts.Territory) []api.Loss {
	x := compare(c, c.Rules, next)
	x.areas()
	x.townships()
	x.stations()
	x.rounds()
	x.orphans()
	return x.result()
}

// byID returns an area by its id alone, as grants name it.
func byID(t *alerts.Territory, id string) *alerts.Area {
	if a := t.Area(id); a != nil && a.ID == id {
		return a
	}
	return nil
}

func (x *comparison) areas() {
	for k := range x.Territory.Areas {
		x.area(&x.Territory.Areas[k])
	}
	x.bounds()
}

func (x *comparison) area(old *alerts.Area) {
	own := func(p Person) bool { return slices.Contains(old.People, p.ID) }
	if now := byID(x.territory, old.ID); now != nil {
		if len(old.People) == 0 {
			return
		}
		x.addIfFelt(api.Loss{
			Kind: "workers", ID: old.ID, People: x.people(func(p Person) bool { return own(p) && !slices.Contains(now.People, p.ID) }),
			What: alerts.Textf("这些人不再负责%[1]s，不再最先得知那里的事", "these people are no longer responsible for %s (%s), and no longer hear first of what happens there", old.Name, old.ID),
			Do:   alerts.Textf("保留该区域原有的负责人", "list their ids in the area's property people"),
		})
		return
	}
	l := api.Loss{
		Kind: "area", ID: old.ID,
		What: alerts.Textf("区域“%[1]s”被删除；限于该区域的角色将看不到那里的警情，那里的警情也不再归它的网格员",
			"the area %s (%s) disappears; roles that are limited to it no longer see its incidents, and these no longer belong to its grid workers", old.Name, old.ID),
		Do: alerts.Textf("保留该区域，或更改后立即在“人员”里给这些人别的区域", "keep the area, or give these people another one right after the change (hive people)"),
	}
	if old.Kind == alerts.AreaStreet {
		l.What = alerts.Textf("街巷“%[1]s”被删除；它的信息员不再最先被请去办那里的事，改为和村里其他信息员一样",
			"the street %s (%s) disappears; its informants are no longer asked first, and count as the whole village's", old.Name, old.ID)
		l.Do = alerts.Textf("只是改了名的，请直接改名字；或更改后在“人员”里给这些人别的街巷", "rename it instead, or give these people another street after the change")
	}
	var kept []alerts.PersonID
	if now := x.successor(old); now != nil {
		l.Do, kept = keepID(old.ID, now.ID), now.People
	}
	l.People = x.people(func(p Person) bool {
		return own(p) && !slices.Contains(kept, p.ID) || x.holds(p, func(g alerts.Grant) bool { return g.Area == old.ID })
	})
	if old.Centre != nil || old.Unbordered() && !old.OnlyNamed() { // no incident names any other
		x.removals = true
		l.Incidents = x.incidents(func(i *alerts.Incident) bool {
			grid, _ := i.Raised.Place.Coarse()
			return grid == old.ID
		})
	}
	x.addIfFelt(l)
}

// successor returns the new area that is old under another id: of its kind, and with its shape or else its name. A county has
// several villages of one name, so among those the nearest counts.
func (x *comparison) successor(old *alerts.Area) (found *alerts.Area) {
	for k := range x.territory.Areas {
		a := &x.territory.Areas[k]
		if a.Kind != old.Kind || old.OnlyNamed() || byID(x.Territory, a.ID) != nil {
			continue
		}
		placed := a.Centre != nil && old.Centre != nil
		if placed && *a.Centre == *old.Centre && a.Radius == old.Radius && reflect.DeepEqual(a.Outline, old.Outline) {
			return a
		}
		if a.Name == old.Name && (found == nil || placed && found.Centre != nil && a.Centre.Distance(*old.Centre) < found.Centre.Distance(*old.Centre)) {
			found = a
		}
	}
	return found
}

// bounds adds the areas that stay, but no longer have all their grids: a village went to another township.
func (x *comparison) bounds() {
	left := map[string][]string{} // names of grids, by the id of the area that they leave
	for k := range x.Territory.Areas {
		g := &x.Territory.Areas[k]
		if !x.Territory.Undivided(g) {
			continue
		}
		now := x.territory.Enclosing(x.territory.AreaOf(alerts.Place{Grid: g.ID, Point: g.Centre}))
		for _, over := range x.Territory.Enclosing(g)[1:] {
			if len(now) > 0 && !slices.ContainsFunc(now, func(a *alerts.Area) bool { return a.ID == over.ID }) && byID(x.territory, over.ID) != nil {
				left[over.ID] = append(left[over.ID], g.Name)
			}
		}
	}
	for _, id := range slices.Sorted(maps.Keys(left)) {
		x.addIfFelt(api.Loss{
			Kind: "bounds", ID: id, People: x.holders(func(g alerts.Grant) bool { return g.Area == id }),
			What: alerts.Textf("%[1]s不再包含 %[3]s；限于该区域的角色将看不到那里的警情", "%s (%s) no longer contains %s; roles that are limited to it no longer see the incidents there",
				x.Territory.Area(id).Name, id, shorten(left[id], 10)),
			Do: alerts.Textf("请核对它们属于哪里；确属调整的，可另给这些人该区域", "check the property parent; if the move is meant, these people can be given that area as well"),
		})
	}
}

// townships adds names that disappear: stations and cells know their townships by name.
func (x *comparison) townships() {
	for _, old := range x.Territory.Areas {
		same := func(a alerts.Area) bool { return a.Kind == alerts.AreaTownship && a.Name == old.Name }
		if old.Kind != alerts.AreaTownship || slices.ContainsFunc(x.territory.Areas, same) {
			continue
		}
		var users []string
		for _, c := range x.Cells {
			if slices.Contains(c.Townships, old.Name) {
				users = append(users, string(c.ID))
			}
		}
		var named []string // a cell has no name that a clerk knows
		if len(users) > 0 {
			named = append(named, "它所在的片区")
		}
		for _, s := range x.Stations {
			if s.Township == old.Name {
				users, named = append(users, s.Name), append(named, s.Name)
			}
		}
		if len(users) > 0 {
			x.add(api.Loss{
				Kind: "township", ID: old.ID,
				What: alerts.Textf("不再有名为“%[1]s”的乡镇，但以下各处按名称归属于它：%[3]s", "no township is called %[1]s any more, but these cells and stations belong to it by that name: %[2]s",
					old.Name, shorten(users, 10), shorten(named, 10)),
				Do: alerts.Textf("保留原名称，或更改后把新名称分给片区", "keep the name, or give the new one to its cell after the change (hive cells)"),
			})
		}
	}
}

// stations adds those that stood in a village or grid, and then stand in none.
func (x *comparison) stations() {
	inVillage := func(t *alerts.Territory, at alerts.Point) bool {
		a := t.AreaAt(at)
		return a != nil && (a.Kind == alerts.AreaGrid || a.Kind == alerts.AreaVillage)
	}
	var outside []string
	for _, s := range x.Stations {
		if s.Place != nil && inVillage(x.Territory, *s.Place) && !inVillage(x.territory, *s.Place) {
			outside = append(outside, s.Name)
		}
	}
	if len(outside) > 0 {
		slices.Sort(outside)
		x.add(api.Loss{
			Kind: "station", ID: strings.Join(outside, ","),
			What: alerts.Textf("这些站点将不在任何村或网格内，在那里上报的事不归任何网格员：%s", "these stations will stand in no village or grid, so what is reported there belongs to no grid worker: %s", shorten(outside, 30)),
			Do:   alerts.Textf("把它们所在的村加入文件，或保留其余区域", "add their villages to the file, or keep the other areas"),
		})
	}
}

// rounds adds those that can no longer be raised, because their grid or township is unknown.
func (x *comparison) rounds() {
	placed := func(t *alerts.Territory, grid string) bool {
		a := t.Area(grid)
		return a.Unbordered() || a != nil && a.Centre != nil
	}
	for _, round := range x.rules.Rounds {
		if round.Township != "" {
			x.townshipRound(round)
			continue
		}
		ran := slices.ContainsFunc(x.Rules.Rounds, func(old alerts.Round) bool { return old.ID == round.ID && placed(x.Territory, old.Grid) })
		if ran && !placed(x.territory, round.Grid) {
			grid := "它要去的网格"
			if a := x.Territory.Area(round.Grid); a != nil {
				grid = "网格“" + a.Name + "”"
			}
			x.add(api.Loss{
				Kind: "round", ID: round.ID,
				What: alerts.Textf("定期任务“%[3]s”不再发起：辖区中没有%[4]s", "the round %[1]s is no longer raised: the territory has no grid %[2]s",
					round.ID, round.Grid, x.rules.Categories[round.Category].Name, grid),
				Do: alerts.Textf("保留该网格，或在“规则”里让这项任务改用别的网格", "keep the grid, or name another one under rounds in the rules"),
			})
		}
	}
}

func (x *comparison) townshipRound(round alerts.Round) {
	named := func(a alerts.Area) bool { return a.Kind == alerts.AreaTownship && a.Name == round.Township }
	if slices.ContainsFunc(x.Territory.Areas, named) && !slices.ContainsFunc(x.territory.Areas, named) {
		x.add(api.Loss{
			Kind: "round", ID: round.ID,
			What: alerts.Textf("定期任务“%[3]s”不再发给各村：辖区中没有%[2]s", "the round %[1]s loses its villages: the territory has no township %[2]s",
				round.ID, round.Township, x.rules.Categories[round.Category].Name),
			Do: alerts.Textf("保留乡镇的名称，或更改后在“规则”里给这项任务重选乡镇", "keep the township's name, or name another one under rounds in the rules"),
		})
	}
}
