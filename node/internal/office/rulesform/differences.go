package rulesform

import (
	"cmp"
	"reflect"
	"slices"
	"strings"

	"hivemesh/alerts"
)

// Differences says, line by line, how after differs from before. The version does not count. Parts that the form does not cover
// are named without their values.
func Differences(before, after *alerts.Rules) []alerts.Text {
	return Places{}.Differences(before, after)
}

// Differences is the function of that name, and names the places of rounds too.
func (p Places) Differences(before, after *alerts.Rules) []alerts.Text {
	out := []alerts.Text{}
	type key struct{ section, id string }
	was, had, has := map[key]row{}, p.names(before), p.names(after)
	old := p.rowsOf(before)
	for _, r := range old {
		was[key{r.section, r.id}] = r
	}
	for _, r := range p.rowsOf(after) {
		if earlier, there := was[key{r.section, r.id}]; there {
			out = append(out, rowDifferences(earlier, r, had, has)...)
		} else {
			out = append(out, added(r, has))
		}
		delete(was, key{r.section, r.id})
	}
	for _, r := range old {
		if _, gone := was[key{r.section, r.id}]; gone {
			out = append(out, alerts.Textf("删除%s：%s", "removed the %s %s", rowKinds[r.section], r.title))
		}
	}
	out = append(out, raiseDifferences(before, after)...)
	return append(out, otherDifferences(before, after)...)
}

var rowKinds = map[string]alerts.Text{categories: say("类别", "category"), rounds: say("定期任务", "round"), roles: say("部门或角色", "role")}

func added(r row, names map[string][]alerts.Coded) alerts.Text {
	line := alerts.Textf("新增%s：%s", "added the %s %s", rowKinds[r.section], r.title)
	for _, f := range r.fields() {
		value, ofItem := f.shown(r, names), strings.HasPrefix(f.id, f.group+".") && f.value.IsValid()
		if f.of(r) != "" && !ofItem && value != unnamed && f.group != "english" && !slices.Contains([]string{nameField.id, "category", "grid"}, f.id) {
			line = alerts.Textf("%s；%s %s", "%s; %s: %s", line, f.label, value)
		}
	}
	if c, is := r.value.(alerts.Category); is {
		for _, more := range slices.Concat(villageDifference(alerts.Category{}, c, nil, names["turns"]), routeDifferences(alerts.Category{}, c, nil, names[departments])) {
			line = alerts.Textf("%s；%s", "%s; %s", line, more)
		}
	}
	return line
}

// villageDifference names who is asked in the village, if that has changed.
func villageDifference(a, b alerts.Category, had, has []alerts.Coded) []alerts.Text {
	turns := func(c alerts.Category, names []alerts.Coded) (out alerts.Text) {
		for k, tier := range c.Village {
			var ids []string
			for _, role := range tier.Tell {
				ids = append(ids, string(role))
			}
			if told := joined(named(ids, names)); k == 0 {
				out = told
			} else {
				out = alerts.Textf("%s，再找%s", "%s, then %s", out, told)
			}
		}
		return out
	}
	switch {
	case slices.EqualFunc(a.Village, b.Village, func(x, y alerts.VillageTier) bool { return slices.Equal(x.Tell, y.Tell) }):
		if !same(a.Village, b.Village) {
			return []alerts.Text{say("村里逐级通知的等候时间有改动", "the times of the village's turns changed")}
		}
		return nil
	case len(b.Village) == 0:
		return []alerts.Text{alerts.Textf("村里不再先办（原来先找%s）", "the village no longer settles it first (it was for %s)", turns(a, had))}
	}
	return []alerts.Text{alerts.Textf("村里先找%s", "in the village it goes to %s", turns(b, has))}
}

func rowDifferences(before, after row, had, has map[string][]alerts.Coded) (out []alerts.Text) {
	if reflect.DeepEqual(before.value, after.value) {
		return nil
	}
	old, now := before.fields(), after.fields()
	for _, f := range now {
		was, there := fieldIn(old, f.id)
		if f.group == refers || !there && f.kind == text { // routes are compared below, and the list names a new item
			continue
		} else if !there {
			was = f
			was.value, was.own = reflect.Zero(f.value.Type()), nil
		}
		a, b := was.sideOf(before, had), f.sideOf(after, has)
		if a.value == b.value {
			continue
		}
		if k := slices.IndexFunc(now, func(zh field) bool { return englishOf(zh.id) == f.id }); k < 0 || now[k].of(after) != b.value {
			out = append(out, fieldDifferences(a, b)...)
		} else if zh, _ := fieldIn(old, now[k].id); zh.of(before) != a.value && a.value != "" {
			out = append(out, alerts.Textf("%s不再保留，英文屏幕改为显示中文", "%s is dropped: English screens show the Chinese", cmp.Or(f.said, f.label)))
		}
	}
	if a, ok := before.value.(alerts.Category); ok {
		b := after.value.(alerts.Category)
		out = slices.Concat(out, routeDifferences(a, b, had[departments], has[departments]), villageDifference(a, b, had["turns"], has["turns"]), uncoveredDifferences(a, b))
	}
	for k := range out {
		out[k] = alerts.Textf("%s：%s", "%s: %s", before.title, out[k])
	}
	return out
}

// side is a field in one version of the rules.
type side struct {
	field
	row   row
	value string
	shown alerts.Text
	names []alerts.Coded
}

func (f field) sideOf(r row, names map[string][]alerts.Coded) side {
	return side{f, r, f.of(r), f.shown(r, names), f.among(names)}
}

func fieldDifferences(a, b side) (out []alerts.Text) {
	add := func(zh, en string, args ...any) { out = append(out, alerts.Textf(zh, en, args...)) }
	label, from, to := cmp.Or(b.said, b.label), split(a.value), split(b.value)
	switch {
	case b.kind == rings && len(from) == len(to):
		for k, metres := range b.row.value.(alerts.Category).Rings {
			_, was := ringIn(a.row.value.(alerts.Category).Rings[k])
			if _, now := ringIn(metres); was != now {
				add("%s %s → %s", "%s %s → %s", ringName(k), was, now)
			}
		}
	case b.id == "wakes":
		if more := without(to, from); len(more) > 0 {
			add("增加叫醒 %s", "also wakes %s", joined(named(more, b.names)))
		}
		if fewer := without(from, to); len(fewer) > 0 {
			add("不再叫醒 %s", "no longer wakes %s", joined(named(fewer, a.names)))
		}
	case b.kind == list:
		for _, name := range named(without(from, to), a.names) {
			add("删除%s“%s”", "removed the %s: “%s”", label, name)
		}
		for _, name := range named(without(to, from), b.names) {
			add("新增%s“%s”", "added the %s: “%s”", label, name)
		}
		if appended := append(without(from, without(from, to)), without(to, from)...); !slices.Equal(appended, to) {
			add("%s的顺序改为 %s", "%s: the order is now %s", label, b.shown)
		}
	case b.said.Zh != "" && strings.HasSuffix(b.id, nameField.id):
		add("%s改写为%s", "%s is reworded as %s", a.said, b.shown)
	case a.shown == b.shown || a.shown == unnamed || b.shown == unnamed:
		add("%s有改动", "%s changed", label)
	default:
		add("%s %s → %s", "%s %s → %s", label, a.shown, b.shown)
	}
	return out
}

// uncoveredDifferences names what has changed of a category outside the form.
func uncoveredDifferences(a, b alerts.Category) (out []alerts.Text) {
	if a.Sealed != b.Sealed {
		out = append(out, map[bool]alerts.Text{true: say("改为保密", "is sealed now"), false: say("不再保密", "is no longer sealed")}[b.Sealed])
	}
	changed := !same(uncovered(a), uncovered(b))
	for _, q := range b.Asks {
		changed = changed || slices.ContainsFunc(a.Asks, func(was alerts.Question) bool { return was.ID == q.ID && was.Chooses != q.Chooses })
	}
	for _, s := range b.Steps {
		changed = changed || slices.ContainsFunc(a.Steps, func(was alerts.StepRow) bool { return was.ID == s.ID && (!same(was.By, s.By) || was.Dated != s.Dated) })
	}
	if changed {
		out = append(out, say("表单之外的设置有改动（由谁办理、村里先办等）", "settings outside the form changed (who handles it, the village's turn or others)"))
	}
	return out
}

func without(list, others []string) []string {
	return slices.DeleteFunc(slices.Clone(list), func(id string) bool { return slices.Contains(others, id) })
}

// uncovered returns a category without its seal, its lists and the fields of the form.
func uncovered(c alerts.Category) alerts.Category {
	c.Sealed, c.Asks, c.Steps, c.Codes, c.Refers, c.Raises, c.Village = false, nil, nil, nil, nil, nil, nil
	for _, f := range fieldsOf[categories] {
		f.in(reflect.ValueOf(&c).Elem()).SetZero()
	}
	return c
}

// same takes an empty table for a missing one.
func same(a, b any) bool {
	x, y := reflect.ValueOf(a), reflect.ValueOf(b)
	if k := x.Kind(); (k == reflect.Map || k == reflect.Slice) && x.Len()+y.Len() == 0 {
		return true
	}
	return reflect.DeepEqual(a, b)
}

func otherDifferences(a, b *alerts.Rules) []alerts.Text {
	out, explained := movesDifference(a, b)
	for _, part := range []struct {
		name alerts.Text
		same bool
	}{
		{say("操作权限", "who may do what"), explained},
		{say("技能", "skills"), same(a.Skills, b.Skills)},
		{say("容易混淆的类别", "categories that are alike"), same(a.Alike, b.Alike)},
		{say("回访次数", "follow-up calls"), a.Calls == b.Calls},
		{say("统计项目", "tallies"), same(a.Tallies, b.Tallies)},
		{say("寻人时的速度和提前量", "speeds of a search"), same(a.Speeds, b.Speeds) && a.Ahead == b.Ahead},
		{say("文字保存在哪些站点", "which stations hold texts"), same(a.Texts, b.Texts)},
		{say("平安公示", "the public board"), (a.Board != nil && *a.Board) == (b.Board != nil && *b.Board)},
	} {
		if !part.same {
			out = append(out, alerts.Textf("%s：有改动", "%s: changed", part.name))
		}
	}
	return out
}
