package rulesform

import (
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"

	"hivemesh/alerts"
	"hivemesh/node/internal/formats/yamledit"
)

// listVerbs are what can be done with a list, by the word before its label: setting "asks.add" or 新增问题 adds a question.
var listVerbs = map[string]string{"新增": "add", "删除": "remove", "上移": "up"}

// listAt is a list in the YAML.
type listAt struct {
	itemList
	category, path []any
}

func (l listAt) item(k int, keys ...any) []any { return slices.Concat(l.path, []any{k}, keys) }

func (l listAt) holder() []any { return l.path[:len(l.path)-1] }

// items returns the ids and names of a list as it is after the edits so far.
func (e *editor) items(path []any) (out []alerts.Coded) {
	for k := range e.list(path...) {
		item := append(slices.Clip(path), k)
		out = append(out, coded(e.text(item, "id"), e.text(item, nameField.id), e.text(item, englishField.id)))
	}
	return out
}

func (e *editor) text(row []any, id string) string {
	s, _ := e.doc.Value(within(row, id)...).(string)
	return s
}

// setInList sets a field of a list, or of an item. rest is what follows the list's key in the field's id.
func (e *editor) setInList(l listAt, rest string, c change) error {
	items := e.items(l.path)
	switch typed := oneLine(c.typed); {
	case rest == "" && typed == strings.Join(idsOf(items), ","):
		return nil
	case rest == "":
		return alerts.Mistakef("请逐条修改：在这一项的名称前加上“新增”“删除”或“上移”", "change the items one by one: put .add, .remove or .up after the field")
	case rest == "add":
		return e.addItem(l, items, typed)
	case rest == "remove" || rest == "up":
		k := indexIn(items, typed)
		if k < 0 {
			return errGone
		} else if rest == "up" {
			return e.moveUp(l, items, k)
		}
		e.removeItem(l, items[k].ID, k)
		return nil
	}
	k := slices.IndexFunc(items, func(item alerts.Coded) bool { return strings.HasPrefix(rest, item.ID+".") })
	if k < 0 {
		return errGone
	}
	return e.setInItem(l, items, k, strings.TrimPrefix(rest, items[k].ID+"."), c)
}

func (e *editor) setInItem(l listAt, items []alerts.Coded, k int, id string, c change) error {
	var inner []alerts.Coded
	if l.inner != nil {
		if key, rest, _ := strings.Cut(id, "."); key == l.inner.key {
			return e.setInList(listAt{*l.inner, l.category, l.item(k, key)}, rest, c)
		}
		inner = e.items(l.item(k, l.inner.key))
	}
	f, known := fieldIn(slices.Concat(itemNames, l.fields), id)
	if !known {
		return errNoField(id)
	}
	if name := oneLine(c.typed); id == nameField.id && name != items[k].Name.Zh && hasName(items, name) {
		return errTaken(name)
	}
	var chosen []string
	for _, item := range e.list(l.item(k, id)...) {
		chosen = append(chosen, fmt.Sprint(item))
	}
	f.own = f.ownChoices(e.steps(l.category), k, inner, append(chosen, split(c.typed)...))
	err := e.set(l.item(k), f, c)
	if id == "after" && e.doc.Value(l.item(k, id)...) == nil {
		e.doc.Remove(l.item(k, "within")...)
	}
	return err
}

// steps returns a category's steps with their names and results.
func (e *editor) steps(category []any) (out []alerts.StepRow) {
	path := within(category, steps.key)
	for k, step := range e.items(path) {
		out = append(out, alerts.StepRow{ID: step.ID, Name: step.Name, Results: e.items(append(slices.Clip(path), k, steps.inner.key))})
	}
	return out
}

func hasName(items []alerts.Coded, zh string) bool {
	return slices.ContainsFunc(items, func(c alerts.Coded) bool { return c.Name.Zh == zh })
}

// addItem derives the id from the name, so that later edits find the item whenever the edits are applied again, and two admins
// who add the same get one item. A position would give a new item the id that incidents have stored for a removed one.
func (e *editor) addItem(l listAt, items []alerts.Coded, name string) error {
	if _, err := itemNames[0].parse(name, nil); err != nil || hasName(items, name) {
		return err
	}
	if len(items) >= maxItems {
		return alerts.Mistakef("最多 %d 条", "at most %d are taken", maxItems)
	}
	id := fmt.Sprintf("own_%.4x", sha256.Sum256([]byte(name)))
	for slices.Contains(idsOf(items), id) { // it was reworded since
		id += "_"
	}
	e.doc.Set(yamledit.Pairs{{Key: "id", Value: id}, {Key: "name", Value: untranslated(name)}}, l.item(len(items))...)
	// Where some answers keep a report from the village, so does a new one, until the clerk decides otherwise.
	if post := within(l.holder(), "post"); l.key == asks.inner.key && len(e.list(post...)) > 0 {
		e.doc.Set(append(e.list(post...), id), post...)
	}
	return nil
}

func (e *editor) moveUp(l listAt, items []alerts.Coded, k int) error {
	if k == 0 {
		return nil
	}
	if e.text(l.item(k), "after") == items[k-1].ID {
		return alerts.Mistakef("“%[1]s”的前一步是“%[2]s”，不能排在它前面。请先改“前一步”", "“%[1]s” comes after “%[2]s”: first change its step before", items[k].Name, items[k-1].Name)
	}
	e.doc.Swap(k-1, l.path...)
	return nil
}

// removeItem removes what refers to the item, too. The differences name each of these.
func (e *editor) removeItem(l listAt, id string, k int) {
	holder := l.holder()
	switch l.key {
	case asks.key:
		e.dropRoutes(l.category, func(row alerts.Route) bool { return row.Question == id })
	case asks.inner.key:
		e.dropRoutes(l.category, func(row alerts.Route) bool { return row.Question == e.text(holder, "id") && row.Answer == id })
		e.rewrite(within(holder, "post"), func(choice string) string { return unless(choice == id, choice) })
	case steps.inner.key:
		e.rewrite(within(holder, "passes"), func(result string) string { return unless(result == id, result) })
		step := e.text(holder, "id")
		e.rewriteNeeds(l.category, func(need string) string {
			results, found := strings.CutPrefix(need, step+"=")
			if left := without(strings.Split(results, "|"), []string{id}); found {
				return unless(len(left) == 0, step+"="+strings.Join(left, "|"))
			}
			return need
		})
	case steps.key:
		e.rewriteNeeds(l.category, func(need string) string { return unless(strings.HasPrefix(need+"=", id+"="), need) })
		for n := range e.list(l.path...) {
			if e.text(l.item(n), "after") == id {
				e.doc.Remove(l.item(n, "after")...)
				e.doc.Remove(l.item(n, "within")...)
			}
		}
	}
	e.doc.Remove(l.item(k)...)
	e.dropIfEmpty(l.path)
}

func unless(gone bool, s string) string {
	if gone {
		return ""
	}
	return s
}

func (e *editor) rewriteNeeds(category []any, to func(string) string) {
	outcomes := within(category, codes.key)
	for k := range e.list(outcomes...) {
		e.rewrite(append(slices.Clip(outcomes), k, "needs"), to)
	}
}

// rewrite replaces each word of a list, and removes those for which to returns nothing.
func (e *editor) rewrite(path []any, to func(string) string) {
	var left []any
	for _, item := range e.list(path...) {
		if s := to(fmt.Sprint(item)); s != "" {
			left = append(left, s)
		}
	}
	if len(left) == 0 {
		e.doc.Remove(path...)
	} else {
		e.doc.Set(left, path...)
	}
}
