package lists

import (
	"strings"
	"testing"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// Each of these lists was once refused, or read wrongly without a word.
func TestListsAsOfficesKeepThem(t *testing.T) {
	for name, c := range map[string]struct {
		file    string
		choices api.ListChoices
		says    []string
		has     map[string]string // nil: the list is refused
	}{
		"a roster with merged villages and job titles": {
			file: "韩村镇网格员花名册,,,,,,\n填报单位：韩村镇人民政府,,,,,,\n序号,乡镇,村,姓名,性别,职务,联系电话\n" +
				"1,韩村镇,辛屯村,赵春梅,女,网格员,138 0013 8101\n2,,,钱大海,男,村支书,138 0013 8102\n3,,张永村委会,孙立军,男,治保主任,无\n",
			says: []string{"#村名空着，按上一行算作辛屯村"},
			has:  map[string]string{"赵春梅": "xinzhuang 13800138101 grid_worker", "钱大海": "xinzhuang 13800138102 village_cadre", "孙立军": "zhangyong village_cadre"},
		},
		"the village's three groups": {
			file: "村,姓名,职务\n辛屯村,赵春梅,民意参政组\n辛屯村,钱大海,民风评议组组长\n辛屯村,孙立军,民事服务组成员\n",
			has:  map[string]string{"赵春梅": "xinzhuang proposal_group", "钱大海": "xinzhuang review_group", "孙立军": "xinzhuang errand_group"},
		},
		"an area under merged cells": {
			file: "范围,截止,姓名,站点,角色\n曹家务乡,2027-06-30,赵春梅,曹家务乡派出所,民警\n,,钱大海,曹家务乡派出所,民警\n",
			says: []string{"钱大海 added !获得“民警”的权限，请核对。 !别的行填了范围，这一行没有", "!别的行填了截止日期"},
			has:  map[string]string{"赵春梅": "caojiawu-post officer/曹家务乡/2027-06-30", "钱大海": "caojiawu-post officer"},
		},
		"bounds in the upper line of the head": {
			file: "序号,范围,截止,人员信息,,,\n,,,姓名,电话,站点,角色\n1,曹家务乡,2027-06-30,赵春梅,138 0013 8101,曹家务乡派出所,民警\n",
			has:  map[string]string{"赵春梅": "caojiawu-post 13800138101 officer/曹家务乡/2027-06-30"},
		},
		"numbers in the lower line of the head": {
			file: "序号,姓名,联系方式,,站点,角色\n,,手机,座机,,\n1,赵春梅,138 0013 8101,,辛屯村站,网格员\n",
			has:  map[string]string{"赵春梅": "xinzhuang 13800138101 grid_worker"},
		},
		"a number that lacks a digit": {
			file: "姓名,电话,站点,角色\n赵春梅,13800138101,辛屯村站,网格员\n钱大海,1380013810,辛屯村站,网格员\n",
			says: []string{"3 钱大海 wrong", "11 位"},
		},
		"short numbers, two numbers, and numbers of a spreadsheet": {
			file: "姓名,电话,站点,角色\n赵春梅,13800138101(6101),辛屯村站,网格员\n钱大海,138 0013 8102/138 0013 8112,辛屯村站,网格员\n" +
				"孙立军,13800138103.00,辛屯村站,网格员\n李建国,1.3800138104E+10,辛屯村站,网格员\n",
			says: []string{"只取 138 0013 8101", "只取 138 0013 8102"},
			has: map[string]string{"赵春梅": "xinzhuang 13800138101 grid_worker", "钱大海": "xinzhuang 13800138102 grid_worker",
				"孙立军": "xinzhuang 13800138103 grid_worker", "李建国": "xinzhuang 13800138104 grid_worker"},
		},
		"a total and a signature": {
			file:    "序号,姓名,电话\n1,赵春梅,138 0013 8101\n合计,1人,\n,填表人：孙立军,\n",
			choices: api.ListChoices{ForAll: map[string]string{colHome: "xinzhuang", colRoles: "网格员"}},
			says:    []string{"第 3 行", "第 4 行"},
			has:     map[string]string{"赵春梅": "xinzhuang 13800138101 grid_worker"},
		},
		"cells that are not one name": {
			file: "姓名,村,职务\n赵春梅、钱大海,辛屯,网格员\n孙立军138 0013 8103,辛屯,网格员\n空缺,辛屯,网格员\n",
			says: []string{"赵春梅、钱大海 wrong #姓名一格里有不止一个人", "8103 wrong #姓名一格里有电话号码", "空缺 wrong #没有填姓名"},
		},
		"cells that may not be one name": {
			file: "姓名,村,职务\n欧阳 文静,辛屯,网格员\n冯刚（大）,辛屯,网格员\n男,辛屯,网格员\n",
			says: []string{"!“欧阳 文静”按一个人算", "!“冯刚（大）”将原样登记", "!“男”将原样登记"},
			has:  map[string]string{"欧阳文静": "xinzhuang grid_worker", "冯刚（大）": "xinzhuang grid_worker", "男": "xinzhuang grid_worker"},
		},
		"somebody who has left, and a short number": {
			file: "姓名,村,职务,电话,备注\n赵春梅,辛屯,网格员,,2025年已离职\n钱大海,辛屯,网格员,6102,会开车\n",
			says: []string{"赵春梅 added !备注里写着“离职”", "钱大海 added !6102 像是短号"},
			has:  map[string]string{"赵春梅": "xinzhuang grid_worker", "钱大海": "xinzhuang 6102 grid_worker"},
		},
		"titles with brackets": {
			file: "姓名,村,职务\n赵春梅,辛屯,网格员（兼）\n钱大海,辛屯,村支书（兼网格长）\n孙立军,辛屯,网格员(专职)\n",
			has:  map[string]string{"赵春梅": "xinzhuang grid_worker", "钱大海": "xinzhuang village_cadre grid_leader", "孙立军": "xinzhuang grid_worker"},
		},
		"a masked name": {file: "姓名,村,职务\n蒋*秀,辛屯,网格员\n沈某栋,辛屯,网格员\n韩小满 tel,辛屯,网格员\n", says: []string{"蒋*秀 wrong #“蒋*秀”里有字被遮住", "沈某栋 added !", "韩小满 tel added !"}},
		"examples": {
			file: "序号,姓名,村,职务,备注\n示例,张三,辛屯,网格员,\n,例：李四,辛屯,网格员,\n0,王五,辛屯,网格员,示例，请删除\n1,赵春梅,辛屯,网格员,例会召集人\n",
			says: []string{"第 2、3、4 行是填表示例"}, has: map[string]string{"赵春梅": "xinzhuang grid_worker"},
		},
		"values that are not used": {
			file: "姓名,乡镇,村,角色,职务,身份,范围,网格\n赵春梅,柳河镇,辛屯,志愿者,村支书,党员,张永村,三网格\n",
			says: []string{"“柳河镇”没有采用", "“村支书”没有采用", "政治面貌不登记", "“三网格”不起作用"}, has: map[string]string{"赵春梅": "xinzhuang volunteer/zhangyong"},
		},
		"several villages": {
			file: "姓名,站点,职务,负责村\n赵春梅,曹家务乡派出所,辅警,辛屯，韩村镇 张永村\n钱大海,辛屯,执行联络员,\"辛屯村\n张永村\"\n",
			has:  map[string]string{"赵春梅": "caojiawu-post auxiliary_police/xinzhuang auxiliary_police/zhangyong", "钱大海": "xinzhuang enforcement/xinzhuang enforcement/zhangyong"},
		},
		"an unknown one of several villages": {file: "姓名,村,职务,范围\n赵春梅,辛屯,辅警,柳林村、韩村镇张永村\n", says: []string{"辖区里没有“柳林村”"}},
		"a character that GBK lacks":         {file: "姓名,站点,角色\n刘?,辛屯村站,网格员\n", says: []string{"wrong", "丢失"}},
		"群众 as the political status": {
			file: "姓名,身份,村\n赵春梅,群众,辛屯\n钱大海,中共党员,辛屯\n", choices: forAll(colRoles, "网格员"),
			has: map[string]string{"赵春梅": "xinzhuang grid_worker", "钱大海": "xinzhuang grid_worker"},
		},
		"群众 alone": {file: "姓名,身份,村\n赵春梅,群众,辛屯\n", says: []string{"不会收到报警"}, has: map[string]string{"赵春梅": "xinzhuang reporter"}},
		"an office's own headers, numbers and months": {
			file: "编号,网格员姓名,移动电话,所属网格,职务,开始,截止\n1,赵春梅,13800138101,辛屯村第一网格,专职网格员,2021.03,2027.06\n2,钱大海,,张永村,网格长兼调解员,,长期\n",
			has: map[string]string{"赵春梅": "xinzhuang 13800138101 grid_worker//2027-06-30/2021-03-01",
				"钱大海": "zhangyong grid_leader/zhangyong mediator/zhangyong"},
		},
		"places as people write them": {
			file: "姓名,乡镇,村,角色\n赵春梅,韩村,辛屯村民委员会,保安\n钱大海,韩村镇,永清县韩村镇张永村,volunteer\n孙立军,曹家务乡,派出所,供电所\n",
			has:  map[string]string{"赵春梅": "xinzhuang guard", "钱大海": "zhangyong volunteer", "孙立军": "caojiawu-post power"},
		},
		"a village in another township": {file: "姓名,乡镇,村,角色\n赵春梅,曹家务乡,辛屯村,志愿者\n", says: []string{"没有“曹家务乡 辛屯村”"}},
		"a skill that the rules lack": {
			file: "姓名,村,角色,特长\n赵春梅,辛屯,志愿者,唱歌、急救\n", says: []string{"没有“唱歌”"}, has: map[string]string{"赵春梅": "xinzhuang volunteer first_aid"},
		},
		"a row twice": {
			file: "姓名,村,角色\n赵春梅,辛屯,志愿者\n赵 春梅,辛屯村,志愿者\n", says: []string{"3 赵春梅 skipped"}, has: map[string]string{"赵春梅": "xinzhuang volunteer"},
		},
		"an admin of one village":     {file: "姓名,村,角色,范围\n赵春梅,辛屯,管理员,辛屯村\n", says: []string{"管理员管全县"}},
		"no role":                     {file: "姓名,村,角色\n赵春梅,辛屯,\n", says: []string{"没有填角色"}},
		"an end before the beginning": {file: "姓名,村,角色,开始,截止\n赵春梅,辛屯,志愿者,2027-01-01,2026-01-01\n", says: []string{"早于开始日期"}},
	} {
		t.Run(name, func(t *testing.T) {
			inOffice(t, func(o *office) {
				p, before := o.preview(c.file, c.choices), len(o.People.People())
				if o.says(p, c.says...); (p.Confirm == "") != (c.has == nil) {
					o.t.Fatalf("confirm is %q\n%s", p.Confirm, told(p))
				}
				if c.has == nil {
					return
				}
				o.bring(c.file, c.choices)
				for name, want := range c.has {
					o.has(name, want)
				}
				if added := len(o.People.People()) - before; added != len(c.has) {
					o.t.Errorf("%d people were added", added)
				}
				if again := o.preview(c.file, c.choices); again.Counts.Same != len(c.has) {
					o.t.Errorf("the same list again:\n%s", told(again))
				}
			})
		})
	}
}

func TestAnIdentityNumberIsNeitherShownNorStored(t *testing.T) {
	const number = "131023199001011234"
	inOffice(t, func(o *office) {
		file := strings.ReplaceAll("姓名,身份证号,电话,村,职务\n赵春梅,ID,13800138101,辛屯,志愿者\n钱大海ID,,,辛屯,志愿者\n孙立军,,ID,辛屯,志愿者\n李建国,,,ID,志愿者\n周建华,,,辛屯,ID\n", "ID", number)
		p := o.bring(file, api.ListChoices{SkipWrong: true, Words: []api.ListWord{{Word: number, Means: "volunteer"}}})
		o.counts(p, api.ListCounts{Added: 1, Wrong: 4})
		o.has("赵春梅", "xinzhuang 13800138101 volunteer")
		asPhone := o.preview(file, api.ListChoices{Columns: map[string]string{"身份证号": colPhone, "电话": ""}})
		o.says(asPhone, "2  wrong #“电话”里有身份证号")
		if all := asJSON(o.t, p, asPhone, o.remembers()); strings.Contains(all, number[6:14]) {
			o.t.Errorf("it is in %s", all)
		}
	})
}

// listVillages adds villages without a box to the county's record.
func (o *office) listVillages(villages ...alerts.ListedStation) {
	o.t.Helper()
	text, err := (&alerts.StationList{Version: 1, Stations: append(o.County.Listed(), villages...)}).JSON()
	if err != nil {
		o.t.Fatal(err)
	}
	o.settle(o.Door.PutConfig(o.t.Context(), o.clerk, "villages", alerts.KindStationsSet, 1, text))
}

// A county's list once had to wait for the last box, and two villages of one name stopped it.
func TestVillagesWithoutABoxAreHomes(t *testing.T) {
	inOffice(t, func(o *office) {
		o.listVillages(
			alerts.ListedStation{ID: "hongguang", Name: "虹光社区", Kind: alerts.Village, Township: "韩村镇"},
			alerts.ListedStation{ID: "hao-west", Name: "郝家场村", Kind: alerts.Village, Township: "韩村镇"},
			alerts.ListedStation{ID: "hao-east", Name: "郝家场村", Kind: alerts.Village, Township: "曹家务乡"},
		)
		const file = "乡镇,村,姓名,职务\n韩村镇,虹光居委会,陈兰志,网格员\n,郝家场,赵春梅,网格员\n曹家务,郝家场村,钱大海,网格员\n,虹明村,李建国,网格员\n"
		if p := o.preview(file); p.Confirm != "" || len(p.Questions) != 1 || p.Questions[0].Options[0].ID != "hongguang" {
			o.t.Errorf("asked: %+v", p.Questions)
		}
		o.counts(o.bring(file, api.ListChoices{SkipWrong: true}), api.ListCounts{Added: 3, Wrong: 1})
		o.has("陈兰志", "hongguang grid_worker")
		o.has("赵春梅", "hao-west grid_worker")
		o.has("钱大海", "hao-east grid_worker")
		o.counts(o.preview(o.export(false)), api.ListCounts{Same: len(o.People.People())})

		const unclear = "村,姓名,职务\n郝家场村,孙立军,网格员\n"
		o.bring(unclear, api.ListChoices{Words: []api.ListWord{{Word: "郝家场村", Means: "hao-east"}}})
		o.has("孙立军", "hao-east grid_worker")
		o.says(o.preview(unclear), "有 2 个地方叫“郝家场村”") // the next list may be the other township's
	})
}
