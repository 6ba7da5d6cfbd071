package warning

import (
	"net/http"
	"slices"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// draft returns the version that follows old, which is nil for a new warning.
func (r *Room) draft(who alerts.Subject, old *book, d api.WarningDraft) (*alerts.WarningSet, error) {
	if !atDesk(who) {
		return nil, notADesk()
	}
	set := &alerts.WarningSet{Version: 1, Asked: 1, Round: 1, Terms: d.Terms}
	set.Terms.Villages = nil
	if old != nil {
		set.Warning, set.Version, set.Asked, set.Round = old.Warning, old.Version+1, old.Asked, old.Round
		set.Terms.Villages, set.Terms.Drill = slices.Clone(old.Terms.Villages), old.Terms.Drill
		graver := rankOf(d.Terms.Level) > rankOf(old.Terms.Level) || d.Terms.Move && !old.Terms.Move
		if d.AskAgain || graver || d.Terms.Hazard != old.Terms.Hazard {
			set.Asked, set.Round = set.Version, set.Version
		} else if !sameWords(set.Terms, old.Terms) { // the last text of a silent village may name a shelter that is flooded now
			set.Round = set.Version
		}
	}
	var err error
	set.Terms.Villages, err = r.villagesAfter(who, set.Terms.Villages, d)
	return set, err
}

// villagesAfter returns the villages that are warned after a draft, in the order in which they are called. A village keeps the id
// under which it was warned, and a draft may name it by any id that it has had.
func (r *Room) villagesAfter(who alerts.Subject, warned []string, d api.WarningDraft) ([]string, error) {
	p, chosen, place := r.county(0), map[string]bool{}, map[string]int{}
	for _, id := range warned {
		chosen[p.village(id).ID] = true
	}
	removed := map[string]bool{}
	for _, id := range d.Remove {
		switch id = p.village(id).ID; {
		case r.plain():
			return nil, problem(http.StatusConflict, "older_stations", "no village can be taken out until every station is upgraded",
				"end the warning, and send a new one", "有的站点程序太旧，还不能撤下单个村。请解除这条预警，再给其余的村发一条")
		case !chosen[id]:
			return nil, invalid("remove", "a village to take out is not warned", "要撤下的村不在这条预警里。请刷新页面，重新选村")
		}
		removed[id] = true
	}
	for _, id := range d.Terms.Villages {
		switch v := p.village(id); {
		case chosen[v.ID]:
		case p.byID[id] == nil:
			return nil, invalid("terms.villages", "a village is not in the county's list", "有的村已不在名单里。请刷新页面，重新选村")
		case !v.inAreaOf(who):
			return nil, notYours(v.Name + "不在您的辖区。请去掉它，或请县中心来发")
		default:
			chosen[v.ID], warned = true, append(warned, v.ID)
		}
	}
	warned = slices.DeleteFunc(warned, func(id string) bool { return removed[p.village(id).ID] })
	if len(warned) == 0 && len(removed) > 0 {
		return nil, invalid("remove", "no village would be left: end the warning instead", "一个村也不剩了。请改为解除这条预警")
	}
	for k, id := range d.First {
		if !chosen[p.village(id).ID] {
			return nil, invalid("first", "a village to call first is not warned", "要先叫的村不在这条预警里。请重新选村")
		}
		place[p.village(id).ID] = k - len(d.First)
	}
	slices.SortStableFunc(warned, func(a, b string) int { return place[p.village(a).ID] - place[p.village(b).ID] })
	return warned, nil
}
