package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/google/uuid"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/sheet"
)

// The columns of a list of people.
const (
	colID     = "id"
	colName   = "name"
	colPhone  = "phone"
	colHome   = "station"
	colRoles  = "roles"
	colArea   = "area"
	colSince  = "from"
	colUntil  = "until"
	colSkills = "skills"
)

// peopleColumns are the accepted heads of each column; export writes the first one.
var peopleColumns = []sheet.Column{
	{Name: colID, Headers: []string{"编号", "人员编号"}},
	{Name: colName, Headers: []string{"姓名", "名字"}, Required: true},
	{Name: colPhone, Headers: []string{"电话", "手机", "手机号", "手机号码", "联系电话", "联系方式", "电话号码", "telephone", "mobile"}},
	{Name: colHome, Headers: []string{"站点", "所属站点", "所在站点", "home"}},
	{Name: colRoles, Headers: []string{"角色", "身份", "role"}},
	{Name: colArea, Headers: []string{"范围", "负责区域", "区域"}},
	{Name: colSince, Headers: []string{"开始", "开始日期", "since"}},
	{Name: colUntil, Headers: []string{"截止", "截止日期", "有效期至", "到期"}},
	{Name: colSkills, Headers: []string{"技能", "特长", "skill"}},
}

// listedPerson is one person of a list. Several rows may give roles for different areas and times.
type listedPerson struct {
	lines  []int
	id     alerts.PersonID // empty: a new person
	name   string
	phone  string
	home   alerts.StationID
	grants []alerts.Grant
	skills []string
}

// exampleMark begins the name in the template's example row, which is skipped if it was left in.
const exampleMark = "（例）"

// maxListedErrors is how many wrong rows one error lists.
const maxListedErrors = 20

// addList adds and changes everybody on a list; if a row is wrong, nobody.
func (c peopleAddCmd) addList(ctx context.Context, to console) error {
	file, err := os.ReadFile(c.From)
	if err != nil {
		return err
	}
	rows, err := sheet.Read(file, peopleColumns)
	if err != nil {
		return fmt.Errorf("%s: %w", c.From, err)
	}
	if len(rows.Ignored) > 0 {
		fmt.Fprintf(to.err, "%s: ignored columns: %s\n", c.From, strings.Join(rows.Ignored, ", "))
	}
	at, err := c.signIn(ctx)
	if err != nil {
		return err
	}
	v, err := at.vocabulary(ctx)
	if err != nil {
		return err
	}
	known, err := at.people(ctx)
	if err != nil {
		return err
	}
	all, err := c.parseRows(rows.Rows, v, known)
	if err != nil {
		return fmt.Errorf("%s: nothing was changed\n%w", c.From, err)
	}
	d := diffList(all, known, v)
	if c.Check {
		table(to.out, d.shown)
	}
	fmt.Fprintf(to.out, "%d people on the list: %d new, %d to be changed, %d already up to date\n", len(all), d.added, d.changed, len(all)-d.added-d.changed)
	if c.Check || len(d.by) == 0 {
		return nil
	}
	at.announceChange(ctx, to)
	return c.send(ctx, to, at, d.by)
}

// listDiff is what a list would change.
type listDiff struct {
	by             map[alerts.StationID][]api.PersonForm
	added, changed int
	shown          [][]string // one row for each person on the list
}

func diffList(all []*listedPerson, known []api.PersonView, v vocabulary) listDiff {
	d := listDiff{by: map[alerts.StationID][]api.PersonForm{}, shown: [][]string{{"line", "", "name", "roles", "station", "telephone", "skills"}}}
	for _, p := range all {
		change, any := p.changeFrom(known)
		what := "as it is"
		switch {
		case p.id == "":
			d.added++
			what = "new"
		case any:
			d.changed++
			what = "changed"
		}
		if any {
			d.by[p.home] = append(d.by[p.home], change)
		}
		d.shown = append(d.shown, []string{strconv.Itoa(p.lines[0]), what, p.name, describeRoles(api.PersonView{Grants: p.grants}, v), string(p.home), or(sheet.FormatPhone(p.phone), "-"), joined(p.skills)})
	}
	return d
}

// parseRows reads every row, or returns an error for each that is wrong.
func (c peopleAddCmd) parseRows(rows []sheet.Row, v vocabulary, known []api.PersonView) ([]*listedPerson, error) {
	var all []*listedPerson
	var errs []error
	for _, row := range rows {
		if strings.HasPrefix(row.Cells[colName], exampleMark) {
			continue
		}
		p, err := c.parseRow(row, v)
		if err == nil {
			err = p.matchKnown(known)
		}
		if err == nil && p.id == "" && len(p.grants) == 0 { // a known person keeps the present roles
			err = fmt.Errorf("%s: the role is missing; fill it in, or use --role for all", p.name)
		}
		if err != nil {
			errs = append(errs, fmt.Errorf("line %d: %w", row.Line, err))
			continue
		}
		if k := slices.IndexFunc(all, p.sameAs); k >= 0 {
			err = all[k].merge(p)
		} else {
			all = append(all, p)
		}
		if err != nil {
			errs = append(errs, fmt.Errorf("line %d: %w", row.Line, err))
		}
	}
	if more := len(errs) - maxListedErrors; more > 0 {
		errs = append(errs[:maxListedErrors], fmt.Errorf("and %d more lines", more))
	}
	if len(all) == 0 && len(errs) == 0 {
		errs = append(errs, errors.New("the list is empty"))
	}
	return all, errors.Join(errs...)
}

// parseRow reads one row; flags fill in what it leaves out.
func (c peopleAddCmd) parseRow(row sheet.Row, v vocabulary) (*listedPerson, error) {
	cells := row.Cells
	p := &listedPerson{lines: []int{row.Line}, id: alerts.PersonID(cells[colID]), name: cells[colName]}
	if p.name == "" {
		return nil, errors.New("the name is missing")
	}
	home, err := cmp.Or(cells[colHome], c.Home), error(nil)
	if home == "" {
		return nil, fmt.Errorf("%s: the station is missing; fill it in, or use --home for all", p.name)
	}
	if home, err = lookUp("station", home, v.stations); err != nil {
		return nil, fmt.Errorf("%s: %w", p.name, err)
	}
	p.home = alerts.StationID(home)
	r := c.grantText()
	r = grantText{cmp.Or(cells[colRoles], r.roles), cmp.Or(cells[colArea], r.area), cmp.Or(cells[colSince], r.since), cmp.Or(cells[colUntil], r.until)}
	if p.phone, err = sheet.Phone(cells[colPhone]); err != nil {
		return nil, fmt.Errorf("%s: %w", p.name, err)
	}
	if p.grants, err = v.parseGrants(r); err == nil {
		p.skills, err = v.parseSkills(cmp.Or(cells[colSkills], strings.Join(c.Skill, ",")))
	}
	if err != nil {
		return nil, fmt.Errorf("%s: %w", p.name, err)
	}
	return p, nil
}

// matchKnown sets the id of a person who is registered already. Only telephone numbers tell two people of one name and
// station apart.
func (p *listedPerson) matchKnown(known []api.PersonView) error {
	for _, k := range known {
		switch {
		case p.id != "" && k.ID != p.id, p.id == "" && (k.Name != p.name || k.Home != p.home):
			continue
		case p.id != "" && k.Home != p.home:
			return fmt.Errorf("%s belongs to %s; hive people change %s --home %s moves the person", k.Name, k.Home, k.ID, p.home)
		case p.id != "" || samePhone(k.Phone, p.phone):
			p.id = k.ID
			return nil
		case p.phone == "" || k.Phone == "":
			return fmt.Errorf("%s has a %s already; to change that person add the id %s to the row, for somebody else both need a telephone number", p.home, p.name, k.ID)
		}
	}
	if p.id != "" {
		return fmt.Errorf("nobody has the id %s; leave it empty for a new person", p.id)
	}
	return nil
}

// sameAs reports whether two rows are about one person.
func (p *listedPerson) sameAs(q *listedPerson) bool {
	if p.id != "" || q.id != "" {
		return p.id == q.id
	}
	return p.name == q.name && p.home == q.home && p.phone == q.phone
}

// merge adds the roles of another row about the same person.
func (p *listedPerson) merge(q *listedPerson) error {
	if p.name != q.name || p.phone != q.phone || !slices.Equal(p.skills, q.skills) {
		return fmt.Errorf("%s is in line %d already, with another name, number or skills", q.name, p.lines[0])
	}
	for _, g := range q.grants {
		if slices.ContainsFunc(p.grants, func(x alerts.Grant) bool { return sameGrant(x, g) }) {
			return fmt.Errorf("%s is in line %d already, with the same role", q.name, p.lines[0])
		}
	}
	p.grants, p.lines = append(p.grants, q.grants...), append(p.lines, q.lines...)
	return nil
}

func sameGrant(a, b alerts.Grant) bool {
	return a.Role == b.Role && a.Area == b.Area && a.From.Equal(b.From) && a.Until.Equal(b.Until)
}

// changeFrom returns what has to change for somebody to be as listed, and whether anything has. Unchanged roles must be left
// out: they would restore roles that were ended.
func (p *listedPerson) changeFrom(known []api.PersonView) (c api.PersonForm, any bool) {
	at := slices.IndexFunc(known, func(k api.PersonView) bool { return k.ID == p.id })
	if at < 0 {
		return api.PersonForm{Name: &p.name, Phone: &p.phone, Grants: &p.grants, Skills: &p.skills}, true
	}
	k := known[at]
	c.Person = p.id
	if p.name != k.Name {
		c.Name = &p.name
	}
	if !samePhone(p.phone, k.Phone) {
		c.Phone = &p.phone
	}
	if len(p.grants) > 0 && !sameSet(p.grants, grantsOf(k), sameGrant) {
		c.Grants = &p.grants
	}
	if !sameSet(p.skills, k.Skills, func(a, b string) bool { return a == b }) {
		c.Skills = &p.skills
	}
	return c, c != api.PersonForm{Person: p.id}
}

func sameSet[T any](a, b []T, same func(a, b T) bool) bool {
	return len(a) == len(b) && !slices.ContainsFunc(a, func(x T) bool {
		return !slices.ContainsFunc(b, func(y T) bool { return same(x, y) })
	})
}

// listTimeout is for the people of one station: their register must be on the disks of other stations first.
const listTimeout = time.Minute

// send changes the registers of one station after the other. Each changes as a whole; after an error the same list can be
// sent again, and skips what was done.
func (c peopleAddCmd) send(ctx context.Context, to console, at *remote, by map[alerts.StationID][]api.PersonForm) error {
	for k, home := range slices.Sorted(maps.Keys(by)) {
		form := api.ChangePeopleRequest{ID: uuid.NewString(), People: by[home], PassOver: stationIDs(c.PassOver)}
		ctx, cancel := context.WithTimeout(ctx, listTimeout)
		var t api.Submitted
		err := at.post(ctx, "/v1/stations/"+string(home)+"/people", form, &t)
		cancel()
		if err != nil {
			return fmt.Errorf("the people of %s: %w\n%d of %d stations are done; run the command again with the same list for the others", home, explainProblem(err), k, len(by))
		}
		printChanged(to, t.Kept, "%s: %d people", home, len(by[home]))
	}
	return nil
}

type peopleExportCmd struct {
	sessionFlags `embed:""`
	Template     bool   `help:"Write an empty list with an example to fill in; needs no station."`
	Out          string `help:"Write to this file instead of standard output." placeholder:"FILE"`
}

func (peopleExportCmd) Help() string {
	return `The format is CSV for Excel and WPS, which hive people add --from reads again. A person with roles for several areas or
times has a row for each. The file holds names and telephone numbers: keep it as you keep such lists on paper.`
}

func (c peopleExportCmd) Run(ctx context.Context, to console) error {
	t := sheet.Table{Name: "人员 People"}
	for _, col := range peopleColumns {
		t.Headers = append(t.Headers, col.Headers[0]+" "+col.Name)
	}
	if c.Template {
		t.Rows = [][]any{{"", exampleMark + "林晓", "138 0013 8000", "xinzhuang", "志愿者", "", "", "2026-12-31", "急救"}}
	} else if err := c.rows(ctx, &t); err != nil {
		return err
	}
	if c.Out == "" {
		return sheet.CSV(to.file(), t)
	}
	b, err := sheet.Bytes(func(w io.Writer) error { return sheet.CSV(w, t) })
	if err == nil {
		err = os.WriteFile(c.Out, b, fileMode)
	}
	if err == nil {
		fmt.Fprintf(to.out, "%d rows in %s\n", len(t.Rows), c.Out)
	}
	return err
}

// rows adds everybody whom the user may see.
func (c peopleExportCmd) rows(ctx context.Context, t *sheet.Table) error {
	ctx, cancel := context.WithTimeout(ctx, peopleTimeout)
	defer cancel()
	at, err := c.signIn(ctx)
	if err != nil {
		return err
	}
	all, err := at.people(ctx)
	if err != nil {
		return err
	}
	v, err := at.vocabulary(ctx)
	if err != nil {
		return err
	}
	for _, p := range all {
		var skills []string
		for _, s := range p.Skills {
			skills = append(skills, nameOf(v.skills, s))
		}
		for _, part := range groupGrants(grantsOf(p)) {
			var roles []string
			for _, g := range part {
				if g.Role != "" {
					roles = append(roles, v.roleName(g.Role))
				}
			}
			t.Rows = append(t.Rows, []any{sheet.Code(p.ID), p.Name, sheet.FormatPhone(p.Phone), sheet.Code(listName(v.stations, string(p.Home))), strings.Join(roles, "、"),
				sheet.Code(listName(v.areas, part[0].Area)), formatDay(part[0].From), formatLastDay(part[0].Until), strings.Join(skills, "、")})
		}
	}
	return nil
}

// groupGrants groups roles by area and time: a row of a list has one of each. Somebody without roles has one row.
func groupGrants(grants []alerts.Grant) (out [][]alerts.Grant) {
	for _, g := range grants {
		k := slices.IndexFunc(out, func(part []alerts.Grant) bool {
			was := part[0]
			was.Role = g.Role
			return sameGrant(was, g)
		})
		if k < 0 {
			k, out = len(out), append(out, nil)
		}
		out[k] = append(out[k], g)
	}
	if len(out) == 0 {
		out = [][]alerts.Grant{{{}}}
	}
	return out
}
