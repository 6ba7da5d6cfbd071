package main

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"hivemesh/alerts"
	"hivemesh/node"
	"hivemesh/node/api"
)

type rulesExplainCmd struct {
	endpointFlags `embed:""`
	jsonFlag
	File     string `type:"existingfile" help:"Explain the rules in this file, without a station."`
	Category string `arg:"" optional:"" help:"A category to explain in full."`
}

func (rulesExplainCmd) Help() string {
	return `The explanation is computed from the current rules, by the same code that the stations use.`
}

func (c rulesExplainCmd) Run(ctx context.Context, to console) error {
	r, err := c.rules(ctx)
	if err != nil {
		return err
	}
	all := slices.Sorted(maps.Keys(r.Categories))
	if c.Category == "" {
		return c.print(to, explanations(r, all), func() { explainCategories(to, r) })
	}
	if k := slices.IndexFunc(all, func(id string) bool { return r.Categories[id].Name.Zh == c.Category }); k >= 0 {
		c.Category = all[k]
	}
	if !slices.Contains(all, c.Category) {
		return alerts.Mistakef("没有“%s”这个类别，可选的有：%s", "there is no category %q; there are %s", c.Category, listed(categoryNames(r, all)))
	}
	return c.print(to, explanations(r, []string{c.Category}), func() { explainCategory(to, r, c.Category) })
}

func categoryNames(r *alerts.Rules, ids []string) (names []string) {
	for _, id := range ids {
		names = append(names, nameOrID(r.Categories[id].Name.Zh, id))
	}
	return names
}

// explanation is what --json prints of a category.
type explanation struct {
	Category string                    `json:"category"`
	Keep     int                       `json:"keep"` // years after it was archived
	Texts    map[string]alerts.Holders `json:"texts"`
	Roles    []alerts.RoleSight        `json:"roles"`
	Nearby   []alerts.NearbyKind       `json:"nearby,omitempty"`
	Refers   []api.RouteView           `json:"refers,omitempty"`
	Raises   []alerts.Raise            `json:"raises,omitempty"`
}

func explanations(r *alerts.Rules, categories []string) (out []explanation) {
	for _, id := range categories {
		e := explanation{id, r.YearsKept(id), map[string]alerts.Holders{}, r.RoleSights(id), r.NearbyFor(id), nil, r.Categories[id].Raises}
		for _, row := range r.Categories[id].Refers {
			e.Refers = append(e.Refers, api.RouteView(row))
		}
		for _, f := range alerts.TextFields() {
			e.Texts[f.Name] = r.TextHolders(id, f)
		}
		out = append(out, e)
	}
	return out
}

func (c rulesExplainCmd) rules(ctx context.Context) (*alerts.Rules, error) {
	if c.File != "" {
		return node.LoadRules(c.File)
	}
	ctx, cancel := context.WithTimeout(ctx, statusWait)
	defer cancel()
	at, err := c.open()
	if err != nil {
		return nil, err
	}
	var p api.ConfigView
	if err := at.get(ctx, "/v1/rules/text", &p); err != nil {
		return nil, at.noAnswer("rules", err)
	}
	return node.ParseRules(p.Text)
}

// heldBy says which stations keep the texts of each class.
var heldBy = []struct {
	held alerts.Holders
	by   alerts.Text
}{
	{alerts.HeldEverywhere, alerts.Text{Zh: "报警期间所有站点都有，之后只留在事发的村、派出所和中心",
		En: "every station while the alarm is open, afterwards the incident's own village, police posts and centres"}},
	{alerts.HeldByVillage, alerts.Text{Zh: "事发的村的站点、派出所和中心", En: "stations of the incident's own village, police posts and centres"}},
	{alerts.HeldByPosts, alerts.Text{Zh: "只有派出所和中心", En: "police posts and centres only"}},
}

var (
	holderNames = map[alerts.Holders]string{alerts.HeldEverywhere: "所有站点", alerts.HeldByVillage: "本村", alerts.HeldByPosts: "派出所和中心"}
	sightNames  = map[alerts.Sight]string{alerts.SeesNothing: "看不到", alerts.SeesCard: "线索卡", alerts.SeesReport: "上报内容", alerts.SeesAll: "全部"}
)

// explainCategories prints a line for each category, and who holds which field where a category does not say otherwise.
func explainCategories(to console, r *alerts.Rules) {
	rows := [][]string{headings("类别,,文字保存在,保存年限", "CATEGORY,,TEXTS HELD BY,KEPT")}
	for _, id := range slices.Sorted(maps.Keys(r.Categories)) {
		c := r.Categories[id]
		held := say("因内容而异，见下", "by field, as below")
		switch {
		case c.Texts != "":
			held = nameOrID(holderNames[c.Texts], c.Texts)
		case c.Sealed:
			held = say("派出所和中心（保密）", "posts (sealed)")
		}
		rows = append(rows, []string{id, c.Name.Zh, held, years(r.YearsKept(id))})
	}
	table(to.out, rows)
	fmt.Fprintln(to.out, say("\n警情归档满保存年限后，所有站点都会删除大家写的文字。", "\nWhat people write is deleted so long after its incident was archived, at every station."))
	explainFields(to, r, "")
	explainNearby(to, r)
	explainRaises(to, r, slices.Sorted(maps.Keys(r.Categories))...)
	explainRoutes(to, r, slices.Sorted(maps.Keys(r.Categories))...)
	if len(r.Roles) > 0 {
		fmt.Fprintln(to.out, say("\n本县自设的角色：", "\nRoles of the county's own:"))
		rows := [][]string{headings("角色,,权限等同于", "ROLE,,MAY DO AND SEE WHAT MAY")}
		for _, id := range slices.Sorted(maps.Keys(r.Roles)) {
			rows = append(rows, []string{string(id), r.Roles[id].Name.Zh, roleList(r, r.Roles[id].As)})
		}
		table(to.out, rows)
	}
	if len(r.Rounds) > 0 {
		fmt.Fprintln(to.out, say("\n定期任务：", "\nRounds that come again:"))
		var rounds [][]string
		for _, d := range r.Rounds {
			rounds = append(rounds, []string{d.ID, nameOrID(r.Categories[d.Category].Name.Zh, d.Category), describeRound(r, d)})
		}
		table(to.out, rounds)
	}
	fmt.Fprintln(to.out, say("\n用 hive rules explain 类别 可以查看每种角色能看到什么。", "\nhive rules explain CATEGORY also says what each role sees."))
}

var dayNames = strings.NewReplacer("mon", "周一", "tue", "周二", "wed", "周三", "thu", "周四", "fri", "周五", "sat", "周六", "sun", "周日", ",", "、")

func describeRound(r *alerts.Rules, d alerts.Round) string {
	zh := fmt.Sprintf("每 %d 天", d.Every)
	if len(d.On) > 0 {
		zh = "每" + dayNames.Replace(joined(d.On))
	}
	place := d.Grid
	switch {
	case d.PerGrid:
		place = d.Township + "的每个网格"
	case d.Township != "":
		place = d.Township + "的每个村"
	}
	zh += fmt.Sprintf(" %02d:%02d，地点 %s", int(d.At.Hours()), int(d.At.Minutes())%60, place)
	switch {
	case d.Roster != "":
		zh += fmt.Sprintf("，由 %s 的值班人员去", d.Roster)
	case len(d.Turn) > 0:
		zh += "，由" + roleList(r, d.Turn...) + "轮流去"
	}
	return inLanguage(alerts.Text{Zh: zh, En: d.Describe()})
}

func years(n int) string {
	if n == 1 {
		return say("1 年", "1 year")
	}
	return say("%d 年", "%d years", n)
}

// explainFields prints the fields in which people write under who holds them.
func explainFields(to console, r *alerts.Rules, category string) {
	for _, h := range heldBy {
		kinds, fields := []string{}, map[string][]string{}
		for _, f := range alerts.TextFields() {
			if r.TextHolders(category, f) != h.held {
				continue
			}
			kind, field, _ := strings.Cut(f.Name, ".")
			if fields[kind] == nil {
				kinds = append(kinds, kind)
			}
			fields[kind] = append(fields[kind], field)
		}
		if len(kinds) == 0 {
			continue
		}
		fmt.Fprintln(to.out, say("\n%s（下面是规则文件里的写法）：%s", "\n%s: %s", nameOrID(holderNames[h.held], h.held), h.by))
		var rows [][]string
		for _, kind := range kinds {
			rows = append(rows, []string{kind, strings.Join(fields[kind], ", ")})
		}
		table(to.out, rows)
	}
}

func explainCategory(to console, r *alerts.Rules, id string) {
	c := r.Categories[id]
	fmt.Fprintln(to.out, say("%[2]s（%[1]s）", "%s %s, %s", id, c.Name.Zh, c.Name.En))
	if c.Sealed {
		fmt.Fprintln(to.out, say("保密类别：群众一方不会得知。", "Sealed: the public side learns nothing of it."))
	}
	if names := nearbyNames(r, id); names != "" {
		fmt.Fprintln(to.out, say("显示附近的：%s", "Shown nearby: %s", names))
	}
	explainRaises(to, r, id)
	explainRoutes(to, r, id)
	explainVillage(to, r, c)
	fmt.Fprintln(to.out, say("\n警情归档 %s后，所有站点都会删除文字、照片和语音。",
		"\nWhat people write, photos and voice messages are deleted %s after the incident was archived, at every station.", years(r.YearsKept(id))))
	explainFields(to, r, id)
	var public []string
	for _, q := range c.Asks {
		if q.Public {
			public = append(public, q.Name.Zh)
		}
	}
	if len(public) > 0 {
		fmt.Fprintln(to.out, say("\n报警结束前，所有站点都有要找的人的照片，以及这些问题的回答：\n  %s",
			"\nuntil the alarm ends, at every station: a photo of who is searched for, and the answers to\n  %s", strings.Join(public, "\n  ")))
	}
	fmt.Fprintln(to.out, say("\n归档前，派出所、中心和接报的站点有报警人的姓名和电话；本人同意接电话期间，他所在村的站点也有",
		"\nuntil it is archived, at posts, centres and where it was reported: the reporter's name and number; while he agrees to be rung, also at his village's station"))
	explainSights(to, r, id)
}

func nearbyNames(r *alerts.Rules, category string) string {
	var names []string
	for _, k := range r.NearbyFor(category) {
		names = append(names, nameOrID(k.Name().Zh, k))
	}
	return listed(names)
}

// explainNearby lists the categories whose incidents show hydrants, ponds or defibrillators.
func explainNearby(to console, r *alerts.Rules) {
	var rows [][]string
	for _, id := range slices.Sorted(maps.Keys(r.Categories)) {
		if names := nearbyNames(r, id); names != "" {
			rows = append(rows, []string{id, r.Categories[id].Name.Zh, names})
		}
	}
	if len(rows) > 0 {
		fmt.Fprintln(to.out, say("\n显示附近的：", "\nShown nearby:"))
		table(to.out, rows)
	}
}

// explainRaises says what answers make of the incidents of these categories.
func explainRaises(to console, r *alerts.Rules, categories ...string) {
	var rows [][]string
	for _, id := range categories {
		c := r.Categories[id]
		for _, row := range c.Raises {
			rows = append(rows, []string{nameOrID(c.Name.Zh, id), inLanguage(row.Describe(r, c))})
		}
	}
	if len(rows) > 0 {
		fmt.Fprintln(to.out, say("\n按回答升级：", "\nWhat answers raise:"))
		table(to.out, rows)
	}
}

// explainVillage says who in the village is asked to settle an incident, and from when on.
func explainVillage(to console, r *alerts.Rules, c alerts.Category) {
	if len(c.Village) == 0 {
		return
	}
	fmt.Fprintln(to.out, say("\n先由本村处理。下面这些人都能马上看到并接办，通知的先后是：",
		"\nIts own village settles it first. All of these see it and may take it at once; it is asked of"))
	var rows [][]string
	var after time.Duration
	for _, tier := range c.Village {
		rows = append(rows, []string{afterText(after), roleList(r, tier.Tell...)})
		after += tier.Within
	}
	if limit := r.VillageTime(c); limit > 0 {
		rows = append(rows, []string{afterText(limit), say("仍没有人接办就交给乡镇", "the township, if nobody has taken it")})
	}
	table(to.out, rows)
	for _, q := range c.Asks {
		if q.Chooses != "" {
			fmt.Fprintln(to.out, say("反映人可以挑选一位%s，先单独通知此人，其他人顺延 %s。",
				"Whoever reports may choose a %s, who is asked first, alone for %s; the others so much later.", roleList(r, q.Chooses), lengthOfTime(c.Village[0].Within)))
		}
		if len(q.Post) > 0 {
			fmt.Fprintln(to.out, say("回答“%s”之前不通知村里；回答是“%s”的，也不通知村里。",
				"The village is not told before %s is answered, nor if the answer is %s.", nameOrID(q.Name.Zh, q.ID), answersForThePost(q)))
		}
	}
}

func answersForThePost(q alerts.Question) alerts.Text {
	var names []string
	for _, c := range q.Choices {
		if slices.Contains(q.Post, c.ID) {
			names = append(names, c.Name.Zh)
		}
	}
	return alerts.Text{Zh: strings.Join(names, "”或“"), En: strings.Join(q.Post, " or ")}
}

func afterText(d time.Duration) string {
	if d == 0 {
		return say("马上", "at once")
	}
	return say("%s后", "after %s", lengthOfTime(d))
}

var unitNames = strings.NewReplacer("ms", " 毫秒 ", "h", " 小时 ", "m", " 分钟 ", "s", " 秒 ")

// lengthOfTime writes a time as the rules file does: 1h, not 1h0m0s.
func lengthOfTime(d time.Duration) alerts.Text {
	s := d.String()
	if strings.HasSuffix(s, "m0s") {
		s = strings.TrimSuffix(s, "0s")
	}
	if strings.HasSuffix(s, "h0m") {
		s = strings.TrimSuffix(s, "0m")
	}
	return alerts.Text{Zh: strings.TrimSpace(unitNames.Replace(s)), En: s}
}

func roleList(r *alerts.Rules, roles ...alerts.Role) string {
	names := make([]string, len(roles))
	for k, role := range roles {
		names[k] = nameOrID(r.RoleName(role).Zh, role)
		if role == alerts.KioskRole {
			names[k] = nameOrID("站点屏", role)
		}
	}
	return listed(names)
}

func explainSights(to console, r *alerts.Rules, category string) {
	fmt.Fprintln(to.out, say("\n各种角色在自己的范围内能看到什么：", "\nWhat each role sees, within its area:"))
	rows := [][]string{headings("角色,办理中,被派去时,结束后", "ROLE,WHILE OPEN,IF SENT THERE,ONCE CLOSED")}
	sight := func(s alerts.Sight) string { return nameOrID(sightNames[s], s) }
	for _, s := range r.RoleSights(category) {
		rows = append(rows, []string{roleList(r, s.Role), sight(s.Open), sight(s.Sent), sight(s.Done)})
	}
	table(to.out, rows)
	fmt.Fprint(to.out, say(`
线索卡：线索卡、地点，以及报警期间要找的人
上报内容：再加上上报的内容和要做的步骤
全部：再加上全部经过和每个人写的文字
报警人能看到线索卡和自己写的内容。
`, `
card: the clue card, the place, and whom to look for while the alarm is open
report: also what was reported, and the steps to take
all: also the whole history, with what everybody wrote
Whoever raised an incident sees its card and what they wrote themselves.
`))
}
