package lists

import (
	"strings"
	"testing"

	"hivemesh/node/api"
)

// answers are pairs of a word and its meaning, as the command line gives them.
func answers(pairs ...string) (c api.ListChoices) {
	for k := 0; k < len(pairs); k += 2 {
		c.Words = append(c.Words, api.ListWord{Word: pairs[k], Means: pairs[k+1]})
	}
	return c
}

// asks checks the words of a preview's open questions.
func (o *office) asks(p *api.ListPreview, want string) {
	o.t.Helper()
	var got []string
	for _, q := range p.Questions {
		got = append(got, q.Word)
	}
	if strings.Join(got, " ") != want {
		o.t.Errorf("asks about %q, want %q\n%s", got, want, told(p))
	}
}

// Last year's roles were added to this year's without a mark.
func TestTheClerkChoosesTheSheets(t *testing.T) {
	const head = "姓名,村,职务,电话\n"
	inOffice(t, func(o *office) {
		file := o.workbook(
			"2027年\n"+head+"赵春梅,辛屯,志愿者,13800138101",
			"说明\n每年一月填报",
			"2025年（旧）\n"+head+"赵春梅,辛屯,网格长,13800138101\n钱大海,辛屯,网格长,\n11010519491231002X,辛屯,网格长,")
		p := o.preview(file, api.ListChoices{SkipWrong: true})
		o.asks(p, "2027年 2025年（旧）")
		o.counts(p, api.ListCounts{Added: 2, Wrong: 1, Warned: 2})
		if p.Confirm == "" || p.Questions[1].Rows != 3 {
			o.t.Errorf("confirm %q, questions %+v", p.Confirm, p.Questions)
		}
		o.says(o.preview(file, answers("2027年", "读取")), "赵春梅 added !还没有选定读取哪些工作表")
		if all := told(o.preview(file, answers("*", "read"))); strings.Contains(all, "还没有选定") || !strings.Contains(all, "钱大海 added") {
			o.t.Error(all)
		}

		if none := o.preview(file, answers("*", "-")); none.Confirm != "" || len(none.Rows) != 0 || len(none.Meanings) != 2 {
			o.t.Errorf("with every sheet left out: %+v", none)
		}

		o.counts(o.bring(file, answers("2027年", "读取", "*", "-")), api.ListCounts{Added: 1})
		o.has("赵春梅", "xinzhuang 13800138101 volunteer")
		o.asks(o.preview(file), "2027年 2025年（旧）") // next year, 2027年 is the old one
		o.asks(o.preview(o.workbook("2027年\n"+head+"孙立军,辛屯,志愿者", "说明\n每年一月填报")), "")
	})
}

// The relative's number was taken without a mark.
func TestTheClerkSaysWhichNumberIsThePersonsOwn(t *testing.T) {
	const head, both = "姓名,村,职务,紧急联系人,联系电话,本人手机\n", "本人手机、联系电话"
	const file = head + "赵春梅,辛屯,志愿者,赵父,13800138109,13800138101\n钱大海,辛屯,志愿者,钱母,13800138108,\n"
	inOffice(t, func(o *office) {
		p := o.preview(file)
		o.asks(p, both)
		o.counts(p, api.ListCounts{Added: 2, Warned: 2})
		o.counts(o.preview(file, answers(both, "紧急联系人")), api.ListCounts{Added: 2, Warned: 2})
		if none := told(o.preview(file, answers(both, "-"))); strings.Contains(none, "电话：") {
			o.t.Error(none)
		}
		o.counts(o.bring(file, answers(both, "本人手机")), api.ListCounts{Added: 2})
		o.has("赵春梅", "xinzhuang 13800138101 volunteer")
		o.has("钱大海", "xinzhuang volunteer")

		o.bring(head + "孙立军,辛屯,志愿者,孙父,13800138107,13800138103\n")
		o.has("孙立军", "xinzhuang 13800138103 volunteer")
		o.bring("姓名,村,职务,联系电话\n李建国,辛屯,志愿者,13800138104\n")
		o.has("李建国", "xinzhuang 13800138104 volunteer")
	})
}

func TestWhichColumnsCouldBeTheNumber(t *testing.T) {
	inOffice(t, func(o *office) {
		for _, c := range []struct{ head, cells, asks string }{
			{"联系电话,紧急联系人,联系电话", ",赵父,13800138109", "联系电话 联系电话(F)"},
			{"电话,紧急联系人,手机", "0316-6221234,赵父,13800138109", "手机 电话"},
			{"电话,手机", "13800138101,13800138109", "手机 电话"},
			{"电话,手机", "0316-6221234,13800138101", ""},
			{"手机,座机", "13800138101,0316-6221234", ""},
			{"手机,微信", "13800138101,13800138101", ""},
			{"手机,家属电话", "13800138101,13800138109", ""},
			{"手机,证件", "13800138101,11010519491231002X", ""},
		} {
			o.asks(o.preview("姓名,村,职务,"+c.head+"\n赵春梅,辛屯,志愿者,"+c.cells), strings.ReplaceAll(c.asks, " ", "、"))
		}
	})
}

func TestAnOfficerOfTwoVillages(t *testing.T) {
	const head = "姓名,所在村,职务,电话\n"
	const east, west = "陶立新,东村,包村民警,13800138101\n", "陶立新,辛屯,包村民警,13800138101\n"
	forms := []string{east + west, "陶立新,东村、辛屯,包村民警,13800138101\n", "陶立新,东村 辛屯,包村民警,\n", west + east, "陶立新,辛屯、东村,包村民警,\n"}
	for _, first := range forms[:2] {
		inOffice(t, func(o *office) {
			o.addEastVillage()
			o.counts(o.bring(head+first), api.ListCounts{Added: 1, Warned: 1})
			o.has("陶立新", "dongcun 13800138101 officer/dong officer/xinzhuang")
			for _, again := range append(forms, east) {
				o.counts(o.preview(head+again), api.ListCounts{Same: 1})
			}
			o.says(o.preview(head+west), "名单不调动人员")
		})
	}
}

func TestAVillageThatIsLeftOutDoesNotWidenARole(t *testing.T) {
	const head = "姓名,所在村,职务,电话\n"
	inOffice(t, func(o *office) {
		o.addEastVillage()
		o.bring(head+"陶立新,南村,包村民警,13800138101\n陶立新,东村,包村民警,13800138101\n", api.ListChoices{SkipWrong: true})
		o.has("陶立新", "dongcun 13800138101 officer/dong")
		o.bring(head+"邹文华,南村、东村,包村民警,\n", answers("南村", "-"))
		o.has("邹文华", "dongcun officer/dong")
		o.bring(head + "冯志远,远方村、东村,包村民警,\n") // 远方村 has no border
		o.has("冯志远", "yuanfang officer/v:yuanfang officer/dong")
		o.says(o.preview(head+"马文兰,东村、韩村镇派出所,包村民警,\n"), "马文兰 wrong #此人写在几个地方")
	})
}
