package lists

import (
	"fmt"
	"testing"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/harness/roomtest"
)

func TestRowsFindThePeopleWhoAreKnown(t *testing.T) {
	inOffice(t, func(o *office) {
		o.bring("姓名,电话,站点,角色\n贾平,13800138000,辛屯,志愿者\n同名,13800138001,辛屯,志愿者\n同名,13800138002,辛屯,网格员\n")
		id := string(o.id("贾平"))
		for row, want := range map[string]string{
			",贾平,138 0013 8000,辛屯,志愿者":         "贾平 same",
			",贾\u3000平,+86 13800138000,辛屯,志愿者": "贾平 same",
			",贾平,,辛屯,志愿者":                      "贾平 same",
			",贾平,13800138000,辛屯,志愿者、网格员":       "贾平 changed +角色：网格员",
			",贾平,13900139000,辛屯,志愿者":           "贾平 added !这里已有一个同名的人（电话尾号 8000）",
			",贾安,13800138000,辛屯,志愿者":           "贾安 added !这个电话已登记在贾平名下",
			",贾平,,张永,志愿者":                      "贾平 added",
			",贾平,13800138000,张永,志愿者":           "wrong #此人已登记在辛屯村站",
			",王 强,,韩村镇派出所,民警":                  "王强 same",
			",王强,13900139000,韩村镇派出所,民警":        "王强 changed +电话：139 0013 9000",
			",同名,13800138002,辛屯,网格员":           "同名 same",
			",同名,,辛屯,网格员":                      "wrong #辛屯村站有 2 个同名的人",
			"A7,贾平,13800138000,辛屯,志愿者":         "贾平 same",
			id + ",贾平,13900139000,,":           "贾平 changed !电话：原尾号 8000，改为 139 0013 9000",
			id + ",贾平,13900138000,,":           "!电话：原为 138 **** 8000，改为 139 0013 8000。",
			id + ",贾平,13822228000,,":           "!电话：原为 138 **** 8000，改为 138 2222 8000，中间几位不同。",
			id + ",贾萍,,,":                      "贾萍 changed !姓名：原为“贾平”",
			id + ",贾安,13900139000,,":           "!姓名和电话都变了",
			id + ",贾平,无,,":                     "贾平 changed -去掉电话（尾号 8000）",
			id + ",贾平,,张永,":                    "wrong #此人已登记在辛屯村站",
		} {
			o.says(o.preview("编号,姓名,电话,站点,角色\n"+row+"\n"), want)
		}
	})
}

// The second list has fewer columns. It once took a skill from one person, and area and last day from another.
func TestTheDotInANameMakesNoSecondPerson(t *testing.T) {
	inOffice(t, func(o *office) {
		const head = "姓名,电话,站点,角色\n"
		o.bring(head + "阿某·买某,13800138000,辛屯,志愿者\n阿某•买某,13800138000,辛屯,网格员\n")
		for _, dot := range []string{"·", "•", "・", "‧", ".", "．", " • "} {
			o.says(o.preview(head+"阿某"+dot+"买某,13800138000,辛屯,志愿者、网格员\n"), "买某 same")
		}
	})
}

func TestAMissingColumnOrAnEmptyCellChangesNothing(t *testing.T) {
	inOffice(t, func(o *office) {
		o.bring("姓名,电话,站点,角色,范围,开始,截止,技能\n钱大海,13800138102,韩村镇派出所,辅警,韩村镇,1999-01-01,2027-06-30,急救\n")
		for _, file := range []string{
			"姓名,电话,站点,角色\n钱大海,13800138102,韩村镇派出所,辅警\n",
			"姓名,站点\n钱大海,韩村镇派出所\n",
			"姓名,电话,站点,角色,范围,开始,截止,技能\n钱大海,,韩村镇派出所,辅警,,/,-,\n",
			fmt.Sprintf("编号,姓名\n%s,钱大海\n", o.id("钱大海")),
		} {
			o.counts(o.bring(file), api.ListCounts{Same: 1})
		}
		o.has("钱大海", "hancun-post 13800138102 auxiliary_police/韩村镇/2027-06-30/1999-01-01 first_aid")
	})
}

func TestAListLetsNobodyBackIn(t *testing.T) {
	const head, row = "姓名,电话,站点,角色\n", "孙立军,13800138103,韩村镇派出所,辅警\n"
	inOffice(t, func(o *office) {
		o.bring(head + row)
		id, exported := o.id("孙立军"), o.export(true)
		o.end("孙立军")
		for _, file := range []string{
			head + row,
			head + "孙立军,13800138103,韩村镇派出所,志愿者\n",
			head + "孙立军,13900139000,韩村镇派出所,辅警\n",
			head + "孙利军,13800138103,辛屯,辅警\n",
			exported,
		} {
			if p := o.bring(file); p.Counts.Skipped != 1 || p.Counts.Added+p.Counts.Changed > 0 {
				o.t.Errorf("%+v", p.Counts)
			} else {
				o.says(p, "已被停用")
			}
		}
		o.bring(fmt.Sprintf("编号,姓名,电话,角色\n%s,孙立军,13900139000,\n", id))
		o.has("孙立军", "hancun-post 13900139000")

		// The ids of people are no UUIDs: this row was taken for a new person with a number of the office's own.
		o.change(roomtest.Post, api.PersonChange{ID: id, Remove: true})
		o.says(o.preview(exported), "孙立军 wrong #系统里没有这个编号的人")
	})
}

func TestAListRestoresNoSingleRole(t *testing.T) {
	const head = "姓名,站点,角色\n"
	inOffice(t, func(o *office) {
		o.bring(head + "孙立军,辛屯,志愿者、辅警\n")
		o.end("孙立军", alerts.AuxiliaryPolice)
		for range 2 { // after the first, the register no longer has the role
			o.says(o.bring(head+"孙立军,辛屯,志愿者、辅警、网格员\n"), "!角色“辅警”已被停用")
			o.has("孙立军", "xinzhuang volunteer grid_worker")
		}
	})
}

// The second row of a person is not shown, so what it assumes must stand in the first.
func TestAMergedRowKeepsItsNotesAndWarnings(t *testing.T) {
	inOffice(t, func(o *office) {
		p := o.preview("姓名,村,角色,所属网格,备注\n赵春梅,辛屯,志愿者,,\n赵春梅,辛屯,网格员,河西片,已辞职\n")
		o.says(p, "已合并", "!备注里写着“辞职”", "!辛屯村还没有网格“河西片”")
	})
}
