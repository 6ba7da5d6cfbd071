package ruleoffers

import (
	"maps"
	"slices"

	"hivemesh/alerts"
	"hivemesh/node/internal/formats/yamledit"
)

// group is one of the village's three groups, with the category that goes to it, if any.
type group struct {
	role     alerts.Role
	category string
}

func (g group) offer(id string, title, does alerts.Text) offer {
	return offer{id: id, title: title, format: alerts.FormatRoles, lacks: g.lacks, write: g.write, does: func(*alerts.Rules) []alerts.Text {
		return []alerts.Text{does, alerts.Textf("保存后，请在“人员”里把角色“%s”给各村的组员。他们不会被报警叫醒。",
			"After saving, give its members the role “%s” under People. No alarm wakes them.", shipped().RoleName(g.role))}
	}}
}

// lacks is false where the county uses an id or a name of the group already: for the group, or for something else.
func (g group) lacks(r *alerts.Rules) bool {
	if _, has := r.Roles[g.role]; has || roleNamed(r, shipped().RoleName(g.role)) != "" {
		return false
	}
	for id, c := range r.Categories {
		if g.category != "" && (id == g.category || c.Name.Zh == shipped().Categories[g.category].Name.Zh) {
			return false
		}
	}
	return true
}

func roleNamed(r *alerts.Rules, name alerts.Text) alerts.Role {
	for _, id := range r.KnownRoles() {
		if r.RoleName(id).Zh == name.Zh {
			return id
		}
	}
	return ""
}

func (g group) write(d draft) {
	d.addRole(g.role)
	if category, has := shipped().At(categories, g.category).(yamledit.Pairs); has {
		d.SetLines(category, categories, g.category)
		d.leaveVillageTime(g.category, shipped().Categories[g.category])
	}
	d.allowAsShipped(g.role)
}

// allowAsShipped adds a role to the moves that the shipped rules allow it.
func (d draft) allowAsShipped(role alerts.Role) {
	var lists [][]any
	for _, k := range slices.Sorted(maps.Keys(d.rules.Moves)) {
		if slices.Contains(shipped().Moves[k].By, role) && !slices.Contains(d.rules.Moves[k].By, role) {
			lists = append(lists, []any{"moves", string(k), "by"})
		}
	}
	d.ChangeLists(func(by []any) []any { return append(by, string(role)) }, lists...)
}

func (d draft) addRole(role alerts.Role) {
	row := shipped().At("roles", string(role))
	if d.Value("roles") == nil {
		d.SetLines(yamledit.Pairs{{Key: string(role), Value: row}}, "roles")
	} else {
		d.Set(row, "roles", string(role))
	}
}
