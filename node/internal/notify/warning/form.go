package warning

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/sheet"
)

// calledToEnd stands for calling in the form of a warning that is over.
const calledToEnd = "called_to_end"

var formWords = map[string]string{
	silent: "没叫应", nobody: "没有人可叫", calling: "还在叫", calledToEnd: "结束时还在叫", answered: "已叫应",
	byPage: "页面", api.ByPush: "推送", api.BySMS: "短信", api.ByCall: "电话按键", byDesk: "人工记的",
}

// Form returns a roll for the report upward: every village as it last stood, and then a sheet for each round. A round lasts until
// the words change or everybody is asked again.
func (r *Room) Form(who alerts.Subject, id string) ([]sheet.Form, error) {
	roll, err := r.Roll(who, id)
	b := r.read()[id]
	if err != nil || b == nil {
		return nil, err
	}
	now, began, forms := r.rollOf(b), b.won[0], make([]sheet.Form, 1)
	all, round := map[string]api.WarningRow{}, map[string]api.WarningRow{}
	for k, e := range b.won {
		then, next := now, e
		if k+1 < len(b.won) {
			then, next = r.rollBefore(now, b.won[k+1]), b.won[k+1]
		}
		for _, v := range inAreaOf(who, then.entries) {
			round[v.id] = r.row(then, v, nil)
		}
		if next == e || setOf(next).Asked != then.Asked || !sameWords(setOf(next).Terms, then.Terms) {
			f := formOf(fmt.Sprintf("第%d轮", len(forms)), then.book, round, next == e && b.open(r.bell.Now()))
			f.Subtitle += fmt.Sprintf("%s由%s于%s发出。%s", f.Name, r.nameOf(began.Actor), clock(began.At), f.Notes[0])
			maps.Copy(all, round)
			forms, round, began = append(forms, f), map[string]api.WarningRow{}, next
		}
	}
	forms[0] = formOf("叫应情况", b, all, b.open(r.bell.Now()))
	forms[0].Subtitle += fmt.Sprintf("%s转发，截至%s。共 %d 轮，各轮的应答见后面各表", b.issuedAt.In(alerts.ChinaTime).Format("2006年1月2日15:04"), clock(r.bell.Now()), len(forms)-1)
	for _, c := range roll.Changes {
		forms[0].Notes = append(forms[0].Notes, c.Zh)
	}
	return forms, nil
}

// formOf returns one sheet: by township, and without telephone numbers.
func formOf(name string, b *book, villages map[string]api.WarningRow, open bool) sheet.Form {
	f := sheet.Form{
		Title: title(b.Terms) + "叫应情况表", Landscape: true, Widths: []int{12, 16, 14, 10, 16, 18, 18, 9, 9, 9, 18, 30},
		Subtitle: fmt.Sprintf("%s%s发布，", b.Terms.Issuer, clock(time.Unix(cmp.Or(b.Terms.Issued, b.issuedAt.Unix()), 0))),
		Table: sheet.Table{Name: name, Headers: []string{
			"乡镇", "村", "叫应情况", "应答人", "应答方式", "应答时间", "派人上门", "应转移", "已转移", "要帮忙", "报数时间", "备注",
		}},
		Notes: []string{"要求：" + b.Terms.Advice},
	}
	var t *api.WarningTotal
	in, lacking, rows := map[string]int{}, 0, []api.WarningRow{}
	for _, id := range slices.SortedFunc(maps.Keys(villages), func(a, b string) int {
		return cmp.Or(cmp.Compare(villages[a].Village.Township, villages[b].Village.Township), cmp.Compare(villages[a].Village.Name, villages[b].Village.Name))
	}) {
		row, remark := villages[id], ""
		if out := b.left[id]; out != nil {
			remark = clock(out.At) + "撤下。"
		}
		if row.State == calling && (!open || remark != "") {
			row.State = calledToEnd
		}
		if row.LacksWords {
			remark, lacking = remark+"答复了，但还没收到具体内容", lacking+1
		}
		in[row.State]++
		f.Rows, rows, t = append(f.Rows, append(formRow(row), remark)), append(rows, row), addUp(t, row.Numbers)
	}
	f.Total = make([]any, len(f.Headers))
	f.Total[0], f.Total[1], f.Total[2], f.Total[11] = "合计", fmt.Sprintf("%d 个村", len(rows)), fmt.Sprintf("已叫应 %d 个", in[answered]), fmt.Sprintf("其中 %d 个还没收到具体内容", lacking)
	if t != nil {
		f.Total[7], f.Total[8], f.Total[9] = t.ToMove, t.Moved, t.NeedHelp
		f.Notes = append(f.Notes, fmt.Sprintf("人数合计只含报了数的 %d 个村，最早的数是%s报的。", t.Villages, clock(t.Oldest)))
	}
	f.Notes = append(f.Notes, subtotals(rows)...)
	f.Notes = append(f.Notes, "没叫应：几遍都没人答复，或负责人不在村里，或电话打不出去。还在叫：还没叫完。人工记的：应答人一栏是记录的值班员。")
	return f
}

// subtotals returns a line for each township of the sorted rows. As rows of the table they would spoil its sums and filters.
func subtotals(rows []api.WarningRow) (lines []string) {
	for len(rows) > 0 {
		township, villages, woken := rows[0].Village.Township, 0, 0
		var t *api.WarningTotal
		for ; len(rows) > 0 && rows[0].Village.Township == township; rows = rows[1:] {
			villages, t = villages+1, addUp(t, rows[0].Numbers)
			if rows[0].State == answered {
				woken++
			}
		}
		line := fmt.Sprintf("小计 %s：%d 个村，已叫应 %d 个。", cmp.Or(township, "没写乡镇的"), villages, woken)
		if t != nil {
			line += fmt.Sprintf("%d 个村报了数：应转移 %d，已转移 %d，要帮忙 %d。", t.Villages, t.ToMove, t.Moved, t.NeedHelp)
		}
		lines = append(lines, line)
	}
	return lines
}

func formRow(row api.WarningRow) []any {
	local := func(at time.Time) any {
		if at.IsZero() {
			return nil
		}
		return at.In(alerts.ChinaTime)
	}
	answer, numbers := []any{nil, nil, nil}, []any{nil, nil, nil, nil}
	if a := row.Answer; a != nil {
		answer = []any{a.By, formWords[a.Way], local(a.At)}
	}
	if n := row.Numbers; n != nil {
		numbers = []any{n.ToMove, n.Moved, n.NeedHelp, local(n.At)}
	}
	return slices.Concat([]any{row.Village.Township, row.Village.Name, formWords[row.State]}, answer, []any{local(row.SentToDoor)}, numbers)
}
