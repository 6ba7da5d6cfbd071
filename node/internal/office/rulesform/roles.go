package rulesform

import (
	"maps"
	"slices"

	"hivemesh/alerts"
)

// forgetRole takes a role out of the lists that the form does not show, and removes the rows that send to it. It refuses, and
// changes nothing, where the role is alone in a list: an empty one allows everybody, or nobody.
func (e *editor) forgetRole(role string) error {
	var lists [][]any
	for _, l := range e.hiddenRoleLists() {
		if names := e.list(l.path...); len(names) == 1 && names[0] == role {
			return alerts.Mistakef("%s里只写了这一个角色，表单改不了那里。请保留它，或下载规则文件，请技术人员先在那里换成别的角色",
				"it is the only role in %s, which the form cannot change: keep it, or first name another role there in the file", l.where)
		} else if slices.Contains(names, any(role)) {
			lists = append(lists, l.path)
		}
	}
	for _, id := range e.keys(categories) {
		if tiers := e.list(categories, id, "village"); len(tiers) == 1 && slices.Equal(e.list(categories, id, "village", 0, "tell"), []any{role}) {
			return alerts.Mistakef("类别“%s”在村里只交给这一个角色。请先删除那个类别，或保留这个角色",
				"it is the only role in the village's turn of “%s”: remove that category first, or keep the role", e.categoryName(id))
		}
	}
	if len(lists) > 0 {
		e.doc.ChangeLists(func(names []any) []any { return slices.DeleteFunc(names, func(name any) bool { return name == role }) }, lists...)
	}
	for _, id := range e.keys(categories) {
		e.dropFromVillage([]any{categories, id, "village"}, role)
		e.dropRoutes([]any{categories, id}, func(row alerts.Route) bool { return string(row.To) == role })
	}
	return nil
}

func (e *editor) keys(path ...any) []string {
	all, _ := e.doc.Value(path...).(map[string]any)
	return slices.Sorted(maps.Keys(all))
}

func (e *editor) categoryName(id string) alerts.Text {
	return say(e.text([]any{categories, id}, nameField.id), e.text([]any{categories, id}, englishField.id))
}

// roleList is a list of roles in the YAML.
type roleList struct {
	path  []any
	where alerts.Text
}

func (e *editor) hiddenRoleLists() (out []roleList) {
	for _, kind := range e.keys("moves") {
		out = append(out, roleList{[]any{"moves", kind, "by"}, say("某一项操作权限", "moves."+kind)})
	}
	for _, id := range e.keys(categories) {
		where := alerts.Textf("类别“%s”的办理人员", "a list of who works on “%s”", e.categoryName(id))
		out = append(out, roleList{[]any{categories, id, "handles"}, where}, roleList{[]any{categories, id, "reviewed_by"}, where})
		for k := range e.list(categories, id, steps.key) {
			out = append(out, roleList{[]any{categories, id, steps.key, k, "by"}, where})
		}
		for _, grade := range e.keys(categories, id, "needs") {
			for k := range e.list(categories, id, "needs", grade) {
				out = append(out, roleList{[]any{categories, id, "needs", grade, k, roles}, where})
			}
		}
	}
	return out
}

// dropFromVillage removes a tier that has nobody else, so that the next one is asked in its place.
func (e *editor) dropFromVillage(village []any, role string) {
	at := func(keys ...any) []any { return slices.Concat(village, keys) }
	for k := range slices.Backward(e.list(village...)) {
		tell := e.list(at(k, "tell")...)
		if n := slices.Index(tell, any(role)); n >= 0 && len(tell) > 1 {
			e.doc.Remove(at(k, "tell", n)...)
		} else if n >= 0 {
			e.doc.Remove(at(k)...)
			e.doc.Remove(at(len(e.list(village...))-1, "within")...) // the last one waits until the clock answer
		}
	}
}

// movesDifference names the permissions that differ only by roles that came or went; false: others differ too.
func movesDifference(a, b *alerts.Rules) (out []alerts.Text, explained bool) {
	var came, went []alerts.Text
	common := func(r, other *alerts.Rules, gone *[]alerts.Text) map[alerts.Kind]alerts.Move {
		moves := maps.Clone(r.Moves)
		for _, k := range slices.Sorted(maps.Keys(moves)) {
			m := moves[k]
			m.By = slices.DeleteFunc(slices.Clone(m.By), func(role alerts.Role) bool {
				_, known := other.ShippedRole(role)
				if !known && !slices.Contains(*gone, r.RoleName(role)) {
					*gone = append(*gone, r.RoleName(role))
				}
				return !known
			})
			moves[k] = m
		}
		return moves
	}
	if !same(common(a, b, &went), common(b, a, &came)) {
		return nil, false
	}
	if len(came) > 0 {
		out = append(out, alerts.Textf("操作权限：加上%s，别的不变", "who may do what: %s added, and no other change", joined(came)))
	}
	if len(went) > 0 {
		out = append(out, alerts.Textf("操作权限：去掉%s，别的不变", "who may do what: %s removed, and no other change", joined(went)))
	}
	return out, true
}
