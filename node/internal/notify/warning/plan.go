package warning

import (
	"cmp"
	"crypto/sha256"
	"encoding/base32"
	"slices"
	"strings"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/county/people"
	"hivemesh/node/internal/host/config"
	"hivemesh/node/internal/notify/bell"
)

// maxOfTownship is how many of a township's people are called about its silent villages.
const maxOfTownship = 3

// plan has the county's villages, and who is responsible for each.
type plan struct {
	// What it was made from. The registry has new groups after each change of people.
	territory *alerts.Territory
	listed    []alerts.ListedStation
	groups    *people.Groups

	all       []*village
	byID      map[string]*village // also by the ids that a village had before it got a border or a new box
	around    map[alerts.StationID]*village
	people    map[alerts.PersonID]*person
	townships map[string][]*person // by name
	byArea    map[*alerts.Area]*village
}

type village struct {
	api.WarningVillage
	place      alerts.Place // for the bounds of a desk's role
	stations   []alerts.StationID
	people     []*person         // cadres first
	doors      []alerts.PersonID // lifelines, where this station holds them
	lacksDoors bool              // it does not hold the contacts of all who live there
}

type person struct {
	id     alerts.PersonID
	name   string
	role   alerts.Role
	home   alerts.StationID
	number string // empty also where this station may not hold it
}

// idOf is short, so that all villages of a county fit one event.
func idOf(kind, name string) string {
	sum := sha256.Sum256([]byte(kind + ":" + name))
	return strings.ToLower(base32.StdEncoding.EncodeToString(sum[:5]))
}

func newPlan(b *bell.Bell, territory *alerts.Territory, listed []alerts.ListedStation) *plan {
	p := &plan{
		territory: territory, listed: listed,
		byID: map[string]*village{}, around: map[alerts.StationID]*village{}, people: map[alerts.PersonID]*person{},
		townships: map[string][]*person{}, byArea: map[*alerts.Area]*village{},
	}
	for _, v := range territory.Villages() {
		p.addVillage(v)
	}
	townshipOf := map[alerts.StationID]string{}
	for _, s := range listed {
		townshipOf[s.ID] = s.Township
		if in := territory.AreaOfStation(s.ID, nil); s.Kind == alerts.Village || !in.Unbordered() { // no post is a village's by nearness alone
			p.around[s.ID] = p.villageAround(in)
		}
	}
	now := b.Now()
	for _, who := range b.People.People() {
		contact, held := b.People.Contact(who.ID)
		switch v := p.around[who.Home]; {
		case v == nil:
		case !held:
			v.lacksDoors = true
		case contact.Lifeline() != "":
			v.doors = append(v.doors, who.ID)
		}
		for _, g := range grantsOf(b, who, now) {
			one := &person{who.ID, who.Name, g.Role, who.Home, contact.Phone}
			if g.Role == alerts.VillageCadre || g.Role == alerts.GridLeader {
				p.addToVillages(one, g.Area, who.Grids)
			} else {
				p.addToTownship(one, cmp.Or(territory.Township(alerts.Place{Grid: g.Area}), townshipOf[who.Home]))
			}
		}
	}
	p.sort()
	return p
}

// calledRoles are those that a warning calls, in the order in which it does.
var calledRoles = []alerts.Role{alerts.VillageCadre, alerts.GridLeader, alerts.TownshipCentre, alerts.Dispatcher}

// grantsOf returns a person's called roles with their areas. Those of a county file have no grants.
func grantsOf(b *bell.Bell, who alerts.Person, now time.Time) (out []alerts.Grant) {
	if !who.Has(calledRoles...) {
		return nil
	}
	given := b.County.Rules().Effective(b.People.Grants(who.ID))
	for _, role := range calledRoles {
		if !who.Has(role) {
			continue
		}
		grants := slices.DeleteFunc(slices.Clone(given), func(g alerts.Grant) bool { return g.Role != role || !g.At(now) })
		if len(grants) == 0 {
			grants = []alerts.Grant{{Role: role}}
		}
		out = append(out, grants...)
	}
	return out
}

func (p *plan) villageAround(a *alerts.Area) *village { return p.byArea[p.territory.VillageAround(a)] }

func (p *plan) addVillage(of *alerts.Area) {
	v := &village{
		WarningVillage: api.WarningVillage{Name: of.Name, Township: p.territory.TownshipOf(of), Place: of.Centre},
		place:          alerts.Place{Grid: of.ID}, stations: p.territory.StationsOf(of),
	}
	ids := []string{idOf("area", of.ID)}
	if first := of.ListedAs(); first != "" { // as older stations name it, with or without a border
		ids = slices.Insert(ids, 0, idOf("station", string(first)))
	}
	for _, s := range v.stations {
		ids = append(ids, idOf("station", string(s)), idOf("station", string(config.SuccessorOf(s))))
	}
	for _, id := range ids {
		p.byID[id] = cmp.Or(p.byID[id], v)
	}
	v.ID = ids[0]
	p.all, p.byArea[of], p.byID[v.ID] = append(p.all, v), v, v
}

// addToVillages makes a person responsible for the village of his role's area, else for those of his grids, else for his home.
func (p *plan) addToVillages(who *person, area string, grids []string) {
	found := []*village{p.villageAround(p.territory.Area(area))}
	if found[0] == nil && who.role == alerts.GridLeader {
		for _, g := range grids {
			found = append(found, p.villageAround(p.territory.Area(g)))
		}
	}
	if own := p.around[who.home]; !slices.ContainsFunc(found, func(v *village) bool { return v != nil }) && own != nil && slices.Contains(own.stations, who.home) {
		found[0] = own
	}
	for _, v := range found {
		if v != nil && !has(v.people, who.id) {
			v.people, p.people[who.id] = append(v.people, who), cmp.Or(p.people[who.id], who)
		}
	}
}

func (p *plan) addToTownship(who *person, township string) {
	if township != "" && !has(p.townships[township], who.id) {
		p.townships[township], p.people[who.id] = append(p.townships[township], who), cmp.Or(p.people[who.id], who)
	}
}

func has(list []*person, id alerts.PersonID) bool {
	return slices.ContainsFunc(list, func(p *person) bool { return p.id == id })
}

func (p *plan) sort() {
	byRole := func(a, b *person) int { return slices.Index(calledRoles, a.role) - slices.Index(calledRoles, b.role) }
	for _, v := range p.all {
		slices.SortStableFunc(v.people, byRole)
	}
	for name, list := range p.townships {
		slices.SortStableFunc(list, func(a, b *person) int { return cmp.Or(trueFirst(a.number != "", b.number != ""), byRole(a, b)) })
		if list[0].role == alerts.TownshipCentre { // the police stand in only for a township without a centre
			list = slices.DeleteFunc(list, func(p *person) bool { return p.role != alerts.TownshipCentre })
		}
		p.townships[name] = list[:min(len(list), maxOfTownship)]
	}
	slices.SortStableFunc(p.all, func(a, b *village) int { return cmp.Compare(a.Township, b.Township) })
}

func trueFirst(a, b bool) int {
	switch {
	case a == b:
		return 0
	case a:
		return -1
	}
	return 1
}

// village returns a village of a warning. One that the county has removed since keeps its row, with nobody to call.
func (p *plan) village(id string) *village {
	if v := p.byID[id]; v != nil {
		return v
	}
	return &village{WarningVillage: api.WarningVillage{ID: id, Name: "已从名单删除的村"}}
}

// atDesk reports whether somebody works at a desk of a post or centre.
func atDesk(who alerts.Subject) bool {
	return who.Kind.Trusted() && alerts.Person{Roles: who.Roles}.Has(alerts.Dispatcher, alerts.TownshipCentre, alerts.CountyCentre)
}

// inAreaOf reports whether the village is in the area of somebody's desk.
func (v *village) inAreaOf(who alerts.Subject) bool { return atDesk(who.Within(v.place)) }

// reachable reports whether a way can reach a person at all.
func (p *person) reachable(way string) bool {
	switch way {
	case byPage:
		return true
	case api.ByCall:
		return p.number != ""
	}
	return p.number != "" && !bell.IsLandline(p.number)
}
