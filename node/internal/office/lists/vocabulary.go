package lists

import (
	"maps"
	"regexp"
	"slices"
	"strings"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/sheet"
)

// otherRoleNames are what people also call the shipped roles.
var otherRoleNames = map[alerts.Role][]string{
	alerts.Reporter:  {"居民", "村民"},
	alerts.Volunteer: {"义工"},
	alerts.Guard:     {"保安"},
	alerts.Mediator:  {"调解员"},
}

// RoleNames returns the Chinese names of the shipped roles, the usual one first.
func RoleNames() map[alerts.Role][]string {
	var shipped alerts.Rules
	names := map[alerts.Role][]string{}
	for _, role := range shipped.KnownRoles() {
		names[role] = append([]string{shipped.RoleName(role).Zh}, otherRoleNames[role]...)
	}
	return names
}

// usualTitles are job titles that mean the same in every county. 书记, 主任 and 所长 do not, and are asked about.
var usualTitles = map[alerts.Role]string{
	alerts.VillageCadre: "村支书 支书 村书记 支部书记 村支部书记 党支部书记 村党支部书记 支部副书记 副支书 第一书记 驻村第一书记 村主任 村副主任 村长 村委主任 村委会主任 " +
		"村委会副主任 村委委员 支部委员 支委 两委委员 村会计 治保主任 治保委员 民兵连长 妇联主任 妇女主任 村妇联主席 社区书记 社区主任 居委会主任",
	alerts.GridWorker:      "专职网格员 兼职网格员 网格管理员 综治网格员",
	alerts.Informant:       "治安信息员 综治信息员",
	alerts.Volunteer:       "平安志愿者 治安志愿者 民兵 巡防队员 巡逻队员",
	alerts.Guard:           "保安员 门卫",
	alerts.Mediator:        "调解主任 调委会主任 专职调解员",
	alerts.AuxiliaryPolice: "驻村辅警 协警 警务辅助人员",
	alerts.Officer:         "社区民警 驻村民警 包村民警",
}

// groupTitles replace the 组 of a role such as 民意参政组 in the job titles of its people.
const groupTitles = "小组 组长 组员 组组长 组副组长 组组员 组成员 小组组长 小组成员"

// politicalStatus is what offices write under 身份 that says nothing about anybody's work.
var politicalStatus = []string{"党员", "中共党员", "预备党员", "中共预备党员", "团员", "共青团员"}

var politicalStatusUnused = alerts.Textf("党员、团员、群众等政治面貌不登记。", "political status, such as party membership, is not stored")

// vocabulary is what a list of people may name.
type vocabulary struct {
	rules         *alerts.Rules
	names         *naming
	homes, areas  *places
	roles, skills map[string]string // ids by squeezed id and name, in lower case
	titles        map[string]string
}

func newVocabulary(rules *alerts.Rules, names *naming, homes []place) *vocabulary {
	v := &vocabulary{
		rules: rules, names: names, homes: newPlaces(homes), roles: map[string]string{}, skills: map[string]string{}, titles: map[string]string{},
	}
	v.areas = areasOf(names.tree)
	for _, role := range slices.Backward(rules.KnownRoles()) { // a shipped role keeps its name
		name := rules.RoleName(role)
		for _, word := range append([]string{string(role), name.Zh, name.En}, otherRoleNames[role]...) {
			v.roles[wordKey(word)] = string(role)
		}
	}
	for _, id := range slices.Sorted(maps.Keys(rules.Skills)) {
		name := rules.Skills[id]
		v.skills[wordKey(name.Zh)], v.skills[wordKey(name.En)], v.skills[wordKey(id)] = id, id, id
	}
	delete(v.roles, "")
	delete(v.skills, "")
	for role, titles := range usualTitles {
		for title := range strings.FieldsSeq(titles) {
			v.titles[title] = string(role)
		}
	}
	v.addPartsOfNames()
	for role, row := range rules.Roles {
		if group, is := strings.CutSuffix(row.Name.Zh, "组"); is {
			for title := range strings.FieldsSeq(groupTitles) {
				v.titles[group+title] = string(role)
			}
		}
	}
	v.homes.gone = "已删除的村庄站点" // names of places are Chinese in every language
	return v
}

// addPartsOfNames makes 帮大姐 a name of the role 帮大哥、帮大姐, unless it can mean another.
func (v *vocabulary) addPartsOfNames() {
	roles := map[string][]alerts.Role{}
	for role, row := range v.rules.Roles {
		for part := range strings.SplitSeq(wordKey(row.Name.Zh), "、") {
			roles[part] = append(roles[part], role)
		}
	}
	for part, all := range roles {
		if part != "" && len(all) == 1 && v.roles[part]+v.titles[part] == "" {
			v.roles[part] = string(all[0])
		}
	}
}

func wordKey(word string) string { return strings.ReplaceAll(strings.ToLower(squeezed(word)), "_", "") }

func (v *vocabulary) skillName(id string) alerts.Text {
	if name, ok := v.rules.Skills[id]; ok {
		return name
	}
	return alerts.Text{Zh: id, En: id}
}

func (v *vocabulary) skillNames(ids []string) alerts.Text {
	var names []alerts.Text
	for _, id := range ids {
		names = append(names, v.skillName(id))
	}
	return joined(names)
}

// offer tells w what unknown values can stand for.
func (v *vocabulary) offer(w *Words) {
	var roles, skills []alerts.Coded
	for _, role := range v.rules.KnownRoles() {
		roles = append(roles, alerts.Coded{ID: string(role), Name: v.rules.RoleName(role)})
	}
	for _, id := range slices.Sorted(maps.Keys(v.rules.Skills)) {
		skills = append(skills, alerts.Coded{ID: id, Name: v.skillName(id)})
	}
	w.Offer(colRoles, roles)
	w.Offer(colSkills, skills)
	w.Offer(colStatus, statusOptions())
	w.Offer(colHome, coded(v.homes.all))
	w.Offer(colArea, coded(v.areas.all))
}

// privileged reports whether a role lets its holder read what the public may not, or change people.
func (v *vocabulary) privileged(role alerts.Role) bool {
	shipped, _ := v.rules.ShippedRole(role)
	return shipped == alerts.Admin || !alerts.PublicSide([]alerts.Role{shipped})
}

// bounds describes where and when a grant holds.
func (v *vocabulary) bounds(g alerts.Grant) alerts.Text {
	where, when := alerts.Text{Zh: countywide, En: "whole county"}, alerts.Text{Zh: unlimited, En: "no end"}
	if g.Area != "" {
		where = alerts.Text{Zh: v.areas.label(g.Area), En: "in " + v.areas.label(g.Area)}
	}
	if !g.Until.IsZero() {
		when = alerts.Textf("至 %s", "until %s", lastDay(g.Until))
	}
	if !g.From.IsZero() {
		when = alerts.Textf("%s 起，%s", "from %s, %s", firstDay(g.From), when)
	}
	return alerts.Text{Zh: where.Zh + "，" + when.Zh, En: where.En + ", " + when.En}
}

// grant describes a role, with its bounds if it has any or if their absence matters.
func (v *vocabulary) grant(g alerts.Grant) alerts.Text {
	if g == (alerts.Grant{Role: g.Role}) && !v.privileged(g.Role) {
		return v.rules.RoleName(g.Role)
	}
	return alerts.Textf("%s（%s）", "%s (%s)", v.rules.RoleName(g.Role), v.bounds(g))
}

func firstDay(from time.Time) string {
	if from.IsZero() {
		return ""
	}
	return from.In(alerts.ChinaTime).Format(time.DateOnly)
}

func lastDay(until time.Time) string {
	if until.IsZero() {
		return ""
	}
	return firstDay(until.Add(-time.Nanosecond))
}

// separator is what stands between several names in a cell. 兼职 before a title is dropped with it.
var separator = regexp.MustCompile(`[\s、,;/|+]+|兼任|兼职?`)

// alsoHeld matches the brackets of 网格员（专职）, 网格员（兼） and 村支书（兼网格长）.
var alsoHeld = regexp.MustCompile(`\((?:专职|(兼[^()]*))\)`)

// split returns the names in a cell. A cell that is one known name is not split: "帮大哥、帮大姐", "网 格 员".
func split(cell string, known ...map[string]string) (words []string) {
	if slices.ContainsFunc(known, func(m map[string]string) bool { return m[wordKey(cell)] != "" }) {
		return []string{cell}
	}
	cell = alsoHeld.ReplaceAllString(sheet.Narrow(cell), "、$1、")
	return slices.DeleteFunc(separator.Split(cell, -1), func(w string) bool { return w == "" })
}
