package lists

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/office/territoryfile"
	"hivemesh/node/sheet"
)

// readAreas returns the areas that a row gives, each as a wish. The empty one is the whole county.
func (pl *planner) readAreas(e *entry) (areas []wish, err error) {
	text, grids := e.cell(colArea), e.cell(colGrid)
	if text == "" && grids != "" {
		return pl.readGrids(e)
	} else if grids != "" && grids != text {
		e.note("已经填了范围，网格“%.40s”不起作用。", "the row has an area, so the grid %.40q is not used", grids)
	}
	names := pl.areas.names(cmp.Or(text, pl.forAll[colArea]))
	if len(names) > maxGrants {
		return nil, alerts.Mistakef("一个人最多 %d 个范围。管整个乡镇的，请写乡镇的名称。", "a person has at most %d areas; for a whole township, write its name", maxGrants)
	}
	for _, name := range names {
		switch id, unknown := pl.findArea(e, name); {
		case unknown != nil:
			err = cmp.Or(err, unknown) // the others are asked about too
		case id != api.NoMeaning:
			addOnce(&areas, within(id))
		}
	}
	if err == nil && len(areas) == 0 && len(names) > 0 {
		return pl.instead(e, names[0], pl.villageOf(e, ""))
	}
	return areas, err
}

func within(area string) wish { return wish{Grant: alerts.Grant{Area: area}, hasArea: true} }

// instead limits the new roles of a row whose area cannot be used to a village, so that they do not get the whole county.
func (pl *planner) instead(e *entry, name string, village *alerts.Area) ([]wish, error) {
	if village == nil {
		return nil, alerts.Mistakef("不知道“%.40s”在哪个村。请写成“东村第一网格”这样，或者写村、乡镇的名称；管全县的写“全县”。",
			"the village of %.40q is not known; write it before the grid, or name a village, a township or the county", name)
	}
	e.warn("“%.40s”没有采用：已有的角色范围不变，新给的角色不超出%s。", "%.40q is not used: roles keep their areas, and new ones are limited to %s", name, village.Name)
	return []wish{{Grant: alerts.Grant{Area: village.ID}}}, nil
}

var betweenAreas = regexp.MustCompile(`\s*[、,;/|]\s*`)

// names returns the names in a cell. A blank may also pad one name, or follow its township.
func (x *places) names(cell string) (names []string) {
	if cell == "" {
		return nil
	}
	if _, isID := x.byID[cell]; isID || len(x.byStem[villageStem(cell)]) > 0 {
		return []string{cell}
	}
	noVillage := func(word string) bool {
		return slices.Contains(x.townships, word) || len(x.find(word, "", "")) == 0
	}
	for _, name := range betweenAreas.Split(sheet.Narrow(cell), -1) {
		if words := strings.Fields(name); slices.ContainsFunc(words, noVillage) {
			names = append(names, name)
		} else {
			names = append(names, words...)
		}
	}
	return names
}

func (pl *planner) findArea(e *entry, name string) (string, error) {
	switch {
	case slices.Contains(countywideWords, name):
		return "", nil
	case e.known != nil && slices.ContainsFunc(e.known.grants, func(g alerts.Grant) bool { return g.Area == name }):
		return name, nil // the territory may no longer have it
	case onlyNumbered(name):
		if id := pl.findGrid(e, name); id != "" {
			return id, nil
		}
	}
	return pl.findPlace(pl.areas, colArea, name, "", e.township)
}

// readGrids offers to add the grids that the county lacks.
func (pl *planner) readGrids(e *entry) (areas []wish, _ error) {
	names := pl.areas.names(e.cell(colGrid))
	for _, name := range names[:min(len(names), maxGrants+1)] { // more are refused anyway
		if id := pl.findGrid(e, name); id != "" || slices.Contains(countywideWords, name) {
			addOnce(&areas, within(id))
			continue
		}
		village := pl.villageOf(e, name)
		grid, err := pl.names.draft(village, alerts.AreaGrid, gridName(name))
		if err != nil {
			e.warn("没有网格“%.40s”，也不能添加：%s", "there is no grid %.40q, and it cannot be added: %s", name, err)
			continue
		}
		pl.offerArea(e, grid, village)
		if pl.addAreas {
			e.note("在%s添加网格“%s”。", "%s gets the new grid %q", village.Name, grid.Name)
			addOnce(&areas, within(grid.ID))
		} else {
			e.warn("%s还没有网格“%s”，可以同时添加。", "%s has no grid %q yet; it can be added with the list", village.Name, grid.Name)
		}
	}
	if len(areas) == 0 {
		return pl.instead(e, e.cell(colGrid), pl.villageOf(e, e.cell(colGrid)))
	}
	return areas, nil
}

func (pl *planner) homeArea(e *entry) *alerts.Area { return pl.names.tree.AreaOfStation(e.home, nil) }

// villageOf returns the village with whose name that of a grid begins, else the one that is the row's home, or nil.
func (pl *planner) villageOf(e *entry, grid string) *alerts.Area {
	t := pl.names.tree
	named, _, _ := territoryfile.CutGridNumber(squeezed(grid))
	if found := pl.areas.find(named, "", e.township); len(found) == 1 && t.IsVillage(t.Area(found[0].id)) {
		return t.Area(found[0].id)
	}
	return pl.villageAt(e.home)
}

// villageAt returns the village whose own station this is, or nil: a post only stands in one.
func (pl *planner) villageAt(station alerts.StationID) *alerts.Area {
	t := pl.names.tree
	if own := t.VillageAround(t.AreaOfStation(station, nil)); own != nil && slices.Contains(t.StationsOf(own), station) {
		return own
	}
	return nil
}

// offerArea notes a draft in the village around in, after the new grid that it may lie in.
func (pl *planner) offerArea(e *entry, a, in *alerts.Area) {
	for _, up := range pl.names.drafts {
		if up.ID == a.Parent {
			addOnce(&e.newAreas, up)
		}
	}
	addOnce(&e.newAreas, a)
	village := villageName(pl.names.tree.VillageAround(in).Name)
	pl.areas.labels[a.ID] = village + strings.TrimPrefix(a.Name, village)
}

// collectAreas gathers the new grids and streets of the rows that are imported. The plan names each after the area that it lies in.
func (pl *planner) collectAreas(entries []*entry, plan *Plan) {
	names := map[alerts.AreaKind]*[]string{alerts.AreaGrid: &plan.NewGrids, alerts.AreaStreet: &plan.NewStreets}
	for _, e := range entries {
		for _, a := range e.newAreas {
			if !slices.Contains(pl.newAreas, a) {
				pl.newAreas, *names[a.Kind] = append(pl.newAreas, a), append(*names[a.Kind], pl.areas.label(a.Parent)+" "+a.Name)
			}
		}
	}
}

// findGrid returns the area that an office's name of a grid means, or "". Every village has a 第一网格.
func (pl *planner) findGrid(e *entry, text string) string {
	if own := pl.names.find(pl.villageOf(e, text), alerts.AreaGrid, gridName(text)); len(own) > 0 {
		return own[0].ID
	}
	village := villageStem(pl.homes.name(string(e.home)))
	names := []string{village + "村" + text, village + text, text, village + "村" + text + "网格", text + "网格"}
	for _, name := range names {
		if found := pl.areas.find(name, e.township, ""); len(found) == 1 && !onlyNumbered(name) {
			return found[0].id
		}
	}
	return ""
}
