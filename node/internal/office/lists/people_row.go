package lists

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/sheet"
)

// An empty cell changes nothing. These words say that there is no bound, no number or no skill.
const (
	countywide = "全县"
	unlimited  = "长期"
)

var (
	countywideWords = []string{countywide, "county"}
	unlimitedWords  = []string{unlimited, "永久", "长期有效", "不限", "always"}
	noneWords       = []string{"无", "none"}
)

// minLocalNumber is the length of the shortest number that can be dialled from outside a group of short numbers.
const minLocalNumber = 7

// maxName is the length of a name in characters, as for a person who is added singly.
const maxName = 60

// entry is one person of a list. Further rows may give roles for other areas and times.
type entry struct {
	row   sheet.Row
	out   api.ListRow
	known *known // nil: a new person

	name, phone string
	home        alerts.StationID
	township    string             // of home
	villages    []alerts.StationID // that the row names
	several     bool               // the list has the person in several villages
	first       *entry             // the first row with this name and number
	errs        []error            // of reading the row
	wishes      []wish
	skills      []string
	newStreets  []*alerts.Area
	// Whether what the person has beyond the list is taken away.
	onlyPhone, onlyRoles, onlySkills bool

	grants []grantChange
}

// skip is the error of a row that is left out although nothing in it is wrong.
type skip struct {
	why      alerts.Text
	warnings []alerts.Text
}

func (s skip) Error() string { return s.why.En }

func (e *entry) cell(column string) string { return cellOf(e.row, column) }

// cellOf returns the text in a column, or "" for the fillers that offices write into empty cells.
func cellOf(row sheet.Row, column string) string {
	if text := row.Cells[column]; text != "" && !sheet.Empty(text) {
		return text
	}
	return ""
}

func (e *entry) hasColumn(column string) bool {
	_, has := e.row.Cells[column]
	return has
}

func (e *entry) saysNone(column string) bool {
	return slices.Contains(noneWords, strings.ToLower(e.row.Cells[column]))
}

func (e *entry) note(zh, en string, args ...any) {
	addOnce(&e.out.Notes, alerts.Textf(zh, en, args...))
}

func (e *entry) warn(zh, en string, args ...any) {
	addOnce(&e.out.Warnings, alerts.Textf(zh, en, args...))
}

func addOnce[T comparable](to *[]T, x T) {
	if !slices.Contains(*to, x) {
		*to = append(*to, x)
	}
}

// read reads a row. It goes on after an unknown village, so that all questions are asked at once.
func (pl *planner) read(e *entry) []error {
	if sign, gone := e.leaving(pl.now); gone {
		return []error{pl.skipGone(e, sign)}
	} else if sign != (alerts.Text{}) {
		e.warn("%s。这个人如果已经不在岗，请把这一行删掉；已经登记过的，请在“人员”里点“停用此人”。",
			"%s; if this person has left, delete the row, and end them if they are registered", sign)
	}
	gone, unknownStatus := pl.askStatus(e)
	if gone {
		return []error{pl.skipGone(e, alerts.Textf("是否在岗一栏写着“%.40s”", "the status is %.40q", e.cell(colStatus)))}
	}
	if err := pl.matchID(e); err != nil {
		return []error{err}
	}
	errs := slices.DeleteFunc([]error{pl.readName(e), pl.readPhone(e), pl.readHome(e)}, func(err error) bool { return err == nil })
	if len(errs) == 0 && e.known == nil {
		if err := pl.match(e); err != nil {
			return []error{err}
		}
	}
	if len(errs) == 0 && (e.known == nil || personKey(e.name) != personKey(e.known.contact.Name)) {
		if err := e.checkNewName(); err != nil {
			errs = append(errs, err)
		}
	}
	if unknownStatus != nil {
		errs = append(errs, unknownStatus)
	}
	pl.checkTownship(e)
	pl.readSkills(e)
	if err := pl.readRoles(e); err != nil {
		errs = append(errs, err)
	}
	return errs
}

func (pl *planner) readName(e *entry) (err error) {
	text := e.cell(colName)
	switch {
	case e.known != nil && (text == "" || personKey(text) == personKey(e.known.contact.Name)):
		e.name = e.known.contact.Name
	case text == "":
		return alerts.Mistakef("没有填姓名。", "the name is missing")
	case utf8.RuneCountInString(text) > maxName:
		return alerts.Mistakef("姓名太长，最多 %d 个字。", "a name has at most %d characters", maxName)
	default:
		if e.name, err = sheet.Name(text); err != nil {
			return err
		}
	}
	e.out.Name, pl.register.names[personKey(e.name)] = e.name, true
	return nil
}

// askPhone asks which of several columns is the person's own number. The answer is remembered for these headers together, since
// 联系电话 is a relative's number in one list and the only one in the next.
func (pl *planner) askPhone(e *entry) {
	headers := slices.Sorted(maps.Keys(e.row.Numbers))
	options := pl.words.options[api.AskPhone] // those of other sheets
	for _, header := range headers {
		addOnce(&options, place{id: header, name: header}.coded())
	}
	pl.words.Offer(api.AskPhone, options)
	means := pl.words.Meaning(Question{Column: api.AskPhone, Word: strings.Join(headers, "、")})
	if number, found := e.row.Numbers[means]; found || means == api.NoMeaning {
		e.row.Cells = maps.Clone(e.row.Cells)
		e.row.Cells[colPhone] = number
	} else {
		e.warn("还没有选定“%s”里哪一列是本人的电话，请核对号码。", "which of %q is the person's own number was not chosen; check the number", strings.Join(headers, "、"))
	}
}

func (pl *planner) readPhone(e *entry) error {
	if len(e.row.Numbers) > 0 {
		pl.askPhone(e)
	}
	text := e.cell(colPhone)
	if e.onlyPhone = text != "" || e.saysNone(colPhone); text == "" {
		return nil
	}
	if e.known != nil && sheet.PlainPhone(text) == e.known.contact.Phone { // as it was once accepted
		e.phone = e.known.contact.Phone
		return nil
	}
	phone, note, err := sheet.PhoneIn(text)
	if e.phone = sheet.PlainPhone(phone); note != (alerts.Text{}) {
		addOnce(&e.out.Notes, note)
	}
	if phone != "" && len(phone) < minLocalNumber {
		e.warn("%s 像是短号，电话和短信可能到不了。请写完整的号码。", "%s looks like a short number, which calls and texts may not reach; write the whole number", phone)
	}
	return err
}

// findPlace returns the id of a station or area, or api.NoMeaning. What it cannot decide, it asks the clerk.
func (pl *planner) findPlace(in *places, column, text, township, hint string) (string, error) {
	found := in.find(text, township, hint)
	if len(found) == 1 {
		return found[0].id, nil
	}
	q := Question{Column: column, Word: strings.TrimSpace(township + " " + text), Likely: func() []alerts.Coded { return coded(in.similar(text)) }}
	if len(found) > 1 {
		q.Once, q.Likely = true, func() []alerts.Coded { return coded(found) }
	}
	switch id := pl.words.Meaning(q); {
	case id != "":
		return id, nil
	case len(found) > 1:
		return "", alerts.Mistakef("有 %d 个地方叫“%.40s”。请加一列“乡镇”，或者指定是哪一个。", "%d places are called %.40q; add a column for the township, or say which is meant", len(found), text)
	case column == colArea:
		return "", alerts.Mistakef("辖区里没有“%.40s”。请指定它是哪个区域，或者改写这一格；还没有边界的村，请先在“辖区”里上传。", "there is no area %.40q; say which is meant, correct the cell, or upload its outline first", q.Word)
	}
	return "", alerts.Mistakef("没有“%.40s”这个村或站点。请指定它是哪一个，或者先到“村庄站点”里添加。", "there is no station %.40q; say which is meant, or add the village first", q.Word)
}

// readSkills leaves out what it does not know: under 特长 people also write that they sing.
func (pl *planner) readSkills(e *entry) {
	text := e.cell(colSkills)
	if e.onlySkills = e.saysNone(colSkills); e.onlySkills {
		return
	}
	for _, word := range split(cmp.Or(text, pl.forAll[colSkills]), pl.skills) {
		id := pl.skills[wordKey(word)]
		if e.known != nil && slices.Contains(e.known.Skills, word) { // the rules may no longer have it
			id = word
		}
		if id == "" {
			id = pl.words.Meaning(Question{Column: colSkills, Word: word})
		}
		switch id {
		case "":
			e.note("规则里没有“%.40s”这项技能，不登记。", "there is no skill %.40q; it is left out", word)
		case api.NoMeaning:
		default:
			e.onlySkills = text != ""
			addOnce(&e.skills, id)
		}
	}
}

// readRoles reads what the row wishes. Only the column 角色 lists all of a person's roles; a job title, a standing or the role for
// all rows adds one.
func (pl *planner) readRoles(e *entry) error {
	var roles []alerts.Role
	var named, resident bool
	for _, column := range []string{colRoles, colTitle, colStanding, ""} {
		text := e.cell(column)
		switch column {
		case "":
			text = pl.forAll[colRoles]
		case colTitle:
			text = strings.Trim(e.row.Job+"、"+text, "、")
		}
		if len(roles) > 0 && column != "" {
			pl.noteUnusedTitles(e, text, roles)
		}
		if len(roles) > 0 || text == "" {
			continue
		}
		var err error
		if roles, err = pl.findRoles(e, text); err != nil {
			return err
		}
		named, e.onlyRoles = true, column == colRoles && len(roles) > 0
		if column == colStanding && slices.Equal(roles, []alerts.Role{alerts.Reporter}) { // 群众 here means: not a party member
			roles, resident = nil, true
		}
	}
	if len(roles) == 0 && e.known == nil {
		switch {
		case resident:
			roles = []alerts.Role{alerts.Reporter}
		case named:
			return skip{why: alerts.Textf("这一行的职务不对应任何角色，不导入。", "the row's title stands for no role")}
		default:
			return alerts.Mistakef("没有填角色或职务。请补上，或者为整份名单指定一个角色。", "the role is missing; fill it in, or give one for all rows")
		}
	}
	if slices.Equal(roles, []alerts.Role{alerts.Reporter}) && (e.known == nil || e.onlyRoles) && (resident || pl.forAll[colRoles] != "") {
		e.note("角色是“群众”：可以上报，但不会收到报警。", "a reporter can raise alerts, but hears no alarm")
	}
	all, err := pl.readBounds(e)
	if err != nil {
		return err
	}
	for _, bounds := range all {
		if err := pl.wishFor(e, roles, bounds); err != nil {
			return err
		}
	}
	pl.wishStreets(e)
	return nil
}

// noteUnusedTitles names the titles in a cell that an earlier column of the row overrides.
func (pl *planner) noteUnusedTitles(e *entry, text string, roles []alerts.Role) {
	if text == "" {
		return
	}
	for _, word := range split(text, pl.roles, pl.titles) {
		switch role := cmp.Or(pl.roles[wordKey(word)], pl.titles[squeezed(word)]); {
		case slices.Contains(roles, alerts.Role(role)):
		case word == "群众" || slices.Contains(politicalStatus, word):
			pl.noteOnce(politicalStatusUnused)
		default:
			e.note("这一行已有角色，“%.40s”没有采用。如果也要，请写进同一格。", "the row has a role already, so %.40q is not used; to give both, write them in one cell", word)
		}
	}
}

func (pl *planner) findRoles(e *entry, text string) (roles []alerts.Role, err error) {
	for _, word := range split(text, pl.roles, pl.titles) {
		id := pl.roles[wordKey(word)]
		if e.known != nil && slices.ContainsFunc(e.known.grants, func(g alerts.Grant) bool { return string(g.Role) == word }) {
			id = word // the rules may no longer have it
		}
		if id == "" && slices.Contains(politicalStatus, word) {
			pl.noteOnce(politicalStatusUnused)
		} else if id == "" {
			if id = pl.words.Meaning(Question{Column: colRoles, Word: word, Usual: pl.titles[squeezed(word)]}); id == "" {
				err = alerts.Mistakef("不认识“%.40s”。请指定它对应哪个角色。", "there is no role %.40q; say which role it stands for", word)
			}
		}
		if id != "" && id != api.NoMeaning {
			addOnce(&roles, alerts.Role(id))
		}
	}
	return roles, err
}

// wishFor gives each role the row's bounds. A row without roles sets the bounds of those that the person has.
func (pl *planner) wishFor(e *entry, roles []alerts.Role, bounds wish) error {
	if len(roles) == 0 && bounds != (wish{}) {
		for _, g := range e.known.grants {
			addOnce(&roles, g.Role)
		}
	}
	for _, role := range roles {
		w := bounds
		if w.Role = role; role == alerts.Admin {
			if w.Area != "" && len(roles) == 1 && e.cell(colArea) != "" {
				return alerts.Mistakef("管理员管全县，请把“范围”清空。", "an admin is the whole county's; leave out the area")
			}
			if w.Area != "" && len(roles) == 1 {
				e.note("管理员管全县，不按网格或范围分。", "an admin is the whole county's, so the grid or area is not used")
			}
			w.Area, w.hasArea = "", true
		}
		e.wishes = append(e.wishes, w)
	}
	return nil
}

// readBounds returns the row's period once for each of its areas, or once without an area.
func (pl *planner) readBounds(e *entry) (all []wish, _ error) {
	areas, err := pl.readAreas(e)
	if err != nil {
		return nil, err
	}
	w, err := pl.readPeriod(e)
	if len(areas) == 0 {
		return []wish{w}, err
	}
	for _, id := range areas {
		w.Area, w.hasArea = id, true
		all = append(all, w)
	}
	return all, err
}

// readPeriod reads the first and the last day, which is included.
func (pl *planner) readPeriod(e *entry) (w wish, err error) {
	day := func(column string, parse func(string, *time.Location) (time.Time, error)) (_ time.Time, given bool, _ error) {
		text := cmp.Or(e.cell(column), pl.forAll[column])
		if text == "" || slices.Contains(unlimitedWords, text) {
			return time.Time{}, text != "", nil
		}
		t, err := parse(text, alerts.ChinaTime)
		return t, true, err
	}
	if w.From, w.hasFrom, err = day(colSince, sheet.Day); err != nil {
		return w, alerts.Mistakef("开始日期：%s", "first day: %s", err)
	}
	if w.Until, w.hasUntil, err = day(colUntil, sheet.LastDay); err != nil {
		return w, alerts.Mistakef("截止日期：%s", "last day: %s", err)
	}
	if !w.Until.IsZero() {
		w.Until = w.Until.AddDate(0, 0, 1)
	}
	return w, nil
}
