package losses

import (
	"cmp"
	"strings"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// farMove is the distance in metres from which a corrected place changes which alarms a village hears first: the first ring of
// the shipped rules is about as wide.
const farMove = 1000

// CheckHomes refuses a list that removes the home of people who have not left: no alarm would be near them any more.
func CheckHomes(c County, before, after []alerts.ListedStation) error {
	stays, removed := map[alerts.StationID]bool{}, map[alerts.StationID]bool{}
	for _, s := range after {
		stays[s.ID] = true
	}
	for _, s := range before {
		removed[s.ID] = !stays[s.ID]
	}
	x, inhabited := compare(c, c.Rules, c.Territory), map[alerts.StationID]bool{}
	var people, villages []string
	for _, p := range c.People {
		if removed[p.Home] && x.holds(p, func(alerts.Grant) bool { return true }) {
			if !c.Admin.Has(alerts.Admin) {
				p.Name = ""
			}
			inhabited[p.Home], people = true, append(people, cmp.Or(p.Name, string(p.ID)))
		}
	}
	if len(people) == 0 {
		return nil
	}
	name := alerts.StationNamer(before)
	for _, s := range before {
		if inhabited[s.ID] {
			villages = append(villages, name(s))
		}
	}
	return alerts.Mistakef("不能删除%s：还有 %d 人的家在那里（%s）。请先在“人员”里把他们改到别的村，已经离开的则停用。",
		"%s cannot be removed while people live there (%d: %s); give them another home first, or end those who have left (hive people)",
		alerts.SomeStations(villages), len(people), alerts.SomeStations(people))
}

// OfStations returns what the county loses if the list of villages and stations after replaces before, which makes next
// its tree of names. The list has passed CheckHomes.
func OfStations(c County, before, after []alerts.ListedStation, next *alerts.Territory) []api.Loss {
	tree := compare(c, c.Rules, next)
	tree.areas()
	tree.rounds()
	tree.orphans()
	x := compare(c, c.Rules, c.Territory)
	stays := make(map[alerts.StationID]alerts.ListedStation, len(after))
	for _, s := range after {
		stays[s.ID] = s
	}
	homes := map[alerts.StationID][]Person{}
	for _, p := range c.People {
		homes[p.Home] = append(homes[p.Home], p)
	}
	name := alerts.StationNamer(before, after)
	var ids, names []string // of those that are removed
	for _, old := range before {
		x.People = homes[old.ID]
		l := api.Loss{Kind: "station", ID: string(old.ID), People: x.people(func(Person) bool { return true })}
		switch now, kept := stays[old.ID]; {
		case !kept:
			ids, names = append(ids, l.ID), append(names, name(old))
			x.stationInputs(old.ID, name(old))
		case old.Place == nil:
		case now.Place == nil:
			l.What = alerts.Textf("%s没有了位置；附近出事时不再通知家在那里的人", "%s loses its place; alarms nearby no longer call the people whose home it is", name(old))
			l.Do = alerts.Textf("保留它的位置", "keep its place")
		case old.Place.Distance(*now.Place) >= farMove:
			l.What = alerts.Textf("%s的位置移动 %.1f 公里；家在那里的人今后按新位置接到报警，原位置附近出事时可能不再通知他们",
				"%s moves by %.1f km; the people whose home it is are called to alarms near the new place, and perhaps no longer to those near the old one", name(old), old.Place.Distance(*now.Place)/1000)
			l.Do = alerts.Textf("请在地图上核对新位置", "check the new place on the map")
		}
		if l.What != (alerts.Text{}) {
			x.addIfFelt(l)
		}
	}
	if len(ids) > 0 {
		x.add(api.Loss{
			Kind: "station", ID: strings.Join(ids, ","),
			What: alerts.Textf("删除 %d 个村庄站点：%s。没有人的家在那里", "%d villages or stations are removed: %s. They are nobody's home", len(ids), alerts.SomeStations(names)),
			Do:   alerts.Textf("删错了，可在“审计记录”里退回一步", "a removal can be taken back in the history of changes"),
		})
	}
	return append(x.list, tree.result()...)
}
