package alerts

import (
	"maps"
	"regexp"
	"slices"
)

// A county has people whose work the shipped roles do not name: its power company, its court, the women's federation. Each
// is a row of the rules, which says what it is called and as which of the shipped roles it counts. The rules and the code go
// on asking for shipped roles; a list in the rules may also name a row itself.

// RoleRow is a role of the county's own.
type RoleRow struct {
	Name Text `yaml:"name" json:"name"`
	As   Role `yaml:"as" json:"as" doc:"the shipped role as which it counts: whoever has the one may do and see what the other may"`
}

// maxRoleRows limits the roles of a county's own: people choose from a list.
const maxRoleRows = 60

// roleID is how the id of a role of the county's own is written.
var roleID = regexp.MustCompile(`^[a-z][a-z0-9_]{0,39}$`)

// WellFormed reports whether r may be the id of a role, shipped or the county's own. Registers and events are checked with it,
// because they are read with other versions of the rules than they were written with.
func (r Role) WellFormed() bool { return roleID.MatchString(string(r)) }

// ShippedRole returns the shipped role as which r counts; false: the rules have no such role.
func (r *Rules) ShippedRole(role Role) (Role, bool) {
	if role.Valid() {
		return role, true
	}
	row, ok := r.Roles[role]
	return row.As, ok
}

// KnownRoles returns the roles that people may have: the shipped ones, then the county's own by id.
func (r *Rules) KnownRoles() []Role {
	own := make([]Role, 0, len(r.Roles))
	for role := range r.Roles {
		own = append(own, role)
	}
	slices.Sort(own)
	shipped := slices.DeleteFunc(slices.Clone(roles), func(role Role) bool { return role == KioskRole })
	return append(shipped, own...)
}

// CheckRole refuses a role that people cannot have by these rules, and names those that they can.
func (r *Rules) CheckRole(role Role) error {
	if _, ok := r.ShippedRole(role); ok && role != KioskRole {
		return nil
	}
	return Mistakef("没有“%.40[1]s”这个角色，它可能已从规则中删除。请另选一个", "there is no role %.40q for people; there are %s", role, join(r.KnownRoles()))
}

// Effective returns the grants by which a person is judged: after each role of the county's own follows the shipped one as
// which it counts, with the same bounds. Shipped roles that were given as such come first, so that screens can tell them from
// the others. A role that these rules do not have grants nothing.
func (r *Rules) Effective(given []Grant) []Grant {
	if !slices.ContainsFunc(given, func(g Grant) bool { return !g.Role.Valid() }) {
		return given
	}
	var shipped, own []Grant
	for _, g := range given {
		as, ok := r.ShippedRole(g.Role)
		switch {
		case as == g.Role:
			shipped = append(shipped, g)
		case ok:
			own = append(own, g)
			g.Role = as
			own = append(own, g)
		}
	}
	return append(shipped, own...)
}

// countsAs returns the roles of somebody who was given one.
func (r *Rules) countsAs(role Role) (out []Role) {
	for _, g := range r.Effective([]Grant{{Role: role}}) {
		out = append(out, g.Role)
	}
	return out
}

// Held removes the shipped roles that a person has only because a role of the county's own counts as them: what is left is
// what people call him.
func (r *Rules) Held(effective []Role) []Role {
	return slices.DeleteFunc(slices.Clone(effective), func(role Role) bool {
		k := slices.Index(effective, role)
		return slices.ContainsFunc(effective[:k], func(own Role) bool { return own != role && r.Roles[own].As == role })
	})
}

// roleRows refuses rows that cannot be used, and lists that name unknown roles: a misspelt one would silently never be called
// or allowed anything.
func (p *problems) roleRows(r *Rules) {
	p.refuse(len(r.Roles) > maxRoleRows, "部门和角色太多，请先删除不用的",
		"roles: %d are listed, at most %d are taken", len(r.Roles), maxRoleRows)
	for id, row := range r.Roles {
		p.refuse(id.Valid(), "“"+string(id)+"”是系统自带角色的编号，请换一个",
			"roles.%s: this is a shipped role; choose another id", id)
		p.refuse(!id.WellFormed(), "角色的编号只能用小写字母、数字和下划线，最多 40 个字符",
			"roles.%.60s: write the id in small letters, digits and _, at most 40", id)
		p.refuse(row.Name.Zh == "" || row.Name.En == "", "请填写中文和英文名称",
			"roles.%s.name: give zh and en", id)
		p.text("roles."+string(id)+".name", row.Name.Zh+row.Name.En, maxLine)
		p.refuse(!row.As.Valid(), "权限只能等同于系统自带的角色，“"+string(row.As)+"”不是",
			"roles.%s.as: %.40q is no shipped role; there are %s", id, row.As, join(roles))
		// An admin answers for the whole county by name, and a kiosk is no person.
		p.refuse(row.As == Admin || row.As == KioskRole, "权限不能等同于管理员或站点屏。需要管理员的，请直接把人员设为管理员",
			"roles.%s.as: nothing counts as %s; give people that role itself", id, row.As)
	}
	r.roleLists(func(where string, list []Role) {
		for _, role := range list {
			if _, ok := r.ShippedRole(role); !ok {
				p.refuse(true, "这里还用到一个已删除或不存在的部门或角色。请取消勾选，或保留该部门",
					"%s: there is no role %q; there are %s", where, role, join(r.KnownRoles()))
			}
		}
	})
	for id, c := range r.Categories {
		p.refuse(c.Sealed && hasAnyRole(r.shippedRoles(c.Wakes), publicRoles), "保密类别不能叫醒群众一方的人员",
			"categories.%s.wakes: a sealed matter calls the public side", id)
	}
}

// shippedRoles returns the shipped roles as which those of a list count.
func (r *Rules) shippedRoles(list []Role) (out []Role) {
	for _, role := range list {
		if as, ok := r.ShippedRole(role); ok {
			out = append(out, as)
		}
	}
	return out
}

// roleLists passes on every list of roles in the rules, with its place.
func (r *Rules) roleLists(add func(where string, list []Role)) {
	for id, c := range r.Categories {
		at := "categories." + id
		add(at+".wakes", c.Wakes)
		add(at+".handles", c.Handles)
		add(at+".reviewed_by", c.ReviewedBy)
		add(at+".village", c.Villagers())
		for _, row := range c.Steps {
			add(at+".steps."+row.ID+".by", row.By)
		}
		for _, needs := range c.Needs {
			for _, n := range needs {
				add(at+".needs", n.Roles)
			}
		}
	}
	for k, m := range r.Moves {
		add("moves."+string(k)+".by", m.By)
	}
}

// NeedsFormatRoles reports whether the rules use anything that stations before FormatRoles cannot read.
func (r *Rules) NeedsFormatRoles() bool {
	_, refers := r.Moves[KindReferred]
	_, replies := r.Moves[KindReplied]
	clocked := func(c Clocks) bool { return c.Department > 0 }
	for _, c := range r.Categories {
		if clocked(c.Clocks) {
			return true
		}
	}
	return len(r.Roles) > 0 || refers || replies || slices.ContainsFunc(slices.Collect(maps.Values(r.Clocked)), clocked)
}

// NeedFormatRoles reports whether a register or an event with these roles needs stations of FormatRoles.
func NeedFormatRoles(list []Role) bool {
	return slices.ContainsFunc(list, func(role Role) bool { return !role.Valid() })
}
