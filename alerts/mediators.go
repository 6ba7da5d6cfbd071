package alerts

import (
	"cmp"
	"slices"
)

// Whoever reports a dispute may choose a mediator he trusts, who is then asked first, alone. A mediator holds a public office,
// so that anybody who reports may read the names.

// MediatorsAt returns those of AllMediatorsAt whose names are known, among whom a reporter can choose.
func MediatorsAt(station StationID, grid string, people []Person, ofTownship func(StationID) bool) []Person {
	return slices.DeleteFunc(AllMediatorsAt(station, grid, people, ofTownship), func(p Person) bool { return p.Name == "" })
}

// AllMediatorsAt returns the mediators of a station's village: those at home there or responsible for its grid, and those of the
// posts and centres of its township. A village's station knows the names of its own people only.
func AllMediatorsAt(station StationID, grid string, people []Person, ofTownship func(StationID) bool) (out []Person) {
	for _, p := range people {
		here := p.Home == station || grid != "" && slices.Contains(p.Grids, grid) || ofTownship(p.Home)
		if here && p.Has(Mediator) {
			out = append(out, p)
		}
	}
	slices.SortStableFunc(out, func(a, b Person) int {
		switch {
		case a.Home == b.Home:
			return cmp.Compare(a.ID, b.ID)
		case a.Home == station:
			return -1
		case b.Home == station:
			return 1
		}
		return cmp.Compare(a.Home, b.Home)
	})
	return out
}

// ChosenMediators returns the people whom answers choose, by question.
func (t Template) ChosenMediators(answers map[string]string) map[string]PersonID {
	out := map[string]PersonID{}
	for _, q := range t.Asks {
		if answer := answers[q.ID]; q.Chooses != "" && answer != "" {
			out[q.ID] = PersonID(answer)
		}
	}
	return out
}

// chosen returns the mediator whom the reporter chose; empty: nobody.
func (r *Rules) chosen(i *Incident) PersonID {
	for _, q := range r.Categories[i.Raised.Category].Asks {
		if q.Chooses != "" {
			return PersonID(i.GuidedAnswers[q.ID])
		}
	}
	return ""
}

// chooses refuses a question for a mediator who would not be asked, and returns for how long he is.
func (p *problems) chooses(r *Rules, id string, c Category) (alone int) {
	for _, q := range c.Asks {
		if q.Chooses == "" {
			continue
		}
		at, question := "categories."+id+".asks."+q.ID, "问题"+called(q.ID, q.Name)
		as, _ := r.ShippedRole(q.Chooses)
		p.refuse(as != Mediator, question+"只能让反映人挑选调解员：其他人员的姓名不能在站点屏上公开",
			"%s.chooses: %s holds no public office whose names a kiosk may show; only mediator does", at, q.Chooses)
		p.refuse(len(q.Choices) > 0 || len(q.Post) > 0 || q.Public, question+"是让反映人挑选人员的，不能另设选项、直接报给派出所或公开回答",
			"%s: the people are the choices; leave out choices, post and public", at)
		p.refuse(!slices.Contains(c.Villagers(), q.Chooses), question+"让反映人挑选"+r.RoleName(q.Chooses).Zh+"，村里逐级通知的人员里也要有",
			"%s.chooses: village does not tell %s", at, q.Chooses)
		p.refuse(len(c.Village) < 2, question+"挑中的人会先单独收到通知，所以村里逐级通知至少要有两级",
			"%s.chooses: whoever is chosen is asked alone for the time of the first row of village, which has none: add a second row", at)
		alone++
	}
	p.refuse(alone > 1, "只能有一个问题让反映人挑选人员",
		"categories.%s.asks: two questions with chooses, but one person is asked first", id)
	return alone
}
