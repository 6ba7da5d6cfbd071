package rulesform

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/textfile"
)

// in returns edits of one category, written as on the command line.
func in(category string, pairs ...string) (lines []string) {
	for _, pair := range pairs {
		lines = append(lines, "set categories "+category+" "+strings.Replace(pair, "=", " ", 1))
	}
	return lines
}

// The lists of these categories are shared with others through anchors: a difference in any of those fails the test.
func TestQuestionsStepsAndOutcomesAreChangedOneByOne(t *testing.T) {
	for _, c := range []struct{ edits, want []string }{
		{in("fire", "问题3=烧的是什么"), []string{"问题“什么着火”改写为“烧的是什么”", "问题“烧的是什么”的英文不再保留，英文屏幕改为显示中文"}},
		{in("fire", "问题3的英文=What burns", "问题3=烧的是什么"), []string{"问题“什么着火”改写为“烧的是什么”", "问题“烧的是什么”的英文 “What is burning” → “What burns”"}},
		{in("fire", "新增问题=有没有煤气罐, 几个", "新增问题=有没有煤气罐, 几个", "删除问题=什么着火"), []string{"删除问题“什么着火”", "新增问题“有没有煤气罐, 几个”"}},
		{in("fire", "上移问题=3", "问题3的回答给赶来的人看=否"), []string{"问题的顺序改为 “哪里着火”、“什么着火”、“里面有没有人”", "问题“什么着火”的回答给赶来的人看 是 → 否"}},
		{in("emergency", "删除问题3的选项=不清楚", "新增问题3的选项=越来越危险"), []string{"删除问题“现在还有没有危险”的选项“不清楚”", "新增问题“现在还有没有危险”的选项“越来越危险”"}},
		{in("dispute", "删除问题3的选项=township"), []string{
			"删除问题“先请谁来处理”的选项“不经村里，直接到乡镇”", "问题“先请谁来处理”选了哪些就不告诉村里 不经村里，直接到乡镇 → （空）"}},
		{in("dispute", "新增问题3的选项=派出所"), []string{
			"新增问题“先请谁来处理”的选项“派出所”", "问题“先请谁来处理”选了哪些就不告诉村里 不经村里，直接到乡镇 → 不经村里，直接到乡镇、派出所"}},
		{in("emergency", "删除办结结果=移交消防、急救", "新增办结结果=已送医"), []string{"删除办结结果“移交消防、急救”", "新增办结结果“已送医”"}},
		{in("fire_hazard", "删除步骤=现场查看"), []string{
			"删除步骤“现场查看”", "步骤“责令整改”的前一步 现场查看 → 不限", "办结结果“核查无此隐患”要先做的步骤 现场查看（不属实） → （空）"}},
		{in("assistance", "删除步骤2的结果=已搬走"), []string{"删除步骤“寻访”的结果“已搬走”", "办结结果“查无此人”要先做的步骤 寻访（已搬走、查无此人） → 寻访（查无此人）"}},
		{in("dispute", "步骤4的前一步=不限"), []string{"步骤“履行回访”的前一步 签订调解协议 → 不限", "步骤“履行回访”在前一步之后的时限 7 天 → 不限"}},
		{in("help", "新增步骤=联系家属", "办结结果1要先做的步骤=联系家属"), []string{"新增步骤“联系家属”", "办结结果“现场处置完毕”要先做的步骤 （空） → 联系家属"}},
		{in("missing", "是否寻人=不是寻人"), []string{"是否寻人 寻人：步行 → 不是寻人"}},
	} {
		form := fill(t, c.edits...)
		var got []string
		for _, line := range chinese(form.Differences) {
			_, what, _ := strings.Cut(line, "：")
			got = append(got, what)
		}
		if diff := cmp.Diff(c.want, got); diff != "" || len(form.Mistakes) > 0 {
			t.Errorf("%q: %v (-want +got)\n%s", c.edits, form.Mistakes, diff)
		}
	}
}

func TestWrongChangesOfListsAreNamed(t *testing.T) {
	var many []string
	for n := range maxItems {
		many = append(many, fmt.Sprint("新增问题=第", n))
	}
	for _, c := range []struct {
		edits []string
		want  string
	}{
		{in("fire", "问题1="), "火情 · 问题1：这一项必须填写"},
		{in("fire", "问题1=什么着火"), "火情 · 问题1：已经有“什么着火”了"},
		{in("fire", "问题=哪里漏气"), "火情 · 问题：请逐条修改"},
		{in("fire", "删除问题=哪里漏气"), "火情 · 问题：要修改的这一项已不存在"},
		{in("fire", "删除问题=1", "问题1=哪里漏气"), "火情 · 问题：要修改的这一项已不存在"},
		{in("fire", many...), "火情 · 问题：最多 20 条"},
		{in("dispute", "上移步骤=组织调解"), "矛盾纠纷 · 步骤：“组织调解”的前一步是“分别听取双方”"},
		{in("dispute", "步骤2的前一步=履行回访"), "矛盾纠纷 · 步骤2的前一步：没有“履行回访”"},
		{in("dispute", "删除办结结果=调解成功"), "规则：统计项目要用到的办结结果"},
	} {
		got := fill(t, c.edits...).Mistakes
		if len(got) != 1 || !strings.HasPrefix(got[0].Where.Zh+"："+got[0].What.Zh, c.want) {
			t.Errorf("%q: got %v, want %s…", c.edits, got, c.want)
		}
	}
}

// Incidents store ids. One that was given to another item would change what they say.
func TestANewItemNeverTakesTheIDOfAnother(t *testing.T) {
	text := shipped
	var seen []string
	for _, pairs := range [][]string{{"新增问题=有没有气味"}, {"删除问题=4", "新增问题=阀门关了没有"}, {"问题4=总阀关了没有", "新增问题=阀门关了没有"}} {
		form, err := places.Fill(text, text, edits(in("fire", pairs...)...))
		if err != nil || len(form.Mistakes) > 0 {
			t.Fatal(pairs, err, form.Mistakes)
		}
		text = form.Text
		r, _ := Read(text)
		asked := r.Categories["fire"].Asks
		id := asked[len(asked)-1].ID
		if slices.Contains(seen, id) {
			t.Errorf("%q: the id %s again", pairs, id)
		}
		seen = append(seen, id)
	}
}

// Whatever button the clerk presses, the rules stay valid or she is told why in Chinese, the review names the change, and the
// decoder of earlier programs reads the same.
func TestAnyButtonOfTheListsLeavesRulesThatOlderStationsRead(t *testing.T) {
	rnd, form, latin := rand.New(rand.NewPCG(3, 6)), fill(t), regexp.MustCompile(`[A-Za-z]`)
	for n := range 40 {
		edit := someButton(rnd, form.Rows, n)
		next, err := places.Fill(form.Text, form.Text, []api.RuleEdit{edit})
		if err != nil {
			t.Fatalf("%+v: %v", edit, err)
		}
		if len(next.Mistakes) > 0 {
			if what := next.Mistakes[0].What.Zh; latin.MatchString(what) {
				t.Errorf("%+v: %s", edit, what)
			}
			continue
		}
		if len(next.Differences) == 0 && next.Text != form.Text {
			t.Errorf("%+v is not in the review", edit)
		}
		form = next
	}
	var older alerts.Rules
	now, _ := Read(form.Text)
	if err := textfile.PlainYAML([]byte(form.Text), &older); err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(now.Categories, older.Categories); diff != "" {
		t.Error(diff)
	}
}

func someButton(rnd *rand.Rand, rows []api.RuleRow, n int) api.RuleEdit {
	for {
		row := rows[rnd.IntN(len(rows))]
		f := row.Fields[rnd.IntN(len(row.Fields))]
		if f.Kind != string(list) {
			continue
		}
		edit := api.RuleEdit{Do: "set", Section: row.Section, Row: row.ID, Field: f.ID + ".add", Value: fmt.Sprint("第", n, "条: 甲，乙")}
		if items := split(f.Value); len(items) > 0 && n%4 > 0 {
			edit.Field, edit.Value = f.ID+[]string{".up", ".remove"}[n%2], items[rnd.IntN(len(items))]
		}
		return edit
	}
}
