package lists

import (
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/county/people"
	"hivemesh/node/sheet"
)

// planner works out what one list of people would do. It reads nothing but its own fields, and takes time in proportion to rows
// and people.
type planner struct {
	*vocabulary
	register *register
	rows     []sheet.Row
	forAll   map[string]string
	words    *Words
	by       alerts.PersonID
	now      time.Time
	unrung   func(people.Prospect) []api.Unrung // nil: nobody has a push address

	ownRolesFixed bool // the county forbids by to change his own roles

	streets    *streets
	addStreets bool
	newStreets []alerts.Area // that the rows name, whether or not they are added

	filledIn  map[string]bool // the bounds that some row gives
	ofKnown   map[*known]*entry
	ofNew     map[nameAt][]*entry
	newPhones map[string]*entry
	lifelines map[string]bool // numbers that the list gives to people with a lifeline
	notes     []alerts.Text
}

func newPlanner(in *Input, v *vocabulary, all []*known, now time.Time) *planner {
	pl := &planner{
		vocabulary: v, register: newRegister(all), rows: in.Rows, forAll: in.Choices.ForAll, words: in.Words, by: in.By.Person, now: now,
		filledIn: map[string]bool{}, ofKnown: map[*known]*entry{}, ofNew: map[nameAt][]*entry{}, newPhones: map[string]*entry{},
		lifelines: map[string]bool{}, streets: newStreets(v), addStreets: in.Choices.AddStreets,
	}
	v.offer(in.Words)
	return pl
}

func (pl *planner) noteOnce(t alerts.Text) { addOnce(&pl.notes, t) }

// plan returns the preview's rows and the changes by home. New people have no id yet.
func (pl *planner) plan(ctx context.Context) (*Plan, map[alerts.StationID][]api.PersonChange, error) {
	entries := pl.readAll(ctx)
	if err := ctx.Err(); err != nil {
		return nil, nil, err
	}
	var sound []*entry
	for _, e := range entries {
		if e.out.Outcome != "" {
			continue
		}
		if err := errors.Join(pl.planGrants(e), pl.checkLifeline(e), pl.checkRoom(e)); err != nil {
			e.leaveOut(err)
		} else {
			sound = append(sound, e)
		}
	}
	pl.keepOwnRoles(sound)
	pl.keepAdmins(sound)
	changes := map[alerts.StationID][]api.PersonChange{}
	for _, e := range sound {
		if c := pl.change(e); e.out.Outcome == api.RowAdded || e.out.Outcome == api.RowChanged {
			changes[e.home] = append(changes[e.home], c)
		}
	}
	sound = among(sound, func(e *entry) bool { return e.out.Outcome != api.RowSkipped })
	pl.noteUnrung(sound, changes)
	plan := &Plan{Notes: pl.notes, Rows: make([]api.ListRow, len(entries)), Personal: func(text string) bool { return pl.register.names[text] }}
	for k, e := range entries {
		plan.Rows[k] = e.out
	}
	plan.NewStreets = pl.collectStreets(sound)
	return plan, changes, nil
}

// noteUnrung adds to the rows that change roles who loses a push address by that.
func (pl *planner) noteUnrung(entries []*entry, changes map[alerts.StationID][]api.PersonChange) {
	rows := map[alerts.PersonID]*entry{}
	for _, e := range entries {
		if _, changed := e.grantsAfter(); changed && e.known != nil {
			rows[e.known.ID] = e
		}
	}
	if pl.unrung == nil || len(rows) == 0 {
		return
	}
	for _, u := range pl.unrung(people.Prospect{Changes: changes}) {
		for _, cause := range append(u.Makers, u.Person) {
			if e := rows[cause]; e != nil {
				addOnce(&e.out.Losses, u.What)
			}
		}
	}
}

// readAll returns an entry for each person, and for each row that is left out.
func (pl *planner) readAll(ctx context.Context) (entries []*entry) {
	var all []*entry
	firsts := map[[2]string]*entry{}
	for _, row := range pl.underHeadings(pl.rows) {
		if ctx.Err() != nil {
			return nil
		}
		e := &entry{row: row, out: api.ListRow{Sheet: row.Sheet, Line: row.Line, Name: shortened(row.Cells[colName])}}
		for _, column := range []string{colArea, colUntil} {
			pl.filledIn[column] = pl.filledIn[column] || e.cell(column) != ""
		}
		e.errs, all = pl.read(e), append(all, e)
		pl.joinRows(e, firsts)
	}
	for _, e := range all {
		errs := e.errs
		if len(errs) == 0 {
			errs = pl.serveVillages(e)
		}
		if first := pl.ofKnown[e.known]; len(errs) > 0 && e.known != nil {
			// Applied without this row, the person's other rows would take away the roles that it names.
			if first == nil {
				pl.ofKnown[e.known] = e
			} else if first.out.Outcome == "" {
				first.leaveOut(sameWrong(e))
			}
		}
		if len(errs) == 0 {
			merged, err := pl.merge(e)
			if merged {
				continue
			}
			errs = append(errs, err)
		}
		if err := errors.Join(errs...); err != nil {
			e.leaveOut(errs...)
		}
		entries = append(entries, e)
	}
	return entries
}

func shortened(name string) string {
	if chars := []rune(name); len(chars) > maxName {
		return string(chars[:maxName]) + "…"
	}
	return name
}

// at names the row of an entry.
func (e *entry) at() alerts.Text {
	if e.row.Sheet != "" && e.row.Sheet != exportSheet {
		return alerts.Textf("“%s”第 %d 行", "sheet %s, line %d", e.row.Sheet, e.row.Line)
	}
	return alerts.Textf("第 %d 行", "line %d", e.row.Line)
}

func sameWrong(other *entry) error {
	return alerts.Mistakef("此人在%s还有一行，那一行有错，请先改正。", "this person's other row is wrong: %s", other.at())
}

// leaveOut makes an entry skipped or wrong.
func (e *entry) leaveOut(errs ...error) {
	e.out.Outcome, e.out.Notes, e.out.Warnings = api.RowWrong, nil, nil
	for _, err := range errs {
		if s := (skip{}); errors.As(err, &s) {
			e.out.Outcome, e.out.Notes, e.out.Warnings = api.RowSkipped, []alerts.Text{s.why}, s.warnings
			return
		}
		e.out.Notes = append(e.out.Notes, alerts.TextOf(err))
	}
}

// merge adds a row to an earlier one about the same person, if there is one.
func (pl *planner) merge(e *entry) (merged bool, _ error) {
	first, err := pl.earlier(e)
	switch {
	case first == nil || err != nil:
		return false, err
	case first.out.Outcome != "":
		return false, sameWrong(first)
	case first.name != e.name && personKey(first.name) != personKey(e.name), first.phone != e.phone && e.phone != "":
		first.leaveOut(sameWrong(e))
		return false, alerts.Mistakef("和%s是同一个人，但姓名或电话不一样。", "this person is in %s already, with another name or number", first.at())
	case len(first.wishes) > maxGrants:
		return false, alerts.Mistakef("一个人最多 %d 个角色。", "a person has at most %d roles", maxGrants)
	}
	had := len(first.wishes) + len(first.skills) + len(first.newStreets)
	for _, s := range e.newStreets {
		addOnce(&first.newStreets, s)
	}
	for _, w := range e.wishes {
		addOnce(&first.wishes, w)
	}
	for _, s := range e.skills {
		addOnce(&first.skills, s)
	}
	if len(first.wishes)+len(first.skills)+len(first.newStreets) == had {
		return false, skip{why: alerts.Textf("和%s重复。如果是两个人，请填上各自的电话。", "repeats %s; two people need a telephone number each", first.at())}
	}
	first.onlyRoles, first.onlySkills = first.onlyRoles || e.onlyRoles, first.onlySkills || e.onlySkills
	for _, t := range e.out.Warnings {
		addOnce(&first.out.Warnings, t)
	}
	for _, t := range e.out.Notes {
		addOnce(&first.out.Notes, t)
	}
	first.note("%s也是此人，已合并。", "%s is the same person", e.at())
	return true, nil
}

// earlier returns the first row about the person of e, or notes e as that row.
func (pl *planner) earlier(e *entry) (*entry, error) {
	if e.known != nil {
		first := pl.ofKnown[e.known]
		if first == nil {
			pl.ofKnown[e.known] = e
		}
		return first, nil
	}
	at := nameAt{personKey(e.name), e.home}
	for _, other := range pl.ofNew[at] {
		if other.phone == e.phone {
			return other, nil
		}
		if other.phone == "" || e.phone == "" {
			return nil, alerts.Mistakef("和%s同名同村，分不清是不是同一个人。请两行都填上电话。", "%s has the same name and station; both need a telephone number", other.at())
		}
	}
	switch other := pl.newPhones[e.phone]; {
	case other == nil && e.phone != "":
		pl.newPhones[e.phone] = e
	case other != nil:
		e.warn("电话和%s的%s相同。", "%s (%s) has the same number", other.at(), other.name)
	}
	if len(pl.ofNew[at]) < alerts.MaxPeople { // more are refused anyway
		pl.ofNew[at] = append(pl.ofNew[at], e)
	}
	return nil, nil
}

func (e *entry) changesPhone() bool { return e.onlyPhone && e.phone != e.known.contact.Phone }

// checkLifeline refuses what the register would refuse for the whole village.
func (pl *planner) checkLifeline(e *entry) error {
	if e.known == nil || e.known.contact.Lifeline() == "" || !e.changesPhone() {
		return nil
	}
	if e.phone == "" || pl.lifelines[e.phone] || slices.ContainsFunc(pl.register.byPhone[e.phone], func(k *known) bool { return k.contact.Lifeline() != "" }) {
		return alerts.Mistakef("此人开通了求助专线，必须有一个自己的电话号码。请在“人员”里修改。", "this person has a lifeline, which needs a number that no other lifeline has")
	}
	pl.lifelines[e.phone] = true
	e.warn("此人开通了求助专线：今后只有新号码打来才算求助。", "this person has a lifeline: only calls from the new number will ask for help")
	return nil
}

func (pl *planner) checkRoom(e *entry) error {
	if e.known != nil {
		return nil
	}
	if pl.register.size[e.home]++; pl.register.size[e.home] > alerts.MaxPeople {
		return alerts.Mistakef("一个村或站点最多登记 %d 人，请把其余的人分到别处。", "a station has at most %d people; give the others another one", alerts.MaxPeople)
	}
	return nil
}

// change returns the change for an entry, and describes it.
func (pl *planner) change(e *entry) (c api.PersonChange) {
	pl.describeGrants(e)
	if grants, changed := e.grantsAfter(); changed { // unchanged roles are left out: giving a role restores it
		c.Grants = &grants
	}
	k := e.known
	if k == nil {
		k = &known{}
	}
	c.Name, c.Phone = e.changeContact(k.contact)
	c.Skills = pl.changeSkills(e, k.Skills)
	switch {
	case e.known == nil:
		e.out.Outcome = api.RowAdded
	case c == api.PersonChange{}:
		e.out.Outcome = api.RowSame
	default:
		e.out.Outcome, c.ID, c.Version = api.RowChanged, k.ID, api.PersonVersion(k.Person, k.contact, k.grants)
		pl.checkStamp(e, c)
	}
	return c
}

// changeContact returns a person's name and number after the list, each nil if it stays. A corrected one is no loss.
func (e *entry) changeContact(was alerts.Contact) (name, phone *string) {
	if e.known == nil {
		if e.phone != "" {
			e.out.Changes = append(e.out.Changes, alerts.Textf("电话：%s", "telephone %s", sheet.FormatPhone(e.phone)))
		}
		return &e.name, &e.phone
	}
	if personKey(e.name) != personKey(was.Name) {
		name = &e.name
		e.warn("姓名：原为“%s”，改为“%s”。", "the name %s becomes %s", was.Name, e.name)
	}
	switch {
	case !e.changesPhone():
		return name, nil
	case e.phone == "":
		e.out.Losses = append(e.out.Losses, alerts.Textf("去掉电话（尾号 %s）", "loses the number ending in %s", ending(was.Phone)))
	case was.Phone == "":
		e.out.Changes = append(e.out.Changes, alerts.Textf("电话：%s", "telephone %s", sheet.FormatPhone(e.phone)))
	default:
		addOnce(&e.out.Warnings, phoneChange(sheet.PlainPhone(was.Phone), e.phone))
		if name != nil {
			e.warn("姓名和电话都变了。如果是换了人，请清空“编号”，并在“人员”里停用%s，否则他的手机仍能登录。",
				"both name and number change; if this is a successor, clear the id and end %s, whose devices would stay signed in", was.Name)
		}
	}
	return name, &e.phone
}

// phoneChange describes a new number so that it differs from the old one, whose middle digits are never shown.
func phoneChange(was, now string) alerts.Text {
	const prefix = 3
	end, to := ending(was), sheet.FormatPhone(now)
	switch {
	case end != ending(now):
		return alerts.Textf("电话：原尾号 %s，改为 %s。", "the number ending in %s becomes %s", end, to)
	case len(was) <= prefix+len(end):
		return alerts.Textf("电话：改为 %s，只有尾号和原来相同。", "the number becomes %s; only its ending is as before", to)
	case strings.HasPrefix(now, was[:prefix]):
		return alerts.Textf("电话：原为 %s **** %s，改为 %s，中间几位不同。", "the number %s **** %s becomes %s; the middle digits differ", was[:prefix], end, to)
	}
	return alerts.Textf("电话：原为 %s **** %s，改为 %s。", "the number %s **** %s becomes %s", was[:prefix], end, to)
}

// changeSkills returns a person's skills after the list, or nil if they stay.
func (pl *planner) changeSkills(e *entry, had []string) *[]string {
	gained := without(e.skills, had)
	var lost []string
	if e.onlySkills {
		lost = without(had, e.skills)
	}
	if len(gained) > 0 {
		e.out.Changes = append(e.out.Changes, alerts.Textf("技能：%s", "skills %s", pl.skillNames(gained)))
	}
	if len(lost) > 0 {
		e.out.Losses = append(e.out.Losses, alerts.Textf("去掉技能：%s", "loses the skills %s", pl.skillNames(lost)))
	}
	if len(gained)+len(lost) == 0 {
		return nil
	}
	return new(append(without(had, lost), gained...))
}

func without(all, these []string) []string {
	return slices.DeleteFunc(slices.Clone(all), func(s string) bool { return slices.Contains(these, s) })
}
