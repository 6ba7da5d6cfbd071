package rulesform

import (
	"cmp"
	"slices"
	"strings"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/formats/yamledit"
)

// editor applies edits to a text.
type editor struct {
	doc   *yamledit.Doc
	base  *alerts.Rules // before the edits
	names map[string][]alerts.Coded
	edits []api.RuleEdit // all of them, with their fields by id

	answered []string // the offers that were taken or declined
}

// change is a value that somebody gives a field.
type change struct {
	typed      string
	translated bool // another edit gives the English for it
}

var errGone = alerts.Mistakef("要修改的这一项已不存在，可能已被别人删除", "what was to be changed is not there; somebody may have removed it")

func errNoField(id string) error {
	return alerts.Mistakef("表单里没有“%s”这一项", "the form has no field %q", id)
}

func errTaken(name string) error {
	return alerts.Mistakef("已经有“%s”了，请换一个名称", "the name %q is taken: choose another", name)
}

// formerLabels turns the labels that scripts for earlier releases use into today's.
var formerLabels = strings.NewReplacer("告警范围", "报警范围", "派遣时限", "派警时限")

// byID returns the edits with ids in the place of labels. A label such as 问题2 means the item that had this position before
// all of them; in a copy, it means nothing until that is saved.
func byID(edits []api.RuleEdit, rows []row) []api.RuleEdit {
	edits = slices.Clone(edits)
	for k, edit := range edits {
		edit.Field = formerLabels.Replace(edit.Field)
		fields := fieldsFor(edit.Section, edit.Row, rows)
		for _, f := range fields {
			if short, _, _ := strings.Cut(f.label.Zh, "（年"); f.label.Zh == edit.Field || short == edit.Field {
				edits[k].Field = f.id
			} else if verb := listVerbs[strings.TrimSuffix(edit.Field, f.label.Zh)]; f.kind == list && verb != "" && strings.HasSuffix(edit.Field, f.label.Zh) {
				edits[k].Field = f.id + "." + verb
			}
		}
	}
	return edits
}

// fieldsFor returns the fields of a row, or those of an empty one if it is not there.
func fieldsFor(section, id string, rows []row) []field {
	if k := slices.IndexFunc(rows, func(r row) bool { return r.section == section && r.id == id }); k >= 0 {
		return rows[k].fields()
	} else if section == categories {
		return row{section: section, value: alerts.Category{}}.fields()
	}
	return fieldsOf[section]
}

func (e *editor) apply(edit api.RuleEdit) error {
	_, growing := rowKinds[edit.Section]
	path, there := e.path(edit.Section, edit.Row)
	switch {
	case edit.Section == offers || edit.Do == "take" || edit.Do == "decline":
		return e.answerOffer(edit)
	case edit.Do == "set" && there:
		return e.setInRow(path, edit)
	case edit.Do == "set":
		return errGone
	case !growing:
		return alerts.Mistakef("这一部分只能修改，不能新增或删除", "nothing can be added to this section, or removed from it")
	case edit.Do == "remove":
		if there {
			return e.remove(path, edit)
		}
		return nil
	case there || !alerts.Role(edit.Row).WellFormed() || edit.Section == roles && alerts.Role(edit.Row).Valid():
		return alerts.Mistakef("编号“%.40s”已经有了，或不能用", "the id %q is taken, or is not written in small letters, digits and _", edit.Row)
	}
	return e.add(path, edit)
}

// path returns where a row stands in the YAML, or would be added, and whether it is there.
func (e *editor) path(section, id string) ([]any, bool) {
	switch section {
	case retention:
		return nil, true
	case controller, signIn:
		return []any{section}, true
	case clocks:
		_, known := nameIn(grades, id)
		return []any{clocks, id}, known
	case rounds:
		all := e.list(rounds)
		for k := range all {
			if e.doc.Value(rounds, k, "id") == id {
				return []any{rounds, k}, true
			}
		}
		return []any{rounds, len(all)}, false
	}
	return []any{section, id}, e.doc.Value(section, id) != nil
}

func (e *editor) list(path ...any) []any {
	items, _ := e.doc.Value(path...).([]any)
	return slices.Clone(items)
}

func within(row []any, id string) []any {
	path := slices.Clone(row)
	for key := range strings.SplitSeq(id, ".") {
		path = append(path, key)
	}
	return path
}

func (e *editor) setInRow(row []any, edit api.RuleEdit) error {
	c := change{edit.Value, slices.ContainsFunc(e.edits, func(other api.RuleEdit) bool {
		return other.Section == edit.Section && other.Row == edit.Row && other.Field == englishOf(edit.Field) && other.Do == "set"
	})}
	if f, known := fieldIn(fieldsOf[edit.Section], edit.Field); known {
		return e.set(row, f, c)
	}
	key, rest, _ := strings.Cut(edit.Field, ".")
	if key == refers && edit.Section == categories {
		return e.setRoute(row, edit.Field, c)
	}
	for _, l := range categoryLists {
		if l.key == key && edit.Section == categories {
			return e.setInList(listAt{l, row, within(row, key)}, rest, c)
		}
	}
	return errNoField(edit.Field)
}

func (e *editor) set(row []any, f field, c change) error {
	value, err := f.parse(c.typed, f.among(e.names))
	if err != nil {
		return err
	}
	path := within(row, f.id)
	if english := englishOf(f.id); english != "" && !c.translated && e.doc.Value(path...) != value {
		e.untranslate(within(row, english), value, f.id == nameField.id)
	}
	if value == nil {
		e.doc.Remove(path...)
		return nil
	}
	if f.excludes != "" {
		e.doc.Remove(within(row, f.excludes)...)
	}
	if chosen, ok := value.([]any); ok && f.kind == several {
		value = inOrderOf(e.list(path...), chosen)
	}
	e.doc.Set(value, path...)
	return nil
}

// untranslate puts new Chinese words in the place of the English for the old ones. The clerk cannot translate, and an English
// screen must not go on saying what the county has withdrawn.
func (e *editor) untranslate(english []any, chinese any, required bool) {
	if chinese == nil {
		e.doc.Remove(english...)
	} else if required || e.doc.Value(english[:len(english)-1]...) != nil {
		e.doc.Set(chinese, english...)
	}
}

func untranslated(name any) yamledit.Pairs {
	return yamledit.Pairs{{Key: "zh", Value: name}, {Key: "en", Value: name}}
}

// inOrderOf returns the chosen items, those that were there before first and in their old order.
func inOrderOf(before, chosen []any) []any {
	kept := slices.DeleteFunc(before, func(item any) bool { return !slices.Contains(chosen, item) })
	return append(kept, slices.DeleteFunc(chosen, func(item any) bool { return slices.Contains(kept, item) })...)
}

func (e *editor) add(path []any, edit api.RuleEdit) error {
	if edit.Section == rounds {
		e.doc.Set(yamledit.Pairs{{Key: "id", Value: edit.Row}, {Key: "category", Value: e.usualTask()}, {Key: "every", Value: 7}, {Key: "at", Value: "8h"}}, path...)
		return nil
	}
	typed, err := nameField.parse(edit.Value, nil)
	if err != nil {
		return err
	}
	name := untranslated(typed)
	if edit.Section == roles {
		e.doc.Set(yamledit.Pairs{{Key: "name", Value: name}, {Key: "as", Value: string(alerts.DepartmentDesk)}}, path...)
		return nil
	}
	if e.doc.Value(categories, edit.From) == nil {
		return alerts.Mistakef("要复制的类别“%.40s”已不存在", "there is no category %q to copy", edit.From)
	}
	e.doc.Copy(edit.From, edit.Row, categories)
	e.doc.Set(name, within(path, "name")...)
	e.doc.Remove(within(path, "order")...) // the copy takes no other's place on a kiosk
	e.doc.Remove(within(path, refers)...)
	e.neutralCard(path, typed)
	e.neutralQuestions(path)
	e.neutralNeeds(path)
	return nil
}

// usualTask is the category of a new round.
func (e *editor) usualTask() string {
	for _, id := range append([]string{"inspection"}, categoryIDs(e.base)...) {
		if c, known := e.base.Categories[id]; known && len(c.Rings) == 0 {
			return id
		}
	}
	return ""
}

// remove takes a category or role out of the lists that the form does not show, too.
func (e *editor) remove(path []any, edit api.RuleEdit) error {
	if edit.Section == roles {
		if err := e.forgetRole(edit.Row); err != nil {
			return err
		}
	}
	e.doc.Remove(path...)
	if edit.Section != categories {
		return nil
	}
	drop := func(whole []any, list ...any) {
		if items := e.list(list...); len(items) == 1 && items[0] == edit.Row {
			e.doc.Remove(whole...) // a tally without categories would count all of them
		} else if k := slices.Index(items, any(edit.Row)); k >= 0 {
			e.doc.Remove(append(list, k)...)
		}
	}
	for k := range slices.Backward(e.list("alike")) {
		drop([]any{"alike", k}, "alike", k)
	}
	for k := range slices.Backward(e.list("tallies")) {
		drop([]any{"tallies", k}, "tallies", k, categories)
	}
	return nil
}

// dropEmptyController removes a controller of whom nothing is left: an empty one is not valid.
func (e *editor) dropEmptyController() {
	if cmp.Or(e.doc.Value(controller, "name", "zh"), e.doc.Value(controller, "contact")) == nil {
		e.doc.Remove(controller)
	}
}

// dropEmptySignIn removes the key when all its rules are off: older programs refuse it even then.
func (e *editor) dropEmptySignIn() {
	if rules, _ := e.doc.Value(signIn).(map[string]any); len(rules) == 0 {
		e.doc.Remove(signIn)
	}
}
