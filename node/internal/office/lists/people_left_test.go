package lists

import (
	"testing"

	"hivemesh/node/api"
)

// Offices keep those who have left on their lists. They were once imported like the others, and would have heard alarms.
func TestWhoHasLeftIsNotImported(t *testing.T) {
	const head, row = "姓名,村,职务", "\n赵春梅,辛屯,网格员"
	const gone, doubt, stays = "赵春梅 skipped #", "赵春梅 added !", "赵春梅 added +"
	inOffice(t, func(o *office) {
		for sheet, want := range map[string]string{
			"已离职人员\n" + head + row:                               gone + "此人列在“已离职人员”里，按已离开算，不导入。",
			"表二\n离任村干部名单\n" + head + row:                         gone,
			"名单\n" + head + "\n=二、已退出人员\n=（一）张永村\n=（二）辛屯村" + row: gone,
			"名单\n" + head + ",是否在岗" + row + ",否":                 gone + "是否在岗一栏写着“否”",
			"名单\n" + head + ",状态" + row + ",已离职":                 gone,
			"名单\n" + head + ",状态" + row + ",不在岗":                 gone,
			"名单\n" + head + ",状态" + row + ",已注销":                 gone,
			"名单\n" + head + ",状态" + row + ",开除":                  gone,
			"名单\n" + head + ",是否离职" + row + ",是":                 gone,
			"名单\n" + head + ",离职日期" + row + ",1999.3.1":          gone + "离职一栏写着“1999.3.1”",
			"离职\n" + head + ",电话\n赵春梅,没有的村,楼长,138":               gone,

			"名单\n" + head + ",离职日期" + row + ",2001.3.1": doubt,
			"名单\n" + head + ",状态" + row + ",拟离职":        doubt,
			"退休志愿者\n" + head + row:                      doubt,
			"在职及离职人员\n" + head + row:                    doubt,

			"在职及离职人员\n" + head + ",是否在岗" + row + ",是":     stays,
			"在职及离职人员\n" + head + "\n=一、在职人员" + row:        stays,
			"名单\n网格员名单（不含离职人员）\n注：离职的不再列入\n" + head + row: stays,
			"名单\n" + head + ",状态" + row + ",未离职":          stays,
			"名单\n" + head + ",是否离职" + row + ",否":          stays,
			"名单\n" + head + ",离职日期" + row + ",至今":         stays,
			"名单\n" + head + ",离职日期" + row + ",/":          stays,
		} {
			p := o.preview(o.workbook(sheet))
			if o.says(p, want); len(p.Questions) > 0 {
				o.t.Errorf("%q asks %+v", sheet, p.Questions)
			}
		}
	})
}

func TestAListEndsNobodyButSaysWhoHasLeft(t *testing.T) {
	inOffice(t, func(o *office) {
		o.bring("姓名,村,职务,电话\n赵春梅,辛屯,网格员,13800138101\n钱大海,辛屯,网格员,\n孙立军,辛屯,网格员,\n李建国,辛屯,网格员,\n")
		o.end("孙立军")
		p := o.bring(o.workbook("在职\n姓名,村,职务\n周建华,辛屯,网格员",
			"已离职人员\n姓名,村,职务,电话\n赵春梅,张永,辅警,13800138101\n钱大海,辛屯,辅警\n孙立军,辛屯,网格员\n李建国,张永,网格员\n吴秀英,辛屯,网格员"), answers("*", "read"))
		o.counts(p, api.ListCounts{Added: 1, Skipped: 5, Warned: 2})
		o.says(p, "赵春梅 skipped !辛屯村站的赵春梅仍在册", "钱大海 skipped !", "点“停用此人”")
		o.has("赵春梅", "xinzhuang 13800138101 grid_worker")
		o.has("钱大海", "xinzhuang grid_worker")
		o.has("吴秀英")
	})
}

func TestAnUnknownStatusIsAQuestion(t *testing.T) {
	const file = "姓名,村,职务,状态\n赵春梅,辛屯,网格员,正常\n钱大海,辛屯,网格员,借调\n孙立军,辛屯,网格员,不正常\n李建国,辛屯,网格员,0\n"
	inOffice(t, func(o *office) {
		o.counts(o.preview(file), api.ListCounts{Added: 1, Wrong: 3})
		o.bring(file, api.ListChoices{Words: []api.ListWord{{Word: "借调", Means: "在岗"}, {Word: "不正常", Means: "已离开"}, {Word: "0", Means: "left"}}})
		o.has("钱大海", "xinzhuang grid_worker")
		o.has("孙立军")
		if p := o.preview(file); len(p.Questions) != 1 || p.Questions[0].Word != "0" {
			o.t.Errorf("asked again: %+v", p.Questions)
		}
	})
}
