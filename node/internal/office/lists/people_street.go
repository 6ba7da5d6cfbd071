package lists

import (
	"slices"

	"hivemesh/alerts"
)

// streetCell returns the streets that a row names. The header 街道 means a township in town, and a street in a village.
func (pl *planner) streetCell(e *entry) string {
	own, other := e.cell(colStreet), e.cell(colTownship)
	if own != "" || other == "" {
		return own
	}
	isStreet := func(name string) bool { return len(pl.names.find(pl.homeArea(e), alerts.AreaStreet, name)) > 0 }
	if slices.Contains(e.row.Filled, colTownship) || e.namesOwnTownship() || !slices.ContainsFunc(split(other), isStreet) {
		return ""
	}
	return other
}

// wishStreets limits the role of informant to the streets that a row names. The row's other roles keep their areas.
func (pl *planner) wishStreets(e *entry) {
	text := pl.streetCell(e)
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
		e.note("只有信息员按街巷分，“%.40s”不起作用。", "only informants belong to a street, so %.40q is not used", text)
		return
	}
	informant := e.wishes[k]
	var wishes []wish
	for _, name := range split(text) {
		w := informant
		w.Area, w.hasArea = pl.findStreet(e, name, informant.Area), true
		wishes = append(wishes, w)
	}
	if len(wishes) == 0 || slices.ContainsFunc(wishes, func(w wish) bool { return w.Area == "" }) {
		return
	}
	if area := e.cell(colArea); area != "" {
		e.note("信息员按街巷算，不按范围“%.40s”。", "the informant gets the streets, not the area %.40q", area)
	}
	e.wishes = slices.Insert(slices.DeleteFunc(e.wishes, func(w wish) bool { return w.Role == informant.Role }), k, wishes...)
}

// findStreet returns the id of a street that exists or will be added, or else "" and warns.
func (pl *planner) findStreet(e *entry, name, area string) string {
	in := pl.homeArea(e)
	found := pl.names.find(in, alerts.AreaStreet, name)
	if len(found) == 1 {
		return found[0].ID
	}
	if len(found) > 1 {
		e.warn("%s有几条街都叫“%.40s”，这一格不起作用。请先在“村庄网格”里改名。", "%s has several streets called %.40q, so that cell is not used; rename them first", e.out.Where, name)
		return ""
	}
	t := pl.names.tree
	for _, own := range append(slices.Clip(e.newAreas), t.Area(area)) { // the row's grid, if that is in the village
		if own != nil && own.ID == area && own.Kind == alerts.AreaGrid && t.VillageAround(own) == t.VillageAround(in) {
			in = own
		}
	}
	street, err := pl.names.draft(in, alerts.AreaStreet, name)
	if err != nil {
		e.warn("%s没有“%.40s”这条街，这一格不起作用。%s", "%s has no street %.40q, so that cell is not used; %s", e.out.Where, name, err)
		return ""
	}
	pl.offerArea(e, street, in)
	if !pl.addAreas {
		e.warn("%s没有“%.40s”这条街。不同时添加的话，这一格不起作用。", "%s has no street %.40q; unless it is added with the list, that cell is not used", e.out.Where, name)
		return ""
	}
	e.note("在%s添加街巷“%s”。", "%s gets the new street %q", pl.areas.label(street.Parent), street.Name)
	return street.ID
}

func (v *vocabulary) isInformant(role alerts.Role) bool {
	shipped, _ := v.rules.ShippedRole(role)
	return shipped == alerts.Informant
}
