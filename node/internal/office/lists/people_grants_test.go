package lists

import (
	"strings"
	"testing"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/harness/roomtest"
)

func TestWhatAListDoesToRoles(t *testing.T) {
	const head, limited = "姓名,站点,角色,范围,截止,开始,职务,技能\n", "辅警,韩村镇,2027-06-30"
	file := func(rows string) string {
		return head + "钱大海,辛屯," + strings.ReplaceAll(rows, ";", "\n钱大海,辛屯,") + "\n"
	}
	for name, c := range map[string]struct{ was, row, want, loses string }{
		"a promotion keeps the bounds": {limited, "民警", "officer/韩村镇/2027-06-30", "去掉角色：辅警（韩村镇，至 2027-06-30）"},
		"and all areas": {limited + ";辅警,曹家务乡,2027-06-30", "民警",
			"officer/韩村镇/2027-06-30 officer/曹家务乡/2027-06-30", "去掉角色"},
		"beside a role without bounds":      {limited + ";志愿者", "民警、志愿者", "volunteer officer/韩村镇/2027-06-30", "去掉角色"},
		"after the last day":                {"辅警,韩村镇,1999-06-30", "民警", "officer/韩村镇/1999-06-30", "去掉角色"},
		"a volunteer after the last day":    {"网格员,,1999-06-30", ",,,,义工", "grid_worker//1999-06-30 volunteer", ""},
		"a job title adds a role":           {"志愿者", ",,,,村支书", "volunteer village_cadre", ""},
		"a longer time":                     {limited, "辅警,,2028-06-30", "auxiliary_police/韩村镇/2028-06-30", ""},
		"a first day that has passed":       {"志愿者", "志愿者,,,1999-01-01", "volunteer///1999-01-01", ""},
		"a first day to come":               {"志愿者", "志愿者,,,2027-01-01", "volunteer///2027-01-01", "2027-01-01 起"},
		"a shorter time":                    {limited, ",,2026-06-30", "auxiliary_police/韩村镇/2026-06-30", "至 2026-06-30"},
		"the whole county, said in words":   {limited, "辅警,全县", "auxiliary_police//2027-06-30", "改为“全县，至 2027-06-30”"},
		"no end, said in words":             {limited, "辅警,,长期", "auxiliary_police/韩村镇", "改为“韩村镇，长期”"},
		"a role stays in each of its areas": {"网格员,辛屯村;网格员,张永村", "网格员", "grid_worker/xinzhuang grid_worker/zhangyong", ""},
		"one area of two":                   {"网格员,辛屯村;网格员,张永村", "网格员,张永村", "grid_worker/zhangyong", "去掉角色：网格员（辛屯村"},
		"other skills":                      {"志愿者,,,,,急救", ",,,,,灭火", "volunteer firefighting", "去掉技能：急救"},
	} {
		t.Run(name, func(t *testing.T) {
			inOffice(t, func(o *office) {
				o.bring(file(c.was))
				p := o.bring(file(c.row))
				o.has("钱大海", "xinzhuang "+c.want)
				if lost := joined(p.Rows[0].Losses).Zh; !strings.Contains(lost, c.loses) || c.loses == "" && lost != "" {
					o.t.Errorf("the preview says %s", told(p))
				}
			})
		})
	}
}

// A list of a post's auxiliaries once took the role from the only admin, who was one of them.
func TestTheLastAdminStays(t *testing.T) {
	const head = "姓名,站点,角色,截止\n"
	inOffice(t, func(o *office) {
		o.says(o.bring(head+"于工,韩村镇派出所,辅警,\n"), "!管理员角色保持不变")
		o.says(o.bring(head+"于工,韩村镇派出所,辅警、管理员,2000-06-30\n"), "!管理员角色保持不变")
		o.has("于工", "hancun-post admin auxiliary_police//2000-06-30")

		o.bring(head + "赵春梅,辛屯,管理员,\n")
		o.says(o.bring(head+"于工,韩村镇派出所,辅警,\n赵春梅,辛屯,志愿者,\n"), "于工 same !管理员角色保持不变", "赵春梅 changed -去掉角色：管理员")

		o.bring(head + "赵春梅,辛屯,管理员,长期\n")
		o.change(roomtest.Post, api.PersonChange{ID: o.clerk.Person, Grants: &[]alerts.Grant{{Role: alerts.Admin, Until: o.cluster.Now().AddDate(0, 1, 0)}}})
		o.says(o.bring(head+"赵春梅,辛屯,志愿者,\n"), "!管理员角色保持不变") // the clerk's own role ends in a month
		o.has("赵春梅", "xinzhuang admin volunteer")
	})
}

func TestAListKeepsItsGiversRolesIfTheCountySaysSo(t *testing.T) {
	inOffice(t, func(o *office) {
		o.County.Rules().SignIn = &alerts.SignInRules{NoOwnRoles: true}
		defer func() { o.County.Rules().SignIn = nil }()
		o.says(o.bring("姓名,站点,角色\n于工,韩村镇派出所,管理员、督察\n钱大海,韩村镇派出所,督察\n"), "!您本人的角色保持不变")
		o.has("于工", "hancun-post admin")
		o.has("钱大海", "hancun-post auditor")
	})
}
