package rulesform

import (
	"reflect"
	"slices"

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
	return append(out, otherDifferences(before, after)...)
}

var rowKinds = map[string]alerts.Text{categories: say("类别", "category"), rounds: say("定期任务", "round"), roles: say("部门或角色", "role")}

func added(r row, names map[string][]alerts.Coded) alerts.Text {
	line := alerts.Textf("新增%s：%s", "added the %s %s", rowKinds[r.section], r.title)
	for _, f := range fieldsOf[r.section] {
		value := f.shown(r, names)
		if f.of(r) != "" && value != unnamed && f.group != "english" && !slices.Contains([]string{nameField.id, "category", "grid"}, f.id) {
			line = alerts.Textf("%s；%s %s", "%s; %s: %s", line, f.label, value)
		}
	}
	return line
}

func rowDifferences(before, after row, had, has map[string][]alerts.Coded) (out []alerts.Text) {
	add := func(zh, en string, args ...any) {
		out = append(out, alerts.Textf("%s：%s", "%s: %s", before.title, alerts.Textf(zh, en, args...)))
	}
	for _, f := range fieldsOf[after.section] {
		from, to := f.shown(before, had), f.shown(after, has)
		switch a, b := f.of(before), f.of(after); {
		case a == b:
		case f.kind == rings && len(split(a)) == len(split(b)):
			for k, metres := range after.value.(alerts.Category).Rings {
				_, from = ringIn(before.value.(alerts.Category).Rings[k])
				if _, to = ringIn(metres); from != to {
					add("%s %s → %s", "%s %s → %s", ringName(k), from, to)
				}
			}
		case f.id == "wakes":
			if more := without(split(b), split(a)); len(more) > 0 {
				add("增加叫醒 %s", "also wakes %s", joined(named(more, has[f.choices])))
			}
			if fewer := without(split(a), split(b)); len(fewer) > 0 {
				add("不再叫醒 %s", "no longer wakes %s", joined(named(fewer, had[f.choices])))
			}
		case from == to || from == unnamed || to == unnamed:
			add("%s有改动", "%s changed", f.label)
		default:
			add("%s %s → %s", "%s %s → %s", f.label, from, to)
		}
	}
	if a, ok := uncovered(before).(alerts.Category); ok {
		b := uncovered(after).(alerts.Category)
		if a.Sealed != b.Sealed {
			add("%s", "%s", map[bool]alerts.Text{true: say("改为保密", "is sealed now"), false: say("不再保密", "is no longer sealed")}[b.Sealed])
		}
		if a.Sealed = b.Sealed; !same(a, b) {
			add("表单之外的设置有改动（问题、办理步骤、办结结果等）", "settings outside the form changed (questions, steps, outcomes or others)")
		}
	}
	return out
}

func without(list, others []string) []string {
	return slices.DeleteFunc(slices.Clone(list), func(id string) bool { return slices.Contains(others, id) })
}

// uncovered returns a row's value without the fields of the form.
func uncovered(r row) any {
	v := reflect.New(reflect.TypeOf(r.value)).Elem()
	v.Set(reflect.ValueOf(r.value))
	for _, f := range fieldsOf[r.section] {
		f.in(v).SetZero()
	}
	return v.Interface()
}

// same takes an empty table for a missing one.
func same(a, b any) bool {
	x, y := reflect.ValueOf(a), reflect.ValueOf(b)
	if k := x.Kind(); (k == reflect.Map || k == reflect.Slice) && x.Len()+y.Len() == 0 {
		return true
	}
	return reflect.DeepEqual(a, b)
}

func otherDifferences(a, b *alerts.Rules) (out []alerts.Text) {
	for _, part := range []struct {
		name alerts.Text
		same bool
	}{
		{say("操作权限", "who may do what"), same(a.Moves, b.Moves)},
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
