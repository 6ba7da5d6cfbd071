package losses

import (
	"maps"
	"slices"
	"strings"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// OfRules returns what the county loses if next replaces its rules.
func OfRules(c County, next *alerts.Rules) []api.Loss {
	next = next.After(func() *alerts.Rules { return c.Rules }) // as it would be in force
	next.Version = c.Rules.Version + 1
	x := compare(c, next, c.Territory)
	x.roles()
	x.skills()
	for _, id := range slices.Sorted(maps.Keys(c.Rules.Categories)) {
		x.category(id)
	}
	for _, id := range slices.Sorted(maps.Keys(next.Categories)) {
		x.responders(id)
		x.routes(id)
		x.raises(id)
	}
	x.inputCategories()
	x.texts()
	x.rounds()
	x.actions()
	x.orphans()
	x.list = x.result()
	x.signIn() // last: it affects no incident, sealed or not
	return x.list
}

// remedy is keepID if a row that is new has the name of the one that is gone, and otherwise other.
func remedy[K ~string, V any](id K, old, next map[K]V, name func(V) alerts.Text, other alerts.Text) alerts.Text {
	for _, k := range slices.Sorted(maps.Keys(next)) {
		if _, known := old[k]; !known && name(next[k]).Zh == name(old[id]).Zh {
			do := keepID(string(id), string(k))
			do.Zh = "新增的一项虽然与它同名，却不能代替它：请保留原来的那一项（规则文件中的编号不要改），在它上面修改"
			return do
		}
	}
	return other
}

func (x *comparison) roles() {
	for _, id := range slices.Sorted(maps.Keys(x.Rules.Roles)) {
		old := x.Rules.Roles[id]
		now, stays := x.rules.Roles[id]
		if now.As == old.As {
			continue
		}
		l := api.Loss{Kind: "role", ID: string(id), People: x.holders(func(g alerts.Grant) bool { return g.Role == id })}
		if stays {
			l.What = alerts.Textf("角色“%[1]s”的权限不再等同于%[5]s，改为等同于%[6]s", "the role %[1]s (%[2]s) no longer counts as %[3]s, but as %[4]s",
				old.Name, id, old.As, now.As, x.Rules.RoleName(old.As), x.rules.RoleName(now.As))
		} else {
			l.What = alerts.Textf("角色“%[1]s”被删除；没有其他角色的人将无法登录", "the role %s (%s) disappears; whoever has no other role cannot sign in", old.Name, id)
		}
		l.Do = remedy(id, x.Rules.Roles, x.rules.Roles, func(r alerts.RoleRow) alerts.Text { return r.Name },
			alerts.Textf("先给这些人别的角色，并把转给该部门的警情另行转办", "first give these people another role, and refer its incidents to another department"))
		if x.Rules.IsDepartment(id) {
			x.removals = true
			l.Incidents = x.incidents(func(i *alerts.Incident) bool { return waitsFor(i, id) })
		}
		x.addIfFelt(l)
	}
}

// waitsFor reports whether a department still owes an answer in i.
func waitsFor(i *alerts.Incident, department alerts.Role) bool {
	return !i.Status.Closed() && slices.ContainsFunc(i.Referrals, func(r alerts.Referral) bool {
		return r.Department == department && !r.Past && (r.Reply == nil || r.Reply.Step == alerts.ReplyAccepted)
	})
}

func (x *comparison) skills() {
	for _, id := range slices.Sorted(maps.Keys(x.Rules.Skills)) {
		if _, stays := x.rules.Skills[id]; stays {
			continue
		}
		x.addIfFelt(api.Loss{
			Kind: "skill", ID: id, People: x.people(func(p Person) bool { return slices.Contains(p.Skills, id) }),
			What: alerts.Textf("技能“%[1]s”被删除；不能再按它呼叫人员", "the skill %s (%s) disappears; nobody can be called by it", x.Rules.Skills[id], id),
			Do: remedy(id, x.Rules.Skills, x.rules.Skills, func(name alerts.Text) alerts.Text { return name },
				alerts.Textf("保留该技能，或先从这些人名下去掉", "keep the skill, or first take it from these people")),
		})
	}
}

func (x *comparison) category(id string) {
	old := x.Rules.Categories[id]
	now, stays := x.rules.Categories[id]
	do := func(other alerts.Text) alerts.Text {
		if stays {
			return other
		}
		return remedy(id, x.Rules.Categories, x.rules.Categories, func(c alerts.Category) alerts.Text { return c.Name }, other)
	}
	if old.Sealed && !now.Sealed {
		x.seal(id, stays, do(alerts.Textf("保留该类别，并让它继续保密", "keep the category, with sealed: true")))
	}
	if !old.Sealed && now.Sealed {
		x.removals = true
		of := func(i *alerts.Incident) bool { return i.Raised.Category == id }
		x.addIfFelt(api.Loss{
			Kind: "seal", ID: id, Incidents: x.incidents(func(i *alerts.Incident) bool { return of(i) || slices.ContainsFunc(i.MergedIncidents, of) }),
			What: alerts.Textf("类别“%[1]s”改为保密：它已上报的警情也将永久保密，村里和部门不能再办理",
				"the category %s (%s) becomes sealed: so do its incidents, for good, and villages and departments can no longer work on them", old.Name, id),
			Do: alerts.Textf("等这些警情办完再改，或为今后的上报另设一个保密类别", "wait until these incidents are finished, or add a sealed category for new reports"),
		})
	}
	if stays {
		for _, q := range old.Asks {
			x.question(id, q, now.Asks)
		}
		for _, o := range old.Codes {
			x.outcome(id, o, now.Codes)
		}
		return
	}
	x.removals = true
	x.addIfFelt(api.Loss{
		Kind: "category", ID: id, Incidents: x.incidents(func(i *alerts.Incident) bool { return i.Raised.Category == id }),
		What: alerts.Textf("类别“%[1]s”被删除；屏幕不再为它的警情列出问题、步骤和结果，只能由调度台派人办结，它自己的办理时限也改按警情等级的算",
			"the category %s (%s) disappears; screens no longer offer its questions, steps and outcomes, and a desk has to finish its incidents, by the clocks of their grade", old.Name, id),
		Do: do(alerts.Textf("等这些警情办完再删除", "keep the category until these incidents are finished")),
	})
}

// responders adds that a category no longer calls anybody to the scene, or begins to have such an alarm.
func (x *comparison) responders(id string) {
	old, now := x.Rules.Categories[id], x.rules.Categories[id]
	if callsResponders(x.rules, now) || now.Test {
		return
	}
	what := alerts.Textf("“%s”的报警不会叫醒任何能去现场的人，最多只有调度台和站点屏会响", "an alarm of %s will wake nobody who can go to the scene: at most desks and kiosks will sound", now.Name)
	if len(now.Rings) == 0 {
		what = alerts.Textf("“%s”将不再报警，不会叫醒任何人", "%s will no longer raise an alarm, and will wake nobody", now.Name)
	}
	if callsResponders(x.Rules, old) || len(old.Rings) == 0 && len(now.Rings) > 0 {
		x.add(api.Loss{
			Kind: "category", ID: id + ".wakes", What: what,
			Do: alerts.Textf("保留报警范围，并在“叫醒谁”里至少选一种能去现场的人员，如网格员、民警", "keep its rings, and wake at least one role that goes to the scene, such as grid workers or officers"),
		})
	}
}

// callsResponders reports whether c has an alarm that wakes somebody besides desks and kiosks.
func callsResponders(r *alerts.Rules, c alerts.Category) bool {
	return len(c.Rings) > 0 && slices.ContainsFunc(c.Wakes, func(role alerts.Role) bool {
		role, _ = r.ShippedRole(role)
		return role != alerts.KioskRole && !alerts.Subject{Roles: []alerts.Role{role}}.Dispatches()
	})
}

// seal adds that a category is no longer sealed.
func (x *comparison) seal(id string, stays bool, do alerts.Text) {
	name := x.Rules.Categories[id].Name
	what := alerts.Textf("类别“%[1]s”不再保密：今后的上报管理员可以看到，文字也可能存到村里的站点", "the category %s (%s) is no longer sealed: admins will read new reports, and village stations may hold their words", name, id)
	if !stays {
		what = alerts.Textf("保密类别“%[1]s”被删除", "the sealed category %s (%s) disappears", name, id)
	}
	var older []string
	for _, s := range x.Stations {
		if s.Older {
			older = append(older, s.Name)
		}
	}
	if len(older) == 0 {
		what = alerts.Textf("%s；已上报的警情仍然保密", "%s; incidents already reported stay sealed", what)
	} else {
		what = alerts.Textf("%s；站点 %s 的程序较旧，已上报的警情在那里也将不再保密，请先升级", "%s; the stations %s run an older program and would also unseal incidents already reported: upgrade them first", what, shorten(older, 10))
	}
	x.add(api.Loss{Kind: "seal", ID: id, What: what, Do: do})
}

// outcome adds the incidents that were reported as done with an outcome with which they can no longer be resolved.
func (x *comparison) outcome(category string, old alerts.Outcome, codes []alerts.Outcome) {
	if len(codes) == 0 || slices.ContainsFunc(codes, func(o alerts.Outcome) bool { return o.ID == old.ID }) {
		return
	}
	x.removals = true
	x.addIfFelt(api.Loss{
		Kind: "category", ID: category + ".codes." + old.ID,
		What: alerts.Textf("类别“%s”的办结结果“%s”被删除；已按它报告办完的警情，要由调度台另选结果办结",
			"%s: the outcome “%s” disappears; a desk has to resolve with another what was reported as done with it", x.Rules.Categories[category].Name, old.Name),
		Do: alerts.Textf("等这些警情办结再删除", "keep it until these incidents are resolved"),
		Incidents: x.incidents(func(i *alerts.Incident) bool {
			return i.Raised.Category == category && i.Claimed == old.ID && !i.Status.Closed()
		}),
	})
}

// question adds answers that can no longer be given, and those that no longer keep an incident from its village.
func (x *comparison) question(category string, old alerts.Question, asks []alerts.Question) {
	var now alerts.Question
	if k := slices.IndexFunc(asks, func(q alerts.Question) bool { return q.ID == old.ID }); k >= 0 {
		now = asks[k]
	}
	name, id := x.Rules.Categories[category].Name, category+"."+old.ID
	gone := func(answer string) bool { return now.ID == "" || offers(old, answer) && !offers(now, answer) }
	if now.ID == "" || slices.ContainsFunc(old.Choices, func(c alerts.Coded) bool { return gone(c.ID) }) {
		x.removals = true
		x.addIfFelt(api.Loss{
			Kind: "question", ID: id,
			What: alerts.Textf("类别“%[1]s”的问题“%[2]s”或它的选项被删除；已有的回答仍会显示，但不能再这样回答", "%s: the question “%s” (%s) or a choice of it disappears; answers already given are still shown, but cannot be given again", name, old.Name, id),
			Do:   alerts.Textf("等这些警情办完再删除；只改措辞时，规则文件中的编号不要改", "keep it until these incidents are finished; to reword it, keep its id"),
			Incidents: x.incidents(func(i *alerts.Incident) bool {
				answer := i.GuidedAnswers[old.ID]
				return i.Raised.Category == category && answer != "" && gone(answer)
			}),
		})
	}
	told := slices.DeleteFunc(slices.Clone(old.Post), func(answer string) bool { return slices.Contains(now.Post, answer) })
	if len(told) > 0 && len(x.rules.Categories[category].Village) > 0 {
		x.add(api.Loss{
			Kind: "seal", ID: id,
			What: alerts.Textf("类别“%[1]s”：对“%[2]s”回答%[5]s的警情，不再对村里保密", "%[1]s: answering “%[2]s” (%[3]s) with %[4]s no longer keeps an incident from its village",
				name, old.Name, id, strings.Join(told, ", "), choiceNames(old, told)),
			Do: alerts.Textf("保留该问题，并让这些回答仍然对村里保密", "keep the question, with these choices under post"),
		})
	}
}

// choiceNames returns the Chinese names of these choices of q.
func choiceNames(q alerts.Question, ids []string) (names string) {
	for _, c := range q.Choices {
		if slices.Contains(ids, c.ID) {
			names += "“" + c.Name.Zh + "”"
		}
	}
	return names
}

func offers(q alerts.Question, answer string) bool {
	return slices.ContainsFunc(q.Choices, func(c alerts.Coded) bool { return c.ID == answer })
}

// texts adds the categories whose words would be held by more stations, or deleted sooner.
func (x *comparison) texts() {
	widest := []alerts.Holders{alerts.HeldEverywhere, alerts.HeldByVillage, alerts.HeldByPosts}
	fields := alerts.TextFields()
	var wider, sooner []string
	for _, id := range slices.Sorted(maps.Keys(x.Rules.Categories)) {
		old := x.Rules.Categories[id]
		if !old.Sealed && slices.ContainsFunc(fields, func(f alerts.TextField) bool { // a lost seal has a line of its own
			return slices.Index(widest, x.rules.TextHolders(id, f)) < slices.Index(widest, x.Rules.TextHolders(id, f))
		}) {
			wider = append(wider, id)
		}
		if x.rules.YearsKept(id) < x.Rules.YearsKept(id) {
			sooner = append(sooner, id)
		}
	}
	if len(wider) > 0 {
		x.add(api.Loss{
			Kind: "texts", ID: strings.Join(wider, ","),
			What: alerts.Textf("这些类别的文字将存到更多站点：%s", "more stations will hold what people write of: %s", x.categoryNames(wider)),
			Do:   alerts.Textf("不要改动规则文件中“文字保存在哪些站点”的设置", "leave texts as it was; hive rules explain shows who holds what"),
		})
	}
	if len(sooner) > 0 {
		x.add(api.Loss{
			Kind: "keep", ID: strings.Join(sooner, ","),
			What: alerts.Textf("这些类别已归档警情的文字和照片将提前删除，无法恢复：%s", "words and photos of archived incidents will be deleted sooner, for good, of: %s", x.categoryNames(sooner)),
			Do:   alerts.Textf("不要缩短这些类别的保存年限", "leave these categories their keep"),
		})
	}
}

func (x *comparison) categoryNames(ids []string) alerts.Text {
	var zh, en []string
	for _, id := range ids {
		name := x.Rules.Categories[id].Name
		zh, en = append(zh, name.Zh), append(en, name.En)
	}
	return alerts.Text{Zh: strings.Join(zh, "、"), En: strings.Join(en, ", ")}
}
