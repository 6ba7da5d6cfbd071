package rulesform

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"hivemesh/alerts"
	"hivemesh/configs"
	"hivemesh/node/api"
)

var (
	shipped = string(configs.Rules)
	places  = Places{Grids: []alerts.Coded{coded("xintun", "辛屯村", "Xintun")}, Posts: []alerts.Coded{coded("post", "韩村派出所", "Hancun post")}}
)

// edits reads lines such as "set categories fire rings 800", "add categories new 溺水 emergency" and "remove roles power".
func edits(lines ...string) (out []api.RuleEdit) {
	for _, line := range lines {
		w := append(strings.SplitN(line, " ", 5), "", "")
		if w[0] == "add" {
			out = append(out, api.RuleEdit{Do: w[0], Section: w[1], Row: w[2], Value: w[3], From: w[4]})
		} else {
			out = append(out, api.RuleEdit{Do: w[0], Section: w[1], Row: w[2], Field: w[3], Value: w[4]})
		}
	}
	return out
}

func fill(t *testing.T, lines ...string) *api.RulesForm {
	t.Helper()
	form, err := places.Fill(shipped, shipped, edits(lines...))
	if err != nil {
		t.Fatalf("%q: %v", lines, err)
	}
	return form
}

func chinese(list []alerts.Text) (out []string) {
	for _, t := range list {
		out = append(out, t.Zh)
	}
	return out
}

var aRound = []string{"add rounds r", "set rounds r grid 辛屯村", "set rounds r words 查看路灯"}

func TestEditsAreSaidInTheClerksWords(t *testing.T) {
	for _, c := range []struct{ edits, want []string }{
		{[]string{"set categories fire rings １.５公里，3 km、8000，全县"}, []string{"火情：第一圈 1 公里 → 1.5 公里"}},
		{[]string{"set categories help rings 500"}, []string{"求助：报警范围 1 公里、3 公里 → 500 米"}},
		{[]string{"set categories fire nearby 消火栓,除颤仪", "set categories missing nearby none"},
			[]string{"走失人员：显示附近的 水塘（默认） → 不显示", "火情：显示附近的 消火栓、水塘（默认） → 消火栓、除颤仪"}},
		// Three other categories wake whom this one's anchor names.
		{[]string{"set categories security wakes 民警,供电所,dispatcher,township_centre,county_centre"}, []string{"治安警情：增加叫醒 供电所", "治安警情：不再叫醒 辅警"}},
		{[]string{"set categories fire grade 二级", "set categories fire card.do 快跑: #1", "set categories fire clocks.arrive 90秒"},
			[]string{"火情：级别 一级 特别重大 → 二级 重大", "火情：要做什么 “拨打119，协助疏散，打开消防通道” → “快跑: #1”", "火情：到场时限 按级别 → 90 秒",
				"火情：要做什么（英文）不再保留，英文屏幕改为显示中文"}},
		{[]string{"set clocks 4 close 10天", "set clocks 1 arrive"}, []string{"一级 特别重大：到场时限 5 分钟 → 不限", "四级 一般：办结时限 15 天 → 10 天"}},
		{[]string{"set retention retention 文字和照片保存年限 8"}, []string{"保存期限：文字和照片保存年限（年） 5 → 8"}},
		{[]string{"remove categories abduction"}, []string{"删除类别：疑似拐骗", "容易混淆的类别：有改动"}},
		{[]string{"remove categories dispute"}, []string{"删除类别：矛盾纠纷", "容易混淆的类别：有改动", "统计项目：有改动"}},
		{[]string{"add categories theft 盗窃 security", "set categories theft wakes officer", "set categories theft card.do", "set categories theft card.dont"},
			[]string{"新增类别：盗窃；级别 二级 重大；需要人数 2；报警范围 8 公里、全县；叫醒谁 民警；发生了什么 “盗窃”；办结结果 “现场处置完毕”、“移交公安办理”、“移交消防、急救”、“已送医院”、“核查属误报”"}},
		{[]string{"add roles gas 燃气公司", "remove roles water"}, []string{"新增部门或角色：燃气公司；权限等同于 归口部门", "删除部门或角色：供水公司"}},
		{append(aRound, "set rounds r on 周一,周四", "set rounds r at 14:30", "set rounds r roster post", "set rounds r turn 网格员"),
			[]string{"新增定期任务：巡查任务（辛屯村）；任务内容 “查看路灯”；每周哪几天 周一、周四；几点发出 14:30；由本村哪些人轮流去 网格员"}},
		{[]string{"set controller controller name.zh 县公安局", "set controller controller contact 0316110"}, []string{
			"个人信息负责单位：单位名称 （空） → “县公安局”", "个人信息负责单位：联系电话或地址 （空） → “0316110”"}},
	} {
		form := fill(t, c.edits...)
		if diff := cmp.Diff(c.want, chinese(form.Differences)); diff != "" || len(form.Mistakes) > 0 {
			t.Errorf("%q: %v (-want +got)\n%s", c.edits, form.Mistakes, diff)
		}
	}
}

// A drowning that was modelled on a fire rang as a fire, asked what was burning, and called for firefighters.
func TestANewCategoryHasNoWordsOfItsModel(t *testing.T) {
	inForce, _ := Read(shipped)
	for _, id := range []string{"fire", "dispute", "domestic_violence"} {
		form, model := fill(t, "add categories new 溺水 "+id), inForce.Categories[id]
		after, _ := Read(form.Text)
		if len(form.Mistakes) > 0 || len(form.Differences) != 1+len(model.Raises) {
			t.Fatalf("from %s: mistakes %v, differences %v", id, form.Mistakes, form.Differences)
		}
		c := after.Categories["new"]
		card := alerts.Card{What: "溺水", Do: "注意自身安全，看到情况随时报告", Dont: "不要冒险"}
		if model.Sealed {
			card = model.Card
		}
		if c.Card != card || c.CardEn != (alerts.Card{}) || c.Sealed != model.Sealed {
			t.Errorf("from %s: cards %v and %v, sealed %v", id, c.Card, c.CardEn, c.Sealed)
		}
		var asked []string
		for _, q := range c.Asks {
			asked = append(asked, q.Name.Zh)
		}
		var want []string
		switch id {
		case "fire":
			want = []string{"具体在哪里", "现在是什么情况"}
		case "dispute": // its answers keep violence from the village
			want = []string{model.Asks[1].Name.Zh, model.Asks[2].Name.Zh, model.Asks[3].Name.Zh}
		}
		if !slices.Equal(asked, want) {
			t.Errorf("from %s: asks %q, want %q", id, asked, want)
		}
		if id == "fire" && (!cmp.Equal(c.Needs, inForce.Categories["emergency"].Needs) || !c.Asks[0].Public) {
			t.Errorf("from a fire: needs %v, asks %v", c.Needs, c.Asks)
		}
	}
}

func TestOneEditChangesOneLine(t *testing.T) {
	got := fill(t, "set categories fire wanted 6").Text
	if diff := cmp.Diff(strings.Replace(shipped, "wanted: 5", "wanted: 6", 1), got); diff != "" {
		t.Error(diff)
	}
}

func TestEveryFieldTakesTheValueThatItShows(t *testing.T) {
	var all []api.RuleEdit
	for _, r := range fill(t).Rows {
		for _, f := range r.Fields {
			all = append(all, api.RuleEdit{Do: "set", Section: r.Section, Row: r.ID, Field: f.ID, Value: f.Value})
		}
	}
	for some := range slices.Chunk(all, MaxEdits) {
		form, err := places.Fill(shipped, shipped, some)
		if err != nil || len(form.Mistakes)+len(form.Differences) > 0 {
			t.Fatalf("%v %+v", err, form)
		}
	}
	if _, err := places.Fill(shipped, shipped, all[:MaxEdits+1]); err == nil {
		t.Error("too many edits were taken")
	}
}

func TestMistakesStandAtTheirFieldsInChinese(t *testing.T) {
	latin := regexp.MustCompile(`[A-Za-z]`)
	for _, c := range []struct {
		edits []string
		want  string
	}{
		{[]string{"set categories fire rings 1.5"}, "火情 · 报警范围：第一圈：不到 50 米"},
		{[]string{"set categories fire rings 3km,800m"}, "火情 · 报警范围：第二圈必须比第一圈大"},
		{in("traffic", "rings=", "问题1的回答给赶来的人看=否", "问题2的回答给赶来的人看=否"), "交通事故 · 问题3的回答给赶来的人看：这个类别上报时的回答"},
		{[]string{"set categories fire wakes"}, "火情 · 叫醒谁：有报警范围"},
		{[]string{"set categories fire card.what"}, "火情 · 发生了什么：会报警的类别"},
		{[]string{"set categories fire wanted 五"}, "火情 · 需要人数：请填 0 到 1000"},
		{[]string{"set categories fire name.zh 求助"}, "求助 · 名称：已经有“求助”了"},
		{[]string{"set categories domestic_violence wakes volunteer"}, "家庭暴力 · 叫醒谁：保密类别"},
		{[]string{"set categories test grade 1"}, "通信测试 · 级别：通信测试只能"},
		{[]string{"set categories dispute clocks.answer 30m"}, "矛盾纠纷：这个类别先在村里"},
		{[]string{"set clocks 1 answer 15"}, "一级 特别重大 · 应答时限：请填 1 秒到"},
		{[]string{"set categories fire wakes power", "remove roles power"}, "火情 · 叫醒谁：这里还用到"},
		{[]string{"remove categories help", "set categories help wanted 1"}, "规则 · 需要人数：要修改的这一项已不存在"},
		{[]string{"set controller controller contact 110"}, "个人信息负责单位 · 单位名称：请填写"},
		{aRound[:2], "巡查任务（辛屯村） · 任务内容：这一项必须填写"},
		{append(aRound, "set rounds r every"), "巡查任务（辛屯村） · 每隔几天：请填写每隔几天"},
		{append(aRound, "set rounds r turn volunteer"), "巡查任务（辛屯村） · 由本村哪些人轮流去：其中有人员不能"},
		{append(aRound, "set rounds r category fire"), "火情（辛屯村） · 任务类别：所选类别会发出报警"},
		{append(aRound, "remove categories inspection"), "定期任务（辛屯村） · 任务类别：所选类别已删除"},
	} {
		var got []string
		for _, m := range fill(t, c.edits...).Mistakes {
			got = append(got, m.Where.Zh+"："+m.What.Zh)
		}
		if len(got) != 1 || !strings.HasPrefix(got[0], c.want) || latin.MatchString(got[0]) {
			t.Errorf("%q: got %q, want %s…", c.edits, got, c.want)
		}
	}
}

func TestChangesOutsideTheFormAreNamed(t *testing.T) {
	before, _ := Read(shipped)
	after, _ := Read(strings.NewReplacer("version: 2", "version: 3", "calls: 3", "calls: 2", "witnessed: true", "witnessed: false", "by: [mediator, village_cadre],", "by: [mediator],", "sealed: true", "sealed: false").Replace(shipped))
	const outside = "：表单之外的设置有改动（由谁办理、村里先办等）"
	want := []string{"疑似拐骗" + outside, "家庭暴力：不再保密", "性侵害：不再保密", "矛盾纠纷" + outside, "回访次数：有改动"}
	if diff := cmp.Diff(want, chinese(Differences(before, after))); diff != "" {
		t.Error(diff)
	}
}

func TestWhoWouldHearAFire(t *testing.T) {
	here, next := alerts.Point{Lon: 116.5, Lat: 39.3}, alerts.Point{Lon: 116.5, Lat: 39.312} // 1.3 km apart
	lives := func(at alerts.Point, bell bool, roles ...alerts.Role) alerts.Candidate {
		return alerts.Candidate{Listener: alerts.Listener{Subject: alerts.Subject{Person: "p", Roles: roles}, At: &at, Duty: true}, Bell: bell}
	}
	inForce, _ := Read(shipped)
	draft, _ := Read(fill(t, "set categories fire rings 1500", "set roles power as 志愿者").Text)
	all := Audience{InForce: inForce, People: []alerts.Candidate{
		lives(here, false, alerts.GridWorker), lives(here, true, alerts.Mediator), lives(here, true, "power", alerts.DepartmentDesk),
		lives(next, true, alerts.Volunteer), lives(next, false, alerts.Volunteer), lives(next, false, alerts.Volunteer), lives(next, false, alerts.Dispatcher),
	}, Pages: []alerts.ListenerCount{
		{At: alerts.Square(next), Roles: []alerts.Role{alerts.Volunteer}, N: 2}, {At: alerts.Square(next), Roles: []alerts.Role{alerts.KioskRole}, N: 1},
	}}
	now, then := all.Hearing(inForce, "fire", alerts.Place{Point: &here}), all.Hearing(draft, "fire", alerts.Place{Point: &here})
	want := []api.Hearers{{Registered: 1}, {Registered: 4, Open: 2, Rung: 1, Reached: 2}, {Registered: 5, Open: 2, Rung: 2, Reached: 3}, {Registered: 1}}
	if diff := cmp.Diff(want, []api.Hearers{now.Rings[0].All, now.Rings[1].All, then.Rings[0].All, now.Desks}); diff != "" {
		t.Errorf("first and second ring, the wider first ring, desks: (-want +got)\n%s", diff)
	}
	if now.Rings[0].Screens != 0 || then.Rings[0].Screens != 1 {
		t.Errorf("kiosks: %d now, %d in the wider ring", now.Rings[0].Screens, then.Rings[0].Screens)
	}
}
