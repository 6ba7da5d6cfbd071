package warning

import (
	"cmp"
	"fmt"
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

// Form returns a desk's roll for the report upward: by township, and without telephone numbers.
func (r *Room) Form(who alerts.Subject, id string) (sheet.Form, error) {
	roll, err := r.Roll(who, id)
	if err != nil {
		return sheet.Form{}, err
	}
	w, now := roll.Warning, r.bell.Now()
	f := sheet.Form{
		Title: title(w.Terms) + "叫应情况表", Landscape: true, Widths: []int{12, 16, 14, 10, 16, 18, 18, 9, 9, 9, 18},
		Subtitle: fmt.Sprintf("%s发布，%s转发，截至%s", w.Terms.Issuer, w.IssuedAt.In(alerts.ChinaTime).Format("2006年1月2日15:04"), clock(now)),
		Table: sheet.Table{Name: "叫应情况", Headers: []string{
			"乡镇", "村", "叫应情况", "应答人", "应答方式", "应答时间", "派人上门", "应转移", "已转移", "要帮忙", "报数时间",
		}},
		Notes: []string{"要求：" + w.Terms.Advice},
	}
	slices.SortStableFunc(roll.Rows, func(a, b api.WarningRow) int {
		return cmp.Or(cmp.Compare(a.Village.Township, b.Village.Township), cmp.Compare(a.Village.Name, b.Village.Name))
	})
	for _, row := range roll.Rows {
		if row.State == calling && w.State != "open" {
			row.State = calledToEnd
		}
		f.Rows = append(f.Rows, formRow(row))
	}
	f.Total = make([]any, len(f.Headers))
	f.Total[0], f.Total[1], f.Total[2] = "合计", fmt.Sprintf("%d 个村", len(roll.Rows)), fmt.Sprintf("已叫应 %d 个", cmp.Or(w.Tally, new(api.WarningTally)).Answered)
	if t := roll.Total; t != nil {
		f.Total[7], f.Total[8], f.Total[9] = t.ToMove, t.Moved, t.NeedHelp
		f.Notes = append(f.Notes, fmt.Sprintf("人数合计只含报了数的 %d 个村，最早的数是%s报的。", t.Villages, clock(t.Oldest)))
	}
	f.Notes = append(f.Notes, subtotals(roll.Rows)...)
	if w.Asked > 1 {
		f.Notes = append(f.Notes, "预警更新后各村重新应答过，表中是最新的级别和最近一次的应答。")
	}
	if w.State == "ended" {
		f.Notes = append(f.Notes, "已于"+clock(w.ChangedAt)+"解除。")
	}
	f.Notes = append(f.Notes, "没叫应：几遍都没人答复，或负责人不在村里，或电话打不出去。还在叫：还没叫完。人工记的：应答人一栏是记录的值班员。")
	return f, nil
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
