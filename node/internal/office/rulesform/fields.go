// Package rulesform shows the rules as a form in a clerk's words, applies edits of that form to the YAML, says how two versions
// differ, and counts who would hear an alarm under either. It keeps no state, and saves nothing.
//
// The rule not to break: what is valid is decided by package alerts. The form only says it at the field that is wrong.
package rulesform

import (
	"cmp"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"hivemesh/alerts"
	plan "hivemesh/node/internal/county/rounds"
	"hivemesh/node/internal/office/ruleoffers"
)

// The sections of the form. The first four are keys of the YAML too.
const (
	categories = "categories"
	clocks     = "clocks"
	rounds     = "rounds"
	roles      = "roles"
	controller = "controller"
	retention  = "retention"
	signIn     = "sign_in"
)

// field is one value that the form can change.
type field struct {
	id       string // its keys within the row, with dots
	kind     kind
	group    string
	label    alerts.Text
	most     int // characters of a text, or the greatest number
	required bool
	none     alerts.Text // what it means if it is left empty
	choices  string
	excludes string

	// Of a list and its items.
	said   alerts.Text    // the label with names in the place of positions
	value  reflect.Value  // in the rules that the field was made from
	own    []alerts.Coded // its choices, or the items of a list
	hidden bool           // it is empty, and could not be given a value
}

// Lengths that package alerts takes, in characters.
const (
	maxName  = 40 // the form's own: a name stands on a button
	maxLine  = 200
	maxWords = 2000
)

func say(zh, en string) alerts.Text { return alerts.Text{Zh: zh, En: en} }

var (
	nameField    = field{id: "name.zh", kind: text, label: say("名称", "Name"), most: maxName, required: true}
	englishField = field{id: "name.en", kind: text, group: "english", label: say("英文名称", "English name"), most: maxLine / 2, required: true}
)

// fieldsOf has the fields that all rows of a section have, in the order of the form.
var fieldsOf = map[string][]field{
	categories: slices.Concat([]field{
		nameField,
		{id: "grade", kind: one, label: say("级别", "Grade"), choices: "grades", required: true},
		{id: "wanted", kind: number, label: say("需要人数", "Responders wanted"), most: 1000, none: say("0", "0")},
		{id: "order", kind: number, label: say("按钮排序", "Position of its button"), most: 1000, none: say("排在最后", "last")},
		{id: "keep", kind: number, label: say("保存年限（年）", "Years kept"), most: 100, none: say("同全县", "as for all")},
		{id: "rings", kind: rings, group: "alarm", label: say("报警范围", "Rings"), none: say("不报警", "no alarm")},
		{id: "wakes", kind: several, group: "alarm", label: say("叫醒谁", "Who is woken"), choices: "woken"},
		{id: "chase", kind: one, group: "alarm", label: say("是否寻人", "Search for a person"), choices: "travel", none: travel[0].Name},
		{id: "nearby", kind: several, group: "alarm", label: say("显示附近的", "Shown nearby"), choices: "nearby"},
		{id: "card.what", kind: text, group: "card", label: say("发生了什么", "What happened"), most: maxLine},
		{id: "card.do", kind: text, group: "card", label: say("要做什么", "What to do"), most: maxLine},
		{id: "card.dont", kind: text, group: "card", label: say("不要做什么", "What not to do"), most: maxLine},
	}, clockFields("clocks.", "clocks", say("按级别", "as its grade")), []field{
		englishField,
		{id: "card_en.what", kind: text, group: "english", label: say("发生了什么（英文）", "What happened, in English"), most: maxLine},
		{id: "card_en.do", kind: text, group: "english", label: say("要做什么（英文）", "What to do, in English"), most: maxLine},
		{id: "card_en.dont", kind: text, group: "english", label: say("不要做什么（英文）", "What not to do, in English"), most: maxLine},
	}),
	clocks: clockFields("", "", say("不限", "no limit")),
	rounds: {
		{id: "category", kind: one, label: say("任务类别", "Category"), choices: "tasks", required: true},
		{id: "grid", kind: one, label: say("地点", "Place"), choices: "grids", excludes: "township"},
		{id: "township", kind: one, label: say("或整个乡镇的每个村", "Or each village of a township"), choices: "townships", excludes: "grid"},
		{id: "per_grid", kind: flag, label: say("每个网格单独一件", "One for each grid"), none: no},
		{id: "words", kind: text, label: say("任务内容", "What to do"), most: maxWords, required: true},
		{id: "every", kind: number, group: "when", label: say("每隔几天", "Every so many days"), most: 366, excludes: "on"},
		{id: "on", kind: several, group: "when", label: say("每周哪几天", "Days of the week"), choices: "days", excludes: "every"},
		{id: "at", kind: timeOfDay, group: "when", label: say("几点发出", "Time of day")},
		{id: "roster", kind: one, group: "who", label: say("由哪里的值班人员去", "Whoever is on duty at"), choices: "posts", excludes: "turn"},
		{id: "turn", kind: several, group: "who", label: say("由本村哪些人轮流去", "Roles of the grid, by turn"), choices: "turns", excludes: "roster"},
	},
	roles: {nameField, {id: "as", kind: one, label: say("权限等同于", "Counts as"), choices: "shipped", required: true}, englishField},
	retention: {
		{id: "keep", kind: number, label: say("文字和照片保存年限（年）", "Years for which words and photos are kept"), most: 100,
			none: alerts.Textf("%d（默认）", "%d (the default)", alerts.DefaultKeep)},
		{id: "archive", kind: duration, label: say("评价后多久归档", "Archived after the verdict"), none: say("不归档", "never")},
	},
	signIn: {
		{id: "second_factor", kind: flag, label: say("用密码登录时还要输入动态码", "A password needs a code from an app too"), none: no},
		{id: "idle_minutes", kind: number, label: say("多少分钟不操作就退出", "Minutes without use until sign-out"), most: 240, none: say("不设", "not set")},
		{id: "no_own_roles", kind: flag, label: say("任何人不能改自己的角色", "Nobody changes their own roles"), none: no},
	},
	controller: {
		{id: "name.zh", kind: text, label: say("单位名称", "Name"), most: maxLine},
		{id: "contact", kind: text, label: say("联系电话或地址", "Telephone or address"), most: maxLine},
		{id: "name.en", kind: text, group: "english", label: englishField.label, most: maxLine},
	},
}

func clockFields(prefix, group string, none alerts.Text) (out []field) {
	for _, c := range [][3]string{
		{"answer", "应答时限", "Answer within"}, {"dispatch", "派警时限", "Dispatch within"}, {"arrive", "到场时限", "Arrive within"},
		{"feedback", "反馈时限", "Report back within"}, {"department", "部门答复时限", "A department answers within"},
		{"close", "办结时限", "Resolve within"}, {"verify", "核查时限", "Check within"}, {"follow_up", "回访时限", "Follow up within"},
	} {
		out = append(out, field{id: prefix + c[0], kind: duration, group: group, label: say(c[1], c[2]), none: none})
	}
	return out
}

// row is one page of the form.
type row struct {
	section, id string
	title       alerts.Text
	value       any // a struct of package alerts, in which the fields are found by their keys
}

// fields returns the fields of the row. A category's lists follow its card.
func (r row) fields() []field {
	all := fieldsOf[r.section]
	if c, is := r.value.(alerts.Category); is {
		k := slices.IndexFunc(all, func(f field) bool { return f.group == "clocks" })
		all = slices.Concat(all[:k], listFields(c), routeFieldsOf(c), all[k:])
		all[slices.IndexFunc(all, func(f field) bool { return f.id == "nearby" })].none = usualNearby(r.id)
	}
	return all
}

// usualNearby says what a category shows if no kind is chosen.
func usualNearby(category string) alerts.Text {
	var names []alerts.Text
	for _, k := range alerts.UsualNearby(category) {
		names = append(names, k.Name())
	}
	return alerts.Textf("%s（默认）", "%s (the default)", cmp.Or(joined(names), alerts.NothingNearby.Name()))
}

func nearbyKinds() (out []alerts.Coded) {
	for _, k := range append(alerts.NearbyKinds(), alerts.NothingNearby) {
		out = append(out, alerts.Coded{ID: string(k), Name: k.Name()})
	}
	return out
}

func fieldIn(all []field, id string) (field, bool) {
	if k := slices.IndexFunc(all, func(f field) bool { return f.id == id }); k >= 0 {
		return all[k], true
	}
	return field{}, false
}

// englishOf returns the id of the field that translates another; empty: there is none.
func englishOf(id string) string {
	if line, is := strings.CutPrefix(id, "card."); is {
		return "card_en." + line
	} else if item, is := strings.CutSuffix(id, nameField.id); is {
		return item + englishField.id
	}
	return ""
}

// rowsOf returns the pages of the form, in order.
func (p Places) rowsOf(r *alerts.Rules) (out []row) {
	for _, id := range categoryIDs(r) {
		out = append(out, row{categories, id, r.Categories[id].Name, r.Categories[id]})
	}
	for k, g := range grades {
		out = append(out, row{clocks, g.ID, g.Name, r.Clocked[alerts.Grade(k+1)]})
	}
	for _, round := range r.Rounds {
		title := cmp.Or(r.Categories[round.Category].Name, say("定期任务", "Round"))
		if place, known := nameIn(p.Grids, round.Grid); known {
			title = alerts.Textf("%s（%s）", "%s (%s)", title, place)
		} else if round.Township != "" {
			title = alerts.Textf("%s（%s各村）", "%s (villages of %s)", title, round.Township)
		}
		out = append(out, row{rounds, round.ID, title, round})
	}
	for _, id := range slices.Sorted(maps.Keys(r.Roles)) {
		out = append(out, row{roles, string(id), r.Roles[id].Name, r.Roles[id]})
	}
	return append(out,
		row{retention, retention, say("保存期限", "Retention"), alerts.Rules{Keep: r.Keep, Archive: r.Archive}},
		row{controller, controller, say("个人信息负责单位", "Data controller"), *cmp.Or(r.Controller, &alerts.Controller{})},
		row{signIn, signIn, say("登录规定", "Signing in"), r.SignIn.Value()})
}

// categoryIDs returns the categories in the order of their buttons.
func categoryIDs(r *alerts.Rules) []string {
	place := func(id string) uint { return uint(r.Categories[id].Order - 1) } // 0 comes last
	return slices.SortedFunc(maps.Keys(r.Categories), func(a, b string) int { return cmp.Or(cmp.Compare(place(a), place(b)), cmp.Compare(a, b)) })
}

// in returns the field within a row's struct.
func (f field) in(v reflect.Value) reflect.Value {
	if f.value.IsValid() {
		return f.value
	}
	for key := range strings.SplitSeq(f.id, ".") {
		v = member(v, key)
	}
	return v
}

// member returns the field of a struct that has this key in the YAML.
func member(v reflect.Value, key string) reflect.Value {
	key = strings.ReplaceAll(key, "_", "")
	return v.FieldByNameFunc(func(name string) bool { return strings.EqualFold(name, key) })
}

// among returns what the field's value can name.
func (f field) among(names map[string][]alerts.Coded) []alerts.Coded {
	if f.own != nil {
		return f.own
	}
	return names[f.choices]
}

// of returns the field's value in a row, as api.RuleField.Value has it.
func (f field) of(r row) string { return f.kind.format(f.in(reflect.ValueOf(r.value))) }

// Places are the county's names for what rounds refer to, and what decides the offers to it.
type Places struct {
	Grids  []alerts.Coded
	Posts  []alerts.Coded // stations that have a roster
	County ruleoffers.County

	Townships []alerts.Coded     // by name
	Rounds    plan.County        // zero: the form does not say who would go
	Rostered  []alerts.StationID // posts with a coming shift that rounds are given to

	Served []Township
}

func coded(id, zh, en string) alerts.Coded { return alerts.Coded{ID: id, Name: say(zh, en)} }

func nameIn(list []alerts.Coded, id string) (alerts.Text, bool) {
	if k := slices.IndexFunc(list, func(c alerts.Coded) bool { return c.ID == id }); k >= 0 {
		return list[k].Name, true
	}
	return alerts.Text{}, false
}

func idsOf(list []alerts.Coded) (out []string) {
	for _, c := range list {
		out = append(out, c.ID)
	}
	return out
}

var (
	grades = []alerts.Coded{
		coded("1", "一级 特别重大", "Grade 1, critical"), coded("2", "二级 重大", "Grade 2, major"),
		coded("3", "三级 较大", "Grade 3, moderate"), coded("4", "四级 一般", "Grade 4, minor"),
	}
	days = []alerts.Coded{
		coded("mon", "周一", "Monday"), coded("tue", "周二", "Tuesday"), coded("wed", "周三", "Wednesday"), coded("thu", "周四", "Thursday"),
		coded("fri", "周五", "Friday"), coded("sat", "周六", "Saturday"), coded("sun", "周日", "Sunday"),
	}
	travel = []alerts.Coded{
		coded("", "不是寻人", "No"), coded("slow_foot", "寻人：慢走（老人、孩子）", "Somebody who walks slowly"), coded("foot", "寻人：步行", "Somebody on foot"),
		coded("bicycle", "寻人：自行车", "Somebody on a bicycle"), coded("e_trike", "寻人：电动三轮", "Somebody on an e-trike"), coded("car", "寻人：汽车", "Somebody in a car"),
	}
	evidence = []alerts.Coded{
		coded("words", "文字说明", "Words"), coded("photo", "照片", "Photo"), coded("document", "文书", "Document"),
		coded("agreement", "协议", "Agreement"), coded("receipt", "回执", "Receipt"),
	}
	shippedRoles = allRoles(&alerts.Rules{})
)

// allRoles returns the roles of people, and that of a kiosk, which an alarm can wake too.
func allRoles(r *alerts.Rules) (out []alerts.Coded) {
	for _, role := range r.KnownRoles() {
		out = append(out, alerts.Coded{ID: string(role), Name: r.RoleName(role)})
	}
	return append(out, coded(string(alerts.KioskRole), "站点屏", "Kiosk"))
}

// names returns all that each kind of choice can name.
func (p Places) names(r *alerts.Rules) map[string][]alerts.Coded {
	var tasks []alerts.Coded
	for _, id := range categoryIDs(r) {
		tasks = append(tasks, alerts.Coded{ID: id, Name: r.Categories[id].Name})
	}
	all := allRoles(r)
	return map[string][]alerts.Coded{
		"grades": grades, "days": days, "grids": p.Grids, "townships": p.Townships, "posts": p.Posts, "tasks": tasks, "woken": all, "turns": all, "shipped": shippedRoles,
		"travel": travel, "evidence": evidence, "nearby": nearbyKinds(), departments: append([]alerts.Coded{{Name: notRouted}}, all...),
	}
}

// offered returns which of the names a row may be given, and a key under which rows with the same offer share it.
func (f field) offered(r *alerts.Rules, at row) (key string, may func(id string) bool) {
	answers := func(id string) bool {
		role, _ := r.ShippedRole(alerts.Role(id))
		return role == alerts.KioskRole || slices.Contains(r.MoveOf(alerts.KindAccepted).By, role) || slices.Contains(r.MoveOf(alerts.KindAccepted).By, alerts.Role(id))
	}
	switch f.choices {
	case "woken":
		police := at.value.(alerts.Category).PoliceOnly()
		return "woken." + strconv.FormatBool(police), func(id string) bool {
			role, _ := r.ShippedRole(alerts.Role(id))
			return answers(id) && (!police || alerts.Category{Wakes: []alerts.Role{role}}.WakesPoliceOnly())
		}
	case "turns":
		category := at.value.(alerts.Round).Category
		return fmt.Sprint("turns.", category), func(id string) bool {
			role, _ := r.ShippedRole(alerts.Role(id))
			return !r.Categories[category].Test && r.MayBeAssigned(category, []alerts.Role{alerts.Role(id), role})
		}
	case innerItems, earlierSteps, allSteps:
		return at.id + "." + f.id, func(string) bool { return true }
	case departments:
		return f.choices, func(id string) bool { return id == "" || r.IsDepartment(alerts.Role(id)) }
	case "tasks":
		return f.choices, func(id string) bool { return len(r.Categories[id].Rings) == 0 || r.Categories[id].Test }
	case "shipped":
		return f.choices, func(id string) bool { return id != string(alerts.Admin) && id != string(alerts.KioskRole) }
	}
	return f.choices, func(string) bool { return true }
}
