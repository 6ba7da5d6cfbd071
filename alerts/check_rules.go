package alerts

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
)

// NeedsFormatAttachments reports whether the rules use anything that stations before FormatAttachments cannot read.
func (r *Rules) NeedsFormatAttachments() bool {
	for _, c := range r.Categories {
		if c.CardEn != (Card{}) || slices.ContainsFunc(c.Asks, func(q Question) bool { return q.Public }) {
			return true
		}
	}
	return false
}

// Check refuses rules that a station cannot use or that would break a safety guarantee. Each error names its row.
func (r *Rules) Check() error {
	var p problems
	p.refuse(len(r.Categories) == 0, "至少要保留一个类别",
		"categories: the table is empty")
	for id, c := range r.Categories {
		p.category(id, c)
		p.village(r, id, c)
		p.routes(r, id, c)
		p.raises(r, id, c)
		p.nearby(id, c.Nearby)
		p.reviewedBy(id, c)
	}
	p.rounds(r)
	p.tallies(r)
	for k, group := range r.Alike {
		for _, id := range group {
			_, known := r.Categories[id]
			p.refuse(!known, "相似类别里写了“"+id+"”，但没有这个类别",
				"alike.%d: there is no category %.40q", k, id)
		}
	}
	p.skillTable(r)
	p.roleRows(r)
	p.refuse(r.Calls < 0 || r.Calls > maxCalls, fmt.Sprintf("回访时拨打电话的次数应在 0 到 %d 之间", maxCalls),
		"calls: %d is not within 0 to %d", r.Calls, maxCalls)
	p.refuse(r.Archive < 0 || r.Archive > maxClock, "归档前等待的时间应在 0 到 365 天之间",
		"archive: %v is not within 0 to %v", r.Archive, maxClock)
	p.chase(r)
	p.controller(r.Controller)
	p.signIn(r.SignIn.Value())
	p.retention(r)
	for g, c := range r.Clocked {
		p.refuse(!g.Valid(), fmt.Sprintf("时限只分 1 到 4 级，没有 %d 级", g),
			"clocks.%d: there is no such grade", g)
		p.clocks(fmt.Sprintf("clocks.%d", g), c)
	}
	for k, m := range r.Moves {
		p.move(k, m)
	}
	for _, row := range kindTable {
		_, there := r.Moves[row.kind]
		p.refuse(!there && row.maker.inMoveTable() && likeMoves[row.kind] == "" && usualMoves[row.kind].By == nil, "缺少“"+string(row.kind)+"”的权限，这样谁都不能做这项操作",
			"moves.%s: missing, so nobody could do it", row.kind)
		p.refuse(there && row.maker.stationsOnly(), "“"+string(row.kind)+"”由站点自动完成，不能给人员设权限，请删掉这一行",
			"moves.%s: only stations do it, no person", row.kind)
	}
	// Sorted, because maps are iterated in random order.
	slices.SortFunc(p, func(a, b error) int { return cmp.Compare(a.Error(), b.Error()) })
	return errors.Join(p...)
}

// leastRing is the narrowest useful ring, in metres: the positions of phones are no more accurate.
const leastRing = 50

// CheckPlausible refuses values that are valid but surely a mistake. It is called for new rules only; active ones
// stay.
func (r *Rules) CheckPlausible() error {
	var p problems
	for id, c := range r.Categories {
		for _, ring := range c.Rings {
			p.refuse(ring < leastRing, "范围的单位是米，不到 50 米叫不到任何人",
				"categories.%s.rings: rings are metres, and %v reaches nobody; write 1000 for a kilometre", id, ring)
		}
	}
	slices.SortFunc(p, func(a, b error) int { return cmp.Compare(a.Error(), b.Error()) })
	return errors.Join(p...)
}

func (p *problems) category(id string, c Category) {
	p.text("categories."+id, id, maxID)
	p.refuse(c.Name.Zh == "" || c.Name.En == "", "请填写中文和英文名称",
		"categories.%s.name: give zh and en", id)
	p.refuse(!c.Grade.Valid(), "级别只能是 1 到 4",
		"categories.%s.grade: %d is not 1 to 4", id, c.Grade)
	p.refuse(c.Wanted < 0 || c.Wanted > maxWanted, fmt.Sprintf("需要人数应在 0 到 %d 之间", maxWanted),
		"categories.%s.wanted: %d is not within 0 to %d", id, c.Wanted, maxWanted)
	p.refuse(len(c.Rings) > 0 && len(c.Wakes) == 0, "有报警范围，却不叫醒任何人。请至少选一种人员",
		"categories.%s.wakes: the alarm would call nobody", id)
	p.refuse(len(c.Rings) > 0 && c.Card.What == "", "会报警的类别必须写明发生了什么",
		"categories.%s.card.what: an alarm needs a clue card", id)
	for k, ring := range c.Rings {
		p.refuse(!within(ring, 1, CountyRing), fmt.Sprintf("报警范围应在 1 到 %.0f 米之间", float64(CountyRing)),
			"categories.%s.rings: %v is not within 1 to %v metres", id, ring, float64(CountyRing))
		p.refuse(k > 0 && ring <= c.Rings[k-1], "报警范围的每一圈都必须比前一圈大",
			"categories.%s.rings: each must be wider than the one before", id)
	}
	p.runCard(id, c)
	p.test(id, c)
	p.template("categories."+id, c.Template)
	for _, q := range c.Asks {
		p.refuse(q.Public && !c.Describes(), "这个类别上报时的回答要给赶来的群众看，所以必须保留报警范围，也不能只由警方处置",
			"categories.%s.asks.%s.public: alarms of the category do not call the public, so nobody would see the answer", id, q.ID)
	}
	for at, card := range map[string]Card{"card": c.Card, "card_en": c.CardEn} {
		p.text("categories."+id+"."+at+".what", card.What, maxLine)
		p.text("categories."+id+"."+at+".do", card.Do, maxLine)
		p.text("categories."+id+"."+at+".dont", card.Dont, maxLine)
	}
}

func (p *problems) move(k Kind, m Move) {
	_, known := rowOf(k)
	p.refuse(!known, "没有“"+string(k)+"”这项操作，请检查拼写",
		"moves.%.40s: no such kind of event", k)
	p.refuse(k == KindReopenAsked || k == KindReopenDeclined, "提请重办的权限由各类别的评议人员决定，答复的权限同“发回重办”，请删掉这一行",
		"moves.%s: a category's reviewed_by says who asks, and whoever may reopen declines; delete this row", k)
	for _, at := range m.At {
		p.refuse(!at.Valid(), "没有“"+string(at)+"”这种站点",
			"moves.%s.at: there is no kind %q of station", k, at)
	}
	for _, status := range m.From {
		p.refuse(status.rank() == 0, "警情没有“"+string(status)+"”这种状态",
			"moves.%s.from: there is no status %q", k, status)
	}
	p.refuse(FieldOf(k) == "" && len(m.From) > 0, "“"+string(k)+"”只是记下发生的事，不能限定警情的状态",
		"moves.%s.from: a fact is never refused for the status", k)
	if FieldOf(k) == "" && k != KindWave && !InDirectory(k) {
		return
	}
	// A stolen village station must not be able to end a search or alert the county, whatever the rules say.
	p.refuse(len(m.At) == 0 || slices.ContainsFunc(m.At, func(s StationKind) bool { return !s.Trusted() }),
		"“"+string(k)+"”是一项决定，必须限定在派出所或中心作出",
		"moves.%s.at: decisions are signed at police posts and centres only", k)
}
