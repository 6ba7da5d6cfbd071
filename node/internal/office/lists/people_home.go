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

// What a heading has besides the name of a place, as in 一、辛屯村（3人） and 2026年辛屯村网格员名单. Only known words are dropped:
// 韩村镇名单 and 韩村派出所名单 are not about 韩村.
var (
	beforePlace   = regexp.MustCompile(`^(?:[一二三四五六七八九十\d]+[、.]|\([一二三四五六七八九十\d]+\)|\d{4}年度?)+`)
	afterPlace    = regexp.MustCompile(`(?:\(?共?\d+[人名]\)?|\(续\)|:|\d{4}年度?|[专兼]职|平安|网格[员长]|志愿者|信息员?|两委|干部|[人成]员|花?名[单册]|通讯录|(?:一览|登记)?表)+$`)
	townshipAfter = regexp.MustCompile(`^(.+)\((.+(?:[镇乡]|街道))\)$`)
)

// placeIn returns the part of a heading that may name a place.
func placeIn(heading string) string {
	return townshipAfter.ReplaceAllString(afterPlace.ReplaceAllString(beforePlace.ReplaceAllString(squeezed(heading), ""), ""), "$2$1")
}

// isHeading reports whether a row has a village where the name belongs, and neither a job title nor anything else. Unless its
// cells are merged, only the county's villages tell it from a person.
func (pl *planner) isHeading(e *entry) bool {
	for column, cell := range e.row.Cells {
		if (cell != "") != (column == colName) {
			return false
		}
	}
	name := e.row.Cells[colName]
	return (e.hasColumn(colRoles) || e.hasColumn(colTitle)) && pl.forAll[colHome] == "" &&
		!pl.register.names[personKey(name)] && len(pl.homes.find(placeIn(name), "", "")) > 0
}

// underHeadings returns the rows without those that isHeading finds, which become the section of the rows below them.
func (pl *planner) underHeadings(all []sheet.Row) (rows []sheet.Row) {
	var heading *sheet.Row
	for _, row := range all {
		if e := (&entry{row: row}); pl.isHeading(e) {
			heading = &row
			pl.noteOnce(alerts.Textf("“%.40s”单独占一行，按村名算，不作为人员导入。", "%.40q is alone in its row, and is taken for a village, not a person", row.Cells[colName]))
			continue
		}
		if heading != nil && heading.Sheet == row.Sheet && slices.Equal(heading.Sections, row.Sections) {
			row.Sections = append(slices.Clip(row.Sections), heading.Cells[colName])
		} else {
			heading = nil
		}
		rows = append(rows, row)
	}
	return rows
}

func (pl *planner) readHome(e *entry) (err error) {
	text, township := e.cell(colHome), e.cell(colTownship)
	filled := slices.Contains(e.row.Filled, colHome)
	if e.known != nil && (text == "" || filled || text == string(e.known.Home) || slices.ContainsFunc(pl.homes.find(text, "", ""), func(p place) bool { return p.id == string(e.known.Home) })) {
		e.villages = []alerts.StationID{e.known.Home}
		pl.setHome(e, string(e.known.Home))
		return nil
	}
	if text == "" || filled {
		if text, township, err = pl.impliedHome(e); err != nil {
			return err
		}
	}
	e.out.Where = text
	names := among(pl.homes.names(text), func(name string) bool { return name != "" })
	e.several = len(names) > 1
	if !e.several {
		names = []string{text}
	}
	for _, name := range names {
		switch id, unknown := pl.findPlace(pl.homes, colHome, name, township, e.row.Sheet); {
		case unknown != nil:
			err = cmp.Or(err, unknown) // the others are asked about too
		case id != api.NoMeaning:
			e.villages = append(e.villages, alerts.StationID(id))
			if e.home == "" || len(pl.register.byName[nameAt{personKey(e.name), alerts.StationID(id)}]) > 0 {
				pl.setHome(e, id)
			}
		}
	}
	if err == nil && e.home == "" {
		return skip{why: alerts.Textf("“%s”的人不导入。", "the people of %q are left out", text)}
	}
	return err
}

// joinRows finds the first row with the name and number of e, and tells it what e knows. Wrong rows count too: without them the
// person would seem to have one village, and get a role for the whole county.
func (pl *planner) joinRows(e *entry, firsts map[[2]string]*entry) {
	key := [2]string{personKey(e.name), e.phone}
	e.first = firsts[key]
	if e.first == nil || e.phone == "" || e.isOther(e.first) {
		e.first, firsts[key] = e, e
	}
	e.first.several = e.first.several || e.several || e.home != e.first.home
	e.first.known, e.first.home = cmp.Or(e.first.known, e.known), cmp.Or(e.first.home, e.home)
}

// isOther reports whether two rows are about different registered people.
func (e *entry) isOther(than *entry) bool {
	return e.known != nil && than.known != nil && e.known != than.known
}

// serveVillages gives somebody whom the list has in several villages one home, and limits each role that has no area to the
// villages of its row.
func (pl *planner) serveVillages(e *entry) []error {
	home := e.first.home
	e.known = cmp.Or(e.known, e.first.known)
	if e.known != nil {
		home = e.known.Home
	}
	switch {
	case !e.first.several && home == e.home:
		return nil
	case !e.first.several:
		return []error{alerts.Mistakef("此人已登记在%s。名单不调动人员：请先在“人员”里改所属站点，或者把本行改回去。",
			"this person belongs to %s; a list moves nobody: change the person's station first, or correct the row", pl.homes.label(string(home)))}
	}
	pl.setHome(e, string(home))
	unbounded := among(e.wishes, func(w wish) bool { return !w.hasArea })
	e.wishes = among(e.wishes, func(w wish) bool { return w.hasArea })
	for _, w := range unbounded {
		for _, id := range e.villages {
			village := pl.territory.VillageAround(pl.territory.AreaOfStation(id, nil))
			if village == nil || !slices.Contains(pl.territory.StationsOf(village), id) {
				return []error{alerts.Mistakef("此人写在几个地方，而%s不是村。请只写一个，把负责的村写在“范围”一列。",
					"this person is listed in several places, and %s is no village; give one, and the villages in a column 范围", pl.homes.label(string(id)))}
			}
			w.Area, w.hasArea = village.ID, true
			addOnce(&e.wishes, w)
		}
	}
	return nil
}

// impliedHome returns the village of a row that has none of its own.
func (pl *planner) impliedHome(e *entry) (text, township string, _ error) {
	township = e.cell(colTownship)
	section := ""
	if n := len(e.row.Sections); n > 0 {
		if section = e.row.Sections[n-1]; n > 1 {
			township = cmp.Or(township, placeIn(e.row.Sections[0]))
		}
	}
	names := func(other string) bool {
		if text = other; text == "" || len(pl.homes.find(text, township, "")) == 0 {
			return false
		}
		e.note("没有填村名，按“%s”算。", "the village is taken from %q", text)
		return true
	}
	above, forAll := e.cell(colHome), pl.forAll[colHome]
	switch {
	case forAll == "" && names(gridEnding.ReplaceAllString(e.cell(colGrid), "")):
	case above != "":
		text = above
		e.note("村名空着，按上一行算作%s。", "the village is empty, and is taken from the row above: %s", text)
	case section != "" && names(placeIn(section)):
	case forAll != "":
		return forAll, "", nil
	case section != "": // it may be a village that is not listed yet, so the sheet's name does not hold
		return "", "", alerts.Mistakef("没有填村，上方的小标题“%s”也不是已登记的村。请改正小标题或加一列“村”；村还没登记的，请先到“村庄站点”里添加。",
			"the station is missing, and the heading %q names none; correct it, add a column for the village, or add the village first", section)
	default:
		whole, err := pl.sheetHome(e, township)
		if err != nil {
			return "", "", err
		}
		names(whole)
	}
	return text, township, nil
}

// sheetHome returns the village that the name or title of a row's sheet gives. They may disagree in a sheet that was copied.
func (pl *planner) sheetHome(e *entry, township string) (text string, _ error) {
	var first []place
	for _, title := range append([]string{e.row.Sheet}, e.row.Titles...) {
		other := placeIn(title)
		switch found := pl.homes.find(other, township, ""); {
		case other == "" || len(found) == 0:
		case text == "":
			text, first = other, found
		case !slices.ContainsFunc(found, func(p place) bool { return slices.Contains(first, p) }):
			return "", alerts.Mistakef("没有填村，而工作表的名称和标题里有“%s”和“%s”两个村。请改成一致，或者加一列“村”。",
				"the station is missing, and the sheet's name and title give both %q and %q; correct one, or add a column for the village", text, other)
		}
	}
	if text == "" {
		return "", alerts.Mistakef("没有填村或站点。请补上，或者为整份名单指定一个。", "the station is missing; fill it in, or give one for all rows")
	}
	return text, nil
}

// checkTownship says so if the township that a row names is not that of its home.
func (pl *planner) checkTownship(e *entry) {
	switch text := e.cell(colTownship); {
	case text == "" || slices.Contains(e.row.Filled, colTownship):
	case e.namesOwnTownship() || text == pl.streetCell(e):
	case e.township == "":
		e.note("%s没有登记乡镇，“%.40s”没有采用。", "%s is listed without a township, so %.40q is not used", e.out.Where, text)
	default:
		e.warn("%s属于%s，“%.40s”没有采用。如果这一列写的是村里的街，请把表头改成“街巷”。",
			"%s lies in %s, so %.40q is not used; if that column holds the village's streets, call it 街巷", e.out.Where, e.township, text)
	}
}

func (e *entry) namesOwnTownship() bool {
	return e.township != "" && strings.HasSuffix(townshipStem(e.cell(colTownship)), townshipStem(e.township))
}

func (pl *planner) setHome(e *entry, id string) {
	e.home, e.township, e.out.Where = alerts.StationID(id), pl.homes.byID[id].township, pl.homes.label(id)
}
