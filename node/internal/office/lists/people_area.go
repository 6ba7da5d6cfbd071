package lists

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/sheet"
)

// readAreas returns the ids of the areas that a row gives. The empty one is the whole county.
func (pl *planner) readAreas(e *entry) (ids []string, err error) {
	text, grids := e.cell(colArea), e.cell(colGrid)
	if text == "" {
		if ids = pl.readGrids(e); len(ids) > 0 {
			return ids, nil
		}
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
			addOnce(&ids, id)
		}
	}
	return ids, err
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

func (pl *planner) readGrids(e *entry) (ids []string) {
	for _, name := range pl.areas.names(e.cell(colGrid)) {
		if id := pl.findGrid(e, name); id != "" {
			addOnce(&ids, id)
		} else {
			e.note("辖区里没有网格“%.40s”，没有采用。", "the territory has no grid %.40q, so it is not used", name)
		}
	}
	return ids
}

// findGrid returns the area that an office's name of a grid means, or "". Every village has a 第一网格.
func (pl *planner) findGrid(e *entry, text string) string {
	village := villageStem(pl.homes.name(string(e.home)))
	names := []string{village + "村" + text, village + text, text, village + "村" + text + "网格", text + "网格"}
	for _, name := range names {
		if found := pl.areas.find(name, e.township, ""); len(found) == 1 && !onlyNumbered(name) {
			return found[0].id
		}
	}
	return ""
}
