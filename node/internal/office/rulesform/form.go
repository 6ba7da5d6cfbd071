package rulesform

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"hivemesh/alerts"
	"hivemesh/node/api"
	plan "hivemesh/node/internal/county/rounds"
	"hivemesh/node/internal/formats/yamledit"
	"hivemesh/node/internal/office/ruleoffers"
	"hivemesh/node/textfile"
)

// MaxEdits limits the edits of one request: each reads the text again.
const MaxEdits = 200

// Read reads rules without checking them. Errors are alerts.Mistakes.
func Read(text string) (*alerts.Rules, error) {
	var r alerts.Rules
	if err := textfile.YAML([]byte(text), &r); err != nil {
		return nil, alerts.Mistakef("这不是能读懂的规则文件。请用“下载规则文件”得到的文件，或把下面的说明交给技术人员：\n%v", "%v", err)
	}
	return &r, nil
}

// Fill applies edits to a text of rules, and returns its form. inForce is the text that it is compared with. An edit that cannot
// be made is among the form's mistakes; errors are alerts.Mistakes about the whole text.
func (p Places) Fill(inForce, text string, edits []api.RuleEdit) (*api.RulesForm, error) {
	if len(edits) > MaxEdits {
		return nil, alerts.Mistakef("一次最多改 %d 处：请撤销最后一处，先保存，再接着改", "at most %d edits are taken at once: save, then go on", MaxEdits)
	}
	before, err := Read(inForce)
	if err != nil {
		return nil, err
	}
	after := before
	if text != inForce {
		if err := textfile.CheckWideCommas(text); err != nil {
			return nil, err
		}
		if after, err = Read(text); err != nil {
			return nil, err
		}
	}
	form := &api.RulesForm{Text: text, Version: after.Version, InForce: before.Version, Mistakes: []api.RuleMistake{}}
	if len(edits) > 0 {
		if after, err = p.edit(form, after, edits); err != nil {
			return nil, err
		}
	}
	rows := p.rowsOf(after)
	p.show(form, after, rows)
	form.Mistakes = append(form.Mistakes, namedTwice(rows, p.rowsOf(before))...)
	form.Mistakes = locate(append(form.Mistakes, refused(after, rows)...), rows)
	form.Differences = p.Differences(before, after)
	p.showOffers(form, p.County.List(before, inForce), after, edits)
	return form, nil
}

// edit changes the form's text, and returns the rules that it then has.
func (p Places) edit(form *api.RulesForm, base *alerts.Rules, edits []api.RuleEdit) (*alerts.Rules, error) {
	text, err := textfile.Decode([]byte(form.Text))
	if err != nil {
		return nil, err
	}
	e := editor{doc: yamledit.Open(strings.ReplaceAll(text, "\u00A0", " ")), base: base, names: p.names(base), edits: byID(edits, p.rowsOf(base))}
	for _, edit := range e.edits {
		if err := e.apply(edit); err != nil {
			form.Mistakes = append(form.Mistakes, api.RuleMistake{Section: edit.Section, Row: edit.Row, Field: edit.Field, What: alerts.TextOf(err)})
		}
	}
	e.mendRaises()
	e.dropEmptyController()
	e.dropEmptySignIn()
	var after *alerts.Rules
	if form.Text, err = e.doc.Text(); err == nil {
		after, err = Read(form.Text)
	}
	if err != nil {
		return nil, alerts.Mistakef("规则文件的写法特殊，表单无法安全地做这处修改，规则没有改动。请撤销这处修改，或下载规则文件交给技术人员修改",
			"the form cannot make this change safely in the way that the rules are written: change the YAML by hand")
	}
	form.Text = ruleoffers.Answer(form.Text, base, after, e.answered)
	return after, nil
}

func (p Places) show(form *api.RulesForm, r *alerts.Rules, rows []row) {
	names, crews := p.names(r), map[string]*plan.Crew{}
	form.Choices = map[string][]alerts.Coded{"grids": append([]alerts.Coded{}, p.Grids...)}
	for _, at := range rows {
		if at.section == signIn && r.SignIn == nil && !p.County.Reads(alerts.FormatRights) {
			continue
		}
		shown := api.RuleRow{Section: at.section, ID: at.id, Title: at.title, Notes: notes(r, at)}
		if role := alerts.Role(at.id); at.section == roles && r.IsDepartment(role) {
			shown.Notes = p.servedBy(role)
		}
		c, _ := at.value.(alerts.Category)
		noRoutes := len(c.Refers) == 0 && !p.County.Reads(alerts.FormatAffairs)
		round, isRound := at.value.(alerts.Round)
		if isRound {
			p.showWhoGoes(&shown, r, round, crews)
		}
		for _, f := range at.fields() {
			if isRound && p.hides(round, f) {
				continue
			}
			if f.hidden || f.group == refers && noRoutes {
				continue
			}
			out := api.RuleField{ID: f.id, Kind: string(f.kind), Group: f.group, Label: f.label, Value: f.of(at), Shown: f.shown(at, names), Excludes: f.excludes}
			if f.choices != "" {
				out.Choices = f.offer(form.Choices, r, at, f.among(names))
			}
			shown.Fields = append(shown.Fields, out)
		}
		form.Rows = append(form.Rows, shown)
	}
}

// hides reports whether a field of a round is empty, and cannot be given yet.
func (p Places) hides(round alerts.Round, f field) bool {
	if round.Township != "" || round.PerGrid {
		return false
	}
	return f.id == "per_grid" || f.id == "township" && !p.County.Reads(alerts.FormatGrids)
}

// offer adds the choices of a field to those of the form, and returns their key. What the field has already is always among
// them: otherwise it could not be taken out.
func (f field) offer(all map[string][]alerts.Coded, r *alerts.Rules, at row, names []alerts.Coded) string {
	key, may := f.offered(r, at)
	if all[key] == nil {
		all[key] = slices.DeleteFunc(append([]alerts.Coded{}, names...), func(c alerts.Coded) bool { return !may(c.ID) })
	}
	for _, id := range split(f.of(at)) {
		if _, there := nameIn(all[key], id); !there {
			own := strings.Join([]string{at.section, at.id, f.id}, ".")
			name, _ := nameIn(names, id)
			all[own], key = append(slices.Clip(all[key]), alerts.Coded{ID: id, Name: cmp.Or(name, unnamed)}), own
		}
	}
	return key
}

// notes say what a category has that the form cannot change.
func notes(r *alerts.Rules, at row) (out []alerts.Text) {
	c, _ := at.value.(alerts.Category)
	if c.Sealed {
		out = append(out, say("保密类别：群众一方不会得知。", "Sealed: the public side learns nothing of it."))
	}
	return append(out, raiseNotes(r, c)...)
}

// namedTwice refuses a new name that another row has: people choose by name.
func namedTwice(rows, before []row) (out []api.RuleMistake) {
	type key struct{ section, name string }
	had, taken := map[key]string{}, map[key]int{}
	for _, r := range before {
		had[key{r.section, r.id}] = r.title.Zh
	}
	for _, role := range shippedRoles {
		taken[key{roles, role.Name.Zh}]++
	}
	for _, r := range rows {
		taken[key{r.section, r.title.Zh}]++
	}
	for _, r := range rows {
		if (r.section == categories || r.section == roles) && taken[key{r.section, r.title.Zh}] > 1 && had[key{r.section, r.id}] != r.title.Zh {
			out = append(out, api.RuleMistake{Section: r.section, Row: r.id, Field: nameField.id, What: alerts.TextOf(errTaken(r.title.Zh))})
		}
	}
	return out
}

// refused returns what package alerts refuses, each at the row and field with which its error begins.
func refused(r *alerts.Rules, rows []row) (out []api.RuleMistake) {
	for _, at := range rows {
		for _, f := range fieldsOf[at.section] {
			if f.required && f.of(at) == "" {
				out = append(out, api.RuleMistake{Section: at.section, Row: at.id, Field: f.id, What: alerts.TextOf(errRequired)})
			}
		}
	}
	for _, err := range flatten(errors.Join(r.Check(), r.CheckPlausible())) {
		said := alerts.TextOf(err)
		path, _, _ := strings.Cut(said.En, " ")
		m := fieldAt(strings.TrimSuffix(path, ":")+".", rows)
		if m.What = said; said.Zh == said.En {
			m.What.Zh = "规则文件有错，请把这句话交给技术人员：" + said.En
		} else if _, m.What.Zh, _ = strings.Cut(said.Zh, "："); m.Field != "" {
			m.What.En = strings.TrimPrefix(said.En, path+" ")
		}
		out = append(out, m)
	}
	return out
}

func flatten(err error) (out []error) {
	list, ok := err.(interface{ Unwrap() []error })
	if _, single := err.(*alerts.Mistake); err != nil && (single || !ok) {
		return []error{err}
	} else if ok {
		for _, inner := range list.Unwrap() {
			out = append(out, flatten(inner)...)
		}
	}
	return out
}

// fieldAt returns the row and field of a path in the YAML that ends with a dot.
func fieldAt(path string, rows []row) (m api.RuleMistake) {
	for _, r := range rows {
		rest, found := strings.CutPrefix(path, r.section+"."+r.id+".")
		if r.section == controller || r.section == signIn {
			rest, found = strings.CutPrefix(path, r.section+".")
		}
		if !found {
			continue
		}
		m.Section, m.Row = r.section, r.id
		if c, is := r.value.(alerts.Category); is {
			rest = routePath(c, rest)
		}
		fields := r.fields()
		if k := slices.IndexFunc(fields, func(f field) bool { return rest != "" && strings.HasPrefix(f.id+".", rest) }); k >= 0 {
			m.Field = fields[k].id
		}
	}
	return m
}

// locate says in words where each mistake is, and keeps the first of each field: the others follow from it.
func locate(all []api.RuleMistake, rows []row) []api.RuleMistake {
	type key struct{ section, row, field, what string }
	out, seen, titles := []api.RuleMistake{}, map[key]bool{}, map[key]alerts.Text{}
	for _, r := range rows {
		titles[key{section: r.section, row: r.id}] = r.title
	}
	for _, m := range all {
		k := key{m.Section, m.Row, m.Field, ""}
		m.Where = cmp.Or(titles[key{section: m.Section, row: m.Row}], say("规则", "Rules"))
		if label, known := labelOf(m.Field, fieldsFor(m.Section, m.Row, rows)); known {
			m.Where = alerts.Textf("%s · %s", "%s · %s", m.Where, label)
		} else {
			k.what = m.What.Zh
		}
		if !seen[k] {
			out, seen[k] = append(out, m), true
		}
	}
	return out
}

// labelOf names a field, or else the innermost list that it is or was a part of.
func labelOf(id string, fields []field) (label alerts.Text, known bool) {
	for _, f := range fields {
		if f.id == id || f.kind == list && strings.HasPrefix(id, f.id+".") {
			label, known = f.label, true
		}
	}
	return label, known
}
