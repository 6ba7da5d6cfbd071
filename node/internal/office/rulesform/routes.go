package rulesform

import (
	"cmp"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"hivemesh/alerts"
	"hivemesh/node/internal/formats/yamledit"
)

// A row of refers has no id, but no two rows send the same incidents. So the form has two fields for everything that could be
// sent, such as "refers.about.lamp.to" and "refers.all.instructions": giving a department adds the row, emptying it removes it.

const (
	refers      = "refers"
	departments = "departments"
	routeTo     = "to"
	routeWords  = "instructions"
)

var (
	notRouted   = say("不自动转", "none")
	routeFields = []field{
		{id: routeTo, kind: one, group: refers, label: say("%s转给", "department for %s"), choices: departments, none: notRouted},
		{id: routeWords, kind: text, group: refers, label: say("%s给部门的话", "instructions for %s"), most: maxLine},
	}
)

// target is the incidents that a row sends: those with an answer, or all.
type target struct {
	question, answer string
	name             alerts.Text
}

func (t target) prefix() string {
	if t.question == "" {
		return refers + ".all."
	}
	return refers + "." + t.question + "." + t.answer + "."
}

func (t target) is(row alerts.Route) bool {
	return row.Question == t.question && row.Answer == t.answer
}

var everything = target{name: say("这一类的事", "the whole category")}

// targetsOf returns all that a category could send: what its rows name first, in their order.
func targetsOf(c alerts.Category) (out []target) {
	for _, q := range c.Asks {
		for _, choice := range q.Choices {
			out = append(out, target{q.ID, choice.ID, alerts.Textf("%s：%s", "%s: %s", q.Name, choice.Name)})
		}
	}
	out = append(out, everything)
	position := func(t target) uint { return uint(slices.IndexFunc(c.Refers, t.is)) } // without a row it comes last
	slices.SortStableFunc(out, func(a, b target) int { return cmp.Compare(position(a), position(b)) })
	return out
}

func (t target) fields(row alerts.Route) (out []field) {
	for _, f := range routeFields {
		name := alerts.Textf("“%s”", "“%s”", t.name)
		out = append(out, f.ofItem(holder{value: reflect.ValueOf(row), prefix: t.prefix(), label: name, said: name}))
	}
	return out
}

// routeFieldsOf returns the fields for what a category sends, and for what it could send.
func routeFieldsOf(c alerts.Category) (out []field) {
	for _, t := range targetsOf(c) {
		var row alerts.Route
		k := slices.IndexFunc(c.Refers, t.is)
		if k >= 0 {
			row = c.Refers[k]
		}
		forPost := slices.ContainsFunc(c.Asks, func(q alerts.Question) bool { return q.ID == t.question && slices.Contains(q.Post, t.answer) })
		for _, f := range t.fields(row) {
			f.hidden = k < 0 && (forPost || len(c.Rings) > 0 || c.PoliceOnly())
			out = append(out, f)
		}
	}
	return out
}

// routePath turns a path within a category, such as "refers.0.to.", into one that begins the id of a field.
func routePath(c alerts.Category, path string) string {
	rest, found := strings.CutPrefix(path, refers+".")
	position, key, _ := strings.Cut(rest, ".")
	if k, err := strconv.Atoi(position); found && err == nil && k < len(c.Refers) {
		return target{question: c.Refers[k].Question, answer: c.Refers[k].Answer}.prefix() + key
	}
	return path
}

// routes returns the rows of a category as they are after the edits so far.
func (e *editor) routes(category []any) (out []alerts.Route) {
	path := within(category, refers)
	for k := range e.list(path...) {
		row := append(slices.Clip(path), k)
		out = append(out, alerts.Route{To: alerts.Role(e.text(row, routeTo)), Question: e.text(row, "question"), Answer: e.text(row, "answer")})
	}
	return out
}

func (e *editor) targets(category []any) []target {
	var c alerts.Category
	path := within(category, asks.key)
	for k, q := range e.items(path) {
		c.Asks = append(c.Asks, alerts.Question{ID: q.ID, Choices: e.items(append(slices.Clip(path), k, asks.inner.key))})
	}
	return targetsOf(c)
}

// setRoute sets a field of a row of refers. The instructions may come before the department: a page sends the last edit of each
// field only.
func (e *editor) setRoute(category []any, id string, c change) error {
	for _, t := range e.targets(category) {
		f, known := fieldIn(routeFields, strings.TrimPrefix(id, t.prefix()))
		if !known {
			continue
		}
		value, err := f.parse(c.typed, f.among(e.names))
		k := slices.IndexFunc(e.routes(category), t.is)
		switch {
		case err != nil || value == nil && k < 0:
			return err
		case value == nil && f.id == routeTo:
			e.dropRoutes(category, t.is)
			return nil
		case k < 0:
			e.addRoute(category, t, yamledit.Pair{Key: f.id, Value: value})
			return nil
		}
		return e.set(append(within(category, refers), k), f, c)
	}
	if oneLine(c.typed) == "" {
		return nil
	}
	return errGone
}

// addRoute keeps a row for the whole category last: the first row that fits counts.
func (e *editor) addRoute(category []any, t target, first yamledit.Pair) {
	row, rows, path := yamledit.Pairs{first}, e.routes(category), within(category, refers)
	if t.question != "" {
		row = yamledit.Pairs{{Key: "question", Value: t.question}, {Key: "answer", Value: t.answer}, first}
	}
	e.doc.Set(row, append(slices.Clip(path), len(rows))...)
	if last := len(rows) - 1; last >= 0 && everything.is(rows[last]) {
		e.doc.Swap(last, path...)
	}
}

func (e *editor) dropRoutes(category []any, drops func(alerts.Route) bool) {
	path := within(category, refers)
	for k, row := range slices.Backward(e.routes(category)) {
		if drops(row) {
			e.doc.Remove(append(slices.Clip(path), k)...)
			e.dropIfEmpty(path)
		}
	}
}

// routeDifferences names the rows that are gone, new or changed.
func routeDifferences(before, after alerts.Category, had, has []alerts.Coded) (out []alerts.Text) {
	add := func(zh, en string, args ...any) { out = append(out, alerts.Textf(zh, en, args...)) }
	to := func(row alerts.Route, names []alerts.Coded) alerts.Text {
		return named([]string{string(row.To)}, names)[0]
	}
	var order []int
	for _, t := range targetsOf(before) {
		if k := slices.IndexFunc(before.Refers, t.is); k >= 0 && !slices.ContainsFunc(after.Refers, t.is) {
			add("“%s”不再自动转给%s", "“%s” no longer goes to %s by itself", t.name, to(before.Refers[k], had))
		}
	}
	for _, t := range targetsOf(after) {
		k, n := slices.IndexFunc(before.Refers, t.is), slices.IndexFunc(after.Refers, t.is)
		if n < 0 {
			continue
		}
		was, now := alerts.Route{}, after.Refers[n]
		if k < 0 {
			add("“%s”直接转给%s", "“%s” goes straight to %s", t.name, to(now, has))
		} else if was, order = before.Refers[k], append(order, k); was.To != now.To {
			add("“%s”原来转给%s，改为转给%s", "“%s” went to %s, and now goes to %s", t.name, to(was, had), to(now, has))
		}
		if was.Instructions != now.Instructions {
			add("“%s”给部门的话：%s", "instructions for “%s”: %s", t.name, cmp.Or(say(now.Instructions, now.Instructions), say("（空）", "(empty)")))
		}
	}
	if !slices.IsSorted(order) {
		add("自动转给部门的先后顺序有改动", "the order of what goes to departments changed")
	}
	return out
}
