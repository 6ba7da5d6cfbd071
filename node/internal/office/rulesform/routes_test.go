package rulesform

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

func facility(pairs ...string) []string { return in("public_facility", pairs...) }

// routed are rules that send lamps to the power company, and all else to the civil affairs office.
func routed(t *testing.T) string {
	form, r := edited(t, shipped, facility("refers.all.to=民政所", "refers.about.lamp.instructions=请检修", "refers.about.lamp.to=供电所")...)
	want := []alerts.Route{{To: "power", Question: "about", Answer: "lamp", Instructions: "请检修"}, {To: "civil_affairs"}}
	if diff := cmp.Diff(want, r.Categories["public_facility"].Refers); diff != "" {
		t.Fatal(diff)
	}
	return form.Text
}

func TestRoutesAreAddedChangedAndRemoved(t *testing.T) {
	const lamps, gone = "公共设施：“什么坏了：路灯、电线”", "不再自动转给供电所"
	text := routed(t)
	for _, c := range []struct{ edits, want []string }{
		{facility("refers.about.water.to=water"), []string{"公共设施：“什么坏了：自来水”直接转给供水公司"}},
		{facility("refers.about.lamp.to=法院", "refers.about.lamp.instructions="), []string{lamps + "原来转给供电所，改为转给法院", lamps + "给部门的话：（空）"}},
		{facility("refers.about.lamp.to="), []string{lamps + gone}},
		{facility("asks.about.choices.remove=lamp"), []string{"公共设施：删除问题“什么坏了”的选项“路灯、电线”", lamps + gone}},
		{facility("asks.remove=about"), []string{"公共设施：删除问题“什么坏了”", lamps + gone}},
		{[]string{"remove roles power"}, []string{lamps + gone, "删除部门或角色：供电所"}},
		{append([]string{"add roles gas 燃气公司"}, in("service", "refers.all.to=gas")...), []string{"民生服务：“这一类的事”直接转给燃气公司", "新增部门或角色：燃气公司；权限等同于 归口部门"}},
	} {
		form, _ := edited(t, text, c.edits...)
		if diff := cmp.Diff(c.want, chinese(form.Differences)); diff != "" {
			t.Errorf("%q (-want +got)\n%s", c.edits, diff)
		}
	}
	if _, r := edited(t, text, "add categories gas 燃气 public_facility"); len(r.Categories["gas"].Refers) > 0 {
		t.Error("a copy goes to the department of its model")
	}
}

func TestWrongRoutesAreRefusedAtTheirFields(t *testing.T) {
	const lamps = "公共设施 · “什么坏了：路灯、电线”转给："
	text := routed(t)
	for _, c := range []struct {
		edits []string
		want  string
	}{
		{facility("refers.about.lamp.to=律师"), lamps + "归口规则里的“律师”不是部门"},
		{[]string{"set roles power as 志愿者"}, lamps + "归口规则里的“供电所”不是部门"},
		{facility("asks.about.post=lamp"), lamps + "归口规则用到的问题或选项不存在，或者是直接报给派出所的选项"},
		{facility("rings=500", "wakes=网格员"), lamps + "会发出报警"},
		{facility("refers.about.road.instructions=快修"), "公共设施 · “什么坏了：道路、井盖”转给：请选择转给哪个部门"},
		{facility("refers.about.lamp.instructions=" + strings.Repeat("修", 201)), "公共设施 · “什么坏了：路灯、电线”给部门的话：最多 200 个字"},
		{in("domestic_violence", "refers.all.to=民政所"), "家庭暴力 · “这一类的事”转给：会发出报警、保密"},
	} {
		form, err := places.Fill(text, text, edits(c.edits...))
		if err != nil {
			t.Fatal(err)
		}
		var got []string
		for _, m := range form.Mistakes {
			got = append(got, m.Where.Zh+"："+m.What.Zh)
		}
		if len(got) != 1 || !strings.HasPrefix(got[0], c.want) || regexp.MustCompile(`[A-Za-z]`).MatchString(got[0]) {
			t.Errorf("%.80q: got %q, want %s…", c.edits, got, c.want)
		}
	}
}

func TestNoRouteIsOfferedThatWouldBeRefused(t *testing.T) {
	older := places
	older.County.Older = func(format uint64) bool { return format >= alerts.FormatAffairs }
	for _, c := range []struct {
		places     Places
		row, field string
		want       bool
	}{
		{places, "dispute", "refers.blows.no.to", true}, {places, "dispute", "refers.blows.hurt.to", false},
		{places, "fire", "refers.all.to", false}, {older, "service", "refers.all.to", false},
	} {
		form, _ := c.places.Fill(shipped, shipped, nil)
		row := form.Rows[slices.IndexFunc(form.Rows, func(r api.RuleRow) bool { return r.ID == c.row })]
		if slices.ContainsFunc(row.Fields, func(f api.RuleField) bool { return f.ID == c.field }) != c.want {
			t.Errorf("%s has %s: %v", c.row, c.field, !c.want)
		}
	}
}

func TestAGroupIsRemovedFromTheListsThatNameIt(t *testing.T) {
	form, _ := edited(t, shipped, "remove roles errand_group")
	want := []string{"跑腿代办：村里先找网格员、网格长、村干部", "删除部门或角色：民事服务组", "操作权限：去掉民事服务组，别的不变"}
	if diff := cmp.Diff(want, chinese(form.Differences)); diff != "" {
		t.Error(diff)
	}
	edited(t, shipped, "remove roles proposal_group", "remove roles review_group", "remove categories proposal")
	// Without its only role, a step would be open to everybody.
	for old, alone := range map[string]string{
		"by: [mediator, village_cadre],": "by: [errand_group],",
		"[{tell: [errand_group], within: 2h}, {tell: [grid_worker, grid_leader, village_cadre]}]": "[{tell: [errand_group]}]",
	} {
		text := strings.Replace(shipped, old, alone, 1)
		form, _ := places.Fill(text, text, edits("remove roles errand_group"))
		if form.Text != text || len(form.Mistakes) != 1 || !strings.Contains(form.Mistakes[0].What.Zh, "保留") {
			t.Errorf("%s: %v", alone, form.Mistakes)
		}
	}
}
