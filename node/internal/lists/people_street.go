package lists

import (
	"cmp"
	"slices"

	"hivemesh/alerts"
)

// wishStreets limits the role of informant to the streets that a row names. The row's other roles keep their areas.
func (pl *planner) wishStreets(e *entry) {
	text := e.cell(colStreet)
	if text == "" {
		return
	}
	k := slices.IndexFunc(e.wishes, func(w wish) bool { return pl.isInformant(w.Role) })
	if k < 0 && !e.onlyRoles && e.known != nil { // a list of names and streets alone
		if held := slices.IndexFunc(e.known.grants, func(g alerts.Grant) bool { return pl.isInformant(g.Role) }); held >= 0 {
			k, e.wishes = len(e.wishes), append(e.wishes, wish{Grant: alerts.Grant{Role: e.known.grants[held].Role}})
		}
	}
	if k < 0 {
		e.note("只有信息员按街巷分，“街巷”这一格不起作用。", "only informants belong to a street, so that cell is not used")
		return
	}
	home, village := e.home, (*alerts.Area)(nil)
	if e.known != nil {
		home = cmp.Or(home, e.known.Home)
	}
	if at := pl.homes.byID[string(home)].at; at != nil {
		village = pl.territory.Area(pl.territory.AreaNear(*at))
	}
	var wishes []wish
	for _, name := range split(text) {
		street := pl.territory.StreetCalled(village, squeezed(name))
		if street == nil {
			e.warn("%[1]s没有“%.40[2]s”这条街，这一格不起作用。请先在“街巷”里添加，再导入一次。",
				"%[1]s has no street %.40[2]q, so that cell is not used; add the street and give the list again", pl.homes.name(string(home)), name)
			return
		}
		w := e.wishes[k]
		w.Area, w.hasArea = street.ID, true
		wishes = append(wishes, w)
	}
	if len(wishes) > 0 {
		e.wishes = slices.Replace(e.wishes, k, k+1, wishes...)
	}
}

func (v *vocabulary) isInformant(role alerts.Role) bool {
	shipped, _ := v.rules.ShippedRole(role)
	return shipped == alerts.Informant
}
