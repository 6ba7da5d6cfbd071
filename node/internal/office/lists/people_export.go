package lists

import (
	"cmp"
	"slices"
	"strings"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/sheet"
)

// exportSheet is the name of an export's only sheet.
const exportSheet = "人员 People"

// exampleMark begins the name in the template's example row, which package sheet skips if it was left in.
const exampleMark = "（例）"

// PeopleTemplate returns an empty list of people with an example to fill in.
func (People) PeopleTemplate() sheet.Table {
	return sheet.Table{
		Name:    exportSheet,
		Headers: []string{"编号 id", "姓名 name", "电话 phone", "站点 station", "角色 roles", "范围 area", "开始 from", "截止 until", "技能 skills", "乡镇 township"},
		Rows:    [][]any{{"", exampleMark + "林晓", "138 0013 8000", "辛屯村", "志愿者", countywide, "", unlimited, "急救", "韩村镇"}},
	}
}

// PeopleTable returns people as a list that changes nothing when it is imported. A person with roles for several areas or times has
// a row for each.
func (p People) PeopleTable(all []api.PersonView) sheet.Table { return p.vocabulary().table(all) }

func (v *vocabulary) table(all []api.PersonView) sheet.Table {
	t := People{}.PeopleTemplate()
	t.Headers, t.Rows = append(t.Headers, stampHeader), nil
	for _, p := range all {
		var home, township string // of a removed village, empty: that changes nobody's home
		if at, listed := v.homes.byID[string(p.Home)]; listed {
			home, township = v.homes.written(at.id, at.township, ""), at.township
		}
		var skills []string
		for _, id := range p.Skills {
			skills = append(skills, written(id, v.skillName(id).Zh, v.skills))
		}
		for _, part := range grantsByBounds(p) {
			var roles []string
			for _, g := range part {
				roles = append(roles, written(string(g.Role), v.rules.RoleName(g.Role).Zh, v.roles))
			}
			g := part[0]
			area, until := v.areas.written(g.Area, "", township), lastDay(g.Until)
			if len(p.Grants) > 0 { // only admins are told the bounds
				area, until = cmp.Or(area, countywide), cmp.Or(until, unlimited)
			}
			t.Rows = append(t.Rows, []any{
				sheet.Code(p.ID), p.Name, sheet.FormatPhone(p.Phone), sheet.Code(home), strings.Join(roles, "、"),
				sheet.Code(area), firstDay(g.From), until, strings.Join(skills, "、"), township, stampOf(p.Version),
			})
		}
	}
	return t
}

// written returns the name of a role or skill if that is read as the same one again, else its id.
func written(id, name string, ids map[string]string) string {
	if ids[wordKey(name)] != id || slices.ContainsFunc(split(name), func(part string) bool { return ids[wordKey(part)] != id }) {
		return id
	}
	return name
}

// grantsOf returns a person's grants. Whoever is not an admin is told the roles only.
func grantsOf(p api.PersonView) []alerts.Grant {
	grants := p.Grants
	if len(grants) == 0 {
		for _, role := range p.Roles {
			grants = append(grants, alerts.Grant{Role: role})
		}
	}
	return grants
}

// grantsByBounds groups a person's roles by area and time. Somebody without roles has one row.
func grantsByBounds(p api.PersonView) (out [][]alerts.Grant) {
	for _, g := range grantsOf(p) {
		k := slices.IndexFunc(out, func(part []alerts.Grant) bool {
			return part[0].Area == g.Area && part[0].From.Equal(g.From) && part[0].Until.Equal(g.Until)
		})
		if k < 0 {
			k, out = len(out), append(out, nil)
		}
		out[k] = append(out[k], g)
	}
	if len(out) == 0 {
		out = [][]alerts.Grant{{{}}}
	}
	return out
}
